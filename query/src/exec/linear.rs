//! Operators for a linear plan: one source, its conditions right above it, then steps of one input each. Most queries of dashboards
//! are such, and DataFusion's rules, each of which walks the plan and makes its operators anew, take four times as long as binding.
//! All that they would do here is done on one way down (which columns are read, where a limit stands) and one way up (operators and
//! partitions). Joins, unions, windows, conditions that could move and sorts below other sorts or groups are left to them.
//!
//! Invariant: the operators read no row or column, and evaluate no expression, that they would not after those rules.

use super::QueryEnv;
use super::array_join::ArrayJoin;
use super::conditions::guarded;
use super::filter::FilterRowsExec;
use super::node::Operator;
use super::project::ProjectExec;
use super::rows::{Rows, extension};
use super::sort::OrderExec;
use crate::plan::MOST_CONDITIONS;
use crate::plan::udf::{ExprUdf, to_df};
use datafusion::catalog::{Session, TableProvider};
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::datasource::source_as_provider;
use datafusion::logical_expr::utils::split_conjunction;
use datafusion::logical_expr::{
    Aggregate, Expr, FetchType, LogicalPlan, SkipType, SortExpr, TableScan, UserDefinedLogicalNode,
};
use datafusion::physical_expr::aggregate::AggregateExprBuilder;
use datafusion::physical_expr::expressions::{Column, lit};
use datafusion::physical_expr::{LexOrdering, PhysicalExpr, PhysicalSortExpr, ScalarFunctionExpr, conjunction};
use datafusion::physical_plan::aggregates::{AggregateExec, AggregateMode, PhysicalGroupBy};
use datafusion::physical_plan::coalesce_partitions::CoalescePartitionsExec;
use datafusion::physical_plan::limit::GlobalLimitExec;
use datafusion::physical_plan::repartition::RepartitionExec;
use datafusion::physical_plan::sorts::sort_preserving_merge::SortPreservingMergeExec;
use datafusion::physical_plan::{ExecutionPlanProperties, Partitioning};
use hashbrown::{HashMap, HashSet};
use std::sync::Arc;

/// Columns by their names, which are unique in each node of a linear plan.
type Names<'p> = HashSet<&'p str>;

/// A linear plan without what nobody reads.
pub(super) struct Linear<'p> {
    source: Source<'p>,
    /// The last one first.
    steps: Vec<Step<'p>>,
    result: Vec<&'p str>,
}

struct Source<'p> {
    scan: &'p TableScan,
    table: Arc<dyn TableProvider>,
    conditions: Vec<&'p Expr>,
    /// Columns that steps read; and those with the ones that only conditions do.
    wanted: Names<'p>,
    read: Names<'p>,
    /// Rows that steps read at most.
    fetch: Option<usize>,
}

enum Step<'p> {
    /// Named values.
    Project(Vec<(&'p str, &'p Expr)>),
    /// Keys, and named calls.
    Aggregate(Vec<&'p str>, Vec<(&'p str, &'p Expr)>),
    Sort(&'p [SortExpr], Option<usize>),
    Limit(Limit),
    /// One of our own, over these columns.
    Own(&'p dyn UserDefinedLogicalNode, Vec<&'p str>),
}

impl Step<'_> {
    fn goes_by_order(&self) -> bool {
        matches!(self, Step::Sort(..)) || matches!(self, Step::Aggregate(keys, _) if !keys.is_empty())
    }
}

#[derive(Clone, Copy)]
struct Limit {
    skip: usize,
    fetch: Option<usize>,
}

impl Limit {
    /// Rows of its input that it looks at.
    fn most(self) -> Option<usize> {
        self.fetch.map(|fetch| fetch.saturating_add(self.skip).min(i64::MAX as usize))
    }
}

fn names(plan: &LogicalPlan) -> Vec<&str> {
    plan.schema().fields().iter().map(|f| f.name().as_str()).collect()
}

