//! Type names from text: ClickHouse's own names, its case-insensitive aliases, and the SQL ones that tools send.

use super::{IntervalUnit, Type, Wide, families};
use crate::error::{Code, Error, Result};
use crate::text::{Cursor, read_escape};
use std::collections::HashSet;
use std::sync::Arc;

/// Nesting beyond this is refused: no real column comes near it.
const MAX_DEPTH: usize = 64;

impl Type {
    /// Most bytes of a type's text: what is made of it takes dozens of times as many.
    pub const LONGEST_TEXT: usize = 1 << 20;

    /// The type of a text that the server has written, however long: a query may put together more than anyone may write.
    pub fn parse_stored(text: &str) -> Result<Type> {
        Parser::new(text).whole(|p| p.ty(0))
    }
}

pub(super) fn parse(text: &str) -> Result<Type> {
    if text.len() > Type::LONGEST_TEXT {
        let text = format!("A data type is longer than {} bytes", Type::LONGEST_TEXT);
        return Err(Error::new(Code::TooLargeStringSize, text));
    }
    Type::parse_stored(text)
}

pub(super) struct Parser<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> Parser<'a> {
    pub(super) fn new(text: &'a str) -> Parser<'a> {
        Parser { text, at: 0 }
    }
    /// What `read` finds, if that is all of the text.
    pub(super) fn whole<T>(mut self, read: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        let found = read(&mut self)?;
        self.space();
        if self.at == self.text.len() { Ok(found) } else { Err(self.error("unexpected text after the type")) }
    }
    pub(super) fn error(&self, what: &str) -> Error {
        Error::new(
            Code::SyntaxError,
            format!("Syntax error in data type '{}' at position {}: {what}", self.text, self.at + 1),
        )
    }
    fn rest(&self) -> &'a str {
        self.text.get(self.at..).unwrap_or("")
    }
    fn space(&mut self) {
        let rest = self.rest();
        self.at += rest.len() - rest.trim_start().len();
    }
    pub(super) fn eat(&mut self, c: char) -> bool {
        self.space();
        let hit = self.rest().starts_with(c);
        if hit {
            self.at += c.len_utf8();
        }
        hit
    }
    pub(super) fn want(&mut self, c: char) -> Result<()> {
        if self.eat(c) { Ok(()) } else { Err(self.error(&format!("expected '{c}'"))) }
    }
    /// A bare word, or an empty string.
    pub(super) fn word(&mut self) -> &'a str {
        self.space();
        let rest = self.rest();
        let end = rest.find(|c: char| !(c.is_ascii_alphanumeric() || c == '_')).unwrap_or(rest.len());
        self.at += end;
        &rest[..end]
    }
    pub(super) fn next_is(&mut self, c: char) -> bool {
        self.space();
        self.rest().starts_with(c)
    }
    /// The characters of a number, or an empty string.
    pub(super) fn number(&mut self) -> &'a str {
        self.space();
        let rest = self.rest();
        let end = rest.find(|c: char| !(c.is_ascii_alphanumeric() || ".+-".contains(c))).unwrap_or(rest.len());
        self.at += end;
        &rest[..end]
    }
    /// A word, or a name in backticks or double quotes.
    fn name(&mut self) -> Result<String> {
        self.space();
        let quote = match self.rest().bytes().next() {
            Some(q @ (b'`' | b'"')) => q,
            _ => return Ok(self.word().to_string()),
        };
        self.at += 1;
        self.quoted_tail(quote)
    }
    pub(super) fn string(&mut self) -> Result<String> {
        self.want('\'')?;
        self.quoted_tail(b'\'')
    }
    fn quoted_tail(&mut self, quote: u8) -> Result<String> {
        let (mut c, mut out) = (Cursor::whole(self.rest().as_bytes()), Vec::new());
        while let Some(b) = c.next() {
            if b == b'\\' && c.peek().is_some() {
                read_escape(&mut c, &mut out)?;
            } else if b != quote || c.eat(quote) {
                out.push(b);
            } else {
                self.at += c.position();
                return Ok(String::from_utf8_lossy(&out).into_owned());
            }
        }
        Err(self.error("unterminated quoted text"))
    }

    fn integer(&mut self) -> Result<i64> {
        self.space();
        let negative = self.eat('-');
        let digits = self.word();
        let n: i64 = digits.parse().map_err(|_| self.error("expected a number"))?;
        Ok(if negative { -n } else { n })
    }
    /// The opening of arguments that a family cannot be without.
    fn open(&mut self, family: &str, takes: &str) -> Result<()> {
        if self.eat('(') && !self.next_is(')') { Ok(()) } else { Err(arguments(family, takes)) }
    }
    /// What stands between arguments or behind the last.
    fn close(&mut self, c: char, family: &str, takes: &str) -> Result<()> {
        let other = if c == ')' { ',' } else { ')' };
        if self.next_is(other) { Err(arguments(family, takes)) } else { self.want(c) }
    }
    fn small(&mut self, what: &str, low: i64, high: i64) -> Result<i64> {
        let n = if self.next_is('\'') { None } else { Some(self.integer()?) };
        let Some(n) = n.filter(|_| !self.next_is('.')) else {
            let text = format!("{what} of data type '{}' must be a whole number", self.text);
            return Err(Error::new(Code::IllegalTypeOfArgument, text));
        };
        if (low..=high).contains(&n) {
            return Ok(n);
        }
        Err(Error::new(
            Code::ArgumentOutOfBound,
            format!("{what} of data type '{}' must be in [{low}, {high}], got {n}", self.text),
        ))
    }

    pub(super) fn ty(&mut self, depth: usize) -> Result<Type> {
        if depth > MAX_DEPTH {
            return Err(Error::new(Code::TooDeepAst, format!("data type is nested deeper than {MAX_DEPTH}")));
        }
        let family = self.family()?;
        let ty = match family {
            "FixedString" => {
                self.open(family, "exactly one argument - size in bytes")?;
                let n = self.integer().unwrap_or(0);
                if n < 1 {
                    let text = "FixedString data type family must have a number (positive integer) as its argument";
                    return Err(Error::new(Code::UnexpectedAstStructure, text));
                }
                if n > 0xFF_FFFF {
                    return Err(Error::new(Code::ArgumentOutOfBound, "FixedString size is too large"));
                }
                self.close(')', family, "exactly one argument - size in bytes")?;
                Type::FixedString(n as u32)
            }
            "Nullable" => {
                let inner = self.one(family, depth)?;
                if !inner.can_be_nullable() {
                    return Err(Error::new(
                        Code::IllegalTypeOfArgument,
                        format!("Nested type {inner} cannot be inside Nullable type"),
                    ));
                }
                Type::Nullable(Arc::new(inner))
            }
            "LowCardinality" => {
                let inner = self.one(family, depth)?;
                if !inner.can_be_low_cardinality() {
                    return Err(Error::new(
                        Code::IllegalTypeOfArgument,
                        format!(
                            "DataTypeLowCardinality is supported only for numbers, strings, Date or DateTime, but got {inner}"
                        ),
                    ));
                }
                Type::LowCardinality(Arc::new(inner))
            }
            "Array" => Type::Array(Arc::new(self.one(family, depth)?)),
            "Map" => {
                let takes = "two arguments: key and value types";
                self.open(family, takes)?;
                let key = self.ty(depth + 1)?;
                self.close(',', family, takes)?;
                let value = self.ty(depth + 1)?;
                self.close(')', family, takes)?;
                if key.is_nullable() {
                    return Err(Error::new(Code::BadArguments, format!("Map cannot have a key of type {key}")));
                }
                Type::Map(Arc::new(key), Arc::new(value))
            }
            "Tuple" if !self.next_is('(') => Type::Tuple([].into()),
            "Tuple" => Type::Tuple(self.elements(depth)?.into()),
            "AggregateFunction" => self.state(depth)?,
            "SimpleAggregateFunction" => self.simple_state(depth)?,
            "Nested" => Type::Nested(Arc::new(Type::array(Type::Tuple(self.elements(depth)?.into())))),
            "DateTime" => match self.arguments()? {
                false => Type::DateTime(None),
                // With digits behind the seconds it is DateTime64.
                true if !self.next_is('\'') => match self.time64()? {
                    Type::DateTime64(0, tz) => Type::DateTime(tz),
                    finer => finer,
                },
                true => {
                    let tz = self.string()?;
                    self.want(')')?;
                    Type::DateTime(zone(&tz)?)
                }
            },
            "DateTime32" => match self.arguments()? {
                false => Type::DateTime(None),
                true => {
                    let tz = self.string()?;
                    self.want(')')?;
                    Type::DateTime(zone(&tz)?)
                }
            },
            "DateTime64" => match self.arguments()? {
                false => Type::DateTime64(3, None),
                true => self.time64()?,
            },
            "Time" | "Time64" => match self.arguments()? {
                false => Type::Time((family == "Time64").then_some(3)),
                true => {
                    let p = self.small("Scale", 0, 9)? as u8;
                    self.want(')')?;
                    Type::Time((p > 0 || family == "Time64").then_some(p))
                }
            },
            "Enum" | "Enum8" | "Enum16" => self.members(family)?,
            "Decimal" => match self.arguments()? {
                false => Type::Decimal(10, 0),
                true => {
                    let p = self.small("Precision", 1, 76)?;
                    let s = if self.eat(',') { self.small("Scale", 0, p)? } else { 0 };
                    self.close(')', family, "precision and optional scale arguments")?;
                    decimal(p, s)?
                }
            },
            "Decimal32" | "Decimal64" | "Decimal128" | "Decimal256" => {
                let p = match family {
                    "Decimal32" => 9,
                    "Decimal64" => 18,
                    "Decimal128" => 38,
                    _ => 76,
                };
                self.open(family, "exactly one argument: scale")?;
                let s = self.small("Scale", 0, p)?;
                self.close(')', family, "exactly one argument: scale")?;
                decimal(p, s)?
            }
            _ => {
                let ty = simple(family).ok_or_else(|| Error::unsupported(format!("data type {family}")))?;
                // Widths (VARCHAR(255), INT(11), FLOAT(10, 2)) carry no meaning, as in ClickHouse.
                let widths = match &ty {
                    t if t.is_float() => 2,
                    Type::String => 1,
                    t if t.is_integer() || t.is_wide_integer() => 1,
                    _ => 0,
                };
                if self.arguments()? {
                    if widths == 0 {
                        let text = format!("Data type {family} cannot have arguments");
                        return Err(Error::new(Code::DataTypeCannotHaveArguments, text));
                    }
                    for i in 0..widths {
                        if i == 0 || self.eat(',') {
                            u32::try_from(self.integer()?).map_err(|_| self.error("expected a width"))?;
                        }
                    }
                    match ty.is_integer() {
                        true => self.want(')')?,
                        false => self.close(')', family, "no more arguments than its width")?,
                    }
                    return Ok(self.sign(ty));
                }
                ty
            }
        };
        Ok(ty)
    }

    /// The family that the next words name: as many of them as are one name.
    fn family(&mut self) -> Result<&'static str> {
        let word = self.word();
        if word.is_empty() {
            return Err(self.error("expected a type name"));
        }
        let mut name = word.to_string();
        let mut found = families::family(&name).map(|f| (f, self.at));
        // `NATIONAL CHARACTER LARGE OBJECT`
        for _ in 0..3 {
            let next = self.word();
            if next.is_empty() {
                break;
            }
            name = name + " " + next;
            found = families::family(&name).map(|f| (f, self.at)).or(found);
        }
        let (family, end) = found.ok_or_else(|| unknown(word))?;
        self.at = end;
        Ok(family)
    }

    /// What follows `DateTime64(`.
    fn time64(&mut self) -> Result<Type> {
        let p = self.small("Precision", 0, 9)? as u8;
        let tz = if self.eat(',') { zone(&self.string()?)? } else { None };
        self.close(')', "DateTime64", "at most two arguments: scale and time zone name")?;
        Ok(Type::DateTime64(p, tz))
    }

    /// The sign that follows a width: `INT(11) UNSIGNED`.
    fn sign(&mut self, ty: Type) -> Type {
        let at = self.at;
        let word = self.word();
        let other = match ty {
            Type::Int8 => Type::UInt8,
            Type::Int16 => Type::UInt16,
            Type::Int32 => Type::UInt32,
            Type::Int64 => Type::UInt64,
            _ => ty.clone(),
        };
        match other != ty {
            true if word.eq_ignore_ascii_case("signed") => ty,
            true if word.eq_ignore_ascii_case("unsigned") => other,
            _ => {
                self.at = at;
                ty
            }
        }
    }
    fn arguments(&mut self) -> Result<bool> {
        if !self.eat('(') {
            return Ok(false);
        }
        // `DateTime()` is DateTime.
        if self.eat(')') { Ok(false) } else { Ok(true) }
    }
    fn one(&mut self, family: &str, depth: usize) -> Result<Type> {
        let takes = "exactly one argument - a type";
        self.open(family, takes)?;
        let inner = self.ty(depth + 1)?;
        self.close(')', family, takes)?;
        Ok(inner)
    }
    fn elements(&mut self, depth: usize) -> Result<Vec<(Option<Arc<str>>, Type)>> {
        self.want('(')?;
        let mut out: Vec<(Option<Arc<str>>, Type)> = Vec::new();
        if self.eat(')') {
            return Ok(out);
        }
        let mut names = HashSet::new();
        loop {
            let start = self.at;
            // An element is named when a type follows a word directly.
            let name = self.name()?;
            self.space();
            let next = self.rest().chars().next();
            let named = next.is_some_and(|c| c.is_ascii_alphabetic() || c == '_');
            if named {
                if !names.insert(name.clone()) {
                    return Err(Error::new(
                        Code::DuplicateColumn,
                        format!("Tuple names must be unique, '{name}' is not"),
                    ));
                }
                out.push((Some(name.into()), self.ty(depth + 1)?));
            } else {
                self.at = start;
                out.push((None, self.ty(depth + 1)?));
            }
            if !names.is_empty() && names.len() != out.len() {
                return Err(Error::new(
                    Code::BadArguments,
                    "Names are specified not for all elements of Tuple type".to_string(),
                ));
            }
            if !self.eat(',') {
                break;
            }
        }
        self.want(')')?;
        Ok(out)
    }
    fn members(&mut self, kind: &str) -> Result<Type> {
        if !self.eat('(') || self.next_is(')') {
            return Err(Error::new(Code::EmptyDataPassed, "Enum data type cannot be empty"));
        }
        let mut out: Vec<(Arc<str>, i16)> = Vec::new();
        let mut next = 1i64;
        let (mut names, mut values) = (HashSet::new(), HashSet::new());
        loop {
            let name = self.string()?;
            let value = if self.eat('=') { self.integer()? } else { next };
            next = value.saturating_add(1);
            let value = i16::try_from(value).map_err(|_| {
                Error::new(Code::ArgumentOutOfBound, format!("Value {value} of enum element '{name}' is out of range"))
            })?;
            if !names.insert(name.clone()) || !values.insert(value) {
                return Err(Error::new(Code::SyntaxError, format!("Duplicate element '{name}' = {value} in enum")));
            }
            out.push((name.into(), value));
            if !self.eat(',') {
                break;
            }
        }
        self.want(')')?;
        out.sort_by_key(|(_, v)| *v);
        let small: Option<Vec<(Arc<str>, i8)>> =
            out.iter().map(|(n, v)| i8::try_from(*v).ok().map(|v| (Arc::clone(n), v))).collect();
        match (kind, small) {
            ("Enum16", _) | ("Enum", None) => Ok(Type::Enum16(out.into())),
            (_, Some(small)) => Ok(Type::Enum8(small.into())),
            _ => Err(Error::new(
                Code::ArgumentOutOfBound,
                "Value of an Enum8 element is out of range [-128, 127]".to_string(),
            )),
        }
    }
}

