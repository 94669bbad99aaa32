//! DELETE and UPDATE: the rows that are meant are found first, then the log is told which they are and what comes in their place
//! (`changes.rs`).
//!
//! Invariants: rows that come while a statement runs are not meant. What it takes from the table's definition (a TTL, a default) is of
//! the moment at which it reads the rows: ALTERs do not wait for it, and it may have waited long for its turn.

use super::alter_column::to_clear;
use super::changes::Changes;
use super::columns::refuse;
use super::expire::expire;
use super::older_rows::{is_computed, store_all, store_as_read};
use super::readers::{computed_of_each_other, identifies_rows, in_declared_key};
use super::tenants::for_each_tenant;
use super::ttl::{self, Occasion};
use super::which::{of_values, partition_of, which};
use crate::bind::Binder;
use crate::bind::changed::{Partition, Placed, Readers, successor};
use crate::bind::table::find_table;
use crate::engine::execute::{Outcome, with_binder};
use crate::engine::{Mutation, or_in_step};
use crate::exec::{QueryEnv, run};
use crate::insert::{blank, nested_of};
use crate::sql::ast::{self, AlterCommand};
use crate::sql::display::{format_alter_command, quoted_ident};
use crate::sql::expression_of;
use crate::sql::rewrite::beside_columns;
use olly_types::partition::Partitions;
use olly_types::port::{Settle, Settled};
use olly_types::schema::{ColumnDef, DefaultKind, Engine, Folding, TableSchema};
use olly_types::text::quote;
use olly_types::{Code, ColumnId, Error, Result, TableId, Type, Value};
use std::sync::Arc;

/// How often a mutation begins anew where its parts were dropped or merged meanwhile.
const ATTEMPTS: usize = 10;

/// A partition that a statement names.
#[derive(Clone, Default)]
pub(super) struct Meant {
    /// What its rows have in the columns of the key, or in some of them.
    pub values: Partition,
    /// Where its ID was given, or these values do not tell it from all others.
    pub by_id: Option<Partitions>,
}

