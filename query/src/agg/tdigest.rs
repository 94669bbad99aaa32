//! quantileTDigest and its kin: quantiles out of a t-digest (Dunning, "Computing extremely accurate quantiles using t-digests").
//!
//! ClickHouse's variant, step by step, so that answers over equal rows in equal order are equal digit by digit: means and weights
//! in 32 bits, sums in 64; neighbours are joined while their weight is at most `4 q (1 - q) / 100` of the whole.

use super::groups::{Group, Grouped, before_growth};
use super::quantile::{levels, listed_as, result_type};
use super::{AGGREGATE, Aggregate, States, TypeName};
use crate::func::num::{array, illegal, natives};
use crate::state::{Reader, put_u64};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

macro_rules! digest {
    ($name:literal $aliases:expr, $many:literal, $levels:literal, $args:literal, $arity:literal, $example:literal) => {
        Aggregate {
            name: $name,
            aliases: $aliases,
            arity: ($arity, $arity),
            parameters: (0, if $many { usize::MAX } else { 1 }),
            syntax: concat!($name, $levels, "(", $args, ")"),
            description: "Value at a level out of a t-digest: approximate, in little memory.",
            examples: &[concat!("SELECT ", $name, "(0.5)(", $example, ") FROM numbers(10)")],
            infer: |p, a| infer(p, a, $many, $name),
            create: |p, a| create(p, a, $many),
            grows: true,
            type_name: TypeName::KeptUnlessFloat,
            ..AGGREGATE
        }
    };
}

pub const AGGREGATES: &[Aggregate] = &[
    digest!("quantileTDigest" & ["medianTDigest"], false, "[(level)]", "x", 1, "number"),
    digest!("quantilesTDigest" & [], true, "(level, …)", "x", 1, "number"),
    digest!("quantileTDigestWeighted" & ["medianTDigestWeighted"], false, "[(level)]", "x, weight", 2, "number, 2"),
    digest!("quantilesTDigestWeighted" & [], true, "(level, …)", "x, weight", 2, "number, 2"),
];

fn infer(parameters: &[Value], args: &[Type], many: bool, name: &str) -> Result<Type> {
    result_type(parameters, many, value_type(args, name))
}

fn value_type(args: &[Type], name: &str) -> Result<Type> {
    if let Some(weight) = args.get(1)
        && !matches!(weight, Type::UInt8 | Type::UInt16 | Type::UInt32 | Type::UInt64 | Type::Bool)
    {
        let text =
            format!("Second argument (weight) for function {name} must be unsigned integer, but it has type {weight}.");
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    }
    match &args[0] {
        t if t.is_number() => Ok(Type::Float32),
        t @ (Type::Date | Type::DateTime(_)) => Ok(t.clone()),
        t => Err(illegal(t, name)),
    }
}

fn create(parameters: &[Value], args: &[Type], many: bool) -> Result<Box<dyn States>> {
    let item = if args[0].is_temporal() { args[0].clone() } else { Type::Float32 };
    Ok(Grouped::<Digest>::boxed((levels(parameters)?, many, item)))
}

/// Points that are not joined yet before that is tried, and the most centroids that stay.
const MOST: usize = 2048;
const EPSILON: f32 = 0.01;

#[derive(Clone, Copy, Debug, PartialEq)]
struct Centroid {
    mean: f32,
    weight: f32,
}

#[derive(Default)]
struct Digest {
    centroids: Vec<Centroid>,
    /// Weight of all.
    weight: f64,
    /// Centroids that came since the last [`Digest::compress`].
    fresh: usize,
}

/// The centroid that takes in its right neighbours, in more digits than it is kept in.
struct Joined {
    mean: f64,
    weight: f64,
}

impl Joined {
    fn of(c: Centroid) -> Joined {
        Joined { mean: f64::from(c.mean), weight: f64::from(c.weight) }
    }
    fn take(&mut self, c: Centroid) -> Centroid {
        let (mean, weight) = (f64::from(c.mean), f64::from(c.weight));
        self.weight += weight;
        // Infinities of one sign stay what they are.
        if mean != self.mean {
            self.mean += weight * (mean - self.mean) / self.weight;
        }
        Centroid { mean: self.mean as f32, weight: self.weight as f32 }
    }
}

impl Digest {
    fn push(&mut self, c: Centroid) -> Result<isize> {
        let before = self.centroids.capacity();
        before_growth(self.centroids.len(), before, size_of::<Centroid>())?;
        self.centroids.push(c);
        self.weight += f64::from(c.weight);
        self.fresh += 1;
        if self.fresh > MOST {
            self.compress();
        }
        Ok((self.centroids.capacity() - before) as isize * size_of::<Centroid>() as isize)
    }

    /// Joins neighbours, where `joins` says so of (weight before the left one, left, right).
    fn join(&mut self, mut joins: impl FnMut(f64, &Joined, Centroid) -> bool) {
        let Some(first) = self.centroids.first() else { return };
        let (mut left, mut at, mut before) = (Joined::of(*first), 0, 0.0f64);
        for right in 1..self.centroids.len() {
            let c = self.centroids[right];
            if joins(before, &left, c) {
                self.centroids[at] = left.take(c);
            } else {
                // What is kept of it, which has fewer digits.
                before += f64::from(self.centroids[at].weight);
                at += 1;
                self.centroids[at] = c;
                left = Joined::of(c);
            }
        }
        self.weight = before + left.weight;
        self.centroids.truncate(at + 1);
    }

