//! From the rows that the list is computed of to those of the result: the list, DISTINCT, ORDER BY, LIMIT BY, LIMIT.

use super::fill::Written;
use super::order::sort_keys;
use super::{Binder, Clauses, Scope};
use crate::exec::before_limit;
use crate::exec::extremes::Seen;
use crate::exec::totals::Totals;
use crate::expr::{Expr, ExprKind};
use crate::plan::cut::{Count, Cut};
use crate::plan::{Bound, Col, ColId, Output, Plan, SortKey};
use crate::sql::ast;
use olly_types::{Code, Error, Result, Type};
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

impl Binder<'_> {
    pub(super) fn output<'q>(
        &self,
        mut plan: Plan,
        mut clauses: Clauses,
        totals: Option<Totals>,
        sel: &'q ast::Select,
        constants: &mut Scope<'q>,
    ) -> Result<Bound> {
        self.filled_constants(&mut clauses)?;
        let mut known: HashMap<String, ColId> = HashMap::new();
        let mut exprs: Vec<(Col, Expr)> = Vec::new();
        let mut outputs = Vec::new();
        // INTERPOLATE names one of several columns that are the same but for the rows that WITH FILL makes.
        let named = matches!(&sel.order_by, Some(ast::OrderBy::Items { interpolate: Some(l), .. }) if !l.is_empty());
        let sorted: Vec<String> = clauses.order.iter().map(|k| k.expr.key()).collect();
        for item in clauses.items {
            if item.expr.ty == Type::Nothing {
                let text = format!("Invalid projection column with type Nothing: {}", item.name);
                return Err(Error::new(Code::IllegalTypeOfArgument, text));
            }
            let key = item.expr.key();
            let shared = item.expr.deterministic() && (!named || sorted.contains(&key));
            let id = match known.get(&key) {
                Some(id) if shared => *id,
                _ => {
                    let id = self.fresh();
                    known.insert(key, id);
                    exprs.push((Col { id, ty: item.expr.ty.clone() }, item.expr.clone()));
                    id
                }
            };
            self.note_signed(id, &item.expr, &sel.projection);
            self.note_shown(id, &item.expr);
            outputs.push(Output { id, name: item.name, ty: item.expr.ty });
        }
        let listed = exprs.len();
        let distinct = sel.distinct;
        let (mut keys, mut flat) = (Vec::new(), Vec::new());
        let mut fills: Vec<(usize, usize)> = Vec::new();
        let mut written = Written::default();
        for (i, key) in clauses.order.into_iter().enumerate() {
            let ty = key.expr.ty.clone();
            if let Some((_, item)) = clauses.fills.iter().find(|(place, _)| *place == i) {
                if key.expr.as_literal().is_some() || matches!(ty, Type::Tuple(_)) {
                    return Err(Error::unsupported(format!("WITH FILL of a constant or of type {ty}")));
                }
                fills.push((flat.len(), *item));
            }
            let column = key.expr.call("__collated").and_then(<[Expr]>::first).unwrap_or(&key.expr);
            if !clauses.fills.is_empty()
                && let Some(id) = known.get(&column.key())
            {
                if fills.is_empty() { &mut written.before } else { &mut written.others }.push(*id);
            }
            // DISTINCT knows a tuple of the list as a whole.
            let listed = if distinct { known.get(&key.expr.key()) } else { None };
            let expr = listed.map(|id| Expr::column(*id, key.expr.ty.clone())).unwrap_or(key.expr);
            sort_keys(expr, key.descending, key.nulls_first, &mut flat, self)?;
        }
        let mut place = |e: Expr, is_filled: bool, exprs: &mut Vec<(Col, Expr)>| {
            if e.as_literal().is_some() {
                return e;
            }
            let key = e.key();
            if let Some(id) = known.get(&key) {
                return Expr::column(*id, e.ty);
            }
            if distinct {
                // What follows from the list is computed behind DISTINCT. WITH FILL needs a column to make values of.
                let seen: BTreeSet<ColId> = exprs.iter().map(|(c, _)| c.id).collect();
                let out = e.rewrite_varying(&mut |x| known.get(&x.key()).map(|id| Expr::column(*id, x.ty.clone())));
                if out.columns().iter().all(|c| seen.contains(c)) && (!is_filled || out.as_column().is_some()) {
                    return out;
                }
            }
            let id = self.fresh();
            known.insert(key, id);
            exprs.push((Col { id, ty: e.ty.clone() }, e.clone()));
            Expr::column(id, e.ty)
        };
        for (i, key) in flat.into_iter().enumerate() {
            let expr = place(key.expr, fills.iter().any(|(place, _)| *place == i), &mut exprs);
            if expr.as_literal().is_none() {
                // Keys that are constants are left out.
                fills.iter_mut().filter(|(place, _)| *place == i).for_each(|(place, _)| *place = keys.len());
                keys.push(SortKey { expr, ..key });
            }
        }
        let by: Option<Vec<Expr>> =
            clauses.limit_by.map(|keys| keys.into_iter().map(|e| place(e, false, &mut exprs)).collect());
        let range = clauses.range.map(|both| both.map(|e| self.over_list(&e, &mut known, &mut exprs)));
        let computed = &constants.computed_columns;
        written.names = self.carried_along(clauses.interpolated, &outputs, (&known, &sorted), computed, &mut exprs);
        let cut = self.cut(sel.offset.as_ref(), sel.limit.as_ref(), constants)?;
        let limited = sel.limit.is_some() || cut.skip != Count::First(0) || range.is_some();
        // A range may begin at any row.
        let ahead = cut.ahead().filter(|_| range.is_none());
        let fetched = ahead.and_then(|(_, fetch)| fetch);
        // Only of a LIMIT of so many first rows the extremes are those of the result.
        let is_seen = limited && fetched.is_none() && !sel.with_ties && self.sees_extremes()?;
        // The limit of a correlated subquery is not counted.
        let is_exact = before_limit::is_exact(&self.env.settings)? && self.around.borrow().is_empty();
        let is_bare =
            keys.is_empty() && !distinct && by.is_none() && fills.is_empty() && fetched.is_some_and(|n| n > 0);
        let taken = ahead.and_then(|(skip, fetch)| skip.checked_add(fetch?)).filter(|_| is_bare);
        crate::bind::table_function::fit_to_reader(&mut plan, &exprs, taken);
        // DataFusion would make one limit of two, between which rows are counted.
        // The list is computed behind both then, as in ClickHouse.
        let is_second = is_bare && !sel.with_ties && self.is_answer() && before_limit::is_limited(&plan);
        if is_second {
            let to_end = is_exact || totals.is_some();
            plan = Plan::Cut { input: plan.into(), cut, ties: None, ends: None, to_end, seen: None };
        }
        let mut extra = exprs.len() > listed;
        let mut kept = as_they_are(&exprs[..listed]);
        let mut of_sorted: Vec<(Col, Expr)> = Vec::new();
        if !keys.is_empty() && !distinct {
            // Only a plain LIMIT comes before what depends on the order of rows.
            let is_plain = by.is_none() && fills.is_empty() && range.is_none();
            if !is_plain || sel.with_ties || fetched.is_none() {
                let mut all = as_they_are(&exprs);
                // Beside WITH FILL what reads a key is computed before the sort.
                let reads_key = |e: &Expr| {
                    let mut found = false;
                    e.visit(&mut |part| found |= sorted.contains(&part.key()));
                    found
                };
                if behind_sort(&mut exprs, &mut all, &keys, &|e| {
                    e.depends_on_order() && (fills.is_empty() || !reads_key(e))
                }) {
                    of_sorted = all;
                }
            }
            if is_plain && of_sorted.is_empty() && !is_seen {
                extra |= behind_sort(&mut exprs, &mut kept, &keys, &|e| {
                    e.depends_on_order() || limited && crate::expr::may_fail(e)
                });
            }
        }
        if is_bare && is_exact && !is_second {
            // Rows that are only counted are none to fail for.
            extra |= behind_sort(&mut exprs, &mut kept, &[], &|e| {
                crate::expr::may_fail(e) && !e.depends_on_order() && !e.columns().is_empty()
            });
        }
        let columns = exprs.get(..listed).filter(|_| distinct).unwrap_or_default();
        let zeros = one_zero(columns, &keys)?;
        // Sorted by other columns than it shows, DISTINCT takes the first of equal rows.
        let firsts = exprs.len() > columns.len();
        let listed: Vec<Expr> = columns.iter().map(|(c, _)| c.expr()).collect();
        plan = Plan::Project { input: plan.into(), exprs };
        if distinct {
            plan = match firsts {
                true => Plan::LimitBy { input: plan.into(), keys: listed, cut: Cut::first(1) },
                false => Plan::Distinct { input: plan.into() },
            };
        }
        if !keys.is_empty() {
            let fetch = match (&by, ahead) {
                // Some clients say "all" by the largest number there is.
                (None, Some((skip, Some(n))))
                    if zeros.is_empty() && fills.is_empty() && !sel.with_ties && n > 0 && n < usize::MAX >> 1 =>
                {
                    Some(n.saturating_add(skip))
                }
                _ => None,
            };
            plan = Plan::Sort { input: plan.into(), keys: keys.clone(), fetch, is_written: true };
        }
        let sees_all = !of_sorted.is_empty();
        if sees_all {
            plan = Plan::Project { input: plan.into(), exprs: of_sorted };
        }
        if !zeros.is_empty() {
            plan = Plan::LimitBy { input: plan.into(), keys: zeros, cut: Cut::first(1) };
        }
        if let Some((by, written)) = by.zip(sel.limit_by.as_ref()) {
            plan = Plan::LimitBy {
                input: plan.into(),
                keys: as_sorted(by, &keys)?,
                cut: self.cut_by(written, constants)?,
            };
        }
        if !fills.is_empty() {
            plan = self.fill(plan, (&keys, written), &fills, &outputs, sel, constants)?;
        }
        if limited && !is_second {
            // A sort that keeps the first rows has seen all.
            let counts_all = is_exact && !matches!(plan, Plan::Sort { fetch: Some(_), .. }) && !is_generated(&plan);
            let mut ends = None;
            if let Some(conditions) = range {
                let (marked, own) = self.with_ends(plan, conditions, cut, sel)?;
                (plan, ends, extra) = (marked, Some(own), true);
            }
            plan = match ahead {
                // DataFusion's limit would go below what must see all rows.
                Some((skip, fetch)) if !(sel.with_ties || sees_all || is_seen) => {
                    // A sort of which nobody wants a row reads none: then there are no totals either.
                    let unread = fetch == Some(0) && sel.order_by.is_some();
                    limited_to(plan, skip, fetch, counts_all || totals.is_some() && !unread)
                }
                _ => {
                    let ties = sel.with_ties.then_some(keys);
                    let seen = is_seen.then(|| Seen::new(&outputs, reaching(&plan, cut, distinct)).map(Arc::new));
                    let (seen, to_end) = (seen.transpose()?, counts_all || totals.is_some());
                    Plan::Cut { input: plan.into(), cut, ties, ends, to_end, seen }
                }
            };
        }
        if extra {
            plan = Plan::Project { input: plan.into(), exprs: kept };
        }
        Ok(Bound { plan, columns: outputs, totals })
    }
}

