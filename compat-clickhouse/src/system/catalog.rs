//! Databases, tables, columns, parts.

use super::parts::{ColumnBytes, parts_and_marks};
use super::{Table, Tables, flag, s, seconds, u, uuid};
use olly_query::bind::{information_schema, tables_of_merge};
use olly_query::ddl::{inner_of, needed_tables, reads_whole};
use olly_query::engine::{SystemContext, SystemTables};
use olly_query::exec::TableRows;
use olly_query::expr::meter;
use olly_query::sql::without_secrets;
use olly_types::catalog::Database;
use olly_types::port::PartInfo;
use olly_types::schema::{ColumnDef, Engine, ProjectionDef, TableRef, TableSchema};
use olly_types::ty::Wide;
use olly_types::{Result, TableId, Type, Value};
use std::collections::HashMap;
use std::sync::Arc;

pub(super) const TABLES: &[Table] = &[
    Table {
        name: "mutations",
        filled: "database table mutation_id command create_time finish_time block_numbers.partition_id \
                 block_numbers.number parts_in_progress_names parts_to_do_names parts_to_do parts_postpone_reasons \
                 is_done is_killed latest_failed_part latest_fail_time latest_fail_reason \
                 latest_fail_error_code_name",
        rows: mutations,
    },
    Table { name: "detached_tables", filled: "database table uuid metadata_path is_permanently", rows: detached },
    Table { name: "projections", filled: "database table name type sorting_key query settings", rows: projections },
    Table {
        name: "databases",
        filled: "name engine data_path metadata_path uuid engine_full comment is_external",
        rows: databases,
    },
    Table { name: "tables", filled: TABLE_COLUMNS, rows: tables },
    Table {
        name: "columns",
        filled: "database table name type position default_kind default_expression data_compressed_bytes \
                 data_uncompressed_bytes marks_bytes comment is_in_partition_key is_in_sorting_key \
                 is_in_primary_key is_in_sampling_key compression_codec character_octet_length numeric_precision \
                 numeric_precision_radix numeric_scale datetime_precision serialization_hint statistics",
        rows: columns,
    },
    Table {
        name: "replicas",
        filled: "database table uuid engine is_leader can_become_leader zookeeper_path replica_name replica_path \
                 total_replicas active_replicas",
        rows: replicas,
    },
    Table { name: "constraints", filled: "database table name type expression", rows: constraints },
    Table {
        name: "data_skipping_indices",
        filled: "database table name type type_full expr creation granularity data_compressed_bytes \
                 data_uncompressed_bytes marks_bytes",
        rows: indexes,
    },
];

const TABLE_COLUMNS: &str = "database name uuid engine is_temporary data_paths metadata_path metadata_modification_time \
dependencies_database dependencies_table create_table_query engine_full as_select parameterized_view_parameters \
partition_key sorting_key primary_key sampling_key skipping_indices_types storage_policy total_rows total_bytes \
parts active_parts total_marks comment has_own_data target_database target_table loading_dependencies_database \
loading_dependencies_table loading_dependent_database loading_dependent_table total_bytes_uncompressed";

fn databases(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let mut all = cx.engine.catalog.databases();
    let others = ["system"].into_iter().chain(information_schema::DATABASES);
    all.extend(others.map(|name| Arc::new(Database { name: name.into(), ..Database::default() })));
    all.sort_by(|a, b| a.name.cmp(&b.name));
    let row = |d: &Arc<Database>| {
        let usual = if information_schema::is_standard(&d.name) { "Memory" } else { "Atomic" };
        let engine = if d.engine.is_empty() { usual } else { d.engine.as_str() };
        let full = if d.settings.is_empty() { engine.to_string() } else { format!("{engine} SETTINGS {}", d.settings) };
        vec![s(&d.name), s(engine), s(""), s(""), uuid(d.uuid), s(full), s(&d.comment), flag(false)]
    };
    Ok(all.iter().map(row).collect())
}

/// All tables that a query sees, by database and name.
fn all_schemas(cx: &SystemContext<'_>) -> Vec<Arc<TableSchema>> {
    let mut all = cx.engine.catalog.all_tables();
    all.sort_by(|a, b| (&a.database, &a.name).cmp(&(&b.database, &b.name)));
    all
}

/// Those of them that it may ask about.
pub(super) fn schemas(cx: &SystemContext<'_>) -> Vec<Arc<TableSchema>> {
    all_schemas(cx).into_iter().filter(|t| !cx.unwanted.contains(&t.table_ref())).collect()
}

