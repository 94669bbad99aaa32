//! `if` and `multiIf` whose constant conditions never get to an argument that cannot be bound, and AND and OR that need not.
//!
//! ClickHouse drops such an argument where it finds no type for it. What fails only when it is computed has one, and so a part in the
//! type of the call.

use super::call::{call_named, result_type};
use super::case::{is_repeated, truth};
use super::{Binder, Clause, Scope};
use crate::expr::Expr;
use crate::func::{EvalContext, Function};
use crate::sql::ast;
use crate::sql::rewrite::is_membership;
use crate::sql::walk::find_call;
use olly_types::error::tried;
use olly_types::{Result, Type, Value};

impl Binder<'_> {
    /// The place of the branch that such a call takes, where that is not the argument that has `failed`. `args`: those before that one.
    pub(super) fn taken_place(
        &self,
        f: &ast::FunctionCall,
        failed: usize,
        args: &[Expr],
        s: &mut Scope<'_>,
    ) -> Result<Option<usize>> {
        let n = f.args.len();
        let is_choice = f.name.eq_ignore_ascii_case("multiIf") || n == 3 && f.name.eq_ignore_ascii_case("if");
        if !is_choice || n < 3 || n.is_multiple_of(2) || args.len() != failed {
            return Ok(None);
        }
        let mut place = n - 1;
        for (i, written) in f.args.iter().enumerate().take(n - 1).step_by(2) {
            let condition = match args.get(i) {
                Some(known) => Some(known.clone()),
                None if i == failed => None,
                None => s.attempt(|s| Ok(Some(self.expr(written, s)?).filter(|e| e.as_literal().is_some())))?,
            };
            let is_null = |e: &Expr| e.as_literal() == Some(&Value::Null);
            match condition.and_then(|e| if is_null(&e) { Some(false) } else { truth(&e) }) {
                Some(true) => {
                    place = i + 1;
                    break;
                }
                Some(false) => {}
                None => return Ok(None),
            }
        }
        Ok((place != failed).then_some(place))
    }

    /// The branch at this place, which stands for the whole call.
    pub(super) fn taken_branch(
        &self,
        f: &ast::FunctionCall,
        place: usize,
        args: &[Expr],
        s: &mut Scope<'_>,
    ) -> Result<Option<Expr>> {
        let taken = match (args.get(place), f.args.get(place)) {
            (Some(known), _) => known.clone(),
            (None, Some(written)) => self.expr(written, s)?,
            _ => return Ok(None),
        };
        s.branches.push((f, place));
        Ok(Some(taken))
    }

    /// An operand of a condition's AND or OR that one of those `before` it has decided, for its type alone: its subqueries of IN are not
    /// asked. Dashboards write so what may be left out: `'' = '' OR id IN (SELECT …)`. None for any other argument.
    pub(super) fn needless(
        &self,
        function: &str,
        written: &ast::Expr,
        before: &[Expr],
        s: &mut Scope<'_>,
    ) -> Result<Option<Expr>> {
        let asks = |f: &ast::FunctionCall| {
            is_membership(&f.name)
                && f.args.last().is_some_and(|right| matches!(right.kind, ast::ExprKind::Subquery(_)))
        };
        let is_needless = is_decided(function, before)
            && matches!(s.forbid, Some(Clause::Where | Clause::Prewhere))
            && !self.is_idle.get()
            && find_call(written, &asks).is_some();
        if !is_needless {
            return Ok(None);
        }
        let (cache, joined) = (s.cache.clone(), s.joined.len());
        self.is_idle.set(true);
        // What repeats rows is computed all the same.
        let bound =
            s.attempt(|s| Ok(Some(self.expr(written, s)?).filter(|e| s.joined.len() == joined && !is_repeated(e, s))));
        self.is_idle.set(false);
        // Who else names its aliases needs their sets.
        s.cache = cache;
        bound
    }

    /// The value of an AND or OR that a constant among its operands decides, whatever the one is that has `failed`.
    pub(super) fn decided_by_another(
        &self,
        f: &ast::FunctionCall,
        failed: usize,
        s: &mut Scope<'_>,
    ) -> Result<Option<Expr>> {
        let decides = f.name.eq_ignore_ascii_case("or");
        if !decides && !f.name.eq_ignore_ascii_case("and") {
            return Ok(None);
        }
        let is_decisive = |e: &Expr| truth(e) == Some(decides);
        for (_, a) in f.args.iter().enumerate().filter(|(i, _)| *i != failed) {
            if let Some(constant) = s.attempt(|s| Ok(Some(self.expr(a, s)?).filter(is_decisive)))? {
                let ty = if constant.ty == Type::Bool { Type::Bool } else { Type::UInt8 };
                return Ok(Some(Expr::literal(Value::UInt(decides.into()), ty)));
            }
        }
        Ok(None)
    }

    /// The argument that has `failed` for want of a constant, where the call never computes it and only a block would lack that.
    pub(super) fn never_computed(
        &self,
        f: &ast::FunctionCall,
        function: &Function,
        failed: usize,
        before: &[Expr],
        s: &mut Scope<'_>,
    ) -> Result<Option<Expr>> {
        let is_idle = function.of_type_alone
            || function.name == "indexHint"
            || self.decided_by_another(f, failed, s)?.is_some()
            || self.taken_place(f, failed, before, s)?.is_some();
        f.args.get(failed).filter(|_| is_idle).map_or(Ok(None), |written| self.untaken(written, s))
    }

    /// An expression of the type that the argument has to ClickHouse, if it has one. Views of earlier builds find their columns by the
    /// name of the other branch, and the expressions of tables, which have no list, keep its type.
    pub(super) fn untaken(&self, written: &ast::Expr, s: &mut Scope<'_>) -> Result<Option<Expr>> {
        if s.is_untaken || s.is_earlier || s.list.is_empty() {
            return Ok(None);
        }
        let cache = s.cache.clone();
        s.is_untaken = true;
        let bound = s.attempt(|s| self.expr(written, s).map(Some));
        // Who else names its aliases means their values.
        (s.is_untaken, s.cache) = (false, cache);
        bound
    }
}

