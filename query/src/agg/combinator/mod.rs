//! Aggregates as queries name them: a function with combinators as suffixes (`sumIf`, `avgOrNullIf`, `uniqArray`), its
//! parameters and argument types, and the treatment of NULL around it.
//!
//! Order, as in ClickHouse: the NULL treatment is outermost and looks at all arguments (the condition of -If too); then the
//! combinators from the last suffix to the first; then the function. One [`Combinator`] declaration per suffix.

mod around;
mod by_key;
mod distinct;
mod for_each;
mod map;
mod parts;
mod repeats;
mod resample;
mod resolved;
mod rows;
pub mod state;
mod tuple;

pub(super) use around::{Never, feeding, finishing, narrowing};
pub use resolved::{Resolved, merging_or_null, resolve, resolve_call};
pub(super) use rows::filter_rows;

use super::{Aggregate, AggregateNulls, Repeats, States, TypeName};
use crate::func::how_many;
use around::{Empty, Marked, unpacking};
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

type Infer = fn(&Arc<Combined>, &[Value], &[Type]) -> Result<Type>;
type Create = fn(&Arc<Combined>, &[Value], &[Type]) -> Result<Box<dyn States>>;

/// A suffix of an aggregate's name, and what it makes of the function before it.
pub struct Combinator {
    pub name: &'static str,
    pub description: &'static str,
    /// The last argument is the combinator's own.
    own_argument: bool,
    /// As the last suffix it gets Nullable arguments as they are.
    takes_null: bool,
    /// Whether a group's state grows with its rows, whatever the function is.
    grows: bool,
    /// Type of the result around a function, from parameters and argument types.
    infer: Infer,
    create: Create,
}

/// Usual values of a declaration.
const COMBINATOR: Combinator = Combinator {
    name: "",
    description: "",
    own_argument: false,
    takes_null: false,
    grows: false,
    infer: |inner, parameters, types| inner.infer(parameters, types),
    create: |inner, parameters, types| inner.create(parameters, types),
};

/// All of them. One that ends as another does stands before it.
const COMBINATORS: &[Combinator] = &[
    rows::IF,
    rows::ARRAY,
    for_each::FOR_EACH,
    distinct::DISTINCT,
    rows::OR_NULL,
    rows::OR_DEFAULT,
    map::MAP,
    tuple::TUPLE,
    state::SIMPLE_STATE,
    state::STATE,
    state::MERGE,
    resample::RESAMPLE,
    by_key::ARG_MIN,
    by_key::ARG_MAX,
];

/// Every combinator, for `system.aggregate_function_combinators`.
pub fn all() -> &'static [Combinator] {
    COMBINATORS
}

/// Combinators of one name; nobody writes more.
const MOST: usize = 16;

/// Names of their own for functions with combinators.
const SHORT: &[(&str, &str)] = &[
    ("array_concat_agg", "groupArrayArray"),
    ("sumMappedArrays", "sumMap"),
    ("minMappedArrays", "minMap"),
    ("maxMappedArrays", "maxMap"),
];

