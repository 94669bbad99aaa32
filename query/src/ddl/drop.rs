//! DROP, DETACH and TRUNCATE of tables and databases, and the end of a table that another one replaces.

use super::alter::ATTEMPTS;
use super::at_stake::{droppable, kept_empty, truncatable};
use super::turns::{self, Subject, Turn};
use super::{dependents, holder, is_system, propose, replica, show};
use crate::bind::table::unknown_table;
use crate::engine::execute::{Outcome, readonly};
use crate::exec::{QueryEnv, TableRows};
use crate::sql::ast::{self, DropAction, ObjectKind};
use olly_types::catalog::CatalogCommand;
use olly_types::partition::Partitions;
use olly_types::schema::{Engine, TableRef, TableSchema};
use olly_types::{Code, Error, Result};
use std::collections::BTreeSet;
use std::sync::Arc;

/// What takes a table away, with the one that was made for it.
pub(super) fn drop_commands(table: &TableSchema) -> Vec<CatalogCommand> {
    let inner = table.view.as_ref().filter(|v| v.inner_engine.is_some()).and_then(|v| v.target.clone());
    let names = std::iter::once(table.table_ref()).chain(inner);
    let drop = |t: TableRef| CatalogCommand::DropTable { database: t.database, name: t.name, if_exists: true };
    names.map(drop).collect()
}

/// Fails where CREATE OR REPLACE may not put another table in the place of this one.
pub(super) fn replaceable(env: &QueryEnv, present: Option<&TableSchema>) -> Result<()> {
    let Some(table) = present else { return Ok(()) };
    let inner = super::inner_of(&*env.shared.catalog, table);
    replica::alone(env, &inner.as_deref().unwrap_or(table).table_ref(), "CREATE OR REPLACE")?;
    droppable(env, table)
}

/// Proposes steps that give a table its name, and ends the turn [`Subject::Names`]. `replaced`: what has this name by now goes with them.
pub(super) fn in_place_of(
    env: &Arc<QueryEnv>,
    _turn: Turn,
    replaced: Option<TableRef>,
    steps: Vec<CatalogCommand>,
) -> Result<Outcome> {
    let present = replaced.and_then(|name| env.shared.catalog.table(&name.database, &name.name));
    replaceable(env, present.as_deref())?;
    let mut all = present.as_deref().map(drop_commands).unwrap_or_default();
    all.extend(steps);
    // Commands together work on a copy of the catalog.
    let command = <[CatalogCommand; 1]>::try_from(all).map_or_else(CatalogCommand::Together, |[one]| one);
    propose(env, command).map(|_| Outcome::Done)
}

