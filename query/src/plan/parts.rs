//! What an operator is made of.

use super::{ColId, Plan};
use crate::expr::Expr;
use arrow::array::ArrayRef;
use std::collections::BTreeSet;
use std::sync::Arc;

impl Plan {
    /// The operators that it reads.
    pub fn inputs(&self) -> impl Iterator<Item = &Plan> {
        let (first, second): (&[Plan], Option<&Plan>) = match self {
            Plan::One
            | Plan::Numbers { .. }
            | Plan::Random { .. }
            | Plan::Values { .. }
            | Plan::Batches { .. }
            | Plan::System(_)
            | Plan::Scan(_) => (&[][..], None),
            Plan::Project { input, .. }
            | Plan::Totals { input, .. }
            | Plan::Limit { input, .. }
            | Plan::Cut { input, .. }
            | Plan::Fill { input, .. }
            | Plan::Fold { input, .. }
            | Plan::Filter { input, .. }
            | Plan::ArrayJoin { input, .. }
            | Plan::Extend { input, .. }
            | Plan::Aggregate { input, .. }
            | Plan::Window { input, .. }
            | Plan::LimitBy { input, .. }
            | Plan::Sort { input, .. }
            | Plan::Distinct { input } => (std::slice::from_ref(&**input), None),
            Plan::SetOperation { left, right, .. } | Plan::Join { left, right, .. } => {
                (std::slice::from_ref(&**left), Some(&**right))
            }
            Plan::Union { inputs, .. } => (inputs.as_slice(), None),
        };
        first.iter().chain(second)
    }

    /// Whether its rows have all these columns.
    pub fn has_all(&self, read: &[ColId]) -> bool {
        let columns = self.columns();
        read.iter().all(|id| columns.iter().any(|c| c.id == *id))
    }

    /// Whether it draws its rows. Two readers may get other ones even of one seed, by the columns that they read.
    pub fn is_random(&self) -> bool {
        matches!(self, Plan::Random { .. })
    }

    /// Whether it reads rows in memory of which there are none, as a view does in its trial.
    pub fn has_empty_source(&self) -> bool {
        self.any(|own| matches!(own, Plan::Values { rows: 0, .. }))
    }

    /// Whether its rows, or values in them, come by chance or from the clock.
    pub fn draws(&self) -> bool {
        self.any(Plan::is_random) || self.any_expr(&mut |e| e.has_random())
    }

    /// Whether it may give other rows each time, although its tables stay as they are.
    pub fn may_vary(&self) -> bool {
        self.any(Plan::is_random) || self.any_expr(&mut |e| !e.deterministic())
    }

    /// Whether this operator, or one below it, is such a one.
    pub fn any(&self, is: fn(&Plan) -> bool) -> bool {
        is(self) || self.inputs().any(|input| input.any(is))
    }

    /// Whether an expression of this operator, or of one below it, is such a one.
    pub fn any_expr(&self, is: &mut dyn FnMut(&Expr) -> bool) -> bool {
        let own = match self {
            Plan::Filter { predicate, .. } => is(predicate),
            Plan::Project { exprs, .. } | Plan::Extend { exprs, .. } | Plan::ArrayJoin { arrays: exprs, .. } => {
                exprs.iter().any(|(_, e)| is(e))
            }
            Plan::Aggregate { keys, aggs, .. } => {
                keys.iter().any(|(_, e)| is(e)) || aggs.iter().flat_map(|(_, a)| &a.args).any(&mut *is)
            }
            Plan::Sort { keys, .. } => keys.iter().any(|k| is(&k.expr)),
            Plan::LimitBy { keys, .. } => keys.iter().any(&mut *is),
            Plan::Window { partition, order, calls, .. } => {
                partition.iter().any(&mut *is)
                    || order.iter().any(|k| is(&k.expr))
                    || calls.iter().flat_map(|(_, a, _)| &a.args).any(&mut *is)
            }
            Plan::Join { by, .. } => {
                by.iter().any(|way| way.sides().any(|(a, b)| is(a) || is(b)) || way.residual.iter().any(&mut *is))
            }
            // What a fill reads are columns of the list.
            _ => false,
        };
        own || self.inputs().any(|input| input.any_expr(is))
    }

