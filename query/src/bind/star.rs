//! `*`, `t.*`, `COLUMNS(…)` and their EXCEPT, REPLACE and APPLY.

use super::{Binder, Scope, Source, Target};
use crate::exec::QueryEnv;
use crate::expr::Expr;
use crate::func::{NamePattern, those_that};
use crate::sql::ast;
use olly_types::{Code, Error, Result, Type};
use std::collections::{HashMap, HashSet};

/// Nodes that the copies of a written tuple may have, one for each of its elements.
const FEW_COPIED: usize = 250_000;
/// Bytes of names that count as a node.
const NAME_BYTES: usize = 64;

/// A column of the SELECT list.
pub(crate) struct Item {
    pub name: String,
    pub expr: Expr,
}

impl<'a> Binder<'a> {
    /// Whether an expression stands for several columns; if so, they are appended.
    pub(crate) fn expand<'q>(&self, e: &ast::Expr, s: &mut Scope<'q>, out: &mut Vec<Item>) -> Result<bool> {
        if let Some(items) = self.matches(e, s)? {
            self.transformed(items, transformers(e), s, out)?;
            return Ok(true);
        }
        match &e.kind {
            ast::ExprKind::Function(f) if f.name == "untuple" && f.args.len() == 1 && f.parameters.is_none() => {
                let tuple = self.expr(&f.args[0], s)?;
                let Type::Tuple(elements) = tuple.ty.base().clone() else {
                    let text = format!("Function 'untuple' argument must have compound type. Actual type {}", tuple.ty);
                    return Err(Error::new(Code::UnsupportedMethod, text));
                };
                self.find_secrets(&f.args[0], s);
                let parameters = &self.parameters();
                let mut names = super::names::Names { scope: s, parameters, subqueries: 0 };
                let written = crate::sql::column_name_with(&f.args[0], &mut names);
                if e.alias.is_none() {
                    self.work.add(self.env, written.len().saturating_mul(elements.len()) / NAME_BYTES)?;
                }
                for (i, ((name, _), expr)) in elements.iter().zip(self.untupled(&tuple)?).enumerate() {
                    let part = name.as_deref().map_or_else(|| (i + 1).to_string(), str::to_string);
                    let name = match &e.alias {
                        Some(alias) => format!("{}.{part}", alias.value),
                        None => format!("tupleElement({written}, {})", olly_types::text::quote(&part)),
                    };
                    out.push(Item { name, expr });
                }
                Ok(true)
            }
            _ => Ok(false),
        }
    }

    /// What `*` or COLUMNS finds before its transformers, each column with the name that it has in its table. None for other expressions.
    pub(super) fn matches<'q>(&self, e: &ast::Expr, s: &mut Scope<'q>) -> Result<Option<Vec<(String, Item)>>> {
        let items = match &e.kind {
            ast::ExprKind::Asterisk(_) if s.sources.is_empty() => {
                let text = "Unqualified matcher * cannot be resolved: there are no tables";
                return Err(Error::new(Code::UnknownIdentifier, text));
            }
            // A tuple or a Nested comes before a table of its name.
            ast::ExprKind::Asterisk(star) => match self.elements(&star.qualifier, s)? {
                Some(elements) => elements,
                None => self.matched(self.places(&star.qualifier, s, false)?, !star.qualifier.is_empty(), s)?,
            },
            ast::ExprKind::Columns(m) => match &m.pattern {
                ast::ColumnsPattern::Regex(re) => {
                    // What finds no column adds no node, so nobody else would look.
                    self.env.cancel.check()?;
                    let re = NamePattern::new(re, &self.env.context)?;
                    self.picked_columns(&m.qualifier, &|name| re.finds(name), s)?
                }
                ast::ColumnsPattern::List(list) if m.qualifier.is_empty() => self.listed_columns(list, s)?,
                // Behind a table's name the list is a pattern too: it gives no order, and may name what is not there.
                ast::ColumnsPattern::List(list) => {
                    self.env.cancel.check()?;
                    let names: HashSet<String> = list.iter().map(crate::sql::column_name).collect();
                    self.picked_columns(&m.qualifier, &|name| Ok(names.contains(name)), s)?
                }
            },
            _ => return Ok(None),
        };
        Ok(Some(items))
    }

    /// An argument of a call; `*`, `t.*`, COLUMNS(…) and untuple(…) are all that they stand for.
    pub(crate) fn argument<'q>(&self, e: &ast::Expr, s: &mut Scope<'q>, out: &mut Vec<Expr>) -> Result<()> {
        if !crate::sql::is_several(e) {
            out.push(self.expr(e, s)?);
            return Ok(());
        }
        let mut items = Vec::new();
        self.expand(e, s, &mut items)?;
        s.matched.push((e, items.iter().map(|i| i.name.clone()).collect()));
        out.extend(items.into_iter().map(|i| i.expr));
        Ok(())
    }

    /// The columns of the tables, or else the elements of what the qualifier names, whose names fit.
    fn picked_columns<'q>(
        &self,
        qualifier: &[ast::Ident],
        fits: &dyn Fn(&str) -> Result<bool>,
        s: &mut Scope<'q>,
    ) -> Result<Vec<(String, Item)>> {
        match self.places(qualifier, s, true) {
            Ok(places) => {
                if !s.is_stored && self.elements(qualifier, s)?.is_some() {
                    return Err(table_and_value(qualifier));
                }
                let places = those_that(places, |(_, _, name)| fits(name))?;
                self.matched(places, !qualifier.is_empty(), s)
            }
            Err(no_table) => {
                let elements = self.elements(qualifier, s)?.ok_or(no_table)?;
                those_that(elements, |(name, _)| fits(name))
            }
        }
    }

    /// `COLUMNS(a, t.b)`, in the order of the list.
    fn listed_columns<'q>(&self, list: &[ast::Expr], s: &mut Scope<'q>) -> Result<Vec<(String, Item)>> {
        let places = self.places(&[], s, true)?;
        let mut found = Vec::with_capacity(list.len());
        for e in list {
            let name = crate::sql::column_name(e);
            if !s.is_stored && means_alias(&name, s)? {
                found.push(None);
                continue;
            }
            let meant = match &e.kind {
                ast::ExprKind::Identifier(parts) if parts.len() > 1 => {
                    let names: Vec<&str> = parts.iter().map(|p| p.value.as_str()).collect();
                    super::column::place(&names, &s.sources, false)?
                }
                _ => None,
            };
            let place = places.iter().find(|(t, c, n)| meant.map_or(*n == name, |at| at == (*t, *c)));
            if place.is_none() && s.aliases.contains_key(&name) {
                return Err(Error::new(Code::UnknownIdentifier, format!("Unknown column {name} in COLUMNS")));
            }
            // Of a table that is joined with itself the name may mean the second, as it does by itself.
            let own = super::column::place(&[name.as_str()], &s.sources, false).ok().flatten().map(|(t, _)| t);
            let is_twin = |first: usize| {
                own.and_then(|t| s.sources.get(t).filter(|_| t != first))
                    .zip(s.sources.get(first))
                    .is_some_and(|(a, b)| a.is_twin(b))
            };
            let is_plain = s.is_earlier || s.aliases.contains_key(&name);
            found.push(place.filter(|(first, ..)| is_plain || !is_twin(*first)).cloned());
        }
        let mut declared = self.matched(found.iter().flatten().cloned().collect(), false, s)?.into_iter();
        let mut out = Vec::with_capacity(list.len());
        for (e, place) in list.iter().zip(found) {
            if place.is_some() {
                out.extend(declared.next());
                continue;
            }
            // A part of a column, a virtual one, the items of ARRAY JOIN, a table's own key of USING, or an alias.
            let expr = s.unreplaced(|s| self.expr(e, s))?;
            let name = self.unreplaced_name(e, s);
            out.push((name.clone(), Item { name, expr }));
        }
        Ok(out)
    }

    /// The name of an expression in which names mean their columns.
    fn unreplaced_name<'q>(&self, e: &ast::Expr, s: &mut Scope<'q>) -> String {
        let parameters = &self.parameters();
        s.unreplaced(|scope| {
            self.find_secrets(e, scope);
            let mut names = super::names::Names { scope, parameters, subqueries: 0 };
            crate::sql::column_name_with(e, &mut names)
        })
    }

    /// `t.*` of a tuple, a map or arrays of these: its elements, each with the name that it has there. None: there is no such value.
    fn elements<'q>(&self, qualifier: &[ast::Ident], s: &mut Scope<'q>) -> Result<Option<Vec<(String, Item)>>> {
        let Some(span) = qualifier.first().map(|q| q.span) else { return Ok(None) };
        let names: Vec<&str> = qualifier.iter().map(|q| q.value.as_str()).collect();
        if let Some((nested, parts)) = super::array_join::nested(&names, s)? {
            let is_whole = s.items.iter().any(|item| item.part.as_ref().is_some_and(|own| own.ends_with(&nested)));
            let is_joined = parts.iter().any(|(t, c, _)| s.items.iter().any(|item| item.column == Some((*t, *c))));
            if is_joined && !is_whole && !s.is_stored {
                // ClickHouse has the arrays, and stored views have the items.
                return Err(Error::unsupported(format!("{nested}.* beside ARRAY JOIN of single columns of {nested}")));
            }
            let of = |(table, column, part): super::array_join::Part| {
                let name = format!("{}.{part}", names.join("."));
                let expr = self.named_column(s, table, column)?;
                Ok((part, Item { name, expr: s.shown(expr)? }))
            };
            return parts.into_iter().map(of).collect::<Result<Vec<_>>>().map(Some);
        }
        let kind = ast::ExprKind::Identifier(qualifier.to_vec());
        let value = ast::Expr { kind, alias: None, span, depth: 1, parenthesized: false };
        // In stored texts other values than tuples leave their name to a table.
        let (is_table, is_stored) = (self.places(qualifier, s, false).is_ok(), s.is_stored);
        let is_tuple = |e: &Expr| matches!(e.ty.base(), Type::Tuple(_));
        let fits = |e: &Expr| is_tuple(e) || !(is_table && is_stored || element_names(&e.ty).is_empty());
        let Some(value) = s.attempt(|s| Ok(Some(self.expr(&value, s)?).filter(fits)))? else { return Ok(None) };
        if is_table && !is_tuple(&value) {
            return Err(table_and_value(qualifier));
        }
        let own = element_names(&value.ty);
        let exprs = if is_tuple(&value) {
            self.untupled(&value)?
        } else {
            self.count_copies(&value, own.len())?;
            own.iter().map(|part| self.subcolumn(value.clone(), part)).collect::<Result<Vec<_>>>()?
        };
        let prefix = names.join(".");
        let item = |(own, expr): (String, Expr)| {
            let name = format!("{prefix}.{own}");
            (own, Item { name, expr })
        };
        Ok(Some(own.into_iter().zip(exprs).map(item).collect()))
    }

    /// A tuple's elements, each taken of the whole, which may be a key of GROUP BY. A long one gives its arguments.
    fn untupled(&self, tuple: &Expr) -> Result<Vec<Expr>> {
        let Type::Tuple(types) = tuple.ty.base() else { return Ok(Vec::new()) };
        let context = &self.env.context;
        let is_long = tuple.nodes().saturating_mul(types.len()) > FEW_COPIED;
        let written = tuple.call("tuple").filter(|_| is_long).unwrap_or_default();
        let mut out = Vec::with_capacity(types.len());
        for (i, (_, ty)) in types.iter().enumerate() {
            let own = match written.get(i).cloned() {
                // No element is a constant unless all are.
                Some(e) if e.as_literal().is_some() => Some(super::call_named("materialize", vec![e], context)?),
                own => own,
            };
            out.push(match own.filter(|e| e.ty == *ty) {
                Some(e) => e,
                None => {
                    self.count_copies(tuple, 1)?;
                    super::element(tuple, i + 1, context)?
                }
            });
        }
        Ok(out)
    }

    /// (table, column, name) of what `*` shows, or of all columns that the tables declare.
    fn places<'q>(&self, qualifier: &[ast::Ident], s: &Scope<'q>, all: bool) -> Result<Vec<(usize, usize, String)>> {
        let names: Vec<&str> = qualifier.iter().map(|q| q.value.as_str()).collect();
        let mut out = Vec::new();
        let mut matched = names.is_empty();
        // The columns of USING come first, those of the last JOIN before the others, each from the table that has it first.
        let mut merged: Vec<&str> = Vec::new();
        for name in s.sources.iter().rev().flat_map(|source| &source.using) {
            if !merged.contains(&name.as_str()) {
                merged.push(name);
            }
        }
        if names.is_empty() {
            for name in &merged {
                let first = s.sources.iter().enumerate().find_map(|(t, source)| {
                    source.columns.iter().position(|c| c.asterisk && *c.name == **name).map(|c| (t, c))
                });
                out.extend(first.map(|(t, c)| (t, c, (*name).to_string())));
            }
        }
        let is_own = |t: &Source, name: &str| t.own_name() == Some(name);
        let goes_by = |t: &Source, name: &str| t.alias.as_deref().map_or_else(|| is_own(t, name), |a| a == name);
        for (t, source) in s.sources.iter().enumerate() {
            let here = match names.as_slice() {
                [] => true,
                [name] if s.sources.iter().any(|t| goes_by(t, name)) => goes_by(source, name),
                // Where no table goes by the name, it is the own one of a table with an alias.
                [name] if matched && is_own(source, name) => {
                    let text = format!("JOIN: {name}.* is ambiguous: more than one table has this name");
                    return Err(Error::new(Code::AmbiguousIdentifier, text));
                }
                [name] => is_own(source, name),
                [db, name] => source.name.as_ref().is_some_and(|(d, n)| **d == **db && **n == **name),
                _ => false,
            };
            if !here {
                continue;
            }
            matched = true;
            // ALIAS columns, where a setting adds them, come last.
            let (aliases, own): (Vec<_>, Vec<_>) =
                source.columns.iter().enumerate().partition(|(_, c)| matches!(c.target, Target::Alias(_)));
            for (c, column) in own.into_iter().chain(aliases) {
                let shown = !names.is_empty() || !is_merged(s, t, &column.name);
                if (column.asterisk || all && !self.is_virtual_in(source, column)) && shown {
                    out.push((t, c, column.name.to_string()));
                }
            }
        }
        if !matched {
            let text = format!("Qualified matcher {}.* does not find table", names.join("."));
            return Err(Error::new(Code::UnknownIdentifier, text));
        }
        Ok(out)
    }

    /// The columns at these places, each with the name that it has in its table.
    fn matched<'q>(
        &self,
        places: Vec<(usize, usize, String)>,
        qualified: bool,
        s: &mut Scope<'q>,
    ) -> Result<Vec<(String, Item)>> {
        self.work.add(self.env, places.iter().map(|(_, _, name)| 1 + name.len() / NAME_BYTES).sum())?;
        let firsts: Vec<Vec<usize>> = s.sources.iter().map(first_of_names).collect();
        let mut items = Vec::with_capacity(places.len());
        for (table, column, name) in places {
            let column = firsts.get(table).and_then(|of| of.get(column)).copied().unwrap_or(column);
            let expr = match s.merged.get(&name).filter(|_| !qualified && is_merged(s, table, &name)) {
                Some(merged) => s.merged_value(merged),
                None => self.named_column(s, table, column)?,
            };
            // `t.*` shows what the table has.
            let expr = self.count_type(if qualified { expr } else { s.shown(expr)? })?;
            // Beside `x + 1 AS x` the column is `t.x`, and who reads `x` of this query gets the alias.
            let is_hidden = s.aliases.contains_key(&name);
            let shown = self.star_name(s, table, &name, qualified, is_hidden);
            items.push((name, Item { expr, name: shown }));
        }
        Ok(items)
    }

    /// Columns by their names after EXCEPT, REPLACE and APPLY, one behind the other. What was replaced or applied to is no column any
    /// more, which the first two look for.
    fn transformed<'q>(
        &self,
        items: Vec<(String, Item)>,
        transformers: &[ast::Transformer],
        s: &mut Scope<'q>,
        out: &mut Vec<Item>,
    ) -> Result<()> {
        for t in transformers {
            let (what, wanted): (&str, Vec<&str>) = match t {
                ast::Transformer::Except { strict: true, columns } => {
                    ("EXCEPT", columns.iter().map(|c| c.value.as_str()).collect())
                }
                ast::Transformer::Replace { strict: true, items } => {
                    ("REPLACE", items.iter().map(|(_, n)| n.value.as_str()).collect())
                }
                _ => continue,
            };
            if let Some(missing) = wanted.into_iter().find(|w| !items.iter().any(|(n, _)| n == w)) {
                let text = format!("Columns transformer {what} expects following column(s): {missing}");
                return Err(Error::new(Code::BadArguments, text));
            }
        }
        let excepted = excepted(transformers, items.iter().map(|(name, _)| name.as_str()), self.env)?;
        'items: for ((name, mut item), excepted) in items.into_iter().zip(excepted) {
            let mut column = true;
            // What was replaced goes by its new expression to what is applied.
            let (mut written, mut renamed) = (None, false);
            for (at, t) in transformers.iter().enumerate() {
                self.env.cancel.check()?;
                match t {
                    _ if column && excepted == Some(at) => continue 'items,
                    ast::Transformer::Replace { items, .. } if column => {
                        if let Some((e, _)) = items.iter().find(|(_, n)| n.value == name) {
                            item.expr = s.unreplaced(|s| self.expr(e, s))?;
                            item.name.clone_from(&name);
                            written = Some(self.unreplaced_name(e, s));
                            renamed = matches!(e.kind, ast::ExprKind::Identifier(_));
                            column = false;
                        }
                    }
                    ast::Transformer::ApplyFunction { name, parameters, .. } => {
                        item.name = written.take().unwrap_or(item.name);
                        item = self.applied(&super::lambda::calling(name, parameters), item, s)?;
                        column = false;
                    }
                    ast::Transformer::ApplyLambda(l, _) => {
                        // To a lambda what was computed has the column's name, but another column its own.
                        item.name = written.take().filter(|_| renamed).unwrap_or(item.name);
                        item = self.applied(l, item, s)?;
                        column = false;
                    }
                    _ => {}
                }
            }
            out.push(item);
        }
        Ok(())
    }

    /// A column's name in the result of `*` (`qualified`: of `t.*`): with its table where two tables share the name, unless
    /// it stands for both, and where an alias hides it.
    fn star_name<'q>(&self, s: &Scope<'q>, table: usize, name: &str, qualified: bool, is_hidden: bool) -> String {
        let merged = !qualified && is_merged(s, table, name);
        let shared = s
            .sources
            .iter()
            .enumerate()
            .any(|(t, source)| t != table && source.columns.iter().any(|c| *c.name == *name));
        let is_hidden = is_hidden || s.items.iter().any(|i| i.alias.as_deref() == Some(name));
        let is_hidden = is_hidden || name.split('.').next().is_some_and(|word| s.begins_like_another(table, word));
        if merged || !is_hidden && (!shared || s.is_preferred(table)) {
            return name.to_string();
        }
        let own = |t: &Source| t.alias.clone().or_else(|| t.name.as_ref().map(|(_, n)| n.to_string()));
        let source = s.sources.get(table);
        let mut prefix = source.and_then(own);
        // A table that is joined with itself goes by its whole name, and so does one that is called as a column is. Views of earlier
        // builds know the columns of one of two without the database.
        let has_database = source.and_then(|t| t.name.as_ref()).is_some_and(|(database, _)| !database.is_empty());
        let by_name = s.sources.len() > 2 || table > 0 && has_database && !s.is_earlier;
        let is_namesake = |t: &Source, other: &Source| {
            t.name == other.name || has_database && !s.is_earlier && t.own_name() == other.own_name()
        };
        let same = |other: &Source| own(other) == prefix || by_name && source.is_some_and(|t| is_namesake(t, other));
        let twice = s.sources.iter().enumerate().any(|(t, other)| t != table && same(other));
        if let Some((database, name)) = source.filter(|t| t.alias.is_none()).and_then(|t| t.name.as_ref())
            && (twice || !database.is_empty() && super::names::names_a_value(s, table, name))
        {
            prefix = Some(format!("{database}.{name}"));
        }
        match prefix {
            Some(p) => format!("{p}.{name}"),
            None => name.to_string(),
        }
    }
}