/// Notes the columns of an expression; None where it is of a kind that [`Built::expr`] does not know.
fn reads<'p>(e: &'p Expr, names: &mut Names<'p>) -> Option<()> {
    match e {
        Expr::Alias(alias) => reads(&alias.expr, names),
        Expr::Column(column) => {
            names.insert(&column.name);
            Some(())
        }
        Expr::Literal(..) => Some(()),
        Expr::ScalarFunction(call) => call.args.iter().try_for_each(|arg| reads(arg, names)),
        _ => None,
    }
}

fn bare(e: &Expr) -> &Expr {
    if let Expr::Alias(alias) = e { bare(&alias.expr) } else { e }
}

impl<'p> Linear<'p> {
    /// None where the plan is not linear, or a rule would do more with it.
    pub(super) fn of(mut plan: &'p LogicalPlan) -> Option<Linear<'p>> {
        let result = names(plan);
        let (mut steps, mut wanted) = (Vec::new(), result.iter().copied().collect::<Names<'p>>());
        // A limit goes below projections, which are then not evaluated for the rows that it leaves out.
        let mut above: Option<Limit> = None;
        loop {
            let limit = if matches!(plan, LogicalPlan::Projection(_)) { None } else { above.take() };
            steps.extend(limit.map(Step::Limit));
            let most = limit.and_then(Limit::most);
            plan = match plan {
                LogicalPlan::Projection(projection) => {
                    let named = names(plan).into_iter().zip(&projection.expr);
                    let values: Vec<_> = named.filter(|(name, _)| wanted.contains(name)).collect();
                    wanted.clear();
                    values.iter().try_for_each(|(_, e)| reads(e, &mut wanted))?;
                    steps.push(Step::Project(values));
                    &projection.input
                }
                LogicalPlan::Limit(own) => {
                    let (SkipType::Literal(skip), FetchType::Literal(fetch)) =
                        (own.get_skip_type().ok()?, own.get_fetch_type().ok()?)
                    else {
                        return None;
                    };
                    above = Some(Limit { skip, fetch });
                    &own.input
                }
                LogicalPlan::Sort(sort) => {
                    // They would believe more of its order than is true: see `forget.rs`.
                    if steps.iter().any(Step::goes_by_order) {
                        return None;
                    }
                    sort.expr.iter().try_for_each(|key| reads(&key.expr, &mut wanted))?;
                    steps.push(Step::Sort(&sort.expr, sort.fetch.into_iter().chain(most).min()));
                    &sort.input
                }
                LogicalPlan::Aggregate(aggregate) => {
                    steps.push(grouped(aggregate, &names(plan), &mut wanted, most)?);
                    &aggregate.input
                }
                LogicalPlan::Extension(own) => {
                    let (step, input) = over_rows(own.node.as_ref(), &names(plan), &mut wanted)?;
                    steps.push(step);
                    input
                }
                _ => return Some(Linear { source: Source::of(plan, wanted, most)?, steps, result }),
            };
        }
    }

    /// The operators, with the columns of the result in their order.
    pub(super) async fn operators(self, state: &dyn Session, env: &Arc<QueryEnv>) -> DfResult<Operator> {
        let query = Query { state, env };
        let mut built = self.source.operators(query).await?;
        for step in self.steps.into_iter().rev() {
            env.cancel.check().map_err(to_df)?;
            built = match step {
                Step::Project(values) => built.project(&values)?,
                Step::Aggregate(keys, calls) => built.aggregate(&keys, &calls)?,
                Step::Sort(keys, fetch) => built.sort(keys, fetch)?,
                Step::Limit(limit) => built.limit(limit),
                Step::Own(node, columns) => {
                    let mut input = built.exactly(&columns, true)?;
                    if node.as_any().is::<Rows>() {
                        input = one_partition(input);
                    }
                    let own = extension(node, &[input], env)?.ok_or_else(|| missing(node.name()))?;
                    Built::new(own, columns, query)
                }
            };
        }
        built.exactly(&self.result, false)
    }
}

/// The step of an aggregation; `wanted` become the columns of its input.
fn grouped<'p>(
    aggregate: &'p Aggregate,
    names: &[&'p str],
    wanted: &mut Names<'p>,
    most: Option<usize>,
) -> Option<Step<'p>> {
    let key = |e: &'p Expr| if let Expr::Column(column) = e { Some(column.name.as_str()) } else { None };
    let keys: Vec<&str> = aggregate.group_expr.iter().map(key).collect::<Option<_>>()?;
    let named = names.iter().copied().skip(keys.len()).zip(&aggregate.aggr_expr);
    let calls: Vec<_> = named.filter(|(name, _)| wanted.contains(name)).collect();
    // Rules make a row of nothing of the one, and end the other, DISTINCT … LIMIT, with its last row.
    if calls.is_empty() && (keys.is_empty() || most.is_some()) {
        return None;
    }
    *wanted = keys.iter().copied().collect();
    for (_, call) in &calls {
        let Expr::AggregateFunction(call) = bare(call) else { return None };
        call.params.args.iter().try_for_each(|arg| reads(arg, wanted))?;
    }
    Some(Step::Aggregate(keys, calls))
}

/// The step of a node of our own whose columns are those of its one input, and that input; `wanted` become its columns.
fn over_rows<'p>(
    node: &'p dyn UserDefinedLogicalNode,
    names: &[&'p str],
    wanted: &mut Names<'p>,
) -> Option<(Step<'p>, &'p LogicalPlan)> {
    let [input] = node.inputs()[..] else { return None };
    if !node.as_any().is::<Rows>() && !node.as_any().is::<ArrayJoin>() {
        return None;
    }
    let own = node.expressions();
    let named = |name: &str| own.iter().any(|e| matches!(e, Expr::Column(column) if column.name == name));
    let read: Vec<usize> = (0..names.len()).filter(|i| wanted.contains(names[*i]) || named(names[*i])).collect();
    let columns: Vec<&str> = match node.necessary_children_exprs(&read).and_then(|mut inputs| inputs.pop()) {
        Some(read) => read.into_iter().map(|i| names.get(i).copied()).collect::<Option<_>>()?,
        None => names.to_vec(),
    };
    *wanted = columns.iter().copied().collect();
    Some((Step::Own(node, columns), input))
}

impl<'p> Source<'p> {
    fn of(mut plan: &'p LogicalPlan, wanted: Names<'p>, fetch: Option<usize>) -> Option<Source<'p>> {
        let mut conditions = Vec::new();
        while let LogicalPlan::Filter(filter) = plan {
            conditions.extend(split_conjunction(&filter.predicate));
            plan = &filter.input;
        }
        if conditions.len() > MOST_CONDITIONS {
            return None;
        }
        let LogicalPlan::TableScan(scan) = plan else { return None };
        let mut read = wanted.clone();
        conditions.iter().try_for_each(|e| reads(e, &mut read))?;
        Some(Source { scan, table: source_as_provider(&scan.source).ok()?, conditions, wanted, read, fetch })
    }

