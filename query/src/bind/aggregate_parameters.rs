//! The parameters of aggregates, as in `quantile(0.9)(x)`. Aggregates get them without their types, so what a type says of a value is
//! worked into the value here.

use super::{Binder, Scope};
use crate::agg::combinator::{self, Combined};
use crate::agg::{Aggregate, FirstParameter, registry};
use crate::expr::Expr;
use crate::sql::ast;
use arrow::datatypes::i256;
use olly_types::text::parse_decimal;
use olly_types::ty::StateOf;
use olly_types::{Code, Error, Result, Type, Value};

impl Binder<'_> {
    /// The parameters of a call, each with its type. 36 for one that is no constant.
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
    ///
    /// # Errors
    /// 48 where a state, or one of the elements under -Tuple, would take it for another value.
    pub(super) fn parameter_values(
        &self,
        f: &ast::FunctionCall,
        name: &str,
        given: &[(Value, Type)],
        args: &[Expr],
    ) -> Result<Vec<Value>> {
        if let Some(arg) = args.first().filter(|_| !f.form.is_stored()) {
            interpolates_no_decimals(name, &arg.ty)?;
        }
        let mut values: Vec<Value> = given.iter().map(|(value, ty)| parameter(value, ty)).collect();
        let (Some((value, ty)), Some(arg)) = (given.first(), args.first()) else { return Ok(values) };
        if Combined::find(name).is_some_and(|function| matches!(function.base().first_parameter, FirstParameter::Grid))
        {
            exact_grid(f, name, given, &arg.ty, &mut values)?;
        }
        let (from, all) = (ty.base(), first_arguments(name, &arg.ty));
        let is_free = !name.contains("State") && all.windows(2).all(|pair| matches!(pair, [(_, a), (_, b)] if a == b));
        for (declared, to) in all {
            let refused = || Error::unsupported(format!("{name} of {to} with a parameter of {from}"));
            let fitted = match declared.first_parameter {
                FirstParameter::Filler
                    if from.is_wide() && to.is_string() && !value.is_null() && !f.form.is_stored() =>
                {
                    return Err(refused());
                }
                FirstParameter::Filler if !value.is_null() && is_carried_otherwise(from, to) => {
                    match super::cast(Expr::literal(value.clone(), from.clone()), to, &self.env.context) {
                        Ok(default) => default.as_literal().cloned(),
                        Err(_) if f.form.is_stored() => None,
                        Err(e) => return Err(e),
                    }
                }
                FirstParameter::Keys => chosen_keys(value, from, to),
                _ => None,
            };
            let (Some(fitted), Some(first)) = (fitted, values.first_mut()) else { continue };
            if is_free {
                *first = fitted;
            } else if !f.form.is_stored() && !is_same(first, &fitted) {
                return Err(refused());
            }
        }
        Ok(values)
    }
}

/// Start, end, step and window of a grid as texts where they have digits behind the point: a float may be off by a tick. States keep
/// the floats that their stored types have.
///
/// # Errors
/// 48 where that would move the grid of a state.
fn exact_grid(
    f: &ast::FunctionCall,
    name: &str,
    given: &[(Value, Type)],
    arg: &Type,
    values: &mut [Value],
) -> Result<()> {
    let of_states = name.contains("State") || name.contains("Merge");
    for (value, (ticks, ty)) in values.iter_mut().zip(given).take(4) {
        let (&Value::Float(seconds), Some(ticks), Some(scale)) = (&*value, ticks.as_i128(), ty.base().scale()) else {
            continue;
        };
        let text = format!("{ticks}e-{scale}");
        if !of_states {
            *value = Value::bytes(text);
        } else if let Some(digits) = digits_of_times(arg).filter(|_| !f.form.is_stored())
            && parse_decimal(text.as_bytes(), 38, digits)? != (seconds * 10f64.powi(i32::from(digits))) as i128
        {
            return Err(Error::unsupported(format!("{name} with this parameter of {ty} (write the text '{text}')")));
        }
    }
    Ok(())
}

/// The precision of the DateTime64 that a first argument is, or holds first.
fn digits_of_times(ty: &Type) -> Option<u8> {
    match ty.base() {
        Type::DateTime64(digits, _) => Some(*digits),
        Type::Array(item) => digits_of_times(item),
        Type::Tuple(parts) => digits_of_times(&parts.first()?.1),
        Type::AggregateFunction(state) => digits_of_times(state.arguments.first()?),
        _ => None,
    }
}

/// 43 for decimals in `quantileExactInclusive` and `…Exclusive`, which have an answer for the sake of stored texts.
fn interpolates_no_decimals(name: &str, ty: &Type) -> Result<()> {
    let is_one = |own: &str| own.ends_with("ExactInclusive") || own.ends_with("ExactExclusive");
    let found = first_arguments(name, ty).into_iter().find(|(declared, ty)| is_one(declared.name) && ty.is_decimal());
    found.map_or(Ok(()), |(declared, ty)| Err(crate::func::num::illegal(ty, declared.name)))
}

