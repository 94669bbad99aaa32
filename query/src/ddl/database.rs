//! CREATE, ALTER and CHECK DATABASE.

use super::columns::text_of;
use super::{is_system, propose, uuids};
use crate::bind::table::unknown_table;
use crate::engine::execute::Outcome;
use crate::exec::QueryEnv;
use crate::sql::ast;
use crate::sql::display::write_literal;
use olly_types::catalog::CatalogCommand;
use olly_types::{Code, Error, Result};
use std::sync::Arc;

/// Engines of databases that ClickHouse has.
const DATABASE_ENGINES: &[&str] = &[
    "Atomic",
    "Backup",
    "DataLakeCatalog",
    "Dictionary",
    "Filesystem",
    "HDFS",
    "Lazy",
    "MaterializedPostgreSQL",
    "Memory",
    "MySQL",
    "Ordinary",
    "Overlay",
    "PostgreSQL",
    "Remote",
    "RemoteSecure",
    "Replicated",
    "S3",
    "Shared",
    "SQLite",
    "URL",
];

pub(super) fn create(env: &Arc<QueryEnv>, c: &ast::CreateDatabase) -> Result<Outcome> {
    let engine = c.engine.as_ref().map_or("Atomic", |e| e.name.as_str());
    if engine == "Ordinary" && !env.settings.bool_or("allow_deprecated_database_ordinary", false)? {
        let text = "Ordinary database engine is deprecated (see also allow_deprecated_database_ordinary setting)";
        return Err(Error::new(Code::UnknownDatabaseEngine, text));
    }
    if let Some(e) = &c.engine
        && (!["Atomic", "Memory", "Ordinary"].contains(&engine) || e.args.as_ref().is_some_and(|a| !a.is_empty()))
    {
        if DATABASE_ENGINES.contains(&e.name.as_str()) {
            return Err(Error::unsupported(format!("database engine {}", e.name)));
        }
        let near = crate::bind::hint(&e.name, DATABASE_ENGINES.iter().copied());
        return Err(Error::new(Code::UnknownDatabaseEngine, format!("Unknown database engine {}{near}", e.name)));
    }
    let settings = settings(c, engine)?;
    if engine != "Atomic" && uuids::wanted(c.uuid.as_deref())?.is_some() {
        return Err(Error::new(Code::IncorrectQuery, format!("{engine} database engine does not support UUID")));
    }
    let name = &c.name.value;
    if is_system(name) {
        if c.if_not_exists {
            return Ok(Outcome::Done);
        }
        return Err(Error::new(Code::DatabaseAlreadyExists, format!("Database {name} already exists")));
    }
    // Of a database that is there the catalog tells by its name.
    let given = c.uuid.as_deref().filter(|_| env.shared.catalog.database(name).is_none());
    propose(
        env,
        CatalogCommand::CreateDatabase {
            name: name.as_str().into(),
            uuid: uuids::new_uuid(env, given)?,
            if_not_exists: c.if_not_exists,
            comment: text_of(&c.comment),
            engine: if engine == "Atomic" { String::new() } else { engine.to_string() },
            settings,
        },
    )?;
    Ok(Outcome::Done)
}

/// SETTINGS as they are shown. `lazy_load_tables` is only recorded: it decides when ClickHouse opens a table, and no answer.
fn settings(c: &ast::CreateDatabase, engine: &str) -> Result<String> {
    let mut shown = String::new();
    for s in &c.settings {
        if engine == "Memory" {
            return Err(Error::new(Code::UnknownElementInAst, "Database engine `Memory` cannot have settings"));
        }
        match (s.name.as_str(), &s.value) {
            ("lazy_load_tables", ast::SettingValue::Literal(on @ (ast::Literal::UInt(_) | ast::Literal::Bool(_))))
                if c.engine.is_some() =>
            {
                shown = "lazy_load_tables = ".to_string();
                write_literal(&mut shown, on);
            }
            ("lazy_load_tables" | "disk" | "max_tables", _) if c.engine.is_some() => {
                return Err(Error::unsupported(format!("this value of setting {} of a database", s.name)));
            }
            _ => return Err(Error::new(Code::UnknownSetting, format!("Unknown database setting {}", s.name))),
        }
    }
    Ok(shown)
}

/// `ALTER DATABASE … MODIFY COMMENT`
pub(super) fn comment(env: &Arc<QueryEnv>, name: &str, comment: &[u8]) -> Result<Outcome> {
    if is_system(name) {
        return Err(Error::unsupported(format!("a comment of database {name}")));
    }
    check(env, name)?;
    let comment = String::from_utf8_lossy(comment).into_owned();
    propose(env, CatalogCommand::CommentDatabase { name: name.into(), comment }).map(|_| Outcome::Done)
}

/// ClickHouse looks further only into databases that are another server's.
pub(super) fn check(env: &QueryEnv, name: &str) -> Result<Outcome> {
    if env.shared.catalog.database(name).is_none() && !is_system(name) {
        return Err(unknown_table(env, name, ""));
    }
    Ok(Outcome::Done)
}
