//! What the node refuses, and that it goes on afterwards: a full disk (DESIGN D24), too many writes under way, merge debt.

use olly_env::sim::{CrashPolicy, Fault, SimDisk};
use olly_storage::shard::Lane;
use olly_types::catalog::CatalogCommand;
use olly_types::command::{Command, Entry, Request};
use olly_types::port::{Patience, Proposer as _};
use olly_types::{Class, Code, Error, limits};

use super::rows::{batch, block, create, drop_table};
use super::script::{Runner, SEGMENT, open, open_with, read, runtime, seen};
use crate::write::Ports;

/// A table and a write to it, of rows nobody else writes.
async fn write(runner: &mut Runner, rows: u64, bytes: usize) -> Result<std::ops::Range<u64>, Error> {
    let schema = runner.table(0).unwrap();
    let from = runner.next_row;
    runner.next_row += rows;
    let block = block(1, &schema, Some(u128::from(from) + 1), batch(from, rows, bytes));
    runner.engine.run_write(vec![block], Patience::Short).await.map(|_| from..from + rows)
}

#[test]
fn a_full_disk_refuses_writes_and_passes() {
    let disk = SimDisk::new();
    runtime().block_on(async {
        let mut runner = Runner::new(open_with(&disk, |o| o.reserved_disk_bytes = 64 << 10).await.unwrap());
        let engine = runner.engine.clone();
        engine.run_ddl(create("t0")).await.unwrap();
        let table = runner.table(0).unwrap().id;
        let mut known: Vec<u64> = Vec::new();
        let mut rounds = 0;
        for room in [200 << 10, 300 << 10] {
            disk.set_capacity(Some(disk.used() + room));
            // Writes and flushes until the disk is full: refused with ClickHouse's code, and nothing else happens.
            let mut refusals = 0;
            let refused = loop {
                match write(&mut runner, 400, 500).await {
                    Ok(ids) => {
                        known.extend(ids);
                        refusals = 0;
                    }
                    // First the log gives back what it need not have.
                    Err(_) if refusals < 3 => refusals += 1,
                    Err(e) => break e,
                }
                if known.len().is_multiple_of(200) {
                    match engine.group(olly_types::GroupId(1)).unwrap().command(Command::Flush { table }).await {
                        Ok(_) | Err(Error { class: Class::Retry, .. }) => {}
                        Err(e) => panic!("{e}"),
                    }
                }
                engine.drive().await.unwrap();
                rounds += 1;
            };
            assert_eq!((refused.code, refused.class), (Code::NotEnoughSpace, Class::Retry), "{refused}");
            assert!(engine.gate.admission().is_err());
            let served = engine.gate.serves_writes().unwrap_err();
            assert_eq!(served.code, Code::NotEnoughSpace, "so it is not ready: {served}");
            engine.drive().await.unwrap();
            let again = write(&mut runner, 1, 10).await.unwrap_err();
            assert_eq!(again.code, Code::NotEnoughSpace);
            // Reads go on, and so does what may give space back.
            assert_eq!(read(&engine).unwrap()[&table.0], known);
            let ports = Ports { engine: engine.clone() };
            let mut shorter = olly_types::schema::TableSchema::clone(&runner.table(0).unwrap());
            shorter.version.0 += 1;
            ports.ddl(CatalogCommand::AlterTable { table: Box::new(shorter) }).await.unwrap();
            assert_eq!(ports.ddl(create("other")).await.unwrap_err().code, Code::NotEnoughSpace);
            assert!(engine.poison.get().is_none());
            // Space returns: so do writes.
            disk.set_capacity(Some(disk.used() + (8 << 20)));
            engine.drive().await.unwrap();
            engine.gate.serves_writes().unwrap();
            known.extend(write(&mut runner, 20, 500).await.unwrap());
            engine.drive().await.unwrap();
            assert_eq!(read(&engine).unwrap()[&table.0], known);
        }
        assert!(rounds > 10, "{rounds}");
        let state = seen(&engine);
        for (policy, n) in [(CrashPolicy::DropAll, 0), (CrashPolicy::KeepAll, 0), (CrashPolicy::Sampled, 1)] {
            let again = open(&disk.after_crash(policy, n)).await.unwrap();
            assert_eq!(seen(&again), state);
            assert_eq!(read(&again).unwrap()[&table.0], known);
        }
    });
}

