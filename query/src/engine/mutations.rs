//! Mutations that run or were done since the start, for `system.mutations`: an UPDATE or DELETE is done when it is answered.

use olly_types::{TableId, TenantId, UnixNanos};
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;

/// So many are kept that are done, the newest.
const KEPT: usize = 1000;
/// Bytes of their texts together.
const KEPT_BYTES: usize = 16 << 20;

/// A mutation.
#[derive(Clone, Debug)]
pub struct Mutation {
    pub tenant: TenantId,
    pub table: TableId,
    /// Its number in the table's own count ([`super::ShownParts`]).
    pub number: u64,
    /// What was asked for: `(DELETE WHERE a = 1)`.
    pub commands: Vec<String>,
    /// The query that does it.
    pub query_id: Arc<str>,
    pub created: UnixNanos,
    /// None while it runs.
    pub finished: Option<UnixNanos>,
    /// The log has heard of it: nothing takes that back.
    pub is_told: bool,
}

impl Mutation {
    /// Whether a tenant sees it. The operator sees those of others while they run: they may hold the turn of a table that all share.
    fn is_shown_to(&self, tenant: TenantId) -> bool {
        self.tenant == tenant || tenant.is_operator() && self.finished.is_none()
    }

    /// Its `mutation_id` to a tenant that sees it.
    pub fn id_to(&self, tenant: TenantId) -> String {
        let whose = if self.tenant == tenant { String::new() } else { format!("tenant_{}_", self.tenant) };
        format!("{whose}mutation_{}.txt", self.number)
    }

    /// Its commands likewise: nobody reads the texts of another tenant.
    pub fn commands_to(&self, tenant: TenantId) -> Vec<String> {
        if self.tenant == tenant { self.commands.clone() } else { vec![format!("(of tenant {})", self.tenant)] }
    }

    fn text_bytes(&self) -> usize {
        self.query_id.len() + self.commands.iter().map(String::len).sum::<usize>()
    }
}

/// By their numbers, which grow.
#[derive(Debug, Default)]
pub struct Mutations(Mutex<(u64, BTreeMap<u64, Mutation>)>, Mutex<BTreeMap<(TenantId, TableId), u64>>);

impl Mutations {
    /// Lists a mutation while the answer is there, and longer only if it was finished.
    pub fn begin(self: &Arc<Self>, mutation: Mutation) -> Running {
        let mut all = self.0.lock();
        all.0 += 1;
        let number = all.0;
        all.1.insert(number, mutation);
        let mut bytes: usize = all.1.values().map(Mutation::text_bytes).sum();
        while (all.1.len() > KEPT || bytes > KEPT_BYTES)
            && let Some(oldest) = all.1.iter().find(|(_, m)| m.finished.is_some()).map(|(n, _)| *n)
        {
            bytes -= all.1.remove(&oldest).map_or(0, |m| m.text_bytes());
        }
        Running { all: Arc::clone(self), number }
    }

    /// Notes how many of a table's rows ClickHouse would have in one part by now.
    pub fn merged(&self, tenant: TenantId, table: TableId, rows: u64) {
        if rows == 0 {
            self.1.lock().remove(&(tenant, table));
        } else {
            self.1.lock().insert((tenant, table), rows);
        }
    }
    /// A table is emptied: none of its rows is merged any more, and the mutations that are done are forgotten.
    pub fn truncated(&self, tenant: TenantId, table: TableId) {
        self.merged(tenant, table, 0);
        self.0.lock().1.retain(|_, m| m.table != table || m.tenant != tenant || m.finished.is_none());
    }
    /// Forgets what was noted of tables that were dropped.
    pub fn dropped(&self, tables: &[TableId]) {
        self.1.lock().retain(|(_, table), _| !tables.contains(table));
    }
    /// As many as were noted.
    pub fn merged_rows(&self, tenant: TenantId, table: TableId) -> u64 {
        self.1.lock().get(&(tenant, table)).copied().unwrap_or_default()
    }

    /// Those that a tenant sees, the oldest first.
    pub fn list(&self, tenant: TenantId) -> Vec<Mutation> {
        self.0.lock().1.values().filter(|m| m.is_shown_to(tenant)).cloned().collect()
    }

    /// The log is about to hear of the one that this query runs.
    pub fn tell(&self, tenant: TenantId, query_id: &str) {
        let mut all = self.0.lock();
        all.1.values_mut().filter(|m| m.tenant == tenant && *m.query_id == *query_id).for_each(|m| m.is_told = true);
    }

    /// Takes one off the list, by the id that it has to a tenant; it is told which it was. One that will still be done stays until its statement ends.
    pub fn remove(&self, tenant: TenantId, table: TableId, id: &str) -> Option<Mutation> {
        let mut all = self.0.lock();
        let meant = |m: &Mutation| m.table == table && m.is_shown_to(tenant) && m.id_to(tenant) == id;
        let (key, found) = all.1.iter().find(|(_, m)| meant(m)).map(|(key, m)| (*key, m.clone()))?;
        if !found.is_told || found.finished.is_some() {
            all.1.remove(&key);
        }
        Some(found)
    }
}

/// A mutation that runs.
#[derive(Debug)]
pub struct Running {
    all: Arc<Mutations>,
    number: u64,
}

impl Running {
    pub fn finish(self, at: UnixNanos) {
        if let Some(m) = self.all.0.lock().1.get_mut(&self.number) {
            m.finished = Some(at);
        }
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        let mut all = self.all.0.lock();
        if all.1.get(&self.number).is_some_and(|m| m.finished.is_none()) {
            all.1.remove(&self.number);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_texts_and_dropped_tables_are_not_kept() {
        let (all, tenant, table) = (Arc::new(Mutations::default()), TenantId(0), TableId(1));
        for number in 0..6 {
            let (commands, created) = (vec!["x".repeat(KEPT_BYTES / 4)], UnixNanos(0));
            let mutation = Mutation {
                tenant,
                table,
                number,
                commands,
                query_id: "".into(),
                created,
                finished: None,
                is_told: false,
            };
            all.begin(mutation).finish(created);
        }
        assert_eq!(all.list(tenant).iter().map(|m| m.number).collect::<Vec<_>>(), [2, 3, 4, 5]);
        all.merged(tenant, table, 7);
        all.dropped(&[table]);
        assert_eq!(all.merged_rows(tenant, table), 0);
    }

    #[test]
    fn one_that_a_kill_may_not_end_is_listed_while_it_runs() {
        let (all, tenant, table) = (Arc::new(Mutations::default()), TenantId(0), TableId(1));
        let (commands, created) = (Vec::new(), UnixNanos(0));
        let running = all.begin(Mutation {
            tenant,
            table,
            number: 1,
            commands,
            query_id: "q".into(),
            created,
            finished: None,
            is_told: false,
        });
        all.tell(tenant, "q");
        assert!(all.remove(tenant, table, "mutation_1.txt").is_some());
        assert_eq!(all.list(tenant).len(), 1);
        drop(running);
        assert!(all.list(tenant).is_empty());
    }
}
