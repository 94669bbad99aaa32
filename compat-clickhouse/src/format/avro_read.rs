//! Avro, read: each block of an object container file is one block of rows.
//!
//! Invariant: a block is held packed and unpacked, each of at most [`MAX_BLOCK`]; values are bounded by its bytes.

use super::FormatOptions;
use super::avro::Codec;
use super::read::Rows;
use super::text_read::named_by;
use crate::block::Given;
use crate::input::{Input, Slice, at_end, read_array, read_varint, read_vec};
use olly_types::text::{ColumnBuilder, Cursor, civil_from_days, parse_text};
use olly_types::{Code, Error, Result, Type};
use serde_json::Value as Json;
use std::collections::{HashMap, HashSet};
use std::io::Read;
use std::sync::Arc;

/// Largest block of a file.
const MAX_BLOCK: usize = 64 << 20;
/// Largest head of a file.
const MAX_HEAD: usize = 16 << 20;
/// Bytes that a schema may take for the copies of the types that have names.
const MAX_REPEATED: usize = 64 << 20;

/// How a value is encoded.
#[derive(Clone, Debug)]
enum Schema {
    Null,
    Bool,
    Int,
    Long,
    Float,
    Double,
    /// Bytes or a string.
    Bytes,
    /// A string that is one.
    Uuid,
    /// Bytes that are a number, big-endian, of this precision and scale.
    Decimal(u64, u64),
    /// An int of days.
    Date,
    /// A long of ticks, with so many digits of a second, and whether ClickHouse takes it for a time by itself.
    Timestamp(u8, bool),
    /// So many bytes, and whether they are a decimal.
    Fixed(usize, bool),
    Enum(Vec<String>),
    Array(Box<Schema>),
    Map(Box<Schema>),
    Union(Vec<Schema>),
    Record(Vec<(String, Schema)>),
}

fn bad(text: impl std::fmt::Display) -> Error {
    Error::new(Code::IncorrectData, format!("Avro: {text}"))
}

/// The types of a schema that have names.
#[derive(Default)]
struct Known {
    types: HashMap<String, Schema>,
    /// Bytes of their copies: a few records that each name the one before twice would fill all memory.
    repeated: usize,
}

impl Known {
    fn copy(&mut self, name: &str, depth: usize) -> Result<Schema> {
        let found = self.types.get(name).ok_or_else(|| bad(format!("unknown type {name}")))?;
        found.count(&mut self.repeated, depth)?;
        Ok(found.clone())
    }

    /// What is kept is a copy too, of all that stands in the type.
    fn keep(&mut self, name: &str, found: &Schema) -> Result<()> {
        found.count(&mut self.repeated, 0)?;
        self.types.insert(name.to_string(), found.clone());
        Ok(())
    }
}

fn each_once<'a>(what: &str, mut names: impl Iterator<Item = &'a String>) -> Result<()> {
    let mut seen = HashSet::new();
    names.find(|name| !seen.insert(*name)).map_or(Ok(()), |name| Err(bad(format!("duplicate {what}: {name}"))))
}

fn not_too_deep(depth: usize) -> Result<()> {
    if depth > 100 { Err(bad("the schema is nested too deeply")) } else { Ok(()) }
}

impl Schema {
    /// Adds what a copy takes, which is to stand at this depth.
    fn count(&self, bytes: &mut usize, depth: usize) -> Result<()> {
        not_too_deep(depth)?;
        *bytes += size_of::<Schema>();
        match self {
            Schema::Enum(symbols) => *bytes += symbols.iter().map(|s| size_of::<String>() + s.len()).sum::<usize>(),
            Schema::Array(inner) | Schema::Map(inner) => inner.count(bytes, depth + 1)?,
            Schema::Union(options) => options.iter().try_for_each(|s| s.count(bytes, depth + 1))?,
            Schema::Record(fields) => {
                for (name, s) in fields {
                    *bytes += size_of::<String>() + name.len();
                    s.count(bytes, depth + 1)?;
                }
            }
            _ => {}
        }
        if *bytes > MAX_REPEATED { Err(bad("the schema repeats too much")) } else { Ok(()) }
    }

