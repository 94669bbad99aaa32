//! Aggregate calls: each distinct one becomes a column that the aggregation fills.

use super::expr::aggregate_name;
use super::{Binder, Scope};
use crate::agg::combinator::resolve;
use crate::agg::group_concat::with_texts;
use crate::expr::{Expr, ExprKind};
use crate::plan::AggCall;
use crate::sql::ast;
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
        self.aggregate_of(&name, parameters, args, s)
    }

    /// The name of a call's aggregate; `count(DISTINCT …)` is what the settings say.
    ///
    /// # Errors
    /// 63 where there is none.
    pub(super) fn aggregate_called(&self, f: &ast::FunctionCall) -> Result<String> {
        let name = known(f)?;
        let distinct = f.name.starts_with("countDistinct") || f.name.starts_with("COUNTDistinct");
        let settings = self.settings();
        let name = match (name.strip_prefix("uniqExact"), settings.get("count_distinct_implementation")) {
            (Some(rest), Some(chosen)) if distinct => format!("{chosen}{rest}"),
            _ => name,
        };
        let null = settings.bool_or("aggregate_functions_null_for_empty", false)?;
        Ok(if null { crate::agg::combinator::null_for_empty(name) } else { name })
    }

    pub(super) fn aggregate_parameters<'q>(
        &self,
        f: &ast::FunctionCall,
        s: &mut Scope<'q>,
    ) -> Result<Vec<(Value, Type)>> {
        let mut parameters = Vec::new();
        for p in f.parameters.iter().flatten() {
            let bound = self.expr(p, s)?;
            match bound.as_literal() {
                Some(v) => parameters.push((v.clone(), bound.ty.clone())),
                None => {
                    let text = format!("Parameter for function '{}' expected to have constant value", f.name);
                    return Err(Error::new(Code::BadArguments, text));
                }
            }
        }
        Ok(parameters)
    }

    /// The parameters without their types. One that stands for values of the first argument comes in that argument's type; not so
    /// in states, whose stored types have their parameters as they were given.
    pub(super) fn parameter_values(
        &self,
        f: &ast::FunctionCall,
        name: &str,
        given: &[(Value, Type)],
        args: &[Expr],
    ) -> Result<Vec<Value>> {
        let mut values: Vec<Value> = given.iter().map(|(value, ty)| parameter(value, ty)).collect();
        let (Some((value, ty)), Some(arg)) = (given.first(), args.first()) else { return Ok(values) };
        let (from, to) = (ty.base(), arg.ty.base());
        let fitted = match name.strip_suffix("If").unwrap_or(name) {
            "groupArrayInsertAt" if !value.is_null() && is_carried_otherwise(from, to) => {
                match super::cast(Expr::literal(value.clone(), from.clone()), to, &self.env.context) {
                    Ok(default) => default.as_literal().cloned(),
                    Err(_) if matches!(f.form, ast::CallForm::Stored) => None,
                    Err(e) => return Err(e),
                }
            }
            "sumMapFiltered" | "sumMapFilteredWithOverflow" => chosen_keys(value, from, to),
            _ => None,
        };
        if let (Some(fitted), Some(first)) = (fitted, values.first_mut()) {
            *first = fitted;
        }
        Ok(values)
    }

    pub(super) fn aggregate_arguments<'q>(&self, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Vec<Expr>> {
        let mut args = Vec::with_capacity(f.args.len());
        for a in f.args.iter().filter(|a| !crate::sql::means_rows(&f.name, a)) {
            self.argument(a, s, &mut args)?;
        }
        // Inside of a lambda it is a column from outside, as long as it reads nothing of the lambda's.
        if args.iter().any(|a| a.reads_parameters(0)) {
            return Err(Error::unsupported(format!("aggregate function {} of a lambda's parameter", f.name)));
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
        let mut key = format!("{}{parameters:?}(", name);
        for a in &args {
            key.push_str(&a.key());
            key.push(',');
        }
        let (id, ty) = match s.aggs.iter().find(|(_, k, _)| *k == key) {
            Some((id, _, call)) => (*id, call.resolved.result.clone()),
            None => {
                let resolved = Arc::new(resolve(name, parameters, &types)?);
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

    /// Makes of the arguments what the function takes.
    pub(super) fn prepared(&self, name: &str, args: &mut [Expr]) -> Result<()> {
        if let Some(first) = args.first_mut()
            && let Some(to) = with_texts(name, std::slice::from_ref(&first.ty)).pop()
        {
            match to {
                to if to == first.ty => {}
                to if *to.base() == Type::String => {
                    *first = super::call_named("toString", vec![first.clone()], &self.env.context)?;
                }
                to => *first = super::cast(first.clone(), &to, &self.env.context)?,
            }
        }
        for a in args {
            let plain = a.ty.without_inner_dictionaries();
            if plain != a.ty && !matches!(a.ty, Type::LowCardinality(_)) {
                *a = super::coerce(a.clone(), &plain, &self.env.context)?;
            }
        }
        Ok(())
    }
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

/// Functions that ClickHouse takes off the arguments of `uniq`, as equal results mean equal arguments. The count is the same
/// up to 65,536; beyond, the estimate is that of the argument's hashes.
const INJECTIVE: &[&str] = &[
    "IPv4NumToString",
    "IPv4ToIPv6",
    "IPv6NumToString",
    "UUIDNumToString",
    "bin",
    "bitNot",
    "concat",
    "hex",
    "negate",
    "reverse",
    "toString",
];

fn without_injective(e: &Expr) -> Expr {
    match &e.kind {
        ExprKind::Call { function, args } if args.len() == 1 => {
            let inner = &args[0];
            // A tuple of NULL is no NULL.
            if INJECTIVE.contains(&function.name) || function.name == "tuple" && !inner.ty.is_nullable() {
                without_injective(inner)
            } else {
                e.clone()
            }
        }
        _ => e.clone(),
    }
}

/// Whether a value of `from` means something else, or nothing, in the carrier of `to`.
fn is_carried_otherwise(from: &Type, to: &Type) -> bool {
    match (from, to) {
        // ClickHouse takes days for seconds there, and no float.
        (Type::Date | Type::Date32 | Type::Float32 | Type::Float64, Type::DateTime64(..)) => false,
        (_, Type::String | Type::FixedString(_) | Type::Nothing) => false,
        // CAST would cut what does not fit.
        _ if to.is_integer() => false,
        _ => *from == Type::String || to.is_enum() || has_ticks(from) || has_ticks(to),
    }
}

/// Whether numbers in it are carried in parts of a unit.
fn has_ticks(ty: &Type) -> bool {
    match ty.base() {
        Type::Array(item) => has_ticks(item),
        Type::Map(key, value) => has_ticks(key) || has_ticks(value),
        Type::Tuple(parts) => parts.iter().any(|(_, part)| has_ticks(part)),
        Type::Wide(wide) => wide.scale() > 0,
        other => other.scale().is_some(),
    }
}

/// The keys that sumMapFiltered chooses, in the scale of those that its argument has; without those that this has not. A number
/// without a scale is no key with one, nor the reverse. None where the scales are the same.
fn chosen_keys(chosen: &Value, ty: &Type, argument: &Type) -> Option<Value> {
    let keys = match argument {
        Type::Tuple(sides) => sides.first()?.1.base(),
        keys => keys,
    };
    let (Value::Array(chosen), Type::Array(from), Type::Array(to)) = (chosen, ty, keys) else { return None };
    let (from, to) = (from.base(), to.base());
    if from.scale().unwrap_or(0) == to.scale().unwrap_or(0) {
        return None;
    }
    let rescaled = |key: &Value| -> Option<Value> {
        let Some(ticks) = key.as_i128() else { return Some(key.clone()) };
        let (own, wanted) = (from.scale()?, to.scale()?);
        let factor = 10i128.checked_pow(u32::from(own.abs_diff(wanted)))?;
        let ticks =
            if own < wanted { ticks.checked_mul(factor) } else { (ticks % factor == 0).then_some(ticks / factor) }?;
        if matches!(to, Type::Decimal(..)) {
            Some(Value::Decimal(ticks))
        } else {
            i64::try_from(ticks).ok().map(Value::Int)
        }
    };
    Some(Value::Array(chosen.iter().filter_map(rescaled).collect()))
}

/// Parameters go without their types, so that one with digits behind the point (Decimal, DateTime64) is a plain number.
fn parameter(value: &Value, ty: &Type) -> Value {
    let (Some(ticks), Some(scale)) = (value.as_i128(), ty.base().scale()) else { return value.clone() };
    let unit = 10i128.pow(u32::from(scale));
    match (i64::try_from(ticks / unit), ticks % unit) {
        (Ok(whole), 0) => u64::try_from(whole).map_or(Value::Int(whole), Value::UInt),
        _ => Value::Float(ticks as f64 / unit as f64),
    }
}