/// The same of the tables that are in no catalog.
fn built_in(t: &Tables, cx: &SystemContext<'_>) -> Vec<TableRef> {
    t.built_in().into_iter().filter(|table| !cx.unwanted.contains(table)).collect()
}

pub(super) fn built_in_columns(t: &Tables, TableRef { database, name }: &TableRef) -> Vec<(String, Type)> {
    if &**database == "system" { t.schema(name) } else { information_schema::columns(name) }.unwrap_or_default()
}

/// The parts of a table that this tenant may see.
pub(super) fn stored_parts(cx: &SystemContext<'_>, table: TableId) -> Vec<PartInfo> {
    let all = cx.engine.snapshots.parts_of(table);
    own_parts(cx, &all).cloned().collect()
}

fn tables(system: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let all = all_schemas(cx);
    // Of each table those that it needs, and those that need it.
    let mut ties: HashMap<TableId, [Vec<&TableSchema>; 2]> = HashMap::new();
    for t in &all {
        let others = all.iter().map(|other| &**other).filter(|other| other.id != t.id);
        for other in needed_tables(t, others) {
            ties.entry(t.id).or_default()[0].push(other);
            ties.entry(other.id).or_default()[1].push(&**t);
        }
    }
    let mut out = Vec::new();
    for t in all.iter().filter(|t| !cx.unwanted.contains(&t.table_ref())) {
        let shown = if cx.counts_parts { parts_and_marks(cx, t)? } else { (0, 0) };
        let mut row = table_row(cx, t, None, shown)?;
        for others in ties.remove(&t.id).unwrap_or_default() {
            row.push(Value::Array(others.iter().map(|other| s(&other.database)).collect()));
            row.push(Value::Array(others.iter().map(|other| s(&other.name)).collect()));
        }
        row.push(uncompressed_bytes(cx, t).map_or(Value::Null, Value::UInt));
        out.push(row);
        meter::catch_up()?;
    }
    for rows in cx.session.temporaries() {
        out.push(table_row(cx, &rows.schema, Some(&rows), (0, 0))?);
    }
    for TableRef { database, name } in built_in(system, cx) {
        let engine = match &*database {
            "system" => format!("System{}", name.trim_end_matches("_mt").split('_').map(capital).collect::<String>()),
            _ => "View".to_string(),
        };
        let schema = TableSchema { database, ..TableSchema::plain(TableId(0), &name, Vec::new()) };
        let mut row = table_row(cx, &schema, None, (0, 0))?;
        for (name, value) in [
            ("uuid", uuid(0)),
            ("engine", s(&engine)),
            ("data_paths", Value::Array([].into())),
            ("create_table_query", s("")),
            ("engine_full", s(&engine)),
            ("storage_policy", s("")),
            ("total_rows", Value::Null),
            ("total_bytes", Value::Null),
            ("parts", Value::Null),
            ("active_parts", Value::Null),
            ("total_marks", Value::Null),
            ("has_own_data", flag(false)),
        ] {
            let at = TABLE_COLUMNS.split(' ').position(|column| column == name);
            if let Some(cell) = at.and_then(|at| row.get_mut(at)) {
                *cell = value;
            }
        }
        out.push(row);
    }
    Ok(out)
}

/// Of a MergeTree, or of the one that was made for a view.
fn uncompressed_bytes(cx: &SystemContext<'_>, t: &TableSchema) -> Option<u64> {
    let inner = inner_of(&*cx.engine.catalog, t);
    let id = with_rows(cx, Some(inner.as_deref().unwrap_or(t)).filter(|t| t.engine.is_merge_tree())?);
    let (_, bytes) = cx.engine.snapshots.totals(cx.session.tenant.tenant, id)?;
    let parts = stored_parts(cx, id);
    let on_disk: u64 = parts.iter().map(|p| p.bytes_on_disk).sum();
    let uncompressed: u64 = parts.iter().map(|p| p.uncompressed_bytes).sum();
    // The rest is in memory, where nothing is compressed.
    Some(uncompressed + bytes.saturating_sub(on_disk))
}

/// A table's rows, where ClickHouse knows them, and its bytes.
type Totals = (Option<u64>, u64);

