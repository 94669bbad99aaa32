//! Aliases that need each other: `SELECT a AS b, b AS a FROM t`, `WITH sum(a) AS total SELECT total AS a FROM t`.
//!
//! Inside of an alias' expression its own name is the column, and so are those of the aliases that led to it. What an alias means
//! to others is settled where the first of them asks, and ClickHouse binds the list before all other clauses; so does
//! [`Binder::settle_aliases`], and every clause finds in the cache what the list has left there. Each lambda settles them anew,
//! with a cache of its own.

use super::{Binder, Scope};
use crate::sql::ast;
use crate::sql::walk::{clauses, for_each_child};
use olly_types::{Error, Result};
use std::collections::{BTreeSet, HashMap};
use std::rc::Rc;

impl Binder<'_> {
    /// Binds the list ahead of all other clauses if some aliases need each other.
    ///
    /// # Errors
    /// 48 where the list has an arrayJoin: their order is another one. So it is for a new view with a lambda that names several of them,
    /// which its stored text would not settle (see [`Scope::lambdas_settle`]).
    pub(super) fn settle_aliases<'q>(&self, sel: &'q ast::Select, s: &mut Scope<'q>) -> Result<()> {
        let is_column =
            |name: &str| s.sources.iter().flat_map(|t| &t.columns).filter(|c| *c.name == *name).count() == 1;
        // Nobody can name an alias that a column comes before.
        let names = s.aliases.keys().map(String::as_str).filter(|name| !s.columns_first || !is_column(name));
        let cycle = name_each_other(&names.collect::<Vec<_>>(), &s.aliases);
        if cycle.is_empty() {
            return Ok(());
        }
        if self.defines_view.get() && !s.is_stored && has_lambda_of_several(sel, &cycle, &s.aliases) {
            let all = cycle.join(", ");
            let what =
                format!("in a view a lambda with several aliases that name each other ({all}; call none as a column)");
            return Err(Error::unsupported(what));
        }
        s.cyclic = true;
        for e in &sel.projection {
            if !matches!(e.kind, ast::ExprKind::Asterisk(_) | ast::ExprKind::Columns(_)) {
                self.list_expr(e, s)?;
            }
        }
        if !s.pending.is_empty() {
            return Err(Error::unsupported(format!("aliases that name each other ({})", cycle.join(", "))));
        }
        Ok(())
    }
}

impl Scope<'_> {
    /// Whether each lambda has a cache of its own. In stored texts it has none, and binds an alias wherever it names it.
    pub(super) fn lambdas_settle(&self) -> bool {
        self.cyclic && !self.is_stored
    }

    /// Whether the name that is looked for in a lambda goes by that cache. As in ClickHouse, the `x` of `x AS b` does not.
    pub(super) fn is_settled_in_lambda(&self) -> bool {
        let open = || self.resolving.last().and_then(|name| self.aliases.get(name));
        self.lambdas_settle() && open().is_none_or(|e| !matches!(e.kind, ast::ExprKind::Identifier(_)))
    }
}

