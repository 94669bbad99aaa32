//! Data definition and the statements that describe it.

mod alter;
mod alter_column;
mod alter_engine;
mod at_stake;
mod background;
mod changes;
mod check;
mod clear;
mod codecs;
mod columns;
pub mod create;
mod create_as;
mod database;
mod dependents;
pub mod dictionary;
mod drop;
mod engine;
mod enums;
mod expire;
mod fold;
mod fold_merges;
mod function;
mod guards;
pub mod index;
mod keys;
mod kill;
mod mixed;
mod mutate;
mod old_syntax;
mod older_rows;
mod optimize;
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
mod system;
pub mod table_settings;
mod temporary;
mod tenants;
mod text;
mod ttl;
mod ttl_merges;
pub(crate) mod turns;
mod uuids;
mod view;
mod which;

use crate::engine::execute::Outcome;
use crate::engine::{Block, Used, UsedNames};
use crate::exec::QueryEnv;
use crate::sql::ast::{self, ObjectKind, StatementKind};
use olly_types::catalog::{CatalogCommand, CatalogEffect};
use olly_types::port::CatalogView;
use olly_types::schema::TableSchema;
use olly_types::value::array_of;
use olly_types::{Class, Code, Error, Result, SchemaVersion, Type, Value};
use std::sync::Arc;

pub use background::MergeFailures;
pub use dependents::needed as needed_tables;
pub use engine::REFUSED as REFUSED_ENGINES;
pub use fold_merges::fold_merges;
pub use function::create_function_text;
pub(crate) use keys::is_drawn_anew;
pub use keys::{is_volatile, parts as key_parts};
pub(crate) use mutate::wait;
pub(crate) use older_rows::would_expire;
pub use projection::{projection_keys, projection_text};
pub(crate) use readers::{identifies_rows, in_key, inputs, inputs_beside, reads_column, without_alias_columns};
pub use readers::{key_reads, reads, reads_whole};
pub use show::default_text;
pub use subcolumns::subcolumns;
pub(crate) use temporary::is_of_session;
pub use text::{create_database_text, create_table_text, engine_full, index_list, shown_keys};
pub(crate) use ttl::{
    fallible_terms as fallible_terms_of_ttl, may_fail as ttl_may_fail, terms as terms_of_ttl, time_of_all_rows,
};
pub use ttl_merges::ttl_merges;
pub use turns::Turns;

/// Runs a statement that is no query, INSERT, EXPLAIN, USE or SET.
pub fn statement(env: &Arc<QueryEnv>, kind: &StatementKind, readonly: impl Fn(&str) -> Result<()>) -> Result<Outcome> {
    let _turns = turns::of_statement(env, kind)?;
    let makes = matches!(
        kind,
        StatementKind::CreateTable(_) | StatementKind::CreateView(_) | StatementKind::CreateDictionary(_)
    );
    for table in named_tables(kind) {
        if !makes {
            crate::bind::table::is_not_external(env, table)?;
        }
        env.counters.uses(table.database.as_ref().map_or(&*env.database, |d| d.value.as_str()), &table.name.value);
    }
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
            on_cluster(env, &d.on_cluster, drop::drop_objects(env, d)?)
        }
        StatementKind::Rename(r) => {
            readonly("RENAME query")?;
            on_cluster(env, &r.on_cluster, rename::rename(env, r)?)
        }
        StatementKind::Alter(a) => {
            readonly("ALTER query")?;
            on_cluster(
                env,
                &a.on_cluster,
                turns::alter_by_name(&env.without_limits(), &function::inlined_alter(env, a)?)?,
            )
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
        StatementKind::System(s) => system::system(env, s),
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
        StatementKind::Unsupported { name, .. } => Err(refused(name)),
        _ => Err(Error::new(Code::LogicalError, "statement reached the wrong place")),
    }
}

