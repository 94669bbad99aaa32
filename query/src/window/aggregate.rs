//! Aggregates over frames. The common ones have ways of their own ([`super::sums`], [`super::extremes`]); here are all others, by
//! their states.
//!
//! Frames that have one start and grow are one state that grows. For others each frame is a group of its own, many of which are
//! fed at once; that takes time by the lengths of all frames together.

use super::{Rows, extremes, sums};
use crate::agg::combinator::Resolved;
use crate::agg::{States, Summation};
use crate::expr::metered::take;
use crate::expr::{internal, meter};
use crate::func::meeting;
use arrow::array::{Array, ArrayRef, UInt32Array};
use arrow::buffer::{BooleanBuffer, NullBuffer};
use arrow::compute::concat;
use olly_types::batch::{fitting_rows, spread_bytes};
use olly_types::views::with_nulls;
use olly_types::{Error, Result, Type};

/// Rows that states are given at once.
const FED: usize = 1 << 16;
/// Bytes of rows that they are given at once, where these are wider than [`NARROW`]: all rows may share one long text.
const FED_BYTES: u64 = 4 << 20;
const NARROW: u64 = 256;
/// Groups whose results are made at once, and the bytes of states from which on it are fewer.
const GROUPS: usize = 1 << 14;
const HELD: usize = 4 << 20;
/// Frames that grow are groups of their own where all together have no more than so many times the rows of the longest: a state
/// that grows is asked after each row.
const SHORT: u64 = 16;

pub(super) fn compute(call: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    if let Some((name, conditional)) = call.plain() {
        let counted = Counted::new(call, rows.args, conditional)?;
        let args = &rows.args[..rows.args.len() - usize::from(conditional)];
        let types: Vec<Type> =
            call.types.iter().take(args.len()).map(|t| t.without_low_cardinality().base().clone()).collect();
        let found = match sums::compute(name, args, &types, &counted, rows, call)? {
            None => extremes::compute(name, args, &types, &counted, rows, call)?,
            found => found,
        };
        if let Some(values) = found {
            return Ok(values);
        }
    }
    by_states(call, rows)
}

/// The rows that an aggregate counts: without NULL, and those that a condition of -If lets through.
pub(super) struct Counted {
    /// None where all are.
    pub rows: Option<BooleanBuffer>,
    /// How many stand before each row, and how many there are; empty where all are.
    before: Vec<u32>,
}

impl Counted {
    fn new(call: &Resolved, args: &[ArrayRef], conditional: bool) -> Result<Counted> {
        let mut nulls = None;
        if !call.sees_nulls() {
            for a in args {
                nulls = NullBuffer::union(nulls.as_ref(), a.logical_nulls().as_ref());
            }
        }
        let mut rows = nulls.filter(|n| n.null_count() > 0).map(NullBuffer::into_inner);
        if let Some(condition) = args.last().filter(|_| conditional) {
            let (yes, _) = meeting(condition)?.into_parts();
            rows = Some(rows.map_or_else(|| yes.clone(), |rows| &rows & &yes));
        }
        let mut before = Vec::new();
        if let Some(rows) = &rows {
            before.reserve(rows.len() + 1);
            let mut n = 0;
            before.push(0);
            for counts in rows {
                n += u32::from(counts);
                before.push(n);
            }
        }
        Ok(Counted { rows, before })
    }

    pub fn in_frame(&self, start: u32, end: u32) -> u32 {
        match self.before.is_empty() {
            true => end - start,
            false => self.before[end as usize] - self.before[start as usize],
        }
    }
    pub fn has(&self, row: usize) -> bool {
        self.rows.as_ref().is_none_or(|r| r.value(row))
    }
}

/// The results, with NULL for frames in which no row counts, where the result may be NULL.
pub(super) fn null_if_empty(values: ArrayRef, counted: &Counted, rows: &Rows<'_>, ty: &Type) -> Result<ArrayRef> {
    if !ty.is_nullable() {
        return Ok(values);
    }
    let frames = rows.frames.start.iter().zip(&rows.frames.end);
    let known: NullBuffer = frames.map(|(start, end)| counted.in_frame(*start, *end) > 0).collect::<Vec<_>>().into();
    with_nulls(&values, Some(known))
}

