//! Rows between the edge and a part: columns in **stored form**, the form of log entries and memtables (DESIGN D4, D11).
//!
//! Stored form of a type is its carrier, except:
//!
//! | type | stored form |
//! |---|---|
//! | String | Binary |
//! | Map(K, V) | Struct{shape: Dictionary(UInt32, List(K)), values: List(V)}: the ordered key list once per distinct list |
//!
//! A column may be *interned*: Dictionary(UInt32, stored form), each distinct value once (resources, scopes, series); the
//! shape of an interned Map is a plain List. LowCardinality is a dictionary by itself and is never interned.
//!
//! Invariant: all columns have `rows` values; `to_carrier(to_stored(a)) == a` byte for byte, order and duplicates included.

mod buffers;
mod codec;
mod defaults;
mod dictionary;
mod floats;
mod gathering;
mod input;
mod ints;
mod nested;
mod ranks;
mod sizes;
mod stored;
mod texts;

pub use buffers::{names_many_buffers, shares_bytes, with_distinct_buffers, with_few_buffers};
pub use defaults::stored_defaults;
pub use dictionary::dictionary_of;
pub use gathering::{
    concatenated, concatenated_batches, has_dictionary, into_concatenated, packed, unpacked, unpacked_type,
    with_distinct_values, with_short_dictionaries,
};
pub use nested::with_inner;
pub use ranks::{ranked, ranks};
pub use sizes::{
    PAGE_BYTES, coded_bytes, fitting_rows, held_bytes, items_of, spread_bytes, spread_bytes_by_row, used_bytes,
    value_bytes, values_fit_pages,
};
pub use stored::{empty_carrier, interned, is_interned, stored_type, to_carrier, to_stored, to_stored_values, trimmed};

use crate::error::{Code, Error, Result};
use crate::ids::ColumnId;
use crate::schema::TableSchema;
use crate::ty::Type;
use crate::varint::put_varint;
use arrow::array::{Array, ArrayRef};
use input::{Input, damaged};
use stored::stored_field;

/// One column of a batch in stored form.
#[derive(Clone, Debug)]
pub struct BatchColumn {
    pub id: ColumnId,
    /// Stored form, plain or interned ([`is_interned`]).
    pub array: ArrayRef,
}

/// Rows of one table in stored form. A column that is not there has its type's default in every row.
#[derive(Clone, Debug)]
pub struct Batch {
    pub rows: usize,
    pub columns: Vec<BatchColumn>,
}

impl Batch {
    pub fn column(&self, id: ColumnId) -> Option<&BatchColumn> {
        self.columns.iter().find(|c| c.id == id)
    }

    /// Bytes the rows occupy in memory, counted from values and offsets (Arrow's own sizes count whole buffers, however
    /// small the slice).
    pub fn memory_bytes(&self) -> u64 {
        self.columns.iter().map(|c| value_bytes(&c.array)).sum()
    }

    /// Takes out the columns that hold nothing but defaults, as far as that is cheap to see.
    pub fn leave_out_defaults(&mut self, schema: &TableSchema) {
        let rows = self.rows;
        let default = |c: &BatchColumn| schema.column(c.id).is_some_and(|def| defaults::is_default(&c.array, &def.ty));
        self.columns.retain(|c| c.array.len() != rows || !default(c));
    }

    /// Appends the rows: their number, the number of columns, and for each its id, a byte (0 plain, 1 interned) and its values
    /// (`codec`). [`Batch::decode`] knows the types from the table's schema.
    pub fn encode(&self, schema: &TableSchema, out: &mut Vec<u8>) -> Result<()> {
        let start = out.len();
        if self.rows as u64 > MOST_ROWS {
            let text = format!("A block of {} rows is over the limit of {MOST_ROWS}", self.rows);
            return Err(Error::new(Code::LimitExceeded, text));
        }
        let mut wide = Vec::with_capacity(self.rows);
        put_varint(self.rows as u64, out);
        put_varint(self.columns.len() as u64, out);
        for column in &self.columns {
            let def = schema.column(column.id).ok_or_else(|| missing(column.id))?;
            let interned = is_interned(&column.array, &def.ty);
            let field = stored_field(&def.ty, interned);
            let wrong = column.array.len() != self.rows || column.array.data_type() != field.data_type();
            if wrong || (!field.is_nullable() && column.array.null_count() > 0) {
                let (rows, data) = (column.array.len(), column.array.data_type());
                let text = format!("Column {} of {} rows is {rows} values of {data}", def.name, self.rows);
                return Err(Error::new(Code::LogicalError, text));
            }
            put_varint(u64::from(column.id.0), out);
            out.push(u8::from(interned));
            codec::encode(out, &column.array, &mut wide)?;
        }
        let bytes = self.memory_bytes();
        if bytes > SAFE_BYTES && Batch::decode(schema, out.get(start..).unwrap_or_default()).is_err() {
            let text = format!("A block of {} rows and {bytes} bytes is over the limit of an entry", self.rows);
            return Err(Error::new(Code::LimitExceeded, text));
        }
        Ok(())
    }

