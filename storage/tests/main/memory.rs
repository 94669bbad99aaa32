//! What reserves memory, and what happens where there is none (DESIGN D25).

use crate::common::*;
use olly_env::Env;
use olly_env::sim::{SimClock, SimDisk};
use olly_storage::Error;
use olly_storage::shard::{Lane, LogHeld, Shard, ShardOptions};
use olly_types::budget::Budget;
use olly_types::command::{Command, Rewrite, Section, Staging};
use olly_types::port::ScanRequest;
use olly_types::{Class, Code, GroupId, UnixNanos, Value};
use std::sync::Arc;

fn rows(range: std::ops::Range<u64>) -> Vec<Vec<Value>> {
    range.map(log_row).collect()
}

fn shard(budget: &Arc<Budget>, change: impl FnOnce(&mut ShardOptions)) -> (Arc<Shard>, Arc<SimDisk>) {
    let disk = Arc::new(SimDisk::new());
    let env = Env::sim_with(1, disk.clone(), Arc::new(SimClock::new()));
    let mut options = ShardOptions { granule_rows: 512, ..ShardOptions::new(budget) };
    change(&mut options);
    (Shard::open(&env, "groups/1", GroupId(1), options).unwrap(), disk)
}

/// Applies commands from index 0 on.
fn apply(shard: &Shard, commands: Vec<Command>) {
    let from = shard.applied().map_or(0, |p| p.index.0 + 1);
    for (i, c) in (from..).zip(commands) {
        shard.apply(at(i), &entry(0, i, c)).unwrap();
    }
}

#[test]
fn a_flush_goes_on_where_others_hold_everything_and_a_merge_waits() {
    let budget = Budget::root(64 << 20);
    let (shard, _) = shard(&budget, |_| ());
    let table = logs(1);
    apply(&shard, vec![Command::RegisterSchema(table.clone())]);
    let others = budget.reserve(budget.limit() - budget.used()).unwrap();
    // What is committed is in memory, whatever the budget says; it says so.
    for i in 0..2 {
        apply(&shard, vec![write(&table, None, &rows(1000 * i..1000 * i + 1000)), Command::Flush { table: table.id }]);
        assert!(budget.used() > budget.limit());
    }
    while shard.run_job(Lane::Flush).unwrap() {}
    assert_eq!((shard.parts().len(), shard.metrics().memtable_bytes), (2, 0));
    assert_eq!(budget.used(), budget.limit());
    let parts = shard.parts().iter().map(|p| p.id).collect();
    apply(&shard, vec![Command::Merge { table: table.id, parts }]);
    let refused = shard.run_job(Lane::Merge).unwrap_err();
    assert!(matches!(refused, Error::Memory(_)), "{refused}");
    assert_eq!(shard.metrics().jobs, 1, "it stays in the queue");
    drop(others);
    assert!(shard.run_job(Lane::Merge).unwrap());
    assert_eq!(shard.parts().len(), 1);
    let held = budget.used();
    let answered = ordered(read(&shard, 0, &table));
    assert_eq!(answered.len(), 2000);
    assert!(budget.used() > held, "pages are cached");
    // The cache gives way to whoever needs the memory.
    let all = budget.reserve(budget.limit() - held).unwrap();
    assert!(budget.used() <= budget.limit());
    assert_eq!(ordered(read(&shard, 0, &table)), answered, "nothing is cached now");
    drop(all);
}

#[test]
fn a_scan_reserves_what_it_decodes() {
    let (shard, _) = shard(&Budget::root(256 << 20), |_| ());
    let table = logs(1);
    apply(&shard, vec![Command::RegisterSchema(table.clone()), write(&table, None, &rows(0..4000))]);
    let scan = |budget: &Arc<Budget>| {
        let request = ScanRequest { memory: Some(Arc::clone(budget)), ..ScanRequest::default() };
        read_with(&shard, 0, &table, &request)
    };
    for flushed in [false, true] {
        if flushed {
            apply(&shard, vec![Command::Flush { table: table.id }]);
            run_all(&shard);
        }
        let plenty = Budget::root(64 << 20);
        assert_eq!(scan(&plenty).unwrap().len(), 4000);
        assert_eq!(plenty.used(), 0);
        // The rows' own bytes are about 200 each; a stream holds a granule (512 rows) or a batch at a time.
        let least = if flushed { 50 * 512 } else { 100 * 1000 };
        assert!(plenty.peak() > least && plenty.peak() < 16 << 20, "flushed {flushed}: {}", plenty.peak());
        let little = Budget::root(plenty.peak() / 8);
        let refused = scan(&little).unwrap_err();
        assert_eq!(refused.code, Code::MemoryLimitExceeded, "{refused}");
        assert_eq!(little.used(), 0);
        let others = plenty.reserve(plenty.limit()).unwrap();
        assert_eq!(scan(&plenty).unwrap_err().class, Class::Retry, "others will give it back");
        drop(others);
    }
}

