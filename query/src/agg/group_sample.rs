//! groupArraySample: some of a group's values by chance, those that ClickHouse's generator picks for the same seed (Vitter's algorithm
//! R over O'Neill's "PCG", of 32 bits).

use super::groups::{Group, Grouped, push, value_heap};
use super::{AGGREGATE, Aggregate, AggregateNulls, TypeName};
use crate::expr::metered::{array_of, value_at};
use crate::state::{Reader, put_u64, put_value, take_value};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

pub const AGGREGATES: &[Aggregate] = &[Aggregate {
    name: "groupArraySample",
    sees_order: true,
    nulls: AggregateNulls::SkipPlain,
    parameters: (0, 2),
    syntax: "groupArraySample(size[, seed])(x)",
    description: "As many values of all as the size says, each as likely as the others. The same seed gives the same sample; without \
                  one it is the same each time too.",
    examples: &["SELECT groupArraySample(3, 123456)(number) FROM numbers(20)"],
    grows: true,
    type_name: TypeName::Kept,
    infer: |p, a| size_and_seed(p).map(|_| Type::array(a[0].clone())),
    create: |p, a| {
        let (size, seed) = size_and_seed(p)?;
        Ok(Grouped::<Sample>::boxed(Spec { size, seed, ty: a[0].clone() }))
    },
    ..AGGREGATE
}];

struct Spec {
    size: u64,
    seed: u64,
    ty: Type,
}

fn size_and_seed(parameters: &[Value]) -> Result<(u64, u64)> {
    const SEED: u64 = 123_456;
    let positive = |v: &Value| match v.as_i128() {
        Some(n) if n > 0 => Ok(n as u64),
        _ => {
            let text = "Parameter for aggregate function groupArraySample should be positive number";
            Err(Error::new(Code::BadArguments, text))
        }
    };
    match parameters {
        [size] => Ok((positive(size)?, SEED)),
        [size, seed] => Ok((positive(size)?, positive(seed)?)),
        _ => {
            let text = "Incorrect number of parameters for aggregate function groupArraySample, should be 1 or 2";
            Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text))
        }
    }
}

/// A multiplicative generator whose upper bits say which of the others are given.
struct Pcg(u64);

impl Pcg {
    fn new(seed: u64) -> Pcg {
        Pcg(seed | 3)
    }
    fn below(&mut self, limit: u64) -> u64 {
        let mut next = || {
            let state = self.0;
            self.0 = state.wrapping_mul(6_364_136_223_846_793_005);
            let shift = 22 + (state >> 61);
            ((state ^ (state >> 22)) >> shift) & u64::from(u32::MAX)
        };
        if limit <= u64::from(u32::MAX) { next() % limit } else { ((next() << 32) + next()) % limit }
    }
}

/// State: values met, the generator's state, then the sample.
#[derive(Default)]
struct Sample {
    values: Vec<Value>,
    met: u64,
    chance: Option<Pcg>,
}

impl Sample {
    fn chance(&mut self, spec: &Spec, limit: u64) -> u64 {
        self.chance.get_or_insert_with(|| Pcg::new(spec.seed)).below(limit)
    }

    /// Takes a value in, or leaves it out; by how many bytes the sample grew.
    fn offer(&mut self, spec: &Spec, value: impl FnOnce() -> Result<Value>) -> Result<isize> {
        self.met = self.met.saturating_add(1);
        if (self.values.len() as u64) < spec.size {
            let value = value()?;
            return Ok(value_heap(&value) as isize + push(&mut self.values, value)?);
        }
        let place = self.chance(spec, self.met);
        match self.values.get_mut(place as usize) {
            Some(slot) => {
                let old = std::mem::replace(slot, value()?);
                Ok(value_heap(slot) as isize - value_heap(&old) as isize)
            }
            None => Ok(0),
        }
    }

    fn heap(&self) -> isize {
        (self.values.capacity() * size_of::<Value>() + self.values.iter().map(value_heap).sum::<usize>()) as isize
    }
}

impl Group for Sample {
    type Columns = ArrayRef;
    type Spec = Spec;
    fn columns(_: &Spec, args: &[ArrayRef]) -> Result<ArrayRef> {
        Ok(args[0].clone())
    }
    fn add(&mut self, spec: &Spec, column: &ArrayRef, row: usize) -> Result<isize> {
        self.offer(spec, || value_at(column, row, &spec.ty))
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        if self.met > 0 {
            put_u64(out, self.met);
            put_u64(out, self.chance.as_ref().map_or(0, |c| c.0));
            self.values.iter().for_each(|v| put_value(out, v));
        }
        Ok(())
    }
    fn merge(&mut self, spec: &Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let (met, chance) = (r.u64()?, r.u64()?);
        let before = self.heap();
        let mut other = Sample { values: Vec::new(), met, chance: (chance != 0).then_some(Pcg(chance)) };
        while !r.is_empty() {
            other.values.push(take_value(&mut r)?);
        }
        if self.met <= spec.size && met > spec.size {
            std::mem::swap(self, &mut other);
        }
        if other.met <= spec.size {
            // All values of that side.
            for value in other.values {
                self.offer(spec, || Ok(value))?;
            }
        } else {
            // Each place is the other side's as often as that side had of all values.
            self.met = self.met.saturating_add(other.met);
            for (place, value) in other.values.into_iter().enumerate() {
                let theirs = self.chance(spec, self.met) < other.met;
                if let Some(slot) = self.values.get_mut(place).filter(|_| theirs) {
                    *slot = value;
                }
            }
        }
        Ok(self.heap() - before)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let lists: Vec<Value> = groups.iter().map(|g| Value::Array(g.values.as_slice().into())).collect();
        array_of(&lists, &Type::array(spec.ty.clone()))
    }
}
