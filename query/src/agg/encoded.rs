//! Values on their way from columns into the bytes of states and back, without a [`Value`] of each: that would take 32 bytes for a
//! number, and an allocation for a text, a tuple or an array.
//!
//! Invariant: the bytes are those of [`put_value`], and the columns those that [`array_of`] makes of what [`take_value`] reads.

use super::groups::{before_growth, push, tuples};
use crate::expr::meter;
use crate::expr::metered::{array_of, value_at};
use crate::func::array::{lists, offsets_of};
use crate::func::num::{bits, of_bits};
use crate::state::{Reader, kind, leading_numbers, put_bytes, put_u64, put_value, take_value};
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewBuilder};
use olly_types::{Code, Error, Result, Type, Value};
use std::cell::RefCell;
use std::sync::Arc;

/// Appends the value of a row.
pub fn put_row(out: &mut Vec<u8>, column: &ArrayRef, row: usize, ty: &Type) -> Result<()> {
    let mut begin = |kind: u8, items: usize| {
        out.push(kind);
        put_u64(out, items as u64);
    };
    let items = |offsets: &[i32]| offsets[row] as usize..offsets[row + 1] as usize;
    match ty.carried() {
        _ if row >= column.len() || column.is_null(row) => put_value(out, &value_at(column, row, ty)?),
        Type::String if let Some(texts) = column.as_binary_view_opt() => {
            out.push(kind::BYTES);
            put_bytes(out, texts.value(row));
        }
        Type::Tuple(elements) if let Some(tuple) = column.as_struct_opt() => {
            begin(kind::TUPLE, elements.len());
            for (part, (_, ty)) in tuple.columns().iter().zip(elements.iter()) {
                put_row(out, part, row, ty)?;
            }
        }
        Type::Array(item) if let Some(list) = column.as_list_opt::<i32>() => {
            let items = items(list.value_offsets());
            begin(kind::ARRAY, items.len());
            for i in items {
                put_row(out, list.values(), i, item)?;
            }
        }
        Type::Map(key, value) if let Some(map) = column.as_map_opt() => {
            let items = items(map.value_offsets());
            begin(kind::MAP, items.len());
            for i in items {
                put_row(out, map.keys(), i, key)?;
                put_row(out, map.values(), i, value)?;
            }
        }
        _ => put_value(out, &value_at(column, row, ty)?),
    }
    Ok(())
}

/// Appends the values of all rows.
pub fn put_column(out: &mut Vec<u8>, column: &ArrayRef, ty: &Type) -> Result<()> {
    if !ty.is_integer() {
        return (0..column.len()).try_for_each(|row| put_row(out, column, row, ty));
    }
    let of = if column.data_type().is_signed_integer() { kind::INT } else { kind::UINT };
    for n in bits(column)? {
        out.push(of);
        put_u64(out, n);
    }
    Ok(())
}

/// Where a row's bytes are put together, so that the meter is asked for them before a state takes them.
pub type Scratch = RefCell<Vec<u8>>;

/// Appends to a state; by how many bytes its heap use grew.
#[inline]
pub fn append(state: &mut Vec<u8>, bytes: &[u8]) -> Result<isize> {
    let (before, all) = (state.capacity(), state.len() + bytes.len());
    if all > before {
        // It doubles, or gets just the room that it needs.
        let half = before.max(all / 2);
        before_growth(half, half, 1)?;
    }
    state.extend_from_slice(bytes);
    Ok((state.capacity() - before) as isize)
}

/// Makes a column of values in states.
pub struct Builder<'a> {
    ty: &'a Type,
    held: Held<'a>,
}

enum Held<'a> {
    /// Of this kind, as states have them; the type has `spare` bits fewer.
    Numbers {
        of: u8,
        spare: usize,
        bits: Vec<u64>,
    },
    Texts(BinaryViewBuilder),
    Tuples(Vec<Builder<'a>>),
    /// Arrays with their items, or maps with their keys and values.
    Lists {
        of: u8,
        lengths: Vec<usize>,
        sides: Vec<Builder<'a>>,
    },
    Values(Vec<Value>),
}

