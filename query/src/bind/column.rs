//! Columns by name: which table a name means, what stands behind it, and its subcolumns.

use super::array_operators::mapped;
use super::{Binder, Clause, Scope, Source, SourceColumn, Target, call_named};
use crate::engine::Used;
use crate::expr::Expr;
use crate::sql::rewrite::is_within;
use olly_types::error::tried;
use olly_types::port::Access;
use olly_types::{Code, Error, Result, Type, Value};
use std::rc::Rc;
use std::sync::Arc;

impl Binder<'_> {
    /// A column of the tables: `x`, `t.x`, `db.t.x`.
    pub(crate) fn column<'q>(&self, names: &[&str], s: &mut Scope<'q>) -> Result<Option<Expr>> {
        let place = match place(names, &s.sources, false)? {
            Some(place) => Some(place),
            // `services.name` of `services AS s`, as ClickHouse takes it.
            None => place(names, &s.sources, true)?,
        };
        let Some(found) = place else { return self.whole_nested(names, s) };
        let (t, c) = self.among_twins(names, found, s);
        if let Some((t, c)) = holder(names, &s.sources, (t, c)) {
            let steps: Vec<&str> = names.iter().skip(1).flat_map(|name| name.split('.')).collect();
            let (mut e, mut left) = (self.named_column(s, t, c)?, steps.as_slice());
            while !left.is_empty() {
                e = self.next_part(s.shown(e)?, &mut left)?;
            }
            return Ok(Some(e));
        }
        if let (0, [left, right]) = (t, s.sources.as_slice())
            && !left.is_twin(right)
            && (s.joins_several && !s.is_stored || self.forbids("single_join_prefer_left_table"))
        {
            let name = names.join(".");
            let is_key = right.using.contains(&name) || right.equal.contains(&name);
            if !is_key && right.columns.iter().any(|c| *c.name == *name) {
                return Err(ambiguous(names));
            }
        }
        s.check_in_both(names)?;
        if let Some(merged) = s.key_of_both(names) {
            return Ok(Some(s.merged_value(merged)));
        }
        if let Some(merged) = s.merged.get(&names.join(".")) {
            let of_table = |source: &Source| {
                let column = |name: &str| source.columns.iter().any(|c| *c.name == *name);
                candidates(source, names, false).iter().any(|(name, qualified)| *qualified && column(name))
            };
            if !s.sources.iter().any(of_table) {
                if s.is_joined_again(merged, (t, c)) {
                    return Err(ambiguous(names));
                }
                return Ok(Some(s.merged_value(merged)));
            }
        }
        self.named_column(s, t, c).map(Some)
    }

    /// `c.x` where several tables have a column `c`, and that of one alone has such a part. Of a query that is joined with itself the
    /// first has it.
    pub(super) fn part_of_one<'q>(&self, names: &[&str], s: &mut Scope<'q>) -> Result<Option<Expr>> {
        let [first, parts @ ..] = names else { return Ok(None) };
        let tables = s.sources.iter().filter(|source| source.columns.iter().any(|c| *c.name == **first));
        let means_more = s.aliases.contains_key(*first) || s.merged.contains_key(*first) || !s.items.is_empty();
        if parts.is_empty() || means_more || tables.count() < 2 {
            return Ok(None);
        }
        let of = |(t, source): (usize, &Source)| Some((t, source.columns.iter().position(|c| has_part(c, names))?));
        let holders: Vec<(usize, usize)> = s.sources.iter().enumerate().filter_map(of).collect();
        let Some((&(t, c), others)) = holders.split_first() else { return Ok(None) };
        let is_twin = |o: usize| {
            s.sources.get(t).zip(s.sources.get(o)).is_some_and(|(own, other)| own.name.is_none() && own.is_twin(other))
        };
        if !others.iter().all(|(o, _)| is_twin(*o)) {
            return Ok(None);
        }
        let whole = self.named_column(s, t, c)?;
        self.subcolumn_at(whole, parts).map(Some)
    }

    /// All columns of a Nested as one array of tuples, where the names mean one.
    pub(super) fn whole_nested<'q>(&self, names: &[&str], s: &mut Scope<'q>) -> Result<Option<Expr>> {
        let Some((_, parts)) = super::array_join::nested(names, s)? else { return Ok(None) };
        let mut arrays = Vec::with_capacity(parts.len());
        let mut types: Vec<(Option<Arc<str>>, Type)> = Vec::with_capacity(parts.len());
        for (table, column, part) in parts {
            let array = self.named_column(s, table, column)?;
            types.push((Some(part.as_str().into()), super::array_join::item_type(&array.ty)));
            arrays.push(array);
        }
        let zipped = call_named("arrayZip", arrays, &self.env.context)?;
        super::coerce(zipped, &Type::array(Type::Tuple(types.into())), &self.env.context).map(Some)
    }

    /// [`Binder::source_column`] of one that the query names, which the log is told; with its mark.
    pub(super) fn named_column<'q>(&self, s: &mut Scope<'q>, table: usize, column: usize) -> Result<Expr> {
        if let Some(Source { name: Some((database, name)), columns, .. }) = s.sources.get(table)
            && let Some(own) = columns.get(column)
            && !database.is_empty()
            && !super::virtuals::is_internal(&own.name)
        {
            self.env.counters.used.note_path(Used::Column, &[&**database, &**name, &*own.name]);
        }
        let value = self.source_column(s, table, column)?;
        let value = s.marked(value, table, column);
        s.note_constant_column(&value);
        if s.marks && value.as_column().is_none() {
            s.computed_columns.insert(value.key());
        }
        Ok(value)
    }

    /// The expression of a source's column, as the joins so far have left it.
    pub(crate) fn source_column<'q>(&self, s: &mut Scope<'q>, table: usize, column: usize) -> Result<Expr> {
        let e = match s.changed.get(&(table, column)) {
            Some(changed) => changed.clone(),
            None => self.own_column(s, table, column)?,
        };
        match s.nulls.get(&table) {
            Some(nulls) => self.or_null(e, nulls),
            None => Ok(e),
        }
    }

    fn own_column<'q>(&self, s: &mut Scope<'q>, table: usize, column: usize) -> Result<Expr> {
        let Some(source) = s.sources.get(table) else { return Err(gone()) };
        let Some(SourceColumn { ty, target, name, .. }) = source.columns.get(column) else { return Err(gone()) };
        match target {
            Target::Column(id) => Ok(Expr::column(*id, ty.clone())),
            Target::Stored(id) => {
                let scan = Rc::clone(source.scan.as_ref().ok_or_else(gone)?);
                let schema = Arc::clone(scan.borrow().snapshot.schema());
                let def = schema.column(*id);
                let value = match def.filter(|c| c.since.is_some()) {
                    Some(later) => self.added(&scan, &schema, later, table, s)?,
                    None => {
                        let id = scan.borrow_mut().column(*id, Access::Whole, ty, || self.fresh());
                        Expr::column(id, ty.clone())
                    }
                };
                match def {
                    Some(def) => self.unexpired(value, &schema, def, table, s),
                    None => Ok(value),
                }
            }
            Target::Expiring(stored, schema, id) => {
                let (value, schema, id) = (Expr::column(*stored, ty.clone()), Arc::clone(schema), *id);
                self.unexpired(value, &schema, schema.column(id).ok_or_else(gone)?, table, s)
            }
            Target::Number => self.row_number(source),
            Target::OfPart => {
                let (ty, name) = (ty.clone(), Arc::clone(name));
                self.of_part(table, &name, &ty, s)
            }
            Target::Measured(column) => {
                let (column, ty, name) = (column.clone(), ty.clone(), Arc::clone(name));
                self.measured_column(&column, (&*name, &ty), table, s)
            }
            Target::PartitionOf(key) => {
                let (key, name, ty) = (Arc::clone(key), Arc::clone(name), ty.clone());
                super::cast(self.of_partition_key(table, &name, &key, s)?, &ty, &self.env.context)
            }
            Target::Alias(text) => {
                // It is not stored, so a query has it in the zone of its expression, or else of the session.
                let is_for_stored = self.is_of_table.get() || s.forbid == Some(Clause::Mutation);
                let ty = if is_for_stored { ty.clone() } else { ty.in_session_zone() };
                let (text, name) = (Arc::clone(text), Arc::clone(name));
                super::cast(self.table_expression(table, &name, &text, s)?, &ty, &self.env.context)
            }
        }
    }

    /// [`Binder::table_expression`] that stands for what ClickHouse has stored: no query's settings or WITH change it.
    pub(super) fn stored_expression(&self, table: usize, column: &str, text: &str, s: &mut Scope<'_>) -> Result<Expr> {
        let outer = std::mem::take(&mut s.outer);
        let bound = self.as_of_table(|| self.table_expression(table, column, text, s));
        s.outer = outer;
        bound
    }

    /// The expression that a column has in its table's definition. It sees the table's columns alone: no others in FROM, nor the
    /// SELECT's aliases and groups.
    pub(super) fn table_expression<'q>(
        &self,
        table: usize,
        column: &str,
        text: &str,
        s: &mut Scope<'q>,
    ) -> Result<Expr> {
        let parsed = crate::sql::rewrite::expanded(text)?;
        if s.resolving.iter().filter(|r| **r == column).count() > 1 {
            return Err(Error::new(
                Code::CyclicAliases,
                format!("Cyclic aliases in the expression of column {column} ({text})"),
            ));
        }
        s.resolving.push(column.to_string());
        s.resolving.push(column.to_string());
        let aliases = std::mem::take(&mut s.aliases);
        let lambdas = std::mem::take(&mut s.lambdas);
        let (lets, passed) = (std::mem::take(&mut s.lets), std::mem::take(&mut s.passed));
        let items = std::mem::take(&mut s.items);
        let joins = (std::mem::take(&mut s.merged), std::mem::take(&mut s.changed), std::mem::take(&mut s.nulls));
        let modes = (std::mem::take(&mut s.marks), std::mem::replace(&mut s.plain, true));
        let mut all = std::mem::take(&mut s.sources);
        s.sources.extend((table < all.len()).then(|| all.remove(table)));
        let bound = s.unreplaced(|s| self.expr(&parsed, s));
        s.sources.drain(..).for_each(|own| all.insert(table, own));
        s.sources = all;
        s.aliases = aliases;
        s.lambdas = lambdas;
        (s.lets, s.passed) = (lets, passed);
        s.items = items;
        (s.merged, s.changed, s.nulls) = joins;
        (s.marks, s.plain) = modes;
        s.resolving.pop();
        s.resolving.pop();
        bound
    }

    /// `value.a.b`
    pub(super) fn subcolumn_at(&self, mut e: Expr, mut steps: &[&str]) -> Result<Expr> {
        while !steps.is_empty() {
            e = self.next_part(e, &mut steps)?;
        }
        Ok(e)
    }

    /// The part of a value that the first of these steps name, which are taken off: the name of an element or a key may have dots.
    pub(super) fn next_part(&self, e: Expr, steps: &mut &[&str]) -> Result<Expr> {
        let (own, rest) = steps.split_at(steps_of_part(&e.ty, steps).min(steps.len()));
        // Other keys than texts have dots too: `m.key_0.5`. A part of the value comes first, as stored texts may mean one.
        if let ([first], [_, ..]) = (own, rest)
            && first.starts_with("key_")
            && let Some(value) = tried(self.subcolumn(e.clone(), &steps.join(".")))?
            && tried(self.subcolumn(e.clone(), first).and_then(|value| self.next_part(value, &mut &*rest)))?.is_none()
        {
            *steps = &[];
            return Ok(value);
        }
        *steps = rest;
        self.subcolumn(e, &own.join("."))
    }

    /// `value.part`: a tuple's element, or one of ClickHouse's subcolumns.
    pub(super) fn subcolumn(&self, e: Expr, part: &str) -> Result<Expr> {
        let context = &self.env.context;
        let of_tuple = part != "null" && matches!(e.ty.base().unnamed(), Type::Tuple(_));
        match (if of_tuple { e.ty.base().unnamed() } else { e.ty.unnamed() }, part) {
            (Type::Tuple(elements), _) => {
                if !elements.iter().any(|(n, _)| n.as_deref() == Some(part)) && part.parse::<usize>().is_err() {
                    let text = format!("Tuple {} doesn't contain element `{part}`", e.ty);
                    return Err(Error::new(Code::UnknownIdentifier, text));
                }
                let key = element_key(e.ty.base().unnamed(), part);
                call_named("tupleElement", vec![e, key], context)
            }
            (Type::Array(t), _) if matches!(t.unnamed(), Type::Tuple(_)) && part != "size0" => {
                let key = element_key(t.unnamed(), part);
                call_named("tupleElement", vec![e, key], context)
            }
            // Unlike the results of the functions, the subcolumns keep LowCardinality.
            (Type::Map(k, _), "keys") => {
                let listed = Type::Array(Arc::clone(k));
                super::coerce(call_named("mapKeys", vec![e], context)?, &listed, context)
            }
            (Type::Map(_, v), "values") => {
                let listed = Type::Array(Arc::clone(v));
                super::coerce(call_named("mapValues", vec![e], context)?, &listed, context)
            }
            (Type::Map(key, v), _) if part.starts_with("key_") => {
                let declared = (**v).clone();
                let text = part.strip_prefix("key_").unwrap_or(part).as_bytes();
                let key = olly_types::text::parse_value(text, key.base(), &context.formats)
                    .map(|value| Expr::literal(value, key.base().clone()))
                    .map_err(|_| {
                        Error::new(Code::UnknownIdentifier, format!("Type {} has no subcolumn `{part}`", e.ty))
                    })?;
                super::coerce(call_named("arrayElement", vec![e, key], context)?, &declared, context)
            }
            (Type::Map(..) | Type::Array(_), "size0") => call_named("length", vec![e], context),
            (Type::Array(item), _)
                if matches!(item.unnamed(), Type::Array(_) | Type::Map(..))
                    && part.strip_prefix("size").is_some_and(|n| n.parse::<u8>().is_ok()) =>
            {
                self.inner_sizes(e, part.trim_start_matches("size").parse().unwrap_or(0))
            }
            (Type::String, "size") => call_named("length", vec![e], context),
            (Type::Nullable(t), "size") if *t.unnamed() == Type::String => call_named("length", vec![e], context),
            (Type::Nullable(_), "null") => call_named("isNull", vec![e], context),
            (Type::Array(item), _) if part.strip_prefix("size").is_none_or(|level| level.parse::<u64>().is_err()) => {
                let item = (**item).clone();
                let mut declared = Type::Nothing;
                let parts = mapped(&e, &item, context, |each| {
                    let own = self.subcolumn(each, part)?;
                    declared = own.ty.clone();
                    // What a lambda gives is no LowCardinality.
                    super::coerce(own, declared.without_low_cardinality(), context)
                })?;
                super::coerce(parts, &Type::array(declared), context)
            }
            (ty, _) => Err(Error::new(Code::UnknownIdentifier, format!("Type {ty} has no subcolumn `{part}`"))),
        }
    }
}

