//! What a name means: a lambda's parameter, an alias, a column, or an expression of a query around, in this order.

use super::hints::{unknown_name, with_brackets};
use super::{Binder, Clause, Scope};
use crate::expr::Expr;
use crate::sql::ast;
use crate::sql::rewrite::columns_read;
use olly_types::error::tried;
use olly_types::{Code, Error, Result, Type};
use std::collections::HashSet;

/// Names of the SQL standard that are functions without parentheses.
const STANDARD: &[(&str, &str)] = &[
    ("CURDATE", "today"),
    ("CURRENT_DATABASE", "currentDatabase"),
    ("CURRENT_DATE", "today"),
    ("CURRENT_TIMESTAMP", "now"),
    ("CURRENT_USER", "currentUser"),
    ("LOCALTIME", "localtime"),
    ("LOCALTIMESTAMP", "now"),
    ("NOW", "now"),
    ("SESSION_USER", "currentUser"),
    ("TODAY", "today"),
];

/// More of these. Many tables have such columns, so that they count only in a statement without a table: a column that is missing
/// must not become a constant.
const WITHOUT_TABLE: &[(&str, &str)] =
    &[("DATABASE", "currentDatabase"), ("SCHEMA", "currentDatabase"), ("USER", "currentUser")];

/// The function that such a list has for a name.
fn function_in(list: &[(&str, &'static str)], name: &str) -> Option<&'static str> {
    list.iter().find(|(own, _)| own.eq_ignore_ascii_case(name)).map(|(_, function)| *function)
}

/// Whether a name that means nothing else is a function's.
pub(super) fn is_standard(name: &str) -> bool {
    function_in(STANDARD, name).is_some()
}

/// Aliases of which each names the next.
const DEEPEST: usize = 500;

fn too_deep() -> Error {
    Error::new(Code::TooDeepAst, "aliases refer to each other too deeply")
}

impl Binder<'_> {
    pub(super) fn identifier<'q>(&self, parts: &[ast::Ident], s: &mut Scope<'q>) -> Result<Expr> {
        let names: Vec<&str> = parts.iter().map(|p| p.value.as_str()).collect();
        if let Some(e) = s.replacement(&names) {
            return s.unreplaced(|s| self.expr(e, s));
        }
        if let Some(e) = self.part_of_name(&names, s)? {
            return Ok(e);
        }
        if let Some(e) = self.try_identifier(&names, s)? {
            return Ok(e);
        }
        // `t.a.b`: the longest prefix that is a name; the rest are parts of its value. So it is where all of it is quoted.
        let steps: Vec<&str> = names.iter().flat_map(|name| name.split('.')).collect();
        if let Some(e) = self.part_of_one(&steps, s)? {
            return Ok(e);
        }
        let around = self.name_around(&names);
        'cuts: for cut in (1..steps.len()).rev() {
            let (head, tail) = steps.split_at(cut);
            let is_around = around.as_ref().is_some_and(|(_, known)| *known > cut);
            // `t.k` of the query around comes before a part of its alias `t`.
            if is_around && self.of_query_around(&head.join("."), s).is_some() {
                continue;
            }
            let Some(mut e) = self.try_identifier(head, s)? else { continue };
            // An alias that has no such part leaves it to the column of its name.
            if let [alias] = head
                && s.aliases.contains_key(*alias)
                && self.next_part(e.clone(), &mut &*tail).is_err()
                && let Some(column) = self.column(head, s)?
            {
                e = s.shown(column)?;
            }
            // Items of ARRAY JOIN that have no size leave it to the array that they hide.
            if let [size] = tail
                && size.strip_prefix("size").is_some_and(|level| level.parse::<u8>().is_ok())
                && !s.items.is_empty()
                && self.subcolumn(e.clone(), size).is_err()
                && let Some(array) = self.column(head, s)?
            {
                e = array;
            }
            // What a Nested does not have is an unknown name, not an unknown element.
            let nested = super::array_join::nested(head, s)?.is_some();
            let mut left = tail;
            while !left.is_empty() {
                let at = steps.len() - left.len();
                let has_text_keys = matches!(e.ty.unnamed(), Type::Map(key, _) if key.base().is_string());
                match self.next_part(e, &mut left) {
                    Err(missing) if nested && missing.code == Code::BadArguments => {
                        return Err(unknown_name(&names, s));
                    }
                    // A column `t` that has no part `k` leaves `t.k` to a table of the query around.
                    Err(missing) if missing.code == Code::UnknownIdentifier => {
                        if is_around {
                            continue 'cuts;
                        }
                        if let Some(earlier) = self.without_database(&names.join("."), s)? {
                            return Ok(earlier);
                        }
                        self.note_unknown(&names);
                        return Err(if has_text_keys { with_brackets(missing, steps.split_at(at)) } else { missing });
                    }
                    found => e = s.shown(found?)?,
                }
            }
            return Ok(e);
        }
        if let Some((e, known)) = around {
            return self.subcolumn_at(e, names.get(known..).unwrap_or_default());
        }
        let is_alone = self.depth.get() == 1 && matches!(s.sources.as_slice(), [t] if t.own_name() == Some("one"));
        if let ([name], [part]) = (names.as_slice(), parts)
            && !part.quoted
            && !s.outer.columns.contains(&part.value)
            && let Some(function) =
                function_in(STANDARD, name).or_else(|| function_in(WITHOUT_TABLE, name).filter(|_| is_alone))
        {
            return super::call_named(function, Vec::new(), &self.env.context);
        }
        if let Some(e) = self.with_database(&steps, s)? {
            return Ok(e);
        }
        let whole = names.join(".");
        if let Some(e) = self.without_table(&whole, s)? {
            return Ok(e);
        }
        if self.indirect.get()
            && let Some(e) = self.without_database(&whole, s)?
        {
            return Ok(e);
        }
        self.note_unknown(&names);
        if names.len() == 1 && (s.resolving.contains(&whole) || s.cyclic && s.inside.contains(&whole)) {
            return Err(Error::new(Code::CyclicAliases, format!("{}{}", super::CIRCLE, s.resolving.join(" -> "))));
        }
        Err(unknown_name(&names, s))
    }

    /// Keeps a name that means nothing here for the query around, which looks for it.
    fn note_unknown(&self, names: &[&str]) {
        *self.unknown.borrow_mut() = names.iter().map(|n| n.to_string()).collect();
        *self.masked.borrow_mut() = self.borrowed.borrow().iter().map(|(_, name)| name.clone()).collect();
    }

    /// `v.k` of a lambda's parameter or an alias `v`: these come before a table of that name, and before a column `v.k`.
    fn part_of_name<'q>(&self, names: &[&str], s: &mut Scope<'q>) -> Result<Option<Expr>> {
        let [first, parts @ ..] = names else { return Ok(None) };
        let part = |value: Expr| self.subcolumn_at(value, parts);
        if parts.is_empty() {
            return Ok(None);
        }
        if let Some(parameter) = self.parameter_of_lambda(first, s)? {
            return part(parameter).map(Some);
        }
        let is_table = |t: &super::Source| {
            t.alias.as_deref().or(t.name.as_ref().map(|(_, name)| &**name)).is_some_and(|name| name == *first)
                || t.cte.as_deref() == Some(*first)
        };
        let is_alias = s.aliases.contains_key(*first) || s.items.iter().any(|i| i.alias.as_deref() == Some(*first));
        if !is_alias || s.is_open(first) || s.columns_first {
            return Ok(None);
        }
        let whole = names.join(".");
        // ARRAY JOIN of a Nested has an item for each of its columns.
        let is_of_nested = |i: &super::array_join::Item| {
            i.alias.as_deref().is_some_and(|own| own == whole || own == *first && i.part.is_some())
        };
        let is_column = !s.is_earlier
            && !s.items.iter().any(is_of_nested)
            && s.sources.iter().flat_map(|t| &t.columns).any(|c| *c.name == *whole);
        if !is_column && !s.sources.iter().any(is_table) {
            return Ok(None);
        }
        // What has no such part, or no meaning in this clause, leaves the name to the table or the column.
        let found = s.attempt(|s| self.try_identifier(&[first], s)?.map(part).transpose())?;
        // An attempt hides that the statement has become too big, and aliases that read such names multiply attempts.
        self.work.look(self.env).map(|()| found)
    }

    pub(super) fn try_identifier<'q>(&self, names: &[&str], s: &mut Scope<'q>) -> Result<Option<Expr>> {
        if let [name] = names
            && let Some(found) = self.parameter_of_lambda(name, s)?
        {
            return Ok(Some(found));
        }
        let whole = names.join(".");
        if s.columns_first
            && let Some(item) = s.item(&whole)?
        {
            return s.shown(item).map(Some);
        }
        if (s.columns_first || names.len() > 1)
            && s.item(&whole)?.is_none()
            && let Some(found) = match self.column(names, s) {
                // An alias comes behind a column, but before a choice among several of subqueries.
                Err(e)
                    if e.code == Code::AmbiguousIdentifier
                        && names.len() == 1
                        && s.aliases.contains_key(&whole)
                        && s.sources.iter().all(|t| t.own_name().is_none()) =>
                {
                    None
                }
                found => found?,
            }
        {
            return s.shown(found).map(Some);
        }
        // The name of a lambda stands for nothing but its calls.
        let lambda = |e: &ast::Expr| matches!(e.kind, ast::ExprKind::Lambda(_));
        let own = s.aliases.get(&whole).copied().filter(|e| !s.needs_borrowed(e));
        if !s.resolving.contains(&whole)
            && !s.inside.contains(&whole)
            && let Some(e) = own.filter(|e| !lambda(e))
        {
            let found = s.unreplaced(|s| self.alias(&whole, e, s));
            let renames = matches!(e.kind, ast::ExprKind::Identifier(_));
            let fails_with = |code| renames && matches!(&found, Err(e) if e.code == code);
            // Another name for what FROM has not made yet (`tag AS tags … ARRAY JOIN tags AS tag`) is the column there, and only there.
            if matches!(s.forbid, Some(Clause::ArrayJoin | Clause::JoinOn))
                && fails_with(Code::UnknownIdentifier)
                && let Some(column) = self.column(names, s)?
            {
                return s.shown(column).map(Some);
            }
            // Of names that stand for each other (`number AS x, x AS number`) one is the column.
            if s.cyclic
                && fails_with(Code::CyclicAliases)
                && let Some(column) = self.column(names, s)?
            {
                // So it is for all who name it later, or the other alias would be bound over its own value.
                if s.shares_aliases() {
                    s.cache.insert(whole, column.clone());
                }
                return Ok(Some(column));
            }
            return found.map(Some);
        }
        let outer = s.resolving.split_last().is_some_and(|(last, outer)| *last != whole && outer.contains(&whole));
        if outer && !s.cyclic && own.is_some() {
            return Err(Error::unsupported(format!("aliases that name each other ({})", s.resolving.join(", "))));
        }
        if let Some(item) = s.item(&whole)? {
            // A later ARRAY JOIN may have hidden it in turn.
            return s.shown(item).map(Some);
        }
        if let Some(found) = self.column(names, s)? {
            return s.shown(found).map(Some);
        }
        if !s.outer.with.contains_key(&whole) {
            self.asks_aliases();
        }
        let Some(e) = self.of_query_around(&whole, s).filter(|e| !lambda(e)) else { return Ok(None) };
        // ARRAY JOIN hides it as it does a column, but no alias of the query's own.
        let borrowed = self.borrow(whole, e, s)?;
        s.shown(borrowed).map(Some)
    }

    /// The alias or the expression of WITH that a query around has under a name, but for those that are being bound.
    fn of_query_around<'q>(&self, name: &str, s: &Scope<'q>) -> Option<&'q ast::Expr> {
        let is_free = |e: &&'q ast::Expr| {
            s.aliases.get(name).is_none_or(|own| !std::ptr::eq(*own, *e))
                && !self.borrowed.borrow().iter().any(|(known, _)| std::ptr::eq(*known, *e))
        };
        let alias = s.outer.aliases.get(name).copied().filter(|_| !s.resolving.iter().any(|open| open == name));
        let with = std::iter::successors(s.outer.with.get(name), |(_, before)| before.with.get(name));
        alias.into_iter().chain(with.map(|(e, _)| *e)).find(is_free)
    }

    /// Binds such an expression as if it were written here.
    pub(super) fn borrow<'q>(&self, name: String, e: &'q ast::Expr, s: &mut Scope<'q>) -> Result<Expr> {
        // What a subquery gave is not asked again: names of subqueries that read each other twice would double the work each time.
        let cacheable = s.lambdas.is_empty() && s.lets.is_empty();
        let within: Vec<*const ast::Expr> = self.borrowed.borrow().iter().map(|(known, _)| *known).collect();
        let key = format!("{name} of a query around, within {within:?}, {:?} and {:?}", s.resolving, s.inside);
        if let Some(value) = s.cache.get(&key).filter(|_| cacheable) {
            return Ok(value.clone());
        }
        if within.len() > DEEPEST {
            return Err(too_deep());
        }
        self.borrowed.borrow_mut().push((e, name.clone()));
        s.borrowing.push(name.clone());
        let mut bound = s.unreplaced(|s| self.expr(e, s));
        s.borrowing.pop();
        if bound.as_ref().is_err_and(|missed| matches!(missed.code, Code::UnknownIdentifier | Code::CyclicAliases))
            && let Some(further) = s.outer.renames.get(&std::ptr::from_ref(e)).copied()
        {
            self.asks_aliases();
            // `e` stays taken meanwhile: what it hides may read the name too (`n + 1 AS n`).
            bound = self.borrow(name, further, s);
        }
        self.borrowed.borrow_mut().pop();
        let bound = bound?;
        if cacheable && bound.as_literal().is_some() {
            s.cache.insert(key, bound.clone());
        }
        Ok(bound)
    }

    fn alias<'q>(&self, name: &str, e: &'q ast::Expr, s: &mut Scope<'q>) -> Result<Expr> {
        if s.twice.iter().any(|t| t == name) {
            let text = format!("Multiple expressions for alias {name}");
            return Err(Error::new(Code::MultipleExpressionsForAlias, text));
        }
        let cacheable = s.shares_aliases();
        if cacheable && let Some(bound) = s.cache.get(name) {
            let aggregated = || bound.columns().iter().any(|c| s.aggs.iter().any(|(id, ..)| id == c));
            if let Some(place) = s.forbid.filter(|_| s.cyclic && aggregated()) {
                let text = format!("Aggregate function in {name} is found in {place} in query");
                return Err(Error::new(Code::IllegalAggregation, text));
            }
            self.count_copies(bound, 1)?;
            return Ok(bound.clone());
        }
        self.bind_alias(name, e, cacheable, s)
    }

    /// Binds an alias's expression, in which its name means a column. `cacheable`: whoever names it later gets the same.
    pub(super) fn bind_alias<'q>(
        &self,
        name: &str,
        e: &'q ast::Expr,
        cacheable: bool,
        s: &mut Scope<'q>,
    ) -> Result<Expr> {
        if s.resolving.len() > DEEPEST {
            return Err(too_deep());
        }
        s.resolving.push(name.to_string());
        let bound = self.expr(e, s);
        s.resolving.pop();
        let bound = bound?;
        if cacheable && !s.is_untaken {
            s.cache.insert(name.to_string(), bound.clone());
        }
        Ok(bound)
    }
}

