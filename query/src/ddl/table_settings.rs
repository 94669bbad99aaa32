//! The settings that a MergeTree table may be given: all names of ClickHouse's (26.9).
//!
//! [`olly_types::schema::TableSchema::setting`] reads `index_granularity` (parts), those that loosen the checks of keys (CREATE), the
//! windows of deduplication (INSERT), `min_age_to_force_merge_seconds` (folding merges), `merge_with_ttl_timeout` and
//! `ttl_only_drop_parts` (TTL merges), `materialize_ttl_recalculate_only` (ALTER), `max_partitions_to_read` (SELECT),
//! those that forbid statements (`guards.rs`) or keep room on the disk (INSERT), and the limits that forbid merges in the background:
//! `max_bytes_to_merge_at_max_space_in_pool`, `max_number_of_merges_with_ttl_in_pool`. The others decide how ClickHouse lays out,
//! merges and throttles, are recorded, and change no answer; those that would are taken at their default only.

use crate::exec::QueryEnv;
use crate::settings::Enumeration;
use crate::sql::ast;
use olly_types::schema::TableSchema;
use olly_types::text::parse_size;
use olly_types::{Code, Error, Result, Type};
use std::collections::BTreeMap;
use std::sync::OnceLock;

/// A setting of a table.
#[derive(Clone, Copy, Debug)]
pub struct TableSetting {
    pub name: &'static str,
    pub type_name: &'static str,
    pub default: &'static str,
    /// Whether it may have another value than the default.
    pub accepted: bool,
    /// Whether that does something here.
    pub works: bool,
}

/// Those by which parts are made: no ALTER changes them.
pub const FIXED: [&str; 3] = ["index_granularity", "index_granularity_bytes", "enable_mixed_granularity_parts"];

/// Name, type, effect (`*`: works, `+`: accepted without effect, `-`: its default only), default.
const ALL: &str = include_str!("table_settings.tsv");

/// All settings, by name.
pub fn all() -> &'static [TableSetting] {
    static PARSED: OnceLock<Vec<TableSetting>> = OnceLock::new();
    PARSED.get_or_init(|| {
        let setting = |line: &'static str| {
            let mut cells = line.split('\t');
            let mut cell = || cells.next().unwrap_or_default();
            let (name, type_name, effect, default) = (cell(), cell(), cell(), cell());
            TableSetting { name, type_name, default, accepted: effect != "-", works: effect == "*" }
        };
        ALL.lines().map(setting).collect()
    })
}

/// A setting by its name, or by one that it had. A table keeps the name that it was given.
pub(super) fn find(name: &str) -> Option<&'static TableSetting> {
    let name = if name == "allow_experimental_block_number_column" { "enable_block_number_column" } else { name };
    all().iter().find(|known| known.name == name)
}

/// Whether a table has turned a setting on, under any of its names.
pub(super) fn is_on(table: &TableSchema, setting: &str) -> bool {
    table.settings.iter().any(|(name, _)| find(name).is_some_and(|known| known.name == setting) && table.is_on(name))
}

/// Moves what is a setting of queries alone from the SETTINGS of a new table to the statement's, as ClickHouse does:
/// `… ENGINE = MergeTree ORDER BY a SETTINGS flatten_nested = 0`.
pub fn take_those_of_queries(statement: &mut ast::Statement) {
    let (engine, settings) = match &mut statement.kind {
        ast::StatementKind::CreateTable(c) => (&c.storage.engine, &mut c.storage.settings),
        // Other views have no table of their own, and no such clause.
        ast::StatementKind::CreateView(c) if c.materialized && c.to.is_none() => {
            (&c.storage.engine, &mut c.storage.settings)
        }
        ast::StatementKind::CreateDatabase(c) => (&c.engine, &mut c.settings),
        _ => return,
    };
    // Join's own settings have names of those of queries.
    if engine.as_ref().is_some_and(|e| e.name == "Join") {
        return;
    }
    let is_of_query = |s: &ast::SettingChange| {
        all().iter().all(|known| known.name != s.name) && crate::settings::find(&s.name).is_some()
    };
    statement.settings.extend(settings.iter().filter(|s| is_of_query(s)).cloned());
    // File records them too; as the statement's they are checked.
    let is_file = engine.as_ref().is_some_and(|e| e.name == "File");
    settings.retain(|s| !is_of_query(s) || is_file && matches!(s.value, ast::SettingValue::Literal(_)));
}

