//! SQL's regr_ functions. As in ClickHouse they sum the distances from a group's first point, so that large values which lie close
//! together (nanoseconds since 1970) keep their digits.

use super::float_sums::updates_by_add;
use super::power_sums::{Moments, PowerSums, Term};
use super::whole::Word;
use super::{AGGREGATE, Aggregate, States, Summation, take_first};
use crate::func::num::{array, borrowed, illegal, wides};
use crate::state::Reader;
use arrow::array::{ArrayRef, BooleanArray};
use olly_types::{Result, Type};

macro_rules! regression {
    ($name:literal, $doc:literal, $f:expr) => {
        Aggregate {
            name: $name,
            case_insensitive: true,
            arity: (2, 2),
            syntax: concat!($name, "(y, x)"),
            description: $doc,
            infer: |_, a| a.iter().find(|t| !t.is_number()).map_or(Ok(Type::Float64), |t| Err(illegal(t, $name))),
            create: |_, _| Ok(Regression::boxed($f)),
            ..AGGREGATE
        }
    };
}

pub const AGGREGATES: &[Aggregate] = &[
    regression!("regr_slope", "Slope of the line that fits the points best.", |m, _| slope(m)),
    regression!("regr_intercept", "Where the line that fits the points best meets x = 0.", |m, (x, y)| {
        (y - slope(m) * x) + (m.y1 / m.n - slope(m) * (m.x1 / m.n))
    }),
    regression!("regr_r2", "How much of the variance the line that fits best explains.", |m, _| {
        match (sxx(m), syy(m)) {
            (0.0, _) => f64::NAN,
            (_, 0.0) => 1.0,
            (xx, yy) => sxy(m) * sxy(m) / (xx * yy),
        }
    }),
    regression!("regr_avgx", "Mean of x where neither is NULL.", |m, (x, _)| x + m.x1 / m.n),
    regression!("regr_avgy", "Mean of y where neither is NULL.", |m, (_, y)| y + m.y1 / m.n),
    regression!("regr_sxx", "Sum of the squares of x's distances from its mean.", |m, _| sxx(m)),
    regression!("regr_syy", "Sum of the squares of y's distances from its mean.", |m, _| syy(m)),
    regression!("regr_sxy", "Sum of the products of both distances from their means.", |m, _| sxy(m)),
];

fn sxx(m: &Moments) -> f64 {
    (m.x2 - m.x1 * m.x1 / m.n).max(0.0)
}

fn syy(m: &Moments) -> f64 {
    (m.y2 - m.y1 * m.y1 / m.n).max(0.0)
}

fn sxy(m: &Moments) -> f64 {
    m.xy - m.x1 * m.y1 / m.n
}

/// 0 / 0 would be the NaN with a sign, which JSON shows.
fn slope(m: &Moments) -> f64 {
    if sxx(m) == 0.0 { f64::NAN } else { sxy(m) / sxx(m) }
}

/// A number as a float, and what that lacks.
type Exact = (f64, f64);
/// x and y.
type Point = (Exact, Exact);

fn exact(column: &ArrayRef) -> Result<Vec<Exact>> {
    let floats = borrowed::<f64>(column)?;
    // Floats hold most integers exactly, and those of 128 bits are slow to convert.
    if column.data_type().is_floating() || floats.iter().all(|v| v.abs() < (1u64 << 53) as f64) {
        return Ok(floats.iter().map(|v| (*v, 0.0)).collect());
    }
    Ok(wides(column)?.into_iter().map(|n| (n as f64, (n - n as f64 as i128) as f64)).collect())
}

/// `a - b`; of integers it is rounded once (Knuth's TwoSum).
fn distance(a: Exact, b: Exact) -> f64 {
    let rounded = a.0 - b.0;
    if a.1 == b.1 || !rounded.is_finite() {
        return rounded;
    }
    let taken = a.0 - rounded;
    let lost = (a.0 - (rounded + taken)) + (taken - b.0);
    rounded + (lost + (a.1 - b.1))
}

/// Of the same rows with something added to each x and y.
fn moved(m: Moments, dx: f64, dy: f64) -> Moments {
    Moments {
        x1: m.x1 + m.n * dx,
        y1: m.y1 + m.n * dy,
        x2: m.x2 + 2.0 * dx * m.x1 + m.n * dx * dx,
        y2: m.y2 + 2.0 * dy * m.y1 + m.n * dy * dy,
        xy: m.xy + dx * m.y1 + dy * m.x1 + m.n * dx * dy,
        ..m
    }
}

