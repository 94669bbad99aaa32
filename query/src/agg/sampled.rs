//! Quantiles of samples and of rounded values, which equal ClickHouse's to the last bit: quantileTiming, quantileTimingWeighted and
//! quantileDeterministic.

use super::groups::{Group, Grouped, push};
use super::quantile::{levels, listed_as, result_type};
use super::weighted::whole_weight;
use super::whole::{Number, Word};
use super::{AGGREGATE, Aggregate};
use crate::func::hash_algorithms::{murmur_mix, wang_mix};
use crate::func::num::{borrowed, illegal, natives};
use crate::func::wide;
use crate::state::Reader;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};
use std::borrow::Cow;

macro_rules! sampled {
    ($name:literal, $many:literal, $median:literal, $args:literal, $n:literal, $doc:literal, $infer:expr, $create:expr) => {
        [
            Aggregate {
                name: $name,
                aliases: &[$median],
                arity: ($n, $n),
                parameters: (0, 1),
                syntax: concat!($name, "[(level)]", $args),
                description: $doc,
                grows: true,
                type_name: $crate::agg::TypeName::KeptUnlessFloat,
                infer: |p, a| result_type(p, false, $infer($name, a)),
                create: |p, a| Ok($create(Spec::of(p, false, $infer($name, a)?)?.over(a))),
                ..AGGREGATE
            },
            Aggregate {
                name: $many,
                arity: ($n, $n),
                parameters: (0, usize::MAX),
                syntax: concat!($many, "(level, …)", $args),
                description: $doc,
                grows: true,
                type_name: $crate::agg::TypeName::KeptUnlessFloat,
                infer: |p, a| result_type(p, true, $infer($many, a)),
                create: |p, a| Ok($create(Spec::of(p, true, $infer($many, a)?)?.over(a))),
                ..AGGREGATE
            },
        ]
    };
}

pub(super) use sampled;

/// Their states have a count for each time.
const fn of_timings([one, many]: [Aggregate; 2]) -> [Aggregate; 2] {
    [Aggregate { dear_to_copy: true, ..one }, Aggregate { dear_to_copy: true, ..many }]
}

const TIMING: [Aggregate; 2] = of_timings(sampled!(
    "quantileTiming",
    "quantilesTiming",
    "medianTiming",
    "(x)",
    1,
    "Value at a level among page loading times: whole numbers, above 30000 taken as that, and of many the larger ones rounded.",
    timing_type,
    Grouped::<Timings>::boxed
));
const TIMING_WEIGHTED: [Aggregate; 2] = of_timings(sampled!(
    "quantileTimingWeighted",
    "quantilesTimingWeighted",
    "medianTimingWeighted",
    "(x, weight)",
    2,
    "quantileTiming, where each value counts as often as its weight says.",
    timing_type,
    Grouped::<Timings>::boxed
));
const DETERMINISTIC: [Aggregate; 2] = sampled!(
    "quantileDeterministic",
    "quantilesDeterministic",
    "medianDeterministic",
    "(x, determinator)",
    2,
    "Value at a level among up to 8192 values, which the second argument's hashes choose.",
    deterministic_type,
    Grouped::<Sample>::boxed
);

pub const AGGREGATES: [&[Aggregate]; 3] = [&TIMING, &TIMING_WEIGHTED, &DETERMINISTIC];

/// What is asked for, of which type each value is, and whether there are several.
pub(super) struct Spec {
    pub levels: Vec<f64>,
    pub many: bool,
    pub result: Type,
    /// Types of the arguments, where they were told: the carriers of wide integers have no sign.
    given: Vec<Type>,
}

impl Spec {
    pub fn of(parameters: &[Value], many: bool, result: Type) -> Result<Spec> {
        Ok(Spec { levels: levels(parameters)?, many, result, given: Vec::new() })
    }

    pub fn over(self, args: &[Type]) -> Spec {
        Spec { given: args.to_vec(), ..self }
    }

