//! ENGINE and SETTINGS of a table.

use crate::engine::execute::with_binder;
use crate::exec::QueryEnv;
use crate::func::NamePattern;
use crate::sql::ast;
use crate::sql::display::format_expr;
use crate::sql::rewrite::columns_read;
use olly_types::schema::{ColumnDef, Engine, TableRef, TableSchema, ViewDef};
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// Engines of ClickHouse that are refused by name; any other name is unknown.
pub const REFUSED: &[&str] = &[
    "Alias",
    "ArrowStream",
    "AzureBlobStorage",
    "AzureQueue",
    "BigQuery",
    "COSN",
    "DeltaLake",
    "DeltaLakeAzure",
    "DeltaLakeLocal",
    "DeltaLakeS3",
    "EmbeddedRocksDB",
    "Executable",
    "ExecutablePool",
    "FileLog",
    "FuzzJSON",
    "FuzzQuery",
    "GCS",
    "GraphiteMergeTree",
    "HDFS",
    "Hudi",
    "Iceberg",
    "IcebergAzure",
    "IcebergHDFS",
    "IcebergLocal",
    "IcebergS3",
    "JDBC",
    "Kafka",
    "KeeperMap",
    "Loop",
    "MaterializedPostgreSQL",
    "MongoDB",
    "MySQL",
    "NATS",
    "ODBC",
    "OSS",
    "Paimon",
    "PaimonAzure",
    "PaimonHDFS",
    "PaimonLocal",
    "PaimonS3",
    "PostgreSQL",
    "QueryRunner",
    "RabbitMQ",
    "Redis",
    "Remote",
    "RemoteSecure",
    "ReplicatedGraphiteMergeTree",
    "S3",
    "S3Queue",
    "SQLite",
    "TimeSeries",
    "URL",
    "WindowView",
    "YTsaurus",
];

/// What ENGINE says.
pub(super) struct Storage {
    pub engine: Engine,
    /// Arguments as written.
    pub arguments: Option<String>,
    /// Those that are the engine's own, without a replica's path and name.
    pub own: Vec<ast::Expr>,
    /// The table that a Distributed one stands for.
    pub view: Option<ViewDef>,
}

/// Settings that ClickHouse's tables in memory have.
const OF_MEMORY: [&str; 5] =
    ["compress", "max_bytes_to_keep", "max_rows_to_keep", "min_bytes_to_keep", "min_rows_to_keep"];

/// Those of Join tables that would change an answer.
const OF_JOIN: [&str; 4] =
    ["any_join_distinct_right_table_keys", "join_overflow_mode", "max_bytes_in_join", "max_rows_in_join"];

/// Those of Distributed tables: all are of the queue of rows for other shards, of which there is none.
const OF_DISTRIBUTED: [&str; 14] = [
    "background_insert_batch",
    "background_insert_max_sleep_time_ms",
    "background_insert_sleep_time_ms",
    "background_insert_split_batch_on_failure",
    "bytes_to_delay_insert",
    "bytes_to_throw_insert",
    "flush_on_detach",
    "fsync_after_insert",
    "fsync_directories",
    "max_delay_to_insert",
    "monitor_batch_inserts",
    "monitor_max_sleep_time_ms",
    "monitor_sleep_time_ms",
    "monitor_split_batch_on_failure",
];

