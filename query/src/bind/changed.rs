//! Rows that a mutation means: where each stands, and what an UPDATE makes of it.
//!
//! Invariant: a stored column that the UPDATE does not name, nor one that it changes by being MATERIALIZED of those, keeps what is
//! stored, also where that stands for something else (see `behind.rs`).

use super::behind::readable;
use super::star::Item;
use super::{Binder, Scope, Source, SourceColumn, Target, call_named, cast};
use crate::bind::Clause;
use crate::ddl::{fallible_terms_of_ttl, identifies_rows, reads_column};
use crate::expr::Expr;
use crate::insert::nested_of;
use crate::plan::{Bound, Col, Output, Plan, Scan};
use crate::sql::ast;
use crate::sql::display::format_expr;
use olly_types::error::tried;
use olly_types::port::Access;
use olly_types::rows::{NOWHERE, PLACE_BYTES};
use olly_types::schema::{ColumnDef, DefaultKind, TableSchema};
use olly_types::{Code, ColumnId, Error, Result, Type, Value};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

/// The rows of a table in parts: the first column is the row's place, the others are `stored`.
pub(crate) struct Placed {
    pub schema: Arc<TableSchema>,
    pub bound: Bound,
    pub stored: Vec<ColumnId>,
}

/// Which rows are to store what some columns are read as.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum AsRead {
    All,
    /// Those in which one is computed when it is read, being younger than the row or expired.
    Computed,
    /// Those in which one has expired, and stores something else or in a former type.
    Stale,
}

/// What MATERIALIZED columns do when one that they read gets new values.
#[derive(Clone, Copy)]
pub(crate) enum Readers {
    Follow,
    /// As under MATERIALIZE COLUMN.
    Stay,
}

/// What is known of the lengths of a Nested's arrays in a row that is written anew.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lengths {
    /// They are equal, or the statement fails.
    Checked,
    Any,
}

/// A table with a scope of its own, and the column of its rows' places.
type WithPlaces<'q> = (Arc<TableSchema>, Plan, Rc<RefCell<Scan>>, Scope<'q>, Col);

/// Values of the partition that is meant, by the column of the key.
pub(crate) type Partition = Vec<(ColumnId, Value, Type)>;

fn missing() -> Error {
    Error::new(Code::LogicalError, "a column of the table is missing")
}

/// A mutation makes one row of one.
pub(crate) fn array_join_refused() -> Error {
    Error::new(Code::UnexpectedExpression, "arrayJoin is not allowed in mutations")
}

/// The column that stands now for one of the table as a statement found it. An ALTER meanwhile may have put another in its place, and
/// what is written to the former is not read of rows that have the new one.
pub(crate) fn successor(found: &TableSchema, now: &TableSchema, id: ColumnId) -> Result<ColumnId> {
    let before = found.column(id).ok_or_else(missing)?;
    if now.column(id).is_some_and(|c| c.hidden == before.hidden) {
        return Ok(id);
    }
    let named = now.declared_stored().find(|c| c.name == before.name);
    let gone = || Error::new(Code::NoSuchColumnInTable, format!("There is no column `{}` in table.", before.name));
    named.map(|c| c.id).ok_or_else(gone)
}

/// Whether values of a type can pick the rows of a mutation.
pub(crate) fn is_condition(ty: &Type) -> bool {
    ty.base().is_number() || *ty.base() == Type::Nothing
}

/// A plan's columns as the result.
pub(super) fn outputs<'c>(columns: impl Iterator<Item = &'c Col>) -> Vec<Output> {
    columns.map(|c| Output { id: c.id, name: crate::plan::column_name(c.id), ty: c.ty.clone() }).collect()
}

