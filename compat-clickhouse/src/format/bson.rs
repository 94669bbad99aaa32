//! BSONEachRow, written and read: a document a row, one behind the other (source: the BSON specification).

use super::FormatOptions;
use super::guess::InferOptions;
use super::infer_typed::{Parts, Typed, deeper};
use super::read::{RowParser, Rows, Step};
use super::row_binary::{self, fixed, known_member, range, short, take};
use super::text_read::named;
use super::write::Writer;
use crate::block::Block;
use arrow::array::{Array, ArrayRef, AsArray};
use arrow::datatypes::UInt32Type;
use olly_types::text::{ColumnBuilder, Cursor, Style, TextOptions, parse_text, print, uuid_from_halves};
use olly_types::{Code, Error, Result, Type};

const DOUBLE: u8 = 0x01;
const TEXT: u8 = 0x02;
const DOCUMENT: u8 = 0x03;
const ARRAY: u8 = 0x04;
const BINARY: u8 = 0x05;
const OBJECT_ID: u8 = 0x07;
const BOOL: u8 = 0x08;
const TIME: u8 = 0x09;
const NULL: u8 = 0x0a;
const PATTERN: u8 = 0x0b;
const INT32: u8 = 0x10;
const INT64: u8 = 0x12;
const OBJECT_ID_BYTES: u8 = 12;
/// The kind of binary data that a UUID is.
const UUID: u8 = 4;

pub struct Bson {
    options: FormatOptions,
}

impl Bson {
    pub fn new(options: FormatOptions) -> Bson {
        Bson { options }
    }
}

impl Writer for Bson {
    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        for row in 0..block.rows {
            document(out, |out| {
                block.columns.iter().try_for_each(|(name, ty, a)| put(a, ty, row, name.as_bytes(), &self.options, out))
            })?;
        }
        Ok(())
    }
}

/// Fields between their length and a zero.
fn document(out: &mut Vec<u8>, fields: impl FnOnce(&mut Vec<u8>) -> Result<()>) -> Result<()> {
    let start = out.len();
    out.extend_from_slice(&[0; 4]);
    fields(out)?;
    out.push(0);
    let length = i32::try_from(out.len() - start)
        .map_err(|_| Error::new(Code::TooLargeStringSize, "a BSON document is larger than 2 GiB"))?;
    if let Some(place) = out.get_mut(start..start + 4) {
        place.copy_from_slice(&length.to_le_bytes());
    }
    Ok(())
}

fn head(kind: u8, name: &[u8], out: &mut Vec<u8>) {
    out.push(kind);
    // A zero byte ends a name; ClickHouse writes those of a map's key so.
    for byte in name {
        if *byte == 0 { out.extend_from_slice(b"\\u0000") } else { out.push(*byte) }
    }
    out.push(0);
}

fn binary(kind: u8, bytes: &[u8], out: &mut Vec<u8>) {
    out.extend_from_slice(&(bytes.len() as i32).to_le_bytes());
    out.push(kind);
    out.extend_from_slice(bytes);
}

