//! Scalar functions. One [`Function`] declaration gives name, aliases, case rule, documentation, typing and evaluation;
//! the registry, `system.functions`, the generated documentation and the random tests all read it.
//!
//! A function sees its arguments after the default treatment that it asks for: NULLs propagated ([`Nulls`]) and
//! LowCardinality taken off ([`LowCardinality`]), so most functions deal with plain types only.
//!
//! Invariant: `eval` returns exactly `rows` values of the carrier of the type that `infer` gave for these arguments
//! (or one value, where all arguments are constant). Functions keep no state; two calls with equal arguments are equal,
//! unless `deterministic` is false.

mod aggregation;
mod arithmetic;
pub(crate) mod array;
mod array_change;
mod array_distance;
mod array_fold;
mod array_intersect;
mod array_lambda;
mod array_make;
mod array_ranked;
mod array_scores;
mod array_search;
pub(crate) mod array_sets;
mod array_shuffle;
mod array_split;
mod array_sums;
mod array_union;
mod averages;
mod base_encode;
mod bit_texts;
mod bitmaps;
mod bits;
pub(crate) mod blend;
pub mod bound;
mod calendar;
mod calendar_make;
mod calendar_numbers;
mod calendar_week;
mod case_rules;
pub(crate) mod cast;
mod cast_refusals;
mod cast_text;
mod cast_time;
mod character_steps;
mod charsets;
mod chosen;
mod ciphers;
pub mod coerce;
pub mod collation;
mod colors;
pub(crate) mod column_kind;
mod column_layout;
mod column_shape;
mod comparison;
mod compiled;
mod composed;
mod conditional;
mod consistent_hash;
mod context;
mod conversion;
mod conversion_cast;
mod conversion_default;
mod conversion_time;
pub(crate) mod crc;
mod curves;
mod date_change;
mod date_part;
mod date_shift;
mod date_start;
mod datetime;
mod day_time;
mod decimal;
mod decimal_products;
mod decompose;
mod digits;
mod encode;
mod experiments;
mod finance;
pub(crate) mod format_row;
mod fuzzy_patterns;
mod geo_distance;
mod geo_shapes;
mod geo_text;
mod geohash;
mod h3;
pub(crate) mod hash;
pub mod hash_algorithms;
mod hash_farm;
mod hash_farm_long;
mod hash_keyed;
mod hex;
mod iceberg;
mod ids;
pub(crate) mod internal;
mod interval;
mod interval_origin;
mod ip;
mod joda;
mod json;
mod json_convert;
mod json_documents;
mod json_lists;
mod json_path;
mod json_simple;
mod json_value;
mod key_values;
mod label_replace;
mod like_escape;
mod logical;
mod long_double;
pub(crate) mod map;
mod map_change;
mod map_order;
mod markup;
mod math;
mod misc;
pub(crate) mod missing;
mod moment;
mod name_pattern;
mod needles;
mod ngram_distance;
pub mod normalize;
mod norms;
pub mod num;
mod numeric_vectors;
mod occurrences;
mod order;
pub mod other;
pub mod page;
mod pairs;
pub(crate) mod parse_time;
mod parse_us;
mod patterns;
pub(crate) mod pcg;
mod phrases;
mod planner;
mod polygons;
mod printf;
mod prometheus;
mod query_tokens;
mod random;
mod random_counts;
pub mod re2;
mod readable;
pub(crate) mod real;
pub(crate) mod refusals;
pub mod regexp;
mod regexp_steps;
pub mod registry;
mod reinterpret;
mod remainders;
mod replaced;
mod row_keys;
mod running;
mod search;
mod seen;
pub(crate) mod selection;
mod session;
pub(crate) mod set_order;
mod shingles;
mod similarity;
mod sizes;
mod spans;
mod sparse_grams;
mod special;
mod split;
mod sqids;
mod state_column;
mod state_sums;
mod string;
mod string_join;
mod string_slice;
mod surroundings;
mod text;
mod text_format;
mod text_keys;
mod text_lists;
mod text_parts;
mod text_shape;
mod text_splits;
mod time_fields;
mod time_series;
mod time_series_tags;
mod time_windows;
mod timestamp;
mod token_lists;
mod tokenizer;
mod transform;
pub(crate) mod tuple_arithmetic;
mod tuple_names;
mod unicode_forms;
mod url;
mod url_hosts;
mod url_suffixes;
mod walk;
pub(crate) mod wide;
pub(crate) mod wide_cast;
mod zones;

