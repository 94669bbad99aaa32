//! PREWHERE and WHERE, and what a condition may be.

use super::{Binder, Scope};
use crate::bind::case::flag;
use crate::bind::work::{GAINED, substituted};
use crate::bind::{Clause, Source, Target, call_named, marks};
use crate::expr::{Expr, ExprKind};
use crate::func::EvalContext;
use crate::plan::{Col, ColId, Join, Pick, Plan};
use crate::sql::ast;
use crate::sql::rewrite::columns_read;
use olly_types::schema::Engine;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashSet;
use std::mem::take;

impl Binder<'_> {
    pub(super) fn filters<'q>(&self, mut plan: Plan, sel: &'q ast::Select, s: &mut Scope<'q>) -> Result<Plan> {
        if let Some(e) = &sel.prewhere {
            plan = self.prewhere(plan, e, sel, s)?;
        }
        let Some(e) = &sel.filter else { return Ok(plan) };
        s.forbid = Some(Clause::Where);
        let mut predicate = self.condition(e, s)?;
        // Under FINAL it matters that ClickHouse reads no other partitions than those that the condition names.
        if s.sources.len() == 1
            && is_folded(&plan, &[])
            && let Some(condition) = self.of_partition(&plan, e, true, s)?
        {
            plan = before_folding(plan, condition)?;
        }
        s.forbid = None;
        plan = self.join_arrays_and_subqueries(plan, take(&mut s.pending), Some(&predicate), s)?;
        plan = self.before_filter(plan, &mut predicate, s);
        marks::take_off(&mut predicate);
        plan = self.partnered(plan, &predicate)?;
        match s.sources.as_slice() {
            [only] if only.totals.is_some() => filter_groups(plan, predicate, "WHERE", s, &self.env.context),
            _ => filter(plan, predicate, "WHERE"),
        }
    }

    /// A condition on the rows of one table as they are read: before joins and FINAL.
    fn prewhere<'q>(&self, mut plan: Plan, e: &'q ast::Expr, sel: &ast::Select, s: &mut Scope<'q>) -> Result<Plan> {
        let joined = s.sources.len() > 1;
        let above = (take(&mut s.merged), take(&mut s.changed), take(&mut s.nulls), joined.then(|| take(&mut s.cache)));
        s.forbid = Some(Clause::Prewhere);
        let mut predicate = self.expr(e, s)?;
        s.forbid = None;
        let mut read = predicate.columns();
        self.check_table(sel, e, &read, s)?;
        if read.is_empty() && joined {
            // A constant is about the first table.
            read = self.source_column(s, 0, 0)?.columns();
        }
        (s.merged, s.changed, s.nulls) = (above.0, above.1, above.2);
        s.cache = above.3.unwrap_or_else(|| take(&mut s.cache));
        if !s.pending.is_empty() {
            return Err(Error::new(Code::IllegalPrewhere, "The function arrayJoin is found in PREWHERE"));
        }
        // It holds ahead of FINAL and of joins: what it says of the rows behind these is not known.
        plan = self.join_subqueries(plan, Some(&Expr::literal(Value::UInt(1), Type::UInt8)), s)?;
        let table = if joined { table_with(&mut plan, &read)? } else { &mut plan };
        let rows = std::mem::replace(table, Plan::One);
        let early = !self.settings().bool_or("apply_prewhere_after_final", false)?;
        let is_final = self.reads_final(sel, &read, s)?;
        *table = if early && (is_folded(&rows, &predicate.columns()) || is_final && is_folded_below(&rows)) {
            let most = predicate.nodes() + GAINED;
            before_final(rows, predicate, most)?
        } else if !joined && s.sources.iter().any(|only| only.totals.is_some()) {
            filter_groups(rows, predicate, "PREWHERE", s, &self.env.context)?
        } else {
            let rows = self.share_random(rows, vec![&mut predicate], Vec::new(), &[]);
            filter(rows, predicate, "PREWHERE")?
        };
        Ok(plan)
    }

    /// Refuses PREWHERE where the table that it is about cannot have one. Stored views keep theirs beside a join or of another view,
    /// where it does what WHERE does.
    fn check_table(&self, sel: &ast::Select, e: &ast::Expr, read: &[ColId], s: &Scope<'_>) -> Result<()> {
        let Some(from) = &sel.from else { return refused("Storage SystemOne") };
        if from.is_stored && !from.rest.is_empty() {
            return Ok(());
        }
        let is_first = s.sources.len() == 1 || columns_read(e).is_empty();
        match from.tables().zip(&s.sources).find(|(_, source)| is_first || has_any(source, read)) {
            Some((table, source)) if !from.is_stored && self.is_query(table, source) => refused("A view or a subquery"),
            Some((table, source)) => reads_early(table, source, s),
            None => Ok(()),
        }
    }

    /// Whether a table of FROM is a subquery or a view.
    fn is_query(&self, table: &ast::TableExpr, source: &Source) -> bool {
        let stored = source.name.as_ref().and_then(|(db, name)| self.env.shared.catalog.table(db, name));
        source.cte.is_some()
            || stored.is_some_and(|t| t.engine == Engine::View)
            || matches!(&table.kind, ast::TableExprKind::Subquery(_))
            || matches!(&table.kind, ast::TableExprKind::Function(f) if f.name == "view")
    }

    /// Whether the query asks for FINAL, and these columns are not of a subquery or a view: the FINAL in that is its own.
    fn reads_final(&self, sel: &ast::Select, read: &[ColId], s: &Scope<'_>) -> Result<bool> {
        let Some(from) = &sel.from else { return Ok(false) };
        let mut is_final = self.settings().bool_or("final", false)?;
        for (table, source) in from.tables().zip(&s.sources) {
            if self.is_query(table, source) && has_any(source, read) {
                return Ok(false);
            }
            is_final |= table.is_final;
        }
        Ok(is_final)
    }

    /// What `_partition_id` and `_partition_value` meet in all rows for which a condition `holds`, or else is false.
    fn of_partition<'q>(&self, plan: &Plan, e: &'q ast::Expr, holds: bool, s: &mut Scope<'q>) -> Result<Option<Expr>> {
        let read = columns_behind(e, s);
        let is_declared = |word: &str| {
            let mut all = s.sources.iter().flat_map(|source| source.columns.iter().map(move |c| (source, c)));
            all.any(|(source, c)| c.name.split('.').next() == Some(word) && !self.is_virtual_in(source, c))
        };
        // Behind the name of a table, but not behind that of a column.
        let is_meant = |name: &String| {
            let words: Vec<&str> = name.split('.').collect();
            let at = words.iter().position(|word| matches!(*word, "_partition_id" | "_partition_value"));
            at.is_some_and(|at| !words.iter().take(at + 1).any(|word| is_declared(word)))
        };
        if !read.iter().any(is_meant) {
            return Ok(None);
        }
        if read.iter().all(is_meant) {
            let condition = self.expr(e, s)?;
            if condition.deterministic() && is_folded(plan, &condition.columns()) {
                return Ok(Some(if holds { condition } else { self.simple_call("not", vec![condition])? }));
            }
        }
        match &e.kind {
            ast::ExprKind::Identifier(parts) => {
                let [name] = parts.as_slice() else { return Ok(None) };
                let Some(meant) = alias(&name.value, s) else { return Ok(None) };
                s.resolving.push(name.value.clone());
                let condition = self.of_partition(plan, meant, holds, s);
                s.resolving.pop();
                condition
            }
            ast::ExprKind::Function(call) => match (call.name.as_str(), call.args.as_slice()) {
                ("not", [inner]) => self.of_partition(plan, inner, !holds, s),
                (name @ ("and" | "or"), terms) => {
                    let mut known = Vec::new();
                    for term in terms {
                        known.extend(self.of_partition(plan, term, holds, s)?);
                    }
                    // Of alternatives each has to say something.
                    let (name, least) = if (name == "and") == holds { ("and", 1) } else { ("or", terms.len()) };
                    (known.len() >= least).then(|| self.connective(name, known)).transpose()
                }
                _ => Ok(None),
            },
            _ => Ok(None),
        }
    }
}

