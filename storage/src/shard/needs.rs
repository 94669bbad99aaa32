//! What the leader should propose: flushes, merges, drops. Only proposals look at the clock; applying them does not.
//!
//! Invariants: parts of a partition are merged when together they are at most 8 times the smaller ones, so that a row is
//! rewritten a number of times that grows with the logarithm of the partition's size. What counts as merge debt can be merged:
//! writes that are held back for it are taken again once merges ran. A stored time that is far ahead counts as long ago: the clock
//! was set back since, and nothing may wait for it to come again.

use super::Shard;
use super::inner::{Inner, JobKind, OpenPart, Table};
use super::types::{LogHeld, ShardOptions};
use crate::build::merge;
use crate::part::stats;
use crate::part::writer::nanos;
use olly_types::command::Command;
use olly_types::port::Merges;
use olly_types::schema::{TableSchema, Ttl};
use olly_types::{ColumnId, PartId, TableId, UnixNanos, Value, limits};
use std::collections::{BTreeMap, HashMap};

const SECOND: i64 = 1_000_000_000;
/// Parts of about one size before they are merged while writes go on.
const MERGE_LEAST: usize = 4;
/// A partition that got nothing new for this long is merged further, two parts being enough.
const QUIET_NANOS: u64 = 20 * SECOND as u64;
/// A memtable of less than the limit of all over this is not flushed for memory before that is nearly spent.
const WORTH_A_FLUSH: u64 = 64;
/// With the log over its limit, a table is flushed if it holds back this share of what one table may, or more: a segment by
/// default. (So there is one, with at most 16 groups in a log that is over its limit.)
const WORTH_A_PART: u64 = 4;
/// The same where the disk is short of space. What is left is little enough for the log to write it again.
const WORTH_A_PART_WHEN_SHORT: u64 = 32;
/// A part joins a merge if it is at most this many times the smaller ones together.
const RATIO: u64 = 8;
/// So many parts of a partition may be left apart for their sizes, three of each (a fourth makes a merge) being more than
/// 8 times those before together: from a kilobyte to gigabytes.
const APART: u64 = 16;

/// A table's TTL in so many pieces: parts are merged with those whose newest row is of the same one.
const TTL_PIECES: i64 = 8;

/// What must be equal of parts that are merged: the partition and, with a TTL, about the time of the newest row. A part goes
/// when its newest row has expired; mixed with ever newer ones, no row would go before the part reached its largest size.
fn family<'a>(table: &Table, part: &'a OpenPart) -> (&'a [u8], i64) {
    let ttl = table.schema().and_then(|s| s.ttl.as_ref()).map_or(0, |t| t.seconds);
    let piece = (ttl.saturating_mul(SECOND) / TTL_PIECES).max(1);
    let newest = part.reader.footer.time.filter(|_| ttl > 0).map_or(0, |(_, newest)| newest);
    (&part.entry.partition, newest.div_euclid(piece))
}

/// Parts that wait for merges: of the partition that has the most, and of the table.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Debt {
    pub partition: u64,
    pub table: u64,
}

/// Merge debt of a table. Parts that are as large as merges make them are none, nor is what its partitions keep apart: there
/// may be any number of those. Nor are those that a mutation keeps while later ones are merged.
pub(super) fn debt(inner: &Inner, id: TableId, table: &Table, options: &ShardOptions) -> Debt {
    if table.parts.is_empty() {
        return Debt::default();
    }
    let mut partitions = HashMap::<_, u64>::new();
    let most_rows = merge_rows(table, options);
    let merges_go_on = inner.settled.get(&id).is_some_and(Option::is_some);
    let waits = |p: &&OpenPart| is_small(p, options, most_rows) && !(merges_go_on && inner.keeps(id, p));
    for p in table.parts.values().filter(waits) {
        *partitions.entry(family(table, p)).or_default() += 1;
    }
    let partition = partitions.values().copied().max().unwrap_or(0);
    Debt { partition, table: partitions.values().map(|n| n.saturating_sub(APART)).sum() }
}

fn merge_rows(table: &Table, options: &ShardOptions) -> u64 {
    table.schema().map_or(u64::MAX, |schema| options.merge_rows(schema))
}

/// Whether the part can be merged with any other of its [`family`] of which the same is true.
fn is_small(part: &OpenPart, options: &ShardOptions, most_rows: u64) -> bool {
    part.entry.bytes <= options.merge_bytes / 2 && part.entry.rows <= most_rows / 2 && part.may_be_one_of(2, options)
}

