//! Crashes, full disks, I/O errors and damage: nothing that the log or the manifest holds is lost, nothing wrong is read.

use crate::common::*;
use olly_env::sim::{CrashPolicy, Fault, FaultKind, SimClock, SimDisk};
use olly_env::{Disk, DiskError, Env};
use olly_storage::Error;
use olly_storage::check::check_group;
use olly_storage::shard::{Lane, Shard};
use olly_types::command::{Aside, Command, Entry, Move, Rewrite, Section, Staging};
use olly_types::partition::Partitions;
use olly_types::rows::RowSet;
use olly_types::{GroupId, PartId, TableSchema};
use std::sync::Arc;

pub fn env(disk: &SimDisk) -> Env {
    Env::sim_with(1, Arc::new(disk.clone()), Arc::new(SimClock::new()))
}

pub fn rows(range: std::ops::Range<u64>) -> Vec<Vec<olly_types::Value>> {
    range.map(log_row).collect()
}

pub fn rewrite(table: &Arc<TableSchema>, part: PartId, taken: &[u64], new: &[Vec<olly_types::Value>]) -> Rewrite {
    let mut set = RowSet::default();
    taken.iter().for_each(|row| set.insert(*row));
    let section = Section { table: table.id, schema_version: table.version, batch: batch(table, new) };
    Rewrite { table: table.id, taken: vec![(part, set)], rows: vec![section], staging: Staging::None }
}

pub fn staged(table: &Arc<TableSchema>, staging: Staging, new: &[Vec<olly_types::Value>]) -> Command {
    let section = Section { table: table.id, schema_version: table.version, batch: batch(table, new) };
    let rows = if new.is_empty() { Vec::new() } else { vec![section] };
    Command::Rewrite(Rewrite { table: table.id, taken: Vec::new(), rows, staging })
}

pub fn moved(from: &TableSchema, part: PartId, into: &TableSchema, label: u128) -> Command {
    Command::Move(Move { from: from.id, parts: vec![part], into: into.id, label })
}

/// A log with everything in it; part ids follow from the positions.
fn script() -> Vec<Entry> {
    let (a, b, c, d) = (logs(1), logs(2), logs(3), logs(4));
    let part = |index: u64| PartId { group: GroupId(1), index: olly_types::LogIndex(index), ordinal: 0 };
    let commands = vec![
        Command::RegisterSchema(a.clone()),
        Command::RegisterSchema(b.clone()),
        write(&a, Some(1), &rows(0..60)),
        write(&b, None, &rows(100..120)),
        Command::Flush { table: a.id }, // 4
        write(&a, Some(2), &rows(60..90)),
        Command::Flush { table: a.id }, // 6
        write(&a, Some(1), &rows(0..60)),
        write(&b, Some(3), &rows(120..140)),
        Command::Flush { table: b.id }, // 9
        Command::Merge { table: a.id, parts: vec![part(4), part(6)] },
        write(&a, None, &rows(200..220)),
        Command::Truncate(b.id),
        write(&b, Some(3), &rows(300..330)),
        Command::Flush { table: a.id }, // 14
        Command::Flush { table: b.id }, // 15
        Command::DropParts { table: a.id, parts: vec![part(14)] },
        write(&a, Some(2), &rows(60..90)),
        write(&a, None, &rows(400..410)),
        Command::Rewrite(rewrite(&a, part(10), &[0, 7, 80], &rows(500..503))), // 19
        // It is no more, or will not be.
        Command::Rewrite(rewrite(&a, part(10), &[1], &rows(600..601))),
        Command::Rewrite(rewrite(&a, part(19), &[2, 3], &[])), // 21
        Command::Merge { table: a.id, parts: vec![part(21), PartId { ordinal: 1, ..part(19) }] },
        staged(&a, Staging::Under(7), &rows(700..704)), // 23
        Command::SetAside { table: a.id, parts: vec![part(22)], aside: Aside::Detach },
        staged(&a, Staging::Under(7), &rows(704..708)),
        staged(&a, Staging::Claim(7), &[]), // 26
        // Nothing waits any more.
        staged(&a, Staging::Claim(7), &[]),
        Command::SetAside { table: a.id, parts: vec![part(22)], aside: Aside::Attach }, // 28
        Command::DropParts { table: a.id, parts: vec![part(22)] },
        Command::Merge { table: a.id, parts: vec![part(23), part(28)] },
        staged(&a, Staging::Under(8), &rows(800..804)),
        Command::SetAside { table: a.id, parts: Vec::new(), aside: Aside::Forget },
        Command::SetAside { table: a.id, parts: vec![part(25)], aside: Aside::Detach },
        Command::SetAside { table: a.id, parts: vec![part(25)], aside: Aside::Drop },
        staged(&b, Staging::Under(9), &rows(1000..1004)),
        write(&a, None, &rows(1000..1004)),
        Command::Flush { table: a.id }, // 37
        moved(&a, part(37), &b, 9),
        // Nothing waits any more.
        moved(&a, part(37), &b, 9),
        Command::RegisterSchema(c.clone()),
        Command::RegisterSchema(d.clone()),
        write(&c, None, &rows(1100..1104)),
        Command::Flush { table: c.id }, // 43
        staged(&d, Staging::Under(10), &rows(1100..1104)),
        // Moves that are not done yet when a table of theirs is emptied: the rows stay in the new one, or go with it.
        moved(&c, part(43), &d, 10), // 45
        Command::Truncate(c.id),
        write(&c, None, &rows(1200..1204)),
        Command::Flush { table: c.id }, // 48
        write(&c, None, &rows(1300..1304)),
        staged(&d, Staging::Under(11), &rows(1200..1204)),
        moved(&c, part(48), &d, 11), // 51
        Command::Truncate(d.id),
        write(&d, None, &rows(1400..1404)),
    ];
    commands.into_iter().enumerate().map(|(i, c)| entry(0, i as u64, c)).collect()
}

