//! Avro, written: an object container file (source: the Avro specification; names and types as ClickHouse chooses them).

use super::FormatOptions;
use super::row_binary::{self, range};
use super::write::{Summary, Writer};
use crate::block::Block;
use arrow::array::{Array, ArrayRef, AsArray};
use arrow::datatypes::UInt32Type;
use olly_query::func::re2;
use olly_types::text::{Style, print};
use olly_types::ty::Wide;
use olly_types::{Code, Error, Result, Type};
use regex::bytes::Regex;
use serde_json::{Value as Json, json};
use std::io::Write;

/// `output_format_avro_codec`
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Codec {
    Null,
    Deflate,
    #[default]
    Snappy,
    Zstd,
}

impl Codec {
    /// The codec of a name in a file's head, or of a setting's value.
    pub fn named(name: &str) -> Option<Codec> {
        Some(match name {
            "null" => Codec::Null,
            "deflate" => Codec::Deflate,
            "snappy" | "" => Codec::Snappy,
            "zstd" | "zstandard" => Codec::Zstd,
            _ => return None,
        })
    }

    fn name(self) -> &'static str {
        match self {
            Codec::Null => "null",
            Codec::Deflate => "deflate",
            Codec::Snappy => "snappy",
            Codec::Zstd => "zstandard",
        }
    }

    fn pack(self, bytes: &[u8]) -> Result<Vec<u8>> {
        let failed = |e: &dyn std::fmt::Display| Error::new(Code::LogicalError, format!("Avro: {e}"));
        Ok(match self {
            Codec::Null => bytes.to_vec(),
            Codec::Deflate => {
                let mut packed = flate2::write::DeflateEncoder::new(Vec::new(), flate2::Compression::default());
                packed.write_all(bytes).and_then(|()| packed.finish()).map_err(|e| failed(&e))?
            }
            Codec::Snappy => {
                let mut packed = snap::raw::Encoder::new().compress_vec(bytes).map_err(|e| failed(&e))?;
                packed.extend_from_slice(&super::checks::crc32(bytes).to_be_bytes());
                packed
            }
            Codec::Zstd => zstd::bulk::compress(bytes, 0).map_err(|e| failed(&e))?,
        })
    }
}

/// Bytes of values at which a block of the file ends.
const BLOCK: usize = 16_384;
/// What stands behind each block, the same in every file.
const MARK: [u8; 16] = [0xfc, 0x1f, 0x01, 0x92, 0x41, 0x8f, 0x7d, 0x78, 0x21, 0x06, 0xb2, 0x38, 0x01, 0x66, 0xe8, 0x4c];

pub struct Avro {
    options: FormatOptions,
    schema: String,
    rows: i64,
    values: Vec<u8>,
}

/// An integer, zigzag and in groups of seven bits.
fn long(n: i64, out: &mut Vec<u8>) {
    let mut n = (n << 1 ^ n >> 63) as u64;
    while n > 0x7f {
        out.push(n as u8 | 0x80);
        n >>= 7;
    }
    out.push(n as u8);
}

fn bytes(b: &[u8], out: &mut Vec<u8>) {
    long(b.len() as i64, out);
    out.extend_from_slice(b);
}

