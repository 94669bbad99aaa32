//! Operators over rows in their order (`exec/rows.rs`), as nodes of the DataFusion plan.

use super::cut::{Cut, Ends};
use super::lower::{Lower, df};
use super::nodes::Steps;
use super::udf::{df_column, df_expr};
use super::{Col, ColId, Fold, Plan, SortKey, column_name};
use crate::engine::size_limits::{Limited, Overflow};
use crate::exec::contenders::Contenders;
use crate::exec::extremes::Seen;
use crate::exec::fence::Fence;
use crate::exec::fill::Fill;
use crate::exec::fill_row::FillColumn;
use crate::exec::fold::{FoldRows, Stay};
use crate::exec::group_order::GroupOrder;
use crate::exec::limit::Limit;
use crate::exec::limit_by::LimitBy;
use crate::exec::limit_range::LimitRange;
use crate::exec::most::Most;
use crate::exec::rows::{RowOperator, Rows};
use crate::exec::set_operation::SetOperation;
use crate::exec::small::is_small;
use crate::exec::totals::{AddTotals, Sums};
use crate::exec::unread::may_come_sorted;
use crate::expr::{Expr, ExprKind};
use arrow::compute::SortOptions;
use datafusion::logical_expr::{Expr as DfExpr, Extension, LogicalPlan};
use olly_types::{Result, Type};
use std::collections::HashSet;
use std::sync::Arc;

/// The keys of groups without those that are functions of others, as ClickHouse leaves these out; all where none would be left.
fn independent<'k>(keys: &[&'k (Col, Expr)]) -> Vec<&'k (Col, Expr)> {
    fn follows(e: &Expr, keys: &HashSet<String>) -> bool {
        let is_known = |a: &Expr| a.as_literal().is_some() || follows(a, keys) || keys.contains(&a.key());
        let is_function = match &e.kind {
            ExprKind::Call { function, .. } => function.deterministic,
            other => matches!(other, ExprKind::InSet { .. }),
        };
        is_function && !e.children().is_empty() && e.children().iter().all(is_known)
    }
    if keys.len() < 2 {
        return keys.to_vec();
    }
    let all: HashSet<String> = keys.iter().map(|(_, e)| e.key()).collect();
    let left: Vec<_> = keys.iter().copied().filter(|(_, e)| !follows(e, &all)).collect();
    if left.is_empty() { keys.to_vec() } else { left }
}

/// The type of the values whose texts a key is, where they can be read from these again.
fn written(key: &Expr) -> Option<&Type> {
    let [value] = key.call("toString")? else { return None };
    let ty = value.ty.base();
    let is_number = ty.is_number() || ty.is_decimal() || ty.is_wide();
    let is_read = is_number || ty.is_temporal() || ty.is_enum() || matches!(ty, Type::Uuid | Type::Ipv4 | Type::Ipv6);
    is_read.then_some(&value.ty)
}

/// The keys that ClickHouse groups by, each with its type there where that is another one. Beside totals it takes them as they are.
pub(super) fn grouped_by(keys: &[(Col, Expr)], totals: bool) -> Vec<(&Col, Option<&Type>)> {
    let keys: Vec<&(Col, Expr)> = keys.iter().filter(|(_, e)| e.as_literal().is_none()).collect();
    let plain = if totals { keys } else { independent(&keys) };
    plain.into_iter().map(|(c, e)| (c, written(e).filter(|_| !totals))).collect()
}

fn names(columns: &[Col]) -> Vec<DfExpr> {
    columns.iter().map(|c| df_column(&column_name(c.id))).collect()
}

/// An operator over the rows of a plan. `keys`: the columns that it looks at.
pub(super) fn through(
    operator: impl RowOperator + 'static,
    plan: LogicalPlan,
    keys: Vec<DfExpr>,
) -> Result<LogicalPlan> {
    let node = Rows::new(Arc::new(operator), vec![(plan, keys)]).map_err(df)?;
    Ok(LogicalPlan::Extension(Extension { node: Arc::new(node) }))
}