fn by_states(call: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    let (starts, ends) = (&rows.frames.start, &rows.frames.end);
    let mut results = Results::new(call, rows.args)?;
    // Of each row, which of the different frames it has.
    let mut frames: Vec<u32> = Vec::with_capacity(rows.len());
    let mut from = 0;
    while let Some(&start) = starts.get(from) {
        let to = from + starts[from..].partition_point(|s| *s == start);
        let mut different: Vec<u32> = Vec::new();
        let first = results.frames;
        for end in &ends[from..to] {
            if different.last() != Some(end) {
                different.push(*end);
            }
            frames.push(first + different.len() as u32 - 1);
        }
        let longest = u64::from(different.last().map_or(0, |end| end - start));
        let all: u64 = different.iter().map(|end| u64::from(end - start)).sum();
        // Floats that are added step by step have other digits than the same at once.
        let adds_steps = results.lanes.is_some_and(|lanes| longest >= lanes as u64);
        let shows_steps = different.len() > 1 && (adds_steps || call.is_changed_by_results());
        if all <= longest * SHORT && !shows_steps {
            different.iter().try_for_each(|end| results.frame(start, *end))?;
        } else if call.is_dear_to_copy() || call.is_rounded_by_merges() || call.is_changed_by_results() {
            results.growing_unmerged(start, &different)?;
        } else {
            results.growing(start, &different)?;
        }
        from = to;
    }
    let made = results.frames as usize;
    let values = results.all()?;
    // Each frame is that of one row.
    if made == frames.len() {
        return Ok(values);
    }
    take(&values, &UInt32Array::from(frames)).map_err(internal)
}

/// Results of one frame after the other.
struct Results<'a> {
    call: &'a Resolved,
    args: &'a [ArrayRef],
    /// Of the last `groups` frames.
    states: Box<dyn States>,
    groups: usize,
    /// Where they sum floats.
    lanes: Option<usize>,
    /// Rows that they are still to be given, and the group of each.
    at: Vec<u32>,
    of: Vec<u32>,
    done: Vec<ArrayRef>,
    /// All so far.
    frames: u32,
}