impl Meant {
    /// Binds a plan of the table's rows. Where single parts are meant it reads no others; its subqueries read all.
    pub fn bind<T>(&self, env: &Arc<QueryEnv>, rows: impl FnOnce(&Binder<'_>) -> Result<T>) -> Result<T> {
        with_binder(env, |b| {
            let found = rows(b)?;
            if let (Some(Partitions::Within(_, parts)), Some(scan)) = (&self.by_id, b.scans.borrow().first()) {
                let mut scan = scan.borrow_mut();
                scan.snapshot = scan.snapshot.of_parts(parts)?;
            }
            Ok(found)
        })
    }
}

/// Whether `=` finds the rows with such a value, and no others: NULL and NaN equal nothing, 0 equals -0, and tuples and arrays may
/// hold them.
pub(super) fn is_told_by_equals(value: &Value) -> bool {
    matches!(value, Value::UInt(_) | Value::Int(_) | Value::Bytes(_) | Value::Decimal(_))
}

/// The partition of a mutation or an OPTIMIZE; all where none is named.
pub(super) fn meant(env: &Arc<QueryEnv>, table: &TableSchema, named: &Option<ast::Partition>) -> Result<Meant> {
    Ok(match named {
        None => Meant::default(),
        Some(_) if !table.engine.is_merge_tree() => {
            let text = "ALTER UPDATE/DELETE ... IN PARTITION is not supported for non-MergeTree tables.";
            return Err(Error::new(Code::NotImplemented, text));
        }
        Some(ast::Partition::All) => {
            return Err(Error::new(
                Code::SupportIsDisabled,
                "Only Support DROP/DETACH/ATTACH PARTITION ALL currently.",
            ));
        }
        Some(ast::Partition::Part(_)) => return Err(Error::unsupported("a part by its name here")),
        Some(ast::Partition::Several(_)) => return Err(Error::unsupported("several partitions here")),
        Some(id @ ast::Partition::Id(_)) => Meant { by_id: Some(which(env, table, id)?), ..Meant::default() },
        Some(ast::Partition::Expr(e)) => {
            let mut values = partition_of(env, table, e)?;
            let name = of_values(&values)?;
            values.retain(|(_, value, _)| is_told_by_equals(value));
            Meant { by_id: (values.len() < table.partition_key.len()).then_some(name), values }
        }
    })
}

/// The same of a command that may name a list of them. One that is named twice is meant once.
pub(super) fn all_meant(
    env: &Arc<QueryEnv>,
    table: &TableSchema,
    named: &Option<ast::Partition>,
) -> Result<Vec<Meant>> {
    let Some(ast::Partition::Several(list)) = named else { return Ok(vec![meant(env, table, named)?]) };
    let (mut all, mut seen) = (Vec::new(), Vec::new());
    for one in list {
        let (own, name) = (meant(env, table, &Some(one.clone()))?, which(env, table, one)?);
        if !seen.contains(&name) {
            seen.push(name);
            all.push(own);
        }
    }
    Ok(all)
}

/// `ALTER TABLE … DELETE`, `UPDATE`: one after the other. `shown`: as `system.mutations` has them.
pub(super) fn commands(
    env: &Arc<QueryEnv>,
    table: &Arc<TableSchema>,
    commands: &[&AlterCommand],
    shown: impl Fn(&AlterCommand) -> String,
) -> Result<()> {
    let deletes = commands.iter().all(|command| matches!(command, AlterCommand::Delete { .. }));
    let own = if table.engine == Engine::Join && deletes { Arc::clone(table) } else { changeable(env, table)? };
    let env = &Arc::new(env.in_database(&table.database));
    // What is wrong with a later one is told before the first has changed anything.
    let steps = commands.iter().map(|command| Step::of(env, &own, command)).collect::<Result<Vec<_>>>()?;
    let steps = with_readers(env, &own, &steps.concat())?;
    steps
        .iter()
        .enumerate()
        .skip(1)
        .try_for_each(|(at, step)| step.check(env, &own, steps.get(..at).unwrap_or_default()))?;
    let tenant = env.session.tenant.tenant;
    let number = env.shared.parts.next_mutation(tenant, own.id);
    let mutation = Mutation {
        tenant,
        table: own.id,
        number,
        commands: commands.iter().map(|c| shown(c)).collect(),
        query_id: Arc::clone(&env.context.query_id),
        created: env.shared.clock.now(),
        finished: None,
        is_told: false,
    };
    // As in ClickHouse, where other tables do them at once.
    let listed = own.engine.is_merge_tree().then(|| env.shared.mutations.begin(mutation));
    if let Err(e) = super::one_by_one(&steps, |step| step.run(env, &own)) {
        env.shared.parts.give_back(tenant, own.id, number);
        return Err(e);
    }
    if steps.iter().any(|step| !matches!(step.action, Action::Nothing)) {
        crate::exec::merged::note(env, &own);
    }
    env.shared.parts.mutated(tenant, own.id, number, &crate::engine::default_codec(&own));
    super::partition::recount(env, &own);
    if let Some(listed) = listed {
        listed.finish(env.shared.clock.now());
    }
    Ok(())
}

/// The steps, and behind those that clear columns one more for each whose default reads another of these: it goes by the new value.
fn with_readers<'a>(env: &QueryEnv, table: &TableSchema, steps: &[Step<'a>]) -> Result<Vec<Step<'a>>> {
    let cleared = |step: &Step<'_>| if let Action::Clear(ids) = &step.action { ids.clone() } else { Vec::new() };
    let mut all = Vec::with_capacity(steps.len());
    for run in steps.chunk_by(|a, b| cleared(a).is_empty() == cleared(b).is_empty()) {
        all.extend_from_slice(run);
        for id in computed_of_each_other(env, table, &run.iter().flat_map(cleared).collect::<Vec<_>>())? {
            let own = run.iter().filter(|step| cleared(step).contains(&id));
            all.extend(own.map(|step| Step { meant: step.meant.clone(), action: Action::Clear(vec![id]) }));
        }
    }
    Ok(all)
}

/// A command with the partition and the columns that it names.
#[derive(Clone)]
struct Step<'a> {
    meant: Meant,
    action: Action<'a>,
}

#[derive(Clone)]
enum Action<'a> {
    /// The rows that satisfy the condition get these values, or go where there are none.
    Change(&'a ast::Expr, &'a [(ast::Ident, ast::Expr)]),
    Materialize(&'a ColumnDef),
    Clear(Vec<ColumnId>),
    Expire,
    StoreAll,
    Nothing,
}

