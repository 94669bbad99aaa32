//! The conditions of JOIN … ON: which of them are keys, and by which ClickHouse joins at all.

use super::select::join_arrays;
use super::{Binder, Scope};
use crate::expr::Expr;
use crate::plan::{Comparison, Join, Pick, Plan};
use crate::sql::ast;
use olly_types::{Error, Result, Value};

impl Binder<'_> {
    /// What one of the conditions asks for. `a <=> b` is two equalities, by which rows are found, however it is written.
    pub(super) fn condition<'q>(&self, e: &ast::Expr, s: &mut Scope<'q>) -> Result<Vec<Expr>> {
        if let ast::ExprKind::Function(f) = &e.kind
            && f.name.eq_ignore_ascii_case("isNotDistinctFrom")
            && e.alias.is_none()
            && let [a, b] = f.args.as_slice()
        {
            return self.same_value(self.expr(a, s)?, self.expr(b, s)?);
        }
        let bound = self.expr(e, s)?;
        match bound
            .call("or")
            .and_then(|both| null_safe(both.first()?, both.get(1..)?).or(null_safe(both.last()?, both.split_last()?.1)))
        {
            Some((a, b)) => self.same_value(a.clone(), b.clone()),
            None => Ok(vec![bound]),
        }
    }
}

/// The sides of `a = b`, where the only other alternative is `a IS NULL AND b IS NULL`.
fn null_safe<'e>(equality: &'e Expr, others: &[Expr]) -> Option<(&'e Expr, &'e Expr)> {
    let ([a, b], [other]) = (equality.call("equals")?, others) else { return None };
    let [x, y] = other.call("and")? else { return None };
    let tested = |e: &Expr| Some(e.call("isNull")?.first()?.key());
    let tested = [tested(x)?, tested(y)?];
    (tested == [a.key(), b.key()] || tested == [b.key(), a.key()]).then_some((a, b))
}

/// Both tables with the rows that calls of arrayJoin in the conditions make of theirs. The same call elsewhere is another.
pub(super) fn with_arrays(mut sides: [Plan; 2], s: &mut Scope<'_>) -> Result<[Plan; 2]> {
    for call in std::mem::take(&mut s.pending) {
        s.joined.retain(|(id, ..)| *id != call.0);
        let side = sides.iter_mut().find(|side| within(&call.2, &ids(side)));
        let side = side.ok_or_else(|| Error::unsupported("arrayJoin in JOIN ON of what is not of one table"))?;
        *side = join_arrays(std::mem::replace(side, Plan::One), vec![call]);
    }
    Ok(sides)
}

pub(super) fn ids(plan: &Plan) -> Vec<usize> {
    plan.columns().iter().map(|c| c.id).collect()
}

/// Whether it reads columns, and only these.
pub(super) fn within(e: &Expr, ids: &[usize]) -> bool {
    let columns = e.columns();
    !columns.is_empty() && columns.iter().all(|c| ids.contains(c))
}

pub(super) fn is_true(literal: &Expr) -> bool {
    literal.as_literal().and_then(Value::as_i128).is_some_and(|n| n != 0)
}

/// An inequality between the tables: how the left one's value compares with the right one's.
pub(super) fn inequality(e: &Expr, left: &[usize], right: &[usize]) -> Option<(Comparison, Expr, Expr)> {
    use Comparison::{Greater, GreaterOrEquals, Less, LessOrEquals};
    let all = [
        ("less", Less, Greater),
        ("lessOrEquals", LessOrEquals, GreaterOrEquals),
        ("greater", Greater, Less),
        ("greaterOrEquals", GreaterOrEquals, LessOrEquals),
    ];
    all.into_iter().find_map(|(name, order, turned)| match e.call(name)? {
        [a, b] if within(a, left) && within(b, right) => Some((order, a.clone(), b.clone())),
        [a, b] if within(b, left) && within(a, right) => Some((turned, b.clone(), a.clone())),
        _ => None,
    })
}

/// Whether conditions without an equality that all rows must meet are ones by which ClickHouse joins where rows may be without a
/// partner: alternatives of equalities; but for ANY two inequalities or more between the tables; and but for ANY and FULL those of
/// the right table alone.
pub(super) fn joins(conditions: &[Expr], kind: Join, left: &[usize], right: &[usize]) -> bool {
    let key = |e: &Expr| match e.call("equals") {
        Some([a, b]) => within(a, left) && within(b, right) || within(b, left) && within(a, right),
        _ => false,
    };
    let alternatives = |e: &Expr| match e.call("or") {
        Some(args) => args.iter().all(|a| match a.call("and") {
            Some(all) => all.iter().any(key),
            None => key(a) || a.as_literal().is_some() && !is_true(a),
        }),
        None => false,
    };
    let any = matches!(kind, Join::Match { pick: Pick::Once, .. } | Join::Match { outer: true, .. });
    let ranges = conditions.iter().filter(|e| inequality(e, left, right).is_some()).count();
    conditions.iter().any(alternatives)
        || !any && ranges > 1
        || !any && kind != Join::Full && conditions.iter().all(|e| within(e, right))
}
