//! Finding the rows for which something cannot be computed. An error names no row, so they are found by halves.
//!
//! Invariant: a row is called good only as one of some rows that were computed together without an error.

use arrow::array::BooleanBufferBuilder;
use arrow::buffer::BooleanBuffer;
use olly_types::{Error, Result};
use std::collections::VecDeque;
use std::ops::Range;

/// Which of some rows are good, and the error of the first that is not.
pub(super) struct Sifted {
    pub good: BooleanBuffer,
    pub error: Error,
}

/// Of `rows` that have failed together with `error`. Some are given to `compute` as long as the search `goes_on`; long stretches come
/// first, so that few good rows are left among those that there was no try for.
///
/// # Errors
/// That one, or one of `compute`, where it [is no fault of rows](Error::is_cut_short).
pub(super) fn sifted(
    rows: usize,
    error: Error,
    mut goes_on: impl FnMut() -> bool,
    mut compute: impl FnMut(&Range<usize>) -> Result<()>,
) -> Result<Sifted> {
    if error.is_cut_short() {
        return Err(error);
    }
    let halves = |some: Range<usize>| {
        let middle = some.start.midpoint(some.end);
        (some.len() > 1).then_some([some.start..middle, middle..some.end]).into_iter().flatten()
    };
    let (mut good, mut first) = (BooleanBufferBuilder::new(rows), (rows, error));
    good.append_n(rows, false);
    let mut open = VecDeque::from_iter(halves(0..rows));
    while let Some(some) = open.pop_front().filter(|_| goes_on()) {
        match compute(&some) {
            Ok(()) => some.for_each(|row| good.set_bit(row, true)),
            Err(e) if e.is_cut_short() => return Err(e),
            Err(e) => {
                // That of a part of the stretch that failed first, or of one before it.
                if some.end <= first.0 {
                    first = (some.end, e);
                }
                open.extend(halves(some));
            }
        }
    }
    Ok(Sifted { good: good.finish(), error: first.1 })
}

#[cfg(test)]
mod tests {
    use super::*;
    use olly_types::Code;

    /// The rows that are not called good, and the error, where the last of these among some rows makes them fail.
    fn left_out(rows: usize, tries: usize, bad: &[usize]) -> Option<(Vec<usize>, String)> {
        let compute = |some: &Range<usize>| match bad.iter().rfind(|row| some.contains(row)) {
            Some(row) => Err(Error::new(Code::BadArguments, row.to_string())),
            None => Ok(()),
        };
        let mut later = 1..tries;
        let Sifted { good, error } =
            sifted(rows, compute(&(0..rows)).err()?, || later.next().is_some(), compute).unwrap();
        Some(((0..rows).filter(|row| !good.value(*row)).collect(), error.message))
    }

    #[test]
    fn the_bad_rows_are_found_with_the_error_of_the_first() {
        assert_eq!(left_out(7, 1, &[]), None);
        for bad in (1..128).map(|bits| Vec::from_iter((0..7).filter(|row| bits >> row & 1 == 1))) {
            assert_eq!(left_out(7, usize::MAX, &bad), Some((bad.clone(), bad[0].to_string())));
        }
    }

    #[test]
    fn without_enough_tries_their_neighbours_go_too() {
        assert_eq!(left_out(4096, 25, &[1000]).unwrap().0, [1000]);
        assert_eq!(left_out(4096, 13, &[1000]).unwrap().0, Vec::from_iter(960..1024));
    }
}
