//! TTL of a table: when its rows go, or are grouped.
//!
//! `time + interval` without a condition is what the store drops parts by, once all their rows may go. All that a TTL says besides is
//! done by `expire.rs`, on the occasions that [`Occasion`] lists.
//!
//! Invariant: a TTL that was not applied to the rows that were there takes none of them before the one that they were written under
//! would have, since ClickHouse keeps with each part when its rows are to go.

use super::columns::refuse;
use super::create::since_mark;
use super::keys::{expires, is_inlined, no_time, parts, volatile_call};
use super::readers::{is_among, namesakes};
use crate::bind::Binder;
use crate::bind::changed::{Partition, is_condition};
use crate::bind::expiry::{has_passed, has_truly_passed};
use crate::bind::ttl_groups::Grouping;
use crate::exec::QueryEnv;
use crate::expr::{Expr, ExprKind};
use crate::sql::ast::{self, StatementKind, TtlAction, TtlElement};
use crate::sql::display::{format_expr, format_storage};
use crate::sql::name::column_name;
use crate::sql::rewrite::{columns_read, is_within, rename_column};
use crate::sql::walk::find_call;
use crate::sql::{ParseOptions, expression_of, parse_statement};
use olly_types::schema::{ColumnDef, EarlierTtl, TableSchema, Ttl};
use olly_types::{Code, ColumnId, Error, Result, Type, Value};
use std::sync::Arc;

/// Why TTLs are applied to rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Occasion {
    /// MATERIALIZE TTL, or a new TTL: it holds for all rows, under whichever they were written.
    Materialize,
    /// OPTIMIZE … FINAL
    Optimize,
    /// A TTL merge. Nobody has asked for it, so it spares what a mistake would take: rows whose time has wrapped, those from
    /// before the table had a TTL, and those of which a WHERE asks a value that has expired.
    Merge,
}

/// The elements of a TTL's text.
fn elements(text: &str) -> Result<Vec<TtlElement>> {
    if text.is_empty() {
        return Ok(Vec::new());
    }
    let statement = format!("CREATE TABLE t (x UInt8) ENGINE = MergeTree ORDER BY x TTL {text}");
    let parsed = parse_statement(statement.as_bytes(), ParseOptions::stored())
        .map_err(|e| Error::new(e.error_code(), format!("TTL {text}: {e}")))?;
    match parsed.kind {
        StatementKind::CreateTable(t) => Ok(t.storage.ttl),
        _ => Err(Error::new(Code::LogicalError, "a TTL that is none")),
    }
}

fn text_of(elements: &[TtlElement]) -> String {
    let text = format_storage(&ast::Storage { ttl: elements.to_vec(), ..ast::Storage::default() });
    text.strip_prefix("TTL ").unwrap_or(&text).to_string()
}

/// The expressions of an element.
pub(super) fn exprs(e: &mut TtlElement) -> Vec<&mut ast::Expr> {
    let mut out = vec![&mut e.expr];
    out.extend(&mut e.filter);
    if let TtlAction::GroupBy { keys, set } = &mut e.action {
        out.extend(keys);
        out.extend(set.iter_mut().map(|(_, e)| e));
    }
    out
}

/// Checks the time of a TTL that a statement declares, not of one that a table has already.
///
/// # Errors
/// 36 for a function that may give something else the next time, unless `allow_suspicious_ttl_expressions` is on.
pub(super) fn declared(env: &QueryEnv, time: &ast::Expr) -> Result<()> {
    stands_by_itself(env, time)?;
    let is_constant = columns_read(time).is_empty();
    if env.settings.bool_or("allow_suspicious_ttl_expressions", false)? {
        return refuse(is_constant, "a TTL that reads no column");
    }
    // These are constants by the time that ClickHouse looks.
    let spared = [
        "getSetting",
        "getSettingOrDefault",
        "hasColumnInTable",
        "serverTimezone",
        "serverTimeZone",
        "tcpPort",
        "toColumnTypeName",
    ];
    // One that reads no column has an error of its own.
    volatile_call(env, time, &spared).filter(|_| !is_constant).map_or(Ok(()), |name| {
        let text = format!("TTL expression cannot contain non-deterministic functions, but contains function {name}");
        Err(Error::new(Code::BadArguments, text))
    })
}