/// Those that a table has itself, a view in the table that was made for it, or a Merge table in its tables; `merged`: those
/// of the Merge and Buffer tables on the way.
fn totals_of(
    cx: &SystemContext<'_>,
    t: &TableSchema,
    merged: &mut HashMap<olly_types::TableId, Option<Totals>>,
) -> Result<Option<Totals>> {
    Ok(match t.engine {
        Engine::Null => Some((Some(0), 0)),
        Engine::MaterializedView => {
            let Some(inner) = inner_of(&*cx.engine.catalog, t) else { return Ok(None) };
            totals_of(cx, &inner, merged)?
        }
        // All that it was given is in its table, and it takes no room itself.
        Engine::Buffer if merged.insert(t.id, None).is_none() => {
            let target = t.view.as_ref().and_then(|view| view.target.as_ref());
            let Some(target) = target.and_then(|to| cx.engine.catalog.table(&to.database, &to.name)) else {
                return Ok(None);
            };
            let totals = totals_of(cx, &target, merged)?;
            merged.remove(&t.id);
            totals.map(|(rows, _)| (rows.or(Some(0)), 0))
        }
        Engine::Merge => {
            if let Some(known) = merged.get(&t.id) {
                return Ok(*known);
            }
            // One that leads back to itself has none.
            merged.insert(t.id, None);
            let mut sum: Totals = (Some(0), 0);
            let Some(tables) = tables_of_merge(&*cx.engine.catalog, t, cx.context)? else { return Ok(None) };
            for table in tables {
                let Some((rows, bytes)) = totals_of(cx, &table, merged)? else { return Ok(None) };
                sum = (sum.0.zip(rows).map(|(sum, rows)| sum.saturating_add(rows)), sum.1.saturating_add(bytes));
            }
            merged.insert(t.id, Some(sum));
            Some(sum)
        }
        Engine::File => None,
        _ if t.engine.has_rows() => {
            let totals = cx.engine.snapshots.totals(cx.session.tenant.tenant, with_rows(cx, t));
            totals.map(|(rows, bytes)| (known_rows(t, rows), bytes))
        }
        _ => None,
    })
}

/// ClickHouse's TinyLog knows only that it has none.
fn known_rows(t: &TableSchema, rows: u64) -> Option<u64> {
    (t.engine != Engine::TinyLog || rows == 0).then_some(rows)
}

/// A table's row; `rows`: those that a temporary table has, which is no other's.
fn table_row(
    cx: &SystemContext<'_>,
    t: &TableSchema,
    rows: Option<&TableRows>,
    (parts, marks): (u64, u64),
) -> Result<Vec<Value>> {
    let list = |all: Vec<Value>| Value::Array(all.into());
    let count = |n: Option<u64>| n.map_or(Value::Null, Value::UInt);
    // The rows of a temporary table are in memory, whatever its engine.
    let merge_tree = t.engine.is_merge_tree() && rows.is_none();
    let own_data = t.engine.has_rows() && t.engine != Engine::Memory && rows.is_none();
    let totals = match rows {
        Some(_) if t.engine == Engine::View => None,
        Some(r) => {
            Some((known_rows(t, r.rows as u64), r.columns.iter().map(|(_, a)| olly_types::batch::value_bytes(a)).sum()))
        }
        None => totals_of(cx, t, &mut HashMap::new())?,
    };
    let views = if rows.is_some() { Vec::new() } else { cx.engine.catalog.views_of(&t.database, &t.name) };
    let mut kinds: Vec<String> = t.indexes.iter().map(|i| i.family()).collect();
    kinds.sort_unstable();
    kinds.dedup();
    let view = t.view.as_deref();
    let target = view.and_then(|v| v.target.as_ref()).filter(|_| t.engine == Engine::MaterializedView);
    let query =
        view.filter(|_| matches!(t.engine, Engine::View | Engine::MaterializedView)).map_or("", |v| v.query.as_str());
    let (sorting_key, primary_key) = olly_query::ddl::shown_keys(t);
    Ok(vec![
        s(&t.database),
        s(&t.name),
        uuid(t.uuid),
        s(t.engine.name()),
        flag(rows.is_some()),
        // By this tools tell tables from those of other servers.
        list(if own_data { vec![s("groups/")] } else { Vec::new() }),
        s(""),
        t.defined_at.map_or(u(0u64), seconds),
        list(views.iter().map(|v| s(&v.database)).collect()),
        list(views.iter().map(|v| s(&v.name)).collect()),
        s(without_secrets(&olly_query::ddl::create_table_text(t, cx.settings, &*cx.engine.catalog))),
        s(without_secrets(&olly_query::ddl::engine_full(t))),
        s(without_secrets(query)),
        list(view.map_or(Vec::new(), |v| {
            let all = olly_query::bind::parameterized::parameters_of(&v.query).into_iter();
            all.map(|(name, ty)| Value::Tuple(vec![s(name), s(ty)].into())).collect()
        })),
        s(without_secrets(&t.partition_key_text)),
        s(without_secrets(&sorting_key)),
        s(without_secrets(&primary_key)),
        s(without_secrets(&t.sampling_key_text)),
        list(kinds.into_iter().map(s).collect()),
        s(if merge_tree { "default" } else { "" }),
        count(totals.and_then(|(rows, _)| rows)),
        count(totals.map(|(_, bytes)| bytes)),
        count(merge_tree.then_some(parts)),
        count(merge_tree.then_some(parts)),
        count(merge_tree.then_some(marks)),
        s(&t.comment),
        flag(own_data),
        s(target.map_or("", |t| &*t.database)),
        s(target.map_or("", |t| &*t.name)),
    ])
}

