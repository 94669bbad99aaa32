//! The default tables of OpenTelemetry data (DESIGN D10): those of the Collector's ClickHouse exporter, and their
//! creation at the first start.
//!
//! Invariant: the order of a table's columns here is the order in which its decoder gives arrays.

use olly_types::catalog::{CatalogCommand, Database};
use olly_types::port::{CatalogView, Proposer};
use olly_types::schema::{ColumnDef, Role, TableSchema, Ttl};
use olly_types::{Code, ColumnId, Error, Result, SchemaVersion, TableId, Type, hash};
use std::sync::{Arc, OnceLock};

/// The database that holds the tables.
pub const DATABASE: &str = "default";

/// A column: name (for hidden ones the expression), type, codec, role.
pub struct Column {
    pub name: &'static str,
    pub ty: &'static str,
    pub codec: &'static str,
    pub role: Option<Role>,
}

/// A table of telemetry.
pub struct TableDef {
    pub name: &'static str,
    pub columns: &'static [&'static [Column]],
    /// Key expressions over the columns; stored as hidden columns.
    pub hidden: &'static [Column],
    pub sort_key: &'static [&'static str],
    pub partition_key: &'static str,
    pub event_time: &'static str,
    pub routing: &'static [&'static str],
    pub retention: fn(&Retention) -> i64,
}

/// How long rows are kept, in seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retention {
    pub logs: i64,
    pub traces: i64,
    pub metrics: i64,
}

