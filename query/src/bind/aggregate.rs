//! Aggregate calls: each distinct one becomes a column that the aggregation fills.

use super::expr::aggregate_name;
use super::{Binder, Scope};
use crate::agg::combinator::{first_name, merging_or_null, resolve, resolve_call};
use crate::agg::group_concat::with_texts;
use crate::engine::Used;
use crate::expr::{Expr, ExprKind};
use crate::plan::AggCall;
use crate::sql::ast;
use olly_types::error::tried;
use olly_types::ty::StateOf;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

impl<'a> Binder<'a> {
    pub(crate) fn aggregate<'q>(&self, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Expr> {
        let name = self.aggregate_called(f)?;
        if s.in_aggregate {
            let text = format!("Aggregate function {} is found inside another aggregate function in query", f.name);
            return Err(Error::new(Code::IllegalAggregation, text));
        }
        if let Some(place) = s.forbid {
            let text = format!("Aggregate function {} is found in {place} in query", f.name);
            return Err(Error::new(Code::IllegalAggregation, text));
        }
        let parameters = self.aggregate_parameters(f, s)?;
        s.in_aggregate = true;
        let args = self.aggregate_arguments(f, s);
        s.in_aggregate = false;
        let args = args?;
        // The argument of a lambda that is called by name may be one, and so may an alias that was bound before.
        let columns = || args.iter().flat_map(Expr::columns);
        if columns().any(|c| s.aggs.iter().any(|(id, ..)| *id == c)) {
            let text = format!("An aggregate function is found inside {} in query", f.name);
            return Err(Error::new(Code::IllegalAggregation, text));
        }
        if columns().any(|c| s.of_window(c)) {
            let text = "A window function is found inside an aggregate function in query";
            return Err(Error::new(Code::IllegalAggregation, text));
        }
        let parameters = self.parameter_values(f, &name, &parameters, &args)?;
        self.aggregate_of(&or_null_first(f, name, &parameters, &args)?, parameters, args, s)
    }

    /// The name of a call's aggregate; `count(DISTINCT …)` is what the settings say.
    ///
    /// # Errors
    /// 63 where there is none, or a setting forbids it.
    pub(super) fn aggregate_called(&self, f: &ast::FunctionCall) -> Result<String> {
        let name = known(f)?;
        for (family, setting) in
            [("sequenceNextNode", "enable_funnel_functions"), ("timeSeries", "enable_time_series_aggregate_functions")]
        {
            if name.starts_with(family) && self.forbids(setting) {
                let text = format!("Aggregate function {} is disabled. Set `{setting}` setting to enable it", f.name);
                return Err(Error::new(Code::UnknownAggregateFunction, text));
            }
        }
        let distinct = super::expr::behind_count_distinct(&f.name).is_some();
        let settings = self.settings();
        let with_if = settings.bool_or("rewrite_count_distinct_if_with_count_distinct_implementation", false)?;
        // With other combinators ClickHouse counts exactly.
        let is_chosen = |rest: &str| rest.is_empty() || rest == "If" && with_if;
        let name = match (name.strip_prefix("uniqExact"), settings.get("count_distinct_implementation")) {
            (Some(rest), Some(chosen)) if distinct && is_chosen(rest) => format!("{chosen}{rest}"),
            (_, Some(chosen)) if chosen != "uniqExact" && f.name.eq_ignore_ascii_case("countIfDistinct") => {
                format!("{chosen}If")
            }
            _ => name,
        };
        let null = settings.bool_or("aggregate_functions_null_for_empty", false)?;
        let name = if null { crate::agg::combinator::null_for_empty(name, f.form.is_stored())? } else { name };
        self.env.counters.used.note(Used::Aggregate, &name);
        Ok(name)
    }

    pub(super) fn aggregate_arguments<'q>(&self, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Vec<Expr>> {
        let mut args = Vec::with_capacity(f.args.len());
        for a in f.args.iter().filter(|a| !crate::sql::means_rows(&f.name, a)) {
            self.argument(a, s, &mut args)?;
        }
        // Inside of a lambda it is a column from outside, as long as it reads nothing of the lambda's.
        if args.iter().any(|a| a.reads_parameters(0)) {
            return Err(super::lambda::out_of_reach(&format!("Aggregate function {}", f.name)));
        }
        Ok(args)
    }

    /// An aggregate of arguments that are bound.
    pub(super) fn aggregate_of(
        &self,
        name: &str,
        mut parameters: Vec<Value>,
        mut args: Vec<Expr>,
        s: &mut Scope<'_>,
    ) -> Result<Expr> {
        let joined = self.joined_texts(name, &mut parameters, &mut args)?;
        let name = joined.as_deref().unwrap_or(name);
        if let ([arg], true) = (args.as_slice(), parameters.is_empty())
            && let Some(moved) = self.moved_out(name, arg, s)?
        {
            return Ok(moved);
        }
        if matches!(name, "uniq" | "uniqCombined" | "uniqCombined64" | "uniqHLL12")
            && self.settings().bool_or("optimize_injective_functions_inside_uniq", true)?
        {
            args.iter_mut().for_each(|a| *a = without_injective(a));
        }
        let given = args.first().map(|a| a.ty.clone());
        self.prepared(name, &mut args)?;
        let given = given.zip(args.first().map(|a| a.ty.clone()));
        let types: Vec<_> = args.iter().map(|a| a.ty.clone()).collect();
        let mut key = format!("{}{parameters:?}(", first_name(name));
        for a in &args {
            key.push_str(&a.key());
            key.push(',');
        }
        let (id, ty) = match s.aggs.iter().find(|(_, k, _)| *k == key) {
            Some((id, _, call)) => (*id, call.resolved.result.clone()),
            None => {
                let resolved = resolve_call(name, parameters, &types)?;
                let resolved = Arc::new(if s.is_earlier { resolved } else { resolved.or_nothing()? });
                let (id, ty) = (self.fresh(), resolved.result.clone());
                s.aggs.push((id, key, AggCall { resolved, args }));
                (id, ty)
            }
        };
        self.state_of_given(Expr::column(id, ty), given)
    }

    /// An aggregate's result; a state of texts tells the type that they were made of. The aggregate cannot say so itself: texts
    /// depend on the query's settings, which it has not, and suffixes read their arguments by the types that it is resolved for.
    /// `given`: the type of the first argument before and after [`Binder::prepared`].
    pub(super) fn state_of_given(&self, result: Expr, given: Option<(Type, Type)>) -> Result<Expr> {
        let Some((given, texts)) = given.filter(|(given, texts)| given != texts) else { return Ok(result) };
        let ty = made_of(&result.ty, &given, &texts)?;
        if ty == result.ty { Ok(result) } else { super::cast(result, &ty, &self.env.context) }
    }

    /// A call of an aggregate without parameters that no statement has written.
    pub(super) fn simple_aggregate(&self, name: &str, mut args: Vec<Expr>) -> Result<AggCall> {
        self.prepared(name, &mut args)?;
        let types: Vec<Type> = args.iter().map(|arg| arg.ty.clone()).collect();
        Ok(AggCall { resolved: Arc::new(resolve(name, Vec::new(), &types)?), args })
    }

    /// Makes of the arguments what the function takes.
    pub(super) fn prepared(&self, name: &str, args: &mut [Expr]) -> Result<()> {
        if let Some(first) = args.first_mut()
            && let Some(to) = with_texts(name, std::slice::from_ref(&first.ty)).pop()
            && to != first.ty
        {
            *first = self.as_texts(first, to)?;
        }
        for a in args {
            let plain = a.ty.without_inner_dictionaries();
            if plain != a.ty && !matches!(a.ty, Type::LowCardinality(_)) {
                *a = super::coerce(a.clone(), &plain, &self.env.context)?;
            }
        }
        Ok(())
    }

    /// The same for a function whose first argument names an aggregate. Says what [`Binder::state_of_given`] needs.
    pub(super) fn prepared_by_name(&self, function: &str, args: &mut [Expr]) -> Result<Option<(Type, Type)>> {
        let (name, first, of_items) = match (function, args) {
            ("initializeAggregation", [name, first, ..]) => (name, first, false),
            ("arrayReduce", [name, first, ..]) | ("arrayReduceInRanges", [name, _, first, ..]) => (name, first, true),
            _ => return Ok(None),
        };
        let given = match (of_items, first.ty.unnamed()) {
            (false, _) => first.ty.clone(),
            (true, Type::Array(item)) => (**item).clone(),
            // The function tells what is wrong.
            (true, _) => return Ok(None),
        };
        let name = name.as_literal().and_then(Value::as_bytes).map(String::from_utf8_lossy);
        let call = name.and_then(|name| StateOf::of_call(&name).ok()).filter(|_| *given.base() != Type::Nothing);
        let texts = call.and_then(|call| with_texts(&call.function, std::slice::from_ref(&given)).pop());
        let Some(texts) = texts.filter(|texts| *texts != given) else { return Ok(None) };
        *first = self.as_texts(first, if of_items { Type::array(texts.clone()) } else { texts.clone() })?;
        Ok(Some((given, texts)))
    }

    /// A value in the type `to`, which is a text or has texts inside.
    fn as_texts(&self, value: &Expr, to: Type) -> Result<Expr> {
        let ty = match to.base() {
            Type::String => super::call_named("toString", vec![value.clone()], &self.env.context)?.ty,
            _ => to,
        };
        // Stored times are written in the session's zone, as in a result and unlike by `toString`.
        let value = super::coerce(value.clone(), &value.ty.in_session_zone(), &self.env.context)?;
        super::call::typed_call("__plainText", vec![value], ty, &self.env.context)
    }
}

