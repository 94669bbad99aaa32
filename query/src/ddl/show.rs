//! DESCRIBE, SHOW and EXISTS.

use super::subcolumns::described;
use super::text::create_table_lines;
use super::{create_database_text, is_system, show_system};
use crate::bind::information_schema;
use crate::bind::table::{find_any_table, unknown_table};
use crate::engine::Block;
use crate::engine::execute::{Outcome, stream, text_block, with_binder};
use crate::exec::QueryEnv;
use crate::expr::meter;
use crate::func::like_regex;
use crate::sql::ast::{self, LikeFilter, ObjectKind, Show, ShowFilter};
use crate::sql::{ParseOptions, parse_statement, without_secrets};
use olly_types::catalog::Database;
use olly_types::schema::{ColumnDef, DefaultKind, Engine, TableSchema};
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

const DESCRIBE: [&str; 7] =
    ["name", "type", "default_type", "default_expression", "comment", "codec_expression", "ttl_expression"];

pub fn describe(env: &Arc<QueryEnv>, d: &ast::Describe) -> Result<Outcome> {
    let compact = env.settings.bool_or("describe_compact_output", false)?;
    let names = if compact { DESCRIBE.get(..2).unwrap_or_default() } else { &DESCRIBE };
    let plain = |columns: Vec<(String, Type)>| -> Result<Outcome> {
        described(env, names, columns.into_iter().map(|(n, t)| (t.clone(), vec![n, t.to_string()])).collect())
    };
    match &d.target.kind {
        ast::TableExprKind::Table(name) => {
            if let Some(rows) = crate::bind::table::external_table(env, name) {
                return plain(rows.columns.iter().map(|(name, ty, _)| (name.clone(), ty.clone())).collect());
            }
            if d.temporary && env.session.temporary(&name.name.value).is_none() {
                let text = format!("Temporary table `{}` doesn't exist", name.name.value);
                return Err(Error::new(Code::UnknownTable, text));
            }
            let db = name.database.as_ref().map_or_else(|| env.database.to_string(), |d| d.value.clone());
            if information_schema::is_standard(&db) {
                let columns = information_schema::columns(&name.name.value);
                return plain(columns.ok_or_else(|| unknown_table(env, &db, &name.name.value))?);
            }
            if db.eq_ignore_ascii_case("system") && env.shared.catalog.table(&db, &name.name.value).is_none() {
                let columns = match name.name.value.as_str() {
                    "one" => Some(vec![("dummy".to_string(), Type::UInt8)]),
                    "numbers" | "numbers_mt" => Some(vec![("number".to_string(), Type::UInt64)]),
                    "zeros" | "zeros_mt" => Some(vec![("zero".to_string(), Type::UInt8)]),
                    other => env.shared.system.schema(other),
                };
                let columns = columns.ok_or_else(|| unknown_table(env, &db, &name.name.value))?;
                let row = |(column, ty): (String, Type)| {
                    let alias = env.shared.system.alias(&name.name.value, &column);
                    let mut cells = vec![column, ty.to_string()];
                    cells.extend(alias.into_iter().flat_map(|a| ["ALIAS".to_string(), a.to_string()]));
                    (ty, cells)
                };
                return described(env, names, columns.into_iter().map(row).collect());
            }
            let t = find_any_table(env, name)?;
            if t.columns.is_empty() {
                let text =
                    "Cannot infer table schema for the parameterized view when no query parameters are provided.";
                return Err(Error::new(Code::UnsupportedMethod, text));
            }
            described(env, names, t.declared().map(description).collect())
        }
        ast::TableExprKind::Subquery(q) => {
            let bound = with_binder(env, |b| b.as_shown(b.idle(q)?))?;
            plain(bound.columns.into_iter().map(|c| (c.name, c.ty)).collect())
        }
        ast::TableExprKind::Function(f) => {
            if let Some(columns) = told_columns(env, f)? {
                return described(env, names, columns.iter().map(description).collect());
            }
            let given = with_binder(env, |b| b.columns_of_function(f))?.into_iter().zip(1..);
            let given: Vec<ColumnDef> = given.map(|((name, ty), id)| ColumnDef::plain(id, &name, ty)).collect();
            let columns = with_binder(env, |b| b.declared_columns(f, &given))?;
            described(env, names, columns.iter().map(description).collect())
        }
    }
}

