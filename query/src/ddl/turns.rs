//! Statements that look at the catalog or a file and then change it run one after the other where they have the same subject.
//!
//! Invariant: who has a turn waits only for those that come later in [`Subject`], or for a file of a longer name, so no two wait for
//! each other.

use crate::exec::QueryEnv;
use crate::expr::LOOK;
use crate::sql::ast::{StatementKind, TableName};
use olly_types::schema::{TableRef, TableSchema};
use olly_types::{Result, TableId};
use parking_lot::{Condvar, Mutex};
use std::collections::HashSet;
use std::path::PathBuf;
use std::sync::Arc;

#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) enum Subject {
    /// Two that find it free would both fill their table, and one would fail in spite of IF NOT EXISTS or OR REPLACE.
    Name(TableRef),
    /// Two could find the same one free. The catalog cannot refuse the second: logs of earlier builds may have both.
    Uuids,
    /// Two replicas that do not see each other would each have rows of their own.
    ReplicaPath(String),
    /// An ALTER that others overtake begins anew, and not for ever.
    Definition(TableId),
    /// The catalog drops and renames by name. Who has looked at the table under a name must find it there still, also behind other DDL.
    Names,
    /// As a path, for which `a/b` and `a/./b` are one. A tenant's turns do for all, since only one has files (`Facts::of_tenant`).
    File(PathBuf),
}

/// The subjects that statements of a tenant are busy with.
#[derive(Default)]
pub struct Turns {
    taken: Mutex<HashSet<Subject>>,
    ended: Condvar,
}

pub(crate) struct Turn {
    turns: Arc<Turns>,
    subject: Subject,
}

impl Drop for Turn {
    fn drop(&mut self) {
        self.turns.taken.lock().remove(&self.subject);
        self.turns.ended.notify_all();
    }
}

/// Fails only where the query must end.
pub(crate) fn wait(env: &QueryEnv, subject: Subject) -> Result<Turn> {
    let turns = &env.shared.turns;
    let mut taken = turns.taken.lock();
    while !taken.insert(subject.clone()) {
        env.cancel.check()?;
        turns.ended.wait_for(&mut taken, LOOK);
    }
    Ok(Turn { turns: Arc::clone(turns), subject })
}

/// The turn to change a table's definition. Replicas have one for all.
pub(super) fn of_definition(env: &QueryEnv, found: &TableSchema) -> Result<Turn> {
    wait(env, Subject::Definition(super::replica::owner(env, super::as_it_is(env, found)?)?.id))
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
