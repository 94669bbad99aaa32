//! Commands of the cluster's catalog and what they answer; the state machine itself is the `catalog` crate.

use crate::ids::{TableId, UnixNanos};
use crate::schema::{TableRef, TableSchema};
use crate::{Code, Error};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The database that every tenant has, with the tables that OTLP fills.
pub const SHARED_DATABASE: &str = "default";

/// Tables of [`SHARED_DATABASE`] that OTLP fills: one physical table each for all tenants, who see their own rows (DESIGN D10,
/// D21).
pub const SHARED_TABLES: &[&str] = &[
    "otel_logs",
    "otel_traces",
    "otel_traces_trace_id_ts",
    "otel_metrics_gauge",
    "otel_metrics_sum",
    "otel_metrics_histogram",
    "otel_metrics_exponential_histogram",
    "otel_metrics_summary",
];

/// Whether a name is that of one of [`SHARED_TABLES`].
pub fn is_shared_table(database: &str, name: &str) -> bool {
    database == SHARED_DATABASE && SHARED_TABLES.contains(&name)
}

/// 57, for who wants a name that a table has.
pub fn name_is_taken(database: &str, name: &str, detached: bool) -> Error {
    let state = if detached { " (detached)" } else { "" };
    Error::new(Code::TableAlreadyExists, format!("Table {database}.{name} already exists{state}"))
}

/// A database.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Database {
    pub name: Arc<str>,
    pub uuid: u128,
    #[serde(default)]
    pub comment: String,
    /// As it was asked for, and is shown: all work as one. Empty: Atomic.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub engine: String,
    /// What follows SETTINGS: recorded and shown.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub settings: String,
}

/// A change of the catalog. Names are checked by the state machine, ids are given by it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub enum CatalogCommand {
    /// First command of a cluster: fixes the number of data groups (DESIGN D21).
    Initialize {
        cluster: u128,
        data_groups: u32,
    },
    CreateDatabase {
        name: Arc<str>,
        uuid: u128,
        if_not_exists: bool,
        comment: String,
        #[serde(default, skip_serializing_if = "String::is_empty")]
        engine: String,
        #[serde(default, skip_serializing_if = "String::is_empty")]
        settings: String,
    },
    DropDatabase {
        name: Arc<str>,
        if_exists: bool,
    },
    /// `table.id` and `table.version` are ignored and given by the catalog.
    CreateTable {
        table: Box<TableSchema>,
        if_not_exists: bool,
    },
    DropTable {
        database: Arc<str>,
        name: Arc<str>,
        if_exists: bool,
    },
    /// Replaces the schema of an existing table; `table.version` must be the present one plus one.
    AlterTable {
        table: Box<TableSchema>,
    },
    /// Gives tables other names, one after the other; with `exchange` those of a pair swap theirs.
    RenameTables {
        moves: Vec<(TableRef, TableRef)>,
        exchange: bool,
    },
    RenameDatabase {
        from: Arc<str>,
        to: Arc<str>,
    },
    CommentDatabase {
        name: Arc<str>,
        comment: String,
    },
    /// Hides a table, or shows it again (`back`).
    DetachTable {
        table: TableRef,
        back: bool,
    },
    /// A function that is a lambda's text.
    CreateFunction {
        name: Arc<str>,
        lambda: Arc<str>,
        if_not_exists: bool,
        or_replace: bool,
    },
    DropFunction {
        name: Arc<str>,
        if_exists: bool,
    },
    /// All of these in turn, or none where one fails.
    Together(Vec<CatalogCommand>),
}

impl CatalogCommand {
    /// Notes the proposer's time in the tables that it defines.
    pub fn stamp(&mut self, now: UnixNanos) {
        match self {
            CatalogCommand::CreateTable { table, .. } | CatalogCommand::AlterTable { table } => {
                table.defined_at = Some(now)
            }
            CatalogCommand::Together(commands) => commands.iter_mut().for_each(|command| command.stamp(now)),
            _ => {}
        }
    }
}

/// What a catalog command did; the data groups are told next (DESIGN D20).
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum CatalogEffect {
    /// Nothing changed (IF [NOT] EXISTS).
    None,
    Created(Arc<TableSchema>),
    Altered(Arc<TableSchema>),
    Dropped(Vec<TableId>),
    /// What has no rows: a database, a function.
    Database,
    Several(Vec<CatalogEffect>),
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::schema::ViewDef;
    use crate::{ColumnDef, Type};

    #[test]
    fn a_field_of_a_later_build_is_refused_in_every_object() {
        let table = TableSchema::plain(TableId(1), "t", vec![ColumnDef::plain(1, "a", Type::UInt8)]);
        let command = CatalogCommand::CreateTable { table: Box::new(table), if_not_exists: false };
        let text = serde_json::to_string(&command).unwrap();
        assert_eq!(serde_json::from_str::<CatalogCommand>(&text).unwrap(), command);
        for (at, _) in text.match_indices("{\"") {
            let later = format!("{}{{\"later\":1,{}", &text[..at], &text[at + 1..]);
            let error = serde_json::from_str::<CatalogCommand>(&later).expect_err(&later);
            assert!(error.to_string().contains("later"), "{error}");
        }
    }

    #[test]
    fn a_view_of_a_later_edition_is_refused() {
        let edition = |text: &str| serde_json::from_str::<ViewDef>(text).map(|view| view.edition);
        assert_eq!(edition("{}").unwrap(), None);
        assert_eq!(edition(r#"{"edition":1}"#).unwrap(), Some(1));
        let error = edition(&format!(r#"{{"edition":{}}}"#, ViewDef::EDITION + 1)).unwrap_err();
        assert!(error.to_string().contains("a later build wrote"), "{error}");
    }
}
