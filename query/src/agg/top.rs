//! topK and its relatives: the values met most often, or with the largest sum of weights.
//!
//! ClickHouse counts a few times as many values as are asked for, and guesses when there are more; ours counts them all, so that
//! its answers are the ones that those guesses approximate, and their errors 0 (docs/differences.md).

use super::collect::keys;
use super::encoded::{Scratch, put_row, room_for};
use super::entries::{Entries, Place};
use super::groups::{Group, Grouped};
use super::{AGGREGATE, Aggregate, AggregateNulls, Repeats, TypeName};
use crate::expr::metered::{array_of, ask};
use crate::func::num::natives;
use crate::func::selection::select;
use crate::state::{Reader, put_bytes, put_u64, take_encoded, take_value};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};
use std::cmp::Reverse;

macro_rules! top {
    ($name:literal, $aliases:expr, $args:literal, $weights:literal, $counts:literal, $doc:literal, $example:literal) => {
        Aggregate {
            name: $name,
            aliases: $aliases,
            arity: (1 + $weights, 1 + $weights),
            parameters: (0, if $counts { 2 } else { 3 }),
            syntax: concat!($name, $args),
            description: $doc,
            examples: &[$example],
            nulls: AggregateNulls::SkipPlain,
            repeats: if $weights == 0 { Repeats::Weigh } else { Repeats::Count },
            grows: true,
            type_name: TypeName::Kept,
            infer: |p, a| Spec::of($name, p, a, $counts).map(|s| s.result()),
            create: |p, a| Ok(Grouped::<Counts>::boxed(Spec::of($name, p, a, $counts)?)),
            ..AGGREGATE
        }
    };
}

pub const AGGREGATES: &[Aggregate] = &[
    top!(
        "topK",
        &[],
        "[(n[, load_factor[, 'counts']])](x)",
        0,
        false,
        "The most frequent values, the most frequent first.",
        "SELECT topK(1)(number % 1) FROM numbers(10)"
    ),
    top!(
        "topKWeighted",
        &[],
        "[(n[, load_factor[, 'counts']])](x, weight)",
        1,
        false,
        "The values with the largest sums of weights, the largest first.",
        "SELECT topKWeighted(2)(number, number) FROM numbers(10)"
    ),
    top!(
        "approx_top_k",
        &["approx_top_count"],
        "[(n[, reserved])](x)",
        0,
        true,
        "The most frequent values with their counts.",
        "SELECT approx_top_k(1)(number % 1) FROM numbers(10)"
    ),
    top!(
        "approx_top_sum",
        &[],
        "[(n[, reserved])](x, weight)",
        1,
        true,
        "The values with the largest sums of weights, and these sums.",
        "SELECT approx_top_sum(2)(number, number) FROM numbers(10)"
    ),
];

/// As many values as can be asked for.
const MOST: i128 = 0xFF_FFFF;

/// From so many values on ClickHouse may drop counters. Of fewer, those with equal counts get its order; of more the first comes first.
const FEW: usize = 64;

struct Spec {
    wanted: usize,
    item: Type,
    /// Whether each value comes with its count and an error.
    counts: bool,
}

impl Spec {
    fn of(name: &str, parameters: &[Value], args: &[Type], counts: bool) -> Result<Spec> {
        let positive = |v: &Value| match v.as_i128() {
            Some(n @ 1..=MOST) => Ok(n as usize),
            None => {
                let text = format!("A parameter of aggregate function '{name}' is no number");
                Err(Error::new(Code::CannotConvertType, text))
            }
            _ => {
                let text = format!("A parameter is too large or zero for aggregate function '{name}'");
                Err(Error::new(Code::ArgumentOutOfBound, text))
            }
        };
        if args.get(1).is_some_and(|t| !t.is_integer()) {
            let text = format!("The second argument for aggregate function '{name}' must have integer type");
            return Err(Error::new(Code::IllegalTypeOfArgument, text));
        }
        // How much room ClickHouse keeps for values decides nothing here.
        parameters.get(1).map(positive).transpose()?;
        let asked = match parameters.get(2) {
            None => false,
            Some(Value::Bytes(text)) if **text == *b"counts" => true,
            Some(_) => {
                let text = format!("Aggregate function {name} doesn't support this third parameter: only 'counts'");
                return Err(Error::new(Code::BadArguments, text));
            }
        };
        let wanted = parameters.first().map_or(Ok(10), positive)?;
        Ok(Spec { wanted, item: args[0].clone(), counts: counts || asked })
    }

