//! Parts of tables: those that ClickHouse would have of small ones, and the store's own of others.

use super::catalog::{own_parts, schemas, stored_parts, with_rows};
use super::{Table, Tables, flag, s, seconds, u, uuid};
use olly_query::ddl::subcolumns;
use olly_query::engine::{Came, ShownPart, SystemContext, default_codec, partition_id_of, time_column};
use olly_query::insert::partitions_of;
use olly_query::sql::without_secrets;
use olly_types::error::tried;
use olly_types::partition::shown;
use olly_types::port::PartInfo;
use olly_types::schema::{ColumnDef, TableSchema};
use olly_types::{ColumnId, PartId, Result, TableId, Type, UnixNanos, Value};
use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::Arc;

pub(super) const TABLES: &[Table] = &[
    Table {
        name: "detached_parts",
        filled: "database table partition_id name bytes_on_disk modification_time disk path reason \
                 min_block_number max_block_number level",
        rows: detached_parts,
    },
    Table {
        name: "parts",
        filled: "partition name uuid part_type active marks rows bytes_on_disk data_compressed_bytes \
                 data_uncompressed_bytes marks_bytes modification_time min_date max_date min_time max_time \
                 partition_id level database table engine disk_name path \
                 part_storage_type refcount visible min_block_number max_block_number data_version \
                 delete_ttl_info_min delete_ttl_info_max default_compression_codec projections",
        rows: parts,
    },
    Table {
        name: "parts_columns",
        filled: "partition name part_type active rows partition_id min_block_number max_block_number level data_version \
                 database table engine disk_name column type column_position default_kind default_expression \
                 serialization_kind bytes_on_disk data_compressed_bytes data_uncompressed_bytes modification_time marks \
                 column_bytes_on_disk column_data_compressed_bytes column_data_uncompressed_bytes \
                 min_date max_date min_time max_time refcount subcolumns.names subcolumns.types",
        rows: parts_columns,
    },
];

/// The parts that ClickHouse would have of a small table, where they are known.
fn shown_parts(cx: &SystemContext<'_>, t: &TableSchema) -> Option<Vec<ShownPart>> {
    let (tenant, table) = (cx.session.tenant.tenant, with_rows(cx, t));
    let (rows, _) = cx.engine.snapshots.totals(tenant, table).filter(|_| t.engine.is_merge_tree())?;
    cx.engine.parts.of(tenant, table, rows)
}

/// Rows that are in no part yet, of a table of which nobody knows what ClickHouse would have: all as one, without a look at them.
fn in_memory(cx: &SystemContext<'_>, t: &TableSchema, stored: u64) -> Option<ShownPart> {
    let (all, _) = cx.engine.snapshots.totals(cx.session.tenant.tenant, t.id).filter(|_| t.engine.is_merge_tree())?;
    let rows = all.checked_sub(stored).filter(|rows| *rows > 0)?;
    let (partition, id) = if t.partition_key.is_empty() { ("tuple()", "all") } else { ("", "") };
    let rows = Came {
        partition: partition.into(),
        partition_id: id.into(),
        rows,
        at: cx.engine.clock.now().0.div_euclid(1_000_000_000),
        codec: default_codec(t),
        ..Came::default()
    };
    Some(ShownPart { rows, blocks: (0, 0), level: 0, mutation: 0 })
}

/// The same as one for each partition. As one after all where a flush has come since the `stored` rows were counted.
fn in_memory_by_partition(cx: &SystemContext<'_>, t: &TableSchema, stored: u64) -> Result<Vec<ShownPart>> {
    let Some(all) = in_memory(cx, t, stored) else { return Ok(Vec::new()) };
    if t.partition_key.is_empty() {
        return Ok(vec![all]);
    }
    let Some(snapshot) = tried(cx.engine.snapshots.snapshot(cx.session.tenant.tenant, t.id))? else {
        return Ok(vec![all]);
    };
    let batches = snapshot.unflushed();
    if snapshot.exact_rows() != Some(stored + batches.iter().map(|b| b.rows as u64).sum::<u64>()) {
        return Ok(vec![all]);
    }
    cx.cancel.check()?;
    let partitions = tried(partitions_of(t, &batches, cx.engine.clock.now()))?;
    let part = |rows: Came| ShownPart { rows, blocks: (0, 0), level: 0, mutation: 0 };
    Ok(partitions.map_or_else(|| vec![all], |each| each.into_iter().map(part).collect()))
}

/// Where the rows of a listed part are: it has its share, by rows, of some of the store's parts and of what is in memory.
struct Place {
    parts: Vec<PartId>,
    /// Its rows in these, and all of theirs.
    flushed: (u64, u64),
    /// Its rows in memory, and all that the table has there.
    in_memory: (u64, u64),
}

