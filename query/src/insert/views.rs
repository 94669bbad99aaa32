//! Materialized views: the rows of a block become rows of the views' tables, in the same block, so that all of them are
//! stored or none.
//!
//! Invariant: what is added to a block is a function of its rows and of the tables as they are; a block that was added to
//! already is not given in again.

use super::complete::Completer;
use super::otlp::{completes, is_of_definition, kept_for_later};
use super::partitions::Touched;
use super::sections::{Came, Sections};
use super::storable::Storable;
use super::write::stored;
use crate::bind::{cast, query_of, unique_keys};
use crate::engine::execute::with_binder;
use crate::engine::{Block, Used};
use crate::exec::{QueryEnv, TableRows, run};
use crate::expr::{Expr, eval};
use crate::func::Column;
use crate::sql::ast;
use arrow::array::ArrayRef;
use olly_types::batch::{Batch, to_carrier};
use olly_types::budget::Reservation;
use olly_types::command::Section;
use olly_types::hash::hash64;
use olly_types::port::{CatalogView, WriteBlock};
use olly_types::schema::{ColumnDef, DefaultKind, Engine as Storage, Folding, TableRef, TableSchema};
use olly_types::{Code, ColumnId, Error, GroupId, Result, TableId, limits, route};
use parking_lot::Mutex;
use std::collections::HashSet;
use std::rc::Rc;
use std::sync::Arc;

/// The views and tables that a request of OTLP has tried without rows, each with the error that it was tried for. Once is enough: a
/// trial reads all that a view joins.
pub(super) type Trials = Arc<Mutex<HashSet<(TableId, Code)>>>;

/// What an INSERT knows of its views when it begins.
pub(super) struct Followers {
    /// See [`Way::fronts`].
    fronts: Vec<Arc<TableSchema>>,
    began: Option<Began>,
    /// Views whose rows the block has already.
    answered: Vec<TableId>,
    /// Of OTLP, whose sender must be told to send again what a definition refuses ([`kept_for_later`]).
    trials: Option<Trials>,
}

impl Followers {
    pub(super) fn of(catalog: &dyn CatalogView, table: &TableSchema, fronts: Vec<Arc<TableSchema>>) -> Followers {
        Followers { fronts, began: Began::of(catalog, table), answered: Vec::new(), trials: None }
    }

    /// For OTLP: whatever views there are when a block comes, but for these.
    pub(super) fn but_for(answered: Vec<TableId>, trials: &Trials) -> Followers {
        Followers { fronts: Vec::new(), began: None, answered, trials: Some(Arc::clone(trials)) }
    }

    /// The views that read these rows, each with the table that it follows. None do where their table is gone.
    fn views_of(&self, catalog: &dyn CatalogView, came: &Came) -> Vec<(TableId, Arc<TableSchema>)> {
        let Some(source) = catalog.table_by_id(came.section.table) else { return Vec::new() };
        let of_table = |t: &Arc<TableSchema>| {
            let id = t.id;
            catalog.views_of(&t.database, &t.name).into_iter().map(move |view| (id, view))
        };
        let own = match self.began.as_ref().filter(|began| came.from.is_empty() && began.name != source.table_ref()) {
            Some(began) => began.left(catalog),
            None => catalog.views_of(&source.database, &source.name),
        };
        let own = own.into_iter().map(|view| (source.id, view));
        came.fronts.iter().flat_map(of_table).chain(own).filter(|(_, view)| !self.answered.contains(&view.id)).collect()
    }

    /// Whether rows of OTLP have failed [by the definition](is_of_definition) of this view or table.
    fn is_fault_of(
        &self,
        env: &QueryEnv,
        table: &TableSchema,
        e: &Error,
        without_rows: impl FnOnce(&Arc<QueryEnv>) -> Result<()>,
    ) -> bool {
        let is_new = self.trials.as_ref().is_some_and(|done| done.lock().insert((table.id, e.code)));
        is_new && is_of_definition(env, e, without_rows)
    }

    /// Whether there are any.
    pub(super) fn exist(&self) -> bool {
        !self.fronts.is_empty() || self.began.is_some()
    }
}