impl Shard {
    /// Commands that the group's leader should propose now. Propose each and wait until it is applied before asking again.
    pub fn needs(&self, now: UnixNanos, held: LogHeld) -> Vec<Command> {
        let inner = self.lock();
        if inner.poisoned.is_some() {
            return Vec::new();
        }
        let mut out = flushes(&inner, &self.options, now.0, held);
        let merging = inner.jobs.iter().filter(|j| matches!(j.kind, JobKind::Merge { .. }));
        let merging: Vec<TableId> = merging.map(|j| j.table).collect();
        let busy = inner.taken_by(|_| true);
        for (id, table) in &inner.tables {
            // This is asked after each job, of thousands of tables that nobody writes.
            let has_ttl = || table.schema().is_some_and(|s| s.ttl.is_some());
            let may_need = table.parts.len() > 1 || (!table.parts.is_empty() && has_ttl());
            if !may_need || table.dropped.is_some() {
                continue;
            }
            let keeps = held.keeps_expired
                || !has_ttl()
                || self.options.stopped.has(*id, Merges::OfTtl)
                || table.schema().is_some_and(|s| !s.expires_by_itself());
            let mut families: BTreeMap<(&[u8], i64), Vec<&OpenPart>> = BTreeMap::new();
            let mut expired = Vec::new();
            for p in table.parts.values().filter(|p| !inner.keeps(*id, p)) {
                if !keeps && is_expired(table, p, now.0) {
                    expired.push(p.entry.id);
                } else if !busy.contains(&p.entry.id) && p.is_sound() {
                    families.entry(family(table, p)).or_default().push(p);
                }
            }
            let expired = inner.to_drop(*id, expired, &busy).0;
            if !expired.is_empty() {
                out.push(Command::DropParts { table: *id, parts: expired });
            }
            let mut candidates: Vec<Vec<&OpenPart>> = families.into_values().filter(|p| p.len() > 1).collect();
            if candidates.is_empty() || merging.len() >= 2 || merging.contains(id) {
                continue;
            }
            // Those with the most parts first.
            candidates.sort_by_key(|p| std::cmp::Reverse(p.len()));
            let largest =
                (self.options.merge_bytes.min(held.room.unwrap_or(u64::MAX)), merge_rows(table, &self.options));
            let in_order = table.schema().is_some_and(|s| s.engine.keeps_order());
            let picked = candidates.iter().find_map(|p| pick(p, in_order, &self.options, largest, now.0));
            out.extend(picked.map(|parts| Command::Merge { table: *id, parts }));
        }
        out
    }
}

fn flushes(inner: &Inner, options: &ShardOptions, now: i64, held: LogHeld) -> Vec<Command> {
    let mut wanted: Vec<TableId> = Vec::new();
    let open = inner.tables.iter().filter(|(_, t)| t.dropped.is_none() && !t.active.batches.is_empty());
    let open: Vec<(&TableId, &Table)> = open.collect();
    let age = options.flush_age_seconds.saturating_mul(SECOND as u64);
    let span = held.last.saturating_sub(held.first) + 1;
    // Bytes of the log from the table's first row on.
    let kept = |t: &Table| {
        let first = t.first_index(None).unwrap_or(held.last);
        (u128::from(held.bytes) * u128::from(held.last.saturating_sub(first) + 1) / u128::from(span)) as u64
    };
    let definitions = inner.definitions_wait_for();
    for (id, t) in &open {
        let large = t.active.weight >= options.memtable_bytes;
        let old = t.active.oldest().is_some_and(|o| now.abs_diff(o) >= age);
        let holds = kept(t) >= options.held_bytes && held.last > 0;
        let holds_definitions = t.active.first_index().zip(definitions).is_some_and(|(first, last)| first <= last);
        // What waits already must go first, or memory would be no bound at all.
        if (large || old || holds || holds_definitions) && t.frozen_weight() < 2 * options.memtable_bytes {
            wanted.push(**id);
        }
    }
    // Memory: from half of the limit on the largest memtable is closed, but only while no more is closed than is being
    // filled, so that there is room for what comes during the flush and the parts do not become smaller than they must.
    // So it is from half of the headroom of writes on: where queries keep all the rest, only a flush gives that back.
    let (used, limit) = (options.memtables.used(), options.memtables.limit());
    let (headroom_used, headroom) = options.write_headroom();
    let is_pressed = headroom_used * 2 > headroom;
    let is_nearly_spent = used * 5 > limit * 4 || is_pressed && used * 4 > headroom;
    let flushing = inner.jobs.iter().any(|j| matches!(j.kind, JobKind::Flush { .. }));
    let closed: u64 = inner.tables.values().map(Table::frozen_weight).sum();
    let filling: u64 = open.iter().map(|(_, t)| t.active.weight).sum();
    if wanted.is_empty()
        && (used * 2 > limit || is_pressed)
        && closed <= filling
        && let Some((id, t)) = open.iter().max_by_key(|(_, t)| t.active.weight)
        && (t.active.weight >= limit / WORTH_A_FLUSH || (is_nearly_spent && !flushing))
    {
        wanted.push(**id);
    }
    // The log: whatever holds back the most, once those that wait are done, and if it is worth a part.
    if wanted.is_empty() && held.pressure && !flushing {
        let most = open.iter().min_by_key(|(_, t)| t.first_index(None));
        let worth = options.held_bytes / if held.short { WORTH_A_PART_WHEN_SHORT } else { WORTH_A_PART };
        wanted.extend(most.filter(|(_, t)| kept(t) >= worth).map(|(id, _)| **id));
    }
    wanted.into_iter().map(|table| Command::Flush { table }).collect()
}