/// The name of a call with -OrNullMerge for -MergeOrNull, which so takes states of -OrNull alone. In stored texts it takes others too.
pub(super) fn or_null_first(
    f: &ast::FunctionCall,
    name: String,
    parameters: &[Value],
    args: &[Expr],
) -> Result<String> {
    let Some(turned) = merging_or_null(&name) else { return Ok(name) };
    let types: Vec<Type> = args.iter().map(|a| a.ty.clone()).collect();
    let stays = f.form.is_stored() && tried(resolve(&turned, parameters.to_vec(), &types))?.is_none();
    Ok(if stays { name } else { turned })
}

/// The type of a result whose states are of `texts`, or of what suffixes take out of these, with `given` in their place.
fn made_of(result: &Type, given: &Type, texts: &Type) -> Result<Type> {
    let state = match result {
        Type::Array(item) => return Ok(Type::array(made_of(item, given, texts)?)),
        Type::Map(key, value) => return Ok(Type::map((**key).clone(), made_of(value, given, texts)?)),
        Type::Tuple(parts) => {
            return match (given.base(), texts.base()) {
                (Type::Tuple(given), Type::Tuple(texts)) if given.len() == parts.len() => {
                    let mut made = Vec::with_capacity(parts.len());
                    for ((name, part), ((_, given), (_, texts))) in parts.iter().zip(given.iter().zip(texts.iter())) {
                        made.push((name.clone(), made_of(part, given, texts)?));
                    }
                    Ok(Type::Tuple(made.into()))
                }
                (Type::Array(given), Type::Array(texts)) | (Type::Map(_, given), Type::Map(_, texts)) => {
                    made_of(result, given, texts)
                }
                _ => Ok(result.clone()),
            };
        }
        Type::AggregateFunction(state) => state,
        _ => return Ok(result.clone()),
    };
    let (own, mut arguments) = (state.arguments.to_vec(), state.arguments.to_vec());
    if let Some(first) = arguments.first_mut() {
        if first.base() != texts.base()
            && let (Type::Array(given), Type::Array(texts)) | (Type::Map(_, given), Type::Map(_, texts)) =
                (given.unnamed(), texts.unnamed())
        {
            return made_of(result, given, texts);
        }
        // A suffix behind -State may have taken NULL away.
        let seen = if first.is_nullable() { given } else { given.base() };
        *first = seen.without_inner_dictionaries();
    }
    if arguments == own || with_texts(&state.function, &arguments) != own {
        return Ok(result.clone());
    }
    Ok(Type::AggregateFunction(Arc::new(StateOf::new(&state.function, &state.parameters()?, &arguments))))
}

