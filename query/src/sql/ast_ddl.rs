//! Syntax tree of data definition: CREATE, ALTER, DROP, RENAME and their parts.

use super::ast::*;

/// `CREATE DATABASE [IF NOT EXISTS] db [ON CLUSTER c] [ENGINE = e] [SETTINGS …] [COMMENT '…']`
#[derive(Debug, Clone, PartialEq)]
pub struct CreateDatabase {
    pub if_not_exists: bool,
    pub name: Ident,
    pub uuid: Option<Vec<u8>>,
    pub on_cluster: Option<Ident>,
    pub engine: Option<Engine>,
    pub settings: Vec<SettingChange>,
    pub comment: Option<Vec<u8>>,
}

/// `CREATE [OR REPLACE] FUNCTION [IF NOT EXISTS] name [ON CLUSTER c] AS (a, b) -> …`
#[derive(Debug, Clone, PartialEq)]
pub struct CreateFunction {
    pub or_replace: bool,
    pub if_not_exists: bool,
    pub name: Ident,
    pub on_cluster: Option<Ident>,
    /// A lambda, if it is a function.
    pub body: Expr,
}

/// `CREATE [OR REPLACE] [TEMPORARY] TABLE …`, also `REPLACE TABLE` and `ATTACH TABLE`.
#[derive(Debug, Clone, PartialEq)]
pub struct CreateTable {
    pub attach: bool,
    /// `ATTACH DICTIONARY`
    pub dictionary: bool,
    /// `CREATE OR REPLACE`
    pub or_replace: bool,
    /// `REPLACE TABLE` (the table has to exist)
    pub replace: bool,
    pub temporary: bool,
    pub if_not_exists: bool,
    pub name: TableName,
    pub uuid: Option<Vec<u8>>,
    pub on_cluster: Option<Ident>,
    /// `None` if there is no list in parentheses.
    pub elements: Option<TableElements>,
    pub source: CreateSource,
    pub storage: Storage,
    pub comment: Option<Vec<u8>>,
}

#[derive(Debug, Clone, PartialEq)]
pub enum CreateSource {
    None,
    /// `[CLONE] AS [db.]t`
    Table {
        name: TableName,
        clone: bool,
    },
    /// `AS numbers(10)`
    Function(FunctionCall),
    /// `[EMPTY] AS SELECT …`
    Query {
        query: Query,
        empty: bool,
    },
}

/// What stands in the parentheses after the table's name, by kind, each in the order written.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct TableElements {
    pub columns: Vec<ColumnDef>,
    pub indexes: Vec<IndexDef>,
    pub projections: Vec<ProjectionDef>,
    pub constraints: Vec<ConstraintDef>,
    /// `PRIMARY KEY (…)` among the columns.
    pub primary_key: Option<Expr>,
}

impl TableElements {
    /// How many there are, without the key.
    pub fn count(&self) -> usize {
        self.columns.len() + self.indexes.len() + self.projections.len() + self.constraints.len()
    }

