//! Syntax tree of statements other than queries and data definition.

use super::ast::*;

/// One statement with the clauses that any statement with a result may end in.
#[derive(Debug, Clone, PartialEq)]
pub struct Statement {
    pub kind: StatementKind,
    pub outfile: Option<IntoOutfile>,
    /// `FORMAT name` of the result. An INSERT's input format is in [`Insert`].
    pub format: Option<Ident>,
    /// `SETTINGS` after FORMAT, or of a statement that is no SELECT. A SELECT's own are in [`Select`].
    pub settings: Vec<SettingChange>,
    pub span: Span,
}

impl Statement {
    /// The SETTINGS that hold for all of it, in the order in which they are applied.
    pub fn setting_clauses(&self) -> Vec<&[SettingChange]> {
        let mut clauses: Vec<&[SettingChange]> = Vec::new();
        match &self.kind {
            StatementKind::Query(q) => clauses.push(q.settings()),
            StatementKind::Insert(i) => {
                clauses.push(&i.settings);
                if let InsertSource::Query(q) = &i.source {
                    clauses.push(q.settings());
                    // Here each query of a UNION speaks for all that have no such setting. The first clause to have it counts.
                    let written = std::iter::once(i.settings.as_slice()).chain(settings_of_each(q));
                    let is_shared = |change: &&SettingChange| {
                        change.is_set_mode()
                            // Whether a file is emptied is for the INSERT to say, before its query.
                            || change.name.starts_with("engine_file_")
                            || matches!(q, Query::Set(_)) && !matches!(&*change.name, "limit" | "offset")
                    };
                    clauses.extend(written.rev().flatten().filter(is_shared).map(std::slice::from_ref));
                }
                clauses.extend(i.through.iter().map(|through| through.0.settings()));
            }
            StatementKind::CreateTable(c) => {
                if let CreateSource::Query { query, .. } = &c.source {
                    clauses.push(query.settings());
                }
            }
            StatementKind::CreateView(v) if v.materialized => clauses.push(v.query.settings()),
            StatementKind::Explain(e) => {
                if let StatementKind::Query(q) = &e.statement.kind {
                    clauses.push(q.settings());
                }
            }
            _ => {}
        }
        clauses.push(&self.settings);
        clauses
    }

    /// As ClickHouse writes it back: an INSERT has the SETTINGS of its queries among its own.
    pub fn with_repeated_settings(mut self) -> Statement {
        let StatementKind::Insert(insert) = &mut self.kind else { return self };
        let Insert { settings, source, through, .. } = &mut **insert;
        let query = match source {
            InsertSource::Query(query) => Some(&*query),
            _ => through.as_ref().map(|through| &through.0),
        };
        for change in query.into_iter().flat_map(settings_of_each).flatten() {
            if settings.iter().all(|own| own.name != change.name) {
                settings.push(change.clone());
            }
        }
        self
    }
}

/// The SETTINGS of the queries of a UNION, in the order written; not of those of a UNION in it.
fn settings_of_each(query: &Query) -> Vec<&[SettingChange]> {
    let Query::Set(chain) = query else { return vec![query.settings()] };
    let all = std::iter::once(&chain.first).chain(chain.rest.iter().map(|(_, q)| q));
    all.filter(|q| !matches!(q, Query::Set(inner) if !inner.intersects())).flat_map(settings_of_each).collect()
}

#[derive(Debug, Clone, PartialEq)]
pub enum StatementKind {
    Query(Query),
    Insert(Box<Insert>),
    CreateDatabase(Box<CreateDatabase>),
    CreateTable(Box<CreateTable>),
    CreateView(Box<CreateView>),
    CreateFunction(Box<CreateFunction>),
    CreateDictionary(Box<CreateDictionary>),
    Drop(Box<DropStatement>),
    /// `UNDROP TABLE t`
    Undrop {
        name: TableName,
        on_cluster: Option<Ident>,
    },
    Rename(Box<RenameStatement>),
    Alter(Box<AlterTable>),
    /// `ALTER DATABASE db [ON CLUSTER c] MODIFY COMMENT '…'`
    CommentDatabase {
        name: Ident,
        on_cluster: Option<Ident>,
        comment: Vec<u8>,
    },
    Optimize(Box<Optimize>),
    /// `DELETE FROM t [ON CLUSTER c] [IN PARTITION p] WHERE …`
    Delete(Box<Delete>),
    /// `UPDATE t SET … [IN PARTITION p] WHERE …`
    Update(Box<Update>),
    Describe(Box<Describe>),
    Show(Box<Show>),
    /// `EXISTS [TEMPORARY] TABLE|VIEW|DATABASE|DICTIONARY name`
    Exists {
        kind: ObjectKind,
        temporary: bool,
        name: TableName,
    },
    Use {
        database: Ident,
    },
    Set {
        changes: Vec<SettingChange>,
    },
    Explain(Box<Explain>),
    Kill(Box<Kill>),
    System(System),
    /// `CHECK TABLE t [PARTITION …]`; without a name `CHECK ALL TABLES`
    Check {
        name: Option<TableName>,
        partition: Option<Partition>,
    },
    CheckDatabase {
        name: Ident,
    },
    /// `CHECK GRANT …`: the privileges that it names, in upper case, and the text behind GRANT.
    CheckGrant {
        privileges: Vec<String>,
        text: String,
    },
    /// `a PARALLEL WITH b …`: two or more, none of which is of this kind.
    Parallel(Vec<Statement>),
    /// `BEGIN TRANSACTION`, `COMMIT`, `ROLLBACK`
    Transaction {
        verb: &'static str,
    },
    /// A statement of ClickHouse that is recognised only by its name (`GRANT`, `CREATE USER`, `BACKUP`, …), to be refused by it.
    Unsupported {
        name: String,
        text: String,
    },
}

