//! The functions that exist over windows only, as queries know them.

use super::{FramesOf, Only, Rows, decay, places};
use crate::agg::combinator::Resolved;
use crate::agg::{AGGREGATE, Aggregate, AggregateNulls, TypeName};
use crate::func::num::{array, natives};
use crate::typing::common_type;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};
use std::iter::repeat_n;

const ONLY: Only =
    Only { frames: FramesOf::Written, constant: false, default: false, before: false, compute: row_number };

/// They see NULL themselves, and have no groups.
const WINDOW: Aggregate = Aggregate {
    nulls: AggregateNulls::Own,
    arity: (0, usize::MAX),
    parameters: (0, usize::MAX),
    create: |_, _| {
        let text = "A window function can only be used with OVER, not as an aggregate function";
        Err(Error::new(Code::BadArguments, text))
    },
    ..AGGREGATE
};

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "row_number",
        case_insensitive: true,
        syntax: "row_number() OVER (…)",
        description: "Number of the row in its partition, from 1 on.",
        examples: &["SELECT row_number() OVER (ORDER BY number DESC) FROM numbers(3)"],
        infer: |_, _| Ok(Type::UInt64),
        window: Some(&ONLY),
        ..WINDOW
    },
    Aggregate {
        name: "rank",
        case_insensitive: true,
        arity: (0, 0),
        syntax: "rank() OVER (… ORDER BY …)",
        description: "Number of the first row that is equal by ORDER BY, from 1 on.",
        examples: &["SELECT rank() OVER (ORDER BY intDiv(number, 2)) FROM numbers(4)"],
        infer: |_, _| Ok(Type::UInt64),
        window: Some(&Only { compute: rank, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "denseRank",
        aliases: &["dense_rank"],
        arity: (0, 0),
        syntax: "denseRank() OVER (… ORDER BY …)",
        description: "Number of the row's value of ORDER BY among the different ones, from 1 on.",
        examples: &["SELECT dense_rank() OVER (ORDER BY intDiv(number, 2)) FROM numbers(4)"],
        infer: |_, _| Ok(Type::UInt64),
        window: Some(&Only { compute: dense_rank, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "percentRank",
        aliases: &["percent_rank"],
        syntax: "percentRank() OVER (… ORDER BY …)",
        description: "Share of the partition's other rows that are ranked before the row, from 0 to 1.",
        examples: &["SELECT percent_rank() OVER (ORDER BY number) FROM numbers(3)"],
        infer: |_, _| Ok(Type::Float64),
        window: Some(&Only { frames: FramesOf::Peers, compute: percent_rank, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "cume_dist",
        syntax: "cume_dist() OVER (… ORDER BY …)",
        description: "Share of the partition's rows that are not ranked behind the row.",
        examples: &["SELECT cume_dist() OVER (ORDER BY number) FROM numbers(4)"],
        infer: |_, _| Ok(Type::Float64),
        window: Some(&Only { frames: FramesOf::Peers, compute: cume_dist, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "ntile",
        case_insensitive: true,
        arity: (1, 1),
        syntax: "ntile(n) OVER (… ORDER BY …)",
        description: "Number of the row's part where the partition is cut into n parts of about equal size.",
        examples: &["SELECT ntile(2) OVER (ORDER BY number) FROM numbers(5)"],
        infer: |_, a| match &a[0] {
            t if t.is_unsigned_integer() && *t != Type::Bool => Ok(Type::UInt64),
            t => {
                Err(bad(format!("'ntile' argument type must be an unsigned integer (not larger than 64-bit), got {t}")))
            }
        },
        window: Some(&Only { frames: FramesOf::Ordered, constant: true, compute: ntile, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "nth_value",
        case_insensitive: true,
        arity: (2, 2),
        syntax: "nth_value(x, n) OVER (…)",
        description: "x of the n-th row of the frame; the type's default where it has fewer.",
        examples: &["SELECT nth_value(number, 2) OVER (ORDER BY number) FROM numbers(3)"],
        infer: |p, a| moving_type("nth_value", p, a),
        type_name: TypeName::Kept,
        window: Some(&Only { compute: places::nth, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "lagInFrame",
        syntax: "lagInFrame(x[, offset[, default]]) OVER (…)",
        description: "x of the row that stands so many rows before this one, if the frame has it.",
        examples: &["SELECT lagInFrame(number) OVER (ORDER BY number) FROM numbers(3)"],
        infer: |p, a| moving_type("lagInFrame", p, a),
        type_name: TypeName::Kept,
        window: Some(&Only { default: true, compute: places::before, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "leadInFrame",
        syntax: "leadInFrame(x[, offset[, default]]) OVER (…)",
        description: "x of the row that stands so many rows behind this one, if the frame has it.",
        examples: &["SELECT leadInFrame(number) OVER (ROWS BETWEEN CURRENT ROW AND 1 FOLLOWING) FROM numbers(3)"],
        infer: |p, a| moving_type("leadInFrame", p, a),
        type_name: TypeName::Kept,
        window: Some(&Only { default: true, compute: places::behind, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "lag",
        case_insensitive: true,
        syntax: "lag(x[, offset[, default]]) OVER (…)",
        description: "x of the row that stands so many rows before this one in the partition.",
        examples: &["SELECT lag(number, 1, 100) OVER (ORDER BY number) FROM numbers(3)"],
        infer: |p, a| moving_type("lag", p, a),
        type_name: TypeName::Kept,
        window: Some(&Only { frames: FramesOf::Partition, default: true, compute: places::before, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "lead",
        case_insensitive: true,
        syntax: "lead(x[, offset[, default]]) OVER (…)",
        description: "x of the row that stands so many rows behind this one in the partition.",
        examples: &["SELECT lead(number) OVER (ORDER BY number) FROM numbers(3)"],
        infer: |p, a| moving_type("lead", p, a),
        type_name: TypeName::Kept,
        window: Some(&Only { frames: FramesOf::Partition, default: true, compute: places::behind, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "nonNegativeDerivative",
        syntax: "nonNegativeDerivative(x, time[, INTERVAL …]) OVER (…)",
        description: "How fast x grew since the row above, a second or an interval; 0 where it fell, and in the first row.",
        examples: &[
            "SELECT nonNegativeDerivative(number * 5, toDateTime(number)) OVER (ORDER BY number) FROM numbers(3)",
        ],
        infer: decay::derivative_type,
        window: Some(&Only { before: true, compute: decay::derivative, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "exponentialTimeDecayedSum",
        syntax: "exponentialTimeDecayedSum(length)(x, time) OVER (…)",
        description: "Sum over the frame, in which a value counts 1/e of it for each `length` of time that has passed.",
        examples: &["SELECT exponentialTimeDecayedSum(10)(number, number) OVER (ORDER BY number) FROM numbers(3)"],
        infer: |p, a| decay::decayed_type("exponentialTimeDecayedSum", 2, p, a),
        window: Some(&Only { compute: decay::sum, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "exponentialTimeDecayedCount",
        syntax: "exponentialTimeDecayedCount(length)(time) OVER (…)",
        description: "Number of the frame's rows, of which each counts 1/e for each `length` of time that has passed.",
        examples: &["SELECT exponentialTimeDecayedCount(10)(number) OVER (ORDER BY number) FROM numbers(3)"],
        infer: |p, a| decay::decayed_type("exponentialTimeDecayedCount", 1, p, a),
        window: Some(&Only { compute: decay::count, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "exponentialTimeDecayedAvg",
        syntax: "exponentialTimeDecayedAvg(length)(x, time) OVER (…)",
        description: "Mean over the frame with weights that fall to 1/e for each `length` of time that has passed.",
        examples: &["SELECT exponentialTimeDecayedAvg(10)(number, number) OVER (ORDER BY number) FROM numbers(3)"],
        infer: |p, a| decay::decayed_type("exponentialTimeDecayedAvg", 2, p, a),
        window: Some(&Only { compute: decay::avg, ..ONLY }),
        ..WINDOW
    },
    Aggregate {
        name: "exponentialTimeDecayedMax",
        syntax: "exponentialTimeDecayedMax(length)(x, time) OVER (…)",
        description: "Greatest value of the frame, each fallen to 1/e for each `length` of time that has passed.",
        examples: &["SELECT exponentialTimeDecayedMax(10)(number, number) OVER (ORDER BY number) FROM numbers(3)"],
        infer: |p, a| decay::decayed_type("exponentialTimeDecayedMax", 2, p, a),
        window: Some(&Only { compute: decay::max, ..ONLY }),
        ..WINDOW
    },
];

pub(super) fn bad(text: String) -> Error {
    Error::new(Code::BadArguments, text)
}

/// Of functions that answer a value of another row: `(x, offset, default)`.
fn moving_type(name: &str, parameters: &[Value], args: &[Type]) -> Result<Type> {
    if !parameters.is_empty() {
        return Err(bad(format!("Function {name} cannot be parameterized")));
    }
    let Some(value) = args.first() else {
        let text = format!("Function {name} takes at least one argument");
        return Err(Error::new(Code::TooFewArgumentsForFunction, text));
    };
    if let Some(offset) = args.get(1).filter(|t| !t.is_integer()) {
        return Err(bad(format!("Offset must be an integer, '{offset}' given")));
    }
    if args.len() > 3 {
        let text = format!("Function '{name}' accepts at most 3 arguments, {} given", args.len());
        return Err(Error::new(Code::TooManyArgumentsForFunction, text));
    }
    if let Some(default) = args.get(2) {
        let common = common_type(&[value.clone(), default.clone()]);
        if !common.is_ok_and(|ty| {
            ty == *value
                || ty.is_nullable() == value.is_nullable() && crate::typing::same_storage(ty.base(), value.base())
        }) {
            return Err(bad(format!(
                "The default value of type '{default}' does not become the argument's type '{value}'"
            )));
        }
    }
    Ok(value.clone())
}

fn row_number(_: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    let mut out: Vec<u64> = Vec::with_capacity(rows.len());
    for p in rows.partitions.windows(2) {
        out.extend(1..=u64::from(p[1] - p[0]));
    }
    Ok(array(out))
}

fn rank(_: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    let mut out: Vec<u64> = Vec::with_capacity(rows.len());
    rows.each_peers(|partition, _, peers| {
        out.extend(repeat_n(u64::from(peers.start - partition.start) + 1, peers.len()));
    });
    Ok(array(out))
}

fn dense_rank(_: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    let mut out: Vec<u64> = Vec::with_capacity(rows.len());
    rows.each_peers(|_, number, peers| out.extend(repeat_n(u64::from(number) + 1, peers.len())));
    Ok(array(out))
}

fn percent_rank(_: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    let mut out: Vec<f64> = Vec::with_capacity(rows.len());
    rows.each_peers(|partition, _, peers| {
        let others = (partition.len() - 1).max(1);
        out.extend(repeat_n(f64::from(peers.start - partition.start) / others as f64, peers.len()));
    });
    Ok(array(out))
}

fn cume_dist(_: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    let mut out: Vec<f64> = Vec::with_capacity(rows.len());
    rows.each_peers(|partition, _, peers| {
        let share = f64::from(peers.end - partition.start) / partition.len() as f64;
        out.extend(repeat_n(share, peers.len()));
    });
    Ok(array(out))
}

/// The first parts have one row more where the partition's rows do not part evenly.
fn ntile(_: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    let parts = rows.args.first().map(natives::<u64>).transpose()?.and_then(|n| n.first().copied()).unwrap_or(1);
    if parts == 0 {
        return Err(bad("Argument of 'ntile' function must be greater than zero".into()));
    }
    let mut out: Vec<u64> = Vec::with_capacity(rows.len());
    for p in rows.partitions.windows(2) {
        let all = u64::from(p[1] - p[0]);
        let (each, longer) = (all / parts, all % parts);
        for part in 0..parts.min(all) {
            out.extend(repeat_n(part + 1, (each + u64::from(part < longer)) as usize));
        }
    }
    Ok(array(out))
}
