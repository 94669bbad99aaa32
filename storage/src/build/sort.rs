//! Sort keys of rows as bytes that compare like the rows.
//!
//! Invariant: rows compare by tenant, then by the table's sort key in Arrow's row order (NULL first), then by arrival.
//! Dictionary columns take part by the rank of their value, so that no text is copied for each row.
//! Tables of metrics are sorted by series before time: rows that differ in resource, scope or attributes are apart, so that
//! a series' values and times stand together.

use crate::error::{Error, Result, arrow};
use crate::part::column::Place;
use crate::part::intern::address;
use crate::part::source::{NULL, Source, missing_bytes};
use arrow::array::{ArrayRef, UInt32Array, UInt64Array};
use arrow::datatypes::DataType;
use arrow::row::{RowConverter, Rows, SortField};
use olly_types::batch::{coded_bytes, fitting_rows, ranked, spread_bytes};
use olly_types::port::Access;
use olly_types::{ColumnDef, Role, TableSchema, TenantId, Type};
use std::collections::HashMap;
use std::sync::Arc;

/// Bytes of keys that a merge has of one input at once, about.
const KEY_BYTES: u64 = 2 << 20;

/// What a row is compared by, in turn.
enum KeyColumn {
    /// Stored column number and type.
    Stored(usize, Type),
    /// Hash of the columns that make a series.
    Series(Vec<(usize, Type)>),
}

/// Turns key columns into comparable rows. Built from all dictionaries that will take part.
pub(crate) struct Keys {
    columns: Vec<KeyColumn>,
    /// By key column; None: it is compared by its values.
    ranks: Vec<Option<Ranks>>,
}

/// Ranks of a column's dictionary values among all of them.
struct Ranks {
    /// By the dictionary's address (it is held, so the address stays taken).
    by_dictionary: HashMap<usize, (ArrayRef, Vec<u32>)>,
    /// Rank of the type's default value.
    default: u32,
}

impl Keys {
    /// `sources`: for each stored column all sources whose rows will be compared (or one per dictionary).
    pub fn new(schema: &TableSchema, sources: &[Vec<&Source>]) -> Result<Keys> {
        let stored: Vec<_> = schema.stored_columns().collect();
        let mut columns = Vec::new();
        let mut ranks = Vec::new();
        for id in &schema.sort_key {
            let Some(i) = stored.iter().position(|c| c.id == *id) else { continue };
            let Some(def) = stored.get(i) else { continue };
            let own = sources.get(i).map(|s| &s[..]).unwrap_or_default();
            if schema.event_time == Some(*id)
                && let Some(series) = series_columns(schema)
            {
                ranks.push(None);
                columns.push(KeyColumn::Series(series));
            }
            ranks.push(matches!(def.ty, Type::LowCardinality(_)).then(|| rank(own, &def.ty)).transpose()?);
            columns.push(KeyColumn::Stored(i, def.ty.clone()));
        }
        Ok(Keys { columns, ranks })
    }

    /// How many of `rows` rows from `first` on have keys that fit into [`KEY_BYTES`]. A shared value counts for each row.
    pub fn fitting(&self, sources: &[Source], first: usize, rows: usize) -> usize {
        let copied = self.columns.iter().zip(&self.ranks).filter_map(|(column, ranks)| match (column, ranks) {
            (KeyColumn::Stored(i, ty), None) => Some((sources.get(*i)?, ty)),
            _ => None,
        });
        let copied: Vec<(&Source, &Type)> = copied.collect();
        let bytes = |source: &Source, ty: &Type, from: usize, to: usize| match source {
            Source::Plain(array) => spread_bytes(&**array, from, to),
            Source::Dict { codes, values } => coded_bytes(&**values, codes.get(from..to).unwrap_or_default()),
            Source::Map(_) => 0,
            Source::Missing(_) => (to - from) as u64 * missing_bytes(ty),
        };
        fitting_rows(rows, KEY_BYTES, |from, to| {
            copied.iter().map(|(s, ty)| bytes(s, ty, first + from, first + to)).sum::<u64>()
        })
    }