/// Whether a type that has `spare` bits fewer holds a number of this kind.
#[inline]
fn fits(n: u64, of: u8, spare: usize) -> bool {
    let cut = n << spare;
    n == if of == kind::INT { (cut as i64 >> spare) as u64 } else { cut >> spare }
}

/// An empty list with room for so many, or the meter's error.
pub fn room_for<T>(n: usize) -> Result<Vec<T>> {
    meter::ahead(n.saturating_mul(size_of::<T>()))?;
    Ok(Vec::with_capacity(n))
}

impl<'a> Builder<'a> {
    /// With room for so many rows.
    pub fn new(ty: &'a Type, rows: usize) -> Result<Builder<'a>> {
        let ty = ty.carried();
        let carrier = ty.carrier();
        let held = match ty {
            Type::String => {
                meter::ahead(rows.saturating_mul(size_of::<u128>()))?;
                Held::Texts(BinaryViewBuilder::with_capacity(rows))
            }
            Type::Tuple(elements) if !elements.is_empty() => {
                Held::Tuples(elements.iter().map(|(_, ty)| Builder::new(ty, rows)).collect::<Result<_>>()?)
            }
            Type::Array(item) => {
                Held::Lists { of: kind::ARRAY, lengths: room_for(rows)?, sides: vec![Builder::new(item, 0)?] }
            }
            Type::Map(key, value) => {
                let sides = vec![Builder::new(key, 0)?, Builder::new(value, 0)?];
                Held::Lists { of: kind::MAP, lengths: room_for(rows)?, sides }
            }
            Type::Float32 | Type::Float64 => Held::Numbers { of: kind::FLOAT, spare: 0, bits: room_for(rows)? },
            _ if carrier.is_integer() && !ty.is_nullable() => {
                let of = if carrier.is_signed_integer() { kind::INT } else { kind::UINT };
                Held::Numbers { of, spare: 64 - 8 * carrier.primitive_width().unwrap_or(8), bits: room_for(rows)? }
            }
            _ => Held::Values(room_for(rows)?),
        };
        Ok(Builder { ty, held })
    }

    /// Takes the next value of a state.
    pub fn take(&mut self, state: &mut Reader<'_>) -> Result<()> {
        let mut rest = Reader(state.0);
        let [found] = rest.array::<1>()?;
        match &mut self.held {
            Held::Numbers { of, spare, bits } if found == *of => {
                let n = rest.u64()?;
                if !fits(n, found, *spare) {
                    return self.take_other(state);
                }
                push(bits, n)?;
            }
            Held::Texts(texts) if found == kind::BYTES => texts.append_value(rest.bytes()?),
            Held::Tuples(parts) if found == kind::TUPLE => {
                if rest.count(1)? != parts.len() {
                    return self.take_other(state);
                }
                parts.iter_mut().try_for_each(|part| part.take(&mut rest))?;
            }
            Held::Lists { of, lengths, sides } if found == *of => {
                let items = rest.count(sides.len())?;
                push(lengths, items)?;
                for _ in 0..items {
                    sides.iter_mut().try_for_each(|side| side.take(&mut rest))?;
                }
            }
            Held::Values(values) => return push(values, take_value(state)?).map(drop),
            _ => return self.take_other(state),
        }
        state.0 = rest.0;
        Ok(())
    }

    /// Takes up to `most` next values at once, as far as they are numbers of the type, and there is room for them; how many.
    pub fn take_numbers(&mut self, state: &mut Reader<'_>, most: usize) -> Result<usize> {
        let Held::Numbers { of, spare, bits } = &mut self.held else { return Ok(0) };
        let numbers = leading_numbers(state, most.min(bits.capacity() - bits.len()));
        let values = || numbers.iter().map(|[_, bytes @ ..]| u64::from_le_bytes(*bytes));
        if state.0.first() != Some(of) || !values().all(|n| fits(n, *of, *spare)) {
            return Ok(0);
        }
        bits.extend(values());
        state.take(size_of_val(numbers)).map(|_| numbers.len())
    }

    /// A value that no column of the type gives: it is made one of the type, or refused.
    #[cold]
    fn take_other(&mut self, state: &mut Reader<'_>) -> Result<()> {
        meter::tick()?;
        let mut own = Vec::new();
        put_row(&mut own, &array_of(&[take_value(state)?], self.ty)?, 0, self.ty)?;
        self.take(&mut Reader(&own))
    }

    pub fn finish(self) -> Result<ArrayRef> {
        let columns = |all: Vec<Builder<'a>>| all.into_iter().map(Builder::finish).collect::<Result<Vec<ArrayRef>>>();
        match self.held {
            Held::Numbers { mut bits, .. } => {
                if *self.ty == Type::Float32 {
                    bits.iter_mut().for_each(|b| *b = u64::from((f64::from_bits(*b) as f32).to_bits()));
                }
                of_bits(bits, &self.ty.carrier())
            }
            Held::Texts(mut texts) => Ok(Arc::new(texts.finish())),
            Held::Tuples(parts) => tuples(self.ty, columns(parts)?),
            Held::Lists { lengths, sides, .. } => match (self.ty, columns(sides)?.as_slice()) {
                (Type::Array(_), [items]) => lists(self.ty, lengths, Arc::clone(items)),
                (_, [keys, values]) => {
                    let offsets = offsets_of(lengths, keys.len())?;
                    crate::func::map::build(self.ty, offsets, Arc::clone(keys), Arc::clone(values))
                }
                _ => Err(Error::new(Code::LogicalError, format!("lists as {}", self.ty))),
            },
            Held::Values(values) => array_of(&values, self.ty),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::take_encoded;

    fn bytes(values: &[Value]) -> Vec<u8> {
        let mut out = Vec::new();
        values.iter().for_each(|value| put_value(&mut out, value));
        out
    }

    fn built(values: &[Value], ty: &Type) -> Result<ArrayRef> {
        let (state, mut builder) = (bytes(values), Builder::new(ty, values.len())?);
        let mut r = Reader(&state);
        while !r.is_empty() {
            builder.take(&mut r)?;
        }
        builder.finish()
    }

    #[test]
    fn bytes_and_columns_are_those_of_values() {
        let ty = Type::tuple([
            Type::Int8,
            Type::Float32,
            Type::array(Type::nullable(Type::UInt16)),
            Type::map(Type::String, Type::Decimal(9, 2)),
        ]);
        let row = |n: usize| {
            let items = (0..n).map(|i| if i == 1 { Value::Null } else { Value::UInt(i as u64) });
            let pairs = (0..n).map(|i| (Value::bytes("some key".repeat(i)), Value::Decimal(i as i128)));
            let numbers = (Value::Int(1 - n as i64), Value::Float(n as f64 / 4.0));
            Value::Tuple([numbers.0, numbers.1, Value::Array(items.collect()), Value::Map(pairs.collect())].into())
        };
        let values: Vec<Value> = (0..5).map(row).collect();
        let column = array_of(&values, &ty).unwrap();
        assert_eq!(&built(&values, &ty).unwrap(), &column);
        let mut state = Vec::new();
        put_row(&mut state, &column.slice(2, 2), 1, &ty).unwrap();
        assert_eq!(state, bytes(&values[3..4]));
        assert_eq!(take_encoded(&mut Reader(&bytes(&values[3..]))).unwrap(), state);
        assert!((0..state.len()).all(|end| take_encoded(&mut Reader(&state[..end])).is_err()));
    }

    #[test]
    fn more_items_than_a_column_holds_are_an_error() {
        assert_eq!(offsets_of([1 << 30; 2], 1 << 31).unwrap_err().code, Code::TooLargeArraySize);
    }

    #[test]
    fn values_of_another_type_are_converted_or_refused() {
        let ty = Type::tuple([Type::Int8, Type::Float64, Type::String]);
        let values = [Value::Null, Value::Tuple([Value::UInt(1), Value::Int(-2), Value::Null].into())];
        assert_eq!(&built(&values, &ty).unwrap(), &array_of(&values, &ty).unwrap());
        for (value, ty) in [(Value::Int(128), Type::Int8), (Value::UInt(256), Type::UInt8), (Value::Int(1), ty)] {
            assert_eq!(built(&[value], &ty).unwrap_err().code, Code::TypeMismatch);
        }
    }
}
