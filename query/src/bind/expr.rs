//! Binding of expressions: calls through aggregates and functions. Names are in `identifier.rs`.

use super::array_join::{as_array, item_type};
use super::call::call_named;
use super::hints::unknown_function;
use super::lambda::lambda_of;
use super::literal::or_signed;
use super::{Binder, Scope, Source, marks};
use crate::bind::Clause;
use crate::engine::Used;
use crate::expr::{Expr, ExprKind};
use crate::plan::ColId;
use crate::sql::ast;
use olly_types::error::tried;
use olly_types::port::Access;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

impl<'a> Binder<'a> {
    pub(crate) fn expr<'q>(&self, e: &ast::Expr, s: &mut Scope<'q>) -> Result<Expr> {
        self.work.add(self.env, 1)?;
        let Some(alias) = e.alias.as_ref().filter(|a| s.resolving.last() != Some(&a.value)) else {
            return self.grouped(e, s);
        };
        s.inside.push(alias.value.clone());
        let bound = self.grouped(e, s);
        s.inside.pop();
        bound
    }

    /// The expression as the clauses behind GROUP BY see it.
    fn grouped<'q>(&self, e: &ast::Expr, s: &mut Scope<'q>) -> Result<Expr> {
        if let Some(key) = self.whole_key(e, s)? {
            return Ok(key);
        }
        let bound = self.work.of_expression(self.env, || self.unnamed(e, s))?;
        s.note_written(e, &bound);
        self.nullable_key(bound, s)
    }

    pub(super) fn unnamed<'q>(&self, e: &ast::Expr, s: &mut Scope<'q>) -> Result<Expr> {
        match &e.kind {
            ast::ExprKind::Literal(l) => super::literal(l),
            ast::ExprKind::Identifier(parts) => self.count_type(self.identifier(parts, s)?),
            ast::ExprKind::Function(f) => {
                self.work.of_call(self.env, || self.function(f, s)).map(|e| s.known_random(e))
            }
            ast::ExprKind::Subquery(q) => self.scalar_subquery(q, s),
            ast::ExprKind::Parameter(p) => self.parameter(p),
            ast::ExprKind::Lambda(_) => Err(Error::new(
                Code::BadArguments,
                "a lambda can only be the first argument of a higher-order function",
            )),
            ast::ExprKind::Asterisk(_) | ast::ExprKind::Columns(_) => Err(Error::new(
                Code::UnsupportedMethod,
                "`*` can only stand in the list of SELECT, or alone in count()",
            )),
        }
    }

    fn function<'q>(&self, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Expr> {
        if f.over.is_some() {
            return self.window_call(f, s);
        }
        if let Some(e) = self.called_alias(f, s)? {
            return Ok(e);
        }
        if let Some(e) = self.created(f, s)? {
            return Ok(e);
        }
        self.env.counters.used.note(Used::Call, &f.name);
        let lower = f.name.to_ascii_lowercase();
        match lower.as_str() {
            "in" | "notin" | "globalin" | "globalnotin" if f.args.len() == 2 => {
                return self.in_call(f, lower.contains("not"), false, s);
            }
            // Sets have no NULL, and these say so instead of NULL. Among members that are computed it is a value.
            "nullin" | "notnullin" | "globalnullin" | "globalnotnullin" if f.args.len() == 2 => {
                let negated = lower.contains("not");
                let found = self.in_call(f, negated, true, s)?;
                let otherwise = Expr::literal(Value::UInt(u64::from(negated)), Type::UInt8);
                return call_named("ifNull", vec![found, otherwise], &self.env.context);
            }
            "totime" if self.settings().bool_or("use_legacy_to_time", false)? => {
                let name = "toTimeWithFixedDate".to_string();
                return self.function(&ast::FunctionCall { name, ..f.clone() }, s);
            }
            // What EXTRACT computes decades and centuries of.
            "__toyearcalendaronly" => {
                let year = self.function(&ast::FunctionCall { name: "toYear".to_string(), ..f.clone() }, s)?;
                // That is the number of an interval, which has no century.
                if *year.ty.base() == Type::Int64 {
                    return Err(crate::func::num::illegal(
                        &Type::Interval(olly_types::ty::IntervalUnit::Year),
                        "EXTRACT",
                    ));
                }
                return Ok(year);
            }
            "exists" => {
                if let Some(q) = super::names::exists(f) {
                    return self.exists(q, s);
                }
            }
            "casewithexpression" | "casewithexpr" if f.args.len() >= 4 && f.args.len().is_multiple_of(2) => {
                return self.case(f, s);
            }
            "arrayjoin" | "unnest" => return self.array_join(f, s),
            "isnotdistinctfrom" | "isdistinctfrom" => {
                let [a, b] = f.args.as_slice() else {
                    let text = format!("Function {} takes two arguments, but {} are given", f.name, f.args.len());
                    return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
                };
                let (a, b) = (self.expr(a, s)?, self.expr(b, s)?);
                if !f.form.is_stored() {
                    super::refused_calls::are_compared(&a, &b)?;
                }
                return self.distinct_call(a, b, lower == "isdistinctfrom");
            }
            "getsubcolumn" => {
                let [value, part] = f.args.as_slice() else {
                    let text = "Number of arguments for function getSubcolumn doesn't match: should be 2";
                    return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
                };
                let (value, part) = (self.expr(value, s)?, self.expr(part, s)?);
                let Some(Value::Bytes(part)) = part.as_literal() else {
                    let text = "The second argument of function getSubcolumn should be a constant string with the name of a subcolumn";
                    return Err(Error::new(Code::IllegalTypeOfArgument, text));
                };
                let part = String::from_utf8_lossy(part);
                return match self.subcolumn(value.clone(), &part) {
                    // A part of a part.
                    Err(_) if part.contains('.') => part.split('.').try_fold(value, |v, part| self.subcolumn(v, part)),
                    found => found,
                };
            }
            "getsetting" | "shardnum" | "shardcount" | "__getscalar" => return self.fact(&lower, f, s),
            "getsettingordefault" | "hascolumnintable" | "tcpport" | "formatrow" | "formatrownonewline" | "file" => {
                return self.told(&lower, f, s);
            }
            "grouping" => return self.grouping(f, s),
            "joinget" | "joingetornull" if f.name.starts_with("joinGet") => return self.join_get(f, s),
            "untuple" => return Err(Error::unsupported(format!("function {}", f.name))),
            _ => {}
        }
        if lower.starts_with("dict")
            && let Some(e) = self.dictionary_call(f, s)?
        {
            return Ok(e);
        }
        if lower.starts_with("__") {
            let text = format!("Function with name `{}` does not exist", f.name);
            return Err(Error::new(Code::UnknownFunction, text));
        }
        // A scalar function wins over an aggregate spelled by combinators (`arrayIf`, …); plain names never clash.
        let scalar = crate::func::registry::find(&f.name).filter(|_| !f.name.starts_with("__"));
        if f.parameters.is_some() || scalar.is_none() && crate::agg::combinator::is_aggregate(&aggregate_name(f)) {
            return self.aggregate(f, s);
        }
        if f.nulls.is_some() {
            let text = format!("Function with name `{}` cannot use RESPECT or IGNORE NULLS", f.name);
            return Err(Error::new(Code::SyntaxError, text));
        }
        self.note_referred(f, s)?;
        let reference = super::lambda::of_function(f, s);
        let lambda = reference.as_ref().or_else(|| {
            f.args.first().and_then(|a| match &a.kind {
                ast::ExprKind::Lambda(l) => Some(&**l),
                // `arrayMap(twice, …)`
                ast::ExprKind::Identifier(parts) if scalar.is_some_and(|f| f.lambda_parameters.is_some()) => {
                    match &parts[..] {
                        [name] => lambda_of(&name.value, s),
                        _ => None,
                    }
                }
                _ => None,
            })
        });
        if let (Some(lambda), Some(function)) = (lambda, scalar) {
            let mut rest = Vec::with_capacity(f.args.len());
            for a in f.args.iter().skip(1) {
                self.argument(a, s, &mut rest)?;
            }
            let Some(parameters) = function.lambda_parameters else {
                let text = format!("function {} does not take a lambda", f.name);
                return Err(Error::new(Code::IllegalTypeOfArgument, text));
            };
            if function.family == crate::func::Family::Array || function.name == "mapApply" {
                // An accumulator keeps its type.
                let arrays = rest.len().saturating_sub(usize::from(function.name == "arrayFold"));
                for a in rest.iter_mut().take(arrays) {
                    let plain = a.ty.without_inner_dictionaries();
                    if plain != a.ty {
                        *a = super::coerce(a.clone(), &plain, &self.env.context)?;
                    }
                }
            }
            let types: Vec<Type> = rest.iter().map(|a| a.ty.unnamed().clone()).collect();
            let types = parameters(&types)?;
            let lambda = match lambda.params.len() {
                1 if function.family == crate::func::Family::Map => self.lambda_of_entries(lambda, types, s)?,
                _ => self.lambda(lambda, types, &f.name, s)?,
            };
            let mut args = vec![lambda];
            args.extend(rest);
            if !f.form.is_stored() {
                super::refused_calls::check(&f.name, function.name, &args, &self.env.context)?;
            }
            return super::call(function, args, &self.env.context);
        }
        if ["neighbor", "runningAccumulate", "runningDifference", "runningDifferenceStartingWithFirstValue"]
            .contains(&f.name.as_str())
            && !self.settings().bool_or("allow_deprecated_error_prone_window_functions", false)?
        {
            let text = format!(
                "Function {} is deprecated since its usage is error-prone (see docs). Please use proper window function or set `allow_deprecated_error_prone_window_functions` setting to enable it",
                f.name
            );
            return Err(Error::new(Code::DeprecatedFunction, text));
        }
        if let Some(why) = crate::func::registry::refusal(&f.name) {
            return Err(Error::unsupported(format!("function {} ({why})", f.name)));
        }
        let Some(function) = scalar else { return Err(unknown_function(&f.name)) };
        let first = self.next.get();
        let mut args = Vec::with_capacity(f.args.len());
        for (i, a) in f.args.iter().enumerate() {
            let own = self.next.get();
            if let Some(unasked) = self.needless(function.name, a, &args, s)? {
                args.push(unasked);
            } else if let Err(e) = self.argument(a, s, &mut args) {
                s.forget_since(own);
                if e.code == Code::IllegalColumn
                    && let Some(idle) = self.never_computed(f, function, i, &args, s)?
                {
                    args.push(idle);
                    continue;
                }
                // What is missing here alone has a type in ClickHouse, on which that of the call depends.
                if matches!(e.code, Code::NotImplemented | Code::NoCommonType | Code::IllegalColumn) {
                    return Err(e);
                }
                if let Some(decided) = self.decided_without(f, i, &e, s)? {
                    return Ok(decided);
                }
                let Some(place) = self.taken_place(f, i, &args, s)? else { return Err(e) };
                match self.untaken(a, s)? {
                    Some(idle) => args.push(idle),
                    None => return self.taken_branch(f, place, &args, s)?.ok_or(e),
                }
            }
        }
        if let Some(item) = super::lambda::of_no_item(f, function, &args, s) {
            return Ok(item);
        }
        if s.is_untaken {
            super::untaken::replace_texts(function.name, &mut args);
            if let Some(e) = super::untaken::uncomputed(function, &args, &self.env.context)? {
                return Ok(e);
            }
        }
        if let ("randConstant", [written], [a]) = (function.name, f.args.as_slice(), args.as_mut_slice())
            && a.as_literal().is_none()
        {
            // The argument only tells one call from another, and so does its text.
            let is_coded = matches!(a.ty, Type::LowCardinality(_));
            let ty = if is_coded { Type::low_cardinality(Type::String) } else { Type::String };
            *a = Expr::literal(Value::bytes(format!("column {}", crate::sql::column_name(written))), ty);
        }
        if let Some(e) = self.without_idle_joins(function.name, &args, first, s)? {
            return Ok(e);
        }
        if !f.form.is_stored() {
            super::refused_calls::has_whole_key(function.name, &args)?;
        }
        if let Some(e) = self.narrow(&f.name, &args, s)? {
            return Ok(e);
        }
        if let Some(e) = super::case::foregone(&f.name, &args, s, &self.env.context)? {
            return Ok(e);
        }
        if (function.name == "CAST" || function.name.starts_with("accurateCast"))
            && let Some(Value::Bytes(ty)) = args.get(1).and_then(Expr::as_literal)
        {
            self.env.counters.used.note(Used::Type, &String::from_utf8_lossy(ty));
        }
        self.has_settings_of(function.name, &args)?;
        if !f.form.is_stored() {
            self.has_settings_of_texts(function.name, &args)?;
            super::refused_calls::check(&f.name, function.name, &args, &self.env.context)?;
            super::refused_calls::has_one_value(function, &args, s)?;
            super::refused_calls::has_items(function, &args, s)?;
        } else if function.always_zero {
            // Stored texts may rely on its arguments not being computed.
            return Ok(Expr::literal(Value::UInt(0), Type::UInt8));
        }
        if let Some(e) = self.keep_nullable(&f.name, function, &mut args)? {
            return Ok(e);
        }
        if let Some(e) = self.of_json_paths(f, function.name, &args)? {
            return Ok(e);
        }
        if function.name == "tuple"
            && self.settings().bool_or("enable_named_columns_in_function_tuple", false)?
            && let Some(e) = self.named_tuple(f, &args, s)?
        {
            return Ok(e);
        }
        if let Some(e) = self.by_settings(f, &mut args)? {
            return Ok(e);
        }
        self.by_text_index(function.name, f, &mut args, s)?;
        let given = self.prepared_by_name(function.name, &mut args)?;
        let context = &self.env.context;
        let call = |args: Vec<Expr>| match <[Expr; 2]>::try_from(args) {
            // As the key of a JOIN a tuple stays one: NULL is a value of it there.
            Ok([a, b]) if s.forbid != Some(Clause::JoinOn) => super::compare::by_element(function, a, b, context),
            Ok(pair) => super::call(function, pair.into(), context),
            Err(args) => super::call(function, args, context),
        };
        if function.sees_constants.is_some_and(|sees| sees(&args.iter().map(|a| a.ty.clone()).collect::<Vec<_>>())) {
            args = s.as_constants(&args, context)?.unwrap_or(args);
        }
        let again = if s.constants.is_empty() { Vec::new() } else { args.clone() };
        let bound = or_signed(self, f, args, s, call).or_else(|e| match s.as_constants(&again, context)? {
            Some(args) => tried(call(args))?.ok_or(e),
            None => Err(e),
        })?;
        Ok(self.in_blocks(self.state_of_given(bound, given)?, s))
    }

    /// By the setting `cast_keep_nullable` the result of a CAST may be NULL where its argument may. The call, where it becomes
    /// another one.
    fn keep_nullable(
        &self,
        written: &str,
        function: &crate::func::Function,
        args: &mut [Expr],
    ) -> Result<Option<Expr>> {
        let name = function.name;
        let or_default = name.ends_with("OrDefault") && (name.starts_with("to") || name.starts_with("accurateCast"));
        let is_cast = or_default || matches!(name, "CAST" | "accurateCast") && !written.starts_with('_');
        let may_be_null = is_cast && args.first().is_some_and(|value| value.ty.is_nullable());
        if !may_be_null || !self.settings().bool_or("cast_keep_nullable", false)? {
            return Ok(None);
        }
        let nullable = |ty: Type| Expr::literal(Value::bytes(format!("{:#}", Type::nullable(ty))), Type::String);
        if or_default {
            // The default is the last argument that there can be, and is Nullable itself.
            let mut rest = args.to_vec();
            let default = if rest.len() == function.arity.1 { rest.pop() } else { None };
            let ty = call_named(name, rest, &self.env.context)?.ty.base().clone();
            let args = args.first().cloned().into_iter().chain([nullable(ty)]).chain(default).collect();
            return call_named("accurateCastOrDefault", args, &self.env.context).map(Some);
        }
        let [_, wanted] = args else { return Ok(None) };
        let Some(Value::Bytes(text)) = wanted.as_literal() else { return Ok(None) };
        let ty = Type::parse(&String::from_utf8_lossy(text))?;
        if ty.without_low_cardinality().can_be_nullable() {
            *wanted = nullable(ty);
        }
        Ok(None)
    }

    /// The value of AND or OR in a filter, where a constant decides it and argument `failed` compares with a text that is no value
    /// of its type. Dashboards write so what may be left out: `'all' = 'all' OR id = 'all'`.
    fn decided_without(
        &self,
        f: &ast::FunctionCall,
        failed: usize,
        e: &Error,
        s: &mut Scope<'_>,
    ) -> Result<Option<Expr>> {
        let unread = e.code == Code::TypeMismatch || e.code.name().starts_with("CANNOT_PARSE");
        if !unread || !matches!(s.forbid, Some(Clause::Where | Clause::Prewhere)) {
            return Ok(None);
        }
        self.decided_by_another(f, failed, s)
    }

    pub(super) fn simple_call(&self, name: &str, args: Vec<Expr>) -> Result<Expr> {
        call_named(name, args, &self.env.context)
    }

    /// One call of AND or OR, however many the terms are; of one, that term.
    pub(super) fn connective(&self, name: &str, terms: Vec<Expr>) -> Result<Expr> {
        match <[Expr; 1]>::try_from(terms) {
            Ok([only]) => Ok(only),
            Err(terms) => self.simple_call(name, terms),
        }
    }

    /// Calls that read less of a stored column than the whole: a map's value, keys, or a size.
    fn narrow<'q>(&self, name: &str, args: &[Expr], s: &Scope<'q>) -> Result<Option<Expr>> {
        // As in ClickHouse, such a part of an ALIAS column is that of the column which it renames.
        if let Some((first, rest)) = args.split_first()
            && let Some(whole) = marks::value_of(first)
            && whole.as_column().is_some()
        {
            let whole = Expr { kind: whole.kind.clone(), ty: first.ty.clone() };
            let args: Vec<Expr> = std::iter::once(whole).chain(rest.iter().cloned()).collect();
            return self.narrow(name, &args, s);
        }
        let Some((ExprKind::Column(id), map)) = args.first().map(|a| (&a.kind, &a.ty)) else { return Ok(None) };
        let string_keys = matches!(map, Type::Map(k, _) if *k.without_low_cardinality() == Type::String);
        let stored = |source: &Source| {
            source.scan.as_ref().is_some_and(|scan| scan.borrow().columns.iter().any(|(own, ..)| own == id))
        };
        if let ("arrayElement", Type::Map(k, _), [of, key]) = (name, map, args)
            && let (Type::FixedString(n), Some(Value::Bytes(text))) = (k.without_low_cardinality(), key.as_literal())
            && text.len() < *n as usize
            && s.sources.iter().any(stored)
        {
            // To stored texts a shorter one means the key that it is filled up to, where the map is a table's own.
            let key = super::cast(key.clone(), k.without_low_cardinality(), &self.env.context)?;
            return self.simple_call(name, vec![of.clone(), key]).map(Some);
        }
        let (access, ty) = match (name, args.len(), map) {
            // The store gives the type's default for a missing key, which of an Enum is not its 0.
            ("arrayElement", 2, Type::Map(_, v)) if string_keys && Value::blank_of(v) == Value::default_of(v) => {
                match (&args[1].ty, args[1].as_literal()) {
                    (Type::String, Some(Value::Bytes(key))) => (Access::MapValue(Arc::clone(key)), (**v).clone()),
                    _ => return Ok(None),
                }
            }
            ("mapContains" | "mapContainsKey", 2, Type::Map(..)) if string_keys => {
                match (&args[1].ty, args[1].as_literal()) {
                    (Type::String, Some(Value::Bytes(key))) => (Access::MapContains(Arc::clone(key)), Type::UInt8),
                    _ => return Ok(None),
                }
            }
            ("mapKeys", 1, Type::Map(k, _)) => (Access::MapKeys, Type::Array(Arc::clone(k))),
            // The length may be a key that a set is without, where it has the column.
            ("empty" | "notEmpty", ..) if s.has_sets => return Ok(None),
            ("length" | "empty" | "notEmpty", 1, Type::Map(..) | Type::Array(_) | Type::String) => {
                (Access::Size, Type::UInt64)
            }
            _ => return Ok(None),
        };
        let Some(e) = self.stored_access(*id, access, &ty, s) else { return Ok(None) };
        if let Some(compared) = [("empty", "equals"), ("notEmpty", "notEquals")].iter().find(|(own, _)| *own == name) {
            let zero = Expr::literal(Value::UInt(0), Type::UInt64);
            return self.simple_call(compared.1, vec![e, zero]).map(Some);
        }
        super::coerce(e, &ty.without_inner_dictionaries(), &self.env.context).map(Some)
    }

    /// Another access of the stored column behind a column number.
    fn stored_access<'q>(&self, id: ColId, access: Access, ty: &Type, s: &Scope<'q>) -> Option<Expr> {
        for source in &s.sources {
            let Some(scan) = &source.scan else { continue };
            let column = scan
                .borrow()
                .columns
                .iter()
                .find(|(i, c, _)| *i == id && c.access == Access::Whole)
                .map(|(_, c, _)| c.column);
            if let Some(column) = column {
                let id = scan.borrow_mut().column(column, access, ty, || self.fresh());
                return Some(Expr::column(id, ty.clone()));
            }
        }
        None
    }

    fn array_join<'q>(&self, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Expr> {
        let not_one = || {
            let text = "Number of arguments for function arrayJoin doesn't match: should be 1";
            Error::new(Code::NumberOfArgumentsDoesNotMatch, text)
        };
        let [arg] = f.args.as_slice() else { return Err(not_one()) };
        if s.in_aggregate && s.forbid.is_some() {
            return Err(Error::unsupported("arrayJoin inside of an aggregate function here"));
        }
        let mut given = Vec::new();
        // The array repeats the rows also from a branch that is not taken, so it needs its own texts.
        let is_untaken = std::mem::take(&mut s.is_untaken);
        let bound = self.argument(arg, s, &mut given);
        s.is_untaken = is_untaken;
        bound?;
        let [array] = <[Expr; 1]>::try_from(given).map_err(|_| not_one())?;
        if array.reads_parameters(0) {
            return Err(Error::new(Code::BadArguments, "Expression in arrayJoin cannot depend on lambda argument"));
        }
        let is_constant = array.as_literal().is_some() && matches!(array.ty, Type::Array(_));
        let origin = if is_constant { s.origin(arg) } else { None };
        let same = self.as_optimized(&array, s)?;
        let mut key = format!("{}{}", same.key(), origin.unwrap_or_default());
        // To ClickHouse lambdas differ by the names of their parameters too.
        same.visit(&mut |e| {
            if let ExprKind::Lambda { names, .. } = &e.kind {
                key.push_str(&format!(" {names}"));
            }
        });
        let array = as_array(array, "Function arrayJoin", &self.env.context)?;
        let (id, item) = match s.joined.iter().find(|(_, k, _)| *k == key) {
            Some((id, _, item)) => (*id, item.clone()),
            None => {
                self.count_step(s.joined.len())?;
                let (id, item) = (self.fresh(), item_type(&array.ty));
                s.joined.push((id, key.clone(), item.clone()));
                s.pending.push((id, key, array));
                (id, item)
            }
        };
        if s.in_aggregate {
            s.joined_for_groups.push(id);
        } else if s.in_window {
            s.joined_for_windows.push(id);
        }
        Ok(Expr::column(id, item))
    }

    /// What ClickHouse has made of an array when it looks for equal calls of arrayJoin.
    fn as_optimized(&self, array: &Expr, s: &Scope<'_>) -> Result<Expr> {
        let taken = array.call("if").and_then(|args| args.get(super::case::branches(args)?.0));
        if let Some(taken) = taken.filter(|taken| taken.ty == array.ty) {
            return self.as_optimized(taken, s);
        }
        let keys = array.call("mapKeys").map(|args| self.narrow("mapKeys", args, s)).transpose()?;
        Ok(keys.flatten().unwrap_or_else(|| array.clone()).unnamed())
    }
}

/// The other combinators of a name that begins as `count(DISTINCT …)` does, with `count` in any case.
pub(super) fn behind_count_distinct(name: &str) -> Option<&str> {
    let (count, rest) = name.split_at_checked("count".len())?;
    rest.strip_prefix("Distinct").filter(|_| count.eq_ignore_ascii_case("count"))
}

/// The name by which the aggregate is looked up.
pub(crate) fn aggregate_name(f: &ast::FunctionCall) -> String {
    // `count(DISTINCT x)` is `countDistinct(x)` to the parser; ClickHouse answers it by uniqExact.
    match behind_count_distinct(&f.name) {
        // A state is one of the function that it names.
        Some(rest) if !rest.contains("State") && !rest.contains("Merge") => format!("uniqExact{rest}"),
        _ => f.name.clone(),
    }
}