pub(super) fn drop_objects(env: &Arc<QueryEnv>, d: &ast::DropStatement) -> Result<Outcome> {
    if d.action != DropAction::Drop && d.names.len() > 1 {
        return Err(Error::new(Code::SyntaxError, "Only Support DROP multiple tables currently."));
    }
    // Names mean what they did at the start: of `t, t` the second is not the stored table that the first has hidden.
    let mut own = BTreeSet::new();
    let is_new = |name: &&ast::TableName| !super::temporary::is_meant(env, name) || own.insert(name.name.value.clone());
    let names: Vec<_> = d.names.iter().filter(is_new).collect();
    for name in names {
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
                let _turn = turns::wait(env, Subject::Names)?;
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
    tables.iter().try_for_each(|t| super::tenants::may(env, "drop", t))?;
    tables.iter().chain(&env.shared.catalog.detached(database)).try_for_each(|t| droppable(env, t))?;
    dependents::none_of(env, &tables)?;
    replica::leave_database(env, database)
}

/// `TRUNCATE DATABASE` takes its tables away, `TRUNCATE ALL TABLES FROM` their rows.
fn truncate_database(env: &Arc<QueryEnv>, d: &ast::DropStatement, database: &str) -> Result<()> {
    let _turn = d.all_tables.is_none().then(|| turns::wait(env, Subject::Names)).transpose()?;
    if env.shared.catalog.database(database).is_none() {
        return if d.if_exists { Ok(()) } else { Err(unknown_table(env, database, "")) };
    }
    super::columns::refuse(d.if_empty, "TRUNCATE IF EMPTY of a database")?;
    let tables = env.shared.catalog.tables(database);
    let Some(wanted) = &d.all_tables else {
        // Detached tables stay, and these have no rows of their own.
        let owners = replica::owners(env, |replica| replica.detached && *replica.database == *database);
        if let Some(table) = tables.iter().find(|t| owners.contains(&t.table_ref())) {
            return Err(Error::unsupported(format!("DROP of {} while a replica of it is detached", table.table_ref())));
        }
        before_emptying(env, database)?;
        let drop = |t: &Arc<TableSchema>| CatalogCommand::DropTable {
            database: Arc::clone(&t.database),
            name: Arc::clone(&t.name),
            if_exists: true,
        };
        propose(env, CatalogCommand::Together(tables.iter().map(drop).collect()))?;
        return Ok(());
    };
    let tables = show::like(env, wanted.as_ref(), tables, |t| &t.name)?;
    let mut meant = tables.iter().map(|t| holder(env, t)).collect::<Result<Vec<_>>>()?;
    // Views have the rows of others.
    meant.retain(|own| own.view.is_none());
    // Rights and limits are asked before any is emptied. An engine without rows is an error, in ClickHouse too, but spares no other.
    meant.sort_by_key(|own| !own.engine.has_rows());
    meant.iter().filter(|own| own.engine.has_rows()).try_for_each(|own| truncatable(env, own))?;
    meant.iter().try_for_each(|own| truncate(env, own))
}

/// The table that has a name when a statement has its turns, and these.
fn in_turn(
    env: &QueryEnv,
    d: &ast::DropStatement,
    named: impl Fn() -> Option<Arc<TableSchema>>,
) -> Result<(Option<Arc<TableSchema>>, Vec<Turn>)> {
    let to_stay_empty = |table: Option<&Arc<TableSchema>>| {
        table.filter(|_| d.if_empty).map(|table| holder(env, table).map(|own| own.id)).transpose()
    };
    for _ in 0..ATTEMPTS {
        let awaited = to_stay_empty(named().as_ref())?;
        // TRUNCATE goes by the table's id, and may wait long for a mutation.
        let names = (d.action != DropAction::Truncate).then_some(Subject::Names);
        let subjects = awaited.map(Subject::Arrivals).into_iter().chain(names);
        let held = subjects.map(|subject| turns::wait(env, subject)).collect::<Result<Vec<_>>>()?;
        let found = named();
        if to_stay_empty(found.as_ref())? == awaited {
            return Ok((found, held));
        }
    }
    Err(Error::retry(Code::Aborted, "The table was replaced again and again. Try again"))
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
    let (found, _turns) = in_turn(env, d, || env.shared.catalog.table(&db, table).filter(|_| !d.temporary))?;
    let Some(schema) = found else {
        return if d.if_exists { Ok(()) } else { Err(unknown_table(env, &db, table)) };
    };
    // The statement may have been let in for a temporary table that has gone since.
    readonly(env, "DROP query")?;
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
    let _empty = d.if_empty.then(|| kept_empty(env, &schema)).transpose()?;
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
        if let Some(inner) = super::inner_of(&*env.shared.catalog, &schema) {
            replica::left_to_others(env, &inner)?;
        }
        propose(env, CatalogCommand::Together(drop_commands(&schema)))?;
        return Ok(());
    }
    // Like a Distributed table it has no rows of its own, and leaves those behind it.
    if super::create_as::is_remote(&schema) {
        return Ok(());
    }
    let rows = holder(env, &schema)?;
    if matches!(rows.engine, Engine::View | Engine::Buffer | Engine::Null | Engine::Merge) || rows.engine.is_function()
    {
        let text = format!("Truncate is not supported by storage {}", rows.engine.name());
        return Err(Error::new(Code::NotImplemented, text));
    }
    if rows.engine.has_rows() { truncatable(env, &rows).and_then(|()| truncate(env, &rows)) } else { Ok(()) }
}

/// Empties a table that is [`truncatable`].
fn truncate(env: &Arc<QueryEnv>, table: &TableSchema) -> Result<()> {
    if !table.engine.has_rows() {
        let text = format!("Truncate is not supported by storage {}", table.engine.name());
        return Err(Error::new(Code::NotImplemented, text));
    }
    env.shared.mutations.truncated(env.session.tenant.tenant, table.id);
    env.shared.parts.dropped(env.session.tenant.tenant, table.id, &Partitions::All, false);
    env.shared.runtime.clone().block_on(env.shared.proposer.truncate(table.id))
}
