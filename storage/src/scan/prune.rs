//! Which granules of a part can hold matching rows.
//!
//! Invariant: a granule is skipped only where no row can match; a condition that cannot be judged skips nothing.

use crate::error::Result;
use crate::part::format::ColumnMeta;
use crate::part::reader::{Holds, PartReader};
use crate::part::{access, misses, stats};
use arrow::array::Array;
use olly_types::port::{Access, Bound, Prune, ScanColumn};
use olly_types::{TableSchema, Type, Value, value};
use std::cmp::Ordering;
use std::sync::Arc;

pub(crate) struct Pruner<'a> {
    part: &'a Arc<PartReader>,
    conditions: Vec<Condition<'a>>,
    /// Granules that had no match for a condition when it was asked before.
    misses: Vec<Arc<[u64]>>,
}

enum Condition<'a> {
    /// A column of the part with statistics or filters.
    Column { column: &'a ColumnMeta, prune: &'a Prune },
    /// A key's value in a map: matches nothing in granules without the key, unless the default matches.
    Key { column: &'a ColumnMeta, number: Option<u32> },
    /// A granule is read where one of them says so. Without any it is decided for the whole part.
    Any(Vec<Pruner<'a>>),
}

impl<'a> Pruner<'a> {
    pub fn new(part: &'a Arc<PartReader>, schema: &TableSchema, prune: &'a [Prune]) -> Result<Pruner<'a>> {
        let mut conditions = Vec::new();
        for p in prune {
            let ScanColumn { column: id, access } = match p {
                Prune::Range { column, .. } | Prune::In { column, .. } | Prune::Contains { column, .. } => column,
                Prune::Any(any) => {
                    let each = any.iter().map(|all| Pruner::new(part, schema, all));
                    conditions.push(Condition::Any(each.collect::<Result<_>>()?));
                    continue;
                }
            };
            let Some(column) = part.footer.column(*id) else {
                // Missing in this part: every row has the default.
                if let (Some(def), Access::Whole) = (schema.column(*id), access)
                    && !matches(p, &Value::default_of(&def.ty))
                {
                    conditions.push(Condition::Any(Vec::new()));
                }
                continue;
            };
            match (access, &column.ty) {
                (Access::Whole, _) if stats::has_range(&column.ty) => {
                    conditions.push(Condition::Column { column, prune: p });
                }
                (Access::MapValue(key), Type::Map(_, v)) if !matches(p, &Value::default_of(v)) => {
                    if let Some(dict) = part.map_keys(column, &mut Holds::default())? {
                        let number = access::key_numbers(&dict.keys, key).first().copied();
                        conditions.push(Condition::Key { column, number });
                    }
                }
                _ => {}
            }
        }
        let misses = prune.iter().filter(|p| misses::is_kept(p)).filter_map(|p| part.misses.of(p)).collect();
        Ok(Pruner { part, conditions, misses })
    }

    /// Whether the granule must be read.
    pub fn may_match(&self, granule: usize) -> Result<bool> {
        if self.misses.iter().any(|missed| misses::has(missed, granule)) {
            return Ok(false);
        }
        for c in &self.conditions {
            let possible = match c {
                Condition::Any(any) => {
                    any.iter().try_fold(false, |yes, all| if yes { Ok(true) } else { all.may_match(granule) })?
                }
                Condition::Key { column, .. } | Condition::Column { column, .. }
                    if !may_judge(self.part, column, granule) =>
                {
                    true
                }
                Condition::Key { column, number } => key_in(column, *number, granule),
                Condition::Column { column, prune } => column_may(self.part, column, prune, granule)?,
            };
            if !possible {
                return Ok(false);
            }
        }
        Ok(true)
    }
}

/// Whether what a part notes of a column may decide that a granule is not read. Not where it has rows of several tenants: who counts
/// the rows that its queries read would learn the others' values, bit by bit. Times still do, or each query would read of every day.
pub(super) fn may_judge(part: &PartReader, column: &ColumnMeta, granule: usize) -> bool {
    let rows = part.granule_rows(granule);
    let mut ends = part.footer.tenants.iter().scan(0u64, |end, (_, count)| {
        *end = end.saturating_add(*count);
        Some(*end)
    });
    column.ty.base().is_temporal() || !ends.any(|end| rows.start < end && end < rows.end)
}

