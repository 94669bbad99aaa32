//! The schema at the head of an Avro file.
//!
//! Invariant: what it takes is bounded, however often its types name each other.

use crate::input::Input;
use olly_types::{Code, Error, Result, Type};
use serde_json::Value as Json;
use std::collections::{HashMap, HashSet};
use std::sync::Arc;

/// Bytes that a schema may take for the copies of the types that have names.
const MAX_REPEATED: usize = 64 << 20;
/// Bytes that its JSON may take as a tree.
const MAX_TREE: usize = 256 << 20;
/// Longest namespace: each name in it is looked up with a copy.
const MAX_NAMESPACE: usize = 1024;
/// Longest symbol of an enum that needs no look at each row.
const SHORT_SYMBOL: usize = 256;

/// How a value is encoded.
#[derive(Clone, Debug)]
pub(super) enum Schema {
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
    /// Bytes that are a number, big-endian, of this precision and scale; and how many, where that is fixed.
    Decimal(u64, u64, Option<usize>),
    /// An int of days.
    Date,
    /// A long of ticks, with so many digits of a second, and whether ClickHouse takes it for a time by itself.
    Timestamp(u8, bool),
    /// So many bytes.
    Fixed(usize),
    Enum(Vec<String>),
    Array(Box<Schema>),
    Map(Box<Schema>),
    Union(Vec<Schema>),
    Record(Vec<(String, Schema)>),
}

pub(super) fn bad(text: impl std::fmt::Display) -> Error {
    Error::new(Code::IncorrectData, format!("Avro: {text}"))
}

/// The types of a schema that have names.
#[derive(Default)]
struct Known {
    /// By their full names.
    types: HashMap<String, Schema>,
    /// That of the record whose fields are being read.
    namespace: String,
    /// Bytes of their copies: a few records that each name the one before twice would fill all memory.
    repeated: usize,
}

impl Known {
    fn copy(&mut self, name: &str, depth: usize) -> Result<Schema> {
        let found = self.types.get(&full_name(name, &self.namespace)).or_else(|| self.types.get(name));
        let found = found.ok_or_else(|| bad(format!("unknown type {name}")))?;
        found.count(&mut self.repeated, depth)?;
        Ok(found.clone())
    }

    /// What is kept is a copy too, of all that stands in the type.
    fn keep(&mut self, name: String, found: &Schema) -> Result<()> {
        self.repeated += name.len();
        found.count(&mut self.repeated, 0)?;
        self.types.insert(name, found.clone());
        Ok(())
    }
}

/// A name with a dot has its namespace in it (source: "Names" of Avro's specification).
fn full_name(name: &str, namespace: &str) -> String {
    if name.contains('.') || namespace.is_empty() { name.to_string() } else { format!("{namespace}.{name}") }
}

fn each_once<'a>(what: &str, mut names: impl Iterator<Item = &'a String>) -> Result<()> {
    let mut seen = HashSet::new();
    names.find(|name| !seen.insert(*name)).map_or(Ok(()), |name| Err(bad(format!("duplicate {what}: {name}"))))
}

fn not_too_deep(depth: usize) -> Result<()> {
    if depth > 100 { Err(bad("the schema is nested too deeply")) } else { Ok(()) }
}

impl Schema {
    /// Errors: 117 for what is no schema or too large a one, 241 where there is no room to read it.
    pub fn parse(text: &[u8], input: &mut dyn Input) -> Result<Schema> {
        // The smallest object takes a whole node of a map.
        let memory = |b: &u8| match b {
            b'{' => 640,
            b'[' | b',' => 128,
            _ => 1,
        };
        let tree: usize = text.iter().map(memory).sum();
        if tree > MAX_TREE {
            return Err(bad("the schema is too large"));
        }
        input.hold(tree)?;
        let json = serde_json::from_slice(text).map_err(|e| bad(format!("schema: {e}")))?;
        schema(&json, &mut Known::default(), 0)
    }

    /// Whether a byte of data may stand for a long text.
    pub fn may_swell(&self) -> bool {
        match self {
            Schema::Enum(symbols) => symbols.iter().any(|s| s.len() > SHORT_SYMBOL),
            Schema::Array(inner) | Schema::Map(inner) => inner.may_swell(),
            Schema::Union(options) => options.iter().any(Schema::may_swell),
            Schema::Record(fields) => fields.iter().any(|(_, s)| s.may_swell()),
            _ => false,
        }
    }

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
    pub fn ty(&self) -> Result<Type> {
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
            Schema::Decimal(precision, scale, _) => Type::parse(&format!("Decimal({precision}, {scale})"))?,
            Schema::Date => Type::Date32,
            Schema::Timestamp(scale, true) => Type::DateTime64(*scale, None),
            Schema::Fixed(n) => Type::parse(&format!("FixedString({n})"))?,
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
    let around = known.namespace.clone();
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
            let is_decimal = logical == "decimal" && whole("precision") > 0;
            let decimal = |size: Option<usize>| Schema::Decimal(whole("precision"), whole("scale"), size);
            let namespace = o.get("namespace").and_then(Json::as_str).unwrap_or(around.as_str());
            let name = o.get("name").and_then(Json::as_str).map(|name| full_name(name, namespace));
            let found = match kind.as_str() {
                Some("string") if logical == "uuid" => return Ok(Schema::Uuid),
                Some("int") if logical == "date" => return Ok(Schema::Date),
                Some("long") if logical.ends_with("timestamp-millis") => return Ok(Schema::Timestamp(3, zoned)),
                Some("long") if logical.ends_with("timestamp-micros") => return Ok(Schema::Timestamp(6, zoned)),
                Some("long") if logical.ends_with("timestamp-nanos") => return Ok(Schema::Timestamp(9, false)),
                Some("array") => return Ok(Schema::Array(inner(o.get("items"))?.into())),
                Some("map") => return Ok(Schema::Map(inner(o.get("values"))?.into())),
                Some("bytes") if is_decimal => return Ok(decimal(None)),
                Some("fixed") if is_decimal => decimal(Some(whole("size") as usize)),
                Some("fixed") => Schema::Fixed(whole("size") as usize),
                Some("enum") => {
                    let symbols = o.get("symbols").and_then(Json::as_array).into_iter().flatten();
                    let symbols: Vec<_> = symbols.map(|s| s.as_str().unwrap_or_default().to_string()).collect();
                    each_once("symbol", symbols.iter())?;
                    Schema::Enum(symbols)
                }
                Some("record" | "error") => {
                    let own = name.as_deref().and_then(|name| name.rsplit_once('.')).map_or("", |(own, _)| own);
                    if own.len() > MAX_NAMESPACE {
                        return Err(bad(format!("a namespace of {} bytes", own.len())));
                    }
                    known.namespace = own.to_string();
                    let mut fields = Vec::new();
                    for field in o.get("fields").and_then(Json::as_array).into_iter().flatten() {
                        let name = field.get("name").and_then(Json::as_str).unwrap_or_default();
                        let member = schema(field.get("type").unwrap_or(&Json::Null), known, depth + 1)?;
                        fields.push((name.to_string(), member));
                    }
                    known.namespace = around;
                    each_once("field", fields.iter().map(|(name, _)| name))?;
                    Schema::Record(fields)
                }
                _ => return inner(Some(kind)),
            };
            if let Some(name) = name {
                known.keep(name, &found)?;
            }
            Ok(found)
        }
        _ => Err(bad("the schema has no type")),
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
