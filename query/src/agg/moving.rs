//! Arrays by the places of their rows: groupArrayMovingSum, groupArrayMovingAvg, groupArrayLast, groupArrayInsertAt,
//! groupArrayIntersect.

use super::groups::{Group, Grouped, before_growth, push, sorted, value_heap};
use super::sums::sum_type;
use super::whole::Number;
use super::wide::Big;
use super::{AGGREGATE, Aggregate, AggregateNulls, FirstParameter, States, TypeName};
use crate::expr::internal;
use crate::expr::metered::{self, array_of, value_at};
use crate::func::array::lists_of;
use crate::func::num::{array, illegal, wides};
use crate::func::set_order::{Keys, binary, bits, in_table_order};
use crate::func::wide;
use crate::state::{Reader, put_bytes, put_u64, put_value, take_value};
use arrow::array::{ArrayRef, AsArray, BinaryViewArray, ListArray};
use arrow::datatypes::i256;
use arrow::row::Rows;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashMap;
use std::sync::Arc;

const BASE: Aggregate = Aggregate { nulls: AggregateNulls::SkipPlain, grows: true, ..AGGREGATE };

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "groupArrayMovingSum",
        sees_order: true,
        parameters: (0, 1),
        syntax: "groupArrayMovingSum[(window)](x)",
        description: "For each row the sum of the last so many values, or of all up to it.",
        examples: &["SELECT groupArrayMovingSum(2)(number) FROM numbers(5)"],
        infer: |p, a| window(p, "groupArrayMovingSum").and_then(|_| sum_type(p, a)).map(Type::array),
        create: |p, a| moving(p, a, false),
        enums: true,
        ..BASE
    },
    Aggregate {
        name: "groupArrayMovingAvg",
        sees_order: true,
        parameters: (0, 1),
        syntax: "groupArrayMovingAvg[(window)](x)",
        description: "The moving sums divided by the window, or by the number of rows.",
        examples: &["SELECT groupArrayMovingAvg(2)(number) FROM numbers(5)"],
        infer: |p, a| window(p, "groupArrayMovingAvg").and_then(|_| mean_type(p, a)).map(Type::array),
        create: |p, a| moving(p, a, true),
        enums: true,
        ..BASE
    },
    Aggregate {
        name: "groupArrayLast",
        sees_order: true,
        parameters: (1, 1),
        type_name: TypeName::Kept,
        syntax: "groupArrayLast(n)(x)",
        description: "The last n values; where there were more, each takes the place of the one n before it.",
        examples: &["SELECT groupArrayLast(2)(number) FROM numbers(5)"],
        infer: |p, a| window(p, "groupArrayLast").map(|_| Type::array(a[0].clone())),
        create: |p, a| Ok(Grouped::<Last>::boxed((window(p, "groupArrayLast")?.unwrap_or(usize::MAX), a[0].clone()))),
        ..BASE
    },
    Aggregate {
        name: "groupArrayInsertAt",
        sees_order: true,
        arity: (2, 2),
        parameters: (0, 2),
        first_parameter: FirstParameter::Filler,
        type_name: TypeName::Kept,
        syntax: "groupArrayInsertAt[(default[, size])](x, place)",
        description: "Values at their places, counted from 0; the first one that comes stays.",
        examples: &["SELECT groupArrayInsertAt(number, number) FROM numbers(3)"],
        infer: |p, a| Places::new(p, a).map(|_| Type::array(a[0].clone())),
        create: |p, a| Ok(Grouped::<Placed>::boxed(Places::new(p, a)?)),
        ..BASE
    },
    Aggregate {
        name: "groupArrayIntersect",
        type_name: TypeName::Kept,
        syntax: "groupArrayIntersect(a)",
        description: "Elements that all arrays have, each once.",
        examples: &["SELECT groupArrayIntersect([1, number]) FROM numbers(3)"],
        infer: |_, a| {
            if let Type::Array(_) = a[0] { Ok(a[0].clone()) } else { Err(illegal(&a[0], "groupArrayIntersect")) }
        },
        create: |_, a| Ok(Grouped::<Common>::boxed(a[0].clone())),
        ..BASE
    },
];

