//! uniqCombined, uniqCombined64 and uniqHLL12: HyperLogLog (Flajolet et al., "HyperLogLog: the analysis of a near-optimal cardinality
//! estimation algorithm") behind an exact set of hashes while there are few; and uniqUpTo.
//!
//! Hashes, sizes and corrections are ClickHouse's, so that estimates agree digit by digit. With 2^17 registers ClickHouse takes a
//! bias off estimates of up to 655,360 (Heule et al., "HyperLogLog in Practice", 2013), by a table that was measured on chDB 26.9.

use super::distinct::row_hashes;
use super::groups::{Group, Grouped};
use super::uniq_hash::{combined, folded, single, sip_hashes};
use super::{AGGREGATE, Aggregate, AggregateNulls};
use crate::func::hash_algorithms::{murmur_mix, wang_mix};
use crate::func::num::{array, changed_floats, int_shape, one_nan};
use crate::state::Reader;
use arrow::array::ArrayRef;
use olly_types::ty::Wide;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashSet;
use std::sync::LazyLock;

const BASE: Aggregate = Aggregate {
    arity: (1, usize::MAX),
    nulls: AggregateNulls::SkipPlain,
    grows: true,
    infer: |p, _| precision(p).map(|_| Type::UInt64),
    dear_to_copy: true,
    ..AGGREGATE
};

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "uniqCombined",
        nulls: AggregateNulls::SkipNullable,
        parameters: (0, 1),
        syntax: "uniqCombined[(precision)](x, …)",
        description: "Number of distinct values, estimated from hashes of 32 bits.",
        examples: &["SELECT uniqCombined(number % 7) FROM numbers(100)"],
        create: |p, a| Ok(Grouped::<Sketch>::boxed(Spec::combined(precision(p)?, a, true))),
        ..BASE
    },
    Aggregate {
        name: "uniqCombined64",
        nulls: AggregateNulls::SkipNullable,
        parameters: (0, 1),
        syntax: "uniqCombined64[(precision)](x, …)",
        description: "Number of distinct values, estimated from hashes of 64 bits.",
        examples: &["SELECT uniqCombined64(number % 7) FROM numbers(100)"],
        create: |p, a| Ok(Grouped::<Sketch>::boxed(Spec::combined(precision(p)?, a, false))),
        ..BASE
    },
    Aggregate {
        name: "uniqHLL12",
        syntax: "uniqHLL12(x, …)",
        description: "Number of distinct values, estimated with 4,096 registers.",
        examples: &["SELECT uniqHLL12(number % 7) FROM numbers(100)"],
        infer: |_, a| match a {
            // ClickHouse hashes these in ways that are not known here.
            [t @ Type::AggregateFunction(_)] => Err(Error::unsupported(format!("uniqHLL12 of {t} (use uniq)"))),
            _ => Ok(Type::UInt64),
        },
        create: |_, a| {
            let spec = Spec { types: a.to_vec(), precision: 12, bits: 32, exact: 16, kind: Kind::Hll12 };
            Ok(Grouped::<Sketch>::boxed(spec))
        },
        ..BASE
    },
    Aggregate {
        name: "uniqUpTo",
        parameters: (0, 1),
        syntax: "uniqUpTo[(n)](x, …)",
        description: "Number of distinct values up to n (5); n + 1 where there are more.",
        examples: &["SELECT uniqUpTo(3)(number) FROM numbers(100)"],
        infer: |p, _| most(p).map(|_| Type::UInt64),
        create: |p, a| Ok(Grouped::<Few>::boxed((most(p)?, hash_of_nan(a)?))),
        grows: false,
        ..BASE
    },
];

fn precision(parameters: &[Value]) -> Result<u8> {
    match parameters.first().map(Value::as_i128) {
        None => Ok(17),
        Some(Some(n @ 12..=20)) => Ok(n as u8),
        _ => {
            let text = "Parameter for aggregate function uniqCombined is out of range: [12, 20].";
            Err(Error::new(Code::ArgumentOutOfBound, text))
        }
    }
}

