//! A snapshot of another node comes in with parts that this one has merged already, or merges just then: a part's name is the
//! same on every node, so whoever makes, takes or still reads one here must not touch the file that came.

use crate::common::*;
use olly_env::sim::{Fault, FaultKind, Gated, SimClock, SimDisk};
use olly_env::{Env, Priority};
use olly_storage::cache::PageCache;
use olly_storage::check::check_group;
use olly_storage::shard::{Export, Lane, OpenFiles, PartFile, Shard, ShardOptions};
use olly_types::budget::Budget;
use olly_types::command::{Command, Entry};
use olly_types::{GroupId, LogIndex, PartId, TableSchema, TenantId};
use std::sync::Arc;

fn env(disk: &SimDisk) -> Env {
    Env::sim_with(1, Arc::new(disk.clone()), Arc::new(SimClock::new()))
}

/// Two parts of a table, and the command that merges them.
fn log(table: &Arc<TableSchema>) -> Vec<Entry> {
    let part = |index| PartId { group: GroupId(1), index: LogIndex(index), ordinal: 0 };
    let rows = |range: std::ops::Range<u64>| range.map(log_row).collect::<Vec<_>>();
    let commands = [
        Command::RegisterSchema(Arc::clone(table)),
        write(table, None, &rows(0..60)),
        Command::Flush { table: table.id },
        write(table, None, &rows(60..90)),
        Command::Flush { table: table.id },
        Command::Merge { table: table.id, parts: vec![part(2), part(4)] },
    ];
    (0..).zip(commands).map(|(i, c)| entry(0, i, c)).collect()
}

/// Applies the log and runs everything but the merge.
fn flushed(shard: &Shard, log: &[Entry]) {
    for (i, e) in (0..).zip(log) {
        shard.apply(at(i), e).unwrap();
    }
    while shard.run_job(Lane::Flush).unwrap() {}
}

/// What a leader sends that has not merged yet.
fn sent(log: &[Entry]) -> Export {
    let leader = open(&Env::sim(2));
    flushed(&leader, log);
    leader.export().unwrap().unwrap()
}

fn install(shard: &Shard, export: &Export) {
    try_install(shard, export).unwrap();
}

fn try_install(shard: &Shard, export: &Export) -> olly_storage::Result<()> {
    let mut install = shard.begin_install(&export.manifest)?;
    for file in install.missing.clone() {
        let mut bytes = vec![0; file.bytes as usize];
        assert_eq!(export.read(file.id, 0, &mut bytes).unwrap(), bytes.len());
        install.write(file.id, 0, &bytes)?;
    }
    install.commit()
}

fn parts(shard: &Shard) -> Vec<u64> {
    shard.parts().iter().map(|p| p.id.index.0).collect()
}

/// The folder has the parts that came, now and after a restart, and they can be merged.
fn is_whole(shard: Arc<Shard>, disk: &SimDisk, table: &TableSchema) {
    let want: Vec<String> = ordered((0..90).map(log_row).collect());
    assert_eq!(parts(&shard), [2, 4]);
    assert_eq!(ordered(read(&shard, 0, table)), want);
    drop(shard);
    assert_eq!(check_group(&env(disk), "groups/1").findings, []);
    let shard = open(&env(disk));
    assert_eq!(ordered(read(&shard, 0, table)), want);
    run_all(&shard);
    assert_eq!(parts(&shard), [5]);
    assert_eq!(ordered(read(&shard, 0, table)), want);
}

#[test]
fn a_part_that_comes_again_outlives_who_reads_the_old_one() {
    let (table, disk) = (logs(1), SimDisk::new());
    let log = log(&table);
    let shard = open(&env(&disk));
    flushed(&shard, &log);
    let reader = shard.snapshot(TenantId(0), table.id).unwrap();
    run_all(&shard);
    assert_eq!(parts(&shard), [5]);
    install(&shard, &sent(&log));
    drop(reader);
    is_whole(shard, &disk, &table);
}

#[test]
fn a_part_that_is_merged_again_outlives_who_reads_the_old_one() {
    let (table, disk) = (logs(1), SimDisk::new());
    let log = log(&table);
    let shard = open(&env(&disk));
    flushed(&shard, &log);
    run_all(&shard);
    let reader = shard.snapshot(TenantId(0), table.id).unwrap();
    install(&shard, &sent(&log));
    run_all(&shard);
    assert_eq!(parts(&shard), [5]);
    drop(reader);
    drop(shard);
    assert_eq!(check_group(&env(&disk), "groups/1").findings, []);
    let shard = open(&env(&disk));
    assert_eq!(parts(&shard), [5]);
    assert_eq!(ordered(read(&shard, 0, &table)), ordered((0..90).map(log_row).collect()));
}