    fn result(&self) -> Type {
        if !self.counts {
            return Type::array(self.item.clone());
        }
        let sides = [("item", self.item.clone()), ("count", Type::UInt64), ("error", Type::UInt64)];
        Type::array(Type::Tuple(sides.into_iter().map(|(name, t)| (Some(name.into()), t)).collect()))
    }
}

/// A distinct value and its count, as the bytes of a state have them.
struct Entry<'a> {
    key: &'a [u8],
    count: u64,
    /// Its place among the values in the order in which they were met, which decides between equal counts.
    order: u64,
    value: &'a [u8],
}

impl<'a> Entry<'a> {
    fn take(r: &mut Reader<'a>) -> Result<Entry<'a>> {
        Ok(Entry { key: r.bytes()?, count: r.u64()?, order: r.u64()?, value: take_encoded(r)? })
    }
    fn put(&self, out: &mut Vec<u8>) {
        put_bytes(out, self.key);
        put_u64(out, self.count);
        put_u64(out, self.order);
        out.extend_from_slice(self.value);
    }
}

#[derive(Default)]
struct Counts(Entries);

impl Counts {
    /// Adds to the count of a key; its hash where it has no entry yet.
    fn raise(&mut self, key: &[u8], by: u64) -> Option<u64> {
        match self.0.find(key) {
            Place::At(start) => {
                if let Some(count) = self.0.behind_key(start).first_chunk_mut::<8>() {
                    *count = u64::from_le_bytes(*count).wrapping_add(by).to_le_bytes();
                }
                None
            }
            Place::Free(hash) => Some(hash),
        }
    }

    fn top(&self, spec: &Spec) -> Result<Value> {
        let mut all: Vec<(Reverse<u64>, u64, &[u8])> = room_for(self.0.len())?;
        let mut r = Reader(self.0.bytes());
        while !r.is_empty() {
            let entry = Entry::take(&mut r)?;
            all.push((Reverse(entry.count), entry.order, entry.value));
        }
        let wanted = spec.wanted.min(all.len());
        if (1..FEW).contains(&all.len()) {
            all.sort_unstable_by_key(|(_, order, _)| *order);
            select(&mut all, wanted - 1, &|a, b| a.0 < b.0);
            all.truncate(wanted);
            all.sort_by_key(|(count, ..)| *count);
        } else {
            if wanted < all.len() {
                all.select_nth_unstable(wanted);
            }
            all.truncate(wanted);
            all.sort_unstable();
        }
        let mut items: Vec<Value> = room_for(all.len())?;
        for (Reverse(count), _, value) in all {
            ask(value.len())?;
            let value = take_value(&mut Reader(value))?;
            items.push(match spec.counts {
                false => value,
                true => Value::Tuple([value, Value::UInt(count), Value::UInt(0)].into()),
            });
        }
        Ok(Value::Array(items.into()))
    }
}

impl Group for Counts {
    type Columns = (ArrayRef, arrow::row::Rows, Option<Vec<u64>>, Scratch);
    type Spec = Spec;
    fn columns(_: &Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((args[0].clone(), keys(&args[0])?, args.get(1).map(natives::<u64>).transpose()?, Scratch::default()))
    }
    fn add(&mut self, spec: &Spec, (column, rows, weights, scratch): &Self::Columns, row: usize) -> Result<isize> {
        let key = rows.row(row).data();
        let count = weights.as_ref().map_or(1, |w| w[row]);
        let Some(hash) = self.raise(key, count) else { return Ok(0) };
        let mut entry = scratch.borrow_mut();
        entry.clear();
        Entry { key, count, order: self.0.len() as u64, value: &[] }.put(&mut entry);
        put_row(&mut entry, column, row, &spec.item)?;
        self.0.insert(hash, &entry)
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        for start in self.0.sorted()? {
            Entry::take(&mut self.0.entry(start))?.put(out);
        }
        Ok(())
    }
    fn pass(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(self.0.bytes());
        Ok(())
    }
    fn merge(&mut self, _: &Spec, state: &[u8]) -> Result<isize> {
        let (mut r, mut bytes, mut grown) = (Reader(state), Vec::new(), 0);
        let base = self.0.len() as u64;
        while !r.is_empty() {
            let entry = Entry::take(&mut r)?;
            if let Some(hash) = self.raise(entry.key, entry.count) {
                bytes.clear();
                Entry { order: entry.order.saturating_add(base), ..entry }.put(&mut bytes);
                grown += self.0.insert(hash, &bytes)?;
            }
        }
        Ok(grown)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let lists = groups.iter().map(|g| g.top(spec)).collect::<Result<Vec<Value>>>()?;
        array_of(&lists, &spec.result())
    }
}