fn most(parameters: &[Value]) -> Result<usize> {
    match parameters.first().map(Value::as_i128) {
        None => Ok(5),
        Some(Some(n @ 0..=100)) => Ok(n as usize),
        _ => {
            let text = "Too large parameter for aggregate function uniqUpTo. Maximum: 100";
            Err(Error::new(Code::ArgumentOutOfBound, text))
        }
    }
}

/// Whose hashes and corrections.
#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Hll12,
    Combined,
}

struct Spec {
    types: Vec<Type>,
    /// 2 to this power registers.
    precision: u8,
    /// Bits of a hash.
    bits: u8,
    /// Hashes that are kept as they are.
    exact: usize,
    kind: Kind,
}

impl Spec {
    fn combined(precision: u8, types: &[Type], narrow: bool) -> Spec {
        // ClickHouse keeps all 64 bits of a text's hash here, and gives them twice the room.
        let text = matches!(types, [Type::String | Type::FixedString(_) | Type::Ipv6]);
        let bits = if narrow && !text { 32 } else { 64 };
        let exact = 1 << (precision - 5 + u8::from(bits == 32));
        Spec { types: types.to_vec(), precision, bits, exact, kind: Kind::Combined }
    }

    fn hashes(&self, args: &[ArrayRef]) -> Result<Vec<u64>> {
        let word = match (self.types.as_slice(), args) {
            ([Type::Time(None)], _) if self.kind == Kind::Hll12 => None,
            ([ty], [values]) if self.kind == Kind::Hll12 => single(ty, values)?,
            ([ty @ Type::Wide(Wide::UInt128)], [values]) => Some(sip_hashes(values, ty)?),
            // Here they are mixed once only.
            ([Type::Wide(w)], [values]) if w.is_integer() => Some(folded(values, *w)),
            ([ty], [values]) => single(ty, values)?,
            _ => None,
        };
        let text = matches!(self.types.as_slice(), [Type::String | Type::FixedString(_) | Type::Ipv6]);
        let is_mixed = matches!(self.types.as_slice(), [Type::Uuid | Type::Wide(Wide::UInt128)]);
        let hashes = match (word, self.kind) {
            (Some(words), Kind::Combined) if text || is_mixed => words,
            (Some(words), Kind::Combined) => words.into_iter().map(murmur_mix).collect(),
            (None, _) => combined(&self.types, args)?,
            (Some(mut words), Kind::Hll12) => {
                // The bits of a float are taken for a whole number, which is made a float again.
                match self.types.as_slice() {
                    [Type::Float32] => words.iter_mut().for_each(|w| *w = u64::from((*w as f32).to_bits())),
                    [Type::Float64] => words.iter_mut().for_each(|w| *w = (*w as f64).to_bits()),
                    _ => {}
                }
                // Numbers below zero have no more bits than their type.
                let own = match self.types.as_slice() {
                    [Type::Enum8(_)] => 8,
                    [Type::Enum16(_)] => 16,
                    [Type::Date32] => 32,
                    [ty] => int_shape(ty).map_or(64, |(_, bytes)| u32::from(bytes) * 8),
                    _ => 64,
                };
                words.into_iter().map(|w| u64::from(wang_mix(w & (u64::MAX >> (64 - own))))).collect()
            }
        };
        let mask = if self.bits == 32 { u64::from(u32::MAX) } else { u64::MAX };
        Ok(hashes.into_iter().map(|h| h & mask).collect())
    }
}

/// State: a byte that says which, then the hashes, or the registers.
enum Sketch {
    Exact(HashSet<u64>),
    Registers(Box<Registers>),
}

/// The longest run of zeros of each register, with the sums that an estimate needs: a window asks for one after each row.
struct Registers {
    ranks: Vec<u8>,
    /// Of 2^(64 - rank), and of the ranks that are 0. None until it is asked for, and after a merge.
    sums: Option<(u128, usize)>,
}

impl Registers {
    fn new(ranks: Vec<u8>) -> Box<Registers> {
        Box::new(Registers { ranks, sums: None })
    }

    /// Exactly: the smallest share is 2^-53.
    fn share(rank: u8) -> u128 {
        1 << (64 - u32::from(rank).min(64))
    }