/// Those of `names` that need themselves through others, and those that need such.
fn name_each_other(names: &[&str], aliases: &HashMap<String, &ast::Expr>) -> Vec<String> {
    let places: HashMap<&str, usize> = names.iter().enumerate().map(|(i, n)| (*n, i)).collect();
    // For each alias: who needs it, and how many it still needs.
    let (mut users, mut open) = (vec![Vec::new(); names.len()], vec![0usize; names.len()]);
    let none: Rc<[usize]> = Rc::from(Vec::new());
    for (i, name) in names.iter().enumerate() {
        // Each part with the places of the aliases that parameters of lambdas hide there.
        let mut stack: Vec<(&ast::Expr, bool, Rc<[usize]>)> =
            aliases.get(*name).map(|e| (*e, true, Rc::clone(&none))).into_iter().collect();
        while let Some((e, whole, mut hidden)) = stack.pop() {
            // An alias that stands in it is looked into for itself.
            let inner = e.alias.as_ref().filter(|_| !whole).and_then(|a| places.get(a.value.as_str()));
            if let Some(needed) = inner.or_else(|| named(e, &places).filter(|place| !hidden.contains(place))) {
                users[*needed].push(i);
            }
            if let ast::ExprKind::Lambda(l) = &e.kind {
                let own = l.params.iter().filter_map(|p| places.get(p.value.as_str()));
                hidden = hidden.iter().chain(own).copied().collect();
            }
            if inner.is_none() {
                for_each_child(e, &mut |c| stack.push((c, false, Rc::clone(&hidden))));
            }
        }
    }
    for (needed, users) in users.iter_mut().enumerate() {
        users.retain(|user| *user != needed);
        users.iter().for_each(|user| open[*user] += 1);
    }
    let mut ready: Vec<usize> = (0..names.len()).filter(|i| open[*i] == 0).collect();
    while let Some(i) = ready.pop() {
        for user in &users[i] {
            open[*user] -= 1;
            if open[*user] == 0 {
                ready.push(*user);
            }
        }
    }
    let mut left: Vec<String> = names.iter().zip(&open).filter(|(_, n)| **n > 0).map(|(n, _)| n.to_string()).collect();
    left.sort_unstable();
    left
}

/// Whether a lambda names several aliases of `cycle`, itself or through the one that it names.
fn has_lambda_of_several(sel: &ast::Select, cycle: &[String], aliases: &HashMap<String, &ast::Expr>) -> bool {
    let places: HashMap<&str, usize> = cycle.iter().enumerate().map(|(i, name)| (name.as_str(), i)).collect();
    let (mut open, mut seen) = (Vec::new(), BTreeSet::new());
    for e in sel.projection.iter().chain(clauses(sel)).chain(aliases.values().copied()) {
        note_named(e, &places, &mut Vec::new(), &mut BTreeSet::new(), &mut open);
    }
    while let Some(found) = open.pop() {
        if found.len() > 1 {
            return true;
        }
        let Some(place) = found.first().copied().filter(|place| seen.insert(*place)) else { continue };
        let Some(e) = cycle.get(place).and_then(|name| aliases.get(name)) else { continue };
        let mut next = BTreeSet::new();
        // Its own name means the column there.
        note_named(e, &places, &mut vec![place], &mut next, &mut Vec::new());
        open.push(next);
    }
    false
}

/// Notes which of these aliases `e` names: in `found` outside of its lambdas, and in `lambdas` for each of these. `hidden`: those that
/// parameters of the lambdas around it hide.
fn note_named(
    e: &ast::Expr,
    places: &HashMap<&str, usize>,
    hidden: &mut Vec<usize>,
    found: &mut BTreeSet<usize>,
    lambdas: &mut Vec<BTreeSet<usize>>,
) {
    if let ast::ExprKind::Lambda(l) = &e.kind {
        let (around, mut own) = (hidden.len(), BTreeSet::new());
        hidden.extend(l.params.iter().filter_map(|p| places.get(p.value.as_str())));
        note_named(&l.body, places, hidden, &mut own, lambdas);
        hidden.truncate(around);
        lambdas.push(own);
    } else {
        found.extend(named(e, places).copied().filter(|place| !hidden.contains(place)));
        for_each_child(e, &mut |child| note_named(child, places, hidden, found, lambdas));
    }
}

/// The alias that an identifier names; of `a.b.c` it may be `a.b`.
fn named<'p>(e: &ast::Expr, places: &'p HashMap<&str, usize>) -> Option<&'p usize> {
    let ast::ExprKind::Identifier(parts) = &e.kind else { return None };
    let names: Vec<&str> = parts.iter().map(|p| p.value.as_str()).collect();
    (1..=names.len()).rev().find_map(|n| places.get(names.get(..n)?.join(".").as_str()))
}
