//! Database `INFORMATION_SCHEMA`: the tables of the SQL standard as queries over those of `system`. Database, tables and columns
//! have their names in lower and in upper case.

use super::from::subquery_source;
use super::{Binder, Source};
use crate::plan::Plan;
use crate::sql::{ParseOptions, ast, parse_statement};
use olly_types::{Code, Error, Result, Type};
use std::rc::Rc;

/// A column: name, type, and the expression that it is; it says the table where an alias of the list has the name too.
type Column = (&'static str, &'static str, &'static str);

/// A table. Each group's columns come in lower case, then all of them in upper case.
struct Table {
    name: &'static str,
    groups: &'static [&'static [Column]],
    /// What follows the list.
    from: &'static str,
}

const TEXT: &str = "Nullable(String)";
const NUMBER: &str = "Nullable(UInt64)";
const TIME: &str = "Nullable(DateTime)";
const ANSWER: &str = "Enum8('NO' = 0, 'YES' = 1)";

const TABLES: &[Table] = &[
    Table {
        name: "schemata",
        groups: &[
            &[
                ("catalog_name", "String", "name"),
                ("schema_name", "String", "name"),
                ("schema_owner", "String", "'default'"),
                ("default_character_set_catalog", TEXT, "NULL"),
                ("default_character_set_schema", TEXT, "NULL"),
                ("default_character_set_name", TEXT, "NULL"),
                ("sql_path", TEXT, "NULL"),
            ],
            &[("default_collation_name", "String", "'utf8mb4_0900_ai_ci'"), ("default_encryption", "String", "'NO'")],
        ],
        from: "FROM system.databases",
    },
    Table {
        name: "tables",
        groups: &[
            &[
                ("table_catalog", "String", "database"),
                ("table_schema", "String", "database"),
                ("table_name", "String", "name"),
                ("table_type", "String", TABLE_TYPE),
                ("table_rows", NUMBER, "total_rows"),
                ("data_length", NUMBER, "total_bytes"),
                ("index_length", NUMBER, "0"),
                ("table_collation", TEXT, "'utf8mb4_0900_ai_ci'"),
                ("table_comment", TEXT, "comment"),
            ],
            &[
                ("engine", TEXT, "if(t.engine LIKE '%View' OR t.engine LIKE 'System%', NULL, t.engine)"),
                ("version", NUMBER, "NULL"),
                ("row_format", TEXT, "NULL"),
                ("avg_row_length", NUMBER, "NULL"),
                ("max_data_length", NUMBER, "NULL"),
                ("data_free", NUMBER, "NULL"),
                ("auto_increment", NUMBER, "NULL"),
                ("create_time", TIME, "NULL"),
                ("update_time", TIME, "NULL"),
                ("check_time", TIME, "NULL"),
                ("checksum", "Nullable(Int64)", "NULL"),
                ("create_options", TEXT, "NULL"),
            ],
        ],
        from: "FROM system.tables AS t",
    },
    Table {
        name: "columns",
        groups: &[
            &[
                ("table_catalog", "String", "database"),
                ("table_schema", "String", "database"),
                ("table_name", "String", "t.table"),
                ("column_name", "String", "name"),
                ("ordinal_position", "UInt64", "position"),
                ("column_default", "String", "default_expression"),
                ("is_nullable", "String", "type LIKE 'Nullable(%)'"),
                ("data_type", "String", "type"),
                ("character_maximum_length", NUMBER, "t.character_octet_length"),
                ("character_octet_length", NUMBER, "t.character_octet_length"),
                ("numeric_precision", NUMBER, "t.numeric_precision"),
                ("numeric_precision_radix", NUMBER, "t.numeric_precision_radix"),
                ("numeric_scale", NUMBER, "t.numeric_scale"),
                ("datetime_precision", NUMBER, "t.datetime_precision"),
                ("character_set_catalog", TEXT, "NULL"),
                ("character_set_schema", TEXT, "NULL"),
                ("character_set_name", TEXT, "NULL"),
                ("collation_catalog", TEXT, "NULL"),
                ("collation_schema", TEXT, "NULL"),
                ("collation_name", TEXT, "NULL"),
                ("domain_catalog", TEXT, "NULL"),
                ("domain_schema", TEXT, "NULL"),
                ("domain_name", TEXT, "NULL"),
                (
                    "extra",
                    TEXT,
                    "transform(default_kind, ['DEFAULT', 'MATERIALIZED', 'ALIAS'], \
                     ['DEFAULT_GENERATED', 'STORED GENERATED', 'VIRTUAL GENERATED'], '')",
                ),
                ("column_comment", "String", "comment"),
                ("column_type", "String", "type"),
            ],
            &[
                ("column_key", "String", "if(is_in_primary_key, 'PRI', '')"),
                ("privileges", "String", "''"),
                (
                    "generation_expression",
                    "String",
                    "if(default_kind IN ('MATERIALIZED', 'ALIAS'), default_expression, '')",
                ),
                ("srs_id", "Nullable(UInt32)", "NULL"),
            ],
        ],
        from: "FROM system.columns AS t",
    },
    Table {
        name: "views",
        groups: &[&[
            ("table_catalog", "String", "database"),
            ("table_schema", "String", "database"),
            ("table_name", "String", "name"),
            ("view_definition", "String", "as_select"),
            ("check_option", "String", "'NONE'"),
            ("is_updatable", ANSWER, "0"),
            ("is_insertable_into", ANSWER, "engine = 'MaterializedView'"),
            ("is_trigger_updatable", ANSWER, "0"),
            ("is_trigger_deletable", ANSWER, "0"),
            ("is_trigger_insertable_into", ANSWER, "0"),
        ]],
        from: "FROM system.tables WHERE engine LIKE '%View'",
    },
    Table {
        name: "key_column_usage",
        groups: &[&[
            ("constraint_catalog", "String", "'def'"),
            ("constraint_schema", "String", "database"),
            ("constraint_name", TEXT, "'PRIMARY'"),
            ("table_catalog", "String", "'def'"),
            ("table_schema", "String", "database"),
            ("table_name", "String", "t.table"),
            ("column_name", TEXT, "name"),
            ("ordinal_position", "UInt32", "1"),
            ("position_in_unique_constraint", "Nullable(UInt32)", "NULL"),
            ("referenced_table_schema", TEXT, "NULL"),
            ("referenced_table_name", TEXT, "NULL"),
            ("referenced_column_name", TEXT, "NULL"),
        ]],
        from: "FROM system.columns AS t WHERE is_in_primary_key",
    },
    Table {
        name: "referential_constraints",
        groups: &[&[
            ("constraint_catalog", "String", "''"),
            ("constraint_schema", "String", "''"),
            ("constraint_name", TEXT, "NULL"),
            ("unique_constraint_catalog", "String", "''"),
            ("unique_constraint_schema", "String", "''"),
            ("unique_constraint_name", TEXT, "NULL"),
            ("match_option", "String", "''"),
            ("update_rule", "String", "''"),
            ("delete_rule", "String", "''"),
            ("table_name", "String", "''"),
            ("referenced_table_name", "String", "''"),
        ]],
        from: NOTHING,
    },
    Table {
        name: "statistics",
        groups: &[&[
            ("table_catalog", "String", "''"),
            ("table_schema", "String", "''"),
            ("table_name", "String", "''"),
            ("non_unique", "Int32", "0"),
            ("index_schema", "String", "''"),
            ("index_name", TEXT, "NULL"),
            ("seq_in_index", "UInt32", "0"),
            ("column_name", TEXT, "NULL"),
            ("collation", TEXT, "NULL"),
            ("cardinality", "Nullable(Int64)", "NULL"),
            ("sub_part", "Nullable(Int64)", "NULL"),
            ("packed", TEXT, "NULL"),
            ("nullable", "String", "''"),
            ("index_type", "String", "''"),
            ("comment", "String", "''"),
            ("index_comment", "String", "''"),
            ("is_visible", "String", "''"),
            ("expression", TEXT, "NULL"),
        ]],
        from: NOTHING,
    },
    Table {
        name: "engines",
        groups: &[&[
            ("engine", "String", "t.name"),
            ("support", "String", "if(t.name = 'MergeTree', 'DEFAULT', 'YES')"),
        ]],
        from: "FROM system.table_engines AS t",
    },
    Table {
        name: "character_sets",
        groups: &[&[("character_set_name", "String", "arrayJoin(['utf8', 'utf8mb4', 'ascii', 'binary'])")]],
        from: "FROM system.one",
    },
    Table {
        name: "collations",
        groups: &[
            &[("collation_name", "String", "t.1")],
            &[
                ("character_set_name", TEXT, "t.2"),
                ("id", NUMBER, "t.3"),
                ("is_default", TEXT, "if(t.3 IS NULL, NULL, 'Yes')"),
                ("is_compiled", TEXT, "if(t.3 IS NULL, NULL, 'Yes')"),
                ("sortlen", NUMBER, "t.4"),
                ("pad_attribute", TEXT, "if(t.3 IS NULL, NULL, 'NO PAD')"),
            ],
        ],
        from: "FROM (SELECT arrayJoin(arrayConcat(groupArray((name, NULL, NULL, NULL)), \
               [('utf8mb4_0900_ai_ci', 'utf8mb4', 255, 0), ('binary', 'binary', 63, 1)])) AS t FROM system.collations)",
    },
];