    async fn operators<'s>(self, query: Query<'s>) -> DfResult<Built<'p, 's>> {
        let fields = self.scan.projected_schema.fields().iter().map(|f| f.name().as_str()).enumerate();
        let (places, columns): (Vec<usize>, Vec<&str>) = fields.filter(|(_, name)| self.read.contains(name)).unzip();
        // A source leaves out rows by them, and none of ours all that do not match.
        let hints: Vec<Expr> = self.conditions.iter().filter(|e| !e.is_volatile()).map(|e| (*e).clone()).collect();
        let fetch = self.fetch.filter(|_| self.conditions.is_empty());
        let scan =
            Built::new(self.table.scan(query.state, Some(&places), &hints, fetch).await?, columns.clone(), query);
        if self.conditions.is_empty() {
            return Ok(scan);
        }
        let all = conjunction(self.conditions.iter().map(|e| scan.expr(e)).collect::<DfResult<Vec<_>>>()?);
        let all = guarded(&all, &scan.operator.schema())?.unwrap_or(all);
        let (places, columns): (Vec<usize>, Vec<&str>) =
            columns.into_iter().enumerate().filter(|(_, name)| self.wanted.contains(name)).unzip();
        let places = (self.wanted.len() < self.read.len()).then(|| places.into());
        let filter = FilterRowsExec::new(scan.operator, all, places, self.fetch, query.env)?;
        Ok(Built::new(Arc::new(filter), columns, query))
    }
}