impl Binder<'_> {
    /// A stored column as it is stored.
    pub(super) fn raw(&self, scan: &Rc<RefCell<Scan>>, def: &ColumnDef) -> Col {
        let ty = self.env.context.stored_type(&def.ty);
        Col { id: scan.borrow_mut().column(def.id, Access::Whole, &ty, || self.fresh()), ty }
    }

    /// [`Binder::with_places`] without the rows in memory, which came since the statement began.
    pub(super) fn placed<'q>(&self, table: &TableSchema, partition: &Partition) -> Result<WithPlaces<'q>> {
        let (schema, plan, scan, scope, place) = self.with_places(table, partition)?;
        let mut plan = super::select::filter(plan, self.is_in_part(&place)?, "PARTITION")?;
        if let Some((fold, last)) = schema.fold.as_ref().zip(self.ttl_view.get().arrived_by) {
            let arrival = self.raw(&scan, schema.column(fold.arrival).ok_or_else(missing)?).expr();
            let had_come =
                self.simple_call("lessOrEquals", vec![arrival, Expr::literal(Value::UInt(last), Type::UInt64)])?;
            plan = super::select::filter(plan, had_come, "TTL")?;
        }
        Ok((schema, plan, scan, scope, place))
    }

    pub(super) fn is_in_part(&self, place: &Col) -> Result<Expr> {
        let nowhere = Expr::literal(Value::bytes(NOWHERE), place.ty.clone());
        call_named("notEquals", vec![place.expr(), nowhere], &self.env.context)
    }

    /// All rows of a partition; the place of those in memory is [`NOWHERE`].
    pub(super) fn with_places<'q>(&self, table: &TableSchema, partition: &Partition) -> Result<WithPlaces<'q>> {
        let snapshot = self.env.snapshot(table.id)?;
        let schema = Arc::clone(snapshot.schema());
        // The store's name of a database has the tenant in it.
        let known = self.env.shared.catalog.table_by_id(table.id);
        let database = known.map(|t| Arc::clone(&t.database)).unwrap_or_default();
        let (mut plan, mut source) = self.stored_source(snapshot, database, None);
        source.columns.extend(self.virtual_columns(&schema, false));
        let scan = source.scan.clone().ok_or_else(missing)?;
        let mut scope = Scope::new(Rc::default());
        scope.sources.push(source);
        scope.forbid = Some(Clause::Mutation);
        let any = schema.stored_columns().next().ok_or_else(missing)?.id;
        let ty = Type::FixedString(PLACE_BYTES as u32);
        let place = Col { id: scan.borrow_mut().column(any, Access::Place, &ty, || self.fresh()), ty };
        for (id, value, ty) in partition {
            let own = self.raw(&scan, schema.column(*id).ok_or_else(missing)?);
            let value = Expr::literal(value.clone(), ty.clone());
            let predicate = call_named("equals", vec![own.expr(), value], &self.env.context)?;
            plan = super::select::filter(plan, predicate, "PARTITION")?;
        }
        Ok((schema, plan, scan, scope, place))
    }

    /// Where the rows of a table stand.
    pub(crate) fn all_places(&self, table: &TableSchema, partition: &Partition) -> Result<Bound> {
        let (_, plan, _, _, place) = self.placed(table, partition)?;
        Ok(Bound { plan, columns: outputs([&place].into_iter()), totals: None })
    }

    /// The names of the columns that a list means.
    pub(crate) fn named_columns(&self, table: &TableSchema, list: &[ast::Expr]) -> Result<Vec<String>> {
        let (.., mut scope, _) = self.placed(table, &Vec::new())?;
        let mut items = Vec::new();
        for e in list {
            if !self.expand(e, &mut scope, &mut items)? {
                let name = crate::sql::column_name(e);
                items.push(Item { expr: self.expr(e, &mut scope)?, name });
            }
        }
        Ok(items.into_iter().map(|i| i.name).collect())
    }

    /// The rows for which a condition holds; with `updates` all stored columns as these leave them, without them none.
    pub(crate) fn changed(
        &self,
        table: &TableSchema,
        partition: &Partition,
        filter: &ast::Expr,
        updates: &[(ColumnId, &ast::Expr)],
        readers: Readers,
    ) -> Result<Placed> {
        let context = &self.env.context;
        // The condition and the values know each other's aliases.
        let mut written = vec![filter.clone()];
        written.extend(updates.iter().map(|(_, e)| ast::Expr::clone(e)));
        crate::sql::rewrite::expand_aliases(&mut written)?;
        let (filter, given) = written.split_first().ok_or_else(missing)?;
        let (schema, mut plan, scan, mut scope, place) = self.placed(table, partition)?;
        let now = updates.iter().map(|(id, e)| Ok((successor(table, &schema, *id)?, *e)));
        let updates = now.collect::<Result<Vec<_>>>()?;
        let mut predicate = self.expr(filter, &mut scope)?;
        if !is_condition(&predicate.ty) {
            let text = format!("The condition of a mutation must have a simple numeric type, not {}", predicate.ty);
            let code = if updates.is_empty() { Code::BadArguments } else { Code::IllegalTypeOfArgument };
            return Err(Error::new(code, text));
        }
        let mut values: BTreeMap<ColumnId, Expr> = BTreeMap::new();
        for ((id, _), e) in updates.iter().zip(given) {
            let def = schema.column(*id).ok_or_else(missing)?;
            let value = cast(self.expr(e, &mut scope)?, &context.stored_type(&def.ty), context)?;
            values.insert(*id, value);
            values.extend(self.written_with(&schema, def));
        }
        self.keep_nested(&schema, &mut values, &mut scope)?;
        self.complete_nested(&schema, &scan, &mut values, Lengths::Checked, &mut scope)?;
        if !scope.pending.is_empty() {
            return Err(array_join_refused());
        }
        if !scope.attached.is_empty() {
            return Err(Error::unsupported("a correlated subquery in a mutation"));
        }
        // ClickHouse computes the values and all terms of the condition for whole parts; here they would see the rows that are left.
        let is_behind = predicate.call("and").is_some_and(|terms| terms.iter().any(Expr::depends_on_order));
        if is_behind || predicate.as_literal().is_none() && values.values().any(Expr::depends_on_order) {
            return Err(Error::unsupported("rowNumberInAllBlocks and its like beside the condition of a mutation"));
        }
        // A row gets the values by which it was found. What only these ask of chance is drawn for the rows that are left.
        if !predicate.deterministic() {
            plan = self.share_random(plan, vec![&mut predicate], values.values_mut().collect(), &[]);
        }
        plan = super::select::filter(plan, predicate, "WHERE")?;
        if updates.is_empty() {
            let bound = Bound { plan, columns: outputs([&place].into_iter()), totals: None };
            return Ok(Placed { schema, bound, stored: Vec::new() });
        }
        let mut exprs = vec![(place.clone(), place.expr())];
        let (mut stored, mut shown) = (BTreeMap::new(), BTreeMap::new());
        for def in schema.stored_columns() {
            let (col, value) = self.rewritten(&scan, def, values.remove(&def.id));
            exprs.push((col.clone(), value));
            shown.insert(def.id, col.clone());
            stored.insert(def.id, col);
        }
        let made = match readers {
            Readers::Follow => made_of(&schema, updates.iter().map(|(id, _)| *id)),
            Readers::Stay => Vec::new(),
        };
        if let Some(key) = made.iter().find(|def| identifies_rows(&schema, def)) {
            let text = format!(
                "An updated column affects MATERIALIZED column `{}`, which is a key column. Cannot UPDATE it.",
                key.name
            );
            return Err(Error::new(Code::CannotUpdateColumn, text));
        }
        let ttls = ttls_over(&schema, updates.iter().map(|(id, _)| *id).chain(made.iter().map(|def| def.id)))?;
        if !made.is_empty() || !ttls.is_empty() {
            // What columns stand for that rows from before do not have, or that have expired.
            for (i, def) in readable(&schema).enumerate().filter(|(_, c)| c.is_stored() && c.is_read_by_expression()) {
                if !updates.iter().any(|(id, _)| *id == def.id) {
                    let value = self.source_column(&mut scope, 0, i)?;
                    let col = Col { id: self.fresh(), ty: value.ty.clone() };
                    exprs.push((col.clone(), value));
                    shown.insert(def.id, col);
                }
            }
        }
        plan = self.drawn_once(plan, exprs);
        for def in made {
            let value = self.made(&schema, &shown, def.default.as_deref().unwrap_or_default())?;
            let mut value = cast(value, &context.stored_type(&def.ty), context)?;
            plan = self.share_random(plan, vec![&mut value], Vec::new(), &[]);
            let col = Col { id: self.fresh(), ty: value.ty.clone() };
            let mut more = vec![(col.clone(), value)];
            for (id, value) in self.written_with(&schema, def) {
                stored.insert(id, self.add_to(&mut more, value));
            }
            plan = Plan::Extend { input: plan.into(), exprs: more };
            shown.insert(def.id, col.clone());
            stored.insert(def.id, col);
        }
        for text in &ttls {
            if let Some(term) = tried(self.made(&schema, &shown, text))? {
                plan = self.computing(plan, term, text)?;
            }
        }
        let ids: Vec<ColumnId> = schema.stored_columns().map(|c| c.id).collect();
        let columns = outputs([&place].into_iter().chain(ids.iter().filter_map(|id| stored.get(id))));
        Ok(Placed { bound: Bound { plan, columns, totals: None }, stored: ids, schema })
    }

    /// Makes new values of a Nested's columns fail where they have another length than its other columns.
    fn keep_nested(
        &self,
        schema: &TableSchema,
        values: &mut BTreeMap<ColumnId, Expr>,
        s: &mut Scope<'_>,
    ) -> Result<()> {
        let given = values.clone();
        for (id, value) in values {
            let Some((def, name)) = schema.column(*id).and_then(|def| Some((def, nested_of(def)?))) else { continue };
            let others = readable(schema)
                .enumerate()
                .filter(|(_, c)| c.id != *id && c.is_stored() && nested_of(c) == Some(name));
            for (place, other) in others {
                let array = given.get(&other.id).cloned().map_or_else(|| self.source_column(s, 0, place), Ok)?;
                let text = Expr::literal(Value::bytes(format!("'{}' and '{}'", def.name, other.name)), Type::String);
                *value = super::call::typed_call(
                    "__sameSizes",
                    vec![value.clone(), array, text],
                    value.ty.clone(),
                    &self.env.context,
                )?;
            }
        }
        Ok(())
    }

    /// Adds to the values for some arrays of a Nested those without a default that came later than a row, as long as these. Such an
    /// array is read by the length of an older one, which may go or be empty. Where a row's arrays differ in length, as one that has
    /// expired does, it gets no mark and goes on following the older: the odd one may be dropped.
    fn complete_nested(
        &self,
        schema: &TableSchema,
        scan: &Rc<RefCell<Scan>>,
        values: &mut BTreeMap<ColumnId, Expr>,
        lengths: Lengths,
        s: &mut Scope<'_>,
    ) -> Result<()> {
        let context = &self.env.context;
        let is_blank = |c: &ColumnDef| c.is_stored() && c.default.is_none() && c.ttl.is_none() && schema.is_young(c);
        let given = values.clone();
        for (place, def) in readable(schema).enumerate().filter(|(_, c)| is_blank(c) && !given.contains_key(&c.id)) {
            let (Some(name), Type::Array(item)) = (nested_of(def), &def.ty) else { continue };
            let first = given.iter().find(|(id, _)| schema.column(**id).and_then(nested_of) == Some(name));
            let Some((_, first)) = first else { continue };
            let read = self.source_column(s, 0, place)?;
            let (ty, length) = (read.ty.clone(), call_named("length", vec![first.clone()], context)?);
            let written = self.was_written(scan, schema, def.id)?;
            values.extend(self.written_with(schema, def));
            if let Some(mark) = def.since.filter(|_| lengths == Lengths::Any) {
                let is_even = self.are_as_long(schema, scan, &given, name, &length, s)?;
                let is_marked = call_named("or", vec![written.clone(), is_even], context)?;
                values.insert(mark, cast(is_marked, &Type::UInt8, context)?);
            }
            let filler = Expr::literal(crate::func::filler(item), context.stored_type(item));
            let blanks = cast(call_named("arrayResize", vec![read.clone(), length, filler], context)?, &ty, context)?;
            let value = call_named("if", vec![written, read, blanks], context)?;
            values.insert(def.id, cast(value, &ty, context)?);
        }
        Ok(())
    }

    /// Whether the arrays of a Nested that a row has, or is `given`, are all of this length.
    fn are_as_long(
        &self,
        schema: &TableSchema,
        scan: &Rc<RefCell<Scan>>,
        given: &BTreeMap<ColumnId, Expr>,
        nested: &str,
        length: &Expr,
        s: &mut Scope<'_>,
    ) -> Result<Expr> {
        let mut terms = Vec::new();
        for (place, def) in readable(schema).enumerate().filter(|(_, c)| c.is_stored() && nested_of(c) == Some(nested))
        {
            let array = given.get(&def.id).cloned().map_or_else(|| self.source_column(s, 0, place), Ok)?;
            let mut fits =
                self.simple_call("equals", vec![self.simple_call("length", vec![array])?, length.clone()])?;
            if schema.is_young(def) && !given.contains_key(&def.id) {
                let is_older = self.simple_call("not", vec![self.was_written(scan, schema, def.id)?])?;
                fits = self.simple_call("or", vec![is_older, fits])?;
            }
            terms.push(fits);
        }
        self.connective("and", terms)
    }

    /// All stored columns of some rows, with the columns `ids` as they are read.
    pub(crate) fn as_read(
        &self,
        table: &TableSchema,
        partition: &Partition,
        ids: &[ColumnId],
        which: AsRead,
    ) -> Result<Placed> {
        let call = |name: &str, args: Vec<Expr>| call_named(name, args, &self.env.context);
        let (schema, plan, scan, mut scope, place) = self.placed(table, partition)?;
        let (mut values, mut computed) = (BTreeMap::new(), Expr::literal(Value::UInt(0), Type::UInt8));
        for (i, def) in readable(&schema).enumerate().filter(|(_, c)| ids.contains(&c.id)) {
            let value = self.source_column(&mut scope, 0, i)?;
            let mark = def.since.and_then(|id| schema.column(id));
            let is_older = mark.map(|mark| call("not", vec![self.raw(&scan, mark).expr()])).transpose()?;
            if let Some(is_older) = is_older.clone().filter(|_| which != AsRead::Stale) {
                computed = call("or", vec![computed, is_older])?;
            }
            if let Some(mut expired) = self.has_expired(&schema, def, 0, &mut scope)? {
                if which == AsRead::Stale {
                    // By their texts: NaN equals nothing, and states have no comparison.
                    let [read, stored] =
                        [value.clone(), self.raw(&scan, def).expr()].map(|e| call("toString", vec![e]));
                    let mut is_stale = self.distinct(read?, stored?, true)?;
                    if let Some(is_older) = is_older.filter(|_| def.former.is_some()) {
                        is_stale = call("or", vec![is_older, is_stale])?;
                    }
                    expired = call("and", vec![expired, is_stale])?;
                }
                computed = call("or", vec![computed, expired])?;
            }
            values.insert(def.id, value);
            values.extend(self.written_with(&schema, def));
        }
        self.complete_nested(&schema, &scan, &mut values, Lengths::Any, &mut scope)?;
        let mut exprs = vec![(place.clone(), place.expr())];
        exprs.extend(schema.stored_columns().map(|def| self.rewritten(&scan, def, values.remove(&def.id))));
        let columns = outputs(exprs.iter().map(|(col, _)| col));
        let plan = if which == AsRead::All { plan } else { super::select::filter(plan, computed, "WHERE")? };
        let plan = self.drawn_once(plan, exprs);
        let stored = schema.stored_columns().map(|c| c.id).collect();
        Ok(Placed { bound: Bound { plan, columns, totals: None }, stored, schema })
    }

    /// The place of each row, and for each of the columns `ids` whether the row was written with it, in whatever type.
    pub(crate) fn written(&self, table: &TableSchema, partition: &Partition, ids: &[ColumnId]) -> Result<Bound> {
        let (schema, plan, scan, _, place) = self.placed(table, partition)?;
        let mut exprs = vec![(place.clone(), place.expr())];
        for id in ids {
            let has = self.was_written(&scan, &schema, *id)?;
            exprs.push((Col { id: self.fresh(), ty: has.ty.clone() }, has));
        }
        let columns = outputs(exprs.iter().map(|(col, _)| col));
        Ok(Bound { plan: Plan::Project { input: plan.into(), exprs }, columns, totals: None })
    }

    /// Whether a row has a value of a column that came to its table later.
    fn was_written(&self, scan: &Rc<RefCell<Scan>>, schema: &TableSchema, id: ColumnId) -> Result<Expr> {
        let formers = schema.column(id).into_iter().flat_map(|column| schema.lineage(column));
        let mut has = Expr::literal(Value::UInt(0), Type::UInt8);
        for mark in formers.filter_map(|c| schema.column(c.since?)) {
            has = call_named("or", vec![has, self.raw(scan, mark).expr()], &self.env.context)?;
        }
        Ok(has)
    }

    /// The values of a stored column in another type, without NULL where that has none. Unless `all`, those of the rows that were
    /// written with it.
    pub(crate) fn in_other_type(&self, table: &TableSchema, id: ColumnId, ty: &Type, all: bool) -> Result<Bound> {
        let context = &self.env.context;
        // A session's tables are in no database.
        let (schema, (mut plan, source)) = if table.database.is_empty() {
            let rows = self.env.session.temporary(&table.name).ok_or_else(missing)?;
            (Arc::clone(&rows.schema), self.memory_source(&rows, None, None)?)
        } else {
            let snapshot = self.env.snapshot(table.id)?;
            (Arc::clone(snapshot.schema()), self.stored_source(snapshot, Arc::clone(&table.database), None))
        };
        let id = successor(table, &schema, id)?;
        if let Some(scan) = source.scan.as_ref().filter(|_| !all) {
            plan = super::select::filter(plan, self.was_written(scan, &schema, id)?, "WHERE")?;
        }
        let scan = source.scan.clone();
        let mut scope = Scope::new(Rc::default());
        scope.sources.push(source);
        // Older rows get their default in the other type at once, where NULL may be a value that it is not in the present one.
        if let Some(scan) = scan.filter(|_| all && ty.is_nullable())
            && let Some(column) = schema.column(id).filter(|c| schema.is_young(c) && !c.ty.is_nullable())
            && let Some(text) = &column.default
        {
            let default = self.stored_default(&schema, 0, &column.name, text, &mut scope)?;
            let asked = vec![self.was_written(&scan, &schema, id)?, call_named("isNotNull", vec![default], context)?];
            plan = super::select::filter(plan, call_named("or", asked, context)?, "WHERE")?;
        }
        // A session's Memory table shows its marks while it is altered.
        let since = schema.column(id).and_then(|c| c.since);
        if let Some(mark) = readable(&schema).position(|c| Some(c.id) == since) {
            plan = super::select::filter(plan, self.source_column(&mut scope, 0, mark)?, "WHERE")?;
        }
        let place = readable(&schema).position(|c| c.id == id).ok_or_else(missing)?;
        let mut value = self.source_column(&mut scope, 0, place)?;
        if value.ty.is_nullable() && !ty.is_nullable() {
            plan = super::select::filter(plan, call_named("isNotNull", vec![value.clone()], context)?, "WHERE")?;
            value = call_named("assumeNotNull", vec![value], context)?;
        }
        let value = cast(value, ty, context)?;
        let col = Col { id: self.fresh(), ty: value.ty.clone() };
        let columns = outputs([&col].into_iter());
        Ok(Bound { plan: Plan::Project { input: plan.into(), exprs: vec![(col, value)] }, columns, totals: None })
    }

    /// What hidden columns get in a row that is written with a value of this one: the mark that it has it, and blanks for what it had
    /// in former types, which would stay on the disk unread.
    pub(super) fn written_with(&self, schema: &TableSchema, column: &ColumnDef) -> Vec<(ColumnId, Expr)> {
        // The store keeps a part until these times have passed.
        let is_read = |c: &ColumnDef| schema.earlier_ttls.iter().flat_map(|e| &e.ttl).any(|ttl| ttl.column == c.id);
        let blank =
            |c: &ColumnDef| (c.id, Expr::literal(Value::default_of(&c.ty), self.env.context.stored_type(&c.ty)));
        let mark = column.since.map(|mark| (mark, Expr::literal(Value::UInt(1), Type::UInt8)));
        schema.lineage(column).skip(1).filter(|c| !is_read(c)).map(blank).chain(mark).collect()
    }

    /// A column of a row that is written anew: with this value, or as it is stored.
    fn rewritten(&self, scan: &Rc<RefCell<Scan>>, def: &ColumnDef, value: Option<Expr>) -> (Col, Expr) {
        match value {
            Some(value) => (Col { id: self.fresh(), ty: value.ty.clone() }, value),
            None => {
                let raw = self.raw(scan, def);
                (raw.clone(), raw.expr())
            }
        }
    }

    /// A MATERIALIZED column's expression over columns of a plan.
    pub(super) fn made(&self, schema: &TableSchema, shown: &BTreeMap<ColumnId, Col>, text: &str) -> Result<Expr> {
        let parsed = crate::sql::rewrite::expanded(text)?;
        self.as_of_table(|| self.expr(&parsed, &mut self.scope_of(schema, shown)))
    }

    /// The names of a table for columns of a plan.
    pub(super) fn scope_of<'q>(&self, schema: &TableSchema, shown: &BTreeMap<ColumnId, Col>) -> Scope<'q> {
        let columns = readable(schema).filter_map(|c| {
            let (ty, target) = match (&c.default, shown.get(&c.id)) {
                (_, Some(col)) => (col.ty.clone(), Target::Column(col.id)),
                (Some(text), None) => (self.env.context.stored_type(&c.ty), Target::Alias(text.as_str().into())),
                _ => return None,
            };
            Some(SourceColumn { name: Arc::clone(&c.name), ty, target, asterisk: c.in_asterisk() })
        });
        let columns = columns.collect();
        let mut scope = Scope::new(Rc::default());
        scope.sources.push(Source::new(None, None, columns));
        scope
    }

    /// Gives a value a new column of a list.
    pub(super) fn add_to(&self, list: &mut Vec<(Col, Expr)>, value: Expr) -> Col {
        let col = Col { id: self.fresh(), ty: value.ty.clone() };
        list.push((col.clone(), value));
        col
    }
}