impl<'a> Step<'a> {
    /// One for each partition of a list. Fails where a command names what there is not, or may not be changed.
    fn of(env: &Arc<QueryEnv>, table: &'a TableSchema, command: &'a AlterCommand) -> Result<Vec<Step<'a>>> {
        use AlterCommand::*;
        env.cancel.check()?;
        let (partition, action) = match command {
            Delete { partition, filter } => (partition, Action::Change(filter, &[])),
            // What `DELETE FROM` is to ClickHouse.
            Update { assignments, partition, filter } if hides_rows(table, assignments) => {
                (partition, Action::Change(filter, &[]))
            }
            Update { assignments, partition, filter } => {
                updates(table, assignments)?;
                (partition, Action::Change(filter, assignments))
            }
            MaterializeColumn { column, partition } => {
                (partition, Action::Materialize(to_materialize(table, &column.value)?))
            }
            ClearColumn { if_exists, column, partition } => {
                let found = to_clear(table, *if_exists, &column.value)?;
                let is_read =
                    |c: &ColumnDef| table.earlier_ttls.iter().any(|earlier| ttl::reads(&earlier.text, &c.name));
                let what = "CLEAR by rows of a column that an earlier TTL reads, before MATERIALIZE TTL,";
                refuse(found.iter().any(|(_, column)| is_read(column)), what)?;
                let ids: Vec<ColumnId> = found.iter().map(|(_, column)| column.id).collect();
                (partition, if ids.is_empty() { Action::Nothing } else { Action::Clear(ids) })
            }
            MaterializeTtl { .. } if ttl::all(table).is_empty() => {
                let text = format!("Cannot MATERIALIZE TTL as there is no TTL set for table {}.", table.table_ref());
                return Err(Error::new(Code::IncorrectQuery, text));
            }
            MaterializeTtl { partition } if table.is_on("materialize_ttl_recalculate_only") => {
                (partition, Action::Nothing)
            }
            MaterializeTtl { partition } => (partition, Action::Expire),
            // Rows that were deleted are gone, and those that were updated have their values.
            ApplyDeletedMask { partition } | ApplyPatches { partition } => (partition, Action::Nothing),
            // Parts have their own ways to skip. ClickHouse does not ask whether the name is known.
            MaterializeIndex { partition, .. } | MaterializeProjection { partition, .. } => {
                (partition, Action::Nothing)
            }
            RewriteParts { partition } => (partition, Action::StoreAll),
            _ => return Err(Error::new(Code::LogicalError, "a command that changes no rows")),
        };
        Ok(all_meant(env, table, partition)?.into_iter().map(|meant| Step { meant, action: action.clone() }).collect())
    }

    /// Of a later command: fails where its expressions have no meaning, or would see what the earlier ones have done to other rows.
    fn check(&self, env: &Arc<QueryEnv>, table: &Arc<TableSchema>, earlier: &[Step<'_>]) -> Result<()> {
        let Action::Change(filter, values) = &self.action else { return Ok(()) };
        env.cancel.check()?;
        with_binder(env, |b| {
            b.changed(table, &self.meant.values, filter, &updates(table, values)?, Readers::Follow)?;
            let read = read_by_subqueries(b, table);
            let sees = read.iter().any(|columns| earlier.iter().any(|step| step.may_change(table, columns)));
            refuse(sees, "in a later command of one ALTER a subquery over what an earlier one changes")
        })
    }

    /// Whether who reads these columns may see other rows or values behind it.
    fn may_change(&self, table: &TableSchema, columns: &[ColumnId]) -> bool {
        let Action::Change(_, values) = &self.action else { return !matches!(self.action, Action::Nothing) };
        let changes = |c: &ColumnDef| {
            c.default_kind == DefaultKind::Materialized || values.iter().any(|(name, _)| *name.value == *c.name)
        };
        values.is_empty() || columns.iter().filter_map(|id| table.column(*id)).any(changes)
    }

    fn run(&self, env: &Arc<QueryEnv>, table: &Arc<TableSchema>) -> Result<()> {
        let meant = &self.meant;
        match &self.action {
            Action::Change(filter, values) => {
                mutate(env, table, meant, of_whole_keys(table, filter)?.as_ref().unwrap_or(filter), values)
            }
            Action::Materialize(column) => for_each_tenant(env, table, |env| materialize(env, table, meant, column)),
            Action::Clear(ids) => for_each_tenant(env, table, |env| clear(env, table, meant, ids)),
            Action::Expire => for_each_tenant(env, table, |env| expire(env, table, meant, Occasion::Materialize)),
            Action::StoreAll => store_all(env, table, meant),
            Action::Nothing => Ok(()),
        }
    }
}