/// Refuses what would mean something else later: a `joinGet` without a database, which is that of who asks, and a user's function.
fn stands_by_itself(env: &QueryEnv, e: &ast::Expr) -> Result<()> {
    let is_bare = |name: &ast::Expr| match &name.kind {
        ast::ExprKind::Literal(ast::Literal::String(name)) => !name.contains(&b'.'),
        ast::ExprKind::Identifier(parts) => parts.len() == 1,
        _ => false,
    };
    let bare = find_call(e, &|f| f.name.starts_with("joinGet") && f.args.first().is_some_and(is_bare));
    refuse(
        bare.is_some() && !env.is_copying_definition,
        "in a TTL joinGet of a table without its database ('db.table')",
    )?;
    is_inlined(env, e, "a TTL")
}

/// What the clause TTL of a statement has parts dropped by, and its canonical text.
pub(super) fn ttl(
    env: &Arc<QueryEnv>,
    elements: &[TtlElement],
    columns: &[ColumnDef],
) -> Result<(Option<Ttl>, String)> {
    for e in elements {
        declared(env, &e.expr)?;
        exprs(&mut e.clone()).into_iter().skip(1).try_for_each(|own| stands_by_itself(env, own))?;
        if let TtlAction::Recompress(codecs) = &e.action {
            super::codecs::codec_text(env, codecs, None)?;
        }
    }
    let dropped = dropped_by(env, elements, columns)?;
    have_conditions(env, elements, columns)?;
    Ok((dropped, text_of(elements)))
}

/// Fails where a WHERE is no condition.
fn have_conditions(env: &Arc<QueryEnv>, elements: &[TtlElement], columns: &[ColumnDef]) -> Result<()> {
    let visible = crate::bind::visible(columns.iter().filter(|c| c.is_stored()));
    for filter in elements.iter().flat_map(|e| &e.filter) {
        let ty = Binder::new(env, None).standalone(filter, &visible)?.ty;
        if !is_condition(&ty) {
            let text = format!("WHERE {} of a TTL is no condition: its type is {ty}", format_expr(filter));
            return Err(Error::new(Code::IllegalTypeOfColumnForFilter, text));
        }
    }
    Ok(())
}

/// What parts are dropped by. Fails where a time or an action has no meaning.
fn dropped_by(env: &Arc<QueryEnv>, elements: &[TtlElement], columns: &[ColumnDef]) -> Result<Option<Ttl>> {
    let visible = crate::bind::visible(columns.iter().filter(|c| c.is_stored()));
    let binder = Binder::new(env, None);
    if elements.iter().filter(|e| e.action == TtlAction::Delete && e.filter.is_none()).count() > 1 {
        let text = "More than one DELETE TTL expression without WHERE expression is not allowed";
        return Err(Error::new(Code::BadTtlExpression, text));
    }
    let mut dropped = None;
    for e in elements {
        let bound = binder.standalone(&e.expr, &visible)?;
        if bound.columns().is_empty() {
            let text =
                format!("TTL expression {} does not depend on any of the columns of the table", format_expr(&e.expr));
            return Err(Error::new(Code::BadArguments, text));
        }
        expires(&bound.ty)?;
        let place = |what: &str, name: &[u8]| match name {
            b"default" => Ok(()),
            _ if e.if_exists => Ok(()),
            name => {
                let text = format!("No such {what} `{}` for given storage policy.", String::from_utf8_lossy(name));
                Err(Error::new(Code::BadTtlExpression, text))
            }
        };
        match &e.action {
            TtlAction::ToDisk(name) => place("disk", name)?,
            TtlAction::ToVolume(name) => place("volume", name)?,
            TtlAction::Delete if e.filter.is_none() => {
                dropped = by_time(&bound, &visible, columns);
            }
            TtlAction::Delete | TtlAction::GroupBy { .. } | TtlAction::Recompress(_) => {}
        }
    }
    Ok(dropped)
}

