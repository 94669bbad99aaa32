//! What is decided about a part's columns before the first row: dictionaries, filters, keys that get sub-columns.
//!
//! Invariant: a pure function of the rows (flush) or of the inputs' footers (merge), with the constants below.

use crate::encode::MAX_PAGE;
use crate::error::Result;
use crate::part::column::{ColumnPlan, key_bytes, shapes_bytes};
use crate::part::format::Footer;
use crate::part::reader::{Holds, PartReader};
use crate::part::source::{Canon, MapDict, Source};
use hashbrown::{HashMap, HashSet};
use olly_types::{ColumnDef, ColumnId, TableSchema, Type};
use std::sync::Arc;

/// Values whose hash has these bits clear are looked at.
const SAMPLE_MASK: u64 = 15;
/// Fewer sampled values than this say nothing.
const SAMPLE_LEAST: usize = 24;
/// Bytes that a code takes in a page, about, in fifths.
const CODE_COST: f64 = 2.5;
/// Most keys of maps that are written by keys: the writer takes some 500 bytes for each, and each granule goes through all.
const MOST_KEYS: usize = 1 << 17;

/// The plan of a column that the part can do without: none of the `inputs` has it. What parts are looked up, sorted and expired by stays.
pub(crate) fn absent(schema: &TableSchema, id: ColumnId, mut inputs: impl Iterator<Item = bool>) -> Option<ColumnPlan> {
    let asked = schema.event_time == Some(id)
        || schema.ttl.as_ref().is_some_and(|ttl| ttl.column == id)
        || schema.sort_key.contains(&id)
        || schema.partition_key.contains(&id);
    (!asked && !inputs.any(|has| has)).then(|| ColumnPlan { absent: true, ..ColumnPlan::default() })
}

/// For a flush. `hashes`: value hashes of each source. Maps that get no dictionary are then planned by [`of_maps`].
pub(crate) fn of_rows(ty: &Type, sources: &[&Source], hashes: &[Vec<u64>]) -> ColumnPlan {
    let mut plan = ColumnPlan::default();
    let rows: usize = sources.iter().map(|s| s.rows()).sum();
    if sources.iter().all(|s| matches!(s, Source::Dict { .. } | Source::Missing(_))) {
        let distinct = distinct_values(sources, hashes);
        plan.dict = distinct * 3 <= rows || distinct <= 16;
    }
    if *ty != Type::String {
        return plan;
    }
    let (mut sampled, mut distinct) = (0usize, HashSet::new());
    for h in hashes.iter().flatten().filter(|h| **h != 0 && **h & SAMPLE_MASK == 0) {
        sampled += 1;
        distinct.insert(*h);
    }
    let bytes: u64 = sources.iter().map(|s| text_bytes(s)).sum();
    let present = hashes.iter().flatten().filter(|h| **h != 0).count().max(1);
    let average = bytes as f64 / present as f64;
    if sampled < SAMPLE_LEAST {
        return plan;
    }
    let ratio = distinct.len() as f64 / sampled as f64;
    // A value compresses to about half; a dictionary must save a fifth.
    let plain = average / 2.0;
    plan.dict = plan.dict || (average >= 12.0 && ratio * plain + CODE_COST < 0.8 * plain);
    plan.filter = (8.0..=64.0).contains(&average) && ratio >= 0.02;
    plan
}

/// Distinct values of dictionaries and missing columns, by their hashes: each value of a dictionary is looked up once, not for
/// each of its rows.
fn distinct_values(sources: &[&Source], hashes: &[Vec<u64>]) -> usize {
    let mut distinct: HashSet<u64> = HashSet::new();
    for (source, own) in sources.iter().zip(hashes) {
        let Source::Dict { codes, values } = source else {
            distinct.extend(own.first());
            continue;
        };
        // The last place is that of NULL.
        let mut seen = vec![false; values.len() + 1];
        for (code, hash) in codes.iter().zip(own) {
            if let Some(seen) = seen.get_mut((*code as usize).min(values.len()))
                && !std::mem::replace(seen, true)
            {
                distinct.insert(*hash);
            }
        }
    }
    distinct.len()
}

fn text_bytes(source: &Source) -> u64 {
    use arrow::array::AsArray;
    match source {
        Source::Plain(a) => a.as_binary_view_opt().map_or(0, |v| v.lengths().map(u64::from).sum()),
        Source::Dict { codes, values } => values.as_binary_view_opt().map_or(0, |v| {
            let lengths: Vec<u32> = v.lengths().collect();
            codes.iter().map(|c| u64::from(lengths.get(*c as usize).copied().unwrap_or(0))).sum()
        }),
        _ => 0,
    }
}

/// For a flush of maps by shapes.
pub(crate) fn of_maps(key_type: &Type, sources: &[Source]) -> Result<ColumnPlan> {
    let mut keys = MapKeys::default();
    for source in sources {
        let Source::Map(m) = source else { continue };
        let mut by_shape = vec![0u64; m.dict.shapes.len()];
        for s in &m.shape {
            if let Some(n) = by_shape.get_mut(*s as usize) {
                *n += 1;
            }
        }
        let mut by_key = vec![0u64; m.dict.keys.len()];
        for (shape, n) in m.dict.shapes.iter().zip(by_shape) {
            for k in shape.iter() {
                if let Some(c) = by_key.get_mut(*k as usize) {
                    *c += n;
                }
            }
        }
        keys.add(&m.dict, key_type, |key| by_key.get(key).copied().unwrap_or(0))?;
    }
    Ok(ColumnPlan { whole: keys.are_too_many(), keys: keys.frequent(), ..ColumnPlan::default() })
}

