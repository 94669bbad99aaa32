//! An aggregate that was found by its name and typed: what plans hold, and make states of.

use super::{Combined, rows, state};
use crate::agg::ties::BlockSearch;
use crate::agg::{AggregateNulls, Repeats, States, Summation};
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// An aggregate with everything that decides its states.
pub struct Resolved {
    /// As the query names it, but see [`resolve_call`].
    pub name: String,
    pub parameters: Vec<Value>,
    /// Argument types as they stand in the query.
    pub types: Vec<Type>,
    pub result: Type,
    function: Arc<Combined>,
    is_in_turn: bool,
}

impl Resolved {
    /// The same, which adds floats one after the other by whatever keys, as a merge of parts does.
    pub fn in_turn(self) -> Resolved {
        Resolved { is_in_turn: true, ..self }
    }
    /// `nothingNull` or `nothingUInt64` in its place where -If has a further suffix and some argument is `NULL` itself: the condition
    /// is then an argument like others.
    pub fn or_nothing(self) -> Result<Resolved> {
        let (function, base) = (&self.function, self.function.base());
        let is_inner = function.has(rows::IF.name) && !function.ends_with(rows::IF.name);
        let respects_nulls = base.name.ends_with("_respect_nulls");
        if !is_inner || respects_nulls || !self.types.contains(&Type::nullable(Type::Nothing)) {
            return Ok(self);
        }
        let is_zero = function.counts() || super::stays_when_empty(base.name) || super::is_list(base.name);
        resolve(if is_zero { "nothingUInt64" } else { "nothingNull" }, Vec::new(), &self.types)
    }
    /// Whether a group's state grows with its rows.
    pub fn grows(&self) -> bool {
        self.function.grows()
    }
    /// Whether the order of the rows is part of what it tells.
    pub fn sees_order(&self) -> bool {
        self.function.base().sees_order
    }
    /// How it is computed where it exists over windows only.
    pub fn over_windows_only(&self) -> Option<&'static crate::window::Only> {
        self.function.base().window
    }
    /// Whether its state gives a result much sooner than it is saved and merged.
    pub fn is_dear_to_copy(&self) -> bool {
        self.function.base().dear_to_copy && !self.result.is_or_holds(|t| matches!(t, Type::AggregateFunction(_)))
    }
    /// Whether a state that is merged into an empty one may give other digits than itself.
    pub fn is_rounded_by_merges(&self) -> bool {
        let name = self.function.base().name;
        name == "sumKahan" || name.ends_with("Stable")
    }
    /// Whether its state is compressed for each result, so that later ones depend on which were asked for.
    pub fn is_changed_by_results(&self) -> bool {
        let name = self.function.base().name;
        (name.contains("TDigest") || name.ends_with("GK"))
            && !self.result.is_or_holds(|t| matches!(t, Type::AggregateFunction(_)))
    }
    /// Whether it takes the items of arrays, of which only the first of equal ones matters.
    pub fn skips_repeated_items(&self) -> bool {
        let Combined::With(c, inner) = &*self.function else { return false };
        c.name == rows::ARRAY.name && matches!(&**inner, Combined::Plain(base) if base.repeats == Repeats::Idle)
    }
    /// Whether it sees rows with NULL.
    pub fn sees_nulls(&self) -> bool {
        self.function.nulls() == AggregateNulls::Own
    }
    /// The function's own name where nothing is around it but -If, and whether that is.
    pub fn plain(&self) -> Option<(&'static str, bool)> {
        let (base, condition) = match &*self.function {
            Combined::Plain(base) => (base, false),
            Combined::With(c, inner) => match &**inner {
                Combined::Plain(base) if c.name == rows::IF.name => (base, true),
                _ => return None,
            },
        };
        (!self.function.treatment(&self.types).never).then_some((base.name, condition))
    }
    /// Fresh states.
    pub fn create(&self) -> Result<Box<dyn States>> {
        self.function.states(&self.parameters, &self.types)
    }
    /// Fresh states of an aggregation that adds so, as far as ClickHouse's does through these combinators; and their lanes, if any.
    pub fn create_for(&self, summation: Summation) -> Result<(Box<dyn States>, Option<usize>)> {
        let (mut states, function) = (self.create()?, self.function.before(state::STATE.name));
        let reaches = match summation {
            Summation::InTurn => false,
            Summation::Keyless(_) => function.before(rows::ARRAY.name).passes_blocks(),
            Summation::ByteKey(_) => {
                matches!(function, Combined::Plain(_)) && !self.types.iter().any(Type::is_nullable)
            }
            Summation::Frames => self.function.passes_blocks(),
        };
        let lanes = if reaches && !self.is_in_turn { states.sum_by(summation) } else { None };
        Ok((states, lanes))
    }
    /// How it finds its row among several that it is given at once.
    pub(crate) fn block_search(&self) -> Option<BlockSearch> {
        let reaches = || BlockSearch::takes(&self.types) && self.function.before(state::STATE.name).passes_blocks();
        self.function.base().block_search.filter(|_| reaches())
    }
    /// Whether the last suffix, but for -State, is -Array.
    pub fn is_of_items(&self) -> bool {
        self.function.before(state::STATE.name).ends_with(rows::ARRAY.name)
    }
}

