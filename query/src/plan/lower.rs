//! Our plan as a DataFusion logical plan. Here the carriers get the shapes in which DataFusion's operators mean what
//! ClickHouse means: floats by their bits as keys, orderable integers for floats in sorts, no dictionaries in keys, defaults
//! after outer joins.

mod counted;
mod keys;
mod window;

use super::cut::Cut;
use super::join::Parts;
use super::lower_groups::with_extremes;
use super::nodes::{self, Steps};
use super::udaf::AggUdf;
use super::udf::{df_column, df_expr, df_predicate};
use super::{AggCall, Col, GroupingSets, MOST_CONDITIONS, Plan, SortKey, Written, column_name};
use crate::agg::Summation;
use crate::bind::call_named;
use crate::engine::size_limits::{Limited, Overflow};
use crate::exec::QueryEnv;
use crate::exec::array_join::ArrayJoin;
use crate::exec::batches::{BatchesTable, in_memory};
use crate::exec::before_aggregation::BeforeAggregation;
use crate::exec::limits::{Counted, Limit};
use crate::exec::most_partitions::note_groups;
use crate::exec::numbers::NumbersTable;
use crate::exec::random_rows::RandomTable;
use crate::exec::source::ScanTable;
use crate::exec::unread::note_first_rows;
use crate::expr::{Expr, ExprKind};
use crate::func::internal::sort_type;
use crate::func::{EvalContext, registry};
use arrow::datatypes::{Field, Schema};
use datafusion::logical_expr::{
    AggregateUDF, Expr as DfExpr, Extension, LogicalPlan, LogicalPlanBuilder, ScalarUDF, SortExpr, Union, lit,
};
use olly_types::{Code, Error, Result, Type, Value};
use std::cell::{Cell, OnceCell};
use std::sync::Arc;

/// Lowers plans of one query.
pub struct Lower<'a> {
    pub(super) env: &'a Arc<QueryEnv>,
    pub(super) context: Arc<EvalContext>,
    temporary: Cell<usize>,
    /// Conditions so far: those of inner queries come first.
    predicates: Cell<u32>,
    /// A condition stands above the plan that is lowered, and may be pushed down into it.
    pub(super) is_filtered: Cell<bool>,
    /// It is there once an aggregation counts into it.
    pub before_aggregation: OnceCell<BeforeAggregation>,
}

pub(super) fn df(e: datafusion::common::DataFusionError) -> Error {
    super::udf::from_df(e)
}

/// A column on its way: name in the DataFusion plan and our type.
pub(super) struct Key {
    pub name: String,
    pub ty: Type,
}

/// Whether a key of this type is held as bytes: where an array makes it long, or it has an empty tuple, which DataFusion's groups
/// cannot give out.
fn as_row(ty: &Type) -> bool {
    let of_parts = matches!(ty.base(), Type::Tuple(parts) if parts.is_empty() || parts.iter().any(|(_, t)| as_row(t)));
    of_parts || super::has_array(ty)
}