/// The aggregate inside of a name's suffixes, with each type in which these give it a first argument: several behind -Tuple, and none
/// behind -Merge, whose parameters are those of its states.
fn first_arguments<'t>(name: &str, ty: &'t Type) -> Vec<(&'static Aggregate, &'t Type)> {
    if let Some(aggregate) = registry::find(name) {
        return vec![(aggregate, ty.base())];
    }
    let Some((rest, suffix)) = combinator::all().iter().find_map(|c| Some((name.strip_suffix(c.name)?, c.name))) else {
        return Vec::new();
    };
    match (suffix, ty.base()) {
        ("Array" | "ForEach", Type::Array(item)) | ("Map", Type::Map(_, item)) => first_arguments(rest, item),
        ("Tuple", Type::Tuple(parts)) => parts.iter().flat_map(|(_, part)| first_arguments(rest, part)).collect(),
        ("Merge" | "Tuple", _) => Vec::new(),
        _ => first_arguments(rest, ty),
    }
}

/// Whether an aggregate makes the same of both.
fn is_same(a: &Value, b: &Value) -> bool {
    match (a, b) {
        (Value::Array(a), Value::Array(b)) | (Value::Tuple(a), Value::Tuple(b)) => {
            a.len() == b.len() && a.iter().zip(b.iter()).all(|(a, b)| is_same(a, b))
        }
        (Value::Float(a), Value::Float(b)) => a == b || a.is_nan() && b.is_nan(),
        _ => a == b || a.as_i128().is_some_and(|n| Some(n) == b.as_i128()),
    }
}

/// Refuses an aggregate that a text names (`arrayReduce`) where it would take the numbers of its parameter for ticks.
pub(super) fn check_named(text: &[u8], first: &Type) -> Result<()> {
    // The name of an aggregate has few suffixes; a text may have millions.
    let call = StateOf::of_call(&String::from_utf8_lossy(text));
    let Some(call) = call.ok().filter(|call| combinator::is_aggregate(&call.function)) else { return Ok(()) };
    let with_ticks = first_arguments(&call.function, first).into_iter().find(|(_, ty)| has_ticks(ty));
    let Some((declared, ty)) = with_ticks else { return Ok(()) };
    let of_values = matches!(declared.first_parameter, FirstParameter::Filler | FirstParameter::Keys);
    let is_compound = |value: &Value| matches!(value, Value::Array(_) | Value::Tuple(_) | Value::Map(_));
    if of_values && call.parameters()?.first().is_some_and(is_compound) {
        return Err(Error::unsupported(format!("'{}' of {ty} (call the aggregate itself, with -Array)", call.call())));
    }
    Ok(())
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

/// Chosen keys as the argument carries its own, without those that it cannot have. None where they are no array.
fn chosen_keys(chosen: &Value, ty: &Type, argument: &Type) -> Option<Value> {
    let keys = match argument {
        Type::Tuple(sides) => sides.first()?.1.base(),
        keys => keys,
    };
    let (Value::Array(chosen), Type::Array(from), Type::Array(to)) = (chosen, ty, keys) else { return None };
    Some(Value::Array(chosen.iter().filter_map(|key| chosen_key(key, from, to)).collect()))
}

/// One of them, or a part of one. A number without a scale is no key with one, nor the reverse, and no key is one of another width or kind.
fn chosen_key(key: &Value, from: &Type, to: &Type) -> Option<Value> {
    let width = |ty: &Type| ty.decimal_digits().map(|(digits, _)| [9, 18, 38].map(|most| digits > most));
    match (key, from.base(), to.base()) {
        (Value::Null, ..) => Some(Value::Null),
        (Value::Array(items), Type::Array(from), Type::Array(to)) => {
            items.iter().map(|item| chosen_key(item, from, to)).collect::<Option<_>>().map(Value::Array)
        }
        (Value::Tuple(parts), Type::Tuple(from), Type::Tuple(to)) if from.len() == to.len() => {
            let types = from.iter().zip(to.iter());
            let parts = parts.iter().zip(types).map(|(part, ((_, from), (_, to)))| chosen_key(part, from, to));
            parts.collect::<Option<_>>().map(Value::Tuple)
        }
        (Value::Float(f), _, Type::Float32) => (f.is_nan() || f64::from(*f as f32) == *f).then(|| key.clone()),
        (Value::Bytes(bytes), Type::Wide(from), Type::Wide(to)) if from != to => {
            let ticks = rescaled(from.get(bytes), from.scale(), to.scale())?;
            (!from.is_integer() && !to.is_integer()).then(|| Value::Bytes(to.carried(ticks).into()))
        }
        (_, from, Type::Ipv4) if from.is_integer() => None,
        (_, from, to) if width(from).zip(width(to)).is_some_and(|(own, wanted)| own != wanted) => None,
        (_, from, to) if from.scale().unwrap_or(0) == to.scale().unwrap_or(0) => Some(key.clone()),
        (_, from, to) => {
            let Some(ticks) = key.as_i128() else { return Some(key.clone()) };
            let ticks = rescaled(i256::from_i128(ticks), from.scale()?, to.scale()?)?.to_i128()?;
            if matches!(to, Type::Decimal(..)) {
                Some(Value::Decimal(ticks))
            } else {
                i64::try_from(ticks).ok().map(Value::Int)
            }
        }
    }
}

/// Ticks in another scale; None where that has no such number.
fn rescaled(ticks: i256, own: u8, wanted: u8) -> Option<i256> {
    let factor = i256::from_i128(10).checked_pow(u32::from(own.abs_diff(wanted)))?;
    if own < wanted {
        return ticks.checked_mul(factor);
    }
    ticks.checked_div(factor).filter(|whole| whole.wrapping_mul(factor) == ticks)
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
