//! Data definition and the statements that describe it.

mod alter;
mod alter_column;
mod changes;
mod check;
mod codecs;
mod columns;
pub mod create;
mod create_as;
mod database;
mod dependents;
pub mod dictionary;
mod engine;
mod enums;
mod fold;
mod fold_merges;
mod function;
pub mod index;
mod keys;
mod kill;
mod mixed;
mod mutate;
mod old_syntax;
mod optimize;
mod others;
mod partition;
mod projection;
mod readers;
mod rename;
pub mod replica;
mod show;
mod show_system;
mod staged;
mod statistics;
mod subcolumns;
pub mod table_settings;
mod temporary;
mod text;
mod ttl;
pub(crate) mod turns;
mod uuids;
mod view;
mod which;

use crate::bind::table::{find_table, unknown_table};
use crate::engine::Block;
use crate::engine::execute::Outcome;
use crate::exec::{QueryEnv, TableRows};
use crate::sql::ast::{self, DropAction, ObjectKind, StatementKind};
use olly_types::catalog::{CatalogCommand, CatalogEffect};
use olly_types::partition::Partitions;
use olly_types::port::{CatalogView, Merges};
use olly_types::schema::{Engine, TableSchema};
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, TableId, Type, Value};
use std::collections::BTreeSet;
use std::sync::Arc;

pub(crate) use alter_column::{identifies_rows, in_key};
pub use alter_column::{key_reads, reads};
pub use dependents::needed as needed_tables;
pub use engine::REFUSED as REFUSED_ENGINES;
pub use fold_merges::fold_merges;
pub use function::create_function_text;
pub use keys::{is_volatile, parts as key_parts};
pub use projection::{projection_keys, projection_text};
pub(crate) use readers::reads_column;
pub use show::default_text;
pub(crate) use subcolumns::subcolumns;
pub(crate) use temporary::is_of_session;
pub use text::{create_database_text, create_table_text, engine_full, key_list};
pub(crate) use ttl::time_of_all_rows;
pub use turns::Turns;

