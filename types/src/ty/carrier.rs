//! The Arrow array that carries a type through a query plan (DESIGN D6).

use super::Type;
use arrow::datatypes::{DataType, Field, FieldRef, Fields};
use std::sync::Arc;

impl Type {
    /// Bytes of the widest number. Values up to this width take no more memory than a small multiple of any text of theirs.
    pub const WIDEST_NUMBER: usize = 32;

    /// Bytes that even NULL or the default takes, of FixedStrings wider than [`Type::WIDEST_NUMBER`]; arrays and maps are empty then.
    pub fn padded_bytes(&self) -> usize {
        match self.base() {
            Type::FixedString(n) if *n as usize > Type::WIDEST_NUMBER => *n as usize,
            Type::Tuple(elements) => elements.iter().map(|(_, ty)| ty.padded_bytes()).sum(),
            _ => 0,
        }
    }

    /// The Arrow type of this type's values in a query plan ("query form"):
    ///
    /// | type | carrier |
    /// |---|---|
    /// | integers, floats | the same |
    /// | Bool | UInt8, 0 or 1 |
    /// | String | BinaryView (bytes, not UTF-8) |
    /// | FixedString(n) | FixedSizeBinary(n) |
    /// | Date, Date32, DateTime, DateTime64 | UInt16, Int32, UInt32, Int64 |
    /// | Time, Time64 | Int32, Int64 |
    /// | UUID, IPv6 | FixedSizeBinary(16) in sort order: UUID's second half first, each half big endian; IPv6 network order |
    /// | Enum8, Enum16, IPv4 | Int8, Int16, UInt32 |
    /// | Decimal(p, s) | Decimal32 (p ≤ 9), Decimal64 (≤ 18), Decimal128 (≤ 38) |
    /// | (U)Int128; (U)Int256, Decimal(p > 38, s) | FixedSizeBinary(16); (32), in sort order ([`super::Wide`]) |
    /// | LowCardinality(T) | Dictionary(UInt32, T's carrier); NULL is a null key |
    /// | Array, Tuple, Map | List, Struct (fields "1", "2", … where unnamed), Map |
    /// | Interval | Int64 |
    /// | Nothing | UInt8 |
    /// | AggregateFunction | BinaryView |
    /// | SimpleAggregateFunction(f, T) | T's carrier |
    /// | Point, Ring, … | those of their tuples and arrays |
    pub fn carrier(&self) -> DataType {
        match self {
            Type::UInt8 | Type::Bool | Type::Nothing => DataType::UInt8,
            Type::UInt16 | Type::Date => DataType::UInt16,
            Type::UInt32 | Type::DateTime(_) | Type::Ipv4 => DataType::UInt32,
            Type::UInt64 => DataType::UInt64,
            Type::Int8 | Type::Enum8(_) => DataType::Int8,
            Type::Int16 | Type::Enum16(_) => DataType::Int16,
            Type::Int32 | Type::Date32 | Type::Time(None) => DataType::Int32,
            Type::Int64 | Type::DateTime64(..) | Type::Time(Some(_)) | Type::Interval(_) => DataType::Int64,
            Type::Float32 => DataType::Float32,
            Type::Float64 => DataType::Float64,
            Type::String | Type::AggregateFunction(_) => DataType::BinaryView,
            Type::FixedString(n) => DataType::FixedSizeBinary(*n as i32),
            Type::Uuid | Type::Ipv6 => DataType::FixedSizeBinary(16),
            Type::Wide(w) => DataType::FixedSizeBinary(w.bytes() as i32),
            Type::Decimal(p, s) if *p <= 9 => DataType::Decimal32(*p, *s as i8),
            Type::Decimal(p, s) if *p <= 18 => DataType::Decimal64(*p, *s as i8),
            Type::Decimal(p, s) => DataType::Decimal128(*p, *s as i8),
            Type::LowCardinality(t) => DataType::Dictionary(Box::new(DataType::UInt32), Box::new(t.carrier())),
            Type::Nullable(t) | Type::SimpleAggregateFunction(_, t) => t.carrier(),
            Type::Geo(geo) => geo.shape().carrier(),
            Type::Nested(shape) => shape.carrier(),
            Type::Array(t) => DataType::List(carrier_field("item", t)),
            Type::Tuple(elements) => DataType::Struct(
                elements
                    .iter()
                    .enumerate()
                    .map(|(i, (name, ty))| match name {
                        Some(name) => carrier_field(name, ty),
                        None => carrier_field(&(i + 1).to_string(), ty),
                    })
                    .collect(),
            ),
            Type::Map(k, v) => {
                let entries = Fields::from(vec![carrier_field("keys", k), carrier_field("values", v)]);
                DataType::Map(Arc::new(Field::new("entries", DataType::Struct(entries), false)), false)
            }
        }
    }
}

/// Bytes of a value, where all of a carrier have as many.
pub fn fixed_width(carrier: &DataType) -> Option<usize> {
    match carrier {
        DataType::FixedSizeBinary(bytes) => usize::try_from(*bytes).ok(),
        other => other.primitive_width(),
    }
}

/// The Arrow field of a column of this type: its carrier, nullable exactly where the type is.
pub fn carrier_field(name: &str, ty: &Type) -> FieldRef {
    Arc::new(Field::new(name, ty.carrier(), ty.is_nullable()))
}