pub(crate) use array::filler;
pub(crate) use cast_time::seconds_range;
pub(crate) use column_kind::pretty_type;
pub(crate) use column_shape::column_name;
pub(crate) use datetime::{no_constant_text, unit_named};
pub(crate) use geo_shapes::of_geometries;
pub(crate) use logical::{meeting, truth};
pub(crate) use name_pattern::{NamePattern, those_that};
pub(crate) use pairs::have_other_units;
pub(crate) use search::like_regex;
pub(crate) use tokenizer::is_same_tokenizer;

use crate::expr::{Expr, LambdaFn};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

pub use context::{BehindTimes, EvalContext, Modes, TimeLetters};
pub(crate) use search::simple_needle;

/// Chapter of the documentation, and file under `func/`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Family {
    Arithmetic,
    Array,
    Bit,
    Comparison,
    Conditional,
    Conversion,
    DateTime,
    Hash,
    Internal,
    Ip,
    Json,
    Logical,
    Map,
    Math,
    Null,
    Other,
    Random,
    Rounding,
    String,
    StringSearch,
    Tuple,
    Url,
    Uuid,
}

/// What happens when an argument is Nullable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Nulls {
    /// ClickHouse's default: `infer` and `eval` see the inner types (with default values in place of NULLs), the result
    /// becomes Nullable and is NULL where any argument is. A constant NULL argument gives a constant NULL.
    Propagate,
    /// As `Propagate`, but a NULL without a type gives one of the type that `infer` tells for `Nothing`, not of `Nothing`.
    Typed,
    /// The function deals with Nullable itself.
    Own,
}

/// What happens when the last of several arguments, which must be a constant, is of a Nullable type, as a scalar subquery is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NullableParameter {
    /// It is an argument like others.
    Given,
    /// The function gets it without Nullable, and the result is made Nullable.
    ToResult,
    /// The same, but the first argument is made Nullable: so a text that cannot be converted gives NULL too.
    ToValue,
}

/// What happens when an argument is LowCardinality.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LowCardinality {
    /// ClickHouse's default: with exactly one LowCardinality argument and only constants beside it, the function runs over
    /// the dictionary and the result is LowCardinality (where its type can be); otherwise arguments are made plain. One that is not
    /// deterministic has that type too, but runs over the rows.
    Dictionary,
    /// Arguments are made plain and the result is plain.
    Plain,
    /// The function deals with LowCardinality itself.
    Own,
}

/// Where LowCardinality is taken out of the type that `infer` gives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlainResult {
    /// As `Whole` in the family of arrays, whose functions see elements without it in ClickHouse; else as `No`.
    ByFamily,
    No,
    /// Everywhere inside.
    Whole,
    /// Around the items of an array alone, not inside of these.
    Items,
}

/// One argument while typing.
#[derive(Clone, Debug)]
pub struct Arg {
    /// Type; of a lambda: the type of its result.
    pub ty: Type,
    /// The value, where the argument is a constant expression.
    pub constant: Option<Value>,
    /// Whether this is a lambda.
    pub lambda: bool,
}

/// One argument while evaluating.
#[derive(Clone)]
pub enum Column {
    /// One value per row.
    Array(ArrayRef),
    /// The same value for every row: an array of length one.
    Const(ArrayRef),
    Lambda(LambdaFn),
}

impl Column {
    /// With a value for each of `rows` rows. A lambda has none: the binder lets it stand only where a function takes one.
    pub fn into_array(self, rows: usize) -> Result<ArrayRef> {
        match self {
            Column::Array(values) => Ok(values),
            Column::Const(value) => crate::expr::repeat(&value, rows),
            Column::Lambda(_) => Err(Error::new(Code::LogicalError, "a lambda stands in the place of a value")),
        }
    }
}