    fn raise(&mut self, register: usize, rank: u8) {
        let Some(own) = self.ranks.get_mut(register).filter(|own| **own < rank) else { return };
        if let Some((sum, zeros)) = &mut self.sums {
            *sum -= Registers::share(*own) - Registers::share(rank);
            *zeros -= usize::from(*own == 0);
        }
        *own = rank;
    }

    fn sums(&mut self) -> (u128, usize) {
        let ranks = || self.ranks.iter().copied();
        let all = || (ranks().map(Registers::share).sum(), ranks().filter(|rank| *rank == 0).count());
        let sums = self.sums.unwrap_or_else(all);
        *self.sums.insert(sums)
    }
}

impl Default for Sketch {
    fn default() -> Self {
        Sketch::Exact(HashSet::new())
    }
}

/// Bytes of a hash in its table.
const ENTRY: usize = 12;

impl Sketch {
    fn insert(&mut self, spec: &Spec, hash: u64) -> isize {
        match self {
            Sketch::Exact(hashes) => {
                // Of uniqHLL12 a hash that is there already does not end the exact phase.
                let known = spec.kind == Kind::Hll12 && hashes.contains(&hash);
                if known || hashes.len() < spec.exact {
                    let before = hashes.capacity();
                    hashes.insert(hash);
                    return ((hashes.capacity() - before) * ENTRY) as isize;
                }
                let before = hashes.capacity() * ENTRY;
                let all = std::mem::take(hashes);
                *self = Sketch::Registers(Registers::new(vec![0; 1 << spec.precision]));
                all.into_iter().chain([hash]).for_each(|h| {
                    self.insert(spec, h);
                });
                (1isize << spec.precision) - before as isize
            }
            Sketch::Registers(registers) => {
                let tail = hash >> spec.precision;
                let longest = u32::from(spec.bits - spec.precision) + 1;
                let rank = if tail == 0 { longest } else { tail.trailing_zeros() + 1 };
                registers.raise((hash & ((1 << spec.precision) - 1)) as usize, rank as u8);
                0
            }
        }
    }

    fn size(&mut self, spec: &Spec) -> u64 {
        let (sum, zeros) = match self {
            Sketch::Exact(hashes) => return hashes.len() as u64,
            Sketch::Registers(registers) => registers.sums(),
        };
        let m = f64::from(1u32 << spec.precision);
        let raw = 0.7213 / (1.0 + 1.079 / m) * m * m / (sum as f64 / 2f64.powi(64));
        let linear = if zeros == 0 { raw } else { m * (m.ln() - (zeros as f64).ln()) };
        let estimate = if raw > 2f64.powi(32) / 30.0 {
            raw
        } else if spec.kind == Kind::Combined && spec.precision == 17 {
            match (linear < THRESHOLD, raw <= 5.0 * m) {
                (true, _) => linear,
                (false, false) => raw,
                (false, true) => raw - bias(raw),
            }
        } else if raw <= 2.5 * m {
            linear
        } else {
            raw
        };
        (estimate + 0.5) as u64
    }
}

/// Linear estimates below this stand as they are, with 2^17 registers.
const THRESHOLD: f64 = 177_700.0;

/// Ascending raw estimates with their biases, as `tests/clients/uniq_biases.py` prints them.
static BIASES: LazyLock<Vec<(f64, f64)>> = LazyLock::new(|| {
    let pair = |(raw, bias): (&str, &str)| raw.parse().ok().zip(bias.parse().ok());
    include_str!("uniq_biases.tsv").lines().filter_map(|line| pair(line.split_once('\t')?)).collect()
});

/// Linear between the two neighbours in the table; beyond its ends, by the last two.
fn bias(raw: f64) -> f64 {
    let next = BIASES.partition_point(|(own, _)| *own < raw).clamp(1, BIASES.len() - 1);
    let Some(&[(x, y), (to_x, to_y)]) = BIASES.get(next - 1..=next) else { return 0.0 };
    y + (to_y - y) * (raw - x) / (to_x - x)
}