/// Runs a statement that is no query, INSERT, EXPLAIN, USE or SET.
pub fn statement(env: &Arc<QueryEnv>, kind: &StatementKind, readonly: impl Fn(&str) -> Result<()>) -> Result<Outcome> {
    let _turns = turns::of_statement(env, kind)?;
    match kind {
        StatementKind::CreateDatabase(c) => {
            readonly("CREATE DATABASE query")?;
            on_cluster(env, &c.on_cluster, database::create(env, c)?)
        }
        StatementKind::CreateTable(c) => {
            readonly("CREATE TABLE query")?;
            on_cluster(env, &c.on_cluster, create::create_table(env, &function::inlined_table(env, c)?)?)
        }
        StatementKind::CreateView(v) => {
            readonly("CREATE VIEW query")?;
            on_cluster(env, &v.on_cluster, view::create_view(env, v)?)
        }
        StatementKind::CreateDictionary(d) => {
            readonly("CREATE DICTIONARY query")?;
            on_cluster(env, &d.on_cluster, dictionary::create(env, d)?)
        }
        StatementKind::CreateFunction(f) => {
            readonly("CREATE FUNCTION query")?;
            on_cluster(env, &f.on_cluster, function::create(env, f)?)
        }
        StatementKind::Drop(d) if d.kind == ObjectKind::Function => {
            readonly("DROP FUNCTION query")?;
            on_cluster(env, &d.on_cluster, function::remove(env, d)?)
        }
        StatementKind::Drop(d) => {
            readonly("DROP query")?;
            on_cluster(env, &d.on_cluster, drop_objects(env, d)?)
        }
        StatementKind::Rename(r) => {
            readonly("RENAME query")?;
            on_cluster(env, &r.on_cluster, rename::rename(env, r)?)
        }
        StatementKind::Alter(a) => {
            readonly("ALTER query")?;
            on_cluster(env, &a.on_cluster, alter::alter(&env.without_limits(), &function::inlined_alter(env, a)?)?)
        }
        StatementKind::CommentDatabase { name, on_cluster: cluster, comment } => {
            readonly("ALTER query")?;
            on_cluster(env, cluster, database::comment(env, &name.value, comment)?)
        }
        StatementKind::Optimize(o) => {
            readonly("OPTIMIZE query")?;
            on_cluster(env, &o.on_cluster, optimize::optimize(env, o)?)
        }
        StatementKind::Describe(d) => show::describe(env, d),
        StatementKind::Show(s) => show::show(env, s),
        StatementKind::Exists { kind, temporary, name } => show::exists(env, *kind, *temporary, name),
        StatementKind::Kill(k) => kill::kill(env, k),
        StatementKind::System(s) => system(env, s),
        StatementKind::Undrop { .. } => Err(Error::unsupported("UNDROP TABLE")),
        StatementKind::Delete(d) => {
            readonly("DELETE query")?;
            on_cluster(env, &d.on_cluster, mutate::delete(&env.without_limits(), d)?)
        }
        StatementKind::Update(u) => {
            readonly("UPDATE query")?;
            on_cluster(env, &u.on_cluster, mutate::update(&env.without_limits(), u)?)
        }
        StatementKind::Check { name, partition } => check::check(env, name.as_ref(), partition.as_ref()),
        StatementKind::CheckDatabase { name } => database::check(env, &name.value),
        StatementKind::CheckGrant { privileges, .. } => check::grant(privileges),
        StatementKind::Transaction { verb } => Err(Error::unsupported(format!("{verb} of transactions"))),
        StatementKind::Unsupported { name, text } if name == "SET ROLE" => set_role(text),
        StatementKind::Unsupported { name, .. } => Err(Error::unsupported(name)),
        _ => Err(Error::new(Code::LogicalError, "statement reached the wrong place")),
    }
}

/// Users have no roles: all of none, the default ones and none are the same.
fn set_role(text: &str) -> Result<Outcome> {
    let wanted = text.split_whitespace().nth(2).unwrap_or_default().trim_end_matches(';');
    if ["ALL", "DEFAULT", "NONE"].iter().any(|known| known.eq_ignore_ascii_case(wanted)) {
        return Ok(Outcome::Done);
    }
    Err(unknown_role(wanted.trim_matches(['`', '"', '\'', ','])))
}

/// The error for a role, of which there are none.
pub fn unknown_role(name: &str) -> Error {
    Error::new(Code::UnknownRole, format!("There is no role `{name}` in `user directories`."))
}

/// Sends a change to the catalog and the data groups, and waits for it.
pub(crate) fn propose(env: &Arc<QueryEnv>, command: CatalogCommand) -> Result<CatalogEffect> {
    env.cancel.check()?;
    let effect = env.shared.runtime.clone().block_on(env.shared.proposer.ddl(command))?;
    unload_dropped(env, &effect);
    Ok(effect)
}

/// The error of a statement that has changed something all the same, and must not simply be sent again.
fn not_again(done: &str, e: Error) -> Error {
    Error { class: olly_types::Class::Reject, ..e.after(done) }
}

/// Makes changes in their order. Who repeats a statement that has ended among them must know that the first are done.
fn one_by_one<T>(changes: &[T], make: impl Fn(&T) -> Result<()>) -> Result<()> {
    for (done, change) in changes.iter().enumerate() {
        make(change).map_err(|e| match done {
            0 => e,
            _ => not_again(&format!("Changes that are done: the first {done} of {}", changes.len()), e),
        })?;
    }
    Ok(())
}

/// Gives back what is kept of dictionaries and tables that were dropped, replaced, or went with their database.
fn unload_dropped(env: &QueryEnv, effect: &CatalogEffect) {
    match effect {
        CatalogEffect::Dropped(tables) => {
            env.shared.dictionaries.dropped(tables);
            env.shared.mutations.dropped(tables);
            env.shared.parts.forget(tables);
        }
        CatalogEffect::Several(effects) => effects.iter().for_each(|one| unload_dropped(env, one)),
        _ => {}
    }
}

