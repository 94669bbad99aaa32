//! Windows: a column for each key and argument below the node, which asks for its rows in the window's order.

use super::{Lower, df};
use crate::exec::window::{Argument, Call, Key, WindowNode, Windows};
use crate::expr::{Expr, ExprKind};
use crate::plan::nodes::Steps;
use crate::plan::udf::{df_column, df_expr};
use crate::plan::{AggCall, Col, Plan, SortKey, column_name};
use crate::window::Frame;
use datafusion::logical_expr::{Expr as DfExpr, Extension, LogicalPlan};
use olly_types::Result;
use std::collections::HashMap;
use std::sync::Arc;

impl Lower<'_> {
    pub(super) fn window(
        &self,
        input: &Plan,
        partition: &[Expr],
        order: &[SortKey],
        calls: &[(Col, AggCall, Frame)],
    ) -> Result<LogicalPlan> {
        let (below, first) = (input.columns(), partition.first().or(order.first().map(|k| &k.expr)));
        let columns = |more: &[(Col, AggCall, Frame)]| -> Vec<DfExpr> {
            let all = below.iter().chain(more.iter().map(|(c, _, _)| c));
            all.map(|c| df_column(&column_name(c.id))).collect()
        };
        let mut list = columns(&[]);
        let mut known: HashMap<String, String> = HashMap::new();
        let mut place = |e: &Expr| match e.kind {
            ExprKind::Column(id) => column_name(id),
            _ => {
                let key = e.key();
                if let Some(name) = known.get(&key).filter(|_| e.deterministic()) {
                    return name.clone();
                }
                let name = self.temporary();
                list.push(df_expr(e, &self.context).alias(&name));
                known.insert(key, name.clone());
                name
            }
        };
        let mut key = |k: &SortKey| -> Result<Key> {
            let column = place(&self.sort_value(k)?);
            Ok(Key { column, descending: k.descending, nulls_first: k.nulls_first })
        };
        let partition = partition
            .iter()
            .map(|e| key(&SortKey { expr: e.clone(), descending: false, nulls_first: false }))
            .collect::<Result<Vec<_>>>()?;
        let keys = order.iter().map(&mut key).collect::<Result<Vec<_>>>()?;
        let value = match order.first() {
            Some(k) if calls.iter().any(|(_, _, frame)| frame.by_value()) => Some((place(&k.expr), k.expr.ty.clone())),
            _ => None,
        };
        let calls_of = calls
            .iter()
            .map(|(c, call, frame)| Call {
                column: column_name(c.id),
                function: Arc::clone(&call.resolved),
                args: call
                    .args
                    .iter()
                    .map(|a| match a.as_literal() {
                        Some(v) => Argument::Constant(v.clone()),
                        None => Argument::Column(place(a)),
                    })
                    .collect(),
                frame: *frame,
            })
            .collect();
        let windows = Windows { partition, order: keys, value, calls: calls_of };
        let more = list.len() > below.len();
        let rows = if more { self.plan(input)?.project(list)? } else { self.plan(input)? };
        let node = WindowNode::new(self.kept_of_window(rows, input, first)?, Arc::new(windows)).map_err(df)?;
        let plan = LogicalPlan::Extension(Extension { node: Arc::new(node) });
        if more { plan.project(columns(calls)) } else { Ok(plan) }
    }
}