fn put(array: &ArrayRef, ty: &Type, row: usize, name: &[u8], o: &FormatOptions, out: &mut Vec<u8>) -> Result<()> {
    let wrong = || Error::new(Code::LogicalError, format!("type {ty} is carried as {}", array.data_type()));
    let nth = |i: usize| i.to_string().into_bytes();
    let raw = || {
        let mut bytes = Vec::new();
        row_binary::put(array, ty, row, &mut bytes).map(|()| bytes)
    };
    // Little-endian, of any width, as 64 bits.
    let long = |signed: bool| {
        raw().map(|mut bytes| {
            let fill = if signed && bytes.last().is_some_and(|b| *b > 127) { 0xff } else { 0 };
            bytes.resize(8, fill);
            bytes
        })
    };
    match ty.carried() {
        Type::Nothing => head(NULL, name, out),
        Type::Nullable(_) if array.is_null(row) => head(NULL, name, out),
        Type::Nullable(t) => put(array, t, row, name, o, out)?,
        Type::LowCardinality(t) => {
            let d = array.as_dictionary_opt::<UInt32Type>().ok_or_else(wrong)?;
            match d.keys().is_null(row) {
                true => head(NULL, name, out),
                false => put(d.values(), t, d.keys().value(row) as usize, name, o, out)?,
            }
        }
        Type::Array(t) => {
            let a = array.as_list_opt::<i32>().ok_or_else(wrong)?;
            head(ARRAY, name, out);
            document(out, |out| {
                let range = range(a.value_offsets(), row);
                range.enumerate().try_for_each(|(i, at)| put(a.values(), t, at, &nth(i), o, out))
            })?;
        }
        Type::Map(k, v) => {
            let a = array.as_map_opt().ok_or_else(wrong)?;
            head(DOCUMENT, name, out);
            document(out, |out| {
                range(a.value_offsets(), row).try_for_each(|at| {
                    let key = print(a.keys(), at, k, Style::Raw, &o.text)?;
                    put(a.values(), v, at, &key, o, out)
                })
            })?;
        }
        Type::Tuple(elements) => {
            let a = array.as_struct_opt().ok_or_else(wrong)?;
            let with_names = elements.iter().any(|(n, _)| n.is_some());
            head(if with_names { DOCUMENT } else { ARRAY }, name, out);
            document(out, |out| {
                elements.iter().zip(a.columns()).enumerate().try_for_each(|(i, ((n, t), part))| {
                    let key = n.as_deref().map_or_else(|| nth(i + 1), |n| n.as_bytes().to_vec());
                    put(part, t, row, &key, o, out)
                })
            })?;
        }
        Type::String | Type::FixedString(_) => {
            let text = match ty.carried() {
                Type::String => array.as_binary_view_opt().ok_or_else(wrong)?.value(row),
                _ => array.as_fixed_size_binary_opt().ok_or_else(wrong)?.value(row),
            };
            if o.bson_texts {
                head(TEXT, name, out);
                out.extend_from_slice(&(text.len() as i32 + 1).to_le_bytes());
                out.extend_from_slice(text);
                out.push(0);
            } else {
                head(BINARY, name, out);
                binary(0, text, out);
            }
        }
        Type::Uuid => {
            head(BINARY, name, out);
            binary(UUID, &raw()?, out);
        }
        Type::Ipv6 | Type::Wide(_) | Type::Decimal(19.., _) => {
            head(BINARY, name, out);
            binary(0, &raw()?, out);
        }
        Type::Bool => {
            head(BOOL, name, out);
            out.extend_from_slice(&raw()?);
        }
        Type::Float32 => {
            head(DOUBLE, name, out);
            let bytes = raw()?.try_into().map_err(|_| wrong())?;
            out.extend_from_slice(&f64::from(f32::from_le_bytes(bytes)).to_le_bytes());
        }
        Type::Float64 => {
            head(DOUBLE, name, out);
            out.extend_from_slice(&raw()?);
        }
        Type::UInt32 | Type::UInt64 | Type::DateTime(_) => {
            head(INT64, name, out);
            out.extend_from_slice(&long(false)?);
        }
        Type::DateTime64(..) => {
            head(TIME, name, out);
            out.extend_from_slice(&raw()?);
        }
        Type::Time(_) => {
            let text = format!("Type {ty} is not supported in BSON output format.");
            return Err(Error::new(Code::IllegalColumn, text));
        }
        Type::Int64 | Type::Interval(_) | Type::Decimal(10.., _) => {
            head(INT64, name, out);
            out.extend_from_slice(&raw()?);
        }
        t => {
            let unsigned = matches!(t, Type::UInt8 | Type::UInt16 | Type::Date | Type::Ipv4);
            head(INT32, name, out);
            out.extend_from_slice(long(!unsigned)?.get(..4).unwrap_or_default());
        }
    }
    Ok(())
}

/// Documents read.
pub struct BsonParser;

impl RowParser for BsonParser {
    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, _last: bool) -> Result<Step> {
        if c.peek().is_none() {
            return Ok(Step::End);
        }
        let mut c = inside(c)?;
        while let Some((kind, name)) = field(&mut c)? {
            let name = String::from_utf8_lossy(name);
            let Some(at) = rows.meant(&name)? else {
                if !rows.options.skip_unknown_fields {
                    let text = format!("Unknown field found in BSONEachRow format: {name}");
                    return Err(Error::new(Code::IncorrectData, text));
                }
                skip(&mut c, kind)?;
                continue;
            };
            rows.mention(at);
            if kind == NULL && rows.takes_null_as_default(at) {
                continue;
            }
            rows.read(at, |ty, o, out| read(&mut c, kind, ty, &o.text, out, 0)).map_err(|e| named(e, rows, at))?;
        }
        rows.check_mentioned()?;
        Ok(Step::Row)
    }
}

/// The fields of a document.
fn inside<'a>(c: &mut Cursor<'a>) -> Result<Cursor<'a>> {
    let length = i32::from_le_bytes(fixed(c)?);
    let length = usize::try_from(length).ok().filter(|n| *n >= 5 && *n as u64 <= olly_types::limits::ROW_BYTES);
    let bad = || Error::new(Code::IncorrectData, "Size of a BSON document is out of range");
    Ok(Cursor::whole(take(c, length.ok_or_else(bad)? - 4)?))
}