/// What `ON CLUSTER` answers. Data definition holds for all nodes anyway, so there is one cluster, whatever it is called.
fn on_cluster(env: &QueryEnv, on: &Option<ast::Ident>, outcome: Outcome) -> Result<Outcome> {
    if on.is_none() {
        return Ok(outcome);
    }
    let rows = [
        ("host", Type::String, Value::bytes(&*env.shared.facts.host_name)),
        ("port", Type::UInt16, Value::UInt(9000)),
        ("status", Type::Int64, Value::Int(0)),
        ("error", Type::String, Value::bytes("")),
        ("num_hosts_remaining", Type::UInt64, Value::UInt(0)),
        ("num_hosts_active", Type::UInt64, Value::UInt(0)),
    ];
    let column = |(name, ty, value): (&str, Type, Value)| {
        let array = array_of(&[value], &ty)?;
        Ok((name.to_string(), ty, array))
    };
    let columns = rows.into_iter().map(column).collect::<Result<_>>()?;
    Ok(Outcome::Block(Block { columns, rows: 1 }))
}

/// Commands that are true as soon as they are asked for; all others are refused.
fn system(env: &Arc<QueryEnv>, s: &ast::System) -> Result<Outcome> {
    if let Err(refused) = crate::engine::execute::readonly(env, "SYSTEM query") {
        // Without a name these mean the tables that the user may change: none.
        let of_all = s.target.is_none()
            && matches!(s.command.as_str(), "STOP MERGES" | "START MERGES" | "STOP TTL MERGES" | "START TTL MERGES");
        return if of_all { Ok(Outcome::Done) } else { Err(refused) };
    }
    let database = s.target.as_ref().and_then(|t| t.database.as_ref()).map(|d| d.value.as_str());
    let table = || match &s.target {
        Some(name) => find_table(env, database, &name.name.value).map(Some),
        None => Ok(None),
    };
    match s.command.as_str() {
        "SYNC REPLICA" if s.if_exists && table().is_err() => Ok(Outcome::Done),
        // Logs are in memory and always up to date.
        "FLUSH LOGS" => Ok(Outcome::Done),
        // An INSERT is answered when its rows are on a quorum and seen by queries, in every mode.
        "SYNC REPLICA"
        | "RESTART REPLICA"
        | "FLUSH DISTRIBUTED"
        | "FLUSH ASYNC INSERT QUEUE"
        | "SYNC DATABASE REPLICA" => {
            if s.command != "SYNC DATABASE REPLICA" {
                let table = table()?;
                let replicas = s.command.ends_with(" REPLICA");
                if let Some(t) = table.filter(|t| replicas && !t.engine.is_replicated()) {
                    let text = format!("Table {}.{} is not replicated", t.database, t.name);
                    return Err(Error::new(Code::BadArguments, text));
                }
            }
            Ok(Outcome::Done)
        }
        // Those that fold rows or take expired ones. The store's own go on.
        "STOP MERGES" | "START MERGES" | "STOP TTL MERGES" | "START TTL MERGES" => {
            let which = if s.command.contains(" TTL ") { Merges::OfTtl } else { Merges::All };
            for named in table()?.map_or_else(|| env.shared.catalog.all_tables(), |table| vec![table]) {
                let Ok(own) = mutate::changeable(env, &named) else { continue };
                let told = env.shared.proposer.stop_merges(own.id, which, s.command.starts_with("STOP "));
                // Without a name the tables are meant that the user may change.
                if s.target.is_some() {
                    told?;
                }
            }
            Ok(Outcome::Done)
        }
        // There are none: tables have one place each, and no node fetches parts of another.
        "STOP MOVES"
        | "START MOVES"
        | "STOP FETCHES"
        | "START FETCHES"
        | "STOP REPLICATED SENDS"
        | "START REPLICATED SENDS"
        | "STOP REPLICATION QUEUES"
        | "START REPLICATION QUEUES"
        | "STOP PULLING REPLICATION LOG"
        | "START PULLING REPLICATION LOG"
        | "STOP DISTRIBUTED SENDS"
        | "START DISTRIBUTED SENDS"
        | "STOP CLEANUP"
        | "START CLEANUP"
        | "WAIT LOADING PARTS"
        | "LOAD PRIMARY KEY"
        | "UNLOAD PRIMARY KEY"
        | "PREWARM MARK CACHE"
        | "PREWARM PRIMARY INDEX CACHE" => table().map(|_| Outcome::Done),
        "RESTART REPLICAS" | "RELOAD ASYNCHRONOUS METRICS" => Ok(Outcome::Done),
        // There are no executable functions and no cache of remote files, and unused memory is given back at once.
        "RELOAD FUNCTIONS" | "SYNC FILE CACHE" | "JEMALLOC PURGE" => Ok(Outcome::Done),
        // There are no refreshable views, dictionaries of regions, points of failure or counters of coverage.
        "STOP VIEWS"
        | "START VIEWS"
        | "RELOAD EMBEDDED DICTIONARIES"
        | "DISABLE FAILPOINT"
        | "STOP THREAD FUZZER"
        | "START THREAD FUZZER"
        | "RESET COVERAGE" => Ok(Outcome::Done),
        "UNLOAD DICTIONARIES" => {
            env.shared.dictionaries.forget_all(env.session.tenant.tenant);
            Ok(Outcome::Done)
        }
        "RELOAD DICTIONARIES" => {
            let mut loaded = env.shared.catalog.all_tables();
            loaded.retain(|t| env.shared.dictionaries.status(env.session.tenant.tenant, t.id).loaded.is_some());
            dictionary::reload(env, &loaded)
        }
        "RELOAD DICTIONARY" | "UNLOAD DICTIONARY" => {
            let name = s.target.as_ref().map(|t| t.name.value.as_str()).unwrap_or_default();
            let found = find_table(env, database, name).ok().filter(|t| t.engine == Engine::Dictionary);
            let found =
                found.ok_or_else(|| Error::new(Code::BadArguments, format!("Dictionary (`{name}`) not found")))?;
            if s.command == "RELOAD DICTIONARY" {
                return dictionary::reload(env, &[found]);
            }
            env.shared.dictionaries.forget(env.session.tenant.tenant, found.id);
            Ok(Outcome::Done)
        }
        // No answer depends on one.
        "DROP TEXT INDEX CACHES" | "CLEAR TEXT INDEX CACHES" => Ok(Outcome::Done),
        cache if (cache.starts_with("DROP ") || cache.starts_with("CLEAR ")) && cache.ends_with(" CACHE") => {
            Ok(Outcome::Done)
        }
        other => Err(Error::unsupported(format!("SYSTEM {other}"))),
    }
}

