//! The names that a query has used, for `system.query_log`. They are noted as they are met; what a name of a function or a type stands
//! for is found out when the log is read, which is rare.
//!
//! Invariant: at most [`MOST_BYTES`] of a query; of the names beyond nobody is told.

use crate::agg::combinator::Combined;
use crate::func::{bound, registry};
use crate::sql::display::write_ident;
use olly_types::Type;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};

/// Memory for the names of one query: the log keeps them for thousands.
const MOST_BYTES: usize = 64 << 10;
/// About what a name takes beside its text.
const BESIDE: usize = 48;

/// What a name is that of.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Used {
    Column,
    Partition,
    View,
    Dictionary,
    /// Whatever is called, as it is written.
    Call,
    /// With its combinators.
    Aggregate,
    /// Of CREATE FUNCTION.
    CreatedFunction,
    TableFunction,
    /// The whole text of one.
    Type,
    /// In any case of letters.
    Format,
    TableEngine,
    DatabaseEngine,
}

#[derive(Debug, Default)]
struct Noted {
    names: BTreeMap<Used, BTreeSet<Box<str>>>,
    bytes: usize,
    /// Where a name is put together: one that is known already takes no memory.
    text: String,
}

/// Those of one query.
#[derive(Debug, Default)]
pub struct UsedNames(Mutex<Noted>);

/// Writes `db.table.column` and its like, each part in backticks if it needs them.
pub fn write_path(out: &mut String, parts: &[&str]) {
    for (i, part) in parts.iter().enumerate() {
        if i > 0 {
            out.push('.');
        }
        write_ident(out, part);
    }
}

impl UsedNames {
    pub fn note(&self, what: Used, name: &str) {
        self.note_written(what, |out| out.push_str(name));
    }

    /// A name in a database or a table: see [`write_path`].
    pub fn note_path(&self, what: Used, parts: &[&str]) {
        self.note_written(what, |out| write_path(out, parts));
    }

    fn note_written(&self, what: Used, write: impl FnOnce(&mut String)) {
        let mut guard = self.0.lock();
        let Noted { names, bytes, text } = &mut *guard;
        text.clear();
        write(text);
        let (known, with_it) = (names.entry(what).or_default(), *bytes + text.len() + BESIDE);
        if with_it <= MOST_BYTES && !known.contains(text.as_str()) {
            known.insert(text.as_str().into());
            *bytes = with_it;
        }
    }

    /// About the memory that they take.
    pub fn bytes(&self) -> usize {
        let noted = self.0.lock();
        noted.bytes + noted.text.capacity()
    }

    /// The names as they were noted, sorted.
    pub fn names(&self, what: Used) -> Vec<Box<str>> {
        self.0.lock().names.get(&what).into_iter().flatten().cloned().collect()
    }

    /// The ordinary functions among what was called; an alias stands for its function.
    pub fn functions(&self) -> BTreeSet<&'static str> {
        let own_name = |written: &str| match registry::find(written) {
            Some(function) => Some(function.name),
            None => {
                let found = bound::functions().find(|f| f.name.eq_ignore_ascii_case(written))?;
                Some(if found.alias_to.is_empty() { found.name } else { found.alias_to })
            }
        };
        let all = self.names(Used::Call).into_iter().filter_map(|written| own_name(&written));
        all.filter(|name| !name.starts_with("__")).collect()
    }

    /// The aggregate functions, and the combinators around them.
    pub fn aggregates(&self) -> (BTreeSet<&'static str>, BTreeSet<&'static str>) {
        let (mut functions, mut combinators) = (BTreeSet::new(), BTreeSet::new());
        for found in self.names(Used::Aggregate).into_iter().filter_map(|name| Combined::find(&name)) {
            functions.insert(found.base().name);
            let mut rest: &Combined = &found;
            while let Combined::With(combinator, inner) = rest {
                combinators.insert(combinator.name);
                rest = &**inner;
            }
        }
        (functions, combinators)
    }

    /// The names of the types and of those inside of them, without their arguments.
    pub fn type_families(&self) -> BTreeSet<String> {
        let mut open: Vec<Type> =
            self.names(Used::Type).into_iter().filter_map(|text| Type::parse(&text).ok()).collect();
        let mut families = BTreeSet::new();
        while let Some(ty) = open.pop() {
            families.extend(ty.to_string().split('(').next().map(str::to_string));
            match &ty {
                Type::LowCardinality(inner)
                | Type::Nullable(inner)
                | Type::Array(inner)
                | Type::SimpleAggregateFunction(_, inner) => open.push(Type::clone(inner)),
                Type::Map(key, value) => open.extend([Type::clone(key), Type::clone(value)]),
                Type::Tuple(elements) => open.extend(elements.iter().map(|(_, element)| element.clone())),
                _ => {}
            }
        }
        families
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_bounded_and_told_once() {
        let used = UsedNames::default();
        used.note_path(Used::View, &["d", "a b"]);
        used.note_path(Used::View, &["d", "a b"]);
        assert_eq!(used.names(Used::View).join(" "), "d.`a b`");
        for n in 0..10_000 {
            used.note(Used::Call, &n.to_string());
        }
        assert!(used.0.lock().bytes <= MOST_BYTES);
        assert!(used.functions().is_empty());
    }
}
