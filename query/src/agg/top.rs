//! topK and its relatives: the values met most often, or with the largest sum of weights.
//!
//! ClickHouse counts a few times as many values as are asked for, and guesses when there are more. Ours counts all while they take no
//! more than [`ROOM`] (docs/differences.md). Beyond that the rarer half is dropped: Misra and Gries' summary, in the form of Anderson
//! et al., "A High-Performance Algorithm for Identifying Frequent Items in Data Streams", 2017.
//!
//! Invariant: a value without an entry was met `floor` times at most, and one with an entry from `seen` to `floor + excess` times.

use super::encoded::{Scratch, put_row, room_for};
use super::entries::{Entries, Key, RowKeys};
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
            // `Spec::of` tells of too many, with another code.
            parameters: (0, usize::MAX),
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

/// Bytes of a group's entries up to which none is dropped, and fewest counters however long the values are.
const ROOM: usize = 4 << 20;
const COUNTERS: usize = 256;
/// ClickHouse's counters for each value that is asked for, unless it is told.
const LOAD_FACTOR: usize = 3;

struct Spec {
    wanted: usize,
    /// Entries are dropped only of more than twice so many.
    counters: usize,
    item: Type,
    /// Whether each value comes with its count and an error.
    counts: bool,
}

impl Spec {
    fn of(name: &str, parameters: &[Value], args: &[Type], counts: bool) -> Result<Spec> {
        // A fraction is cut off.
        let whole = |v: &Value| match v {
            Value::Float(f) => (0.0..u64::MAX as f64).contains(f).then_some(*f as i128),
            other => other.as_i128(),
        };
        let positive = |v: &Value| match whole(v) {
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
        if parameters.len() > 3 {
            let text = format!("Aggregate function '{name}' requires three parameters or less");
            return Err(Error::new(Code::TooManyArgumentsForFunction, text));
        }
        let room = parameters.get(1).map(positive).transpose()?;
        let asked = match parameters.get(2) {
            None => false,
            Some(Value::Bytes(text)) if **text == *b"counts" => true,
            Some(_) => {
                let text = format!("Aggregate function {name} doesn't support this third parameter: only 'counts'");
                return Err(Error::new(Code::BadArguments, text));
            }
        };
        let wanted = parameters.first().map_or(Ok(10), positive)?;
        let counters =
            room.filter(|_| counts).unwrap_or(wanted * room.unwrap_or(LOAD_FACTOR)).max(wanted).max(COUNTERS);
        Ok(Spec { wanted, counters, item: args[0].clone(), counts: counts || asked })
    }

    fn result(&self) -> Type {
        if !self.counts {
            return Type::array(self.item.clone());
        }
        let sides = [("item", self.item.clone()), ("count", Type::UInt64), ("error", Type::UInt64)];
        Type::array(Type::Tuple(sides.into_iter().map(|(name, t)| (Some(name.into()), t)).collect()))
    }
}

/// A distinct value and its counts, as the bytes of a state have them.
struct Entry<'a> {
    key: &'a [u8],
    excess: u64,
    /// How often it was met while it had an entry.
    seen: u64,
    /// Its place among the values in the order in which they were met, until some are dropped. It decides between equal counts.
    order: u64,
    value: &'a [u8],
}

/// The bytes of an entry.
#[derive(Clone, Copy, PartialEq)]
enum Layout {
    /// With one count for both.
    Exact,
    Estimated,
}

/// What a state of estimates begins with: no key is so long.
const ESTIMATES: [u8; 8] = [0xff; 8];

impl<'a> Entry<'a> {
    fn take(r: &mut Reader<'a>, layout: Layout) -> Result<Entry<'a>> {
        let (key, excess) = (r.bytes()?, r.u64()?);
        let seen = if layout == Layout::Exact { excess } else { r.u64()? };
        Ok(Entry { key, excess, seen, order: r.u64()?, value: take_encoded(r)? })
    }
    fn put(&self, out: &mut Vec<u8>, layout: Layout) {
        put_bytes(out, self.key);
        put_u64(out, self.excess);
        if layout == Layout::Estimated {
            put_u64(out, self.seen);
        }
        put_u64(out, self.order);
        out.extend_from_slice(self.value);
    }
    /// The least is that of the most frequent value.
    fn rank(&self) -> (Reverse<(u64, u64)>, u64, &'a [u8]) {
        (Reverse((self.excess, self.seen)), self.order, self.value)
    }
}

/// State: exact entries by ascending keys; or [`ESTIMATES`], the floor, and estimated ones.
#[derive(Default)]
struct Counts {
    /// As estimates.
    entries: Entries,
    floor: u64,
    /// Bytes that stayed when entries were last dropped. Half as many must come before they are copied again.
    stayed: usize,
}

impl Counts {
    /// Adds to both counts of a key, if it has an entry.
    #[inline]
    fn raise(&mut self, key: Key<'_>, by: [u64; 2]) -> bool {
        let Some(start) = self.entries.find(key) else { return false };
        for (count, by) in self.entries.behind_key(start).as_chunks_mut::<8>().0.iter_mut().zip(by) {
            *count = u64::from_le_bytes(*count).wrapping_add(by).to_le_bytes();
        }
        true
    }