impl<'a> Results<'a> {
    fn new(call: &'a Resolved, args: &'a [ArrayRef]) -> Result<Results<'a>> {
        let (states, lanes) = call.create_for(Summation::Frames)?;
        Ok(Results {
            call,
            args,
            states,
            groups: 0,
            lanes,
            at: Vec::new(),
            of: Vec::new(),
            done: Vec::new(),
            frames: 0,
        })
    }

    fn next(&mut self) -> Result<u32> {
        if self.groups >= GROUPS || self.states.bytes() > HELD {
            self.finish()?;
        }
        self.groups += 1;
        self.frames += 1;
        Ok(self.groups as u32 - 1)
    }

    fn frame(&mut self, start: u32, end: u32) -> Result<()> {
        let group = self.next()?;
        // A frame comes at once where it can: that decides how its floats are added.
        if self.at.len() + (end - start) as usize > FED {
            self.feed()?;
        }
        let mut from = start;
        while from < end {
            let to = end.min(from + (FED - self.at.len()) as u32);
            self.at.extend(from..to);
            self.of.resize(self.at.len(), group);
            from = to;
            if self.at.len() >= FED {
                self.feed()?;
            }
        }
        Ok(())
    }

    /// Frames from one start to each of these ends.
    fn growing(&mut self, start: u32, ends: &[u32]) -> Result<()> {
        let (mut state, _) = self.call.create_for(Summation::Frames)?;
        let (mut from, mut saved, mut given) = (start, Vec::new(), Vec::new());
        for (i, end) in ends.iter().enumerate() {
            let rows = (end - from) as usize;
            if rows > 0 {
                given.resize(rows, 0);
                update(state.as_mut(), &slices(self.args, from as usize, rows), &given, 1)?;
                from = *end;
            }
            // Results of many are made at once.
            saved.clear();
            state.save(0, &mut saved)?;
            let group = self.next()?;
            self.states.merge(&saved, group as usize, self.groups)?;
            if i % 256 == 0 {
                meter::tick()?;
            }
        }
        Ok(())
    }

    /// The same, for which the state itself is asked each time: it takes time by its size to be saved, or a merge would round it.
    fn growing_unmerged(&mut self, start: u32, ends: &[u32]) -> Result<()> {
        if self.groups > 0 {
            self.finish()?;
        }
        let (mut state, _) = self.call.create_for(Summation::Frames)?;
        let (mut from, mut given) = (start, Vec::new());
        for some in ends.chunks(GROUPS) {
            let mut made = Vec::with_capacity(some.len());
            for (i, end) in some.iter().enumerate() {
                let rows = (end - from) as usize;
                given.resize(rows, 0);
                update(state.as_mut(), &slices(self.args, from as usize, rows), &given, 1)?;
                from = *end;
                made.push(state.finish(0, 1)?);
                if i % 256 == 0 {
                    meter::tick()?;
                }
            }
            let made: Vec<&dyn Array> = made.iter().map(|a| a.as_ref()).collect();
            self.done.push(concat(&made).map_err(internal)?);
        }
        self.frames += ends.len() as u32;
        Ok(())
    }

    fn feed(&mut self) -> Result<()> {
        let args = match (self.at.first(), self.at.last()) {
            // Frames that stand one behind the other.
            (Some(first), Some(last))
                if (last - first) as usize + 1 == self.at.len() && self.at.windows(2).all(|w| w[0] < w[1]) =>
            {
                slices(self.args, *first as usize, self.at.len())
            }
            _ => {
                let at = UInt32Array::from(std::mem::take(&mut self.at));
                self.args.iter().map(|a| take(a, &at).map_err(internal)).collect::<Result<Vec<_>>>()?
            }
        };
        update(self.states.as_mut(), &args, &self.of, self.groups)?;
        self.at.clear();
        self.of.clear();
        meter::tick()
    }

    fn finish(&mut self) -> Result<()> {
        // Also without rows: the states hear how many groups there are.
        self.feed()?;
        self.done.push(self.states.finish(0, self.groups)?);
        (self.states, _) = self.call.create_for(Summation::Frames)?;
        self.groups = 0;
        Ok(())
    }

    fn all(mut self) -> Result<ArrayRef> {
        if self.groups > 0 || self.done.is_empty() {
            self.finish()?;
        }
        if let [only] = self.done.as_slice() {
            return Ok(only.clone());
        }
        let all: Vec<&dyn Array> = self.done.iter().map(|a| a.as_ref()).collect();
        concat(&all).map_err(internal)
    }
}

/// [`States::update`], with looks at the query's end between wide rows. Numbers stay together: that decides how floats are added.
fn update(states: &mut dyn States, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
    let bytes = |from: usize, to: usize| args.iter().map(|a| spread_bytes(a.as_ref(), from, to)).sum::<u64>();
    if bytes(0, groups.len()) <= FED_BYTES.max(NARROW * groups.len() as u64) {
        return states.update(args, groups, total);
    }
    let (mut at, mut rest) = (0, groups);
    while !rest.is_empty() {
        let (part, behind) = rest.split_at(fitting_rows(rest.len(), FED_BYTES, |from, to| bytes(at + from, at + to)));
        states.update(&slices(args, at, part.len()), part, total)?;
        meter::tick()?;
        (at, rest) = (at + part.len(), behind);
    }
    Ok(())
}

fn slices(args: &[ArrayRef], from: usize, rows: usize) -> Vec<ArrayRef> {
    args.iter().map(|a| a.slice(from, rows)).collect()
}

/// An aggregate whose answer is not the same over all ways in which ClickHouse goes over a frame.
pub(super) fn differs(name: &str, ty: &Type) -> Error {
    Error::unsupported(format!("{name} over a window of {ty}, which may hold NULL or NaN"))
}