/// The schema of a type. `count`: types so far, which make names of their own. `texts`: the names of
/// Strings that are no bytes.
fn schema(name: &str, ty: &Type, texts: &Regex, count: &mut u32) -> Result<Json> {
    *count += 1;
    let n = *count;
    let decimal = |precision: u8, scale: u8| json!({"type": "bytes", "logicalType": "decimal", "precision": precision, "scale": scale});
    Ok(match ty.carried() {
        t if *t.base() == Type::Nothing => json!("null"),
        Type::Nullable(t) => json!(["null", schema(name, t, texts, count)?]),
        Type::LowCardinality(t) => schema(name, t, texts, count)?,
        Type::Array(t) => json!({"type": "array", "items": schema(name, t, texts, count)?}),
        Type::Map(_, v) => json!({"type": "map", "values": schema(name, v, texts, count)?}),
        Type::Tuple(elements) => {
            let mut fields = Vec::new();
            for (i, (element, t)) in elements.iter().enumerate() {
                let element = element.as_deref().map_or_else(|| (i + 1).to_string(), str::to_string);
                fields.push(json!({"name": element, "type": schema(&element, t, texts, count)?}));
            }
            json!({"type": "record", "name": format!("{name}_{n}"), "fields": fields})
        }
        Type::Bool => json!("boolean"),
        Type::Float32 => json!("float"),
        Type::Float64 => json!("double"),
        Type::Int64 | Type::UInt64 => json!("long"),
        Type::String if texts.is_match(name.as_bytes()) => json!("string"),
        Type::String => json!("bytes"),
        Type::FixedString(size) => json!({"type": "fixed", "name": format!("fixed_{n}"), "size": size}),
        Type::Ipv6 => json!({"type": "fixed", "name": format!("ipv6_{n}"), "size": 16}),
        Type::Uuid => json!({"type": "string", "logicalType": "uuid"}),
        Type::Date | Type::Date32 => json!({"type": "int", "logicalType": "date"}),
        Type::DateTime64(3, _) => json!({"type": "long", "logicalType": "timestamp-millis"}),
        Type::DateTime64(6, _) => json!({"type": "long", "logicalType": "timestamp-micros"}),
        Type::DateTime64(scale, _) => decimal(18, *scale),
        Type::Decimal(precision, scale) | Type::Wide(Wide::Decimal(precision, scale)) => decimal(*precision, *scale),
        Type::Enum8(m) => {
            json!({"type": "enum", "name": format!("enum8_{n}"), "symbols": m.iter().map(|(s, _)| &**s).collect::<Vec<_>>()})
        }
        Type::Enum16(m) => {
            json!({"type": "enum", "name": format!("enum16_{n}"), "symbols": m.iter().map(|(s, _)| &**s).collect::<Vec<_>>()})
        }
        Type::Wide(w) => {
            json!({"type": "fixed", "name": format!("{}{n}", ty.to_string().to_lowercase()), "size": w.bytes()})
        }
        t if t.is_integer() || matches!(t, Type::DateTime(_) | Type::Ipv4) => json!("int"),
        t => {
            let text = format!("Type {t} is not supported for Avro output: column {name}.");
            return Err(Error::new(Code::IllegalColumn, text));
        }
    })
}

impl Avro {
    /// # Errors
    /// 44 for types that Avro has not, 36 for names that cannot be a field's, 427 for a wrong pattern.
    pub fn new(header: &[(String, Type)], options: FormatOptions) -> Result<Avro> {
        let texts = re2::to_regex(&options.avro_texts)
            .and_then(|pattern| Regex::new(&pattern).map_err(|e| e.to_string()))
            .map_err(|e| Error::new(Code::CannotParseRegexp, format!("Avro: cannot compile the pattern: {e}")))?;
        let mut count = 0;
        let mut fields = Vec::new();
        for (name, ty) in header {
            let letter = |c: char| c.is_ascii_alphanumeric() || c == '_';
            if !name.chars().all(letter) || name.starts_with(|c: char| c.is_ascii_digit()) || name.is_empty() {
                return Err(Error::new(Code::BadArguments, format!("Invalid name of an Avro field: {name}")));
            }
            fields.push(json!({"name": name, "type": schema(name, ty, &texts, &mut count)?}));
        }
        let schema = json!({"type": "record", "name": "row", "fields": fields}).to_string();
        Ok(Avro { options, schema, rows: 0, values: Vec::new() })
    }

    fn flush(&mut self, out: &mut Vec<u8>) -> Result<()> {
        if self.rows > 0 {
            long(self.rows, out);
            bytes(&self.options.avro_codec.pack(&self.values)?, out);
            out.extend_from_slice(&MARK);
        }
        self.rows = 0;
        self.values.clear();
        Ok(())
    }
}

impl Writer for Avro {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(b"Obj\x01");
        long(2, out);
        bytes(b"avro.codec", out);
        bytes(self.options.avro_codec.name().as_bytes(), out);
        bytes(b"avro.schema", out);
        bytes(self.schema.as_bytes(), out);
        long(0, out);
        out.extend_from_slice(&MARK);
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        for row in 0..block.rows {
            for (_, ty, array) in &block.columns {
                put(array, ty, row, &self.options, &mut self.values)?;
            }
            self.rows += 1;
            if self.values.len() >= BLOCK {
                self.flush(out)?;
            }
        }
        Ok(())
    }

    fn end(&mut self, _summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        self.flush(out)
    }
}