/// `MODIFY TTL`
pub(super) fn modify(env: &Arc<QueryEnv>, t: &mut TableSchema, elements: &[TtlElement]) -> Result<()> {
    let (next, text) = ttl(env, elements, &t.columns)?;
    check_sets(env, t, elements)?;
    if text != t.ttl_text && !env.settings.bool_or("materialize_ttl_after_modify", true)? {
        let since = ColumnId(t.next_column());
        t.columns.push(since_mark(since, "TTL"));
        t.earlier_ttls.push(EarlierTtl { since, ttl: t.ttl.clone(), text: t.ttl_text.clone() });
    }
    if text != t.ttl_text {
        t.grouped_mark = None;
    }
    (t.ttl, t.ttl_text) = (next, text);
    Ok(())
}

/// Binds SET as a statement has written it: the kept text is spared the refusals of queries.
pub(super) fn check_sets(env: &Arc<QueryEnv>, t: &TableSchema, elements: &[TtlElement]) -> Result<()> {
    elements.iter().try_for_each(|e| match &e.action {
        TtlAction::GroupBy { set, .. } => Binder::new(env, None).check_ttl_set(t, set),
        _ => Ok(()),
    })
}

fn is_grouping(e: &TtlElement) -> bool {
    matches!(e.action, TtlAction::GroupBy { .. })
}

/// Checks the elements with GROUP BY against all of a table's definition, and gives it a [`TableSchema::grouped_mark`] if it has any.
pub(super) fn settle_groupings(env: &Arc<QueryEnv>, t: &mut TableSchema) -> Result<()> {
    let mut count = 0;
    for e in elements(&t.ttl_text)? {
        let TtlAction::GroupBy { keys, set } = &e.action else { continue };
        let primary = expression_of(&format!("tuple({})", t.primary_key_text))?;
        if !keys.iter().map(column_name).eq(parts(&primary).into_iter().map(column_name).take(keys.len())) {
            let text =
                format!("TTL Expression GROUP BY key should be a prefix of primary key ({})", t.primary_key_text);
            return Err(Error::new(Code::BadTtlExpression, text));
        }
        Binder::new(env, None).check_ttl_set(t, set)?;
        // A row and the one that cancels it may be in different data groups, and would be summed there.
        refuse(
            t.fold.as_ref().is_some_and(|fold| fold.sign.is_some()),
            &format!("TTL … GROUP BY of a {}", t.engine.name()),
        )?;
        count += 1;
    }
    refuse(count > u64::BITS, "a TTL with more than 64 GROUP BY")?;
    if count == 0 {
        t.grouped_mark = None;
    } else if t.grouped_mark.is_none() {
        let id = ColumnId(t.next_column());
        t.columns.push(ColumnDef { ty: Type::UInt64, default: Some("0".into()), ..since_mark(id, "TTL GROUP BY") });
        t.grouped_mark = Some(id);
    }
    Ok(())
}

/// 450 where a TTL of the table, or of one of its columns, may be NULL.
pub(super) fn never_null(env: &Arc<QueryEnv>, t: &TableSchema) -> Result<()> {
    let mut times: Vec<ast::Expr> = elements(&t.ttl_text)?.into_iter().map(|e| e.expr).collect();
    for text in t.columns.iter().filter_map(|c| c.ttl.as_deref()) {
        times.push(expression_of(text)?);
    }
    let visible = crate::bind::visible(&t.columns);
    for time in &times {
        let ty = Binder::new(env, None).standalone(time, &visible)?.ty;
        if ty.is_nullable() {
            return Err(no_time(&ty));
        }
    }
    Ok(())
}

/// The times and conditions of some TTLs.
fn terms_of<'t>(texts: impl IntoIterator<Item = &'t str>) -> Result<Vec<ast::Expr>> {
    let mut written = Vec::new();
    for text in texts {
        written.extend(elements(text)?.into_iter().flat_map(|e| [Some(e.expr), e.filter]).flatten());
    }
    Ok(written)
}

/// Those of all TTLs of a table.
pub(crate) fn terms(t: &TableSchema) -> Result<Vec<ast::Expr>> {
    terms_of(all(t))
}

