//! Statements that wait for their turn at a table go by what is there when it comes.

use std::sync::Arc;

use futures::FutureExt as _;
use olly_env::sim::SimDisk;
use olly_types::budget::Budget;
use olly_types::command::{Aside, Rewrite, Section, Staging};
use olly_types::partition::{PartitionChange, Partitions};
use olly_types::port::{Patience, Proposer as _, Settle, SnapshotSource as _};
use olly_types::rows::RowSet;
use olly_types::{Code, Error, GroupId, TableSchema, TenantId};

use super::rows::{batch, block, create, ids};
use super::script::{Op, Runner, open_with, runtime};
use crate::options::Options;
use crate::write::Ports;

/// A node with one table, on a disk of which 8 MiB are kept in reserve.
struct Node {
    disk: SimDisk,
    budget: Arc<Budget>,
    ports: Ports,
    client: Runner,
    schema: Arc<TableSchema>,
}

/// Runs statements on a new node while its jobs are done.
fn beside_jobs<F: Future<Output = ()>>(statements: impl FnOnce(Node) -> F) {
    let disk = SimDisk::new();
    runtime().block_on(async {
        let mut budget = None;
        let reserve = |o: &mut Options| {
            budget = Some(Arc::clone(&o.budget));
            o.reserved_disk_bytes = 8 << 20;
            o.shards.as_mut().unwrap().reserved_disk_bytes = 8 << 20;
        };
        let engine = open_with(&disk, reserve).await.unwrap();
        let ports = Ports { engine: engine.clone() };
        let (mut client, driver) = (Runner::new(engine.clone()), Runner::new(engine));
        client.step(Op::Create { table: 0 }).await.unwrap();
        let schema = client.table(0).unwrap();
        let jobs = async {
            loop {
                driver.jobs().await.unwrap();
                tokio::task::yield_now().await;
            }
        };
        tokio::select! {
            biased;
            () = statements(Node { disk: disk.clone(), budget: budget.unwrap(), ports, client, schema }) => {}
            () = jobs => {}
        }
    });
}

#[test]
fn a_statement_that_must_end_does_not_wait_while_writes_are_held() {
    beside_jobs(|Node { ports, schema, .. }| async move {
        let write = |patience| ports.engine.run_write(vec![block(1, &schema, None, batch(0, 1, 10))], patience);
        let held = ports.hold_writes(schema.id).await.unwrap();
        let ended = Error::new(Code::TimeoutExceeded, "its time is up");
        let given_up = write(Patience::Until(Box::pin(std::future::ready(ended.clone())))).now_or_never();
        assert_eq!(given_up.unwrap().unwrap_err(), ended);
        drop(held);
        write(Patience::Short).await.unwrap();
        assert_eq!(ids(&ports, schema.id), [0]);
    });
}

#[test]
fn a_write_that_is_given_up_still_makes_up_for_half_of_a_create() {
    beside_jobs(|Node { ports, client, .. }| async move {
        let engine = &ports.engine;
        engine.propose_catalog(create("t1")).await.unwrap();
        let schema = client.table(1).unwrap();
        let write = engine.run_write(vec![block(1, &schema, None, batch(0, 1, 10))], Patience::Short);
        assert!(write.now_or_never().is_none());
        tokio::task::yield_now().await;
        let _next_ddl = engine.ddl.lock().await;
        for group in &engine.data {
            assert!(group.data().unwrap().store.schema(schema.id, schema.version).is_some(), "group {}", group.id);
        }
    });
}

#[test]
fn truncate_behind_a_detach_leaves_what_was_detached() {
    beside_jobs(|Node { ports, mut client, schema, .. }| async move {
        let (engine, table) = (&ports.engine, schema.id);
        let write = |group| Op::Write { group, table: 0, rows: 3, bytes: 100 };
        client.step(write(1)).await.unwrap();
        client.step(write(2)).await.unwrap();
        // DETACH PARTITION has the turn, and has set nothing aside yet, when TRUNCATE comes.
        let turn = engine.turn(table).await;
        let mut truncate = Box::pin(engine.run_truncate(table));
        assert!(truncate.as_mut().now_or_never().is_none());
        engine.run_take_partitions(table, &Partitions::All, PartitionChange::Detach).await.unwrap();
        client.step(write(1)).await.unwrap();
        assert_eq!(ids(&ports, table), [6, 7, 8]);
        drop(turn);
        truncate.await.unwrap();
        assert!(ids(&ports, table).is_empty());
        engine.run_aside(table, &Partitions::All, Aside::Attach).await.unwrap();
        assert_eq!(ids(&ports, table), [0, 1, 2, 3, 4, 5]);
    });
}

