//! Joins, lowered: keys become columns of both sides first, and rows without a partner get what ClickHouse has for them.

use super::lower::{Lower, df};
use super::nodes::Steps;
use super::udf::{ExprUdf, df_column, df_expr, local};
use super::{Alternative, Col, Inequality, Join, Nulls, Pick, Plan, column_name};
use crate::engine::size_limits::Limited;
use crate::exec::limits::Counted;
use crate::exec::match_join::{MatchJoin, Named};
use crate::exec::small::gives_few;
use crate::expr::Expr;
use datafusion::common::{Column, NullEquality};
use datafusion::logical_expr::{Expr as DfExpr, Extension, JoinType, LogicalPlan, LogicalPlanBuilder};
use olly_types::Result;
use std::sync::Arc;

/// A join's parts.
pub(super) struct Parts<'p> {
    pub left: &'p Plan,
    pub right: &'p Plan,
    pub kind: Join,
    pub by: &'p [Alternative],
    pub nulls: &'p Nulls,
}

/// Whether a side of a join is a table of engine Join, or a dictionary. That of a RIGHT JOIN may have become the left one.
fn is_lookup(side: &Plan) -> bool {
    match side {
        Plan::Scan(scan) => scan.borrow().is_lookup,
        Plan::Values { counted, .. } => *counted == Counted::LookedUp,
        Plan::Filter { input, .. } | Plan::Extend { input, .. } | Plan::LimitBy { input, .. } => is_lookup(input),
        _ => false,
    }
}

impl Lower<'_> {
    pub(super) fn join(&self, join: &Parts<'_>) -> Result<LogicalPlan> {
        let (left, right) = (self.plan(join.left)?, self.plan(join.right)?);
        // ClickHouse limits the hash tables that it makes: none without keys, none for what is looked up, and none by algorithms that spill.
        let is_hashed = !matches!(join.kind, Join::Cross | Join::Match { pick: Pick::Same, .. });
        let is_hashed =
            is_hashed && !self.env.settings.joins_only_by(&["grace_hash", "partial_merge", "full_sorting_merge"]);
        let is_limited = is_hashed && !is_lookup(join.left) && !is_lookup(join.right);
        let right = if is_limited { self.kept(right, Limited::Join)? } else { right };
        let (left_columns, right_columns) = (join.left.columns(), join.right.columns());
        let mut columns = left_columns.clone();
        columns.extend(right_columns.iter().cloned());
        if join.kind == Join::Cross {
            let plan = LogicalPlanBuilder::from(left).cross_join(right).and_then(LogicalPlanBuilder::build);
            return self.without_nulls(plan.map_err(df)?, &columns, join.nulls);
        }
        let keys = join.by.iter().flat_map(Alternative::sides);
        let (left, left_keys) = self.with_keys(left, &left_columns, keys.clone().map(|(a, _)| a))?;
        let (right, right_keys) = self.with_keys(right, &right_columns, keys.map(|(_, b)| b))?;
        // A view's trial is to find what fails on the right. DataFusion's join would not read that for no rows; ours does, and keeps none.
        let is_keyed = join.by.iter().all(|way| !way.on.is_empty());
        let is_trial = self.env.is_trial_of_view && is_keyed && join.left.has_empty_source();
        // The sides are exchanged: DataFusion keeps the first one in memory where it does not know which has fewer rows, and ClickHouse
        // the right one, so that rows come in the order of the left one.
        let (join_type, only) = match (join.kind, join.by) {
            (Join::Left, [only]) if only.compared.is_empty() && !is_trial => (JoinType::Right, only),
            (Join::Full, [only]) if only.compared.is_empty() => (JoinType::Full, only),
            (Join::Inner, [only]) if only.compared.is_empty() && !is_trial => (JoinType::Inner, only),
            (kind, by) => {
                let mut keys = left_keys.into_iter().zip(right_keys);
                let by = by.iter().map(|way| self.named(way, &mut keys)).collect();
                let is_lopsided = is_trial || gives_few(self.env, join.left) && !gives_few(self.env, join.right);
                let node = Arc::new(MatchJoin::new(left, right, kind, by, is_lopsided).map_err(df)?);
                return self.without_nulls(LogicalPlan::Extension(Extension { node }), &columns, join.nulls);
            }
        };
        let filter = only.residual.as_ref().map(|e| self.predicate(e));
        let names = |keys: Vec<String>| keys.into_iter().map(Column::new_unqualified).collect::<Vec<_>>();
        let on = (names(right_keys), names(left_keys));
        let plan = LogicalPlanBuilder::from(right)
            .join_detailed(left, join_type, on, filter, NullEquality::NullEqualsNothing)
            .and_then(LogicalPlanBuilder::build)
            .map_err(df)?;
        self.without_nulls(plan, &columns, join.nulls)
    }

    /// An alternative whose keys have the next of these names.
    fn named(&self, way: &Alternative, mut keys: impl Iterator<Item = (String, String)>) -> Named {
        let condition = way.residual.as_ref().map(|e| {
            let (local, read) = local(e);
            let udf = ExprUdf::new(local, read.len(), true, Arc::clone(&self.context));
            (Arc::new(udf), read.into_iter().map(column_name).collect())
        });
        let on = keys.by_ref().take(way.on.len()).collect();
        let compared =
            way.compared.iter().zip(keys).map(|(own, (left, right))| Inequality { left, order: own.order, right });
        Named { on, compared: compared.collect(), condition }
    }

    /// The plan with its keys as columns, and their names.
    fn with_keys<'e>(
        &self,
        plan: LogicalPlan,
        columns: &[Col],
        keys: impl Iterator<Item = &'e Expr> + Clone,
    ) -> Result<(LogicalPlan, Vec<String>)> {
        let mut list: Vec<DfExpr> = columns.iter().map(|c| df_column(&column_name(c.id))).collect();
        let mut names = Vec::new();
        for key in keys.clone() {
            let name = self.temporary();
            list.push(df_expr(&self.as_key(key)?, &self.context).alias(&name));
            names.push(name);
        }
        Ok((self.fenced(plan.project(list)?, keys)?, names))
    }

    /// Gives columns whose type has no NULL their default where DataFusion thinks there may be nulls; `nulls` keep them.
    fn without_nulls(&self, plan: LogicalPlan, columns: &[Col], nulls: &Nulls) -> Result<LogicalPlan> {
        let schema = Arc::clone(plan.schema());
        let mut changed = false;
        let mut list = Vec::with_capacity(columns.len());
        for c in columns {
            let name = column_name(c.id);
            let nullable = schema.field_with_unqualified_name(&name).map_err(df)?.is_nullable();
            if nullable && !c.ty.is_nullable() {
                changed = true;
                list.push(self.over("__default", &name, &c.ty, &c.ty)?.alias(&name));
            } else {
                list.push(df_column(&name));
            }
        }
        for (c, of) in nulls.borrow().iter() {
            list.push(df_column(&column_name(*of)).alias(column_name(c.id)));
        }
        if !changed && nulls.borrow().is_empty() && schema.fields().len() == list.len() {
            return Ok(plan);
        }
        plan.project(list)
    }
}