/// The name that the table of an INSERT had when that began, and its views then. Views follow a name: a statement whose table is
/// renamed or exchanged meanwhile goes on with these, or they would miss rows that were given to their source.
struct Began {
    name: TableRef,
    views: Vec<Arc<TableSchema>>,
    /// The table as these views knew it; None where an ALTER came before they were looked for.
    table: Option<Arc<TableSchema>>,
}

impl Began {
    /// None where the table has no views.
    fn of(catalog: &dyn CatalogView, table: &TableSchema) -> Option<Began> {
        let views = catalog.views_of(&table.database, &table.name);
        let known = || catalog.table_by_id(table.id).filter(|now| now.version == table.version);
        (!views.is_empty()).then(|| Began { name: table.table_ref(), views, table: known() })
    }

    /// Those that are still there.
    fn left(&self, catalog: &dyn CatalogView) -> Vec<Arc<TableSchema>> {
        self.views.iter().filter_map(|view| catalog.table_by_id(view.id)).filter(|view| !view.detached).collect()
    }

    /// The table as it was, where it has been altered since and the view has not: a name in that may mean another column by now.
    fn earlier(&self, source: &TableSchema, view: &TableSchema) -> Option<&Arc<TableSchema>> {
        let stays = |then: &Arc<TableSchema>| then.id == view.id && then.view == view.view;
        self.table.as_ref().filter(|t| t.id == source.id && t.version != source.version && self.views.iter().any(stays))
    }
}

/// Whether a view follows any of the blocks' tables, or one of these keeps nothing.
pub(super) fn are_followed(catalog: &dyn CatalogView, blocks: &[WriteBlock]) -> bool {
    let changes = |s: &Section| {
        let table = catalog.table_by_id(s.table);
        table.is_some_and(|t| t.engine == Storage::Null || !catalog.views_of(&t.database, &t.name).is_empty())
    };
    blocks.iter().flat_map(|b| &b.sections).any(changes)
}

/// The one group for all rows of this table, where it needs one. Rows of views stay in their block, so equal keys of a table that
/// folds or groups rows meet only if all tables that views tie to it are written to one group; and the order of rows, by which a Join table
/// knows the first or the last of a key, is kept only within a group.
pub(crate) fn home_of(env: &QueryEnv, table: &Arc<TableSchema>, followed: bool) -> Option<GroupId> {
    if !followed && table.fold.is_none() && table.grouped_mark.is_none() && !table.engine.keeps_order() {
        return None;
    }
    let tenant = env.session.tenant.tenant;
    let of_tenant = route::group_of(hash64(&tenant.0.to_le_bytes(), 0), env.shared.catalog.data_groups());
    if table.fold.is_some() {
        // See [`super::settle_routing`]. A version behind the key was never a part of the routing.
        let versions = usize::from(table.engine.folding() == Some(Folding::VersionedCollapsing));
        let is_unrouted = table.folds_in_one_group() && table.sort_key.len() > versions;
        if followed || is_unrouted || !sources_of(env, table).is_empty() {
            return Some(of_tenant);
        }
        // Rows that are spread by their keys already must be met there by later ones.
        let is_empty = || env.shared.snapshots.totals(tenant, table.id).is_some_and(|(rows, _)| rows == 0);
        table.grouped_mark?;
        return if is_empty() { Some(of_tenant) } else { env.shared.snapshots.only_group(tenant, table.id) };
    }
    let reached = reached_from(env, table);
    if reached.iter().any(|t| t.fold.is_some()) {
        return Some(of_tenant);
    }
    // Earlier builds chose other groups, and so do tables before they have views: later rows go where these are.
    let beside = |tables: Vec<TableId>| {
        tables.into_iter().find_map(|id| env.shared.snapshots.only_group(tenant, id)).unwrap_or(of_tenant)
    };
    let joins: Vec<TableId> = reached.iter().filter(|t| unique_keys(t).is_some()).map(|t| t.id).collect();
    if !joins.is_empty() {
        return Some(beside(joins));
    }
    let ordered: Vec<TableId> = reached.iter().filter(|t| t.engine.keeps_order()).map(|t| t.id).collect();
    if ordered.is_empty() {
        let grouped: Vec<TableId> = reached.iter().filter(|t| t.grouped_mark.is_some()).map(|t| t.id).collect();
        return (!grouped.is_empty()).then(|| beside(grouped));
    }
    // Order alone moves no table away from its rows: these have their order too, and retries are known in their group.
    Some(beside([table.id].into_iter().chain(ordered).chain(sources_of(env, table)).collect()))
}