/// Opens the shard and applies what the log has after it, jobs being run as they come.
fn replay(env: &Env, log: &[Entry]) -> Result<Arc<Shard>, Error> {
    let shard = Shard::open(env, "groups/1", GroupId(1), options())?;
    let from = shard.applied().map_or(0, |p| p.index.0 + 1);
    for (i, e) in log.iter().enumerate().skip(from as usize) {
        shard.apply(at(i as u64), e)?;
        // Some entries pile up before the worker comes to them.
        if i % 3 != 0 {
            while run_job(&shard)? {}
        }
    }
    while run_job(&shard)? {}
    Ok(shard)
}

#[test]
fn a_crash_at_any_operation_loses_nothing() {
    let log = script();
    let disk = SimDisk::new();
    let want = replay(&env(&disk), &log).unwrap().state_hash().unwrap();
    let operations = disk.counts().mutations;
    let mut cases = 0;
    for at in 0..operations {
        for (n, policy) in [CrashPolicy::DropAll, CrashPolicy::KeepAll, CrashPolicy::Sampled, CrashPolicy::Sampled]
            .into_iter()
            .enumerate()
        {
            let disk = SimDisk::new();
            disk.set_fault(Some(Fault::crash(at)));
            let result = replay(&env(&disk), &log);
            assert!(disk.has_crashed() || result.is_ok());
            let again = disk.after_crash(policy, at * 7 + n as u64);
            // Every fifth time the recovery crashes too.
            let again = if (at + n as u64).is_multiple_of(5) {
                again.set_fault(Some(Fault::crash((at * 13 + n as u64) % 40)));
                let _ = replay(&env(&again), &log);
                again.after_crash(policy, at + 1)
            } else {
                again
            };
            let shard = replay(&env(&again), &log).unwrap_or_else(|e| panic!("crash at {at} {policy:?} ({n}): {e}"));
            assert_eq!(shard.state_hash().unwrap(), want, "crash at {at} {policy:?} ({n})");
            drop(shard);
            let report = check_group(&env(&again), "groups/1");
            assert!(report.findings.is_empty(), "crash at {at} {policy:?}: {report:?}");
            cases += 1;
        }
    }
    println!("{cases} crash cases over {operations} operations");
    assert!(cases >= 200, "{cases}");
}

