//! quantile, quantiles and median, and the exact variants, which keep all values.
//!
//! Beyond [`EXACT`] values ClickHouse's `quantile` keeps a random sample, which depends on their order. Ours keeps their [`Bins`],
//! which do not (docs/differences.md).

use super::groups::{Group, Grouped, before_growth, push};
use super::quantile_bins::Bins;
use super::ranked::{Spread, ranked_states};
use super::whole::Word;
use super::{AGGREGATE, Aggregate, States, TypeName};
use crate::expr::meter;
use crate::func::array::lists_of;
use crate::func::num::{array, illegal};
use crate::func::wide;
use crate::state::Reader;
use arrow::array::ArrayRef;
use arrow::datatypes::i256;
use olly_types::ty::Wide;
use olly_types::{Code, Error, Result, Type, Value};
use std::cmp::Ordering;

macro_rules! quantile {
    ($name:literal, $many:literal, $median:expr, $kind:ident, $doc:literal) => {
        [
            Aggregate {
                name: $name,
                aliases: $median,
                syntax: concat!($name, "[(level)](x)"),
                description: $doc,
                examples: &[concat!("SELECT ", $name, "(0.5)(number) FROM numbers(10)")],
                parameters: (0, 1),
                infer: |p, a| infer(p, a, Kind::$kind, false, $name),
                create: |p, a| create(p, a, Kind::$kind, false),
                grows: true,
                type_name: Kind::$kind.type_name(),
                ..AGGREGATE
            },
            Aggregate {
                name: $many,
                syntax: concat!($many, "(level, …)(x)"),
                description: $doc,
                examples: &[concat!("SELECT ", $many, "(0.5, 0.9)(number) FROM numbers(10)")],
                parameters: (0, usize::MAX),
                infer: |p, a| infer(p, a, Kind::$kind, true, $many),
                create: |p, a| create(p, a, Kind::$kind, true),
                grows: true,
                type_name: Kind::$kind.type_name(),
                ..AGGREGATE
            },
        ]
    };
}

const A: [Aggregate; 2] = quantile!(
    "quantile",
    "quantiles",
    &["median"],
    Interpolated,
    "Value at a level, linear between neighbours; of more than 8,192 numbers an estimate."
);
const B: [Aggregate; 2] =
    quantile!("quantileExact", "quantilesExact", &["medianExact"], Exact, "Value at a level, one of the values.");
const C: [Aggregate; 2] = quantile!(
    "quantileExactLow",
    "quantilesExactLow",
    &["medianExactLow"],
    Low,
    "Value at a level; the median of an even count is the lower one."
);
const D: [Aggregate; 2] = quantile!(
    "quantileExactHigh",
    "quantilesExactHigh",
    &["medianExactHigh"],
    High,
    "Value at a level; the median of an even count is the higher one."
);
const E: [Aggregate; 2] = quantile!(
    "quantileExactInclusive",
    "quantilesExactInclusive",
    &[],
    Inclusive,
    "Value at a level with both ends counted (PERCENTILE.INC)."
);
const F: [Aggregate; 2] = quantile!(
    "quantileExactExclusive",
    "quantilesExactExclusive",
    &[],
    Exclusive,
    "Value at a level without the ends (PERCENTILE.EXC)."
);

pub const AGGREGATES: [&[Aggregate]; 6] = [&A, &B, &C, &D, &E, &F];

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Interpolated,
    Exact,
    Low,
    High,
    Inclusive,
    Exclusive,
}

impl Kind {
    const fn type_name(self) -> TypeName {
        if matches!(self, Kind::Exact | Kind::Low | Kind::High) { TypeName::Kept } else { TypeName::KeptUnlessFloat }
    }
}

struct Spec {
    kind: Kind,
    many: bool,
    levels: Vec<f64>,
    ty: Type,
    result: Type,
}

impl Spec {
    /// Not of times: bins are as wide as a share of their values, which of the seconds since 1970 may be days.
    fn may_estimate(&self) -> bool {
        self.kind == Kind::Interpolated && !self.ty.is_temporal()
    }
}

fn value_type(ty: &Type, kind: Kind, name: &str) -> Result<Type> {
    let interpolates = matches!(kind, Kind::Interpolated | Kind::Inclusive | Kind::Exclusive);
    match ty {
        t if t.is_number() && interpolates => Ok(Type::Float64),
        t if t.is_wide_integer() && kind == Kind::Interpolated => Ok(Type::Float64),
        Type::Wide(w)
            if kind == Kind::Exact || !w.is_integer() && !matches!(kind, Kind::Inclusive | Kind::Exclusive) =>
        {
            Ok(ty.clone())
        }
        Type::Date | Type::DateTime(_) if matches!(kind, Kind::Inclusive | Kind::Exclusive) => Ok(Type::Float64),
        t if t.is_number() || t.is_decimal() => Ok(t.clone()),
        t if t.is_temporal() && !matches!(kind, Kind::Inclusive | Kind::Exclusive) => Ok(t.clone()),
        t => Err(illegal(t, name)),
    }
}