    /// Keys of the rows of one batch: `sources` by stored column.
    pub fn rows(&self, sources: &[&Source], rows: usize) -> Result<Option<Rows>> {
        if self.columns.is_empty() {
            return Ok(None);
        }
        let mut arrays: Vec<ArrayRef> = Vec::with_capacity(self.columns.len());
        for (column, ranks) in self.columns.iter().zip(&self.ranks) {
            let (i, ty) = match column {
                KeyColumn::Stored(i, ty) => (i, ty),
                KeyColumn::Series(columns) => {
                    arrays.push(series_hashes(columns, sources, rows)?);
                    continue;
                }
            };
            let source = sources.get(*i).ok_or_else(|| Error::damaged("a key column", "none"))?;
            arrays.push(match (source, ranks) {
                (Source::Dict { codes, values }, Some(ranks)) => {
                    let known = ranks.by_dictionary.get(&address(values));
                    let (_, by_code) = known.ok_or_else(|| Error::damaged("ranks of a dictionary", "none"))?;
                    let rank = |c: &u32| if *c == NULL { None } else { by_code.get(*c as usize).copied() };
                    Arc::new(codes.iter().map(rank).collect::<UInt32Array>())
                }
                (Source::Missing(_), Some(ranks)) => {
                    let code = (!ty.is_nullable()).then_some(ranks.default);
                    Arc::new(std::iter::repeat_n(code, rows).collect::<UInt32Array>())
                }
                (_, Some(_)) => return Err(Error::damaged("a dictionary column", "another")),
                (source, None) => {
                    let whole = crate::part::access::read(source, ty, &Access::Whole)?;
                    flat(&whole)?
                }
            });
        }
        let fields = arrays.iter().map(|array| SortField::new(array.data_type().clone())).collect();
        Ok(Some(RowConverter::new(fields).and_then(|c| c.convert_columns(&arrays)).map_err(arrow)?))
    }
}

/// The sources of a tuple in the sort key, with ranks in place of their dictionaries' values; None for any other column. A flush has
/// the keys of all rows at once, and each would have a copy of a text that they share.
pub(crate) fn ranked_tuples(schema: &TableSchema, def: &ColumnDef, sources: &[Source]) -> Result<Option<Vec<Source>>> {
    // Columns with a role may make a series, which is hashed by their values.
    if !schema.sort_key.contains(&def.id) || def.role.is_some() || !matches!(def.ty.carrier(), DataType::Struct(_)) {
        return Ok(None);
    }
    let whole = sources.iter().map(|source| crate::part::access::read(source, &def.ty, &Access::Whole));
    let whole = whole.collect::<Result<Vec<ArrayRef>>>()?;
    Ok(Some(ranked(&whole)?.into_iter().map(Source::Plain).collect()))
}

/// Columns that tell series of a metric apart; None: the table holds no metrics.
fn series_columns(schema: &TableSchema) -> Option<Vec<(usize, Type)>> {
    schema.column_with_role(Role::MetricName)?;
    let roles = [Role::ResourceAttributes, Role::ScopeAttributes, Role::RecordAttributes];
    let stored = schema.stored_columns().enumerate();
    let own = stored.filter(|(_, c)| c.role.is_some_and(|r| roles.contains(&r)));
    Some(own.map(|(i, c)| (i, c.ty.clone())).collect())
}

fn series_hashes(columns: &[(usize, Type)], sources: &[&Source], rows: usize) -> Result<ArrayRef> {
    let mut out = vec![0u64; rows];
    for (i, ty) in columns {
        let Some(source) = sources.get(*i) else { continue };
        for (h, v) in out.iter_mut().zip(source.hashes(ty)?) {
            *h = crate::part::hash::chain(*h, v);
        }
    }
    Ok(Arc::new(UInt64Array::from(out)))
}