/// A table, those that `next` gives of it, and so on; each once, so that a cycle ends.
fn all_from(
    table: &Arc<TableSchema>,
    next: impl Fn(&Arc<TableSchema>) -> Vec<Arc<TableSchema>>,
) -> Vec<Arc<TableSchema>> {
    let (mut all, mut seen, mut at) = (vec![Arc::clone(table)], HashSet::from([table.id]), 0_usize);
    while let Some(found) = all.get(at).map(&next) {
        all.extend(found.into_iter().filter(|t| seen.insert(t.id)));
        at += 1;
    }
    all
}

/// The table, and all whose rows it takes.
fn ways_to(env: &QueryEnv, table: &Arc<TableSchema>) -> Vec<Arc<TableSchema>> {
    all_from(table, |t| env.shared.catalog.leading_to(&t.database, &t.name))
}

/// The tables whose views fill this one.
fn sources_of(env: &QueryEnv, table: &Arc<TableSchema>) -> Vec<TableId> {
    let source_of = |view: &Arc<TableSchema>| {
        let source = view.follows()?;
        Some(target_of(env, &env.shared.catalog.table(&source.database, &source.name)?).ok()?.id)
    };
    ways_to(env, table).iter().filter_map(source_of).collect()
}

/// The table and all that its rows come to.
fn reached_from(env: &QueryEnv, table: &Arc<TableSchema>) -> Vec<Arc<TableSchema>> {
    all_from(table, |source| {
        let views = ways_to(env, source).into_iter().flat_map(|t| env.shared.catalog.views_of(&t.database, &t.name));
        views.filter_map(|view| target_of(env, &view).ok()).collect()
    })
}

/// The blocks with the rows of all views that follow their tables, without those that no table keeps. The caller holds their memory.
pub(super) async fn with_views(
    env: &Arc<QueryEnv>,
    blocks: Vec<WriteBlock>,
    followers: &Arc<Followers>,
) -> Result<Vec<WriteBlock>> {
    if !followers.exist() && !are_followed(&*env.shared.catalog, &blocks) {
        return Ok(blocks);
    }
    let (runtime, env, followers) = (env.shared.runtime.clone(), Arc::clone(env), Arc::clone(followers));
    let work = move || blocks.into_iter().map(|b| with_rows_of_views(&env, b, &followers)).collect::<Result<Vec<_>>>();
    let done = runtime.spawn_blocking(work).await;
    let done = done.map_err(|e| Error::new(Code::LogicalError, format!("a view's thread failed: {e}")))??;
    Ok(done.into_iter().map(|(block, _held)| block).collect())
}