#[test]
fn a_full_disk_passes() {
    let log = script();
    let want = replay(&env(&SimDisk::new()), &log).unwrap().state_hash().unwrap();
    let mut met = 0;
    for at in 0..400 {
        let disk = SimDisk::new();
        let e = env(&disk);
        let Ok(shard) = Shard::open(&e, "groups/1", GroupId(1), options()) else { panic!() };
        let base = disk.counts().mutations;
        disk.set_fault(Some(Fault::enospc(base + at)));
        let mut failed = false;
        for (i, e) in log.iter().enumerate() {
            shard.apply(crate::common::at(i as u64), e).unwrap();
            for lane in [Lane::Flush, Lane::Merge, Lane::Flush] {
                loop {
                    match shard.run_job(lane) {
                        Ok(true) => {}
                        Ok(false) => break,
                        Err(e) => {
                            assert!(e.is_full(), "operation {at}: {e}");
                            assert_eq!(shard.metrics().disk_full, lane == Lane::Flush);
                            failed = true;
                        }
                    }
                }
            }
        }
        assert_eq!(shard.state_hash().unwrap(), want, "operation {at}");
        assert!(!shard.metrics().disk_full);
        drop(shard);
        let reached = disk.counts().mutations > base + at;
        disk.set_fault(None);
        // The operation may have been the removal of a file; the next start removes it.
        drop(Shard::open(&e, "groups/1", GroupId(1), options()).unwrap());
        let report = check_group(&e, "groups/1");
        assert!(report.findings.is_empty() && report.orphans.is_empty(), "operation {at}: {report:?}");
        if !reached {
            break;
        }
        met += u32::from(failed);
    }
    println!("{met} operations met a full disk");
    assert!(met > 20, "{met}");
}

#[test]
fn a_lack_of_descriptors_passes() {
    let log = script();
    let want = replay(&env(&SimDisk::new()), &log).unwrap().state_hash().unwrap();
    let mut met = 0;
    for reads in [false, true] {
        for at in (0..).step_by(3) {
            let disk = SimDisk::new();
            let shard = open(&env(&disk));
            let seen = |disk: &SimDisk| if reads { disk.counts().reads } else { disk.counts().mutations };
            let at = seen(&disk) + at;
            disk.set_fault(Some(Fault { at, reads, kind: FaultKind::Emfile }));
            let mut failed = 0;
            for (i, e) in log.iter().enumerate() {
                shard.apply(crate::common::at(i as u64), e).unwrap();
                loop {
                    match run_job(&shard) {
                        Ok(true) => {}
                        Ok(false) => break,
                        Err(e) => {
                            assert!(matches!(e, Error::Descriptor(_)), "operation {at}: {e}");
                            failed += 1;
                        }
                    }
                }
            }
            assert_eq!(shard.state_hash().unwrap(), want, "operation {at}");
            if failed == 0 {
                break;
            }
            met += 1;
        }
    }
    assert!(met > 20, "{met}");
}

#[test]
fn an_io_error_stops_the_shard() {
    let log = script();
    let disk = SimDisk::new();
    let want = replay(&env(&disk), &log).unwrap().state_hash().unwrap();
    let operations = disk.counts().mutations;
    for at in 0..operations {
        let disk = SimDisk::new();
        disk.set_fault(Some(Fault::eio(at)));
        let e = env(&disk);
        let stopped = (|| -> Result<(), Error> {
            let shard = Shard::open(&e, "groups/1", GroupId(1), options())?;
            for (i, entry) in log.iter().enumerate() {
                shard.apply(crate::common::at(i as u64), entry)?;
                match (|| -> Result<(), Error> {
                    while run_job(&shard)? {}
                    Ok(())
                })() {
                    Ok(()) => {}
                    Err(first) => {
                        assert!(matches!(first, Error::Disk(DiskError::Io { .. })), "operation {at}: {first}");
                        let next = crate::common::at(i as u64 + 1);
                        let refused = log.get(i + 1).map(|e| shard.apply(next, e));
                        assert!(matches!(refused, None | Some(Err(Error::Poisoned(_)))), "operation {at}");
                        return Err(first);
                    }
                }
            }
            Ok(())
        })();
        let again = disk.after_crash(CrashPolicy::Sampled, at);
        let shard = replay(&env(&again), &log).unwrap_or_else(|e| panic!("EIO at {at} ({stopped:?}): {e}"));
        assert_eq!(shard.state_hash().unwrap(), want, "EIO at {at}");
    }
}

