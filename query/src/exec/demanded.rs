//! `force_primary_key` and its like: a query whose conditions do not use the indexes that a setting demands ends with an error.
//!
//! ClickHouse's rules are those of its key conditions: `AND` uses a key where one side does, `OR` where both do, and a column may stand
//! inside of functions that keep its order.

use super::QueryEnv;
use super::prune::{Named, predicates};
use crate::bind::Binder;
use crate::expr::{Expr, ExprKind};
use datafusion::logical_expr::Expr as DfExpr;
use olly_types::port::{Access, ScanColumn};
use olly_types::schema::{IndexDef, TableSchema};
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

/// Functions that keep the order of their one argument that is no constant, at least in pieces.
const IN_ORDER: &[&str] = &[
    "abs",
    "assumeNotNull",
    "CAST",
    "_CAST",
    "ceil",
    "dateTrunc",
    "divide",
    "exp",
    "floor",
    "fromUnixTimestamp64Milli",
    "identity",
    "intDiv",
    "log",
    "materialize",
    "minus",
    "multiply",
    "negate",
    "plus",
    "round",
    "sign",
    "sqrt",
    "toNullable",
    "toUnixTimestamp",
    "toUnixTimestamp64Micro",
    "toUnixTimestamp64Milli",
    "toUnixTimestamp64Nano",
    "trunc",
];

fn keeps_order(name: &str) -> bool {
    const STARTS: &[&str] = &[
        "toDate",
        "toDay",
        "toDecimal",
        "toFloat",
        "toHour",
        "toInt",
        "toISO",
        "toLast",
        "toMinute",
        "toMonday",
        "toMonth",
        "toQuarter",
        "toRelative",
        "toSecond",
        "toStartOf",
        "toString",
        "toTimezone",
        "toTimeZone",
        "toUInt",
        "toWeek",
        "toYYYY",
        "toYear",
    ];
    IN_ORDER.contains(&name) || STARTS.iter().any(|start| name.starts_with(start))
}

type Columns<'a> = &'a [Option<(ScanColumn, Type)>];

/// An expression of stored columns as a text that is the same for the same expression.
fn text(e: &Expr, column: &dyn Fn(usize) -> Option<u32>) -> Option<String> {
    Some(match &e.kind {
        ExprKind::Column(i) => format!("#{}", column(*i)?),
        ExprKind::Literal(v) => format!("{v:?}"),
        ExprKind::Call { function, args } => {
            let args: Option<Vec<String>> = args.iter().map(|a| text(a, column)).collect();
            format!("{}({})", function.name, args?.join(","))
        }
        _ => return None,
    })
}

/// The argument that is no constant, of a function that keeps its order.
fn inside(e: &Expr) -> Option<&Expr> {
    let ExprKind::Call { function, args } = &e.kind else { return None };
    let mut open = args.iter().filter(|a| a.as_literal().is_none());
    let one = open.next().filter(|_| keeps_order(function.name))?;
    open.next().is_none().then_some(one)
}

/// A part of a key.
struct Part {
    text: String,
    /// The only column that it reads.
    column: Option<String>,
    /// It is in the order of that column.
    ordered: bool,
}

/// The parts of a key or an index, from its list of expressions.
fn key(env: &Arc<QueryEnv>, schema: &TableSchema, list: &str) -> Result<Vec<Part>> {
    let stored = schema.declared_stored();
    let (ids, visible): (Vec<u32>, Vec<(String, Type)>) =
        stored.map(|c| (c.id.0, (c.name.to_string(), c.ty.clone()))).unzip();
    let list = crate::ddl::without_alias_columns(schema, &format!("tuple({list})"))?;
    let mut out = Vec::new();
    for part in crate::ddl::key_parts(&list) {
        let bound = Binder::new(env, None).standalone(part, &visible)?;
        let Some(text) = text(&bound, &|i| ids.get(i).copied()) else { continue };
        let mut columns = Vec::new();
        bound.visit(&mut |e| {
            if let ExprKind::Column(i) = e.kind {
                columns.extend(ids.get(i).map(|id| format!("#{id}")));
            }
        });
        columns.dedup();
        let mut innermost = &bound;
        while let Some(e) = inside(innermost) {
            innermost = e;
        }
        let ordered = matches!(innermost.kind, ExprKind::Column(_));
        out.push(Part { text, column: columns.pop().filter(|_| columns.is_empty()), ordered });
    }
    Ok(out)
}

/// Whether an expression is in the order of a part of the table's sort key.
pub(super) fn follows_key(env: &Arc<QueryEnv>, table: &TableSchema, e: &Expr, columns: Columns<'_>) -> Result<bool> {
    Ok(is_key(e, false, columns, &key(env, table, &table.sort_key_text)?))
}

/// The id of the column at a place, where that is read as it is.
fn whole(columns: Columns<'_>, i: usize) -> Option<u32> {
    columns.get(i)?.as_ref().filter(|(c, _)| c.access == Access::Whole).map(|(c, _)| c.column.0)
}

