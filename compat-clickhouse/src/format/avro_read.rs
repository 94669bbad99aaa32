//! Avro, read: a block of an object container file is one block of rows, or several where they take much memory.
//!
//! Invariant: a block is held packed and unpacked, each of at most [`MAX_BLOCK`]; the work for it is bounded by its bytes.

use super::FormatOptions;
use super::avro::Codec;
use super::avro_schema::{Schema, bad};
use super::checks::crc32;
use super::days::HeldDays;
use super::read::Rows;
use super::text_read::named_by;
use crate::block::Given;
use crate::input::{BlockMemory, Input, Slice, asked_for, at_end, read_array, read_varint, read_vec};
use arrow::datatypes::i256;
use olly_query::time::Offsets;
use olly_types::budget::Reservation;
use olly_types::text::{ColumnBuilder, Cursor, Room, Zone, parse_text};
use olly_types::varint::{take_varint, unzigzag};
use olly_types::{Code, Error, Result, Type};
use std::collections::HashMap;
use std::io::Read;

/// Largest block of a file.
const MAX_BLOCK: usize = 64 << 20;
/// Largest head of a file.
const MAX_HEAD: usize = 16 << 20;
/// Values of a block that may be skipped: so many, and [`SKIPS_A_BYTE`] for each of its bytes. Nulls and records take none.
const SKIPS: usize = 1 << 20;
const SKIPS_A_BYTE: usize = 16;
/// What a buffer takes for each of its bytes: it doubles, and those that it has outgrown stay with the process for a while.
const GROWING: usize = 3;
/// Most elements of a tuple among which a field is sought one by one.
const FEW_ELEMENTS: usize = 32;

/// What the head of a file says.
struct Head {
    codec: Codec,
    mark: [u8; 16],
    fields: Vec<(String, Schema)>,
    /// The column of each field.
    places: Vec<Option<usize>>,
    /// Of each field without one, the column of each of its [`members`] (`Events.Name`); empty where none has.
    parts: Vec<Vec<Option<usize>>>,
}

pub struct AvroReader {
    rows: Rows,
    head: Option<Head>,
    rest: Rest,
}

/// What is not read yet of a block.
#[derive(Default)]
struct Rest {
    values: Vec<u8>,
    from: usize,
    rows: i64,
    skips: usize,
}

/// The symbols of enums that a block has read: a byte of data may stand for megabytes.
struct Symbols<'a> {
    room: BlockMemory<'a>,
    /// Bytes since room was last asked for, and those of them that stay as texts.
    read: usize,
    kept: usize,
}

