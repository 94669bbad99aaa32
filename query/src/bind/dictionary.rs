//! The calls that look into dictionaries: `dictGet` and its like.

use super::dictionary_rows::key_type;
use super::{Binder, Scope, Source, Target, call_named, cast, coerce, elements};
use crate::ddl::dictionary::{definition, layout_of, lifetime};
use crate::engine::dictionaries::Lifetime;
use crate::expr::{Expr, ExprKind, KeyedRows, eval, metered};
use crate::func::wide::is_number;
use crate::func::{Column, EvalContext};
use crate::plan::Plan;
use crate::sql::ast;
use olly_types::schema::{Engine, TableSchema};
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// A dictionary to look into.
pub(super) struct Dictionary {
    pub schema: Arc<TableSchema>,
    pub made_by: ast::CreateDictionary,
}

/// What a call gives for a key that is not there.
#[derive(Clone, Copy, PartialEq)]
enum Otherwise {
    Default,
    Argument,
    Null,
}

/// Types that functions are named after: `dictGetUInt8`.
const NAMED: &[&str] = &[
    "Date", "DateTime", "Float32", "Float64", "IPv4", "IPv6", "Int16", "Int32", "Int64", "Int8", "String", "UInt16",
    "UInt32", "UInt64", "UInt8", "UUID",
];

/// What a function of this name gives for missing keys, and the type that it wants.
fn getter(name: &str) -> Option<(Otherwise, Option<&str>)> {
    let rest = name.strip_prefix("dictGet")?;
    let (rest, otherwise) = match rest.strip_suffix("OrDefault") {
        Some(rest) => (rest, Otherwise::Argument),
        None if rest == "OrNull" => ("", Otherwise::Null),
        None => (rest, Otherwise::Default),
    };
    (rest.is_empty() || NAMED.contains(&rest)).then_some((otherwise, Some(rest).filter(|r| !r.is_empty())))
}

/// Whether its keys are networks, and what is looked for are addresses.
pub(super) fn is_of_networks(made_by: &ast::CreateDictionary) -> bool {
    made_by.layout.as_ref().is_some_and(|l| l.name == "IP_TRIE")
}

/// Whether it keeps no rows of its own: as a table it is its source, with all rows of a key.
pub(super) fn is_direct(made_by: &ast::CreateDictionary) -> bool {
    layout_of(made_by).ends_with("DIRECT")
}

/// A Nullable part of a complex key, in which NULL is a value, as two that are not: whether it is NULL, and what it is otherwise.
pub(super) fn null_apart(part: Expr, ty: &Type, context: &EvalContext) -> Result<(Expr, Expr)> {
    let part = cast(part, &Type::nullable(ty.clone()), context)?;
    let is_null = call_named("isNull", vec![part.clone()], context)?;
    let value = call_named("ifNull", vec![part, Expr::literal(Value::default_of(ty), ty.clone())], context)?;
    Ok((is_null, cast(value, ty, context)?))
}

/// A part of a key in its type; NULL stays. Stored texts may rely on floats being rounded, and on wide integers being cut.
fn as_key(f: &ast::FunctionCall, part: Expr, ty: &Type, context: &EvalContext) -> Result<Expr> {
    let ty = ty.nullable_like(&part.ty);
    let (from, to) = (part.ty.base(), ty.base());
    let must_fit = from.is_number() && to.is_integer() || is_number(from) && is_number(to) && !f.form.is_stored();
    if must_fit && from != to {
        // Cut to the key's bits it would be another key.
        let name = Expr::literal(Value::bytes(ty.to_string()), Type::String);
        return call_named("accurateCast", vec![part, name], context);
    }
    if *part.ty.base() == Type::Date32 && *ty.base() == Type::Date {
        // ClickHouse looks for the nearest Date here, where its CAST wraps.
        let day = |n: u16| Expr::literal(Value::Int(n.into()), Type::Date32);
        return cast(call_named("clamp", vec![part, day(0), day(u16::MAX)], context)?, &ty, context);
    }
    as_stored(part, &ty, context)
}

/// A value in one of a dictionary's types. Texts and days are read in the server's zone, whatever the session's is.
fn as_stored(e: Expr, ty: &Type, context: &EvalContext) -> Result<Expr> {
    let named = crate::time::naming_server_zone(&context.stored_type(ty));
    cast(cast(e, &named, context)?, ty, context)
}

/// A call's default or point of a range in the dictionary's type: a number has to fit it, as a key has. Stored texts may rely on
/// its being cut.
fn fitted(f: &ast::FunctionCall, e: Expr, ty: &Type, context: &EvalContext) -> Result<Expr> {
    let must_fit = is_number(e.ty.base()) && is_number(ty.base()) && *ty.base() != Type::Bool && !f.form.is_stored();
    as_stored(if must_fit { as_key(f, e, ty.base(), context)? } else { e }, ty, context)
}

