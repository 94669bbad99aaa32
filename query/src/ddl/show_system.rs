//! SHOW statements that are queries over the system's tables, as ClickHouse has them.

use crate::exec::QueryEnv;
use crate::sql::ast::{Expr, Ident, LikeFilter, ShowFilter, TableName};
use crate::sql::display::format_expr;
use olly_types::text::quote;

/// The condition that a LIKE or a WHERE puts on the rows, and a LIMIT behind `order`.
fn filtered(text: String, name: &str, f: &ShowFilter, order: &str) -> String {
    let like = |like: &LikeFilter| super::show::like_condition(name, like);
    let mut out = format!("SELECT * FROM ({text})");
    let conditions: Vec<String> = f.like.iter().map(like).chain(f.filter.iter().map(format_expr)).collect();
    if !conditions.is_empty() {
        out.push_str(&format!(" WHERE ({})", conditions.join(") AND (")));
    }
    out.push_str(order);
    if let Some(limit) = &f.limit {
        out.push_str(&format!(" LIMIT {}", format_expr(limit)));
    }
    out
}

/// `database = … AND {table} = …`
fn of_table(env: &QueryEnv, name: &TableName, table: &str) -> String {
    let database = name.database.as_ref().map_or(&*env.database, |d: &Ident| d.value.as_str());
    format!("database = {} AND {table} = {}", quote(database), quote(&name.name.value))
}

pub(super) fn columns(env: &QueryEnv, table: &TableName, full: bool, filter: &ShowFilter) -> String {
    let more = if full { ", NULL AS collation, comment, '' AS privileges" } else { "" };
    let text = format!(
        "SELECT name AS field, type, if(match(type, '^(LowCardinality.)?Nullable'), 'YES', 'NO') AS `null`, \
         trim(concat(if(is_in_primary_key, 'PRI ', ''), if(is_in_sorting_key, 'SOR', ''))) AS key, \
         if(default_kind IN ('ALIAS', 'DEFAULT', 'MATERIALIZED'), default_expression, NULL) AS default, '' AS extra{more} \
         FROM system.columns WHERE {}",
        of_table(env, table, "table")
    );
    filtered(text, "field", filter, " ORDER BY field, type, `null`, key, default, extra")
}

pub(super) fn indexes(env: &QueryEnv, table: &TableName, filter: &Option<Expr>) -> String {
    let missing = "NULL AS sub_part, NULL AS packed, NULL AS `null`";
    let text = format!(
        "SELECT name AS table, 1 AS non_unique, 'PRIMARY' AS key_name, toUInt64(part.1) AS seq_in_index, part.2 AS pk_col, \
         CAST('A', 'Nullable(String)') AS collation, 0 AS cardinality, {missing}, 'PRIMARY' AS index_type, '' AS comment, \
         '' AS index_comment, 'YES' AS visible, '' AS expression \
         FROM (SELECT name, splitByString(', ', primary_key) AS keys, arrayJoin(arrayZip(arrayEnumerate(keys), keys)) AS part \
         FROM system.tables WHERE {}) \
         UNION ALL SELECT table, 1, name, toUInt64(1), '', CAST(NULL, 'Nullable(String)'), 0, {missing}, upper(type), '', '', \
         'YES', expr FROM system.data_skipping_indices WHERE {}",
        of_table(env, table, "name"),
        of_table(env, table, "table")
    );
    let filter = ShowFilter { like: None, filter: filter.clone(), limit: None };
    filtered(text, "key_name", &filter, " ORDER BY index_type, expression, seq_in_index")
}

pub(super) fn merges(filter: &ShowFilter) -> String {
    let text = "SELECT table, database, if(m.progress = 0, NULL, round(m.elapsed / m.progress - m.elapsed, 2)) AS estimate_complete, \
                round(m.elapsed, 2) AS elapsed, round(m.progress * 100, 2) AS progress, is_mutation, \
                formatReadableSize(total_size_bytes_compressed) AS size_compressed, \
                formatReadableSize(m.memory_usage) AS memory_usage FROM system.merges AS m";
    filtered(text.to_string(), "table", filter, " ORDER BY elapsed DESC")
}

pub(super) fn clusters(filter: &ShowFilter) -> String {
    filtered("SELECT DISTINCT cluster FROM system.clusters".to_string(), "cluster", filter, " ORDER BY cluster")
}

/// Accounts, what belongs to them, and caches of files, by the words behind SHOW.
pub(super) fn access(what: &str) -> Option<&'static str> {
    Some(match what {
        "USERS" => "SELECT name FROM system.users ORDER BY name",
        "ROLES" => "SELECT name FROM system.roles ORDER BY name",
        "CURRENT ROLES" => {
            "SELECT role_name, with_admin_option, is_default FROM system.current_roles ORDER BY role_name"
        }
        "ENABLED ROLES" => {
            "SELECT role_name, with_admin_option, is_current, is_default FROM system.enabled_roles ORDER BY role_name"
        }
        "PROFILES" | "SETTINGS PROFILES" => "SELECT name FROM system.settings_profiles ORDER BY name",
        "POLICIES" | "ROW POLICIES" => "SELECT name FROM system.row_policies ORDER BY name",
        "FILESYSTEM CACHES" => "SELECT cache_name AS Caches FROM system.filesystem_cache_settings",
        "QUOTAS" => "SELECT name FROM system.quotas ORDER BY name",
        _ => return None,
    })
}

pub(super) fn cluster(name: &str) -> String {
    format!(
        "SELECT cluster, shard_num, replica_num, host_name, host_address, port FROM system.clusters WHERE cluster = {} \
         ORDER BY cluster, shard_num, replica_num, host_name, host_address, port",
        quote(name)
    )
}