/// One side of a comparison with constants. `exact`: by equality.
fn is_key(mut e: &Expr, exact: bool, columns: Columns<'_>, key: &[Part]) -> bool {
    loop {
        let Some(text) = text(e, &|i| whole(columns, i)) else { return false };
        let same = |p: &Part| p.text == text || p.column.as_ref() == Some(&text) && (exact || p.ordered);
        if key.iter().any(same) {
            return true;
        }
        match inside(e) {
            Some(next) => e = next,
            None => return false,
        }
    }
}

/// Whether a condition (`negated`: its contrary) leaves out rows by a key.
fn uses(e: &Expr, negated: bool, columns: Columns<'_>, key: &[Part]) -> bool {
    let is = |e: &Expr, exact: bool| is_key(e, exact, columns, key);
    match &e.kind {
        ExprKind::Column(_) => is(e, false),
        ExprKind::InSet { args, .. } => args.iter().any(|a| is(a, true)),
        ExprKind::Call { function, args } => match (function.name, args.as_slice()) {
            ("and" | "or", args) => {
                // What decides nothing: `… OR 'All' = 'b'`.
                let is_idle = |a: &&Expr| {
                    a.as_literal().and_then(|v| v.as_i128()).is_some_and(|n| (n != 0) == (function.name == "and"))
                };
                let mut each = args.iter().filter(|a| !is_idle(a)).map(|a| uses(a, negated, columns, key));
                if (function.name == "and") == negated { each.all(|u| u) } else { each.any(|u| u) }
            }
            ("ifNull" | "coalesce", [a, b]) if !negated && b.as_literal().and_then(|v| v.as_i128()) == Some(0) => {
                uses(a, false, columns, key)
            }
            ("if", [condition, yes, no]) => {
                let holds = condition.as_literal().and_then(|v| v.as_i128()).map(|n| n != 0);
                let taken = holds.map(|holds| if holds { yes } else { no });
                // Only a branch that has the call's type stands for it.
                taken.is_some_and(|taken| taken.ty == e.ty && uses(taken, negated, columns, key))
            }
            ("not", [a]) => uses(a, !negated, columns, key),
            ("isNull" | "isNotNull" | "empty" | "notEmpty", [a]) => is(a, false),
            ("like" | "notLike" | "startsWith" | "match", [a, b]) => {
                let pattern = b.as_literal().and_then(|v| v.as_bytes());
                let begins = match function.name {
                    "startsWith" => pattern.is_some(),
                    "match" => pattern.is_some_and(|p| p.starts_with(b"^")),
                    _ => pattern.and_then(|p| p.first()).is_some_and(|c| !matches!(c, b'%' | b'_')),
                };
                begins && is(a, false)
            }
            ("has", [list, a]) if list.as_literal().is_some() => is(a, true),
            ("equals" | "notEquals" | "less" | "greater" | "lessOrEquals" | "greaterOrEquals", [a, b]) => {
                let exact = function.name == "equals";
                b.as_literal().is_some() && is(a, exact) || a.as_literal().is_some() && is(b, exact)
            }
            _ => false,
        },
        _ => false,
    }
}

/// Whether a condition asks an index of values (`set`, bloom filters, texts) something that it can answer.
fn asks(e: &Expr, ranges: bool, columns: Columns<'_>, key: &[Part]) -> bool {
    if let ExprKind::Call { function, args } = &e.kind {
        match function.name {
            "and" => return args.iter().any(|a| asks(a, ranges, columns, key)),
            "or" => return args.iter().all(|a| asks(a, ranges, columns, key)),
            "less" | "greater" | "lessOrEquals" | "greaterOrEquals" if !ranges => return false,
            _ => {}
        }
    }
    let column = |i: usize| columns.get(i)?.as_ref().map(|(c, _)| c.column.0);
    let mut found = false;
    e.visit(&mut |part| found |= text(part, &column).is_some_and(|t| key.iter().any(|p| p.text == t)));
    found
}

/// A key or an index of a table in ClickHouse.
pub(super) struct Index {
    parts: Vec<Part>,
    /// Of one of values: whether it knows ranges. None: it has the parts' least and greatest ones.
    ranges: Option<bool>,
}

impl Index {
    pub(super) fn primary(env: &Arc<QueryEnv>, schema: &TableSchema) -> Result<Index> {
        Ok(Index { parts: key(env, schema, &schema.primary_key_text)?, ranges: None })
    }

    /// Partitions know the range of each column that their key reads.
    fn of_partitions(env: &Arc<QueryEnv>, schema: &TableSchema) -> Result<Index> {
        let mut parts = key(env, schema, &schema.partition_key_text)?;
        parts.iter_mut().for_each(|p| p.ordered = true);
        Ok(Index { parts, ranges: None })
    }

    /// The same with the columns in which the values of their key are stored.
    pub(super) fn of_stored_partitions(env: &Arc<QueryEnv>, schema: &TableSchema) -> Result<Index> {
        let mut index = Index::of_partitions(env, schema)?;
        let stored = schema.partition_key.iter().map(|id| format!("#{}", id.0));
        index.parts.extend(stored.map(|text| Part { text, column: None, ordered: true }));
        Ok(index)
    }