    /// The type of a column that nobody described.
    fn ty(&self) -> Result<Type> {
        let missing = |what: &str| Err(Error::unsupported(format!("inference of the type of {what} in Avro")));
        Ok(match self {
            Schema::Null => return missing("null"),
            Schema::Bool => Type::Bool,
            Schema::Int => Type::Int32,
            Schema::Long | Schema::Timestamp(_, false) => Type::Int64,
            Schema::Float => Type::Float32,
            Schema::Double => Type::Float64,
            Schema::Bytes => Type::String,
            Schema::Uuid => Type::Uuid,
            Schema::Decimal(39.., _) => return missing("a decimal of more than 38 digits"),
            Schema::Decimal(precision, scale) => Type::parse(&format!("Decimal({precision}, {scale})"))?,
            Schema::Date => Type::Date32,
            Schema::Timestamp(scale, true) => Type::DateTime64(*scale, None),
            Schema::Fixed(_, true) => return missing("a decimal of a fixed size"),
            Schema::Fixed(n, false) => Type::parse(&format!("FixedString({n})"))?,
            Schema::Enum(symbols) => {
                let names = symbols.iter().map(|s| Arc::<str>::from(s.as_str()));
                match symbols.len() {
                    1..128 => Type::Enum8(names.zip(0..=i8::MAX).collect()),
                    128..32_768 => Type::Enum16(names.zip(0..=i16::MAX).collect()),
                    n => return Err(bad(format!("an enum of {n} symbols"))),
                }
            }
            Schema::Array(inner) if matches!(**inner, Schema::Null) => Type::array(Type::Nothing),
            Schema::Array(inner) => Type::array(inner.ty()?),
            Schema::Map(inner) => Type::map(Type::String, inner.ty()?),
            Schema::Union(options) => match options.as_slice() {
                [only] => only.ty()?,
                [Schema::Null, other] | [other, Schema::Null] => {
                    let ty = other.ty()?;
                    if ty.can_be_nullable() { Type::nullable(ty) } else { ty }
                }
                _ => return missing("a union that would be a Variant"),
            },
            Schema::Record(fields) if fields.iter().any(|(name, _)| name.is_empty()) => {
                return Err(bad("names of tuple elements cannot be empty"));
            }
            Schema::Record(fields) => {
                let parts = fields.iter().map(|(name, s)| Ok((Some(Arc::<str>::from(name.as_str())), s.ty()?)));
                Type::Tuple(parts.collect::<Result<Vec<_>>>()?.into())
            }
        })
    }
}

fn schema(json: &Json, known: &mut Known, depth: usize) -> Result<Schema> {
    not_too_deep(depth)?;
    let mut inner = |json: Option<&Json>| schema(json.unwrap_or(&Json::Null), known, depth + 1);
    match json {
        Json::Array(options) => Ok(Schema::Union(options.iter().map(|o| inner(Some(o))).collect::<Result<_>>()?)),
        Json::String(name) => Ok(match name.as_str() {
            "null" => Schema::Null,
            "boolean" => Schema::Bool,
            "int" => Schema::Int,
            "long" => Schema::Long,
            "float" => Schema::Float,
            "double" => Schema::Double,
            "bytes" | "string" => Schema::Bytes,
            name => known.copy(name, depth)?,
        }),
        Json::Object(o) => {
            let kind = o.get("type").unwrap_or(&Json::Null);
            let logical = o.get("logicalType").and_then(Json::as_str).unwrap_or_default();
            let whole = |key: &str| o.get(key).and_then(Json::as_u64).unwrap_or(0);
            let zoned = !logical.starts_with("local-");
            let found = match kind.as_str() {
                Some("string") if logical == "uuid" => return Ok(Schema::Uuid),
                Some("int") if logical == "date" => return Ok(Schema::Date),
                Some("long") if logical.ends_with("timestamp-millis") => return Ok(Schema::Timestamp(3, zoned)),
                Some("long") if logical.ends_with("timestamp-micros") => return Ok(Schema::Timestamp(6, zoned)),
                Some("long") if logical.ends_with("timestamp-nanos") => return Ok(Schema::Timestamp(9, false)),
                Some("array") => return Ok(Schema::Array(inner(o.get("items"))?.into())),
                Some("map") => return Ok(Schema::Map(inner(o.get("values"))?.into())),
                Some("bytes") if logical == "decimal" && whole("precision") > 0 => {
                    return Ok(Schema::Decimal(whole("precision"), whole("scale")));
                }
                Some("fixed") => Schema::Fixed(whole("size") as usize, logical == "decimal"),
                Some("enum") => {
                    let symbols = o.get("symbols").and_then(Json::as_array).into_iter().flatten();
                    let symbols: Vec<_> = symbols.map(|s| s.as_str().unwrap_or_default().to_string()).collect();
                    each_once("symbol", symbols.iter())?;
                    Schema::Enum(symbols)
                }
                Some("record") => {
                    let mut fields = Vec::new();
                    for field in o.get("fields").and_then(Json::as_array).into_iter().flatten() {
                        let name = field.get("name").and_then(Json::as_str).unwrap_or_default();
                        fields.push((name.to_string(), inner(field.get("type"))?));
                    }
                    each_once("field", fields.iter().map(|(name, _)| name))?;
                    Schema::Record(fields)
                }
                _ => return inner(Some(kind)),
            };
            if let Some(name) = o.get("name").and_then(Json::as_str) {
                known.keep(name, &found)?;
            }
            Ok(found)
        }
        _ => Err(bad("the schema has no type")),
    }
}