/// A parameter that is a number of rows.
fn window(parameters: &[Value], name: &str) -> Result<Option<usize>> {
    match parameters.first().map(Value::as_i128) {
        None => Ok(None),
        Some(Some(n @ 1..)) => Ok(Some(usize::try_from(n).unwrap_or(usize::MAX))),
        _ => {
            let text = format!("Parameter for aggregate function {name} should be positive integer");
            Err(Error::new(Code::BadArguments, text))
        }
    }
}

fn mean_type(parameters: &[Value], args: &[Type]) -> Result<Type> {
    Ok(if args[0].decimal_digits().is_some() {
        sum_type(parameters, args)?
    } else {
        sum_type(parameters, args).map(|_| Type::Float64)?
    })
}

fn moving(parameters: &[Value], args: &[Type], mean: bool) -> Result<Box<dyn States>> {
    let item = if mean { mean_type(parameters, args)? } else { sum_type(parameters, args)? };
    let spec = Sums { window: window(parameters, "groupArrayMovingSum")?, given: args[0].clone(), item, mean };
    Ok(match spec.item {
        Type::Float64 => Grouped::<Moving<f64>>::boxed(spec),
        Type::Wide(w) if w.is_signed() => Grouped::<Moving<Big<true>>>::boxed(spec),
        Type::Wide(_) => Grouped::<Moving<Big<false>>>::boxed(spec),
        _ => Grouped::<Moving<i128>>::boxed(spec),
    })
}

struct Sums {
    /// Rows of a sum; all up to one where there is no window.
    window: Option<usize>,
    given: Type,
    item: Type,
    mean: bool,
}

/// What means of sums are made of.
trait Summed: Number {
    fn over(self, n: usize) -> Self;
}

impl Summed for i128 {
    fn over(self, n: usize) -> i128 {
        self / n as i128
    }
}

impl<const SIGNED: bool> Summed for Big<SIGNED> {
    fn over(self, n: usize) -> Self {
        Big(self.0 / i256::from_i128(n as i128))
    }
}

impl Summed for f64 {
    fn over(self, n: usize) -> f64 {
        self / n as f64
    }
}

/// For each row the sum up to it. A merge adds the last sum to those of the other state, as in ClickHouse, and so rounds floats.
///
/// State: [`SUMS`] and the sums. One of an even length is of an earlier build, and has the values.
#[derive(Default)]
struct Moving<T>(Vec<T>);

const SUMS: u8 = 1;

impl<T: Summed> Moving<T> {
    fn total(&self) -> T {
        self.0.last().copied().unwrap_or_default()
    }
}

impl<T: Summed> Group for Moving<T> {
    type Columns = Vec<T>;
    type Spec = Sums;
    fn columns(spec: &Sums, args: &[ArrayRef]) -> Result<Vec<T>> {
        if spec.given.is_wide() && spec.item.is_float() {
            return T::read(&array(wide::floats(&args[0], &spec.given)?));
        }
        T::read(&args[0])
    }
    fn add(&mut self, _: &Self::Spec, values: &Vec<T>, row: usize) -> Result<isize> {
        let sum = self.total().plus(values[row]);
        push(&mut self.0, sum)
    }
    fn save(&self, _: &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        out.extend(self.0.first().map(|_| SUMS));
        self.0.iter().for_each(|sum| sum.put(out));
        Ok(())
    }
    fn merge(&mut self, _: &Self::Spec, state: &[u8]) -> Result<isize> {
        let sums = state.strip_prefix(&[SUMS]).filter(|sums| sums.len().is_multiple_of(2));
        let (mut r, before, mut grown) = (Reader(sums.unwrap_or(state)), self.total(), 0);
        while !r.is_empty() {
            let base = if sums.is_some() { before } else { self.total() };
            grown += push(&mut self.0, base.plus(T::take(&mut r)?))?;
        }
        Ok(grown)
    }
    fn finish(Sums { window, item, mean, .. }: &Sums, groups: &mut [Self]) -> Result<ArrayRef> {
        let mut out = Vec::new();
        for Moving(sums) in groups.iter() {
            let window = window.unwrap_or(sums.len());
            out.extend(sums.iter().enumerate().map(|(i, sum)| {
                let own = i.checked_sub(window).and_then(|i| sums.get(i)).map_or(*sum, |before| sum.minus(*before));
                if *mean { own.over(window) } else { own }
            }));
        }
        lists_of(item, groups.iter().map(|group| group.0.len()), T::column(out, item)?)
    }
}