#[test]
fn a_part_that_is_flushed_again_outlives_who_reads_the_old_one() {
    let (table, disk) = (logs(1), SimDisk::new());
    let log = log(&table);
    let shard = open(&env(&disk));
    flushed(&shard, &log);
    let reader = shard.snapshot(TenantId(0), table.id).unwrap();
    // From before the second flush, which comes once more with the log.
    install(&shard, &sent(&log[..3]));
    assert_eq!(parts(&shard), [2]);
    for (i, e) in (0..).zip(&log).skip(3) {
        shard.apply(at(i), e).unwrap();
    }
    while shard.run_job(Lane::Flush).unwrap() {}
    drop(reader);
    is_whole(shard, &disk, &table);
}

#[test]
fn who_reads_old_parts_needs_no_open_file_of_them() {
    let (table, disk) = (logs(1), SimDisk::new());
    let log = log(&table);
    let files = OpenFiles::new(1);
    // Without a cache every read goes to a file.
    let cache = Arc::new(PageCache::new(Budget::root(1)));
    let options = ShardOptions { files: Arc::clone(&files), cache, ..options() };
    let shard = Shard::open(&env(&disk), "groups/1", GroupId(1), options).unwrap();
    let whole = |export: &Export| {
        let read = |file: &PartFile| {
            let mut bytes = vec![0; file.bytes as usize];
            assert_eq!(export.read(file.id, 0, &mut bytes).unwrap(), bytes.len());
            bytes
        };
        export.files.iter().map(read).collect::<Vec<_>>()
    };
    flushed(&shard, &log);
    let old = shard.export().unwrap().unwrap();
    let bytes = whole(&old);
    run_all(&shard);
    assert_eq!(parts(&shard), [5]);
    assert!(whole(&old) == bytes, "merged away");
    // Their names go to the files that come, and with those when they are merged.
    install(&shard, &sent(&log));
    run_all(&shard);
    assert_eq!(parts(&shard), [5]);
    assert_eq!(ordered(read(&shard, 0, &table)), ordered((0..90).map(log_row).collect()));
    assert!(whole(&old) == bytes, "without a name");
    assert_eq!(files.fill(), (1, 1));
}

#[test]
fn a_snapshot_waits_for_the_merge_that_runs() {
    let (table, disk) = (logs(1), SimDisk::new());
    let log = log(&table);
    let env = env(&disk);
    let gate = Gated::new(Arc::clone(&env.disk), |path| path.ends_with("/5-0.part"));
    let gated = Env { disk: Arc::new(gate.clone()), ..env.clone() };
    let shard = Shard::open(&gated, "groups/1", GroupId(1), options()).unwrap();
    flushed(&shard, &log);
    // The merge has begun its file, and does not get on.
    gate.close_after(0);
    let other = Arc::clone(&shard);
    let merge = Box::new(move || {
        other.run_job(Lane::Merge).unwrap();
    });
    let merge = env.spawner.spawn("merge", Priority::Normal, merge).unwrap();
    gate.wait_for_waiter();
    let (other, export) = (Arc::clone(&shard), sent(&log));
    let install = Box::new(move || install(&other, &export));
    let install = env.spawner.spawn("install", Priority::Normal, install).unwrap();
    // Other jobs run until the snapshot begins to come in.
    let begun = (log.len() as u64..100_000).any(|i| {
        let nothing = Command::DropParts { table: table.id, parts: Vec::new() };
        shard.apply(at(i), &entry(0, i, nothing)).unwrap();
        !shard.run_job(Lane::Flush).unwrap()
    });
    assert!(begun, "it did not wait");
    gate.open();
    merge.join().unwrap();
    install.join().unwrap();
    is_whole(shard, &disk, &table);
}

#[test]
fn a_snapshot_that_finds_no_descriptor_can_come_again() {
    let table = logs(1);
    let export = sent(&log(&table));
    for reads in [false, true] {
        for step in 0.. {
            let disk = SimDisk::new();
            let shard = open(&env(&disk));
            let seen = if reads { disk.counts().reads } else { disk.counts().mutations };
            disk.set_fault(Some(Fault { at: seen + step, reads, kind: FaultKind::Emfile }));
            let Err(e) = try_install(&shard, &export) else {
                assert!(step > 0, "no open failed");
                break;
            };
            assert!(matches!(e, olly_storage::Error::Descriptor(_)), "operation {step}: {e}");
            install(&shard, &export);
            is_whole(shard, &disk, &table);
        }
    }
}
