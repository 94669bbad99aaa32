//! A table that stands in one FROM several times. A column's name alone is not ambiguous there: it means the first, unless that has an
//! alias and a later one has none. Also two tables that are no twins, but go by one name ([`Source::keeps_name`]).

use super::column::{candidates, place};
use super::join::Merged;
use super::{Binder, Outer, Scope, Source};
use crate::sql::ast;
use crate::sql::display::format_bare_table;
use olly_types::hash::ContentHasher;
use olly_types::{Code, Error, Result};

/// A table of a join with its [`Source::identity`].
pub(super) fn identified(t: &ast::TableExpr, source: Source, outer: &Outer<'_>) -> Source {
    // To ClickHouse each reader of a recursive CTE has another table.
    if source.cte.as_ref().and_then(|name| outer.ctes.get(name)?.recursion(name)).is_some() {
        return source;
    }
    let mut hash = ContentHasher::default();
    hash.field(format_bare_table(t).as_bytes());
    // The database need not be written. A CTE has none.
    if let Some((database, _)) = &source.name {
        hash.field(database.as_bytes());
    }
    Source { identity: Some(hash.finish()), ..source }
}

impl Scope<'_> {
    /// Adds the right table of a join, and sees to [`Source::keeps_name`] of the left one.
    pub(super) fn add_joined(&mut self, t: &ast::TableExpr, source: Source) {
        let right = identified(t, source, &self.outer);
        // Views of earlier builds mean the right one.
        if self.is_named_pair
            && !self.is_earlier
            && let [left] = self.sources.as_mut_slice()
        {
            let is_shared = left.own_name().is_some() && left.own_name() == right.alias.as_deref().or(right.own_name());
            left.keeps_name = is_shared && left.written_alias().is_some() && !left.is_twin(&right);
        }
        self.sources.push(right);
    }

    /// Error 47 where the names say both tables, and one has no such column. Whoever writes `t.y` for the second's means that by
    /// `t.x` too, which is the first's: `ON a.x = t.x` would pair all rows.
    pub(super) fn check_in_both(&self, names: &[&str]) -> Result<()> {
        let [left, right] = self.sources.as_slice() else { return Ok(()) };
        if !left.keeps_name || self.is_stored {
            return Ok(());
        }
        let has = |source: &Source| {
            let (name, _) = candidates(source, names, false).into_iter().find(|(_, qualified)| *qualified)?;
            Some(source.columns.iter().any(|c| *c.name == *name))
        };
        if has(left).zip(has(right)).is_some_and(|(first, second)| first != second) {
            let name = names.join(".");
            let text = format!("Identifier '{name}' names both tables, and is in one alone. Give them other aliases");
            return Err(Error::new(Code::UnknownIdentifier, text));
        }
        Ok(())
    }

    /// Whether a later twin of a column's table has its name for itself, beside a key of USING that is not that column: of a RIGHT or FULL JOIN.
    pub(super) fn is_joined_again(&self, key: &Merged, (table, column): (usize, usize)) -> bool {
        let Some((own, name)) = self.sources.get(table).and_then(|own| Some((own, &own.columns.get(column)?.name)))
        else {
            return false;
        };
        let is_apart = |twin: &Source| !twin.using.iter().chain(&twin.equal).any(|same| **same == **name);
        // A twin before the USING is among what that has made one.
        let behind = self.sources.iter().skip_while(|source| !source.using.iter().any(|same| **same == **name));
        key.stands != [(table, column)] && behind.filter(|other| other.is_twin(own)).any(is_apart)
    }

    /// The key of USING that the names mean where they say both tables.
    pub(super) fn key_of_both(&self, names: &[&str]) -> Option<&Merged> {
        let [left, right] = self.sources.as_slice() else { return None };
        if !left.keeps_name {
            return None;
        }
        let of_left = candidates(left, names, false);
        let mut of_both = candidates(right, names, false).into_iter().filter(|own| own.1 && of_left.contains(own));
        of_both.find_map(|(name, _)| self.merged.get(&name))
    }
}

impl Source {
    /// Whether both are one table, read in the same way.
    pub(super) fn is_twin(&self, other: &Source) -> bool {
        self.identity.is_some() && self.identity == other.identity
    }

    /// The alias that is written: a CTE without one has its name there.
    fn written_alias(&self) -> Option<&str> {
        self.alias.as_deref().filter(|alias| self.cte.as_deref() != Some(*alias))
    }

    /// Whether these names of a column mean its own, and not that of a twin before it. A column that is called as one of them is that one's.
    pub(super) fn goes_before(&self, earlier: &Source, names: &[&str]) -> bool {
        let is_called = |alias: &str| names.first() == Some(&alias);
        match self.written_alias() {
            Some(alias) => is_called(alias),
            None => earlier.written_alias().is_some_and(|alias| !is_called(alias)),
        }
    }
}

impl Binder<'_> {
    /// The column (table, place) that names mean which were `found` in a table that may have a twin before it.
    pub(super) fn among_twins(&self, names: &[&str], found: (usize, usize), s: &Scope<'_>) -> (usize, usize) {
        let (t, c) = found;
        let Some(source) = s.sources.get(t) else { return found };
        let Some(first) = s.sources.iter().take(t).position(|other| other.is_twin(source)) else { return found };
        let name = names.join(".");
        if source.columns.get(c).is_none_or(|own| *own.name != *name) {
            return found;
        }
        // The items of an ARRAY JOIN have the name of their array.
        let is_hidden = |t: usize| s.items.iter().any(|item| item.column == Some((t, c)));
        if is_hidden(first) && !is_hidden(t) || s.sources.len() == 2 && source.equal.contains(&name) {
            return (first, c);
        }
        // Views of earlier builds mean the first.
        if s.sources.len() == 2 && s.is_earlier { (first, c) } else { found }
    }

    /// The column that a name of USING means among the tables `before` its join, of which `first` is the first to have one.
    pub(super) fn key_among_twins(
        &self,
        name: &str,
        first: (usize, usize),
        before: usize,
        s: &Scope<'_>,
    ) -> (usize, usize) {
        let earlier = s.sources.get(..before).unwrap_or_default();
        let differs = |t: usize| {
            let Some((own, other)) = earlier.get(t).zip(earlier.get(first.0)) else { return false };
            own.is_twin(other) && own.equal.iter().all(|key| key != name)
        };
        match place(&[name], earlier, false) {
            Ok(Some(meant)) if differs(meant.0) && !s.is_earlier => meant,
            _ => first,
        }
    }
}
