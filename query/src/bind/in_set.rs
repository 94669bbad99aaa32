//! IN: a list, a tuple, an array, or a subquery on the right becomes a set that is made before the query runs.

mod asked;
mod computed;
mod kinds;
mod listed;
mod nulls;

use super::tuple_or_null::{is_tuple_or_null, null_where_missing};
use super::{Binder, Scope};
use crate::engine::size_limits::Limited;
use crate::expr::metered::value_at;
use crate::expr::{Expr, ExprKind, SharedSet, ValueSet};
use crate::sql::ast;
use asked::Question;
pub(super) use asked::{Asked, Members};
use kinds::{array_depth, counts_by_number, is_numeric, loses_ticks};
use olly_types::error::tried;
use olly_types::ty::{FIRST_DAY, LAST_DAY};
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

impl<'a> Binder<'a> {
    /// `null_in`: the call is one of nullIn's family.
    pub(crate) fn in_call<'q>(
        &self,
        f: &ast::FunctionCall,
        negated: bool,
        null_in: bool,
        s: &mut Scope<'q>,
    ) -> Result<Expr> {
        let [left, right] = f.args.as_slice() else {
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, "IN takes two arguments"));
        };
        let left = self.side_of_in(left, s)?;
        let context = &self.env.context;
        // A tuple that may be NULL is looked for as one that is not.
        let (left, mut whole) = match is_tuple_or_null(&left.ty) {
            true => (super::call_named("assumeNotNull", vec![left.clone()], context)?, Some(left)),
            false => (left, None),
        };
        let (null_is_value, mut of_null) = (self.null_is_value()?, None);
        // Where NULL is a value, queries and computed members are asked for the tuple as it is.
        let mut sought = |left: Expr, as_it_is: bool| whole.take_if(|_| as_it_is).unwrap_or(left);
        // Then the answer is one too, on which a type may depend.
        let is_constant = left.columns().is_empty();
        let question = Question { negated, is_stored: f.form.is_stored() };
        let found = match &right.kind {
            ast::ExprKind::Subquery(q) => self.to_run(is_constant, || {
                let bound = self.subquery(q, s)?;
                self.in_query(sought(left, null_is_value), (q.as_ref(), bound), question, Members::Query, s)
            })?,
            ast::ExprKind::Identifier(parts) if self.is_table(parts, s) => {
                self.to_run(is_constant, || self.in_table(sought(left, null_is_value), parts, question, s))?
            }
            _ => {
                let (written, right) = (right, self.side_of_in(right, s)?);
                match listed::members(&left.ty, &right) {
                    Some((members, types)) => {
                        if !question.is_stored {
                            listed::check_times(&left.ty, &types)?;
                        }
                        of_null = null_is_value.then(|| listed::of_null(&members, negated));
                        self.constant_set(left, members, types, negated)?
                    }
                    None => {
                        let null_is_value = null_in || null_is_value;
                        let is_call = computed::is_call(written, &right, s);
                        self.in_row(sought(left, null_is_value), right, is_call, negated, null_is_value)?
                    }
                }
            }
        };
        let Some(whole) = whole else { return Ok(found) };
        let Some(of_null) = of_null else { return null_where_missing(&[&whole], found, context) };
        let missing = super::call_named("isNull", vec![whole], context)?;
        super::call_named("if", vec![missing, of_null, found], context)
    }

    /// `*` and COLUMNS(…) must stand for one column there.
    fn side_of_in<'q>(&self, e: &ast::Expr, s: &mut Scope<'q>) -> Result<Expr> {
        if !matches!(e.kind, ast::ExprKind::Asterisk(_) | ast::ExprKind::Columns(_)) {
            return Ok(self.expr(e, s)?.unnamed());
        }
        let mut all = Vec::new();
        self.argument(e, s, &mut all)?;
        let only = all.pop().filter(|_| all.is_empty());
        Ok(only.ok_or_else(|| Error::new(Code::NumberOfArgumentsDoesNotMatch, "IN takes two arguments"))?.unnamed())
    }

    /// `x IN t`: a table or a CTE, unless the name means an expression.
    fn is_table<'q>(&self, parts: &[ast::Ident], s: &mut Scope<'q>) -> bool {
        let names: Vec<&str> = parts.iter().map(|p| p.value.as_str()).collect();
        if let [name] = names.as_slice() {
            let is_item = s.items.iter().any(|item| item.alias.as_deref() == Some(*name));
            if s.aliases.contains_key(*name)
                || s.outer.with.contains_key(*name)
                || matches!(self.parameter_of_lambda(name, s), Ok(Some(_)))
                || is_item && !s.is_earlier && !(self.is_of_view(s) && s.outer.ctes.contains_key(*name))
            {
                return false;
            }
            if s.outer.ctes.contains_key(*name) {
                return true;
            }
        }
        if matches!(self.column(&names, s), Ok(Some(_)) | Err(_)) {
            return false;
        }
        match names.as_slice() {
            [table] => {
                let name = ast::TableName { database: None, name: ast::Ident::new(*table) };
                self.env.shared.catalog.table(self.database_of(&self.env.database, table), table).is_some()
                    || super::table::external_table(self.env, &name).is_some()
                    || self.env.session.temporary(table).is_some()
            }
            ["system", table] if *table == "one" || self.env.shared.system.schema(table).is_some() => true,
            [db, table] => self.env.shared.catalog.table(db, table).is_some(),
            _ => false,
        }
    }

    /// Whether the query is that of a view, stored or being made. Behind IN its CTEs come before the aliases of FROM.
    fn is_of_view(&self, s: &Scope<'_>) -> bool {
        s.is_stored || self.defines_view.get()
    }

    /// The left side as one expression per column of the set.
    fn positions(&self, left: Expr, n: usize) -> Result<Vec<Expr>> {
        if n == 1 {
            return Ok(vec![left]);
        }
        let mismatch = |m: usize| {
            let text = format!("Number of columns in section IN doesn't match: {m} at left, {n} at right");
            Error::new(Code::TupleSizeMismatch, text)
        };
        match (&left.kind, left.ty.unnamed()) {
            (ExprKind::Call { function, args }, _) if function.name == "tuple" && args.len() == n => Ok(args.clone()),
            (_, Type::Tuple(elements)) if elements.len() == n => super::elements(&left, n, &self.env.context),
            (_, Type::Tuple(elements)) => Err(mismatch(elements.len())),
            _ => Err(mismatch(1)),
        }
    }

    fn constant_set(&self, left: Expr, mut members: Vec<Value>, mut types: Vec<Type>, negated: bool) -> Result<Expr> {
        let target = set_type(&left.ty);
        let null_is_value = self.null_is_value()?;
        let of_null = listed::of_null(&members, negated);
        if target == Type::Nothing {
            let unknown = Expr::literal(Value::Null, Type::nullable(Type::Nothing));
            return Ok(if null_is_value { of_null } else { unknown });
        }
        // The empty tuple has no positions, and is one value.
        let is_tuple = matches!(&target, Type::Tuple(elements) if !elements.is_empty());
        let mut positions: Vec<Expr>;
        let want: Vec<Type>;
        if let (Type::Tuple(elements), true) = (&target, is_tuple) {
            positions = match elements.len() {
                1 => super::elements(&left, 1, &self.env.context)?,
                n => self.positions(left, n)?,
            };
            // In a tuple of one NULL is always a value.
            if null_is_value || elements.len() == 1 && members.contains(&Value::Tuple([Value::Null].into())) {
                nulls::Tuples { left: positions, members, types } = self.tuples_apart(positions, members, types)?;
            }
            want = positions.iter().map(|p| set_type(&p.ty)).collect();
        } else {
            positions = vec![left];
            want = vec![target];
        }
        if is_tuple && want.contains(&Type::Nothing) {
            // A tuple that holds the literal NULL is in no set.
            return Ok(Expr::literal(Value::UInt(u64::from(negated)), Type::UInt8));
        }
        let mut set = ValueSet::new(want.clone())?.charge(&self.env.memory)?;
        for (member, ty) in members.iter().zip(&types).filter(|(member, _)| !member.is_null()) {
            let parts: Vec<(Value, Type)> = match (member, ty) {
                (Value::Tuple(parts), Type::Tuple(elements)) if is_tuple => {
                    parts.iter().cloned().zip(elements.iter().map(|(_, t)| t.clone())).collect()
                }
                _ => vec![(member.clone(), ty.clone())],
            };
            if parts.len() != want.len() {
                let text = format!(
                    "Number of columns in section IN doesn't match: {} at left, {} at right",
                    want.len(),
                    parts.len()
                );
                return Err(Error::new(Code::IncorrectElementOfSet, text));
            }
            let mut row = Vec::with_capacity(parts.len());
            let mut fits = true;
            for ((v, t), want) in parts.into_iter().zip(&want) {
                match self.member(v, &t, want)? {
                    Some(v) => row.push(v),
                    None => fits = false,
                }
            }
            if fits {
                set.add_values(&row)?;
            }
        }
        // They are one block, which comes whole.
        self.has_room(&set)?;
        let found = self.in_expr(positions, self.shared(set), negated)?;
        if null_is_value {
            return self.null_found(found, of_null);
        }
        // A tuple of one is no NULL where its element is.
        let none = Expr::literal(Value::UInt(u64::from(negated)), Type::UInt8);
        if is_tuple { self.null_found(found, none) } else { Ok(found) }
    }

    /// Whether a set may get more members.
    ///
    /// # Errors
    /// 191 beyond `max_rows_in_set` or `max_bytes_in_set`, unless `set_overflow_mode` is 'break'.
    fn has_room(&self, set: &ValueSet) -> Result<bool> {
        Limited::Set.by(&self.settings())?.map_or(Ok(true), |limit| limit.admits(set.len() as u64, set.bytes() as u64))
    }

    /// A member in the left side's type; None where that type does not hold it.
    pub(crate) fn member(&self, value: Value, from: &Type, to: &Type) -> Result<Option<Value>> {
        if value.is_null() {
            return Ok(Some(Value::Null));
        }
        let from = from.base().clone();
        if from == *to {
            return Ok(Some(value));
        }
        match (&value, &from, to) {
            (Value::Array(items), Type::Array(own), Type::Array(wanted)) => {
                let parts = self.parts(items.iter().map(|item| (item, &**own, &**wanted)))?;
                return Ok(parts.map(|parts| Value::Array(parts.into())));
            }
            (Value::Tuple(items), Type::Tuple(own), Type::Tuple(wanted)) if own.len() == wanted.len() => {
                let types = own.iter().zip(wanted.iter());
                let parts = self.parts(items.iter().zip(types).map(|(item, ((_, a), (_, b)))| (item, a, b)))?;
                return Ok(parts.map(|parts| Value::Tuple(parts.into())));
            }
            (Value::Map(entries), Type::Map(own_key, own), Type::Map(key, wanted)) => {
                let keys = self.parts(entries.iter().map(|(k, _)| (k, &**own_key, &**key)))?;
                let values = self.parts(entries.iter().map(|(_, v)| (v, &**own, &**wanted)))?;
                return Ok(keys.zip(values).map(|(keys, values)| Value::Map(keys.into_iter().zip(values).collect())));
            }
            _ => {}
        }
        if let Some(n) = value.as_i128().filter(|_| counts_by_number(&from, to)) {
            return self.member(Value::Int(n as i64), &Type::Int64, to);
        }
        if from == Type::Float32 && to.decimal_digits().is_some() {
            // ClickHouse has each constant float in 64 bits, where the Float32 0.1 is not the decimal 0.1.
            return self.member(value, &Type::Float64, to);
        }
        let fraction = matches!(value, Value::Float(f) if f.fract() != 0.0) && from == Type::Float64;
        if *to == Type::String && !(from.is_string() || from.is_integer() || from.is_enum() || fraction) {
            // ClickHouse seeks the text of its own dump of the value: a date's number, a decimal in quotes, `1.` for 1.0.
            return Err(Error::unsupported(format!(
                "a String IN constants of type {from} (convert them with toString)"
            )));
        }
        let mismatch = |got: &str| {
            let text = format!("Type mismatch in IN or VALUES section. Expected: {to}. Got: {got}");
            Err(Error::new(Code::TypeMismatch, text))
        };
        if let (Some(n), true) = (value.as_i128(), from.is_integer()) {
            // A cast would take the nearest that the type has.
            match to {
                _ if to.is_integer() => {
                    let (low, high) = integer_range(to);
                    return Ok((low <= n && n <= high).then_some(value));
                }
                Type::Date => return Ok(u16::try_from(n).ok().map(|n| Value::UInt(n.into()))),
                Type::Date32 => {
                    return Ok(i64::try_from(n).ok().filter(|n| (FIRST_DAY..=LAST_DAY).contains(n)).map(Value::Int));
                }
                Type::DateTime(_) if from.is_signed_integer() => return mismatch("Int64"),
                Type::DateTime(_) | Type::Ipv4 if n > 0xFFFF_FFFF => return Ok(None),
                _ => {}
            }
        }
        if matches!((&value, to), (Value::Float(_), Type::Date | Type::Date32 | Type::DateTime(_))) {
            return mismatch("Float64");
        }
        if let Value::Float(f) = value
            && to.is_integer()
        {
            let (low, high) = integer_range(to);
            let n = f as i128;
            return Ok((f.fract() == 0.0 && low <= n && n <= high).then_some(if n < 0 {
                Value::Int(n as i64)
            } else {
                Value::UInt(n as u64)
            }));
        }
        if to.is_wide_integer() && matches!(value, Value::Float(f) if !f.is_finite()) {
            return Ok(None);
        }
        if let (Type::FixedString(_), Type::String) = (&from, to) {
            // With its zero bytes, unlike a CAST.
            return Ok(Some(value));
        }
        let differ = matches!((&from, to), (Type::DateTime64(..), Type::Date | Type::Date32 | Type::DateTime(_)));
        if differ || matches!((&from, to), (Type::Ipv4, Type::Ipv6)) {
            return mismatch(&from.to_string());
        }
        if let (Value::Bytes(text), true) = (&value, from == Type::String) {
            if to.is_temporal() {
                return super::compare::exact_time(text, to, &self.env.context).map(Some);
            }
            if to.is_enum() && !super::compare::has_member(to, text) {
                return super::compare::no_member(text, to, &self.env.context);
            }
            if crate::func::num::int_shape(to).is_some() && *to != Type::Bool {
                return super::compare::integer(text, to);
            }
        }
        if let (Some(n), true) = (value.as_i128(), (from.is_integer() || from.is_enum()) && to.is_enum()) {
            // A member of another Enum counts by its number, not by its name.
            let known = match to {
                Type::Enum8(m) => m.iter().any(|(_, v)| i128::from(*v) == n),
                Type::Enum16(m) => m.iter().any(|(_, v)| i128::from(*v) == n),
                _ => false,
            };
            if !known {
                return super::compare::no_member(n.to_string().as_bytes(), to, &self.env.context);
            }
            return Ok(Some(Value::Int(n as i64)));
        }
        if value.as_i128().is_some_and(|ticks| loses_ticks(ticks, &from, to)) {
            return Ok(None);
        }
        let literal = Expr::literal(value.clone(), from.clone());
        let context = &self.env.context;
        let cast = super::compare::converted(literal.clone(), to, context).map_err(|e| {
            Error::new(Code::TypeMismatch, format!("Cannot convert {from} to {to} in IN section: {}", e.message))
        })?;
        // Cut, wrapped or rounded it would be another number.
        let whole = |ty: &Type| ty.is_integer() || ty.is_wide_integer();
        let same = match value {
            Value::Float(f) if f.is_nan() && to.is_float() => true,
            _ if whole(&from) && whole(to) => {
                super::call_named("equals", vec![literal, cast.clone()], context)?.as_literal() == Some(&Value::UInt(1))
            }
            _ if is_numeric(&from) && is_numeric(to) => {
                tried(super::cast(cast.clone(), &from, context))?.is_some_and(|back| back.as_literal() == Some(&value))
            }
            _ => true,
        };
        Ok(cast.as_literal().filter(|_| same).cloned())
    }

    /// What a member holds, each in the type that the left side has there; None where one of them has no such value, NULL too.
    fn parts<'v>(&self, items: impl Iterator<Item = (&'v Value, &'v Type, &'v Type)>) -> Result<Option<Vec<Value>>> {
        let mut parts = Vec::new();
        for (item, own, wanted) in items {
            match self.member(item.clone(), own, wanted.base())? {
                Some(Value::Null) if !wanted.is_nullable() => return Ok(None),
                Some(part) => parts.push(part),
                None => return Ok(None),
            }
        }
        Ok(Some(parts))
    }

    /// The set, or an equal one of this statement.
    fn shared(&self, set: ValueSet) -> SharedSet {
        let mut sets = self.sets.borrow_mut();
        if let Some(equal) = sets.iter().find(|s| s.equal(&set)) {
            return Arc::clone(equal);
        }
        let set = Arc::new(set);
        sets.push(Arc::clone(&set));
        set
    }

    fn in_expr(&self, args: Vec<Expr>, set: SharedSet, negated: bool) -> Result<Expr> {
        let dictionary = args.len() == 1 && args.iter().all(|a| matches!(a.ty, Type::LowCardinality(_)));
        // The lookup compares carriers, so the left side must have exactly the set's types (but for NULL and dictionaries).
        let mut out = Vec::with_capacity(args.len());
        for (arg, want) in args.into_iter().zip(&set.types) {
            let plain = set_type(&arg.ty);
            let arg = if plain == *want {
                arg
            } else {
                let ty = want.nullable_like(&arg.ty);
                super::coerce(arg, &ty, &self.env.context)?
            };
            out.push(arg);
        }
        let nothing = out.iter().any(|a| matches!(&a.ty, Type::Nullable(t) if **t == Type::Nothing));
        let nullable = out.len() == 1 && out.iter().any(|a| a.ty.is_nullable());
        if nothing && out.len() == 1 {
            return Ok(Expr::literal(Value::Null, Type::nullable(Type::Nothing)));
        }
        let ty = if nullable { Type::nullable(Type::UInt8) } else { Type::UInt8 };
        let constant = out.iter().all(|a| a.as_literal().is_some());
        let expr = Expr { kind: ExprKind::InSet { args: out, set, negated }, ty };
        if constant {
            let array = match crate::expr::eval(&expr, &[], 1, &self.env.context)? {
                crate::func::Column::Array(a) | crate::func::Column::Const(a) => a,
                crate::func::Column::Lambda(_) => return Ok(expr),
            };
            let ty = if dictionary { Type::low_cardinality(expr.ty.clone()) } else { expr.ty.clone() };
            return Ok(Expr::literal(value_at(&array, 0, &expr.ty)?, ty));
        }
        if dictionary {
            let ty = Type::low_cardinality(expr.ty.clone());
            return super::coerce(expr, &ty, &self.env.context);
        }
        Ok(expr)
    }
}