/// A call to evaluate.
pub struct Call<'a> {
    pub args: &'a [Column],
    /// Types as `infer` saw them.
    pub types: &'a [Type],
    /// Of a plain type the one that stands in the expression, and no copy: `rowNumberInAllBlocks` knows its place by the address.
    pub result: &'a Type,
    pub rows: usize,
    pub context: &'a EvalContext,
}

/// One scalar function.
pub struct Function {
    pub name: &'static str,
    pub aliases: &'static [&'static str],
    /// Whether name and aliases match in any case.
    pub case_insensitive: bool,
    pub family: Family,
    /// `name(x[, y])`.
    pub syntax: &'static str,
    pub description: &'static str,
    /// Queries of one value each, that work as they stand, e.g. `SELECT plus(1, 2)`.
    pub examples: &'static [&'static str],
    pub deterministic: bool,
    /// Whether to ClickHouse it may give something else in the next query, where `deterministic` does not tell: true of one that shows
    /// the session or the block, or promises too little; false of one that only may not be left out (`sleep`).
    pub volatile: Option<bool>,
    /// Of one that is not deterministic: it gives one value per query, and so folds although another query gets another value.
    pub constant_in_query: bool,
    /// Of one that is not deterministic: its answer for a row depends on the order of the rows.
    pub depends_on_order: bool,
    /// Of one that is not deterministic: whether, with so many arguments, its answers depend on where blocks begin and end.
    pub depends_on_block: fn(usize) -> bool,
    /// Its values do not depend on the size of blocks, but whether it fails does.
    pub limited_by_block: bool,
    /// Of one that is not deterministic: it draws nothing, and is computed behind a sort and its LIMIT as others are.
    pub may_follow_sort: bool,
    /// Of a random function: no value of an argument makes it fail, so it may be called for rows that a condition keeps from it.
    pub takes_any_value: bool,
    /// It is cheap and fails on no value (of any type but decimals): evaluating it for all rows costs less than choosing rows.
    pub never_fails: bool,
    /// Whether its result for these arguments is no constant to ClickHouse, even where they all are.
    pub never_constant: fn(&[Expr]) -> bool,
    /// It gives 0 whatever its arguments are: one value for all rows, and a condition that none meets.
    pub always_zero: bool,
    /// With one argument ClickHouse takes it off the arguments of `uniq`, as equal results mean equal arguments.
    pub injective: bool,
    /// Whether, for arguments of these types, its answer depends on which are constants: a subquery's constant column is then given to
    /// it as one. None: for no types.
    pub sees_constants: Option<fn(&[Type]) -> bool>,
    /// The places of arguments that ClickHouse wants to be a constant in each block, which more is than its literals.
    pub constant_in_block: &'static [usize],
    /// The place of an argument that does not tell a call from another, as a key of GROUP BY and the like.
    pub idle_argument: Option<usize>,
    /// Only the type of its one argument counts, so that its answer is a constant, and the argument is not computed.
    pub of_type_alone: bool,
    /// It has a type of its own for an item of `[]`. What other functions make of one is of its type, `Nothing`.
    pub sees_nothing: bool,
    pub nulls: Nulls,
    pub nullable_parameter: NullableParameter,
    pub low_cardinality: LowCardinality,
    /// It is given arrays, tuples and maps without LowCardinality in them. Other functions deal with that, and some are faster by it.
    pub plain_inside: bool,
    pub plain_result: PlainResult,
    /// Fewest and most arguments; checked before `infer` (error 42).
    pub arity: (usize, usize),
    /// Too few arguments are error 35, not 42.
    pub tells_too_few: bool,
    /// Type of the result. Errors: 43 for a wrong argument type, 36 for a wrong value, 44 where a constant is needed.
    pub infer: fn(&[Arg]) -> Result<Type>,
    /// `infer` without the errors that ClickHouse finds only when it computes: a branch that is never taken has this type.
    pub infer_uncomputed: Option<fn(&[Arg]) -> Result<Type>>,
    pub eval: fn(&Call<'_>) -> Result<ArrayRef>,
    /// For higher-order functions: the parameter types of the lambda (argument 0) from the types of the other arguments.
    pub lambda_parameters: Option<fn(&[Type]) -> Result<Vec<Type>>>,
}

