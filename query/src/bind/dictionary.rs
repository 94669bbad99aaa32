//! Dictionaries: their rows, and the calls that look into them (`dictGet` and its like).

use super::{Binder, Scope, Source, Target, call_named, cast, coerce, elements};
use crate::ddl::dictionary::{definition, layout_of, lifetime, open_end};
use crate::engine::dictionaries::{Lifetime, Loaded};
use crate::engine::{Session, Used};
use crate::expr::networks::Network;
use crate::expr::{Expr, ExprKind, KeyedRows, eval, metered};
use crate::func::{Column, EvalContext, filler};
use crate::plan::cut::{Count, Cut};
use crate::plan::{Bound, Col, Output, Plan};
use crate::sql::ast;
use arrow::array::{ArrayRef, AsArray, UInt32Array};
use olly_types::schema::{ColumnDef, Engine, TableSchema};
use olly_types::value::{array_of, value_at};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashSet;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;

/// A dictionary to look into.
pub(super) struct Dictionary {
    pub schema: Arc<TableSchema>,
    pub made_by: ast::CreateDictionary,
    pub rows: Arc<KeyedRows>,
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
fn is_of_networks(made_by: &ast::CreateDictionary) -> bool {
    made_by.layout.as_ref().is_some_and(|l| l.name == "IP_TRIE")
}

/// Whether it keeps no rows of its own: as a table it is its source, with all rows of a key.
fn is_direct(made_by: &ast::CreateDictionary) -> bool {
    layout_of(made_by).ends_with("DIRECT")
}

/// A Nullable part of a complex key, in which NULL is a value, as two that are not: whether it is NULL, and what it is otherwise.
fn null_apart(part: Expr, ty: &Type, context: &EvalContext) -> Result<(Expr, Expr)> {
    let part = cast(part, &Type::nullable(ty.clone()), context)?;
    let is_null = call_named("isNull", vec![part.clone()], context)?;
    let value = call_named("ifNull", vec![part, Expr::literal(Value::default_of(ty), ty.clone())], context)?;
    Ok((is_null, cast(value, ty, context)?))
}

/// A part of a key in its type; NULL stays.
fn as_key(part: Expr, ty: &Type, context: &EvalContext) -> Result<Expr> {
    let ty = if part.ty.is_nullable() { Type::nullable(ty.clone()) } else { ty.clone() };
    if part.ty.base().is_number() && ty.base().is_integer() && part.ty.base() != ty.base() {
        // Cut to the key's bits it would be another key.
        let name = Expr::literal(Value::bytes(ty.to_string()), Type::String);
        return call_named("accurateCast", vec![part, name], context);
    }
    if *part.ty.base() == Type::Date32 && *ty.base() == Type::Date {
        // ClickHouse looks for the nearest Date here, where its CAST wraps.
        let day = |n: u16| Expr::literal(Value::Int(n.into()), Type::Date32);
        return cast(call_named("clamp", vec![part, day(0), day(u16::MAX)], context)?, &ty, context);
    }
    cast(part, &ty, context)
}

/// A call's default or point of a range in the dictionary's type: a number has to fit an integer, as a key has. Stored texts may
/// rely on its being cut.
fn fitted(f: &ast::FunctionCall, e: Expr, ty: &Type, context: &EvalContext) -> Result<Expr> {
    let is_whole = ty.base().is_integer() && *ty.base() != Type::Bool;
    let must_fit = is_whole && e.ty.base().is_number() && !f.form.is_stored();
    cast(if must_fit { as_key(e, ty.base(), context)? } else { e }, ty, context)
}

/// An address that a dictionary of networks is asked for, as one of IPv4 or IPv6.
fn address(e: Expr, context: &EvalContext) -> Result<Expr> {
    match e.ty.base() {
        Type::Ipv4 | Type::Ipv6 | Type::FixedString(16) => Ok(e),
        Type::UInt32 => {
            let ty = if e.ty.is_nullable() { Type::nullable(Type::Ipv4) } else { Type::Ipv4 };
            cast(e, &ty, context)
        }
        _ => {
            let text = "Key does not match, expected either IPv4 (or UInt32) or IPv6 (or FixedString(16))";
            Err(Error::new(Code::TypeMismatch, text))
        }
    }
}

/// The networks that texts name, each once, and the rows that have them first.
fn distinct_networks(texts: &ArrayRef) -> Result<(UInt32Array, Vec<Network>)> {
    let (mut places, mut found, mut seen) = (Vec::new(), Vec::new(), HashSet::new());
    for (row, text) in texts.as_binary_view().iter().enumerate() {
        let network = Network::parse(&String::from_utf8_lossy(text.unwrap_or_default()))?;
        if seen.insert(network) {
            places.push(row as u32);
            found.push(network);
        }
    }
    Ok((places.into(), found))
}

fn bad(text: impl Into<String>) -> Error {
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
        let Some((otherwise, wanted)) = getter else {
            return typed(self.looked_up(&dictionary.rows, 0, Type::UInt8, keys)?);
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
            let value = self.look_up(&dictionary.rows, at + 1, ty.clone(), keys.clone(), counts)?;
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
                    let found = self.looked_up(&dictionary.rows, 0, Type::UInt8, keys.clone())?;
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
        let rows = self.dictionary_rows(&schema, &made_by)?;
        Ok(Dictionary { schema, made_by, rows })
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
        let (context, mut keys) = (&self.env.context, Vec::with_capacity(dictionary.rows.keys.len() + 1));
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
        let mut types = dictionary.rows.keys.iter();
        for (part, name) in parts.into_iter().zip(&dictionary.made_by.primary_key) {
            let takes_null = complex && dictionary.schema.column_named(&name.value).is_some_and(|c| c.ty.is_nullable());
            let ty = types.nth(usize::from(takes_null)).ok_or_else(|| bad("no key"))?;
            // Names of services and their like are not spread out: there are few to look for.
            let is_coded = !takes_null && *ty == Type::String && part.ty == Type::low_cardinality(Type::String);
            let part = if is_coded { part } else { as_key(part, ty, context)? };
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
            found = Expr::literal(value_at(&a, 0, &found.ty)?, found.ty);
        }
        missing
            .into_iter()
            .try_fold(found, |found, is_null| call_named("if", vec![is_null, null.clone(), found], context))
    }

    /// A dictionary's rows as this query sees them; the same at every use.
    pub(super) fn dictionary_rows(
        &self,
        schema: &TableSchema,
        made_by: &ast::CreateDictionary,
    ) -> Result<Arc<KeyedRows>> {
        if let Some(rows) = self.dictionaries.borrow().get(&schema.id) {
            return Ok(Arc::clone(rows));
        }
        self.env.counters.used.note(Used::Dictionary, &format!("{}.{}", schema.database, schema.name));
        let rows = self.latest_rows(schema, made_by)?;
        self.dictionaries.borrow_mut().insert(schema.id, Arc::clone(&rows));
        Ok(rows)
    }

    /// A dictionary's rows as they were loaded, or are loaded now.
    fn latest_rows(&self, schema: &TableSchema, made_by: &ast::CreateDictionary) -> Result<Arc<KeyedRows>> {
        let shared = &self.env.shared;
        let slot = shared.dictionaries.slot(&*shared.catalog, self.env.session.tenant.tenant, schema.id);
        let uptime = self.env.context.uptime;
        if let Some(rows) = slot.get(lifetime(made_by), uptime) {
            return Ok(rows);
        }
        // As in ClickHouse the old rows serve while new ones are loaded: else all queries of a dashboard would load them at once.
        let turn = slot.turn();
        let serves = turn.is_none() && lifetime(made_by) != Lifetime::Query;
        if let Some(old) = slot.get(Lifetime::Ever, uptime).filter(|_| serves) {
            return Ok(old);
        }
        // ClickHouse takes any name there.
        let known: Vec<_> =
            made_by.settings.iter().filter(|own| crate::settings::find(&own.name).is_some()).cloned().collect();
        // All who read it later get these rows: nothing of this query may have a part in them, nor the temporary tables and
        // the database of its session.
        let mut env = self.env.of_server_with(&known)?;
        env.session = Arc::new(Session::new(self.env.session.tenant.clone(), &schema.database));
        (env.database, env.context.database) = (Arc::clone(&schema.database), Arc::clone(&schema.database));
        let env = Arc::new(env);
        let began = env.shared.clock.uptime();
        let loaded = crate::engine::execute::with_binder(&env, |loader| {
            loader.depth.set(self.depth.get());
            loader.loads.set(true);
            loader.load_dictionary(schema, made_by)
        });
        let rows = match loaded.inspect_err(|e| slot.fail(e)) {
            Ok(rows) => rows,
            // As in ClickHouse the rows outlive their LIFETIME while the source fails; not where it is this query that does.
            Err(e) if lifetime(made_by) != Lifetime::Query && e.code != Code::MemoryLimitExceeded => {
                self.env.cancel.check()?;
                return slot.get(Lifetime::Ever, uptime).ok_or(e);
            }
            Err(e) => return Err(e),
        };
        // Counts begin anew with a load, but not with one of those that each query makes.
        let rows = Arc::new(match slot.get(Lifetime::Ever, uptime) {
            Some(before) if lifetime(made_by) == Lifetime::Query => rows.counted_with(&before),
            _ => rows,
        });
        let took = Duration::from_nanos((env.shared.clock.uptime() - began).max(0) as u64);
        slot.put(Loaded { rows: Arc::clone(&rows), at: self.env.context.now, uptime, took });
        Ok(rows)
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

    fn load_dictionary(&self, schema: &TableSchema, made_by: &ast::CreateDictionary) -> Result<KeyedRows> {
        let internal = |e: arrow::error::ArrowError| Error::new(Code::LogicalError, format!("a dictionary: {e}"));
        let context = &self.env.context;
        // `limit`, `offset` and `additional_result_filter` among its own SETTINGS are about these rows.
        self.settings.replace(Rc::new(self.env.settings.clone()));
        let mut bound = self.result_filtered(self.query(&super::query_of(schema)?, &Rc::default())?)?;
        // By their names where the query has all of these, else by their places.
        let named = schema.columns.iter().map(|c| bound.columns.iter().find(|given| *given.name == *c.name).cloned());
        if let Some(named) = named.collect() {
            bound.columns = named;
        } else if let Some((least, _)) = &made_by.range
            && schema.columns.first().is_some_and(|c| *c.name == *least.value)
            && let Some(first) = bound.columns.get_mut(..made_by.primary_key.len() + 2)
        {
            // A source gives the key before the range, also where the dictionary shows it behind.
            first.rotate_right(2);
        }
        if bound.columns.len() != schema.columns.len() {
            let (given, wanted) = (bound.columns.len(), schema.columns.len());
            let text = format!("The source of dictionary {} gives {given} columns, not {wanted}", schema.table_ref());
            return Err(Error::new(Code::TupleSizeMismatch, text));
        }
        let layout = layout_of(made_by);
        let simple = !layout.starts_with("COMPLEX_KEY");
        let in_networks = is_of_networks(made_by);
        let (mut exprs, mut columns, mut keys) = (Vec::new(), Vec::new(), Vec::new());
        let mut show = |e: Expr| {
            let col = Col { id: self.fresh(), ty: e.ty.clone() };
            columns.push(Output { id: col.id, name: String::new(), ty: col.ty.clone() });
            exprs.push((col, e));
        };
        let own = |c: &Output, ty: &Type| cast(c.expr(), ty, context);
        for key in &made_by.primary_key {
            let found = schema.columns.iter().zip(&bound.columns).find(|(c, _)| *c.name == *key.value);
            let (column, given) = found.ok_or_else(|| bad(format!("Unknown key attribute '{}'", key.value)))?;
            if in_networks && column.ty != Type::String {
                let text = format!("Key attribute of ip_trie dictionary must be of type String, got {}", column.ty);
                return Err(bad(text));
            }
            let ty = if simple && !in_networks { Type::UInt64 } else { column.ty.base().clone() };
            if !simple && column.ty.is_nullable() {
                let (is_null, value) = null_apart(given.expr(), &ty, context)?;
                show(is_null);
                keys.push(Type::UInt8);
                show(value);
            } else {
                show(own(given, &ty)?);
            }
            keys.push(ty);
        }
        // In dictionaries of earlier builds the ends of ranges are as Nullable as they are declared.
        let open = |c: &ColumnDef, a: &ast::DictionaryAttribute| {
            open_end(made_by, &c.name, &Type::parse(&a.data_type.text).ok()?).filter(|_| !c.ty.is_nullable())
        };
        for ((c, a), given) in schema.columns.iter().zip(&made_by.attributes).zip(&bound.columns) {
            show(match open(c, a) {
                Some(end) => {
                    let args = vec![own(given, &Type::nullable(c.ty.clone()))?, Expr::literal(end, c.ty.clone())];
                    cast(call_named("ifNull", args, context)?, &c.ty, context)?
                }
                None => own(given, &c.ty)?,
            });
        }
        let by = exprs.iter().take(keys.len()).map(|(col, _)| col.expr()).collect();
        let mut plan = Plan::Project { input: bound.plan.into(), exprs };
        if made_by.range.is_none() && !in_networks && !is_direct(made_by) {
            // Of rows with one key hash tables keep the first.
            let fetch =
                if layout.contains("HASHED") || layout.contains("ARRAY") { Count::First(1) } else { Count::Last(1) };
            plan =
                Plan::LimitBy { input: plan.into(), keys: by, cut: Cut { skip: Count::First(0), fetch: Some(fetch) } };
        }
        let block = self.run_source(Bound { plan, columns, totals: None })?;
        let mut arrays: Vec<_> = block.columns.into_iter().map(|(_, _, array)| array).collect();
        let mut values = arrays.split_off(keys.len());
        let (mut count, mut networks) = (block.rows, Vec::new());
        if let Some(texts) = arrays.first().filter(|_| in_networks) {
            let (places, found) = distinct_networks(texts)?;
            for array in &mut values {
                *array = metered::take(array, &places).map_err(internal)?;
            }
            let short = found.iter().all(|n| n.is_ipv4());
            let texts: Vec<Value> = found.iter().map(|n| Value::bytes(n.text(short))).collect();
            let is_key = |c: &&ColumnDef| made_by.primary_key.iter().any(|k| *k.value == *c.name);
            if let Some((_, column)) = schema.columns.iter().zip(&mut values).find(|(c, _)| is_key(c)) {
                *column = array_of(&texts, &Type::String)?;
            }
            let addresses: Vec<Value> = found.iter().map(|n| Value::bytes(n.address())).collect();
            (arrays, keys) = (vec![array_of(&addresses, &Type::Ipv6)?], vec![Type::Ipv6]);
            (count, networks) = (found.len(), found);
        }
        let ranges = match &made_by.range {
            Some((least, most)) => {
                let end = |name: &ast::Ident, open: i128| -> Result<Vec<i128>> {
                    let found = schema.columns.iter().zip(&values).find(|(c, _)| *c.name == *name.value);
                    let (c, array) = found.ok_or_else(|| bad(format!("Unknown range attribute '{}'", name.value)))?;
                    let ty = c.ty.base();
                    if !(ty.is_integer() || ty.is_temporal() || ty.is_enum()) {
                        return Err(Error::unsupported(format!("a dictionary's RANGE of type {ty}")));
                    }
                    let value = |i| Ok(value_at(array, i, &c.ty)?.as_i128().unwrap_or(open));
                    (0..block.rows).map(value).collect()
                };
                Some(end(least, i128::MIN)?.into_iter().zip(end(most, i128::MAX)?).collect())
            }
            None => None,
        };
        // Whether a key is there, and behind the rows what a key has that is not.
        let mut found = vec![Value::UInt(1); count];
        found.push(Value::UInt(0));
        let mut columns = vec![array_of(&found, &Type::UInt8)?];
        for ((c, a), array) in schema.columns.iter().zip(&made_by.attributes).zip(&values) {
            let default = match a.default.as_ref().filter(|_| open(c, a).is_none()) {
                Some(e) => {
                    let e = cast(self.expr(e, &mut Scope::new(Rc::default()))?, &c.ty, context)?;
                    e.as_literal().cloned().ok_or_else(|| bad(format!("The default of {} is no constant", c.name)))?
                }
                None => filler(&c.ty),
            };
            let default = array_of(&[default], &c.ty)?;
            columns.push(arrow::compute::concat(&[array.as_ref(), default.as_ref()]).map_err(internal)?);
        }
        let rows = KeyedRows::new(keys, &arrays, columns, ranges, &self.env.shared.budget)?;
        if in_networks {
            return Ok(rows.in_networks(&networks));
        }
        if is_direct(made_by) {
            return rows.last_of_each(&arrays);
        }
        let strategy = made_by
            .layout
            .iter()
            .flat_map(|l| &l.args)
            .find(|(name, _)| name.eq_ignore_ascii_case("range_lookup_strategy"));
        let greatest = matches!(strategy, Some((_, ast::Expr { kind: ast::ExprKind::Literal(ast::Literal::String(s)), .. })) if &s[..] == b"max");
        Ok(if greatest { rows.greatest_range() } else { rows })
    }
}
