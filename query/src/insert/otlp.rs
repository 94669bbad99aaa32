//! Rows that come by OTLP get what those of an INSERT get: the columns that users have added to their tables, their constraints,
//! and the rows of the views that follow.
//!
//! Invariant: a table that is as OTLP made it costs nothing here.

use super::arrival;
use super::complete::{BatchCompleter, Completer};
use super::halves::{Sifted, sifted};
use super::partitions::long_keys;
use super::sections::weigh;
use super::storable::Storable;
use super::views::{Followers, Trials, are_followed, has_all_columns, with_rows_of_views};
use super::write::stored;
use crate::ddl::{inputs_beside, key_reads, terms_of_ttl, ttl_may_fail, would_expire};
use crate::engine::execute::server_env;
use crate::engine::{Block, Engine};
use crate::exec::{Ending, QueryEnv};
use crate::sql::display::format_expr;
use arrow::array::BooleanArray;
use arrow::buffer::BooleanBuffer;
use async_trait::async_trait;
use olly_types::batch::Batch;
use olly_types::budget::Reservation;
use olly_types::command::Section;
use olly_types::port::{CatalogView, Cause, Completed, Derive, InsertPipeline, Violation, WriteBlock};
use olly_types::schema::{ColumnDef, TableSchema};
use olly_types::{Code, ColumnId, Error, Result, TableId, limits};
use std::cell::Cell;
use std::collections::{HashMap, HashSet};
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use tokio::sync::Semaphore;

/// A request keeps its thread while the queries of its views need others: with all threads, requests would wait for ever.
static PLACES: Semaphore = Semaphore::const_new(limits::COMPLETING_REQUESTS as usize);

/// The fill of [`limits::COMPLETING_REQUESTS`].
pub fn completing() -> u64 {
    limits::COMPLETING_REQUESTS - PLACES.available_permits() as u64
}

#[async_trait]
impl InsertPipeline for Engine {
    async fn complete(&self, blocks: Vec<WriteBlock>, derive: Derive) -> Result<Completed> {
        let done = Completed { blocks, violations: Vec::new(), held: Vec::new() };
        let Some(tenant) = done.blocks.first().map(|b| b.tenant) else { return Ok(done) };
        let shared = self.of(tenant);
        let mut sections = done.blocks.iter().flat_map(|b| &b.sections);
        let has_work = sections.any(|s| needs_work(&*shared.catalog, s));
        if !has_work && !are_followed(&*shared.catalog, &done.blocks) {
            return Ok(done);
        }
        let memory = shared.whole_budget.child("for columns and views of OTLP", shared.budget.limit() / 2);
        let env = server_env(&shared, tenant, Default::default(), memory)?;
        // Nobody else could end a view that does not end: the request is in no list.
        let _ending = Ending(Arc::clone(&env));
        let place = PLACES.acquire().await.map_err(|e| Error::new(Code::LogicalError, e.to_string()))?;
        let work = move || {
            let _place = place;
            let done = if has_work { completed(&env, done.blocks, derive)? } else { done };
            if are_followed(&*env.shared.catalog, &done.blocks) { followed(&env, done, derive) } else { Ok(done) }
        };
        let worked = shared.runtime.spawn_blocking(work).await;
        worked.map_err(|e| Error::new(Code::LogicalError, format!("an insert's thread failed: {e}")))?
    }
}

/// How often the views of a request are computed in search of the rows that make them fail: a sender does not wait for long. That
/// finds ten among thousands, and any among a hundred.
const TRIES_OF_VIEWS: u64 = 256;
/// A try counts once more for so many rows that it reads, as of a table that a view joins.
const ROWS_OF_A_TRY: u64 = 16_384;

