//! Complete rows to blocks per data group, and their proposal.

use super::complete::Completer;
use super::ids::{BlockId, Ids, PIECE_BYTES, of_cancelled};
use super::partitions::Touched;
use super::routing::{by_routing, is_routed_apart};
use super::storable::Storable;
use super::temporary::Added;
use super::views::Followers;
use crate::engine::{BlockSink, Given};
use crate::exec::QueryEnv;
use crate::expr::{internal, metered};
use crate::sql::ast;
use arrow::array::{Array, ArrayRef, AsArray, StructArray, UInt32Array};
use async_trait::async_trait;
use olly_types::batch::{Batch, BatchColumn, dictionary_of, to_stored, value_bytes};
use olly_types::command::Section;
use olly_types::hash::hash64;
use olly_types::port::{Patience, WriteBlock};
use olly_types::schema::{Engine, TableSchema};
use olly_types::{Code, ColumnId, Error, GroupId, Result, TenantId, Type, limits, route};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::Ordering;

/// Rows are gathered up to this many bytes before they are proposed.
pub(super) const GATHER_BYTES: u64 = 16 << 20;
/// And up to this many rows.
pub(super) const GATHER_ROWS: usize = 1 << 20;
/// What defaults and keys may make of a piece that has an id before it is cut again.
const GROWN_PIECE_BYTES: u64 = 8 * PIECE_BYTES;

/// How the rows of a statement are spread over the groups.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Spread {
    /// Each by its routing key, or all where the request's id says, in blocks of an entry's size.
    Rows,
    /// All in one block: what views make of a block is ClickHouse's answer only where it is the statement's.
    Whole,
    /// All rows of the table in one group: they are read in the order in which they came.
    Table,
}

impl Spread {
    /// `followed`: the table has materialized views.
    fn of(schema: &TableSchema, followed: bool) -> Spread {
        if !followed && schema.engine.keeps_order() {
            Spread::Table
        } else if followed && !is_routed_apart(schema) {
            Spread::Whole
        } else {
            Spread::Rows
        }
    }
}

/// Whose rows they are and where they may go.
#[derive(Clone, Copy, Debug)]
struct Place {
    tenant: TenantId,
    groups: u32,
    /// Where rows without a routing key go: a number per request.
    seed: u64,
    spread: Spread,
    /// The table has materialized views.
    is_followed: bool,
    /// The group that gets all rows, where they need one.
    home: Option<GroupId>,
    /// The first number of the rows' arrival.
    arrival: u64,
}

/// Splits complete rows over groups and into blocks of at most an entry's size, or one row.
fn blocks_of(
    schema: &TableSchema,
    rows: usize,
    columns: &[(ColumnId, ArrayRef)],
    block: Option<&BlockId>,
    partitions: &Touched,
    place: Place,
) -> Result<Vec<WriteBlock>> {
    let Place { tenant, groups, seed, spread, is_followed, home, arrival } = place;
    let type_of = |id: ColumnId| type_of(schema, id);
    // Tables whose merges fold rows have equal keys in one group, however many rows come with them.
    let small = super::part_order::is_small(schema, rows) && schema.fold.is_none();
    let is_drawn = block.is_some_and(|block| block.has_drawn_keys) && schema.fold.is_none();
    let by_keys = spread == Spread::Rows && !small && home.is_none() && !is_drawn && !schema.routing.is_empty();
    let by_group = if by_keys {
        by_routing(schema, (tenant, groups), columns, rows)?
    } else {
        let hash = match block {
            _ if !schema.engine.is_merge_tree() || small || schema.folds_in_one_group() => {
                hash64(&schema.id.0.to_le_bytes(), 0)
            }
            Some(block) => block.hash as u64,
            None => seed,
        };
        BTreeMap::from([(home.unwrap_or(route::group_of(hash, groups)), (0..rows as u32).collect())])
    };
    // The partitions of a table that keeps no rows say nothing of where they are.
    let names = if block.is_some() && schema.engine != Engine::Null { partitions.names()? } else { Vec::new() };
    // As in ClickHouse each partition knows its rows of a block, whatever becomes of the others. But views must see them together, and
    // keys that are drawn would bring other rows under the same id.
    let is_apart = names.len() > 1 && !is_followed && block.is_some_and(|block| !block.has_drawn_keys);
    let mut shares: Vec<(GroupId, Vec<u32>, BTreeSet<&str>)> = Vec::new();
    for (group, picks) in by_group {
        if is_apart {
            let own = partitions.apart(picks, &names).into_iter();
            shares.extend(own.map(|(name, picks)| (group, picks, BTreeSet::from([name]))));
        } else {
            shares.push((group, picks, names.iter().map(String::as_str).collect()));
        }
    }
    let mut out = Vec::new();
    for (group, picks, names) in shares {
        let picks = UInt32Array::from(picks);
        let mut stored = Vec::with_capacity(columns.len());
        for (id, array) in columns {
            let ty = type_of(*id)?;
            let rows =
                if picks.len() == rows { Arc::clone(array) } else { metered::take(array, &picks).map_err(internal)? };
            stored.push((*id, ty, rows));
        }
        let (count, place) = (picks.len(), (tenant, group, arrival));
        let (step, most) = match block {
            _ if spread == Spread::Whole => (count, u64::MAX),
            Some(block) => (block.piece_rows, GROWN_PIECE_BYTES),
            None => (count, PIECE_BYTES),
        };
        for (nth, at) in (0..count).step_by(step.max(1)).enumerate() {
            let (first, n) = (out.len(), step.min(count - at));
            let piece = if n == count { stored.clone() } else { some_rows(&stored, at, n)? };
            split(schema, place, n, &piece, most, &mut out)?;
            let parts = out.len() - first;
            for (part, made) in out.iter_mut().skip(first).enumerate() {
                made.id = block.map(|block| block.piece(picks.values(), &names, nth, (part, parts)));
            }
        }
    }
    Ok(out)
}

