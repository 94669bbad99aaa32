//! Partners by order among the rows that a join keeps of one key: the closest by an inequality (ASOF), and those that two
//! inequalities leave (`a.time BETWEEN b.start AND b.end`).
//!
//! Invariant: values are compared as bytes, in the direction in which those that meet an inequality are the lesser ones.

use super::join_index::{Index, Row};
use crate::plan::{Comparison, Inequality};
use arrow::array::RecordBatch;
use arrow::compute::SortOptions;
use arrow::row::{Row as Bytes, RowConverter, Rows, SortField};
use datafusion::common::Result as DfResult;
use std::ops::Range;

/// An inequality between columns, by their places.
struct Compared {
    of: Inequality<usize>,
    converter: RowConverter,
    /// The right side's values.
    kept: Rows,
    /// Whether the [`head`] of a value is all of it.
    is_short: bool,
}

impl Compared {
    fn value(&self, row: Row) -> Bytes<'_> {
        // The first row is the one without values, which no key has.
        self.kept.row(row as usize - 1)
    }

    /// Whether a kept row meets the inequality with this value of the left.
    fn is_met(&self, row: Row, own: Bytes<'_>) -> bool {
        self.allows(self.value(row), own)
    }

    #[inline]
    fn allows<T: Ord>(&self, kept: T, own: T) -> bool {
        match self.of.order {
            Comparison::Less | Comparison::Greater => kept < own,
            Comparison::LessOrEquals | Comparison::GreaterOrEquals => kept <= own,
        }
    }
}

/// The first eight bytes of a value, behind the one that tells it from NULL: all of most numbers and times.
fn head(value: Bytes<'_>) -> u64 {
    let own = value.data().get(1..).unwrap_or_default();
    match own.first_chunk() {
        Some(bytes) => u64::from_be_bytes(*bytes),
        None => own.iter().fold(0, |head, byte| head << 8 | u64::from(*byte)),
    }
}

/// The inequalities of an alternative: none, one or two. The rows of each key are sorted by the first.
pub(super) struct Sorted {
    by: Vec<Compared>,
    /// Of two, for each place in the index: the row up to there, of the same key, that meets the second one most easily.
    best: Vec<Row>,
    /// Where the values of the first are short, those of each place in the index: a search reads nothing else.
    heads: Vec<u64>,
}

impl Sorted {
    /// `right`: any rows of that side.
    pub(super) fn new(inequalities: &[Inequality<usize>], right: &RecordBatch) -> DfResult<Sorted> {
        let compared = |of: &Inequality<usize>| {
            let options = SortOptions::default().with_descending(of.order.is_less());
            let ty = right.column(of.right).data_type();
            let converter = RowConverter::new(vec![SortField::new_with_options(ty.clone(), options)])?;
            let is_short = ty.primitive_width().is_some_and(|bytes| bytes <= size_of::<u64>());
            Ok(Compared { of: of.clone(), kept: converter.empty_rows(0, 0), converter, is_short })
        };
        let by = inequalities.iter().map(compared).collect::<DfResult<_>>()?;
        Ok(Sorted { by, best: Vec::new(), heads: Vec::new() })
    }

    /// Notes the next batch of kept rows.
    pub(super) fn add(&mut self, batch: &RecordBatch) -> DfResult<()> {
        for Compared { of, converter, kept, .. } in &mut self.by {
            converter.append(kept, &batch.columns()[of.right..=of.right])?;
        }
        Ok(())
    }

    /// What it takes, at the time of [`Sorted::close`]: a row's place is there once more while they are sorted, and in `best`.
    pub(super) fn bytes(&self) -> u64 {
        let heads = self.by.first().filter(|first| first.is_short).map_or(0, |first| first.kept.num_rows());
        let of = |own: &Compared| own.kept.size() + own.kept.num_rows() * size_of::<Row>();
        (self.by.iter().map(of).sum::<usize>() + heads * size_of::<u64>()) as u64
    }

    /// When all rows have come.
    pub(super) fn close(&mut self, index: &mut Index) {
        let Some(first) = self.by.first() else { return };
        self.heads.reserve_exact(if first.is_short { first.kept.num_rows() } else { 0 });
        for rows in index.each_key() {
            if first.is_short {
                rows.sort_by_key(|row| head(first.value(*row)));
                self.heads.extend(rows.iter().map(|row| head(first.value(*row))));
            } else {
                rows.sort_by_key(|row| first.value(*row));
            }
            let Some(second) = self.by.get(1) else { continue };
            self.best.extend(rows.iter().scan(rows[0], |best, row| {
                *best = std::cmp::min_by_key(*best, *row, |own| second.value(*own));
                Some(*best)
            }));
        }
    }

    /// What a batch of the left compares.
    pub(super) fn sought(&self, left: &RecordBatch) -> DfResult<Vec<Rows>> {
        let of = |own: &Compared| Ok(own.converter.convert_columns(&left.columns()[own.of.left..=own.of.left])?);
        self.by.iter().map(of).collect()
    }

    /// Of the rows of a key, at these places of the index, the candidates for row `i` of what is sought. By one inequality that is
    /// the closest, of equal ones the first. By two they are those from the first that meets the second to the last that meets the
    /// first: behind a range that is much longer than the others come rows that are no partners.
    pub(super) fn among<'r>(&self, index: &'r Index, places: Range<usize>, sought: &[Rows], i: usize) -> &'r [Row] {
        let rows = index.rows(places.clone());
        let Some(first) = self.by.first() else { return rows };
        let (own, heads) = (sought[0].row(i), self.heads.get(places.clone()).filter(|_| first.is_short));
        let met = match heads.map(|heads| (heads, head(own))) {
            Some((heads, own)) => heads.partition_point(|kept| first.allows(*kept, own)),
            None => rows.partition_point(|row| first.is_met(*row, own)),
        };
        let rows = &rows[..met];
        match (self.by.get(1), rows.last()) {
            (_, None) => rows,
            (None, Some(last)) => {
                let earliest = match heads.map(|heads| &heads[..met]) {
                    Some([.., before, last]) if before < last => met - 1,
                    Some(heads) => heads.partition_point(|kept| *kept < heads[met - 1]),
                    None => rows.partition_point(|row| first.value(*row) < first.value(*last)),
                };
                &rows[earliest..=earliest]
            }
            (Some(second), _) => {
                let best = &self.best[places][..rows.len()];
                &rows[best.partition_point(|row| !second.is_met(*row, sought[1].row(i)))..]
            }
        }
    }
}
