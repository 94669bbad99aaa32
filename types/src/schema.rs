//! What a table is: columns with stable ids, and keys as columns. Storage never sees an expression: those are evaluated at
//! the edge, and their values arrive as hidden columns (DESIGN D20).

mod engine;

pub use engine::{Engine, Folding};

use crate::ids::{ColumnId, SchemaVersion, TableId, UnixNanos};
use crate::ty::Type;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// How a column gets its value when an INSERT does not give it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum DefaultKind {
    /// The type's default value.
    #[default]
    None,
    Default,
    Materialized,
    Alias,
    Ephemeral,
}

impl DefaultKind {
    /// ClickHouse's word in DDL and in `system.columns.default_kind`.
    pub fn keyword(self) -> &'static str {
        match self {
            DefaultKind::None => "",
            DefaultKind::Default => "DEFAULT",
            DefaultKind::Materialized => "MATERIALIZED",
            DefaultKind::Alias => "ALIAS",
            DefaultKind::Ephemeral => "EPHEMERAL",
        }
    }
}

/// What a column means for telemetry. Rules and operators name roles, never tables or columns (DESIGN D7).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Role {
    EventTime,
    Service,
    TraceId,
    SpanId,
    ParentSpanId,
    Body,
    Severity,
    ResourceAttributes,
    ScopeAttributes,
    RecordAttributes,
    MetricName,
    MetricValue,
    Duration,
}

/// One column.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ColumnDef {
    pub id: ColumnId,
    pub name: Arc<str>,
    pub ty: Type,
    #[serde(default)]
    pub default_kind: DefaultKind,
    /// Text of the DEFAULT, MATERIALIZED, ALIAS or EPHEMERAL expression, or of a hidden column's expression.
    #[serde(default)]
    pub default: Option<String>,
    /// Argument text of CODEC(…), recorded only.
    #[serde(default)]
    pub codec: Option<String>,
    #[serde(default)]
    pub comment: String,
    #[serde(default)]
    pub role: Option<Role>,
    /// Values of a key, TTL or partition expression: stored, but no part of `*`, DESCRIBE or INSERT.
    #[serde(default)]
    pub hidden: bool,
    /// Of a column that came to a table with rows: the hidden column that is 1 in the rows written since, and 0 (that is,
    /// missing) in those from before. These have the value of `former` in its place, or else the default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<ColumnId>,
    /// Rows from before have what the type has, whatever the default: as ClickHouse reads those of a Memory table.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub blank: bool,
    /// The hidden column that this one was before its type changed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub former: Option<ColumnId>,
    /// Of a hidden column that another was: the change to its type was taken back, so that older values do not go through it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub undone: bool,
    /// Of a key's column that went from String to LowCardinality(String) or the other way: the type that it had, and has in all
    /// parts, new ones too. Batches have `ty`; the stored form of either can be read as the other.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kept: Option<Type>,
    /// Text of the time from which on its values are the default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ttl: Option<String>,
    /// Kinds of statistics that were asked for: recorded and shown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub statistics: Option<String>,
    /// Its own SETTINGS, each with its value: recorded and shown.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub settings: Vec<(String, String)>,
    /// As [`TableSchema::written_settings`].
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub written_settings: BTreeMap<String, String>,
}

impl ColumnDef {
    /// A column that has a name and a type and nothing else; others are made from it.
    pub fn plain(id: u32, name: &str, ty: Type) -> ColumnDef {
        ColumnDef {
            id: ColumnId(id),
            name: name.into(),
            ty,
            default_kind: DefaultKind::None,
            default: None,
            codec: None,
            comment: String::new(),
            role: None,
            hidden: false,
            since: None,
            blank: false,
            former: None,
            undone: false,
            kept: None,
            ttl: None,
            statistics: None,
            settings: Vec::new(),
            written_settings: BTreeMap::new(),
        }
    }
    /// The type in which parts are written.
    pub fn kept_type(&self) -> &Type {
        self.kept.as_ref().unwrap_or(&self.ty)
    }
    /// Whether the column is stored (ALIAS and EPHEMERAL ones are not).
    pub fn is_stored(&self) -> bool {
        !matches!(self.default_kind, DefaultKind::Alias | DefaultKind::Ephemeral)
    }
    /// Whether queries see other values than are stored, in rows from before the column or its type, or where they have expired.
    pub fn is_read_by_expression(&self) -> bool {
        self.since.is_some() || self.ttl.is_some()
    }
    /// Whether `SELECT *` shows it.
    pub fn in_asterisk(&self) -> bool {
        !self.hidden && matches!(self.default_kind, DefaultKind::None | DefaultKind::Default)
    }
    /// Whether an INSERT may give it.
    pub fn insertable(&self) -> bool {
        !self.hidden && !matches!(self.default_kind, DefaultKind::Materialized | DefaultKind::Alias)
    }
}

