//! Ids that are made: UUIDs of version 7, Snowflake IDs; and the addresses of network cards.

use super::num::*;
use super::other::generator;
use super::text::{Texts, build, of_string};
use super::{Arg, Call, FUNCTION, Family, Function, Nulls};
use arrow::array::{ArrayRef, AsArray};
use olly_types::text::{capital_hex_pair, uuid_from_halves, uuid_to_halves};
use olly_types::{Result, Type};
use parking_lot::Mutex;
use rand::RngExt;
use rand::rngs::StdRng;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};

const MADE: Function =
    Function { family: Family::Uuid, deterministic: false, takes_any_value: true, nulls: Nulls::Own, ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "generateUUIDv7",
        arity: (0, 1),
        syntax: "generateUUIDv7([x])",
        description: "A UUID of version 7 per row: the time of the query, then a counter, then random bits.",
        examples: &["SELECT notEmpty(toString(generateUUIDv7()))"],
        infer: |_| Ok(Type::Uuid),
        eval: |c| {
            let mut rng = generator(c);
            uuids(counted(c, &mut rng).map(|n| version_seven((n >> COUNTER) as u64, n as u64, &mut rng)))
        },
        ..MADE
    },
    Function {
        name: "dateTimeToUUIDv7",
        arity: (1, 1),
        nulls: Nulls::Propagate,
        syntax: "dateTimeToUUIDv7(time)",
        description: "A UUID of version 7 of the time.",
        examples: &["SELECT UUIDv7ToDateTime(dateTimeToUUIDv7(toDateTime('2024-03-05 06:07:08', 'UTC')), 'UTC')"],
        never_constant: |_| true,
        infer: |a| match &a[0].ty {
            Type::DateTime(_) => Ok(Type::Uuid),
            other => Err(illegal(other, "dateTimeToUUIDv7")),
        },
        eval: |c| {
            let times = vals::<u64>(c, 0)?;
            let mut rng = generator(c);
            let counts = counted(c, &mut rng).enumerate();
            uuids(counts.map(|(row, n)| version_seven(times.get(row) * 1000, n as u64, &mut rng)))
        },
        ..MADE
    },
    Function {
        name: "UUIDv7ToDateTime",
        family: Family::Uuid,
        arity: (1, 2),
        syntax: "UUIDv7ToDateTime(uuid[, zone])",
        description: "The time in a UUID of version 7; the epoch of one of another version.",
        examples: &["SELECT UUIDv7ToDateTime(toUUID('018f05c9-4ab8-7b86-b64e-c9f03fbd45d1'), 'UTC')"],
        infer: |a| match &a[0].ty {
            Type::Uuid => super::conversion::zone(a.get(1), "UUIDv7ToDateTime").map(|zone| Type::DateTime64(3, zone)),
            other => Err(illegal(other, "UUIDv7ToDateTime")),
        },
        eval: |c| {
            let ids = c.array(0)?;
            let ids = ids.as_fixed_size_binary_opt().ok_or_else(|| not_of(ids.data_type(), "a UUID"))?;
            let time = |id: &[u8]| {
                let (high, _) = uuid_to_halves(id);
                if high >> 12 & 0xF == 7 { (high >> 16) as i64 } else { 0 }
            };
            Ok(array((0..c.rows).map(|row| time(ids.value(row))).collect::<Vec<i64>>()))
        },
        ..FUNCTION
    },
    Function {
        name: "generateSnowflakeID",
        arity: (0, 2),
        syntax: "generateSnowflakeID([x[, machine]])",
        description: "A Snowflake ID per row: the time, the machine, a counter.",
        examples: &["SELECT generateSnowflakeID() > 0"],
        infer: |a| match a.get(1) {
            Some(Arg { ty, constant, .. }) if !ty.is_unsigned_integer() || constant.is_none() => {
                Err(illegal(ty, "generateSnowflakeID"))
            }
            _ => Ok(Type::UInt64),
        },
        eval: snowflakes,
        ..MADE
    },
    Function {
        name: "MACNumToString",
        arity: (1, 1),
        syntax: "MACNumToString(n)",
        description: "The address of a network card as text.",
        examples: &["SELECT MACNumToString(149809441867716)"],
        infer: |a| if a[0].ty == Type::UInt64 { Ok(Type::String) } else { Err(illegal(&a[0].ty, "MACNumToString")) },
        eval: |c| {
            let numbers = vals::<u64>(c, 0)?;
            build(c.rows, |row, out| {
                let [_, _, bytes @ ..] = numbers.get(row).to_be_bytes();
                let parts = bytes.map(capital_hex_pair).map(|[high, low]| [b':', high, low]);
                out.extend_from_slice(&parts.as_flattened()[1..]);
                Ok(())
            })
        },
        ..FUNCTION
    },
    Function {
        name: "MACStringToNum",
        arity: (1, 1),
        syntax: "MACStringToNum(s)",
        description: "The number of a network card's address; 0 where the text has another length.",
        examples: &["SELECT MACStringToNum('88:40:3A:91:07:C4')"],
        infer: |a| of_string(a, "MACStringToNum", Type::UInt64),
        eval: |c| address(c, 6, |length| length == 17),
        ..FUNCTION
    },
    Function {
        name: "MACStringToOUI",
        arity: (1, 1),
        syntax: "MACStringToOUI(s)",
        description: "The number of the maker in a network card's address: its first three bytes.",
        examples: &["SELECT MACStringToOUI('88:40:3A:91:07:C4')"],
        infer: |a| of_string(a, "MACStringToOUI", Type::UInt64),
        eval: |c| address(c, 3, |length| (8..18).contains(&length)),
        ..FUNCTION
    },
];