/// The type in which members are compared: without NULL and dictionary.
fn set_type(ty: &Type) -> Type {
    ty.base().clone()
}

/// Least and largest number of an integer type.
pub(crate) fn integer_range(ty: &Type) -> (i128, i128) {
    match ty {
        Type::UInt8 => (0, 0xFF),
        Type::Bool => (0, 1),
        Type::UInt16 => (0, 0xFFFF),
        Type::UInt32 => (0, 0xFFFF_FFFF),
        Type::UInt64 => (0, i128::from(u64::MAX)),
        Type::Int8 => (-0x80, 0x7F),
        Type::Int16 => (-0x8000, 0x7FFF),
        Type::Int32 => (-0x8000_0000, 0x7FFF_FFFF),
        _ => (i128::from(i64::MIN), i128::from(i64::MAX)),
    }
}

/// A membership without the LowCardinality around it: filters and logic take it plain, and scans prune by it.
pub(crate) fn plain_membership(e: Expr) -> Expr {
    match e.kind {
        ExprKind::Call { function, mut args }
            if function.name == "__coerce"
                && matches!(args.as_slice(), [Expr { kind: ExprKind::InSet { .. }, .. }]) =>
        {
            args.swap_remove(0)
        }
        kind => Expr { kind, ty: e.ty },
    }
}