#[test]
fn rows_are_not_staged_in_part_where_truncate_does_not_wait() {
    beside_jobs(|Node { disk, ports, schema, .. }| async move {
        let (engine, table) = (&ports.engine, schema.id);
        let tell = async |rows: Vec<Section>, staging: Staging| {
            let rewrite = Rewrite { table, taken: Vec::new(), rows, staging };
            engine.run_rewrites(TenantId(0), vec![(GroupId(1), rewrite)]).await.remove(0).unwrap()
        };
        let rows = |from: u64| block(1, &schema, None, batch(from, 2, 10)).sections;
        let leave = |bytes: u64| {
            disk.set_capacity(Some(disk.used() + bytes));
            engine.gate.look_at_disk(false).unwrap();
        };
        let quiet = engine.run_settle(table, Settle::AllRows).await.unwrap();
        assert!(tell(rows(0), Staging::Under(1)).await);
        leave(4 << 20);
        engine.run_truncate(table).await.unwrap();
        leave(64 << 20);
        assert!(!tell(rows(2), Staging::Under(1)).await);
        assert!(!tell(Vec::new(), Staging::Claim(1)).await);
        drop(quiet);
        let _quiet = engine.run_settle(table, Settle::AllRows).await.unwrap();
        assert!(tell(rows(4), Staging::Under(2)).await);
        assert!(tell(Vec::new(), Staging::Claim(2)).await);
        assert_eq!(ids(&ports, table), [4, 5]);
    });
}

#[test]
fn a_statement_hears_of_staged_rows_that_cannot_be_written() {
    beside_jobs(|Node { ports, schema, .. }| async move {
        let stage = async |of: &TableSchema, batch| {
            let rows = block(1, of, None, batch).sections;
            let rewrite = Rewrite { table: schema.id, taken: Vec::new(), rows, staging: Staging::Under(1) };
            ports.engine.run_rewrites(TenantId(0), vec![(GroupId(1), rewrite)]).await.remove(0).map_err(|e| e.code)
        };
        assert_eq!(stage(&schema, batch(0, 2, 10)).await, Ok(true));
        // The log takes rows of a table with other types; a part of this one does not.
        let mut other = super::rows::table("other");
        other.columns[1].ty = olly_types::Type::UInt64;
        let create = olly_types::catalog::CatalogCommand::CreateTable { table: Box::new(other), if_not_exists: false };
        ports.engine.run_ddl(create).await.unwrap();
        let other = ports.engine.published.state().table("default", "other").cloned().unwrap();
        let mut numbers = batch(2, 2, 10);
        numbers.columns[1].array = Arc::clone(&numbers.columns[0].array);
        assert_eq!(stage(&other, numbers).await, Err(Code::CorruptedData));
    });
}

#[test]
fn of_the_rewrites_of_a_statement_all_find_room_or_none() {
    beside_jobs(|Node { disk, ports, schema, .. }| async move {
        let engine = &ports.engine;
        let command = |rows, staging| (GroupId(1), Rewrite { table: schema.id, taken: Vec::new(), rows, staging });
        let stage = |label| command(block(1, &schema, None, batch(0, 2, 10)).sections, Staging::Under(label));
        let tell = async |commands| {
            let answers = engine.run_rewrites(TenantId(0), commands).await;
            answers.into_iter().map(|answer| answer.map_err(|e| e.code)).collect::<Vec<_>>()
        };
        assert_eq!(tell(vec![stage(1)]).await, [Ok(true)]);
        disk.set_capacity(Some(disk.used() + (4 << 20)));
        engine.gate.look_at_disk(false).unwrap();
        // The claim alone needs no room.
        let claim = command(Vec::new(), Staging::Claim(1));
        assert_eq!(tell(vec![claim, stage(2)]).await, [Err(Code::NotEnoughSpace)]);
        assert!(ids(&ports, schema.id).is_empty());
    });
}

