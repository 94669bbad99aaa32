//! Which rows OFFSET and LIMIT leave.

use super::ColId;
use std::ops::Range;

/// A number of rows, as OFFSET and LIMIT have it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Count {
    /// `3`: from the first row on.
    First(usize),
    /// `-3`: from the last row back.
    Last(usize),
    /// `0.25`: this part of all rows, rounded up, from the first on.
    Share(f64),
}

/// OFFSET, then LIMIT.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cut {
    pub skip: Count,
    pub fetch: Option<Count>,
}

/// AFTER and UNTIL: columns of UInt8 that say whether a row opens a range, and whether it closes one.
#[derive(Clone, Copy, Debug)]
pub struct Ends {
    pub opens: ColId,
    pub closes: ColId,
    /// Each row that may open a range does so, not only the first.
    pub all: bool,
}

impl Cut {
    /// `LIMIT n`
    pub fn first(n: usize) -> Cut {
        Cut { skip: Count::First(0), fetch: Some(Count::First(n)) }
    }

    /// The rows that OFFSET leaves of so many.
    pub fn behind_offset(self, rows: usize) -> Range<usize> {
        match self.skip {
            Count::First(n) => n.min(rows)..rows,
            Count::Last(n) => 0..rows.saturating_sub(n),
            Count::Share(part) => share(part, rows)..rows,
        }
    }

    /// The rows that are left of so many.
    pub fn of(self, rows: usize) -> Range<usize> {
        let Range { start, end } = self.behind_offset(rows);
        match self.fetch {
            None => start..end,
            Some(Count::First(n)) => start..start.saturating_add(n).min(end),
            Some(Count::Last(n)) => end.saturating_sub(n).max(start)..end,
            Some(Count::Share(part)) => start..start.saturating_add(share(part, rows)).min(end),
        }
    }

    /// Rows to skip and to take where that is known before all rows have come.
    pub fn ahead(self) -> Option<(usize, Option<usize>)> {
        match (self.skip, self.fetch) {
            (Count::First(skip), None) => Some((skip, None)),
            (Count::First(skip), Some(Count::First(n))) => Some((skip, Some(n))),
            _ => None,
        }
    }

    /// How many of the last rows may be left of any number of them; None where it may be all.
    pub fn last(self) -> Option<usize> {
        match (self.skip, self.fetch) {
            (Count::First(_), Some(Count::Last(n))) => Some(n),
            (Count::Last(skip), Some(Count::Last(n))) => Some(n.saturating_add(skip)),
            _ => None,
        }
    }
}

fn share(part: f64, rows: usize) -> usize {
    ((part * rows as f64).ceil() as usize).min(rows)
}

#[cfg(test)]
mod tests {
    use super::*;
    use Count::{First, Last, Share};

    #[test]
    fn rows_from_both_ends_and_parts_of_them() {
        for (skip, fetch, want) in [
            (First(0), Some(Last(3)), 7..10),
            (Last(2), Some(Last(3)), 5..8),
            (Last(5), Some(First(3)), 0..3),
            (First(8), Some(Last(3)), 8..10),
            (Last(20), None, 0..0),
            (First(20), Some(Last(1)), 10..10),
            (Share(0.35), None, 4..10),
            (Share(0.3), Some(Share(0.3)), 3..6),
            (Share(0.9), Some(Share(0.9)), 9..10),
        ] {
            assert_eq!(Cut { skip, fetch }.of(10), want, "{skip:?} {fetch:?}");
        }
    }
}