pub(super) fn levels(parameters: &[Value]) -> Result<Vec<f64>> {
    if parameters.is_empty() {
        return Ok(vec![0.5]);
    }
    let level = |v: &Value| match v {
        Value::Float(f) => Some(*f),
        v => v.as_i128().map(|i| i as f64),
    };
    parameters
        .iter()
        .map(|v| {
            let level =
                level(v).ok_or_else(|| Error::new(Code::CannotConvertType, "A quantile's level is no number"))?;
            Some(level)
                .filter(|l| (0.0..=1.0).contains(l))
                .ok_or_else(|| Error::new(Code::ParameterOutOfBound, "Quantile level is out of range [0..1]"))
        })
        .collect()
}

fn infer(parameters: &[Value], args: &[Type], kind: Kind, many: bool, name: &str) -> Result<Type> {
    result_type(parameters, many, value_type(&args[0], kind, name))
}

/// The type of the values, or of arrays of them where several levels are asked for.
pub(super) fn result_type(parameters: &[Value], many: bool, value: Result<Type>) -> Result<Type> {
    levels(parameters)?;
    if many && parameters.is_empty() {
        let text = "Aggregate function for calculation of multiple quantiles require at least one parameter";
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    }
    Ok(if many { Type::array(value?) } else { value? })
}

fn create(parameters: &[Value], args: &[Type], kind: Kind, many: bool) -> Result<Box<dyn States>> {
    let levels = levels(parameters)?;
    let result = value_type(&args[0], kind, "quantile")?;
    let spec = Spec { kind, many, levels, ty: args[0].clone(), result };
    Ok(match &args[0] {
        Type::Wide(w) if kind != Kind::Interpolated || !w.is_integer() => Grouped::<Wides>::boxed(spec),
        ty => ranked_states!(Values, ty, spec),
    })
}

/// Position of a level among `n` sorted values: the lower neighbour and, where values are mixed, the share of the upper one.
fn position(kind: Kind, level: f64, n: usize) -> (usize, Option<f64>) {
    let last = n - 1;
    let index = match kind {
        Kind::Interpolated => level * last as f64,
        Kind::Inclusive | Kind::Exclusive => {
            let h = if kind == Kind::Inclusive { level * last as f64 + 1.0 } else { level * (n + 1) as f64 };
            let whole = h as usize;
            return if whole < 1 {
                (0, None)
            } else if whole >= n {
                (last, None)
            } else {
                (whole - 1, Some(h - whole as f64))
            };
        }
        Kind::Exact => return (((level * n as f64) as usize).min(last), None),
        Kind::Low if level == 0.5 && n.is_multiple_of(2) => return (n / 2 - 1, None),
        Kind::High if level == 0.5 => return (n / 2, None),
        Kind::Low | Kind::High => return (((level * n as f64) as usize).min(last), None),
    };
    let low = (index as usize).min(last);
    if low == last { (last, None) } else { (low, Some(index - low as f64)) }
}

/// `a + (b - a) * share` of a share below 1, exactly and then towards zero. The product may have more than 256 bits, so it is halved
/// as it is added up, by the share's binary digits from the last one on.
fn between(a: i256, b: i256, share: f64) -> i256 {
    let (mut digits, mut places) = (share, 0);
    while digits.fract() > 0.0 {
        (digits, places) = (digits * 2.0, places + 1);
    }
    let (mut digits, way) = (digits as u64, b.wrapping_sub(a));
    let (mut part, mut has_rest) = (i256::ZERO, false);
    for _ in 0..places {
        let sum = if digits & 1 == 1 { part.wrapping_add(way) } else { part };
        has_rest |= sum.as_i128() & 1 == 1;
        (part, digits) = (sum >> 1u8, digits >> 1);
    }
    let below = a.wrapping_add(part);
    if has_rest && below.is_negative() { below.wrapping_add(i256::ONE) } else { below }
}

/// Brings the values that the levels ask for to the places that they would have if all were sorted.
fn place<T>(values: &mut [T], spec: &Spec, order: impl Fn(&T, &T) -> Ordering + Copy) {
    if values.is_empty() {
        return;
    }
    let places = spec.levels.iter().flat_map(|level| {
        let (low, share) = position(spec.kind, *level, values.len());
        [low, low + usize::from(share.is_some())]
    });
    let mut places: Vec<usize> = places.collect();
    places.sort_unstable();
    places.dedup();
    select(values, 0, &places, order);
}