impl Binder<'_> {
    /// Lengths of the arrays or maps so many levels inside of an array.
    fn inner_sizes(&self, e: Expr, level: u8) -> Result<Expr> {
        let context = &self.env.context;
        let item = match e.ty.unnamed() {
            _ if level == 0 => return call_named("length", vec![e], context),
            Type::Array(item) if matches!(item.unnamed(), Type::Array(_) | Type::Map(..)) => (**item).clone(),
            ty => return Err(Error::new(Code::UnknownIdentifier, format!("Type {ty} has no subcolumn `size{level}`"))),
        };
        mapped(&e, &item, &self.env.context, |inner| self.inner_sizes(inner, level - 1))
    }
}

/// How many of the steps are the name of one part of a type's values.
fn steps_of_part(ty: &Type, steps: &[&str]) -> usize {
    match ty.base().unnamed() {
        Type::Array(item) => steps_of_part(item, steps),
        Type::Map(key, _) if key.base().is_string() && steps.first().is_some_and(|s| s.starts_with("key_")) => {
            steps.len()
        }
        Type::Tuple(elements) => {
            let whole = steps.join(".");
            let named = || elements.iter().filter_map(|(name, ty)| Some((name.as_deref()?, ty)));
            let leads_there = |(name, ty): &(&str, &Type)| {
                *name == whole
                    || is_within(&whole, name) && crate::ddl::subcolumns(name, ty).iter().any(|(own, _)| *own == whole)
            };
            let ways: Vec<_> = named().filter(|(name, _)| *name == whole || is_within(&whole, name)).collect();
            // The parts of the elements are looked at only to choose among several.
            let found = ways.iter().find(|way| ways.len() > 1 && leads_there(way)).or(ways.first());
            found.map_or(1, |(name, _)| name.split('.').count())
        }
        _ => 1,
    }
}