/// The expression that a name stands for, where it is no column's.
pub(in crate::bind) fn alias<'q>(name: &str, s: &Scope<'q>) -> Option<&'q ast::Expr> {
    let is_column = s.sources.iter().flat_map(|source| &source.columns).any(|c| *c.name == *name);
    let own = s.aliases.get(name).copied().filter(|_| !is_column || !s.columns_first);
    let around = s.outer.with.get(name).map(|(e, _)| *e).filter(|_| !is_column);
    own.or(around).filter(|_| !s.resolving.iter().any(|open| open == name))
}

/// The names of the columns that an expression reads, itself or through aliases.
fn columns_behind(e: &ast::Expr, s: &Scope<'_>) -> Vec<String> {
    let (mut open, mut seen, mut columns) = (columns_read(e), HashSet::new(), Vec::new());
    while let Some(name) = open.pop() {
        let Some(meant) = alias(&name, s) else {
            columns.push(name);
            continue;
        };
        if seen.insert(name.clone()) {
            // In its own expression an alias means the column.
            let (own, others): (Vec<_>, Vec<_>) = columns_read(meant).into_iter().partition(|read| *read == name);
            columns.extend(own);
            open.extend(others);
        }
    }
    columns
}

fn has_any(source: &Source, read: &[ColId]) -> bool {
    source.columns.iter().any(|c| matches!(c.target, Target::Column(id) if read.contains(&id)))
}

