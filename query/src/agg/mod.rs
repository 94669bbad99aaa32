//! Aggregate functions. One [`Aggregate`] declaration per function; combinators (-If, -Array, -Distinct, -OrNull,
//! -OrDefault, …) wrap any of them. One state serves stock plans, fused operators and distributed partials (DESIGN D7).
//!
//! Invariant: merging the states of any split of the rows gives the answer over all of them (up to the order-dependence
//! that the function documents), and a state's bytes are read back by the build that wrote them, with a version byte.

mod associations;
mod bfloat16;
pub(crate) mod bitmap;
pub(crate) mod bitmap_set;
mod collect;
pub mod combinator;
mod distinct;
pub(crate) mod distributions;
mod encoded;
mod entries;
mod estimates;
pub(crate) mod first_groups;
mod flame_graph;
pub(crate) mod float_sums;
mod funnel;
mod gini;
mod gk_sketch;
pub(crate) mod group_concat;
mod group_sample;
mod group_tests;
pub(crate) mod groups;
mod histogram_quantile;
pub(crate) mod hypotheses;
mod kept;
mod map_sums;
mod matrices;
mod moments;
mod moving;
mod next_node;
mod nothing;
pub(crate) mod number_set;
pub(crate) mod numeric_vector;
mod picks;
mod power_sums;
mod quantile;
mod quantile_bins;
mod ranked;
pub mod registry;
mod regression;
mod sampled;
mod sequence;
mod series;
mod shape;
mod simple;
mod sketches;
mod spans;
mod sparkbar;
mod stable;
mod stochastic;
mod sums;
mod tdigest;
pub(crate) mod ties;
mod time_series;
mod time_series_grid;
mod top;
mod totals;
mod uniq_hash;
mod weighted;
mod whole;
pub(crate) mod wide;

#[cfg(test)]
pub mod samples;

pub use float_sums::Summation;

use arrow::array::{ArrayRef, BooleanArray};
use olly_types::{Result, Type, Value};

/// States of one aggregate for many groups.
pub trait States: Send {
    /// Adds rows: `groups[i]` is the group of row `i`, all below `total`. Arguments are carriers of the declared types
    /// without Nullable (rows with a NULL argument are taken out before, unless the aggregate takes NULLs itself).
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()>;
    /// Adds the rows that are to be kept, as [`States::update`] does.
    fn update_where(&mut self, args: &[ArrayRef], groups: &[u32], keep: &BooleanArray, total: usize) -> Result<()> {
        let (args, groups) = combinator::filter_rows(args, groups, keep)?;
        self.update(&args, &groups, total)
    }
    /// Says how floats are to be added, before the first row. Where that matters, the lanes of their sums ([`float_sums::Sum::LANES`]):
    /// such states must be given the rows that do not count too ([`States::update_where`]).
    fn sum_by(&mut self, _summation: Summation) -> Option<usize> {
        None
    }
    /// Appends the serialized state of group `group` to `out`: the same bytes wherever the same rows were added in the same
    /// order (replicas compare them). Groups never updated have an empty state.
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()>;
    /// The same for who merges it at once and compares nothing: what a state holds may stand in any order.
    fn pass(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        self.save(group, out)
    }
    /// Merges a serialized state into a group (`group` < `total`). Its bytes may come from anybody: what is wrong with them is
    /// an error here or in `finish`, and memory grows with their length at most.
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()>;
    /// Results of the groups `from..to`, as the carrier of the result type. The states hold what they held: more rows may
    /// follow (window frames), and the same groups may be asked for again.
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef>;
    /// Drops the first `n` groups; group `n` becomes group 0. With the last goes the room for them.
    fn drop_first(&mut self, n: usize);
    /// Bytes held, for the query's budget.
    fn bytes(&self) -> usize;
}

/// Takes out what the first `n` groups have. With the last of them the vector's room goes too: an aggregation spills because
/// it was refused that room, and would end with 241 if it still held it afterwards.
fn take_first<T>(groups: &mut Vec<T>, n: usize) -> Vec<T> {
    if n >= groups.len() { std::mem::take(groups) } else { groups.drain(..n).collect() }
}