/// Those behind `*` or COLUMNS.
pub(super) fn transformers(e: &ast::Expr) -> &[ast::Transformer] {
    match &e.kind {
        ast::ExprKind::Asterisk(star) => &star.transformers,
        ast::ExprKind::Columns(matcher) => &matcher.transformers,
        _ => &[],
    }
}

/// For each of these columns the place of the first EXCEPT that names it, before any APPLY. A pattern is compiled once for all.
pub(super) fn excepted<'n>(
    transformers: &[ast::Transformer],
    columns: impl Iterator<Item = &'n str>,
    env: &QueryEnv,
) -> Result<Vec<Option<usize>>> {
    let mut found: Vec<(&str, Option<usize>)> = columns.map(|name| (name, None)).collect();
    for (at, transformer) in transformers.iter().enumerate() {
        let (names, pattern) = match transformer {
            ast::Transformer::Except { columns, .. } => (&columns[..], None),
            ast::Transformer::ExceptRegex { pattern } => (&[][..], Some(NamePattern::new(pattern, &env.context)?)),
            ast::Transformer::Replace { .. } => continue,
            ast::Transformer::ApplyFunction { .. } | ast::Transformer::ApplyLambda(..) => break,
        };
        for (name, place) in found.iter_mut().filter(|(_, place)| place.is_none()) {
            env.cancel.check()?;
            if names.iter().any(|own| own.value == *name) || pattern.as_ref().map_or(Ok(false), |p| p.finds(name))? {
                *place = Some(at);
            }
        }
    }
    Ok(found.into_iter().map(|(_, place)| place).collect())
}