/// Those of them that may fail for a row: stored, it would keep its partition from expiring.
pub(crate) fn fallible_terms(t: &TableSchema) -> Result<Vec<ast::Expr>> {
    terms_of(fallible(t))
}

/// Whether there are such, without parsing any.
pub(crate) fn may_fail(t: &TableSchema) -> bool {
    fallible(t).next().is_some()
}

/// The texts of a table's TTLs but for the usual one, which cannot fail and is not parsed for each INSERT and request: one element, by
/// which the store drops parts. A second element needs a comma; a comma of another kind costs only a needless check.
fn fallible(t: &TableSchema) -> impl Iterator<Item = &str> {
    all(t).into_iter().filter(|text| t.ttl.is_none() || *text != t.ttl_text || text.contains(','))
}

/// Whether all that the TTLs of a table name is there for who asks.
pub(super) fn has_meaning(env: &Arc<QueryEnv>, t: &TableSchema) -> Result<()> {
    never_null(env, t)?;
    let visible = crate::bind::visible(&t.columns);
    let mut filters = elements(&t.ttl_text)?.into_iter().filter_map(|e| e.filter);
    filters.try_for_each(|filter| Binder::new(env, None).standalone(&filter, &visible).map(drop))
}

/// The error of a TTL, as that of an ALTER of something else.
pub(super) fn broken(e: Error) -> Error {
    Error { message: format!("Cannot apply ALTER because it breaks the TTL of the table: {}", e.message), ..e }
}

/// Finds the time that parts are dropped by anew, after a column has changed.
pub(super) fn follow(env: &Arc<QueryEnv>, before: &TableSchema, t: &mut TableSchema) -> Result<()> {
    t.ttl = dropped_by(env, &elements(&t.ttl_text)?, &t.columns).map_err(broken)?;
    let check = |t: &TableSchema| have_conditions(env, &elements(&t.ttl_text)?, &t.columns);
    match check(t) {
        // Earlier builds took a WHERE of any type, which is no fault of this ALTER.
        Err(e) if e.code == Code::IllegalTypeOfColumnForFilter && check(before).is_err() => Ok(()),
        checked => checked.map_err(broken),
    }
}

/// Functions of a time that give no later one, but for what [`delay_by_zone`] tells.
const NO_LATER: [&str; 7] =
    ["toDateTime", "toDate", "CAST", "toDateTime64", "toStartOfDay", "toStartOfHour", "toStartOfMinute"];

/// `column + interval`, `toDateTime(column) + interval`, `column + 30`: by these parts are dropped.
fn by_time(bound: &Expr, visible: &[(String, Type)], columns: &[ColumnDef]) -> Option<Ttl> {
    let (base, seconds) = match bound.call("plus") {
        Some([base, interval]) => (base, interval_seconds(&base.ty, interval)?),
        _ => (bound, 0),
    };
    let column = match &base.kind {
        ExprKind::Column(i) => *i,
        ExprKind::Call { function, args } if NO_LATER.contains(&function.name) => match args.first().map(|a| &a.kind) {
            Some(ExprKind::Column(i)) => *i,
            _ => return None,
        },
        _ => return None,
    };
    let (name, _) = visible.get(column)?;
    let def = columns.iter().find(|c| *c.name == **name && c.ty.is_temporal())?;
    Some(Ttl { column: def.id, seconds: seconds.checked_add(delay_by_zone(base, &def.ty, seconds))? })
}

/// By how many seconds a zone may put `time + interval` behind the stored value and the interval's seconds. The store knows no
/// zones, and must drop no row before its time.
fn delay_by_zone(time: &Expr, stored: &Type, interval: i64) -> i64 {
    let server = crate::time::SERVER.name();
    let is_foreign = |ty: &Type| ty.base().time_zone().is_some_and(|zone| zone != server);
    let is_day = |ty: &Type| matches!(ty.base(), Type::Date | Type::Date32);
    let given = time.call("toDate").and_then(|args| args.get(1)).and_then(|zone| zone.as_literal()?.as_bytes());
    let has_zone = is_foreign(stored) || is_foreign(&time.ty) || given.is_some_and(|zone| zone != server.as_bytes());
    if has_zone && is_day(stored) != is_day(&time.ty) {
        // A day begins up to so long before or after the server's.
        14 * 3600
    } else if has_zone && interval.unsigned_abs() >= 86_400 {
        // Days are longer where clocks are put back.
        2 * 3600
    } else {
        0
    }
}