#[test]
fn a_rewrite_that_does_not_fit_above_the_reserve_is_refused_and_keeps_nobody_waiting() {
    beside_a_rewrite_without_room(true);
    beside_a_rewrite_without_room(false);
}

#[test]
fn a_rewrite_without_memory_says_so_until_it_has_some() {
    beside_jobs(|Node { budget, ports, mut client, schema, .. }| async move {
        let (engine, table) = (&ports.engine, schema.id);
        client.step(Op::Write { group: 1, table: 0, rows: 100, bytes: 100 }).await.unwrap();
        let _quiet = engine.run_settle(table, Settle::AllRows).await.unwrap();
        let parts = engine.data[0].data().unwrap().store.parts_of(table);
        let taken = parts.iter().map(|part| (part.id, RowSet::from_bytes(&[1]))).collect();
        let commands = vec![(GroupId(1), Rewrite { table, taken, rows: Vec::new(), staging: Staging::None })];
        let mut all = budget.empty();
        all.force(budget.limit());
        let others = async {
            while ports.hindrance(table).is_none() {
                assert_eq!(engine.data[0].data().unwrap().store.parts_of(table)[0].rows, 100, "it has found memory");
                tokio::task::yield_now().await;
            }
            assert_eq!(ports.hindrance(table).map(|e| e.code), Some(Code::MemoryLimitExceeded));
            drop(all);
        };
        let mutation = async { assert_eq!(engine.run_rewrites(TenantId(0), commands).await, [Ok(true)]) };
        tokio::join!(mutation, others);
        assert!(ports.hindrance(table).is_none());
        assert_eq!(ids(&ports, table).len(), 99);
    });
}

/// The table is truncated, or its partitions are dropped.
fn beside_a_rewrite_without_room(truncates: bool) {
    beside_jobs(|Node { disk, ports, mut client, schema, .. }| async move {
        let (engine, table) = (&ports.engine, schema.id);
        for _ in 0..2 {
            client.step(Op::Write { group: 1, table: 0, rows: 100, bytes: 100 }).await.unwrap();
            engine.run_settle(table, Settle::AllRows).await.unwrap();
        }
        let quiet = engine.run_settle(table, Settle::AllRows).await.unwrap();
        let parts = engine.data[0].data().unwrap().store.parts_of(table);
        let taken = parts.iter().map(|part| (part.id, RowSet::from_bytes(&[1]))).collect();
        let commands = vec![(GroupId(1), Rewrite { table, taken, rows: Vec::new(), staging: Staging::None })];
        engine.has_room(&commands).unwrap();
        // Enough for either part, and not for both.
        let largest = parts.iter().map(|part| part.bytes_on_disk).max().unwrap();
        disk.set_capacity(Some(disk.used() + (8 << 20) + largest));
        engine.gate.look_at_disk(false).unwrap();
        assert_eq!(engine.has_room(&commands).unwrap_err().code, Code::NotEnoughSpace);
        // The room went after it was asked for.
        let mutation = async {
            engine.run_rewrites(TenantId(0), commands).await;
            drop(quiet);
        };
        let others = async {
            while !engine.is_stuck(table) {
                assert_eq!(ids(&ports, table).len(), 200, "it has found room");
                tokio::task::yield_now().await;
            }
            engine.gate.has_space().unwrap();
            assert_eq!(ports.hindrance(table).map(|e| e.code), Some(Code::NotEnoughSpace));
            if truncates {
                engine.run_truncate(table).await.unwrap();
            } else {
                engine.run_take_partitions(table, &Partitions::All, PartitionChange::Drop).await.unwrap();
            }
        };
        tokio::join!(mutation, others);
        assert!(ports.hindrance(table).is_none());
        assert!(ids(&ports, table).is_empty());
    });
}

#[test]
fn a_refusal_tells_of_no_free_space_above_the_reserve() {
    beside_jobs(|Node { disk, ports, .. }| async move {
        let refusal = |free: u64| {
            disk.set_capacity(Some(disk.used() + free));
            ports.engine.gate.look_at_disk(true).unwrap();
            ports.engine.gate.has_space().unwrap_err().message
        };
        assert!(refusal(4 << 20).contains("MiB free, 8 MiB are kept in reserve"));
        assert!(refusal(12 << 20).contains("has found no room yet"));
    });
}
