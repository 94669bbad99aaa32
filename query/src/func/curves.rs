//! Several whole numbers as one, near where they are near: Morton's Z-order curve and Hilbert's curve, there and back.

use super::num::{Vals, array, illegal, vals};
use super::{Arg, Call, FUNCTION, Family, Function};
use arrow::array::{ArrayRef, AsArray, StructArray};
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

const BASE: Function = Function { family: Family::Other, ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "mortonEncode",
        syntax: "mortonEncode([factors, ]x, …)",
        description: "The bits of up to eight numbers in turn; factors of 1 to 8 spread a number's bits first.",
        examples: &["SELECT mortonEncode(1, 2, 3)"],
        infer: |a| encoded_type(a, "mortonEncode", &MORTON),
        eval: |c| encode(c, &MORTON),
        ..BASE
    },
    Function {
        name: "mortonDecode",
        arity: (2, 2),
        syntax: "mortonDecode(size or factors, code)",
        description: "The numbers of a code that mortonEncode made.",
        examples: &["SELECT mortonDecode(3, 53)"],
        never_constant: |_| true,
        infer: |a| decoded_type(a, "mortonDecode", &MORTON),
        eval: |c| decode(c, &MORTON),
        ..BASE
    },
    Function {
        name: "hilbertEncode",
        syntax: "hilbertEncode([bits, ]x[, y])",
        description: "How far along Hilbert's curve a point lies; numbers are shifted left by the bits first.",
        examples: &["SELECT hilbertEncode(3, 4)"],
        infer: |a| encoded_type(a, "hilbertEncode", &HILBERT),
        eval: |c| encode(c, &HILBERT),
        ..BASE
    },
    Function {
        name: "hilbertDecode",
        arity: (2, 2),
        syntax: "hilbertDecode(size or bits, code)",
        description: "The point of a code that hilbertEncode made.",
        examples: &["SELECT hilbertDecode(2, 31)"],
        never_constant: |_| true,
        infer: |a| decoded_type(a, "hilbertDecode", &HILBERT),
        eval: |c| decode(c, &HILBERT),
        ..BASE
    },
];

struct Curve {
    /// Most numbers in a code.
    most: usize,
    /// What a tuple before the numbers may hold.
    factors: std::ops::RangeInclusive<u64>,
    /// What a number becomes by its factor, and back.
    widen: fn(u64, u64) -> u64,
    narrow: fn(u64, u64) -> u64,
    encode: fn(&[u64]) -> u64,
    decode: fn(u64, usize) -> Vec<u64>,
}

const MORTON: Curve = Curve {
    most: 8,
    factors: 1..=8,
    widen: |n, factor| spread(n, factor) << (factor - 1),
    narrow: |n, factor| gather(n >> (factor - 1), factor),
    encode: |numbers| numbers.iter().zip(0..).fold(0, |code, (n, i)| code | spread(*n, numbers.len() as u64) << i),
    decode: |code, size| (0..size).map(|i| gather(code >> i, size as u64)).collect(),
};

const HILBERT: Curve = Curve {
    most: 2,
    factors: 0..=32,
    widen: |n, bits| n << bits,
    narrow: |n, bits| n >> bits,
    encode: |numbers| match numbers {
        [x, y] => hilbert(*x, *y),
        numbers => numbers.first().copied().unwrap_or(0),
    },
    decode: |code, size| if size == 2 { point(code).to_vec() } else { vec![code] },
};

/// A number's low bits with `every - 1` zeroes between them: as many as fit whole into 64.
fn spread(n: u64, every: u64) -> u64 {
    (0..64 / every).fold(0, |out, i| out | (n >> i & 1) << (i * every))
}

fn gather(n: u64, every: u64) -> u64 {
    (0..64 / every).fold(0, |out, i| out | (n >> (i * every) & 1) << i)
}

/// The curve in a square of 2^32 points a side; points outside are 0.
fn hilbert(x: u64, y: u64) -> u64 {
    if x.max(y) > u64::from(u32::MAX) {
        return 0;
    }
    let (mut x, mut y, mut code) = (y as u32, x as u32, 0u64);
    for bit in (0..32).rev() {
        let (right, up) = (x >> bit & 1, y >> bit & 1);
        code = code << 2 | u64::from((3 * right) ^ up);
        (x, y) = turned(x, y, right, up);
    }
    code
}

fn point(code: u64) -> [u64; 2] {
    let (mut x, mut y) = (0u32, 0u32);
    for bit in 0..32 {
        let step = (code >> (2 * bit)) as u32;
        let right = step >> 1 & 1;
        let up = (step ^ right) & 1;
        // Within the square so far.
        let low = (1u32 << bit) - 1;
        let (a, b) = turned(x, y, right, up);
        (x, y) = (a & low | right << bit, b & low | up << bit);
    }
    [u64::from(y), u64::from(x)]
}

/// A point as its quarter of the square lies: mirrored or not, x and y exchanged, in the two lower ones.
fn turned(x: u32, y: u32, right: u32, up: u32) -> (u32, u32) {
    match (right, up) {
        (_, 1) => (x, y),
        (1, _) => (!y, !x),
        _ => (y, x),
    }
}

