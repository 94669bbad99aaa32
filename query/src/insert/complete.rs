//! Completes rows: casts to the table's types, NULL and omitted columns to their defaults, expressions of DEFAULT,
//! MATERIALIZED and key columns.

use super::nested::structure;
use super::storable::Storable;
use crate::bind::{Binder, cast};
use crate::engine::{Block, Given};
use crate::exec::QueryEnv;
use crate::expr::{Expr, ExprKind, copies, eval, may_fail, metered, repeat};
use crate::func::{Column, EvalContext, filler};
use crate::sql::rewrite::expanded;
use crate::sql::{ParseOptions, parse_expression};
use arrow::array::{Array, ArrayRef, AsArray, BooleanArray, UInt64Array, new_empty_array};
use arrow::buffer::BooleanBuffer;
use arrow::datatypes::UInt8Type;
use olly_types::batch::{Batch, to_carrier};
use olly_types::schema::{ColumnDef, ConstraintDef, DefaultKind, Engine, TableSchema};
use olly_types::value::array_of;
use olly_types::{Code, ColumnId, Error, Result, Type, Value};
use std::collections::hash_map::Entry;
use std::collections::{HashMap, HashSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// What a table's columns need, compiled once per statement.
pub struct Completer {
    pub schema: Arc<TableSchema>,
    /// Of the tables that complete the rows before, each in turn.
    fronts: Vec<Completer>,
    /// Per schema column: its expression over the schema's columns by position, cast to its type.
    expressions: Vec<Option<Expr>>,
    /// What each row must satisfy.
    constraints: Vec<(ConstraintDef, Expr)>,
    null_as_default: bool,
    /// The rows are those of `INSERT … SELECT`: a Nullable is converted first, and what is NULL then becomes the default.
    of_query: bool,
    /// For rows of a format, whose NULL is the type's own default unless the column has one: whether that counts
    /// (`input_format_defaults_for_omitted_fields`).
    by_table: Option<bool>,
    /// For hidden columns: keys are computed alike, whoever inserts.
    keys: EvalContext,
    /// Rows that were filled so far.
    filled: AtomicU64,
}

/// An expression of a table's definition over its columns by position.
fn compiled(binder: &Binder<'_>, what: &str, text: &str, columns: &[(String, Type)]) -> Result<Expr> {
    let parsed = parse_expression(text.as_bytes(), ParseOptions::stored())
        .map_err(|e| Error::new(e.error_code(), format!("expression of {what}: {e}")))?;
    binder.standalone(&parsed, columns)
}

/// The same of a column's own expression, in its type.
fn default_of(
    env: &QueryEnv,
    binder: &Binder<'_>,
    column: &ColumnDef,
    text: &str,
    columns: &[(String, Type)],
) -> Result<Expr> {
    cast(binder.standalone(&expanded(text)?, columns)?, &column.ty, &env.context)
}

/// The same of a key, by the server's settings, whoever inserts. Those of the `session` are for a table that was made under a setting
/// without which the key has no meaning, or another type.
fn key_of(
    server: &Arc<QueryEnv>,
    session: &Binder<'_>,
    column: &ColumnDef,
    text: &str,
    columns: &[(String, Type)],
) -> Result<Expr> {
    // Keys stay as earlier builds computed them, which knew no aliases here.
    let bind = |binder: &Binder<'_>| compiled(binder, &format!("column {}", column.name), text, columns);
    let fits = |e: &Expr| e.ty.in_session_zone() == column.ty.in_session_zone();
    let bound = match bind(&Binder::of_defaults(server)) {
        Ok(bound) if fits(&bound) => bound,
        Ok(bound) => bind(session).ok().filter(fits).unwrap_or(bound),
        Err(_) => bind(session)?,
    };
    cast(bound, &column.ty, &server.context)
}

/// The names and types by which expressions find a table's columns, by position.
pub(super) fn by_position(table: &TableSchema, context: &EvalContext) -> Vec<(String, Type)> {
    // A hidden column is called as its expression, which may be a name too: `point.x`.
    let name = |c: &ColumnDef| if c.hidden { String::new() } else { c.name.to_string() };
    table.columns.iter().map(|c| (name(c), context.stored_type(&c.ty))).collect()
}

/// Columns that are there, by position; what is missing is read by nobody.
pub(super) fn inputs(arrays: &[Option<ArrayRef>]) -> Vec<Column> {
    let missing = || arrow::array::new_empty_array(&arrow::datatypes::DataType::UInt8);
    arrays.iter().map(|a| Column::Array(a.as_ref().map_or_else(missing, Arc::clone))).collect()
}

/// The values of a default. Equal calls of random functions are one call, as in ClickHouse: `drawn` has those that were made.
/// `first`: the number of the first row among all that the statement fills.
pub(super) fn default_values(
    e: &Expr,
    mut columns: Vec<Column>,
    (first, rows): (u64, usize),
    context: &EvalContext,
    drawn: &mut HashMap<String, ArrayRef>,
) -> Result<ArrayRef> {
    // The function itself knows its count by its place, and the expression is made anew for each block.
    let counts_rows = |x: &Expr| x.call("rowNumberInAllBlocks").is_some();
    let mut calls: Vec<Expr> = Vec::new();
    let e = e.rewrite(&mut |x| match &x.kind {
        // In a lambda each element has its own.
        ExprKind::Lambda { .. } => Some(x.clone()),
        // What may fail for some rows stays behind the conditions that guard it.
        ExprKind::Call { function, .. }
            if function.is_random() && (x.columns().is_empty() || !may_fail(x)) || counts_rows(x) =>
        {
            calls.push(x.clone());
            Some(Expr::column(columns.len() + calls.len() - 1, x.ty.clone()))
        }
        _ => None,
    });
    for call in calls {
        let values = match drawn.entry(call.key()) {
            Entry::Occupied(known) => Arc::clone(known.get()),
            Entry::Vacant(new) if counts_rows(&call) => {
                Arc::clone(new.insert(Arc::new(UInt64Array::from_iter_values(first..first + rows as u64))))
            }
            Entry::Vacant(new) => Arc::clone(new.insert(eval(&call, &columns, rows, context)?.into_array(rows)?)),
        };
        columns.push(Column::Array(values));
    }
    eval(&e, &columns, rows, context)?.into_array(rows)
}

impl Completer {
    pub fn new(env: &Arc<QueryEnv>, schema: Arc<TableSchema>) -> Result<Completer> {
        Completer::computing(env, schema, |_| true)
    }

    /// For rows that come through other tables (see [`super::views::Way::completing`]).
    pub(super) fn behind(
        env: &Arc<QueryEnv>,
        fronts: Vec<Arc<TableSchema>>,
        schema: Arc<TableSchema>,
    ) -> Result<Completer> {
        let fronts = fronts.into_iter().map(|front| Completer::new(env, front)).collect::<Result<_>>()?;
        Ok(Completer { fronts, ..Completer::new(env, schema)? })
    }

    /// With the expressions of some columns alone: the others are given, or left out.
    fn computing(
        env: &Arc<QueryEnv>,
        schema: Arc<TableSchema>,
        is_computed: impl Fn(&ColumnDef) -> bool,
    ) -> Result<Completer> {
        let columns = by_position(&schema, &env.context);
        let binder = Binder::of_defaults(env);
        let server = Arc::new(env.as_of_server()?);
        let mut expressions = Vec::with_capacity(columns.len());
        for c in &schema.columns {
            let wanted = c.hidden
                || matches!(c.default_kind, DefaultKind::Default | DefaultKind::Materialized | DefaultKind::Ephemeral);
            let Some(text) = c.default.as_ref().filter(|_| wanted && is_computed(c) && !schema.is_former(c.id)) else {
                expressions.push(None);
                continue;
            };
            expressions.push(Some(match c.hidden {
                true => key_of(&server, &binder, c, text, &columns)?,
                false => default_of(env, &binder, c, text, &columns)?,
            }));
        }
        let mut constraints = Vec::new();
        for c in schema.constraints.iter().filter(|c| !c.assume) {
            let bound = compiled(&binder, &format!("constraint {}", c.name), &c.expression, &columns)?;
            let stored = |i: &usize| {
                schema.columns.get(*i).is_some_and(|c| c.is_stored() || c.default_kind == DefaultKind::Alias)
            };
            if !bound.columns().iter().all(stored) {
                let text = format!("constraint {} on columns that are not stored", c.name);
                return Err(Error::unsupported(text));
            }
            constraints.push((c.clone(), bound));
        }
        // An ALIAS that others read is computed, too.
        loop {
            let all = expressions.iter().flatten().chain(constraints.iter().map(|(_, e)| e));
            let read: Vec<usize> = all.flat_map(Expr::columns).collect();
            let alias = schema.columns.iter().zip(&expressions).position(|(c, e)| {
                c.default_kind == DefaultKind::Alias
                    && e.is_none()
                    && read.iter().any(|i| schema.columns.get(*i).is_some_and(|other| other.id == c.id))
            });
            let found = alias.and_then(|i| Some((expressions.get_mut(i)?, schema.columns.get(i)?)));
            let Some((place, c)) = found else { break };
            let Some(text) = &c.default else { break };
            *place = Some(default_of(env, &binder, c, text, &columns)?);
        }
        Ok(Completer {
            schema,
            fronts: Vec::new(),
            expressions,
            constraints,
            null_as_default: env.settings.bool_or("input_format_null_as_default", true)?,
            of_query: false,
            by_table: None,
            keys: server.context.clone(),
            filled: AtomicU64::new(0),
        })
    }

    /// The rows are those of `INSERT … SELECT`, under this `insert_null_as_default`.
    pub(super) fn expect_query(&mut self, null_as_default: bool) {
        self.fronts.iter_mut().for_each(|front| front.expect_query(null_as_default));
        (self.of_query, self.null_as_default) = (true, null_as_default);
    }

    /// The rows are those of a format. It is read for the first table on their way: the others get values.
    pub(super) fn expect_format(&mut self, by_table: bool) {
        match self.fronts.first_mut() {
            Some(first) => first.expect_format(by_table),
            None => self.by_table = Some(by_table),
        }
    }

    /// All stored columns of the rows, in schema order, hidden ones included.
    pub fn complete(&self, env: &QueryEnv, given: &Given) -> Result<Vec<(ColumnId, ArrayRef)>> {
        let mut passed: Option<Given> = None;
        for (front, next) in self.fronts.iter().zip(self.fronts.iter().skip(1).chain([self])) {
            passed = Some(front.passed_to(env, passed.as_ref().unwrap_or(given), &next.schema)?);
        }
        let given = passed.as_ref().unwrap_or(given);
        let rows = given.block.rows;
        let n = self.schema.columns.len();
        let mut arrays: Vec<Option<ArrayRef>> = vec![None; n];
        let mut masks: Vec<Option<BooleanArray>> = vec![None; n];
        for (name, ty, array) in &given.block.columns {
            let Some(i) = self.schema.columns.iter().position(|c| *c.name == **name && c.insertable()) else {
                let text = format!("No such column {name} in table {}.{}", self.schema.database, self.schema.name);
                return Err(Error::new(Code::NoSuchColumnInTable, text));
            };
            let (Some(def), Some(slot), Some(mask)) = (self.schema.columns.get(i), arrays.get_mut(i), masks.get_mut(i))
            else {
                continue;
            };
            if slot.is_some() {
                let text = format!("Column {name} is in the block more than once");
                return Err(Error::new(Code::DuplicateColumn, text));
            }
            // Without an expression the type's default stands there already.
            *mask = given.defaults.get(name).filter(|_| def.default.is_some()).cloned();
            let array = self.cast(env, array, ty, def, mask)?;
            *slot = Some(array);
        }
        self.fill(env, rows, &mut arrays, masks, |_| true)?;
        for (constraint, condition) in &self.constraints {
            let holds = holds(env, constraint, condition, &arrays, rows)?;
            let Some(row) = (!&holds).set_indices().next() else { continue };
            let text = format!(
                "Constraint `{}` for table {}.{} is violated at row {}. Expression: ({})",
                constraint.name,
                self.schema.database,
                self.schema.name,
                row + 1,
                crate::sql::without_secrets(&constraint.expression)
            );
            return Err(Error::new(Code::ViolatedConstraint, text));
        }
        Ok(self.stored(arrays, |_| true))
    }

    fn stored(&self, arrays: Vec<Option<ArrayRef>>, wanted: impl Fn(&ColumnDef) -> bool) -> Vec<(ColumnId, ArrayRef)> {
        let stored = self.schema.columns.iter().zip(arrays).filter(|(def, _)| def.is_stored() && wanted(def));
        stored.filter_map(|(def, array)| Some((def.id, array?))).collect()
    }

    /// The positions of some columns, and of all that constraints and the defaults of `open` ones among these read. An EPHEMERAL or
    /// ALIAS column that nobody needs is not computed: it may fail.
    fn read_by(&self, first: impl Fn(&ColumnDef) -> bool, is_open: impl Fn(usize) -> bool) -> HashSet<usize> {
        let own = self.schema.columns.iter().enumerate().filter(|(_, def)| first(def)).map(|(i, _)| i);
        let mut next: Vec<usize> = own.chain(self.constraints.iter().flat_map(|(_, e)| e.columns())).collect();
        let mut all = HashSet::new();
        while let Some(i) = next.pop() {
            if all.insert(i) && is_open(i) {
                next.extend(self.expressions.get(i).into_iter().flatten().flat_map(Expr::columns));
            }
        }
        all
    }

    /// Gives the `wanted` columns and what they need, by position, their defaults: where they have no array, and in the rows of their mask.
    fn fill(
        &self,
        env: &QueryEnv,
        rows: usize,
        arrays: &mut [Option<ArrayRef>],
        mut masks: Vec<Option<BooleanArray>>,
        wanted: impl Fn(&ColumnDef) -> bool,
    ) -> Result<()> {
        let is_open =
            |i: usize| arrays.get(i).is_some_and(Option::is_none) || masks.get(i).is_some_and(Option::is_some);
        let needed = self.read_by(|def| wanted(def) && def.is_stored(), is_open);
        let made = || self.schema.columns.iter().enumerate().filter(|(i, _)| needed.contains(i));
        // However few bytes the rows came in, each takes the whole width of what it omits.
        let each: usize = made().filter(|(i, _)| is_open(*i)).map(|(_, def)| copies::of_default(&def.ty)).sum();
        let _held = env.memory.reserve(rows.saturating_mul(each) as u64)?;
        let first = self.filled.fetch_add(rows as u64, Ordering::Relaxed);
        // ClickHouse fills the rows that omit a column in one step, and the columns that are missing in another.
        let (mut of_omitted, mut of_missing) = (HashMap::new(), HashMap::new());
        // Expressions may read each other's columns: done when nothing is missing that they read.
        loop {
            let mut progress = false;
            let mut waiting = None;
            for (i, def) in made() {
                let missing = arrays.get(i).is_some_and(Option::is_none);
                let partial = masks.get(i).is_some_and(Option::is_some);
                if !missing && !partial {
                    continue;
                }
                let expression = self.expressions.get(i).and_then(Option::as_ref);
                let computed = match expression {
                    _ if partial && self.by_table.is_some_and(|counts| !counts || expression.is_none()) => {
                        repeat(&array_of(&[Value::default_of(&def.ty)], &def.ty)?, rows)?
                    }
                    None if self.schema.fold.as_ref().is_some_and(|f| f.arrival == def.id) => {
                        super::arrival::places(rows)
                    }
                    None if self.schema.numbered == Some(def.id) => {
                        super::arrival::numbered(env.shared.clock.now(), rows)
                    }
                    None => match super::nested::like_others(&self.schema, i, arrays)? {
                        Some(array) => array,
                        None => repeat(&array_of(&[filler(&def.ty)], &def.ty)?, rows)?,
                    },
                    Some(e) => {
                        let needs = e.columns();
                        let ready = |c: &usize| {
                            *c != i
                                && arrays.get(*c).is_some_and(Option::is_some)
                                && masks.get(*c).is_some_and(Option::is_none)
                        };
                        if !needs.iter().all(ready) {
                            waiting = Some(def.name.to_string());
                            continue;
                        }
                        let context = if def.hidden { &self.keys } else { &env.context };
                        let drawn = if partial { &mut of_omitted } else { &mut of_missing };
                        default_values(e, inputs(arrays), (first, rows), context, drawn)
                            .map_err(|e| of_default(e, def))?
                    }
                };
                let value = match (arrays.get(i).and_then(Option::as_ref), masks.get(i).and_then(Option::as_ref)) {
                    (Some(a), Some(mask)) if mask.true_count() < rows => {
                        let picks: Vec<(usize, usize)> = (0..rows).map(|r| (usize::from(mask.value(r)), r)).collect();
                        metered::interleave(&[a.as_ref(), computed.as_ref()], &picks).map_err(crate::expr::internal)?
                    }
                    _ => computed,
                };
                if let (Some(slot), Some(mask)) = (arrays.get_mut(i), masks.get_mut(i)) {
                    *slot = Some(value);
                    *mask = None;
                }
                progress = true;
            }
            match waiting {
                None => break,
                Some(_) if progress => continue,
                Some(name) => {
                    let text =
                        format!("Cyclic aliases: default expression of column {name} needs a column that needs it");
                    return Err(Error::new(Code::CyclicAliases, text));
                }
            }
        }
        super::nested::check(&self.schema, arrays)
    }

    /// Fails where there is no conversion from a type to that of a column, whatever the values.
    pub(super) fn converts(&self, env: &QueryEnv, from: &Type, name: &str) -> Result<()> {
        let first = self.fronts.first().unwrap_or(self);
        let Some(def) = first.schema.column_named(name) else { return Ok(()) };
        first.cast(env, &new_empty_array(&from.carrier()), from, def, &mut None).map(drop)
    }

    /// The complete rows as they are given to another table: with the columns that it takes, by their names. A Buffer table gives
    /// it the ordinary ones alone; others keep what they compute for themselves.
    fn passed_to(&self, env: &QueryEnv, given: &Given, table: &TableSchema) -> Result<Given> {
        let taken = |(id, array): (ColumnId, ArrayRef)| {
            let own = self.schema.column(id)?;
            let theirs = table.column_named(&own.name)?;
            let is_taken = match self.schema.engine {
                Engine::Buffer => theirs.in_asterisk(),
                _ => own.insertable() && theirs.insertable(),
            };
            is_taken.then(|| (own.name.to_string(), own.ty.clone(), array))
        };
        let columns: Vec<_> = self.complete(env, given)?.into_iter().filter_map(taken).collect();
        // ClickHouse acknowledges such rows, and drops them later.
        if columns.is_empty() && self.schema.engine == Engine::Buffer {
            let (own, theirs) = (self.schema.table_ref(), table.table_ref());
            return Err(Error::new(Code::NoSuchColumnInTable, format!("{own} has no column in common with {theirs}")));
        }
        Ok(Block { columns, rows: given.block.rows }.into())
    }

    fn cast(
        &self,
        env: &QueryEnv,
        array: &ArrayRef,
        from: &Type,
        def: &ColumnDef,
        mask: &mut Option<BooleanArray>,
    ) -> Result<ArrayRef> {
        let (to, name) = (&def.ty, &def.name);
        if from == to || differs_by_zone(from, to) {
            crate::agg::combinator::state::check(array, to)?;
            return Ok(Arc::clone(array));
        }
        if self.of_query && self.null_as_default && from.is_nullable() && !to.is_nullable() && is_parsed(from, to) {
            let nullable = ColumnDef { ty: Type::nullable(to.base().clone()), ..def.clone() };
            let converted = self.cast(env, array, from, &nullable, mask)?;
            return self.cast(env, &converted, &nullable.ty, def, mask);
        }
        if !to.is_nullable()
            && let Some(valid) = array.logical_nulls().filter(|valid| from.is_nullable() && valid.null_count() > 0)
        {
            if !self.null_as_default {
                let text = format!("Cannot convert NULL value to non-Nullable type {to} (column {name})");
                return Err(Error::new(Code::CannotInsertNullInOrdinaryColumn, text));
            }
            // Without a DEFAULT that counts, a format's NULL is what the conversion makes of it.
            if self.by_table.is_none_or(|counts| counts && def.default.is_some()) {
                let nulls = BooleanArray::new(!valid.inner(), None);
                *mask = Some(match mask.take() {
                    Some(m) => arrow::compute::or(&m, &nulls).map_err(crate::expr::internal)?,
                    None => nulls,
                });
            }
        }
        // Inside of arrays, tuples and maps only the NULL of a format is a default.
        let is_of_format = self.by_table.is_some();
        if !is_of_format && from.is_nullable() && !to.is_nullable() && matches!(from.base(), Type::Tuple(_)) {
            return self.cast(env, &crate::expr::without_nulls(array, from)?, from.base(), def, mask);
        }
        // Texts and days are times in the table's zone.
        let call = cast(Expr::column(0, from.clone()), &env.context.stored_type(to), &env.context)?;
        if call.ty.in_session_zone() != *to && !differs_by_zone(&call.ty, to) {
            let text = format!("Cannot convert {from} to {to} (column {name})");
            return Err(Error::new(Code::TypeMismatch, text));
        }
        let rows = array.len();
        let nulls_are_defaults = self.null_as_default && (is_of_format || from.is_nullable());
        let mut context = env.context.for_inserted_values(nulls_are_defaults);
        // Texts are read in the context's zone, which is the session's for those of a format alone.
        if self.by_table.is_none() && to.is_or_holds(is_time) && !from.is_or_holds(is_time) {
            context.time_zone = crate::time::SERVER.name().into();
        }
        let result = eval(&call, &[Column::Array(Arc::clone(array))], rows, &context)
            .map_err(|e| Error { message: format!("{} (column {name})", e.message), ..e })?;
        result.into_array(rows)
    }
}

/// For batches that have the same of a table's stored columns, as those of OTLP: makes others, and computes constraints and TTLs.
pub(super) struct BatchCompleter {
    completer: Completer,
    /// The columns that it makes.
    made: HashSet<ColumnId>,
    /// Without it the TTLs are not looked at.
    storable: Option<Storable>,
}

impl BatchCompleter {
    /// Makes those of the wanted columns that `like` has not.
    pub fn new(
        env: &Arc<QueryEnv>,
        table: &Arc<TableSchema>,
        like: &Batch,
        is_wanted: impl Fn(&ColumnId) -> bool,
        storable: Option<Storable>,
    ) -> Result<BatchCompleter> {
        let missing = table.columns.iter().map(|c| c.id).filter(|id| like.column(*id).is_none());
        let made: HashSet<ColumnId> = missing.filter(is_wanted).collect();
        // The fault would pass for that of each row.
        let is_lacking = |def: &&ColumnDef| like.column(def.id).is_none() && !made.contains(&def.id);
        let read = storable.iter().flat_map(Storable::terms).flat_map(Expr::columns);
        if let Some(def) = read.filter_map(|i| table.columns.get(i)).find(is_lacking) {
            return Err(Error::new(Code::LogicalError, format!("complete rows lack column {}", def.name)));
        }
        let completer = Completer::computing(env, Arc::clone(table), |c| made.contains(&c.id))?;
        Ok(BatchCompleter { completer, made, storable })
    }

    pub fn table(&self) -> &TableSchema {
        &self.completer.schema
    }

    /// Of the columns of a batch, by position, those that [`BatchCompleter::complete`] reads.
    pub fn read_of(&self, batch: &Batch) -> Result<Vec<Option<ArrayRef>>> {
        let Completer { schema, expressions, constraints, .. } = &self.completer;
        let all = expressions.iter().flatten().chain(constraints.iter().map(|(_, e)| e));
        let read: Vec<usize> =
            all.chain(self.storable.iter().flat_map(Storable::terms)).flat_map(Expr::columns).collect();
        let missing = schema.columns.iter().filter(|def| batch.column(def.id).is_none());
        let nested: Vec<&str> = missing.filter_map(structure).collect();
        // Maps leave their stored form at a cost, so only what is read does.
        let carried = |(i, def): (usize, &ColumnDef)| {
            let is_read = read.contains(&i) || structure(def).is_some_and(|name| nested.contains(&name));
            batch.column(def.id).filter(|_| is_read).map(|c| to_carrier(&c.array, &def.ty)).transpose()
        };
        schema.columns.iter().enumerate().map(carried).collect()
    }

    /// The stored ones of the columns that it makes. `checked` is told for which rows each constraint holds.
    pub fn complete(
        &self,
        env: &QueryEnv,
        rows: usize,
        mut arrays: Vec<Option<ArrayRef>>,
        mut checked: impl FnMut(&ConstraintDef, &BooleanBuffer),
    ) -> Result<Vec<(ColumnId, ArrayRef)>> {
        let (is_made, masks) = (|def: &ColumnDef| self.made.contains(&def.id), vec![None; arrays.len()]);
        self.completer.fill(env, rows, &mut arrays, masks, is_made)?;
        for (constraint, condition) in &self.completer.constraints {
            checked(constraint, &holds(env, constraint, condition, &arrays, rows)?);
        }
        self.storable.iter().try_for_each(|storable| storable.check_ttl(rows, &arrays))?;
        Ok(self.completer.stored(arrays, is_made))
    }
}

/// An error as that of a column's default, of which the statement has no word.
fn of_default(e: Error, column: &ColumnDef) -> Error {
    if e.is_cut_short() || column.hidden {
        return e;
    }
    Error { message: format!("{} (default of column {})", e.message, column.name), ..e }
}

fn is_time(ty: &Type) -> bool {
    matches!(ty.base(), Type::DateTime(_) | Type::DateTime64(..))
}

/// Whether a conversion looks values up or reads texts, so that it may fail for what stands in the place of NULL.
fn is_parsed(from: &Type, to: &Type) -> bool {
    let (from, to) = (from.base(), to.base());
    let is_single = to.can_be_nullable() && !matches!(to, Type::Tuple(_));
    from != to && *from != Type::Nothing && is_single && (to.is_enum() || *from == Type::String)
}

/// The rows for which a constraint's condition is 1.
fn holds(
    env: &QueryEnv,
    constraint: &ConstraintDef,
    condition: &Expr,
    arrays: &[Option<ArrayRef>],
    rows: usize,
) -> Result<BooleanBuffer> {
    if !matches!(condition.ty.base(), Type::UInt8 | Type::Bool) {
        let text = format!("Constraint `{}` does not return a value of type UInt8", constraint.name);
        return Err(Error::new(Code::UnsupportedMethod, text));
    }
    // The name comes first: a sender of OTLP is told the beginning alone.
    let named = |e: Error| Error { message: format!("Constraint `{}`: {}", constraint.name, e.message), ..e };
    let values = eval(condition, &inputs(arrays), rows, &env.context).map_err(named)?.into_array(rows)?;
    let values = arrow::compute::cast(&values, &arrow::datatypes::DataType::UInt8).map_err(crate::expr::internal)?;
    let values = values.as_primitive::<UInt8Type>();
    Ok(BooleanBuffer::collect_bool(rows, |i| values.is_valid(i) && values.value(i) == 1))
}

/// Whether the types are one but for the time zone they are shown in, which CAST keeps and a column has of its own.
fn differs_by_zone(a: &Type, b: &Type) -> bool {
    let times = match (a.base(), b.base()) {
        (Type::DateTime(_), Type::DateTime(_)) => true,
        (Type::DateTime64(p, _), Type::DateTime64(q, _)) => p == q,
        _ => false,
    };
    times && a.is_nullable() == b.is_nullable() && a.carrier() == b.carrier()
}