/// The same of one block, and the memory of what views have added to it.
pub(super) fn with_rows_of_views(
    env: &Arc<QueryEnv>,
    mut block: WriteBlock,
    followers: &Followers,
) -> Result<(WriteBlock, Reservation)> {
    let Followers { fronts, began, trials, .. } = followers;
    let catalog = Arc::clone(&env.shared.catalog);
    let mut all = Sections::new(env);
    for section in std::mem::take(&mut block.sections) {
        all.add(Came { section, from: Vec::new(), fronts: fronts.clone() }, true)?;
    }
    let ignores = env.settings.bool_or("materialized_views_ignore_errors", false)?;
    let dropped = ignores || env.settings.bool_or("ignore_materialized_views_with_dropped_target_table", false)?;
    let is_gone = |table: TableId| catalog.table_by_id(table).is_none();
    while let Some(came) = all.next_to_read()? {
        let Some(source) = catalog.table_by_id(came.section.table) else { continue };
        let views = followers.views_of(&*catalog, &came);
        if views.is_empty() {
            continue;
        }
        let Came { section, from, .. } = came;
        let rows = match rows_of(env, &source, &section) {
            Err(e) if followers.is_fault_of(env, &source, &e, |trial| completes(trial, &source)) => {
                return Err(kept_for_later(e, &source));
            }
            rows => rows?,
        };
        for (followed, view) in views {
            let from: Vec<TableId> = from.iter().copied().chain([followed]).collect();
            let of_definition = |e| if trials.is_some() { kept_for_later(e, &view) } else { e };
            let Way { target, fronts, completing, .. } = match way_to_rows(env, &view) {
                Err(e) if e.code == Code::UnknownTable && (dropped || is_gone(view.id)) => continue,
                way => way.map_err(of_definition)?,
            };
            if fronts.iter().chain([&target]).any(|t| from.contains(&t.id)) {
                let text = format!("Dependencies of the table {} are cyclic: {}", source.table_ref(), view.table_ref());
                return Err(of_definition(Error::new(Code::TooDeepRecursion, text)));
            }
            env.counters.used.note_path(Used::View, &[&*view.database, &*view.name]);
            env.counters.uses(&view.database, &view.name);
            env.counters.uses(&target.database, &target.name);
            let told =
                |e: Error| Error { message: format!("{}: while pushing to view {}", e.message, view.table_ref()), ..e };
            let mut read = match began.as_ref().and_then(|began| began.earlier(&source, &view)) {
                Some(earlier) => rows_of(env, earlier, &section)?,
                None => rows.clone(),
            };
            if followed != source.id
                && let Some(front) = catalog.table_by_id(followed)
            {
                read.schema = Arc::new(shown_by(&front, &read.schema));
            }
            let none = TableRows { schema: Arc::clone(&read.schema), columns: Vec::new(), rows: 0 };
            let made_of =
                |env: &Arc<QueryEnv>, rows: TableRows| section_of(env, &view, completing.clone(), &target, rows);
            let without_rows = |trial: &Arc<QueryEnv>| made_of(trial, none.clone()).map(drop);
            match made_of(env, read).map_err(told) {
                Ok(None) => {}
                Ok(Some(section)) => {
                    let made = Came { section, from, fronts };
                    let is_read = !followers.views_of(&*catalog, &made).is_empty();
                    all.add(made, is_read)?;
                }
                Err(_) if ignores => env.cancel.check()?,
                Err(e) if followers.is_fault_of(env, &view, &e, without_rows) => return Err(kept_for_later(e, &view)),
                Err(e) => return Err(e),
            }
        }
    }
    all.put_into(block)
}

/// Whether a batch of this version of a table lacks none of its stored columns.
pub(super) fn has_all_columns(table: &TableSchema, batch: &Batch) -> bool {
    table.stored_columns().count() == batch.columns.len()
}

/// The table that has the rows of another: itself, but for materialized views and Distributed tables.
pub fn target_of(env: &QueryEnv, table: &Arc<TableSchema>) -> Result<Arc<TableSchema>> {
    follow(env, table, &mut |_| {})
}

/// How rows get to that table.
pub(super) struct Way {
    pub target: Arc<TableSchema>,
    /// The tables before it that have views.
    pub fronts: Vec<Arc<TableSchema>>,
    /// Those that have defaults, types or constraints of their own, from the first.
    pub completing: Vec<Arc<TableSchema>>,
    /// One of all before it is a Buffer table.
    pub is_buffered: bool,
}

/// # Errors
/// 16 where a Distributed table or one `AS remote(…)` has a column that its table has not. A Buffer table leaves such a one out.
pub(super) fn way_to_rows(env: &QueryEnv, table: &Arc<TableSchema>) -> Result<Way> {
    let mut passed: Vec<Arc<TableSchema>> = Vec::new();
    let target = follow(env, table, &mut |t| passed.extend(is_front(t).then(|| Arc::clone(t))))?;
    let (mut fronts, mut completing) = (Vec::new(), Vec::new());
    for (front, next) in passed.iter().zip(passed.iter().skip(1).chain([&target])) {
        if !env.shared.catalog.views_of(&front.database, &front.name).is_empty() {
            // They read the rows as that table takes them.
            let is_kept = |c: &ColumnDef| target.column_named(&c.name).is_some_and(|own| own.ty == c.ty);
            if !front.declared_stored().all(is_kept) {
                let what = format!("a view of {}, which has other columns than its table,", front.table_ref());
                return Err(Error::unsupported(what));
            }
            fronts.push(Arc::clone(front));
        }
        if front.engine != Storage::Buffer
            && let Some(lost) = front.stored_columns().find(|c| c.insertable() && next.column_named(&c.name).is_none())
        {
            let text = format!("No such column {} in table {}", lost.name, next.table_ref());
            return Err(Error::new(Code::NoSuchColumnInTable, text));
        }
        // What is given to a Buffer table for a column that the next one computes gets no further.
        let open = env.settings.bool_or("insert_allow_materialized_columns", false)?;
        let ends = |c: &ColumnDef, own: &ColumnDef| {
            front.engine == Storage::Buffer
                && (own.default_kind != c.default_kind || open && c.default_kind == DefaultKind::Materialized)
        };
        let is_alike = |c: &ColumnDef| {
            next.column_named(&c.name)
                .is_some_and(|own| (&own.ty, &own.default) == (&c.ty, &c.default) && !ends(c, own))
        };
        let checks_more = front.constraints.iter().any(|c| !c.assume && !next.constraints.contains(c));
        if checks_more || !front.declared().all(is_alike) {
            completing.push(Arc::clone(front));
        }
    }
    let is_buffered = passed.iter().any(|t| t.engine == Storage::Buffer);
    Ok(Way { target, fronts, completing, is_buffered })
}