pub(crate) fn is_system(name: &str) -> bool {
    name.eq_ignore_ascii_case("system") || name.eq_ignore_ascii_case("information_schema")
}

/// What takes a table away, with the one that was made for it.
pub(crate) fn drop_commands(table: &TableSchema) -> Vec<CatalogCommand> {
    let inner = table.view.as_ref().filter(|v| v.inner_engine.is_some()).and_then(|v| v.target.clone());
    let names = std::iter::once(table.table_ref()).chain(inner);
    let drop =
        |t: olly_types::TableRef| CatalogCommand::DropTable { database: t.database, name: t.name, if_exists: true };
    names.map(drop).collect()
}

/// The table that was made for a materialized view; not what that stands for, if it is a Distributed or a Buffer table.
pub fn inner_of(catalog: &dyn CatalogView, table: &TableSchema) -> Option<Arc<TableSchema>> {
    let inner = table.view.as_ref().filter(|v| v.inner_engine.is_some())?.target.as_ref()?;
    catalog.table(&inner.database, &inner.name)
}

/// The table that has the rows which are this one's own: that of a materialized view, the first of replicas, or itself.
fn holder(env: &QueryEnv, table: &Arc<TableSchema>) -> Result<Arc<TableSchema>> {
    replica::owner(env, inner_of(&*env.shared.catalog, table).unwrap_or_else(|| Arc::clone(table)))
}

