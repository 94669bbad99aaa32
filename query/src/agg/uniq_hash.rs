//! The 32-bit hash of a row that `uniq` samples, as ClickHouse makes it for each type, so that estimates beyond 65,536
//! distinct values agree (sources: ClickHouse `AggregateFunctionUniq.h`, `UniqVariadicHash.h`; checked against chDB 26.9).
//!
//! One argument: numbers, dates and addresses through MurmurHash3's finalizer, texts through CityHash first. Anything else,
//! and several arguments: CityHash of the bytes, combined, where every value is one run of bytes; SipHash of all of them where
//! some is not (Nullable or arrays of texts inside, maps, tuples in tuples).

use crate::expr::{internal, metered};
use crate::func::hash::{raw, sip64, sip128};
use crate::func::hash_algorithms::murmur_mix;
use crate::func::num::natives;
use arrow::array::{Array, ArrayRef, AsArray};
use arrow::buffer::OffsetBuffer;
use arrow::datatypes::DataType;
use olly_types::cityhash::{city_hash_64, combine};
use olly_types::ty::Wide;
use olly_types::{Result, Type};
use std::sync::Arc;

/// One hash a row.
pub fn hashes(types: &[Type], args: &[ArrayRef]) -> Result<Vec<u32>> {
    if let ([ty], [values]) = (types, args)
        && let Some(words) = single(ty, values)?
    {
        return Ok(words.into_iter().map(|w| murmur_mix(w) as u32).collect());
    }
    Ok(combined(types, args)?.into_iter().map(|w| w as u32).collect())
}

/// The hash of a row of several arguments, or of one whose type has no word of its own.
pub fn combined(types: &[Type], args: &[ArrayRef]) -> Result<Vec<u64>> {
    let types: Vec<Type> = types.iter().map(Type::without_names).collect();
    let (columns, kinds): (Vec<ArrayRef>, Vec<Type>) = match (types.as_slice(), args) {
        ([Type::Tuple(elements)], [tuple]) => {
            (tuple.as_struct().columns().to_vec(), elements.iter().map(|(_, t)| t.clone()).collect())
        }
        _ => (args.to_vec(), types.clone()),
    };
    let rows = args.first().map_or(0, |a| a.len());
    if !kinds.iter().all(contiguous) {
        metered::hold_row(&columns)?;
        return Ok(each_hashed(rows, &all_of(columns.iter().zip(&kinds), true)?, sip128));
    }
    let mut out: Option<Vec<u64>> = None;
    for (column, ty) in columns.iter().zip(&kinds) {
        let words = city_hashes(column, ty)?;
        out = Some(match out {
            None => words,
            Some(old) => words.into_iter().zip(old).map(|(w, h)| combine(w, h)).collect(),
        });
    }
    Ok(out.unwrap_or_else(|| vec![0; rows]))
}

fn city_hashes(values: &ArrayRef, ty: &Type) -> Result<Vec<u64>> {
    Ok(match (ty, values.as_binary_view_opt()) {
        (Type::String, Some(texts)) => texts.bytes_iter().map(city_hash_64).collect(),
        _ => each_hashed(values.len(), &writer(values, ty, false)?, city_hash_64),
    })
}

/// `sipHash64` of each value: `uniqCombined` has it for UInt128 alone.
pub fn sip_hashes(values: &ArrayRef, ty: &Type) -> Result<Vec<u64>> {
    Ok(each_hashed(values.len(), &writer(values, ty, false)?, sip64))
}

/// The word that goes into the finalizer, of the types that have one.
pub fn single(ty: &Type, values: &ArrayRef) -> Result<Option<Vec<u64>>> {
    Ok(Some(match ty {
        Type::String | Type::FixedString(_) | Type::Ipv6 => city_hashes(values, ty)?,
        Type::Uuid => each_hashed(values.len(), &writer(values, ty, false)?, |b| {
            let half = |s: &[u8]| s.iter().rev().fold(0u64, |n, b| n << 8 | u64::from(*b));
            let (first, second) = b.split_at(b.len() / 2);
            murmur_mix(half(first) ^ half(second))
        }),
        Type::Wide(w) if w.is_integer() => folded(values, *w).into_iter().map(murmur_mix).collect(),
        Type::Wide(_) | Type::DateTime64(..) | Type::Decimal(..) | Type::Interval(_) => return Ok(None),
        _ => match values.data_type() {
            DataType::Float32 => natives::<f32>(values)?.into_iter().map(|f| u64::from(f.to_bits())).collect(),
            DataType::Float64 => natives::<f64>(values)?.into_iter().map(f64::to_bits).collect(),
            t if t.is_integer() => natives::<u64>(values)?,
            _ => return Ok(None),
        },
    }))
}

