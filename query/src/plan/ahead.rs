//! What is asked of arrays and maps behind an ARRAY JOIN is asked ahead of it: `counts[i] … ARRAY JOIN arrayEnumerate(counts) AS i`.
//!
//! Behind it each row would have a copy of the whole array, which takes time by the square of its length. Here `counts[i]` becomes one
//! more array that is joined, and `length(counts)` one more column. Invariant: nothing is moved that can fail, since conditions behind
//! the ARRAY JOIN may have kept rows from it.

use super::lower::Lower;
use super::{Col, ColId, Lengths, Plan, has_array};
use crate::expr::{Expr, ExprKind, may_fail};
use crate::func::registry;
use olly_types::Type;
use std::collections::HashSet;
use std::sync::Arc;

/// Values that are moved at most: all are in memory at once, for each item.
const MOST: usize = 16;

/// Bytes of FixedStrings in a value that is moved, at most.
const WIDEST: usize = 64;

/// An ARRAY JOIN, and what is moved ahead of it.
struct Ahead<'p> {
    lower: &'p Lower<'p>,
    /// The columns that it repeats.
    repeated: HashSet<ColId>,
    arrays: &'p [(Col, Expr)],
    lengths: Lengths,
    moved: Vec<Moved>,
}

struct Moved {
    column: Col,
    value: Expr,
    /// The place of the array whose item it reads.
    by: Option<usize>,
}

/// The operators that hand on all columns of their input, of those that stand behind an ARRAY JOIN in its query.
pub(super) fn handed_on(plan: &Plan) -> Option<&Plan> {
    match plan {
        Plan::Filter { input, .. }
        | Plan::Extend { input, .. }
        | Plan::Sort { input, .. }
        | Plan::Limit { input, .. } => Some(input),
        _ => None,
    }
}

impl Lower<'_> {
    /// The same rows with values computed ahead of the ARRAY JOIN below. None where there are none, and for operators that would show
    /// further columns.
    pub(super) fn asked_ahead(&self, plan: &Plan) -> Option<Plan> {
        let (Plan::Project { input, .. } | Plan::Aggregate { input, .. }) = plan else { return None };
        let below = std::iter::successors(Some(&**input), |own| handed_on(own)).last()?;
        let Plan::ArrayJoin { input, arrays, lengths } = below else { return None };
        let repeated = input.columns().iter().map(|c| c.id).collect();
        Ahead { lower: self, repeated, arrays, lengths: *lengths, moved: Vec::new() }.rewritten(plan)
    }
}