/// A column's type, and its cells in [`DESCRIBE`].
fn description(c: &ColumnDef) -> (Type, Vec<String>) {
    let cells = vec![
        c.name.to_string(),
        c.ty.to_string(),
        c.default_kind.keyword().to_string(),
        without_secrets(&default_text(c)),
        c.comment.clone(),
        c.codec.clone().unwrap_or_default(),
        without_secrets(c.ttl.as_deref().unwrap_or_default()),
    ];
    (c.ty.clone(), cells)
}

/// The structure among the arguments of a table function, for which no row is read.
fn told_columns(env: &Arc<QueryEnv>, f: &ast::FunctionCall) -> Result<Option<Vec<ColumnDef>>> {
    let is_text = |e: &ast::Expr| matches!(e.kind, ast::ExprKind::Literal(ast::Literal::String(_)));
    let structure = match (f.name.as_str(), f.args.as_slice()) {
        ("file", [_, _, structure] | [_, _, structure, _]) | ("null", [structure]) => structure,
        ("generateRandom", [structure, ..]) if is_text(structure) => structure,
        (name, [_, structure, _]) if name.eq_ignore_ascii_case("format") => structure,
        _ => return Ok(None),
    };
    let text = with_binder(env, |b| b.text(f, structure))?;
    if text.eq_ignore_ascii_case("auto") {
        return Ok(None);
    }
    super::create::columns_of(env, &text).map(Some)
}

/// The expression of a column's default as it is listed.
pub fn default_text(c: &ColumnDef) -> String {
    match (&c.default, c.default_kind) {
        (Some(text), _) => text.clone(),
        (None, DefaultKind::Ephemeral) => {
            format!("defaultValueOfTypeName({})", olly_types::text::quote(&c.ty.to_string()))
        }
        (None, _) => String::new(),
    }
}

fn is_system_table(env: &QueryEnv, db: &str, name: &str) -> bool {
    db.eq_ignore_ascii_case("system")
        && (env.shared.system.schema(name).is_some() || name == "one" || name == "numbers")
}

fn is_standard_table(db: &str, name: &str) -> bool {
    information_schema::is_standard(db) && information_schema::columns(name).is_some()
}

/// A database of the catalog, or one that is always there.
fn database(env: &QueryEnv, name: &str) -> Result<Arc<Database>> {
    let standard = information_schema::is_standard(name);
    if standard || name.eq_ignore_ascii_case("system") {
        let engine = if standard { "Memory".to_string() } else { String::new() };
        return Ok(Arc::new(Database { name: name.into(), engine, ..Database::default() }));
    }
    env.shared.catalog.database(name).ok_or_else(|| unknown_table(env, name, ""))
}

/// The table of SHOW CREATE: a detached one has its definition too.
fn defined_table(env: &Arc<QueryEnv>, name: &ast::TableName) -> Result<Arc<TableSchema>> {
    let missing = match find_any_table(env, name) {
        Err(e) if e.code == Code::UnknownTable => e,
        other => return other,
    };
    let (db, table) = (name.database.as_ref().map_or(&*env.database, |d| d.value.as_str()), name.name.value.as_str());
    if is_standard_table(db, table) {
        return Err(Error::unsupported(format!("SHOW CREATE of a table of {db}")));
    }
    if is_system_table(env, db, table) {
        return Err(Error::new(Code::UnknownTable, format!("There is no metadata of table {table} in database {db}")));
    }
    let detached = env.shared.catalog.detached(db).into_iter().find(|t| *t.name == *table);
    detached.ok_or(Error { code: Code::CannotGetCreateTableQuery, ..missing })
}