/// The 64-bit words of wide integers, one XORed with the other; of 256 bits ClickHouse takes the lower three words.
pub fn folded(values: &ArrayRef, wide: Wide) -> Vec<u64> {
    let values = values.as_fixed_size_binary();
    // The sign bit is turned over in the carrier.
    let unused = usize::from(wide.bytes() == 32);
    let sign = if wide.is_signed() && unused == 0 { 1 << 63 } else { 0 };
    let fold = |row| {
        let words = values.value(row).as_chunks().0.iter().skip(unused);
        words.fold(sign, |word, bytes| word ^ u64::from_be_bytes(*bytes))
    };
    (0..values.len()).map(fold).collect()
}

/// Whether the bytes of a value are one run from which it can be told.
fn contiguous(ty: &Type) -> bool {
    match ty {
        Type::Nullable(_) | Type::Tuple(_) | Type::Map(..) => false,
        Type::LowCardinality(inner) => contiguous(inner),
        Type::Array(inner) => {
            let item = inner.without_low_cardinality();
            contiguous(item) && !matches!(item, Type::String | Type::AggregateFunction(_) | Type::Array(_))
        }
        _ => true,
    }
}

/// Appends the bytes of one row's value.
type Writer = Box<dyn Fn(usize, &mut Vec<u8>)>;

fn each_hashed(rows: usize, write: &Writer, hash: impl Fn(&[u8]) -> u64) -> Vec<u64> {
    let mut bytes = Vec::new();
    let of_row = |row| {
        bytes.clear();
        write(row, &mut bytes);
        hash(&bytes)
    };
    (0..rows).map(of_row).collect()
}

/// `counted`: with the sizes of texts (which then end in a zero byte) and arrays.
fn writer(values: &ArrayRef, ty: &Type, counted: bool) -> Result<Writer> {
    Ok(match ty {
        Type::Tuple(elements) => {
            all_of(values.as_struct().columns().iter().zip(elements.iter().map(|(_, ty)| ty)), counted)?
        }
        Type::LowCardinality(inner) => {
            writer(&metered::cast(values, &inner.carrier()).map_err(internal)?, inner, counted)?
        }
        Type::Nullable(inner) => {
            let (plain, values) = (writer(values, inner, counted)?, Arc::clone(values));
            Box::new(move |row, to| {
                to.push(u8::from(values.is_null(row)));
                if !values.is_null(row) {
                    plain(row, to);
                }
            })
        }
        Type::Array(inner) => {
            let list = values.as_list::<i32>();
            lists(list.offsets(), list.values(), inner, counted)?
        }
        Type::Map(k, v) => {
            let map = values.as_map();
            let pairs: ArrayRef = Arc::new(map.entries().clone());
            lists(map.offsets(), &pairs, &Type::tuple([(**k).clone(), (**v).clone()]), counted)?
        }
        Type::Nothing => Box::new(|_, _| {}),
        Type::String | Type::AggregateFunction(_) => {
            let texts = values.as_binary_view().clone();
            Box::new(move |row, to| {
                let text = texts.value(row);
                if counted {
                    to.extend_from_slice(&(text.len() as u64 + 1).to_le_bytes());
                }
                to.extend_from_slice(text);
                if counted {
                    to.push(0);
                }
            })
        }
        Type::FixedString(_) | Type::Ipv6 => {
            let texts = values.as_fixed_size_binary().clone();
            Box::new(move |row, to| to.extend_from_slice(texts.value(row)))
        }
        // Two little-endian halves, the first half first: the carrier's bytes backwards.
        Type::Uuid => {
            let ids = values.as_fixed_size_binary().clone();
            Box::new(move |row, to| to.extend(ids.value(row).iter().rev()))
        }
        &Type::Wide(wide) => {
            let numbers = values.as_fixed_size_binary().clone();
            Box::new(move |row, to| wide.put_wire(numbers.value(row), to))
        }
        t => {
            let width = t.carrier().primitive_width().unwrap_or(1);
            let bytes = raw(values, width)?;
            Box::new(move |row, to| to.extend_from_slice(&bytes[row * width..][..width]))
        }
    })
}

/// One column's value after the other's.
fn all_of<'a>(columns: impl Iterator<Item = (&'a ArrayRef, &'a Type)>, counted: bool) -> Result<Writer> {
    let each = columns.map(|(column, ty)| writer(column, ty, counted)).collect::<Result<Vec<_>>>()?;
    Ok(Box::new(move |row, to| each.iter().for_each(|write| write(row, to))))
}

fn lists(offsets: &OffsetBuffer<i32>, items: &ArrayRef, ty: &Type, counted: bool) -> Result<Writer> {
    let (offsets, first) = (offsets.clone(), offsets[0] as usize);
    let item = writer(&items.slice(first, offsets[offsets.len() - 1] as usize - first), ty, counted)?;
    Ok(Box::new(move |row, to| {
        let items = offsets[row] as usize - first..offsets[row + 1] as usize - first;
        if counted {
            to.extend_from_slice(&(items.len() as u64).to_le_bytes());
        }
        items.for_each(|i| item(i, to));
    }))
}