/// The blocks with the rows of their views, and without those for which a view fails.
///
/// # Errors
/// A view's, where it is no fault of single rows, or no row is left.
fn followed(env: &Arc<QueryEnv>, done: Completed, derive: Derive) -> Result<Completed> {
    let Completed { blocks: given, mut violations, mut held } = done;
    let (mut blocks, mut refusal, tries) = (Vec::with_capacity(given.len()), None, Cell::new(0));
    let trials = Trials::default();
    for mut block in given {
        while let Some(first) = block.sections.first() {
            let error = match with_views(&env.counted_apart(), block.clone(), &trials) {
                Ok((whole, of_views)) => {
                    blocks.push(whole);
                    held.push(of_views);
                    break;
                }
                Err(error) => error,
            };
            let rows = first.batch.rows;
            let of_some = |some: &Range<usize>| {
                env.cancel.check()?;
                let own = env.counted_apart();
                let part = only(&own, &block, BooleanBuffer::collect_bool(rows, |row| some.contains(&row)), derive)?;
                let made = with_views(&own, part, &trials);
                tries.update(|n| n + 1 + own.counters.read_rows.load(Relaxed) / ROWS_OF_A_TRY);
                made.map(drop)
            };
            let Sifted { good, error } = sifted(rows, error, || tries.get() < TRIES_OF_VIEWS, of_some)?;
            // Rows that fail only together, as those of too many partitions, go together.
            let left = Some(good.count_set_bits()).filter(|left| *left < good.len()).unwrap_or(0);
            let table = env.shared.catalog.table_by_id(first.table).map_or_else(Arc::default, |t| Arc::clone(&t.name));
            violations.push(Violation {
                table,
                cause: Cause::View(error.message.clone()),
                rows: (good.len() - left) as u64,
            });
            refusal.get_or_insert(error);
            if left == 0 {
                break;
            }
            // These may fail again: a view may pick others of them, by chance or by a LIMIT.
            block = only(env, &block, good, derive)?;
        }
    }
    match refusal {
        Some(error) if blocks.is_empty() => Err(error),
        _ => Ok(Completed { blocks, violations, held }),
    }
}

/// A block with the rows of its views, and their memory.
fn with_views(env: &Arc<QueryEnv>, mut block: WriteBlock, trials: &Trials) -> Result<(WriteBlock, Reservation)> {
    let answered = settle_trace_times(&*env.shared.catalog, &mut block);
    with_rows_of_views(env, block, &Followers::but_for(answered, trials))
}

/// A block with some rows of its first section, and what is made of these in the place of a second.
fn only(env: &Arc<QueryEnv>, block: &WriteBlock, rows: BooleanBuffer, derive: Derive) -> Result<WriteBlock> {
    let mut block = block.clone();
    let Some((first, second)) = block.sections.split_first_mut() else { return Ok(block) };
    keep(&mut first.batch, rows)?;
    let Some(second) = second.first_mut() else { return Ok(block) };
    *second = derive(&*env.shared.catalog, first)?;
    // Its table may have columns of its own too.
    let second = block.sections.split_off(1);
    let completed = completed(env, vec![WriteBlock { sections: second, bytes: 0, ..block.clone() }], derive)?;
    block.sections.extend(completed.blocks.into_iter().flat_map(|made| made.sections));
    Ok(block)
}

/// An error that is the fault of a definition as one that passes: a sender drops what is refused, unless it is told to send it again.
pub(super) fn kept_for_later(e: Error, of: &TableSchema) -> Error {
    if e.is_cut_short() {
        return e;
    }
    Error::retry(e.code, format!("{}. Look at the definition of {}", e.message, of.table_ref()))
}

/// Whether an error is the fault of a definition: it comes `without_rows` too. Rows are not blamed where that trial is cut short.
pub(super) fn is_of_definition(
    env: &QueryEnv,
    e: &Error,
    without_rows: impl FnOnce(&Arc<QueryEnv>) -> Result<()>,
) -> bool {
    !e.is_cut_short() && without_rows(&env.counted_apart()).is_err_and(|own| own.code == e.code || own.is_cut_short())
}

/// Fails where a default or a constraint of a table has no meaning, or fails for no rows too.
pub(super) fn completes(env: &Arc<QueryEnv>, table: &Arc<TableSchema>) -> Result<()> {
    let none = Block { columns: Vec::new(), rows: 0 };
    Completer::new(env, Arc::clone(table))?.complete(env, &none.into()).map(drop)
}

/// The view of the Collector's exporter whose rows a decoder makes itself ([`Derive`]).
const TRACE_TIMES: &str = "SELECT TraceId, min(Timestamp) AS Start, max(Timestamp) AS End FROM default.otel_traces WHERE TraceId != '' GROUP BY TraceId";
/// Its table.
const OF_TRACE_TIMES: &str = "otel_traces_trace_id_ts";