/// Those whose names a statement's LIKE lets through; all where it has none.
pub(super) fn like<T>(
    env: &QueryEnv,
    filter: Option<&LikeFilter>,
    all: Vec<T>,
    name: fn(&T) -> &str,
) -> Result<Vec<T>> {
    let Some(filter) = filter else { return Ok(all) };
    let _metered = meter::enter(&env.context);
    let (pattern, mut wanted) = (like_regex(&filter.pattern, filter.case_insensitive)?, Vec::new());
    for one in all {
        if pattern.is_match(name(&one).as_bytes())? != filter.not {
            wanted.push(one);
        }
    }
    Ok(wanted)
}

/// The same as a condition on a column.
pub(super) fn like_condition(column: &str, f: &LikeFilter) -> String {
    let (not, operator) = (if f.not { "NOT " } else { "" }, if f.case_insensitive { "ILIKE" } else { "LIKE" });
    format!("{column} {not}{operator} {}", olly_types::text::quote(&String::from_utf8_lossy(&f.pattern)))
}

fn filtered(env: &Arc<QueryEnv>, names: Vec<String>, f: &ShowFilter, column: &str) -> Result<Outcome> {
    if f.filter.is_some() {
        return Err(Error::unsupported("SHOW … WHERE"));
    }
    let mut names = like(env, f.like.as_ref(), names, String::as_str)?;
    names.sort();
    if let Some(limit) = &f.limit {
        let limit = with_binder(env, |b| b.standalone(limit, &[]))?;
        let Some(Value::UInt(n)) = limit.as_literal() else {
            return Err(Error::new(Code::BadArguments, "LIMIT of SHOW must be a number"));
        };
        names.truncate(*n as usize);
    }
    let rows: Vec<Vec<String>> = names.into_iter().map(|n| vec![n]).collect();
    Ok(Outcome::Block(text_block(&[column], &rows)?))
}

/// Runs a query over the system's tables.
fn select(env: &Arc<QueryEnv>, text: String) -> Result<Outcome> {
    let parsed = parse_statement(text.as_bytes(), ParseOptions::default())?;
    let ast::StatementKind::Query(q) = &parsed.kind else {
        return Err(Error::new(Code::LogicalError, "SHOW is no query"));
    };
    let bound = with_binder(env, |b| b.answer(q))?;
    let (header, source) = stream(env, bound)?;
    Ok(Outcome::Stream(header, Box::new(source.answer(None)?)))
}

fn where_like(text: &mut String, filter: &ShowFilter, what: &str) -> Result<()> {
    if filter.filter.is_some() || filter.limit.is_some() {
        return Err(Error::unsupported(format!("{what} with WHERE or LIMIT")));
    }
    text.extend(filter.like.iter().map(|like| format!(" WHERE {}", like_condition("name", like))));
    Ok(())
}

/// SHOW TABLES as a SELECT; without a database the session's temporary ones.
fn tables_where(env: &Arc<QueryEnv>, db: Option<&str>, full: bool, f: &ShowFilter) -> Result<Outcome> {
    let columns = if full { "name, engine" } else { "name" };
    let which = match db {
        Some(db) => format!("database = {} AND NOT is_temporary", olly_types::text::quote(db)),
        None => "is_temporary".to_string(),
    };
    names_where(env, format!("SELECT {columns} FROM system.tables WHERE {which}"), f)
}

/// Runs a query that ends with a condition, with what the filter says besides.
fn names_where(env: &Arc<QueryEnv>, mut text: String, f: &ShowFilter) -> Result<Outcome> {
    if let Some(e) = &f.filter {
        text.push_str(&format!(" AND ({})", crate::sql::display::format_expr(e)));
    }
    text.extend(f.like.iter().map(|like| format!(" AND {}", like_condition("name", like))));
    text.push_str(" ORDER BY name");
    if let Some(limit) = &f.limit {
        text.push_str(&format!(" LIMIT {}", crate::sql::display::format_expr(limit)));
    }
    select(env, text)
}

