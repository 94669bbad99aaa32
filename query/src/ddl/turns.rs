//! Statements that look at the catalog or a file and then change it run one after the other where they have the same subject.
//!
//! Invariant: who has a turn waits only for those that come later in [`Subject`], or for a file of a longer name, so no two wait for
//! each other.

use super::alter::{ATTEMPTS, alter, of_rows};
use crate::engine::execute::Outcome;
use crate::exec::QueryEnv;
use crate::expr::LOOK;
use crate::sql::ast::{AlterTable, StatementKind, TableName};
use olly_types::schema::{TableRef, TableSchema};
use olly_types::{Error, Result, TableId};
use parking_lot::{Condvar, Mutex};
use std::path::PathBuf;
use std::sync::Arc;

#[derive(PartialEq)]
pub(crate) enum Subject {
    /// Two that find it free would both fill their table, and one would fail in spite of IF NOT EXISTS or OR REPLACE.
    Name(TableRef),
    /// Two could find the same one free. The catalog cannot refuse the second: logs of earlier builds may have both.
    Uuids,
    /// Two replicas that do not see each other would each have rows of their own.
    ReplicaPath(String),
    /// An ALTER that others overtake begins anew, and not for ever.
    Definition(TableId),
    /// To bring partitions to a table, or to find that it has no rows and act on that: these rows pass no hold of its writes.
    Arrivals(TableId),
    /// To make, alter, rename or drop a table. The catalog goes by names, and knows nothing of what one table needs of another: what
    /// a statement has found of these must be true still, also behind other DDL. What may take long is done before: see [`Seen`].
    Names,
    /// As a path, for which `a/b` and `a/./b` are one. A tenant's turns do for all, since only one has files (`Facts::of_tenant`).
    File(PathBuf),
}

/// The subjects that statements of a tenant are busy with or wait for.
#[derive(Default)]
pub struct Turns {
    /// In the order in which they were asked for: the first of equal ones has the turn.
    line: Mutex<Vec<Arc<Subject>>>,
    ended: Condvar,
}

pub(crate) struct Turn {
    turns: Arc<Turns>,
    subject: Arc<Subject>,
}

impl Drop for Turn {
    fn drop(&mut self) {
        self.turns.line.lock().retain(|other| !Arc::ptr_eq(other, &self.subject));
        self.turns.ended.notify_all();
    }
}

/// Fails only where the query must end.
pub(crate) fn wait(env: &QueryEnv, subject: Subject) -> Result<Turn> {
    let turns = &env.shared.turns;
    // Made before the lock is taken, and so dropped after it: who gives up leaves the line.
    let turn = Turn { turns: Arc::clone(turns), subject: Arc::new(subject) };
    let mut line = turns.line.lock();
    line.push(Arc::clone(&turn.subject));
    while line.iter().take_while(|other| !Arc::ptr_eq(other, &turn.subject)).any(|ahead| *ahead == turn.subject) {
        env.cancel.check()?;
        turns.ended.wait_for(&mut line, LOOK);
    }
    Ok(turn)
}

/// The turn to change a table's definition. Replicas have one for all.
pub(super) fn of_definition(env: &QueryEnv, found: &TableSchema) -> Result<Turn> {
    wait(env, Subject::Definition(super::replica::owner(env, super::as_it_is(env, found)?)?.id))
}

/// An ALTER of a definition whose table is replaced before it has changed anything comes behind that: it begins anew with the table
/// that has the name. One of rows does not, since it may have waited long, and meant other rows.
pub(super) fn alter_by_name(env: &Arc<QueryEnv>, a: &AlterTable) -> Result<Outcome> {
    let (catalog, mut own) = (&env.shared.catalog, Arc::clone(env));
    let database = a.name.database.as_ref().map_or(&*env.database, |d| d.value.as_str());
    let named = || catalog.table(database, &a.name.name.value);
    for _ in 1..ATTEMPTS {
        let Some(found) = named().filter(|_| !a.commands.iter().any(of_rows)) else { break };
        // An error that tells of something done is neither of these.
        let gone = [Error::table_gone(found.table_ref()), Error::table_gone(found.id)];
        match alter(&own, a) {
            Err(e) if gone.contains(&e) && catalog.table_by_id(found.id).is_none() && named().is_some() => {}
            done => return done,
        }
        own = Arc::new(env.again());
    }
    alter(&own, a)
}

/// The tables as they were before a definition was checked. That reads files and asks subqueries, for which no other DDL is to wait.
pub(super) struct Seen(Vec<Arc<TableSchema>>);

impl Seen {
    pub(super) fn now(env: &QueryEnv) -> Seen {
        Seen(env.shared.catalog.all_tables())
    }

    /// The turn [`Subject::Names`], to propose this definition. Where a table that it names has gone or has other columns, `check`
    /// is made again: the statement that did so knew nothing of this one.
    pub(super) fn turn<T>(
        self,
        env: &QueryEnv,
        table: &TableSchema,
        check: impl FnOnce(&Arc<QueryEnv>) -> Result<T>,
    ) -> Result<Turn> {
        let named = super::dependents::named_by(table);
        let turn = wait(env, Subject::Names)?;
        let has_changed = |name: &TableRef| {
            let before = self.0.iter().find(|t| t.name == name.name && t.database == name.database);
            let now = env.shared.catalog.table(&name.database, &name.name);
            // The next id tells of a column that has come and gone.
            before.map(|t| (&t.columns, t.next_column())) != now.as_ref().map(|t| (&t.columns, t.next_column()))
        };
        if named.iter().any(has_changed) {
            check(&Arc::new(env.again()))?;
        }
        Ok(turn)
    }
}

/// The turns for the name and the UUID that a CREATE gives; other statements get none.
pub(super) fn of_statement(env: &QueryEnv, kind: &StatementKind) -> Result<Vec<Turn>> {
    let (name, gives_uuid) = match kind {
        StatementKind::CreateDatabase(c) => (None, c.uuid.is_some()),
        // Temporary ones are in no catalog; and a user who may only read would keep others waiting while one is filled.
        StatementKind::CreateTable(c) if !c.temporary => (Some(&c.name), c.uuid.is_some()),
        StatementKind::CreateView(v) if !v.temporary => (Some(&v.name), v.uuid.is_some() || v.inner_uuid.is_some()),
        StatementKind::CreateDictionary(d) => (Some(&d.name), d.uuid.is_some()),
        _ => (None, false),
    };
    let named = |t: &TableName| {
        let database = t.database.as_ref().map_or_else(|| Arc::clone(&env.database), |d| d.value.as_str().into());
        Subject::Name(TableRef { database, name: t.name.value.as_str().into() })
    };
    name.map(named).into_iter().chain(gives_uuid.then_some(Subject::Uuids)).map(|subject| wait(env, subject)).collect()
}