#[test]
fn damage_is_found_and_never_read_as_rows() {
    let table = logs(1);
    let disk = SimDisk::new();
    let e = env(&disk);
    let log: Vec<Entry> = [
        Command::RegisterSchema(table.clone()),
        write(&table, Some(1), &rows(0..700)),
        Command::Flush { table: table.id },
        write(&table, Some(2), &rows(700..900)),
        Command::Flush { table: table.id },
    ]
    .into_iter()
    .enumerate()
    .map(|(i, c)| entry(0, i as u64, c))
    .collect();
    let shard = replay(&e, &log).unwrap();
    let want = ordered(read(&shard, 0, &table));
    drop(shard);
    assert_eq!(check_group(&e, "groups/1").findings, []);
    // The reserve holds nothing but space.
    let files: Vec<String> = disk.files().into_iter().filter(|f| !f.ends_with("/RESERVE")).collect();
    assert!(files.iter().any(|f| f.ends_with(".part")) && files.iter().any(|f| f.contains("MANIFEST")));
    let mut flips = std::collections::BTreeMap::<&str, u32>::new();
    for file in &files {
        let kind = if file.ends_with(".part") {
            "part"
        } else if file.contains("MANIFEST") {
            "manifest"
        } else {
            "CURRENT"
        };
        let size = disk.peek(file).unwrap().len() as u64;
        let points = 500.min(size);
        for n in 0..points {
            let offset = n * size / points;
            let bit = (n % 8) as u8;
            let damaged = disk.after_kill();
            assert!(damaged.flip_bit(file, offset, bit));
            let e = env(&damaged);
            let report = check_group(&e, "groups/1");
            assert!(!report.findings.is_empty(), "{file} at {offset} bit {bit} not found");
            if n % 10 == 0 {
                // Whoever reads it gets an error or the right rows.
                if let Ok(shard) = Shard::open(&e, "groups/1", GroupId(1), options()) {
                    assert_eq!(shard.flushed_through(), Some(at(4)), "{file} at {offset}");
                    match read_with(&shard, 0, &table, &Default::default()) {
                        Ok(got) => assert_eq!(ordered(got), want, "{file} at {offset} bit {bit}"),
                        Err(e) => assert_eq!(e.code, olly_types::Code::CorruptedData, "{e}"),
                    }
                }
            }
            *flips.entry(kind).or_default() += 1;
        }
    }
    println!("bits flipped: {flips:?}");
    assert!(flips["part"] >= 1000 && flips["manifest"] >= 500);
}

/// A shard of four small parts, and their files.
fn four_parts() -> (SimDisk, Arc<olly_types::TableSchema>, Arc<Shard>) {
    let (table, disk) = (logs(1), SimDisk::new());
    let mut commands = vec![Command::RegisterSchema(table.clone())];
    for n in 0..4 {
        commands.push(write(&table, None, &rows(n * 100..n * 100 + 100)));
        commands.push(Command::Flush { table: table.id });
    }
    let log: Vec<Entry> = commands.into_iter().enumerate().map(|(i, c)| entry(0, i as u64, c)).collect();
    let shard = replay(&env(&disk), &log).unwrap();
    (disk, table, shard)
}