/// The same of places in order; `values` are those from `first` on.
fn select<T>(values: &mut [T], first: usize, places: &[usize], order: impl Fn(&T, &T) -> Ordering + Copy) {
    let (before, behind) = places.split_at(places.len() / 2);
    let Some((place, behind)) = behind.split_first() else { return };
    let (lesser, _, greater) = values.select_nth_unstable_by(place - first, order);
    select(lesser, first, before, order);
    select(greater, place + 1, behind, order);
}

fn check_exclusive(spec: &Spec) -> Result<()> {
    if spec.kind == Kind::Exclusive && spec.levels.iter().any(|l| *l == 0.0 || *l == 1.0) {
        return Err(Error::new(
            Code::BadArguments,
            "QuantileExactExclusive cannot interpolate for the percentiles 1 and 0",
        ));
    }
    Ok(())
}

fn listed(spec: &Spec, groups: usize, values: ArrayRef) -> Result<ArrayRef> {
    if spec.many { listed_as(spec.levels.len(), &spec.result, groups, values) } else { Ok(values) }
}

/// Arrays of `levels` values for each group.
pub(super) fn listed_as(levels: usize, item: &Type, groups: usize, values: ArrayRef) -> Result<ArrayRef> {
    lists_of(item, std::iter::repeat_n(levels, groups), values)
}

/// Most values of which `quantile` is exact, and most that wait to be put into bins beyond that.
const EXACT: usize = 8192;

/// Where a level lies: at a value, and how far towards which next one.
type Spot<T> = (T, Option<(f64, T)>);

/// Numbers of which results are made.
trait Mixed: Sized {
    /// `spots`: None where a group has no values.
    fn results(spec: &Spec, spots: impl Iterator<Item = Option<Spot<Self>>>) -> Result<ArrayRef>;
}

impl Mixed for f64 {
    fn results(spec: &Spec, spots: impl Iterator<Item = Option<Spot<f64>>>) -> Result<ArrayRef> {
        let mixed = spots.map(|spot| match spot {
            // Several exact levels over nothing are zeros in ClickHouse, one is NaN.
            None if spec.many && matches!(spec.kind, Kind::Exact | Kind::Low | Kind::High) => 0.0,
            None => f64::NAN,
            Some((value, None)) => value,
            // The next value is weighed with 0 too, which makes NaN of an infinity.
            Some((value, Some((share, next)))) if spec.kind == Kind::Interpolated => {
                value * (1.0 - share) + next * share
            }
            Some((value, Some((share, next)))) => value + share * (next - value),
        });
        <f64 as super::whole::Number>::column(mixed.collect(), &spec.result)
    }
}

impl Mixed for i128 {
    fn results(spec: &Spec, spots: impl Iterator<Item = Option<Spot<i128>>>) -> Result<ArrayRef> {
        let mixed = |(value, next): Spot<i128>| match next {
            None => value as f64,
            Some((share, next)) if spec.kind == Kind::Interpolated => {
                value as f64 * (1.0 - share) + next as f64 * share
            }
            Some((share, next)) => value as f64 + share * next.wrapping_sub(value) as f64,
        };
        if spec.result == Type::Float64 {
            return Ok(array(spots.map(|spot| spot.map_or(f64::NAN, mixed)).collect()));
        }
        // Times and decimals need more digits than a Float64 has.
        let is_wide = spec.ty.is_decimal() || matches!(spec.ty, Type::DateTime64(..));
        let whole = spots.map(|spot| match spot {
            None => 0,
            Some((value, None | Some((0.0, _)))) => value,
            Some((value, Some((share, next)))) if is_wide => {
                between(i256::from_i128(value), i256::from_i128(next), share).as_i128()
            }
            Some(spot) => mixed(spot) as i128,
        });
        <i128 as super::whole::Number>::column(whole.collect(), &spec.result)
    }
}

/// State: the values, one after the other. One of an odd length is that of their [`Bins`].
struct Values<T> {
    /// All that are in no bin.
    values: Vec<T>,
    bins: Option<Box<Bins<T>>>,
}

impl<T> Default for Values<T> {
    fn default() -> Self {
        Values { values: Vec::new(), bins: None }
    }
}

impl<T: Spread> Values<T> {
    fn bytes(&self) -> isize {
        (self.values.capacity() * size_of::<T>() + self.bins.as_ref().map_or(0, |bins| bins.bytes())) as isize
    }

    #[inline]
    fn push(&mut self, spec: &Spec, value: T) -> Result<isize> {
        let grown = if self.values.len() == self.values.capacity() { self.make_room(spec)? } else { 0 };
        self.values.push(value);
        Ok(grown)
    }