/// ClickHouse means the elements of the value, and stored views mean the columns of the table.
fn table_and_value(qualifier: &[ast::Ident]) -> Error {
    let name = qualifier.iter().map(|q| q.value.as_str()).collect::<Vec<_>>().join(".");
    Error::unsupported(format!("* or COLUMNS of {name}, which is a table and also a value with elements"))
}

/// ClickHouse reads a subquery's columns by their names: of several with one name and type each is the first.
fn first_of_names(source: &Source) -> Vec<usize> {
    if source.scan.is_some() {
        return Vec::new();
    }
    let mut known: HashMap<&str, Vec<(usize, &Type)>> = HashMap::new();
    let mut out = Vec::with_capacity(source.columns.len());
    for (i, column) in source.columns.iter().enumerate() {
        let same = known.entry(&*column.name).or_default();
        let first = same.iter().find(|(_, ty)| **ty == column.ty).map(|(at, _)| *at);
        // Two columns that are `t.x` here, by the `*` of a join, may be `t.x` and `db.t.x` there.
        if first.is_none() && !column.name.contains('.') {
            same.push((i, &column.ty));
        }
        out.push(first.unwrap_or(i));
    }
    out
}

/// The names of the elements of a tuple or a map, also inside of arrays.
fn element_names(ty: &Type) -> Vec<String> {
    match ty.base().unnamed() {
        Type::Array(item) => element_names(item),
        Type::Map(..) => vec!["keys".to_string(), "values".to_string()],
        Type::Tuple(elements) => {
            let names = elements.iter().map(|(name, _)| name.as_deref());
            names.enumerate().map(|(i, name)| name.map_or_else(|| (i + 1).to_string(), str::to_string)).collect()
        }
        _ => Vec::new(),
    }
}