/// What the head of a file says.
struct Head {
    codec: Codec,
    mark: [u8; 16],
    fields: Vec<(String, Schema)>,
    /// The column of each field.
    places: Vec<Option<usize>>,
}

pub struct AvroReader {
    rows: Rows,
    head: Option<Head>,
}

fn unzigzag(n: u64) -> i64 {
    (n >> 1) as i64 ^ -((n & 1) as i64)
}

async fn sized(input: &mut dyn Input, most: usize) -> Result<Vec<u8>> {
    let n = unzigzag(read_varint(input).await?);
    let n = usize::try_from(n).ok().filter(|n| *n <= most).ok_or_else(|| bad(format!("a length of {n} bytes")))?;
    let mut bytes = Vec::new();
    read_vec(input, n, &mut bytes).await?;
    Ok(bytes)
}

/// Without the places of its fields.
async fn head_of(input: &mut dyn Input) -> Result<Head> {
    if read_array::<4>(input).await? != *b"Obj\x01" {
        return Err(bad("Invalid data file. Magic does not match"));
    }
    let (mut codec, mut described) = (Codec::Null, None);
    loop {
        let mut pairs = unzigzag(read_varint(input).await?);
        if pairs == 0 {
            break;
        }
        // A negative count has its bytes behind it.
        if pairs < 0 {
            read_varint(input).await?;
            pairs = pairs.saturating_neg();
        }
        if pairs > 1_000 {
            return Err(bad(format!("a head of {pairs} entries")));
        }
        for _ in 0..pairs {
            let key = sized(input, MAX_HEAD).await?;
            let value = sized(input, MAX_HEAD).await?;
            if key == b"avro.codec" {
                let name = String::from_utf8_lossy(&value).into_owned();
                codec = Codec::named(&name).ok_or_else(|| bad(format!("unknown codec {name}")))?;
            } else if key == b"avro.schema" {
                described = Some(value);
            }
        }
    }
    let mark = read_array(input).await?;
    let json = serde_json::from_slice(&described.unwrap_or_default()).map_err(|e| bad(format!("schema: {e}")))?;
    let Schema::Record(fields) = schema(&json, &mut Known::default(), 0)? else {
        return Err(Error::new(Code::TypeMismatch, "Root schema must be a record"));
    };
    Ok(Head { codec, mark, fields, places: Vec::new() })
}

/// Names and types of the fields of a file.
pub(super) fn columns(data: &[u8]) -> Result<Vec<(String, Type)>> {
    let failed = |why: &str| {
        let text = format!("The table structure cannot be extracted from a Avro format file: {why}");
        Error::new(Code::CannotExtractTableStructure, text)
    };
    let mut source = Slice(data);
    let head = futures::executor::block_on(head_of(&mut source)).map_err(|e| failed(&e.message))?;
    if head.fields.is_empty() {
        return Err(failed("it has no fields"));
    }
    let columns: Result<Vec<_>> = head.fields.into_iter().map(|(name, s)| Ok((name, s.ty()?))).collect();
    columns.map_err(|e| if e.code == Code::NotImplemented { e } else { failed(&e.message) })
}