impl Binder<'_> {
    /// WITH FILL makes rows that have the sort keys' values, constants among them: these are columns then.
    fn filled_constants(&self, clauses: &mut Clauses) -> Result<()> {
        if clauses.fills.is_empty() {
            return Ok(());
        }
        for key in &mut clauses.order {
            if key.expr.as_literal().is_none() {
                continue;
            }
            let text = key.expr.key();
            key.expr = crate::bind::call_named("materialize", vec![key.expr.clone()], &self.env.context)?;
            clauses.items.iter_mut().filter(|i| i.expr.key() == text).for_each(|i| i.expr = key.expr.clone());
        }
        Ok(())
    }
}

/// The columns of a list, each as itself.
fn as_they_are(exprs: &[(Col, Expr)]) -> Vec<(Col, Expr)> {
    exprs.iter().map(|(c, _)| (c.clone(), c.expr())).collect()
}

/// Whether each row is one of `numbers` or `generateRandom`, of which ClickHouse makes no more than a limit takes.
fn is_generated(plan: &Plan) -> bool {
    match plan {
        Plan::Project { input, .. } | Plan::Extend { input, .. } => is_generated(input),
        other => matches!(other, Plan::Numbers { .. } | Plan::Random { .. }),
    }
}

/// How many rows reach a limit in ClickHouse: a sort and `numbers` give no more than `LIMIT n OFFSET -k` needs.
fn reaching(plan: &Plan, cut: Cut, distinct: bool) -> usize {
    let stops = !distinct && matches!(plan, Plan::Sort { .. }) || is_generated(plan);
    match (cut.skip, cut.fetch) {
        (Count::Last(k), Some(Count::First(n))) if stops => n.saturating_add(k),
        _ => usize::MAX,
    }
}