/// The name of a call's aggregate.
///
/// # Errors
/// 63 where there is none.
fn known(f: &ast::FunctionCall) -> Result<String> {
    let name = aggregate_name(f);
    if !crate::agg::combinator::is_aggregate(&name) {
        if crate::func::missing::is_missing(&name) {
            return Err(Error::unsupported(format!("aggregate function {}", f.name)));
        }
        if crate::func::registry::find(&f.name).is_some() && f.parameters.is_some() {
            let text = format!("Function {} is not parametric", f.name);
            return Err(Error::new(Code::FunctionCannotHaveParameters, text));
        }
        let known = crate::agg::registry::all().iter().map(|a| a.name);
        let near = super::hints::hint(&f.name, known);
        return Err(match f.over {
            Some(_) => {
                let text = format!("Aggregate function with name '{}' does not exist{near}", f.name);
                Error::new(Code::UnknownAggregateFunction, text)
            }
            None => Error::new(Code::UnknownFunction, format!("Function with name `{}` does not exist{near}", f.name)),
        });
    }
    if f.nulls == Some(ast::NullsAction::Ignore) {
        return Ok(crate::agg::combinator::ignoring_nulls(&name).unwrap_or(name));
    }
    if f.nulls == Some(ast::NullsAction::Respect) {
        return crate::agg::combinator::respecting_nulls(&name)
            .ok_or_else(|| Error::unsupported(format!("RESPECT NULLS of aggregate function {}", f.name)));
    }
    Ok(name)
}

/// The aggregate as it is computed with GROUP BY.
pub(super) fn by_rows(call: &AggCall) -> Result<AggCall> {
    let r = &call.resolved;
    Ok(match crate::agg::combinator::by_rows(&r.name, &r.types) {
        None => call.clone(),
        Some(name) => {
            AggCall { resolved: Arc::new(resolve(&name, r.parameters.clone(), &r.types)?), args: call.args.clone() }
        }
    })
}

/// An argument of `uniq` as ClickHouse counts it. The count is the same up to 65,536; beyond, the estimate is that of the inner
/// argument's hashes.
fn without_injective(e: &Expr) -> Expr {
    match &e.kind {
        ExprKind::Call { function, args } if args.len() == 1 => {
            let inner = &args[0];
            // A tuple of NULL is no NULL.
            if function.injective || function.name == "tuple" && !inner.ty.is_nullable() {
                without_injective(inner)
            } else {
                e.clone()
            }
        }
        _ => e.clone(),
    }
}