    /// The values of each group, one level after the other.
    pub fn listed(&self, values: Vec<f64>) -> Result<ArrayRef> {
        let groups = values.len() / self.levels.len().max(1);
        let values = if self.result.is_float() {
            f64::column(values, &self.result)?
        } else {
            // A rounded moment may lie behind the last one.
            let last = if matches!(self.result, Type::DateTime(_)) { i128::from(u32::MAX) } else { i128::MAX };
            i128::column(values.into_iter().map(|v| (v as i128).min(last)).collect(), &self.result)?
        };
        if self.many { listed_as(self.levels.len(), &self.result, groups, values) } else { Ok(values) }
    }
}

pub(super) fn is_taken(ty: &Type) -> bool {
    ty.is_number() || matches!(ty, Type::Date | Type::DateTime(_))
}

fn timing_type(name: &str, args: &[Type]) -> Result<Type> {
    if let Some(weight) = args.get(1) {
        whole_weight(name, weight)?;
    }
    if is_taken(&args[0]) { Ok(Type::Float32) } else { Err(illegal(&args[0], name)) }
}

fn deterministic_type(name: &str, args: &[Type]) -> Result<Type> {
    match &args[1] {
        Type::Wide(w) if !w.is_signed() => {}
        narrow => whole_weight(name, narrow)?,
    }
    match &args[0] {
        t if t.is_number() || t.is_wide_integer() => Ok(Type::Float64),
        t if is_taken(t) => Ok(t.clone()),
        t => Err(illegal(t, name)),
    }
}

/// The largest time that is told apart.
const LONGEST: u64 = 30_000;
/// From here on times are rounded, where there are many.
const SHORT: u64 = 1024;
const STEP: u64 = 16;
/// So many single values, and so much weight, are still kept as they are.
const FEW: u64 = 5672;
const LITTLE: u64 = 31;
/// Pairs of so many different times are half as large as a list of all.
const SPARSE: usize = 4096;
/// Pairs that may wait behind those that are in order, beside a quarter of these.
const WAITING: usize = 32;
/// Of a row that does not count.
const NO_TIME: u16 = u16::MAX;

/// What the heaviest row weighed, which decides from how many on times are rounded.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Heaviest {
    #[default]
    Absent,
    /// The same of states that were saved: ClickHouse's merges round one value earlier than its rows do.
    Merged,
    Light,
    /// One row had [`LITTLE`] or more: ClickHouse rounds although the sum may be no more than that.
    Heavy,
}

/// By their bytes in a state.
const HEAVIEST: [Heaviest; 4] = [Heaviest::Merged, Heaviest::Light, Heaviest::Heavy, Heaviest::Absent];

/// How often each time was met. State: a byte of [`HEAVIEST`], and pairs by ascending time.
#[derive(Default)]
struct Timings {
    /// Times with counts. Beside `dense` it has only the times whose count was 0 once: they were met all the same.
    pairs: Vec<(u64, u64)>,
    /// So many first pairs are of different times, ascending. Those behind are of others, and may be of one time.
    in_order: usize,
    /// The counts of all times, once more than [`SPARSE`] were met.
    dense: Vec<u64>,
    all: u64,
    heaviest: Heaviest,
}

impl Timings {
    #[inline]
    fn count(&mut self, time: u64, times: u64) -> isize {
        let time = time.min(LONGEST);
        // Both wrap in ClickHouse.
        self.all = self.all.wrapping_add(times);
        let Some(count) = self.dense.get_mut(time as usize) else { return self.count_sparse(time, times) };
        *count = count.wrapping_add(times);
        if *count == 0 { self.count_sparse(time, 0) } else { 0 }
    }

    fn count_sparse(&mut self, time: u64, times: u64) -> isize {
        if let Ok(place) = self.pairs[..self.in_order].binary_search_by_key(&time, |(time, _)| *time) {
            self.pairs[place].1 = self.pairs[place].1.wrapping_add(times);
            return 0;
        }
        let bytes = |own: &Timings| (own.pairs.capacity() * 16 + own.dense.len() * 8) as isize;
        let before = bytes(self);
        self.pairs.push((time, times));
        if self.pairs.len() > self.in_order + self.in_order / 4 + WAITING {
            put_in_order(&mut self.pairs);
            if self.pairs.len() > SPARSE && self.dense.is_empty() {
                self.dense = vec![0; LONGEST as usize + 1];
                self.pairs.iter().for_each(|(time, count)| self.dense[*time as usize] = *count);
                self.pairs.retain(|(_, count)| *count == 0);
                self.pairs.shrink_to_fit();
            }
            self.in_order = self.pairs.len();
        }
        bytes(self) - before
    }

