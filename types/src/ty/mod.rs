//! ClickHouse's data types. A [`Type`] says what a column means; [`Type::carrier`] says which Arrow array carries it.
//!
//! Invariant: `Type::parse_stored(&t.to_string()) == Ok(t)` for every type, and the text is ClickHouse's canonical one.

mod aggregate;
mod carrier;
mod families;
mod geo;
mod parse;
mod text;
mod wide;

pub use aggregate::StateOf;
pub use carrier::{carrier_field, fixed_width};
pub use families::{FAMILIES, in_any_case};
pub use geo::Geo;
use std::sync::Arc;
pub use wide::Wide;

/// In the place of a zone's name: the server's zone, although the session has another (`session_timezone`). Stored columns
/// without a zone of their own have it in such a query. Neither the type's name nor the text of a value shows it.
pub const SERVER_ZONE: &str = "=server";

/// 0000-01-01 in days since the epoch: the first day of Date32. ClickHouse moves no DateTime64 beyond it.
pub const FIRST_DAY: i64 = -719_528;
/// 9999-12-31, the last one.
pub const LAST_DAY: i64 = 2_932_896;
/// 1900-01-01, where ClickHouse's table of days begins. It is what a Date32 gets for want of a value.
pub const FIRST_DAY_OF_TABLE: i64 = -25_567;
/// 2299-12-31, where that table ends.
pub const LAST_DAY_OF_TABLE: i64 = 120_529;

/// Unit of an Interval type.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, serde::Serialize, serde::Deserialize)]
pub enum IntervalUnit {
    Nanosecond,
    Microsecond,
    Millisecond,
    Second,
    Minute,
    Hour,
    Day,
    Week,
    Month,
    Quarter,
    Year,
}

impl IntervalUnit {
    /// Its length, of the units up to a week.
    pub fn nanoseconds(self) -> Option<i128> {
        const SECOND: i128 = 1_000_000_000;
        Some(match self {
            IntervalUnit::Nanosecond => 1,
            IntervalUnit::Microsecond => 1_000,
            IntervalUnit::Millisecond => 1_000_000,
            IntervalUnit::Second => SECOND,
            IntervalUnit::Minute => 60 * SECOND,
            IntervalUnit::Hour => 3_600 * SECOND,
            IntervalUnit::Day => 86_400 * SECOND,
            IntervalUnit::Week => 7 * 86_400 * SECOND,
            IntervalUnit::Month | IntervalUnit::Quarter | IntervalUnit::Year => return None,
        })
    }
    /// Its length, of the others.
    pub fn months(self) -> Option<i128> {
        match self {
            IntervalUnit::Month => Some(1),
            IntervalUnit::Quarter => Some(3),
            IntervalUnit::Year => Some(12),
            _ => None,
        }
    }
}

/// A data type.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Type {
    UInt8,
    UInt16,
    UInt32,
    UInt64,
    Int8,
    Int16,
    Int32,
    Int64,
    Float32,
    Float64,
    /// Carried as UInt8 0/1.
    Bool,
    /// Arbitrary bytes.
    String,
    FixedString(u32),
    /// Days since 1970-01-01, 0..=65535.
    Date,
    /// Days since 1970-01-01, from [`FIRST_DAY`] to [`LAST_DAY`].
    Date32,
    /// Seconds since the epoch, with an optional time zone (or [`SERVER_ZONE`]) for display and for functions of them.
    DateTime(Option<Arc<str>>),
    /// Ticks of 10^-precision seconds since the epoch.
    DateTime64(u8, Option<Arc<str>>),
    /// Hours, minutes and seconds without a date (Time): seconds, or with a precision (Time64) ticks of 10^-precision seconds.
    Time(Option<u8>),
    Uuid,
    /// Members sorted by value.
    Enum8(Arc<[(Arc<str>, i8)]>),
    /// Members sorted by value.
    Enum16(Arc<[(Arc<str>, i16)]>),
    Ipv4,
    Ipv6,
    /// Precision 1..=38, scale 0..=precision.
    Decimal(u8, u8),
    /// An integer or decimal that is wider than these.
    Wide(Wide),
    /// Dictionary encoding asked for by the user; inner is String, FixedString, a number or a date, or Nullable of these.
    LowCardinality(Arc<Type>),
    Nullable(Arc<Type>),
    Array(Arc<Type>),
    /// Elements with their names where the tuple is named.
    Tuple(Arc<[(Option<Arc<str>>, Type)]>),
    Map(Arc<Type>, Arc<Type>),
    /// The type without values: of `NULL` (as Nullable(Nothing)) and of `[]` (as Array(Nothing)).
    Nothing,
    Interval(IntervalUnit),
    /// States of an aggregate function, as bytes that the function reads (docs/formats/states.md).
    AggregateFunction(Arc<StateOf>),
    /// Values of a type, with the name of the aggregate function that makes one of several.
    SimpleAggregateFunction(Arc<str>, Arc<Type>),
    /// A name for tuples and arrays of Float64.
    Geo(Geo),
    /// A name for an array of tuples with names, which this is. (As a column CREATE TABLE makes an array of each of its elements, but
    /// with `flatten_nested = 0`.)
    Nested(Arc<Type>),
}