#[test]
fn a_drop_gives_space_back_where_not_a_byte_is_free() {
    let disk = SimDisk::new();
    runtime().block_on(async {
        let mut runner = Runner::new(open_with(&disk, |o| o.reserved_disk_bytes = 64 << 10).await.unwrap());
        let engine = runner.engine.clone();
        engine.run_ddl(create("t0")).await.unwrap();
        let table = runner.table(0).unwrap().id;
        let group = engine.group(olly_types::GroupId(1)).unwrap();
        let parts = || disk.files().iter().filter(|f| f.ends_with(".part")).count();
        for _ in 0..3 {
            write(&mut runner, 40, 500).await.unwrap();
            group.command(Command::Flush { table }).await.unwrap();
        }
        engine.run_jobs(group).await.unwrap();
        write(&mut runner, 40, 500).await.unwrap();
        // Another program takes all there is, again and again; what cannot be written meanwhile waits.
        for round in 0..6 {
            disk.set_capacity(Some(disk.used()));
            if round == 3 {
                group.command(Command::Flush { table }).await.unwrap();
            }
            engine.drive().await.unwrap();
        }
        assert_eq!(write(&mut runner, 1, 10).await.unwrap_err().code, Code::NotEnoughSpace);
        assert_eq!((parts(), engine.gate.free_bytes()), (3, 0));
        let ports = Ports { engine: engine.clone() };
        ports.ddl(drop_table("t0")).await.unwrap();
        for _ in 0..3 {
            engine.drive().await.unwrap();
        }
        assert_eq!(parts(), 0);
        assert!(engine.gate.free_bytes() > 0 && engine.poison.get().is_none());
    });
}

/// A disk of 420 MB that was full once took no writes any more: what was left of the log kept it below the reserve.
#[test]
fn on_a_small_disk_the_log_makes_room() {
    let disk = SimDisk::new();
    let small = |o: &mut crate::options::Options| {
        o.reserved_disk_bytes = 3 * SEGMENT;
        o.shards.iter_mut().for_each(|s| s.held_bytes = 4 * SEGMENT);
    };
    runtime().block_on(async {
        let mut runner = Runner::new(open_with(&disk, small).await.unwrap());
        let engine = runner.engine.clone();
        engine.run_ddl(create("t0")).await.unwrap();
        disk.set_capacity(Some(disk.used() + 7 * SEGMENT));
        let (mut refused, mut since, mut known) = (0, 0, Vec::new());
        while engine.wal.metrics().written_bytes < 40 * SEGMENT {
            match write(&mut runner, 1, 100).await {
                Ok(ids) => {
                    known.extend(ids);
                    since = 0;
                }
                Err(e) => {
                    assert_eq!(e.code, Code::NotEnoughSpace, "{e}");
                    (refused, since) = (refused + 1, since + 1);
                    assert!(since < 5, "stuck with {:?}", engine.wal.metrics());
                }
            }
            engine.drive().await.unwrap();
            // As its thread does when nothing comes.
            engine.wal.run();
        }
        assert!(refused > 0, "the disk was never short");
        assert_eq!(read(&engine).unwrap()[&runner.table(0).unwrap().id.0], known);
    });
}

/// Nothing is flushed of them, so nothing purged the log: it grew until the disk was full.
#[test]
fn requests_that_come_again_do_not_fill_the_log() {
    let disk = SimDisk::new();
    runtime().block_on(async {
        let runner = Runner::new(open(&disk).await.unwrap());
        let engine = runner.engine.clone();
        engine.run_ddl(create("t0")).await.unwrap();
        let schema = runner.table(0).unwrap();
        let group = engine.group(olly_types::GroupId(1)).unwrap();
        let send = || engine.run_write(vec![block(1, &schema, Some(1), batch(0, 800, 4))], Patience::Short);
        send().await.unwrap();
        group.command(Command::Flush { table: schema.id }).await.unwrap();
        while group.metrics().entry_bytes < 3 * limits::ENTRY_BYTES {
            engine.drive().await.unwrap();
            assert_eq!(send().await.unwrap(), [olly_types::port::Written::Duplicate]);
        }
        let held = group.metrics().log_bytes;
        assert!(held < 2 * limits::ENTRY_BYTES, "{held} bytes");
        let again = open(&disk.after_crash(CrashPolicy::DropAll, 0)).await.unwrap();
        assert_eq!(read(&again).unwrap()[&schema.id.0], (0..800).collect::<Vec<u64>>());
    });
}

#[test]
fn a_snapshot_of_the_catalog_that_finds_no_room_is_made_later() {
    let disk = SimDisk::new();
    runtime().block_on(async {
        let engine = open(&disk).await.unwrap();
        engine.run_ddl(create("t0")).await.unwrap();
        engine.wal.run();
        disk.set_fault(Some(Fault::enospc(disk.counts().mutations)));
        engine.snapshot_group_now(&engine.catalog).await.unwrap();
        engine.run_ddl(create("t1")).await.unwrap();
        let again = open(&disk.after_crash(CrashPolicy::DropAll, 0)).await.unwrap();
        assert_eq!(seen(&again), seen(&engine));
    });
}

