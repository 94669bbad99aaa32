//! Random values of any type: the table function generateRandom.

use super::{Call, FUNCTION, Family, Function, LowCardinality, Nulls};
use crate::expr::meter;
use crate::expr::metered::array_of;
use arrow::array::{ArrayRef, AsArray};
use arrow::datatypes::UInt64Type;
use olly_types::text::TextOptions;
use olly_types::ty::{FIRST_DAY_OF_TABLE, LAST_DAY_OF_TABLE, Wide};
use olly_types::{Code, Error, Result, Type, Value};
use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};

pub const FUNCTIONS: &[Function] = &[Function {
    name: "__random",
    family: Family::Internal,
    syntax: "__random(row, seed, most_bytes, most_items[, seed_of_length])",
    description: "A random value of the type, the same for the same row and seed.",
    arity: (4, 5),
    deterministic: false,
    nulls: Nulls::Own,
    low_cardinality: LowCardinality::Own,
    infer: |_| Err(Error::new(Code::UnknownFunction, "internal functions cannot be called by queries")),
    eval: random,
    ..FUNCTION
}];

/// One value in so many is NULL where it may be.
const NULLS: u32 = 16;
const DAYS: std::ops::RangeInclusive<i64> = FIRST_DAY_OF_TABLE..=LAST_DAY_OF_TABLE;

/// How long texts and arrays may be.
#[derive(Clone, Copy)]
struct Most {
    bytes: u64,
    items: u64,
}

fn random(call: &Call<'_>) -> Result<ArrayRef> {
    let number = |i| match call.constant(i)? {
        Some(Value::UInt(n)) => Ok(n),
        _ => Err(Error::new(Code::LogicalError, "__random takes constants")),
    };
    let (seed, most) = (number(1)?, Most { bytes: number(2)?, items: number(3)? });
    let seed_of_length = (call.args.len() > 4).then(|| number(4)).transpose()?;
    let rows = call.array(0)?;
    let rows = rows.as_primitive_opt::<UInt64Type>().ok_or_else(|| Error::new(Code::LogicalError, "no row numbers"))?;
    let mut values = Vec::with_capacity(rows.len());
    for row in rows.values() {
        let of_row = |seed: u64| StdRng::seed_from_u64(seed ^ row.wrapping_mul(0x9e37_79b9_7f4a_7c15));
        let mut rng = of_row(seed);
        values.push(match (seed_of_length, call.result) {
            (Some(seed), Type::Array(item)) => {
                let n = length(&mut of_row(seed), most.items, size_of::<Value>())?;
                items(&mut rng, n, item, most)?
            }
            (_, ty) => value(&mut rng, ty, most)?,
        });
        if values.len() % 1024 == 0 {
            meter::tick()?;
        }
    }
    array_of(&values, call.result)
}

/// A length up to `most`, for which there is room: `each` bytes for every part.
fn length(rng: &mut StdRng, most: u64, each: usize) -> Result<u64> {
    /// Bytes from which on they are asked for beside what was taken already.
    const LARGE: usize = 1 << 20;
    let n = rng.random_range(0..=most);
    let bytes = usize::try_from(n).unwrap_or(usize::MAX).saturating_mul(each);
    if bytes > LARGE {
        meter::more(bytes)?;
    } else {
        meter::room(bytes)?;
    }
    Ok(n)
}