const TABLE_TYPE: &str = "multiIf(is_temporary, 'LOCAL TEMPORARY', t.engine LIKE '%View', 'VIEW', \
                          t.engine LIKE 'System%', 'SYSTEM VIEW', has_own_data = 0, 'FOREIGN TABLE', 'BASE TABLE')";
const NOTHING: &str = "FROM system.one WHERE 0";

/// The database's names.
pub const DATABASES: [&str; 2] = ["INFORMATION_SCHEMA", "information_schema"];

/// Whether a database is this one.
pub fn is_standard(database: &str) -> bool {
    DATABASES.contains(&database)
}

fn find(name: &str) -> Option<&'static Table> {
    TABLES.iter().find(|t| t.name == name || t.name.to_ascii_uppercase() == name)
}

/// The tables as `system.tables` lists them: each database's, in lower and in upper case.
pub fn names() -> impl Iterator<Item = (&'static str, String)> {
    let cased = |database| {
        let upper = TABLES.iter().map(|t| t.name.to_ascii_uppercase());
        upper.chain(TABLES.iter().map(|t| t.name.to_string())).map(move |name| (database, name))
    };
    DATABASES.into_iter().flat_map(cased)
}

impl Table {
    /// Name, type and expression of each column.
    fn columns(&self) -> impl Iterator<Item = (String, &'static str, &'static str)> {
        let keys = self.name == "key_column_usage";
        let cased = move |upper: bool| {
            move |(name, ty, e): &Column| {
                // ClickHouse has these in upper case alone.
                let nullable = upper && keys && name.starts_with("constraint_");
                let name = if upper { name.to_ascii_uppercase() } else { name.to_string() };
                (name, if nullable { TEXT } else { *ty }, *e)
            }
        };
        self.groups.iter().flat_map(move |g| g.iter().map(cased(false)).chain(g.iter().map(cased(true))))
    }
    fn query(&self) -> String {
        let list: Vec<String> = self
            .columns()
            .map(|(name, ty, e)| format!("CAST({e}, {}) AS `{name}`", olly_types::text::quote(ty)))
            .collect();
        format!("SELECT {} {}", list.join(", "), self.from)
    }
}

/// Columns of a table, or None if there is no such table.
pub fn columns(name: &str) -> Option<Vec<(String, Type)>> {
    find(name)?.columns().map(|(name, ty, _)| Some((name, Type::parse(ty).ok()?))).collect()
}

impl Binder<'_> {
    /// A table of the standard as a plan and its columns; None if there is no such table.
    pub(super) fn standard_table(
        &self,
        database: &str,
        name: &str,
        alias: Option<String>,
    ) -> Result<Option<(Plan, Source)>> {
        let Some(table) = find(name) else { return Ok(None) };
        self.may_read_view()?;
        let text = table.query();
        let statement = parse_statement(text.as_bytes(), ParseOptions::default())?;
        let ast::StatementKind::Query(query) = &statement.kind else {
            return Err(Error::new(Code::LogicalError, "a table of the standard is no query"));
        };
        let (plan, mut source) = subquery_source(self.query(query, &Rc::default())?, alias);
        source.name = Some((database.into(), name.into()));
        Ok(Some((plan, source)))
    }
}
