//! count, sum, avg, min, max, any, anyLast, argMin, argMax: one small value per group.

use super::groups::{RUN, is_run};
use super::kept::{Keep, arg, one};
use super::sums::{Avg, AvgWeighted, avg_type, sum_states, sum_type};
use super::ties::BlockSearch;
use super::{AGGREGATE, Aggregate, AggregateNulls, Repeats, States, TypeName, take_first};
use crate::func::num::{array, illegal};
use crate::state::Reader;
use arrow::array::{ArrayRef, BooleanArray};
use olly_types::{Result, Type};

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "count",
        case_insensitive: true,
        syntax: "count([x])",
        description: "Number of rows, or of values that are not NULL.",
        examples: &["SELECT count() FROM numbers(10)"],
        nulls: AggregateNulls::SkipPlain,
        arity: (0, 1),
        infer: |_, _| Ok(Type::UInt64),
        create: |_, _| Ok(Box::new(Count::default())),
        ..AGGREGATE
    },
    Aggregate {
        name: "sum",
        case_insensitive: true,
        syntax: "sum(x)",
        description: "Sum; integers in 64 bits.",
        examples: &["SELECT sum(number) FROM numbers(10)"],
        infer: sum_type,
        create: sum_states,
        enums: true,
        ..AGGREGATE
    },
    Aggregate {
        name: "sumWithOverflow",
        syntax: "sumWithOverflow(x)",
        description: "Sum in the argument's own type.",
        examples: &["SELECT sumWithOverflow(toUInt8(number)) FROM numbers(10)"],
        infer: |_, a| match &a[0] {
            Type::Bool => Ok(Type::UInt8),
            t if t.is_number() => Ok(t.clone()),
            Type::Decimal(p, s) => Ok(super::sums::widest(*p, *s)),
            Type::Wide(w) => Ok(super::wide::sum_type(*w)),
            t => Err(illegal(t, "sumWithOverflow")),
        },
        create: super::sums::own_type_states,
        enums: true,
        ..AGGREGATE
    },
    Aggregate {
        name: "avg",
        case_insensitive: true,
        syntax: "avg(x)",
        description: "Arithmetic mean as Float64.",
        examples: &["SELECT avg(number) FROM numbers(10)"],
        infer: |_, a| {
            let time = a[0].is_temporal() || matches!(a[0], Type::Time(_));
            if a[0].is_number() || a[0].is_decimal() || a[0].is_wide() || time {
                Ok(avg_type(&a[0]))
            } else {
                Err(illegal(&a[0], "avg"))
            }
        },
        create: |_, a| match &a[0] {
            Type::Wide(w) => Ok(super::wide::means(*w)),
            ty => Ok(Avg::boxed(ty, avg_type(ty))),
        },
        ..AGGREGATE
    },
    Aggregate {
        name: "avgWeighted",
        arity: (2, 2),
        syntax: "avgWeighted(x, weight)",
        description: "Weighted mean as Float64.",
        examples: &["SELECT avgWeighted(number / 2, 1.5) FROM numbers(10)"],
        infer: |_, a| match a.iter().find(|t| !t.is_number() && !t.is_wide_integer()) {
            Some(t) => Err(illegal(t, "avgWeighted")),
            None => Ok(Type::Float64),
        },
        create: |_, a| Ok(AvgWeighted::states(a)),
        ..AGGREGATE
    },
    Aggregate {
        name: "min",
        case_insensitive: true,
        syntax: "min(x)",
        description: "Smallest value.",
        examples: &["SELECT min(number) FROM numbers(10)"],
        infer: |_, a| Ok(a[0].clone()),
        create: |_, a| one(a, Keep::Least),
        repeats: Repeats::Idle,
        type_name: TypeName::Kept,
        ..AGGREGATE
    },
    Aggregate {
        name: "max",
        case_insensitive: true,
        syntax: "max(x)",
        description: "Largest value.",
        examples: &["SELECT max(number) FROM numbers(10)"],
        infer: |_, a| Ok(a[0].clone()),
        create: |_, a| one(a, Keep::Greatest),
        repeats: Repeats::Idle,
        type_name: TypeName::Kept,
        ..AGGREGATE
    },
    Aggregate {
        name: "any",
        sees_order: true,
        aliases: &["any_value", "first_value"],
        case_insensitive: true,
        syntax: "any(x)",
        description: "First value met.",
        examples: &["SELECT any(number) FROM numbers(1)"],
        infer: |_, a| Ok(a[0].clone()),
        create: |_, a| one(a, Keep::First),
        repeats: Repeats::Idle,
        type_name: TypeName::Kept,
        ..AGGREGATE
    },
    Aggregate {
        name: "anyLast",
        sees_order: true,
        aliases: &["last_value"],
        case_insensitive: true,
        syntax: "anyLast(x)",
        description: "Last value met.",
        examples: &["SELECT anyLast(number) FROM numbers(1)"],
        infer: |_, a| Ok(a[0].clone()),
        create: |_, a| one(a, Keep::Last),
        type_name: TypeName::Kept,
        ..AGGREGATE
    },
    Aggregate {
        name: "any_respect_nulls",
        sees_order: true,
        aliases: &[
            "anyRespectNulls",
            "anyValueRespectNulls",
            "any_value_respect_nulls",
            "firstValueRespectNulls",
            "first_value_respect_nulls",
        ],
        nulls: AggregateNulls::Own,
        syntax: "any_respect_nulls(x), any(x) RESPECT NULLS",
        description: "First value met, NULL included.",
        examples: &["SELECT any_respect_nulls(number) FROM numbers(1)"],
        infer: |_, a| Ok(a[0].clone()),
        create: |_, a| one(a, Keep::First),
        type_name: TypeName::Kept,
        ..AGGREGATE
    },
    Aggregate {
        name: "anyLast_respect_nulls",
        sees_order: true,
        aliases: &["anyLastRespectNulls", "lastValueRespectNulls", "last_value_respect_nulls"],
        nulls: AggregateNulls::Own,
        syntax: "anyLast_respect_nulls(x), anyLast(x) RESPECT NULLS",
        description: "Last value met, NULL included.",
        examples: &["SELECT anyLast_respect_nulls(number) FROM numbers(1)"],
        infer: |_, a| Ok(a[0].clone()),
        create: |_, a| one(a, Keep::Last),
        type_name: TypeName::Kept,
        ..AGGREGATE
    },
    ARG_MIN,
    ARG_MAX,
];