impl Symbols<'_> {
    /// Before one is read as a value of `ty`. Errors: 241 without room, and those of a query that must end.
    fn count(&mut self, bytes: usize, ty: &Type) -> Result<()> {
        self.read += bytes + 1;
        if matches!(ty, Type::String | Type::Array(_) | Type::Tuple(_) | Type::Map(..)) {
            self.kept += bytes;
        }
        // To ask is to read the clock, which takes longer than a short symbol.
        if self.read < 64 << 10 {
            return Ok(());
        }
        self.read = 0;
        self.room.take(GROWING * std::mem::take(&mut self.kept))
    }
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
    let Schema::Record(fields) = Schema::parse(&described.unwrap_or_default(), input)? else {
        return Err(Error::new(Code::TypeMismatch, "Root schema must be a record"));
    };
    Ok(Head { codec, mark, fields, places: Vec::new(), parts: Vec::new() })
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
        AvroReader { rows: Rows::new(columns.to_vec(), options.clone()), head: None, rest: Rest::default() }
    }

    async fn read_head(&self, input: &mut dyn Input) -> Result<Head> {
        let Head { codec, mark, fields, .. } = head_of(input).await?;
        let places = fields.iter().map(|(name, _)| self.rows.meant(name)).collect::<Result<Vec<_>>>()?;
        let mut parts = vec![Vec::new(); fields.len()];
        for (at, (column, _)) in self.rows.columns.iter().enumerate().filter(|(at, _)| !places.contains(&Some(*at))) {
            let found = column.split_once('.').and_then(|(head, rest)| {
                let (((_, schema), _), own) = fields
                    .iter()
                    .zip(&places)
                    .zip(&mut parts)
                    .find(|(((name, _), place), _)| name == head && place.is_none())?;
                let member = members(schema).iter().position(|(name, _)| name == rest)?;
                own.resize(members(schema).len(), None);
                own.get_mut(member)
            });
            match found {
                Some(place) => *place = Some(at),
                None if self.rows.options.avro_missing_fields => {}
                None => {
                    return Err(Error::new(Code::ThereIsNoColumn, format!("Field {column} not found in Avro schema")));
                }
            }
        }
        for ((name, schema), own) in fields.iter().zip(&parts) {
            // ClickHouse leaves all of them empty then.
            if matches!(schema, Schema::Array(_)) && own.contains(&None) {
                return Err(Error::unsupported(format!(
                    "a Nested with only some fields of the Avro records in {name}"
                )));
            }
        }
        Ok(Head { codec, mark, fields, places, parts })
    }

    pub async fn next(&mut self, input: &mut dyn Input) -> Result<Option<Given>> {
        if self.head.is_none() && !at_end(input).await? {
            let head = self.read_head(input).await?;
            if head.fields.iter().any(|(_, schema)| schema.may_swell()) {
                self.rows.watch_each();
            }
            self.head = Some(head);
        }
        let Some(head) = &self.head else { return Ok(None) };
        if self.rest.rows <= 0 {
            self.rest = Rest::default();
            if at_end(input).await? {
                return Ok(None);
            }
            self.rest = block(input, head).await?;
        }
        let Rest { values, from, rows, skips } = &mut self.rest;
        self.rows.within(Room::new(input.memory()));
        let mut symbols = Symbols { room: BlockMemory::new(input), read: 0, kept: 0 };
        symbols.room.take(values.len())?;
        let mut c = Cursor::whole(values.get(*from..).unwrap_or_default());
        while *rows > 0 && !self.rows.full() {
            for (((name, schema), place), parts) in head.fields.iter().zip(&head.places).zip(&head.parts) {
                // Where it has its value, this is another case of a name that was there.
                match place.filter(|at| !self.rows.has(*at)) {
                    Some(at) => {
                        field(&mut c, schema, &mut self.rows, at, &mut symbols).map_err(|e| named_by(e, name))?
                    }
                    None if parts.is_empty() => skip(&mut c, schema, 0, skips)?,
                    None => spread(&mut c, schema, &mut self.rows, parts, skips, &mut symbols)
                        .map_err(|e| named_by(e, name))?,
                }
            }
            if c.position() == 0 {
                return Err(bad("rows that take no bytes"));
            }
            self.rows.commit();
            *rows -= 1;
        }
        self.rows.room.check()?;
        *from += c.position();
        self.rows.take().map(Some)
    }
}

async fn block(input: &mut dyn Input, head: &Head) -> Result<Rest> {
    let rows = unzigzag(read_varint(input).await?);
    if rows < 0 {
        return Err(bad(format!("a block of {rows} rows")));
    }
    let packed = sized(input, MAX_BLOCK).await?;
    if read_array::<16>(input).await? != head.mark {
        return Err(bad("Sync mark does not match"));
    }
    let values = unpack(head.codec, packed, input.memory())?;
    Ok(Rest { from: 0, rows, skips: SKIPS + SKIPS_A_BYTE * values.len(), values })
}

/// A column's value in a row, or the NULL that stands for its default.
fn field(c: &mut Cursor<'_>, schema: &Schema, rows: &mut Rows, at: usize, symbols: &mut Symbols<'_>) -> Result<()> {
    let schema = if let Schema::Union(options) = schema { chosen(c, options)? } else { schema };
    if matches!(schema, Schema::Null) && rows.takes_null_as_default(at) {
        return Ok(());
    }
    rows.read(at, |ty, o, out| read(c, schema, ty, o, out, 0, symbols))
}

/// The fields of a record, or of the records of an array.
fn members(schema: &Schema) -> &[(String, Schema)] {
    let record = if let Schema::Array(item) = schema { &**item } else { schema };
    if let Schema::Record(fields) = record { fields.as_slice() } else { &[] }
}

/// A record whose fields have columns, or an array of them for the arrays of a Nested.
fn spread(
    c: &mut Cursor<'_>,
    schema: &Schema,
    rows: &mut Rows,
    parts: &[Option<usize>],
    skips: &mut usize,
    symbols: &mut Symbols<'_>,
) -> Result<()> {
    let is_listed = matches!(schema, Schema::Array(_));
    let mut record = |c: &mut Cursor<'_>| -> Result<()> {
        for ((name, member), place) in members(schema).iter().zip(parts) {
            match *place {
                Some(at) if is_listed => rows.read(at, |ty, o, out| match ty.base() {
                    Type::Array(item) => read(c, member, item, o, out.next_item()?, 1, symbols),
                    _ => {
                        Err(Error::new(Code::IllegalColumn, format!("Type {ty} is no array for the values of {name}")))
                    }
                })?,
                Some(at) => field(c, member, rows, at, symbols)?,
                None => skip(c, member, 1, skips)?,
            }
        }
        Ok(())
    };
    if !is_listed {
        return record(c);
    }
    items(c, record)?;
    parts.iter().flatten().try_for_each(|at| rows.builder(*at)?.close_list())
}