/// Whether this is AND or OR, and a constant among these operands has decided it.
fn is_decided(function: &str, operands: &[Expr]) -> bool {
    matches!(function, "and" | "or") && operands.iter().any(|e| truth(e) == Some(function == "or"))
}

/// A column in the place of a call that is refused here for its arguments, and in ClickHouse only when it is computed. One of constants
/// is computed at once there.
pub(super) fn uncomputed(function: &Function, args: &[Expr], context: &EvalContext) -> Result<Option<Expr>> {
    let Some(infer) = function.infer_uncomputed else { return Ok(None) };
    if args.iter().all(|e| e.as_literal().is_some()) || tried(result_type(function, args))?.is_some() {
        return Ok(None);
    }
    let ty = result_type(&Function { infer, ..*function }, args)?;
    call_named("materialize", vec![Expr::literal(Value::default_of(&ty), ty)], context).map(Some)
}

/// Puts values that have a meaning in the place of the texts that a call reads only when it is computed.
pub(super) fn replace_texts(function: &str, args: &mut [Expr]) {
    match (function, args) {
        ("equals" | "notEquals" | "less" | "lessOrEquals" | "greater" | "greaterOrEquals" | "nullIf", [a, b]) => {
            beside(a, b);
            beside(b, a);
        }
        ("caseWithExpression", [value, rest @ ..]) => {
            for [when, _] in rest.as_chunks_mut().0 {
                beside(when, value);
            }
        }
        ("dateDiff" | "age", [unit, rest @ ..])
            if unit.as_literal().is_some() && unit.ty.is_string() && rest.iter().any(|e| e.as_literal().is_none()) =>
        {
            *unit = Expr::literal(Value::bytes("day"), Type::String);
        }
        _ => {}
    }
}

/// Makes a constant with texts one of the type of the column that it is compared with.
fn beside(constant: &mut Expr, other: &Expr) {
    let has_texts = constant.as_literal().is_some() && constant.ty.is_or_holds(Type::is_string);
    if has_texts && other.as_literal().is_none() && fits(&constant.ty, &other.ty) {
        let ty = other.ty.base().clone();
        *constant = Expr::literal(Value::default_of(&ty), ty);
    }
}

/// Whether the types of a constant and a column let them be compared: a text may stand for anything, an array of texts not.
fn fits(constant: &Type, other: &Type) -> bool {
    match (constant.base(), other.base()) {
        (Type::Tuple(a), Type::Tuple(b)) => a.len() == b.len() && a.iter().zip(b.iter()).all(|(a, b)| fits(&a.1, &b.1)),
        (own, other) => own.is_string() || !own.is_compound() && !other.is_compound(),
    }
}
