//! and, or, xor, not with three-valued logic.

use super::num::*;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality, Nulls};
use crate::expr::{internal, metered};
use arrow::array::{Array, ArrayRef, BooleanArray, UInt8Array};
use arrow::buffer::{BooleanBuffer, Buffer};
use arrow::compute::kernels::boolean;
use olly_types::{Result, Type};
use std::sync::Arc;

const BASE: Function = Function {
    family: Family::Logical,
    nulls: Nulls::Own,
    low_cardinality: LowCardinality::Plain,
    arity: (2, usize::MAX),
    never_fails: true,
    ..FUNCTION
};

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "and",
        case_insensitive: true,
        tells_too_few: true,
        syntax: "and(a, b, …), a AND b",
        description: "Whether all values are non-zero. NULL unless a zero decides.",
        examples: &["SELECT and(1, 0)"],
        infer: |a| result(a, "and"),
        eval: |c| fold(c, boolean::and_kleene),
        ..BASE
    },
    Function {
        name: "or",
        case_insensitive: true,
        tells_too_few: true,
        syntax: "or(a, b, …), a OR b",
        description: "Whether any value is non-zero. NULL unless a non-zero decides.",
        examples: &["SELECT or(1, 0)"],
        infer: |a| result(a, "or"),
        eval: |c| fold(c, boolean::or_kleene),
        ..BASE
    },
    Function {
        name: "xor",
        case_insensitive: true,
        tells_too_few: true,
        syntax: "xor(a, b, …)",
        description: "Whether an odd number of values is non-zero.",
        examples: &["SELECT xor(1, 1)"],
        nulls: Nulls::Propagate,
        infer: |a| result(a, "xor"),
        eval: xor,
        ..BASE
    },
    Function {
        name: "not",
        case_insensitive: true,
        syntax: "not(a), NOT a",
        description: "Whether the value is zero.",
        examples: &["SELECT not(0)"],
        arity: (1, 1),
        nulls: Nulls::Propagate,
        low_cardinality: LowCardinality::Dictionary,
        infer: |a| result(a, "not"),
        eval: not,
        ..BASE
    },
];

fn result(args: &[Arg], name: &str) -> Result<Type> {
    for arg in args {
        let base = arg.ty.base();
        if !base.is_number() && *base != Type::Nothing {
            return Err(illegal(&arg.ty, name));
        }
    }
    // To AND and OR a Nullable(Bool) is a number.
    let is_bool = |ty: &Type| *ty.base() == Type::Bool && !(ty.is_nullable() && matches!(name, "and" | "or"));
    let ty = if args.iter().any(|a| is_bool(&a.ty)) { Type::Bool } else { Type::UInt8 };
    Ok(if args.iter().any(|a| a.ty.is_nullable()) { Type::nullable(ty) } else { ty })
}

/// Non-zero as a mask; NULL stays NULL.
pub(crate) fn truth(array: &ArrayRef) -> Result<BooleanArray> {
    use arrow::array::AsArray;
    let values = match array.data_type() {
        arrow::datatypes::DataType::UInt8 => non_zero(array.as_primitive::<arrow::datatypes::UInt8Type>().values()),
        arrow::datatypes::DataType::Float32 | arrow::datatypes::DataType::Float64 => {
            let floats = borrowed::<f64>(array)?;
            BooleanBuffer::collect_bool(floats.len(), |row| floats[row] != 0.0)
        }
        _ => {
            let numbers = borrowed::<u64>(array)?;
            BooleanBuffer::collect_bool(numbers.len(), |row| numbers[row] != 0)
        }
    };
    Ok(BooleanArray::new(values, array.nulls().cloned()))
}

/// The rows that meet a condition: its [`truth`], where NULL is false.
pub(crate) fn meeting(condition: &ArrayRef) -> Result<BooleanArray> {
    if let arrow::datatypes::DataType::Dictionary(_, plain) = condition.data_type() {
        return meeting(&metered::cast(condition, plain).map_err(internal)?);
    }
    let (yes, known) = truth(condition)?.into_parts();
    Ok(BooleanArray::new(known.map_or_else(|| yes.clone(), |known| &yes & known.inner()), None))
}