impl AvroReader {
    pub fn new(columns: &[(String, Type)], options: &FormatOptions) -> AvroReader {
        AvroReader { rows: Rows::new(columns.to_vec(), options.clone()), head: None }
    }

    async fn read_head(&self, input: &mut dyn Input) -> Result<Head> {
        let Head { codec, mark, fields, .. } = head_of(input).await?;
        let places = fields.iter().map(|(name, _)| self.rows.meant(name)).collect::<Result<Vec<_>>>()?;
        if !self.rows.options.avro_missing_fields
            && let Some((name, _)) =
                self.rows.columns.iter().enumerate().find(|(i, _)| !places.contains(&Some(*i))).map(|(_, c)| c)
        {
            return Err(Error::new(Code::ThereIsNoColumn, format!("Field {name} not found in Avro schema")));
        }
        Ok(Head { codec, mark, fields, places })
    }

    pub async fn next(&mut self, input: &mut dyn Input) -> Result<Option<Given>> {
        if at_end(input).await? {
            return Ok(None);
        }
        if self.head.is_none() {
            self.head = Some(self.read_head(input).await?);
        }
        let Some(head) = &self.head else { return Ok(None) };
        if at_end(input).await? {
            return Ok(None);
        }
        let rows = unzigzag(read_varint(input).await?);
        let packed = sized(input, MAX_BLOCK).await?;
        input.hold(packed.len())?;
        if read_array::<16>(input).await? != head.mark {
            return Err(bad("Sync mark does not match"));
        }
        let values = unpack(head.codec, packed)?;
        input.hold(values.len())?;
        let mut c = Cursor::whole(&values);
        for _ in 0..rows {
            for ((name, schema), place) in head.fields.iter().zip(&head.places) {
                // Where it has its value, this is another case of a name that was there.
                match place.filter(|at| !self.rows.has(*at)) {
                    Some(at) => field(&mut c, schema, &mut self.rows, at).map_err(|e| named_by(e, name))?,
                    None => skip(&mut c, schema, 0)?,
                }
            }
            if c.position() == 0 {
                return Err(bad("rows that take no bytes"));
            }
            self.rows.commit();
        }
        self.rows.take().map(Some)
    }
}

/// A column's value in a row, or the NULL that stands for its default.
fn field(c: &mut Cursor<'_>, schema: &Schema, rows: &mut Rows, at: usize) -> Result<()> {
    let schema = if let Schema::Union(options) = schema { chosen(c, options)? } else { schema };
    if matches!(schema, Schema::Null) && rows.takes_null_as_default(at) {
        return Ok(());
    }
    rows.read(at, |ty, o, out| read(c, schema, ty, o, out, 0))
}

fn unpack(codec: Codec, packed: Vec<u8>) -> Result<Vec<u8>> {
    let bounded = |from: &mut dyn Read| {
        let mut out = Vec::new();
        from.take(MAX_BLOCK as u64 + 1).read_to_end(&mut out).map_err(bad)?;
        if out.len() > MAX_BLOCK { Err(bad("a block is too large")) } else { Ok(out) }
    };
    match codec {
        Codec::Null => Ok(packed),
        Codec::Deflate => bounded(&mut flate2::read::DeflateDecoder::new(&*packed)),
        Codec::Zstd => bounded(&mut zstd::Decoder::new(&*packed).map_err(bad)?),
        Codec::Snappy => {
            let body = packed.get(..packed.len().saturating_sub(4)).unwrap_or_default();
            if snap::raw::decompress_len(body).map_err(bad)? > MAX_BLOCK {
                return Err(bad("a block is too large"));
            }
            snap::raw::Decoder::new().decompress_vec(body).map_err(bad)
        }
    }
}

fn short() -> Error {
    Error::new(Code::CannotReadAllData, "Avro: a value ends too early")
}

fn take<'a>(c: &mut Cursor<'a>, n: usize) -> Result<&'a [u8]> {
    let bytes = c.rest().get(..n).ok_or_else(short)?;
    c.advance(n);
    Ok(bytes)
}

fn long(c: &mut Cursor<'_>) -> Result<i64> {
    let mut n = 0u64;
    for shift in 0..10 {
        let b = c.next().ok_or_else(short)?;
        n |= u64::from(b & 0x7f).checked_shl(7 * shift).unwrap_or(0);
        if b & 0x80 == 0 {
            return Ok(unzigzag(n));
        }
    }
    Err(bad("a number of more than ten bytes"))
}