impl Function {
    /// Whether it draws its values by chance, or from the clock.
    pub fn is_random(&self) -> bool {
        let reads_clock = self.family == Family::DateTime && !self.constant_in_query;
        !self.deterministic && (reads_clock || matches!(self.family, Family::Random | Family::Uuid | Family::Array))
    }
}

/// Usual values of a declaration, for `Function { name: …, ..FUNCTION }`.
pub const FUNCTION: Function = Function {
    name: "",
    aliases: &[],
    case_insensitive: false,
    family: Family::Other,
    syntax: "",
    description: "",
    examples: &[],
    deterministic: true,
    volatile: None,
    constant_in_query: false,
    depends_on_order: false,
    depends_on_block: |_| false,
    limited_by_block: false,
    may_follow_sort: false,
    takes_any_value: false,
    never_fails: false,
    never_constant: |_| false,
    always_zero: false,
    injective: false,
    sees_constants: None,
    constant_in_block: &[],
    idle_argument: None,
    of_type_alone: false,
    sees_nothing: false,
    nulls: Nulls::Propagate,
    nullable_parameter: NullableParameter::Given,
    low_cardinality: LowCardinality::Dictionary,
    plain_inside: false,
    plain_result: PlainResult::ByFamily,
    arity: (0, usize::MAX),
    tells_too_few: false,
    infer: no_infer,
    infer_uncomputed: None,
    eval: no_eval,
    lambda_parameters: None,
};

/// The fewest and the most arguments or parameters, for an error's text.
pub(crate) fn how_many(range: (usize, usize)) -> String {
    match range {
        (a, b) if a == b => format!("{a}"),
        (a, usize::MAX) => format!("at least {a}"),
        (a, b) => format!("{a} to {b}"),
    }
}

fn no_infer(_: &[Arg]) -> Result<Type> {
    Err(Error::new(Code::LogicalError, "function declared without infer"))
}
fn no_eval(_: &Call<'_>) -> Result<ArrayRef> {
    Err(Error::new(Code::LogicalError, "function declared without eval"))
}

impl Call<'_> {
    /// Argument `i` with one value per row.
    pub fn array(&self, i: usize) -> Result<ArrayRef> {
        match self.args.get(i) {
            Some(Column::Array(a)) => Ok(Arc::clone(a)),
            Some(Column::Const(a)) => crate::expr::repeat(a, self.rows),
            _ => Err(self.bad(i)),
        }
    }
    /// Argument `i` as it is: a constant has one row.
    pub fn unrepeated(&self, i: usize) -> Result<ArrayRef> {
        match self.args.get(i) {
            Some(Column::Array(a) | Column::Const(a)) => Ok(Arc::clone(a)),
            _ => Err(self.bad(i)),
        }
    }
    /// The call for who reads only argument `i`, and a constant once.
    pub fn for_unrepeated(&self, i: usize) -> Call<'_> {
        Call { rows: if self.is_const(i) { 1 } else { self.rows }, ..*self }
    }
    /// Which row of [`Call::unrepeated`] a row of the call has.
    pub fn row_of(&self, i: usize) -> impl Fn(usize) -> usize + Copy + use<> {
        let step = usize::from(!self.is_const(i));
        move |row| row * step
    }
    /// The value of argument `i`, where it is constant.
    pub fn constant(&self, i: usize) -> Result<Option<Value>> {
        match (self.args.get(i), self.types.get(i)) {
            (Some(Column::Const(a)), Some(ty)) => crate::expr::value_at(a, 0, ty).map(Some),
            (Some(_), Some(_)) => Ok(None),
            _ => Err(self.bad(i)),
        }
    }
    pub fn lambda(&self, i: usize) -> Result<&LambdaFn> {
        match self.args.get(i) {
            Some(Column::Lambda(l)) => Ok(l),
            _ => Err(self.bad(i)),
        }
    }
    pub fn is_const(&self, i: usize) -> bool {
        matches!(self.args.get(i), Some(Column::Const(_)))
    }
    fn bad(&self, i: usize) -> Error {
        Error::new(Code::LogicalError, format!("argument {i} of {} is missing", self.args.len()))
    }
}
