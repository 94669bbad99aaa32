//! Patterns of events in time: sequenceMatch, sequenceCount, sequenceMatchEvents.
//!
//! A pattern is a list of steps; a match may begin anywhere. Where a step may be taken in several ways the search goes on with the
//! first one and comes back, as in ClickHouse, so that counts of overlapping matches agree.

use super::funnel::{EVENTS, conditions, met, moment};
use super::whole::{Number, Whole};
use super::{AGGREGATE, Aggregate, AggregateNulls};
use crate::func::array::lists_of;
use crate::func::num::{array, wides};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};
use std::cmp::Ordering;

macro_rules! sequence {
    ($name:literal, $nulls:ident, $doc:literal, $result:expr, $answer:ident) => {
        Aggregate {
            name: $name,
            arity: (3, EVENTS + 1),
            parameters: (1, 1),
            grows: true,
            nulls: AggregateNulls::$nulls,
            syntax: concat!($name, "('pattern')(time, condition, condition, …)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "('(?1).*(?2)')(number, number = 1, number = 4) FROM numbers(10)")],
            infer: |p, a| {
                Pattern::new(p, a)?;
                moment(&a[0], $name)?;
                conditions(a, 1, $name)?;
                let result: fn(&Type) -> Type = $result;
                Ok(result(&a[0]))
            },
            create: |p, a| Ok(Events::states((Pattern::new(p, a)?, a[0].clone(), Answer::$answer))),
            ..AGGREGATE
        }
    };
}

pub const AGGREGATES: &[Aggregate] = &[
    sequence!("sequenceMatch", SkipNullable, "Whether events match a pattern.", |_| Type::UInt8, Whether),
    sequence!("sequenceCount", SkipNullable, "How often events match a pattern.", |_| Type::UInt64, Count),
    sequence!(
        "sequenceMatchEvents",
        SkipPlain,
        "Times of the events of the longest match of a pattern.",
        |t| Type::array(t.clone()),
        Times
    ),
];

enum Answer {
    Whether,
    Count,
    Times,
}

#[derive(Clone, Copy, PartialEq)]
enum Step {
    /// Any number of events.
    Star,
    Any,
    Event(u32),
    /// The time since the step before, compared with a duration: these orders are fine.
    Time(&'static [Ordering], u64),
}

const AT_MOST: &[Ordering] = &[Ordering::Less, Ordering::Equal];
const LESS: &[Ordering] = &[Ordering::Less];
const AT_LEAST: &[Ordering] = &[Ordering::Greater, Ordering::Equal];
const MORE: &[Ordering] = &[Ordering::Greater];
const EQUAL: &[Ordering] = &[Ordering::Equal];

/// Steps that a search takes at most.
const MOST: usize = 1_000_000;

struct Pattern(Vec<Step>);

impl Pattern {
    fn new(parameters: &[Value], args: &[Type]) -> Result<Pattern> {
        let Some(Value::Bytes(text)) = parameters.first() else {
            return Err(Error::new(Code::BadArguments, "The pattern of a sequence should be a string"));
        };
        let text = String::from_utf8_lossy(text);
        let mut rest = &*text;
        let mut steps = vec![Step::Star];
        while !rest.is_empty() {
            let bad = |what: &str, at: &str| {
                let text = format!("{what} '{at}' at position {}", text.len() - at.len());
                Err(Error::new(Code::SyntaxError, text))
            };
            if let Some(tail) = rest.strip_prefix(".*") {
                steps.push(Step::Star);
                rest = tail;
                continue;
            }
            if let Some(tail) = rest.strip_prefix('.') {
                steps.push(Step::Any);
                rest = tail;
                continue;
            }
            let Some(mut tail) = rest.strip_prefix("(?") else {
                return bad("Could not parse pattern, unexpected starting symbol", rest);
            };
            let time = tail.strip_prefix('t');
            let mut orders = EQUAL;
            if let Some(condition) = time {
                let signs = [("<=", AT_MOST), ("<", LESS), (">=", AT_LEAST), (">", MORE), ("==", EQUAL)];
                let Some((sign, found)) = signs.iter().find(|(sign, _)| condition.starts_with(sign)) else {
                    return bad("Unknown time condition", condition);
                };
                (orders, tail) = (*found, &condition[sign.len()..]);
            }
            let digits = tail.find(|c: char| !c.is_ascii_digit()).unwrap_or(tail.len());
            let Ok(number) = tail[..digits].parse::<u64>() else { return bad("Could not parse number", tail) };
            let Some(tail) = tail[digits..].strip_prefix(')') else {
                return bad("Expected closing parenthesis, found", &tail[digits..]);
            };
            if time.is_some() {
                if matches!(steps.last(), Some(Step::Time(..))) {
                    let text = "Temporal condition should be preceded by an event condition";
                    return Err(Error::new(Code::BadArguments, text));
                }
                steps.push(Step::Time(orders, number));
            } else if number == 0 || number as usize >= args.len() {
                return Err(Error::new(Code::BadArguments, format!("Event number {number} is out of range")));
            } else {
                steps.push(Step::Event(number as u32 - 1));
            }
            rest = tail;
        }
        Ok(Pattern(steps))
    }

    /// Whether there is a match, for a pattern without times: all ways to take the steps go on side by side.
    fn matches(&self, events: &[(u64, u32)]) -> Result<bool> {
        let end = self.0.len();
        // A star may be passed without an event.
        let passed = |mut at: Vec<bool>| {
            for (i, step) in self.0.iter().enumerate() {
                at[i + 1] |= at[i] && *step == Step::Star;
            }
            at
        };
        let mut at = vec![false; end + 1];
        at[0] = true;
        at = passed(at);
        let mut looked_at = 0;
        for (_, bits) in events {
            if at[end] {
                break;
            }
            looked_at += end + 1;
            if looked_at > MOST {
                looked_at = 0;
                crate::expr::meter::tick()?;
            }
            let mut next = vec![false; end + 1];
            for (i, step) in self.0.iter().enumerate().filter(|(i, _)| at[*i]) {
                match step {
                    Step::Star => next[i] = true,
                    Step::Any => next[i + 1] = true,
                    Step::Event(e) => next[i + 1] |= bits >> e & 1 == 1,
                    Step::Time(..) => {}
                }
            }
            at = passed(next);
        }
        Ok(at[end])
    }

    /// Looks for a match from `at` on, and moves it behind what was looked at; `times`: of the longest row of events that matched.
    fn search(&self, events: &[(u64, u32)], at: &mut usize, mut times: Option<&mut Vec<u64>>) -> Result<bool> {
        let begin = *at;
        let (mut step, mut event, mut base) = (0, begin, begin);
        // Places to come back to: step, event, and the event before it.
        let mut back: Vec<(usize, usize, usize)> = Vec::new();
        let mut matched: Vec<(usize, u64)> = Vec::new();
        for taken in 0.. {
            let (Some(now), Some((time, bits))) = (self.0.get(step), events.get(event)) else { break };
            if taken == MOST {
                let text = format!("Pattern application proves too difficult, exceeding max iterations ({MOST})");
                return Err(Error::new(Code::TooSlow, text));
            }
            if taken % 4096 == 4095 {
                crate::expr::meter::tick()?;
            }
            let fits = match now {
                Step::Star | Step::Any => true,
                Step::Event(i) => bits >> i & 1 == 1,
                Step::Time(orders, duration) => {
                    // The sum wraps in ClickHouse too.
                    let since = events.get(base).map_or(0, |(t, _)| *t).wrapping_add(*duration);
                    orders.contains(&time.cmp(&since))
                }
            };
            if fits {
                if matches!(now, Step::Star | Step::Time(..)) {
                    back.push((step, event, base));
                }
                if let (Step::Event(_), Some(best)) = (now, times.as_deref_mut()) {
                    matched.push((step, *time));
                    if best.len() < matched.len() {
                        *best = matched.iter().map(|(_, t)| *t).collect();
                    }
                }
                base = event;
                step += 1;
                event += usize::from(matches!(now, Step::Any | Step::Event(_)));
                continue;
            }
            // A time that is still to come: a later event may fit.
            if matches!(now, Step::Time(orders, _) if !orders.contains(&Ordering::Less)) {
                event += 1;
                if event < events.len() {
                    continue;
                }
            }
            let mut found = false;
            while let Some((s, e, b)) = back.pop() {
                (step, event, base) = (s, e + 1, b);
                matched.truncate(matched.partition_point(|(s, _)| *s < step));
                if event < events.len() {
                    found = true;
                    break;
                }
            }
            if !found {
                break;
            }
        }
        // What is left may match nothing.
        let empty = |s: &Step| match s {
            Step::Star => true,
            Step::Time(orders, n) => orders.contains(&Ordering::Less) || *n == 0 && orders == &AT_LEAST,
            _ => false,
        };
        let left = self.0.get(step..).unwrap_or_default();
        *at = event.max(begin + 1);
        Ok(left.iter().all(empty))
    }
}

struct Events;

impl Whole for Events {
    /// Time, and the conditions met.
    type Row = (u64, u32);
    type Spec = (Pattern, Type, Answer);
    fn rows(_: &Self::Spec, args: &[ArrayRef]) -> Result<Vec<Option<(u64, u32)>>> {
        let times = wides(&args[0])?.into_iter().map(|t| t as u64);
        Ok(times.zip(met(&args[1..])).map(|(t, bits)| (bits != 0).then_some((t, bits))).collect())
    }
    fn finish((pattern, ty, answer): &Self::Spec, groups: Vec<&mut Vec<(u64, u32)>>) -> Result<ArrayRef> {
        let (mut counts, mut times, mut lengths) = (Vec::new(), Vec::new(), Vec::new());
        for events in groups {
            events.sort_by_key(|(time, _)| *time);
            let (mut at, mut count) = (0, 0u64);
            match answer {
                Answer::Whether if pattern.0.iter().any(|s| matches!(s, Step::Time(..))) => {
                    count = u64::from(pattern.search(events, &mut at, None)?);
                }
                Answer::Whether => count = u64::from(pattern.matches(events)?),
                Answer::Count => {
                    while at < events.len() && pattern.search(events, &mut at, None)? {
                        count += 1;
                    }
                }
                Answer::Times => {
                    let mut longest = Vec::new();
                    pattern.search(events, &mut at, Some(&mut longest))?;
                    lengths.push(longest.len());
                    times.extend(longest.into_iter().map(i128::from));
                }
            }
            counts.push(count);
        }
        match answer {
            Answer::Whether => Ok(array(counts.into_iter().map(|n| n as u8).collect::<Vec<u8>>())),
            Answer::Count => Ok(array(counts)),
            Answer::Times => lists_of(ty, lengths, i128::column(times, ty)?),
        }
    }
}
