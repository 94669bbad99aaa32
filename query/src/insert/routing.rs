//! Routing hashes of complete rows: to which data group each row goes (DESIGN D21).
//!
//! Invariant: a row has the same hash whether it came by SQL or by OTLP ([`route::routing_key`] says of which bytes), so that
//! a series, a trace or a resource has one group.

use crate::exec::QueryEnv;
use crate::expr::metered::value_at;
use crate::state::{kind, put_value};
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewArray, DictionaryArray};
use arrow::datatypes::{DataType, Float32Type, Float64Type, UInt32Type};
use olly_types::hash::{ContentHasher, content_hash};
use olly_types::schema::TableSchema;
use olly_types::{Code, ColumnId, Error, GroupId, Result, TenantId, Type, Value, route};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Takes the routing from a new table that folds rows by keys which may be drawn anew (`DEFAULT now()`), so that it lies in one group for
/// good: else a retry would bring its rows to groups that do not know it.
pub(crate) fn settle_routing(env: &QueryEnv, table: &mut TableSchema) {
    if table.fold.is_some() && !super::ids::drawn_for_keys(env, table).is_empty() {
        table.routing.clear();
    }
}

/// Whether a table has a routing of its own, as those of telemetry have: they keep a trace, a series, a resource together.
pub(super) fn is_routed_apart(table: &TableSchema) -> bool {
    !table.routing.is_empty() && table.routing != table.sort_key
}

/// The places of some complete rows, by the groups that their routing columns choose.
pub(crate) fn by_routing(
    table: &TableSchema,
    (tenant, groups): (TenantId, u32),
    columns: &[(ColumnId, ArrayRef)],
    rows: usize,
) -> Result<BTreeMap<GroupId, Vec<u32>>> {
    let typed = |id: &ColumnId| {
        Some((table.column(*id)?.ty.clone(), Arc::clone(&columns.iter().find(|(own, _)| own == id)?.1)))
    };
    let routing: Option<Vec<_>> = table.routing.iter().map(typed).collect();
    let routing = routing.ok_or_else(|| Error::new(Code::LogicalError, "a routing column is not stored"))?;
    let mut places: BTreeMap<GroupId, Vec<u32>> = BTreeMap::new();
    for (i, hash) in routing_hashes(tenant, &routing, rows)?.into_iter().enumerate() {
        places.entry(route::group_of(hash, groups)).or_default().push(i as u32);
    }
    Ok(places)
}

/// One hash per row, of carriers of the routing columns.
pub fn routing_hashes(tenant: TenantId, columns: &[(Type, ArrayRef)], rows: usize) -> Result<Vec<u64>> {
    let hashes = columns.iter().map(|(ty, a)| content_hashes(a, ty)).collect::<Result<Vec<_>>>()?;
    let mut out = Vec::with_capacity(rows);
    for row in 0..rows {
        let key = route::routing_key(hashes.iter().filter_map(|h| h.get(row).copied()));
        out.push(route::routing_hash(tenant, &key));
    }
    Ok(out)
}

fn shape(array: &ArrayRef, ty: &Type) -> Error {
    Error::new(Code::LogicalError, format!("a routing column of type {ty} is {}", array.data_type()))
}

/// The content hash of each value's canonical bytes; of NULL those of no bytes.
fn content_hashes(array: &ArrayRef, ty: &Type) -> Result<Vec<u128>> {
    let bad = || shape(array, ty);
    let null = content_hash(&[]);
    let rows = 0..array.len();
    Ok(match ty.unnamed() {
        Type::Nullable(inner) => {
            let mut hashes = content_hashes(array, inner)?;
            for (i, h) in hashes.iter_mut().enumerate() {
                if array.is_null(i) {
                    *h = null;
                }
            }
            hashes
        }
        Type::LowCardinality(inner) => {
            let dictionary = array.as_dictionary_opt::<UInt32Type>().ok_or_else(bad)?;
            let values = content_hashes(dictionary.values(), inner)?;
            let key = |k: Option<u32>| k.and_then(|k| values.get(k as usize)).copied().unwrap_or(null);
            dictionary.keys().iter().map(key).collect()
        }
        Type::String => {
            let a = array.as_byte_view_opt::<arrow::datatypes::BinaryViewType>().ok_or_else(bad)?;
            rows.map(|i| content_hash(a.value(i))).collect()
        }
        Type::Map(k, v) if is_text(k) && is_text(v) => {
            let map = array.as_map_opt().ok_or_else(bad)?;
            let (keys, values) = (Texts::of(map.keys()).ok_or_else(bad)?, Texts::of(map.values()).ok_or_else(bad)?);
            let offsets = map.value_offsets();
            let bounds = offsets.iter().zip(offsets.iter().skip(1));
            bounds
                .map(|(from, to)| {
                    let pairs = (*from as usize..*to as usize).map(|i| (keys.value(i), values.value(i)));
                    content_hash(&route::map_content(pairs))
                })
                .collect()
        }
        // Equal numbers have one group: -0 is 0, and there is one NaN.
        Type::Float32 => {
            let a = array.as_primitive_opt::<Float32Type>().ok_or_else(bad)?;
            let canonical = |f: f32| if f.is_nan() { f32::NAN } else { f + 0.0 };
            a.values().iter().map(|f| content_hash(&canonical(*f).to_le_bytes())).collect()
        }
        Type::Float64 => {
            let a = array.as_primitive_opt::<Float64Type>().ok_or_else(bad)?;
            let canonical = |f: f64| if f.is_nan() { f64::NAN } else { f + 0.0 };
            a.values().iter().map(|f| content_hash(&canonical(*f).to_le_bytes())).collect()
        }
        Type::Array(_) | Type::Tuple(_) | Type::Map(..) => {
            let mut bytes = Vec::new();
            rows.map(|i| {
                let mut hasher = ContentHasher::default();
                nested(array, i, ty, &mut bytes, &mut hasher)?;
                Ok(hasher.finish())
            })
            .collect::<Result<_>>()?
        }
        _ => {
            let data = array.to_data();
            let width = match array.data_type() {
                DataType::FixedSizeBinary(n) => *n as usize,
                other => other.primitive_width().ok_or_else(bad)?,
            };
            let bytes = data.buffers().first().ok_or_else(bad)?.as_slice();
            let value = |i: usize| {
                let from = (data.offset() + i) * width;
                bytes.get(from..from + width).map(content_hash).ok_or_else(bad)
            };
            rows.map(value).collect::<Result<_>>()?
        }
    })
}