fn value(rng: &mut StdRng, ty: &Type, most: Most) -> Result<Value> {
    let bytes = |rng: &mut StdRng, n: u64| (0..n).map(|_| rng.random()).collect::<Vec<u8>>();
    Ok(match ty {
        Type::Nullable(_) if rng.random_range(0..NULLS) == 0 => Value::Null,
        Type::Nullable(t) | Type::LowCardinality(t) | Type::SimpleAggregateFunction(_, t) => value(rng, t, most)?,
        Type::Geo(geo) => value(rng, geo.shape(), most)?,
        Type::Nested(shape) => value(rng, shape, most)?,
        Type::AggregateFunction(_) => return Err(Error::unsupported(format!("random values of type {ty}"))),
        Type::Bool => Value::UInt(rng.random_range(0..2)),
        Type::UInt8 => Value::UInt(u64::from(rng.random::<u8>())),
        Type::UInt16 | Type::Date => Value::UInt(u64::from(rng.random::<u16>())),
        Type::UInt32 | Type::DateTime(_) | Type::Ipv4 => Value::UInt(u64::from(rng.random::<u32>())),
        Type::UInt64 | Type::Nothing => Value::UInt(rng.random()),
        Type::Int8 => Value::Int(i64::from(rng.random::<i8>())),
        Type::Int16 => Value::Int(i64::from(rng.random::<i16>())),
        Type::Int32 => Value::Int(i64::from(rng.random::<i32>())),
        Type::Int64 | Type::Interval(_) => Value::Int(rng.random()),
        Type::Float32 => Value::Float(f64::from(f32::from_bits(rng.random()))),
        Type::Float64 => Value::Float(f64::from_bits(rng.random())),
        Type::Date32 => Value::Int(rng.random_range(DAYS)),
        Type::Time(p) => {
            let most = 3_599_999i64.saturating_mul(10i64.pow(u32::from(p.unwrap_or(0))));
            Value::Int(rng.random_range(-most..=most))
        }
        Type::DateTime64(precision, _) => {
            let ticks = 86_400i64.saturating_mul(10i64.saturating_pow(u32::from(*precision)));
            Value::Int(rng.random_range(DAYS.start().saturating_mul(ticks)..=DAYS.end().saturating_mul(ticks)))
        }
        Type::Decimal(precision, _) => {
            let most = 10i128.pow(u32::from(*precision)) - 1;
            Value::Decimal(rng.random_range(-most..=most))
        }
        Type::Enum8(members) => member(rng, members.iter().map(|(_, v)| i64::from(*v))),
        Type::Enum16(members) => member(rng, members.iter().map(|(_, v)| i64::from(*v))),
        Type::String => {
            let n = length(rng, most.bytes, 1)?;
            Value::bytes((0..n).map(|_| rng.random_range(b' '..=b'~')).collect::<Vec<u8>>())
        }
        Type::FixedString(n) => Value::bytes(bytes(rng, u64::from(*n))),
        Type::Uuid | Type::Ipv6 => Value::bytes(bytes(rng, 16)),
        Type::Wide(Wide::Decimal(precision, _)) => {
            let digits = std::iter::repeat_with(|| char::from(rng.random_range(b'0'..=b'9')));
            let text: String = digits.take(usize::from(*precision)).collect();
            let sign = if rng.random() { "-" } else { "" };
            let whole = Type::decimal(*precision, 0);
            olly_types::text::parse_value(format!("{sign}{text}").as_bytes(), &whole, &TextOptions::default())?
        }
        Type::Wide(w) => Value::bytes(bytes(rng, w.bytes() as u64)),
        Type::Array(t) => {
            let n = length(rng, most.items, size_of::<Value>())?;
            items(rng, n, t, most)?
        }
        Type::Map(k, v) => {
            let n = length(rng, most.items, 2 * size_of::<Value>())?;
            Value::Map((0..n).map(|_| Ok((value(rng, k, most)?, value(rng, v, most)?))).collect::<Result<_>>()?)
        }
        Type::Tuple(elements) => {
            Value::Tuple(elements.iter().map(|(_, t)| value(rng, t, most)).collect::<Result<_>>()?)
        }
    })
}

fn items(rng: &mut StdRng, n: u64, item: &Type, most: Most) -> Result<Value> {
    Ok(Value::Array((0..n).map(|_| value(rng, item, most)).collect::<Result<_>>()?))
}

fn member(rng: &mut StdRng, values: impl ExactSizeIterator<Item = i64>) -> Value {
    let at = rng.random_range(0..values.len().max(1));
    Value::Int(values.into_iter().nth(at).unwrap_or_default())
}