/// The texts of those terms of the table's TTLs that new values of these columns may make fail.
fn ttls_over(schema: &TableSchema, changed: impl Iterator<Item = ColumnId>) -> Result<Vec<String>> {
    let changed: Vec<&ColumnDef> = changed.filter_map(|id| schema.column(id)).collect();
    let texts = fallible_terms_of_ttl(schema)?.into_iter().map(|term| format_expr(&term));
    Ok(texts.filter(|text| changed.iter().any(|c| reads_column(&schema.columns, text, c))).collect())
}

/// MATERIALIZED columns that an update of others changes, each behind those that it reads. Those that read an EPHEMERAL column keep
/// what they have, since its values are gone.
pub(crate) fn made_of(schema: &TableSchema, updated: impl Iterator<Item = ColumnId>) -> Vec<&ColumnDef> {
    let reads = |c: &ColumnDef, other: &ColumnDef| {
        c.default.as_ref().is_some_and(|text| reads_column(&schema.columns, text, other))
    };
    let is_gone = |c: &ColumnDef| {
        let whole = || crate::ddl::without_alias_columns(schema, c.default.as_deref()?).ok().map(|e| format_expr(&e));
        let mut inputs = schema.declared().filter(|input| input.default_kind == DefaultKind::Ephemeral);
        inputs.any(|input| whole().is_some_and(|text| reads_column(&schema.columns, &text, input)))
    };
    let is_computed =
        |c: &&ColumnDef| matches!(c.default_kind, DefaultKind::Materialized | DefaultKind::Alias) && !is_gone(c);
    let updated = updated.filter_map(|id| schema.column(id));
    let (mut next, mut left): (Vec<&ColumnDef>, Vec<&ColumnDef>) =
        (updated.collect(), schema.declared().filter(is_computed).collect());
    let mut changed: Vec<&ColumnDef> = Vec::new();
    while !next.is_empty() {
        (next, left) = left.into_iter().partition(|c| next.iter().any(|input| reads(c, input)));
        changed.extend(&next);
    }
    let mut out = Vec::with_capacity(changed.len());
    while let Some(at) = changed.iter().position(|c| !changed.iter().any(|other| other.id != c.id && reads(c, other))) {
        out.push(changed.remove(at));
    }
    out.retain(|c| c.is_stored());
    out
}