/// Columns of a table that its engine's merges look at, beside the sort key ([`Engine::folding`]). An ALTER gives them no other
/// names.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FoldDef {
    /// Hidden: numbers that grow from row to row and from INSERT to INSERT. Of equal rows the last one counts.
    pub arrival: ColumnId,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub version: Option<Arc<str>>,
    /// 1 in the last row of a key: it is deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deleted: Option<Arc<str>>,
    /// 1 of a row, -1 of one that cancels it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sign: Option<Arc<str>>,
    /// Those to be summed or to have their last value; empty: all that can be.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub measures: Vec<Arc<str>>,
    /// Those that MODIFY ORDER BY has added to the key. Parts are not sorted by them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub added_keys: Vec<Arc<str>>,
}

/// A table by name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TableRef {
    pub database: Arc<str>,
    pub name: Arc<str>,
}

impl std::fmt::Display for TableRef {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}.{}", self.database, self.name)
    }
}

/// What a View, a MaterializedView, a Distributed table or one of a table function stands for. Tables are named, not numbered: who drops one and makes
/// another of its name has the view of it again, as in ClickHouse.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ViewDef {
    /// The SELECT on one line, each table with its database; empty of a Distributed table.
    #[serde(default)]
    pub query: String,
    /// The table whose inserts a materialized view follows.
    #[serde(default)]
    pub source: Option<TableRef>,
    /// The table that has the rows.
    #[serde(default)]
    pub target: Option<TableRef>,
    /// ENGINE and its clauses, where `target` was made for this view and goes with it.
    #[serde(default)]
    pub inner_engine: Option<String>,
    /// `DEFINER = … SQL SECURITY …`: recorded and shown. A tenant's accounts may do the same things.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub security: String,
    /// What its statement lists to no effect, as SHOW CREATE has it: indexes, constraints and projections that no table of its own got,
    /// and before them the columns of a view with parameters.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub idle_elements: String,
    /// By which rules the names in `query` have their meanings: [`ViewDef::EDITION`] when it was written. None: by those of earlier builds.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "known_edition")]
    pub edition: Option<u8>,
}

impl ViewDef {
    /// Names mean what they do in a query.
    pub const EDITION: u8 = 1;
}

/// Refuses an edition of a later build, as a field of one is refused: by this build's rules the view could have other rows.
fn known_edition<'de, D: serde::Deserializer<'de>>(from: D) -> Result<Option<u8>, D::Error> {
    match Option::<u8>::deserialize(from)? {
        Some(edition) if !(1..=ViewDef::EDITION).contains(&edition) => Err(serde::de::Error::custom(format!(
            "a view of edition {edition}, which a later build wrote: this one reads edition {}",
            ViewDef::EDITION
        ))),
        known => Ok(known),
    }
}

/// A data skipping index: recorded and shown. What parts skip by is their own matter.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct IndexDef {
    pub name: String,
    pub expression: String,
    /// `bloom_filter(0.01)`
    pub kind: String,
    pub granularity: u64,
}

impl IndexDef {
    /// Its type in small letters and without arguments: `bloom_filter`.
    pub fn family(&self) -> String {
        self.kind.split('(').next().unwrap_or_default().to_ascii_lowercase()
    }
}

/// `PROJECTION name (SELECT …)`: recorded and shown.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProjectionDef {
    pub name: String,
    /// The SELECT on one line, without FROM.
    pub query: String,
    /// Of `INDEX keys TYPE basic` the keys; `query` has the SELECT that it stands for.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub index: String,
    /// Of `WITH SETTINGS (…)`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub settings: Vec<(String, String)>,
    /// As [`TableSchema::written_settings`].
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub written_settings: BTreeMap<String, String>,
}