    /// Whether its rows, or the columns `read` of them, depend on the very array `values` of rows in memory. It loses the expressions
    /// that nobody reads, and cannot be run afterwards.
    pub fn depends_on(&mut self, values: &ArrayRef, mut read: BTreeSet<ColId>) -> bool {
        match self {
            Plan::Values { columns, arrays, .. } => {
                return columns
                    .iter()
                    .zip(arrays.iter())
                    .any(|(c, own)| read.contains(&c.id) && Arc::ptr_eq(own, values));
            }
            Plan::Union { inputs, columns } => {
                return inputs.iter_mut().any(|input| {
                    let wanted = input.columns().into_iter().zip(columns.iter()).filter(|(_, c)| read.contains(&c.id));
                    let wanted: BTreeSet<ColId> = wanted.map(|(own, _)| own.id).collect();
                    input.depends_on(values, wanted)
                });
            }
            Plan::Project { exprs, .. } | Plan::Extend { exprs, .. } => exprs.retain(|(c, _)| read.contains(&c.id)),
            Plan::Aggregate { aggs, .. } => aggs.retain(|(c, _)| read.contains(&c.id)),
            // They compare whole rows.
            Plan::Distinct { .. } | Plan::SetOperation { .. } => {
                read.extend(self.inputs().flat_map(Plan::columns).map(|c| c.id));
            }
            _ => {}
        }
        let (own, inputs) = self.parts_mut();
        read.extend(own.iter().flat_map(|e| e.columns()));
        inputs.into_iter().any(|input| input.depends_on(values, read.clone()))
    }

    /// Lets `change` have the expressions that [`Plan::any_expr`] looks at.
    pub fn change_exprs(&mut self, change: &mut dyn FnMut(&mut Expr)) {
        let (own, inputs) = self.parts_mut();
        own.into_iter().for_each(&mut *change);
        inputs.into_iter().for_each(|input| input.change_exprs(change));
    }

    /// Its own of these expressions, and the operators that it reads.
    pub(crate) fn parts_mut(&mut self) -> (Vec<&mut Expr>, Vec<&mut Plan>) {
        let mut own: Vec<&mut Expr> = Vec::new();
        let inputs: Vec<&mut Plan> = match self {
            Plan::One
            | Plan::Numbers { .. }
            | Plan::Random { .. }
            | Plan::Values { .. }
            | Plan::Batches { .. }
            | Plan::System(_)
            | Plan::Scan(_) => Vec::new(),
            Plan::Filter { input, predicate } => {
                own.push(predicate);
                vec![&mut **input]
            }
            Plan::Project { input, exprs }
            | Plan::Extend { input, exprs }
            | Plan::ArrayJoin { input, arrays: exprs, .. } => {
                own.extend(exprs.iter_mut().map(|(_, e)| e));
                vec![&mut **input]
            }
            Plan::Aggregate { input, keys, aggs, .. } => {
                own.extend(keys.iter_mut().map(|(_, e)| e));
                own.extend(aggs.iter_mut().flat_map(|(_, a)| &mut a.args));
                vec![&mut **input]
            }
            Plan::Sort { input, keys, .. } => {
                own.extend(keys.iter_mut().map(|k| &mut k.expr));
                vec![&mut **input]
            }
            Plan::LimitBy { input, keys, .. } => {
                own.extend(keys.iter_mut());
                vec![&mut **input]
            }
            Plan::Window { input, partition, order, calls } => {
                own.extend(partition.iter_mut().chain(order.iter_mut().map(|k| &mut k.expr)));
                own.extend(calls.iter_mut().flat_map(|(_, a, _)| &mut a.args));
                vec![&mut **input]
            }
            Plan::Join { left, right, by, .. } => {
                for way in by {
                    own.extend(way.on.iter_mut().flat_map(|(a, b)| [a, b]));
                    own.extend(way.compared.iter_mut().flat_map(|c| [&mut c.left, &mut c.right]));
                    own.extend(way.residual.as_mut());
                }
                vec![&mut **left, &mut **right]
            }
            Plan::Totals { input, .. }
            | Plan::Limit { input, .. }
            | Plan::Cut { input, .. }
            | Plan::Fill { input, .. }
            | Plan::Fold { input, .. }
            | Plan::Distinct { input } => vec![&mut **input],
            Plan::SetOperation { left, right, .. } => vec![&mut **left, &mut **right],
            Plan::Union { inputs, .. } => inputs.iter_mut().collect(),
        };
        (own, inputs)
    }
}