/// The operators so far, and the places of the plan's columns among theirs: a step that only names or drops columns makes none.
struct Built<'p, 's> {
    operator: Operator,
    places: HashMap<&'p str, usize>,
    query: Query<'s>,
}

#[derive(Clone, Copy)]
struct Query<'s> {
    state: &'s dyn Session,
    env: &'s Arc<QueryEnv>,
}

fn missing(what: &str) -> DataFusionError {
    DataFusionError::Internal(format!("{what} is missing in a linear plan"))
}

fn one_partition(operator: Operator) -> Operator {
    match operator.output_partitioning().partition_count() {
        1 => operator,
        _ => Arc::new(CoalescePartitionsExec::new(operator)),
    }
}

impl<'p, 's> Built<'p, 's> {
    fn new(operator: Operator, columns: Vec<&'p str>, query: Query<'s>) -> Built<'p, 's> {
        Built { operator, places: columns.into_iter().zip(0..).collect(), query }
    }

    fn place(&self, name: &str) -> DfResult<usize> {
        self.places.get(name).copied().ok_or_else(|| missing(name))
    }

    fn column(&self, name: &str) -> DfResult<Arc<dyn PhysicalExpr>> {
        let place = self.place(name)?;
        let schema = self.operator.schema();
        Ok(Arc::new(Column::new(schema.fields().get(place).ok_or_else(|| missing(name))?.name(), place)))
    }

    fn expr(&self, e: &Expr) -> DfResult<Arc<dyn PhysicalExpr>> {
        match bare(e) {
            Expr::Column(column) => self.column(&column.name),
            Expr::Literal(value, _) => Ok(lit(value.clone())),
            Expr::ScalarFunction(call) => {
                let args = call.args.iter().map(|arg| self.expr(arg)).collect::<DfResult<_>>()?;
                let options = Arc::clone(self.query.state.config().options());
                let function = Arc::clone(&call.func);
                Ok(Arc::new(match ExprUdf::of(bare(e)) {
                    Some((ours, _)) => ScalarFunctionExpr::new(
                        call.name(),
                        function,
                        args,
                        ours.field("expr").map_err(to_df)?,
                        options,
                    ),
                    None => ScalarFunctionExpr::try_new(function, args, &self.operator.schema(), options)?,
                }))
            }
            other => Err(missing(other.variant_name())),
        }
    }

    /// These columns in their order and no others; `named`: under their names.
    fn exactly(self, columns: &[&str], named: bool) -> DfResult<Operator> {
        let schema = self.operator.schema();
        let there =
            |(i, name): (usize, &&str)| self.places.get(name) == Some(&i) && (!named || schema.field(i).name() == name);
        if schema.fields().len() == columns.len() && columns.iter().enumerate().all(there) {
            return Ok(self.operator);
        }
        let values = columns.iter().map(|name| Ok((*name, self.column(name)?))).collect::<DfResult<_>>()?;
        Ok(Arc::new(ProjectExec::new(values, self.operator, self.query.env)?))
    }

    fn project(self, values: &[(&'p str, &'p Expr)]) -> DfResult<Built<'p, 's>> {
        let place = |(name, e): &(&'p str, &Expr)| match bare(e) {
            Expr::Column(column) => Some((*name, self.place(&column.name).ok()?)),
            _ => None,
        };
        if let Some(places) = values.iter().map(place).collect() {
            return Ok(Built { places, ..self });
        }
        let exprs = values.iter().map(|(name, e)| Ok((*name, self.expr(e)?))).collect::<DfResult<_>>()?;
        let projection = Arc::new(ProjectExec::new(exprs, self.operator, self.query.env)?);
        Ok(Built::new(projection, values.iter().map(|(name, _)| *name).collect(), self.query))
    }