/// `CONSTRAINT name CHECK expression`: an INSERT of a row without it fails. With `assume` it is taken for true.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ConstraintDef {
    pub name: String,
    pub expression: String,
    pub assume: bool,
}

/// When rows of a table expire: at the value of `column` (Date, DateTime or DateTime64) plus `seconds`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ttl {
    pub column: ColumnId,
    pub seconds: i64,
}

/// The TTL that a table had when it got another one that was not applied to its rows (`materialize_ttl_after_modify = 0`). Rows
/// from before stay until both have passed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EarlierTtl {
    /// The hidden column that is 1 in the rows written since, and 0 (that is, missing) in those from before.
    pub since: ColumnId,
    /// None: no part with such rows is dropped.
    pub ttl: Option<Ttl>,
    /// Empty: the table had none.
    pub text: String,
}

fn is_zero(n: &u32) -> bool {
    *n == 0
}

/// A table. Hidden columns follow the declared ones.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TableSchema {
    pub id: TableId,
    pub version: SchemaVersion,
    pub uuid: u128,
    /// When its last CREATE or ALTER was proposed; None of tables that are in no catalog, or came before this was noted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub defined_at: Option<UnixNanos>,
    pub database: Arc<str>,
    pub name: Arc<str>,
    pub engine: Engine,
    /// `engine_full`'s argument text, as written (replica paths and such; recorded only).
    #[serde(default)]
    pub engine_arguments: Option<String>,
    pub columns: Vec<ColumnDef>,
    /// Column ids below this were given out, of columns that were dropped too. 0: it follows from `columns`.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub given_ids: u32,
    /// Physical sort key inside a part, after the tenant: visible or hidden columns.
    pub sort_key: Vec<ColumnId>,
    /// Columns of the sort key that descend in ClickHouse's parts. Rows that are shown as they stand there are sorted so; parts
    /// are not.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub descending: Vec<ColumnId>,
    /// Columns whose values name the partition; empty = one partition.
    #[serde(default)]
    pub partition_key: Vec<ColumnId>,
    /// The time by which parts are pruned and routed to tiers, if the table has one.
    #[serde(default)]
    pub event_time: Option<ColumnId>,
    /// Columns whose values choose the data group. Empty: the request does, or the table lies in one group ([`TableSchema::folds_in_one_group`]).
    #[serde(default)]
    pub routing: Vec<ColumnId>,
    #[serde(default)]
    pub ttl: Option<Ttl>,
    /// The oldest first. MATERIALIZE TTL of the whole table ends them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub earlier_ttls: Vec<EarlierTtl>,
    /// Of a table whose TTL groups rows: the hidden UInt64 in which bit n tells that the n-th GROUP BY has made the row.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub grouped_mark: Option<ColumnId>,
    /// Of a table that was made with `enable_block_number_column`: the hidden UInt64 that has a row's `_block_number` above its
    /// `_block_offset`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub numbered: Option<ColumnId>,
    /// Of an OpenTelemetry table: the seconds that the last start had for it. Its `ttl` may be another.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retention: Option<i64>,
    /// DDL texts, canonical, for SHOW CREATE and system.tables.
    #[serde(default)]
    pub sort_key_text: String,
    #[serde(default)]
    pub partition_key_text: String,
    #[serde(default)]
    pub primary_key_text: String,
    #[serde(default)]
    pub sampling_key_text: String,
    #[serde(default)]
    pub ttl_text: String,
    /// ORDER BY and PRIMARY KEY as they were written (the texts above are lists); empty: not written, or the same as those.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub order_by_clause: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub primary_key_clause: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub indexes: Vec<IndexDef>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub constraints: Vec<ConstraintDef>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub projections: Vec<ProjectionDef>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub view: Option<Box<ViewDef>>,
    /// Of engines whose merges fold rows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fold: Option<Box<FoldDef>>,
    /// Nobody finds it by its name, which stays taken (DETACH TABLE).
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub detached: bool,
    /// `SETTINGS` of the CREATE, in order.
    #[serde(default)]
    pub settings: Vec<(String, String)>,
    /// Those of them that were written in quotes or without a value, by name: their text, which is shown.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub written_settings: BTreeMap<String, String>,
    #[serde(default)]
    pub comment: String,
}