#[test]
fn too_many_writes_under_way_are_refused() {
    runtime().block_on(async {
        let mut runner = Runner::new(open_with(&SimDisk::new(), |o| o.queue_bytes = 100_000).await.unwrap());
        let engine = runner.engine.clone();
        engine.run_ddl(create("t0")).await.unwrap();
        write(&mut runner, 1, 10).await.unwrap();
        let others = engine.gate.take(99_990).unwrap();
        let refused = write(&mut runner, 10, 100).await.unwrap_err();
        assert_eq!((refused.code, refused.class), (Code::TooManySimultaneousQueries, Class::Retry), "{refused}");
        assert!(refused.message.contains("99990 of 100000 bytes"), "{refused}");
        let full = engine.gate.take(10).unwrap();
        assert!(engine.gate.admission().is_err(), "asked before a body is read");
        drop((others, full));
        write(&mut runner, 10, 100).await.unwrap();
        assert_eq!(engine.gate.permits.used(), 0);
        assert_eq!(engine.metrics().refused_queue, 2);
        // Whatever is configured, a small budget makes a small queue.
        let small = open_with(&SimDisk::new(), |o| o.queue_bytes = 128 << 20).await.unwrap();
        assert_eq!(small.gate.permits.limit(), small.options.budget.limit() / 8);
    });
}

#[test]
fn full_memtables_hold_back_a_statement_and_refuse_no_ddl() {
    runtime().block_on(async {
        let mut memtables = None;
        let keep = |o: &mut crate::options::Options| memtables = o.shards.as_ref().map(|s| s.memtables.clone());
        let mut runner = Runner::new(open_with(&SimDisk::new(), keep).await.unwrap());
        let engine = runner.engine.clone();
        let memtables = memtables.unwrap();
        engine.run_ddl(create("t0")).await.unwrap();
        write(&mut runner, 1, 10).await.unwrap();
        let schema = runner.table(0).unwrap();
        let held = memtables.reserve(memtables.limit() - memtables.used()).unwrap();
        assert_eq!(engine.gate.admission().unwrap_err().code, Code::MemoryLimitExceeded, "at the door");
        // A statement that must end is told why by itself; what it would have written is not there.
        let ended = Error::new(Code::TimeoutExceeded, "its time is up");
        let enough = Patience::Until(Box::pin(std::future::ready(ended.clone())));
        let given_up = engine.run_write(vec![block(1, &schema, None, batch(50, 1, 10))], enough).await;
        assert_eq!(given_up.unwrap_err(), ended);
        // What brings no rows is taken, what gives memory back all the more.
        let ports = Ports { engine: engine.clone() };
        for command in [create("other"), drop_table("other")] {
            ports.ddl(command).await.unwrap();
        }
        // Room comes back while a statement waits.
        let patience = Patience::Until(Box::pin(std::future::pending()));
        let late = engine.run_write(vec![block(1, &schema, None, batch(60, 1, 10))], patience);
        let (written, ()) = futures::future::join(late, async {
            tokio::task::yield_now().await;
            assert_eq!(read(&engine).unwrap()[&schema.id.0], [0], "it waits");
            drop(held);
        })
        .await;
        assert_eq!(written.unwrap(), [olly_types::port::Written::Stored]);
        assert_eq!(read(&engine).unwrap()[&schema.id.0], [0, 60]);
    });
}

#[test]
fn a_dropped_table_takes_no_writes() {
    let disk = SimDisk::new();
    runtime().block_on(async {
        let mut runner = Runner::new(open(&disk).await.unwrap());
        let engine = runner.engine.clone();
        engine.run_ddl(create("t0")).await.unwrap();
        write(&mut runner, 1, 10).await.unwrap();
        let schema = runner.table(0).unwrap();
        let group = engine.group(olly_types::GroupId(1)).unwrap().clone();
        // A statement goes on with the schema that it began with.
        let next = || vec![block(1, &schema, None, batch(50, 1, 10))];
        let request = Request { id: None, sections: next().remove(0).sections, positions: Vec::new() };
        let command = Command::Write { requests: vec![request] };
        let mut entry = Entry { tenant: olly_types::TenantId(0), proposed_at: group.now(), command };
        let on_its_way = group.encode(&mut entry).unwrap();
        engine.run_ddl(drop_table("t0")).await.unwrap();
        let refused = engine.run_write(next(), Patience::Short).await.unwrap_err();
        assert_eq!(refused.code, Code::UnknownTable, "{refused}");
        assert_eq!(group.encode(&mut entry).unwrap_err().code, Code::UnknownTable, "checked again when it is proposed");
        // What was encoded before is in the log after the DROP, without effect, now and after a restart.
        group.propose(crate::types::Proposal::from_bytes(on_its_way.into())).await.unwrap();
        assert!(engine.poison.get().is_none());
    });
    runtime().block_on(async { assert!(read(&open(&disk.after_kill()).await.unwrap()).unwrap().is_empty()) });
}