/// Puts their values in the place of parameters.
pub(super) fn give_values(env: &QueryEnv, changes: &mut [ast::SettingChange]) -> Result<()> {
    for change in changes {
        let ast::SettingValue::Parameter(p) = &change.value else { continue };
        let Some(text) = env.parameters.get(&p.name) else {
            return Err(Error::new(Code::UnknownQueryParameter, format!("Substitution `{}` is not set", p.name)));
        };
        let is_number = Type::parse(&p.data_type.text).is_ok_and(|ty| ty.base().is_number());
        let number = crate::sql::expression_of(text).ok().filter(|_| is_number && text.parse::<f64>().is_ok());
        let literal = match (text.parse::<bool>(), number.map(|e| e.kind)) {
            (Ok(on), _) => ast::Literal::Bool(on),
            (_, Some(ast::ExprKind::Literal(number))) => number,
            _ => ast::Literal::String(text.clone().into_bytes()),
        };
        change.value = ast::SettingValue::Literal(literal);
    }
    Ok(())
}

/// There is one storage policy.
pub(super) fn policy(name: &str) -> Result<()> {
    if name == "default" {
        return Ok(());
    }
    Err(Error::new(Code::UnknownPolicy, format!("Unknown storage policy `{name}`")))
}

/// SETTINGS of a table, each with its value as it is kept.
pub(super) fn settings(changes: &[ast::SettingChange]) -> Result<Vec<(String, String)>> {
    let mut out = Vec::new();
    for s in changes {
        let Some(known) = find(&s.name) else {
            let near = crate::bind::hint(&s.name, all().iter().map(|k| k.name));
            let text = format!("Unknown setting '{}' of engine MergeTree{near}", s.name);
            return Err(Error::new(Code::UnknownSetting, text));
        };
        if s.alone && known.type_name != "Bool" {
            return Err(crate::settings::without_value(known.name, known.type_name));
        }
        let mut value = match &s.value {
            ast::SettingValue::Literal(ast::Literal::Bool(b)) => b.to_string(),
            // It is shown as a float: `1.`
            ast::SettingValue::Literal(l @ ast::Literal::Float(_)) if known.type_name == "Float" => {
                let mut text = String::new();
                crate::sql::display::write_literal(&mut text, l);
                text
            }
            ast::SettingValue::Literal(l) => crate::engine::setting_clauses::setting_text(l),
            ast::SettingValue::Default => continue,
            _ => return Err(Error::unsupported(format!("setting {} that is no literal", s.name))),
        };
        if known.type_name == "Bool" {
            value.make_ascii_lowercase();
        }
        in_range(s, known.type_name, &value)?;
        let number = ["Bool", "Float", "Int", "Milliseconds", "NonZeroUInt64", "Seconds", "UInt32", "UInt64"]
            .iter()
            .any(|t| known.type_name.starts_with(t) && known.type_name != "UInt64Auto");
        if number && value.parse::<f64>().is_err() && parse_size(&value).is_none() {
            let text = format!("Cannot parse value '{value}' of setting {} as a number", s.name);
            return Err(Error::new(Code::CannotParseInputAssertionFailed, text));
        }
        if s.name == "storage_policy" {
            policy(&value)?;
        }
        if s.name.ends_with("_compression_codec") && !value.is_empty() {
            super::codecs::check_setting(&value)?;
        }
        let same = value == known.default
            || s.name == "disk" && value == "default"
            || value == "false" && known.default == "0"
            || value == "true" && known.default == "1";
        if !known.accepted && !same {
            let text = format!("setting {} = {value} of a table (only '{}' is)", s.name, known.default);
            return Err(Error::unsupported(text));
        }
        // Parts are made by it.
        if s.name == "index_granularity" && parse_size(&value).unwrap_or(0) == 0 {
            return Err(Error::new(Code::BadArguments, format!("index_granularity: value {value} makes no sense")));
        }
        out.push((s.name.clone(), value));
    }
    Ok(out)
}

/// Refuses a value that the setting's type does not have. ClickHouse reads one that is in quotes, and converts another.
pub(super) fn in_range(setting: &ast::SettingChange, type_name: &str, value: &str) -> Result<()> {
    let (size, quoted) =
        (parse_size(value), matches!(setting.value, ast::SettingValue::Literal(ast::Literal::String(_))));
    let code = match type_name {
        "Bool" if matches!(value, "0" | "1" | "false" | "true") => return Ok(()),
        "Bool" if quoted => Code::CannotParseBool,
        "Bool" => Code::CannotConvertType,
        "NonZeroUInt64" if size == Some(0) => Code::BadArguments,
        "NonZeroUInt64" | "UInt32" | "UInt64" if size.is_none() => match value.parse::<f64>() {
            Ok(_) if quoted && value.starts_with('-') => Code::CannotParseNumber,
            Ok(_) if quoted => Code::CannotParseInputAssertionFailed,
            Ok(number) if !(0.0..1.8e19).contains(&number) => Code::CannotConvertType,
            _ => return Ok(()),
        },
        other => return Enumeration::of(other).map_or(Ok(()), |words| words.check(value)),
    };
    Err(Error::new(code, format!("Value '{value}' of setting {} is no {type_name}", setting.name)))
}