fn is_text(ty: &Type) -> bool {
    match ty {
        Type::String => true,
        Type::LowCardinality(t) => **t == Type::String,
        _ => false,
    }
}

/// Strings or a dictionary of them, which is not unpacked.
struct Texts<'a> {
    values: &'a BinaryViewArray,
    dictionary: Option<&'a DictionaryArray<UInt32Type>>,
}

impl<'a> Texts<'a> {
    fn of(array: &'a ArrayRef) -> Option<Texts<'a>> {
        let dictionary = array.as_dictionary_opt::<UInt32Type>();
        let values = dictionary.map_or(array, |own| own.values()).as_binary_view_opt()?;
        Some(Texts { values, dictionary })
    }

    fn value(&self, row: usize) -> &'a [u8] {
        let place = self.dictionary.map_or(Some(row), |own| own.key(row));
        place.map(|place| self.values.value(place)).unwrap_or_default()
    }
}

/// Hashes the canonical bytes of a value in a value: kind and length before what they count. Items become values one at a time, and
/// then `bytes`: all at once they would take 32 bytes each.
fn nested(array: &ArrayRef, row: usize, ty: &Type, bytes: &mut Vec<u8>, hasher: &mut ContentHasher) -> Result<()> {
    let bad = || shape(array, ty);
    let places = |offsets: &[i32]| Some(*offsets.get(row)? as usize..*offsets.get(row + 1)? as usize);
    let begin = |hasher: &mut ContentHasher, first: u8, length: usize| {
        hasher.update(&[first]);
        hasher.update(&(length as u64).to_le_bytes());
    };
    match ty.carried() {
        _ if array.is_null(row) => hasher.update(&[kind::NULL]),
        Type::Nullable(inner) => nested(array, row, inner, bytes, hasher)?,
        Type::Array(item) => {
            let list = array.as_list_opt::<i32>().ok_or_else(bad)?;
            let items = places(list.value_offsets()).ok_or_else(bad)?;
            begin(hasher, kind::ARRAY, items.len());
            for at in items {
                nested(list.values(), at, item, bytes, hasher)?;
            }
        }
        Type::Tuple(elements) => {
            let tuple = array.as_struct_opt().ok_or_else(bad)?;
            begin(hasher, kind::ARRAY, elements.len());
            for ((_, element), part) in elements.iter().zip(tuple.columns()) {
                nested(part, row, element, bytes, hasher)?;
            }
        }
        Type::Map(key, item) => {
            let map = array.as_map_opt().ok_or_else(bad)?;
            let pairs = places(map.value_offsets()).ok_or_else(bad)?;
            begin(hasher, kind::MAP, pairs.len());
            for at in pairs {
                nested(map.keys(), at, key, bytes, hasher)?;
                nested(map.values(), at, item, bytes, hasher)?;
            }
        }
        _ => {
            let value = match value_at(array, row, ty)? {
                Value::Float(f) => Value::Float(if f.is_nan() { f64::NAN } else { f + 0.0 }),
                other => other,
            };
            bytes.clear();
            put_value(bytes, &value);
            hasher.update(bytes);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Stored rows lie in the groups that these bytes chose: a retry and a later row of their key must go there too.
    #[test]
    fn values_in_values_keep_their_canonical_bytes() {
        let ty = Type::parse_stored("Array(Tuple(Nullable(Float64), Map(LowCardinality(String), Int8)))").unwrap();
        let item = |first: Value| {
            let map = Value::Map(vec![(Value::bytes(b"k".as_slice()), Value::Int(-1))].into());
            Value::Tuple(vec![first, map].into())
        };
        let head = |first: u8, number: u64| [[first].as_slice(), number.to_le_bytes().as_slice()].concat();
        let map = [head(8, 1), head(4, 1), b"k".to_vec(), head(2, u64::MAX)].concat();
        // Up to 240 bytes, and beyond, XXH3 goes different ways.
        for pairs in [0, 1, 100] {
            let items = (0..pairs).flat_map(|_| [item(Value::Null), item(Value::Float(-0.0))]);
            let rows = [Value::Array(vec![item(Value::Float(1.0))].into()), Value::Array(items.collect())];
            let array = olly_types::value::array_of(&rows, &ty).unwrap();
            let pair = [head(6, 2), vec![0], map.clone(), head(6, 2), head(3, 0), map.clone()].concat();
            let wanted = [head(6, 2 * pairs as u64), pair.repeat(pairs)].concat();
            assert_eq!(content_hashes(&array.slice(1, 1), &ty).unwrap(), [content_hash(&wanted)], "{pairs}");
        }
    }
}
