//! A table over all data groups of this node: one snapshot per group, scanned side by side.
//!
//! Invariant: every row is in exactly one group's snapshot, so the union adds up.

use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::SeqCst;

use olly_types::batch::Batch;
use olly_types::port::{ScanColumn, ScanPlan, ScanRequest, ScanStream, TableSnapshot};
use olly_types::schema::TableSchema;
use olly_types::{Code, ColumnId, Error, PartId, Result, TableId, TenantId};

use crate::data_machine::Store;
use crate::engine::Engine;

/// How often the groups are read at most for one snapshot. That takes microseconds, a rewrite milliseconds.
const READS: usize = 100;

/// The union of one table's snapshots, in group order.
struct Union {
    schema: Arc<TableSchema>,
    shards: Vec<Arc<dyn TableSnapshot>>,
}

impl Engine {
    /// A tenant's rows of a table in all groups.
    pub(crate) fn table_snapshot(&self, tenant: TenantId, table: TableId) -> Result<Arc<dyn TableSnapshot>> {
        between_rewrites(&self.rewrites, || self.read_groups(tenant, table))
    }

    /// A table that a group has not, where its CREATE may be on the way there: the catalog is the first to hear of that, and of a DROP.
    /// At other times a group that lacks a table may lack its rows.
    fn being_made(&self, table: TableId) -> Option<Arc<TableSchema>> {
        let in_ddl = self.ddl.try_lock().is_err();
        self.published.state().table_by_id(table).filter(|t| in_ddl && t.engine.has_rows()).cloned()
    }

    /// A table as each group has it, one after the other.
    fn read_groups(&self, tenant: TenantId, table: TableId) -> Result<Arc<dyn TableSnapshot>> {
        let mut shards = Vec::with_capacity(self.data.len());
        for group in &self.data {
            let store = &group.data()?.store;
            shards.push(match store.read(tenant, table) {
                Err(e) if e.code == Code::UnknownTable => match self.being_made(table) {
                    Some(new) => empty(new),
                    // Its CREATE may have ended just now.
                    None => store.read(tenant, table)?,
                },
                other => other?,
            });
        }
        union(shards)
    }

    /// Rows and bytes of all groups together; None where one of them cannot tell.
    pub(crate) fn summed(&self, totals: impl Fn(&dyn Store) -> Option<(u64, u64)>) -> Option<(u64, u64)> {
        self.data.iter().try_fold((0u64, 0u64), |(rows, bytes), group| {
            let (r, b) = totals(&*group.data.as_ref()?.store)?;
            Some((rows + r, bytes + b))
        })
    }
}

/// Joins the snapshots of all groups.
fn union(mut shards: Vec<Arc<dyn TableSnapshot>>) -> Result<Arc<dyn TableSnapshot>> {
    if shards.len() == 1
        && let Some(only) = shards.pop()
    {
        return Ok(only);
    }
    // Groups learn of an ALTER one after the other; the newest version reads all of them.
    let newest = shards.iter().map(|s| s.schema()).max_by_key(|s| s.version).cloned();
    let schema = newest.ok_or_else(|| Error::new(Code::LogicalError, "The node has no data groups"))?;
    Ok(Arc::new(Union { schema, shards }))
}

/// The snapshot of a group that has no rows of the table.
fn empty(schema: Arc<TableSchema>) -> Arc<dyn TableSnapshot> {
    Arc::new(Union { schema, shards: Vec::new() })
}

/// Reads the groups until no rewrite has begun meanwhile.
///
/// Rows go from one group because another has theirs by then (REPLACE PARTITION, a key that is replaced). Who reads that other one too
/// early and this one too late has neither. One that only takes rows begins when those that bring them are done, so one that has
/// begun before does no harm.
fn between_rewrites<T>(rewrites: &AtomicU64, read: impl Fn() -> T) -> T {
    for _ in 1..READS {
        let before = rewrites.load(SeqCst);
        let found = read();
        if rewrites.load(SeqCst) == before {
            return found;
        }
    }
    read()
}

impl TableSnapshot for Union {
    fn schema(&self) -> &Arc<TableSchema> {
        &self.schema
    }

    fn exact_rows(&self) -> Option<u64> {
        self.shards.iter().map(|s| s.exact_rows()).sum()
    }

    fn distinct(&self, column: &ScanColumn) -> Option<u64> {
        self.shards.iter().map(|s| s.distinct(column)).sum()
    }

    fn with_extremes(&self, columns: &[ColumnId]) -> Option<Arc<dyn TableSnapshot>> {
        let shards = self.shards.iter().map(|s| s.with_extremes(columns).unwrap_or_else(|| Arc::clone(s))).collect();
        Some(Arc::new(Union { schema: Arc::clone(&self.schema), shards }))
    }

