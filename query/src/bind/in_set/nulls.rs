//! IN with the setting `transform_null_in`: NULL is a value like others, and equals NULL.
//!
//! Sets hold no NULL, so a position that may be one becomes two: whether it is NULL, and its value or else the default.

use super::{Binder, set_type};
use crate::bind::{call_named, cast};
use crate::expr::Expr;
use crate::plan::{Bound, Col, Output, Plan};
use olly_types::{Result, Type, Value};

impl Binder<'_> {
    /// Whether NULL is a value to IN.
    pub(super) fn null_is_value(&self) -> Result<bool> {
        self.settings().bool_or("transform_null_in", false)
    }

    /// Whether a value is NULL, and the value with `stand_in`, or else the default, in its place.
    fn apart(&self, e: Expr, stand_in: Option<Expr>) -> Result<[Expr; 2]> {
        let context = &self.env.context;
        let ty = set_type(&e.ty);
        let null = call_named("isNull", vec![e.clone()], context)?;
        if ty == Type::Nothing {
            return Ok([null, Expr::literal(Value::UInt(0), Type::UInt8)]);
        }
        let default = stand_in.unwrap_or_else(|| Expr::literal(Value::default_of(&ty), ty));
        Ok([null, if e.ty.is_nullable() { call_named("ifNull", vec![e, default], context)? } else { e }])
    }

    /// What stands for NULL on both sides where their types differ. The left one is converted to the right one, which a default may
    /// not be: `''` is no number.
    fn stand_ins(&self, left: &Type, right: &Type) -> Option<(Expr, Expr)> {
        let context = &self.env.context;
        let default = |ty: &Type| Expr::literal(Value::default_of(ty), ty.clone());
        let with_member = |mine: Expr| {
            let name = Expr::literal(Value::bytes(right.to_string()), Type::String);
            let member = call_named("accurateCastOrNull", vec![mine.clone(), name], context).ok()?;
            let value = member.as_literal().filter(|value| !value.is_null())?.clone();
            Some((mine, Expr::literal(value, right.clone())))
        };
        with_member(default(left)).or_else(|| with_member(cast(default(right), left, context).ok()?))
    }

    /// Both sides of `left IN (query)` without NULL, where the left side may be one.
    pub(super) fn nulls_apart(&self, left: Vec<Expr>, bound: Bound) -> Result<(Vec<Expr>, Bound)> {
        if !left.iter().any(|e| e.ty.is_nullable()) {
            return Ok((left, bound));
        }
        let (mut positions, mut exprs, mut columns) = (Vec::new(), Vec::new(), Vec::new());
        for (e, own) in left.into_iter().zip(&bound.columns) {
            let nothing = |ty: &Type| set_type(ty) == Type::Nothing;
            // The values of a column that is always NULL say nothing.
            let alone = nothing(&e.ty) || nothing(&own.ty);
            let (l, r) = (set_type(&e.ty), set_type(&own.ty));
            let (of_left, of_right) = if alone || l == r { None } else { self.stand_ins(&l, &r) }.unzip();
            let member = own.expr();
            let sides = self.apart(e, of_left)?.into_iter().zip(self.apart(member, of_right)?);
            for (mine, theirs) in sides.take(if alone { 1 } else { 2 }) {
                let col = Col { id: self.fresh(), ty: theirs.ty.clone() };
                columns.push(Output { id: col.id, name: own.name.clone(), ty: col.ty.clone() });
                exprs.push((col, theirs));
                positions.push(mine);
            }
        }
        let plan = Plan::Project { input: bound.plan.into(), exprs };
        Ok((positions, Bound { plan, columns, totals: None }))
    }

    /// What IN has found of one position, with `answer` where that is NULL.
    pub(super) fn null_found(&self, found: Expr, answer: Expr) -> Result<Expr> {
        match found.ty.is_nullable() {
            true => call_named("ifNull", vec![found, answer], &self.env.context),
            false => Ok(found),
        }
    }

    /// Tuples on both sides without NULL: the left side's positions, and the members.
    pub(super) fn tuples_apart(&self, left: Vec<Expr>, members: Vec<Value>, types: Vec<Type>) -> Result<Tuples> {
        let mut out = Tuples { left: Vec::new(), members: Vec::new(), types: Vec::new() };
        let plain: Vec<Type> = left.iter().map(|e| set_type(&e.ty)).collect();
        for e in left {
            out.left.extend(self.apart(e, None)?);
        }
        for (member, ty) in members.into_iter().zip(types) {
            let (Value::Tuple(parts), Type::Tuple(elements)) = (&member, &ty) else {
                out.members.push(member);
                out.types.push(ty);
                continue;
            };
            let (mut values, mut own) = (Vec::new(), Vec::new());
            for (i, (value, (_, ty))) in parts.iter().zip(elements.iter()).enumerate() {
                let null = value.is_null() || set_type(ty) == Type::Nothing;
                values.push(Value::UInt(u64::from(null)));
                own.push((None, Type::UInt8));
                let wanted = match plain.get(i) {
                    Some(Type::Nothing) | None => Type::UInt8,
                    Some(ty) => ty.clone(),
                };
                let (value, ty) = match null || plain.get(i) == Some(&Type::Nothing) {
                    true => (Value::default_of(&wanted), wanted),
                    false => (value.clone(), set_type(ty)),
                };
                values.push(value);
                own.push((None, ty));
            }
            out.members.push(Value::Tuple(values.into()));
            out.types.push(Type::Tuple(own.into()));
        }
        Ok(out)
    }
}

/// Both sides of an IN of tuples.
pub(super) struct Tuples {
    pub left: Vec<Expr>,
    pub members: Vec<Value>,
    pub types: Vec<Type>,
}