/// The last values in a ring. State: rows so far, then the values by their places.
#[derive(Default)]
struct Last {
    rows: u64,
    ring: Vec<Value>,
}

impl Last {
    fn heap(&self) -> isize {
        (self.ring.capacity() * size_of::<Value>() + self.ring.iter().map(value_heap).sum::<usize>()) as isize
    }

    fn push(&mut self, most: usize, value: Value) -> Result<isize> {
        let mut grown = value_heap(&value) as isize;
        let place = (self.rows % most as u64) as usize;
        self.rows = self.rows.wrapping_add(1);
        match self.ring.get_mut(place) {
            Some(old) => grown -= value_heap(&std::mem::replace(old, value)) as isize,
            None => grown += push(&mut self.ring, value)?,
        }
        Ok(grown)
    }
}

impl Group for Last {
    type Columns = ArrayRef;
    type Spec = (usize, Type);
    fn columns(_: &Self::Spec, args: &[ArrayRef]) -> Result<ArrayRef> {
        Ok(Arc::clone(&args[0]))
    }
    fn add(&mut self, (most, ty): &Self::Spec, column: &ArrayRef, row: usize) -> Result<isize> {
        let value = value_at(column, row, ty)?;
        self.push(*most, value)
    }
    fn save(&self, _: &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        put_u64(out, self.rows);
        self.ring.iter().for_each(|v| put_value(out, v));
        Ok(())
    }
    fn merge(&mut self, (most, _): &Self::Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let rows = r.u64()?;
        let mut ring = Vec::new();
        while !r.is_empty() && ring.len() < *most {
            ring.push(take_value(&mut r)?);
        }
        if ring.len() < *most {
            return ring.into_iter().map(|value| self.push(*most, value)).sum();
        }
        // Each value gets the place that it would have if all rows had come to this state, also those that are gone.
        ring.rotate_right((self.rows % *most as u64) as usize);
        let before = self.heap();
        *self = Last { rows: self.rows.wrapping_add(rows), ring };
        Ok(self.heap() - before)
    }
    fn finish((_, ty): &Self::Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let lists: Vec<Value> = groups.iter().map(|g| Value::Array(g.ring.as_slice().into())).collect();
        array_of(&lists, &Type::array(ty.clone()))
    }
}

struct Places {
    default: Value,
    size: Option<usize>,
    ty: Type,
}

/// Places from here on are refused, as in ClickHouse.
const PLACES: usize = 0xFF_FFFF;