    fn of_parts(&self, parts: &[PartId]) -> Result<Arc<dyn TableSnapshot>> {
        let shards = self.shards.iter().map(|s| s.of_parts(parts)).collect::<Result<_>>()?;
        Ok(Arc::new(Union { schema: Arc::clone(&self.schema), shards }))
    }

    fn unflushed(&self) -> Vec<Batch> {
        self.shards.iter().flat_map(|s| s.unflushed()).collect()
    }

    fn plan(&self, request: &ScanRequest) -> Result<ScanPlan> {
        let mut all = ScanPlan::default();
        for shard in &self.shards {
            let one = shard.plan(request)?;
            all.parts_total += one.parts_total;
            all.parts_read += one.parts_read;
            all.granules_total += one.granules_total;
            all.granules_read += one.granules_read;
            all.rows += one.rows;
        }
        Ok(all)
    }

    fn scan(&self, request: &ScanRequest, streams: usize) -> Result<Vec<Box<dyn ScanStream>>> {
        // Each stream has its share of every group, so that all have about equal work however the rows lie.
        let streams = streams.max(1);
        let mut chains: Vec<Chain> = Vec::with_capacity(streams);
        let all = self.shards.iter().map(|shard| shard.scan(request, streams)).collect::<Result<Vec<_>>>()?;
        for (n, stream) in all.into_iter().flatten().enumerate() {
            match chains.get_mut(n % streams) {
                Some(chain) => chain.streams.push_front(stream),
                None => chains.push(Chain { streams: [stream].into() }),
            }
        }
        // Each begins with another group: where the first rows of an order are wanted, the best of all groups are seen early.
        for (n, chain) in chains.iter_mut().enumerate() {
            chain.streams.rotate_left(n % chain.streams.len());
        }
        Ok(chains.into_iter().map(|c| Box::new(c) as Box<dyn ScanStream>).collect())
    }
}

/// Streams one after the other.
#[derive(Default)]
struct Chain {
    streams: std::collections::VecDeque<Box<dyn ScanStream>>,
}

impl ScanStream for Chain {
    fn next_batch(&mut self) -> Result<Option<olly_types::port::ScanBatch>> {
        while let Some(stream) = self.streams.front_mut() {
            if let Some(batch) = stream.next_batch()? {
                return Ok(Some(batch));
            }
            self.streams.pop_front();
        }
        Ok(None)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use olly_types::TableId;
    use olly_types::port::ScanBatch;

    /// A group of so many rows, which it splits evenly.
    struct Group(Arc<TableSchema>, usize);
    struct Rows(Option<usize>);

    impl ScanStream for Rows {
        fn next_batch(&mut self) -> Result<Option<ScanBatch>> {
            Ok(self.0.take().map(|rows| ScanBatch::of(rows, Vec::new())))
        }
    }

    impl TableSnapshot for Group {
        fn schema(&self) -> &Arc<TableSchema> {
            &self.0
        }
        fn exact_rows(&self) -> Option<u64> {
            Some(self.1 as u64)
        }
        fn plan(&self, _: &ScanRequest) -> Result<ScanPlan> {
            Ok(ScanPlan { rows: self.1 as u64, ..ScanPlan::default() })
        }
        fn scan(&self, _: &ScanRequest, streams: usize) -> Result<Vec<Box<dyn ScanStream>>> {
            Ok((0..streams).map(|_| Box::new(Rows(Some(self.1 / streams))) as _).collect())
        }
    }

    #[test]
    fn groups_are_read_again_where_a_rewrite_came_between() {
        for (coming, reads) in [(0, 1), (2, 3), (usize::MAX, READS)] {
            let (rewrites, done) = (AtomicU64::new(0), std::cell::Cell::new(0));
            let read = || {
                rewrites.fetch_add(u64::from(done.get() < coming), SeqCst);
                done.set(done.get() + 1);
                done.get()
            };
            assert_eq!(between_rewrites(&rewrites, read), reads);
        }
    }

    #[test]
    fn streams_have_equal_work_where_groups_have_not() {
        let schema = Arc::new(TableSchema::plain(TableId(1), "t", Vec::new()));
        for (groups, streams) in [(&[594, 606][..], 2), (&[1200, 0], 2), (&[120, 480, 600], 2), (&[600, 600], 3)] {
            let shards = groups.iter().map(|rows| Arc::new(Group(Arc::clone(&schema), *rows)) as _).collect();
            let all = union(shards).unwrap().scan(&ScanRequest::default(), streams).unwrap();
            let rows =
                |mut s: Box<dyn ScanStream>| std::iter::from_fn(|| s.next_batch().unwrap()).map(|b| b.rows).sum();
            assert_eq!(all.into_iter().map(rows).collect::<Vec<usize>>(), vec![1200 / streams; streams], "{groups:?}");
        }
    }
}