/// LIMIT and OFFSET of known numbers. `to_end`: the rows behind the last one are counted too, or totals are made of them.
pub(in crate::bind) fn limited_to(plan: Plan, skip: usize, fetch: Option<usize>, to_end: bool) -> Plan {
    if !to_end || fetch.is_none() {
        return Plan::Limit { input: plan.into(), skip, fetch };
    }
    let cut = Cut { skip: Count::First(skip), fetch: fetch.map(Count::First) };
    Plan::Cut { input: plan.into(), cut, ties: None, ends: None, to_end, seen: None }
}

/// Takes expressions of the list that `goes` names and no sort key needs out of `exprs` and into `kept`, which is computed of the sorted rows, as in
/// ClickHouse: those that depend on the order of rows, and those that may fail where a limit leaves rows out. Whether there were any.
fn behind_sort(
    exprs: &mut Vec<(Col, Expr)>,
    kept: &mut [(Col, Expr)],
    keys: &[SortKey],
    goes: &dyn Fn(&Expr) -> bool,
) -> bool {
    let needed: BTreeSet<ColId> = keys.iter().flat_map(|k| k.expr.columns()).collect();
    let mut inputs: Vec<(Col, Expr)> = Vec::new();
    let mut moved = false;
    exprs.retain(|(c, e)| {
        let mut random = false;
        e.visit(&mut |x| {
            if let ExprKind::Call { function, .. } = &x.kind {
                random |= !function.deterministic && !function.depends_on_order && !function.may_follow_sort;
            }
        });
        let stays = needed.contains(&c.id) || random || !goes(e);
        if let (false, Some(place)) = (stays, kept.iter_mut().find(|(k, _)| k.id == c.id)) {
            e.visit(&mut |x| {
                if let ExprKind::Column(id) = x.kind
                    && !inputs.iter().any(|(c, _)| c.id == id)
                {
                    inputs.push((Col { id, ty: x.ty.clone() }, x.clone()));
                }
            });
            place.1 = e.clone();
            moved = true;
            return false;
        }
        true
    });
    exprs.extend(inputs);
    moved
}

