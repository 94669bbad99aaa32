//! How long the default tables keep their rows: what a start gives them, and the tables that it makes.
//!
//! Invariant: a TTL gets shorter only at a start whose flag is lower than that of the start before.

use super::{DATABASE, TABLES, TableDef, uuid_of};
use olly_types::catalog::{CatalogCommand, Database};
use olly_types::port::{CatalogView, Proposer};
use olly_types::schema::{TableSchema, Ttl};
use olly_types::{Code, Result, SchemaVersion};
use std::sync::Arc;

/// How long rows are kept, in seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retention {
    pub logs: i64,
    pub traces: i64,
    pub metrics: i64,
}

impl Retention {
    /// What the last start had for each signal, and the default where none of its tables has noted that. The server's own tables are
    /// believed first, and of these those that have their names: earlier builds told no others.
    pub fn noted(catalog: &dyn CatalogView) -> Retention {
        let all = catalog.all_with_detached();
        let of = |tables: &[&TableDef], default: i64| {
            let notes = |def: &TableDef| -> Vec<_> {
                let own = all.iter().filter(|t| def.is_origin_of(t) || def.names(t));
                own.filter_map(|t| Some((def.is_origin_of(t), def.names(t), t.retention?))).collect()
            };
            tables.iter().flat_map(|def| notes(def)).max().map_or(default, |(.., seconds)| seconds)
        };
        let ([logs, traces, trace_ids, metrics @ ..], default) = (TABLES, Retention::default());
        Retention {
            logs: of(&[logs], default.logs),
            traces: of(&[traces, trace_ids], default.traces),
            metrics: of(&metrics, default.metrics),
        }
    }
}

impl Default for Retention {
    fn default() -> Self {
        const MONTH: i64 = 30 * 86_400;
        Retention { logs: MONTH, traces: MONTH, metrics: MONTH }
    }
}

/// The longest retention that is added to a DateTime, which ends in 2106: a sum beyond that wraps into the past, and its row would go.
const NARROW_RETENTION: i64 = 30 * 365 * 86_400;

/// `TTL` as the exporter writes it.
pub(super) fn ttl_text(column: &str, seconds: i64) -> String {
    let time =
        if seconds > NARROW_RETENTION { format!("toDateTime64({column}, 0)") } else { format!("toDateTime({column})") };
    format!("{time} + {}", interval_text(seconds))
}

fn interval_text(seconds: i64) -> String {
    let (unit, n) = match seconds {
        s if s % 86_400 == 0 => ("Day", s / 86_400),
        s if s % 3_600 == 0 => ("Hour", s / 3_600),
        s if s % 60 == 0 => ("Minute", s / 60),
        s => ("Second", s),
    };
    format!("toInterval{unit}({n})")
}

/// Whether a table has the long retention of `wanted` as earlier versions wrote it: added to a DateTime, where it may wrap.
fn wraps(present: &TableSchema, wanted: &TableSchema) -> bool {
    let Some(ttl) = wanted.ttl.as_ref().filter(|ttl| ttl.seconds > NARROW_RETENTION) else { return false };
    let Some(time) = wanted.column(ttl.column) else { return false };
    present.ttl_text == format!("toDateTime({}) + {}", time.name, interval_text(ttl.seconds))
}

/// A table that has noted the retention of `wanted`; None where it has already. It gets that TTL too, if it is the server's own and in
/// its place.
fn retained(present: &TableSchema, wanted: TableSchema) -> Option<TableSchema> {
    let may_be_raised = present.retention < wanted.retention;
    // Who has detached it may want to keep its rows from a lower one.
    let is_in_place = (present.uuid, present.table_ref()) == (wanted.uuid, wanted.table_ref())
        && (!present.detached || may_be_raised);
    if present.retention == wanted.retention && !(is_in_place && wraps(present, &wanted)) {
        return None;
    }
    let noted = noting(present, wanted.retention);
    let ttl = present.event_time.zip(wanted.ttl).map(|(column, ttl)| Ttl { column, seconds: ttl.seconds });
    // Who raises the retention means to lose no row. Earlier versions did not note whether it is raised.
    let takes_none =
        |ttl: &Ttl| present.ttl.as_ref().is_some_and(|own| own.column == ttl.column && own.seconds <= ttl.seconds);
    let Some(ttl) = ttl.filter(|ttl| is_in_place && (!may_be_raised || takes_none(ttl))) else {
        return Some(noted);
    };
    if present.ttl_text != wanted.ttl_text {
        tracing::warn!(table = &*present.name, from = %present.ttl_text, to = %wanted.ttl_text, "the configured retention has changed");
    }
    Some(TableSchema {
        ttl: Some(ttl),
        earlier_ttls: Vec::new(),
        grouped_mark: None,
        ttl_text: wanted.ttl_text,
        ..noted
    })
}