    /// The times that were met with their counts, by ascending time.
    fn ascending(&self) -> Cow<'_, [(u64, u64)]> {
        if self.in_order == self.pairs.len() && self.dense.is_empty() {
            return Cow::Borrowed(&self.pairs);
        }
        let mut pairs = self.pairs.clone();
        pairs.extend((0u64..).zip(self.dense.iter().copied()).filter(|(_, count)| *count > 0));
        put_in_order(&mut pairs);
        Cow::Owned(pairs)
    }

    fn rounds(&self) -> bool {
        match self.heaviest {
            Heaviest::Absent => self.all > FEW,
            Heaviest::Merged => self.all >= FEW,
            Heaviest::Light => self.all > LITTLE,
            Heaviest::Heavy => true,
        }
    }

    fn write(&self, heaviest: Heaviest, out: &mut Vec<u8>) {
        (HEAVIEST.iter().take_while(|own| **own != heaviest).count() as u8).put(out);
        self.ascending().iter().for_each(|pair| pair.put(out));
    }

    /// `counts`: its own, by ascending time.
    fn at(&self, counts: &[(u64, u64)], level: f64) -> f64 {
        if counts.is_empty() {
            return f64::NAN;
        }
        let (rounds, share) = (self.rounds(), self.all as f64 * level);
        // The place from 1: of the rounded ones the level is reached, of the others it is passed.
        let place = if rounds { share.ceil() } else { (share.floor() + 1.0).min(self.all as f64) };
        let is_rounded = |time: u64| rounds && (SHORT..LONGEST).contains(&time);
        let first_of_bin = |time: u64| if is_rounded(time) { time - time % STEP } else { time };
        // As in ClickHouse the count of a bin wraps, and the sum of the bins is a float.
        let mut sum = 0.0;
        let found = counts.chunk_by(|a, b| first_of_bin(a.0) == first_of_bin(b.0)).find(|bin| {
            let count = bin.iter().fold(0u64, |all, (_, count)| all.wrapping_add(*count));
            sum += count as f64;
            count > 0 && sum >= place
        });
        let time = found.and_then(|bin| bin.first()).map_or(LONGEST, |(time, _)| *time);
        if !is_rounded(time) {
            return time as f64;
        }
        // A bin's value is off its middle by chance, so that not all of them are even.
        let bin = (time - SHORT) / STEP;
        (bin * STEP + SHORT + u64::from(wang_mix(bin)) % STEP) as f64 - (STEP / 2) as f64
    }
}

/// Sorts pairs of a time and a count, and makes one of those of each time.
fn put_in_order(pairs: &mut Vec<(u64, u64)>) {
    // Most are in order already, which this sort makes use of.
    pairs.sort_by_key(|(time, _)| *time);
    pairs.dedup_by(|(time, count), (first, sum)| {
        if time == first {
            *sum = sum.wrapping_add(*count);
        }
        time == first
    });
}

