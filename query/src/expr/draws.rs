//! Equal calls of random functions are one call, as in ClickHouse: CASE, BETWEEN and aliases repeat what was written once. The binder
//! makes columns of these for rows, a lambda for the elements that it gets.

use super::short::{certain_arguments, may_fail};
use super::{Expr, ExprKind};
use crate::func::Function;
use std::collections::{BTreeMap, HashMap};

/// More lambdas than can be inside of each other. As calls would stand there, those of different depths can be compared.
const DEEPEST: usize = 1 << 16;

/// A random part of an expression that has become a column.
pub(crate) struct Draw {
    pub(crate) column: usize,
    pub(crate) call: Expr,
    /// How many of the expression's lambdas were around it. It reads none of their parameters.
    pub(super) lambdas: usize,
}

impl Expr {
    /// Whether it is a lambda with a random call that reads parameters, and so has a value of its own for each element.
    pub(crate) fn draws_for_elements(&self) -> bool {
        let ExprKind::Lambda { body, .. } = &self.kind else { return false };
        let is_random = |e: &Expr| matches!(&e.kind, ExprKind::Call { function, .. } if function.is_random());
        let mut yes = false;
        body.visit(&mut |e| yes |= is_random(e) && e.reads_parameters(0));
        yes
    }
}

/// Puts `fresh` columns in the places of the smallest random parts that the expressions have more than once; those around them may be
/// equal in their turn. The first `certain` expressions are computed for all rows. Parts that read a `late` column stay.
pub(crate) fn take_out_draws(
    exprs: &mut [&mut Expr],
    certain: usize,
    late: &[usize],
    fresh: &mut dyn FnMut() -> usize,
) -> Vec<Draw> {
    let mut seen = Seen { late, parts: BTreeMap::new() };
    for (i, e) in exprs.iter().enumerate() {
        seen.note(e, 0, i >= certain);
    }
    let (mut columns, mut draws) = (HashMap::new(), Vec::new());
    for (key, Part { uses, for_all }) in seen.parts {
        let Some((call, lambdas)) = for_all.filter(|_| uses > 1) else { continue };
        let column = fresh();
        columns.insert(key, column);
        draws.push(Draw { column, call, lambdas });
    }
    if !draws.is_empty() {
        exprs.iter_mut().for_each(|e| **e = replaced(e, 0, &columns));
    }
    draws
}

/// The key of what stands within so many lambdas; None where it reads their parameters.
fn key_outside(e: &Expr, lambdas: usize) -> Option<String> {
    (!e.reads_parameters_at(0..lambdas)).then(|| e.within(DEEPEST.saturating_sub(lambdas)).key())
}

/// The lambdas around the children of what stands within so many.
fn around_children(e: &Expr, lambdas: usize) -> usize {
    lambdas + usize::from(matches!(e.kind, ExprKind::Lambda { .. }))
}

fn replaced(e: &Expr, lambdas: usize, columns: &HashMap<String, usize>) -> Expr {
    if !e.has_random() {
        return e.clone();
    }
    match key_outside(e, lambdas).and_then(|key| columns.get(&key)) {
        Some(column) => Expr::column(*column, e.ty.clone()),
        None => e.with_children(&mut |_, own| replaced(own, around_children(e, lambdas), columns)),
    }
}

/// What an expression has of random calls.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Chance {
    Nothing,
    /// Such as can only be computed with what is around them: a lambda, or a condition without which they may fail.
    Enclosed,
    /// One that can be a column.
    Free,
}

#[derive(Default)]
struct Part {
    uses: usize,
    /// It and the lambdas around it, in a place that lets it be computed for all rows.
    for_all: Option<(Expr, usize)>,
}

/// The smallest random parts of some expressions, by their keys.
struct Seen<'a> {
    late: &'a [usize],
    parts: BTreeMap<String, Part>,
}

impl Seen<'_> {
    /// `guarded`: a condition keeps the expression from some rows.
    fn note(&mut self, e: &Expr, lambdas: usize, guarded: bool) -> Chance {
        let (certain, mut inside) = (certain_arguments(e), Chance::Nothing);
        for (i, own) in e.children().iter().enumerate() {
            inside = inside.max(self.note(own, around_children(e, lambdas), guarded || i >= certain));
        }
        let ExprKind::Call { function, args } = &e.kind else { return inside };
        if inside == Chance::Free || inside == Chance::Nothing && !function.is_random() {
            return inside;
        }
        let is_late = e.columns().iter().any(|id| self.late.contains(id));
        let Some(key) = key_outside(e, lambdas).filter(|_| !is_late) else { return Chance::Enclosed };
        let part = self.parts.entry(key).or_default();
        part.uses += 1;
        if guarded && needs_its_guard(function, args) {
            return Chance::Enclosed;
        }
        part.for_all.get_or_insert_with(|| (e.clone(), lambdas));
        Chance::Free
    }
}

/// Whether a random call must not be made for rows that a condition keeps from it: `randomString(n)` fails for some values, while
/// `rand(n)` does not look at them.
fn needs_its_guard(function: &Function, args: &[Expr]) -> bool {
    args.iter().any(|arg| may_fail(arg) || !function.takes_any_value && arg.as_literal().is_none())
}