/// What takes away the table in whose place CREATE OR REPLACE puts another.
fn replaced(env: &QueryEnv, present: Option<&TableSchema>) -> Result<Vec<CatalogCommand>> {
    let Some(table) = present else { return Ok(Vec::new()) };
    replica::alone(env, &table.table_ref(), "CREATE OR REPLACE")?;
    droppable(env, table)?;
    Ok(drop_commands(table))
}

fn drop_objects(env: &Arc<QueryEnv>, d: &ast::DropStatement) -> Result<Outcome> {
    if d.action == DropAction::Detach && d.names.len() > 1 {
        return Err(Error::new(Code::SyntaxError, "Only Support DROP multiple tables currently."));
    }
    for name in &d.names {
        match (d.kind, d.action) {
            (ObjectKind::Table | ObjectKind::View | ObjectKind::Dictionary, action) => {
                drop_table(env, d, action, name)?
            }
            (ObjectKind::Database, DropAction::Truncate) => truncate_database(env, d, &name.name.value)?,
            (ObjectKind::Database, DropAction::Drop) => {
                let db = &name.name.value;
                if is_system(db) {
                    return Err(Error::new(Code::TableIsReadOnly, format!("Database {db} cannot be dropped")));
                }
                if d.if_empty && env.shared.catalog.database(db).is_some() {
                    return Err(Error::unsupported("DROP IF EMPTY of a database"));
                }
                before_emptying(env, db)?;
                propose(env, CatalogCommand::DropDatabase { name: db.as_str().into(), if_exists: d.if_exists })?;
            }
            (kind, action) => return Err(Error::unsupported(format!("{action:?} of {kind:?}").to_uppercase())),
        }
    }
    Ok(Outcome::Done)
}

/// Fails where a table of a database may not go, and gives replicas elsewhere their rows.
fn before_emptying(env: &Arc<QueryEnv>, database: &str) -> Result<()> {
    let tables = env.shared.catalog.tables(database);
    tables.iter().try_for_each(|t| droppable(env, t))?;
    dependents::none_of(env, &tables)?;
    replica::leave_database(env, database)
}

/// `TRUNCATE DATABASE` takes its tables away, `TRUNCATE ALL TABLES FROM` their rows.
fn truncate_database(env: &Arc<QueryEnv>, d: &ast::DropStatement, database: &str) -> Result<()> {
    if env.shared.catalog.database(database).is_none() {
        return if d.if_exists { Ok(()) } else { Err(unknown_table(env, database, "")) };
    }
    let tables = env.shared.catalog.tables(database);
    let Some(wanted) = &d.all_tables else {
        before_emptying(env, database)?;
        let drop = |t: &Arc<TableSchema>| CatalogCommand::DropTable {
            database: Arc::clone(&t.database),
            name: Arc::clone(&t.name),
            if_exists: true,
        };
        propose(env, CatalogCommand::Together(tables.iter().map(drop).collect()))?;
        return Ok(());
    };
    for t in tables.iter().filter(|t| wanted.as_ref().is_none_or(|like| show::like(like, &t.name))) {
        let own = holder(env, t)?;
        // Views have the rows of others.
        if own.view.is_none() {
            truncate(env, &own)?;
        }
    }
    Ok(())
}

