//! Parts of tables: those that ClickHouse would have of small ones, and the store's own of others.

use super::catalog::{own_parts, schemas, with_rows};
use super::{Table, Tables, flag, s, seconds, u, uuid};
use olly_query::engine::partition_id_of;
use olly_query::engine::{Came, ShownPart, SystemContext};
use olly_types::partition::shown;
use olly_types::schema::TableSchema;
use olly_types::{Result, TableId, Value};
use std::collections::{HashMap, HashSet};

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
                 part_storage_type refcount visible min_block_number max_block_number data_version",
        rows: parts,
    },
    Table {
        name: "parts_columns",
        filled: "partition name part_type active rows partition_id min_block_number max_block_number level data_version \
                 database table engine disk_name column type column_position default_kind default_expression \
                 serialization_kind",
        rows: parts_columns,
    },
];

/// The parts that ClickHouse would have of a small table, where they are known.
pub(super) fn shown_parts(cx: &SystemContext<'_>, t: &TableSchema) -> Option<Vec<ShownPart>> {
    let (tenant, table) = (cx.session.tenant.tenant, with_rows(cx, t));
    let (rows, _) = cx.engine.snapshots.totals(tenant, table).filter(|_| t.engine.is_merge_tree())?;
    cx.engine.parts.of(tenant, table, rows)
}

/// Rows that are in no part yet, of a table of which nobody knows what ClickHouse would have. Their partitions are seen when they
/// come to be parts.
pub(super) fn in_memory(cx: &SystemContext<'_>, t: &TableSchema, stored: u64) -> Option<ShownPart> {
    let (all, _) = cx.engine.snapshots.totals(cx.session.tenant.tenant, t.id).filter(|_| t.engine.is_merge_tree())?;
    let rows = all.checked_sub(stored).filter(|rows| *rows > 0)?;
    let (partition, id) = if t.partition_key.is_empty() { ("tuple()", "all") } else { ("", "") };
    let rows = Came { partition: partition.into(), partition_id: id.into(), rows, arrival: None };
    Some(ShownPart { rows, blocks: (0, 0), level: 0, mutation: 0 })
}