/// Too few or too many arguments.
fn arguments(family: &str, takes: &str) -> Error {
    Error::new(Code::NumberOfArgumentsDoesNotMatch, format!("{family} data type family must have {takes}"))
}

/// The zone of a name; an empty one is none.
fn zone(tz: &str) -> Result<Option<Arc<str>>> {
    // The list of zones lives with the time functions; here only the shape is checked, so that a name cannot smuggle text.
    let fine = tz.len() <= 64 && tz.bytes().all(|b| b.is_ascii_alphanumeric() || b"/_+-:".contains(&b));
    if fine || tz == super::SERVER_ZONE {
        Ok((!tz.is_empty()).then(|| tz.into()))
    } else {
        Err(Error::new(Code::BadArguments, format!("Cannot load time zone {tz}")))
    }
}

fn decimal(p: i64, s: i64) -> Result<Type> {
    Ok(Type::decimal(p as u8, s as u8))
}

/// The types without arguments that mean something.
fn simple(family: &str) -> Option<Type> {
    Some(match family {
        "UInt8" => Type::UInt8,
        "UInt16" => Type::UInt16,
        "UInt32" => Type::UInt32,
        "UInt64" => Type::UInt64,
        "Int8" => Type::Int8,
        "Int16" => Type::Int16,
        "Int32" => Type::Int32,
        "Int64" => Type::Int64,
        "Float32" => Type::Float32,
        "Float64" => Type::Float64,
        "Bool" => Type::Bool,
        "String" => Type::String,
        "Date" => Type::Date,
        "Date32" => Type::Date32,
        "UUID" => Type::Uuid,
        "IPv4" => Type::Ipv4,
        "IPv6" => Type::Ipv6,
        "Nothing" => Type::Nothing,
        _ => {
            if let Some(wide) = Wide::INTEGERS.iter().find(|w| format!("{w:?}") == family) {
                return Some(Type::Wide(*wide));
            }
            if let Some(geo) = super::Geo::ALL.iter().find(|g| format!("{g:?}") == family) {
                return Some(Type::Geo(*geo));
            }
            let unit = family.strip_prefix("Interval")?;
            Type::Interval(*IntervalUnit::ALL.iter().find(|u| u.to_string() == unit)?)
        }
    })
}