fn bytes<'a>(c: &mut Cursor<'a>) -> Result<&'a [u8]> {
    let n = usize::try_from(long(c)?).map_err(|_| short())?;
    take(c, n)
}

fn fixed<const N: usize>(c: &mut Cursor<'_>) -> Result<[u8; N]> {
    take(c, N)?.try_into().map_err(|_| short())
}

/// The elements of an array or a map, which come in blocks of their own.
fn items(c: &mut Cursor<'_>, mut item: impl FnMut(&mut Cursor<'_>) -> Result<()>) -> Result<()> {
    loop {
        let mut n = long(c)?;
        if n == 0 {
            return Ok(());
        }
        if n < 0 {
            long(c)?;
            n = n.saturating_neg();
        }
        let start = c.position();
        for i in 0..n {
            item(c)?;
            if i > 1_000 && c.position() == start {
                return Err(bad("an array of values that take no bytes"));
            }
        }
    }
}

/// The schema that a union's value has.
fn chosen<'s>(c: &mut Cursor<'_>, options: &'s [Schema]) -> Result<&'s Schema> {
    let at = long(c)?;
    usize::try_from(at).ok().and_then(|at| options.get(at)).ok_or_else(|| bad(format!("a union has no type {at}")))
}

fn skip(c: &mut Cursor<'_>, schema: &Schema, depth: usize) -> Result<()> {
    if depth > 200 {
        return Err(bad("values are nested too deeply"));
    }
    match schema {
        Schema::Null => Ok(()),
        Schema::Bool => take(c, 1).map(|_| ()),
        Schema::Int | Schema::Long | Schema::Date | Schema::Timestamp(..) | Schema::Enum(_) => long(c).map(|_| ()),
        Schema::Float => take(c, 4).map(|_| ()),
        Schema::Double => take(c, 8).map(|_| ()),
        Schema::Bytes | Schema::Uuid | Schema::Decimal(..) => bytes(c).map(|_| ()),
        Schema::Fixed(n, _) => take(c, *n).map(|_| ()),
        Schema::Array(inner) => items(c, |c| skip(c, inner, depth + 1)),
        Schema::Map(inner) => items(c, |c| {
            bytes(c)?;
            skip(c, inner, depth + 1)
        }),
        Schema::Union(options) => {
            let schema = chosen(c, options)?;
            skip(c, schema, depth + 1)
        }
        Schema::Record(fields) => fields.iter().try_for_each(|(_, s)| skip(c, s, depth + 1)),
    }
}

/// A number as its column wants it.
fn number(n: i128, ty: &Type, out: &mut ColumnBuilder) -> Result<()> {
    match ty.base().carried() {
        t if t.is_float() => out.append_float(n as f64),
        Type::String => out.append_bytes(n.to_string().as_bytes()),
        Type::Bool => out.append_int(i128::from(n != 0)),
        t => {
            super::row_binary::known_member(n, t)?;
            out.append_int(n)
        }
    }
}

