//! `system.merge_tree_settings`, and its twin for replicated tables: the settings that a table may be given.

use super::{Table, Tables, flag, s};
use olly_query::ddl::table_settings::{FIXED, TableSetting, all};
use olly_query::engine::SystemContext;
use olly_types::{Result, Value};

const FILLED: &str = "name value default changed description min max disallowed_values readonly type is_obsolete tier";

pub(super) const TABLES: &[Table] = &[
    Table { name: "merge_tree_settings", filled: FILLED, rows },
    Table { name: "replicated_merge_tree_settings", filled: FILLED, rows },
];

fn rows(_: &Tables, _: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let row = |setting: &TableSetting| {
        let (name, ty, default) = (setting.name, setting.type_name, setting.default);
        let effect = match setting.accepted {
            _ if setting.works => "",
            true => "(accepted without effect)",
            false => "(this value only)",
        };
        let none = || Value::Null;
        let (empty, fixed) = (Value::Array([].into()), flag(FIXED.contains(&name)));
        vec![s(name), s(default), s(default), flag(false), s(effect), none(), none(), empty, fixed, s(ty)]
    };
    Ok(all().iter().map(row).collect())
}