fn key_in(column: &ColumnMeta, number: Option<u32>, granule: usize) -> bool {
    let (Some(number), Some(map)) = (number, &column.map) else { return false };
    let pages = map.subs.iter().find(|s| s.key == number).map_or(&map.overflow, |s| &s.pages);
    pages.0.get(granule).is_none_or(|p| p.len > 0)
}

/// The least and the greatest value of a granule, NULL where none compares; None without statistics.
pub(super) fn range(column: &ColumnMeta, granule: usize) -> Result<Option<(Value, Value)>> {
    let Some(s) = column.stats.as_ref().filter(|s| granule < s.min.len() && granule < s.max.len()) else {
        return Ok(None);
    };
    let base = Type::Nullable(Arc::new(column.ty.base().clone()));
    Ok(Some((value::value_at(&s.min, granule, &base)?, value::value_at(&s.max, granule, &base)?)))
}

fn column_may(part: &Arc<PartReader>, column: &ColumnMeta, prune: &Prune, granule: usize) -> Result<bool> {
    if let Some((min, max)) = range(column, granule)? {
        if min.is_null() || max.is_null() {
            // No value that compares: NULL and NaN match no range or text. A list may name NaN.
            let is_nan = |v: &Value| matches!(v, Value::Float(f) if f.is_nan());
            return Ok(matches!(prune, Prune::In { values, .. } if values.iter().any(is_nan)));
        }
        if !overlaps(prune, &min, &max) {
            return Ok(false);
        }
    }
    if let Prune::In { values, .. } = prune
        && column.ty == Type::String
        && let Some(filter) = part.filter(column, granule)?
    {
        return Ok(values.iter().any(|v| v.as_bytes().is_none_or(|b| stats::filter_has(&filter, b))));
    }
    Ok(true)
}

/// Whether the condition can hold for a value in the range.
fn overlaps(prune: &Prune, min: &Value, max: &Value) -> bool {
    match prune {
        Prune::Range { low, high, domain, .. } => {
            let beyond = domain.as_ref().is_some_and(|(first, last)| {
                stats::compare(min, first) != Some(Ordering::Greater)
                    || stats::compare(max, last) != Some(Ordering::Less)
            });
            beyond || above(max, low.as_ref()) && below(min, high.as_ref())
        }
        Prune::In { values, .. } => values.iter().any(|v| {
            let low = stats::compare(v, min).is_none_or(|o| o != Ordering::Less);
            let high = stats::compare(v, max).is_none_or(|o| o != Ordering::Greater);
            !v.is_null() && low && high
        }),
        Prune::Contains { .. } | Prune::Any(_) => true,
    }
}

/// Whether the largest value reaches the bound.
fn above(max: &Value, low: Option<&Bound>) -> bool {
    let Some(low) = low else { return true };
    match stats::compare(max, &low.value) {
        Some(Ordering::Less) => false,
        // Text maxima are rounded up, so an equal one proves nothing, but for the empty one.
        Some(Ordering::Equal) => low.inclusive || matches!(max, Value::Bytes(text) if !text.is_empty()),
        _ => true,
    }
}

fn below(min: &Value, high: Option<&Bound>) -> bool {
    let Some(high) = high else { return true };
    match stats::compare(min, &high.value) {
        Some(Ordering::Greater) => false,
        // Text minima are cut: the real one may be larger, never smaller.
        Some(Ordering::Equal) => high.inclusive,
        _ => true,
    }
}

/// Whether one value satisfies the condition (used for defaults).
fn matches(prune: &Prune, v: &Value) -> bool {
    if v.is_null() {
        return false;
    }
    match prune {
        Prune::Contains { needle, .. } => match v {
            Value::Bytes(b) => needle.is_empty() || b.windows(needle.len()).any(|w| w == &needle[..]),
            _ => true,
        },
        other => overlaps(other, v, v),
    }
}
