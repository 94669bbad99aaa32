//! `system.dictionaries`: what their definitions say, and of loaded ones how much they hold and how they are asked.

use super::catalog::schemas;
use super::{Table, Tables, s, seconds, u, uuid};
use olly_query::ddl::dictionary::{definition, layout_of};
use olly_query::engine::SystemContext;
use olly_query::sql::ast::{ExprKind, Literal};
use olly_types::schema::Engine;
use olly_types::{Result, Value};

pub(super) const TABLES: &[Table] = &[Table {
    name: "dictionaries",
    filled: "database name uuid status origin type key.names key.types attribute.names attribute.types \
             bytes_allocated element_count source lifetime_min lifetime_max comment loading_start_time \
             last_successful_update_time error_count last_exception query_count found_rate hit_rate load_factor \
             loading_duration",
    rows: dictionaries,
}];

/// How ClickHouse calls a layout.
fn layout_name(layout: &str) -> &'static str {
    match layout {
        "CACHE" => "Cache",
        "COMPLEX_KEY_CACHE" => "ComplexKeyCache",
        "COMPLEX_KEY_DIRECT" => "ComplexKeyDirect",
        "COMPLEX_KEY_HASHED" => "ComplexKeyHashed",
        "COMPLEX_KEY_ARRAY" | "COMPLEX_KEY_HASHED_ARRAY" => "ComplexHashedArray",
        "COMPLEX_KEY_RANGE_HASHED" => "ComplexKeyRangeHashed",
        "COMPLEX_KEY_SPARSE_HASHED" => "ComplexKeySparseHashed",
        "DIRECT" => "Direct",
        "FLAT" => "Flat",
        "HASHED" => "Hashed",
        "HASHED_ARRAY" => "HashedArray",
        "IP_TRIE" => "Trie",
        "RANGE_HASHED" => "RangeHashed",
        "SPARSE_HASHED" => "SparseHashed",
        _ => "",
    }
}

fn dictionaries(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let mut out = Vec::new();
    for t in schemas(cx).iter().filter(|t| t.engine == Engine::Dictionary) {
        let d = definition(t)?;
        let names = |key: bool| {
            let ends: Vec<&str> = d.range.iter().flat_map(|(a, b)| [a.value.as_str(), b.value.as_str()]).collect();
            let is_key = |name: &str| d.primary_key.iter().any(|k| k.value == name);
            let wanted = d.attributes.iter().filter(|a| {
                let name = a.name.value.as_str();
                if key { is_key(name) } else { !is_key(name) && !ends.contains(&name) }
            });
            let type_of = |name: &str, written: &str| match t.column_named(name) {
                Some(column) if key => s(column.ty.to_string()),
                _ => s(written),
            };
            let (names, types): (Vec<Value>, Vec<Value>) =
                wanted.map(|a| (s(&a.name.value), type_of(&a.name.value, &a.data_type.text))).unzip();
            (Value::Array(names.into()), Value::Array(types.into()))
        };
        let ((keys, key_types), (attributes, attribute_types)) = (names(true), names(false));
        // Until its first use ClickHouse says of a dictionary only what its columns are.
        let status = cx.engine.dictionaries.status(cx.session.tenant.tenant, t.id);
        let (loaded, failed) = (status.loaded, status.failed);
        let (rows, bytes, at) =
            loaded.as_ref().map_or((0, 0, u(0u64)), |l| (l.rows.len(), l.rows.bytes(), seconds(l.at)));
        let known = |text: String| if loaded.is_some() { text } else { String::new() };
        let argument = |name: &str| {
            let found = d.source.iter().flat_map(|source| &source.args).find(|(n, _)| n == name)?;
            match &found.1.kind {
                ExprKind::Literal(Literal::String(text)) => Some(String::from_utf8_lossy(text).into_owned()),
                ExprKind::Identifier(parts) => {
                    Some(parts.iter().map(|p| p.value.as_str()).collect::<Vec<_>>().join("."))
                }
                _ => None,
            }
        };
        let table = argument("TABLE").unwrap_or_default();
        let database = argument("DB").unwrap_or_else(|| t.database.to_string());
        let source = match argument("WHERE") {
            _ if d.source.as_ref().is_some_and(|source| source.name == "NULL") => "Null".to_string(),
            Some(condition) => format!("ClickHouse: {database}.{table}, where: {condition}"),
            None => format!("ClickHouse: {database}.{table}"),
        };
        let layout = layout_name(layout_of(&d));
        let lifetime = d.lifetime.filter(|_| loaded.is_some()).unwrap_or_default();
        let (asked, found) = loaded.as_ref().map_or((0, 0.0), |l| l.rows.asked());
        let is_direct = layout.ends_with("Direct");
        out.push(vec![
            s(&t.database),
            s(&t.name),
            uuid(t.uuid),
            // LOADED; else FAILED or NOT_LOADED.
            Value::Int(if loaded.is_some() { 1 } else { 2 * i64::from(failed.is_some()) }),
            s(::uuid::Uuid::from_u128(t.uuid).to_string()),
            s(known(layout.to_string())),
            keys,
            key_types,
            attributes,
            attribute_types,
            u(bytes),
            // It stands for its source.
            u(if is_direct { 0 } else { rows as u64 }),
            s(known(source)),
            u(lifetime.0),
            u(lifetime.1),
            s(&t.comment),
            at.clone(),
            at,
            u(failed.as_ref().map_or(0, |(count, _)| *count)),
            s(failed.map(|(_, error)| error.to_string()).unwrap_or_default()),
            u(asked),
            Value::Float(found),
            // 1 of all that are no caches, as in ClickHouse. A cache keeps nothing from one query to the next.
            Value::Float(if loaded.is_some() && !layout.ends_with("Cache") { 1.0 } else { 0.0 }),
            Value::Float(loaded.as_ref().filter(|_| !is_direct).map_or(0.0, |l| l.rows.load_factor())),
            Value::Float(loaded.as_ref().map_or(0.0, |l| l.took.as_secs_f64())),
        ]);
    }
    Ok(out)
}