/// An address that a dictionary of networks is asked for, as one of IPv4 or IPv6.
fn address(e: Expr, context: &EvalContext) -> Result<Expr> {
    match e.ty.base() {
        Type::Ipv4 | Type::Ipv6 | Type::FixedString(16) => Ok(e),
        Type::UInt32 => {
            let ty = Type::Ipv4.nullable_like(&e.ty);
            cast(e, &ty, context)
        }
        _ => {
            let text = "Key does not match, expected either IPv4 (or UInt32) or IPv6 (or FixedString(16))";
            Err(Error::new(Code::TypeMismatch, text))
        }
    }
}

pub(super) fn bad(text: impl Into<String>) -> Error {
    Error::new(Code::BadArguments, text)
}

impl Binder<'_> {
    /// `dictHas`, `dictGet…`: the call, if the function is one of these.
    pub(super) fn dictionary_call<'q>(&self, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Option<Expr>> {
        let getter = getter(&f.name);
        if getter.is_none() && f.name != "dictHas" {
            return self.hierarchy_call(f, s);
        }
        let least =
            if getter.is_none() { 2 } else { 3 } + usize::from(matches!(getter, Some((Otherwise::Argument, _))));
        let (name, args) = match f.args.split_first() {
            Some((name, args)) if f.args.len() >= least => (name, args),
            _ => {
                let text =
                    format!("Number of arguments for function {} doesn't match: passed {}", f.name, f.args.len());
                return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
            }
        };
        let dictionary = self.dictionary_named(name, s)?;
        let attributes = if getter.is_some() { self.attributes(f, args.first(), s)? } else { Vec::new() };
        let given = args.iter().skip(usize::from(getter.is_some()));
        let mut given = given.map(|a| self.expr(a, s)).collect::<Result<Vec<_>>>()?;
        let is_low = super::call::over_dictionary(&given);
        let typed = |e: Expr| match is_low && e.ty.can_be_low_cardinality() {
            true => coerce(e.clone(), &Type::low_cardinality(e.ty), &self.env.context).map(Some),
            false => Ok(Some(e)),
        };
        let default = if matches!(getter, Some((Otherwise::Argument, _))) { given.pop() } else { None };
        let keys = self.dictionary_keys(&dictionary, f, given)?;
        let rows = self.rows_for(&dictionary, &keys)?;
        let Some((otherwise, wanted)) = getter else {
            return typed(self.looked_up(&rows, 0, Type::UInt8, keys)?);
        };
        let several = attributes.len() > 1;
        let mut defaults = match default {
            Some(tuple) if several => elements(&tuple, attributes.len(), &self.env.context)?,
            default => default.into_iter().collect(),
        }
        .into_iter();
        let (mut values, mut types) = (Vec::with_capacity(attributes.len()), Vec::with_capacity(attributes.len()));
        for name in &attributes {
            let at = dictionary.schema.columns.iter().position(|c| *c.name == **name);
            let at = at.filter(|_| !dictionary.made_by.primary_key.iter().any(|k| k.value == *name));
            let Some(at) = at else { return Err(bad(format!("No such attribute '{name}'"))) };
            let ty = dictionary.schema.columns.get(at).map_or(Type::Nothing, |c| self.env.context.stored_type(&c.ty));
            if let Some(wanted) = wanted.filter(|w| ty.base().to_string() != **w) {
                let text =
                    format!("Function {} dictionary attribute has different type {ty} expected {wanted}", f.name);
                return Err(Error::new(Code::TypeMismatch, text));
            }
            // A call with a value for missing keys asks whether they are there: they count then.
            let counts = otherwise == Otherwise::Default;
            let value = self.look_up(&rows, at + 1, ty.clone(), keys.clone(), counts)?;
            let other = match otherwise {
                Otherwise::Default => None,
                Otherwise::Argument => match defaults.next() {
                    Some(default) => Some(fitted(f, default, &ty, &self.env.context)?),
                    None => return Err(bad(format!("Function {} lacks a default for {name}", f.name))),
                },
                Otherwise::Null => Some(Expr::literal(Value::Null, Type::nullable(Type::Nothing))),
            };
            let value = match other {
                None => value,
                Some(other) => {
                    let found = self.looked_up(&rows, 0, Type::UInt8, keys.clone())?;
                    // The value of NULL is NULL, not the default.
                    let yes = Expr::literal(Value::UInt(1), Type::UInt8);
                    let found = call_named("ifNull", vec![found, yes], &self.env.context)?;
                    call_named("if", vec![found, value, other], &self.env.context)?
                }
            };
            types.push((Some(name.as_str().into()), value.ty.clone()));
            values.push(value);
        }
        if !several {
            return values.pop().map_or(Ok(None), typed);
        }
        let tuple = call_named("tuple", values, &self.env.context)?;
        coerce(tuple, &Type::Tuple(types.into()), &self.env.context).map(Some)
    }

    /// The names of the attributes that are asked for.
    fn attributes<'q>(&self, f: &ast::FunctionCall, e: Option<&ast::Expr>, s: &mut Scope<'q>) -> Result<Vec<String>> {
        let text = |v: &Value| v.as_bytes().map(|b| String::from_utf8_lossy(b).into_owned());
        let bound = e.map(|e| self.expr(e, s)).transpose()?;
        let names = match bound.as_ref().and_then(Expr::as_literal) {
            Some(Value::Tuple(names)) if !names.is_empty() => names.iter().map(text).collect(),
            Some(name) => text(name).map(|name| vec![name]),
            None => None,
        };
        names.ok_or_else(|| {
            let text = format!("Second argument of function {} must be a constant string or a tuple of them", f.name);
            Error::new(Code::IllegalTypeOfArgument, text)
        })
    }

    pub(super) fn dictionary_named<'q>(&self, e: &ast::Expr, s: &mut Scope<'q>) -> Result<Dictionary> {
        let text = match &e.kind {
            ast::ExprKind::Identifier(parts) => {
                let names: Vec<&str> = parts.iter().map(|p| p.value.as_str()).collect();
                match self.try_identifier(&names, s)?.as_ref().and_then(Expr::as_literal) {
                    Some(Value::Bytes(name)) => String::from_utf8_lossy(name).into_owned(),
                    _ => names.join("."),
                }
            }
            _ => match self.expr(e, s)?.as_literal() {
                Some(Value::Bytes(name)) => String::from_utf8_lossy(name).into_owned(),
                _ => {
                    let text = "The first argument of a function of dictionaries must be a constant string";
                    return Err(Error::new(Code::IllegalTypeOfArgument, text));
                }
            },
        };
        let (database, name) = self.looked_into(&text);
        let found = self.env.shared.catalog.table(database, name).filter(|t| t.engine == Engine::Dictionary);
        let schema = found.ok_or_else(|| bad(format!("Dictionary (`{text}`) not found")))?;
        self.env.counters.uses(database, name);
        let made_by = definition(&schema)?;
        Ok(Dictionary { schema, made_by })
    }

    /// The database and the name of what `dictGet` or `joinGet` looks into.
    pub(super) fn looked_into<'t>(&'t self, text: &'t str) -> (&'t str, &'t str) {
        text.split_once('.').unwrap_or_else(|| (self.database_of(&self.env.context.database, text), text))
    }

    /// The database of a name without one: `own`. What the source of a dictionary does not find there is in `default`, where
    /// ClickHouse looks for it.
    pub(super) fn database_of<'t>(&self, own: &'t str, name: &str) -> &'t str {
        if self.loads.get() && self.env.shared.catalog.table(own, name).is_none() { "default" } else { own }
    }

    /// The key in the dictionary's types, and the point that its ranges have to hold.
    fn dictionary_keys(&self, dictionary: &Dictionary, f: &ast::FunctionCall, args: Vec<Expr>) -> Result<Vec<Expr>> {
        let range = dictionary.made_by.range.as_ref();
        let wanted = 1 + usize::from(range.is_some());
        if args.len() != wanted {
            let text = format!("Function {} takes {wanted} argument(s) as the key of this dictionary", f.name);
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
        }
        let (context, mut keys) = (&self.env.context, Vec::new());
        let mut bound = args.into_iter();
        let key = bound.next().ok_or_else(|| bad("no key"))?;
        let n = dictionary.made_by.primary_key.len();
        let complex = layout_of(&dictionary.made_by).starts_with("COMPLEX_KEY");
        // The value of NULL is NULL; inside of a tuple it is a part of the key.
        let in_tuple = complex && matches!(&key.ty, Type::Tuple(e) if e.len() == n);
        let parts = match key.ty.base() {
            Type::Tuple(e) if e.len() == n => elements(&key, n, context)?,
            _ if n == 1 => vec![key],
            ty => {
                let text = format!(
                    "Third argument of function {} must be tuple when dictionary is complex and key contains more than 1 attribute. Actual type {ty}",
                    f.name
                );
                return Err(Error::new(Code::IllegalTypeOfArgument, text));
            }
        };
        let parts = match is_of_networks(&dictionary.made_by) {
            true => parts.into_iter().map(|part| address(part, context)).collect::<Result<Vec<_>>>()?,
            false => parts,
        };
        for (part, name) in parts.into_iter().zip(&dictionary.made_by.primary_key) {
            let column = dictionary.schema.column_named(&name.value);
            let column = column.ok_or_else(|| bad(format!("Unknown key attribute '{}'", name.value)))?;
            let (takes_null, ty) = (complex && column.ty.is_nullable(), &key_type(&dictionary.made_by, column));
            // Names of services and their like are not spread out: there are few to look for.
            let is_coded = !takes_null && *ty == Type::String && part.ty == Type::low_cardinality(Type::String);
            let part = if is_coded { part } else { as_key(f, part, ty, context)? };
            let number = |n: u64| Expr::literal(Value::UInt(n), Type::UInt8);
            match (in_tuple, takes_null) {
                (true, true) => {
                    let (is_null, value) = null_apart(part, ty, context)?;
                    // Those that ask their source for each key do so by an equality, which no NULL meets.
                    let mark = number(if lifetime(&dictionary.made_by) == Lifetime::Query { 2 } else { 1 });
                    keys.extend([call_named("if", vec![is_null, mark, number(0)], context)?, value]);
                }
                (false, true) => keys.extend([number(0), part]),
                // NULL is refused here, but stored defaults and views may rely on its value being NULL.
                (true, false) if part.ty.is_nullable() && !f.form.is_stored() => {
                    keys.push(cast(part, ty, context)?);
                }
                (_, false) => keys.push(part),
            }
        }
        if let (Some((least, _)), Some(point)) = (range, bound.next()) {
            let column = dictionary.schema.columns.iter().find(|c| *c.name == *least.value);
            let ty = column.map_or(Type::Int64, |c| c.ty.base().clone());
            keys.push(fitted(f, point, &ty, context)?);
        }
        Ok(keys)
    }

    /// What rows have for a key in a column (of a dictionary's the first one says whether it has the key); NULL where the key is.
    pub(super) fn looked_up(&self, rows: &Arc<KeyedRows>, column: usize, ty: Type, keys: Vec<Expr>) -> Result<Expr> {
        self.look_up(rows, column, ty, keys, true)
    }

    /// The same; `counts`: as in [`ExprKind::Lookup`].
    fn look_up(&self, rows: &Arc<KeyedRows>, column: usize, ty: Type, keys: Vec<Expr>, counts: bool) -> Result<Expr> {
        let context = &self.env.context;
        let null = Expr::literal(Value::Null, Type::nullable(Type::Nothing));
        let (mut args, mut missing) = (Vec::with_capacity(keys.len()), Vec::new());
        for key in keys {
            if key.as_literal() == Some(&Value::Null) {
                return cast(null, &if ty.can_be_nullable() { Type::nullable(ty) } else { ty }, context);
            }
            if key.ty.is_nullable() {
                missing.push(call_named("isNull", vec![key.clone()], context)?);
                args.push(call_named("assumeNotNull", vec![key], context)?);
            } else {
                args.push(key);
            }
        }
        let constant = args.iter().all(|a| a.as_literal().is_some());
        let kind = ExprKind::Lookup { args, rows: Arc::clone(rows), column, counts };
        let mut found = Expr { kind, ty };
        if constant && let Column::Array(a) | Column::Const(a) = eval(&found, &[], 1, context)? {
            found = Expr::literal(metered::only_value(&a, &found.ty, context)?, found.ty);
        }
        missing
            .into_iter()
            .try_fold(found, |found, is_null| call_named("if", vec![is_null, null.clone(), found], context))
    }

    /// Notes the key of a join's right table that is a DIRECT dictionary.
    pub(super) fn note_direct(&self, source: &Source) -> Result<()> {
        let table = source.name.as_ref().and_then(|(database, name)| self.env.shared.catalog.table(database, name));
        let Some(schema) = table.filter(|t| t.engine == Engine::Dictionary) else { return Ok(()) };
        let made_by = definition(&schema)?;
        let key = match made_by.primary_key.as_slice() {
            [key] if is_direct(&made_by) => source.columns.iter().find(|c| *c.name == *key.value),
            _ => None,
        };
        if let Some(Target::Column(id)) = key.map(|c| &c.target) {
            self.direct.borrow_mut().push(*id);
        }
        Ok(())
    }

    /// The right table of a join by these keys and nothing else. A DIRECT dictionary that is joined by its own is asked for each, and
    /// has the last row of a key then.
    pub(super) fn asked_by_key(&self, plan: Plan, on: &[(Expr, Expr)]) -> Plan {
        let [(_, key)] = on else { return plan };
        match key.unwidened().kind {
            ExprKind::Column(id) if self.direct.borrow().contains(&id) => super::join_on::last_of_keys(plan, on),
            _ => plan,
        }
    }
}