/// Whether the assignments are `_row_exists = 0` alone.
fn hides_rows(table: &TableSchema, assignments: &[(ast::Ident, ast::Expr)]) -> bool {
    let [(name, value)] = assignments else { return false };
    let is_zero = matches!(value.kind, ast::ExprKind::Literal(ast::Literal::UInt(0)));
    is_zero && name.value == "_row_exists" && table.engine.is_merge_tree() && table.column_named(&name.value).is_none()
}

/// The columns of each scan of the table among those of a command that was bound, but for the first, which is the command's own.
fn read_by_subqueries(b: &Binder<'_>, table: &TableSchema) -> Vec<Vec<ColumnId>> {
    let scans = b.scans.borrow();
    let of_table = scans.iter().skip(1).map(|scan| scan.borrow()).filter(|scan| scan.snapshot.schema().id == table.id);
    of_table.map(|scan| scan.columns.iter().map(|(_, c, _)| c.column).collect()).collect()
}

/// A table for joins that shows one row of a key has the others stored: they go with that one. None for any other table.
fn of_whole_keys(table: &TableSchema, filter: &ast::Expr) -> Result<Option<ast::Expr>> {
    let Some(keys) = crate::bind::unique_keys(table) else { return Ok(None) };
    let keys = keys.iter().map(|key| quoted_ident(key)).collect::<Vec<_>>().join(", ");
    let (database, name, filter) =
        (quoted_ident(&table.database), quoted_ident(&table.name), beside_columns([filter], &table.columns)?.concat());
    let text = format!("({keys}) IN (SELECT {keys} FROM {database}.{name} WHERE {filter})");
    Ok(Some(crate::sql::parse_expression(text.as_bytes(), crate::sql::ParseOptions::restated())?))
}

/// 344 where a setting forbids the statement.
fn enabled(env: &QueryEnv, setting: &str) -> Result<()> {
    let text = || format!("This statement is disabled. Set `{setting}` setting to enable it");
    if env.settings.bool_or(setting, true)? { Ok(()) } else { Err(Error::new(Code::SupportIsDisabled, text())) }
}

/// `DELETE FROM`
pub fn delete(env: &Arc<QueryEnv>, d: &ast::Delete) -> Result<Outcome> {
    let table = find_table(env, d.name.database.as_ref().map(|d| d.value.as_str()), &d.name.name.value)?;
    if !table.engine.is_merge_tree() {
        let text = format!("DELETE query is not supported for table {}.", table.table_ref());
        return Err(Error::new(Code::BadArguments, text));
    }
    enabled(env, "enable_lightweight_delete")?;
    let mode = table.setting("lightweight_mutation_projection_mode").unwrap_or("throw");
    if mode.eq_ignore_ascii_case("throw") && !table.projections.is_empty() {
        let text = format!(
            "DELETE query is not allowed for table {} because as it has projections and setting lightweight_mutation_projection_mode is set to THROW. User should change lightweight_mutation_projection_mode OR drop all the projections manually before running the query",
            table.table_ref()
        );
        return Err(Error::new(Code::SupportIsDisabled, text));
    }
    let command = AlterCommand::Delete { partition: d.partition.clone(), filter: d.filter.clone() };
    let is_patch = match env.settings.get("lightweight_delete_mode") {
        Some("lightweight_update_force") => {
            takes_patches(env, &table).map_err(|e| Error { code: Code::SupportIsDisabled, ..e })?;
            true
        }
        Some("lightweight_update") => takes_patches(env, &table).is_ok(),
        _ => false,
    };
    if !is_patch {
        super::guards::mutation(&table, &command)?;
    }
    if !is_patch && d.partition.is_none() {
        super::guards::narrow_condition(env, &table, &d.filter)?;
    }
    let shown = |c: &AlterCommand| format_alter_command(c).replacen("DELETE", "UPDATE _row_exists = 0", 1);
    commands(env, &table, &[&command], shown).map(|()| Outcome::Done)
}