/// The seconds that `e` adds to a time of this type, at most.
fn interval_seconds(time: &Type, e: &Expr) -> Option<i64> {
    use olly_types::ty::IntervalUnit::*;
    if e.ty.is_integer() {
        let unit = if matches!(time.base(), Type::Date | Type::Date32) { 86_400 } else { 1 };
        let Some(Value::UInt(n)) = e.as_literal() else { return None };
        return i64::try_from(*n).ok()?.checked_mul(unit);
    }
    let (Type::Interval(unit), Some(Value::Int(n))) = (&e.ty, e.as_literal()) else { return None };
    let unit = match unit {
        Second => 1,
        Minute => 60,
        Hour => 3600,
        Day => 86_400,
        Week => 7 * 86_400,
        // The longest there is, or backwards the shortest: rows are never dropped before their time.
        Month if *n < 0 => 28 * 86_400,
        Quarter if *n < 0 => 89 * 86_400,
        Year if *n < 0 => 365 * 86_400,
        Month => 31 * 86_400,
        Quarter => 92 * 86_400,
        Year => 366 * 86_400,
        _ => return None,
    };
    n.checked_mul(unit)
}

/// The time of the element of a TTL that deletes without a condition.
pub(crate) fn time_of_all_rows(table: &TableSchema) -> Option<ast::Expr> {
    let mut all = elements(&table.ttl_text).ok()?.into_iter();
    all.find(|e| e.action == TtlAction::Delete && e.filter.is_none()).map(|e| e.expr)
}

/// The rows that the table's TTL takes away now, by the time in which they were written: what they have in the marks of the earlier
/// TTLs, and their condition.
pub(super) fn over(
    env: &Arc<QueryEnv>,
    table: &TableSchema,
    occasion: Occasion,
) -> Result<Vec<(Partition, ast::Expr)>> {
    let Some(now) = condition(env, table, &table.ttl_text, occasion)? else { return Ok(Vec::new()) };
    let visible = crate::bind::visible(&table.columns);
    let mut out: Vec<(Partition, ast::Expr)> = Vec::new();
    let mut since = Partition::new();
    for e in table.earlier_ttls.iter().filter(|_| occasion != Occasion::Materialize) {
        let mark = |value| (e.since, Value::UInt(value), Type::UInt8);
        // Where no time was set for the rows, OPTIMIZE looks at them.
        let unset = || u8::from(occasion == Occasion::Optimize).to_string();
        let then = condition(env, table, &e.text, occasion)?.unwrap_or_else(unset);
        let both = expression_of(&format!("({now}) AND ({then})"))?;
        // Its columns may have gone: then the rows stay.
        if Binder::new(env, None).standalone(&expression_of(&then)?, &visible).is_ok() {
            out.push((since.into_iter().chain([mark(0)]).collect(), both));
        }
        since = vec![mark(1)];
    }
    out.push((since, expression_of(&now)?));
    Ok(out)
}

/// The text of the condition of the rows that a TTL takes away now.
fn condition(env: &Arc<QueryEnv>, table: &TableSchema, text: &str, occasion: Occasion) -> Result<Option<String>> {
    let mut conditions = Vec::new();
    for e in elements(text)?.iter().filter(|e| e.action == TtlAction::Delete) {
        let mut one = is_over(env, table, &e.expr, occasion);
        if let Some(filter) = &e.filter {
            one = format!("{one} AND ({})", crate::sql::rewrite::beside_columns([filter], &table.columns)?.concat());
            let read = columns_read(filter);
            let asked =
                table.columns.iter().filter(|c| occasion == Occasion::Merge && is_among(&table.columns, &read, c));
            for time in asked.filter_map(|c| c.ttl.as_deref()) {
                one = format!("{one} AND NOT ({})", has_passed(env, table, &expression_of(time)?));
            }
        }
        conditions.push(format!("({one})"));
    }
    Ok((!conditions.is_empty()).then(|| conditions.join(" OR ")))
}

