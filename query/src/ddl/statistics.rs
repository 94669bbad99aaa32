//! STATISTICS of columns: recorded and shown. The plan of a query does not depend on them, and its answer never does.

use crate::exec::QueryEnv;
use crate::sql::ast;
use crate::sql::display::format_expr;
use olly_types::schema::{ColumnDef, TableSchema};
use olly_types::{Code, Error, Result, Type};

/// In the order in which they are shown.
const KINDS: &[&str] = &["tdigest", "uniq", "countmin", "minmax", "basic"];

fn known(kind: &str) -> Result<String> {
    let found = KINDS.iter().find(|k| k.eq_ignore_ascii_case(kind.trim()));
    let wrong = || {
        let text = format!("Unknown statistic type '{kind}'. Available types: {}", KINDS.join(", "));
        Error::new(Code::IncorrectQuery, text)
    };
    found.map(|k| k.to_string()).ok_or_else(wrong)
}

/// The kinds that a statement names, each of them once.
fn named(names: impl Iterator<Item = String>) -> Result<Vec<String>> {
    let mut kinds = Vec::new();
    for name in names {
        let kind = known(&name)?;
        if kinds.contains(&kind) {
            return Err(Error::new(
                Code::IncorrectQuery,
                format!("Statistics type {kind} was specified more than once"),
            ));
        }
        kinds.push(kind);
    }
    Ok(kinds)
}

/// Kinds as a column keeps them.
fn listed(kinds: &[String]) -> String {
    KINDS.iter().copied().filter(|k| kinds.iter().any(|own| own == k)).collect::<Vec<_>>().join(", ")
}

fn allowed(env: &QueryEnv) -> Result<()> {
    let text = "Statistics are disabled. Turn on allow_statistics";
    if env.settings.bool_or("allow_statistics", true)? { Ok(()) } else { Err(Error::new(Code::IncorrectQuery, text)) }
}

/// The arguments of STATISTICS(…).
pub(super) fn kinds(env: &QueryEnv, list: &[ast::Expr]) -> Result<String> {
    allowed(env)?;
    Ok(listed(&named(list.iter().map(format_expr))?))
}

/// Whether ClickHouse makes statistics of a kind for values of a type.
fn suits(kind: &str, ty: &Type) -> bool {
    let is_counted = ty.is_number()
        || ty.is_temporal()
        || ty.is_enum()
        || matches!(ty, Type::Decimal(..) | Type::Wide(_) | Type::Time(_) | Type::Interval(_));
    match kind {
        "tdigest" => is_counted,
        "minmax" => is_counted || *ty == Type::Ipv4,
        "uniq" => is_counted || *ty == Type::Ipv4 || ty.is_string(),
        _ => true,
    }
}

/// 708 for a column of a MergeTree with statistics that do not suit its type, or that is not stored.
pub(super) fn check(columns: &[ColumnDef]) -> Result<()> {
    for c in columns.iter().filter(|c| !c.hidden) {
        if c.statistics.is_some() && !c.is_stored() {
            let text = format!("Column '{}' cannot have statistics: it is not physically stored", c.name);
            return Err(Error::new(Code::IllegalStatistics, text));
        }
        if let Some(kind) = c.statistics.as_deref().unwrap_or_default().split(", ").find(|k| !suits(k, c.ty.base())) {
            let text = format!("Statistics of type '{kind}' does not support data type {} of column {}", c.ty, c.name);
            return Err(Error::new(Code::IllegalStatistics, text));
        }
    }
    Ok(())
}

/// `ADD|MODIFY|DROP|CLEAR|MATERIALIZE STATISTICS`
pub(super) fn alter(env: &QueryEnv, t: &mut TableSchema, s: &ast::AlterStatistics) -> Result<()> {
    allowed(env)?;
    let kinds = named(s.kinds.iter().map(|k| k.value.clone()))?;
    for name in s.columns.iter().map(|c| c.value.as_str()) {
        let illegal = |why: &str| {
            let text = format!("Cannot {} statistics for column {name}: {why}", s.verb.to_lowercase());
            Error::new(Code::IllegalStatistics, text)
        };
        let Some(column) = t.columns.iter_mut().find(|c| !c.hidden && *c.name == *name) else {
            if s.conditional && matches!(s.verb, "DROP" | "CLEAR") {
                continue;
            }
            return Err(illegal("this column is not found"));
        };
        match s.verb {
            "ADD" | "MODIFY" if !column.is_stored() => {
                return Err(Error { code: Code::IncorrectQuery, ..illegal("it is not physically stored") });
            }
            "ADD" => {
                let own = column.statistics.as_deref().unwrap_or_default();
                let mut all: Vec<String> = own.split(", ").map(str::to_string).collect();
                if !s.conditional && kinds.iter().any(|k| all.contains(k)) {
                    return Err(illegal("it has some of this type"));
                }
                all.extend_from_slice(&kinds);
                column.statistics = Some(listed(&all));
            }
            "MODIFY" => column.statistics = Some(listed(&kinds)),
            "DROP" if column.statistics.is_none() && !s.conditional => return Err(illegal("it has none")),
            "DROP" => column.statistics = None,
            // There is nothing to make or to forget.
            _ => {}
        }
    }
    Ok(())
}