fn split(
    schema: &TableSchema,
    place: (TenantId, GroupId, u64),
    rows: usize,
    columns: &[(ColumnId, Type, ArrayRef)],
    most: u64,
    out: &mut Vec<WriteBlock>,
) -> Result<()> {
    let bytes: u64 = columns.iter().map(|(_, _, a)| value_bytes(a)).sum();
    if rows > 1 && bytes > most {
        // Even parts, so that the last one is no crumb.
        let parts = bytes.div_ceil(most).min(rows as u64) as usize;
        let step = rows.div_ceil(parts.max(2));
        let mut at = 0;
        while at < rows {
            let n = step.min(rows - at);
            split(schema, place, n, &some_rows(columns, at, n)?, most, out)?;
            at += n;
        }
        return Ok(());
    }
    if rows == 1 {
        limits::seen::ROW_BYTES.note(bytes);
    }
    if bytes > limits::ROW_BYTES && rows == 1 {
        let text = format!("Row of {bytes} bytes is over the limit of {} bytes", limits::ROW_BYTES);
        return Err(Error::new(Code::TooLargeStringSize, text));
    }
    let (tenant, group, arrival) = place;
    let batch = if schema.fold.is_some() {
        let mut own: Vec<(ColumnId, ArrayRef)> = columns.iter().map(|(id, _, a)| (*id, Arc::clone(a))).collect();
        super::arrival::stamp(schema, &mut own, arrival)?;
        stored(schema, rows, &own)?
    } else {
        batch_of(rows, columns)?
    };
    let bytes = batch.memory_bytes();
    let section = Section { table: schema.id, schema_version: schema.version, batch };
    out.push(WriteBlock {
        group,
        tenant,
        id: None,
        table: schema.id,
        sections: vec![section],
        positions: Vec::new(),
        bytes,
    });
    Ok(())
}

fn some_rows(columns: &[(ColumnId, Type, ArrayRef)], at: usize, n: usize) -> Result<Vec<(ColumnId, Type, ArrayRef)>> {
    columns.iter().map(|(id, ty, array)| Ok((*id, ty.clone(), rows_of(ty, array, at, n)?))).collect()
}

/// `n` rows of a column from `at` on. A dictionary keeps only what they use: else no part of a block would be smaller than that.
fn rows_of(ty: &Type, array: &ArrayRef, at: usize, n: usize) -> Result<ArrayRef> {
    let rows = array.slice(at, n);
    match ty.carried() {
        Type::LowCardinality(inner) => dictionary_of(&rows, inner),
        Type::Tuple(elements) => {
            let tuple = rows.as_struct();
            let parts = elements.iter().zip(tuple.columns()).map(|((_, ty), part)| rows_of(ty, part, 0, n));
            let (parts, nulls) = (parts.collect::<Result<Vec<_>>>()?, tuple.nulls().cloned());
            let parts = StructArray::try_new_with_length(tuple.fields().clone(), parts, nulls, n).map_err(internal)?;
            Ok(Arc::new(parts))
        }
        _ => Ok(rows),
    }
}