pub(super) fn uuids(halves: impl Iterator<Item = (u64, u64)>) -> Result<ArrayRef> {
    super::hash::fixed_array(16, halves.map(|(high, low)| uuid_from_halves(high, low)))
}

/// Bits of the counter in a UUID of version 7.
const COUNTER: u32 = 42;

/// For each row the milliseconds and the counter as one number, which only grows in a process: UUIDs sort as they were made.
fn counted(call: &Call<'_>, rng: &mut StdRng) -> Range<u128> {
    static NEXT: Mutex<u128> = Mutex::new(0);
    let now = call.context.now.0.div_euclid(1_000_000) as u64;
    // In the counter's lower half, so that it has room for all rows behind its start.
    let start = rng.random::<u64>() >> (u64::BITS - COUNTER + 1);
    let mut next = NEXT.lock();
    let first = (*next).max((u128::from(now) << COUNTER) + u128::from(start));
    *next = first + call.rows as u128;
    first..*next
}

/// The halves of a UUID of version 7 (RFC 9562): 48 bits of milliseconds, 42 of a counter, 32 random ones.
fn version_seven(millis: u64, counter: u64, rng: &mut StdRng) -> (u64, u64) {
    let high = millis << 16 | 7 << 12 | counter >> 30 & 0xFFF;
    let low = 2 << 62 | (counter & 0x3FFF_FFFF) << 32 | u64::from(rng.random::<u32>());
    (high, low)
}

/// The last milliseconds and count that an ID was made of, as one number: no ID is made twice by a process.
static LAST: AtomicU64 = AtomicU64::new(0);

fn snowflakes(call: &Call<'_>) -> Result<ArrayRef> {
    const MACHINES: u64 = 1 << 10;
    const COUNTS: u64 = 1 << 12;
    let machine = match call.args.len() {
        2 => vals::<u64>(call, 1)?.get(0),
        _ => xxhash_rust::xxh3::xxh3_64(call.context.host_name.as_bytes()),
    };
    let (now, rows) = (call.context.now.0.div_euclid(1_000_000) as u64 * COUNTS, call.rows as u64);
    let before = LAST.try_update(Ordering::Relaxed, Ordering::Relaxed, |last| Some(last.max(now) + rows));
    let first = before.unwrap_or_else(|last| last).max(now);
    let id = |n: u64| n / COUNTS * MACHINES * COUNTS + machine % MACHINES * COUNTS + n % COUNTS;
    Ok(array((first..first + rows).map(id).collect::<Vec<u64>>()))
}

/// The first bytes of an address, two digits each and any byte between them; 0 for a text of a wrong length.
fn address(call: &Call<'_>, bytes: usize, good: impl Fn(usize) -> bool) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    // What is no digit counts as ClickHouse's table has it.
    let digit = |b: &u8| char::from(*b).to_digit(16).map_or(0xFF, u64::from);
    let number = |text: &[u8]| {
        let pairs = text.chunks(3).take(bytes);
        pairs.fold(0, |n, pair| pair.iter().take(2).fold(n, |n, b| n << 4 | digit(b)))
    };
    let numbers = (0..call.rows).map(|row| Some(texts.get(row)).filter(|t| good(t.len())).map_or(0, number));
    Ok(array(numbers.collect::<Vec<u64>>()))
}