/// Fails where ClickHouse makes no lightweight updates: tables take them that number their rows.
pub(super) fn takes_patches(env: &QueryEnv, table: &TableSchema) -> Result<()> {
    enabled(env, "enable_lightweight_update")?;
    if matches!(table.engine.folding(), Some(Folding::Summing | Folding::Aggregating)) {
        let text = format!(
            "Lightweight updates are not supported for engine {}: use ALTER TABLE … UPDATE",
            table.engine.name()
        );
        return Err(Error::new(Code::NotImplemented, text));
    }
    for setting in ["enable_block_number_column", "enable_block_offset_column"] {
        if !super::table_settings::is_on(table, setting) {
            let text = format!(
                "Lightweight updates are not supported. They are for tables with setting {setting} = 1: use ALTER TABLE … UPDATE"
            );
            return Err(Error::new(Code::NotImplemented, text));
        }
    }
    Ok(())
}

/// `UPDATE t SET`
pub fn update(env: &Arc<QueryEnv>, u: &ast::Update) -> Result<Outcome> {
    let table = find_table(env, u.name.database.as_ref().map(|d| d.value.as_str()), &u.name.name.value)?;
    takes_patches(env, &table)?;
    let (assignments, partition, filter) = (u.assignments.clone(), u.partition.clone(), u.filter.clone());
    let command = AlterCommand::Update { assignments, partition, filter };
    commands(env, &table, &[&command], format_alter_command).map(|()| Outcome::Done)
}

/// The table that has the rows of which a statement on this one is about. A view with TO does not stand for its table.
pub(super) fn with_rows(env: &QueryEnv, table: &Arc<TableSchema>) -> Result<Arc<TableSchema>> {
    let own = super::holder(env, table)?;
    if own.engine != Engine::MaterializedView {
        return Ok(own);
    }
    let target = crate::insert::target_of(env, table)?;
    let text = format!(
        "MATERIALIZED VIEW targets existing table {}. Execute the statement directly on it.",
        target.table_ref()
    );
    Err(Error::new(Code::IncorrectQuery, text))
}

/// The same, if it can be changed.
pub(super) fn changeable(env: &QueryEnv, table: &Arc<TableSchema>) -> Result<Arc<TableSchema>> {
    let own = with_rows(env, table)?;
    takes_mutations(&own).map(|()| own)
}

/// 48 for a table whose engine changes no rows.
pub(super) fn takes_mutations(table: &TableSchema) -> Result<()> {
    if table.engine.is_merge_tree() || table.engine == Engine::Memory {
        return Ok(());
    }
    Err(Error::new(Code::NotImplemented, format!("Table engine {} doesn't support mutations", table.engine.name())))
}

/// Columns to be updated, by id.
pub(super) fn updates<'a>(
    table: &TableSchema,
    updates: &'a [(ast::Ident, ast::Expr)],
) -> Result<Vec<(ColumnId, &'a ast::Expr)>> {
    let mut out: Vec<(ColumnId, &ast::Expr)> = Vec::with_capacity(updates.len());
    for (name, e) in updates {
        let name = &name.value;
        let Some(column) = table.declared_stored().find(|c| *c.name == **name) else {
            let text = format!("There is no column `{name}` in table.");
            return Err(Error::new(Code::NoSuchColumnInTable, text));
        };
        if identifies_rows(table, column) {
            return Err(Error::new(Code::CannotUpdateColumn, format!("Cannot UPDATE key column `{name}`.")));
        }
        if column.default_kind == DefaultKind::Materialized {
            let text = format!("Cannot UPDATE materialized column `{name}`.");
            return Err(Error::new(Code::CannotUpdateColumn, text));
        }
        if out.iter().any(|(id, _)| *id == column.id) {
            let text = format!("Multiple assignments in the single statement to column `{name}`");
            return Err(Error::new(Code::MultipleAssignmentsToColumn, text));
        }
        out.push((column.id, e));
    }
    Ok(out)
}