/// The next field's kind and name; None at the document's end.
fn field<'a>(c: &mut Cursor<'a>) -> Result<Option<(u8, &'a [u8])>> {
    let kind = c.next().ok_or_else(short)?;
    if kind == 0 {
        // Before the last byte it would hide the fields that follow.
        let early = || Error::new(Code::UnknownType, "Unknown BSON type: 0x00");
        return if c.rest().is_empty() { Ok(None) } else { Err(early()) };
    }
    Ok(Some((kind, terminated(c)?)))
}

/// A text that a zero ends.
fn terminated<'a>(c: &mut Cursor<'a>) -> Result<&'a [u8]> {
    let end = c.rest().iter().position(|b| *b == 0).ok_or_else(short)?;
    let text = take(c, end)?;
    c.advance(1);
    Ok(text)
}

/// Whether some data has a whole document with fields at its beginning.
pub(super) fn begins_with_document(data: &[u8]) -> bool {
    let skip_all = || -> Result<bool> {
        let (mut c, mut any) = (inside(&mut Cursor::whole(data))?, false);
        while let Some((kind, _)) = field(&mut c)? {
            skip(&mut c, kind)?;
            any = true;
        }
        Ok(any)
    };
    skip_all().unwrap_or(false)
}

/// The types of the values of the next row.
pub(super) fn see_row(c: &mut Cursor<'_>, seen: &mut Typed, o: &InferOptions) -> Result<()> {
    let mut c = inside(c)?;
    while let Some((kind, name)) = field(&mut c)? {
        seen.see(&String::from_utf8_lossy(name), type_of(&mut c, kind, o, 0)?, o)?;
    }
    Ok(())
}

/// Passes over a value, and tells its type.
fn type_of(c: &mut Cursor<'_>, kind: u8, o: &InferOptions, depth: usize) -> Result<Option<Type>> {
    // Binary data has its own kind behind its length.
    let ty = match (kind, c.rest().get(4).copied()) {
        (NULL, _) => return Ok(None),
        (ARRAY | DOCUMENT, _) => {
            let (mut c, mut parts, depth) = (inside(c)?, Parts::default(), deeper(depth, o)?);
            while let Some((found, name)) = field(&mut c)? {
                let name = (kind == DOCUMENT).then(|| String::from_utf8_lossy(name));
                parts.push(name.as_deref(), type_of(&mut c, found, o, depth)?)?;
            }
            return parts.ty(|ty| if kind == ARRAY { Type::array(ty) } else { Type::map(Type::String, ty) });
        }
        (BOOL, _) => Type::Bool,
        (INT32, _) => Type::Int32,
        (INT64, _) => Type::Int64,
        (DOUBLE, _) => Type::Float64,
        (TIME, _) => Type::DateTime64(6, Some("UTC".into())),
        (OBJECT_ID, _) => Type::FixedString(OBJECT_ID_BYTES.into()),
        (TEXT | 0x0d | 0x0e, _) | (BINARY, Some(0 | 2)) => Type::String,
        (BINARY, Some(3 | UUID)) => Type::Uuid,
        _ => return Err(Error::new(Code::UnknownType, format!("A value of BSON type {kind} is not supported"))),
    };
    skip(c, kind)?;
    Ok(Some(ty))
}

/// The bytes of a text or of binary data.
fn bytes<'a>(c: &mut Cursor<'a>, kind: u8) -> Result<&'a [u8]> {
    let length = usize::try_from(i32::from_le_bytes(fixed(c)?)).map_err(|_| short())?;
    if kind == BINARY {
        c.next().ok_or_else(short)?;
        return take(c, length);
    }
    take(c, length).map(|text| text.strip_suffix(&[0]).unwrap_or(text))
}

fn skip(c: &mut Cursor<'_>, kind: u8) -> Result<()> {
    match kind {
        NULL | 0x06 | 0x7f | 0xff => {}
        BOOL => {
            take(c, 1)?;
        }
        INT32 => {
            take(c, 4)?;
        }
        DOUBLE | TIME | INT64 | 0x11 => {
            take(c, 8)?;
        }
        OBJECT_ID => {
            take(c, OBJECT_ID_BYTES.into())?;
        }
        PATTERN => {
            terminated(c)?;
            terminated(c)?;
        }
        0x13 => {
            take(c, 16)?;
        }
        DOCUMENT | ARRAY => {
            inside(c)?;
        }
        BINARY | TEXT | 0x0d | 0x0e => {
            bytes(c, kind)?;
        }
        kind => return Err(Error::new(Code::UnknownType, format!("Unknown BSON type: {kind}"))),
    }
    Ok(())
}

