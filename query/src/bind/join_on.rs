//! The conditions of JOIN … ON: which of them are keys, and by which ClickHouse joins at all.

use super::case::truth;
use super::join_range::inequality;
use super::select::join_arrays;
use super::{Binder, Clause, Scope};
use crate::expr::Expr;
use crate::plan::cut::{Count, Cut};
use crate::plan::{Inequality, Join, Pick, Plan};
use crate::sql::ast;
use crate::sql::walk::for_each_child;
use olly_types::{Code, Error, Result, Type, Value};

/// Of UInt64 and a signed integer, which have no common type, the one that shows the values which both have.
pub(super) fn narrower(a: &Type, b: &Type) -> Option<Type> {
    let ty = match (a.base(), b.base()) {
        (Type::UInt64, Type::Int64) | (Type::Int64, Type::UInt64) => Type::UInt64,
        (Type::UInt64, signed) | (signed, Type::UInt64) if signed.is_signed_integer() => signed.clone(),
        _ => return None,
    };
    Some(if a.is_nullable() || b.is_nullable() { Type::nullable(ty) } else { ty })
}

/// Conditions that must all hold: the equalities between the tables (left, right), and the others.
#[derive(Default)]
pub(super) struct Keyed {
    pub on: Vec<(Expr, Expr)>,
    /// See [`Alternative::compared`](crate::plan::Alternative::compared).
    pub compared: Vec<Inequality<Expr>>,
    pub rest: Vec<Expr>,
    /// See [`Alternative::is_inner_only`](crate::plan::Alternative::is_inner_only).
    pub is_inner_only: bool,
}

impl Binder<'_> {
    /// The conditions that must all hold where this one does. `a <=> b` is two equalities, by which rows are found, however it is written
    /// and in an alternative too.
    pub(super) fn conditions<'q>(&self, e: &ast::Expr, right: &Plan, s: &mut Scope<'q>) -> Result<Vec<Expr>> {
        let call = |name: &str| match &e.kind {
            ast::ExprKind::Function(f) if e.alias.is_none() && f.name.eq_ignore_ascii_case(name) => Some(&f.args[..]),
            _ => None,
        };
        if let Some([a, b]) = call("isNotDistinctFrom") {
            return self.same_value(self.expr(a, s)?, self.expr(b, s)?);
        }
        if let Some(all @ [_, _, ..]) = call("and") {
            return Ok(all.iter().map(|e| self.conditions(e, right, s)).collect::<Result<Vec<_>>>()?.concat());
        }
        let bound = match call("or") {
            Some(any @ [_, _, ..]) => {
                let any = any.iter().map(|e| self.conditions(e, right, s).and_then(|all| self.logical("and", all, s)));
                self.logical("or", any.collect::<Result<_>>()?, s)?
            }
            _ => self.expr(e, s).or_else(|error| {
                if let (Code::IllegalTypeOfArgument, Some([a, b])) = (error.code, call("equals")) {
                    self.check_text_as_key(self.expr(a, s)?, self.expr(b, s)?, right)?;
                }
                Err(error)
            })?,
        };
        let mut any: Vec<Expr> = bound.operands("or").into_iter().cloned().collect();
        while let Some((equality, nulls, [a, b])) = null_safe(&any) {
            let same = self.same_value(a, b)?;
            if any.len() == 2 {
                return Ok(same);
            }
            any[equality] = self.logical("and", same, s)?;
            any.remove(nulls);
        }
        Ok(vec![self.logical("or", any, s)?])
    }

    /// ClickHouse asks for the common type of keys (386) before rows come, and only these tell it that a text equals no number with
    /// a fraction (43).
    fn check_text_as_key(&self, a: Expr, b: Expr, right: &Plan) -> Result<()> {
        let has_fraction = |e: &Expr| e.ty.base().scale().is_some() || e.ty.base().decimal_digits().is_some();
        let is_pair = |text: &Expr, other: &Expr| text.ty.base().is_string() && has_fraction(other);
        let right = ids(right);
        if (is_pair(&a, &b) || is_pair(&b, &a)) && within(&a, &right) != within(&b, &right) {
            self.join_key(a, b)?;
        }
        Ok(())
    }

    /// What a name of USING means on the left where a setting lets the aliases of the list come first. It sees the tables before
    /// the last one, and no other alias.
    pub(super) fn listed_key(&self, column: &ast::Expr, s: &mut Scope<'_>) -> Result<Option<Expr>> {
        let ast::ExprKind::Identifier(parts) = &column.kind else { return Ok(None) };
        let [name] = parts.as_slice() else { return Ok(None) };
        if !self.settings().bool_or("analyzer_compatibility_join_using_top_level_identifier", false)? {
            return Ok(None);
        }
        let list = s.list;
        let Some(e) = list.iter().find_map(|e| with_alias(e, &name.value)) else { return Ok(None) };
        // ClickHouse finds no partners by a literal, but for the row of `system.one`, and passes over an alias with a lambda.
        let is_one = matches!(s.sources.as_slice(), [left, _] if left.name.as_ref().is_some_and(|(d, t)| (&**d, &**t) == ("system", "one")));
        if !s.is_stored && (matches!(e.kind, ast::ExprKind::Literal(_)) && !is_one || has_lambda(e)) {
            return Err(Error::unsupported("USING of an alias of a literal or with a lambda"));
        }
        let (right, aliases) = (s.sources.pop(), std::mem::take(&mut s.aliases));
        let forbid = s.forbid.replace(Clause::JoinOn);
        let key = self.expr(e, s);
        s.sources.extend(right);
        (s.aliases, s.forbid) = (aliases, forbid);
        if !s.pending.is_empty() {
            return Err(Error::unsupported("USING of an alias of arrayJoin"));
        }
        key.map(Some)
    }

    /// AND or OR of one or more.
    fn logical(&self, name: &str, mut args: Vec<Expr>, s: &Scope<'_>) -> Result<Expr> {
        if args.len() == 1 {
            return Ok(args.remove(0));
        }
        match super::case::foregone(name, &args, s, &self.env.context)? {
            Some(known) => Ok(known),
            None => self.simple_call(name, args),
        }
    }

    pub(super) fn keyed(&self, conditions: Vec<Expr>, left: &[usize], right: &[usize]) -> Result<Keyed> {
        let mut keyed = Keyed::default();
        for e in conditions {
            match equality(&e, left, right) {
                Some((a, b)) => keyed.on.push(self.join_key(a.clone(), b.clone())?),
                None => keyed.rest.push(e),
            }
        }
        Ok(keyed)
    }

    /// Takes the first OR out of the conditions of which each alternative has keys, and gives these; none where there is no such.
    pub(super) fn alternatives(
        &self,
        conditions: &mut Vec<Expr>,
        left: &[usize],
        right: &[usize],
    ) -> Result<Vec<Keyed>> {
        let of = |e: &Expr| {
            let possible =
                e.operands("or").into_iter().filter(|own| own.as_literal().is_none() || truth(own) == Some(true));
            let any: Vec<Vec<Expr>> = possible.map(|own| own.operands("and").into_iter().cloned().collect()).collect();
            let has_keys = |all: &Vec<Expr>| all.iter().any(|e| equality(e, left, right).is_some());
            (!any.is_empty() && any.iter().all(has_keys)).then_some(any)
        };
        let Some((at, any)) = conditions.iter().enumerate().find_map(|(at, e)| Some((at, of(e)?))) else {
            return Ok(Vec::new());
        };
        conditions.remove(at);
        any.into_iter().map(|all| self.keyed(all, left, right)).collect()
    }
}