impl Retention {
    /// What the default tables of each signal were given last: those that have their names, else those that are detached or renamed.
    /// The default where all of them are gone.
    pub fn noted(catalog: &dyn CatalogView) -> Retention {
        let all = [catalog.all_tables(), catalog.detached(DATABASE)].concat();
        let of = |tables: &[&TableDef], default: i64| {
            let own = all.iter().filter(|t| tables.iter().any(|def| t.uuid == uuid_of(def.name)));
            let named = tables.iter().filter_map(|def| catalog.table(DATABASE, def.name)?.retention);
            named.max().or_else(|| own.filter_map(|t| t.retention).max()).unwrap_or(default)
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

const ZSTD: &str = "ZSTD(1)";
const DELTA8: &str = "Delta(8), ZSTD(1)";
const DELTA4: &str = "Delta(4), ZSTD(1)";
const LC: &str = "LowCardinality(String)";
const MAP: &str = "Map(LowCardinality(String), String)";
const NANOS: &str = "DateTime64(9)";

const fn c(name: &'static str, ty: &'static str) -> Column {
    Column { name, ty, codec: ZSTD, role: None }
}
const fn role(name: &'static str, ty: &'static str, role: Role) -> Column {
    Column { name, ty, codec: ZSTD, role: Some(role) }
}
const fn time(name: &'static str, role: Option<Role>) -> Column {
    Column { name, ty: NANOS, codec: DELTA8, role }
}
const fn key(expression: &'static str, ty: &'static str) -> Column {
    Column { name: expression, ty, codec: "", role: None }
}

pub static LOGS: TableDef = TableDef {
    name: "otel_logs",
    columns: &[&[
        time("Timestamp", Some(Role::EventTime)),
        role("TraceId", "String", Role::TraceId),
        role("SpanId", "String", Role::SpanId),
        c("TraceFlags", "UInt8"),
        role("SeverityText", LC, Role::Severity),
        c("SeverityNumber", "UInt8"),
        role("ServiceName", LC, Role::Service),
        role("Body", "String", Role::Body),
        c("ResourceSchemaUrl", LC),
        role("ResourceAttributes", MAP, Role::ResourceAttributes),
        c("ScopeSchemaUrl", LC),
        c("ScopeName", "String"),
        c("ScopeVersion", LC),
        role("ScopeAttributes", MAP, Role::ScopeAttributes),
        role("LogAttributes", MAP, Role::RecordAttributes),
        c("EventName", "String"),
    ]],
    hidden: &[key("toDate(Timestamp)", "Date"), key("toStartOfFiveMinutes(Timestamp)", "DateTime")],
    sort_key: &["toStartOfFiveMinutes(Timestamp)", "ServiceName", "Timestamp"],
    partition_key: "toDate(Timestamp)",
    event_time: "Timestamp",
    routing: &["ResourceAttributes"],
    retention: |r| r.logs,
};

pub static TRACES: TableDef = TableDef {
    name: "otel_traces",
    columns: &[&[
        time("Timestamp", Some(Role::EventTime)),
        role("TraceId", "String", Role::TraceId),
        role("SpanId", "String", Role::SpanId),
        role("ParentSpanId", "String", Role::ParentSpanId),
        c("TraceState", "String"),
        c("SpanName", LC),
        c("SpanKind", LC),
        role("ServiceName", LC, Role::Service),
        role("ResourceAttributes", MAP, Role::ResourceAttributes),
        c("ScopeName", "String"),
        c("ScopeVersion", "String"),
        role("SpanAttributes", MAP, Role::RecordAttributes),
        role("Duration", "UInt64", Role::Duration),
        c("StatusCode", LC),
        c("StatusMessage", "String"),
        c("Events.Timestamp", "Array(DateTime64(9))"),
        c("Events.Name", "Array(LowCardinality(String))"),
        c("Events.Attributes", "Array(Map(LowCardinality(String), String))"),
        c("Links.TraceId", "Array(String)"),
        c("Links.SpanId", "Array(String)"),
        c("Links.TraceState", "Array(String)"),
        c("Links.Attributes", "Array(Map(LowCardinality(String), String))"),
    ]],
    hidden: &[key("toDate(Timestamp)", "Date"), key("toDateTime(Timestamp)", "DateTime")],
    sort_key: &["ServiceName", "SpanName", "toDateTime(Timestamp)"],
    partition_key: "toDate(Timestamp)",
    event_time: "Timestamp",
    routing: &["TraceId"],
    retention: |r| r.traces,
};

pub static TRACE_ID_TS: TableDef = TableDef {
    name: "otel_traces_trace_id_ts",
    columns: &[&[
        role("TraceId", "String", Role::TraceId),
        Column { name: "Start", ty: "DateTime", codec: DELTA4, role: Some(Role::EventTime) },
        Column { name: "End", ty: "DateTime", codec: DELTA4, role: None },
    ]],
    hidden: &[key("toDate(Start)", "Date")],
    sort_key: &["TraceId", "Start"],
    partition_key: "toDate(Start)",
    event_time: "Start",
    routing: &["TraceId"],
    retention: |r| r.traces,
};

/// Columns that every metrics table starts with.
const METRIC: &[Column] = &[
    role("ResourceAttributes", MAP, Role::ResourceAttributes),
    c("ResourceSchemaUrl", "String"),
    c("ScopeName", "String"),
    c("ScopeVersion", "String"),
    role("ScopeAttributes", MAP, Role::ScopeAttributes),
    c("ScopeDroppedAttrCount", "UInt32"),
    c("ScopeSchemaUrl", "String"),
    role("ServiceName", LC, Role::Service),
    role("MetricName", LC, Role::MetricName),
    c("MetricDescription", "String"),
    c("MetricUnit", "String"),
    role("Attributes", MAP, Role::RecordAttributes),
    time("StartTimeUnix", None),
    time("TimeUnix", Some(Role::EventTime)),
    c("Flags", "UInt32"),
];
const EXEMPLARS: &[Column] = &[
    c("Exemplars.FilteredAttributes", "Array(Map(LowCardinality(String), String))"),
    c("Exemplars.TimeUnix", "Array(DateTime64(9))"),
    c("Exemplars.Value", "Array(Float64)"),
    c("Exemplars.SpanId", "Array(String)"),
    c("Exemplars.TraceId", "Array(String)"),
];
const METRIC_KEYS: &[Column] = &[key("toDate(TimeUnix)", "Date"), key("cityHash64(Attributes)", "UInt64")];
const METRIC_SORT: &[&str] = &["ServiceName", "MetricName", "cityHash64(Attributes)", "TimeUnix"];
const METRIC_ROUTING: &[&str] = &["ResourceAttributes", "MetricName", "Attributes"];

const fn metric_table(name: &'static str, columns: &'static [&'static [Column]]) -> TableDef {
    TableDef {
        name,
        columns,
        hidden: METRIC_KEYS,
        sort_key: METRIC_SORT,
        partition_key: "toDate(TimeUnix)",
        event_time: "TimeUnix",
        routing: METRIC_ROUTING,
        retention: |r| r.metrics,
    }
}

pub static GAUGE: TableDef =
    metric_table("otel_metrics_gauge", &[METRIC, &[role("Value", "Float64", Role::MetricValue)], EXEMPLARS]);

pub static SUM: TableDef = metric_table(
    "otel_metrics_sum",
    &[
        METRIC,
        &[
            role("Value", "Float64", Role::MetricValue),
            c("AggregationTemporality", "Int32"),
            Column { name: "IsMonotonic", ty: "Bool", codec: "Delta(1), ZSTD(1)", role: None },
        ],
        EXEMPLARS,
    ],
);

pub static HISTOGRAM: TableDef = metric_table(
    "otel_metrics_histogram",
    &[
        METRIC,
        &[
            Column { name: "Count", ty: "UInt64", codec: DELTA8, role: None },
            c("Sum", "Float64"),
            c("BucketCounts", "Array(UInt64)"),
            c("ExplicitBounds", "Array(Float64)"),
            c("Min", "Float64"),
            c("Max", "Float64"),
            c("AggregationTemporality", "Int32"),
        ],
        EXEMPLARS,
    ],
);

pub static EXPONENTIAL_HISTOGRAM: TableDef = metric_table(
    "otel_metrics_exponential_histogram",
    &[
        METRIC,
        &[
            Column { name: "Count", ty: "UInt64", codec: DELTA8, role: None },
            c("Sum", "Float64"),
            c("Scale", "Int32"),
            c("ZeroCount", "UInt64"),
            c("PositiveOffset", "Int32"),
            c("PositiveBucketCounts", "Array(UInt64)"),
            c("NegativeOffset", "Int32"),
            c("NegativeBucketCounts", "Array(UInt64)"),
            c("Min", "Float64"),
            c("Max", "Float64"),
            c("AggregationTemporality", "Int32"),
        ],
        EXEMPLARS,
    ],
);

pub static SUMMARY: TableDef = metric_table(
    "otel_metrics_summary",
    &[
        METRIC,
        &[
            Column { name: "Count", ty: "UInt64", codec: DELTA8, role: None },
            c("Sum", "Float64"),
            c("ValueAtQuantiles.Quantile", "Array(Float64)"),
            c("ValueAtQuantiles.Value", "Array(Float64)"),
        ],
    ],
);

/// All tables, in the order they are created.
pub static TABLES: [&TableDef; 8] =
    [&LOGS, &TRACES, &TRACE_ID_TS, &GAUGE, &SUM, &HISTOGRAM, &EXPONENTIAL_HISTOGRAM, &SUMMARY];

impl TableDef {
    /// For how many seconds after their own time the table of this name keeps rows. None where its TTL does not say, as one by another
    /// column.
    pub(crate) fn kept(&self, table: &TableSchema) -> Option<i64> {
        let ttl = table.ttl.as_ref()?;
        let column = table.column(ttl.column)?;
        // As the exporter's `TimestampTime`.
        let copied = column.default.as_deref().and_then(|text| text.strip_prefix("toDateTime(")?.strip_suffix(')'));
        (*column.name == *self.event_time || copied == Some(self.event_time)).then_some(ttl.seconds)
    }

    /// Visible, then hidden columns.
    pub fn all_columns(&self) -> impl Iterator<Item = &'static Column> {
        self.columns.iter().flat_map(|part| part.iter()).chain(self.hidden)
    }

    /// The table's schema; its id and version are given by the catalog.
    pub fn schema(&self, retention: &Retention) -> Result<TableSchema> {
        let visible: usize = self.columns.iter().map(|part| part.len()).sum();
        let mut columns = Vec::new();
        for (i, column) in self.all_columns().enumerate() {
            let hidden = i >= visible;
            columns.push(ColumnDef {
                default: hidden.then(|| column.name.to_string()),
                codec: (!column.codec.is_empty()).then(|| column.codec.to_string()),
                role: column.role,
                hidden,
                ..ColumnDef::plain(i as u32 + 1, column.name, Type::parse(column.ty)?)
            });
        }
        let id = |name: &str| {
            columns
                .iter()
                .find(|c| &*c.name == name)
                .map(|c| c.id)
                .ok_or_else(|| Error::new(Code::LogicalError, format!("table {} has no column {name}", self.name)))
        };
        let ids = |names: &[&str]| names.iter().map(|n| id(n)).collect::<Result<Vec<_>>>();
        let seconds = (self.retention)(retention);
        let event_time = id(self.event_time)?;
        Ok(TableSchema {
            version: SchemaVersion(0),
            uuid: uuid_of(self.name),
            database: DATABASE.into(),
            sort_key: ids(self.sort_key)?,
            partition_key: ids(&[self.partition_key])?,
            event_time: Some(event_time),
            routing: ids(self.routing)?,
            ttl: (seconds > 0).then_some(Ttl { column: event_time, seconds }),
            retention: Some(seconds),
            sort_key_text: self.sort_key.join(", "),
            partition_key_text: self.partition_key.to_string(),
            primary_key_text: self.sort_key.join(", "),
            ttl_text: if seconds > 0 { ttl_text(self.event_time, seconds) } else { String::new() },
            settings: vec![("index_granularity".into(), "8192".into()), ("ttl_only_drop_parts".into(), "1".into())],
            ..TableSchema::plain(TableId(0), self.name, columns)
        })
    }

    /// Types of the columns, parsed once.
    fn types(&'static self) -> Result<&'static [Type]> {
        static PARSED: OnceLock<Vec<(&'static str, Vec<Type>)>> = OnceLock::new();
        let parsed = match PARSED.get() {
            Some(parsed) => parsed,
            None => {
                let mut all = Vec::new();
                for def in TABLES {
                    all.push((def.name, def.all_columns().map(|c| Type::parse(c.ty)).collect::<Result<Vec<_>>>()?));
                }
                PARSED.get_or_init(|| all)
            }
        };
        parsed
            .iter()
            .find(|(name, _)| *name == self.name)
            .map(|(_, types)| types.as_slice())
            .ok_or_else(|| Error::new(Code::LogicalError, format!("{} is not a telemetry table", self.name)))
    }

    /// Ids of the columns in the catalog's table of this name.
    ///
    /// # Errors
    /// When the table was dropped or detached, or lacks a column of the exporter's schema. All may be tried again: the sender is not at
    /// fault, and keeps its rows while somebody mends the table.
    pub fn resolve(&'static self, catalog: &dyn CatalogView) -> Result<(Arc<TableSchema>, Vec<ColumnId>)> {
        let schema = catalog.table(DATABASE, self.name).ok_or_else(|| {
            // Dropped a moment ago: it is made again when the sender comes back.
            Error::retry(
                Code::UnknownTable,
                format!("Table {DATABASE}.{} does not exist or is detached, so OTLP has no target", self.name),
            )
        })?;
        let ids = self.ids_in(&schema, self.types()?).map_err(|why| {
            let mend = "Change it back, or rename it: the next request makes a new one";
            Error::retry(Code::NoSuchColumnInTable, format!("Table {DATABASE}.{} {why}. {mend}", self.name))
        })?;
        Ok((schema, ids))
    }

    /// Ids of the columns in a table, or why OTLP cannot fill it. `types`: of [`TableDef::types`].
    fn ids_in(&self, schema: &TableSchema, types: &[Type]) -> std::result::Result<Vec<ColumnId>, String> {
        if let Some(other) = schema.target() {
            return Err(format!("only stands for {other}"));
        }
        let mut ids = Vec::new();
        for (column, ty) in self.all_columns().zip(types) {
            let fits = |c: &ColumnDef| ty.is_stored_as(&c.ty) || ty == c.kept_type();
            let found = schema.column_or_key_named(column.name).filter(|c| fits(c) && c.is_stored());
            ids.push(found.ok_or_else(|| format!("has no stored column {} of type {ty}", column.name))?.id);
        }
        // Rows without a key's value would lie in a partition that is not theirs.
        let keys = schema.sort_key.iter().chain(&schema.partition_key).filter(|id| !ids.contains(id));
        if let Some(key) = keys.filter_map(|id| schema.column(*id)).next() {
            return Err(format!("has the key {}, which OTLP does not give", key.name));
        }
        Ok(ids)
    }
}

/// Refuses (524) a new definition for a table that OTLP fills, if it could not fill that one. Who made the table does not matter; one
/// that only has the name, with other columns or keys, is left to its owner.
pub fn check_alter(table: &TableSchema, next: &TableSchema) -> Result<()> {
    let named = TABLES.iter().copied().find(|def| &*table.database == DATABASE && &*table.name == def.name);
    let Some(def) = named else { return Ok(()) };
    let types = def.types()?;
    if def.ids_in(table, types).is_err() {
        return Ok(());
    }
    if let Err(why) = def.ids_in(next, types) {
        let mend = "Add a column beside it, or rename the table first: the next request makes a new one";
        let text = format!("OTLP fills {DATABASE}.{}, and cannot fill a table that {why}. {mend}", def.name);
        return Err(Error::new(Code::AlterOfColumnIsForbidden, text));
    }
    let is_computed = |t: &TableSchema, name| t.column_named(name).is_some_and(|c| !c.insertable());
    let mut names = def.all_columns().map(|c| c.name);
    if let Some(name) = names.find(|name| is_computed(next, name) && !is_computed(table, name)) {
        let text = format!(
            "OTLP gives the column {name} of {DATABASE}.{}, so it cannot be MATERIALIZED. Add a column beside it",
            def.name
        );
        return Err(Error::new(Code::AlterOfColumnIsForbidden, text));
    }
    Ok(())
}

/// The longest retention that is added to a DateTime, which ends in 2106: a sum beyond that wraps into the past, and its row would go.
const NARROW_RETENTION: i64 = 30 * 365 * 86_400;

/// `TTL` as the exporter writes it.
fn ttl_text(column: &str, seconds: i64) -> String {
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

/// A table's UUID, the same in every cluster: a hash of the name in the form of version 8 (RFC 9562).
fn uuid_of(name: &str) -> u128 {
    let mut h = hash::content_hash(format!("{DATABASE}.{name}").as_bytes());
    h &= !(0xf << 76) & !(0b11 << 62);
    h | 8 << 76 | 0b10 << 62
}

/// A default table with the retention of `wanted`; None where it has been given that already, or was made by hand.
fn retained(present: &TableSchema, wanted: TableSchema) -> Option<TableSchema> {
    let keeps_own = || {
        if present.ttl_text != wanted.ttl_text {
            tracing::warn!(table = &*present.name, kept = %present.ttl_text, configured = %wanted.ttl_text, "the table keeps its own TTL, by which rows may go sooner or later than configured: ALTER TABLE … MODIFY TTL changes it");
        }
    };
    if present.uuid != wanted.uuid {
        keeps_own();
        return None;
    }
    if present.retention == wanted.retention && !wraps(present, &wanted) {
        return None;
    }
    let ttl = Ttl { column: present.event_time?, seconds: wanted.ttl.as_ref()?.seconds };
    let version = SchemaVersion(present.version.0 + 1);
    let noted = TableSchema { version, retention: wanted.retention, ..present.clone() };
    // Who raises the retention means no row to go sooner than a statement has said. Earlier versions did not note what it was.
    let is_shorter = |own: &Ttl| own.column == ttl.column && own.seconds <= ttl.seconds;
    if present.retention < wanted.retention && !present.ttl.as_ref().is_some_and(is_shorter) {
        keeps_own();
        // One that was raised stays unnoted, so that each start says so.
        return present.retention.is_none().then_some(noted);
    }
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

/// For a start: gives the default tables that are there the configured retention, and [creates the others](create_missing). A table of
/// this name that was made by hand keeps what it has, and a TTL that a statement gave holds until the configuration changes.
///
/// # Errors
/// [`Code::NotEnoughSpace`]: the disk is too full to create tables. The others have their retention, which may give space back.
pub async fn ensure_schema(proposer: &dyn Proposer, catalog: &dyn CatalogView, retention: &Retention) -> Result<()> {
    for def in TABLES {
        if let Some(present) = catalog.table(DATABASE, def.name)
            && let Some(table) = retained(&present, def.schema(retention)?)
        {
            proposer.ddl(CatalogCommand::AlterTable { table: Box::new(table) }).await?;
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
    let detached = catalog.detached(DATABASE);
    let is_missing = |name: &str| catalog.table(DATABASE, name).is_none() && detached.iter().all(|t| *t.name != *name);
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

    #[test]
    fn tenants_share_the_tables_that_otlp_fills() {
        let names: Vec<_> = TABLES.iter().map(|t| t.name).collect();
        assert_eq!(
            (names.as_slice(), DATABASE),
            (olly_types::catalog::SHARED_TABLES, olly_types::catalog::SHARED_DATABASE)
        );
    }

    #[test]
    fn a_table_of_an_earlier_version_loses_no_rows_to_the_configuration() {
        let of = |logs| LOGS.schema(&Retention { logs, ..Default::default() }).unwrap();
        let seconds = |t: &TableSchema| (t.ttl.as_ref().unwrap().seconds, t.retention);
        let earlier = TableSchema { retention: None, ..of(900) };
        assert_eq!(seconds(&retained(&earlier, of(1000)).unwrap()), (1000, Some(1000)));
        let kept = retained(&earlier, of(60)).unwrap();
        assert_eq!((seconds(&kept), &kept.ttl_text), ((900, Some(60)), &earlier.ttl_text));
        assert!(retained(&kept, of(60)).is_none());
        assert_eq!(seconds(&retained(&kept, of(120)).unwrap()), (120, Some(120)));
    }

    #[test]
    fn a_retention_that_an_earlier_version_let_wrap_is_written_anew() {
        let wanted = || LOGS.schema(&Retention { logs: 36_500 * 86_400, ..Default::default() }).unwrap();
        let earlier = TableSchema { ttl_text: "toDateTime(Timestamp) + toIntervalDay(36500)".into(), ..wanted() };
        let anew = retained(&earlier, wanted()).unwrap();
        assert_eq!(anew.ttl_text, "toDateTime64(Timestamp, 0) + toIntervalDay(36500)");
        assert!(retained(&anew, wanted()).is_none());
    }

    #[test]
    fn every_table_has_a_schema() {
        for def in TABLES {
            let schema = def.schema(&Retention::default()).unwrap();
            assert!(schema.columns.iter().all(|c| c.hidden == c.default.is_some()));
            assert_eq!(schema.columns.iter().filter(|c| c.role == Some(Role::EventTime)).count(), 1, "{}", def.name);
            assert!(schema.ttl_text.ends_with("toIntervalDay(30)"));
        }
        let logs = LOGS.schema(&Retention { logs: 5400, ..Default::default() }).unwrap();
        assert_eq!(logs.ttl_text, "toDateTime(Timestamp) + toIntervalMinute(90)");
        assert_eq!(logs.sort_key_text, "toStartOfFiveMinutes(Timestamp), ServiceName, Timestamp");
    }
}
