//! quantileBFloat16 and quantileBFloat16Weighted: of values rounded to the upper half of a Float32, which are few.

use super::groups::{Group, Grouped, Seeded, sorted, tally};
use super::quantile::result_type;
use super::sampled::{Spec, is_taken, sampled};
use super::weighted::whole_weight;
use super::whole::Word;
use super::{AGGREGATE, Aggregate};
use crate::func::num::{illegal, natives};
use crate::state::Reader;
use arrow::array::ArrayRef;
use olly_types::{Result, Type};
use std::collections::HashMap;

const PLAIN: [Aggregate; 2] = sampled!(
    "quantileBFloat16",
    "quantilesBFloat16",
    "medianBFloat16",
    "(x)",
    1,
    "Value at a level among values rounded to 8 binary digits.",
    value_type,
    Grouped::<Counts>::boxed
);
const WEIGHTED: [Aggregate; 2] = sampled!(
    "quantileBFloat16Weighted",
    "quantilesBFloat16Weighted",
    "medianBFloat16Weighted",
    "(x, weight)",
    2,
    "quantileBFloat16, where each value counts as often as its weight says.",
    value_type,
    Grouped::<Counts>::boxed
);

pub const AGGREGATES: [&[Aggregate]; 2] = [&PLAIN, &WEIGHTED];

fn value_type(name: &str, args: &[Type]) -> Result<Type> {
    if let Some(weight) = args.get(1) {
        whole_weight(name, weight)?;
    }
    match &args[0] {
        t if t.is_number() => Ok(Type::Float64),
        t if is_taken(t) => Ok(t.clone()),
        t => Err(illegal(t, name)),
    }
}

/// How often each value was met, by the upper bits of it. State: pairs by ascending bits.
#[derive(Default)]
struct Counts(HashMap<u32, u64, Seeded>);

impl Group for Counts {
    type Columns = (Vec<f32>, Option<Vec<u64>>);
    type Spec = Spec;
    fn columns(_: &Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((natives(&args[0])?, args.get(1).map(natives::<u64>).transpose()?))
    }
    fn add(&mut self, _: &Spec, (values, weights): &Self::Columns, row: usize) -> Result<isize> {
        let value = values[row];
        if value.is_nan() {
            return Ok(0);
        }
        tally(&mut self.0, value.to_bits() >> 16, weights.as_ref().map_or(1, |w| w[row]))
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        sorted(&self.0).into_iter().for_each(|(bits, count)| (*bits, *count).put(out));
        Ok(())
    }
    fn merge(&mut self, _: &Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let mut grown = 0;
        while !r.is_empty() {
            let (bits, count) = <(u32, u64)>::take(&mut r)?;
            grown += tally(&mut self.0, bits & u32::from(u16::MAX), count)?;
        }
        Ok(grown)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let mut out = Vec::with_capacity(groups.len() * spec.levels.len());
        for group in groups {
            let mut values: Vec<(f32, f64)> =
                sorted(&group.0).into_iter().map(|(bits, count)| (f32::from_bits(bits << 16), *count as f64)).collect();
            // 0 and -0 are equal here.
            values.sort_by(|a, b| (a.0 + 0.0).total_cmp(&(b.0 + 0.0)));
            let all: f64 = values.iter().map(|(_, count)| count).sum();
            for level in &spec.levels {
                let (wanted, mut met) = ((all * level).ceil(), 0.0);
                let reached = |(_, count): &&(f32, f64)| {
                    met += count;
                    met >= wanted
                };
                let value = values.iter().find(reached).or(values.last());
                out.push(value.map_or(f64::NAN, |(value, _)| f64::from(*value)));
            }
        }
        spec.listed(out)
    }
}