    /// The key of the columns that say PRIMARY KEY, if some do: `(a, b)`, but `tuple(a)`.
    pub fn marked_key(&self) -> Option<Expr> {
        let marked = self.columns.iter().filter(|c| c.primary_key);
        let names: Vec<Expr> = marked.map(|c| Expr::bare(ExprKind::Identifier(vec![c.name.clone()]))).collect();
        let form = match names.len() {
            0 => return None,
            1 => CallForm::Call,
            _ => CallForm::Operator,
        };
        Some(Expr::bare(ExprKind::Function(Box::new(FunctionCall { form, ..FunctionCall::new("tuple", names) }))))
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct ColumnDef {
    /// May hold dots: `Events.Name`.
    pub name: Ident,
    pub data_type: Option<TypeName>,
    /// `NULL` (true), `NOT NULL` (false)
    pub nullable: Option<bool>,
    pub default: Option<ColumnDefault>,
    pub comment: Option<Vec<u8>>,
    /// Each a call without or with arguments: `Delta(8)`, `ZSTD(1)`.
    pub codec: Option<Vec<Expr>>,
    pub statistics: Option<Vec<Expr>>,
    pub ttl: Option<Expr>,
    pub collate: Option<Ident>,
    pub settings: Vec<SettingChange>,
    /// `x UInt8 PRIMARY KEY`
    pub primary_key: bool,
    pub span: Span,
}

impl ColumnDef {
    /// Whether it says `AUTO_INCREMENT`.
    pub fn is_auto_increment(&self) -> bool {
        self.default.as_ref().is_some_and(|d| d.kind == DefaultKind::AutoIncrement)
    }

    /// The same as if it did not. So ALTER takes it, whatever the settings are.
    #[must_use]
    pub fn without_auto_increment(&self) -> ColumnDef {
        ColumnDef { default: self.default.clone().filter(|_| !self.is_auto_increment()), ..self.clone() }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct ColumnDefault {
    pub kind: DefaultKind,
    /// `None` only for EPHEMERAL.
    pub expr: Option<Expr>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DefaultKind {
    Default,
    Materialized,
    Alias,
    Ephemeral,
    /// `AUTO_INCREMENT`, which ClickHouse parses, and refuses or passes over.
    AutoIncrement,
}

/// `INDEX name expr TYPE type(args) GRANULARITY n`
#[derive(Debug, Clone, PartialEq)]
pub struct IndexDef {
    pub name: Ident,
    pub expr: Expr,
    pub index_type: Option<FunctionCall>,
    /// Whether parentheses follow the type, which are shown also where they are empty.
    pub is_called: bool,
    pub granularity: Option<u64>,
    pub span: Span,
}

impl IndexDef {
    /// The GRANULARITY that holds. A text index covers a whole part whatever is written, and one of vectors unless something is;
    /// ClickHouse sees to that only by small letters.
    pub fn granules(&self) -> u64 {
        match (self.index_type.as_ref().map(|t| t.name.as_str()), self.granularity) {
            (Some("text"), _) | (Some("vector_similarity"), None) => 100_000_000,
            (_, written) => written.unwrap_or(1),
        }
    }
}

/// `PROJECTION name … [WITH SETTINGS (…)]`
#[derive(Debug, Clone, PartialEq)]
pub struct ProjectionDef {
    pub name: Ident,
    pub body: ProjectionBody,
    pub settings: Vec<SettingChange>,
    pub span: Span,
}

#[derive(Debug, Clone, PartialEq)]
pub enum ProjectionBody {
    /// `(SELECT … [GROUP BY …] [ORDER BY …])`
    Query(Box<Select>),
    /// `INDEX keys TYPE kind`
    Index { keys: Vec<Expr>, kind: Ident },
}

/// `CONSTRAINT name CHECK expr`, `… ASSUME expr`
#[derive(Debug, Clone, PartialEq)]
pub struct ConstraintDef {
    pub name: Ident,
    pub assume: bool,
    pub expr: Expr,
    pub span: Span,
}

/// `ENGINE = name[(args)]`
#[derive(Debug, Clone, PartialEq)]
pub struct Engine {
    pub name: String,
    pub args: Option<Vec<Expr>>,
    pub span: Span,
}

#[derive(Debug, Clone, PartialEq, Default)]
pub struct Storage {
    pub engine: Option<Engine>,
    pub partition_by: Option<Expr>,
    pub primary_key: Option<Expr>,
    /// `tuple()` for `ORDER BY ()`.
    pub order_by: Option<Expr>,
    pub descending: Descending,
    pub sample_by: Option<Expr>,
    pub ttl: Vec<TtlElement>,
    pub settings: Vec<SettingChange>,
}

/// The parts of a sorting key that descend.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Descending {
    pub places: Vec<usize>,
    /// One DESC is written behind all of the key: `a DESC`, `(a, b) DESC`.
    pub whole: bool,
}

impl Descending {
    /// The parts of the key, where each has a direction of its own: `(a DESC, b)`.
    pub fn directed_parts<'k>(&self, key: &'k Expr) -> Option<&'k [Expr]> {
        match &key.kind {
            ExprKind::Function(f) if !self.whole && !self.places.is_empty() => Some(f.args.as_slice()),
            _ => None,
        }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct TtlElement {
    pub expr: Expr,
    pub action: TtlAction,
    /// `TO DISK IF EXISTS …`, `TO VOLUME IF EXISTS …`
    pub if_exists: bool,
    pub filter: Option<Expr>,
}

#[derive(Debug, Clone, PartialEq)]
pub enum TtlAction {
    Delete,
    ToDisk(Vec<u8>),
    ToVolume(Vec<u8>),
    Recompress(Vec<Expr>),
    GroupBy { keys: Vec<Expr>, set: Vec<(Ident, Expr)> },
}

/// `CREATE [OR REPLACE] [MATERIALIZED] VIEW …`
#[derive(Debug, Clone, PartialEq)]
pub struct CreateView {
    pub attach: bool,
    pub or_replace: bool,
    pub if_not_exists: bool,
    pub materialized: bool,
    pub temporary: bool,
    pub name: TableName,
    pub uuid: Option<Vec<u8>>,
    pub on_cluster: Option<Ident>,
    /// `TO db.t`
    pub to: Option<TableName>,
    /// `TO INNER UUID '…'`: of the table that is made for the view.
    pub inner_uuid: Option<Vec<u8>>,
    pub elements: Option<TableElements>,
    /// `CREATE VIEW v (a, b) AS …`: names only.
    pub column_names: Vec<Ident>,
    pub storage: Storage,
    pub populate: bool,
    pub empty: bool,
    /// `REFRESH …`: the clause's text; such views are named so that they can be refused.
    pub refresh: Option<String>,
    pub sql_security: Option<SqlSecurity>,
    pub query: Query,
    pub comment: Option<Vec<u8>>,
}

/// `[DEFINER = user] [SQL SECURITY kind]`
#[derive(Debug, Clone, PartialEq)]
pub struct SqlSecurity {
    /// A name or `CURRENT_USER`; always there where the kind is DEFINER.
    pub definer: Option<Ident>,
    /// `DEFINER`, `INVOKER` or `NONE`
    pub kind: &'static str,
}

/// `verb STATISTICS [IF [NOT] EXISTS] columns [TYPE kinds] [IN PARTITION p]`
#[derive(Debug, Clone, PartialEq)]
pub struct AlterStatistics {
    /// `ADD`, `MODIFY`, `DROP`, `CLEAR` or `MATERIALIZE`
    pub verb: &'static str,
    /// `IF NOT EXISTS` of ADD, `IF EXISTS` of the others.
    pub conditional: bool,
    /// Empty for `ALL`.
    pub columns: Vec<Ident>,
    pub kinds: Vec<Ident>,
    pub partition: Option<Partition>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ObjectKind {
    Table,
    View,
    Database,
    Dictionary,
    Function,
    NamedCollection,
    User,
    Role,
    Quota,
    RowPolicy,
    SettingsProfile,
    /// `EXISTS x`, `TRUNCATE x` without a kind is a table; this is `INDEX` in DROP INDEX … ON t.
    Index,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DropAction {
    Drop,
    Detach,
    Truncate,
}

/// `DROP|DETACH|TRUNCATE [TEMPORARY] kind [IF EXISTS] [IF EMPTY] names [ON CLUSTER c] [PERMANENTLY] [SYNC]`
#[derive(Debug, Clone, PartialEq)]
pub struct DropStatement {
    pub action: DropAction,
    pub kind: ObjectKind,
    pub temporary: bool,
    pub if_exists: bool,
    pub if_empty: bool,
    /// A database is a name without a database. More than one: `DROP TABLE a, b`.
    pub names: Vec<TableName>,
    pub on_cluster: Option<Ident>,
    pub permanently: bool,
    pub sync: bool,
    /// `TRUNCATE ALL TABLES FROM db [LIKE …]`
    pub all_tables: Option<Option<LikeFilter>>,
}

/// `RENAME TABLE a TO b, …`; `EXCHANGE TABLES a AND b`
#[derive(Debug, Clone, PartialEq)]
pub struct RenameStatement {
    pub kind: ObjectKind,
    pub exchange: bool,
    /// Places of the pairs that have `IF EXISTS`.
    pub if_exists: Vec<usize>,
    pub pairs: Vec<(TableName, TableName)>,
    pub on_cluster: Option<Ident>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct AlterTable {
    /// Written as `CREATE INDEX` or `DROP INDEX`, which is its one command.
    pub of_index: bool,
    pub temporary: bool,
    pub name: TableName,
    pub on_cluster: Option<Ident>,
    pub commands: Vec<AlterCommand>,
}

/// `FIRST` or `AFTER column`
#[derive(Debug, Clone, PartialEq)]
pub enum ColumnPosition {
    First,
    After(Ident),
}

/// A partition as named by a statement.
#[derive(Debug, Clone, PartialEq)]
pub enum Partition {
    /// `PARTITION expr`
    Expr(Expr),
    /// `PARTITION ID '…'`
    Id(Vec<u8>),
    /// `PARTITION ALL`
    All,
    /// `PART '…'`
    Part(Vec<u8>),
    /// `PARTITION 1, ID '2'`: of DELETE and UPDATE alone.
    Several(Vec<Partition>),
}

#[derive(Debug, Clone, PartialEq)]
pub enum AlterCommand {
    AddColumn {
        if_not_exists: bool,
        column: ColumnDef,
        position: Option<ColumnPosition>,
    },
    DropColumn {
        if_exists: bool,
        column: Ident,
    },
    ClearColumn {
        if_exists: bool,
        column: Ident,
        partition: Option<Partition>,
    },
    ModifyColumn {
        if_exists: bool,
        column: ColumnDef,
        position: Option<ColumnPosition>,
    },
    /// `MODIFY COLUMN x REMOVE DEFAULT|…`
    ModifyColumnRemove {
        if_exists: bool,
        column: Ident,
        property: String,
    },
    /// `MODIFY COLUMN x ADD ENUM VALUES ('a' = 1, 'b')`
    AddEnumValues {
        if_exists: bool,
        column: Ident,
        members: Vec<Expr>,
    },
    ModifyColumnSetting {
        if_exists: bool,
        column: Ident,
        settings: Vec<SettingChange>,
    },
    ModifyColumnResetSetting {
        if_exists: bool,
        column: Ident,
        names: Vec<Ident>,
    },
    RenameColumn {
        if_exists: bool,
        from: Ident,
        to: Ident,
    },
    CommentColumn {
        if_exists: bool,
        column: Ident,
        comment: Vec<u8>,
    },
    MaterializeColumn {
        column: Ident,
        partition: Option<Partition>,
    },
    ModifyComment {
        comment: Vec<u8>,
    },
    ModifyOrderBy {
        expr: Expr,
    },
    ModifySampleBy {
        expr: Expr,
    },
    RemoveSampleBy,
    ModifyTtl {
        ttl: Vec<TtlElement>,
    },
    RemoveTtl,
    MaterializeTtl {
        partition: Option<Partition>,
    },
    ModifySetting {
        settings: Vec<SettingChange>,
    },
    ResetSetting {
        names: Vec<Ident>,
    },
    ModifyQuery {
        query: Query,
    },
    ModifySqlSecurity(SqlSecurity),
    ModifyRefresh {
        text: String,
    },
    AddIndex {
        if_not_exists: bool,
        index: IndexDef,
        position: Option<ColumnPosition>,
    },
    DropIndex {
        if_exists: bool,
        name: Ident,
    },
    ClearIndex {
        if_exists: bool,
        name: Ident,
        partition: Option<Partition>,
    },
    MaterializeIndex {
        if_exists: bool,
        name: Ident,
        partition: Option<Partition>,
    },
    AddProjection {
        if_not_exists: bool,
        projection: ProjectionDef,
        position: Option<ColumnPosition>,
    },
    ModifyProjection {
        if_exists: bool,
        projection: ProjectionDef,
    },
    DropProjection {
        if_exists: bool,
        name: Ident,
    },
    ClearProjection {
        if_exists: bool,
        name: Ident,
        partition: Option<Partition>,
    },
    MaterializeProjection {
        if_exists: bool,
        name: Ident,
        partition: Option<Partition>,
    },
    AddConstraint {
        if_not_exists: bool,
        constraint: ConstraintDef,
    },
    ModifyConstraint {
        if_exists: bool,
        constraint: ConstraintDef,
    },
    DropConstraint {
        if_exists: bool,
        name: Ident,
    },
    Statistics(AlterStatistics),
    Delete {
        partition: Option<Partition>,
        filter: Expr,
    },
    Update {
        assignments: Vec<(Ident, Expr)>,
        partition: Option<Partition>,
        filter: Expr,
    },
    DropPartition {
        detached: bool,
        partition: Partition,
    },
    DetachPartition {
        partition: Partition,
    },
    ForgetPartition {
        partition: Partition,
    },
    AttachPartition {
        partition: Partition,
        from: Option<TableName>,
    },
    ReplacePartition {
        partition: Partition,
        from: TableName,
    },
    MovePartitionToTable {
        partition: Partition,
        to: TableName,
    },
    /// `MOVE PARTITION … TO DISK|VOLUME '…'`
    MovePartitionToPlace {
        partition: Partition,
        volume: bool,
        to: Vec<u8>,
    },
    FetchPartition {
        partition: Partition,
        from: Vec<u8>,
    },
    /// `FREEZE [PARTITION …] [WITH NAME '…']`
    Freeze {
        partition: Option<Partition>,
        name: Option<Vec<u8>>,
    },
    Unfreeze {
        partition: Option<Partition>,
        name: Vec<u8>,
    },
    ApplyDeletedMask {
        partition: Option<Partition>,
    },
    RewriteParts {
        partition: Option<Partition>,
    },
    ApplyPatches {
        partition: Option<Partition>,
    },
}