/// Whether a column of USING stands for a table's own: that of its JOIN, or of a later one.
fn is_merged(s: &Scope<'_>, table: usize, name: &str) -> bool {
    s.sources.iter().skip(table).any(|source| source.using.iter().any(|own| own == name))
}

/// Whether a name in the list of COLUMNS is an alias that a column or its items have for themselves (`k AS k`). Beside `t.k AS k` it is the column.
///
/// # Errors
/// For any other alias of the query: ClickHouse takes it where it is a column, under that one's name (48), and else refuses it (47).
fn means_alias(name: &str, s: &Scope<'_>) -> Result<bool> {
    let alias = s.aliases.get(name).filter(|_| !s.columns_first && !s.is_open(name));
    match alias.map(|e| &e.kind) {
        None => Ok(s.items.iter().any(|item| item.alias.as_deref() == Some(name))),
        Some(ast::ExprKind::Identifier(parts))
            if s.sources.len() == 1 && parts.last().is_some_and(|own| own.value == name) =>
        {
            Ok(parts.len() == 1)
        }
        Some(ast::ExprKind::Identifier(_)) => Err(Error::unsupported(format!("COLUMNS of the alias {name}"))),
        Some(_) => Err(Error::new(Code::UnknownIdentifier, format!("{name} in COLUMNS is an alias, and no column"))),
    }
}