/// The place of a value among the members of its Enum. Avro has no way to write another one.
fn symbol(mut members: impl Iterator<Item = i64>, value: i64) -> Result<i64> {
    let unknown = || Error::new(Code::BadArguments, format!("Unknown Enum value {value} in Avro output"));
    members.position(|member| member == value).map(|place| place as i64).ok_or_else(unknown)
}

fn put(array: &ArrayRef, ty: &Type, row: usize, o: &FormatOptions, out: &mut Vec<u8>) -> Result<()> {
    let wrong = || Error::new(Code::LogicalError, format!("type {ty} is carried as {}", array.data_type()));
    // Little-endian.
    let raw = || {
        let mut bytes = Vec::with_capacity(16);
        row_binary::put(array, ty, row, &mut bytes).map(|()| bytes)
    };
    let integer = |signed: bool| {
        raw().map(|mut b| {
            let fill = if signed && b.last().is_some_and(|b| *b > 127) { 0xff } else { 0 };
            b.resize(8, fill);
            b.try_into().map_or(0, i64::from_le_bytes)
        })
    };
    match ty.carried() {
        t if *t.base() == Type::Nothing => {}
        Type::Nullable(t) => {
            long(i64::from(!array.is_null(row)), out);
            if !array.is_null(row) {
                put(array, t, row, o, out)?;
            }
        }
        Type::LowCardinality(t) => {
            let d = array.as_dictionary_opt::<UInt32Type>().ok_or_else(wrong)?;
            match d.keys().is_null(row) {
                true => long(0, out),
                false => put(d.values(), t, d.keys().value(row) as usize, o, out)?,
            }
        }
        Type::Array(t) => {
            let a = array.as_list_opt::<i32>().ok_or_else(wrong)?;
            let range = range(a.value_offsets(), row);
            if !range.is_empty() {
                long(range.len() as i64, out);
            }
            range.into_iter().try_for_each(|i| put(a.values(), t, i, o, out))?;
            long(0, out);
        }
        Type::Map(k, v) => {
            let a = array.as_map_opt().ok_or_else(wrong)?;
            let range = range(a.value_offsets(), row);
            if !range.is_empty() {
                long(range.len() as i64, out);
            }
            for i in range {
                bytes(&print(a.keys(), i, k, Style::Raw, &o.text)?, out);
                put(a.values(), v, i, o, out)?;
            }
            long(0, out);
        }
        Type::Tuple(elements) => {
            let a = array.as_struct_opt().ok_or_else(wrong)?;
            elements.iter().zip(a.columns()).try_for_each(|((_, t), part)| put(part, t, row, o, out))?;
        }
        Type::String => bytes(array.as_binary_view_opt().ok_or_else(wrong)?.value(row), out),
        Type::Uuid => bytes(&print(array, row, ty, Style::Raw, &o.text)?, out),
        Type::Enum8(m) => long(symbol(m.iter().map(|(_, v)| i64::from(*v)), integer(true)?)?, out),
        Type::Enum16(m) => long(symbol(m.iter().map(|(_, v)| i64::from(*v)), integer(true)?)?, out),
        Type::DateTime64(3 | 6, _) => long(integer(true)?, out),
        Type::Decimal(..) | Type::Wide(Wide::Decimal(..)) | Type::DateTime64(..) => {
            let mut b = raw()?;
            b.reverse();
            bytes(&b, out);
        }
        Type::Bool | Type::Float32 | Type::Float64 | Type::FixedString(_) | Type::Ipv6 | Type::Wide(_) => {
            out.extend_from_slice(&raw()?);
        }
        // An int has 32 bits: what is above wraps, as in ClickHouse.
        Type::UInt32 | Type::DateTime(_) | Type::Ipv4 => long(i64::from(integer(false)? as i32), out),
        t => long(integer(!t.is_unsigned_integer() && *t != Type::Date)?, out),
    }
    Ok(())
}
