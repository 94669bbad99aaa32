//! What the driver waits with, and what it asks for again.

use std::sync::Arc;
use std::time::Duration;

use arrow::array::UInt32Array;
use olly_env::sim::SimDisk;
use olly_types::batch::BatchColumn;
use olly_types::catalog::CatalogCommand;
use olly_types::command::Command;
use olly_types::port::{Merges, Patience, Written};
use olly_types::schema::{ColumnDef, Ttl};
use olly_types::{ColumnId, GroupId, Type};
use openraft::async_runtime::watch::WatchReceiver as _;

use super::rows::{batch, block, create, table};
use super::script::{open, runtime};

#[test]
fn no_part_is_dropped_while_expiry_waits() {
    runtime().block_on(async {
        let engine = open(&SimDisk::new()).await.unwrap();
        engine.stopped.set(None, Merges::OfTtl, true);
        let mut wanted = table("t");
        wanted.columns.push(ColumnDef::plain(3, "Time", Type::DateTime(None)));
        wanted.ttl = Some(Ttl { column: ColumnId(3), seconds: 60 });
        engine.run_ddl(CatalogCommand::CreateTable { table: Box::new(wanted), if_not_exists: false }).await.unwrap();
        let schema = engine.published.state().table("default", "t").cloned().unwrap();
        let mut row = batch(0, 1, 4);
        row.columns.push(BatchColumn { id: ColumnId(3), array: Arc::new(UInt32Array::from(vec![1_000_000_000u32])) });
        engine.run_write(vec![block(1, &schema, None, row)], Patience::Short).await.unwrap();
        let group = engine.group(GroupId(1)).unwrap().clone();
        group.command(Command::Flush { table: schema.id }).await.unwrap();
        engine.run_jobs(&group).await.unwrap();
        for (waits, left) in [(true, 1), (false, 0)] {
            engine.stopped.set(None, Merges::OfTtl, waits);
            engine.drive().await.unwrap();
            assert_eq!(group.data().unwrap().store.parts().len(), left);
        }
    });
}

#[test]
fn a_snapshot_that_covers_too_little_is_asked_for_again() {
    runtime().block_on(async {
        let engine = open(&SimDisk::new()).await.unwrap();
        engine.run_ddl(create("t")).await.unwrap();
        let schema = engine.published.state().table("default", "t").cloned().unwrap();
        engine.run_write(vec![block(1, &schema, None, batch(0, 3, 4))], Patience::Short).await.unwrap();
        let group = engine.group(GroupId(1)).unwrap().clone();
        let covered = || group.raft.metrics().borrow_watched().snapshot.map(|s| s.index);
        let written = Some(group.held(false).last);
        // The first is made while the rows are in memory, as one that was under way before their flush.
        let flush = async {
            while covered().is_none() {
                tokio::task::yield_now().await;
            }
            assert!(covered() < written);
            group.command(Command::Flush { table: schema.id }).await.unwrap();
            engine.run_jobs(&group).await.unwrap();
        };
        let both = async { tokio::join!(engine.snapshot_through(&group, written), flush).0 };
        let is_made = tokio::time::timeout(Duration::from_secs(30), both).await.expect("a second snapshot");
        assert!(is_made.unwrap() && covered() >= written);
    });
}

#[test]
fn a_request_of_otlp_is_known_after_its_table_has_got_a_window() {
    runtime().block_on(async {
        let engine = open(&SimDisk::new()).await.unwrap();
        for (name, again) in [("t", Written::Stored), ("otel_logs", Written::Duplicate)] {
            engine.run_ddl(create(name)).await.unwrap();
            let schema = engine.published.state().table("default", name).cloned().unwrap();
            let request = || vec![block(1, &schema, Some(7), batch(0, 3, 4))];
            engine.run_write(request(), Patience::Short).await.unwrap();
            let mut next = (*schema).clone();
            next.version.0 += 1;
            next.settings.push(("non_replicated_deduplication_window".into(), "100".into()));
            engine.run_ddl(CatalogCommand::AlterTable { table: Box::new(next) }).await.unwrap();
            assert_eq!(engine.run_write(request(), Patience::Short).await.unwrap(), [again], "{name}");
        }
    });
}
