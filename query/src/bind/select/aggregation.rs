//! Aggregation and HAVING: from the rows of the tables to those of groups.

use super::filters::filter_groups;
use super::group_by::GroupBy;
use super::{Binder, Clauses, Scope, filter, with};
use crate::bind::aggregate::by_rows;
use crate::bind::array_join::item_type;
use crate::bind::grouping::{KeyColumns, all_keys, needed};
use crate::bind::marks::unmarked;
use crate::bind::window::WindowCall;
use crate::bind::{Target, coerce};
use crate::engine::size_limits::{Limited, Overflow};
use crate::exec::totals::{OverTotals, Sums, Totals};
use crate::expr::Expr;
use crate::plan::{AggCall, Col, ColId, Join, Lengths, Pick, Plan, Written};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Whether GROUP BY constants gives nothing for no rows.
const OF_CONSTANTS: &str = "empty_result_for_aggregation_by_constant_keys_on_empty_set";
/// Whether no aggregation gives anything for them, not even one without keys.
const OF_ANY_KEYS: &str = "empty_result_for_aggregation_by_empty_set";

impl Binder<'_> {
    /// `deltaSumTimestamp` counts on the rows of a part being in the order of their times. Where those of a table are spread over
    /// data groups they are sorted first.
    fn in_order_of_time(&self, plan: Plan, aggs: &[(Col, AggCall)]) -> Result<Plan> {
        let of_rows = |call: &&AggCall| {
            call.resolved.name.starts_with("deltaSumTimestamp") && !call.resolved.name.contains("Merge")
        };
        let mut times = aggs.iter().map(|(_, call)| call).filter(of_rows).filter_map(|call| call.args.get(1));
        let Some(time) = times.next().filter(|_| self.is_spread(&plan)) else { return Ok(plan) };
        if times.any(|other| other.key() != time.key()) {
            return Err(Error::unsupported("deltaSumTimestamp by several times over a large table"));
        }
        let keys = vec![crate::plan::SortKey { expr: time.clone(), descending: false, nulls_first: false }];
        Ok(plan.in_order(keys))
    }

    /// Whether the rows are those of a table as they come, of which no order is kept.
    fn is_spread(&self, plan: &Plan) -> bool {
        match plan {
            Plan::Project { input, .. }
            | Plan::Extend { input, .. }
            | Plan::Filter { input, .. }
            | Plan::ArrayJoin { input, .. }
            | Plan::Join { left: input, .. } => self.is_spread(input),
            Plan::Union { inputs, .. } => inputs.iter().any(|input| self.is_spread(input)),
            Plan::Scan(scan) => {
                let table = Arc::clone(scan.borrow().snapshot.schema());
                let totals = self.env.shared.snapshots.totals(self.env.session.tenant.tenant, table.id);
                table.engine.is_merge_tree()
                    && !crate::insert::part_order::is_small(&table, totals.map_or(0, |(rows, _)| rows as usize))
            }
            _ => false,
        }
    }

    /// The rows that the list is computed of. The clauses are over them afterwards, and HAVING is done. `filtered`: not all rows of
    /// the tables have come.
    pub(super) fn aggregation<'q>(
        &self,
        mut plan: Plan,
        mut group: GroupBy,
        clauses: &mut Clauses,
        filtered: bool,
        s: &mut Scope<'q>,
    ) -> Result<(Plan, Option<Totals>)> {
        if group.all {
            // What subqueries give are keys, as other values are.
            plan = self.join_subqueries(plan, None, s)?;
            if group.cube.is_none() {
                for key in all_keys(&clauses.items, s).into_iter().flat_map(|key| super::group_by::keys_of(key, s)) {
                    group.add(key, self);
                }
            }
        }
        for (column, key) in &group.keys {
            self.note_shown(column.id, key);
            if column.ty == key.ty {
                self.note_signed(column.id, key, &[]);
            }
        }
        if group.sets.is_none() {
            self.settle_no_rows(&plan, &mut group, s)?;
        }
        if s.aggs.is_empty() && group.keys.is_empty() && group.sets.is_none() {
            if group.totals || group.cube.is_some() || group.keyless_sets {
                return Err(Error::unsupported("WITH TOTALS, ROLLUP or CUBE without aggregation"));
            }
            let pending = std::mem::take(&mut s.pending);
            let arrays: Vec<ColId> = pending.iter().map(|(id, ..)| *id).collect();
            let of_subqueries = s.attached.iter().flat_map(|subquery| subquery.reads()).flat_map(|(_, e)| e.columns());
            let read = of_subqueries.chain(clauses.having.iter().flat_map(Expr::columns)).collect();
            let mut pending = clauses.keep_late(pending, read, s);
            // Keys of ORDER BY are computed before the list.
            let sorted = clauses.order.iter().any(|key| key.expr.columns().iter().any(|id| arrays.contains(id)));
            let mut late = arrays;
            late.extend(s.attached.iter().flat_map(|subquery| subquery.gives.iter().copied()));
            if pending.iter().any(|(.., array)| !array.deterministic()) {
                late.extend(clauses.made_late());
                let arrays = pending.iter_mut().map(|(.., array)| array).collect();
                plan = self.share_random(plan, arrays, clauses.behind_having().map(|(e, _)| e).collect(), &late);
            }
            if !pending.is_empty() && !sorted {
                plan = self.before_arrays(plan, clauses.behind_having().map(|(e, _)| e).collect(), &late, s);
            }
            plan = self.join_arrays_and_subqueries(plan, pending, None, s)?;
            let filtered = (filtered || clauses.having.is_some()) && s.sources.len() > 1;
            let plan = match (clauses.having.take(), s.sources.as_slice()) {
                (Some(h), [only]) if only.totals.is_some() => filter_groups(plan, h, "HAVING", s, &self.env.context)?,
                (Some(mut h), _) => filter(self.before_having(plan, &mut h, clauses, &[]), h, "HAVING")?,
                (None, _) => plan,
            };
            let totals = self.totals_below(&plan, clauses, filtered, s)?;
            return Ok((plan, totals));
        }
        if let Some(sets) = group.sets.as_mut().filter(|sets| !sets.of_rows)
            && s.aggs.is_empty()
            && !group.keys.is_empty()
        {
            // Where nothing is aggregated the set without keys has no group.
            sets.sets.retain(|set| !set.is_empty());
        }
        let attached = std::mem::take(&mut s.attached);
        if !attached.is_empty() && group.totals {
            return Err(Error::unsupported("a correlated subquery beside WITH TOTALS"));
        }
        if s.pending.iter().any(|(.., array)| attached.iter().any(|subquery| subquery.is_read_by(array))) {
            return Err(Error::unsupported("arrayJoin of a correlated subquery beside an aggregation"));
        }
        let early = needed(group.keys.iter().map(|(_, k)| k), s);
        let (before, after): (Vec<_>, Vec<_>) =
            std::mem::take(&mut s.pending).into_iter().partition(|(id, _, _)| early.contains(id));
        plan = join_arrays(plan, before);
        let map: KeyColumns = group.keys.iter().map(|(c, k)| (k.key(), (c.id, c.ty.clone()))).collect();
        let grouped = group.sets.is_some() || !group.keys.iter().all(|(_, k)| s.is_constant(k));
        let mut aggs = s
            .aggs
            .iter()
            .map(|(id, _, call)| {
                let call = if grouped { by_rows(call)? } else { call.clone() };
                Ok((Col { id: *id, ty: call.resolved.result.clone() }, call))
            })
            .collect::<Result<Vec<_>>>()?;
        plan = self.in_order_of_time(plan, &aggs)?;
        let sets = group.sets.as_ref().map(|sets| sets.id);
        let mut allowed: BTreeSet<ColId> = group.keys.iter().map(|(c, _)| c.id).collect();
        allowed.extend(aggs.iter().map(|(c, _)| c.id));
        allowed.extend(after.iter().map(|(id, _, _)| *id));
        allowed.extend(sets);
        allowed.extend(clauses.windows.iter().map(|w| w.column.id));
        allowed.extend(attached.iter().flat_map(|subquery| subquery.gives.iter().copied()));
        // Correlated subqueries and narrowed reads know an ALIAS column by its expression alone, and stored views may rely on that too.
        let by_value: KeyColumns =
            group.keys.iter().filter(|_| s.marks).map(|(c, k)| (unmarked(k).key(), (c.id, c.ty.clone()))).collect();
        let post = |e: &Expr, name: &str| match self.after_aggregation(e, name, &map, &by_value, &allowed, s) {
            Err(error) if error.code == Code::NotAnAggregate && s.marks => {
                self.after_aggregation(&unmarked(e), name, &by_value, &by_value, &allowed, s)
            }
            found => found,
        };
        let mut after: Vec<_> =
            after.iter().map(|(id, k, e)| Ok((*id, k.clone(), post(e, "arrayJoin")?))).collect::<Result<Vec<_>>>()?;
        for (e, name) in clauses.behind_having() {
            *e = post(e, name)?;
        }
        let having = clauses.having.take().map(|h| post(&h, "HAVING")).transpose()?;
        let subqueries = attached.into_iter().map(|subquery| {
            let reads = subquery.reads().into_iter().map(|(id, e)| Ok((id, post(&e, "a correlated subquery")?)));
            let reads = reads.collect::<Result<_>>()?;
            Ok((subquery, reads))
        });
        let subqueries = subqueries.collect::<Result<Vec<_>>>()?;

        let (mut states, mut totals, mut behind_totals) = (Vec::new(), None, Vec::new());
        if group.totals {
            if having.iter().flat_map(Expr::columns).any(|read| after.iter().any(|(id, ..)| *id == read)) {
                return Err(Error::new(Code::IllegalColumn, "Having clause cannot contain arrayJoin"));
            }
            if !after.is_empty() && !clauses.windows.is_empty() {
                return Err(Error::unsupported("WITH TOTALS with arrayJoin and windows behind the aggregation"));
            }
            if having.is_some() && sets.is_some() {
                return Err(Error::unsupported("WITH TOTALS with ROLLUP or CUBE and HAVING"));
            }
            let settings = self.settings();
            // The other modes add the rows of groups that came too late, and these are gone before the totals are made.
            if !aggs.is_empty()
                && !group.keys.is_empty()
                && Limited::Groups.by(&settings)?.is_some_and(|limit| limit.overflow == Overflow::Any)
                && let Some(mode) = settings.get("totals_mode").filter(|mode| *mode != "after_having_exclusive")
            {
                let what = format!("setting group_by_overflow_mode = 'any' with totals_mode = '{mode}'");
                return Err(Error::unsupported(what));
            }
            states = aggs.iter().map(|_| Col { id: self.fresh(), ty: Type::String }).collect();
            behind_totals = std::mem::take(&mut after);
            totals = Some(self.totals_of(&group, &aggs, &behind_totals, clauses)?);
        }
        let merged: Vec<ColId> = states.iter().map(|c| c.id).collect();
        let GroupBy { mut keys, sets: mut all_sets, .. } = group;
        let of_rows = keys.iter_mut().map(|(_, key)| key).chain(aggs.iter_mut().flat_map(|(_, call)| &mut call.args));
        plan = self.share_random(plan, of_rows.collect(), Vec::new(), &[]);
        let most = Limited::Groups.by(&self.settings())?.filter(|_| !keys.is_empty());
        let is_by_sets = all_sets.as_ref().is_some_and(|sets| !sets.of_rows);
        if is_by_sets && most.is_some_and(|most| most.overflow != Overflow::Throw) {
            let what = "setting max_rows_to_group_by with GROUPING SETS and a group_by_overflow_mode";
            return Err(Error::unsupported(what));
        }
        let written = Some(Written { most, is_by_sets });
        let mut written_id = None;
        if let Some(sets) = all_sets.as_mut().filter(|_| !aggs.is_empty()) {
            let is_constant = !keys.is_empty() && keys.iter().all(|(_, key)| key.as_literal().is_some());
            sets.of_rows |=
                self.makes_no_row_of_none(&plan)? || is_constant && self.settings().bool_or(OF_CONSTANTS, true)?;
            if !sets.of_rows {
                written_id = self.without_constant_sets(&mut keys, sets)?;
            }
        }
        // Of `GROUPING SETS (())` without aggregates ClickHouse leaves the rows as they are.
        if !keys.is_empty() || !aggs.is_empty() {
            plan = Plan::Aggregate { input: plan.into(), keys, aggs, sets: all_sets, states, written };
        }
        if let Some(id) = written_id {
            plan = Plan::Extend { input: plan.into(), exprs: vec![id] };
        }
        let add = |plan: Plan, totals: &Option<Totals>| match totals {
            Some(t) => Plan::Totals { input: plan.into(), sums: t.sums(), states: merged.clone(), sets },
            None => plan,
        };
        let early = self.settings().get("totals_mode") == Some("before_having");
        if early {
            plan = add(plan, &totals);
        }
        // HAVING that asks for elements of arrays comes behind them.
        let of_subqueries = subqueries.iter().flat_map(|(_, reads): &(_, Vec<(ColId, Expr)>)| reads).map(|(_, e)| e);
        let after = clauses.keep_late(after, of_subqueries.chain(&having).flat_map(Expr::columns).collect(), s);
        plan = join_arrays(plan, after);
        plan = self.join_to_groups(plan, subqueries)?;
        if let Some(mut h) = having {
            plan = self.before_having(plan, &mut h, clauses, &behind_totals);
            plan = filter(self.partnered(plan, &h)?, h, "HAVING")?;
        }
        if !early {
            plan = add(plan, &totals);
        }
        Ok((join_arrays(plan, behind_totals), totals))
    }

    /// The plan with the random values that HAVING and the clauses behind it share. `arrays`: calls of arrayJoin that are done later.
    fn before_having(
        &self,
        plan: Plan,
        having: &mut Expr,
        clauses: &mut Clauses,
        arrays: &[(ColId, String, Expr)],
    ) -> Plan {
        if having.deterministic() {
            return plan;
        }
        let mut late = clauses.made_late();
        late.extend(arrays.iter().map(|(id, ..)| *id));
        self.share_random(plan, vec![having], clauses.behind_having().map(|(e, _)| e).collect(), &late)
    }

    /// Whether an aggregation gives nothing for no rows, whatever its keys are. In a view's trial that holds of the inserted rows: the
    /// row that is made of none may fail as those of real rows do. What fails so for another table is no fault of theirs.
    fn makes_no_row_of_none(&self, input: &Plan) -> Result<bool> {
        Ok(self.env.is_trial_of_view && input.has_empty_source() || self.settings().bool_or(OF_ANY_KEYS, false)?)
    }

    /// Without keys there is one group even of no rows, with a constant key there is none: settings choose between the two.
    fn settle_no_rows(&self, input: &Plan, group: &mut GroupBy, s: &Scope<'_>) -> Result<()> {
        let (settings, aggregated) = (self.settings(), !s.aggs.is_empty());
        // `GROUP BY ()` counts as one.
        let constant = group.written && !group.totals && (!group.all || !group.keys.is_empty());
        let mut constant = constant && group.keys.iter().all(|(_, k)| k.as_literal().is_some());
        if constant && aggregated && s.named_constants.is_empty() && !settings.bool_or(OF_CONSTANTS, true)? {
            (group.keys, constant) = (Vec::new(), false);
        }
        if group.keys.is_empty() && (constant || aggregated && self.makes_no_row_of_none(input)?) {
            group.keys.push((Col { id: self.fresh(), ty: Type::UInt8 }, Expr::literal(Value::UInt(0), Type::UInt8)));
        }
        Ok(())
    }

    /// The totals of the subqueries whose rows the list is computed of.
    fn totals_below(&self, plan: &Plan, clauses: &Clauses, filtered: bool, s: &Scope<'_>) -> Result<Option<Totals>> {
        let mut below = s.sources.iter().filter_map(|source| source.totals.as_ref());
        let Some(mut totals) = below.next().cloned() else { return Ok(None) };
        let joined: Vec<_> = below.collect();
        let first = s.sources.first().is_some_and(|source| source.totals.is_some());
        let alone = joined.is_empty();
        let is_whole = if first { stays_left(plan, &totals.columns, s.sources.len() - 1, alone) } else { alone };
        if !is_whole {
            // ClickHouse may take what the right table has for keys into the left one, whose totals are others then.
            return Err(Error::unsupported("this JOIN of a subquery WITH TOTALS as the left table"));
        }
        if filtered {
            // ClickHouse may take the condition into the subquery, whose totals are others then.
            return Err(Error::unsupported("WHERE or HAVING beside a JOIN of a subquery WITH TOTALS"));
        }
        totals.totals.takes_no_filter |= !alone || first && has_full(plan, s.sources.len() - 1);
        for other in joined {
            totals.join(other)?;
        }
        let mut others = BTreeSet::new();
        for (t, source) in s.sources.iter().enumerate().filter(|(_, source)| source.totals.is_none()) {
            others.extend(source.columns.iter().enumerate().filter_map(|(at, c)| match c.target {
                Target::Column(id) => Some(id),
                // What was computed below the join, unless USING has converted it.
                _ => s.changed.get(&(t, at)).filter(|e| e.ty == c.ty)?.as_column(),
            }));
            others.extend(
                source.scan.iter().flat_map(|scan| scan.borrow().columns.iter().map(|c| c.0).collect::<Vec<_>>()),
            );
        }
        for (id, value) in &s.beside_totals {
            if others.remove(id) {
                totals.add(*id, value.clone());
            }
        }
        // Under join_use_nulls a table without totals has NULL in the row.
        let all_without = s.nulls.keys().filter_map(|t| s.sources.get(*t)).all(|source| source.totals.is_none());
        for (column, of) in s.nulls.values().flat_map(|nulls| nulls.borrow().clone()) {
            if let Some(value) = totals.value(of).cloned() {
                totals.add(column.id, coerce(value, &column.ty, &self.env.context)?);
            } else if first && (all_without || others.contains(&of)) {
                others.insert(column.id);
            }
        }
        totals.through(clauses.items.iter().map(|item| &item.expr), &over_totals(clauses), &others).map(Some)
    }

    /// The row of totals: keys have their defaults in it, and calls of arrayJoin (`arrays`) their first items.
    fn totals_of(
        &self,
        group: &GroupBy,
        aggs: &[(Col, AggCall)],
        arrays: &[(ColId, String, Expr)],
        clauses: &Clauses,
    ) -> Result<Totals> {
        let sums = Sums::new(aggs.iter().map(|(_, call)| &*call.resolved))?;
        let mut columns: Vec<(Col, Option<Value>)> =
            group.keys.iter().map(|(c, key)| (c.clone(), Some(Value::default_of(&key.ty)))).collect();
        columns.extend(aggs.iter().map(|(c, _)| (c.clone(), None)));
        if let Some(sets) = &group.sets {
            // It is of no key. Only with sets are the keys fewer than its bits.
            let none = Value::UInt((1 << group.keys.len()) - 1);
            columns.push((Col { id: sets.id, ty: Type::UInt64 }, Some(none)));
        }
        let (mut firsts, mut lengths) = (Vec::<(Col, Expr)>::new(), Vec::new());
        for (id, _, array) in arrays {
            let (ty, array) = (item_type(&array.ty), with(array, &firsts));
            lengths.push(self.simple_call("length", vec![array.clone()])?);
            let first = self.simple_call("arrayElement", vec![array, Expr::literal(Value::UInt(1), Type::UInt8)])?;
            let first = coerce(first, &ty, &self.env.context)?;
            firsts.push((Col { id: *id, ty }, first));
        }
        let exprs = clauses.items.iter().map(|item| with(&item.expr, &firsts)).collect();
        Totals::new(Arc::new(sums), columns, lengths, over_totals(clauses), exprs)
    }
}