/// The views that the second section of spans stands for. It is taken away where the exporter's view, which is called after its table,
/// was given another query.
fn settle_trace_times(catalog: &dyn CatalogView, block: &mut WriteBlock) -> Vec<TableId> {
    let spans = block.sections.first().and_then(|first| catalog.table_by_id(first.table));
    let Some(spans) = spans.filter(|table| &*table.name == "otel_traces") else { return Vec::new() };
    let fills = |view: &Arc<TableSchema>| {
        view.target().is_some_and(|to| to.database == spans.database && &*to.name == OF_TRACE_TIMES)
    };
    let views = catalog.views_of(&spans.database, &spans.name).into_iter().filter(fills);
    let (usual, changed): (Vec<_>, Vec<_>) =
        views.partition(|view| view.view.as_ref().is_some_and(|own| own.query == TRACE_TIMES));
    if changed.iter().any(|view| view.name.strip_suffix("_mv") == Some(OF_TRACE_TIMES)) {
        block.sections.truncate(1);
        return Vec::new();
    }
    usual.iter().map(|view| view.id).collect()
}

/// Whether a table has constraints, a TTL that may fail, columns that a batch of it has not, or other keys than that has.
fn is_altered(table: &TableSchema, batch: &Batch) -> bool {
    let has_checks = table.constraints.iter().any(|c| !c.assume) || ttl_may_fail(table);
    has_checks || !has_all_columns(table, batch) || !keys_of_other_zones(table).is_empty()
}

/// Whether a section cannot be stored as it is.
fn needs_work(catalog: &dyn CatalogView, section: &Section) -> bool {
    let Some(table) = catalog.table_by_id(section.table) else { return false };
    is_altered(&table, &section.batch) || !matches!(long_keys(&table, &section.batch), Ok(None))
}

/// Takes the rows out of a batch whose partition key is too long: a user may have made its table with a text or a map of OTLP there.
fn take_long_keys(table: &TableSchema, batch: &mut Batch) -> Result<Option<Violation>> {
    let Some((first, good)) = long_keys(table, batch)? else { return Ok(None) };
    let rows = (good.len() - good.count_set_bits()) as u64;
    keep(batch, good)?;
    Ok(Some(Violation { table: Arc::clone(&table.name), cause: Cause::PartitionKey(first.message), rows }))
}

/// The keys that are made of a time with a zone of its own: decoders compute by the server's.
fn keys_of_other_zones(table: &TableSchema) -> Vec<ColumnId> {
    let has_zone =
        |c: &&ColumnDef| !c.hidden && c.ty.time_zone().is_some_and(|zone| zone != crate::time::SERVER.name());
    let keys =
        || table.sort_key.iter().chain(&table.partition_key).filter_map(|id| table.column(*id)).filter(|c| c.hidden);
    let of =
        |time: &ColumnDef| keys().filter(|key| key_reads(table, &[key.id], time)).map(|key| key.id).collect::<Vec<_>>();
    table.columns.iter().filter(has_zone).flat_map(of).collect()
}