/// Of the plan of a FROM with joins, that of the one which has these columns.
fn table_with<'p>(plan: &'p mut Plan, read: &[ColId]) -> Result<&'p mut Plan> {
    let is_above = match &*plan {
        Plan::Filter { input, .. } | Plan::Extend { input, .. } | Plan::ArrayJoin { input, .. } => input.has_all(read),
        other => matches!(other, Plan::Join { .. }),
    };
    if !is_above {
        return Ok(plan);
    }
    match plan {
        Plan::Filter { input, .. } | Plan::Extend { input, .. } | Plan::ArrayJoin { input, .. } => {
            table_with(input, read)
        }
        Plan::Join { left, right, .. } => match [left, right].into_iter().find(|side| side.has_all(read)) {
            Some(side) => table_with(side, read),
            None => {
                Err(Error::new(Code::IllegalPrewhere, "Invalid column in PREWHERE. Expected columns from single table"))
            }
        },
        table => Ok(table),
    }
}

/// Whether FINAL is done where [`is_folded`] does not see it: in each table of a Merge table, or below a change of types.
fn is_folded_below(plan: &Plan) -> bool {
    match plan {
        Plan::Union { inputs, .. } => inputs.iter().any(is_folded_below),
        Plan::Project { input, .. }
        | Plan::Extend { input, .. }
        | Plan::Filter { input, .. }
        | Plan::ArrayJoin { input, .. } => is_folded(input, &[]) || is_folded_below(input),
        other => is_folded(other, &[]),
    }
}

/// Whether the plan begins with rows that FINAL picks or makes, of others that have the columns `read`.
fn is_folded(plan: &Plan, read: &[ColId]) -> bool {
    match plan {
        Plan::Filter { input, .. } | Plan::ArrayJoin { input, .. } | Plan::Extend { input, .. } => {
            is_folded(input, read)
        }
        Plan::Fold { input, .. } => input.has_all(read),
        // Sums and states: unlike a query's results they keep the numbers of the columns that they are made of.
        Plan::Project { input, exprs } => grouped(input).is_some_and(|rows| {
            let columns = rows.columns();
            exprs.iter().all(|(made, _)| columns.iter().any(|c| c.id == made.id)) && rows.has_all(read)
        }),
        _ => false,
    }
}