fn encoded_type(args: &[Arg], name: &str, curve: &Curve) -> Result<Type> {
    let (factors, numbers) = match args {
        [Arg { ty: Type::Tuple(parts), .. }, numbers @ ..] => (Some(parts), numbers),
        numbers => (None, numbers),
    };
    if numbers.is_empty() && factors.is_none() {
        let text = format!("At least one UInt argument is required for function {name}");
        return Err(Error::new(Code::TooFewArgumentsForFunction, text));
    }
    let unsigned = |ty: &Type| ty.is_unsigned_integer();
    if let Some(other) = numbers.iter().find(|a| !unsigned(&a.ty)) {
        return Err(illegal(&other.ty, name));
    }
    if let Some(parts) = factors {
        if let Some((_, other)) = parts.iter().find(|(_, t)| !unsigned(t)) {
            return Err(illegal(other, name));
        }
        if parts.len() != numbers.len() {
            let text = format!("Tuple size should be equal to number of UInt arguments of function {name}");
            return Err(Error::new(Code::ArgumentOutOfBound, text));
        }
    }
    if numbers.len() > curve.most {
        let text = format!("Illegal number of UInt arguments of function {name}, max: {}", curve.most);
        return Err(Error::new(Code::TooManyArgumentsForFunction, text));
    }
    Ok(Type::UInt64)
}

fn check(factor: u64, curve: &Curve) -> Result<u64> {
    if curve.factors.contains(&factor) {
        return Ok(factor);
    }
    let text = format!("Illegal factor {factor}, should be a number in range {:?}", curve.factors);
    Err(Error::new(Code::ArgumentOutOfBound, text))
}

fn encode(call: &Call<'_>, curve: &Curve) -> Result<ArrayRef> {
    let factors: Vec<Vec<u64>> = match &call.types[0] {
        Type::Tuple(_) => {
            let tuple = call.array(0)?;
            tuple.as_struct().columns().iter().map(super::num::natives::<u64>).collect::<Result<_>>()?
        }
        _ => Vec::new(),
    };
    let from = usize::from(!factors.is_empty());
    let numbers = (from..call.args.len()).map(|i| vals::<u64>(call, i)).collect::<Result<Vec<Vals<u64>>>>()?;
    let mut point = vec![0; numbers.len()];
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        for (i, (place, number)) in point.iter_mut().zip(&numbers).enumerate() {
            *place = number.get(row);
            if let Some(factor) = factors.get(i).and_then(|f| f.get(row)) {
                *place = (curve.widen)(*place, check(*factor, curve)?);
            }
        }
        out.push((curve.encode)(&point));
    }
    Ok(array(out))
}

/// The factors that a constant says, or as many ones that change nothing.
fn factors(value: Option<&Value>, name: &str, curve: &Curve) -> Result<Vec<Option<u64>>> {
    match value {
        Some(Value::UInt(n)) if (1..=curve.most as u64).contains(n) => Ok(vec![None; *n as usize]),
        Some(Value::Tuple(parts)) if (1..=curve.most).contains(&parts.len()) => parts
            .iter()
            .map(|part| match part {
                Value::UInt(n) => check(*n, curve).map(Some),
                _ => Err(Error::new(Code::IllegalColumn, format!("Factors of function {name} must be unsigned"))),
            })
            .collect(),
        Some(_) => {
            let text = format!(
                "Illegal first argument for function {name}, should be a number in range 1-{} or a Tuple of such size",
                curve.most
            );
            Err(Error::new(Code::ArgumentOutOfBound, text))
        }
        None => Err(Error::new(Code::IllegalColumn, format!("First argument of function {name} must be constant"))),
    }
}

fn decoded_type(args: &[Arg], name: &str, curve: &Curve) -> Result<Type> {
    let size = factors(args[0].constant.as_ref(), name, curve)?.len();
    if !args[1].ty.is_unsigned_integer() {
        let text = format!("Illegal column type {} for function {name}, should be a native UInt", args[1].ty);
        return Err(Error::new(Code::IllegalColumn, text));
    }
    Ok(Type::tuple(std::iter::repeat_n(Type::UInt64, size)))
}

fn decode(call: &Call<'_>, curve: &Curve) -> Result<ArrayRef> {
    let factors = factors(call.constant(0)?.as_ref(), "", curve)?;
    let codes = vals::<u64>(call, 1)?;
    let mut columns = vec![Vec::with_capacity(call.rows); factors.len()];
    for row in 0..call.rows {
        let numbers = (curve.decode)(codes.get(row), factors.len());
        for ((column, number), factor) in columns.iter_mut().zip(numbers).zip(&factors) {
            column.push(factor.map_or(number, |f| (curve.narrow)(number, f)));
        }
    }
    let arrow::datatypes::DataType::Struct(fields) = call.result.carrier() else {
        return Err(illegal(call.result, "mortonDecode"));
    };
    let columns: Vec<ArrayRef> = columns.into_iter().map(array::<u64>).collect();
    Ok(Arc::new(StructArray::try_new(fields, columns, None).map_err(crate::expr::internal)?))
}