/// Replicated tables: those of one path are each other's replicas.
fn replicas(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let all = schemas(cx);
    // ClickHouse's `default_replica_path` and `default_replica_name`; macros are shown as they are written.
    let default = |t: &TableSchema| {
        (format!("/clickhouse/tables/{}/{{shard}}", uuid::Uuid::from_u128(t.uuid)), "{replica}".to_string())
    };
    let replicated = all.iter().filter(|t| t.engine.is_replicated());
    let all: Vec<_> =
        replicated.map(|t| (t, olly_query::ddl::replica::place_of(t).unwrap_or_else(|| default(t)))).collect();
    let mut of_path: HashMap<&str, u64> = HashMap::new();
    for (_, (path, _)) in &all {
        *of_path.entry(path.as_str()).or_default() += 1;
    }
    let row = |(t, (path, name)): &(&Arc<TableSchema>, (String, String))| {
        let together = of_path.get(path.as_str()).copied().unwrap_or(0);
        vec![
            s(&t.database),
            s(&t.name),
            uuid(t.uuid),
            s(t.engine.name()),
            flag(true),
            flag(true),
            s(path),
            s(name),
            s(format!("{path}/replicas/{name}")),
            u(together),
            u(together),
        ]
    };
    Ok(all.iter().map(row).collect())
}

/// The table whose rows a table shows: another replica's, of one that stands for it.
pub(super) fn with_rows(cx: &SystemContext<'_>, t: &TableSchema) -> TableId {
    let target = t.view.as_ref().filter(|_| t.engine.is_replicated()).and_then(|v| v.target.as_ref());
    let found = target.and_then(|t| cx.engine.catalog.table(&t.database, &t.name));
    found.map_or(t.id, |t| t.id)
}

fn constraints(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let mut out = Vec::new();
    for t in schemas(cx) {
        let row = |c: &olly_types::schema::ConstraintDef| {
            vec![
                s(&t.database),
                s(&t.name),
                s(&c.name),
                Value::Int(i64::from(c.assume)),
                s(without_secrets(&c.expression)),
            ]
        };
        out.extend(t.constraints.iter().map(row));
    }
    Ok(out)
}

fn indexes(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let mut out = Vec::new();
    for t in schemas(cx) {
        for i in &t.indexes {
            out.push(vec![
                s(&t.database),
                s(&t.name),
                s(&i.name),
                s(i.family()),
                s(&i.kind),
                s(without_secrets(&olly_query::ddl::index_list(&t, i))),
                Value::Int(0),
                u(i.granularity),
                u(0u64),
                u(0u64),
                u(0u64),
            ]);
        }
    }
    Ok(out)
}

fn capital(word: &str) -> String {
    let mut chars = word.chars();
    chars.next().map_or(String::new(), |c| c.to_ascii_uppercase().to_string() + chars.as_str())
}

/// Octets, precision, radix, scale and precision of times, as `system.columns` tells them.
fn numbers_of(ty: &Type) -> [Value; 5] {
    let n = |v: u64| Value::UInt(v);
    let null = || Value::Null;
    let bits = |b: u64| [Value::Null, n(b), n(2), n(0), Value::Null];
    match ty.base() {
        Type::FixedString(len) => [n(u64::from(*len)), null(), null(), null(), null()],
        Type::UInt8 | Type::Int8 | Type::Bool => bits(8),
        Type::UInt16 | Type::Int16 => bits(16),
        Type::UInt32 | Type::Int32 => bits(32),
        Type::UInt64 | Type::Int64 => bits(64),
        Type::Decimal(p, scale) | Type::Wide(Wide::Decimal(p, scale)) => {
            [null(), n(u64::from(*p)), n(10), n(u64::from(*scale)), null()]
        }
        Type::Wide(w) => bits(w.bytes() as u64 * 8),
        Type::Date | Type::Date32 | Type::DateTime(_) => [null(), null(), null(), null(), n(0)],
        Type::DateTime64(p, _) => [null(), null(), null(), null(), n(u64::from(*p))],
        _ => [null(), null(), null(), null(), null()],
    }
}