fn parts(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let by_id: HashMap<_, _> = schemas(cx).into_iter().map(|t| (t.id, t)).collect();
    let mut out = Vec::new();
    let mut known: HashSet<TableId> = HashSet::new();
    for t in by_id.values() {
        let Some(parts) = shown_parts(cx, t) else { continue };
        known.insert(t.id);
        out.extend(parts.iter().map(|p| shown_row(cx, t, p)));
    }
    let stored = cx.engine.snapshots.parts();
    for t in by_id.values().filter(|t| !known.contains(&t.id)) {
        let rows = own_parts(cx, &stored).filter(|p| p.table == t.id).map(|p| p.rows).sum();
        out.extend(in_memory(cx, t, rows).map(|p| shown_row(cx, t, &p)));
    }
    for p in own_parts(cx, &stored).filter(|p| !known.contains(&p.table)) {
        let Some(t) = by_id.get(&p.table) else { continue };
        let day = |t: Option<olly_types::UnixNanos>| {
            Value::UInt(t.map_or(0, |t| t.0.div_euclid(86_400_000_000_000).clamp(0, 65_535)) as u64)
        };
        let time = |t: Option<olly_types::UnixNanos>| t.map_or(Value::UInt(0), seconds);
        let number = Value::Int(p.id.index.0 as i64);
        let mut row = vec![
            s(shown(&p.partition)),
            s(p.id.to_string()),
            uuid(0),
            s("Wide"),
            flag(true),
            u(0u64),
            u(p.rows),
            u(p.bytes_on_disk),
            u(p.bytes_on_disk),
            u(p.uncompressed_bytes),
            u(0u64),
            seconds(p.created_at),
            day(p.min_time),
            day(p.max_time),
            time(p.min_time),
            time(p.max_time),
            s(partition_id_of(t, &p.partition).unwrap_or_default()),
            u(p.level),
        ];
        row.extend(place(t));
        row.extend([number.clone(), number, u(p.id.index.0)]);
        out.push(row);
    }
    Ok(out)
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
        Value::UInt((u128::from(bytes) * u128::from(p.rows.rows) / u128::from(rows.max(1))) as u64)
    };
    let mut known: HashSet<TableId> = HashSet::new();
    for t in by_id.values() {
        for p in cx.engine.parts.detached(cx.session.tenant.tenant, t.id) {
            known.insert(t.id);
            let names = (&*p.rows.partition_id, p.name());
            out.push(row(t, names, bytes(t, &p), seconds(cx.engine.clock.now()), p.blocks, p.level));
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

/// Each column of each part that is known.
fn parts_columns(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let mut out = Vec::new();
    for t in schemas(cx) {
        for p in shown_parts(cx, &t).unwrap_or_default() {
            for (i, c) in t.columns.iter().filter(|c| !c.hidden && c.is_stored()).enumerate() {
                out.push(vec![
                    s(shown(&p.rows.partition)),
                    s(p.name()),
                    s(part_type(cx, &t, &p)),
                    flag(true),
                    u(p.rows.rows),
                    s(&p.rows.partition_id),
                    Value::Int(p.blocks.0 as i64),
                    Value::Int(p.blocks.1 as i64),
                    u(p.level),
                    u(p.data_version()),
                    s(&t.database),
                    s(&t.name),
                    s(t.engine.name()),
                    s("default"),
                    s(&c.name),
                    s(c.ty.to_string()),
                    u(i as u64 + 1),
                    s(c.default_kind.keyword()),
                    s(olly_query::ddl::default_text(c)),
                    s("Default"),
                ]);
            }
        }
    }
    Ok(out)
}

/// The bytes of a part that ClickHouse would have: its share of the table's.
fn bytes_of(cx: &SystemContext<'_>, t: &TableSchema, p: &ShownPart) -> u64 {
    let (rows, bytes) = cx.engine.snapshots.totals(cx.session.tenant.tenant, with_rows(cx, t)).unwrap_or((1, 0));
    (u128::from(bytes) * u128::from(p.rows.rows) / u128::from(rows.max(1))) as u64
}

/// Small parts have one file for all columns, unless the table's settings want one for each.
fn part_type(cx: &SystemContext<'_>, t: &TableSchema, p: &ShownPart) -> &'static str {
    let setting = |name: &str, default: u64| t.setting(name).and_then(|n| n.parse().ok()).unwrap_or(default);
    let small = bytes_of(cx, t, p) < setting("min_bytes_for_wide_part", 10 << 20);
    if small || p.rows.rows < setting("min_rows_for_wide_part", 0) { "Compact" } else { "Wide" }
}

/// A part that ClickHouse would have.
fn shown_row(cx: &SystemContext<'_>, t: &TableSchema, p: &ShownPart) -> Vec<Value> {
    let bytes = bytes_of(cx, t, p);
    let granule = t.setting("index_granularity").and_then(|n| n.parse::<u64>().ok()).unwrap_or(8192).max(1);
    let none = || Value::UInt(0);
    let mut row = vec![
        s(shown(&p.rows.partition)),
        s(p.name()),
        uuid(0),
        s(part_type(cx, t, p)),
        flag(true),
        u(p.rows.rows.div_ceil(granule) + 1),
        u(p.rows.rows),
        u(bytes),
        u(bytes),
        u(bytes),
        none(),
        seconds(cx.engine.clock.now()),
        none(),
        none(),
        none(),
        none(),
        s(&p.rows.partition_id),
        u(p.level),
    ];
    row.extend(place(t));
    row.extend([Value::Int(p.blocks.0 as i64), Value::Int(p.blocks.1 as i64), u(p.data_version())]);
    row
}

/// Where a part is, from `database` to `visible`: the same for all parts of a table.
fn place(t: &TableSchema) -> [Value; 8] {
    [s(&t.database), s(&t.name), s(t.engine.name()), s("default"), s(""), s("Full"), u(1u64), flag(true)]
}