    fn aggregate(self, keys: &[&'p str], calls: &[(&'p str, &'p Expr)]) -> DfResult<Built<'p, 's>> {
        let schema = self.operator.schema();
        let groups = keys.iter().map(|name| Ok((self.column(name)?, name.to_string()))).collect::<DfResult<_>>()?;
        let mut made = Vec::with_capacity(calls.len());
        for (name, call) in calls {
            let Expr::AggregateFunction(call) = bare(call) else { return Err(missing(name)) };
            let args = call.params.args.iter().map(|arg| self.expr(arg)).collect::<DfResult<_>>()?;
            let builder = AggregateExprBuilder::new(Arc::clone(&call.func), args).schema(Arc::clone(&schema));
            made.push(Arc::new(
                builder.alias(*name).human_display(call.func.name()).human_display_alias(*name).build()?,
            ));
        }
        let stage = |mode, groups: PhysicalGroupBy, input| {
            AggregateExec::try_new(mode, groups, made.clone(), vec![None; made.len()], input, Arc::clone(&schema))
        };
        let (groups, threads) = (PhysicalGroupBy::new_single(groups), self.query.state.config().target_partitions());
        let single = self.operator.output_partitioning().partition_count() == 1;
        let last = if single && (threads == 1 || keys.is_empty()) {
            stage(AggregateMode::Single, groups, self.operator)?
        } else {
            let first = stage(AggregateMode::Partial, groups, self.operator)?;
            let (groups, hashed) = (first.group_expr().as_final(), first.output_group_expr());
            if threads == 1 || keys.is_empty() {
                stage(AggregateMode::Final, groups, one_partition(Arc::new(first)))?
            } else {
                let dealt = RepartitionExec::try_new(Arc::new(first), Partitioning::Hash(hashed, threads))?;
                stage(AggregateMode::FinalPartitioned, groups, Arc::new(dealt))?
            }
        };
        let columns = keys.iter().copied().chain(calls.iter().map(|(name, _)| *name)).collect();
        Ok(Built::new(Arc::new(last), columns, self.query))
    }

    /// Without the columns that nobody reads any more, which a sort would keep.
    fn narrow(self) -> DfResult<Built<'p, 's>> {
        let kept: HashSet<usize> = self.places.values().copied().collect();
        if kept.len() == self.operator.schema().fields().len() {
            return Ok(self);
        }
        let mut columns: Vec<&str> = self.places.keys().copied().collect();
        columns.sort_unstable();
        let query = self.query;
        Ok(Built::new(self.exactly(&columns, false)?, columns, query))
    }

    fn sort(self, keys: &[SortExpr], fetch: Option<usize>) -> DfResult<Built<'p, 's>> {
        let own = self.narrow()?;
        let key = |key: &SortExpr| {
            let options = arrow::compute::SortOptions { descending: !key.asc, nulls_first: key.nulls_first };
            Ok(PhysicalSortExpr::new(own.expr(&key.expr)?, options))
        };
        let order = LexOrdering::new(keys.iter().map(key).collect::<DfResult<Vec<_>>>()?);
        let order = order.ok_or_else(|| missing("the key of a sort"))?;
        let several = own.operator.output_partitioning().partition_count() > 1;
        let sort = OrderExec::new(own.operator, order.clone(), fetch, own.query.env);
        let operator: Operator = match several {
            true => Arc::new(SortPreservingMergeExec::new(order, Arc::new(sort)).with_fetch(fetch)),
            false => Arc::new(sort),
        };
        Ok(Built { operator, ..own })
    }

    fn limit(self, limit: Limit) -> Built<'p, 's> {
        let input = one_partition(self.operator);
        let sorted = input.is::<OrderExec>() || input.is::<SortPreservingMergeExec>();
        let operator: Operator = match sorted && limit.skip == 0 && input.fetch() == limit.fetch {
            true => input,
            false => Arc::new(GlobalLimitExec::new(input, limit.skip, limit.fetch)),
        };
        Built { operator, ..self }
    }
}