fn read(c: &mut Cursor<'_>, kind: u8, ty: &Type, o: &TextOptions, out: &mut ColumnBuilder, depth: usize) -> Result<()> {
    let inner = ty.base().carried();
    let misfit =
        || Error::new(Code::IllegalColumn, format!("Cannot insert BSON type {kind} into column with type {ty}"));
    if depth > 200 {
        return Err(Error::new(Code::IncorrectData, "values are nested too deeply"));
    }
    let number = match kind {
        INT32 => Some(i128::from(i32::from_le_bytes(fixed(c)?))),
        INT64 | TIME => Some(i128::from(i64::from_le_bytes(fixed(c)?))),
        BOOL => Some(i128::from(c.next().ok_or_else(short)?)),
        _ => None,
    };
    if let Some(n) = number {
        let fits = match inner {
            // Ticks come in the integer of their own width. Another one is an amount: 5 must not become 0.05.
            Type::Decimal(..=9, _) | Type::Ipv4 => kind == INT32,
            Type::Decimal(..=18, _) => kind == INT64,
            Type::DateTime64(..) => matches!(kind, INT64 | TIME),
            // Milliseconds are no seconds or days.
            t => (t.is_integer() || t.is_enum() || t.is_temporal()) && matches!(kind, INT32 | INT64 | BOOL),
        };
        if !fits {
            return Err(misfit());
        }
        known_member(n, inner)?;
        return out.append_int(if *inner == Type::Bool { i128::from(n != 0) } else { n });
    }
    match (kind, inner) {
        (NULL, _) if ty.is_nullable() => out.append_null(),
        (NULL, _) if o.null_as_default => out.append_blank(),
        (DOUBLE, t) if t.is_float() => out.append_float(f64::from_le_bytes(fixed(c)?))?,
        (OBJECT_ID, Type::String | Type::FixedString(_)) => out.append_bytes(take(c, OBJECT_ID_BYTES.into())?)?,
        (BINARY | TEXT | 0x0d | 0x0e, t) => {
            let b = bytes(c, kind)?;
            match t {
                Type::String | Type::FixedString(_) => out.append_bytes(b)?,
                t if kind != BINARY => parse_text(b, t, o, out)?,
                Type::Ipv6 if b.len() == 16 => out.append_bytes(b)?,
                Type::Uuid if b.len() == 16 => {
                    let half =
                        |at: usize| b.get(at..at + 8).and_then(|h| h.try_into().ok()).map_or(0, u64::from_le_bytes);
                    out.append_bytes(&uuid_from_halves(half(0), half(8)))?;
                }
                Type::Wide(w) if b.len() == w.bytes() => {
                    let mut value = b.to_vec();
                    w.from_wire(&mut value);
                    out.append_bytes(&value)?;
                }
                Type::Decimal(19.., _) if b.len() == 16 => {
                    out.append_int(i128::from_le_bytes(b.try_into().map_err(|_| misfit())?))?;
                }
                t => parse_text(b, t, o, out)?,
            }
        }
        (ARRAY, Type::Array(t)) => {
            let mut c = inside(c)?;
            while let Some((kind, _)) = field(&mut c)? {
                read(&mut c, kind, t, o, out.next_item()?, depth + 1)?;
            }
            out.close_list()?;
        }
        (DOCUMENT, Type::Map(k, v)) => {
            let mut c = inside(c)?;
            while let Some((kind, name)) = field(&mut c)? {
                let (keys, values) = out.next_entry()?;
                parse_text(name, k, o, keys)?;
                read(&mut c, kind, v, o, values, depth + 1)?;
            }
            out.close_list()?;
        }
        (ARRAY | DOCUMENT, Type::Tuple(elements)) => {
            let mut c = inside(c)?;
            let rows = out.len();
            let parts = out.parts()?;
            let mut next = 0;
            while let Some((found, name)) = field(&mut c)? {
                let by_name = elements.iter().position(|(n, _)| n.as_deref().is_some_and(|n| n.as_bytes() == name));
                let at = if kind == ARRAY { Some(next) } else { by_name };
                next += 1;
                match at.and_then(|at| elements.get(at).zip(parts.get_mut(at))) {
                    Some(((_, t), part)) if part.len() == rows => read(&mut c, found, t, o, part, depth + 1)?,
                    _ => return Err(misfit()),
                }
            }
            parts.iter_mut().filter(|p| p.len() == rows).for_each(ColumnBuilder::append_default);
            out.close_tuple()?;
        }
        _ => return Err(misfit()),
    }
    Ok(())
}