impl Place {
    /// Its bytes, of those of its parts and of all rows in memory.
    fn bytes(&self, of_parts: u64, of_memory: u64) -> u64 {
        share(of_parts, self.flushed) + share(of_memory, self.in_memory)
    }
}

/// Bytes of a column, compressed and not, in each part. The batches in memory count as one place.
type Places = HashMap<Option<PartId>, (u64, u64)>;

/// Those of a table's columns.
#[derive(Default)]
pub(super) struct ColumnBytes(HashMap<ColumnId, Places>);

impl ColumnBytes {
    pub(super) fn of(cx: &SystemContext<'_>, t: &TableSchema) -> ColumnBytes {
        let mut by_column: HashMap<ColumnId, Places> = HashMap::new();
        // ClickHouse tells none of the others.
        if t.engine.is_merge_tree() {
            for size in cx.engine.snapshots.column_sizes(cx.session.tenant.tenant, with_rows(cx, t)) {
                let sum = by_column.entry(size.column).or_default().entry(size.part).or_default();
                *sum = (sum.0 + size.bytes, sum.1 + size.uncompressed_bytes);
            }
        }
        ColumnBytes(by_column)
    }

    /// Of a column, and of what it holds in its former types.
    fn places(&self, t: &TableSchema, c: &ColumnDef) -> Vec<&Places> {
        t.lineage(c).filter_map(|c| self.0.get(&c.id)).collect()
    }

    /// Of all places.
    pub(super) fn sum(&self, t: &TableSchema, c: &ColumnDef) -> (u64, u64) {
        self.places(t, c).into_iter().flat_map(|places| places.values()).fold((0, 0), added)
    }

    /// Of some.
    fn sum_in(&self, t: &TableSchema, c: &ColumnDef, wanted: &[Option<PartId>]) -> (u64, u64) {
        let sizes = self.places(t, c).into_iter().flat_map(|places| wanted.iter().filter_map(move |at| places.get(at)));
        sizes.fold((0, 0), added)
    }
}

fn added(sum: (u64, u64), size: &(u64, u64)) -> (u64, u64) {
    (sum.0 + size.0, sum.1 + size.1)
}

/// The bytes of so many rows of all.
pub(super) fn share(bytes: u64, (rows, all): (u64, u64)) -> u64 {
    (u128::from(bytes) * u128::from(rows) / u128::from(all.max(1))) as u64
}

/// How many parts `system.parts` has of a table, and their marks.
pub(super) fn parts_and_marks(cx: &SystemContext<'_>, t: &TableSchema) -> Result<(u64, u64)> {
    let parts = listed_of(cx, t)?;
    Ok((parts.len() as u64, parts.iter().map(|p| p.marks).sum()))
}

/// When the first and the last row of these parts may go, in seconds since 1970. Of small tables the binder asks the rows.
fn expiry(t: &TableSchema, parts: &[&PartInfo]) -> Option<(i64, i64)> {
    let ttl = t.ttl.as_ref().filter(|ttl| t.event_time == Some(ttl.column))?;
    let end = |time: Option<UnixNanos>| Some(time?.0.div_euclid(1_000_000_000).saturating_add(ttl.seconds));
    parts.iter().filter_map(|p| end(p.min_time)).min().zip(parts.iter().filter_map(|p| end(p.max_time)).max())
}

/// A part as the system tables have it.
struct Listed {
    place: Place,
    partition: Value,
    partition_id: String,
    name: String,
    kind: &'static str,
    /// One before each granule, and one behind the last.
    marks: u64,
    rows: u64,
    bytes: u64,
    uncompressed: u64,
    modified: Value,
    /// Seconds since 1970 of `min_date` and `max_date`, and of `min_time` and `max_time`.
    days: Option<(i64, i64)>,
    times: Option<(i64, i64)>,
    expiry: Option<(i64, i64)>,
    level: u32,
    blocks: (u64, u64),
    version: u64,
    /// Projections of the table that it has not.
    lacks: BTreeSet<String>,
    codec: String,
}

impl Listed {
    fn stored(t: &TableSchema, p: &PartInfo) -> Listed {
        let second = |t: UnixNanos| t.0.div_euclid(1_000_000_000);
        let times = p.min_time.map(second).zip(p.max_time.map(second));
        Listed {
            place: Place { parts: vec![p.id], flushed: (1, 1), in_memory: (0, 0) },
            partition: shown(&p.partition, &t.partition_types()),
            partition_id: partition_id_of(t, &p.partition).unwrap_or_default(),
            name: p.id.to_string(),
            kind: "Wide",
            marks: p.granules + u64::from(!p.lost),
            rows: p.rows,
            bytes: p.bytes_on_disk,
            uncompressed: p.uncompressed_bytes,
            modified: seconds(p.created_at),
            days: times,
            times,
            expiry: expiry(t, &[p]),
            level: p.level,
            blocks: (p.id.index.0, p.id.index.0),
            version: p.id.index.0,
            lacks: BTreeSet::new(),
            codec: default_codec(t),
        }
    }