/// The least and the greatest value that a part stores in a column. None where a granule has none (all NULL).
fn range_of(part: &OpenPart, id: ColumnId) -> Option<(Value, Value)> {
    let column = part.reader.footer.column(id)?;
    let s = column.stats.as_ref().filter(|s| arrow::array::Array::null_count(&s.max) == 0)?;
    let ends = |array| stats::range(array, column.ty.base()).ok().flatten();
    Some((ends(&s.min)?.0, ends(&s.max)?.1))
}

/// Whether all rows of the part were written since the ALTER that made this column.
fn is_marked(part: &OpenPart, mark: ColumnId) -> bool {
    range_of(part, mark).is_some_and(|(least, _)| least.as_i128() == Some(1))
}

/// Whether every row of the part is past the table's TTL, and past those that it may have been written under.
fn is_expired(table: &Table, part: &OpenPart, now: i64) -> bool {
    let Some(schema) = table.schema() else { return false };
    let has_passed = |ttl: &Option<Ttl>| ttl.as_ref().is_some_and(|ttl| is_past(schema, ttl, part, now));
    has_passed(&schema.ttl) && schema.earlier_ttls.iter().all(|e| is_marked(part, e.since) || has_passed(&e.ttl))
}

fn is_past(schema: &TableSchema, ttl: &Ttl, part: &OpenPart, now: i64) -> bool {
    // A time with a TTL of its own may have been left with its default.
    let Some(def) = schema.column(ttl.column).filter(|def| def.ttl.is_none()) else { return false };
    // Rows from before the column came, or got its type, store no time there: queries compute it.
    if def.since.is_some_and(|mark| !is_marked(part, mark)) {
        return false;
    }
    let Some((min, max)) = range_of(part, ttl.column) else { return false };
    let (Some(first), Some(last)) = (nanos(&min, def.ty.base()), nanos(&max, def.ty.base())) else { return false };
    let [lifetime, day] = [ttl.seconds, 86_400].map(|seconds| i128::from(seconds) * i128::from(SECOND));
    // A row whose TTL is the second 0 never expires, as in ClickHouse, and `toDate` makes that of a whole day, in some zone. Of times
    // before 1970 it makes late ones. So these are left to TTL merges, which know the expression.
    let may_stay = first < 0 || lifetime <= 0 && first + lifetime < 2 * day;
    last + lifetime <= i128::from(now) && !may_stay
}

/// Parts in the order in which their rows came, as scans read them: one that was merged or rewritten is younger than its rows.
fn arrival(part: &OpenPart) -> (u64, PartId) {
    (part.reader.footer.index.0, part.entry.id)
}

/// Parts of one [`family`] that should become one, of at most so many bytes and rows. `in_order`: the table's rows are read as they came
/// (Log, Memory, Join), so that only neighbours may, unless writes would be held back for that.
fn pick(
    parts: &[&OpenPart],
    in_order: bool,
    options: &ShardOptions,
    (most_bytes, most_rows): (u64, u64),
    now: i64,
) -> Option<Vec<PartId>> {
    let quiet = parts.iter().all(|p| now.abs_diff(p.entry.created_at) >= QUIET_NANOS);
    let mut queue: Vec<&OpenPart> = parts.iter().copied().filter(|p| is_small(p, options, most_rows)).collect();
    // Then the smallest two are merged, whatever their sizes: that they fit together is what makes them small.
    let crowded = queue.len() > limits::PARTS_PER_PARTITION as usize / 2;
    if !crowded {
        queue = parts.to_vec();
    }
    let least = if quiet || crowded { 2 } else { MERGE_LEAST };
    if in_order && !crowded {
        // The newest first: as a rule they are the smallest.
        queue.sort_by_key(|p| std::cmp::Reverse(arrival(p)));
    } else {
        queue.sort_by_key(|p| (p.entry.bytes, p.entry.id));
    }
    for start in 0..queue.len() {
        let (mut sum, mut memory, mut picked) = (0u64, merge::working_bytes(std::iter::empty()), Vec::new());
        let mut rows = 0;
        for p in queue.get(start..).unwrap_or_default() {
            let fits = picked.is_empty() || p.entry.bytes <= RATIO * sum || (crowded && picked.len() < least);
            let large = sum + p.entry.bytes > most_bytes || rows + p.entry.rows > most_rows;
            if !fits || large || memory + p.merge_memory > options.merge_memory || picked.len() >= options.merge_fan {
                break;
            }
            sum += p.entry.bytes;
            rows += p.entry.rows;
            memory += p.merge_memory;
            picked.push(arrival(p));
        }
        if picked.len() >= least {
            // Rows of equal key keep their order of arrival.
            picked.sort_unstable();
            return Some(picked.into_iter().map(|(_, id)| id).collect());
        }
    }
    None
}