/// What happens when an argument is Nullable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AggregateNulls {
    /// Rows with a NULL are skipped; the result is Nullable and is NULL for a group without rows (`sum`, `min`, `avg`, …).
    SkipNullable,
    /// Rows with a NULL are skipped; the result keeps its type (`count`, `uniq`, `groupArray`, …).
    SkipPlain,
    /// The same where no combinator is around the function, else as the first (`intervalLengthSum`).
    SkipPlainAlone,
    /// As that, but one -OrDefault or -Distinct right behind the name does not count (`sumCount`).
    SkipPlainNearlyAlone,
    /// The aggregate sees NULLs itself.
    Own,
}

/// What becomes of the name that SimpleAggregateFunction gave the first argument's type, where the result, or what the arrays in it
/// hold, is of that type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TypeName {
    Lost,
    Kept,
    /// The function gives a float for any number: that is its own, also where the argument is the same float.
    KeptUnlessFloat,
}

/// What it means to a function of one argument that a group has a value several times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repeats {
    Count,
    /// Nothing: only the first one matters.
    Idle,
    /// As much as one with its number of times as a second argument.
    Weigh,
}

/// What the first parameter stands for. Where that is values of the first argument, the binder gives it as that argument carries them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FirstParameter {
    /// Nothing of the argument: a level, a size, a name.
    Plain,
    /// The value for places that no row fills.
    Filler,
    /// An array of some of its keys.
    Keys,
    /// The start of a grid of times. Of it, the end, the step and the window every digit counts, so fractions come as texts.
    Grid,
}

/// One aggregate function.
pub struct Aggregate {
    pub name: &'static str,
    pub aliases: &'static [&'static str],
    pub case_insensitive: bool,
    pub syntax: &'static str,
    pub description: &'static str,
    pub examples: &'static [&'static str],
    pub nulls: AggregateNulls,
    /// Fewest and most arguments (error 42).
    pub arity: (usize, usize),
    /// Fewest and most parameters, as in `quantile(0.9)(x)` (error 133).
    pub parameters: (usize, usize),
    pub first_parameter: FirstParameter,
    pub repeats: Repeats,
    /// Whether a group's state grows with its rows.
    pub grows: bool,
    /// Whether a state gives its result much sooner than it is saved and merged.
    pub dear_to_copy: bool,
    /// Whether the order of the rows is part of what it tells, so that folding must give them to it as they were inserted.
    pub sees_order: bool,
    /// Of one that takes the row with an extreme: how it finds that in a whole block.
    pub block_search: Option<ties::BlockSearch>,
    pub type_name: TypeName,
    /// Whether an Enum's values count as their numbers.
    pub enums: bool,
    /// So many first arguments it is given as Float64 where they are integers of 128 or 256 bits: it computes in floats anyway. Not one
    /// that tells a sample, of which ClickHouse reads the lowest bits.
    pub wide_as_floats: usize,
    /// Type of the result from parameters and argument types (without Nullable, unless `nulls` is Own).
    pub infer: fn(&[Value], &[Type]) -> Result<Type>,
    /// New states for parameters and argument types.
    pub create: fn(&[Value], &[Type]) -> Result<Box<dyn States>>,
    /// Of functions that exist over windows only: how they are computed, without states.
    pub window: Option<&'static crate::window::Only>,
}

impl Aggregate {
    /// The types of arguments as `infer` and `create` see them.
    fn seen(&self, types: &[Type]) -> Vec<Type> {
        let seen = |(place, ty): (usize, &Type)| match ty.unnamed() {
            Type::Enum8(_) if self.enums => Type::Int8,
            Type::Enum16(_) if self.enums => Type::Int16,
            wide if place < self.wide_as_floats && wide.is_wide_integer() => Type::Float64,
            plain => plain.clone(),
        };
        types.iter().enumerate().map(seen).collect()
    }
}

/// Usual values of a declaration.
pub const AGGREGATE: Aggregate = Aggregate {
    name: "",
    aliases: &[],
    case_insensitive: false,
    syntax: "",
    description: "",
    examples: &[],
    nulls: AggregateNulls::SkipNullable,
    arity: (1, 1),
    parameters: (0, 0),
    first_parameter: FirstParameter::Plain,
    repeats: Repeats::Count,
    grows: false,
    dear_to_copy: false,
    sees_order: false,
    block_search: None,
    type_name: TypeName::Lost,
    enums: false,
    wide_as_floats: 0,
    infer: |_, _| Err(olly_types::Error::new(olly_types::Code::LogicalError, "aggregate declared without infer")),
    create: |_, _| Err(olly_types::Error::new(olly_types::Code::LogicalError, "aggregate declared without create")),
    window: None,
};
