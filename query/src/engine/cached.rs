//! `use_query_cache`: answers are always made anew here, but what ClickHouse would not keep is refused as there.

use crate::exec::QueryEnv;
use crate::sql::ast::{ExprKind, Query, TableExprKind};
use crate::sql::rewrite::{each_expression, each_table};
use olly_types::{Code, Error, Result};

/// Only the text counts, not what its views and ALIAS columns stand for.
///
/// # Errors
/// 704 and 719 for a query whose answer a cache would not hold, by the settings that say what to do with such.
pub fn cacheable(env: &QueryEnv, query: &Query) -> Result<()> {
    let s = &env.settings;
    if !s.bool_or("use_query_cache", false)? {
        return Ok(());
    }
    let refused = |what: &str, setting: &str, code: Code| {
        if s.get(setting).is_some_and(|v| v != "throw") {
            return Ok(());
        }
        let text = format!(
            "The query result was not cached because the query contains a {what}. Use setting `{setting} = 'save'` or `= 'ignore'` to cache the query result regardless, or omit caching"
        );
        Err(Error::new(code, text))
    };
    // Nobody looks into a function of CREATE FUNCTION.
    let varies = |name: &str| crate::ddl::is_volatile(name) || env.shared.catalog.function(name).is_some();
    let (mut query, mut volatile, mut of_system) = (query.clone(), false, false);
    each_expression(&mut query, &mut |e| volatile |= matches!(&e.kind, ExprKind::Function(f) if varies(&f.name)));
    if volatile {
        let code = Code::QueryCacheUsedWithNondeterministicFunctions;
        refused("non-deterministic function", "query_cache_nondeterministic_function_handling", code)?;
    }
    each_table(&mut query, &mut |table| {
        if let TableExprKind::Table(name) = table {
            let database = name.database.as_ref().map_or(&*env.database, |d| d.value.as_str());
            of_system |= database == "system" || database.eq_ignore_ascii_case("information_schema");
        }
    });
    if of_system {
        refused("system table", "query_cache_system_table_handling", Code::QueryCacheUsedWithSystemTable)?;
    }
    Ok(())
}