impl Places {
    fn new(parameters: &[Value], args: &[Type]) -> Result<Places> {
        if !args[1].is_unsigned_integer() {
            let text = "Second argument of aggregate function groupArrayInsertAt must be unsigned integer.";
            return Err(Error::new(Code::IllegalTypeOfArgument, text));
        }
        let default = match parameters.first() {
            None | Some(Value::Null) => crate::func::filler(&args[0]),
            Some(given) => {
                // Parameters have no types: a whole number would be taken for ticks.
                if args[0].scale().is_some_and(|scale| scale > 0) && matches!(given, Value::UInt(1..) | Value::Int(..0))
                {
                    return Err(Error::unsupported(format!(
                        "a whole number as the default of groupArrayInsertAt of {}",
                        args[0]
                    )));
                }
                array_of(std::slice::from_ref(given), &args[0])?;
                given.clone()
            }
        };
        let size = match parameters.get(1).map(Value::as_i128) {
            None | Some(Some(0)) => None,
            Some(Some(n)) if (0..=PLACES as i128).contains(&n) => Some(n as usize),
            _ => {
                let text = format!("Too large array size in aggregate function groupArrayInsertAt (at most {PLACES})");
                return Err(Error::new(Code::TooLargeArraySize, text));
            }
        };
        Ok(Places { default, size, ty: args[0].clone() })
    }
}

/// Values by their places.
#[derive(Default)]
struct Placed(HashMap<u32, Value>);

/// Bytes of an entry in a table of values.
const ENTRY: usize = 48;

impl Placed {
    fn put(&mut self, spec: &Places, place: i128, value: Value) -> Result<isize> {
        if spec.size.is_some_and(|n| place >= n as i128) {
            return Ok(0);
        }
        if !(0..PLACES as i128).contains(&place) {
            let text =
                format!("Too large array size: position argument ({place}) is greater or equals to limit ({PLACES})");
            return Err(Error::new(Code::TooLargeArraySize, text));
        }
        if self.0.contains_key(&(place as u32)) {
            return Ok(0);
        }
        before_growth(self.0.len(), self.0.capacity(), ENTRY)?;
        let grown = ENTRY + value_heap(&value);
        self.0.insert(place as u32, value);
        Ok(grown as isize)
    }
}

impl Group for Placed {
    type Columns = (ArrayRef, Vec<i128>);
    type Spec = Places;
    fn columns(_: &Places, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((Arc::clone(&args[0]), wides(&args[1])?))
    }
    fn add(&mut self, spec: &Places, (values, places): &Self::Columns, row: usize) -> Result<isize> {
        let value = value_at(values, row, &spec.ty)?;
        self.put(spec, places[row], value)
    }
    fn save(&self, _: &Places, out: &mut Vec<u8>) -> Result<()> {
        for (place, value) in sorted(&self.0) {
            put_u64(out, u64::from(*place));
            put_value(out, value);
        }
        Ok(())
    }
    fn merge(&mut self, spec: &Places, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let mut grown = 0;
        while !r.is_empty() {
            let place = i128::from(r.u64()?);
            let value = take_value(&mut r)?;
            grown += self.put(spec, place, value)?;
        }
        Ok(grown)
    }
    fn finish(spec: &Places, groups: &mut [Self]) -> Result<ArrayRef> {
        let mut lists = Vec::with_capacity(groups.len());
        for group in groups {
            let length = spec.size.unwrap_or_else(|| group.0.keys().max().map_or(0, |last| *last as usize + 1));
            crate::expr::meter::more(length * size_of::<Value>())?;
            let value = |i: usize| group.0.get(&(i as u32)).unwrap_or(&spec.default).clone();
            lists.push(Value::Array((0..length).map(value).collect()));
        }
        array_of(&lists, &Type::array(spec.ty.clone()))
    }
}

/// Elements with their places in the last array, by their bytes in the row format.
type Elements = HashMap<Box<[u8]>, (usize, Value)>;

/// Elements that all arrays so far have; None before the first array.
#[derive(Default)]
struct Common(Option<Elements>);

/// Places of the table in whose order ClickHouse gives them.
const TABLE: usize = 256;

impl Common {
    /// In the order of the last array.
    fn ordered(&self) -> Vec<(&[u8], &Value)> {
        let mut all: Vec<_> = self.0.iter().flatten().collect();
        all.sort_unstable_by_key(|(_, (place, _))| *place);
        all.into_iter().map(|(key, (_, value))| (&**key, value)).collect()
    }
}

