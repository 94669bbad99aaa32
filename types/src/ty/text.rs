//! ClickHouse's canonical text of a type.

use super::{IntervalUnit, Type, Wide};
use std::fmt;

impl fmt::Display for IntervalUnit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self:?}")
    }
}

impl IntervalUnit {
    pub const ALL: [IntervalUnit; 11] = [
        IntervalUnit::Nanosecond,
        IntervalUnit::Microsecond,
        IntervalUnit::Millisecond,
        IntervalUnit::Second,
        IntervalUnit::Minute,
        IntervalUnit::Hour,
        IntervalUnit::Day,
        IntervalUnit::Week,
        IntervalUnit::Month,
        IntervalUnit::Quarter,
        IntervalUnit::Year,
    ];
}

/// `text` in single quotes with ClickHouse's escapes.
pub fn quoted(f: &mut fmt::Formatter<'_>, text: &str) -> fmt::Result {
    in_quotes(f, text, '\'')
}

fn in_quotes(f: &mut fmt::Formatter<'_>, text: &str, quote: char) -> fmt::Result {
    write!(f, "{quote}")?;
    for c in text.chars() {
        match c {
            c if c == '\\' || c == quote => write!(f, "\\{c}")?,
            '\n' => f.write_str("\\n")?,
            '\t' => f.write_str("\\t")?,
            '\r' => f.write_str("\\r")?,
            '\0' => f.write_str("\\0")?,
            '\u{8}' => f.write_str("\\b")?,
            '\u{c}' => f.write_str("\\f")?,
            c => write!(f, "{c}")?,
        }
    }
    write!(f, "{quote}")
}

/// Plain identifiers that ClickHouse puts in backticks all the same.
const QUOTED_WORDS: &[&str] = &[
    "all", "distinct", "false", "from", "inf", "infinity", "nan", "null", "select", "some", "table", "top", "true",
    "values",
];

/// An element name, in backticks where it is not a plain identifier.
fn element_name(f: &mut fmt::Formatter<'_>, name: &str) -> fmt::Result {
    let mut chars = name.chars();
    let plain = chars.next().is_some_and(|c| c.is_ascii_alphabetic() || c == '_')
        && chars.all(|c| c.is_ascii_alphanumeric() || c == '_');
    if plain && !QUOTED_WORDS.iter().any(|w| name.eq_ignore_ascii_case(w)) {
        return f.write_str(name);
    }
    in_quotes(f, name, '`')
}

/// `{:#}` also tells [`super::SERVER_ZONE`], which the canonical text does not.
impl fmt::Display for Type {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Type::FixedString(n) => write!(f, "FixedString({n})"),
            Type::DateTime(tz) if tz.is_none() || self.is_in_server_zone() && !f.alternate() => f.write_str("DateTime"),
            Type::DateTime(Some(tz)) => {
                f.write_str("DateTime(")?;
                quoted(f, tz)?;
                f.write_str(")")
            }
            Type::DateTime64(p, tz) if tz.is_none() || self.is_in_server_zone() && !f.alternate() => {
                write!(f, "DateTime64({p})")
            }
            Type::DateTime64(p, Some(tz)) => {
                write!(f, "DateTime64({p}, ")?;
                quoted(f, tz)?;
                f.write_str(")")
            }
            Type::Time(None) => f.write_str("Time"),
            Type::Time(Some(p)) => write!(f, "Time64({p})"),
            Type::Uuid => f.write_str("UUID"),
            Type::Ipv4 => f.write_str("IPv4"),
            Type::Ipv6 => f.write_str("IPv6"),
            Type::Enum8(members) => members_text(f, "Enum8", members.iter().map(|(n, v)| (&**n, i16::from(*v)))),
            Type::Enum16(members) => members_text(f, "Enum16", members.iter().map(|(n, v)| (&**n, *v))),
            Type::Decimal(p, s) | Type::Wide(Wide::Decimal(p, s)) => write!(f, "Decimal({p}, {s})"),
            Type::Wide(integer) => write!(f, "{integer:?}"),
            Type::LowCardinality(t) => around(f, "LowCardinality", &[t]),
            Type::Nullable(t) => around(f, "Nullable", &[t]),
            Type::Array(t) => around(f, "Array", &[t]),
            Type::Map(k, v) => around(f, "Map", &[k, v]),
            Type::Tuple(elements) => {
                f.write_str("Tuple(")?;
                for (i, (name, ty)) in elements.iter().enumerate() {
                    if i > 0 {
                        f.write_str(", ")?;
                    }
                    if let Some(name) = name {
                        element_name(f, name)?;
                        f.write_str(" ")?;
                    }
                    fmt::Display::fmt(ty, f)?;
                }
                f.write_str(")")
            }
            Type::Interval(unit) => write!(f, "Interval{unit}"),
            Type::AggregateFunction(state) => fmt::Display::fmt(&**state, f),
            Type::SimpleAggregateFunction(function, t) => {
                write!(f, "SimpleAggregateFunction({function}, ")?;
                fmt::Display::fmt(&**t, f)?;
                f.write_str(")")
            }
            Type::Geo(geo) => write!(f, "{geo:?}"),
            Type::Nested(shape) => {
                let Type::Array(tuple) = &**shape else { return f.write_str("Nested()") };
                let text = if f.alternate() { format!("{tuple:#}") } else { tuple.to_string() };
                f.write_str(&text.replacen("Tuple", "Nested", 1))
            }
            other => write!(f, "{other:?}"),
        }
    }
}

/// `name(a, b)`, with the flags that `f` has.
fn around(f: &mut fmt::Formatter<'_>, name: &str, parts: &[&Type]) -> fmt::Result {
    write!(f, "{name}(")?;
    for (i, part) in parts.iter().enumerate() {
        if i > 0 {
            f.write_str(", ")?;
        }
        fmt::Display::fmt(*part, f)?;
    }
    f.write_str(")")
}

fn members_text<'a>(
    f: &mut fmt::Formatter<'_>,
    name: &str,
    members: impl Iterator<Item = (&'a str, i16)>,
) -> fmt::Result {
    write!(f, "{name}(")?;
    for (i, (member, value)) in members.enumerate() {
        if i > 0 {
            f.write_str(", ")?;
        }
        quoted(f, member)?;
        write!(f, " = {value}")?;
    }
    f.write_str(")")
}