impl Ahead<'_> {
    fn rewritten(&mut self, plan: &Plan) -> Option<Plan> {
        Some(match plan {
            Plan::Project { input, exprs } => {
                Plan::Project { exprs: self.list(exprs), input: self.rewritten(input)?.into() }
            }
            Plan::Extend { input, exprs } => {
                Plan::Extend { exprs: self.list(exprs), input: self.rewritten(input)?.into() }
            }
            Plan::Aggregate { input, keys, aggs, sets, states, written } => {
                let (keys, mut aggs) = (self.list(keys), aggs.clone());
                aggs.iter_mut().flat_map(|(_, call)| &mut call.args).for_each(|arg| *arg = self.expr(arg));
                let input = self.rewritten(input)?.into();
                Plan::Aggregate { input, keys, aggs, sets: sets.clone(), states: states.clone(), written: *written }
            }
            Plan::Sort { input, keys, fetch, is_written } => {
                let mut keys = keys.clone();
                keys.iter_mut().for_each(|key| key.expr = self.expr(&key.expr));
                Plan::Sort { keys, fetch: *fetch, is_written: *is_written, input: self.rewritten(input)?.into() }
            }
            Plan::Limit { input, skip, fetch } => {
                Plan::Limit { skip: *skip, fetch: *fetch, input: self.rewritten(input)?.into() }
            }
            Plan::Filter { input, predicate } => {
                Plan::Filter { predicate: self.condition(predicate), input: self.rewritten(input)?.into() }
            }
            Plan::ArrayJoin { input, .. } if !self.moved.is_empty() => self.joined(input)?,
            _ => return None,
        })
    }

    fn list(&mut self, exprs: &[(Col, Expr)]) -> Vec<(Col, Expr)> {
        exprs.iter().map(|(column, e)| (column.clone(), self.expr(e))).collect()
    }

    /// What reads no item is left as it is: it goes down to the scans.
    fn condition(&mut self, e: &Expr) -> Expr {
        if e.call("and").is_some() {
            return e.with_children(&mut |_, own| self.condition(own));
        }
        if e.columns().iter().all(|id| self.repeated.contains(id)) { e.clone() } else { self.expr(e) }
    }

    fn expr(&mut self, e: &Expr) -> Expr {
        e.rewrite(&mut |own| self.column_for(own))
    }

    /// The column that stands for a call, where this is moved.
    fn column_for(&mut self, e: &Expr) -> Option<Expr> {
        let ExprKind::Call { args, .. } = &e.kind else { return None };
        let whole = args.first().filter(|first| has_array(&first.ty))?;
        let is_repeated = matches!(whole.kind, ExprKind::Column(id) if self.repeated.contains(&id));
        let is_small = !has_array(&e.ty) && e.ty.padded_bytes() <= WIDEST;
        if !is_repeated || !is_small || e.reads_parameters(0) || !e.deterministic() {
            return None;
        }
        let index = e.call("arrayElement").and_then(<[Expr]>::last).filter(|index| is_sure(whole, index));
        let others: Vec<ColId> = e.columns().into_iter().filter(|id| !self.repeated.contains(id)).collect();
        let by = match (&others[..], index) {
            ([], _) if index.is_some() || !may_fail(e) => None,
            ([id], Some(index)) if self.has_defaults_of(whole, index) => {
                Some(self.arrays.iter().position(|(item, _)| item.id == *id)?)
            }
            _ => return None,
        };
        let key = e.key();
        let place = self.moved.iter().position(|own| own.value.key() == key).unwrap_or(self.moved.len());
        if place == self.moved.len() && place < MOST {
            let column = Col { id: self.lower.fresh(), ty: e.ty.clone() };
            self.moved.push(Moved { column, value: e.clone(), by });
        }
        self.moved.get(place).map(|own| Expr::column(own.column.id, e.ty.clone()))
    }

    /// Whether `whole[index]` is its own default where a default stands for the item: no array has an element 0.
    fn has_defaults_of(&self, whole: &Expr, index: &Expr) -> bool {
        self.lengths == Lengths::default()
            || matches!(whole.ty, Type::Array(_)) && matches!(index.kind, ExprKind::Column(_))
    }

    /// The ARRAY JOIN with what was moved. An array that several read is made once.
    fn joined(&self, input: &Plan) -> Option<Plan> {
        let (mut exprs, mut arrays) = (Vec::new(), self.arrays.to_vec());
        for Moved { column, value, by } in &self.moved {
            let Some((item, array)) = by.and_then(|place| arrays.get_mut(place)) else {
                exprs.push((column.clone(), value.clone()));
                continue;
            };
            if !matches!(array.kind, ExprKind::Column(_)) {
                let made = Col { id: self.lower.fresh(), ty: array.ty.clone() };
                exprs.push((made.clone(), std::mem::replace(array, made.expr())));
            }
            let each = mapped(value, item, array)?;
            arrays.push((column.clone(), each));
        }
        let input = if exprs.is_empty() { input.clone() } else { Plan::Extend { input: input.clone().into(), exprs } };
        Some(Plan::ArrayJoin { input: input.into(), arrays, lengths: self.lengths })
    }
}

/// Whether `whole[index]` fails for no value. A key of another type than a map's may have to be converted.
fn is_sure(whole: &Expr, index: &Expr) -> bool {
    !may_fail(index) && !matches!(&whole.ty, Type::Map(key, _) if key.base() != index.ty.base())
}

/// `arrayMap(item -> value, array)`.
fn mapped(value: &Expr, item: &Col, array: &Expr) -> Option<Expr> {
    let parameter = |e: &Expr| Expr { kind: ExprKind::Parameter { depth: 0, index: 0 }, ty: e.ty.clone() };
    let body = value.rewrite(&mut |e| matches!(e.kind, ExprKind::Column(id) if id == item.id).then(|| parameter(e)));
    let kind = ExprKind::Lambda { parameters: vec![item.ty.clone()], body: Arc::new(body), names: 0 };
    let args = vec![Expr { kind, ty: value.ty.clone() }, array.clone()];
    Some(Expr {
        kind: ExprKind::Call { function: registry::find("arrayMap")?, args },
        ty: Type::array(value.ty.clone()),
    })
}