/// `INTO OUTFILE 'file' [APPEND|TRUNCATE] [AND STDOUT] [COMPRESSION 'method' [LEVEL n]]`
#[derive(Debug, Clone, PartialEq)]
pub struct IntoOutfile {
    pub file: Vec<u8>,
    pub append: bool,
    pub truncate: bool,
    pub and_stdout: bool,
    pub compression: Option<Vec<u8>>,
    pub level: Option<u64>,
}

/// `INSERT INTO [TABLE] [FUNCTION] target [(columns)] [PARTITION BY e] [SETTINGS …] VALUES … | FORMAT f … | SELECT …`
#[derive(Debug, Clone, PartialEq)]
pub struct Insert {
    pub target: InsertTarget,
    pub columns: InsertColumns,
    /// `INSERT INTO FUNCTION … PARTITION BY expr`
    pub partition_by: Option<Expr>,
    pub settings: Vec<SettingChange>,
    pub source: InsertSource,
    /// What is inserted of the data that `source` names: `SELECT … FROM input('structure')`, and that structure.
    pub through: Option<Box<(Query, Vec<u8>)>>,
}

#[derive(Debug, Clone, PartialEq)]
pub enum InsertTarget {
    Table(TableName),
    Function(FunctionCall),
}

#[derive(Debug, Clone, PartialEq)]
pub enum InsertColumns {
    /// No list: all columns that can be inserted into.
    All,
    /// Names, dotted ones included.
    List(Vec<Ident>),
    /// `(* EXCEPT (a, b))`, `(COLUMNS('re'))`, or a mix with names. The parser takes no other expression.
    Matchers(Vec<Expr>),
}

#[derive(Debug, Clone, PartialEq)]
pub enum InsertSource {
    /// `VALUES`: `data` starts after the word and goes to the end of the text. It is not looked at.
    Values {
        data: Span,
    },
    /// `FORMAT f`: as VALUES; white space up to and including the first line feed after the name is not data.
    Format {
        name: Ident,
        data: Span,
    },
    Query(Query),
    /// `FROM INFILE 'file' [COMPRESSION '…'] FORMAT f`
    Infile {
        file: Vec<u8>,
        compression: Option<Vec<u8>>,
        format: Option<Ident>,
    },
}

