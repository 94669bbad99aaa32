//! Joins, lowered: keys become columns of both sides first, and rows without a partner get what ClickHouse has for them.

use super::lower::{Lower, df};
use super::nodes::Steps;
use super::udf::{ExprUdf, df_column, df_expr, local};
use super::{Col, Join, Nulls, Plan, column_name};
use crate::exec::match_join::MatchJoin;
use crate::exec::most::Keeper;
use crate::expr::Expr;
use datafusion::common::{Column, NullEquality};
use datafusion::logical_expr::{Expr as DfExpr, Extension, JoinType, LogicalPlan, LogicalPlanBuilder};
use olly_types::{Result, Value};
use std::sync::Arc;

/// A join's parts.
pub(super) struct Parts<'p> {
    pub left: &'p Plan,
    pub right: &'p Plan,
    pub kind: Join,
    pub on: &'p [(Expr, Expr)],
    pub residual: Option<&'p Expr>,
    pub nulls: &'p Nulls,
}

impl Lower<'_> {
    pub(super) fn join(&self, join: &Parts<'_>) -> Result<LogicalPlan> {
        let (left, right) = (self.plan(join.left)?, self.kept(self.plan(join.right)?, Keeper::Join)?);
        let (left_columns, right_columns) = (join.left.columns(), join.right.columns());
        let mut columns = left_columns.clone();
        columns.extend(right_columns.iter().cloned());
        if join.kind == Join::Cross {
            let plan = LogicalPlanBuilder::from(left).cross_join(right).and_then(LogicalPlanBuilder::build);
            return self.without_nulls(plan.map_err(df)?, &columns, join.nulls);
        }
        let (left, left_keys) = self.with_keys(left, &left_columns, join.on.iter().map(|(a, _)| a))?;
        let (right, right_keys) = self.with_keys(right, &right_columns, join.on.iter().map(|(_, b)| b))?;
        let join_type = match join.kind {
            Join::Match { pick, outer } => {
                let condition = join.residual.map(|e| {
                    let (local, read) = local(e);
                    let udf = ExprUdf::new(local, read.len(), true, Arc::clone(&self.context));
                    (Arc::new(udf), read.into_iter().map(column_name).collect())
                });
                let on = left_keys.into_iter().zip(right_keys).collect();
                let node = MatchJoin::new(left, right, on, pick, outer, condition).map_err(df)?;
                let plan = LogicalPlan::Extension(Extension { node: Arc::new(node) });
                return self.without_nulls(plan, &columns, join.nulls);
            }
            // The sides are exchanged: DataFusion keeps the first one in memory where it does not know which has fewer rows, and ClickHouse
            // the right one, so that rows come in the order of the left one.
            Join::Left => JoinType::Right,
            Join::Full => JoinType::Full,
            Join::Anti => JoinType::RightAnti,
            Join::Inner | Join::Cross => JoinType::Inner,
        };
        let filter = join.residual.map(|e| self.predicate(e));
        let names = |keys: Vec<String>| keys.into_iter().map(Column::new_unqualified).collect::<Vec<_>>();
        let on = (names(right_keys), names(left_keys));
        let plan = LogicalPlanBuilder::from(right)
            .join_detailed(left, join_type, on, filter, NullEquality::NullEqualsNothing)
            .and_then(LogicalPlanBuilder::build)
            .map_err(df)?;
        if join.kind != Join::Anti {
            return self.without_nulls(plan, &columns, join.nulls);
        }
        // The right side has nothing to show.
        let mut list: Vec<DfExpr> = left_columns.iter().map(|c| df_column(&column_name(c.id))).collect();
        let empty = |c: &Col, value: Value| {
            df_expr(&Expr::literal(value, c.ty.clone()), &self.context).alias(column_name(c.id))
        };
        list.extend(right_columns.iter().map(|c| empty(c, Value::default_of(&c.ty))));
        for (c, of) in join.nulls.borrow().iter() {
            let left = left_columns.iter().any(|l| l.id == *of);
            list.push(if left { df_column(&column_name(*of)).alias(column_name(c.id)) } else { empty(c, Value::Null) });
        }
        plan.project(list)
    }

    /// The plan with its keys as columns, and their names.
    fn with_keys<'e>(
        &self,
        plan: LogicalPlan,
        columns: &[Col],
        keys: impl Iterator<Item = &'e Expr>,
    ) -> Result<(LogicalPlan, Vec<String>)> {
        let mut list: Vec<DfExpr> = columns.iter().map(|c| df_column(&column_name(c.id))).collect();
        let mut names = Vec::new();
        for key in keys {
            let name = self.temporary();
            list.push(df_expr(&self.as_key(key)?, &self.context).alias(&name));
            names.push(name);
        }
        let plan = plan.project(list)?;
        Ok((plan, names))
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