    /// Those for skipping data that the query's settings leave, with their names.
    fn skipping<'s>(env: &Arc<QueryEnv>, schema: &'s TableSchema) -> Result<Vec<(&'s str, Index)>> {
        let ignored = env.settings.get("ignore_data_skipping_indices").unwrap_or_default();
        let is_on = env.settings.bool_or("use_skip_indexes", true)?;
        let of = |i: &'s IndexDef| {
            let family = i.family();
            let ranges = (family != "minmax").then_some(family == "set");
            Ok((i.name.as_str(), Index { parts: key(env, schema, &i.expression)?, ranges }))
        };
        schema.indexes.iter().filter(|i| is_on && !ignored.split(',').any(|n| n.trim() == i.name)).map(of).collect()
    }

    pub(super) fn all(env: &Arc<QueryEnv>, schema: &TableSchema) -> Result<Vec<Index>> {
        let keys = [Index::primary(env, schema)?, Index::of_partitions(env, schema)?];
        Ok(keys.into_iter().chain(Index::skipping(env, schema)?.into_iter().map(|(_, index)| index)).collect())
    }

    /// Whether an expression reads nothing but its parts.
    pub(super) fn decides(&self, e: &Expr, columns: Columns<'_>) -> bool {
        let is_part = text(e, &|i| whole(columns, i)).is_some_and(|text| self.parts.iter().any(|p| p.text == text));
        is_part || e.as_column().is_none() && e.children().iter().all(|own| self.decides(own, columns))
    }

    /// Whether it leaves out rows by a condition.
    pub(super) fn answers(&self, e: &Expr, columns: Columns<'_>) -> bool {
        match self.ranges {
            Some(ranges) => asks(e, ranges, columns, &self.parts),
            None => uses(e, false, columns, &self.parts),
        }
    }
}

/// Names with commas between them, each possibly in backticks.
fn names(list: &str) -> Result<Vec<&str>> {
    let names: Vec<&str> = list.split(',').map(|n| n.trim().trim_matches('`')).collect();
    if names.iter().any(|n| n.is_empty()) {
        let text = format!("Cannot parse string ('{list}') into vector of identifiers");
        return Err(Error::new(Code::CannotParseText, text));
    }
    Ok(names)
}

/// Whether a query demands anything of its tables' indexes.
pub fn is_wanted(env: &QueryEnv) -> bool {
    env.settings.changed().any(|(name, value)| name.starts_with("force_") && !matches!(value, "0" | ""))
}

/// # Errors
/// 277 and 584 where the filters of a scan do not use what the settings demand. Tables without rows (`empty`) are not asked.
pub fn check(
    env: &Arc<QueryEnv>,
    schema: &TableSchema,
    filters: &[DfExpr],
    named: Named<'_>,
    empty: &dyn Fn() -> Result<bool>,
) -> Result<()> {
    let s = &env.settings;
    let conditions = predicates(filters, named);
    let used = |index: &Index| conditions.iter().any(|(e, columns)| index.answers(e, columns));
    let unused = |code: Code, text: String| {
        if empty()? { Ok(()) } else { Err(Error::new(code, crate::sql::without_secrets(&text))) }
    };
    if s.bool_or("force_primary_key", false)? && !used(&Index::primary(env, schema)?) {
        let text =
            format!("Primary key ({}) is not used and setting 'force_primary_key' is set", schema.primary_key_text);
        unused(Code::IndexNotUsed, text)?;
    }
    if s.bool_or("force_index_by_date", false)?
        && !schema.partition_key.is_empty()
        && !used(&Index::of_partitions(env, schema)?)
    {
        let text = format!(
            "Neither MinMax index by columns nor partition expr ({}) is used and setting 'force_index_by_date' is set",
            schema.partition_key_text
        );
        unused(Code::IndexNotUsed, text)?;
    }
    if let Some(list) = s.get("force_data_skipping_indices").filter(|l| !l.is_empty())
        && s.bool_or("use_skip_indexes", true)?
    {
        let indexes = Index::skipping(env, schema)?;
        for name in names(list)? {
            if !indexes.iter().any(|(own, index)| *own == name && used(index)) {
                let text = format!("Index `{name}` is not used and setting 'force_data_skipping_indices' contains it");
                unused(Code::IndexNotUsed, text)?;
            }
        }
    }
    let projections = s.bool_or("optimize_use_projections", true)?;
    if projections && s.bool_or("force_optimize_projection", false)? && schema.projections.is_empty() {
        let text = "No projection is used when optimize_use_projections = 1 and force_optimize_projection = 1";
        unused(Code::ProjectionNotUsed, text.to_string())?;
    }
    if let Some(name) = s.get("force_optimize_projection_name").filter(|n| projections && !n.is_empty())
        && !schema.projections.iter().any(|p| p.name == name)
    {
        let text = format!("Projection {name} is specified in setting force_optimize_projection_name but not used");
        unused(Code::IncorrectData, text)?;
    }
    Ok(())
}