/// Has of `memory` what it takes meanwhile.
fn unpack(codec: Codec, packed: Vec<u8>, mut memory: Option<Reservation>) -> Result<Vec<u8>> {
    let mut ask = |bytes: usize| memory.iter_mut().try_for_each(|held| held.resize(asked_for(bytes) as u64));
    let mut bounded = |from: &mut dyn Read| -> Result<Vec<u8>> {
        let mut out = Vec::new();
        loop {
            let step = out.len().clamp(32 << 10, 1 << 20);
            ask(GROWING * (out.len() + step))?;
            let read = Read::take(&mut *from, step as u64).read_to_end(&mut out).map_err(bad)?;
            if out.len() > MAX_BLOCK {
                return Err(bad("a block is too large"));
            }
            if read < step {
                return Ok(out);
            }
        }
    };
    match codec {
        Codec::Null => Ok(packed),
        Codec::Deflate => bounded(&mut flate2::read::DeflateDecoder::new(&*packed)),
        Codec::Zstd => bounded(&mut zstd::Decoder::new(&*packed).map_err(bad)?),
        Codec::Snappy => {
            let (body, told) = packed.split_last_chunk::<4>().ok_or_else(|| bad("a block has no checksum"))?;
            let length = snap::raw::decompress_len(body).map_err(bad)?;
            if length > MAX_BLOCK {
                return Err(bad("a block is too large"));
            }
            ask(length)?;
            let values = snap::raw::Decoder::new().decompress_vec(body).map_err(bad)?;
            if crc32(&values) != u32::from_be_bytes(*told) {
                return Err(bad("Checksum did not match for Snappy compression"));
            }
            Ok(values)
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
    take_varint(|| c.next().ok_or_else(short))?.map(unzigzag).ok_or_else(|| bad("a number of more than ten bytes"))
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

fn skip(c: &mut Cursor<'_>, schema: &Schema, depth: usize, skips: &mut usize) -> Result<()> {
    *skips = skips.checked_sub(1).ok_or_else(|| bad("too many values that take no bytes"))?;
    if depth > 200 {
        return Err(bad("values are nested too deeply"));
    }
    match schema {
        Schema::Null => Ok(()),
        Schema::Bool => take(c, 1).map(|_| ()),
        Schema::Int | Schema::Long | Schema::Date | Schema::Timestamp(..) | Schema::Enum(_) => long(c).map(|_| ()),
        Schema::Float => take(c, 4).map(|_| ()),
        Schema::Double => take(c, 8).map(|_| ()),
        Schema::Bytes | Schema::Uuid | Schema::Decimal(_, _, None) => bytes(c).map(|_| ()),
        Schema::Fixed(n) | Schema::Decimal(_, _, Some(n)) => take(c, *n).map(|_| ()),
        Schema::Array(inner) => items(c, |c| skip(c, inner, depth + 1, skips)),
        Schema::Map(inner) => items(c, |c| {
            bytes(c)?;
            skip(c, inner, depth + 1, skips)
        }),
        Schema::Union(options) => {
            let schema = chosen(c, options)?;
            skip(c, schema, depth + 1, skips)
        }
        Schema::Record(fields) => fields.iter().try_for_each(|(_, s)| skip(c, s, depth + 1, skips)),
    }
}

/// A number as its column wants it. Narrow decimals take it for their ticks.
fn number(n: i128, ty: &Type, out: &mut ColumnBuilder) -> Result<()> {
    match ty.base().carried() {
        t if t.is_float() => out.append_float(n as f64),
        Type::Bool => out.append_int(i128::from(n != 0)),
        t if t.is_integer() || t.is_temporal() || matches!(t, Type::Decimal(..=18, _) | Type::Ipv4) => {
            out.append_int(n)
        }
        _ => Err(Error::new(Code::IllegalColumn, format!("Type {ty} is not compatible with Avro's numbers"))),
    }
}

/// A float without its fraction. Error 321 where the column's integers do not hold it: unlike an integer, it does not wrap.
fn whole(f: f64, ty: &Type, out: &mut ColumnBuilder) -> Result<()> {
    let carrier = ty.base().carried().carrier();
    let count = 1i128 << (8 * carrier.primitive_width().map_or(8, |bytes| bytes.min(8)));
    let held = if carrier.is_unsigned_integer() { 0..count } else { -count / 2..count / 2 };
    if f.is_nan() || !held.contains(&(f.floor() as i128)) || !held.contains(&(f.ceil() as i128)) {
        return Err(Error::new(Code::ValueIsOutOfRangeOfDataType, format!("Value {f} is out of bounds of type {ty}")));
    }
    number(f as i128, ty, out)
}

/// The ticks of a decimal, big-endian. Error 321 where the column's integers do not hold them.
fn decimal(value: &[u8], ty: &Type, out: &mut ColumnBuilder) -> Result<()> {
    let sign = if value.first().is_some_and(|b| *b > 127) { i256::MINUS_ONE } else { i256::ZERO };
    let n = value.iter().fold(sign, |n, b| (n << 8_u8) | i256::from_i128(i128::from(*b)));
    let sign_bit = (8 * ty.carrier().primitive_width().unwrap_or(32) - 1) as u8;
    if !(1..=32).contains(&value.len()) || (n >> sign_bit) != sign {
        let text = format!("A decimal of {} bytes is out of bounds of type {ty}", value.len());
        return Err(Error::new(Code::ValueIsOutOfRangeOfDataType, text));
    }
    if ty.is_wide() { out.append_wide(n) } else { out.append_int(n.as_i128()) }
}

fn read(
    c: &mut Cursor<'_>,
    schema: &Schema,
    ty: &Type,
    o: &FormatOptions,
    out: &mut ColumnBuilder,
    depth: usize,
    symbols: &mut Symbols<'_>,
) -> Result<()> {
    if depth > 200 {
        return Err(bad("values are nested too deeply"));
    }
    let inner = ty.base().carried();
    let misfit = || {
        let text = format!("Type {ty} is not compatible with Avro {schema:?}");
        Error::new(Code::IllegalColumn, text)
    };
    let day = |n: i64, zone: Zone| HeldDays::of(inner, zone, o.days_saturate).within(n);
    match (schema, inner) {
        (Schema::Union(options), _) => {
            let schema = chosen(c, options)?;
            read(c, schema, ty, o, out, depth + 1, symbols)
        }
        (Schema::Null, _) if ty.is_nullable() => {
            out.append_null();
            Ok(())
        }
        (Schema::Null, Type::Nothing) => Err(Error::unsupported("values of the type Nothing in Avro")),
        (Schema::Null, _) if o.avro_null_as_default || o.text.null_as_default => {
            out.append_blank();
            Ok(())
        }
        (Schema::Null, _) => Err(misfit()),
        (Schema::Bool, _) => number(i128::from(fixed::<1>(c)?[0]), ty, out),
        (Schema::Date, Type::DateTime(_) | Type::DateTime64(..)) => {
            let zone = inner.time_zone().map_or(Ok(o.text.zone), Zone::load)?;
            let midnight = Offsets::new(zone).day(day(long(c)?, zone)?);
            out.append_int(i128::from(midnight) * 10i128.pow(u32::from(inner.scale().unwrap_or(0))))
        }
        (Schema::Int | Schema::Date, Type::Date | Type::Date32) => out.append_int(day(long(c)?, Zone::Utc)?.into()),
        // The number would mean another time there.
        (Schema::Timestamp(scale, _), t) if t.is_temporal() && t.scale() != Some(*scale) => Err(misfit()),
        (Schema::Int | Schema::Long | Schema::Date | Schema::Timestamp(..), _) => number(i128::from(long(c)?), ty, out),
        (Schema::Float, t) if t.is_float() => out.append_float32(f32::from_le_bytes(fixed(c)?)),
        (Schema::Double, t) if t.is_float() => out.append_float(f64::from_le_bytes(fixed(c)?)),
        (Schema::Float, _) => whole(f32::from_le_bytes(fixed(c)?).into(), ty, out),
        (Schema::Double, _) => whole(f64::from_le_bytes(fixed(c)?), ty, out),
        (Schema::Decimal(_, scale, size), t) => {
            let value = if let Some(n) = size { take(c, *n)? } else { bytes(c)? };
            let own =
                if let Type::DateTime64(own, _) = t { Some(*own) } else { t.decimal_digits().map(|(_, own)| own) };
            match t {
                Type::String | Type::FixedString(_) => out.append_bytes(value),
                _ if own.map(u64::from) == Some(*scale) => decimal(value, t, out),
                _ if own.is_some() => {
                    let text = format!("Cannot insert Avro decimal with scale {scale} into type {ty}");
                    Err(Error::new(Code::BadArguments, text))
                }
                _ => Err(misfit()),
            }
        }
        (Schema::Enum(all), _) => {
            let at = usize::try_from(long(c)?).map_err(|_| misfit())?;
            let symbol = all.get(at).ok_or_else(misfit)?;
            symbols.count(symbol.len(), inner)?;
            parse_text(symbol.as_bytes(), ty, &o.text, out)
        }
        (Schema::Fixed(n), Type::String | Type::FixedString(_) | Type::Ipv6) => out.append_bytes(take(c, *n)?),
        (Schema::Fixed(n), Type::Wide(w)) if w.is_integer() && *n == w.bytes() => {
            let mut value = take(c, *n)?.to_vec();
            w.from_wire(&mut value);
            out.append_bytes(&value)
        }
        (Schema::Bytes | Schema::Uuid, _) => parse_text(bytes(c)?, ty, &o.text, out),
        (Schema::Array(schema), Type::Array(t)) => {
            items(c, |c| read(c, schema, t, o, out.next_item()?, depth + 1, symbols))?;
            out.close_list()
        }
        (Schema::Map(schema), Type::Map(k, v)) => {
            items(c, |c| {
                let (keys, values) = out.next_entry()?;
                parse_text(bytes(c)?, k, &o.text, keys)?;
                read(c, schema, v, o, values, depth + 1, symbols)
            })?;
            out.close_list()
        }
        // Keys of Avro's own maps are texts; for others there are pairs.
        (Schema::Array(item), Type::Map(k, v)) => {
            let Schema::Record(pair) = &**item else { return Err(misfit()) };
            let [(_, key), (_, value)] = pair.as_slice() else { return Err(misfit()) };
            items(c, |c| {
                let (keys, values) = out.next_entry()?;
                read(c, key, k, o, keys, depth + 1, symbols)?;
                read(c, value, v, o, values, depth + 1, symbols)
            })?;
            out.close_list()
        }
        (Schema::Record(fields), Type::Tuple(elements)) => {
            if fields.len() != elements.len() {
                let text = format!("An Avro record of {} fields does not fit {ty}", fields.len());
                return Err(Error::new(Code::IncorrectData, text));
            }
            let rows = out.len();
            let parts = out.parts()?;
            // Each array looks at its own size alone, and the symbols of an enum make much of a byte.
            let mut made = 0;
            let mut places: Option<HashMap<&str, usize>> = None;
            let named = || elements.iter().enumerate().filter_map(|(at, (own, _))| Some((own.as_deref()?, at)));
            for ((name, schema), (place, (own, _))) in fields.iter().zip(elements.iter().enumerate()) {
                // Elements without names are called by their places.
                let by_place = || name.parse::<usize>().ok()?.checked_sub(1);
                let at = match elements.first() {
                    Some((None, _)) => by_place(),
                    _ if own.as_deref() == Some(name.as_str()) => Some(place),
                    _ if elements.len() <= FEW_ELEMENTS => {
                        named().find(|(own, _)| *own == name.as_str()).map(|(_, at)| at)
                    }
                    _ => places.get_or_insert_with(|| named().collect()).get(name.as_str()).copied(),
                };
                match at.and_then(|at| elements.get(at).zip(parts.get_mut(at))) {
                    Some(((_, t), part)) if part.len() == rows => {
                        let before = part.memory();
                        read(c, schema, t, o, part, depth + 1, symbols)?;
                        made += part.memory().saturating_sub(before);
                        if made > ColumnBuilder::ROW_MEMORY {
                            let text =
                                format!("A value of type {ty} takes more than {} bytes", ColumnBuilder::ROW_MEMORY);
                            return Err(Error::new(Code::TooLargeStringSize, text));
                        }
                    }
                    _ => {
                        let text = format!("Tuple doesn't have element with name '{name}'");
                        return Err(Error::new(Code::NotFoundColumnInBlock, text));
                    }
                }
            }
            out.close_tuple()
        }
        _ => Err(misfit()),
    }
}
