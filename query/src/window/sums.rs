//! count, sum and avg over frames. Of integers and decimals the sum of a frame is the difference of two sums from the first row on,
//! which is exact. Floats are summed anew where a frame is short; those of a long one that moves on are kept as sums from each row to a
//! middle, behind which what comes is added: nothing is ever taken off, which would leave errors, and NaN for good.

use super::aggregate::{Counted, null_if_empty};
use super::{LOOK_ROWS, Rows};
use crate::agg::combinator::Resolved;
use crate::agg::float_sums::Closing;
use crate::expr::meter;
use crate::func::num::{array, decimal_array, int_shape, natives, wides};
use arrow::array::ArrayRef;
use olly_types::{Result, Type};

pub(super) fn compute(
    name: &str,
    args: &[ArrayRef],
    types: &[Type],
    counted: &Counted,
    rows: &Rows<'_>,
    call: &Resolved,
) -> Result<Option<ArrayRef>> {
    let frames = || rows.frames.start.iter().copied().zip(rows.frames.end.iter().copied());
    let many = || frames().map(move |(start, end)| counted.in_frame(start, end));
    if name == "count" {
        return Ok(Some(array(many().map(u64::from).collect::<Vec<u64>>())));
    }
    let ([arg], [ty]) = (args, types) else { return Ok(None) };
    let mean = match name {
        "sum" => false,
        "avg" => true,
        _ => return Ok(None),
    };
    let sums: ArrayRef = match ty {
        t if int_shape(t).is_some() => {
            // Modulo 2^64, as the sums themselves.
            let sums = differences(natives::<u64>(arg)?, counted, rows, u64::wrapping_add, u64::wrapping_sub)?;
            match (mean, t.is_signed_integer()) {
                (false, false) => array(sums),
                (false, true) => array(sums.into_iter().map(|s| s as i64).collect::<Vec<i64>>()),
                (true, false) => array(means(sums.into_iter().map(|s| s as f64), many())),
                (true, true) => array(means(sums.into_iter().map(|s| s as i64 as f64), many())),
            }
        }
        t if t.is_float() => {
            let mut values: Vec<f64> = natives(arg)?;
            if let Some(counts) = &counted.rows {
                values.iter_mut().zip(counts).filter(|(_, c)| !c).for_each(|(v, _)| *v = 0.0);
            }
            let mut sums = Floats::new(&values, if mean { Closing::BlockApart } else { Closing::RestApart });
            let mut out = Vec::with_capacity(rows.len());
            for (i, (start, end)) in frames().enumerate() {
                out.push(sums.of(start as usize, end as usize));
                if i % LOOK_ROWS == 0 {
                    meter::tick()?;
                }
            }
            if mean { array(means(out.into_iter(), many())) } else { array(out) }
        }
        // Sums of so few digits cannot leave 128 bits.
        Type::Decimal(1..=18, _) if !mean => {
            let sums = differences(wides(arg)?, counted, rows, i128::wrapping_add, i128::wrapping_sub)?;
            decimal_array(sums, call.result.base())?
        }
        _ => return Ok(None),
    };
    null_if_empty(sums, counted, rows, &call.result).map(Some)
}

fn means(sums: impl Iterator<Item = f64>, many: impl Iterator<Item = u32>) -> Vec<f64> {
    sums.zip(many).map(|(sum, n)| sum / f64::from(n)).collect()
}

/// Sums of frames by the sums of all rows before each.
fn differences<T: Copy + Default>(
    values: Vec<T>,
    counted: &Counted,
    rows: &Rows<'_>,
    plus: impl Fn(T, T) -> T,
    minus: impl Fn(T, T) -> T,
) -> Result<Vec<T>> {
    let mut before = Vec::with_capacity(values.len() + 1);
    let mut sum = T::default();
    before.push(sum);
    for (i, v) in values.into_iter().enumerate() {
        if counted.has(i) {
            sum = plus(sum, v);
        }
        before.push(sum);
    }
    meter::tick()?;
    let frames = rows.frames.start.iter().zip(&rows.frames.end);
    Ok(frames.map(|(start, end)| minus(before[*end as usize], before[*start as usize])).collect())
}

/// Rows of a frame up to which they are summed anew.
const SHORT: usize = 1024;

/// Sums of frames that do not go back, in the order in which ClickHouse adds, as far as frames are short or only grow.
struct Floats<'a> {
    values: &'a [f64],
    closing: Closing,
    start: usize,
    end: usize,
    sum: f64,
    /// Of a long frame that moves: sums of the rows from `first + i` to the middle, and of those behind.
    long: bool,
    first: usize,
    front: Vec<f64>,
    back: f64,
}

impl<'a> Floats<'a> {
    fn new(values: &'a [f64], closing: Closing) -> Floats<'a> {
        Floats { values, closing, start: 0, end: 0, sum: 0.0, long: false, first: 0, front: Vec::new(), back: 0.0 }
    }

    fn of(&mut self, start: usize, end: usize) -> f64 {
        let values = self.values;
        if start == self.start && !self.long {
            self.sum = self.plus(self.sum, self.end, end);
        } else if end - start <= SHORT {
            self.sum = self.plus(0.0, start, end);
            self.long = false;
        } else {
            if !self.long || start >= self.first + self.front.len() {
                self.front.clear();
                let mut sum = 0.0;
                self.front.extend(values[start..end].iter().rev().map(|v| {
                    sum += v;
                    sum
                }));
                self.front.reverse();
                (self.long, self.first, self.back) = (true, start, 0.0);
            } else {
                self.back = self.plus(self.back, self.end, end);
            }
            self.sum = self.front[start - self.first] + self.back;
        }
        (self.start, self.end) = (start, end);
        self.sum
    }

    /// `sum` with the rows `from..to`.
    fn plus(&self, sum: f64, from: usize, to: usize) -> f64 {
        self.closing.plus(sum, &self.values[from..to])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_frames_that_move_have_the_sums_of_their_rows() {
        let values: Vec<f64> = (0..20_000).map(|i| f64::from(i % 977) / 8.0).collect();
        for length in [1, 15, 16, 1000, 1024, 1025, 3000, 15_000] {
            let mut sums = Floats::new(&values, Closing::RestApart);
            for end in 1..=values.len() {
                let start = end.saturating_sub(length);
                let sum = sums.of(start, end);
                if end % 501 == 0 || end == values.len() {
                    assert_eq!(sum, values[start..end].iter().sum::<f64>(), "{start}..{end}");
                }
            }
        }
        let mut values = vec![1.0; 9000];
        values[2000] = f64::NAN;
        values[2001] = f64::INFINITY;
        let mut sums = Floats::new(&values, Closing::BlockApart);
        let of: Vec<f64> = (3000..=9000).map(|end| sums.of(end - 3000, end)).collect();
        assert!(of[0].is_nan() && of[2000].is_nan());
        assert_eq!(of[2001], f64::INFINITY);
        assert_eq!(of[2002], 3000.0);
    }
}
