//! topK and its relatives: the values met most often, or with the largest sum of weights.
//!
//! ClickHouse counts a few times as many values as are asked for, and guesses when there are more; ours counts them all, so that
//! its answers are the ones that those guesses approximate, and their errors 0 (docs/differences.md).

use super::collect::keys;
use super::groups::{ByBytes, Group, Grouped, before_growth, sorted, value_heap};
use super::{AGGREGATE, Aggregate, AggregateNulls, Repeats, TypeName};
use crate::expr::metered::array_of;
use crate::func::num::natives;
use crate::state::{Reader, put_bytes, put_u64, put_value, take_value};
use arrow::array::ArrayRef;
use olly_types::value::value_at;
use olly_types::{Code, Error, Result, Type, Value};

/// Bytes of an entry in a table of distinct values, without what key and value hold.
const ENTRY_BYTES: usize = 80;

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

struct Entry {
    count: u64,
    /// Its place among the values in the order in which they were met, which decides between equal counts.
    order: u64,
    value: Value,
}

#[derive(Default)]
struct Counts(ByBytes<Entry>);

impl Group for Counts {
    type Columns = (ArrayRef, arrow::row::Rows, Option<Vec<u64>>);
    type Spec = Spec;
    fn columns(_: &Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((args[0].clone(), keys(&args[0])?, args.get(1).map(natives::<u64>).transpose()?))
    }
    fn add(&mut self, spec: &Spec, (column, rows, weights): &Self::Columns, row: usize) -> Result<isize> {
        let key = rows.row(row);
        let count = weights.as_ref().map_or(1, |w| w[row]);
        if let Some(entry) = self.0.get_mut(key.data()) {
            entry.count = entry.count.wrapping_add(count);
            return Ok(0);
        }
        let value = value_at(column, row, &spec.item)?;
        let grown = (size_of::<Value>() + value_heap(&value) + key.data().len() + 64) as isize;
        before_growth(self.0.len(), self.0.capacity(), ENTRY_BYTES)?;
        let order = self.0.len() as u64;
        self.0.insert(key.data().to_vec(), Entry { count, order, value });
        Ok(grown)
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        for (key, entry) in sorted(&self.0) {
            put_bytes(out, key);
            put_u64(out, entry.count);
            put_u64(out, entry.order);
            put_value(out, &entry.value);
        }
        Ok(())
    }
    fn merge(&mut self, _: &Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let base = self.0.len() as u64;
        while !r.is_empty() {
            let key = r.bytes()?.to_vec();
            let (count, order) = (r.u64()?, r.u64()?.saturating_add(base));
            let value = take_value(&mut r)?;
            let entry = self.0.entry(key).or_insert(Entry { count: 0, order, value });
            entry.count = entry.count.wrapping_add(count);
        }
        Ok(state.len() as isize)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let item = |e: &Entry| match spec.counts {
            false => e.value.clone(),
            true => Value::Tuple([e.value.clone(), Value::UInt(e.count), Value::UInt(0)].into()),
        };
        let list = |g: &mut Counts| {
            let mut all: Vec<&Entry> = g.0.values().collect();
            all.sort_by_key(|e| (std::cmp::Reverse(e.count), e.order));
            Value::Array(all.into_iter().take(spec.wanted).map(item).collect())
        };
        let lists: Vec<Value> = groups.iter_mut().map(list).collect();
        array_of(&lists, &spec.result())
    }
}