/// A write that passes the gate by.
fn rows_of(schema: &olly_types::schema::TableSchema, rows: std::ops::Range<u64>) -> Command {
    let block = block(1, schema, None, batch(rows.start, rows.end - rows.start, 10));
    Command::Write { requests: vec![Request { id: None, sections: block.sections, positions: Vec::new() }] }
}

#[test]
fn merge_debt_is_bounded() {
    runtime().block_on(async {
        let mut runner = Runner::new(open(&SimDisk::new()).await.unwrap());
        let engine = runner.engine.clone();
        engine.run_ddl(create("t0")).await.unwrap();
        let schema = runner.table(0).unwrap();
        let table = schema.id;
        let group = engine.group(olly_types::GroupId(1)).unwrap().clone();
        let parts = || group.data().unwrap().store.parts().len() as u64;
        // While the driver runs, however many flushes there are, merges keep up.
        let mut most = 0;
        for _ in 0..2 * limits::PARTS_PER_PARTITION {
            write(&mut runner, 2, 10).await.unwrap();
            group.command(Command::Flush { table }).await.unwrap();
            engine.drive().await.unwrap();
            most = most.max(parts());
        }
        assert!(most <= limits::PARTS_PER_PARTITION / 2, "{most} parts");
        // Merges that do not run: the driver finds it, and writes are slowed, then refused.
        while parts() <= 4 * limits::PARTS_PER_PARTITION {
            group.command(rows_of(&schema, runner.next_row..runner.next_row + 1)).await.unwrap();
            runner.next_row += 1;
            group.command(Command::Flush { table }).await.unwrap();
            while engine.run_job(&group, Lane::Flush).await.unwrap() {}
            engine.decide().await.unwrap();
            let (slow, refused) = (limits::PARTS_PER_PARTITION, 4 * limits::PARTS_PER_PARTITION);
            assert_eq!(engine.gate.slowdown_ms() > 0, parts() > slow, "{} parts", parts());
            assert_eq!(engine.gate.serves_writes().is_err(), parts() >= refused, "{} parts", parts());
        }
        let refused = write(&mut runner, 1, 10).await.unwrap_err();
        assert_eq!((refused.code, refused.class), (Code::TooManyParts, Class::Retry), "{refused}");
        // Merges again: writes are taken.
        let mut rounds = 0;
        while write(&mut runner, 1, 10).await.is_err() {
            engine.drive().await.unwrap();
            rounds += 1;
            assert!(rounds < 100, "{} parts", parts());
        }
        assert_eq!(read(&engine).unwrap()[&table.0].len() as u64, read_back(&engine, table));
    });
}

#[test]
fn partitions_are_no_merge_debt() {
    runtime().block_on(async {
        let mut runner = Runner::new(open(&SimDisk::new()).await.unwrap());
        let engine = runner.engine.clone();
        let mut by_id = super::rows::table("t0");
        by_id.partition_key = vec![olly_types::ColumnId(1)];
        engine.run_ddl(CatalogCommand::CreateTable { table: Box::new(by_id), if_not_exists: false }).await.unwrap();
        let schema = runner.table(0).unwrap();
        let group = engine.group(olly_types::GroupId(1)).unwrap().clone();
        runner.next_row = 1000;
        for _ in 0..2 {
            group.command(rows_of(&schema, 0..1000)).await.unwrap();
            group.command(Command::Flush { table: schema.id }).await.unwrap();
            while engine.run_job(&group, Lane::Flush).await.unwrap() {}
            engine.decide().await.unwrap();
            assert_eq!(engine.gate.slowdown_ms(), 0);
            write(&mut runner, 1, 10).await.unwrap();
        }
        assert_eq!(group.data().unwrap().store.parts().len(), 2001);
    });
}

fn read_back(engine: &crate::engine::Engine, table: olly_types::TableId) -> u64 {
    let totals =
        |g: &std::sync::Arc<crate::group::Group>| g.data().unwrap().store.totals(olly_types::TenantId(0), table);
    engine.data.iter().map(|g| totals(g).unwrap().0).sum()
}

#[test]
fn a_definition_changes_behind_the_writes_that_have_passed() {
    runtime().block_on(async {
        let runner = Runner::new(open(&SimDisk::new()).await.unwrap());
        let engine = &runner.engine;
        engine.run_ddl(create("t0")).await.unwrap();
        let (table, group) = (runner.table(0).unwrap().id, engine.group(olly_types::GroupId(1)).unwrap());
        let pass = group.passed.pass();
        let mut dropping = std::pin::pin!(engine.run_ddl(drop_table("t0")));
        assert!(tokio::time::timeout(std::time::Duration::from_millis(200), &mut dropping).await.is_err());
        assert!(group.data().unwrap().store.takes(table));
        drop(pass);
        dropping.await.unwrap();
        assert!(!group.data().unwrap().store.takes(table));
    });
}