/// Whether a table takes rows for another.
pub(super) fn is_front(table: &TableSchema) -> bool {
    matches!(table.engine, Storage::Distributed | Storage::Buffer | Storage::Proxy)
}

/// The error for a table that only shows rows.
pub(super) fn not_written(engine: Storage) -> Error {
    Error::new(Code::NotImplemented, format!("Method write is not supported by storage {}", engine.name()))
}

fn follow(
    env: &QueryEnv,
    table: &Arc<TableSchema>,
    passed: &mut dyn FnMut(&Arc<TableSchema>),
) -> Result<Arc<TableSchema>> {
    let mut found = Arc::clone(table);
    for _ in 0..limits::SQL_DEPTH {
        let Some(view) = found.view.as_ref() else { return Ok(found) };
        passed(&found);
        let target = view.target.as_ref().ok_or_else(|| not_written(found.engine))?;
        found = env.shared.catalog.table(&target.database, &target.name).ok_or_else(|| {
            let text = match env.shared.catalog.is_detached(&target.database, &target.name) {
                true => format!(
                    "The rows of {} are in {target}, which is detached: ATTACH TABLE {target}",
                    table.table_ref()
                ),
                false => format!("Target table '{target}' of view '{}' doesn't exist", table.table_ref()),
            };
            Error::new(Code::UnknownTable, text)
        })?;
    }
    let text = format!("Dependencies of the table {} are cyclic", table.table_ref());
    Err(Error::new(Code::TooDeepRecursion, text))
}

/// All stored columns of a section, in carriers.
pub(super) fn rows_of(env: &Arc<QueryEnv>, source: &Arc<TableSchema>, section: &Section) -> Result<TableRows> {
    let mut columns: Vec<(ColumnId, ArrayRef)> = Vec::with_capacity(section.batch.columns.len());
    for c in &section.batch.columns {
        // One that was dropped a moment ago is not asked for.
        if let Some(def) = source.column(c.id) {
            columns.push((c.id, to_carrier(&c.array, &def.ty)?));
        }
    }
    let rows = section.batch.rows;
    if source.stored_columns().all(|def| columns.iter().any(|(id, _)| *id == def.id)) {
        return Ok(TableRows { schema: Arc::clone(source), columns, rows });
    }
    // A column has come since the INSERT began. Views see what the table stores, so MATERIALIZED ones are not computed again.
    let open = Arc::new(super::statement::with_computed(source));
    let mut block = Block { columns: Vec::new(), rows };
    for now in open.columns.iter().filter(|c| c.insertable()) {
        let chain: Vec<&ColumnDef> = open.lineage(now).collect();
        let values = |c: &ColumnDef| columns.iter().find(|(id, _)| *id == c.id).map(|(_, array)| Arc::clone(array));
        let given = chain.iter().copied().enumerate().find_map(|(at, c)| Some((at, &c.ty, values(c)?)));
        let Some((at, mut ty, mut array)) = given else { continue };
        // The completer makes the last conversion.
        for between in chain.iter().copied().take(at).skip(1).rev().filter(|c| !c.undone) {
            let value = cast(Expr::column(0, ty.clone()), &between.ty, &env.context)?;
            array = eval(&value, &[Column::Array(array)], rows, &env.context)?.into_array(rows)?;
            ty = &between.ty;
        }
        block.columns.push((now.name.to_string(), ty.clone(), array));
    }
    let columns = Completer::new(env, open)?.complete(env, &block.into())?;
    Ok(TableRows { schema: Arc::clone(source), columns, rows })
}