/// The part of an expression that has this alias, outside of lambdas.
fn with_alias<'e>(e: &'e ast::Expr, name: &str) -> Option<&'e ast::Expr> {
    let mut found = e.alias.as_ref().is_some_and(|alias| alias.value == name).then_some(e);
    if !matches!(e.kind, ast::ExprKind::Lambda(_)) {
        for_each_child(e, &mut |child| found = found.or_else(|| with_alias(child, name)));
    }
    found
}

fn has_lambda(e: &ast::Expr) -> bool {
    let mut found = matches!(e.kind, ast::ExprKind::Lambda(_));
    for_each_child(e, &mut |child| found = found || has_lambda(child));
    found
}

/// Among alternatives the places of `a = b` and of `a IS NULL AND b IS NULL`, and the two.
fn null_safe(any: &[Expr]) -> Option<(usize, usize, [Expr; 2])> {
    any.iter().enumerate().find_map(|(nulls, e)| {
        let [x, y] = e.call("and")? else { return None };
        let tested = |e: &Expr| Some(e.call("isNull")?.first()?.key());
        let tested = [tested(x)?, tested(y)?];
        any.iter().enumerate().find_map(|(equality, e)| {
            let [a, b] = e.call("equals")? else { return None };
            let is_theirs = tested == [a.key(), b.key()] || tested == [b.key(), a.key()];
            is_theirs.then(|| (equality, nulls, [a.clone(), b.clone()]))
        })
    })
}

/// An equality between the tables: the left one's value and the right one's.
pub(super) fn equality<'e>(e: &'e Expr, left: &[usize], right: &[usize]) -> Option<(&'e Expr, &'e Expr)> {
    match e.call("equals")? {
        [a, b] if within(a, left) && within(b, right) => Some((a, b)),
        [a, b] if within(b, left) && within(a, right) => Some((b, a)),
        _ => None,
    }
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

/// Keys that are equal, or not, for all rows.
pub(super) fn constants(met: bool) -> (Expr, Expr) {
    let key = |n: u64| Expr::literal(Value::UInt(n), Type::UInt8);
    (key(0), key(u64::from(!met)))
}

/// Leaves one constant of conditions that constants decide: `a < b AND 0`, `1 = 1 AND true`.
pub(super) fn settle(conditions: &mut Vec<Expr>) {
    if let Some(never) = conditions.iter().position(|e| truth(e) == Some(false)) {
        conditions.swap(0, never);
        conditions.truncate(1);
    } else if conditions.iter().all(|e| truth(e).is_some()) {
        conditions.truncate(1);
    }
}

/// Whether conditions without keys are ones by which ClickHouse joins where rows may be without a partner: but for ANY two
/// inequalities or more between the tables; and but for ANY and FULL those of the right table alone, and constants.
pub(super) fn joins(conditions: &[Expr], kind: Join, left: &[usize], right: &[usize]) -> bool {
    let any = matches!(kind, Join::Match { pick: Pick::Once, .. } | Join::Match { outer: true, .. });
    let ranges = conditions.iter().filter(|e| inequality(e, left, right).is_some()).count();
    !any && (ranges > 1
        || kind != Join::Full && conditions.iter().all(|e| within(e, right) || e.as_literal().is_some()))
}

/// The right table of a join with only the last row of each of its keys.
pub(super) fn last_of_keys(right: Plan, on: &[(Expr, Expr)]) -> Plan {
    let cut = Cut { skip: Count::First(0), fetch: Some(Count::Last(1)) };
    Plan::LimitBy { input: right.into(), keys: on.iter().map(|(_, key)| key.clone()).collect(), cut }
}