    /// One that ClickHouse would have, behind so many `older` rows of a partition, which has these parts in the store: the oldest rows
    /// are those that are flushed. `memory`: rows and bytes that the table has there.
    fn shown(t: &TableSchema, p: &ShownPart, older: u64, stored: &[&PartInfo], memory: (u64, u64)) -> Listed {
        let sum = |of: fn(&PartInfo) -> u64| stored.iter().map(|p| of(p)).sum::<u64>();
        let all_flushed = sum(|p| p.rows);
        let flushed = all_flushed.saturating_sub(older).min(p.rows.rows);
        let place = Place {
            parts: stored.iter().map(|p| p.id).collect(),
            flushed: (flushed, all_flushed),
            in_memory: (p.rows.rows - flushed, memory.0),
        };
        let bytes = place.bytes(sum(|p| p.bytes_on_disk), memory.1);
        let is_dated = time_column(t).is_some_and(|c| c.ty == Type::Date);
        Listed {
            partition: shown(&p.rows.partition, &t.partition_types()),
            partition_id: p.rows.partition_id.to_string(),
            name: p.name(),
            kind: if p.is_compact(t, bytes) { "Compact" } else { "Wide" },
            marks: p.marks(t, bytes),
            rows: p.rows.rows,
            bytes,
            uncompressed: place.bytes(sum(|p| p.uncompressed_bytes), memory.1),
            place,
            modified: time(p.rows.at),
            days: p.rows.times.filter(|_| is_dated),
            times: p.rows.times.filter(|_| !is_dated),
            expiry: expiry(t, stored),
            level: p.level,
            blocks: p.blocks,
            version: p.data_version(),
            lacks: p.rows.lacks.clone(),
            codec: p.rows.codec.clone(),
        }
    }
}

/// The parts of each table.
fn listed(cx: &SystemContext<'_>) -> Result<Vec<(Arc<TableSchema>, Vec<Listed>)>> {
    schemas(cx).into_iter().map(|t| listed_of(cx, &t).map(|parts| (t, parts))).collect()
}

fn listed_of(cx: &SystemContext<'_>, t: &TableSchema) -> Result<Vec<Listed>> {
    let id = with_rows(cx, t);
    let stored = stored_parts(cx, id);
    let (rows, bytes) = cx.engine.snapshots.totals(cx.session.tenant.tenant, id).unwrap_or_default();
    let stored_rows: u64 = stored.iter().map(|p| p.rows).sum();
    let memory = (rows.saturating_sub(stored_rows), bytes.saturating_sub(stored.iter().map(|p| p.bytes_on_disk).sum()));
    Ok(match shown_parts(cx, t) {
        Some(parts) => {
            // Of each partition the rows that are listed so far, and the store's parts.
            let mut partitions: HashMap<&str, (u64, Vec<&PartInfo>)> = HashMap::new();
            for p in &stored {
                partitions.entry(p.partition.as_str()).or_default().1.push(p);
            }
            let mut all = Vec::with_capacity(parts.len());
            for p in &parts {
                let (older, own) = partitions.entry(&*p.rows.partition).or_default();
                all.push(Listed::shown(t, p, *older, own, memory));
                *older += p.rows.rows;
            }
            all
        }
        None if id != t.id => Vec::new(),
        None => {
            let rest = in_memory_by_partition(cx, t, stored_rows)?;
            let rest = rest.iter().map(|p| Listed::shown(t, p, 0, &[], memory));
            rest.chain(stored.iter().map(|p| Listed::stored(t, p))).collect()
        }
    })
}

fn time(seconds: i64) -> Value {
    Value::UInt(seconds.clamp(0, u32::MAX.into()) as u64)
}

fn day(seconds: i64) -> Value {
    Value::UInt(seconds.div_euclid(86_400).clamp(0, u16::MAX.into()) as u64)
}