    /// Reads what [`Batch::encode`] wrote. Fails on anything malformed, without panicking.
    pub fn decode(schema: &TableSchema, bytes: &[u8]) -> Result<Batch> {
        let mut input = Input::new(bytes, DECODED_BYTES.max(bytes.len().saturating_mul(8)));
        let rows = input.count()?;
        if rows as u64 > MOST_ROWS {
            return Err(damaged(format!("batch says {rows} rows")));
        }
        let n = input.count()?;
        if n > crate::limits::COLUMNS as usize * 2 {
            return Err(damaged(format!("batch has {n} columns")));
        }
        let mut columns = Vec::with_capacity(n);
        for _ in 0..n {
            let id = ColumnId(u32::try_from(input.varint()?).unwrap_or(u32::MAX));
            let def = schema.column(id).ok_or_else(|| missing(id))?;
            let interned = match input.u8()? {
                flag @ (0 | 1) => flag == 1 && !matches!(def.ty, Type::LowCardinality(_)),
                flag => return Err(damaged(format!("column {id} has unknown encoding {flag}"))),
            };
            let field = stored_field(&def.ty, interned);
            let array = codec::decode(&mut input, field.data_type(), rows)?;
            if !field.is_nullable() && array.null_count() > 0 {
                return Err(damaged(format!("column {id} has nulls")));
            }
            columns.push(BatchColumn { id, array });
        }
        if !input.is_empty() {
            return Err(damaged("batch is followed by more bytes".into()));
        }
        Ok(Batch { rows, columns })
    }
}

/// Most rows of a batch in the log. Blocks are cut so that their values take less than an entry, a byte a row at least.
pub const MOST_ROWS: u64 = crate::limits::ENTRY_BYTES;
/// What a flush takes for the narrowest row: its hash, its key, its place and the entry that is sorted.
pub const LEAST_ROW_WEIGHT: u64 = 64;
/// Memory that decoding may take whatever the batch's length: arrays, and the offsets and codes that they are made from. A
/// longer batch may take eight times its length.
const DECODED_BYTES: usize = 3 * crate::limits::ROW_BYTES as usize;
/// Values of up to this size always fit; above, encoding looks whether decoding would take them. A byte in an array may be paid
/// for many times: as an item, as a bit of nulls, as a value and as a run.
const SAFE_BYTES: u64 = DECODED_BYTES as u64 / 24;