/// What `tupleElement` takes for a part of a tuple: its name, or else its number.
fn element_key(tuple: &Type, part: &str) -> Expr {
    let is_name = matches!(tuple, Type::Tuple(elements) if elements.iter().any(|(n, _)| n.as_deref() == Some(part)));
    match part.parse::<u64>() {
        Ok(n) if !is_name => Expr::literal(Value::UInt(n), super::literal::unsigned_type(n)),
        _ => Expr::literal(Value::bytes(part), Type::String),
    }
}

impl Source {
    /// Whether the names are `db.t.x`, with its database and table.
    pub(super) fn is_in_database(&self, names: &[&str]) -> bool {
        matches!((names, &self.name), ([db, table, _, ..], Some((d, t))) if **d == **db && **t == **table)
    }

    /// Whether it has an alias, and leaves `db.t.x` to the same table without one.
    pub(super) fn yields(&self, names: &[&str], sources: &[Source]) -> bool {
        self.alias.is_some()
            && !self.keeps_name
            && self.is_in_database(names)
            && sources.iter().any(|other| other.alias.is_none() && other.is_in_database(names))
    }
}

/// Source and column that a name means. `hidden`: tables that have an alias go by their
/// own names too.
pub(super) fn place(names: &[&str], sources: &[Source], hidden: bool) -> Result<Option<(usize, usize)>> {
    let mut found: Option<(usize, usize)> = None;
    for (t, source) in sources.iter().enumerate().filter(|(_, source)| !source.yields(names, sources)) {
        for (name, qualified) in candidates(source, names, hidden) {
            let Some(c) = source.columns.iter().position(|c| *c.name == *name) else { continue };
            // Behind USING the name means what that has made of it.
            let is_merged = || sources.iter().take(t + 1).any(|own| own.using.contains(&name));
            if let Some(earlier) = found.and_then(|(other, _)| sources.get(other))
                && !qualified
                && source.is_twin(earlier)
                && !source.using.contains(&name)
            {
                if !is_merged() && source.goes_before(earlier, names) {
                    found = Some((t, c));
                }
                break;
            }
            // A table that stands alone here, for its own expressions, has all its names.
            if !qualified && t > 0 && (source.using.contains(&name) || source.equal.contains(&name)) {
                continue;
            }
            if let Some((other, _)) = found
                && other != t
            {
                // A single JOIN prefers its left table, as ClickHouse does (single_join_prefer_left_table); of tables of one name
                // the first is meant.
                if (sources.len() == 2 || qualified) && (!hidden || source.cte.is_some()) {
                    break;
                }
                return Err(ambiguous(names));
            }
            found = Some((t, c));
            break;
        }
    }
    Ok(found)
}