impl Group for Timings {
    type Columns = (Vec<u16>, Option<Vec<u64>>);
    type Spec = Spec;
    fn columns(_: &Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        // What 63 bits do not hold is negative in ClickHouse, and left out.
        let times: Vec<u16> = if args[0].data_type().is_integer() {
            let time = |n: &i64| if *n >= 0 { (*n as u64).min(LONGEST) as u16 } else { NO_TIME };
            borrowed::<i64>(&args[0])?.iter().map(time).collect()
        } else {
            let time = |f: &f64| if (0.0..2f64.powi(63)).contains(f) { f.min(LONGEST as f64) as u16 } else { NO_TIME };
            borrowed::<f64>(&args[0])?.iter().map(time).collect()
        };
        Ok((times, args.get(1).map(natives::<u64>).transpose()?))
    }
    #[inline]
    fn add(&mut self, _: &Spec, (times, weights): &Self::Columns, row: usize) -> Result<isize> {
        let (time, weight) = (times[row], weights.as_ref().map_or(1, |w| w[row]));
        if time == NO_TIME || weight == 0 {
            return Ok(0);
        }
        if weights.is_some() {
            self.heaviest = self.heaviest.max(if weight < LITTLE { Heaviest::Light } else { Heaviest::Heavy });
        }
        Ok(self.count(u64::from(time), weight))
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        // No more rows come. To ClickHouse's merges, weights that made nothing round are so many single values.
        self.write(if self.rounds() { Heaviest::Heavy } else { Heaviest::Merged }, out);
        Ok(())
    }
    fn pass(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        self.write(self.heaviest, out);
        Ok(())
    }
    fn merge(&mut self, _: &Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let heaviest = HEAVIEST.get(usize::from(u8::take(&mut r)?)).copied();
        self.heaviest = self.heaviest.max(heaviest.unwrap_or(Heaviest::Heavy));
        let mut grown = 0;
        while !r.is_empty() {
            let (time, count) = <(u64, u64)>::take(&mut r)?;
            grown += self.count(time, count);
        }
        Ok(grown)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let mut out = Vec::with_capacity(groups.len() * spec.levels.len());
        for group in groups.iter() {
            let counts = group.ascending();
            out.extend(spec.levels.iter().map(|level| group.at(&counts, *level)));
        }
        spec.listed(out)
    }
}

/// Most values in a sample.
const ROOM: usize = 8192;

/// Values whose hashes end in so many zeros as make them few enough. State: that number, and the values with their hashes.
#[derive(Default)]
struct Sample {
    values: Vec<(f64, u32)>,
    zeros: u32,
}

impl Sample {
    fn push(&mut self, value: f64, hash: u32) -> Result<isize> {
        if hash.trailing_zeros() < self.zeros {
            return Ok(0);
        }
        let grown = push(&mut self.values, (value, hash))?;
        while self.values.len() > ROOM {
            self.thin(self.zeros + 1)?;
        }
        Ok(grown)
    }

    fn thin(&mut self, zeros: u32) -> Result<()> {
        if zeros > u32::BITS {
            let text = "Too many values with one determinator for a deterministic quantile";
            return Err(Error::new(Code::BadArguments, text));
        }
        self.zeros = zeros;
        self.values.retain(|(_, hash)| hash.trailing_zeros() >= zeros);
        Ok(())
    }
}

impl Group for Sample {
    type Columns = (Vec<f64>, Vec<u64>);
    type Spec = Spec;
    fn columns(spec: &Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        let (values, determinators) = (&args[0], &args[1]);
        let values = match spec.given.first() {
            Some(ty @ Type::Wide(_)) => wide::floats(values, ty)?,
            _ => natives(values)?,
        };
        let determinators = match spec.given.get(1) {
            Some(ty @ Type::Wide(_)) => wide::numbers(determinators, ty)?.iter().map(|n| n.as_i128() as u64).collect(),
            _ => natives(determinators)?,
        };
        Ok((values, determinators))
    }
    fn add(&mut self, _: &Spec, (values, determinators): &Self::Columns, row: usize) -> Result<isize> {
        if values[row].is_nan() { Ok(0) } else { self.push(values[row], murmur_mix(determinators[row]) as u32) }
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        self.zeros.put(out);
        self.values.iter().for_each(|value| value.put(out));
        Ok(())
    }
    fn merge(&mut self, _: &Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let zeros = u32::take(&mut r)?;
        if zeros > self.zeros {
            self.thin(zeros)?;
        }
        let mut grown = 0;
        while !r.is_empty() {
            let (value, hash) = <(f64, u32)>::take(&mut r)?;
            grown += self.push(value, hash)?;
        }
        Ok(grown)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let mut out = Vec::with_capacity(groups.len() * spec.levels.len());
        for group in groups {
            group.values.sort_unstable_by(|a, b| a.0.total_cmp(&b.0));
            for level in &spec.levels {
                let place = level * group.values.len().saturating_sub(1) as f64;
                let low = place as usize;
                out.push(match (group.values.get(low), group.values.get(low + 1)) {
                    (None, _) => f64::NAN,
                    (Some(last), None) => last.0,
                    (Some(a), Some(b)) => a.0 * ((low + 1) as f64 - place) + b.0 * (place - low as f64),
                });
            }
        }
        spec.listed(out)
    }
}
