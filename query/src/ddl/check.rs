//! CHECK TABLE, which reads the parts of tables through, and CHECK GRANT.

use crate::bind::table::find_any_table;
use crate::engine::execute::{Outcome, value_block};
use crate::exec::QueryEnv;
use crate::sql::ast;
use olly_types::partition::Partitions;
use olly_types::port::Verify;
use olly_types::schema::{Engine, TableSchema};
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// Whether the tables of an engine can be checked.
fn can_be(engine: Engine) -> bool {
    engine.has_rows() && !matches!(engine, Engine::Memory | Engine::Join | Engine::Set | Engine::File)
}

/// `name`: None means all tables.
pub(super) fn check(
    env: &Arc<QueryEnv>,
    name: Option<&ast::TableName>,
    partition: Option<&ast::Partition>,
) -> Result<Outcome> {
    let tables = match name {
        Some(name) => {
            let database = name.database.as_ref().map(|d| d.value.as_str());
            if super::is_system(database.unwrap_or(&env.database)) {
                let text = format!("Check query is not supported for System{} storage.", name.name.value);
                return Err(Error::new(Code::NotImplemented, text));
            }
            let table = find_any_table(env, name)?;
            if !can_be(table.engine) {
                let text = format!("Check query is not supported for {} storage.", table.engine.name());
                return Err(Error::new(Code::NotImplemented, text));
            }
            vec![table]
        }
        None => env.shared.catalog.all_tables().into_iter().filter(|t| can_be(t.engine)).collect(),
    };
    let mut rows: Vec<Vec<Value>> = Vec::new();
    for table in &tables {
        let which = partition.map(|p| super::which::which(env, table, p)).transpose()?.unwrap_or(Partitions::All);
        let tenant = env.session.tenant.tenant;
        let parts = env.shared.snapshots.parts_of(table.id).into_iter();
        // Of a part with rows of several tenants all are told what is damaged.
        let own = parts.filter(|p| p.tenant.is_none_or(|t| t == tenant));
        // Nobody knows the partition of one that is lost.
        let by_name = matches!(which, Partitions::Part(_));
        let own: Vec<_> = own.filter(|p| p.lost && !by_name || which.has(&p.partition, p.id)).collect();
        // Of a small table those that ClickHouse would have, while nothing is damaged.
        let mut shown = env.shown_parts(table.id).filter(|_| table.engine.is_merge_tree());
        shown.iter_mut().for_each(|parts| parts.retain(|p| p.is_meant(&which)));
        if let (Partitions::Part(name), true) = (&which, own.is_empty() && shown.as_ref().is_none_or(Vec::is_empty)) {
            return Err(Error::new(Code::BadDataPartName, format!("Unexpected part name: {name}.")));
        }
        let (first, mut sound) = (rows.len(), true);
        for part in own {
            env.cancel.check()?;
            let found = match env.shared.snapshots.verify_part(part.id, Verify::Rows) {
                // That says nothing of the part.
                Err(e) if matches!(e.code, Code::MemoryLimitExceeded | Code::CannotOpenFile) => return Err(e),
                found => found,
            };
            let message = found.as_ref().err().map_or(String::new(), |e| e.message.clone());
            sound &= found.is_ok();
            rows.push(row(table, name.is_none(), part.id.to_string(), found.is_ok(), message));
        }
        if let Some(parts) = shown.filter(|_| sound) {
            rows.truncate(first);
            rows.extend(parts.iter().map(|p| row(table, name.is_none(), p.name(), true, String::new())));
        }
    }
    let single = env.settings.bool_or("check_query_single_value_result", false)?;
    if single && name.is_some() {
        let passed = rows.iter().all(|row| row.get(1) == Some(&Value::UInt(1)));
        return value_block(&[("result", Type::UInt8)], &[vec![Value::UInt(u64::from(passed))]]).map(Outcome::Block);
    }
    let names = [("database", Type::String), ("table", Type::String)].into_iter().filter(|_| name.is_none());
    let columns = [("part_path", Type::String), ("is_passed", Type::UInt8), ("message", Type::String)];
    let columns: Vec<(&str, Type)> = names.chain(columns).collect();
    value_block(&columns, &rows).map(Outcome::Block)
}

/// What is told of a part; `named`: with its table, where several are looked at.
fn row(table: &TableSchema, named: bool, part: String, passed: bool, message: String) -> Vec<Value> {
    let names = [Value::bytes(&*table.database), Value::bytes(&*table.name)].into_iter().filter(|_| named);
    names.chain([Value::bytes(part), Value::UInt(u64::from(passed)), Value::bytes(message)]).collect()
}

/// An account may read all that it sees. What it may change depends on the table, and on whether its tenant shares that with others.
pub(super) fn grant(privileges: &[String]) -> Result<Outcome> {
    const READING: [&str; 7] =
        ["SELECT", "DICTGET", "SHOW", "SHOW DATABASES", "SHOW TABLES", "SHOW COLUMNS", "SHOW DICTIONARIES"];
    match privileges.iter().find(|name| !READING.contains(&name.as_str())) {
        Some(other) => Err(Error::unsupported(format!("CHECK GRANT {other}"))),
        None => value_block(&[("result", Type::UInt8)], &[vec![Value::UInt(1)]]).map(Outcome::Block),
    }
}