/// Columns in stored form.
fn batch_of(rows: usize, columns: &[(ColumnId, Type, ArrayRef)]) -> Result<Batch> {
    let mut batch = Batch { rows, columns: Vec::with_capacity(columns.len()) };
    for (id, ty, array) in columns {
        // A slice of a dictionary carries the whole; only its own values go into the entry.
        let array = match ty {
            Type::LowCardinality(inner) if array.offset() != 0 || rows * 2 < dictionary_values(array) => {
                dictionary_of(array, inner)?
            }
            _ => Arc::clone(array),
        };
        batch.columns.push(BatchColumn { id: *id, array: to_stored(&array, ty)? });
    }
    Ok(batch)
}

fn type_of(schema: &TableSchema, id: ColumnId) -> Result<Type> {
    let def = schema.column(id).ok_or_else(|| Error::new(Code::LogicalError, "a column is not in its schema"))?;
    Ok(def.ty.clone())
}

/// Complete rows of a table as they go into an entry.
pub(crate) fn stored(schema: &TableSchema, rows: usize, columns: &[(ColumnId, ArrayRef)]) -> Result<Batch> {
    let typed = columns.iter().map(|(id, array)| Ok((*id, type_of(schema, *id)?, Arc::clone(array))));
    batch_of(rows, &typed.collect::<Result<Vec<_>>>()?)
}

fn dictionary_values(array: &ArrayRef) -> usize {
    array.as_dictionary_opt::<arrow::datatypes::UInt32Type>().map_or(0, |d| d.values().len())
}

/// 243 where the disk has less room than the table's settings, or else the statement's, want for an INSERT.
fn leaves_room(env: &QueryEnv, table: &TableSchema) -> Result<()> {
    const BYTES: &str = "min_free_disk_bytes_to_perform_insert";
    const RATIO: &str = "min_free_disk_ratio_to_perform_insert";
    let value = |name: &str| table.setting(name).or_else(|| env.settings.get(name));
    let bytes = value(BYTES).and_then(olly_types::text::parse_size).unwrap_or(0);
    let ratio: f64 = value(RATIO).and_then(|text| text.parse().ok()).unwrap_or(0.0);
    if !table.engine.is_merge_tree() || bytes == 0 && ratio <= 0.0 {
        return Ok(());
    }
    let space = env.shared.facts.disk.space().usable();
    let wanted = bytes.max((ratio * space.total as f64) as u64);
    if space.free < wanted {
        let text = format!("Could not perform insert: the disk has less than {wanted} free bytes ({BYTES}, {RATIO})");
        return Err(Error::new(Code::NotEnoughSpace, text));
    }
    Ok(())
}

/// Where the rows of an INSERT go.
pub struct Destination {
    /// The table that the statement names: the rows have its columns.
    pub named: Arc<TableSchema>,
    /// The one that keeps them.
    pub schema: Arc<TableSchema>,
    /// See [`super::views::Way`].
    pub fronts: Vec<Arc<TableSchema>>,
    pub completing: Vec<Arc<TableSchema>>,
    pub is_buffered: bool,
    /// The table is the session's.
    pub temporary: bool,
}

impl From<Arc<TableSchema>> for Destination {
    fn from(schema: Arc<TableSchema>) -> Destination {
        let (fronts, completing) = (Vec::new(), Vec::new());
        Destination { named: Arc::clone(&schema), schema, fronts, completing, is_buffered: false, temporary: false }
    }
}

/// Writes rows of one statement into a table.
pub struct Writer {
    env: Arc<QueryEnv>,
    completer: Completer,
    storable: Storable,
    ids: Option<Ids>,
    spread: Spread,
    followers: Arc<Followers>,
    /// See [`super::views::home_of`].
    home: Option<GroupId>,
    /// The rows so far, where the table is a session's.
    temporary: Option<Added>,
    /// What takes the rows in place of a table.
    pub(super) file: Option<super::file::FileSink>,
    rows: u64,
    bytes: u64,
}

impl Writer {
    /// `query`: of an INSERT … SELECT.
    pub fn new(env: Arc<QueryEnv>, destination: Destination, query: Option<&ast::Query>) -> Result<Writer> {
        let ids = Ids::of(&env, &destination, query)?;
        let Destination { schema, fronts, completing, temporary, .. } = destination;
        let followers = Arc::new(Followers::of(&*env.shared.catalog, &schema, fronts));
        let followed = followers.exist();
        let spread = Spread::of(&schema, followed);
        // Tables of telemetry keep their own routing, and those of a session are in no group. One that folds rows may have its version
        // behind the key.
        let may_be_tied = !temporary && (!is_routed_apart(&schema) || schema.fold.is_some());
        let home = if may_be_tied { super::views::home_of(&env, &schema, followed) } else { None };
        let temporary = (temporary && schema.engine.has_rows()).then(|| Added::new(&env));
        let storable = Storable::of(&env, &schema)?;
        let completer = Completer::behind(&env, completing, schema)?;
        Ok(Writer { env, completer, storable, ids, spread, followers, home, temporary, file: None, rows: 0, bytes: 0 })
    }