fn drop_table(env: &Arc<QueryEnv>, d: &ast::DropStatement, action: DropAction, name: &ast::TableName) -> Result<()> {
    let table = &name.name.value;
    if name.database.is_none()
        && let Some(rows) = env.session.temporary(table)
    {
        if action == DropAction::Detach {
            return Err(Error::unsupported("DETACH of a temporary table"));
        }
        if action == DropAction::Truncate && rows.schema.engine == Engine::View {
            return Err(Error::new(Code::NotImplemented, "Truncate is not supported by storage View"));
        }
        if action == DropAction::Truncate {
            let empty = TableRows { columns: Vec::new(), rows: 0, ..rows };
            env.session.set_temporary(empty, env.shared.budget.empty());
        } else {
            env.session.drop_temporary(table);
        }
        return Ok(());
    }
    let db = name.database.as_ref().map_or_else(|| Arc::clone(&env.database), |d| d.value.as_str().into());
    if d.if_exists && &*db == "system" && env.shared.system.schema(table).is_none() {
        return Ok(());
    }
    if is_system(&db) {
        return Err(Error::new(Code::TableIsReadOnly, "Tables of database system cannot be dropped"));
    }
    let found = env.shared.catalog.table(&db, table).filter(|_| !d.temporary);
    let Some(schema) = found else {
        return if d.if_exists { Ok(()) } else { Err(unknown_table(env, &db, table)) };
    };
    // The statement may have been let in for a temporary table that has gone since.
    crate::engine::execute::readonly(env, "DROP query")?;
    if action == DropAction::Truncate && matches!(schema.engine, Engine::Dictionary | Engine::DictionaryTable) {
        return Err(Error::new(Code::SyntaxError, "Cannot TRUNCATE dictionary"));
    }
    if (d.kind == ObjectKind::Dictionary) != (schema.engine == Engine::Dictionary) {
        if d.kind == ObjectKind::Dictionary {
            return Err(Error::new(Code::IncorrectQuery, format!("Table {db}.{table} is not a Dictionary")));
        }
        let text = format!(
            "Cannot drop/detach dictionary {db}.{table} as table, use DROP DICTIONARY or DETACH DICTIONARY query instead."
        );
        return Err(Error::new(Code::CannotDetachDictionaryAsTable, text));
    }
    if d.kind == ObjectKind::View && !matches!(schema.engine, Engine::View | Engine::MaterializedView) {
        return Err(Error::new(Code::IncorrectQuery, format!("Table {db}.{table} is not a View")));
    }
    if d.if_empty && is_filled(env, &schema)? {
        return Err(Error::new(Code::TableNotEmpty, format!("Table {table} is not empty")));
    }
    if action == DropAction::Detach {
        if d.permanently {
            dependents::none_of(env, std::slice::from_ref(&schema))?;
        }
        propose(env, CatalogCommand::DetachTable { table: schema.table_ref(), back: false })?;
        env.shared.dictionaries.forget(env.session.tenant.tenant, schema.id);
        return Ok(());
    }
    if action != DropAction::Truncate {
        droppable(env, &schema)?;
        dependents::none_of(env, std::slice::from_ref(&schema))?;
        if replica::left_to_others(env, &schema)? {
            return Ok(());
        }
        propose(env, CatalogCommand::Together(drop_commands(&schema)))?;
        return Ok(());
    }
    let rows = holder(env, &schema)?;
    if matches!(rows.engine, Engine::View | Engine::Buffer | Engine::Null | Engine::Merge) || rows.engine.is_function()
    {
        let text = format!("Truncate is not supported by storage {}", rows.engine.name());
        return Err(Error::new(Code::NotImplemented, text));
    }
    if rows.engine.has_rows() { truncate(env, &rows) } else { Ok(()) }
}