/// The keys of LIMIT BY. Where rows are sorted by these before any others, it takes for equal what the sort does.
fn as_sorted(by: Vec<Expr>, keys: &[SortKey]) -> Result<Vec<Expr>> {
    let own: BTreeSet<Option<ColId>> = by.iter().filter(|e| e.as_literal().is_none()).map(Expr::as_column).collect();
    if own.contains(&None) || own != keys.iter().take(own.len()).map(|k| k.expr.as_column()).collect::<BTreeSet<_>>() {
        return Ok(by);
    }
    let columns: Vec<_> =
        by.iter().filter_map(|e| Some((Col { id: e.as_column()?, ty: e.ty.clone() }, e.clone()))).collect();
    let zeros = one_zero(&columns, keys)?;
    Ok(if zeros.is_empty() { by } else { zeros })
}

/// Keys of the rows that DISTINCT takes for one where they are sorted: there -0 is 0 in the sorted columns. None where no float is
/// sorted.
fn one_zero(exprs: &[(Col, Expr)], keys: &[SortKey]) -> Result<Vec<Expr>> {
    let sorted: BTreeSet<ColId> = keys
        .iter()
        .map_while(|k| match k.expr.kind {
            ExprKind::Column(id) => exprs.iter().any(|(c, _)| c.id == id).then_some(id),
            _ => None,
        })
        .collect();
    if !exprs.iter().any(|(c, _)| sorted.contains(&c.id) && c.ty.base().is_float()) {
        return Ok(Vec::new());
    }
    let function = crate::func::registry::find("__sortAscending")
        .ok_or_else(|| Error::new(Code::LogicalError, "internal function __sortAscending is missing"))?;
    let key = |c: &Col| {
        let column = c.expr();
        if !sorted.contains(&c.id) || !c.ty.base().is_float() || matches!(c.ty, Type::LowCardinality(_)) {
            return column;
        }
        let ty = crate::func::internal::sort_type(&c.ty.without_simple());
        Expr { kind: ExprKind::Call { function, args: vec![column.unnamed()] }, ty }
    };
    Ok(exprs.iter().map(|(c, _)| key(c)).collect())
}