/// Whether ClickHouse would store a column without its defaults where it has many.
fn may_be_sparse(t: &TableSchema, c: &ColumnDef) -> bool {
    let ratio = t.setting("ratio_of_defaults_for_sparse_serialization").and_then(|n| n.parse::<f64>().ok());
    let never = matches!(
        c.ty.unnamed(),
        Type::LowCardinality(_) | Type::Nullable(_) | Type::Array(_) | Type::Map(..) | Type::AggregateFunction(_)
    );
    t.engine.is_merge_tree() && c.is_stored() && !never && ratio.is_none_or(|ratio| ratio < 1.0)
}

/// Whether a list of expressions reads a column; to ClickHouse a subcolumn is another one.
fn mentions(text: &str, c: &ColumnDef) -> bool {
    reads_whole(&format!("tuple({text})"), &c.name)
}

/// The same of the columns of a key.
fn key_mentions(t: &TableSchema, key: &[olly_types::ColumnId], c: &ColumnDef) -> bool {
    let is_made_of = |k: &ColumnDef| k.hidden && k.default.as_deref().is_some_and(|text| mentions(text, c));
    key.iter().filter_map(|id| t.column(*id)).any(|k| k.id == c.id || is_made_of(k))
}

fn columns(t: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let mut out = Vec::new();
    for t in schemas(cx).into_iter().chain(cx.session.temporaries().into_iter().map(|rows| rows.schema)) {
        // Temporary tables have no database, and nothing in the store.
        let sizes = if t.database.is_empty() { ColumnBytes::default() } else { ColumnBytes::of(cx, &t) };
        // The version of a VersionedCollapsingMergeTree comes to the sorting key alone.
        let primary = if t.primary_key_text.is_empty() { &t.primary_key_clause } else { &t.primary_key_text };
        for (i, c) in t.declared().enumerate() {
            let (bytes, uncompressed) = sizes.sum(&t, c);
            // MODIFY ORDER BY changes the text alone; one with DESC is no expression.
            let sorted =
                if t.descending.is_empty() { mentions(&t.sort_key_text, c) } else { key_mentions(&t, &t.sort_key, c) };
            let mut row = vec![
                s(&t.database),
                s(&t.name),
                s(&c.name),
                s(c.ty.to_string()),
                u(i as u64 + 1),
                s(c.default_kind.keyword()),
                s(without_secrets(&olly_query::ddl::default_text(c))),
                u(bytes),
                u(uncompressed),
                u(0u64),
                s(&c.comment),
                flag(key_mentions(&t, &t.partition_key, c)),
                flag(sorted),
                flag(sorted && (primary.is_empty() || mentions(primary, c))),
                flag(mentions(&t.sampling_key_text, c)),
                s(c.codec.as_ref().map(|c| format!("CODEC({c})")).unwrap_or_default()),
            ];
            row.extend(numbers_of(&c.ty));
            // No column is sparse here.
            row.push(if may_be_sparse(&t, c) { s("Default") } else { Value::Null });
            let kinds = c.statistics.as_deref().unwrap_or_default();
            row.push(s(kinds.replace("tdigest", "TDigest").replace("uniq", "Uniq").replace(", ", ",")));
            out.push(row);
            meter::catch_up()?;
        }
    }
    for table in built_in(t, cx) {
        let (columns, TableRef { database, name }) = (built_in_columns(t, &table), table);
        let is_system = &*database == "system";
        for (i, (column, ty)) in columns.into_iter().enumerate() {
            let mut row = vec![s(&database), s(&name), s(&column), s(ty.to_string()), u(i as u64 + 1)];
            row.resize(16, Value::UInt(0));
            let alias = if is_system { t.alias(&name, &column) } else { None };
            let kind = if alias.is_some() { "ALIAS" } else { "" };
            for (at, text) in [(5, kind), (6, alias.unwrap_or("")), (10, ""), (15, "")] {
                if let Some(cell) = row.get_mut(at) {
                    *cell = s(text);
                }
            }
            row.extend(numbers_of(&ty));
            out.push(row);
        }
    }
    Ok(out)
}