#[test]
fn a_merge_that_fails_blames_the_damaged_part_alone() {
    let (disk, table, shard) = four_parts();
    let parts: Vec<PartId> = shard.parts().iter().map(|p| p.id).collect();
    assert_eq!(parts.len(), 4);
    // Behind the header: a page.
    assert!(disk.flip_bit("groups/1/parts/4-0.part", 200, 3));
    let merge = |at: u64, parts: &[PartId]| {
        let command = Command::Merge { table: table.id, parts: parts.to_vec() };
        shard.apply(crate::common::at(at), &entry(0, at, command)).unwrap();
        run_all(&shard);
    };
    merge(9, &parts);
    assert_eq!((shard.metrics().parts, shard.metrics().damaged_parts), (4, 1));
    assert!(read_with(&shard, 0, &table, &Default::default()).unwrap_err().message.contains("4-0.part"));
    // The others are merged when it is time to, and it is left out.
    let due = shard.needs(olly_types::UnixNanos(TIME + 3_600_000_000_000), Default::default());
    let others: Vec<PartId> = parts.iter().filter(|p| p.index.0 != 4).copied().collect();
    let [Command::Merge { parts: picked, .. }] = &due[..] else { panic!("{due:?}") };
    assert_eq!(*picked, others);
    merge(10, &others);
    assert_eq!((shard.metrics().parts, shard.metrics().damaged_parts), (2, 1));
}

#[test]
fn damage_that_a_query_meets_is_counted_and_not_merged() {
    let (disk, table, shard) = four_parts();
    assert!(disk.flip_bit("groups/1/parts/4-0.part", 200, 3));
    assert_eq!(shard.metrics().damaged_parts, 0);
    assert!(read_with(&shard, 0, &table, &Default::default()).unwrap_err().message.contains("4-0.part"));
    assert_eq!(shard.metrics().damaged_parts, 1);
    let due = shard.needs(olly_types::UnixNanos(TIME + 3_600_000_000_000), Default::default());
    let [Command::Merge { parts, .. }] = &due[..] else { panic!("{due:?}") };
    assert!(parts.len() == 3 && parts.iter().all(|p| p.index.0 != 4), "{parts:?}");
}

#[test]
fn a_manifest_that_lost_its_end_is_named_and_not_the_part_that_it_still_names() {
    let (disk, table, shard) = four_parts();
    let parts: Vec<PartId> = shard.parts().iter().map(|p| p.id).collect();
    let before = disk.peek("groups/1/MANIFEST-1").unwrap().len();
    let command = Command::Merge { table: table.id, parts };
    shard.apply(at(9), &entry(0, 9, command)).unwrap();
    run_all(&shard);
    assert_eq!(shard.metrics().parts, 1);
    drop(shard);
    assert_eq!(check_group(&env(&disk), "groups/1").findings, []);
    disk.open("groups/1/MANIFEST-1", olly_env::Open::WRITE).unwrap().set_len(before as u64).unwrap();
    let told = check_group(&env(&disk), "groups/1").findings;
    assert!(
        told.len() == 1 && told[0].file == "groups/1/MANIFEST-1" && told[0].message.contains("9-0.part"),
        "{told:?}"
    );
    // A node says the same, and keeps the file that has the rows.
    for _ in 0..2 {
        let shard = Shard::open(&env(&disk), "groups/1", GroupId(1), options()).unwrap();
        let e = read_with(&shard, 0, &table, &Default::default()).unwrap_err();
        let named = ["groups/1/MANIFEST-1", "9-0.part", "DROP TABLE", "docs/operate/damage.md"];
        assert!(named.iter().all(|w| e.message.contains(w)), "{e}");
        assert!(disk.files().contains(&"groups/1/parts/9-0.part".to_string()));
    }
}