/// The text of the condition that an element's time has come.
fn is_over(env: &Arc<QueryEnv>, table: &TableSchema, time: &ast::Expr, occasion: Occasion) -> String {
    if occasion == Occasion::Merge { has_truly_passed(env, table, time) } else { has_passed(env, table, time) }
}

/// The elements of the table's TTL that group rows, in their order.
pub(super) fn groupings(env: &Arc<QueryEnv>, table: &TableSchema, occasion: Occasion) -> Result<Vec<Grouping>> {
    let Some(mark) = table.grouped_mark else { return Ok(Vec::new()) };
    let since = table.earlier_ttls.last().filter(|_| occasion == Occasion::Merge).map(|earlier| earlier.since);
    let mut all = Vec::new();
    for e in elements(&table.ttl_text)? {
        if let TtlAction::GroupBy { keys, set } = e.action {
            let expired = expression_of(&is_over(env, table, &e.expr, occasion))?;
            all.push(Grouping {
                expired,
                since,
                keys,
                set,
                mark: (mark, 1 << all.len()),
                again: occasion != Occasion::Merge,
            });
        }
    }
    Ok(all)
}

/// All times at which something may become of a row: by the table's TTL, by those that it had, and by those of its columns.
pub(super) fn times(env: &Arc<QueryEnv>, table: &TableSchema) -> Result<Vec<ast::Expr>> {
    let of = |text: &str| -> Result<Vec<ast::Expr>> {
        let changing = elements(text)?.into_iter().filter(|e| e.action == TtlAction::Delete || is_grouping(e));
        Ok(changing.map(|e| e.expr).collect())
    };
    let (mut times, visible) = (Vec::new(), crate::bind::visible(&table.columns));
    for earlier in &table.earlier_ttls {
        times.extend(of(&earlier.text)?);
    }
    // Their columns may have gone.
    times.retain(|time| Binder::new(env, None).standalone(time, &visible).is_ok());
    for text in all(table) {
        times.extend(of(text)?);
    }
    Ok(times)
}

/// The texts of a table's TTLs: its own, and those of its columns.
pub(super) fn all(table: &TableSchema) -> Vec<&str> {
    let own = Some(table.ttl_text.as_str()).filter(|text| !text.is_empty());
    own.into_iter().chain(table.columns.iter().filter_map(|c| c.ttl.as_deref())).collect()
}

/// All expressions of a TTL.
pub(super) fn expressions(text: &str) -> Vec<ast::Expr> {
    elements(text).unwrap_or_default().iter_mut().flat_map(exprs).map(|e| e.clone()).collect()
}

/// The names that it reads.
pub(super) fn names(text: &str) -> Vec<String> {
    expressions(text).iter().flat_map(columns_read).collect()
}

/// Whether a TTL reads a column.
pub(super) fn reads(text: &str, column: &str) -> bool {
    names(text).iter().any(|name| is_within(name, column))
}

/// Sees to it that earlier TTLs which read a column whose values go mean no later one of its name.
pub(super) fn forget(t: &mut TableSchema, column: &ColumnDef) -> Result<()> {
    let (gone, others) = (format!("dropped column {}", column.id.0), namesakes(&t.columns, column));
    t.earlier_ttls.iter_mut().try_for_each(|earlier| rename(&mut earlier.text, &column.name, &gone, &others))
}

/// Gives a column another name in a TTL. `others`: see [`rename_column`].
pub(super) fn rename(text: &mut String, from: &str, to: &str, others: &[Arc<str>]) -> Result<()> {
    let mut all = elements(text)?;
    all.iter_mut().flat_map(exprs).for_each(|e| rename_column(e, from, to, others));
    for e in &mut all {
        if let TtlAction::GroupBy { set, .. } = &mut e.action {
            set.iter_mut()
                .filter(|(column, _)| column.value == from)
                .for_each(|(column, _)| *column = ast::Ident::new(to));
        }
    }
    if !all.is_empty() {
        *text = super::text::kept(text_of(&all))?;
    }
    Ok(())
}
