//! groupArray, groupUniqArray: groups that hold values.

use super::groups::{ByBytes, Group, Grouped, before_growth, sorted, value_heap};
use super::{AGGREGATE, Aggregate, AggregateNulls, Repeats, TypeName};
use crate::expr::internal;
use crate::expr::metered::array_of;
use crate::state::{Reader, put_bytes, put_value, take_value};
use arrow::array::{Array, ArrayRef};
use arrow::row::{RowConverter, SortField};
use olly_types::value::value_at;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Aggregate =
    Aggregate { nulls: AggregateNulls::SkipPlain, grows: true, type_name: TypeName::Kept, ..AGGREGATE };

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "groupArray",
        sees_order: true,
        aliases: &["array_agg"],
        case_insensitive: false,
        parameters: (0, 1),
        syntax: "groupArray[(limit)](x)",
        description: "Values as an array, in the order met.",
        examples: &["SELECT groupArray(number) FROM numbers(3)"],
        infer: |p, a| limit(p).map(|_| Type::array(a[0].clone())),
        create: |p, a| Ok(Grouped::<List>::boxed((limit(p)?, a[0].clone()))),
        ..BASE
    },
    Aggregate {
        name: "groupUniqArray",
        parameters: (0, 1),
        repeats: Repeats::Idle,
        syntax: "groupUniqArray[(limit)](x)",
        description: "Distinct values as an array, in no order.",
        examples: &["SELECT arraySort(groupUniqArray(number % 2)) FROM numbers(5)"],
        // ClickHouse loses the zone of DateTime here.
        infer: |p, a| {
            let item = if let Type::DateTime(_) = a[0] { Type::DateTime(None) } else { a[0].clone() };
            limit(p).map(|_| Type::array(item))
        },
        create: |p, a| Ok(Grouped::<Distinct>::boxed((limit(p)?, a[0].clone()))),
        ..BASE
    },
];

fn limit(parameters: &[Value]) -> Result<usize> {
    match parameters.first().map(Value::as_i128) {
        None => Ok(usize::MAX),
        Some(Some(n)) if n > 0 => Ok(n.min(i128::from(u32::MAX)) as usize),
        _ => Err(Error::new(Code::BadArguments, "Parameter of an array aggregate should be a positive number")),
    }
}

type Spec = (usize, Type);

/// Bytes of an entry in a table of distinct values, without what key and value hold.
pub(super) const ENTRY_BYTES: usize = 80;

pub(super) fn heap(v: &Value) -> isize {
    (size_of::<Value>() + value_heap(v)) as isize
}

#[derive(Default)]
struct List(Vec<Value>);

impl List {
    /// Bytes by which the heap use grew: what the value holds, and the room that the list made for more.
    fn push(&mut self, value: Value) -> Result<isize> {
        let (before, bytes) = (self.0.capacity(), heap(&value) - size_of::<Value>() as isize);
        before_growth(self.0.len(), before, size_of::<Value>())?;
        self.0.push(value);
        Ok(bytes + ((self.0.capacity() - before) * size_of::<Value>()) as isize)
    }
}

impl Group for List {
    type Columns = ArrayRef;
    type Spec = Spec;
    fn columns(_: &Spec, args: &[ArrayRef]) -> Result<ArrayRef> {
        Ok(args[0].clone())
    }
    fn add(&mut self, spec: &Spec, column: &ArrayRef, row: usize) -> Result<isize> {
        if self.0.len() >= spec.0 {
            return Ok(0);
        }
        let value = value_at(column, row, &spec.1)?;
        self.push(value)
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        self.0.iter().for_each(|v| put_value(out, v));
        Ok(())
    }
    fn merge(&mut self, spec: &Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let mut grown = 0;
        while !r.is_empty() && self.0.len() < spec.0 {
            let value = take_value(&mut r)?;
            grown += self.push(value)?;
        }
        Ok(grown)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let lists: Vec<Value> = groups.iter().map(|g| Value::Array(g.0.as_slice().into())).collect();
        array_of(&lists, &Type::array(spec.1.clone()))
    }
}

pub(super) fn keys(column: &ArrayRef) -> Result<arrow::row::Rows> {
    RowConverter::new(vec![SortField::new(column.data_type().clone())])
        .and_then(|c| c.convert_columns(std::slice::from_ref(column)))
        .map_err(internal)
}

/// Distinct values by their row-format bytes.
#[derive(Default)]
struct Distinct(ByBytes<Value>);

impl Group for Distinct {
    type Columns = (ArrayRef, arrow::row::Rows);
    type Spec = Spec;
    fn columns(_: &Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((args[0].clone(), keys(&args[0])?))
    }
    fn add(&mut self, spec: &Spec, (column, rows): &Self::Columns, row: usize) -> Result<isize> {
        let key = rows.row(row);
        if self.0.len() >= spec.0 || self.0.contains_key(key.data()) {
            return Ok(0);
        }
        let value = value_at(column, row, &spec.1)?;
        let grown = heap(&value) + key.data().len() as isize + 48;
        before_growth(self.0.len(), self.0.capacity(), ENTRY_BYTES)?;
        self.0.insert(key.data().to_vec(), value);
        Ok(grown)
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        for (key, value) in sorted(&self.0) {
            put_bytes(out, key);
            put_value(out, value);
        }
        Ok(())
    }
    fn merge(&mut self, spec: &Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        while !r.is_empty() {
            let key = r.bytes()?.to_vec();
            let value = take_value(&mut r)?;
            if self.0.len() < spec.0 {
                self.0.entry(key).or_insert(value);
            }
        }
        Ok(state.len() as isize)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        // In key order, so that equal inputs give equal answers whatever the threads did.
        let list = |g: &Distinct| Value::Array(sorted(&g.0).into_iter().map(|(_, v)| v.clone()).collect());
        let lists: Vec<Value> = groups.iter().map(list).collect();
        array_of(&lists, &Type::array(spec.1.clone()))
    }
}
