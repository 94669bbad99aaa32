//! What expressions compute several times, as they do where an alias is used again, is computed once, in a step below them.
//!
//! Invariant: an expression reads a shared value only where it would have computed it for all rows anyway, so nothing fails that a
//! condition would have kept from it.

use super::lower::Lower;
use super::nodes::Steps;
use super::udf::{df_column, df_expr};
use super::{ColId, column_name};
use crate::expr::{Expr, ExprKind, may_fail};
use datafusion::logical_expr::{Expr as DfExpr, LogicalPlan};
use olly_types::Result;
use std::borrow::Cow;
use std::collections::{HashMap, HashSet};

/// Nodes from which an expression of cheap functions is worth a column.
const WORTH: usize = 6;

/// The ids of shared values begin here, far behind those that a binder gives.
const FIRST: ColId = ColId::MAX / 2;

/// What equal calls have in common, and is found faster than their key.
fn shape(e: &Expr) -> Option<(&'static str, usize)> {
    let ExprKind::Call { function, .. } = &e.kind else { return None };
    Some((function.name, e.nodes()))
}

/// The calls that are made for all rows where an expression is evaluated.
fn certain<'e>(e: &'e Expr, out: &mut Vec<&'e Expr>) {
    let args = match &e.kind {
        ExprKind::Call { function, .. } if function.name == "toTypeName" => return,
        ExprKind::Call { function, args } => {
            out.push(e);
            let chooses = matches!(function.name, "if" | "multiIf" | "and" | "or");
            &args[..if chooses { args.len().min(1) } else { args.len() }]
        }
        ExprKind::InSet { args, .. } | ExprKind::Lookup { args, .. } => args,
        _ => return,
    };
    args.iter().for_each(|arg| certain(arg, out));
}

impl Lower<'_> {
    /// The rows with further columns for what the expressions repeat, and the expressions over those.
    pub(super) fn shared<'e>(
        &self,
        rows: LogicalPlan,
        exprs: Vec<&'e Expr>,
    ) -> Result<(LogicalPlan, Vec<Cow<'e, Expr>>)> {
        let mut shapes: HashMap<_, usize> = HashMap::new();
        for e in &exprs {
            self.env.cancel.check()?;
            e.visit(&mut |own| shape(own).into_iter().for_each(|shape| *shapes.entry(shape).or_default() += 1));
        }
        let key = |e: &Expr| {
            let (_, nodes) = shape(e).filter(|shape| shapes.get(shape) > Some(&1))?;
            let is_worth = (nodes >= WORTH || may_fail(e)) && e.deterministic() && !e.reads_parameters(0);
            (is_worth && !e.columns().is_empty()).then(|| e.key())
        };
        // Of each expression the keys of what it may read, and how often all of them would.
        let (mut readable, mut uses) = (Vec::with_capacity(exprs.len()), HashMap::<String, usize>::new());
        for e in &exprs {
            self.env.cancel.check()?;
            let mut calls = Vec::new();
            certain(e, &mut calls);
            let own: HashSet<String> = calls.into_iter().filter_map(key).collect();
            if !own.is_empty() {
                e.visit(&mut |x| {
                    key(x)
                        .filter(|key| own.contains(key))
                        .into_iter()
                        .for_each(|key| *uses.entry(key).or_default() += 1)
                });
            }
            readable.push(own);
        }
        if uses.values().all(|n| *n < 2) {
            return Ok((rows, exprs.into_iter().map(Cow::Borrowed).collect()));
        }
        let (mut ids, mut values) = (HashMap::<String, ColId>::new(), Vec::new());
        let mut over = |(e, own): (&Expr, HashSet<String>)| {
            e.rewrite(&mut |x| {
                let key = key(x).filter(|key| own.contains(key) && uses[key] > 1)?;
                let id = ids.entry(key).or_insert_with(|| {
                    values.push((FIRST + self.number(), x.clone()));
                    values[values.len() - 1].0
                });
                Some(Expr::column(*id, x.ty.clone()))
            })
        };
        let exprs = exprs.into_iter().zip(readable).map(|pair| Cow::Owned(over(pair))).collect();
        let kept = rows.schema().fields().iter().map(|f| df_column(f.name())).collect();
        Ok((self.computed(rows, kept, values.iter().map(|(id, e)| (*id, e)))?, exprs))
    }

    /// Rows with the columns `kept` and these values.
    pub(super) fn computed<'e>(
        &self,
        rows: LogicalPlan,
        mut kept: Vec<DfExpr>,
        values: impl Iterator<Item = (ColId, &'e Expr)>,
    ) -> Result<LogicalPlan> {
        let (ids, exprs): (Vec<ColId>, Vec<&Expr>) = values.unzip();
        let (rows, exprs) = self.shared(rows, exprs)?;
        kept.extend(ids.into_iter().zip(exprs).map(|(id, e)| df_expr(&e, &self.context).alias(column_name(id))));
        rows.project(kept)
    }
}
