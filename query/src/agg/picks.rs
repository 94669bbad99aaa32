//! Aggregates that pick one value of their own kind: anyHeavy, singleValueOrNull, and argAndMin and argAndMax, which give the
//! value that they chose by too.

use super::combinator::feeding;
use super::groups::{Group, Grouped, tuples, value_heap};
use super::kept::{Keep, arg};
use super::ties::BlockSearch;
use super::{AGGREGATE, Aggregate, AggregateNulls, States, TypeName};
use crate::expr::metered::{array_of, value_at};
use crate::state::{Reader, put_u64, put_value, take_value};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "anyHeavy",
        sees_order: true,
        syntax: "anyHeavy(x)",
        description: "The value that is met in more than half of the rows, if there is one; else some value.",
        examples: &["SELECT anyHeavy(if(number < 7, 5, number)) FROM numbers(10)"],
        infer: |_, a| Ok(a[0].clone()),
        create: |_, a| Ok(Grouped::<Heavy>::boxed(a[0].clone())),
        type_name: TypeName::Kept,
        ..AGGREGATE
    },
    Aggregate {
        name: "singleValueOrNull",
        nulls: AggregateNulls::SkipPlain,
        syntax: "singleValueOrNull(x)",
        description: "The value if there is but one, NULL otherwise.",
        examples: &["SELECT singleValueOrNull(1) FROM numbers(10)"],
        infer: |_, a| match &a[0] {
            t if t.can_be_nullable() => Ok(Type::nullable(t.clone())),
            t => {
                Err(Error::new(Code::IllegalTypeOfArgument, format!("Nested type {t} cannot be inside Nullable type")))
            }
        },
        create: |_, a| Ok(Grouped::<Single>::boxed(a[0].clone())),
        ..AGGREGATE
    },
    ARG_AND_MIN,
    ARG_AND_MAX,
];

const ARG_AND_MIN: Aggregate = Aggregate {
    name: "argAndMin",
    syntax: "argAndMin(x, by)",
    description: "x and `by` of the row with the smallest `by`.",
    examples: &["SELECT argAndMin(number, -toInt64(number)) FROM numbers(10)"],
    block_search: Some(BlockSearch::Least),
    create: |_, a| both(a, Keep::Least),
    ..BOTH
};

const ARG_AND_MAX: Aggregate = Aggregate {
    name: "argAndMax",
    syntax: "argAndMax(x, by)",
    description: "x and `by` of the row with the largest `by`.",
    examples: &["SELECT argAndMax(toString(number), number) FROM numbers(10)"],
    block_search: Some(BlockSearch::Greatest),
    create: |_, a| both(a, Keep::Greatest),
    ..BOTH
};

const BOTH: Aggregate = Aggregate { arity: (2, 2), infer: |_, a| Ok(Type::tuple(a.iter().cloned())), ..AGGREGATE };

/// As they compare with GROUP BY (see `kept.rs`).
pub(super) const BY_ROWS: [Aggregate; 2] = [
    Aggregate { create: |_, a| both(a, Keep::LeastByRows), ..ARG_AND_MIN },
    Aggregate { create: |_, a| both(a, Keep::GreatestByRows), ..ARG_AND_MAX },
];

/// What argMin and argMax keep of tuples of both arguments.
fn both(args: &[Type], keep: Keep) -> Result<Box<dyn States>> {
    let pair = Type::tuple(args.iter().cloned());
    let states = arg(&[pair.clone(), args[1].clone()], keep)?;
    Ok(feeding(states, move |states, args, groups, total| {
        let pairs = tuples(&pair, args.to_vec())?;
        states.update(&[pairs, args[1].clone()], groups, total)
    }))
}

/// A value, and how many more rows than others it has had (Boyer, Moore, "MJRTY"). State: both.
#[derive(Default)]
struct Heavy(Option<(Value, u64)>);

impl Heavy {
    fn meet(&mut self, value: Value, times: u64) -> isize {
        match &mut self.0 {
            Some((kept, ahead)) if *kept == value => *ahead = ahead.saturating_add(times),
            Some((_, ahead)) if *ahead >= times => *ahead -= times,
            kept => {
                let left = kept.as_ref().map_or(0, |(_, ahead)| *ahead);
                let grown = value_heap(&value) as isize - kept.as_ref().map_or(0, |(v, _)| value_heap(v) as isize);
                *kept = Some((value, times - left));
                return grown;
            }
        }
        0
    }
}

impl Group for Heavy {
    type Columns = ArrayRef;
    type Spec = Type;
    fn columns(_: &Type, args: &[ArrayRef]) -> Result<ArrayRef> {
        Ok(args[0].clone())
    }
    fn add(&mut self, ty: &Type, column: &ArrayRef, row: usize) -> Result<isize> {
        Ok(self.meet(value_at(column, row, ty)?, 1))
    }
    fn save(&self, _: &Type, out: &mut Vec<u8>) -> Result<()> {
        if let Some((value, ahead)) = &self.0 {
            put_u64(out, *ahead);
            put_value(out, value);
        }
        Ok(())
    }
    fn merge(&mut self, _: &Type, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let ahead = r.u64()?;
        Ok(self.meet(take_value(&mut r)?, ahead))
    }
    fn finish(ty: &Type, groups: &mut [Self]) -> Result<ArrayRef> {
        let none = Value::default_of(ty);
        let kept = |g: &mut Heavy| g.0.as_ref().map_or(&none, |(v, _)| v).clone();
        array_of(&groups.iter_mut().map(kept).collect::<Vec<Value>>(), ty)
    }
}

/// The values so far: none, one, or several. State: the one, or NULL for several.
#[derive(Default)]
enum Single {
    #[default]
    None,
    One(Value),
    Several,
}

impl Single {
    fn meet(&mut self, value: Value) -> isize {
        match self {
            Single::None => {
                let grown = value_heap(&value) as isize;
                *self = Single::One(value);
                grown
            }
            Single::One(kept) if *kept != value => {
                let gone = value_heap(kept) as isize;
                *self = Single::Several;
                -gone
            }
            _ => 0,
        }
    }
}

impl Group for Single {
    type Columns = ArrayRef;
    type Spec = Type;
    fn columns(_: &Type, args: &[ArrayRef]) -> Result<ArrayRef> {
        Ok(args[0].clone())
    }
    fn add(&mut self, ty: &Type, column: &ArrayRef, row: usize) -> Result<isize> {
        if matches!(self, Single::Several) {
            return Ok(0);
        }
        Ok(self.meet(value_at(column, row, ty)?))
    }
    fn save(&self, _: &Type, out: &mut Vec<u8>) -> Result<()> {
        match self {
            Single::None => {}
            Single::One(value) => put_value(out, value),
            Single::Several => put_value(out, &Value::Null),
        }
        Ok(())
    }
    fn merge(&mut self, _: &Type, state: &[u8]) -> Result<isize> {
        match take_value(&mut Reader(state))? {
            Value::Null => {
                let gone = if let Single::One(kept) = self { value_heap(kept) as isize } else { 0 };
                *self = Single::Several;
                Ok(-gone)
            }
            value => Ok(self.meet(value)),
        }
    }
    fn finish(ty: &Type, groups: &mut [Self]) -> Result<ArrayRef> {
        let single = |g: &mut Single| if let Single::One(value) = g { value.clone() } else { Value::Null };
        array_of(&groups.iter_mut().map(single).collect::<Vec<Value>>(), &Type::nullable(ty.clone()))
    }
}