/// `OPTIMIZE TABLE t [ON CLUSTER c] [PARTITION p] [DRY RUN PARTS '…', …] [FINAL] [DEDUPLICATE [BY …]] [CLEANUP]`
#[derive(Debug, Clone, PartialEq)]
pub struct Optimize {
    pub name: TableName,
    pub on_cluster: Option<Ident>,
    pub partition: Option<Partition>,
    /// Names of parts; empty: it is no dry run.
    pub dry_run: Vec<Vec<u8>>,
    pub is_final: bool,
    pub deduplicate: bool,
    pub deduplicate_by: Vec<Expr>,
    pub cleanup: bool,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Delete {
    pub name: TableName,
    pub on_cluster: Option<Ident>,
    pub partition: Option<Partition>,
    pub filter: Expr,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Update {
    pub name: TableName,
    pub on_cluster: Option<Ident>,
    pub assignments: Vec<(Ident, Expr)>,
    pub partition: Option<Partition>,
    pub filter: Expr,
}

/// `DESCRIBE [[TEMPORARY] TABLE] t | function(…) | (SELECT …)`, `DESC SELECT …`
#[derive(Debug, Clone, PartialEq)]
pub struct Describe {
    pub temporary: bool,
    /// Its alias, FINAL and SAMPLE have no effect.
    pub target: TableExpr,
}

/// `[NOT] LIKE|ILIKE 'pattern'`
#[derive(Debug, Clone, PartialEq)]
pub struct LikeFilter {
    pub not: bool,
    pub case_insensitive: bool,
    pub pattern: Vec<u8>,
}

/// `[LIKE …] [WHERE …] [LIMIT n]` of SHOW statements.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ShowFilter {
    pub like: Option<LikeFilter>,
    pub filter: Option<Expr>,
    pub limit: Option<Expr>,
}

#[derive(Debug, Clone, PartialEq)]
pub enum Show {
    Databases(ShowFilter),
    Tables {
        full: bool,
        temporary: bool,
        from: Option<Ident>,
        filter: ShowFilter,
    },
    Dictionaries {
        from: Option<Ident>,
        filter: ShowFilter,
    },
    /// `SHOW [EXTENDED] [FULL] COLUMNS FROM t [FROM db] …`
    Columns {
        extended: bool,
        full: bool,
        table: TableName,
        filter: ShowFilter,
    },
    /// `SHOW [EXTENDED] INDEX|INDEXES|INDICES|KEYS FROM t [FROM db] [WHERE …]`
    Indexes {
        extended: bool,
        table: TableName,
        filter: Option<Expr>,
    },
    /// `SHOW CREATE [TEMPORARY] [TABLE|VIEW|DATABASE|DICTIONARY] name`, `SHOW TABLE t`
    Create {
        kind: ObjectKind,
        temporary: bool,
        name: TableName,
    },
    Processlist,
    /// `SHOW [CHANGED] SETTINGS [LIKE …]`
    Settings {
        changed: bool,
        filter: ShowFilter,
    },
    /// `SHOW SETTING name`
    Setting {
        name: String,
    },
    Functions(ShowFilter),
    Engines,
    Merges(ShowFilter),
    Clusters(ShowFilter),
    /// `SHOW CLUSTER 'name'`
    Cluster {
        name: String,
    },
    /// `SHOW GRANTS [FOR …]`: the text after GRANTS.
    Grants {
        rest: String,
    },
    /// `SHOW USERS|ROLES|ACCESS|PROFILES|POLICIES|QUOTAS|PRIVILEGES|CREATE USER …`, by name.
    Access {
        what: String,
        rest: String,
    },
}

#[derive(Debug, Clone, PartialEq)]
pub struct Explain {
    pub kind: ExplainKind,
    /// `EXPLAIN PLAN indexes = 1, json = 1 SELECT …`
    pub settings: Vec<SettingChange>,
    pub statement: Statement,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ExplainKind {
    Ast,
    Syntax,
    QueryTree,
    Plan,
    Pipeline,
    Estimate,
    TableOverride,
    CurrentTransaction,
}

/// `KILL QUERY|MUTATION [ON CLUSTER c] WHERE … [SYNC|ASYNC|TEST]`
#[derive(Debug, Clone, PartialEq)]
pub struct Kill {
    pub kind: KillKind,
    pub on_cluster: Option<Ident>,
    pub filter: Expr,
    pub sync: bool,
    pub test: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KillKind {
    Query,
    Mutation,
    PartMoveToShard,
    Transaction,
}

/// `SYSTEM words…`: the command's words in upper case up to the first that is no bare word, and the rest as text.
#[derive(Debug, Clone, PartialEq)]
pub struct System {
    /// `FLUSH LOGS`, `DROP MARK CACHE`, `SYNC REPLICA`, …: the longest known command, else all bare words.
    pub command: String,
    /// What follows: usually a table's name.
    pub rest: String,
    /// `rest` as a table's name, if it is one.
    pub target: Option<TableName>,
    /// Whether `IF EXISTS` follows that name.
    pub if_exists: bool,
}

impl ExplainKind {
    /// As ClickHouse writes it.
    pub fn words(self) -> &'static str {
        match self {
            ExplainKind::Ast => "EXPLAIN AST",
            ExplainKind::Syntax => "EXPLAIN SYNTAX",
            ExplainKind::QueryTree => "EXPLAIN QUERY TREE",
            ExplainKind::Plan => "EXPLAIN",
            ExplainKind::Pipeline => "EXPLAIN PIPELINE",
            ExplainKind::Estimate => "EXPLAIN ESTIMATE",
            ExplainKind::TableOverride => "EXPLAIN TABLE OVERRIDE",
            ExplainKind::CurrentTransaction => "EXPLAIN CURRENT TRANSACTION",
        }
    }
}