impl Scope<'_> {
    /// Whether the expression of this alias is being bound: there the name means something else.
    pub(super) fn is_open(&self, alias: &str) -> bool {
        self.resolving.iter().chain(&self.inside).any(|name| name == alias)
    }

    /// Whether an alias means here what the cache has of it.
    fn shares_aliases(&self) -> bool {
        let is_outside = self.lambdas.is_empty() && self.lets.is_empty();
        !self.plain && (is_outside || self.is_settled_in_lambda()) && (!self.in_aggregate || self.cyclic)
    }

    /// Whether an alias of this query is made of a name of a query around that is being bound. That cannot mean the alias in turn: in
    /// `WITH 2 AS n, n + 1 AS m SELECT * FROM (SELECT m AS n)` `m` is 3.
    fn needs_borrowed(&self, alias: &ast::Expr) -> bool {
        if self.borrowing.is_empty() {
            return false;
        }
        let (mut open, mut seen) = (columns_read(alias), HashSet::new());
        while let Some(name) = open.pop() {
            if self.borrowing.contains(&name) && !self.aliases.contains_key(&name) {
                return true;
            }
            let next = self.aliases.get(&name).copied().or_else(|| self.outer.with.get(&name).map(|(e, _)| *e));
            open.extend(next.filter(|_| seen.insert(name)).into_iter().flat_map(columns_read));
        }
        false
    }

    /// What `bind` gives, or nothing where it fails (see [`tried`]): then the query is to compute nothing that it has asked for.
    pub(super) fn attempt(&mut self, bind: impl FnOnce(&mut Self) -> Result<Option<Expr>>) -> Result<Option<Expr>> {
        let (pending, joined, attached) = (self.pending.len(), self.joined.len(), self.attached.len());
        let (aggs, windows, cache) = (self.aggs.len(), self.windows.len(), self.cache.clone());
        let bound = tried(bind(self)).map(Option::flatten);
        if !matches!(bound, Ok(Some(_))) {
            self.pending.truncate(pending);
            self.joined.truncate(joined);
            self.attached.truncate(attached);
            self.aggs.truncate(aggs);
            self.windows.truncate(windows);
            self.cache = cache;
        }
        bound
    }
}
