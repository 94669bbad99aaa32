//! Conversions that give a default where the value does not fit: accurateCastOrDefault and the toXOrDefault.

use super::conversion::{decimal_type, possible};
use super::conversion_cast::{accurate_values, never_fits, with_zone_of};
use super::conversion_time::{datetime_type, datetime64_type};
use super::datetime::constant_text;
use super::{Arg, Call, FUNCTION, Family, Function, Nulls};
use crate::expr::internal;
use crate::expr::metered::array_of;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

pub(super) const OR_DEFAULT: Function =
    Function { family: Family::Conversion, nulls: Nulls::Own, sees_nothing: true, ..FUNCTION };

macro_rules! decimal {
    ($name:literal, $digits:literal) => {
        Function {
            name: $name,
            arity: (2, 3),
            syntax: concat!($name, "(x, scale[, default])"),
            description: "The value as a decimal, the default where it does not fit.",
            examples: &[concat!("SELECT ", $name, "('x', 2)")],
            infer: |a| or_default_type(a, 2, decimal_type(&of_text(a), $digits)?),
            eval: |c| or_default(c, 2),
            ..OR_DEFAULT
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    decimal!("toDecimal32OrDefault", 9),
    decimal!("toDecimal64OrDefault", 18),
    decimal!("toDecimal128OrDefault", 38),
    decimal!("toDecimal256OrDefault", 76),
    Function {
        name: "toDateTimeOrDefault",
        arity: (1, 3),
        syntax: "toDateTimeOrDefault(x[, zone[, default]])",
        description: "The value as DateTime, the default where it does not fit.",
        examples: &["SELECT toDateTimeOrDefault('x', 'UTC')"],
        infer: |a| or_default_type(a, 2, datetime_type(&of_text(a), "toDateTimeOrDefault")?),
        eval: |c| or_default(c, 2),
        ..OR_DEFAULT
    },
    Function {
        name: "toDateTime64OrDefault",
        arity: (2, 4),
        syntax: "toDateTime64OrDefault(x, precision[, zone[, default]])",
        description: "The value as DateTime64, the default where it does not fit.",
        examples: &["SELECT toDateTime64OrDefault('x', 3, 'UTC')"],
        infer: |a| or_default_type(a, 3, datetime64_type(&of_text(a), "toDateTime64OrDefault")?),
        eval: |c| or_default(c, 3),
        ..OR_DEFAULT
    },
    Function {
        name: "accurateCastOrDefault",
        arity: (2, 3),
        syntax: "accurateCastOrDefault(x, type[, default])",
        description: "The value in the type where it fits exactly, else the default.",
        examples: &["SELECT accurateCastOrDefault(300, 'Int8')"],
        infer: |a| {
            let ty = with_zone_of(Type::parse(&constant_text(&a[1], "accurateCastOrDefault")?)?, a[0].ty.base());
            if !ty.can_be_nullable() && !matches!(ty, Type::Nullable(_)) {
                return Err(Error::unsupported(format!("accurateCastOrDefault of {} to {ty}", a[0].ty)));
            }
            let plain = or_default_type(a, 2, ty.clone())?;
            Ok(if *ty.unnamed() == plain { ty } else { plain })
        },
        eval: |c| or_default(c, 2),
        ..OR_DEFAULT
    },
];

/// The arguments with a text in the place of the value: the type is the same for all, NULL too, but for the zone of a time.
fn of_text(args: &[Arg]) -> Vec<Arg> {
    let mut args = args.to_vec();
    if let Some(first) = args.first_mut() {
        first.ty = if first.ty.base().time_zone().is_none() { Type::String } else { first.ty.base().clone() };
    }
    args
}

/// The type, if the default in argument `at` is of it.
pub(super) fn or_default_type(args: &[Arg], at: usize, ty: Type) -> Result<Type> {
    let ty = if matches!(ty, Type::Nullable(_)) { ty } else { ty.base().clone() };
    match args.get(at) {
        Some(default) if !default.ty.equals_but_for_zones(&ty) => {
            let text = format!("Default value type should be same as cast type. Expected {ty}. Actual {}", default.ty);
            return Err(Error::new(Code::BadArguments, text));
        }
        _ => {}
    }
    if *args[0].ty.base() != Type::Nothing && !never_fits(&args[0].ty, &ty) {
        possible(&args[0].ty, &Type::nullable(ty.clone()))?;
    }
    Ok(ty)
}

/// The value where it fits, as NULL does in a Nullable type alone; else argument `at`, or the type's own default.
pub(super) fn or_default(call: &Call<'_>, at: usize) -> Result<ArrayRef> {
    let result = call.result.unnamed();
    let otherwise = if call.args.len() > at {
        call.array(at)?
    } else {
        let default = super::filler(result);
        array_of(&vec![default; call.rows], result)?
    };
    let keeps_null = result.is_nullable();
    if *call.types[0].base() == Type::Nothing {
        return if keeps_null { array_of(&vec![Value::Null; call.rows], result) } else { Ok(otherwise) };
    }
    let values = call.array(0)?;
    let tried = accurate_values(&values, &call.types[0], result.base(), call.context)?;
    let valid = arrow::compute::is_not_null(&tried).map_err(internal)?;
    if keeps_null {
        let was_null = arrow::compute::is_null(&values).map_err(internal)?;
        let kept = arrow::compute::or(&valid, &was_null).map_err(internal)?;
        return super::blend::blend(&kept, &tried, &otherwise);
    }
    let plain = crate::expr::without_nulls(&tried, &Type::nullable(result.clone()))?;
    super::blend::blend(&valid, &plain, &otherwise)
}