impl Group for Sketch {
    type Columns = Vec<u64>;
    type Spec = Spec;
    fn columns(spec: &Spec, args: &[ArrayRef]) -> Result<Vec<u64>> {
        spec.hashes(args)
    }
    fn add(&mut self, spec: &Spec, hashes: &Vec<u64>, row: usize) -> Result<isize> {
        Ok(self.insert(spec, hashes[row]))
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        match self {
            Sketch::Exact(hashes) => {
                out.push(0);
                let mut all: Vec<u64> = hashes.iter().copied().collect();
                all.sort_unstable();
                all.iter().for_each(|h| out.extend_from_slice(&h.to_le_bytes()));
            }
            Sketch::Registers(registers) => {
                out.push(1);
                out.extend_from_slice(&registers.ranks);
            }
        }
        Ok(())
    }
    fn merge(&mut self, spec: &Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let mut grown = 0;
        if r.array::<1>()? == [0] {
            while !r.is_empty() {
                let hash = u64::from_le_bytes(r.array()?);
                // A longer one would give registers that no merge takes.
                if spec.bits == 32 && u32::try_from(hash).is_err() {
                    return Err(Error::new(Code::CorruptedData, "hashes of another sketch"));
                }
                grown += self.insert(spec, hash);
            }
            return Ok(grown);
        }
        let longest = spec.bits - spec.precision + 1;
        if r.0.len() != 1 << spec.precision || r.0.iter().any(|rank| *rank > longest) {
            return Err(Error::new(Code::CorruptedData, "registers of another sketch"));
        }
        if let Sketch::Exact(hashes) = self {
            let own = std::mem::take(hashes);
            *self = Sketch::Registers(Registers::new(r.0.to_vec()));
            own.into_iter().for_each(|h| {
                self.insert(spec, h);
            });
            return Ok(1 << spec.precision);
        }
        if let Sketch::Registers(own) = self {
            own.ranks.iter_mut().zip(r.0).for_each(|(a, b)| *a = (*a).max(*b));
            own.sums = None;
        }
        Ok(0)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        Ok(array(groups.iter_mut().map(|g| g.size(spec)).collect::<Vec<u64>>()))
    }
}

/// Hashes of distinct rows, one more than are counted at most.
#[derive(Default)]
struct Few(Vec<u128>);

/// Floats with one 0 and one NaN; None for other arguments.
fn plain_floats(args: &[ArrayRef]) -> Option<ArrayRef> {
    let [values] = args else { return None };
    changed_floats(values, |f| one_nan(f + 0.0))
}

/// A float that stands alone is compared as a number: this hash equals none, not even itself.
fn hash_of_nan(types: &[Type]) -> Result<Option<u128>> {
    let nan = match types {
        [Type::Float32] => array(vec![f32::NAN]),
        [Type::Float64] => array(vec![f64::NAN]),
        _ => return Ok(None),
    };
    Ok(row_hashes(&[nan])?.pop())
}

impl Few {
    fn insert(&mut self, (most, nan): &(usize, Option<u128>), hash: u128) -> isize {
        if self.0.len() > *most || self.0.contains(&hash) && *nan != Some(hash) {
            return 0;
        }
        self.0.push(hash);
        size_of::<u128>() as isize
    }
}

impl Group for Few {
    type Columns = Vec<u128>;
    /// How many are counted, and [`hash_of_nan`].
    type Spec = (usize, Option<u128>);
    fn columns(_: &Self::Spec, args: &[ArrayRef]) -> Result<Vec<u128>> {
        plain_floats(args).map_or_else(|| row_hashes(args), |floats| row_hashes(&[floats]))
    }
    fn add(&mut self, spec: &Self::Spec, hashes: &Vec<u128>, row: usize) -> Result<isize> {
        Ok(self.insert(spec, hashes[row]))
    }
    fn save(&self, _: &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        self.0.iter().for_each(|h| out.extend_from_slice(&h.to_le_bytes()));
        Ok(())
    }
    fn merge(&mut self, spec: &Self::Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let mut grown = 0;
        while !r.is_empty() {
            grown += self.insert(spec, u128::from_le_bytes(r.array()?));
        }
        Ok(grown)
    }
    fn finish(_: &Self::Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        Ok(array(groups.iter().map(|g| g.0.len() as u64).collect::<Vec<u64>>()))
    }
}