    /// Whether a query's NULL for a column that has none becomes its default.
    pub fn takes_nulls(&mut self, takes: bool) {
        self.completer.expect_query(takes);
    }

    /// See [`Completer::converts`].
    pub(super) fn converts(&self, from: &Type, column: &str) -> Result<()> {
        self.completer.converts(&self.env, from, column)
    }

    /// Completes and proposes rows.
    pub async fn write(&mut self, given: Given) -> Result<()> {
        let rows = given.block.rows;
        if rows == 0 {
            return Ok(());
        }
        self.env.cancel.check()?;
        let mut columns = self.completer.complete(&self.env, &given)?;
        let mut id = self.ids.as_mut().map(|ids| ids.next(&given)).transpose()?;
        drop(given);
        let schema = Arc::clone(&self.completer.schema);
        let given = rows;
        let mut rows = rows;
        let _compared = self.storable.check(&self.env, rows, &columns)?;
        // Views see the rows as they were given.
        if !self.followers.exist() && super::fold::wanted(&self.env, &schema, &columns)? {
            (columns, rows) = super::fold::folded(&self.env, &schema, columns, rows).await?;
            if id.is_some() {
                columns = super::arrival::in_order(&schema, columns)?;
            }
        }
        if let Some(id) = id.as_mut().filter(|_| self.spread == Spread::Whole) {
            id.leave_whole(rows);
        }
        if let Some(id) = id.as_mut().filter(|_| schema.fold.is_some()) {
            id.of_folded(rows, self.home.is_some());
        }
        let bytes: u64 = columns.iter().map(|(_, a)| value_bytes(a)).sum();
        // A piece is known by the places of its rows, which drawn keys must not decide.
        let may_be_cut = |id: &BlockId| id.is_cut || bytes > GROWN_PIECE_BYTES || schema.fold.is_some();
        let keeps_order = id.as_ref().is_some_and(|id| id.has_drawn_keys && may_be_cut(id));
        if !self.followers.exist() && !keeps_order && super::part_order::is_small(&schema, rows) {
            columns = super::part_order::sorted(&schema, rows, columns)?;
        }
        // Casts and defaults can make much of little.
        let mut held = self.env.memory.reserve(bytes)?;
        let partitions = Touched::within_limit(&self.env, &schema, rows, &columns)?;
        let bytes = if rows == 0 {
            0
        } else if let Some(added) = &mut self.temporary {
            added.push(columns, rows)?
        } else if schema.database.is_empty() {
            // The table of a function: `null` looks at rows and throws them away.
            if let Some(file) = &mut self.file {
                file.write(&schema, rows, columns)?;
            }
            held.bytes()
        } else {
            leaves_room(&self.env, &schema)?;
            let place = Place {
                tenant: self.env.session.tenant.tenant,
                groups: self.env.shared.catalog.data_groups(),
                seed: self.env.context.seed,
                spread: self.spread,
                is_followed: self.followers.exist(),
                home: self.home,
                arrival: super::arrival::numbers(self.env.shared.clock.now(), given),
            };
            let blocks = blocks_of(&schema, rows, &columns, id.as_ref(), &partitions, place)?;
            drop(columns);
            let mut blocks = super::views::with_views(&self.env, blocks, &self.followers).await?;
            blocks.retain(|b| !b.sections.is_empty());
            let has_cancelled =
                |b: &&mut WriteBlock| schema.fold.is_some() && b.sections.first().is_some_and(|s| s.table != schema.id);
            blocks.iter_mut().filter(has_cancelled).for_each(|b| b.id = b.id.map(|id| of_cancelled(id, schema.id)));
            let bytes: u64 = blocks.iter().map(|b| b.bytes).sum();
            held.resize(bytes)?;
            let others = blocks.iter().flat_map(|b| &b.sections).filter(|section| section.table != schema.id);
            let of_views: u64 = others.map(|section| section.batch.rows as u64).sum();
            // Asked for admission once, when the statement began: from here on a lack of room holds it back, as long as the
            // query may run.
            let patience = Patience::Until(Box::pin(self.env.cancel.ended()));
            if !blocks.is_empty() {
                let made = super::made::parts_of(&self.env, &blocks);
                let written = self.env.shared.proposer.write(blocks, patience).await.map_err(|e| match e.code {
                    // The store knows tables by their ids.
                    Code::UnknownTable => {
                        let message =
                            format!("Table {}.{} was dropped during this INSERT", schema.database, schema.name);
                        Error { message, ..e }
                    }
                    _ => e,
                })?;
                super::made::note(&self.env, made, &written);
                self.env.counters.stored_rows.fetch_add(given as u64, Ordering::Relaxed);
                self.env.counters.written_rows.fetch_add(of_views, Ordering::Relaxed);
            }
            bytes
        };
        self.rows += given as u64;
        self.bytes += bytes;
        self.env.counters.written_rows.fetch_add(given as u64, Ordering::Relaxed);
        self.env.counters.written_bytes.fetch_add(bytes, Ordering::Relaxed);
        Ok(())
    }