/// The rows of which a plan makes groups by some keys.
fn grouped(plan: &Plan) -> Option<&Plan> {
    match plan {
        Plan::Filter { input, .. } => grouped(input),
        Plan::Aggregate { input, keys, sets: None, .. } if !keys.is_empty() => Some(input),
        _ => None,
    }
}

/// A table with a condition on its rows as they are before FINAL, wherever that is done.
fn before_final(plan: Plan, condition: Expr, most: usize) -> Result<Plan> {
    if is_folded(&plan, &condition.columns()) {
        return before_folding(plan, condition);
    }
    let is_the_folding = matches!(plan, Plan::Fold { .. } | Plan::Project { .. }) && is_folded(&plan, &[]);
    if is_the_folding || !is_folded_below(&plan) {
        return filter(plan, condition, "PREWHERE");
    }
    Ok(match plan {
        Plan::Union { inputs, columns } => {
            let inputs =
                inputs.into_iter().map(|own| before_final(own, condition.clone(), most)).collect::<Result<_>>()?;
            Plan::Union { inputs, columns }
        }
        Plan::Project { input, exprs } => {
            Plan::Project { input: before_final(*input, lowered(condition, &exprs, most)?, most)?.into(), exprs }
        }
        Plan::Extend { input, exprs } => {
            Plan::Extend { input: before_final(*input, lowered(condition, &exprs, most)?, most)?.into(), exprs }
        }
        Plan::Filter { input, predicate } => {
            Plan::Filter { input: before_final(*input, condition, most)?.into(), predicate }
        }
        Plan::ArrayJoin { input, arrays, lengths } if input.has_all(&condition.columns()) => {
            Plan::ArrayJoin { input: before_final(*input, condition, most)?.into(), arrays, lengths }
        }
        other => filter(other, condition, "PREWHERE")?,
    })
}

/// A plan that [`is_folded`], with a condition on the rows that FINAL is given.
fn before_folding(mut plan: Plan, condition: Expr) -> Result<Plan> {
    let mut at = &mut plan;
    loop {
        match at {
            Plan::Filter { input, .. }
            | Plan::ArrayJoin { input, .. }
            | Plan::Project { input, .. }
            | Plan::Extend { input, .. } => at = &mut **input,
            Plan::Fold { input, .. } | Plan::Aggregate { input, .. } => {
                **input = filter(std::mem::replace(&mut **input, Plan::One), condition, "PREWHERE")?;
                return Ok(plan);
            }
            _ => return Err(Error::new(Code::LogicalError, "FINAL of rows that nothing folds")),
        }
    }
}

/// The rows of a subquery WITH TOTALS that a condition leaves. As in ClickHouse the totals are those of the groups whose keys meet it;
/// what it asks of aggregates does not change them, and nothing does where the subquery has HAVING.
pub(super) fn filter_groups(
    mut plan: Plan,
    predicate: Expr,
    place: &str,
    s: &Scope<'_>,
    context: &EvalContext,
) -> Result<Plan> {
    if s.sources.iter().filter_map(|source| source.totals.as_ref()).any(|below| below.totals.takes_no_filter) {
        return Err(Error::unsupported(format!("{place} above this JOIN of a subquery WITH TOTALS")));
    }
    let all = predicate.operands("and");
    let (share, mut of_keys, mut others) = (GAINED / all.len().max(1), Vec::new(), Vec::new());
    for e in all {
        let own = if keys_decide(&plan, e.clone(), e.nodes() + share)? { &mut of_keys } else { &mut others };
        own.push(e.clone());
    }
    for e in few(others, MOST_APART, context)? {
        plan = filter(plan, e, place)?;
    }
    for e in few(of_keys, MOST_APART, context)? {
        let most = e.nodes() + GAINED;
        plan = below_groups(plan, e, most)?;
    }
    Ok(plan)
}

/// Conditions of a clause that get a filter each: these stand on each other, in every subquery.
const MOST_APART: usize = 16;