impl std::fmt::Debug for Resolved {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}{:?}({:?})", self.name, self.parameters, self.types)
    }
}

/// Finds an aggregate and types it. Errors: 63 for an unknown name, 42, 133, and what the function itself says.
pub fn resolve(name: &str, parameters: Vec<Value>, types: &[Type]) -> Result<Resolved> {
    let function = Combined::find(name).ok_or_else(|| {
        if crate::func::missing::is_missing(name) {
            return Error::unsupported(format!("aggregate function {name}"));
        }
        Error::new(Code::UnknownAggregateFunction, format!("Unknown aggregate function {name}"))
    })?;
    if let Some(twice) = function.twice() {
        let text = format!("Nested identical combinator '{twice}' is not supported");
        return Err(Error::new(Code::IllegalAggregation, text));
    }
    if function.base().window.is_some() && matches!(*function, Combined::With(..)) {
        return Err(Error::unsupported(format!("a combinator around a window function ({name})")));
    }
    let result = function.result(&parameters, types)?;
    Ok(Resolved { name: name.to_string(), parameters, types: types.to_vec(), result, function, is_in_turn: false })
}

/// The -OrNullMerge that a name with -MergeOrNull at its end means; None of counts, lists of quantiles and other names.
pub fn merging_or_null(name: &str) -> Option<String> {
    let turned = format!("{}OrNullMerge", name.strip_suffix("MergeOrNull")?);
    let base = Combined::find(&turned)?.base().name;
    (!super::stays_when_empty(base) && !super::is_list(base)).then_some(turned)
}

/// [`resolve`] for a call in a query: -IfOrNull at the end is -OrNullIf, so that it is NULL where no row meets the condition, and an
/// array is empty. Not so of those that skip NULLs and keep their type (`countIfOrNull` is 0), of lists of quantiles, of other results that
/// cannot be NULL, before another suffix, or in `arrayReduce`. Likewise -IfDistinct at the end is -DistinctIf.
pub fn resolve_call(name: &str, parameters: Vec<Value>, types: &[Type]) -> Result<Resolved> {
    let written = resolve(name, parameters, types)?;
    // A condition alone would leave nothing to be distinct.
    if let Some(rest) = name.strip_suffix("IfDistinct").filter(|_| types.len() > 1) {
        return resolve(&format!("{rest}DistinctIf"), written.parameters, types);
    }
    // The function inside of all suffixes decides.
    let base = written.function.base();
    let is_plain = base.nulls == AggregateNulls::SkipPlain || written.function.counts() || base.name == "nothingUInt64";
    let Some(rest) = name.strip_suffix("IfOrNull") else { return Ok(written) };
    let is_turned = match written.result {
        Type::Array(_) => !super::stays_when_empty(base.name) && !super::is_list(base.name),
        _ => written.result.is_nullable() && (!is_plain || base.name == "singleValueOrNull"),
    };
    if is_turned { resolve(&format!("{rest}OrNullIf"), written.parameters, types) } else { Ok(written) }
}