/// Whether settings cut, limit or add to an answer, which a SELECT does for a SHOW. Without them the catalog's names are enough:
/// `system.tables` writes the definitions of all tables of all databases first.
fn is_shaped(env: &QueryEnv) -> bool {
    let shaping = ["limit", "offset", "extremes", "max_result_rows", "max_result_bytes", "additional_result_filter"];
    shaping.into_iter().filter_map(|name| env.settings.get(name)).any(|value| !matches!(value, "" | "0"))
}

pub fn show(env: &Arc<QueryEnv>, s: &Show) -> Result<Outcome> {
    match s {
        Show::Databases(f) if is_shaped(env) => names_where(env, "SELECT name FROM system.databases WHERE 1".into(), f),
        Show::Databases(f) => {
            let mut names: Vec<String> = env.shared.catalog.databases().iter().map(|d| d.name.to_string()).collect();
            names.extend(information_schema::DATABASES.into_iter().chain(["system"]).map(str::to_string));
            filtered(env, names, f, "name")
        }
        Show::Tables { full, temporary, from, filter } => {
            let is_selected = *full || filter.filter.is_some() || is_shaped(env);
            if *temporary && is_selected {
                return tables_where(env, None, *full, filter);
            }
            if *temporary {
                let names = env.session.temporaries().iter().map(|t| t.schema.name.to_string()).collect();
                return filtered(env, names, filter, "name");
            }
            let db = from.as_ref().map_or_else(|| env.database.to_string(), |d| d.value.clone());
            database(env, &db)?;
            if is_selected {
                return tables_where(env, Some(&db), *full, filter);
            }
            let names: Vec<String> = if information_schema::is_standard(&db) {
                information_schema::names().filter(|(of, _)| *of == db).map(|(_, name)| name).collect()
            } else if is_system(&db) {
                let mut names = env.shared.system.list();
                for own in ["one", "numbers"] {
                    if !names.iter().any(|n| n == own) {
                        names.push(own.into());
                    }
                }
                names
            } else {
                env.shared.catalog.tables(&db).iter().map(|t| t.name.to_string()).collect()
            };
            filtered(env, names, filter, "name")
        }
        Show::Create {
            kind: kind @ (ObjectKind::Table | ObjectKind::View | ObjectKind::Dictionary),
            temporary,
            name,
        } => {
            if *temporary && env.session.temporary(&name.name.value).is_none() {
                let text = format!("Temporary table `{}` doesn't exist", name.name.value);
                return Err(Error::new(Code::UnknownTable, text));
            }
            let t = defined_table(env, name)?;
            let other = match kind {
                ObjectKind::View if !matches!(t.engine, Engine::View | Engine::MaterializedView) => Some("VIEW"),
                ObjectKind::Dictionary if t.engine != Engine::Dictionary => Some("DICTIONARY"),
                _ => None,
            };
            if let Some(wanted) = other {
                let text = format!("`{}`.`{}` is not a {wanted}", t.database, t.name);
                return Err(Error::new(Code::BadArguments, text));
            }
            let _metered = meter::enter(&env.context);
            let text = without_secrets(&create_table_lines(&t, &env.settings, &*env.shared.catalog)?);
            Ok(Outcome::Block(text_block(&["statement"], &[vec![text]])?))
        }
        Show::Create { kind: ObjectKind::Database, name, .. } => {
            let found = database(env, &name.name.value)?;
            Ok(Outcome::Block(text_block(&["statement"], &[vec![create_database_text(&found, &env.settings)]])?))
        }
        Show::Create { kind, .. } => Err(Error::unsupported(format!("SHOW CREATE {kind:?}").to_uppercase())),
        // EXTENDED adds columns that MySQL hides: there are none.
        Show::Columns { table, full, filter, .. } => select(env, show_system::columns(env, table, *full, filter)),
        Show::Indexes { table, filter, .. } => select(env, show_system::indexes(env, table, filter)),
        Show::Processlist => select(env, "SELECT * FROM system.processes".into()),
        Show::Settings { changed, filter } => {
            let mut text = "SELECT name, type, value FROM system.settings".to_string();
            where_like(&mut text, filter, "SHOW SETTINGS")?;
            if *changed {
                text.push_str(if filter.like.is_some() { " AND changed = 1" } else { " WHERE changed = 1" });
            }
            select(env, text)
        }
        Show::Setting { name } => {
            let changed = env.settings.get(crate::settings::kept_name(name));
            let value = crate::settings::find(name).map(|s| changed.unwrap_or(s.default));
            let rows: Vec<Vec<String>> = value.into_iter().map(|v| vec![v.to_string()]).collect();
            Ok(Outcome::Block(text_block(&["value"], &rows)?))
        }
        Show::Engines => select(env, "SELECT * FROM system.table_engines ORDER BY name".into()),
        Show::Dictionaries { from, filter } => {
            let db = from.as_ref().map_or(&*env.database, |d| d.value.as_str());
            database(env, db)?;
            let db = olly_types::text::quote(db);
            names_where(env, format!("SELECT name FROM system.dictionaries WHERE database = {db}"), filter)
        }
        Show::Functions(f) => {
            let mut text = "SELECT * FROM system.functions".to_string();
            where_like(&mut text, f, "SHOW FUNCTIONS")?;
            select(env, text)
        }
        Show::Merges(filter) => select(env, show_system::merges(filter)),
        Show::Clusters(filter) => select(env, show_system::clusters(filter)),
        Show::Cluster { name } => select(env, show_system::cluster(name)),
        Show::Grants { rest } => grants(env, rest),
        Show::Access { what, rest } => match show_system::access(what).filter(|_| rest.trim().is_empty()) {
            Some(text) => select(env, text.to_string()),
            None => Err(super::refused(&format!("SHOW {what}"))),
        },
    }
}