/// The result, of the sums and the first point.
type Close = fn(&Moments, (f64, f64)) -> f64;

/// State: [`Moments`] and their [`Point`] of origin; nothing of no rows.
struct Regression {
    close: Close,
    sums: PowerSums,
    origins: Vec<Option<Point>>,
}

/// Earlier builds wrote shorter states: the count, the means of y and x, the sums of y², x² and xy about them, and perhaps y and x of
/// a point from which the means count.
fn read(state: &[u8]) -> Result<(Moments, Point)> {
    let mut r = Reader(state);
    if !matches!(state.len(), 48 | 64) {
        return Word::take(&mut r);
    }
    let ((n, y, x), (y2, x2, xy)) = Word::take(&mut r)?;
    let (from_y, from_x) = if r.is_empty() { (0.0, 0.0) } else { Word::take(&mut r)? };
    Ok((Moments { n, x2, y2, xy, ..Moments::default() }, ((from_x, x), (from_y, y))))
}

impl Regression {
    fn boxed(close: Close) -> Box<dyn States> {
        let sums = PowerSums::new(&[Term::X1, Term::X2, Term::Y1, Term::Y2, Term::Xy]);
        Box::new(Regression { close, sums, origins: Vec::new() })
    }
    fn grow(&mut self, total: usize) {
        self.origins.resize(total.max(self.origins.len()), None);
    }
    fn add(&mut self, args: &[ArrayRef], groups: &[u32], keep: Option<&BooleanArray>, total: usize) -> Result<()> {
        self.grow(total);
        let (y, x) = (exact(&args[0])?, exact(&args[1])?);
        let from_origin = |(row, group): (usize, &u32)| {
            if keep.is_some_and(|keep| !keep.value(row)) {
                return (0.0, 0.0);
            }
            let origin = self.origins[*group as usize].get_or_insert((x[row], y[row]));
            (distance(x[row], origin.0), distance(y[row], origin.1))
        };
        let (dx, dy): (Vec<f64>, Vec<f64>) = groups.iter().enumerate().map(from_origin).unzip();
        self.sums.add(&dx, &dy, groups, keep, total)
    }
}

impl States for Regression {
    updates_by_add!();
    fn sum_by(&mut self, summation: Summation) -> Option<usize> {
        self.sums.sum_by(summation)
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        if let Some(Some(origin)) = self.origins.get(group) {
            (self.sums.get(group), *origin).put(out);
        }
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.grow(total);
        let other = (!state.is_empty()).then(|| read(state)).transpose()?;
        let Some((mut more, from)) = other.filter(|(more, _)| more.n >= 1.0) else { return Ok(()) };
        match &mut self.origins[group] {
            Some(own) => more = moved(more, distance(from.0, own.0), distance(from.1, own.1)),
            none => *none = Some(from),
        }
        self.sums.merge(more, group, total);
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.grow(to);
        let result = |group: usize| {
            self.origins[group].map_or(f64::NAN, |(x, y)| (self.close)(&self.sums.get(group), (x.0 + x.1, y.0 + y.1)))
        };
        Ok(array((from..to).map(result).collect::<Vec<f64>>()))
    }
    fn drop_first(&mut self, n: usize) {
        self.sums.drop_first(n);
        take_first(&mut self.origins, n);
    }
    fn bytes(&self) -> usize {
        self.sums.bytes() + self.origins.capacity() * size_of::<Option<Point>>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn states_of_earlier_builds_merge_with_new_rows() {
        let bytes = |words: &[f64]| words.iter().flat_map(|word| word.to_le_bytes()).collect::<Vec<u8>>();
        // y = 3x + 1 at 0 and 2; at 4 and 6, counted from the first of them; no rows.
        let states = [bytes(&[2., 4., 1., 18., 2., 6.]), bytes(&[2., 3., 1., 18., 2., 6., 13., 4.]), bytes(&[0.; 6])];
        for (function, expected) in AGGREGATES.iter().zip([3., 1., 1., 4., 13., 40., 360., 120.]) {
            let mut all = (function.create)(&[], &[]).unwrap();
            states.iter().for_each(|state| all.merge(state, 0, 1).unwrap());
            all.update(&[array(vec![25f64]), array(vec![8f64])], &[0], 1).unwrap();
            assert_eq!(borrowed::<f64>(&all.finish(0, 1).unwrap()).unwrap()[0], expected, "{}", function.name);
        }
    }
}