/// The column `c` of which `c.x` is a part, where the names were `found` as the column `x` of a table `c`. The part comes first in that
/// table, and in the left one of two.
pub(super) fn holder(names: &[&str], sources: &[Source], found: (usize, usize)) -> Option<(usize, usize)> {
    let (table, column) = found;
    if names.len() < 2 || *sources.get(table)?.columns.get(column)?.name == *names.join(".") {
        return None;
    }
    let from = if sources.len() == 2 { 0 } else { table };
    (from..=table).find_map(|t| Some((t, sources.get(t)?.columns.iter().position(|c| has_part(c, names))?)))
}

/// Whether the names are those of a column and of a part of it.
fn has_part(column: &SourceColumn, names: &[&str]) -> bool {
    if names.first() != Some(&&*column.name) {
        return false;
    }
    let whole = names.join(".");
    crate::ddl::subcolumns(&column.name, &column.ty).iter().any(|(name, _)| *name == whole)
}

fn ambiguous(names: &[&str]) -> Error {
    let text = format!("JOIN: identifier `{}` is ambiguous: it is in more than one table", names.join("."));
    Error::new(Code::AmbiguousIdentifier, text)
}

/// Names of a source's columns that these names may mean, the first before the others, and whether they say the table.
pub(super) fn candidates(source: &Source, names: &[&str], hidden: bool) -> Vec<(String, bool)> {
    let mut out = Vec::new();
    if let [first, rest @ ..] = names
        && !rest.is_empty()
    {
        let named = match (&source.alias, &source.name) {
            (Some(_), _) if hidden && source.own_name().is_some() => source.own_name() == Some(*first),
            (Some(alias), _) => alias == first || source.keeps_name && source.own_name() == Some(*first),
            (None, Some((_, table))) => **table == **first,
            _ => false,
        };
        if named {
            out.insert(0, (rest.join("."), true));
        }
        if let ([db, table, rest @ ..], Some((d, t))) = (names, &source.name)
            && !rest.is_empty()
            && **d == **db
            && **t == **table
        {
            out.insert(0, (rest.join("."), true));
        }
    }
    if !hidden {
        out.insert(0, (names.join("."), false));
    }
    out
}

fn gone() -> Error {
    Error::new(Code::LogicalError, "a column's table is not in the query")
}