fn unknown(word: &str) -> Error {
    if matches!(word, "Object") {
        return Error::unsupported(format!("data type {word}"));
    }
    let near = crate::near::hint(word, families::FAMILIES.iter().map(|(family, _)| *family));
    Error::new(Code::UnknownType, format!("Unknown data type family: {word}{near}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn canonical_texts_come_back() {
        for text in [
            "UInt8",
            "Bool",
            "FixedString(16)",
            "DateTime('Europe/Berlin')",
            "DateTime64(9)",
            "DateTime64(3, 'UTC')",
            "DateTime('Fixed/UTC+05:45:00')",
            "Enum8('a' = -1, 'b\\'c' = 2)",
            "Enum16('x' = 1000)",
            "Decimal(18, 4)",
            "Decimal(76, 10)",
            "Int128",
            "Array(UInt256)",
            "LowCardinality(Nullable(String))",
            "Map(LowCardinality(String), Array(Tuple(a UInt8, `b c` String)))",
            "Tuple(UInt8, String)",
            "Tuple()",
            "Array(Nothing)",
            "Nullable(Nothing)",
            "IntervalMinute",
            "UUID",
            "IPv6",
            "Date32",
        ] {
            let ty = Type::parse(text).unwrap_or_else(|e| panic!("{text}: {e}"));
            assert_eq!(ty.to_string(), text);
        }
    }

    #[test]
    fn aliases_and_refusals() {
        for (text, want) in [
            ("VARCHAR(255)", "String"),
            ("BIGINT", "Int64"),
            ("int unsigned", "UInt32"),
            ("DOUBLE PRECISION", "Float64"),
            ("Decimal64(3)", "Decimal(18, 3)"),
            ("Enum('a','b')", "Enum8('a' = 1, 'b' = 2)"),
            ("DateTime64", "DateTime64(3)"),
            ("Nested(a UInt8, b String)", "Nested(a UInt8, b String)"),
            ("boolean", "Bool"),
            ("INT(11) UNSIGNED", "UInt32"),
            ("Tuple(a bigint unsigned, b National  character varying(10))", "Tuple(a UInt64, b String)"),
            ("BINARY(3)", "FixedString(3)"),
            ("TIMESTAMP(6)", "DateTime64(6)"),
            ("TIMESTAMP(0)", "DateTime"),
            ("Time(0)", "Time"),
            ("NUMERIC(50,3)", "Decimal(50, 3)"),
            ("FLOAT(10, 2)", "Float32"),
            ("year", "UInt16"),
        ] {
            assert_eq!(Type::parse(text).unwrap_or_else(|e| panic!("{text}: {e}")).to_string(), want);
        }
        for text in [
            "Foo",
            "JSON",
            "int8",
            "nullable(String)",
            "STRING",
            "BIGINT PRECISION",
            "Nullable(Array(UInt8))",
            "Array(",
            "FixedString(0)",
            "Tuple(a UInt8, String)",
            "x y",
            "DateTime('x y')",
        ] {
            assert!(Type::parse(text).is_err(), "{text}");
        }
        assert!(Type::parse(&"Array(".repeat(5000)).is_err());
    }
}