impl serde::Serialize for Type {
    fn serialize<S: serde::Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        s.collect_str(self)
    }
}

impl<'de> serde::Deserialize<'de> for Type {
    fn deserialize<D: serde::Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        let text = <std::borrow::Cow<'de, str> as serde::Deserialize>::deserialize(d)?;
        Type::parse_stored(&text).map_err(serde::de::Error::custom)
    }
}

impl Type {
    /// The type of a text, or ClickHouse's error for an unknown or malformed one.
    pub fn parse(text: &str) -> crate::Result<Type> {
        parse::parse(text)
    }

    pub fn nullable(inner: Type) -> Type {
        match inner {
            t if t.is_nullable() => t,
            Type::LowCardinality(t) => Type::LowCardinality(Arc::new(Type::nullable((*t).clone()))),
            // NULL goes into the dictionary, where the name cannot follow.
            Type::SimpleAggregateFunction(_, t) if matches!(*t, Type::LowCardinality(_)) => {
                Type::nullable((*t).clone())
            }
            t => Type::Nullable(Arc::new(t)),
        }
    }
    /// This type, and Nullable if `other` is.
    pub fn nullable_like(&self, other: &Type) -> Type {
        if other.is_nullable() && !self.is_nullable() { Type::nullable(self.clone()) } else { self.clone() }
    }
    pub fn low_cardinality(inner: Type) -> Type {
        Type::LowCardinality(Arc::new(inner))
    }
    pub fn array(inner: Type) -> Type {
        Type::Array(Arc::new(inner))
    }
    pub fn map(key: Type, value: Type) -> Type {
        Type::Map(Arc::new(key), Arc::new(value))
    }
    /// An unnamed tuple.
    pub fn tuple(elements: impl IntoIterator<Item = Type>) -> Type {
        Type::Tuple(elements.into_iter().map(|t| (None, t)).collect())
    }