fn completed(env: &Arc<QueryEnv>, mut blocks: Vec<WriteBlock>, derive: Derive) -> Result<Completed> {
    let (mut completers, mut violations) = (HashMap::new(), Vec::new());
    for block in &mut blocks {
        let room = limits::REQUEST_BODY_BYTES.saturating_sub(block.bytes) / block.sections.len().max(1) as u64;
        // The section before, where rows were kept out of it.
        let mut left: Option<Section> = None;
        for section in &mut block.sections {
            if let Some(left) = left.take() {
                *section = derive(&*env.shared.catalog, &left)?;
                if section.batch.rows == 0 {
                    continue;
                }
            }
            let Some(table) = env.shared.catalog.table_by_id(section.table) else { continue };
            let stale = keys_of_other_zones(&table);
            section.batch.columns.retain(|c| !stale.contains(&c.id));
            // Its error waits: it may be that of another version's types.
            let too_long = take_long_keys(&table, &mut section.batch);
            if matches!(too_long, Ok(None)) && !is_altered(&table, &section.batch) {
                continue;
            }
            if table.version != section.schema_version {
                let text = format!("Table {} was altered while the request was read", table.table_ref());
                return Err(Error::retry(Code::Aborted, text));
            }
            // All sections of a table's version have the same columns.
            let completer = &*completers.entry((table.id, table.version)).or_insert_with(|| {
                BatchCompleter::new(env, &table, &section.batch, |_| true, Storable::of(env, &table).ok()).ok()
            });
            let whole = |batch: &Batch| Completion::of(env, completer.as_ref()?, batch).ok();
            let mut violated = Vec::from_iter(too_long?);
            let mut completion = whole(&section.batch);
            if completion.is_none()
                && let Some(failed) = take_failing(env, &table, &mut section.batch)?
            {
                violated.push(failed);
                completion = whole(&section.batch);
            }
            let completion = match completion {
                Some(whole) if whole.added.memory_bytes() <= room => whole,
                _ => Completion::in_part(env, &table, &section.batch, room).map_err(|e| {
                    if is_of_definition(env, &e, |trial| completes(trial, &table)) {
                        kept_for_later(e, &table)
                    } else {
                        e
                    }
                })?,
            };
            violated.extend(completion.apply(&mut section.batch)?);
            left = (!violated.is_empty()).then(|| section.clone());
            violations.extend(violated);
        }
        weigh(block)?;
    }
    blocks.retain(|b| !b.sections.is_empty());
    Ok(Completed { blocks, violations, held: Vec::new() })
}

/// The columns that rows may be stored without: they are read as those from before the column are, with its default. Not the time by
/// which parts are dropped, for that goes by what is stored, nor one that would lose its value when another expires.
fn dispensable<'t>(table: &'t TableSchema, batch: &Batch) -> Vec<&'t ColumnDef> {
    let is_time = |c: &ColumnDef| table.ttl.as_ref().is_some_and(|ttl| ttl.column == c.id);
    let is_read_so = |c: &ColumnDef| table.is_young(c) && !would_expire(table, c);
    table.declared_stored().filter(|c| batch.column(c.id).is_none() && is_read_so(c) && !is_time(c)).collect()
}

/// The stored columns that a batch lacks, but for some, what these were before, and their marks. All other marks are among them:
/// without its mark a value is passed over.
fn lacking_but<'t>(table: &'t TableSchema, batch: &Batch, left_out: &[&ColumnDef]) -> Vec<&'t ColumnDef> {
    let lineages = left_out.iter().flat_map(|c| table.lineage(c));
    let gone: HashSet<ColumnId> = lineages.flat_map(|c| c.since.into_iter().chain([c.id])).collect();
    table.stored_columns().filter(|c| batch.column(c.id).is_none() && !gone.contains(&c.id)).collect()
}

/// Makes these columns, and what they, the table's constraints and the TTL that is `checked` read, also by way of defaults.
fn completer_of(
    env: &Arc<QueryEnv>,
    table: &Arc<TableSchema>,
    batch: &Batch,
    columns: &[&ColumnDef],
    checked: Option<Storable>,
) -> Result<BatchCompleter> {
    let terms: Vec<String> =
        if checked.is_some() { terms_of_ttl(table)?.iter().map(format_expr).collect() } else { Vec::new() };
    let checks = table.constraints.iter().filter(|c| !c.assume).map(|c| &*c.expression);
    let defaults = columns.iter().filter(|c| !table.is_former(c.id)).filter_map(|c| c.default.as_deref());
    let texts = checks.chain(defaults).chain(terms.iter().map(String::as_str)).collect();
    let read = inputs_beside(table, texts, |c| batch.column(c.id).is_some());
    BatchCompleter::new(env, table, batch, |id| columns.iter().chain(&read).any(|c| c.id == *id), checked)
}