    fn compress(&mut self) {
        if self.fresh > 0 {
            self.centroids.sort_by(|a, b| a.mean.total_cmp(&b.mean));
            let all = self.weight;
            let most = all * f64::from(EPSILON) * 4.0;
            self.join(|before, left, right| {
                let weight = f64::from(right.weight);
                let share = |q: f64| q * (1.0 - q);
                let here = share((before + left.weight * 0.5) / all);
                let there = share((before + left.weight + weight * 0.5) / all);
                let finite = left.mean == f64::from(right.mean) || left.mean.is_finite() && right.mean.is_finite();
                left.weight + weight <= most * here.min(there) && finite
            });
            self.fresh = 0;
        }
        if self.centroids.len() > MOST {
            // Weights that differ so much that few could be joined: as many neighbours at a time as make it few enough.
            let (batch, mut taken) = (self.centroids.len().div_ceil(MOST), 0);
            self.join(|_, _, _| {
                taken = (taken + 1) % batch;
                taken != 0
            });
            self.centroids.retain(|c| !c.mean.is_nan());
        }
    }

    fn quantile(&self, level: f64) -> f32 {
        let (Some(first), Some(last)) = (self.centroids.first(), self.centroids.last()) else { return f32::NAN };
        let wanted = level * self.weight;
        let (mut before, mut place, mut previous) = (0.0f32, 0.0f64, *first);
        for c in &self.centroids {
            // The middle of its weight; a single value stands at its end.
            let middle = f64::from(before) + f64::from(c.weight) * 0.5;
            if middle >= wanted {
                let left = place + if previous.weight == 1.0 { 0.5 } else { 0.0 };
                let right = middle - if c.weight == 1.0 { 0.5 } else { 0.0 };
                return if wanted <= left {
                    previous.mean
                } else if wanted >= right {
                    c.mean
                } else {
                    // As in ClickHouse the places have 32 bits, and their quotient 64.
                    let [x, left, right] = [wanted, left, right].map(|place| f64::from(place as f32));
                    let share = (x - left) / (right - left);
                    ((1.0 - share) * f64::from(previous.mean) + share * f64::from(c.mean)) as f32
                };
            }
            before += c.weight;
            (place, previous) = (middle, *c);
        }
        last.mean
    }
}

impl Group for Digest {
    /// Values and weights in 32 bits.
    type Columns = (Vec<f32>, Option<Vec<f32>>);
    /// Levels, whether the result is a list, and the type of its values.
    type Spec = (Vec<f64>, bool, Type);
    fn columns(_: &Self::Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((natives(&args[0])?, args.get(1).map(natives).transpose()?))
    }
    fn add(&mut self, _: &Self::Spec, (values, weights): &Self::Columns, row: usize) -> Result<isize> {
        let (mean, weight) = (values[row], weights.as_ref().map_or(1.0, |w| w[row]));
        if mean.is_nan() || weight == 0.0 { Ok(0) } else { self.push(Centroid { mean, weight }) }
    }
    fn save(&self, _: &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        put_u64(out, self.weight.to_bits());
        put_u64(out, self.fresh as u64);
        for c in &self.centroids {
            out.extend(c.mean.to_le_bytes());
            out.extend(c.weight.to_le_bytes());
        }
        Ok(())
    }
    fn merge(&mut self, _: &Self::Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let (weight, fresh) = (f64::from_bits(r.u64()?), r.u64()? as usize);
        let alone = self.centroids.is_empty();
        let mut grown = 0;
        while !r.is_empty() {
            let c = Centroid { mean: f32::from_le_bytes(r.array()?), weight: f32::from_le_bytes(r.array()?) };
            if alone {
                // As it was: nothing is joined for having been moved.
                before_growth(self.centroids.len(), self.centroids.capacity(), size_of::<Centroid>())?;
                self.centroids.push(c);
                grown += size_of::<Centroid>() as isize;
            } else {
                grown += self.push(c)?;
            }
        }
        if alone {
            (self.weight, self.fresh) = (weight, fresh);
        }
        Ok(grown)
    }
    fn finish((levels, many, item): &Self::Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let mut out = Vec::with_capacity(groups.len() * levels.len());
        for group in groups.iter_mut() {
            group.compress();
            out.extend(levels.iter().map(|level| group.quantile(*level)));
        }
        // Of a time the 24 highest bits are right.
        let values = match item {
            Type::Date => array(out.into_iter().map(|v| v as u16).collect::<Vec<u16>>()),
            // The last two minutes are rounded up to 2^32, which wraps in ClickHouse's lists.
            Type::DateTime(_) if *many => array(out.into_iter().map(|v| v as u64 as u32).collect::<Vec<u32>>()),
            Type::DateTime(_) => array(out.into_iter().map(|v| v as u32).collect::<Vec<u32>>()),
            _ => array(out),
        };
        if *many { listed_as(levels.len(), item, groups.len(), values) } else { Ok(values) }
    }
}