    /// Whether NULL is a value of this type (Nullable, or LowCardinality of Nullable).
    pub fn is_nullable(&self) -> bool {
        match self {
            Type::Nullable(_) => true,
            Type::LowCardinality(t) | Type::SimpleAggregateFunction(_, t) => t.is_nullable(),
            _ => false,
        }
    }
    /// Whether stored values of this type are those of the other one too: an Enum may have more members there and other names, but the
    /// same default; a time may have another zone.
    pub fn is_stored_as(&self, other: &Type) -> bool {
        fn within<N: PartialEq + Copy>(own: &[(Arc<str>, N)], other: &[(Arc<str>, N)]) -> bool {
            let known = |n: N| other.iter().any(|(_, o)| *o == n);
            own.first().map(|(_, n)| *n) == other.first().map(|(_, n)| *n) && own.iter().all(|(_, n)| known(*n))
        }
        match (self, other) {
            (Type::Enum8(own), Type::Enum8(other)) => within(own, other),
            (Type::Enum16(own), Type::Enum16(other)) => within(own, other),
            (Type::DateTime(_), Type::DateTime(_)) => true,
            (Type::DateTime64(own, _), Type::DateTime64(other, _)) => own == other,
            _ => self == other,
        }
    }
    /// Whether one of the types is String and the other LowCardinality(String).
    pub fn is_text_coded_otherwise(&self, other: &Type) -> bool {
        self != other && [self, other].iter().all(|ty| *ty.without_low_cardinality() == Type::String)
    }
    /// Whether the type may stand inside Nullable.
    pub fn can_be_nullable(&self) -> bool {
        let never = |t: &Type| matches!(t, Type::Array(_) | Type::Map(..) | Type::AggregateFunction(_));
        !never(self.unnamed()) && !matches!(self.unnamed(), Type::Nullable(_) | Type::LowCardinality(_))
    }
    /// Whether the type may stand inside LowCardinality.
    pub fn can_be_low_cardinality(&self) -> bool {
        match self {
            Type::Nullable(t) => t.can_be_low_cardinality(),
            Type::String | Type::FixedString(_) | Type::Date | Type::Date32 | Type::DateTime(_) | Type::Uuid => true,
            Type::Ipv4 | Type::Ipv6 | Type::Interval(_) | Type::Time(None) => true,
            Type::Wide(w) => w.is_integer(),
            t => t.is_number(),
        }
    }
    /// Without the outer LowCardinality.
    pub fn without_low_cardinality(&self) -> &Type {
        match self {
            Type::LowCardinality(t) => t,
            t => t,
        }
    }
    /// Without LowCardinality at any depth.
    #[must_use]
    pub fn without_inner_dictionaries(&self) -> Type {
        match self {
            Type::LowCardinality(t) => (**t).clone(),
            Type::Nullable(t) => Type::nullable(t.without_inner_dictionaries()),
            // The name is that of the type with them.
            Type::SimpleAggregateFunction(_, t) | Type::Nested(t) => match t.without_inner_dictionaries() {
                plain if plain == **t => self.clone(),
                plain => plain,
            },
            Type::Array(t) => Type::array(t.without_inner_dictionaries()),
            Type::Tuple(e) => Type::Tuple(e.iter().map(|(n, t)| (n.clone(), t.without_inner_dictionaries())).collect()),
            Type::Map(k, v) => Type::map(k.without_inner_dictionaries(), v.without_inner_dictionaries()),
            t => t.clone(),
        }
    }
    /// Of a decimal up to 38 digits that with all digits of its width; any other type itself.
    #[must_use]
    pub fn with_all_digits(&self) -> Type {
        match self {
            Type::Decimal(digits, scale) => {
                Type::Decimal([9, 18].into_iter().find(|most| digits <= most).unwrap_or(38), *scale)
            }
            other => other.clone(),
        }
    }
    /// Without the outer LowCardinality and Nullable.
    pub fn base(&self) -> &Type {
        match self {
            Type::LowCardinality(t) | Type::Nullable(t) | Type::SimpleAggregateFunction(_, t) => t.base(),
            Type::Geo(geo) => geo.shape(),
            Type::Nested(shape) => shape,
            t => t,
        }
    }
    /// Integers, floats and Bool (not decimals, dates or enums).
    pub fn is_number(&self) -> bool {
        self.is_integer() || self.is_float()
    }
    /// (U)Int8..64 and Bool.
    pub fn is_integer(&self) -> bool {
        use Type::*;
        matches!(self, UInt8 | UInt16 | UInt32 | UInt64 | Int8 | Int16 | Int32 | Int64 | Bool)
    }
    pub fn is_signed_integer(&self) -> bool {
        matches!(self, Type::Int8 | Type::Int16 | Type::Int32 | Type::Int64)
    }
    pub fn is_unsigned_integer(&self) -> bool {
        self.is_integer() && !self.is_signed_integer()
    }
    pub fn is_float(&self) -> bool {
        matches!(self, Type::Float32 | Type::Float64)
    }
    pub fn is_decimal(&self) -> bool {
        matches!(self, Type::Decimal(..))
    }
    pub fn is_string(&self) -> bool {
        matches!(self, Type::String | Type::FixedString(_))
    }
    /// Date, Date32, DateTime, DateTime64.
    pub fn is_temporal(&self) -> bool {
        matches!(self, Type::Date | Type::Date32 | Type::DateTime(_) | Type::DateTime64(..))
    }
    pub fn is_enum(&self) -> bool {
        matches!(self, Type::Enum8(_) | Type::Enum16(_))
    }
    /// Array, Tuple and Map.
    pub fn is_compound(&self) -> bool {
        matches!(self, Type::Array(_) | Type::Tuple(_) | Type::Map(..))
    }
    /// The explicit time zone of DateTime and DateTime64.
    pub fn time_zone(&self) -> Option<&str> {
        self.any_zone().filter(|zone| *zone != SERVER_ZONE)
    }
    /// Whether this is a time in the server's zone although the session has another.
    pub fn is_in_server_zone(&self) -> bool {
        self.any_zone() == Some(SERVER_ZONE)
    }
    fn any_zone(&self) -> Option<&str> {
        match self {
            Type::DateTime(tz) | Type::DateTime64(_, tz) => tz.as_deref(),
            _ => None,
        }
    }
    /// The type with another zone of each of its times, at any depth.
    #[must_use]
    pub fn with_zones(&self, zone: &impl Fn(&Option<Arc<str>>) -> Option<Arc<str>>) -> Type {
        match self {
            Type::DateTime(tz) => Type::DateTime(zone(tz)),
            Type::DateTime64(p, tz) => Type::DateTime64(*p, zone(tz)),
            Type::Nullable(t) => Type::nullable(t.with_zones(zone)),
            Type::LowCardinality(t) => Type::low_cardinality(t.with_zones(zone)),
            Type::Array(t) => Type::array(t.with_zones(zone)),
            Type::Nested(t) => Type::Nested(Arc::new(t.with_zones(zone))),
            Type::Map(k, v) => Type::map(k.with_zones(zone), v.with_zones(zone)),
            Type::Tuple(e) => Type::Tuple(e.iter().map(|(n, t)| (n.clone(), t.with_zones(zone))).collect()),
            Type::SimpleAggregateFunction(function, t) => {
                Type::SimpleAggregateFunction(Arc::clone(function), Arc::new(t.with_zones(zone)))
            }
            Type::AggregateFunction(state) => {
                let mut state = StateOf::clone(state);
                state.arguments = state.arguments.iter().map(|t| t.with_zones(zone)).collect();
                Type::AggregateFunction(Arc::new(state))
            }
            other => other.clone(),
        }
    }
    /// Whether the types are one but for the zones of their times, at any depth: what ClickHouse calls equal types.
    pub fn equals_but_for_zones(&self, other: &Type) -> bool {
        self == other || self.with_zones(&|_| None) == other.with_zones(&|_| None)
    }
    /// As the type of a stored column in a query whose session has a zone of its own.
    #[must_use]
    pub fn in_server_zone(&self) -> Type {
        self.with_zones(&|zone| Some(zone.clone().unwrap_or_else(|| SERVER_ZONE.into())))
    }
    /// As the type of a value that the query itself makes.
    #[must_use]
    pub fn in_session_zone(&self) -> Type {
        self.with_zones(&|zone| zone.clone().filter(|z| **z != *SERVER_ZONE))
    }
    /// Whether `is` holds for the type, or for that of an element at any depth.
    pub fn is_or_holds(&self, is: fn(&Type) -> bool) -> bool {
        is(self)
            || match self.base() {
                Type::Array(item) => item.is_or_holds(is),
                Type::Map(key, value) => key.is_or_holds(is) || value.is_or_holds(is),
                Type::Tuple(elements) => elements.iter().any(|(_, own)| own.is_or_holds(is)),
                _ => false,
            }
    }
    /// Digits of a decimal's or ticks' scale, where the carrier is a scaled integer.
    pub fn scale(&self) -> Option<u8> {
        match self {
            Type::Decimal(_, s) => Some(*s),
            Type::DateTime64(p, _) => Some(*p),
            Type::Time(p) => *p,
            _ => None,
        }
    }
    /// What its carrier has for one second of a time, or for the decimal 1: 10 to its [`Type::scale`], and 1 without any.
    pub fn ticks_of_one(&self) -> i128 {
        self.scale().map_or(1, |digits| 10i128.pow(u32::from(digits)))
    }
}