fn parts(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let row = |t: &TableSchema, p: &Listed| {
        let (days, times) = (p.days.unwrap_or_default(), p.times.unwrap_or_default());
        let mut row = vec![p.partition.clone(), s(&p.name), uuid(0), s(p.kind), flag(true), u(p.marks), u(p.rows)];
        row.extend([u(p.bytes), u(p.bytes), u(p.uncompressed), u(0u64), p.modified.clone()]);
        row.extend([day(days.0), day(days.1), time(times.0), time(times.1), s(&p.partition_id), u(p.level)]);
        row.extend([
            s(&t.database),
            s(&t.name),
            s(t.engine.name()),
            s("default"),
            s(""),
            s("Full"),
            u(1u64),
            flag(true),
        ]);
        row.extend([Value::Int(p.blocks.0 as i64), Value::Int(p.blocks.1 as i64), u(p.version)]);
        let expiry = p.expiry.unwrap_or_default();
        row.extend([time(expiry.0), time(expiry.1), s(&p.codec)]);
        let projections: BTreeSet<&String> = t.projections.iter().map(|own| &own.name).collect();
        row.push(Value::Array(projections.into_iter().filter(|name| !p.lacks.contains(*name)).map(s).collect()));
        row
    };
    Ok(listed(cx)?.iter().flat_map(|(t, parts)| parts.iter().map(|p| row(t, p))).collect())
}

fn detached_parts(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let by_id: HashMap<_, _> = schemas(cx).into_iter().map(|t| (t.id, t)).collect();
    let mut out = Vec::new();
    let row = |t: &TableSchema, (id, name): (&str, String), bytes, at, (first, last): (u64, u64), level| {
        vec![
            s(&t.database),
            s(&t.name),
            s(id),
            s(name),
            bytes,
            at,
            s("default"),
            s(""),
            s(""),
            Value::Int(first as i64),
            Value::Int(last as i64),
            u(level),
        ]
    };
    let stored = cx.engine.snapshots.detached_parts();
    // The share of a part that ClickHouse would have in what its partition takes.
    let bytes = |t: &TableSchema, p: &ShownPart| {
        let own = own_parts(cx, &stored).filter(|own| own.table == t.id && *own.partition == *p.rows.partition);
        let (bytes, rows) = own.fold((0u64, 0u64), |(bytes, rows), own| (bytes + own.bytes_on_disk, rows + own.rows));
        Value::UInt(share(bytes, (p.rows.rows, rows)))
    };
    let mut known: HashSet<TableId> = HashSet::new();
    for t in by_id.values() {
        for p in cx.engine.parts.detached(cx.session.tenant.tenant, t.id, &stored) {
            known.insert(t.id);
            let names = (&*p.rows.partition_id, p.name());
            out.push(row(t, names, bytes(t, &p), time(p.rows.at), p.blocks, p.level));
        }
    }
    for p in own_parts(cx, &stored).filter(|p| !known.contains(&p.table)) {
        let Some(t) = by_id.get(&p.table) else { continue };
        let id = partition_id_of(t, &p.partition).unwrap_or_default();
        let blocks = (p.id.index.0, p.id.index.0);
        out.push(row(t, (&id, p.id.to_string()), u(p.bytes_on_disk), seconds(p.created_at), blocks, p.level));
    }
    Ok(out)
}

/// Each column of each part.
fn parts_columns(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let mut out = Vec::new();
    for (t, parts) in listed(cx)? {
        let sizes = ColumnBytes::of(cx, &t);
        for p in parts {
            let (days, times) = (p.days.unwrap_or_default(), p.times.unwrap_or_default());
            let places: Vec<Option<PartId>> = p.place.parts.iter().copied().map(Some).collect();
            for (i, c) in t.declared_stored().enumerate() {
                let (stored, memory) = (sizes.sum_in(&t, c, &places), sizes.sum_in(&t, c, &[None]));
                let (bytes, uncompressed) = (p.place.bytes(stored.0, memory.0), p.place.bytes(stored.1, memory.1));
                let subcolumns = subcolumns("", &c.ty);
                out.push(vec![
                    p.partition.clone(),
                    s(&p.name),
                    s(p.kind),
                    flag(true),
                    u(p.rows),
                    s(&p.partition_id),
                    Value::Int(p.blocks.0 as i64),
                    Value::Int(p.blocks.1 as i64),
                    u(p.level),
                    u(p.version),
                    s(&t.database),
                    s(&t.name),
                    s(t.engine.name()),
                    s("default"),
                    s(&c.name),
                    s(c.ty.to_string()),
                    u(i as u64 + 1),
                    s(c.default_kind.keyword()),
                    s(without_secrets(&olly_query::ddl::default_text(c))),
                    s("Default"),
                    u(p.bytes),
                    u(p.bytes),
                    u(p.uncompressed),
                    p.modified.clone(),
                    u(p.marks),
                    u(bytes),
                    u(bytes),
                    u(uncompressed),
                    day(days.0),
                    day(days.1),
                    time(times.0),
                    time(times.1),
                    u(1u64),
                    Value::Array(subcolumns.iter().map(|(name, _)| s(name.get(1..).unwrap_or_default())).collect()),
                    Value::Array(subcolumns.iter().map(|(_, ty)| s(ty.to_string())).collect()),
                ]);
            }
        }
    }
    Ok(out)
}