/// Parts that this tenant may see. One with rows of other tenants tells their sizes. Of one that cannot be read nobody knows whose
/// it was: it is shown where all the others of the table are this tenant's.
pub(super) fn own_parts<'a>(cx: &SystemContext<'_>, parts: &'a [PartInfo]) -> impl Iterator<Item = &'a PartInfo> {
    let tenant = cx.session.tenant.tenant;
    let mut alone: HashMap<TableId, bool> = HashMap::new();
    for p in parts.iter().filter(|p| !p.lost) {
        *alone.entry(p.table).or_insert(true) &= p.tenant == Some(tenant);
    }
    // Where none can be read nobody knows whose rows were lost: who runs the server is told.
    let told = move |p: &PartInfo| alone.get(&p.table).copied().unwrap_or(tenant.is_operator());
    parts.iter().filter(move |p| if p.lost { told(p) } else { p.tenant == Some(tenant) })
}

/// None comes back by itself.
fn detached(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let catalog = &cx.engine.catalog;
    let all = catalog.databases().into_iter().flat_map(|d| catalog.detached(&d.name));
    Ok(all.map(|t| vec![s(&t.database), s(&t.name), uuid(t.uuid), s(""), flag(true)]).collect())
}

/// The value of a projection's setting: `true` is 1, but a text stays as it is written.
fn setting_of<'a>(p: &'a ProjectionDef, name: &str, value: &'a str) -> &'a str {
    let quoted = p.written_settings.get(name).and_then(|text| text.split_once('\'')?.1.strip_suffix('\''));
    match value {
        "true" => quoted.unwrap_or("1"),
        "false" => quoted.unwrap_or("0"),
        other => other,
    }
}

fn projections(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let mut out = Vec::new();
    for t in schemas(cx) {
        for p in &t.projections {
            let (aggregates, keys) = olly_query::ddl::projection_keys(&p.query);
            out.push(vec![
                s(&t.database),
                s(&t.name),
                s(&p.name),
                Value::Int(i64::from(aggregates)),
                Value::Array(keys.into_iter().map(|key| s(without_secrets(&key))).collect()),
                s(without_secrets(&if p.index.is_empty() {
                    olly_query::ddl::projection_text(p)
                } else {
                    p.index.clone()
                })),
                Value::Map(p.settings.iter().map(|(name, value)| (s(name), s(setting_of(p, name, value)))).collect()),
            ]);
        }
    }
    Ok(out)
}

/// Those of tables that there are; each is done when its statement is answered, and until then no part has changed.
fn mutations(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let list = |items: Vec<Value>| Value::Array(items.into());
    let by_id: HashMap<_, _> = schemas(cx).into_iter().map(|t| (t.id, t)).collect();
    let mut out = Vec::new();
    let tenant = cx.session.tenant.tenant;
    for m in cx.engine.mutations.list(tenant) {
        let table = by_id
            .get(&m.table)
            .filter(|t| m.tenant == tenant || olly_types::catalog::is_shared_table(&t.database, &t.name));
        let Some(t) = table else { continue };
        let waiting: Vec<Value> = match m.finished {
            Some(_) => Vec::new(),
            None => stored_parts(cx, m.table).iter().map(|p| s(p.id.to_string())).collect(),
        };
        let hindrance = cx.engine.snapshots.hindrance(m.table).filter(|_| m.finished.is_none());
        for command in &m.commands_to(tenant) {
            out.push(vec![
                s(&t.database),
                s(&t.name),
                s(m.id_to(tenant)),
                s(without_secrets(command)),
                seconds(m.created),
                m.finished.map_or(u(0u64), seconds),
                list(vec![s("")]),
                list(vec![Value::Int(m.number as i64)]),
                list(Vec::new()),
                list(waiting.clone()),
                Value::Int(waiting.len() as i64),
                Value::Map(Vec::new().into()),
                flag(m.finished.is_some()),
                flag(false),
                s(""),
                // It is tried again several times a second.
                hindrance.as_ref().map_or(u(0u64), |_| seconds(cx.engine.clock.now())),
                s(hindrance.as_ref().map_or("", |e| e.message.as_str())),
                s(hindrance.as_ref().map_or("", |e| e.code.name())),
            ]);
        }
    }
    Ok(out)
}