/// The engine of a table, by the settings where the statement names none.
pub(super) fn storage(env: &Arc<QueryEnv>, e: Option<&ast::Engine>, temporary: bool) -> Result<Storage> {
    let default = match temporary {
        true => env.settings.get("default_temporary_table_engine").unwrap_or("Memory"),
        false => env.settings.get("default_table_engine").unwrap_or("MergeTree"),
    };
    let name = e.map_or(default, |e| e.name.as_str());
    if name == "None" && e.is_none() {
        return Err(Error::new(Code::EngineRequired, "Table engine is not specified in CREATE query"));
    }
    let found = Engine::ALL.iter().copied().find(|known| known.name() == name);
    let engine = match found {
        // These are made by statements of their own.
        Some(Engine::View | Engine::MaterializedView) => {
            let text = format!("Specific creation of {name} is only possible with CREATE VIEW");
            return Err(Error::new(Code::IncorrectQuery, text));
        }
        Some(engine) => engine,
        None if REFUSED.contains(&name) => return Err(Error::unsupported(format!("table engine {name}"))),
        None => {
            let near = crate::bind::hint(name, Engine::ALL.iter().map(|e| e.name()));
            return Err(Error::new(Code::UnknownStorage, format!("Unknown table engine {name}{near}")));
        }
    };
    let args = e.and_then(|e| e.args.as_deref()).unwrap_or_default();
    let settled = match engine {
        Engine::Merge => merge_arguments(env, args),
        Engine::DictionaryTable | Engine::File => settled(env, args, 1),
        Engine::Buffer => with_database(env, settled(env, args, 2)),
        // All but the sharding key are names.
        Engine::Distributed => {
            let (with_key, policy) = args.split_at(args.len().min(4));
            [settled(env, with_key, 3), settled(env, policy, 1)].concat()
        }
        // A path and a replica's name may be computed; a name there is a column's.
        _ if engine.is_replicated() => {
            let given = args.iter().take(2).take_while(|e| !matches!(e.kind, ast::ExprKind::Identifier(_)));
            settled(env, args, given.count())
        }
        _ => args.to_vec(),
    };
    let args = settled.as_slice();
    let view = match engine {
        Engine::Distributed => Some(distributed(env, args)?),
        Engine::Buffer => Some(buffer(args)?),
        Engine::Merge => Some(merge(args)?),
        Engine::DictionaryTable => Some(dictionary(env, args)?),
        _ => None,
    };
    if engine == Engine::Join {
        join_arguments(args)?;
    }
    if engine == Engine::GenerateRandom {
        return Err(Error::unsupported("engine GenerateRandom without a list of columns"));
    }
    if engine == Engine::File && args.len() != 1 {
        return match args.is_empty() {
            true => {
                let text =
                    "Storage File requires from 1 to 3 arguments: name of used format, source and compression_method.";
                Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text))
            }
            false => Err(Error::unsupported("engine File with a path")),
        };
    }
    let text = |e: &ast::Expr| matches!(e.kind, ast::ExprKind::Literal(ast::Literal::String(_)));
    let own = match args {
        [path, replica, own @ ..] if engine.is_replicated() && text(path) && text(replica) => own,
        own => own,
    };
    let takes = matches!(engine, Engine::Join | Engine::File);
    if !own.is_empty() && engine.folding().is_none() && view.is_none() && !takes {
        if engine.is_merge_tree() {
            let text = format!("With extended storage definition syntax storage {name} requires no parameters");
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
        }
        let text = format!("Engine {name} doesn't support any arguments ({} given)", own.len());
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    }
    let own = if view.is_none() { own.to_vec() } else { Vec::new() };
    let arguments = (!args.is_empty()).then(|| args.iter().map(format_expr).collect::<Vec<_>>().join(", "));
    Ok(Storage { engine, arguments, own, view })
}

/// `Distributed(cluster, database, table[, sharding key[, policy]])`: every cluster is this one, which spreads rows itself.
fn distributed(env: &QueryEnv, args: &[ast::Expr]) -> Result<ViewDef> {
    let text = |e: &ast::Expr| match &e.kind {
        ast::ExprKind::Literal(ast::Literal::String(s)) => Some(String::from_utf8_lossy(s).into_owned()),
        _ => None,
    };
    let ([_, database, table, ..], ..=5) = (args, args.len()) else {
        let text = "Storage Distributed requires from 3 to 5 parameters: cluster, database, table and perhaps a sharding key and a policy";
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    };
    let (Some(database), Some(name)) = (text(database), text(table)) else {
        return Err(Error::unsupported("a Distributed table of a table function"));
    };
    let database = if database.is_empty() { env.database.to_string() } else { database };
    let target = TableRef { database: database.as_str().into(), name: name.as_str().into() };
    Ok(ViewDef { target: Some(target), ..ViewDef::default() })
}

