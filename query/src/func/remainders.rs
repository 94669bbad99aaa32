//! Remainders as old partition keys have them, and those that are NULL where there is none.

use super::arithmetic::{
    float_remainder, float_vals, least, least_division, modulo_type, positive_modulo_type, zero_division,
};
use super::num::{Native, Vals, array, illegal_pair, int_of, int_shape, try_zip, vals, wide_vals, zip};
use super::{Arg, Call, FUNCTION, Family, Function, wide};
use crate::with_native;
use arrow::array::ArrayRef;
use arrow::buffer::NullBuffer;
use olly_types::views::with_nulls;
use olly_types::{Result, Type};

const BASE: Function = Function { family: Family::Arithmetic, arity: (2, 2), ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "moduloLegacy",
        syntax: "moduloLegacy(a, b)",
        description: "The remainder as C++ has it: both sides in their common type, the result in that of the divisor.",
        examples: &["SELECT moduloLegacy(10, 3)"],
        infer: legacy_type,
        eval: legacy,
        ..BASE
    },
    Function {
        name: "positiveModuloOrNull",
        aliases: &["positive_modulo_or_null", "pmodOrNull"],
        case_insensitive: true,
        syntax: "positiveModuloOrNull(a, b)",
        description: "positiveModulo that is NULL where the division has no result.",
        examples: &["SELECT positiveModuloOrNull(-1, 10)"],
        infer: |a| match (&a[0].ty, &a[1].ty) {
            (x, y) if wide::is_number(x) && wide::is_number(y) => positive_modulo_type(a).map(Type::nullable),
            (x, y) => Err(illegal_pair(x, y, "positiveModuloOrNull")),
        },
        eval: positive_or_null,
        ..BASE
    },
];

fn legacy_type(args: &[Arg]) -> Result<Type> {
    let (a, b) = (&args[0].ty, &args[1].ty);
    match (int_shape(a), int_shape(b)) {
        (Some((sa, _)), Some((sb, bytes))) => Ok(int_of(sa || sb, bytes)),
        _ if a.is_number() && b.is_number() => modulo_type(args, "moduloLegacy"),
        _ => Err(illegal_pair(a, b, "moduloLegacy")),
    }
}

fn legacy(call: &Call<'_>) -> Result<ArrayRef> {
    let (Some(a), Some(b)) = (int_shape(&call.types[0]), int_shape(&call.types[1])) else {
        let (x, y) = (vals::<f64>(call, 0)?, vals::<f64>(call, 1)?);
        return Ok(array(zip(&x, &y, call.rows, |x, y| float_remainder(x, y, false))));
    };
    // The usual arithmetic conversions: at least 32 bits, and unsigned where the wider side is.
    let wide = |(signed, bytes): (bool, u8)| (signed || bytes < 4, bytes.max(4));
    let ((sa, na), (sb, nb)) = (wide(a), wide(b));
    let bits = u32::from(na.max(nb)) * 8;
    let signed = if na == nb {
        sa && sb
    } else if na > nb {
        sa
    } else {
        sb
    };
    let common = |v: i128| {
        let low = v & ((1 << bits) - 1);
        if signed && low >> (bits - 1) != 0 { low - (1 << bits) } else { low }
    };
    let lowest = -(1i128 << (bits - 1));
    let values = try_zip(&wide_vals(call, 0)?, &wide_vals(call, 1)?, call.rows, |x, y| match (common(x), common(y)) {
        (_, 0) => Err(zero_division()),
        (x, -1) if x == lowest => Err(least_division()),
        (x, y) => Ok(x % y),
    })?;
    with_native!(call.result, T => Ok(array(values.into_iter().map(T::of_i128).collect::<Vec<T>>())))
}

/// A column that is NULL where the values are None.
fn or_null<T: Native>(values: Vec<Option<T>>) -> Result<ArrayRef> {
    let valid = NullBuffer::from(values.iter().map(Option::is_some).collect::<Vec<bool>>());
    let plain = array(values.into_iter().map(Option::unwrap_or_default).collect::<Vec<T>>());
    with_nulls(&plain, Some(valid))
}

fn positive_or_null(call: &Call<'_>) -> Result<ArrayRef> {
    if call.result.base().is_float() {
        let (x, y) = (float_vals(call, 0)?, float_vals(call, 1)?);
        return or_null(zip(&x, &y, call.rows, |x, y| (y != 0.0).then(|| float_remainder(x, y, true))));
    }
    if wide::takes_part(call) {
        return wide::positive_modulo_or_null(call);
    }
    let (x, y): (Vals<i128>, Vals<i128>) = (wide_vals(call, 0)?, wide_vals(call, 1)?);
    let lowest = least(&call.types[0]).filter(|_| least(&call.types[1]).is_some());
    let values = zip(&x, &y, call.rows, |x, y| match y {
        0 => None,
        -1 if Some(x) == lowest => None,
        y => Some(x.rem_euclid(y.abs())),
    });
    with_native!(call.result.base(), T => or_null(values.into_iter().map(|v| v.map(T::of_i128)).collect::<Vec<Option<T>>>()))
}