/// Refuses granules of fewer bytes than the table's own least.
pub(super) fn check_granule_bytes(table: &TableSchema) -> Result<()> {
    let value = |name| table.setting(name).or(find(name).map(|known| known.default)).and_then(parse_size);
    match (value("index_granularity_bytes"), value("min_index_granularity_bytes")) {
        (Some(bytes @ 1..), Some(least)) if bytes < least => {
            let text = format!(
                "index_granularity_bytes: {bytes} is lower than specified min_index_granularity_bytes: {least}"
            );
            Err(Error::new(Code::BadArguments, text))
        }
        _ => Ok(()),
    }
}

/// Gives a MergeTree table the `index_granularity` that ClickHouse writes out, where it has none.
pub(super) fn note_granularity(table: &mut TableSchema) {
    if table.engine.is_merge_tree() && table.setting("index_granularity").is_none() {
        table.settings.push(("index_granularity".into(), "8192".into()));
    }
}

/// Notes how settings are written, where their values as they are `kept` do not tell it.
pub(super) fn note_written(
    written: &mut BTreeMap<String, String>,
    kept: &[(String, String)],
    changes: &[ast::SettingChange],
) {
    for s in changes {
        let ast::SettingValue::Literal(value) = &s.value else { continue };
        written.remove(&s.name);
        let mut text = s.name.clone();
        if !s.alone {
            text.push_str(" = ");
            crate::sql::display::write_literal(&mut text, value);
        }
        let differs = kept.iter().any(|(name, own)| *name == s.name && text != super::text::setting(name, own));
        if differs && (s.alone || matches!(value, ast::Literal::String(_))) {
            written.insert(s.name.clone(), text);
        }
    }
}

/// `MODIFY SETTING` of a table or a column. `given`: the values of the `changes`; one that is made DEFAULT goes, as with RESET.
pub(super) fn modify(
    kept: &mut Vec<(String, String)>,
    written: &mut BTreeMap<String, String>,
    given: Vec<(String, String)>,
    changes: &[ast::SettingChange],
) {
    for reset in changes.iter().filter(|s| matches!(s.value, ast::SettingValue::Default)) {
        kept.retain(|(name, _)| *name != reset.name);
        written.remove(&reset.name);
    }
    for (name, value) in given {
        match kept.iter_mut().rfind(|(own, _)| *own == name) {
            Some(own) => own.1 = value,
            None => kept.push((name, value)),
        }
    }
    note_written(written, kept, changes);
}

/// SETTINGS of a column, as those of a table.
pub(super) fn of_column(changes: &[ast::SettingChange]) -> Result<Vec<(String, String)>> {
    const KNOWN: [&str; 2] = ["max_compress_block_size", "min_compress_block_size"];
    if let Some(other) = changes.iter().find(|s| !KNOWN.contains(&s.name.as_str())) {
        let (name, known) = (&other.name, KNOWN.join(", "));
        let text = format!("Setting {name} is unknown or not supported at column level, supported settings: {known}");
        return Err(Error::new(Code::UnknownSetting, text));
    }
    settings(changes)
}

/// WITH SETTINGS of a projection: those of a table that say how a part is laid out.
pub(super) fn of_projection(changes: &[ast::SettingChange]) -> Result<Vec<(String, String)>> {
    const FAMILIES: [&str; 6] = [
        "index_granularity",
        "_compress_block_size",
        "_for_wide_part",
        "serialization",
        "add_minmax_index_for_",
        "write_marks_for_substreams",
    ];
    let is_meant =
        |name: &str| name == "replace_long_file_name_to_hash" || FAMILIES.iter().any(|family| name.contains(family));
    let is_known = |name: &str| all().iter().any(|known| known.name == name);
    if let Some(other) = changes.iter().find(|s| is_known(&s.name) && !is_meant(&s.name)) {
        return Err(Error::new(Code::BadArguments, format!("Setting {} is not allowed for projections", other.name)));
    }
    settings(changes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_sorted_and_unique() {
        assert!(all().len() > 360);
        assert!(all().windows(2).all(|w| w[0].name < w[1].name));
    }
}