/// Waits for the store, as long as the query may run.
pub(crate) fn wait<T>(env: &QueryEnv, call: impl Future<Output = Result<T>>) -> Result<T> {
    env.cancel.check()?;
    env.shared.runtime.clone().block_on(async {
        tokio::select! {
            biased;
            done = call => done,
            error = env.cancel.ended() => Err(error),
        }
    })
}

/// The column that MATERIALIZE COLUMN names.
fn to_materialize<'t>(table: &'t TableSchema, name: &str) -> Result<&'t ColumnDef> {
    let Some(column) = table.declared().find(|c| *c.name == *name) else {
        return Err(Error::new(Code::NoSuchColumnInTable, format!("There is no column {name} in table.")));
    };
    if in_declared_key(table, column) {
        let text = format!(
            "Refused to materialize column `{name}` because it's in the sort key. Doing so could break the sort order."
        );
        return Err(Error::new(Code::CannotUpdateColumn, text));
    }
    if column.default.is_none() {
        let text = format!("Cannot materialize column `{name}` because it doesn't have default expression.");
        return Err(Error::new(Code::BadArguments, text));
    }
    Ok(column)
}

/// Gives a MATERIALIZED column what its expression has now. One with a DEFAULT keeps what was inserted. Rows from before either
/// came store what they were read with.
fn materialize(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, meant: &Meant, column: &ColumnDef) -> Result<()> {
    let env = &Arc::new(env.as_of_server()?);
    let is_it = |now: &TableSchema, c: &ColumnDef| successor(table, now, column.id).is_ok_and(|id| id == c.id);
    store_as_read(env, table, meant, |now, c| is_it(now, c) && is_computed(now, c))?;
    if column.default_kind != DefaultKind::Materialized {
        return Ok(());
    }
    rewrite(env, table, meant, |b, now| {
        let found = now.stored_columns().find(|c| is_it(now, c) && c.default_kind == DefaultKind::Materialized);
        let Some((column, text)) = found.and_then(|c| Some((c, c.default.as_deref()?))) else { return Ok(None) };
        let own = quoted_ident(&column.name);
        let ty = quote(&column.ty.to_string());
        // No comparison tells -0 from 0, and states have none.
        let in_all = column.ty.is_or_holds(|ty| ty.base().is_float() || matches!(ty, Type::AggregateFunction(_)));
        let text = beside_columns([&expression_of(text)?], &now.columns)?.concat();
        let value = expression_of(&text)?;
        let differs = if in_all { "1".to_string() } else { format!("CAST({text}, {ty}) IS DISTINCT FROM {own}") };
        let filter = expression_of(&differs)?;
        b.changed(now, &meant.values, &filter, &[(column.id, &value)], Readers::Stay).map(Some)
    })
}

/// Gives columns their defaults in all rows of a partition.
fn clear(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, meant: &Meant, ids: &[ColumnId]) -> Result<()> {
    let env = &Arc::new(env.as_of_server()?);
    let all = expression_of("1")?;
    rewrite(env, table, meant, |b, now| {
        let ids = ids.iter().map(|id| successor(table, now, *id)).collect::<Result<Vec<_>>>()?;
        let mut values = Vec::with_capacity(ids.len());
        for column in ids.iter().filter_map(|id| now.column(*id)) {
            values.push((column.id, expression_of(&cleared_value(now, column, &ids))?));
        }
        if values.is_empty() {
            return Ok(None);
        }
        let values: Vec<(ColumnId, &ast::Expr)> = values.iter().map(|(id, value)| (*id, value)).collect();
        b.changed(now, &meant.values, &all, &values, Readers::Follow).map(Some)
    })
}

/// What a column has once these are `cleared`. An array of a Nested is as long as those that stay.
fn cleared_value(table: &TableSchema, column: &ColumnDef, cleared: &[ColumnId]) -> String {
    if let Some(default) = &column.default {
        return default.clone();
    }
    let stays = |c: &&ColumnDef| !c.hidden && !cleared.contains(&c.id) && nested_of(c) == nested_of(column);
    blank(&column.ty, nested_of(column).and_then(|_| table.stored_columns().find(stays)))
}

