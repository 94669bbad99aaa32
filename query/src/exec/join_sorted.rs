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
}

impl Compared {
    fn value(&self, row: Row) -> Bytes<'_> {
        // The first row is the one without values, which no key has.
        self.kept.row(row as usize - 1)
    }

    /// Whether a kept row meets the inequality with this value of the left.
    fn is_met(&self, row: Row, own: Bytes<'_>) -> bool {
        match self.of.order {
            Comparison::Less | Comparison::Greater => self.value(row) < own,
            Comparison::LessOrEquals | Comparison::GreaterOrEquals => self.value(row) <= own,
        }
    }
}

/// The inequalities of an alternative: none, one or two. The rows of each key are sorted by the first.
pub(super) struct Sorted {
    by: Vec<Compared>,
    /// Of two, for each place in the index: the row up to there, of the same key, that meets the second one most easily.
    best: Vec<Row>,
}

impl Sorted {
    /// `right`: any rows of that side.
    pub(super) fn new(inequalities: &[Inequality<usize>], right: &RecordBatch) -> DfResult<Sorted> {
        let compared = |of: &Inequality<usize>| {
            let options = SortOptions::default().with_descending(of.order.is_less());
            let field = SortField::new_with_options(right.column(of.right).data_type().clone(), options);
            let converter = RowConverter::new(vec![field])?;
            Ok(Compared { of: of.clone(), kept: converter.empty_rows(0, 0), converter })
        };
        Ok(Sorted { by: inequalities.iter().map(compared).collect::<DfResult<_>>()?, best: Vec::new() })
    }

    /// Notes the next batch of kept rows.
    pub(super) fn add(&mut self, batch: &RecordBatch) -> DfResult<()> {
        for Compared { of, converter, kept } in &mut self.by {
            converter.append(kept, &batch.columns()[of.right..=of.right])?;
        }
        Ok(())
    }

    /// What it takes, at the time of [`Sorted::close`]: a row's place is there once more while they are sorted, and in `best`.
    pub(super) fn bytes(&self) -> u64 {
        self.by.iter().map(|own| (own.kept.size() + own.kept.num_rows() * size_of::<Row>()) as u64).sum()
    }

    /// When all rows have come.
    pub(super) fn close(&mut self, index: &mut Index) {
        let Some(first) = self.by.first() else { return };
        for rows in index.each_key() {
            rows.sort_by_key(|row| first.value(*row));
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
        let rows = &rows[..rows.partition_point(|row| first.is_met(*row, sought[0].row(i)))];
        match (self.by.get(1), rows.last()) {
            (_, None) => rows,
            (None, Some(last)) => &rows[rows.partition_point(|row| first.value(*row) < first.value(*last))..][..1],
            (Some(second), _) => {
                let best = &self.best[places][..rows.len()];
                &rows[best.partition_point(|row| !second.is_met(*row, sought[1].row(i)))..]
            }
        }
    }
}