fn rank(sources: &[&Source], ty: &Type) -> Result<Ranks> {
    let mut dictionaries: Vec<ArrayRef> = Vec::new();
    for s in sources {
        if let Source::Dict { values, .. } = s {
            dictionaries.push(Arc::clone(values));
        }
    }
    dictionaries.sort_unstable_by_key(address);
    dictionaries.dedup_by_key(|values| address(values));
    let base = ty.base();
    let default = olly_types::value::array_of(&[olly_types::Value::default_of(base)], base)?;
    let all = dictionaries.iter().chain([&default]).map(flat).collect::<Result<Vec<_>>>()?;
    let mut each = olly_types::batch::ranks(&all)?;
    let default = each.pop().and_then(|own| own.first().copied()).unwrap_or_default();
    let by_dictionary =
        dictionaries.into_iter().zip(each).map(|(values, own)| (address(&values), (values, own))).collect();
    Ok(Ranks { by_dictionary, default })
}

/// Key columns as the row format takes them: dictionaries and maps spread out.
fn flat(array: &ArrayRef) -> Result<ArrayRef> {
    crate::part::source::spread_maps(array)
}

/// Words of a key that stand in the entry itself: those of a metric (37 bytes) fit, so that no other memory is read.
const MOST_WORDS: usize = 5;
/// The same for a key of one number, whose entries would else take several times what its rows do.
const FEW_WORDS: usize = 2;

/// A row to be sorted: tenant, start of its key as numbers that compare like its bytes, arrival.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Entry<const WORDS: usize> {
    tenant: TenantId,
    key: [u64; WORDS],
    place: Place,
}

fn prefix<const WORDS: usize>(key: &[u8]) -> [u64; WORDS] {
    let mut words = [[0u8; 8]; WORDS];
    for (to, from) in words.as_flattened_mut().iter_mut().zip(key) {
        *to = *from;
    }
    words.map(u64::from_be_bytes)
}

/// Sorts places, which are in the order of arrival, by tenant, key, arrival. `keys` and `tenants` are by source.
pub(crate) fn sort(places: &mut [Place], keys: &[Option<Rows>], tenants: &[TenantId]) {
    let of_row = |(source, row): Place| {
        let key = keys.get(source as usize).and_then(Option::as_ref).map(|rows| rows.row(row as usize).data());
        (tenants.get(source as usize).copied().unwrap_or_default(), key.unwrap_or_default())
    };
    if places.is_sorted_by_key(|place| of_row(*place)) {
        return;
    }
    let longest = places.iter().map(|place| of_row(*place).1.len()).max().unwrap_or(0);
    if longest <= FEW_WORDS * 8 {
        by_entries::<FEW_WORDS>(places, longest, of_row);
    } else {
        by_entries::<MOST_WORDS>(places, longest, of_row);
    }
}

fn by_entries<'a, const WORDS: usize>(
    places: &mut [Place],
    longest: usize,
    of_row: impl Fn(Place) -> (TenantId, &'a [u8]),
) {
    let entry = |place: &Place| {
        let (tenant, key) = of_row(*place);
        Entry::<WORDS> { tenant, key: prefix(key), place: *place }
    };
    let mut entries: Vec<_> = places.iter().map(entry).collect();
    if longest > WORDS * 8 {
        entries.sort_unstable_by(|a, b| {
            (a.tenant, a.key)
                .cmp(&(b.tenant, b.key))
                .then_with(|| of_row(a.place).1.cmp(of_row(b.place).1))
                .then_with(|| a.place.cmp(&b.place))
        });
    } else {
        entries.sort_unstable();
    }
    for (place, entry) in places.iter_mut().zip(entries) {
        *place = entry.place;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wide_key_that_a_part_has_not_is_made_for_few_rows_at_once() {
        let fitting = |width: u32| {
            let keys = Keys { columns: vec![KeyColumn::Stored(0, Type::FixedString(width))], ranks: vec![None] };
            keys.fitting(&[Source::Missing(8192)], 0, 8192)
        };
        assert_eq!((fitting(16), fitting(1 << 14)), (8192, 128));
    }
}