/// Takes the rows out of a batch for which a constraint, a TTL, or a column that they cannot be stored without, cannot be computed.
/// What fails without any rows, or at a limit, is not their fault, and takes none.
fn take_failing(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, batch: &mut Batch) -> Result<Option<Violation>> {
    // Views get all columns, whichever they read.
    let views = env.shared.catalog.views_of(&table.database, &table.name);
    let is_followed = views.iter().any(|view| view.view.as_ref().is_some_and(|own| own.query != TRACE_TIMES));
    let needed = lacking_but(table, batch, &if is_followed { Vec::new() } else { dispensable(table, batch) });
    let Ok(checks) = completer_of(env, table, batch, &needed, Storable::of(env, table).ok()) else {
        return Ok(None);
    };
    let all = checks.read_of(batch)?;
    let compute = |rows: &Range<usize>| {
        env.cancel.check()?;
        let arrays = all.iter().map(|a| Some(a.as_ref()?.slice(rows.start, rows.len()))).collect();
        checks.complete(env, rows.len(), arrays, |_, _| {}).map(drop)
    };
    if compute(&(0..0)).is_err() {
        return Ok(None);
    }
    let found = compute(&(0..batch.rows)).err().map(|error| sifted(batch.rows, error, || true, compute));
    let Some(Ok(Sifted { good, error })) = found else {
        return env.cancel.check().map(|()| None);
    };
    let before = batch.rows;
    keep(batch, good)?;
    Ok(Some(Violation {
        table: Arc::clone(&table.name),
        cause: Cause::Error(error.message),
        rows: (before - batch.rows) as u64,
    }))
}

fn keep(batch: &mut Batch, rows: BooleanBuffer) -> Result<()> {
    batch.rows = rows.count_set_bits();
    let rows = BooleanArray::new(rows, None);
    for column in &mut batch.columns {
        column.array = arrow::compute::filter(&column.array, &rows).map_err(crate::expr::internal)?;
    }
    Ok(())
}

/// What a table makes of a batch.
struct Completion {
    added: Batch,
    /// The rows for which all constraints hold. Each of the others is counted for the first that it violates.
    kept: BooleanBuffer,
    violations: Vec<Violation>,
}

impl Completion {
    fn of(env: &QueryEnv, completer: &BatchCompleter, batch: &Batch) -> Result<Completion> {
        let table = completer.table();
        let (mut kept, mut violations) = (BooleanBuffer::new_set(batch.rows), Vec::new());
        let mut added = completer.complete(env, batch.rows, completer.read_of(batch)?, |constraint, holds| {
            let before = kept.count_set_bits();
            kept &= holds;
            let rows = (before - kept.count_set_bits()) as u64;
            if rows > 0 {
                violations.push(Violation {
                    table: Arc::clone(&table.name),
                    cause: Cause::Check(constraint.name.clone()),
                    rows,
                });
            }
        })?;
        if table.fold.is_some() {
            arrival::stamp(table, &mut added, arrival::numbers(env.shared.clock.now(), batch.rows))?;
        }
        Ok(Completion { added: stored(table, batch.rows, &added)?, kept, violations })
    }

    /// For a batch that cannot have all columns, since a sender does not repeat what is refused: without those that fail, whose
    /// readers get the error. Where the others do not fit each other or into `room` bytes, without all that it can spare.
    fn in_part(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, batch: &Batch, room: u64) -> Result<Completion> {
        let without = |left_out: &[&ColumnDef]| {
            let kept = lacking_but(table, batch, left_out);
            let mut made = Completion::of(env, &completer_of(env, table, batch, &kept, None)?, batch)?;
            made.added.columns.retain(|column| kept.iter().any(|c| c.id == column.id));
            Ok(made)
        };
        let alone = |column: &ColumnDef| {
            let completer = completer_of(env, table, batch, &[column], None)?;
            completer.complete(env, batch.rows, completer.read_of(batch)?, |_, _| {})
        };
        let all = dispensable(table, batch);
        // An array without a default is as long as the others of its Nested, which may be left out.
        let follows = |c: &ColumnDef| c.default.is_none() && super::nested_of(c).is_some();
        let failing: Vec<_> = all.iter().copied().filter(|c| follows(c) || alone(c).is_err()).collect();
        match without(&failing) {
            Ok(most) if most.added.memory_bytes() <= room => Ok(most),
            _ => without(&all),
        }
    }

    fn apply(self, batch: &mut Batch) -> Result<Vec<Violation>> {
        batch.columns.extend(self.added.columns);
        if !self.violations.is_empty() {
            keep(batch, self.kept)?;
        }
        Ok(self.violations)
    }
}
