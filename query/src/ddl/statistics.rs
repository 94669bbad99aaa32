//! STATISTICS of columns: recorded and shown. The plan of a query does not depend on them, and its answer never does.

use crate::exec::QueryEnv;
use crate::sql::ast;
use crate::sql::display::format_expr;
use olly_types::schema::TableSchema;
use olly_types::{Code, Error, Result};

const KINDS: &[&str] = &["basic", "countmin", "minmax", "tdigest", "uniq"];

fn known(kind: &str) -> Result<String> {
    let found = KINDS.iter().find(|k| k.eq_ignore_ascii_case(kind.trim()));
    let wrong = || {
        let text = format!("Unknown statistic type '{kind}'. Available types: {}", KINDS.join(", "));
        Error::new(Code::IncorrectQuery, text)
    };
    found.map(|k| k.to_string()).ok_or_else(wrong)
}

fn allowed(env: &QueryEnv) -> Result<()> {
    let text = "Statistics are disabled. Turn on allow_statistics";
    if env.settings.bool_or("allow_statistics", true)? { Ok(()) } else { Err(Error::new(Code::IncorrectQuery, text)) }
}

/// The arguments of STATISTICS(…).
pub(super) fn kinds(env: &QueryEnv, list: &[ast::Expr]) -> Result<String> {
    allowed(env)?;
    Ok(list.iter().map(|e| known(&format_expr(e))).collect::<Result<Vec<_>>>()?.join(", "))
}

/// `ADD|MODIFY|DROP|CLEAR|MATERIALIZE STATISTICS [IF [NOT] EXISTS] a, b [TYPE kind, …]`
pub(super) fn alter(env: &QueryEnv, t: &mut TableSchema, text: &str) -> Result<()> {
    allowed(env)?;
    let words: Vec<&str> = text.split_whitespace().collect();
    let verb = words.first().copied().unwrap_or_default();
    let rest = words.get(2..).unwrap_or_default();
    let is = |at: usize, word: &str| rest.get(at).is_some_and(|w| w.eq_ignore_ascii_case(word));
    let skipped = if is(0, "IF") { if is(1, "NOT") { 3 } else { 2 } } else { 0 };
    let rest = rest.get(skipped..).unwrap_or_default();
    let end = rest.iter().position(|w| w.eq_ignore_ascii_case("TYPE")).unwrap_or(rest.len());
    let joined = |words: &[&str]| words.concat().split(',').map(str::to_string).collect::<Vec<_>>();
    let names = joined(rest.get(..end).unwrap_or_default());
    let listed = joined(rest.get(end + 1..).unwrap_or_default());
    let kinds = listed.iter().filter(|k| !k.is_empty()).map(|k| known(k)).collect::<Result<Vec<_>>>()?;
    for name in names.iter().map(|n| n.trim_matches('`')) {
        let Some(column) = t.columns.iter_mut().find(|c| !c.hidden && *c.name == *name) else {
            if name == "ALL" {
                continue;
            }
            let text = format!("Cannot {} statistics for column {name}: this column is not found", verb.to_lowercase());
            return Err(Error::new(Code::IllegalStatistics, text));
        };
        match verb {
            "ADD" | "MODIFY" => column.statistics = Some(kinds.join(", ")),
            "DROP" if column.statistics.is_none() && skipped == 0 => {
                let text = format!("Cannot drop statistics for column {name}: it has none");
                return Err(Error::new(Code::IllegalStatistics, text));
            }
            "DROP" => column.statistics = None,
            // There is nothing to make or to forget.
            _ => {}
        }
    }
    Ok(())
}
