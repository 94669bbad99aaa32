//! Partners by order among the rows that a join keeps of one key: the closest by an inequality (ASOF), and those that two
//! inequalities leave (`a.time BETWEEN b.start AND b.end`).
//!
//! Invariant: values are compared as words or as bytes, in the direction in which those that meet an inequality are the lesser ones.

use super::join_index::{Index, Row};
use super::sort::words;
use crate::expr::metered;
use crate::plan::{Comparison, Inequality};
use arrow::array::{ArrayRef, RecordBatch};
use arrow::compute::SortOptions;
use arrow::datatypes::DataType;
use arrow::row::{RowConverter, Rows, SortField};
use datafusion::common::Result as DfResult;
use std::ops::Range;
use std::sync::Arc;

/// The values of one side.
pub(super) enum Values {
    /// Of integers and floats, with whether they descend.
    Words(Vec<u64>, bool),
    /// Of other types, with what makes them.
    Bytes(Rows, Arc<RowConverter>),
}

/// One of [`Values`].
type Value<'a> = (u64, &'a [u8]);

impl Values {
    fn new(ty: &DataType, descending: bool) -> DfResult<Values> {
        if ty.is_integer() || ty.is_floating() {
            return Ok(Values::Words(Vec::new(), descending));
        }
        let field = SortField::new_with_options(ty.clone(), SortOptions::default().with_descending(descending));
        let converter = RowConverter::new(vec![field])?;
        Ok(Values::Bytes(converter.empty_rows(0, 0), Arc::new(converter)))
    }

    /// None yet, of those that compare with these.
    fn others(&self) -> Values {
        match self {
            Values::Words(_, descending) => Values::Words(Vec::new(), *descending),
            Values::Bytes(_, converter) => Values::Bytes(converter.empty_rows(0, 0), Arc::clone(converter)),
        }
    }

    fn append(&mut self, column: &ArrayRef) -> DfResult<()> {
        match self {
            Values::Words(own, descending) => own.extend(words(column, *descending)?),
            Values::Bytes(rows, converter) => metered::append(converter, rows, std::slice::from_ref(column))?,
        }
        Ok(())
    }

    #[inline]
    fn at(&self, i: usize) -> Value<'_> {
        match self {
            Values::Words(words, _) => (words[i], &[]),
            Values::Bytes(rows, _) => (0, rows.row(i).data()),
        }
    }

    fn words(&self) -> Option<&[u64]> {
        if let Values::Words(words, _) = self { Some(words) } else { None }
    }

    /// What they take, with the place of each row.
    fn bytes(&self) -> usize {
        match self {
            Values::Words(words, _) => words.capacity() * size_of::<u64>() + words.len() * size_of::<Row>(),
            Values::Bytes(rows, _) => rows.size() + rows.num_rows() * size_of::<Row>(),
        }
    }
}

/// An inequality between columns, by their places.
struct Compared {
    of: Inequality<usize>,
    /// The right side's values.
    kept: Values,
}

impl Compared {
    #[inline]
    fn value(&self, row: Row) -> Value<'_> {
        // The first row is the one without values, which no key has.
        self.kept.at(row as usize - 1)
    }

    /// Whether a kept row meets the inequality with this value of the left.
    fn is_met(&self, row: Row, own: Value<'_>) -> bool {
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

/// The inequalities of an alternative: none, one or two. The rows of each key are sorted by the first.
pub(super) struct Sorted {
    by: Vec<Compared>,
    /// Of two, for each place in the index: the row up to there, of the same key, that meets the second one most easily.
    best: Vec<Row>,
    /// Where the values of the first are words, that of each place in the index: a search reads nothing else.
    words: Vec<u64>,
}

impl Sorted {
    /// `right`: any rows of that side.
    pub(super) fn new(inequalities: &[Inequality<usize>], right: &RecordBatch) -> DfResult<Sorted> {
        let compared = |of: &Inequality<usize>| {
            let kept = Values::new(right.column(of.right).data_type(), of.order.is_less())?;
            Ok(Compared { of: of.clone(), kept })
        };
        let by = inequalities.iter().map(compared).collect::<DfResult<_>>()?;
        Ok(Sorted { by, best: Vec::new(), words: Vec::new() })
    }

    /// Notes the next batch of kept rows.
    pub(super) fn add(&mut self, batch: &RecordBatch) -> DfResult<()> {
        self.by.iter_mut().try_for_each(|own| own.kept.append(batch.column(own.of.right)))
    }

    /// What it takes, at the time of [`Sorted::close`]: a row's place is there once more while they are sorted, and in `best`.
    pub(super) fn bytes(&self) -> u64 {
        let words = self.by.first().and_then(|first| first.kept.words()).map_or(0, size_of_val);
        (self.by.iter().map(|own| own.kept.bytes()).sum::<usize>() + words) as u64
    }

    /// When all rows have come.
    pub(super) fn close(&mut self, index: &mut Index) {
        let Some(first) = self.by.first() else { return };
        self.words.reserve_exact(first.kept.words().map_or(0, <[u64]>::len));
        for rows in index.each_key() {
            if first.kept.words().is_some() {
                rows.sort_by_key(|row| first.value(*row).0);
                self.words.extend(rows.iter().map(|row| first.value(*row).0));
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
    pub(super) fn sought(&self, left: &RecordBatch) -> DfResult<Vec<Values>> {
        let of = |own: &Compared| {
            let mut values = own.kept.others();
            values.append(left.column(own.of.left)).map(|()| values)
        };
        self.by.iter().map(of).collect()
    }

    /// Of the rows of a key, at these places of the index, the candidates for row `i` of what is sought. By one inequality that is
    /// the closest, of equal ones the first. By two they are those from the first that meets the second to the last that meets the
    /// first: behind a range that is much longer than the others come rows that are no partners.
    pub(super) fn among<'r>(&self, index: &'r Index, places: Range<usize>, sought: &[Values], i: usize) -> &'r [Row] {
        let rows = index.rows(places.clone());
        let Some(first) = self.by.first() else { return rows };
        let (own, words) = (sought[0].at(i), self.words.get(places.clone()).filter(|_| first.kept.words().is_some()));
        let met = match words {
            Some(words) => words.partition_point(|kept| first.allows(*kept, own.0)),
            None => rows.partition_point(|row| first.is_met(*row, own)),
        };
        let rows = &rows[..met];
        match (self.by.get(1), rows.last()) {
            (_, None) => rows,
            (None, Some(last)) => {
                let earliest = match words.map(|words| &words[..met]) {
                    Some([.., before, last]) if before < last => met - 1,
                    Some(words) => words.partition_point(|kept| *kept < words[met - 1]),
                    None => rows.partition_point(|row| first.value(*row) < first.value(*last)),
                };
                &rows[earliest..=earliest]
            }
            (Some(second), _) => {
                let best = &self.best[places][..rows.len()];
                &rows[best.partition_point(|row| !second.is_met(*row, sought[1].at(i)))..]
            }
        }
    }
}