/// A table as the views of one before it read its new rows: with the columns of that one, in their order, and with its ALIAS columns.
fn shown_by(front: &TableSchema, table: &TableSchema) -> TableSchema {
    let shown = |c: &ColumnDef| match table.column_or_key_named(&c.name) {
        // Its own id may be that of a column of the other table.
        _ if !c.is_stored() => Some(ColumnDef { id: ColumnId(u32::MAX - c.id.0), ..c.clone() }),
        // The kind decides whether `*` has it.
        Some(own) if own.is_stored() => Some(ColumnDef { default_kind: c.default_kind, ..own.clone() }),
        own => own.cloned(),
    };
    TableSchema { columns: front.columns.iter().filter_map(shown).collect(), ..table.clone() }
}

/// What a view's query gives over the rows, as rows of its target; None where it gives none. Over no rows it is tried to the end:
/// what fails then is not their fault.
fn section_of(
    env: &QueryEnv,
    view: &TableSchema,
    mut completing: Vec<Arc<TableSchema>>,
    target: &Arc<TableSchema>,
    rows: TableRows,
) -> Result<Option<Section>> {
    let mut query = query_of(view)?;
    // Of a UNION only the first query sees the rows, in ClickHouse too.
    while let ast::Query::Set(chain) = query {
        query = chain.first;
    }
    let (is_trial, mut rows) = (rows.rows == 0, rows);
    if let Some(named) = view.follows().filter(|named| **named != rows.schema.table_ref()) {
        let (database, name) = (Arc::clone(&named.database), Arc::clone(&named.name));
        rows.schema = Arc::new(TableSchema { database, name, ..TableSchema::clone(&rows.schema) });
    }
    // The query's own settings end with it: its rows are written by those of the INSERT.
    let (of_insert, mut env) = (Arc::new(env.of_view(rows.clone())), env.of_view(rows));
    env.context.clone_from(&of_insert.context);
    env.change_settings(query.settings())?;
    env.is_trial_of_view = is_trial;
    if is_trial {
        // Else a join might keep all of its right side (`exec/join_sought.rs`).
        env.settings.set("max_threads", "1")?;
    }
    let env = Arc::new(env);
    let (mut bound, place) = with_binder(&env, |b| {
        // To ClickHouse these rows are a result: `additional_result_filter` holds, the query's own or else the INSERT's.
        let rows = || b.result_filtered(b.query(&query, &Rc::default())?);
        Ok((b.stored_under(&of_insert.settings, || b.query_of_view(view, rows))?, b.fresh()))
    })?;
    super::block_order::keep(&env, &mut bound.plan, place);
    let (mut block, _held) = run::whole(&env, bound)?;
    let found = block.rows;
    if found == 0 && !is_trial {
        return Ok(None);
    }
    let mut last = Arc::clone(target);
    let first = completing.first_mut().unwrap_or(&mut last);
    // One that the table has lost since the view was made, or has only as an ALIAS now.
    block.columns.retain(|(name, ..)| first.column_named(name).is_some_and(|c| c.default_kind != DefaultKind::Alias));
    // A table that hands rows on need not be among those that complete them.
    if let Some(direct) = view.target().and_then(|to| env.shared.catalog.table(&to.database, &to.name)) {
        block.columns.retain(|(name, ..)| !is_front(&direct) || direct.column_named(name).is_some());
    }
    let env = of_insert;
    // Or that it has come to compute itself: it takes the view's values all the same.
    let is_computed = |(name, ..): &(String, _, _)| first.column_named(name).is_some_and(|c| !c.insertable());
    if block.columns.iter().any(is_computed) {
        *first = Arc::new(super::statement::with_computed(first));
    }
    let completer = Completer::behind(&env, completing, last)?;
    let mut columns = completer.complete(&env, &block.into())?;
    let _compared = Storable::of(&env, target)?.check(&env, found, &columns)?;
    Touched::within_limit(&env, target, found, &columns)?;
    super::arrival::stamp(target, &mut columns, super::arrival::numbers(env.shared.clock.now(), found))?;
    let batch = stored(target, found, &columns)?;
    Ok(Some(Section { table: target.id, schema_version: target.version, batch }))
}
