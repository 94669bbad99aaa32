//! Replicated tables whose engines name one path: ClickHouse's replicas of a table. One of them has the rows, the others stand for it.
//!
//! Invariant: all have the same columns and clauses, and the rows are there as long as any of them.

use super::create::is_unfinished;
use super::function::is_same_key;
use super::{propose, redefinition};
use crate::exec::QueryEnv;
use crate::sql::ast::{self, ExprKind, Literal};
use crate::sql::expression_of;
use olly_types::catalog::CatalogCommand;
use olly_types::schema::{ColumnDef, ConstraintDef, TableRef, TableSchema, ViewDef};
use olly_types::{Code, Error, Result};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Where the replicas of a table meet, and the name of this one.
pub fn place_of(t: &TableSchema) -> Option<(String, String)> {
    let arguments = t.engine_arguments.as_ref().filter(|_| t.engine.is_replicated())?;
    let call = expression_of(&format!("f({arguments})")).ok()?;
    let ExprKind::Function(call) = &call.kind else { return None };
    let text = |e: &ast::Expr| match &e.kind {
        ExprKind::Literal(Literal::String(s)) => Some(String::from_utf8_lossy(s).into_owned()),
        _ => None,
    };
    let [path, replica, ..] = call.args.as_slice() else { return None };
    let uuid = uuid::Uuid::from_u128(t.uuid).to_string();
    let path = text(path)?.replace("{database}", &t.database).replace("{table}", &t.name).replace("{uuid}", &uuid);
    Some((path.trim_end_matches('/').to_string(), text(replica)?))
}

/// All replicated tables; those that are detached come last.
fn replicas(env: &QueryEnv) -> impl Iterator<Item = Arc<TableSchema>> {
    env.shared.catalog.all_with_detached().into_iter().filter(|t| t.engine.is_replicated())
}

/// Those that stand for another.
fn standing(env: &QueryEnv) -> Vec<Arc<TableSchema>> {
    replicas(env).filter(|t| t.target().is_some()).collect()
}

/// Tables that have the rows of such replicas.
pub(super) fn owners(env: &QueryEnv, such: impl Fn(&TableSchema) -> bool) -> BTreeSet<TableRef> {
    standing(env).iter().filter(|t| such(t)).filter_map(|t| t.target().cloned()).collect()
}

/// Tables that stand for this one.
fn others(env: &QueryEnv, owner: &TableRef) -> Vec<Arc<TableSchema>> {
    standing(env).into_iter().filter(|t| t.target() == Some(owner)).collect()
}

/// The table that has the rows of a replicated one; any other table itself.
pub(super) fn owner(env: &QueryEnv, table: Arc<TableSchema>) -> Result<Arc<TableSchema>> {
    if table.engine.is_replicated() { crate::insert::target_of(env, &table) } else { Ok(table) }
}

/// A table that is about to be made, as the replica that it is.
pub(super) fn joined(env: &QueryEnv, schema: TableSchema) -> Result<TableSchema> {
    let Some((path, replica)) = place_of(&schema) else { return Ok(schema) };
    let mut owner = None;
    for other in replicas(env) {
        let Some((_, name)) = place_of(&other).filter(|(own, _)| *own == path) else { continue };
        if (&other.database, &other.name) == (&schema.database, &schema.name) {
            continue;
        }
        if name == replica {
            let text = format!("Replica {path}/replicas/{replica} already exists");
            return Err(Error::new(Code::ReplicaAlreadyExists, text));
        }
        if other.view.is_none() {
            owner = Some(other);
        }
    }
    let Some(owner) = owner else { return Ok(schema) };
    if env.shared.catalog.leading_to(&owner.database, &owner.name).iter().any(|view| is_unfinished(&view.name)) {
        return Err(Error::unsupported(format!("a new replica of {} while POPULATE fills it", owner.table_ref())));
    }
    let is_alike = |(a, b): (&ColumnDef, &ColumnDef)| {
        (&a.name, &a.ty, a.default_kind) == (&b.name, &b.ty, b.default_kind)
            && is_same_key(a.default.as_deref().unwrap_or_default(), b.default.as_deref().unwrap_or_default())
    };
    if owner.declared().count() != schema.declared().count() || !owner.declared().zip(schema.declared()).all(is_alike) {
        let text = format!("Table columns structure in ZooKeeper is different from local table structure ({path})");
        return Err(Error::new(Code::IncompatibleColumns, text));
    }
    let keys = [(&owner.sort_key_text, &schema.sort_key_text), (&owner.partition_key_text, &schema.partition_key_text)];
    // It gets the owner's definition, so whatever takes rows away must be its own too.
    let marks = |t: &TableSchema| {
        t.fold.as_ref().map(|f| (f.version.clone(), f.sign.clone(), f.deleted.clone(), f.measures.clone()))
    };
    let expiring = |t: &TableSchema| t.declared().map(|c| c.ttl.clone()).collect::<Vec<_>>();
    let keeps_alike =
        marks(&owner) == marks(&schema) && owner.ttl_text == schema.ttl_text && expiring(&owner) == expiring(&schema);
    let checks = |t: &TableSchema, c: &ConstraintDef| {
        t.constraints.iter().any(|own| own.assume == c.assume && is_same_key(&own.expression, &c.expression))
    };
    let checks_alike =
        owner.constraints.iter().all(|c| checks(&schema, c)) && schema.constraints.iter().all(|c| checks(&owner, c));
    if owner.engine != schema.engine || !keeps_alike || !checks_alike || !keys.iter().all(|(a, b)| is_same_key(a, b)) {
        let text = format!("Existing table metadata in ZooKeeper differs in keys, engine, TTL or constraints ({path})");
        return Err(Error::new(Code::MetadataMismatch, text));
    }
    Ok(standing_for(&owner, &schema))
}