/// A function with the combinators around it.
pub enum Combined {
    Plain(&'static Aggregate),
    With(&'static Combinator, Arc<Combined>),
}

/// How NULL and LowCardinality are kept from a function.
struct Treatment {
    /// The types that it sees.
    seen: Vec<Type>,
    /// Rows with a NULL are left out.
    skips: bool,
    /// Its result is NULL for a group without rows.
    null_result: bool,
    /// Rows are left out by the condition of -If too, beside which ClickHouse makes no tuple Nullable.
    conditional: bool,
    /// Some argument is `NULL` itself: no row counts.
    never: bool,
}

/// Before the name of an aggregate: the one that compares row by row, as with GROUP BY (see `kept.rs`).
const BY_ROWS: &str = "__by_rows_";

impl Combined {
    /// The function of a name as written in a query.
    pub fn find(name: &str) -> Option<Arc<Combined>> {
        match name.strip_prefix(BY_ROWS) {
            Some(rest) => Combined::split(rest, 0)?.rebased(&|base| super::simple::by_rows(base.name)),
            None => Combined::split(name, 0),
        }
    }

    fn split(name: &str, depth: usize) -> Option<Arc<Combined>> {
        let internal = Some(super::first_groups::FIRST_GROUPS).filter(|a| a.name == name);
        if let Some(base) = internal.or_else(|| super::registry::find(name)) {
            return Some(Arc::new(Combined::Plain(base)));
        }
        if depth == MOST {
            return None;
        }
        if let Some((_, full)) = SHORT.iter().find(|(short, _)| short.eq_ignore_ascii_case(name)) {
            return Combined::split(full, depth + 1);
        }
        // It is the result of a state that may be NULL.
        if let Some(rest) = name.strip_suffix("StateOrNull").filter(|_| depth == 0)
            && Combined::split(rest, 1).is_some_and(|f| !f.counts())
        {
            return Combined::split(&format!("{rest}OrNullState"), depth);
        }
        COMBINATORS.iter().find_map(|c| {
            let rest = name.strip_suffix(c.name).filter(|r| !r.is_empty())?;
            Some(Arc::new(Combined::With(c, Combined::split(rest, depth + 1)?)))
        })
    }

    /// The same combinators around another function.
    fn rebased(&self, f: &dyn Fn(&'static Aggregate) -> Option<&'static Aggregate>) -> Option<Arc<Combined>> {
        Some(Arc::new(match self {
            Combined::Plain(base) => Combined::Plain(f(base)?),
            Combined::With(c, inner) => Combined::With(c, inner.rebased(f)?),
        }))
    }

    /// The function as it is for the parts of a row (-Map, -ForEach), whose values ClickHouse compares one by one even without GROUP BY.
    fn of_parts(self: &Arc<Self>, types: &[Type]) -> Arc<Combined> {
        let by_rows = by_rows(&self.name(), types).and_then(|name| Combined::find(&name));
        by_rows.unwrap_or_else(|| Arc::clone(self))
    }

    /// The name that ClickHouse gives first: `quantileIf` for `medianIf`.
    pub fn name(&self) -> String {
        match self {
            Combined::Plain(base) => base.name.to_string(),
            Combined::With(c, inner) => inner.name() + c.name,
        }
    }

    /// The function inside of all combinators.
    pub fn base(&self) -> &'static Aggregate {
        match self {
            Combined::Plain(base) => base,
            Combined::With(_, inner) => inner.base(),
        }
    }

    /// A suffix that stands behind itself.
    fn twice(&self) -> Option<&'static str> {
        let Combined::With(c, inner) = self else { return None };
        let again = inner.ends_with(c.name) && !matches!(c.name, "Array" | "OrNull" | "OrDefault");
        if again { Some(c.name) } else { inner.twice() }
    }

    /// Whether the last suffix is this one.
    fn ends_with(&self, name: &str) -> bool {
        matches!(self, Combined::With(c, _) if c.name == name)
    }

    /// Without the last suffix, where it is this one.
    fn before(&self, name: &str) -> &Combined {
        match self {
            Combined::With(c, inner) if c.name == name => inner,
            _ => self,
        }
    }

    /// Whether ClickHouse's combinators hand a whole block on to the function; most give it row by row.
    fn passes_blocks(&self) -> bool {
        let Combined::With(c, inner) = self else { return true };
        [rows::IF.name, rows::OR_NULL.name, rows::OR_DEFAULT.name].contains(&c.name) && inner.passes_blocks()
    }

    /// Whether some suffix is this one.
    fn has(&self, name: &str) -> bool {
        matches!(self, Combined::With(c, inner) if c.name == name || inner.has(name))
    }

    /// Whether the last argument is the condition of an -If.
    fn has_condition(&self) -> bool {
        match self {
            Combined::Plain(_) => false,
            Combined::With(c, _) if c.own_argument => c.name == rows::IF.name,
            Combined::With(_, inner) => inner.has_condition(),
        }
    }

    fn grows(&self) -> bool {
        match self {
            Combined::Plain(base) => base.grows,
            Combined::With(c, inner) => c.grows || inner.grows(),
        }
    }

    fn nulls(&self) -> AggregateNulls {
        match self {
            Combined::Plain(base) => base.nulls,
            Combined::With(c, _) if c.takes_null => AggregateNulls::Own,
            Combined::With(outer, inner) => match &**inner {
                Combined::With(c, _) if c.name == state::SIMPLE_STATE.name => AggregateNulls::SkipNullable,
                Combined::With(c, _) if c.takes_null => AggregateNulls::SkipPlain,
                inner => match (inner.nulls(), outer.name) {
                    (AggregateNulls::SkipPlainNearlyAlone, "OrDefault" | "Distinct") => AggregateNulls::SkipPlainAlone,
                    (AggregateNulls::SkipPlainAlone | AggregateNulls::SkipPlainNearlyAlone, _) => {
                        AggregateNulls::SkipNullable
                    }
                    (nulls, _) => nulls,
                },
            },
        }
    }

    fn treatment(&self, types: &[Type]) -> Treatment {
        let full: Vec<Type> = types.iter().map(unpacked).collect();
        let nulls = self.nulls();
        if nulls == AggregateNulls::Own {
            return Treatment { seen: full, skips: false, null_result: false, conditional: false, never: false };
        }
        // NULL as a condition is false, and makes no result Nullable, but behind -Distinct, and where a group without rows has a result of its own.
        let apart = match self {
            Combined::With(c, _) if c.name == rows::OR_DEFAULT.name || c.name == distinct::DISTINCT.name => false,
            Combined::With(c, _) if c.name == rows::OR_NULL.name && self.counts() => false,
            _ => self.has_condition(),
        };
        let counted = match full.split_last() {
            Some((_, rest)) if apart => rest,
            _ => &full[..],
        };
        Treatment {
            skips: full.iter().any(Type::is_nullable),
            null_result: nulls == AggregateNulls::SkipNullable && counted.iter().any(Type::is_nullable),
            conditional: apart,
            never: counted.iter().any(|t| matches!(t, Type::Nullable(n) if **n == Type::Nothing)),
            seen: full.iter().map(without_null).collect(),
        }
    }

    /// Whether the function is 0, and not NULL, over `NULL` itself.
    fn counts(&self) -> bool {
        let name = self.base().name;
        matches!(name, "count" | "regr_count") || name.starts_with("uniq") && !name.starts_with("uniqCombined")
    }

    /// Whether no row reaches the function, so that its `result` is NULL, or the 0 of one that counts, whatever is around it.
    fn has_no_state(&self, types: &[Type], result: &Type) -> bool {
        *result == Type::nullable(Type::Nothing) && self.base().nulls != AggregateNulls::Own
            || self.counts() && self.treatment(types).never
    }

    /// Type of the result for arguments as they stand in a query.
    fn result(self: &Arc<Self>, parameters: &[Value], types: &[Type]) -> Result<Type> {
        let t = self.treatment(types);
        if t.never && self.counts() {
            // That many arguments it takes even so.
            if self.base().name == "count" {
                self.infer(parameters, &t.seen)?;
            }
            return Ok(Type::UInt64);
        }
        if t.never && (t.null_result || self.base().name.starts_with("uniqCombined")) {
            return Ok(Type::nullable(Type::Nothing));
        }
        let result = match self.infer(parameters, &t.seen) {
            // Nobody looks at the other arguments beside `NULL` itself.
            Err(_) if t.never => return Ok(Type::nullable(Type::Nothing)),
            result => result?,
        };
        match result {
            Type::Array(_) if t.never => Ok(Type::nullable(Type::Nothing)),
            Type::Tuple(_) if t.conditional => Ok(result),
            result if t.null_result => Ok(or_null(result)),
            result => Ok(result),
        }
    }

    /// Fresh states for arguments as they stand in a query.
    fn states(self: &Arc<Self>, parameters: &[Value], types: &[Type]) -> Result<Box<dyn States>> {
        let t = self.treatment(types);
        let result = self.result(parameters, types)?;
        if t.never && (self.counts() || result == Type::nullable(Type::Nothing)) {
            return Ok(Box::new(Never(result)));
        }
        let mut states = self.create(parameters, &t.seen)?;
        if t.skips {
            let empty = if t.null_result && result.is_nullable() { Empty::Null } else { Empty::Own };
            states = Marked::skipping(states, self.ends_with(rows::IF.name), empty);
        }
        let repeats = match &**self {
            Combined::Plain(base) if types.len() == 1 => base.repeats,
            _ => Repeats::Count,
        };
        Ok(unpacking(states, types, repeats))
    }

    /// The same for arguments without NULL and LowCardinality.
    fn infer(self: &Arc<Self>, parameters: &[Value], types: &[Type]) -> Result<Type> {
        let base = match &**self {
            Combined::With(c, inner) => return (c.infer)(inner, parameters, types),
            Combined::Plain(base) => base,
        };
        if types.len() < base.arity.0 || types.len() > base.arity.1 {
            return Err(count_error(base.name, types.len(), base.arity));
        }
        if parameters.len() < base.parameters.0 || parameters.len() > base.parameters.1 {
            let text = format!(
                "Aggregate function {} takes {} parameter(s), got {}",
                base.name,
                how_many(base.parameters),
                parameters.len()
            );
            let takes_some = base.parameters.1 > 0;
            let code = if takes_some {
                Code::NumberOfArgumentsDoesNotMatch
            } else {
                Code::AggregateFunctionDoesNotAllowParameters
            };
            return Err(Error::new(code, text));
        }
        let plain = base.seen(types);
        let result = (base.infer)(parameters, &plain)?;
        // What gives the argument's own type gives it with its name.
        let keeps = |ty: &Type| match base.type_name {
            TypeName::Lost => false,
            TypeName::Kept => true,
            TypeName::KeptUnlessFloat => !ty.is_float(),
        };
        Ok(match (types.first(), plain.first()) {
            (Some(named), Some(plain)) if keeps(plain) && named != plain => match &result {
                t if t == plain => named.clone(),
                Type::Array(t) if **t == *plain => Type::array(named.clone()),
                _ => result,
            },
            _ => result,
        })
    }

    fn create(self: &Arc<Self>, parameters: &[Value], types: &[Type]) -> Result<Box<dyn States>> {
        match &**self {
            Combined::With(c, inner) => (c.create)(inner, parameters, types),
            Combined::Plain(base) => {
                let seen = base.seen(types);
                Ok(narrowing((base.create)(parameters, &seen)?, types, &seen))
            }
        }
    }
}

/// The type of a result that is NULL for a group without rows, where it can be.
fn or_null(result: Type) -> Type {
    if result.can_be_nullable() { Type::nullable(result) } else { result }
}

/// The type without LowCardinality.
fn unpacked(t: &Type) -> Type {
    match t.unnamed() {
        Type::LowCardinality(inner) => (**inner).clone(),
        _ => t.clone(),
    }
}

fn without_null(t: &Type) -> Type {
    match t.unnamed() {
        Type::Nullable(inner) => (**inner).clone(),
        _ => t.clone(),
    }
}

fn count_error(name: &str, given: usize, arity: (usize, usize)) -> Error {
    let wanted = how_many(arity);
    Error::new(
        Code::NumberOfArgumentsDoesNotMatch,
        format!("Aggregate function {name} requires {wanted} argument(s), got {given}"),
    )
}

/// The name by which values that hold others are compared row by row, if this aggregate compares such.
pub fn by_rows(name: &str, types: &[Type]) -> Option<String> {
    let function = Combined::find(name).filter(|_| !name.starts_with(BY_ROWS))?;
    let base = function.base();
    super::simple::by_rows(base.name)?;
    let compared = types.get(usize::from(base.name.starts_with("arg")))?;
    let spread = [rows::ARRAY.name, map::MAP.name, tuple::TUPLE.name].iter().any(|name| function.has(name));
    let nested = compared.is_compound() && !spread;
    nested.then(|| format!("{BY_ROWS}{name}"))
}

/// One name for all spellings of an aggregate: `sumIf` for `SUMIf`.
pub fn first_name(name: &str) -> String {
    Combined::split(name, 0).map_or_else(|| name.to_string(), |function| function.name())
}

/// Whether a name is an aggregate's, with or without combinators.
pub fn is_aggregate(name: &str) -> bool {
    Combined::find(name).is_some()
}

/// Whether a function is one of the counts, which are 0 without rows where others are made NULL.
fn stays_when_empty(name: &str) -> bool {
    const COUNTS: &[&str] = &[
        "count",
        "deltaSum",
        "deltaSumTimestamp",
        "nothingUInt64",
        "regr_count",
        "uniq",
        "uniqExact",
        "uniqHLL12",
        "uniqUpTo",
    ];
    COUNTS.contains(&name)
}

/// Whether a function gives a list that keeps its length then.
fn is_list(name: &str) -> bool {
    // ClickHouse has left that one out.
    name.starts_with("quantiles") && name != "quantilesBFloat16Weighted" || name == "categoricalInformationValue"
}

/// The aggregate that is NULL for a group without rows, by the setting `aggregate_functions_null_for_empty`: counts stay 0, and
/// lists keep their lengths. In stored texts the states of those get -OrNull all the same, for views have columns of that type.
///
/// # Errors
/// 48 for such a state in another text.
pub fn null_for_empty(name: String, is_stored: bool) -> Result<String> {
    let Some(function) = Combined::find(&name) else { return Ok(name) };
    let base = function.base();
    let is_list = is_list(base.name);
    if base.window.is_some() || stays_when_empty(base.name) || function.ends_with(rows::OR_NULL.name) {
        return Ok(name);
    }
    match name.strip_suffix(state::STATE.name) {
        Some(_) if is_list && !is_stored => {
            Err(Error::unsupported(format!("{name} under aggregate_functions_null_for_empty")))
        }
        Some(rest) => Ok(format!("{rest}{}{}", rows::OR_NULL.name, state::STATE.name)),
        None if is_list => Ok(name),
        // The rows that count are those that meet the condition: [`resolve_call`] sees to that where -If is the last.
        None if let Some(rest) = name.strip_suffix("IfDistinct") => {
            Ok(format!("{rest}DistinctIf{}", rows::OR_NULL.name))
        }
        None => Ok(name + rows::OR_NULL.name),
    }
}

/// The name of the aggregate that skips NULLs where this one sees them, with the same combinators; None for any other.
pub fn ignoring_nulls(name: &str) -> Option<String> {
    let own = |base: &'static Aggregate| super::registry::find(base.name.strip_suffix("_respect_nulls")?);
    Some(Combined::find(name)?.rebased(&own)?.name())
}

/// The name of the aggregate that sees NULLs where this one skips them, with the same combinators.
pub fn respecting_nulls(name: &str) -> Option<String> {
    let own = |base: &'static Aggregate| match base.name {
        "any" | "any_respect_nulls" => super::registry::find("any_respect_nulls"),
        "anyLast" | "anyLast_respect_nulls" => super::registry::find("anyLast_respect_nulls"),
        _ => None,
    };
    Some(Combined::find(name)?.rebased(&own)?.name())
}