/// The same conditions as so many at most: the last has those that are too many.
pub(super) fn few(mut all: Vec<Expr>, most: usize, context: &EvalContext) -> Result<Vec<Expr>> {
    if all.len() > most {
        let rest = all.split_off(most - 1);
        all.push(call_named("and", rest, context)?);
    }
    Ok(all)
}

/// A condition that has to go below a list of columns, where it may have `most` nodes.
fn lowered(e: Expr, exprs: &[(Col, Expr)], most: usize) -> Result<Expr> {
    let text = "Query is too big: a condition with the expressions of its subqueries in the places of their columns";
    substituted(e, exprs, most).ok_or_else(|| Error::new(Code::TooBigAst, text))
}

/// Whether the keys of a plan's groups decide a condition on its rows.
fn keys_decide(plan: &Plan, e: Expr, most: usize) -> Result<bool> {
    match plan {
        Plan::Project { input, exprs } | Plan::Extend { input, exprs } => {
            keys_decide(input, lowered(e, exprs, most)?, most)
        }
        // HAVING, before or behind the totals.
        Plan::Totals { input, .. } if matches!(**input, Plan::Filter { .. }) => Ok(false),
        Plan::Filter { input, .. } if matches!(**input, Plan::Totals { .. }) => Ok(false),
        Plan::Sort { input, fetch: None, .. }
        | Plan::Filter { input, .. }
        | Plan::Distinct { input }
        | Plan::Totals { input, .. }
        | Plan::ArrayJoin { input, .. }
        | Plan::Join { left: input, kind: Join::Left | Join::Match { pick: Pick::First, outer: true }, .. } => {
            keys_decide(input, e, most)
        }
        // Whole partitions come or go, and so do all rows of a key of LIMIT BY. ClickHouse stops at one that skips rows.
        Plan::LimitBy { cut, .. } if !matches!(cut.ahead(), Some((0, _))) => Ok(false),
        Plan::Window { input, partition: keys, .. } | Plan::LimitBy { input, keys, .. } => {
            let is_key = |id: &ColId| keys.iter().any(|key| key.as_column() == Some(*id));
            Ok(e.columns().iter().all(is_key) && keys_decide(input, e, most)?)
        }
        Plan::Union { inputs, .. } => {
            inputs.iter().try_fold(false, |any, own| Ok(any || keys_decide(own, e.clone(), most)?))
        }
        Plan::Aggregate { keys, sets: None, .. } => {
            let known = |id: &usize| keys.iter().any(|(c, _)| c.id == *id);
            let columns = e.columns();
            Ok(e.deterministic() && !columns.is_empty() && columns.iter().all(known))
        }
        _ => Ok(false),
    }
}

/// The plan with such a condition below its groups.
fn below_groups(plan: Plan, e: Expr, most: usize) -> Result<Plan> {
    Ok(match plan {
        Plan::Project { input, exprs } => {
            let e = lowered(e, &exprs, most)?;
            Plan::Project { input: below_groups(*input, e, most)?.into(), exprs }
        }
        Plan::Extend { input, exprs } => {
            let e = lowered(e, &exprs, most)?;
            Plan::Extend { input: below_groups(*input, e, most)?.into(), exprs }
        }
        Plan::Sort { input, keys, fetch, is_written } => {
            Plan::Sort { input: below_groups(*input, e, most)?.into(), keys, fetch, is_written }
        }
        Plan::Filter { input, predicate } => Plan::Filter { input: below_groups(*input, e, most)?.into(), predicate },
        Plan::Distinct { input } => Plan::Distinct { input: below_groups(*input, e, most)?.into() },
        Plan::LimitBy { input, keys, cut } => Plan::LimitBy { input: below_groups(*input, e, most)?.into(), keys, cut },
        Plan::Union { inputs, columns } => {
            let each = |own: Plan| -> Result<Plan> {
                match keys_decide(&own, e.clone(), most)? {
                    true => below_groups(own, e.clone(), most),
                    false => Ok(Plan::Filter { input: own.into(), predicate: e.clone() }),
                }
            };
            Plan::Union { inputs: inputs.into_iter().map(each).collect::<Result<_>>()?, columns }
        }
        Plan::Totals { input, sums, states, sets } => {
            Plan::Totals { input: below_groups(*input, e, most)?.into(), sums, states, sets }
        }
        Plan::ArrayJoin { input, arrays, lengths } => {
            Plan::ArrayJoin { input: below_groups(*input, e, most)?.into(), arrays, lengths }
        }
        Plan::Join { left, right, kind, by, nulls } => {
            Plan::Join { left: below_groups(*left, e, most)?.into(), right, kind, by, nulls }
        }
        Plan::Window { input, partition, order, calls } => {
            Plan::Window { input: below_groups(*input, e, most)?.into(), partition, order, calls }
        }
        Plan::Aggregate { input, keys, aggs, sets, states, written } => {
            let input = Plan::Filter { input, predicate: lowered(e, &keys, most)? };
            Plan::Aggregate { input: input.into(), keys, aggs, sets, states, written }
        }
        plan => Plan::Filter { input: plan.into(), predicate: e },
    })
}