#[test]
fn a_manifest_that_lacks_what_the_log_has_purged_costs_no_file() {
    let (disk, table, shard) = four_parts();
    let before = disk.peek("groups/1/MANIFEST-1").unwrap().len();
    shard.apply(at(9), &entry(0, 9, write(&table, None, &rows(400..500)))).unwrap();
    shard.apply(at(10), &entry(0, 10, Command::Flush { table: table.id })).unwrap();
    run_all(&shard);
    drop(shard);
    let opened = || Shard::open_behind(&env(&disk), "groups/1", GroupId(1), Some(10), options()).map(drop);
    opened().unwrap();
    let refused = |named: &str| {
        let state = || (disk.files(), disk.peek("groups/1/MANIFEST-1"));
        let found = state();
        assert!(matches!(opened(), Err(Error::Corrupt { file, .. }) if file == named), "{named}");
        assert!(state() == found, "{named}: files were changed");
    };
    disk.open("groups/1/MANIFEST-1", olly_env::Open::WRITE).unwrap().set_len(before as u64 + 5).unwrap();
    refused("groups/1/MANIFEST-1");
    disk.remove("groups/1/CURRENT").unwrap();
    refused("groups/1/CURRENT");
}

/// A log with two parts of the first table, `4-0` and `6-0`, and then `more`. A row of a third stays in memory, so that each start
/// replays all of it.
fn held_back(more: Vec<Command>) -> Vec<Entry> {
    let (table, idle) = (logs(1), logs(3));
    let first = [
        Command::RegisterSchema(table.clone()),
        Command::RegisterSchema(idle.clone()),
        write(&idle, None, &rows(0..1)),
        write(&table, None, &rows(0..100)),
        Command::Flush { table: table.id },
        write(&table, None, &rows(100..200)),
        Command::Flush { table: table.id },
    ];
    first.into_iter().chain(more).enumerate().map(|(i, c)| entry(0, i as u64, c)).collect()
}

fn made_by(index: u64) -> PartId {
    PartId { group: GroupId(1), index: olly_types::LogIndex(index), ordinal: 0 }
}

#[test]
fn a_start_that_is_replayed_forgets_nothing_that_was_staged_after_it() {
    let (table, e) = (logs(1), env(&SimDisk::new()));
    let claim = Rewrite { staging: Staging::Claim(2), ..rewrite(&table, made_by(4), &[0], &rows(400..401)) };
    let log = held_back(vec![
        staged(&table, Staging::Under(1), &rows(900..910)),
        Command::SetAside { table: table.id, parts: Vec::new(), aside: Aside::Forget },
        staged(&table, Staging::Under(2), &rows(200..400)),
        Command::Rewrite(claim),
    ]);
    // The claim is in the log, and its job not done.
    drop(replay(&e, &log[..log.len() - 1]).unwrap());
    let shard = replay(&e, &log).unwrap();
    assert_eq!(ordered(read(&shard, 0, &table)), ordered(rows(1..401)));
    assert!(shard.aside().is_empty());
}

#[test]
fn a_part_that_stayed_detached_does_not_take_the_name_of_one_that_came() {
    for (damaged, came) in [("4-0", 100..200), ("6-0", 0..100)] {
        let (table, disk) = (logs(1), SimDisk::new());
        let both = |aside| Command::SetAside { table: table.id, parts: vec![made_by(4), made_by(6)], aside };
        let log = held_back(vec![both(Aside::Detach), both(Aside::Attach)]);
        drop(replay(&env(&disk), &log[..log.len() - 1]).unwrap());
        assert!(disk.flip_bit(&format!("groups/1/parts/{damaged}.part"), 200, 3));
        for _ in 0..3 {
            let shard = replay(&env(&disk), &log).unwrap();
            assert_eq!(ordered(read(&shard, 0, &table)), ordered(rows(came.clone())), "{damaged}");
            assert_eq!(shard.aside().len(), 1);
        }
    }
}