/// What ClickHouse's table has of a value that is no plain number.
fn key_in_table(value: &Value, ty: &Type) -> Result<Vec<u8>> {
    let mut out = Vec::new();
    binary(value, ty, true, &mut out)?;
    Ok(out)
}

impl Group for Common {
    type Columns = (ListArray, Rows);
    type Spec = Type;
    fn columns(_: &Type, args: &[ArrayRef]) -> Result<Self::Columns> {
        let list = crate::exec::with_own_elements(&args[0]).map_err(internal)?.as_list::<i32>().clone();
        let rows = metered::keys(std::slice::from_ref(list.values()))?;
        Ok((list, rows))
    }
    fn add(&mut self, ty: &Type, (list, rows): &Self::Columns, row: usize) -> Result<isize> {
        let Type::Array(item) = ty else { return Err(illegal(ty, "groupArrayIntersect")) };
        let (from, to) = (list.value_offsets()[row] as usize, list.value_offsets()[row + 1] as usize);
        let mut elements = HashMap::new();
        let mut bytes = 0;
        for i in from..to {
            let key = rows.row(i);
            if self.0.as_ref().is_none_or(|own| own.contains_key(key.data())) && !elements.contains_key(key.data()) {
                let value = value_at(list.values(), i, item)?;
                bytes += key.data().len() + value_heap(&value) + ENTRY;
                elements.insert(key.data().into(), (i, value));
            }
        }
        let first = self.0.replace(elements).is_none();
        Ok(if first { bytes as isize } else { 0 })
    }
    fn save(&self, _: &Type, out: &mut Vec<u8>) -> Result<()> {
        let Some(own) = &self.0 else { return Ok(()) };
        put_u64(out, own.len() as u64);
        for (key, value) in self.ordered() {
            put_bytes(out, key);
            put_value(out, value);
        }
        Ok(())
    }
    fn merge(&mut self, _: &Type, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let mut elements = HashMap::new();
        for place in 0..r.count(9)? {
            let key = r.bytes()?.into();
            elements.insert(key, (place, take_value(&mut r)?));
        }
        match &mut self.0 {
            None => self.0 = Some(elements),
            Some(own) => own.retain(|key, _| elements.contains_key(key)),
        }
        Ok(state.len() as isize)
    }
    fn finish(ty: &Type, groups: &mut [Self]) -> Result<ArrayRef> {
        let Type::Array(item) = ty else { return Err(illegal(ty, "groupArrayIntersect")) };
        let elements = |g: &Common| -> Result<Value> {
            let values: Vec<Value> = g.ordered().into_iter().map(|(_, v)| v.clone()).collect();
            let keys = match item.is_number() || item.is_enum() {
                true => Keys::Numbers(bits(&array_of(&values, item)?)?),
                false if item.is_wide_integer() => Keys::of(&array_of(&values, item)?, item)?,
                false => {
                    let keys = values.iter().map(|v| key_in_table(v, item)).collect::<Result<Vec<_>>>()?;
                    Keys::Bytes(BinaryViewArray::from_iter_values(keys))
                }
            };
            let order = in_table_order((0..values.len() as u32).map(|i| keys.hash(i)), TABLE)?;
            Ok(Value::Array(order.into_iter().filter_map(|i| values.get(i as usize).cloned()).collect()))
        };
        let lists = groups.iter().map(elements).collect::<Result<Vec<Value>>>()?;
        array_of(&lists, ty)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_moving_state_of_an_earlier_build_has_values() {
        let spec = Sums { window: None, given: Type::Int64, item: Type::Int64, mean: false };
        let mut moving = Moving::<i128>::default();
        let (earlier, mut own) = ([1i128, 2].map(i128::to_le_bytes).concat(), Vec::new());
        moving.merge(&spec, &earlier).unwrap();
        moving.save(&spec, &mut own).unwrap();
        moving.merge(&spec, &own).unwrap();
        assert_eq!(moving.0, [1, 3, 4, 6]);
    }
}