    /// Nothing follows.
    pub fn end(&mut self) -> Result<()> {
        if let Some(added) = self.temporary.take() {
            added.store(&self.env, &self.completer.schema)?;
        }
        self.file.take().map_or(Ok(()), super::file::FileSink::end)
    }

    /// (rows, bytes) written so far.
    pub fn written(&self) -> (u64, u64) {
        (self.rows, self.bytes)
    }
    pub(super) fn table(&self) -> &TableSchema {
        &self.completer.schema
    }
    /// Whether its blocks are known when they come again.
    pub(super) fn deduplicates(&self) -> bool {
        self.ids.is_some()
    }
    /// More blocks may follow the next.
    pub(super) fn goes_on(&mut self) {
        self.ids.iter_mut().for_each(Ids::are_several);
    }
}

/// Gathers a client's blocks and writes them.
pub struct TableSink {
    writer: Writer,
    header: Vec<(String, Type)>,
    held: Vec<Given>,
    held_rows: usize,
    /// See [`Given::stated`].
    held_bytes: u64,
    reservation: olly_types::budget::Reservation,
}

impl TableSink {
    pub fn new(mut writer: Writer, header: Vec<(String, Type)>) -> Result<TableSink> {
        let by_table = writer.env.settings.bool_or("input_format_defaults_for_omitted_fields", true)?;
        writer.completer.expect_format(by_table);
        let reservation = writer.env.memory.reserve(0)?;
        Ok(TableSink { writer, header, held: Vec::new(), held_rows: 0, held_bytes: 0, reservation })
    }

    async fn flush(&mut self) -> Result<()> {
        let held = std::mem::take(&mut self.held);
        (self.held_rows, self.held_bytes) = (0, 0);
        let Some(given) = Given::joined(held)? else { return Ok(()) };
        self.writer.write(given).await?;
        self.reservation.resize(0)?;
        Ok(())
    }
}

#[async_trait]
impl BlockSink for TableSink {
    async fn write(&mut self, given: Given) -> Result<()> {
        let block = &given.block;
        if block.rows == 0 {
            return Ok(());
        }
        for (name, _, _) in &block.columns {
            if !self.header.iter().any(|(n, _)| n == name) {
                return Err(Error::new(Code::NoSuchColumnInTable, format!("Unknown column {name} in INSERT data")));
            }
        }
        let bytes: u64 = block.columns.iter().map(|(_, _, a)| value_bytes(a)).sum();
        // Blocks of different shape are not mixed.
        let alike = |a: &Type, b: &Type| crate::func::coerce::with_nulls_of_both(a, b).is_some();
        let same = self.held.first().is_none_or(|Given { block: h, .. }| {
            h.columns.len() == block.columns.len()
                && h.columns.iter().all(|(n, t, _)| block.columns.iter().any(|(m, u, _)| n == m && alike(t, u)))
        });
        if !same {
            self.writer.goes_on();
            self.flush().await?;
        }
        self.reservation.grow(bytes)?;
        self.held_rows += block.rows;
        self.held_bytes += given.stated_bytes();
        self.held.push(given);
        let is_large = self.held_bytes >= GATHER_BYTES || self.reservation.bytes() >= 2 * GATHER_BYTES;
        if is_large || self.held_rows >= GATHER_ROWS {
            self.writer.goes_on();
            self.flush().await?;
        }
        Ok(())
    }
    async fn finish(&mut self) -> Result<(u64, u64)> {
        self.flush().await?;
        self.writer.end()?;
        // ClickHouse counts the rows that came with a statement as read. No limit does.
        let ((rows, bytes), counters) = (self.writer.written(), &self.writer.env.counters);
        counters.read_rows.fetch_add(rows, Ordering::Relaxed);
        counters.read_bytes.fetch_add(bytes, Ordering::Relaxed);
        Ok((rows, bytes))
    }
}