/// Whether a table has rows, or those that a Merge or Buffer table stands for. As in ClickHouse none count where one of these cannot
/// tell without a query.
fn is_filled(env: &QueryEnv, table: &Arc<TableSchema>) -> Result<bool> {
    let catalog = &*env.shared.catalog;
    let (mut open, mut seen, mut any) = (vec![Arc::clone(table)], BTreeSet::new(), false);
    while let Some(next) = open.pop() {
        let own = holder(env, &next)?;
        if !seen.insert(own.id) {
            continue;
        }
        match own.engine {
            Engine::Null => {}
            Engine::Merge => open.extend(crate::bind::tables_of_merge(catalog, &own).unwrap_or_default()),
            Engine::Buffer => {
                let target = own.view.as_ref().and_then(|v| v.target.as_ref());
                open.extend(target.and_then(|t| catalog.table(&t.database, &t.name)));
            }
            engine if engine.has_rows() => {
                any |= at_stake(env, own.id).is_none_or(|(rows, _)| rows > 0);
            }
            _ => return Ok(false),
        }
    }
    Ok(any)
}

fn truncate(env: &Arc<QueryEnv>, table: &TableSchema) -> Result<()> {
    if !table.engine.has_rows() {
        let text = format!("Truncate is not supported by storage {}", table.engine.name());
        return Err(Error::new(Code::NotImplemented, text));
    }
    droppable(env, table)?;
    env.shared.mutations.merged(env.session.tenant.tenant, table.id, 0);
    env.shared.parts.dropped(env.session.tenant.tenant, table.id, &Partitions::All, false);
    env.shared.runtime.clone().block_on(env.shared.proposer.truncate(table.id))
}

/// Rows and bytes that would go with a table. The operator takes those of all tenants; another neither may, nor is told of them.
fn at_stake(env: &QueryEnv, table: TableId) -> Option<(u64, u64)> {
    let (snapshots, tenant) = (&env.shared.snapshots, env.session.tenant.tenant);
    if tenant.is_operator() { snapshots.totals_of_all(table) } else { snapshots.totals(tenant, table) }
}

/// The bytes of these. A table with a lost part has no totals, and is not small for that: its parts count.
fn bytes_at_stake(env: &QueryEnv, table: TableId) -> u64 {
    at_stake(env, table).map_or_else(|| stored_bytes(env, table, &Partitions::All), |(_, bytes)| bytes)
}

/// The bytes of the parts that would go with some partitions.
fn stored_bytes(env: &QueryEnv, table: TableId, which: &Partitions) -> u64 {
    let tenant = env.session.tenant.tenant;
    let parts = env.shared.snapshots.parts().into_iter().filter(|p| tenant.is_operator() || p.tenant == Some(tenant));
    parts.filter(|p| p.table == table && which.has(&p.partition, p.id)).map(|p| p.bytes_on_disk).sum()
}

/// Refuses to drop what is larger than `max_table_size_to_drop`.
fn droppable(env: &QueryEnv, table: &TableSchema) -> Result<()> {
    let id = inner_of(&*env.shared.catalog, table).map_or(table.id, |inner| inner.id);
    let bytes = bytes_at_stake(env, id);
    DropLimit::of(env, "max_table_size_to_drop")?.check(&format!("Table {}.{}", table.database, table.name), bytes)
}

/// A setting with the bytes that may be dropped at once; 0 is no limit.
struct DropLimit {
    setting: &'static str,
    most: u64,
}

impl DropLimit {
    fn of(env: &QueryEnv, setting: &'static str) -> Result<DropLimit> {
        Ok(DropLimit { setting, most: env.settings.u64_or(setting, 50_000_000_000)? })
    }

    fn allows(&self, bytes: u64) -> bool {
        self.most == 0 || bytes <= self.most
    }

    fn check(&self, what: &str, bytes: u64) -> Result<()> {
        if self.allows(bytes) {
            return Ok(());
        }
        let DropLimit { setting, most } = self;
        let text = format!(
            "{what} was not dropped: its size ({bytes} bytes) is greater than {setting} ({most}); 0 is no limit"
        );
        Err(Error::new(Code::TableSizeExceedsMaxDropSizeLimit, text))
    }
}