/// Which bytes are not zero, eight at a time: each condition of a query comes by here.
fn non_zero(bytes: &[u8]) -> BooleanBuffer {
    const LOW: u64 = 0x7f7f_7f7f_7f7f_7f7f;
    let bits = |eight: [u8; 8]| {
        let n = u64::from_le_bytes(eight);
        // The sum carries into the top bit of each byte that has a lower one; the product puts these side by side in its top byte.
        let tops = (((n & LOW) + LOW) | n) & !LOW;
        ((tops >> 7).wrapping_mul(0x0102_0408_1020_4080) >> 56) as u8
    };
    let (whole, rest) = bytes.as_chunks::<8>();
    let mut last = [0u8; 8];
    last[..rest.len()].copy_from_slice(rest);
    let mut packed = vec![0u8; bytes.len().div_ceil(8)];
    packed.iter_mut().zip(whole).for_each(|(to, eight)| *to = bits(*eight));
    if let Some(to) = packed.get_mut(whole.len()) {
        *to = bits(last);
    }
    BooleanBuffer::new(Buffer::from_vec(packed), 0, bytes.len())
}

/// Back from [`truth`], eight at a time too.
pub(crate) fn to_flags(mask: &BooleanArray) -> ArrayRef {
    // Each byte gets all bits and keeps its own, which the sum carries to its top.
    let spread = |bits: u8| {
        let own = (u64::from(bits) * 0x0101_0101_0101_0101) & 0x8040_2010_0804_0201;
        (((own + 0x7f7f_7f7f_7f7f_7f7f) >> 7) & 0x0101_0101_0101_0101).to_le_bytes()
    };
    let packed = mask.values().sliced();
    let eights: Vec<[u8; 8]> = packed.iter().take(mask.len().div_ceil(8)).map(|bits| spread(*bits)).collect();
    let mut flags = eights.into_flattened();
    flags.truncate(mask.len());
    Arc::new(UInt8Array::new(flags.into(), mask.nulls().cloned()))
}

type Kernel = fn(&BooleanArray, &BooleanArray) -> std::result::Result<BooleanArray, arrow::error::ArrowError>;

fn fold(call: &Call<'_>, kernel: Kernel) -> Result<ArrayRef> {
    let mut all = truth(&call.array(0)?)?;
    for i in 1..call.args.len() {
        all = kernel(&all, &truth(&call.array(i)?)?).map_err(internal)?;
    }
    Ok(to_flags(&all))
}

fn xor(call: &Call<'_>) -> Result<ArrayRef> {
    let mut odd = vec![false; call.rows];
    for i in 0..call.args.len() {
        let mask = truth(&call.array(i)?)?;
        odd.iter_mut().zip(mask.values().iter()).for_each(|(o, m)| *o ^= m);
    }
    Ok(flags(odd))
}

fn not(call: &Call<'_>) -> Result<ArrayRef> {
    Ok(to_flags(&BooleanArray::new(!truth(&call.array(0)?)?.values(), None)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_byte_but_zero_is_true_wherever_it_stands() {
        let bytes: Vec<u8> = (0..=255u8).flat_map(|n| [n, 0, n]).collect();
        for (from, len) in (0..8).flat_map(|from| [0, 1, 7, 8, 9, 64, 760].map(|len| (from, len))) {
            let some = &bytes[from..from + len];
            assert_eq!(non_zero(some), BooleanBuffer::collect_bool(len, |i| some[i] != 0));
        }
    }

    #[test]
    fn each_bit_becomes_a_flag_wherever_it_stands() {
        let all = BooleanBuffer::new(Buffer::from_iter(0..=255u8), 0, 2048);
        for (from, len) in (0..9).flat_map(|from| [0, 1, 7, 8, 9, 64, 2039].map(|len| (from, len))) {
            let some = all.slice(from, len);
            assert_eq!(&to_flags(&BooleanArray::new(some.clone(), None)), &flags(some.iter().collect()));
        }
    }
}