/// The tables that a statement makes, changes or drops, for the query log.
fn named_tables(kind: &StatementKind) -> Vec<&ast::TableName> {
    let is_table = |kind: ObjectKind| matches!(kind, ObjectKind::Table | ObjectKind::View | ObjectKind::Dictionary);
    match kind {
        StatementKind::CreateTable(c) if !c.temporary => vec![&c.name],
        StatementKind::CreateView(v) => vec![&v.name],
        StatementKind::CreateDictionary(d) => vec![&d.name],
        StatementKind::Drop(d) if is_table(d.kind) => d.names.iter().collect(),
        StatementKind::Rename(r) if is_table(r.kind) => r.pairs.iter().flat_map(|(from, to)| [from, to]).collect(),
        StatementKind::Alter(a) => vec![&a.name],
        StatementKind::Optimize(o) => vec![&o.name],
        StatementKind::Delete(d) => vec![&d.name],
        StatementKind::Update(u) => vec![&u.name],
        _ => Vec::new(),
    }
}

/// The error for a statement by its first words. Those about accounts are told where these are.
fn refused(name: &str) -> Error {
    let hint = match name.rsplit(' ').next() {
        Some("USER") => "users are set in the configuration",
        Some("GRANT" | "REVOKE" | "ROLE" | "POLICY" | "QUOTA" | "PROFILE") => {
            "a user has all rights in its tenant, which is set in the configuration"
        }
        _ => return Error::unsupported(name),
    };
    let error = Error::unsupported(name);
    Error { message: format!("{}: {hint} (docs/operate/configure.md)", error.message), ..error }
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

/// Tells the query's log of the engines and types of what a command creates.
fn note_created(used: &UsedNames, command: &CatalogCommand) {
    match command {
        CatalogCommand::CreateDatabase { engine, .. } => {
            used.note(Used::DatabaseEngine, if engine.is_empty() { "Atomic" } else { engine.as_str() });
        }
        CatalogCommand::CreateTable { table, .. } => {
            used.note(Used::TableEngine, table.engine.name());
            table.declared().for_each(|c| used.note(Used::Type, &c.ty.to_string()));
        }
        CatalogCommand::Together(commands) => commands.iter().for_each(|one| note_created(used, one)),
        _ => {}
    }
}

/// Sends a change to the catalog and the data groups, and waits for it.
pub(crate) fn propose(env: &Arc<QueryEnv>, command: CatalogCommand) -> Result<CatalogEffect> {
    env.cancel.check()?;
    note_created(&env.counters.used, &command);
    let effect = env.shared.runtime.clone().block_on(env.shared.proposer.ddl(command))?;
    unload_dropped(env, &effect);
    Ok(effect)
}

/// The command that gives a table or a dictionary its next definition.
fn redefinition(present: &TableSchema, next: TableSchema) -> CatalogCommand {
    let next = TableSchema { version: SchemaVersion(present.version.0 + 1), ..next };
    CatalogCommand::AlterTable { table: Box::new(next) }
}

/// The error of a statement that has changed something all the same, and must not simply be sent again.
fn not_again(done: &str, e: Error) -> Error {
    Error { class: Class::Reject, ..e.after(done) }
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
        ("port", Type::UInt16, Value::UInt(env.port.into())),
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

pub(crate) fn is_system(name: &str) -> bool {
    name.eq_ignore_ascii_case("system") || name.eq_ignore_ascii_case("information_schema")
}

/// The table that was made for a materialized view; not what that stands for, if it is a Distributed or a Buffer table.
pub fn inner_of(catalog: &dyn CatalogView, table: &TableSchema) -> Option<Arc<TableSchema>> {
    let inner = table.view.as_ref().filter(|v| v.inner_engine.is_some())?.target.as_ref()?;
    catalog.table(&inner.database, &inner.name)
}

/// A table that a statement has found, as it is by now. Its name may be another's by then: EXCHANGE does not wait for a mutation.
fn as_it_is(env: &QueryEnv, found: &TableSchema) -> Result<Arc<TableSchema>> {
    let now = env.shared.catalog.table_by_id(found.id).filter(|table| !table.detached);
    now.ok_or_else(|| Error::table_gone(found.table_ref()))
}

/// The table that has the rows which are this one's own: that of a materialized view, the first of replicas, or itself.
fn holder(env: &QueryEnv, table: &Arc<TableSchema>) -> Result<Arc<TableSchema>> {
    replica::owner(env, inner_of(&*env.shared.catalog, table).unwrap_or_else(|| Arc::clone(table)))
}