#[test]
fn a_part_that_has_changed_sides_since_it_was_named_stays() {
    let (from, into, e) = (logs(1), logs(2), env(&SimDisk::new()));
    let log = held_back(vec![
        Command::RegisterSchema(into.clone()),
        staged(&into, Staging::Under(1), &rows(0..100)),
        // The statement is cancelled while its move is on the way into the log, and drops what it has staged.
        moved(&from, made_by(4), &into, 1),
        Command::SetAside { table: into.id, parts: vec![made_by(8)], aside: Aside::Drop },
        // A part expires while it is detached.
        Command::SetAside { table: from.id, parts: vec![made_by(6)], aside: Aside::Detach },
        Command::DropParts { table: from.id, parts: vec![made_by(6)] },
    ]);
    for _ in 0..2 {
        let shard = replay(&e, &log).unwrap();
        assert_eq!(ordered(read(&shard, 0, &into)), ordered(rows(0..100)));
        assert_eq!((read(&shard, 0, &from).len(), shard.aside().len()), (0, 1));
    }
}

#[test]
fn a_drop_that_came_too_late_does_not_take_the_part_when_it_is_detached() {
    let (table, e) = (logs(1), env(&SimDisk::new()));
    let own = |aside| Command::SetAside { table: table.id, parts: vec![made_by(7)], aside };
    let log = held_back(vec![
        staged(&table, Staging::Under(1), &rows(200..300)),
        staged(&table, Staging::Claim(1), &[]),
        own(Aside::Drop),
        own(Aside::Detach),
    ]);
    for _ in 0..2 {
        let shard = replay(&e, &log).unwrap();
        assert_eq!((read(&shard, 0, &table).len(), shard.aside().len()), (200, 1));
    }
}

#[test]
fn a_partition_has_more_parts_while_some_are_about_to_come_from_aside() {
    let (table, e) = (logs(1), env(&SimDisk::new()));
    let own = |aside| Command::SetAside { table: table.id, parts: vec![made_by(4)], aside };
    let log = held_back(vec![own(Aside::Detach), staged(&table, Staging::Under(1), &rows(200..300))]);
    let shard = replay(&e, &log).unwrap();
    let more = |which: Partitions, until: u64| shard.partition(table.id, &which, olly_types::LogIndex(until)).1;
    for (index, command) in [(9, own(Aside::Attach)), (10, staged(&table, Staging::Claim(1), &[]))] {
        shard.apply(at(index), &entry(0, index, command)).unwrap();
        assert!(more(Partitions::All, index), "{index}");
        assert!(!more(Partitions::All, index - 1) && !more(Partitions::Named("other".into()), index), "{index}");
        run_all(&shard);
        assert!(!more(Partitions::All, index), "{index}");
    }
}

#[test]
fn a_rewrite_that_failed_is_not_done_when_the_file_is_put_back() {
    let (table, disk) = (logs(1), SimDisk::new());
    let log = held_back(vec![Command::Rewrite(rewrite(&table, made_by(4), &[0], &rows(400..401)))]);
    drop(replay(&env(&disk), &log[..log.len() - 1]).unwrap());
    assert!(disk.flip_bit("groups/1/parts/4-0.part", 200, 3));
    drop(replay(&env(&disk), &log).unwrap());
    assert!(disk.flip_bit("groups/1/parts/4-0.part", 200, 3));
    let shard = replay(&env(&disk), &log).unwrap();
    assert_eq!(ordered(read(&shard, 0, &table)), ordered(rows(0..200)));
}

#[test]
fn a_merge_that_failed_keeps_no_part_from_a_rewrite_that_is_replayed() {
    let (table, disk) = (logs(1), SimDisk::new());
    let log = held_back(vec![
        Command::Merge { table: table.id, parts: vec![made_by(4), made_by(6)] },
        Command::Rewrite(rewrite(&table, made_by(6), &[0], &[])),
    ]);
    drop(replay(&env(&disk), &log[..log.len() - 2]).unwrap());
    assert!(disk.flip_bit("groups/1/parts/4-0.part", 200, 3));
    drop(replay(&env(&disk), &log[..log.len() - 1]).unwrap());
    // A start applies the log faster than jobs are done.
    let shard = open(&env(&disk));
    let from = shard.applied().map_or(0, |p| p.index.0 + 1) as usize;
    let last =
        log.iter().enumerate().skip(from).map(|(i, e)| shard.apply(at(i as u64), e).unwrap()).collect::<Vec<_>>().pop();
    assert!(!last.unwrap().refused);
}