/// Whether one of the last so many joins is FULL.
fn has_full(plan: &Plan, joins: usize) -> bool {
    match plan {
        _ if joins == 0 => false,
        Plan::Extend { input, .. } => has_full(input, joins),
        Plan::Join { left, kind, .. } => matches!(kind, Join::Full) || has_full(left, joins - 1),
        _ => false,
    }
}

/// Whether so many joins, all LEFT or FULL, have added to the rows that have these columns. Unless the left table is `alone` to have
/// totals, conditions that are no keys count as another kind: ClickHouse may take them into the right one.
fn stays_left(plan: &Plan, columns: &[ColId], joins: usize, alone: bool) -> bool {
    match plan {
        _ if joins == 0 => true,
        Plan::Extend { input, .. } => stays_left(input, columns, joins, alone),
        Plan::Join { left, kind, by, .. } => {
            let constant = by.iter().flat_map(|own| &own.on).any(|(_, key)| key.as_literal().is_some());
            matches!(kind, Join::Left | Join::Full | Join::Match { pick: Pick::First, outer: true })
                && (alone || !constant && by.iter().all(|own| own.residual.is_none()))
                && left.columns().iter().any(|c| columns.contains(&c.id))
                && stays_left(left, columns, joins - 1, alone)
        }
        _ => false,
    }
}

/// The window functions for the row of totals.
fn over_totals(clauses: &Clauses) -> Vec<OverTotals> {
    let over = |w: &WindowCall| OverTotals {
        column: w.column.clone(),
        call: w.call.clone(),
        frame: w.frame,
        order: w.window.order.first().cloned(),
    };
    clauses.windows.iter().map(over).collect()
}

/// The rows with the columns of their arrayJoin calls, in the order in which they are to be done.
pub(in crate::bind) fn join_arrays(mut plan: Plan, pending: Vec<(ColId, String, Expr)>) -> Plan {
    for (id, _, array) in pending {
        let arrays = vec![(Col { id, ty: item_type(&array.ty) }, array)];
        plan = Plan::ArrayJoin { input: plan.into(), arrays, lengths: Lengths::default() };
    }
    plan
}