/// The rows that satisfy `filter` get these values, or go where there are none. Names mean the same columns on both sides of `=`.
fn mutate(
    env: &Arc<QueryEnv>,
    table: &Arc<TableSchema>,
    meant: &Meant,
    filter: &ast::Expr,
    values: &[(ast::Ident, ast::Expr)],
) -> Result<()> {
    rewrite(env, table, meant, |b, now| {
        let placed = b.changed(now, &meant.values, filter, &updates(now, values)?, Readers::Follow)?;
        reads_as_named(env, b, table)?;
        Ok(Some(placed))
    })
}

/// Fails where the table has lost its name while the statement waited, and a subquery reads it or the one that has the name now:
/// the name would mean two tables in one statement.
fn reads_as_named(env: &QueryEnv, b: &Binder<'_>, table: &TableSchema) -> Result<()> {
    let named = env.shared.catalog.table(&table.database, &table.name).map(|t| t.id);
    let read: Vec<TableId> = b.scans.borrow().iter().skip(1).map(|scan| scan.borrow().snapshot.schema().id).collect();
    if named != Some(table.id) && read.iter().any(|id| *id == table.id || Some(*id) == named) {
        let text = format!("Table {} was renamed or exchanged while this waited for its turn", table.table_ref());
        return Err(Error::retry(Code::Aborted, text));
    }
    Ok(())
}

/// Tells the log of the rows that `rows` finds, and of what comes in their place. That is given the table as it is by then.
pub(super) fn rewrite(
    env: &Arc<QueryEnv>,
    table: &Arc<TableSchema>,
    meant: &Meant,
    rows: impl Fn(&Binder<'_>, &TableSchema) -> Result<Option<Placed>>,
) -> Result<()> {
    settled(env, table, |last| rewrite_settled(env, table, meant, Some(last), &rows))
}

/// Does `change` while all rows of the table are in parts that no merge takes, and again where it answers that one was dropped.
pub(super) fn settled(
    env: &QueryEnv,
    table: &TableSchema,
    change: impl Fn(&dyn Settled) -> Result<bool>,
) -> Result<()> {
    for _ in 0..ATTEMPTS {
        if change(&*wait(env, env.shared.proposer.settle(table.id, Settle::AllRows))?)? {
            return Ok(());
        }
    }
    Err(Error::retry(Code::Aborted, "Parts of the table were dropped or merged again and again. Try again"))
}

/// Takes the query's snapshot of a settled table, unless it has one, and gives the definition in it. Behind that of the `last` step
/// the parts of later rows need not stay.
pub(super) fn snapshot_of_step(
    env: &QueryEnv,
    table: &TableSchema,
    last: Option<&dyn Settled>,
) -> Result<Arc<TableSchema>> {
    let now = Arc::clone(env.snapshot(table.id)?.schema());
    if let Some(settled) = last {
        settled.free_later_rows();
    }
    Ok(now)
}

/// [`rewrite`] in parts that the caller has settled. `last`: it does so for no later step. False: one was dropped meanwhile.
pub(super) fn rewrite_settled(
    env: &Arc<QueryEnv>,
    table: &TableSchema,
    meant: &Meant,
    last: Option<&dyn Settled>,
    rows: impl Fn(&Binder<'_>, &TableSchema) -> Result<Option<Placed>>,
) -> Result<bool> {
    env.renew();
    let now = snapshot_of_step(env, table, last)?;
    let found = or_in_step(env, |env| {
        let (found, reads_itself) =
            meant.bind(env, |b| Ok((rows(b, &now)?, !read_by_subqueries(b, table).is_empty())))?;
        let Some(Placed { schema, bound, stored }) = found else { return Ok(None) };
        let mut changes = Changes::new(env, table, meant.by_id.as_ref())?;
        changes.is_found_once = reads_itself || bound.plan.may_vary();
        changes.bring(env, &schema, &stored);
        run::feed(env, bound, &mut |batch| changes.add(&batch).map(|()| true))?;
        // The changes keep these surroundings, which may have snapshots of their own.
        env.renew();
        Ok(Some((changes, schema, stored)))
    })?;
    env.renew();
    found.map_or(Ok(true), |(changes, schema, stored)| changes.propose(env, &schema, &stored, false))
}