/// The keys of all maps of a column.
#[derive(Default)]
struct MapKeys {
    /// Values of each, by its canonical bytes.
    counts: HashMap<Vec<u8>, u64>,
    /// Bytes of their orders. One counts in each dictionary that has it.
    shapes: usize,
}

impl MapKeys {
    /// `count`: the values of a key, by its number in the dictionary.
    fn add(&mut self, dict: &MapDict, key_type: &Type, count: impl Fn(usize) -> u64) -> Result<()> {
        self.shapes += shapes_bytes(&dict.shapes);
        let canon = Canon::new(&dict.keys, key_type)?;
        for key in 0..dict.keys.len() {
            if self.counts.len() > MOST_KEYS {
                break;
            }
            let mut bytes = Vec::new();
            canon.put(key, &mut bytes);
            *self.counts.entry(bytes).or_default() += count(key);
        }
        Ok(())
    }

    /// Whether they are more than a writer keeps, or may with their orders be more than a reader takes of the one page that has them all.
    fn are_too_many(&self) -> bool {
        self.counts.len() > MOST_KEYS
            || self.shapes + self.counts.keys().map(|key| key_bytes(key)).sum::<usize>() > MAX_PAGE
    }

    /// The most frequent first; only needed where there are more than sub-columns.
    fn frequent(self) -> Vec<Vec<u8>> {
        if self.counts.len() <= olly_types::limits::MAP_SUBCOLUMNS as usize {
            return Vec::new();
        }
        let mut keys: Vec<(Vec<u8>, u64)> = self.counts.into_iter().collect();
        keys.sort_unstable_by(|a, b| b.1.cmp(&a.1).then_with(|| a.0.cmp(&b.0)));
        keys.into_iter().take(olly_types::limits::MAP_SUBCOLUMNS as usize).map(|(k, _)| k).collect()
    }
}

/// For a merge.
pub(crate) fn of_parts(def: &ColumnDef, parts: &[Arc<PartReader>]) -> Result<ColumnPlan> {
    let mut plan = ColumnPlan::default();
    let (mut rows, mut with, mut values) = (0u64, 0u64, 0u64);
    let mut keys = MapKeys::default();
    let (mut by_keys, mut plain) = (false, false);
    for p in parts {
        let footer: &Footer = &p.footer;
        rows += footer.rows;
        let Some(c) = footer.column(def.id) else {
            with += footer.rows;
            continue;
        };
        if let Some(d) = &c.dict {
            with += footer.rows;
            values += d.values;
        }
        plan.filter |= c.filters.is_some();
        plain |= c.dict.is_none() && c.map.is_none();
        if let (Some(m), Type::Map(k, _)) = (&c.map, &def.ty) {
            by_keys = true;
            if let Some(dict) = p.map_keys(c, &mut Holds::default())? {
                keys.add(&dict, k.base(), |key| m.subs.iter().find(|s| s.key as usize == key).map_or(0, |s| s.count))?;
            }
        }
    }
    // Maps by key and maps in a dictionary cannot become a dictionary together; texts can.
    let maps = matches!(def.ty, Type::Map(..));
    plan.dict =
        if maps { !by_keys && with == rows } else { with * 2 > rows && (values * 3 <= rows * 2 || values <= 64) };
    // Of maps that are whole no footer says how many keys they have.
    plan.whole = (maps && plain) || keys.are_too_many();
    plan.keys = keys.frequent();
    Ok(plan)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::part::column::gather;
    use olly_types::{Value, value};

    #[test]
    fn only_so_many_keys_are_counted() {
        let many = arrow::array::UInt32Array::from_iter_values(0..2 * MOST_KEYS as u32);
        let mut keys = MapKeys::default();
        keys.add(&MapDict { shapes: Vec::new(), keys: Arc::new(many) }, &Type::UInt32, |_| 1).unwrap();
        assert_eq!((keys.are_too_many(), keys.counts.len()), (true, MOST_KEYS + 1));
    }

    #[test]
    fn maps_of_too_many_keys_are_written_whole() {
        let ty = Type::parse("Map(LowCardinality(String), String)").unwrap();
        let map = |keys: &[&str]| {
            let pairs: Vec<_> = keys.iter().map(|key| (Value::bytes(*key), Value::bytes(key.repeat(20)))).collect();
            Value::Map(pairs.into())
        };
        let rows = [map(&["a", "b"]), map(&["c"]), map(&["b", "a", "b"])];
        let maps = Source::Plain(value::array_of(&rows, &ty).unwrap()).into_map(&ty).unwrap();
        let shape: Arc<[u32]> = vec![0; 1_000_000].into();
        let wide = MapDict { shapes: vec![shape; 25], keys: Arc::clone(&maps.dict.keys) };
        let mut keys = MapKeys::default();
        for (dict, too_many) in [(&*maps.dict, false), (&wide, false), (&wide, true)] {
            keys.add(dict, &Type::String, |_| 1).unwrap();
            assert_eq!(keys.are_too_many(), too_many);
        }

        let (source, missing) = (Source::Map(maps), Source::Missing(5));
        let array = gather(&[&source, &missing, &source, &source], &[(0, 2), (1, 4), (2, 1), (0, 0)], &ty).unwrap();
        let got: Vec<Value> = (0..array.len()).map(|row| value::value_at(&array, row, &ty).unwrap()).collect();
        assert_eq!(got, [map(&["b", "a", "b"]), map(&[]), map(&["c"]), map(&["a", "b"])]);
    }
}