/// A table with the owner's definition under its own name.
fn standing_for(owner: &TableSchema, own: &TableSchema) -> TableSchema {
    TableSchema {
        id: own.id,
        version: own.version,
        uuid: own.uuid,
        database: Arc::clone(&own.database),
        name: Arc::clone(&own.name),
        engine_arguments: own.engine_arguments.clone(),
        detached: own.detached,
        view: Some(Box::new(ViewDef { target: Some(owner.table_ref()), ..ViewDef::default() })),
        ..owner.clone()
    }
}

/// The table under another name.
pub(super) fn named(table: &TableSchema, name: &TableRef) -> TableSchema {
    TableSchema { database: Arc::clone(&name.database), name: Arc::clone(&name.name), ..table.clone() }
}

/// What makes the others follow an owner that gets this definition or name.
pub(super) fn following(env: &QueryEnv, before: &TableRef, owner: &TableSchema) -> Vec<CatalogCommand> {
    if !owner.engine.is_replicated() {
        return Vec::new();
    }
    others(env, before).iter().map(|t| redefinition(t, standing_for(owner, t))).collect()
}

/// A command as one with those that follow it: a crash between them would leave replicas without their rows. They come first, since a
/// RENAME may give them other names and versions.
pub(super) fn together(mut following: Vec<CatalogCommand>, command: CatalogCommand) -> CatalogCommand {
    if following.is_empty() {
        return command;
    }
    following.push(command);
    CatalogCommand::Together(following)
}

/// Refuses what would give the name of a table that has the rows of other replicas to another table.
pub(super) fn alone(env: &QueryEnv, table: &TableRef, statement: &str) -> Result<()> {
    let Some(other) = others(env, table).into_iter().next() else { return Ok(()) };
    Err(Error::unsupported(format!("{statement} of {table} while it has the replica {}", other.table_ref())))
}

/// Gives the rows of a database's tables to their replicas in other databases.
pub(super) fn leave_database(env: &Arc<QueryEnv>, database: &str) -> Result<()> {
    let first_needed = |tables: Vec<Arc<TableSchema>>| {
        let owners = owners(env, |replica| *replica.database != *database);
        tables.into_iter().find(|t| t.engine.is_replicated() && owners.contains(&t.table_ref()))
    };
    if let Some(table) = first_needed(env.shared.catalog.detached(database)) {
        return Err(Error::unsupported(format!("DROP of {} while it is detached and has replicas", table.table_ref())));
    }
    while let Some(table) = first_needed(env.shared.catalog.tables(database)) {
        if !left_to_others(env, &table)? {
            break;
        }
    }
    Ok(())
}

/// Drops a table while others stand for it: one of them gets the rows. False: none does.
pub(super) fn left_to_others(env: &Arc<QueryEnv>, table: &TableSchema) -> Result<bool> {
    if !table.engine.is_replicated() || table.view.is_some() {
        return Ok(false);
    }
    let (old, others) = (table.table_ref(), others(env, &table.table_ref()));
    // One that is being filled goes where that fails, and would take the rows along.
    let Some(heir) = others.iter().find(|t| !t.detached && !is_unfinished(&t.name)) else {
        let Some(unfit) = others.first() else { return Ok(false) };
        let state = if unfit.detached { "detached" } else { "being filled" };
        return Err(Error::unsupported(format!(
            "DROP of {old} while its only replica {} is {state}",
            unfit.table_ref()
        )));
    };
    let new = heir.table_ref();
    let drop =
        CatalogCommand::DropTable { database: Arc::clone(&new.database), name: Arc::clone(&new.name), if_exists: true };
    let rename = CatalogCommand::RenameTables { moves: vec![(old, new.clone())], exchange: false };
    let owner = named(table, &new);
    let mut steps: Vec<_> =
        others.iter().filter(|t| t.id != heir.id).map(|t| redefinition(t, standing_for(&owner, t))).collect();
    steps.push(redefinition(table, TableSchema { engine_arguments: heir.engine_arguments.clone(), ..table.clone() }));
    steps.extend([drop, rename]);
    propose(env, CatalogCommand::Together(steps))?;
    Ok(true)
}