/// Refuses, as ClickHouse does, wrong ones among the arguments that are only shown here. Only those that the statement itself has
/// are looked at: earlier builds took any, and their tables may be copied.
pub(super) fn check_idle_arguments(env: &Arc<QueryEnv>, c: &ast::CreateTable, table: &TableSchema) -> Result<()> {
    let args = c.storage.engine.as_ref().and_then(|e| e.args.as_deref()).unwrap_or_default();
    match (table.engine, args) {
        (Engine::Distributed, [_, _, _, key, policy @ ..]) => {
            sharding_key(env, key, table)?;
            match settled(env, policy, 1).pop().map(|e| e.kind) {
                Some(ast::ExprKind::Literal(ast::Literal::String(name))) => {
                    super::table_settings::policy(&String::from_utf8_lossy(&name))
                }
                _ => Ok(()),
            }
        }
        (Engine::Buffer, [_, _, buckets, limits @ ..]) => {
            if buffer_limit(buckets)? == 0 {
                return Err(Error::new(Code::BadArguments, "Argument 'num_buckets' must be a positive integer"));
            }
            limits.iter().try_for_each(|limit| buffer_limit(limit).map(drop))
        }
        (Engine::Join, [strictness, kind, ..]) if is_word(kind, &["INNER", "FULL"]) => {
            if is_word(strictness, &["SEMI", "ANTI"]) {
                return Err(Error::new(Code::BadArguments, "SEMI|ANTI JOIN should be LEFT or RIGHT"));
            }
            super::columns::refuse(is_word(strictness, &["ANY"]) && is_word(kind, &["FULL"]), "ANY FULL JOIN")
        }
        (Engine::Merge, [database, tables]) => {
            crate::bind::inside_regexp(database).into_iter().chain([tables]).try_for_each(|e| pattern(env, e))
        }
        (Engine::File, [_]) => match settled(env, args, 1).pop().map(|e| e.kind) {
            Some(ast::ExprKind::Literal(ast::Literal::String(name))) => {
                env.shared.system.check_format(&String::from_utf8_lossy(&name))
            }
            _ => Err(Error::new(Code::BadArguments, "Argument 'format_name' must be a literal with type String")),
        },
        _ => Ok(()),
    }
}

/// A regular expression of a Merge table, as far as it is written out.
fn pattern(env: &QueryEnv, e: &ast::Expr) -> Result<()> {
    match &e.kind {
        ast::ExprKind::Literal(ast::Literal::String(text)) => NamePattern::new(text, &env.context).map(drop),
        ast::ExprKind::Literal(_) => Err(Error::new(Code::BadArguments, "A regular expression must be a text")),
        _ => Ok(()),
    }
}

/// A sharding key is made of stored columns, and its values are whole numbers underneath.
fn sharding_key(env: &Arc<QueryEnv>, key: &ast::Expr, table: &TableSchema) -> Result<()> {
    let mut key = key.clone();
    super::function::inline(env, [&mut key])?;
    let stored = crate::bind::visible(table.columns.iter().filter(|c| c.is_stored()));
    let ty = match with_binder(env, |b| b.standalone(&key, &stored)) {
        // It is never computed.
        Err(e) if e.code == Code::NotImplemented => return Ok(()),
        bound => bound?.ty,
    };
    let is_whole = match ty.base() {
        Type::Date | Type::Date32 | Type::DateTime(_) | Type::Time(None) | Type::Ipv4 | Type::Interval(_) => true,
        Type::Wide(wide) => wide.is_integer(),
        base => base.is_integer() || base.is_enum(),
    };
    if is_whole && !ty.is_nullable() {
        return Ok(());
    }
    Err(Error::new(Code::TypeMismatch, format!("Sharding expression has type {ty}, but should be one of integer type")))
}

/// One of the numbers of a Buffer table, without its fraction.
fn buffer_limit(e: &ast::Expr) -> Result<u64> {
    let wrong = |code: Code| {
        let text = format!("Storage Buffer expects a literal number that is not negative, got {}", format_expr(e));
        Error::new(code, text)
    };
    let number = match &e.kind {
        ast::ExprKind::Literal(ast::Literal::Bool(b)) => i128::from(*b),
        ast::ExprKind::Literal(ast::Literal::UInt(n)) => i128::from(*n),
        ast::ExprKind::Literal(ast::Literal::Int(n)) => i128::from(*n),
        ast::ExprKind::Literal(ast::Literal::Float(f)) if f.abs() < u64::MAX as f64 => *f as i128,
        ast::ExprKind::Literal(_) => return Err(wrong(Code::CannotConvertType)),
        _ => return Err(wrong(Code::BadArguments)),
    };
    u64::try_from(number).map_err(|_| wrong(Code::BadArguments))
}

/// Arguments, the first of which are names: as texts, where they are written in another way.
pub(super) fn settled(env: &Arc<QueryEnv>, args: &[ast::Expr], names: usize) -> Vec<ast::Expr> {
    let mut out = args.to_vec();
    for e in out.iter_mut().take(names) {
        let name: Vec<u8> = match &e.kind {
            ast::ExprKind::Identifier(parts) => {
                parts.iter().map(|p| p.value.as_str()).collect::<Vec<_>>().join(".").into_bytes()
            }
            _ if crate::sql::rewrite::is_current_database(e) => env.database.as_bytes().to_vec(),
            ast::ExprKind::Function(_) if crate::bind::inside_regexp(e).is_none() => {
                let value = with_binder(env, |b| b.standalone(e, &[])).ok().and_then(|own| own.as_literal().cloned());
                let Some(Value::Bytes(text)) = value else { continue };
                text.to_vec()
            }
            _ => continue,
        };
        e.kind = ast::ExprKind::Literal(ast::Literal::String(name));
    }
    out
}