impl<'a> Lower<'a> {
    pub fn new(env: &'a Arc<QueryEnv>) -> Lower<'a> {
        Lower {
            env,
            // Rows are counted by the addresses of calls, which an earlier plan of the statement may have had.
            context: Arc::new(EvalContext { rows: Arc::default(), ..env.context.clone() }),
            temporary: Cell::new(0),
            predicates: Cell::new(0),
            is_filtered: Cell::new(false),
            before_aggregation: OnceCell::new(),
        }
    }

    /// One that has not been given yet.
    pub(super) fn number(&self) -> usize {
        self.temporary.replace(self.temporary.get() + 1)
    }

    /// A column's id, far behind those that a binder gives.
    pub(super) fn fresh(&self) -> super::ColId {
        super::ColId::MAX / 2 + self.number()
    }

    pub(super) fn temporary(&self) -> String {
        format!("t{}", self.number())
    }

    /// A condition with the next place of all.
    pub(super) fn predicate(&self, e: &Expr) -> DfExpr {
        let place = self.predicates.get();
        self.predicates.set(place + 1);
        df_predicate(e, place, &self.context)
    }

    /// All of these conditions, in at most [`MOST_CONDITIONS`] parts: the last has those that are too many.
    fn conjunction(&self, all: &[&Expr]) -> Result<Option<DfExpr>> {
        let (apart, rest) = all.split_at(if all.len() > MOST_CONDITIONS { MOST_CONDITIONS - 1 } else { all.len() });
        // NULL keeps a row from the conditions behind it, which it would not do in `and`.
        let known = |e: &&Expr| match e.ty.is_nullable() {
            true => call_named("ifNull", vec![(*e).clone(), Expr::literal(Value::UInt(0), Type::UInt8)], &self.context),
            false => Ok((*e).clone()),
        };
        let rest = rest.iter().map(known).collect::<Result<Vec<_>>>()?;
        let rest = (!rest.is_empty()).then(|| call_named("and", rest, &self.context)).transpose()?;
        Ok(apart.iter().copied().chain(rest.as_ref()).map(|e| self.predicate(e)).reduce(DfExpr::and))
    }

    /// The plan of a bound query: its output columns in order.
    pub fn bound(&self, bound: &super::Bound) -> Result<LogicalPlan> {
        bound.plan.check_keys()?;
        let plan = self.plan(&bound.plan)?;
        let fields = plan.schema().fields();
        let same = |(f, c): (&Arc<Field>, &super::Output)| *f.name() == column_name(c.id);
        if fields.len() == bound.columns.len() && fields.iter().zip(&bound.columns).all(same) {
            return Ok(plan);
        }
        let exprs: Vec<DfExpr> = bound
            .columns
            .iter()
            .enumerate()
            .map(|(i, c)| df_column(&column_name(c.id)).alias(format!("o{i}")))
            .collect();
        plan.project(exprs)
    }

    pub(super) fn call(&self, name: &str, arg: Expr, ty: Type) -> Result<Expr> {
        let function = registry::find(name)
            .ok_or_else(|| Error::new(Code::LogicalError, format!("internal function {name} is missing")))?;
        Ok(Expr { kind: ExprKind::Call { function, args: vec![arg] }, ty })
    }

    /// A key of several sets whose order DataFusion does not see. It takes groups to be in the order of their rows, which sets are not:
    /// sorts behind them would be left out, and equal groups not be merged.
    fn unordered(&self, key: Expr) -> Result<Expr> {
        let ty = key.ty.clone();
        self.call("identity", key, ty)
    }

    /// One function over one column of the DataFusion plan.
    pub(super) fn over(&self, name: &str, column: &str, from: &Type, to: &Type) -> Result<DfExpr> {
        let call = self.call(name, Expr::column(0, from.clone()), to.clone())?;
        let udf = super::udf::ExprUdf::new(call, 1, false, Arc::clone(&self.context));
        Ok(Arc::new(ScalarUDF::new_from_impl(udf)).call(vec![df_column(column)]))
    }

    pub fn plan(&self, plan: &Plan) -> Result<LogicalPlan> {
        self.env.cancel.check()?;
        let narrowed = self.with_stored_keys(plan);
        let plan = narrowed.as_ref().unwrap_or(plan);
        let above = self.is_filtered.get();
        self.is_filtered.set(above || matches!(plan, Plan::Filter { .. } | Plan::Join { .. }));
        let lowered = self.node(self.asked_ahead(plan).as_ref().unwrap_or(plan));
        self.is_filtered.set(above);
        lowered
    }

    fn node(&self, plan: &Plan) -> Result<LogicalPlan> {
        match plan {
            Plan::One => LogicalPlanBuilder::empty(true).build().map_err(df),
            Plan::Numbers { id, series, settings } => {
                let table = NumbersTable::new(&column_name(*id), *series, Limit::all(settings)?, Arc::clone(self.env));
                nodes::scan(self.temporary(), Arc::new(table))
            }
            Plan::Random { rows, settings } => {
                nodes::scan(self.temporary(), Arc::new(RandomTable::new(rows, settings, self.env)?))
            }
            Plan::Values { columns, arrays, rows, counted } => {
                nodes::scan(self.temporary(), in_memory(columns, (arrays.as_slice(), *rows), counted, self.env)?)
            }
            Plan::Batches { columns, rows, counted } => {
                nodes::scan(self.temporary(), Arc::new(BatchesTable::new(columns, rows, counted, self.env)))
            }
            Plan::System(table) => {
                Err(Error::new(Code::LogicalError, format!("system.{} has no rows yet", table.name)))
            }
            Plan::Scan(scan) => {
                let scan = scan.borrow();
                let table = ScanTable::new(&scan, Arc::clone(self.env))?;
                nodes::scan(self.temporary(), Arc::new(table))
            }
            Plan::Filter { input, predicate } => {
                let conjuncts = predicate.operands("and");
                let (mut plan, literal) = match &**input {
                    // Totals before HAVING are those of all groups, also where none stays.
                    Plan::Totals { input, sums, states, sets } if conjuncts.iter().any(|c| c.columns().is_empty()) => {
                        (self.totals(input, sums, states, *sets, true)?, None)
                    }
                    other => (self.plan(other)?, predicate.as_literal()),
                };
                match literal {
                    Some(v) if *v == Value::Null || v.as_i128() == Some(0) || *v == Value::Float(0.0) => {
                        let schema = Arc::clone(plan.schema());
                        return Ok(LogicalPlan::EmptyRelation(datafusion::logical_expr::EmptyRelation {
                            produce_one_row: false,
                            schema,
                        }));
                    }
                    _ => {}
                }
                let (random, plain): (Vec<&Expr>, Vec<&Expr>) =
                    conjuncts.into_iter().partition(|c| c.columns().is_empty() && !c.deterministic());
                for some in [plain, random] {
                    if let Some(all) = self.conjunction(&some)? {
                        plan = plan.filter(all)?;
                    }
                }
                Ok(plan)
            }
            Plan::Project { input, exprs } | Plan::Extend { input, exprs } => {
                let kept = if matches!(plan, Plan::Extend { .. }) { input.columns() } else { Vec::new() };
                let kept = kept.iter().map(|c| df_column(&column_name(c.id))).collect();
                self.fenced(
                    self.computed(self.plan(input)?, kept, exprs.iter().map(|(c, e)| (c.id, e)))?,
                    exprs.iter().map(|(_, e)| e),
                )
            }
            Plan::ArrayJoin { input, arrays, lengths } => {
                let mut list: Vec<DfExpr> = input.columns().iter().map(|c| df_column(&column_name(c.id))).collect();
                list.extend(arrays.iter().map(|(c, e)| df_expr(e, &self.context).alias(column_name(c.id))));
                let below = self.fenced(self.plan(input)?.project(list)?, arrays.iter().map(|(_, e)| e))?;
                let items = arrays.iter().map(|(c, _)| (column_name(c.id), c.ty.clone())).collect();
                let node = ArrayJoin::new(below, items, *lengths).map_err(df)?;
                Ok(LogicalPlan::Extension(Extension { node: Arc::new(node) }))
            }
            Plan::Aggregate { input, keys, aggs, sets, states, written } => {
                let aggs: &[(Col, AggCall)] = &keys::over_codes(aggs)?;
                let groups =
                    |aggs: &[(Col, AggCall)]| self.aggregate(input, keys, aggs, sets.as_ref(), states, *written);
                let groups = if states.is_empty() { self.with_lists_of_bytes(aggs, groups) } else { groups(aggs) }?;
                self.in_order(groups, input, keys, (sets.is_some(), !states.is_empty()))
            }
            Plan::Distinct { input } => {
                let fewer = self.first_items(input)?;
                let input = fewer.as_ref().unwrap_or(input.as_ref());
                let columns = input.columns();
                let keys: Vec<(Col, Expr)> = columns.iter().map(|c| (c.clone(), c.expr())).collect();
                // Groups are dealt out to partitions, and would lose the order of the rows.
                // Nor would a limit see any before the last row has come.
                let rows = match input.is_of_first_rows()
                    || Limited::Distinct.by(&self.env.settings)?.is_some_and(|most| most.ends_when_reached())
                {
                    true => {
                        let keys: Vec<Expr> = keys.into_iter().map(|(_, e)| e).collect();
                        self.limit_by(input, &keys, Cut::first(1))
                    }
                    false => self.aggregate(input, &keys, &[], None, &[], None),
                };
                self.kept(rows?, Limited::Distinct)
            }
            Plan::Sort { input, keys, fetch, is_written: true } => self.sort(input, keys, *fetch),
            Plan::Sort { input, keys, fetch, .. } => self.sorted(self.plan(input)?, &input.columns(), keys, *fetch),
            Plan::Limit { input, fetch: Some(0), .. } => {
                let schema = Arc::clone(self.plan(input)?.schema());
                Ok(LogicalPlan::EmptyRelation(datafusion::logical_expr::EmptyRelation {
                    produce_one_row: false,
                    schema,
                }))
            }
            Plan::Limit { input, skip, fetch } => {
                let limit = LogicalPlanBuilder::from(self.plan(input)?).limit(rows(*skip), fetch.map(rows));
                limit.and_then(LogicalPlanBuilder::build).map_err(df)
            }
            Plan::Totals { input, sums, states, sets } => self.totals(input, sums, states, *sets, false),
            Plan::Fill { input, prefix, copied, columns, interpolate } => {
                self.fill(input, (prefix, copied), columns, interpolate)
            }
            Plan::Cut { input, cut, ties, ends, to_end, seen } => {
                self.cut(input, (*cut, *ends), ties.as_deref(), *to_end, seen.clone())
            }
            Plan::LimitBy { input, keys, cut } => self.limit_by(input, keys, *cut),
            Plan::Fold { input, fold } => self.fold(input, fold),
            Plan::SetOperation { left, right, what } => self.set_operation(left, right, *what),
            Plan::Window { input, partition, order, calls } => self.window(input, partition, order, calls),
            Plan::Join { left, right, kind, by, nulls } => self.join(&Parts { left, right, kind: *kind, by, nulls }),
            Plan::Union { inputs, .. } => {
                let mut plans = Vec::with_capacity(inputs.len());
                for input in inputs {
                    plans.push(Arc::new(self.plan(input)?));
                }
                match plans.len() {
                    0 => Err(Error::new(Code::LogicalError, "UNION of nothing")),
                    1 => Ok(plans.pop().map(Arc::unwrap_or_clone).unwrap_or_default()),
                    _ => Union::try_new_with_loose_types(plans).map(LogicalPlan::Union).map_err(df),
                }
            }
        }
    }

    /// A value as a key of groups and joins, and the type it has there.
    pub(super) fn as_key(&self, e: &Expr) -> Result<Expr> {
        let plain = e.ty.without_names();
        if plain != e.ty {
            return self.as_key(&Expr { ty: plain, kind: e.kind.clone() });
        }
        let nullable = |t: Type| t.nullable_like(&e.ty);
        match &e.ty {
            Type::LowCardinality(inner) => {
                let plain = self.call("__coerce", e.clone(), (**inner).clone())?;
                self.as_key(&plain)
            }
            t if t.base().is_float() => self.call("__bits", e.clone(), nullable(Type::UInt64)),
            // DataFusion's groups have no rows of no columns.
            Type::Tuple(elements) if elements.is_empty() => Ok(Expr::literal(Value::UInt(0), Type::UInt8)),
            Type::Map(k, v) => {
                let pair =
                    Type::Tuple([(Some("keys".into()), (**k).clone()), (Some("values".into()), (**v).clone())].into());
                self.call("__entries", e.clone(), Type::array(pair))
            }
            _ => Ok(e.clone()),
        }
    }

    /// A value as a key of groups. DataFusion's table of groups holds nested values as rows, and gives out all of them as
    /// columns at once, which stand beside the rows; of bytes it gives out what it holds, and a batch is made values at a time.
    /// Answers the type of the key too, as it is if it stands for itself.
    pub(super) fn as_group(&self, e: &Expr) -> Result<(Expr, Type)> {
        let key = self.as_key(e)?;
        let ty = key.ty.clone();
        Ok((if as_row(&ty) { self.call("__row", key, Type::String)? } else { key }, ty))
    }

    /// Back from [`Lower::as_group`].
    fn group_value(&self, column: &Key, key: &Type, ty: &Type) -> Result<DfExpr> {
        let ty = ty.unnamed();
        if !as_row(key) {
            return self.key_value(column, ty);
        }
        let mut value = self.call("__fromRow", Expr::column(0, Type::String), key.clone())?;
        if let Type::Map(..) = ty {
            value = self.call("__fromEntries", value, ty.clone())?;
        }
        let udf = super::udf::ExprUdf::new(value, 1, false, Arc::clone(&self.context));
        Ok(Arc::new(ScalarUDF::new_from_impl(udf)).call(vec![df_column(&column.name)]))
    }

    /// Back from [`Lower::as_key`].
    fn key_value(&self, column: &Key, ty: &Type) -> Result<DfExpr> {
        let e = match ty {
            Type::LowCardinality(inner) if inner.base().is_float() => {
                let call = self.call("__fromBits", Expr::column(0, column.ty.clone()), (**inner).clone())?;
                let call = self.call("__coerce", call, ty.clone())?;
                let udf = super::udf::ExprUdf::new(call, 1, false, Arc::clone(&self.context));
                Arc::new(ScalarUDF::new_from_impl(udf)).call(vec![df_column(&column.name)])
            }
            Type::LowCardinality(inner) => self.over("__coerce", &column.name, inner, ty)?,
            t if t.base().is_float() => self.over("__fromBits", &column.name, &column.ty, ty)?,
            Type::Map(..) => self.over("__fromEntries", &column.name, &column.ty, ty)?,
            Type::Tuple(elements) if elements.is_empty() => {
                df_expr(&Expr::literal(Value::default_of(ty), ty.clone()), &self.context)
            }
            _ => df_column(&column.name),
        };
        Ok(e)
    }

    fn aggregate(
        &self,
        input: &Plan,
        keys: &[(Col, Expr)],
        aggs: &[(Col, AggCall)],
        sets: Option<&GroupingSets>,
        states: &[Col],
        written: Option<Written>,
    ) -> Result<LogicalPlan> {
        if let (Plan::Scan(scan), [], [(column, call)], None, []) = (input, keys, aggs, sets, states)
            && call.args.is_empty()
            && call.resolved.name.eq_ignore_ascii_case("count")
            && let Some(rows) = scan.borrow().snapshot.exact_rows()
        {
            let count = olly_types::value::array_of(&[Value::UInt(rows)], &Type::UInt64)?;
            let (columns, arrays) = (vec![column.clone()], vec![count]);
            return self.plan(&Plan::Values { columns, arrays, rows: 1, counted: Counted::Nothing });
        }
        note_groups(self.env, input, keys, aggs)?;
        let extremes = if keys.is_empty() && sets.is_none() { with_extremes(self.env, input, aggs) } else { None };
        let input = extremes.as_ref().unwrap_or(input);
        let (mut plan, values) =
            self.shared(self.plan(input)?, aggs.iter().flat_map(|(_, call)| &call.args).collect())?;
        let mut values = values.iter();
        let mut before: Vec<DfExpr> = Vec::new();
        let mut groups: Vec<(Key, Type)> = Vec::new();
        for (_, e) in keys {
            let (key, ty) = match sets {
                None => self.as_group(e)?,
                // What a set is without is NULL, which no bytes of a row are.
                Some(_) => (self.unordered(self.as_key(e)?)?, Type::Nothing),
            };
            let name = self.temporary();
            before.push(df_expr(&key, &self.context).alias(&name));
            groups.push((Key { name, ty: key.ty }, ty));
        }
        let (most, counts_rows) = (written.and_then(|own| own.most), written.is_some() && self.counts_rows()?);
        // The aggregates keep a limit in all threads at once; what they cannot keep is counted ahead of them, in one.
        let ahead = most.filter(|most| sets.is_some() || most.overflow == Overflow::Break);
        let is_plain = sets.is_none() && ahead.is_none() && !counts_rows;
        let packed = if is_plain { self.packed(input, keys, &groups)? } else { None };
        if let Some(packed) = &packed {
            let mut key = 0..;
            before.retain(|_| key.next().is_none_or(|key| !packed.has(key)));
            before.push(packed.made());
        }
        let mut known: Vec<(String, String)> = Vec::new();
        let mut calls: Vec<DfExpr> = Vec::new();
        let mut counted = None;
        let (max_groups, first) = match most.filter(|_| ahead.is_none()) {
            Some(limit) if limit.overflow == Overflow::Any => (0, Some([limit.rows, limit.block].map(Value::UInt))),
            Some(limit) => (limit.rows, None),
            None => (0, None),
        };
        if first.is_some() || max_groups > 0 || sets.is_some_and(|s| s.of_rows) {
            // Groups are counted where an aggregate sees them: by one that is not dropped where nobody reads it.
            let name = if first.is_some() { "__first_groups" } else { "count" };
            let count = Arc::new(crate::agg::combinator::resolve(name, first.into_iter().flatten().collect(), &[])?);
            let udf = Arc::new(AggregateUDF::new_from_impl(AggUdf::new(count, max_groups, Arc::clone(&self.context))));
            let name = self.temporary();
            calls.push(udf.call(vec![lit(0u8)]).alias(&name));
            counted = Some(name);
        }
        let summation =
            if sets.is_none() { self.summation(keys, aggs, !states.is_empty())? } else { Summation::InTurn };
        for (c, call) in aggs {
            let mut args = Vec::new();
            for a in values.by_ref().take(call.args.len()) {
                let key = a.key();
                let name = match known.iter().find(|(k, _)| *k == key) {
                    Some((_, name)) if a.deterministic() => name.clone(),
                    _ => {
                        let name = self.temporary();
                        before.push(df_expr(a, &self.context).alias(&name));
                        known.push((key, name.clone()));
                        name
                    }
                };
                args.push(df_column(&name));
            }
            if args.is_empty() {
                args.push(lit(0u8));
            }
            let udf = AggUdf::new(Arc::clone(&call.resolved), 0, Arc::clone(&self.context)).summing(summation);
            let udf = if states.is_empty() { udf } else { udf.with_state() };
            calls.push(Arc::new(AggregateUDF::new_from_impl(udf)).call(args).alias(column_name(c.id)));
        }
        if !before.is_empty() {
            let computed = keys.iter().map(|(_, e)| e).chain(aggs.iter().flat_map(|(_, call)| &call.args));
            plan = self.fenced(plan.project(before)?, computed)?;
        }
        let mut group_exprs: Vec<DfExpr> = Vec::with_capacity(groups.len());
        for (i, (group, _)) in groups.iter().enumerate() {
            if packed.as_ref().is_none_or(|packed| !packed.has(i)) {
                group_exprs.push(df_column(&group.name));
            }
        }
        group_exprs.extend(packed.iter().map(|packed| df_column(&packed.name)));
        let apart = sets.filter(|_| written.is_some_and(|own| own.is_by_sets));
        plan = self.counted(plan, &groups, apart, ahead, counts_rows)?;
        if let Some(sets) = sets {
            group_exprs = vec![super::lower_groups::grouping_sets(&group_exprs, sets)];
        }
        plan = plan.aggregate(group_exprs, calls)?;
        if let Some(name) = counted {
            // Of the count always true: it is not dropped as one that nobody reads.
            plan = plan.filter(df_column(&name).gt(lit(0u64)))?;
        }
        if let Some(packed) = &packed {
            let own = |(i, (group, _)): (usize, &(Key, Type))| match packed.key(i) {
                Some(key) => key.alias(&group.name),
                None => df_column(&group.name),
            };
            let mut list: Vec<DfExpr> = groups.iter().enumerate().map(own).collect();
            list.extend(aggs.iter().map(|(c, _)| df_column(&column_name(c.id))));
            plan = plan.project(list)?;
        }
        if let Some(sets) = sets {
            let groups = groups.iter_mut().map(|(g, _)| g).zip(keys.iter().map(|(c, _)| c));
            plan = plan.project(self.without_masks(groups, aggs, sets)?)?;
        }
        let mut after: Vec<DfExpr> = Vec::new();
        for ((c, _), (group, key)) in keys.iter().zip(&groups) {
            after.push(self.group_value(group, key, &c.ty)?.alias(column_name(c.id)));
        }
        match states {
            [] => after.extend(aggs.iter().map(|(c, _)| df_column(&column_name(c.id)))),
            states => self.with_states(aggs, states, &mut after)?,
        }
        after.extend(sets.map(|s| df_column(&column_name(s.id))));
        plan.project(after)
    }

    /// What is sorted in place of a key.
    fn sort_value(&self, k: &SortKey) -> Result<Expr> {
        let mut e = k.expr.clone();
        e.ty = e.ty.without_names();
        if let Type::AggregateFunction(_) = e.ty {
            let text = "is not allowed in ORDER BY keys, because its values are not comparable";
            return Err(Error::new(Code::IllegalColumn, format!("Data type {} {text}", e.ty)));
        }
        if let Type::LowCardinality(inner) = &e.ty.clone() {
            e = self.call("__coerce", e, (**inner).clone())?;
        }
        if let Type::Map(..) = e.ty {
            e = self.as_key(&e)?;
        }
        let to = sort_type(&e.ty);
        if e.ty != to {
            // NaN stands after the numbers in both directions, and before them with NULLS FIRST.
            let name = if k.descending != k.nulls_first { "__sortDescending" } else { "__sortAscending" };
            e = self.call(name, e, to)?;
        }
        Ok(e)
    }

    fn sort(&self, input: &Plan, keys: &[SortKey], fetch: Option<usize>) -> Result<LogicalPlan> {
        let plan = if let (Some(rows), [first, ..]) = (fetch, keys) {
            note_first_rows(self.env, input, first.expr.clone(), rows)?;
            self.kept_of_first(input, &first.expr, rows)?
        } else {
            self.kept(self.plan(input)?, Limited::Sort)?
        };
        self.sorted(plan, &input.columns(), keys, fetch)
    }

    /// The rows of a plan that has these columns, by `keys`.
    pub(super) fn sorted(
        &self,
        mut plan: LogicalPlan,
        columns: &[Col],
        keys: &[SortKey],
        fetch: Option<usize>,
    ) -> Result<LogicalPlan> {
        let mut list: Vec<DfExpr> = columns.iter().map(|c| df_column(&column_name(c.id))).collect();
        let sorts = self.sort_columns(keys, &mut list)?;
        let extra = list.len() > columns.len();
        if extra {
            plan = plan.project(list)?;
        }
        plan = plan.sort(sorts, fetch)?;
        if extra {
            let kept: Vec<DfExpr> = columns.iter().map(|c| df_column(&column_name(c.id))).collect();
            plan = plan.project(kept)?;
        }
        Ok(plan)
    }

    /// The columns by which rows are sorted: equal where the keys are. Those that are no columns yet are put into `list`.
    pub(super) fn sort_columns(&self, keys: &[SortKey], list: &mut Vec<DfExpr>) -> Result<Vec<SortExpr>> {
        let mut sorts = Vec::with_capacity(keys.len());
        for k in keys {
            let e = self.sort_value(k)?;
            let name = match e.kind {
                ExprKind::Column(id) => column_name(id),
                _ => {
                    let name = self.temporary();
                    list.push(df_expr(&e, &self.context).alias(&name));
                    name
                }
            };
            sorts.push(SortExpr { expr: df_column(&name), asc: !k.descending, nulls_first: k.nulls_first });
        }
        Ok(sorts)
    }
}

/// A number of rows as DataFusion takes it: nothing has more. It adds up the limits and offsets of nested queries, in 63 bits.
fn rows(n: usize) -> usize {
    n.min(1 << 50)
}

/// The Arrow schema of a leaf that gives these columns.
pub fn schema_of<'c>(columns: impl IntoIterator<Item = &'c Col>) -> Arc<Schema> {
    Arc::new(Schema::new(columns.into_iter().map(|c| field(&column_name(c.id), &c.ty)).collect::<Vec<_>>()))
}

/// The Arrow field of one of our columns.
pub fn field(name: &str, ty: &Type) -> Field {
    Field::new(name, ty.carrier(), ty.is_nullable())
}