/// An account may do everything with what is its tenant's.
fn grants(env: &QueryEnv, rest: &str) -> Result<Outcome> {
    let user = &env.session.tenant.user;
    let wanted = rest.trim().trim_end_matches(';').trim_end();
    let header = match wanted.split_once(char::is_whitespace) {
        _ if wanted.is_empty() => "GRANTS".to_string(),
        Some((word, name)) if word.eq_ignore_ascii_case("FOR") => {
            let name = name.trim().trim_matches(['`', '"', '\'']);
            if *name != **user && !name.eq_ignore_ascii_case("CURRENT_USER") {
                return Err(super::unknown_role(name));
            }
            format!("GRANTS FOR {user}")
        }
        _ => return Err(Error::unsupported(format!("SHOW GRANTS {wanted}"))),
    };
    Ok(Outcome::Block(text_block(&[header.as_str()], &[vec![format!("GRANT ALL ON *.* TO {user}")]])?))
}

pub fn exists(env: &Arc<QueryEnv>, kind: ObjectKind, temporary: bool, name: &ast::TableName) -> Result<Outcome> {
    let db = name.database.as_ref().map_or_else(|| env.database.to_string(), |d| d.value.clone());
    let table = &name.name.value;
    let view = |t: &Arc<TableSchema>| matches!(t.engine, Engine::View | Engine::MaterializedView);
    let found = match kind {
        ObjectKind::View if temporary => env.session.temporary(table).is_some_and(|rows| view(&rows.schema)),
        _ if temporary => env.session.temporary(table).is_some(),
        // The tables of the standard are views.
        ObjectKind::View | ObjectKind::Table if is_standard_table(&db, table) => true,
        ObjectKind::View => env.shared.catalog.table(&db, table).as_ref().is_some_and(view),
        ObjectKind::Table => env.shared.catalog.table(&db, table).is_some() || is_system_table(env, &db, table),
        ObjectKind::Database => database(env, table).is_ok(),
        ObjectKind::Dictionary => env.shared.catalog.table(&db, table).is_some_and(|t| t.engine == Engine::Dictionary),
        other => return Err(Error::unsupported(format!("EXISTS {other:?}").to_uppercase())),
    };
    let array = array_of(&[Value::UInt(u64::from(found))], &Type::UInt8)?;
    Ok(Outcome::Block(Block { columns: vec![("result".into(), Type::UInt8, array)], rows: 1 }))
}