impl TableSchema {
    /// The hidden column whose numbers grow as rows come, of a table that folds or [numbers](TableSchema::numbered) them.
    pub fn arrival(&self) -> Option<ColumnId> {
        self.fold.as_ref().map(|fold| fold.arrival).or(self.numbered)
    }

    /// A MergeTree table that has columns and nothing else, in database `default`; others are made from it.
    pub fn plain(id: TableId, name: &str, columns: Vec<ColumnDef>) -> TableSchema {
        TableSchema {
            id,
            version: SchemaVersion(1),
            uuid: u128::from(id.0),
            defined_at: None,
            database: "default".into(),
            name: name.into(),
            engine: Engine::MergeTree,
            engine_arguments: None,
            columns,
            given_ids: 0,
            sort_key: Vec::new(),
            descending: Vec::new(),
            partition_key: Vec::new(),
            event_time: None,
            routing: Vec::new(),
            ttl: None,
            earlier_ttls: Vec::new(),
            grouped_mark: None,
            numbered: None,
            retention: None,
            sort_key_text: String::new(),
            partition_key_text: String::new(),
            primary_key_text: String::new(),
            sampling_key_text: String::new(),
            ttl_text: String::new(),
            order_by_clause: String::new(),
            primary_key_clause: String::new(),
            indexes: Vec::new(),
            constraints: Vec::new(),
            projections: Vec::new(),
            view: None,
            fold: None,
            detached: false,
            settings: Vec::new(),
            written_settings: BTreeMap::new(),
            comment: String::new(),
        }
    }
    /// The table whose inserts this view follows, if it is a materialized one.
    pub fn follows(&self) -> Option<&TableRef> {
        self.view.as_ref().filter(|_| self.engine == Engine::MaterializedView)?.source.as_ref()
    }
    /// The table that takes this one's rows: of a materialized view, a Distributed or Buffer table, a later replica.
    pub fn target(&self) -> Option<&TableRef> {
        self.view.as_ref()?.target.as_ref()
    }
    /// The table's name.
    pub fn table_ref(&self) -> TableRef {
        TableRef { database: Arc::clone(&self.database), name: Arc::clone(&self.name) }
    }
    pub fn column(&self, id: ColumnId) -> Option<&ColumnDef> {
        self.columns.iter().find(|c| c.id == id)
    }
    /// A column, and the hidden ones that it was before each change of its type, the latest first.
    pub fn lineage<'t>(&'t self, column: &'t ColumnDef) -> impl Iterator<Item = &'t ColumnDef> {
        std::iter::successors(Some(column), |c| self.column(c.former?))
    }
    /// Whether rows may be older than a column, of whatever type it was.
    pub fn is_young(&self, column: &ColumnDef) -> bool {
        self.lineage(column).last().is_some_and(|first| first.since.is_some())
    }
    /// Whether it folds rows, and no values choose their group: any two of them may have to meet.
    pub fn folds_in_one_group(&self) -> bool {
        self.fold.is_some() && self.routing.is_empty()
    }
    /// Those of the columns of the partition key.
    pub fn partition_types(&self) -> Vec<Type> {
        self.partition_key.iter().filter_map(|id| Some(self.column(*id)?.ty.clone())).collect()
    }
    /// Of those that statements can name.
    pub fn column_named(&self, name: &str) -> Option<&ColumnDef> {
        self.declared().find(|c| &*c.name == name)
    }
    /// The same, or else the hidden one of a key's expression with this text.
    pub fn column_or_key_named(&self, name: &str) -> Option<&ColumnDef> {
        self.column_named(name).or_else(|| self.columns.iter().find(|c| &*c.name == name))
    }
    /// The columns that MODIFY ORDER BY has added to the key of a table that folds rows.
    pub fn added_keys(&self) -> impl Iterator<Item = &ColumnDef> {
        self.fold.iter().flat_map(|fold| &fold.added_keys).filter_map(|name| self.column_named(name))
    }
    /// The columns in which rows are equal that merges fold.
    pub fn folding_key(&self) -> Vec<ColumnId> {
        self.sort_key.iter().copied().chain(self.added_keys().map(|c| c.id)).collect()
    }
    pub fn column_with_role(&self, role: Role) -> Option<&ColumnDef> {
        self.columns.iter().find(|c| c.role == Some(role))
    }
    /// The smallest column id that was never used.
    pub fn next_column(&self) -> u32 {
        self.columns.iter().map(|c| c.id.0 + 1).max().unwrap_or(1).max(self.given_ids)
    }
    /// Whether rows from before another column have their values here: nothing is written to it any more.
    pub fn is_former(&self, id: ColumnId) -> bool {
        self.columns.iter().any(|c| c.former == Some(id))
    }
    /// Whether a hidden column tells the rows that were written since an ALTER from those before.
    pub fn is_mark(&self, id: ColumnId) -> bool {
        self.columns.iter().any(|c| c.since == Some(id)) || self.earlier_ttls.iter().any(|e| e.since == id)
    }
    /// Columns that parts and batches hold, in schema order.
    pub fn stored_columns(&self) -> impl Iterator<Item = &ColumnDef> {
        self.columns.iter().filter(|c| c.is_stored())
    }
    /// The columns that statements can name, in their order.
    pub fn declared(&self) -> impl Iterator<Item = &ColumnDef> {
        self.columns.iter().filter(|c| !c.hidden)
    }
    /// Those of them that are stored.
    pub fn declared_stored(&self) -> impl Iterator<Item = &ColumnDef> {
        self.declared().filter(|c| c.is_stored())
    }
    /// The table as its parts are written: each column in its [`ColumnDef::kept_type`].
    pub fn as_kept(self: &Arc<Self>) -> Arc<TableSchema> {
        if self.columns.iter().all(|c| c.kept.is_none()) {
            return Arc::clone(self);
        }
        let kept = |c: &ColumnDef| ColumnDef { ty: c.kept_type().clone(), kept: None, ..c.clone() };
        Arc::new(TableSchema { columns: self.columns.iter().map(kept).collect(), ..TableSchema::clone(self) })
    }
    /// A value of the CREATE's SETTINGS: the last, where they have several.
    pub fn setting(&self, name: &str) -> Option<&str> {
        self.settings.iter().rfind(|(n, _)| n == name).map(|(_, v)| v.as_str())
    }
    /// Rows of one of ClickHouse's granules, at least 1. The store has its own.
    pub fn index_granularity(&self) -> u64 {
        self.whole_setting("index_granularity").unwrap_or(8192).max(1)
    }
    /// One of the CREATE's SETTINGS that is a whole number, however it is written.
    pub fn whole_setting(&self, name: &str) -> Option<u64> {
        self.setting(name).and_then(crate::text::parse_size)
    }
    /// Whether the CREATE's SETTINGS turn on what is off without them.
    pub fn is_on(&self, setting: &str) -> bool {
        self.setting(setting).is_some_and(|value| value != "0" && !value.eq_ignore_ascii_case("false"))
    }
    /// Whether ClickHouse merges the table's parts without OPTIMIZE: 0 and 1 as the size of a merge are the ways to forbid that.
    pub fn merges_by_itself(&self) -> bool {
        !matches!(self.whole_setting("max_bytes_to_merge_at_max_space_in_pool"), Some(0 | 1))
    }
    /// Whether expired parts go without a statement. ClickHouse drops them whatever their size, unless one of these limits is 0,
    /// or the table is detached.
    pub fn expires_by_itself(&self) -> bool {
        let limits = ["max_bytes_to_merge_at_max_space_in_pool", "max_number_of_merges_with_ttl_in_pool"];
        !self.detached && limits.iter().all(|limit| self.whole_setting(limit) != Some(0))
    }
    /// Whether the table was told to store repeated blocks once, or each of them: the window that its engine has in ClickHouse,
    /// where it was given. (How far back it looks is one limit for all tables, DESIGN D22.)
    pub fn deduplicates(&self) -> Option<bool> {
        let window = match self.engine.is_replicated() {
            true => "replicated_deduplication_window",
            false => "non_replicated_deduplication_window",
        };
        self.setting(window).map(|_| self.whole_setting(window) != Some(0))
    }
    /// Whether it has such a window: where it was told nothing, a replicated table has one.
    pub fn has_deduplication_window(&self) -> bool {
        self.deduplicates().unwrap_or(self.engine.is_replicated())
    }
}