/// The expression with what its columns are computed of.
pub(in crate::bind) fn with(e: &Expr, exprs: &[(Col, Expr)]) -> Expr {
    e.rewrite(&mut |x| match x.kind {
        ExprKind::Column(id) => exprs.iter().find(|(c, _)| c.id == id).map(|(_, own)| own.clone()),
        _ => None,
    })
}

/// Table functions that make their rows.
const MADE: &[&str] = &[
    "numbers",
    "numbers_mt",
    "zeros",
    "zeros_mt",
    "generateSeries",
    "generate_series",
    "generateRandom",
    "values",
    "SQLStandardValues",
    "null",
];

fn refused(what: &str) -> Result<()> {
    Err(Error::new(Code::IllegalPrewhere, format!("{what} does not support PREWHERE")))
}

/// PREWHERE is for tables that read some columns before the others.
fn reads_early(table: &ast::TableExpr, source: &Source, s: &Scope<'_>) -> Result<()> {
    match &table.kind {
        ast::TableExprKind::Subquery(_) => refused("A subquery"),
        ast::TableExprKind::Function(f) if MADE.iter().any(|name| f.name.eq_ignore_ascii_case(name)) => {
            refused("The rows of a table function")
        }
        ast::TableExprKind::Table(t) if t.database.as_ref().is_some_and(|d| d.value == "system") => {
            refused("A system table")
        }
        ast::TableExprKind::Table(t) if t.database.is_none() && s.outer.ctes.contains_key(&t.name.value) => {
            refused("A subquery")
        }
        _ => {
            let engine = source.scan.as_ref().map(|scan| scan.borrow().snapshot.schema().engine);
            match engine {
                Some(Engine::Memory | Engine::Log | Engine::TinyLog | Engine::StripeLog) => refused("The table"),
                _ => Ok(()),
            }
        }
    }
}

/// The rows that a condition leaves. `place`: the clause, for messages.
pub(in crate::bind) fn filter(mut plan: Plan, predicate: Expr, place: &str) -> Result<Plan> {
    // No row meets `ignore`, so that none is read: also not of a source without end.
    let is_zero = |e: &Expr| matches!(&e.kind, ExprKind::Call { function, .. } if function.always_zero);
    let is_never_met = predicate.operands("and").into_iter().any(is_zero);
    let predicate = if is_never_met { flag(false) } else { crate::bind::in_set::plain_membership(predicate) };
    let base = predicate.ty.base();
    if !base.is_number() && *base != Type::Nothing {
        let text = format!("Invalid type for filter in {place}: {}", predicate.ty);
        return Err(Error::new(Code::IllegalTypeOfColumnForFilter, text));
    }
    super::of_keys::copy_below(&mut plan, &predicate)?;
    match predicate.as_literal() {
        Some(Value::UInt(n)) if *n != 0 => Ok(plan),
        _ => Ok(Plan::Filter { input: plan.into(), predicate }),
    }
}