fn missing(id: ColumnId) -> Error {
    damaged(format!("column {id} is not in the table's schema"))
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use crate::Value;
    use crate::ids::TableId;
    use crate::schema::ColumnDef;

    fn column(id: u32, ty: &str) -> ColumnDef {
        ColumnDef::plain(id, &format!("c{id}"), Type::parse(ty).unwrap())
    }

    fn s(text: &str) -> Value {
        Value::bytes(text)
    }

    type Cases = Vec<(&'static str, Vec<Value>)>;

    /// Three rows of every stored form, the third column interned.
    pub(crate) fn sample() -> (TableSchema, Cases, Batch) {
        let map = |pairs: &[(&str, &str)]| Value::Map(pairs.iter().map(|(k, v)| (s(k), s(v))).collect());
        let mut cases: Cases = vec![
            ("String", vec![s("a"), s("\u{ff} a long string beyond twelve bytes"), s("")]),
            ("LowCardinality(Nullable(String))", vec![s("x"), Value::Null, s("x")]),
            (
                "Map(LowCardinality(String), String)",
                vec![map(&[("b", "1"), ("a", "2"), ("b", "3")]), map(&[]), map(&[("b", "1"), ("a", "2"), ("b", "")])],
            ),
            (
                "Array(LowCardinality(String))",
                vec![Value::Array([s("q"), s("q")].into()), Value::Array([].into()), Value::Array([s("z")].into())],
            ),
            (
                "Array(Map(LowCardinality(String), String))",
                vec![
                    Value::Array([map(&[("k", "v")])].into()),
                    Value::Array([].into()),
                    Value::Array([map(&[])].into()),
                ],
            ),
            (
                "Tuple(a UInt8, b LowCardinality(String))",
                vec![
                    Value::Tuple([Value::UInt(1), s("t")].into()),
                    Value::Tuple([Value::UInt(2), s("t")].into()),
                    Value::Tuple([Value::UInt(3), s("u")].into()),
                ],
            ),
            ("Decimal(20, 3)", vec![Value::Decimal(-5), Value::Decimal(0), Value::Decimal(10i128.pow(19))]),
            ("Nullable(Float64)", vec![Value::Float(1.5), Value::Null, Value::Float(-0.0)]),
        ];
        let columns: Vec<ColumnDef> = cases.iter().enumerate().map(|(i, (ty, _))| column(i as u32 + 1, ty)).collect();
        let schema = TableSchema::plain(TableId(1), "t", columns);
        let mut batch = Batch { rows: 3, columns: Vec::new() };
        for (def, (_, values)) in schema.columns.iter().zip(&cases) {
            let carrier = crate::value::array_of(values, &def.ty).unwrap();
            batch.columns.push(BatchColumn { id: def.id, array: to_stored(&carrier, &def.ty).unwrap() });
        }
        // The third column once more, interned.
        let def = &schema.columns[2];
        let two = crate::value::array_of(&cases[2].1[..2], &def.ty).unwrap();
        batch.columns[2].array =
            interned(arrow::array::UInt32Array::from(vec![0, 1, 0]), to_stored_values(&two, &def.ty).unwrap()).unwrap();
        cases[2].1[2] = cases[2].1[0].clone();
        (schema, cases, batch)
    }

    #[test]
    fn stored_form_and_entry_encoding_come_back() {
        let (schema, cases, batch) = sample();
        let mut bytes = Vec::new();
        batch.encode(&schema, &mut bytes).unwrap();
        let back = Batch::decode(&schema, &bytes).unwrap();
        for ((def, (_, want)), column) in schema.columns.iter().zip(&cases).zip(&back.columns) {
            let carrier = to_carrier(&column.array, &def.ty).unwrap();
            assert_eq!(carrier.data_type(), &def.ty.carrier(), "{}", def.ty);
            let got: Vec<Value> = (0..3).map(|i| crate::value::value_at(&carrier, i, &def.ty).unwrap()).collect();
            assert_eq!(&got, want, "{}", def.ty);
        }
        assert_eq!(back.memory_bytes(), batch.memory_bytes());
        for cut in 0..bytes.len() {
            assert!(Batch::decode(&schema, &bytes[..cut]).is_err());
        }
        bytes.push(0);
        assert!(Batch::decode(&schema, &bytes).is_err());
    }

    /// Each of many nested tuples may have them, and `SAFE_BYTES` does not count them.
    #[test]
    fn nulls_are_paid_for_by_their_bits() {
        let array: ArrayRef = std::sync::Arc::new(arrow::array::UInt8Array::new_null(800));
        let mut bytes = Vec::new();
        codec::encode(&mut bytes, &array, &mut Vec::new()).unwrap();
        let back = codec::decode(&mut Input::new(&bytes, 1000), array.data_type(), 800).unwrap();
        assert_eq!(back.null_count(), 800);
    }

    #[test]
    fn a_block_that_could_not_be_read_back_is_refused() {
        use arrow::array::{AsArray, DictionaryArray, ListArray, UInt32Array};
        use arrow::buffer::OffsetBuffer;
        use arrow::datatypes::{DataType, UInt32Type};
        use std::sync::Arc;
        let (schema, _, mut batch) = sample();
        batch.rows = MOST_ROWS as usize + 1;
        assert_eq!(batch.encode(&schema, &mut Vec::new()).unwrap_err().code, Code::LimitExceeded);
        let (schema, _, mut batch) = sample();
        // A hundred megabytes of one value: a few bytes encoded, more than a reader would give them.
        let ty = Type::parse("Array(LowCardinality(String))").unwrap();
        let one = crate::value::array_of(&[Value::Array([s("q")].into())], &ty).unwrap();
        let (one, rows) = (one.as_list::<i32>(), [25 << 20, 0, 0]);
        let dictionary = one.values().as_dictionary::<UInt32Type>();
        let keys = UInt32Array::from(vec![dictionary.keys().value(0); rows[0]]);
        let values = Arc::new(DictionaryArray::new(keys, Arc::clone(dictionary.values())));
        let DataType::List(item) = one.data_type() else { panic!("{ty}") };
        let carrier: ArrayRef =
            Arc::new(ListArray::new(Arc::clone(item), OffsetBuffer::from_lengths(rows), values, None));
        batch.columns[3].array = to_stored(&carrier, &ty).unwrap();
        assert_eq!(batch.encode(&schema, &mut Vec::new()).unwrap_err().code, Code::LimitExceeded);
    }
}