impl Lower<'_> {
    /// An operator over inputs with columns that were made for it; behind it are the first input's own columns.
    fn rows(&self, operator: impl RowOperator + 'static, inputs: Vec<RowInput>) -> Result<LogicalPlan> {
        let own = inputs.first().map(|i| i.own.clone()).unwrap_or_default();
        let inputs = inputs.into_iter().map(|i| {
            let made = i.list.len() > i.own.len();
            let plan = if made { i.plan.project(i.list)? } else { i.plan };
            Ok((plan, i.keys))
        });
        let node = Rows::new(Arc::new(operator), inputs.collect::<Result<_>>()?).map_err(df)?;
        let made = node.width() > own.len();
        let plan = LogicalPlan::Extension(Extension { node: Arc::new(node) });
        if !made {
            return Ok(plan);
        }
        plan.project(own)
    }

    /// The same rows, as many as the settings let an operator above keep.
    pub(super) fn kept(&self, plan: LogicalPlan, keeper: Limited) -> Result<LogicalPlan> {
        let Some(limit) = keeper.by(&self.env.settings)? else { return Ok(plan) };
        through(Most(limit), plan, Vec::new())
    }

    /// The same for a sort of the first `rows` by `first` and further keys. It keeps too many only if these are.
    pub(super) fn kept_of_first(&self, input: &Plan, first: &Expr, rows: usize) -> Result<LogicalPlan> {
        let plan = self.plan(input)?;
        match Limited::Sort.by(&self.env.settings)? {
            Some(mut limit) if (1..rows as u64).contains(&limit.rows) && !may_come_sorted(self.env, input, first)? => {
                limit.bytes = 0;
                through(Most(limit), plan, Vec::new())
            }
            _ => Ok(plan),
        }
    }

    /// The same for the rows of `input` that a window sorts. As in ClickHouse no mode leaves any out.
    pub(super) fn kept_of_window(&self, plan: LogicalPlan, input: &Plan, first: Option<&Expr>) -> Result<LogicalPlan> {
        match (Limited::Sort.by(&self.env.settings)?, first) {
            (Some(mut limit), Some(first)) if !may_come_sorted(self.env, input, first)? => {
                limit.overflow = Overflow::Throw;
                through(Most(limit), plan, Vec::new())
            }
            _ => Ok(plan),
        }
    }

    /// Rows with the values of `exprs`. Where these depend on the rows before, conditions stay above them.
    pub(super) fn fenced<'e>(
        &self,
        plan: LogicalPlan,
        mut exprs: impl Iterator<Item = &'e Expr>,
    ) -> Result<LogicalPlan> {
        if !self.is_filtered.get() || !exprs.any(Expr::depends_on_order) {
            return Ok(plan);
        }
        through(Fence, plan, Vec::new())
    }

    /// The groups of few rows, in the order in which ClickHouse has them. `totals`: they are summed too.
    pub(super) fn in_order(
        &self,
        groups: LogicalPlan,
        input: &Plan,
        keys: &[(Col, Expr)],
        (sets, totals): (bool, bool),
    ) -> Result<LogicalPlan> {
        fn joins(plan: &Plan) -> bool {
            matches!(plan, Plan::Join { .. }) || plan.inputs().any(joins)
        }
        let plain = grouped_by(keys, totals);
        let types = plain.iter().map(|(c, own)| match *own {
            Some(ty) => (ty.clone(), Some(c.ty.clone())),
            None => (c.ty.clone(), None),
        });
        // Below a join a key would be computed of rows that have no partner.
        let passing = keys
            .iter()
            .filter(|(_, e)| e.as_literal().is_none())
            .filter(|(_, e)| !(totals || crate::expr::may_fail(e) && joins(input)));
        let order = GroupOrder::new(passing.map(|(c, _)| column_name(c.id)).collect(), types.collect());
        let keys: Vec<Col> = plain.into_iter().map(|(c, _)| c.clone()).collect();
        // Beside totals the node also keeps HAVING above the groups, however many they are.
        if sets || keys.is_empty() || !totals && !order.is_fixed() && !is_small(self.env, input) {
            return Ok(groups);
        }
        let node = Rows::new(Arc::new(order), vec![(groups, names(&keys))]).map_err(df)?;
        Ok(LogicalPlan::Extension(Extension { node: Arc::new(node) }))
    }

    fn row_input(&self, input: &Plan) -> Result<RowInput> {
        Ok(RowInput::of(self.plan(input)?, &input.columns()))
    }

    /// Columns that are equal where the keys of groups are.
    fn group_columns<'e>(&self, keys: impl Iterator<Item = &'e Expr>, input: &mut RowInput) -> Result<()> {
        for key in keys {
            let name = self.temporary();
            input.list.push(df_expr(&self.as_group(key)?.0, &self.context).alias(&name));
            input.keys.push(df_column(&name));
        }
        Ok(())
    }

    pub(super) fn cut(
        &self,
        input: &Plan,
        (cut, ends): (Cut, Option<Ends>),
        ties: Option<&[SortKey]>,
        to_end: bool,
        seen: Option<Arc<Seen>>,
    ) -> Result<LogicalPlan> {
        let mut rows = self.row_input(input)?;
        if let Some(seen) = seen {
            let columns: Vec<DfExpr> = seen.columns.iter().map(|id| df_column(&column_name(*id))).collect();
            let node = Rows::new(seen, vec![(rows.plan, columns)]).map_err(df)?;
            rows.plan = LogicalPlan::Extension(Extension { node: Arc::new(node) });
        }
        if let Some(Ends { opens, closes, all }) = ends {
            rows.keys = vec![df_column(&column_name(opens)), df_column(&column_name(closes))];
            let most = cut.ahead().and_then(|(_, fetch)| fetch).unwrap_or(usize::MAX);
            return self.rows(LimitRange { most, all, to_end }, vec![rows]);
        }
        if let Some(keys) = ties {
            rows.keys = self.sort_columns(keys, &mut rows.list)?.into_iter().map(|s| s.expr).collect();
        }
        let over_sort = matches!(input, Plan::Sort { fetch: Some(_), .. });
        self.rows(Limit { cut, ties: ties.is_some(), to_end, over_sort }, vec![rows])
    }

    pub(super) fn fill(
        &self,
        input: &Plan,
        (prefix, copied): (&[SortKey], &[ColId]),
        columns: &[(ColId, FillColumn)],
        interpolate: &[(ColId, Expr)],
    ) -> Result<LogicalPlan> {
        let mut rows = self.row_input(input)?;
        let name = |id: &ColId| df_column(&column_name(*id));
        let shown: Vec<DfExpr> = copied.iter().map(name).collect();
        let order: Vec<DfExpr> = self.sort_columns(prefix, &mut rows.list)?.into_iter().map(|s| s.expr).collect();
        let mut read: Vec<ColId> = interpolate.iter().flat_map(|(_, e)| e.columns()).collect();
        read.sort_unstable();
        read.dedup();
        let local = |e: &Expr| {
            e.rewrite(&mut |x| match x.kind {
                ExprKind::Column(id) => Some(Expr::column(read.binary_search(&id).unwrap_or_default(), x.ty.clone())),
                _ => None,
            })
        };
        let operator = Fill {
            columns: columns.iter().map(|(_, c)| c.clone()).collect(),
            parts: [shown.len(), order.len(), interpolate.len(), read.len()],
            interpolate: interpolate.iter().map(|(_, e)| local(e)).collect(),
            types: input.columns().into_iter().map(|c| c.ty).collect(),
        };
        rows.keys.extend(columns.iter().map(|(id, _)| name(id)));
        rows.keys.extend(shown.into_iter().chain(order));
        rows.keys.extend(interpolate.iter().map(|(id, _)| name(id)).chain(read.iter().map(name)));
        self.rows(operator, vec![rows])
    }

    pub(super) fn totals(
        &self,
        input: &Plan,
        sums: &Arc<Sums>,
        states: &[ColId],
        sets: Option<ColId>,
        before_constant: bool,
    ) -> Result<LogicalPlan> {
        let mut rows = self.row_input(input)?;
        rows.keys = states.iter().copied().chain(sets).map(|id| df_column(&column_name(id))).collect();
        self.rows(AddTotals { sums: Arc::clone(sums), sets: sets.is_some(), before_constant }, vec![rows])
    }

    pub(super) fn limit_by(&self, input: &Plan, keys: &[Expr], cut: Cut) -> Result<LogicalPlan> {
        let keys: Vec<&Expr> = keys.iter().filter(|k| k.as_literal().is_none()).collect();
        let mut rows = RowInput::of(self.contenders(input, &keys, cut)?, &input.columns());
        self.group_columns(keys.into_iter(), &mut rows)?;
        if rows.keys.is_empty() {
            // One key for all rows.
            return self.rows(Limit { cut, ties: false, to_end: has_totals(input), over_sort: false }, vec![rows]);
        }
        self.rows(LimitBy(cut), vec![rows])
    }

    /// The input of LIMIT BY. Where that is a sort of many rows, it is given only those that may be among the first of their key.
    fn contenders(&self, input: &Plan, by: &[&Expr], cut: Cut) -> Result<LogicalPlan> {
        let (Plan::Sort { input: unsorted, keys, fetch: None, is_written: true }, Some((skip, Some(fetch @ 1..)))) =
            (input, cut.ahead())
        else {
            return self.plan(input);
        };
        // Rows of one key are equal in it.
        let order: Vec<SortKey> =
            keys.iter().filter(|k| by.iter().all(|e| e.as_column() != k.expr.as_column())).cloned().collect();
        // Other expressions would be computed twice, and may be random.
        let are_columns = by.iter().copied().chain(keys.iter().map(|k| &k.expr)).all(|e| e.as_column().is_some());
        let are_flat = order.iter().all(|k| !k.expr.ty.carrier().is_nested());
        if by.is_empty() || order.is_empty() || !are_columns || !are_flat || is_small(self.env, unsorted) {
            return self.plan(input);
        }
        let columns = unsorted.columns();
        let mut rows = RowInput::of(self.kept(self.plan(unsorted)?, Limited::Sort)?, &columns);
        self.group_columns(by.iter().copied(), &mut rows)?;
        let sorts = self.sort_columns(&order, &mut rows.list)?;
        let order = sorts.iter().map(|s| SortOptions { descending: !s.asc, nulls_first: s.nulls_first }).collect();
        rows.keys.extend(sorts.into_iter().map(|s| s.expr));
        let fewer = self.rows(Contenders { most: skip.saturating_add(fetch), order }, vec![rows])?;
        self.sorted(fewer, &columns, keys, None)
    }

    pub(super) fn fold(&self, input: &Plan, fold: &Fold) -> Result<LogicalPlan> {
        let own = names(&input.columns());
        let mut list = own.clone();
        let key = |e: &Expr| SortKey { expr: e.clone(), descending: false, nulls_first: false };
        let keys: Vec<SortKey> = fold.keys.iter().chain(&fold.order).map(key).collect();
        let sorts = self.sort_columns(&keys, &mut list)?;
        let mut rows = self.plan(input)?;
        if list.len() > own.len() {
            rows = rows.project(list)?;
        }
        let constant = crate::bind::constant(fold).into_iter().map(column_name).collect();
        let mut places: Vec<DfExpr> = sorts.iter().map(|s| s.expr.clone()).collect();
        let keys = fold.keys.len() + usize::from(fold.runs_of.is_some());
        if fold.stay != Stay::LastInAnyOrder {
            rows = rows.sort(sorts, None)?;
            places.truncate(fold.keys.len());
            let more = [fold.runs_of, fold.sign, fold.pairs_of].into_iter().flatten();
            places.extend(more.map(|id| df_column(&column_name(id))));
        }
        let operator = FoldRows { stay: fold.stay, keys, constant };
        let node = Rows::new(Arc::new(operator), vec![(rows, places)]).map_err(df)?;
        let plan = LogicalPlan::Extension(Extension { node: Arc::new(node) });
        plan.project(own)
    }

    pub(super) fn set_operation(&self, left: &Plan, right: &Plan, what: SetOperation) -> Result<LogicalPlan> {
        let mut inputs = Vec::with_capacity(2);
        for side in [left, right] {
            let mut rows = self.row_input(side)?;
            let columns: Vec<Expr> = side.columns().iter().map(Col::expr).collect();
            self.group_columns(columns.iter(), &mut rows)?;
            inputs.push(rows);
        }
        let rows = self.rows(what, inputs)?;
        if what.distinct { self.kept(rows, Limited::Distinct) } else { Ok(rows) }
    }
}

/// An input of an operator over rows.
struct RowInput {
    plan: LogicalPlan,
    /// The columns that it has, and the same with those that are made for the operator.
    own: Vec<DfExpr>,
    list: Vec<DfExpr>,
    /// Those that the operator looks at.
    keys: Vec<DfExpr>,
}

impl RowInput {
    fn of(plan: LogicalPlan, columns: &[Col]) -> RowInput {
        let own = names(columns);
        RowInput { plan, list: own.clone(), own, keys: Vec::new() }
    }
}

/// Whether totals are made of its rows, or of those below it.
fn has_totals(plan: &Plan) -> bool {
    matches!(plan, Plan::Totals { .. }) || plan.inputs().any(has_totals)
}