fn read(
    c: &mut Cursor<'_>,
    schema: &Schema,
    ty: &Type,
    o: &FormatOptions,
    out: &mut ColumnBuilder,
    depth: usize,
) -> Result<()> {
    if depth > 200 {
        return Err(bad("values are nested too deeply"));
    }
    let inner = ty.base().carried();
    let misfit = || {
        let text = format!("Type {ty} is not compatible with Avro {schema:?}");
        Error::new(Code::IllegalColumn, text)
    };
    match (schema, inner) {
        (Schema::Union(options), _) => {
            let schema = chosen(c, options)?;
            read(c, schema, ty, o, out, depth + 1)
        }
        (Schema::Null, _) if ty.is_nullable() => {
            out.append_null();
            Ok(())
        }
        (Schema::Null, Type::Nothing) => Err(Error::unsupported("values of the type Nothing in Avro")),
        (Schema::Null, _) if o.avro_null_as_default || o.text.null_as_default => {
            out.append_default();
            Ok(())
        }
        (Schema::Null, _) => Err(misfit()),
        (Schema::Bool, _) => number(i128::from(fixed::<1>(c)?[0]), ty, out),
        (Schema::Date, Type::DateTime(_) | Type::DateTime64(..)) => {
            let (year, month, day) = civil_from_days(long(c)?.clamp(-1 << 22, 1 << 22));
            parse_text(format!("{year:04}-{month:02}-{day:02} 00:00:00").as_bytes(), ty, &o.text, out)
        }
        // The number would mean another time there, or another amount.
        (Schema::Timestamp(scale, _), t) if t.is_temporal() && t.scale() != Some(*scale) => Err(misfit()),
        (Schema::Decimal(_, scale), t) if t.scale().is_some_and(|own| u64::from(own) != *scale) => Err(misfit()),
        (Schema::Int | Schema::Long | Schema::Date | Schema::Timestamp(..), _) => number(i128::from(long(c)?), ty, out),
        (Schema::Float, t) if t.is_float() => out.append_float32(f32::from_le_bytes(fixed(c)?)),
        (Schema::Double, t) if t.is_float() => out.append_float(f64::from_le_bytes(fixed(c)?)),
        (Schema::Float, _) => number(f32::from_le_bytes(fixed(c)?) as i128, ty, out),
        (Schema::Double, _) => number(f64::from_le_bytes(fixed(c)?) as i128, ty, out),
        (Schema::Decimal(..), Type::Decimal(..) | Type::DateTime64(..)) => {
            let b = bytes(c)?;
            let first = if b.first().is_some_and(|b| *b > 127) { -1 } else { 0 };
            out.append_int(b.iter().fold(first, |n: i128, b| n << 8 | i128::from(*b)))
        }
        (Schema::Enum(symbols), _) => {
            let at = usize::try_from(long(c)?).map_err(|_| misfit())?;
            let symbol = symbols.get(at).ok_or_else(misfit)?;
            parse_text(symbol.as_bytes(), ty, &o.text, out)
        }
        (Schema::Fixed(n, _), Type::String | Type::FixedString(_) | Type::Ipv6) => out.append_bytes(take(c, *n)?),
        (Schema::Fixed(n, _), Type::Wide(w)) if *n == w.bytes() => {
            let mut value = take(c, *n)?.to_vec();
            w.from_wire(&mut value);
            out.append_bytes(&value)
        }
        (Schema::Bytes | Schema::Uuid | Schema::Decimal(..), _) => parse_text(bytes(c)?, ty, &o.text, out),
        (Schema::Array(schema), Type::Array(t)) => {
            items(c, |c| read(c, schema, t, o, out.next_item()?, depth + 1))?;
            out.close_list()
        }
        (Schema::Map(schema), Type::Map(k, v)) => {
            items(c, |c| {
                let (keys, values) = out.next_entry()?;
                parse_text(bytes(c)?, k, &o.text, keys)?;
                read(c, schema, v, o, values, depth + 1)
            })?;
            out.close_list()
        }
        (Schema::Record(fields), Type::Tuple(elements)) => {
            let rows = out.len();
            let parts = out.parts()?;
            for (i, (name, schema)) in fields.iter().enumerate() {
                let at = elements.iter().position(|(n, _)| n.as_deref() == Some(name)).unwrap_or(i);
                match elements.get(at).zip(parts.get_mut(at)) {
                    Some(((_, t), part)) if part.len() == rows => read(c, schema, t, o, part, depth + 1)?,
                    _ => skip(c, schema, depth + 1)?,
                }
            }
            parts.iter_mut().filter(|p| p.len() == rows).for_each(ColumnBuilder::append_default);
            out.close_tuple()
        }
        _ => Err(misfit()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn records_around_a_large_type_count_as_its_copies() {
        let record = |name: String, fields: Json| json!({"type": "record", "name": name, "fields": fields});
        let doubled = (1..=14).fold(record("d0".into(), json!([{"name": "a", "type": "int"}])), |inner, i| {
            let again = format!("d{}", i - 1);
            record(format!("d{i}"), json!([{"name": "a", "type": inner}, {"name": "b", "type": again}]))
        });
        assert!(schema(&doubled, &mut Known::default(), 0).is_ok());
        let wrapped = (0..40).fold(doubled, |inner, i| record(format!("w{i}"), json!([{"name": "a", "type": inner}])));
        assert!(schema(&wrapped, &mut Known::default(), 0).is_err_and(|e| e.message.contains("repeats too much")));
    }
}