    /// The room is a power of two, so that it ends just where the values are too many.
    #[cold]
    fn make_room(&mut self, spec: &Spec) -> Result<isize> {
        let (before, n) = (self.bytes(), self.values.len());
        if spec.may_estimate() && n >= EXACT {
            meter::tick()?;
            self.bins.get_or_insert_default().add(std::mem::replace(&mut self.values, Vec::with_capacity(EXACT)));
        } else {
            before_growth(n, n, size_of::<T>())?;
            self.values.reserve_exact(n.max(4));
        }
        Ok(self.bytes() - before)
    }

    /// The bins with all values, where there are any.
    fn all_bins(&self) -> Option<Bins<T>> {
        let mut all = self.bins.as_deref()?.clone();
        all.add(self.values.clone());
        Some(all)
    }

    /// One for each level.
    fn spots<'a>(&'a mut self, spec: &'a Spec) -> impl Iterator<Item = Option<Spot<T::Wide>>> {
        let (n, in_bins) = self.all_bins().map(Bins::into_sorted).unzip();
        if in_bins.is_none() {
            place(&mut self.values, spec, T::order);
        }
        let n = n.unwrap_or(self.values.len());
        let at = move |place: usize| in_bins.as_ref().map_or_else(|| self.values[place], |at| at(place));
        spec.levels.iter().map(move |level| {
            let (low, share) = (n > 0).then(|| position(spec.kind, *level, n))?;
            Some((at(low).wide(), share.map(|share| (share, at(low + 1).wide()))))
        })
    }
}

impl<T: Spread<Wide: Mixed>> Group for Values<T> {
    type Columns = Vec<T>;
    type Spec = Spec;
    fn columns(spec: &Spec, args: &[ArrayRef]) -> Result<Vec<T>> {
        // Wide integers are kept as floats.
        if spec.ty.is_wide() { T::all(&array(wide::floats(&args[0], &spec.ty)?)) } else { T::all(&args[0]) }
    }
    #[inline]
    fn add(&mut self, spec: &Spec, column: &Vec<T>, row: usize) -> Result<isize> {
        // NaN has no rank; ClickHouse passes over it.
        if column[row].float().is_nan() { Ok(0) } else { self.push(spec, column[row]) }
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        match self.all_bins() {
            Some(bins) => bins.save(out),
            None => self.values.iter().for_each(|value| value.wide().put(out)),
        }
        Ok(())
    }
    fn merge(&mut self, spec: &Spec, state: &[u8]) -> Result<isize> {
        let before = self.bytes();
        if spec.may_estimate() && state.len() % 2 == 1 {
            let mut bins = self.bins.take().unwrap_or_default();
            bins.merge(state)?;
            self.bins = Some(bins);
        } else {
            let mut state = Reader(state);
            while !state.is_empty() {
                self.push(spec, T::read(&mut state)?)?;
            }
        }
        Ok(self.bytes() - before)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        check_exclusive(spec)?;
        let values = <T::Wide>::results(spec, groups.iter_mut().flat_map(|group| group.spots(spec)))?;
        listed(spec, groups.len(), values)
    }
}

/// Wide numbers, all of them: only decimals are interpolated. State: 32 bytes of each.
#[derive(Default)]
struct Wides(Vec<i256>);

impl Group for Wides {
    type Columns = Vec<i256>;
    type Spec = Spec;
    fn columns(spec: &Spec, args: &[ArrayRef]) -> Result<Vec<i256>> {
        wide::numbers(&args[0], &spec.ty)
    }
    fn add(&mut self, _: &Spec, columns: &Vec<i256>, row: usize) -> Result<isize> {
        push(&mut self.0, columns[row])
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        out.extend(self.0.iter().flat_map(|v| v.to_le_bytes()));
        Ok(())
    }
    fn merge(&mut self, _: &Spec, state: &[u8]) -> Result<isize> {
        let (mut r, mut grown) = (Reader(state), 0);
        while !r.is_empty() {
            grown += push(&mut self.0, i256::from_le_bytes(r.array()?))?;
        }
        Ok(grown)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let signless = spec.ty == Type::Wide(Wide::UInt256);
        let order = |a: &i256, b: &i256| if signless { wide::unsigned(*a, *b) } else { a.cmp(b) };
        let mut out = Vec::with_capacity(groups.len() * spec.levels.len());
        for group in groups.iter_mut() {
            place(&mut group.0, spec, order);
            let (n, at) = (group.0.len(), |place: usize| group.0.get(place).copied().unwrap_or_default());
            out.extend(spec.levels.iter().map(|level| match (n > 0).then(|| position(spec.kind, *level, n)) {
                None => i256::ZERO,
                Some((low, None)) => at(low),
                Some((low, Some(share))) => between(at(low), at(low + 1), share),
            }));
        }
        listed(spec, groups.len(), wide::column(out, &spec.result)?)
    }
}