const ARG_MIN: Aggregate = Aggregate {
    name: "argMin",
    aliases: &["min_by"],
    arity: (2, 2),
    syntax: "argMin(x, by)",
    description: "x of the row with the smallest `by`.",
    examples: &["SELECT argMin(number, -toInt64(number)) FROM numbers(10)"],
    infer: |_, a| Ok(a[0].clone()),
    block_search: Some(BlockSearch::Least),
    create: |_, a| arg(a, Keep::Least),
    type_name: TypeName::Kept,
    ..AGGREGATE
};

const ARG_MAX: Aggregate = Aggregate {
    name: "argMax",
    aliases: &["max_by"],
    arity: (2, 2),
    syntax: "argMax(x, by)",
    description: "x of the row with the largest `by`.",
    examples: &["SELECT argMax(number, number) FROM numbers(10)"],
    infer: |_, a| Ok(a[0].clone()),
    block_search: Some(BlockSearch::Greatest),
    create: |_, a| arg(a, Keep::Greatest),
    type_name: TypeName::Kept,
    ..AGGREGATE
};

/// The aggregates that compare, as they do it row by row.
const BY_ROWS: &[Aggregate] = &[
    Aggregate { name: "min", infer: |_, a| Ok(a[0].clone()), create: |_, a| one(a, Keep::LeastByRows), ..AGGREGATE },
    Aggregate { name: "max", infer: |_, a| Ok(a[0].clone()), create: |_, a| one(a, Keep::GreatestByRows), ..AGGREGATE },
    Aggregate { create: |_, a| arg(a, Keep::LeastByRows), ..ARG_MIN },
    Aggregate { create: |_, a| arg(a, Keep::GreatestByRows), ..ARG_MAX },
];

pub(super) fn by_rows(name: &str) -> Option<&'static Aggregate> {
    BY_ROWS.iter().chain(&super::picks::BY_ROWS).find(|a| a.name == name)
}

/// Rows of each group.
#[derive(Default)]
pub(super) struct Count(Vec<u64>);

impl Count {
    pub(super) fn add(&mut self, groups: &[u32], keep: Option<&BooleanArray>, total: usize) -> Result<()> {
        match keep {
            Some(keep) => self.update_where(&[], groups, keep, total),
            None => self.update(&[], groups, total),
        }
    }
    pub(super) fn add_many(&mut self, rows: u64, group: usize, total: usize) {
        self.0.resize(total.max(self.0.len()), 0);
        self.0[group] = self.0[group].wrapping_add(rows);
    }
    pub(super) fn get(&self, group: usize) -> u64 {
        self.0.get(group).copied().unwrap_or(0)
    }
}

impl States for Count {
    fn update(&mut self, _: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.0.resize(total.max(self.0.len()), 0);
        for some in groups.chunks(RUN) {
            match some {
                [g, ..] if is_run(some) => self.0[*g as usize] += some.len() as u64,
                _ => some.iter().for_each(|g| self.0[*g as usize] += 1),
            }
        }
        Ok(())
    }
    fn update_where(&mut self, _: &[ArrayRef], groups: &[u32], keep: &BooleanArray, total: usize) -> Result<()> {
        self.0.resize(total.max(self.0.len()), 0);
        for (kept, groups) in keep.values().bit_chunks().iter_padded().zip(groups.chunks(64)) {
            if let [g, ..] = groups
                && is_run(groups)
            {
                self.0[*g as usize] += u64::from(kept.count_ones());
                continue;
            }
            if kept == u64::MAX {
                groups.iter().for_each(|g| self.0[*g as usize] += 1);
                continue;
            }
            let mut left = kept;
            while left != 0 {
                if let Some(g) = groups.get(left.trailing_zeros() as usize) {
                    self.0[*g as usize] += 1;
                }
                left &= left - 1;
            }
        }
        Ok(())
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(&self.get(group).to_le_bytes());
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.add_many(Reader(state).u64()?, group, total);
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.0.resize(to.max(self.0.len()), 0);
        Ok(array(self.0[from..to].to_vec()))
    }
    fn drop_first(&mut self, n: usize) {
        take_first(&mut self.0, n);
    }
    fn bytes(&self) -> usize {
        self.0.capacity() * 8
    }
}