/// Any table as it is to be from this start on; None: as it is.
fn for_start(present: &TableSchema, retention: &Retention) -> Result<Option<TableSchema>> {
    // One may have the name of another.
    let own = TABLES.into_iter().find(|def| def.is_origin_of(present));
    let Some(def) = own.or_else(|| TABLES.into_iter().find(|def| def.names(present))) else {
        // It has had such a name, and may get it again when its note is that of no last start.
        return Ok(present.retention.map(|_| noting(present, None)));
    };
    let wanted = def.schema(retention)?;
    let next = retained(present, wanted.clone());
    if def.names(present) && next.as_ref().unwrap_or(present).ttl_text != wanted.ttl_text {
        tracing::warn!(table = def.name, kept = %present.ttl_text, configured = %wanted.ttl_text, "the table keeps its own TTL, by which rows may go sooner or later than configured: ALTER TABLE … MODIFY TTL changes it");
    }
    Ok(next)
}

fn noting(present: &TableSchema, retention: Option<i64>) -> TableSchema {
    TableSchema { version: SchemaVersion(present.version.0 + 1), retention, ..present.clone() }
}

/// For a start: tells the default tables the configured retention, and [creates those that are missing](create_missing). All
/// [note it](retained), so that the next start knows whether it has changed: a TTL that a statement gave holds until then.
///
/// # Errors
/// [`Code::NotEnoughSpace`]: the disk is too full to create tables. The others have their retention, which may give space back.
pub async fn ensure_schema(proposer: &dyn Proposer, catalog: &dyn CatalogView, retention: &Retention) -> Result<()> {
    for present in catalog.all_with_detached().into_iter().filter(|t| t.view.is_none()) {
        let Some(table) = for_start(&present, retention)? else { continue };
        let only_notes = table.ttl_text == present.ttl_text;
        match proposer.ddl(CatalogCommand::AlterTable { table: Box::new(table) }).await {
            Err(error) if only_notes && error.code == Code::LimitExceeded => {
                tracing::warn!(table = %present.table_ref(), %error, "the table cannot note the retention: give the flag at each start");
            }
            done => drop(done?),
        }
    }
    create_missing(proposer, catalog, retention).await
}

/// Creates the default tables that are missing; returns when all data groups know them. The others stay as they are: one may have come
/// back under its name with another retention than this start has.
pub(crate) async fn create_missing(
    proposer: &dyn Proposer,
    catalog: &dyn CatalogView,
    retention: &Retention,
) -> Result<()> {
    if catalog.database(DATABASE).is_none() {
        let name: Arc<str> = DATABASE.into();
        let database = Database { name, uuid: uuid_of(""), ..Database::default() };
        proposer
            .ddl(CatalogCommand::CreateDatabase {
                name: database.name,
                uuid: database.uuid,
                if_not_exists: true,
                comment: database.comment,
                engine: database.engine,
                settings: database.settings,
            })
            .await?;
    }
    // One that was detached keeps its name, and its signal waits for it.
    let is_missing = |name: &str| catalog.table(DATABASE, name).is_none() && !catalog.is_detached(DATABASE, name);
    for def in TABLES.into_iter().filter(|def| is_missing(def.name)) {
        proposer
            .ddl(CatalogCommand::CreateTable { table: Box::new(def.schema(retention)?), if_not_exists: true })
            .await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::schema::LOGS;

    #[test]
    fn a_table_of_an_earlier_version_loses_no_rows_to_the_configuration() {
        let of = |logs| LOGS.schema(&Retention { logs, ..Default::default() }).unwrap();
        let seconds = |t: &TableSchema| (t.ttl.as_ref().unwrap().seconds, t.retention);
        let earlier = TableSchema { retention: None, ..of(900) };
        assert_eq!(seconds(&retained(&earlier, of(1000)).unwrap()), (1000, Some(1000)));
        let kept = retained(&earlier, of(60)).unwrap();
        assert_eq!((seconds(&kept), &kept.ttl_text), ((900, Some(60)), &earlier.ttl_text));
        assert!(retained(&kept, of(60)).is_none());
        assert_eq!(seconds(&retained(&kept, of(120)).unwrap()), (900, Some(120)));
        assert_eq!(seconds(&retained(&kept, of(30)).unwrap()), (30, Some(30)));
    }

    #[test]
    fn a_retention_that_an_earlier_version_let_wrap_is_written_anew() {
        let wanted = || LOGS.schema(&Retention { logs: 36_500 * 86_400, ..Default::default() }).unwrap();
        let earlier = TableSchema { ttl_text: "toDateTime(Timestamp) + toIntervalDay(36500)".into(), ..wanted() };
        let anew = retained(&earlier, wanted()).unwrap();
        assert_eq!(anew.ttl_text, "toDateTime64(Timestamp, 0) + toIntervalDay(36500)");
        assert!(retained(&anew, wanted()).is_none());
    }
}