#[test]
fn memtables_are_flushed_while_there_is_room_for_more() {
    let budget = Budget::root(64 << 20);
    let (shard, _) = shard(&budget, |o| o.memtable_bytes = u64::MAX);
    let (a, b) = (logs(1), logs(2));
    apply(&shard, vec![Command::RegisterSchema(a.clone()), Command::RegisterSchema(b.clone())]);
    let limit = 16 << 20;
    let needs = || shard.needs(UnixNanos(TIME), LogHeld::default());
    let fill = |table, share: u64| {
        let before = shard.metrics().memtable_bytes;
        while (shard.metrics().memtable_bytes - before) * 100 < limit * share {
            apply(&shard, vec![write(table, None, &rows(0..2000))]);
        }
    };
    fill(&a, 30);
    fill(&b, 10);
    assert!(needs().is_empty(), "40 % are no reason");
    fill(&b, 12);
    assert!(matches!(needs()[..], [Command::Flush { table }] if table == a.id), "the largest");
    apply(&shard, needs());
    assert!(needs().is_empty(), "more is closed than is being filled: that must go first");
    fill(&b, 12);
    assert!(matches!(needs()[..], [Command::Flush { table }] if table == b.id));
    apply(&shard, needs());
    assert!(needs().is_empty());
    run_all(&shard);
    assert_eq!(shard.metrics().memtable_bytes, 0);
    fill(&a, 10);
    assert!(needs().is_empty());
}

#[test]
fn narrow_rows_are_flushed_before_their_sort_takes_more_than_they_count_for() {
    let budget = Budget::root(64 << 20);
    let (shard, _) = shard(&budget, |o| o.memtable_bytes = 1 << 20);
    let table = schema(1, vec![column(1, "n", "UInt16")], &[1], &[], None);
    let rows: Vec<_> = (0..20_000).rev().map(|n| vec![Value::UInt(n)]).collect();
    let before = budget.used();
    apply(&shard, vec![Command::RegisterSchema(table.clone()), write(&table, None, &rows)]);
    assert!(budget.used() - before > 1 << 20, "though they have 40 KB");
    apply(&shard, shard.needs(UnixNanos(TIME), LogHeld::default()));
    run_all(&shard);
    assert_eq!((shard.parts().len(), budget.used()), (1, before));
    assert!(read(&shard, 0, &table).iter().eq(rows.iter().rev()));
}

#[test]
fn items_of_a_sort_key_count_for_what_they_take_there() {
    let weight = |sort: &[u32]| {
        let (shard, _) = shard(&Budget::root(64 << 20), |_| ());
        let table = schema(1, vec![column(1, "a", "Array(UInt8)")], sort, &[], None);
        let rows = vec![vec![Value::Array(vec![Value::UInt(1); 1000].into())]; 100];
        apply(&shard, vec![Command::RegisterSchema(table.clone()), write(&table, None, &rows)]);
        shard.metrics().memtable_bytes
    };
    assert!(weight(&[1]) > 10 * weight(&[]));
}

#[test]
fn a_rewrite_that_would_want_the_whole_budget_is_done() {
    let (shard, _) = shard(&Budget::root(8 << 20), |_| ());
    let table = schema(1, vec![column(1, "n", "UInt8")], &[1], &[], None);
    let batch = batch(&table, &vec![vec![Value::UInt(1)]; 140_000]);
    let rows = vec![Section { table: table.id, schema_version: table.version, batch }];
    let rewrite = Rewrite { table: table.id, taken: Vec::new(), rows, staging: Staging::Under(1) };
    apply(&shard, vec![Command::RegisterSchema(table.clone()), Command::Rewrite(rewrite)]);
    run_all(&shard);
    assert_eq!(shard.aside().iter().map(|(_, part)| part.rows).collect::<Vec<_>>(), [140_000]);
}

/// Flushes each of `parts` as rows of a number and a value of type `ty`, merges them, and reads them back. The granules of each, and of the merged part.
fn flushed_and_merged(ty: &str, parts: &[Vec<Value>]) -> (Vec<u64>, u64) {
    let (shard, _) = shard(&Budget::root(512 << 20), |_| ());
    let table = schema(1, vec![column(1, "n", "UInt32"), column(2, "v", ty)], &[1], &[], None);
    apply(&shard, vec![Command::RegisterSchema(table.clone())]);
    let mut all = Vec::new();
    for values in parts {
        let rows: Vec<_> =
            values.iter().zip(all.len() as u64..).map(|(v, n)| vec![Value::UInt(n), v.clone()]).collect();
        apply(&shard, vec![write(&table, None, &rows), Command::Flush { table: table.id }]);
        all.extend(rows);
    }
    run_all(&shard);
    let flushed = shard.parts();
    apply(&shard, vec![Command::Merge { table: table.id, parts: flushed.iter().map(|p| p.id).collect() }]);
    run_all(&shard);
    assert_eq!(shard.parts().len(), 1);
    let mut got = read(&shard, 0, &table);
    got.sort_by_key(|row| row[0].as_i128());
    assert!(got.iter().eq(&all));
    (flushed.iter().map(|p| p.granules).collect(), shard.parts()[0].granules)
}

#[test]
fn granules_are_cut_by_their_items_however_little_these_take_in_a_page() {
    let row = Value::Array(vec![Value::UInt(7); 4000].into());
    let (flushed, merged) = flushed_and_merged("Array(UInt8)", &[vec![row.clone(); 300], vec![row; 1]]);
    assert_eq!((flushed.iter().sum::<u64>(), merged), (3, 3));
}

#[test]
fn maps_of_very_many_keys_are_merged_with_others() {
    let map = |row: u64| {
        Value::Map((0..100u64).map(|k| (Value::bytes((100 * row + k).to_string()), Value::UInt(k))).collect())
    };
    let parts: [Vec<Value>; 2] = [(0..1400).map(map).collect(), (0..3).map(map).collect()];
    flushed_and_merged("Map(LowCardinality(String), UInt8)", &parts);
}