    /// By how many bytes the heap use grew.
    fn insert(&mut self, spec: &Spec, key: Key<'_>, entry: &[u8]) -> Result<isize> {
        let grown = self.entries.insert(key, entry)?;
        if self.entries.bytes().len() > ROOM.max(self.stayed * 3 / 2) && self.entries.len() > 2 * spec.counters {
            self.drop_rare(spec)?;
        }
        Ok(grown)
    }

    fn take_in(&mut self, spec: &Spec, entries: &[u8], layout: Layout) -> Result<isize> {
        let (mut bytes, mut grown, base) = (Vec::new(), 0, self.entries.len() as u64);
        let mut r = Reader(entries);
        while !r.is_empty() {
            let entry = Entry::take(&mut r, layout)?;
            let key = Key::of(entry.key);
            if !self.raise(key, [entry.excess, entry.seen]) {
                bytes.clear();
                Entry { order: entry.order.saturating_add(base), ..entry }.put(&mut bytes, Layout::Estimated);
                grown += self.insert(spec, key, &bytes)?;
            }
        }
        Ok(grown)
    }

    /// The median count joins the floor. Entries above it stay, and so many others that the answer has its length.
    #[cold]
    fn drop_rare(&mut self, spec: &Spec) -> Result<()> {
        crate::expr::meter::tick()?;
        let mut all = self.all()?;
        let half = all.len() / 2;
        let median = all.select_nth_unstable_by_key(half, Entry::rank).1.excess;
        all[..=half].select_nth_unstable_by_key(spec.wanted, Entry::rank);
        let kept = all.into_iter().enumerate().filter(|(place, entry)| *place < spec.wanted || entry.excess > median);
        let mut rest = room_for(self.entries.bytes().len())?;
        for (order, (_, entry)) in (0..).zip(kept) {
            Entry { excess: entry.excess - median, order, ..entry }.put(&mut rest, Layout::Estimated);
        }
        (self.floor, self.stayed) = (self.floor.saturating_add(median), rest.len());
        self.entries.clear();
        self.take_in(spec, &rest, Layout::Estimated).map(drop)
    }

    fn all(&self) -> Result<Vec<Entry<'_>>> {
        let (mut all, mut r) = (room_for(self.entries.len())?, Reader(self.entries.bytes()));
        while !r.is_empty() {
            all.push(Entry::take(&mut r, Layout::Estimated)?);
        }
        Ok(all)
    }

    fn begin_estimates(&self, out: &mut Vec<u8>) {
        out.extend(ESTIMATES);
        put_u64(out, self.floor);
    }

    fn top(&self, spec: &Spec) -> Result<Value> {
        let mut all: Vec<_> = self.all()?.into_iter().map(|entry| entry.rank()).collect();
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
        for (Reverse((excess, seen)), _, value) in all {
            let count = excess.saturating_add(self.floor);
            ask(value.len())?;
            let value = take_value(&mut Reader(value))?;
            items.push(match spec.counts {
                false => value,
                true => Value::Tuple([value, Value::UInt(count), Value::UInt(count.saturating_sub(seen))].into()),
            });
        }
        Ok(Value::Array(items.into()))
    }
}

impl Group for Counts {
    type Columns = (ArrayRef, RowKeys, Option<Vec<u64>>, Scratch);
    type Spec = Spec;
    fn columns(_: &Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((args[0].clone(), RowKeys::of(&args[0])?, args.get(1).map(natives::<u64>).transpose()?, Scratch::default()))
    }
    fn touch(&self, (_, keys, ..): &Self::Columns, row: usize) -> u64 {
        self.entries.touch(keys, row)
    }
    fn add(&mut self, spec: &Spec, (column, keys, weights, scratch): &Self::Columns, row: usize) -> Result<isize> {
        let key = keys.key(row);
        let count = weights.as_ref().map_or(1, |w| w[row]);
        if self.raise(key, [count; 2]) {
            return Ok(0);
        }
        let mut entry = scratch.borrow_mut();
        entry.clear();
        let order = self.entries.len() as u64;
        Entry { key: key.bytes, excess: count, seen: count, order, value: &[] }.put(&mut entry, Layout::Estimated);
        put_row(&mut entry, column, row, &spec.item)?;
        self.insert(spec, key, &entry)
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        let layout = if self.floor == 0 { Layout::Exact } else { Layout::Estimated };
        if layout == Layout::Estimated {
            self.begin_estimates(out);
        }
        for start in self.entries.sorted()? {
            Entry::take(&mut self.entries.entry(start), Layout::Estimated)?.put(out, layout);
        }
        Ok(())
    }
    fn pass(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        self.begin_estimates(out);
        out.extend_from_slice(self.entries.bytes());
        Ok(())
    }
    fn merge(&mut self, spec: &Spec, state: &[u8]) -> Result<isize> {
        let Some(mut rest) = state.strip_prefix(&ESTIMATES).map(Reader) else {
            return self.take_in(spec, state, Layout::Exact);
        };
        self.floor = self.floor.saturating_add(rest.u64()?);
        self.take_in(spec, rest.0, Layout::Estimated)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let lists = groups.iter().map(|g| g.top(spec)).collect::<Result<Vec<Value>>>()?;
        array_of(&lists, &spec.result())
    }
}
