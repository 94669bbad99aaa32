//! `system.merge_tree_settings`: the settings that a table may be given.

use super::{Table, Tables, flag, s};
use olly_query::ddl::table_settings::{TableSetting, all};
use olly_query::engine::SystemContext;
use olly_types::{Result, Value};

pub(super) const TABLES: &[Table] = &[Table {
    name: "merge_tree_settings",
    filled: "name value default changed description min max disallowed_values readonly type is_obsolete tier",
    rows,
}];

/// Those that do something here; the others say how ClickHouse lays out and merges what it stores.
const WORKS: &[&str] = &[
    "allow_nullable_key",
    "index_granularity",
    "max_bytes_to_merge_at_max_space_in_pool",
    "max_number_of_merges_with_ttl_in_pool",
    "min_age_to_force_merge_seconds",
    "non_replicated_deduplication_window",
    "replicated_deduplication_window",
];

fn rows(_: &Tables, _: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let row = |setting: &TableSetting| {
        let (name, ty, default) = (setting.name, setting.type_name, setting.default);
        let effect = match setting.accepted {
            _ if WORKS.contains(&name) => "",
            true => "(accepted without effect)",
            false => "(this value only)",
        };
        let none = || Value::Null;
        let empty = Value::Array([].into());
        vec![s(name), s(default), s(default), flag(false), s(effect), none(), none(), empty, flag(false), s(ty)]
    };
    Ok(all().iter().map(row).collect())
}