/// The arguments of `Merge` and `merge` with their database by name, so that they mean the same to every reader.
pub(super) fn merge_arguments(env: &Arc<QueryEnv>, args: &[ast::Expr]) -> Vec<ast::Expr> {
    with_database(env, settled(env, args, 1))
}

/// Arguments that begin with a database: the current one for an empty name.
fn with_database(env: &QueryEnv, mut out: Vec<ast::Expr>) -> Vec<ast::Expr> {
    if let Some(ast::ExprKind::Literal(ast::Literal::String(database))) = out.first_mut().map(|e| &mut e.kind)
        && database.is_empty()
    {
        database.extend(env.database.bytes());
    }
    out
}

/// `Buffer(database, table, …)`: the rows go to the table at once, and are seen there.
fn buffer(args: &[ast::Expr]) -> Result<ViewDef> {
    let [database, table, limits @ ..] = args else {
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, "Storage Buffer requires from 9 to 12 parameters"));
    };
    if !(7..=10).contains(&limits.len()) {
        let text = "Storage Buffer requires from 9 to 12 parameters: destination_database, destination_table, num_buckets, min_time, max_time, min_rows, max_rows, min_bytes, max_bytes[, flush_time, flush_rows, flush_bytes]";
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    }
    let text = |e: &ast::Expr| match &e.kind {
        ast::ExprKind::Literal(ast::Literal::String(s)) if !s.is_empty() => {
            Some(String::from_utf8_lossy(s).into_owned())
        }
        _ => None,
    };
    let (Some(database), Some(name)) = (text(database), text(table)) else {
        return Err(Error::unsupported("a Buffer without a table behind it"));
    };
    let target = TableRef { database: database.as_str().into(), name: name.as_str().into() };
    Ok(ViewDef { target: Some(target), ..ViewDef::default() })
}

/// `Merge(database, 'regular expression of table names')`
fn merge(args: &[ast::Expr]) -> Result<ViewDef> {
    let [database, tables] = args else {
        let text = "Storage Merge requires exactly 2 parameters - name of source database and regexp for table names.";
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    };
    let query = format!("SELECT * FROM merge({}, {})", format_expr(database), format_expr(tables));
    Ok(ViewDef { query, ..ViewDef::default() })
}

/// `Dictionary('name')`
fn dictionary(env: &QueryEnv, args: &[ast::Expr]) -> Result<ViewDef> {
    let [ast::Expr { kind: ast::ExprKind::Literal(ast::Literal::String(name)), .. }] = args else {
        let text = "Storage Dictionary requires single parameter: name of dictionary.";
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    };
    let name = String::from_utf8_lossy(name);
    let (database, own) = name.split_once('.').unwrap_or((&*env.database, &*name));
    if env.shared.catalog.table(database, own).is_none_or(|t| t.engine != Engine::Dictionary) {
        return Err(Error::new(Code::BadArguments, format!("Dictionary (`{name}`) not found.")));
    }
    let whole = olly_types::text::quote(&format!("{database}.{own}"));
    Ok(ViewDef { query: format!("SELECT * FROM dictionary({whole})"), ..ViewDef::default() })
}

/// Whether an argument is one of these words, some of which would be written in backticks.
fn is_word(e: &ast::Expr, words: &[&str]) -> bool {
    let ast::ExprKind::Identifier(parts) = &e.kind else { return false };
    parts.last().is_some_and(|word| words.iter().any(|w| word.value.eq_ignore_ascii_case(w)))
}

