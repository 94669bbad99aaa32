//! Statements that wait for their turn at a table go by what is there when it comes.

use futures::FutureExt as _;
use olly_env::sim::SimDisk;
use olly_types::command::Aside;
use olly_types::partition::{PartitionChange, Partitions};

use super::rows::ids;
use super::script::{Op, Runner, open, runtime};
use crate::write::Ports;

#[test]
fn truncate_behind_a_detach_leaves_what_was_detached() {
    let disk = SimDisk::new();
    runtime().block_on(async {
        let engine = open(&disk).await.unwrap();
        let ports = Ports { engine: engine.clone(), runtime: tokio::runtime::Handle::current() };
        let (mut client, driver) = (Runner::new(engine.clone()), Runner::new(engine.clone()));
        client.step(Op::Create { table: 0 }).await.unwrap();
        let table = client.table(0).unwrap().id;
        let write = |group| Op::Write { group, table: 0, rows: 3, bytes: 100 };
        let statements = async {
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
        };
        let jobs = async {
            loop {
                driver.jobs().await.unwrap();
                tokio::task::yield_now().await;
            }
        };
        tokio::select! {
            biased;
            () = statements => {}
            () = jobs => {}
        }
    });
}