/// `Join(ANY|ALL|SEMI|ANTI, LEFT|INNER|RIGHT|FULL, key, …)`
fn join_arguments(args: &[ast::Expr]) -> Result<()> {
    let [strictness, kind, _, ..] = args else {
        let text = "Storage Join requires at least 3 parameters: Join(ANY|ALL|SEMI|ANTI, LEFT|INNER|RIGHT, keys...).";
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    };
    if !is_word(strictness, &["ANY", "ALL", "SEMI", "ANTI"]) {
        let text = "First parameter of storage Join must be ANY or ALL or SEMI or ANTI (without quotes).";
        return Err(Error::new(Code::BadArguments, text));
    }
    if !is_word(kind, &["LEFT", "INNER", "RIGHT", "FULL"]) {
        let text = "Second parameter of storage Join must be LEFT or INNER or RIGHT or FULL (without quotes).";
        return Err(Error::new(Code::BadArguments, text));
    }
    match args.iter().skip(2).find(|e| !matches!(e.kind, ast::ExprKind::Identifier(_))) {
        Some(e) => {
            let text = format!("Parameter №3 of storage Join don't look like column name: {}", format_expr(e));
            Err(Error::new(Code::BadArguments, text))
        }
        None => Ok(()),
    }
}

/// 16 for a key among the arguments of a Join table that is none of its stored columns.
pub(super) fn join_keys(args: &[ast::Expr], columns: &[ColumnDef]) -> Result<()> {
    let is_missing = |key: &String| !columns.iter().any(|c| c.is_stored() && *c.name == **key);
    let Some(key) = args.iter().skip(2).flat_map(columns_read).find(is_missing) else { return Ok(()) };
    Err(Error::new(Code::NoSuchColumnInTable, format!("Key column ({key}) does not exist in table declaration.")))
}

/// Whether ClickHouse may read other rows of a File table than it was given, where a setting is not 0.
fn changes_rows_of_file(table: &TableSchema, setting: &str) -> bool {
    let format = table.engine_arguments.as_deref().unwrap_or_default().to_ascii_lowercase();
    let is_of = |words: &[&str]| words.iter().any(|word| format.contains(*word));
    match setting {
        "input_format_csv_skip_first_lines" => is_of(&["csv"]),
        "input_format_tsv_skip_first_lines" => is_of(&["tsv", "tabseparated", "raw"]),
        "output_format_float_precision" => {
            !is_of(&["arrow", "avro", "bson", "msgpack", "native", "orc", "parquet", "rowbinary"])
        }
        _ => false,
    }
}

/// Settings that tables of other engines have, each with its values.
pub(super) fn own_settings(table: &TableSchema, changes: &[ast::SettingChange]) -> Result<Vec<(String, String)>> {
    let engine = table.engine;
    let known: &[&str] = match engine {
        Engine::Join => &["disk", "join_any_take_last_row", "join_use_nulls", "persistent"],
        Engine::Set => &["disk", "persistent"],
        Engine::Distributed => &OF_DISTRIBUTED,
        Engine::Memory => &["compress"],
        Engine::Log | Engine::TinyLog | Engine::StripeLog => &["disk", "storage_policy"],
        _ => &[],
    };
    let is_known =
        |name: &str| known.contains(&name) || engine == Engine::File && crate::settings::find(name).is_some();
    let value = |s: &ast::SettingChange| match &s.value {
        ast::SettingValue::Literal(l) if is_known(&s.name) => {
            let value = match l {
                ast::Literal::Bool(on) => on.to_string(),
                other => crate::engine::setting_clauses::setting_text(other),
            };
            match s.name.as_str() {
                "disk" if value != "default" => Err(Error::new(Code::UnknownDisk, format!("Unknown disk {value}"))),
                "storage_policy" => super::table_settings::policy(&value).map(|()| (s.name.clone(), value)),
                "join_any_take_last_row" | "join_use_nulls" | "persistent" | "compress" => {
                    super::table_settings::in_range(s, "Bool", &value.to_ascii_lowercase())
                        .map(|()| (s.name.clone(), value))
                }
                // The rows of a File table are in the store: they are not written as a text and read again.
                name if value != "0" && changes_rows_of_file(table, name) => {
                    Err(Error::unsupported(format!("setting {name} of engine {}", engine.name())))
                }
                _ => Ok((s.name.clone(), value)),
            }
        }
        _ if OF_MEMORY.contains(&s.name.as_str())
            || OF_JOIN.contains(&s.name.as_str())
            || super::table_settings::all().iter().any(|known| known.name == s.name) =>
        {
            Err(Error::unsupported(format!("setting {} of engine {}", s.name, engine.name())))
        }
        _ => {
            let text = format!("Unknown setting '{}': for storage {}", s.name, engine.name());
            let is_bad = matches!(engine, Engine::Buffer | Engine::Join | Engine::Merge | Engine::Null);
            Err(Error::new(if is_bad { Code::BadArguments } else { Code::UnknownSetting }, text))
        }
    };
    changes.iter().map(value).collect()
}
