//! Rows that are taken out of parts, and others that come in their place.

use crate::common::*;
use olly_env::Env;
use olly_types::command::{Command, Entry, Rewrite, Section, Staging};
use olly_types::port::{Access, ScanColumn, ScanRequest, TableSnapshot, Verify};
use olly_types::rows::{Place, RowSet};
use olly_types::{ColumnId, PartId, TenantId, Value};
use std::collections::BTreeMap;

fn rows(range: std::ops::Range<u64>) -> Vec<Vec<Value>> {
    range.map(log_row).collect()
}

/// Where the rows of a snapshot stand whose `Body` is wanted.
fn places(snapshot: &dyn TableSnapshot, wanted: impl Fn(&[u8]) -> bool) -> BTreeMap<PartId, RowSet> {
    use arrow::array::AsArray;
    let columns = vec![
        ScanColumn { column: ColumnId(1), access: Access::Place },
        ScanColumn { column: ColumnId(4), access: Access::Whole },
    ];
    let mut out: BTreeMap<PartId, RowSet> = BTreeMap::new();
    for mut stream in snapshot.scan(&ScanRequest { columns, ..ScanRequest::default() }, 2).unwrap() {
        while let Some(batch) = stream.next_batch().unwrap() {
            let (places, bodies) = (batch.arrays[0].as_fixed_size_binary(), batch.arrays[1].as_binary_view());
            for (place, body) in places.iter().flatten().zip(bodies.iter().flatten()) {
                if let Some(place) = Place::from_bytes(place).filter(|_| wanted(body)) {
                    out.entry(place.part).or_default().insert(place.row);
                }
            }
        }
    }
    out
}

#[test]
fn rows_go_and_others_come_at_once() {
    let env = Env::sim(3);
    let table = logs(1);
    let mut log: Vec<Entry> = vec![
        entry(0, 0, Command::RegisterSchema(table.clone())),
        entry(0, 1, write(&table, None, &rows(0..3000))),
        entry(7, 2, write(&table, None, &rows(0..700))),
        entry(0, 3, Command::Flush { table: table.id }),
        entry(0, 4, write(&table, None, &rows(3000..3010))),
    ];
    let shard = open(&env);
    for (i, e) in log.iter().enumerate() {
        shard.apply(at(i as u64), e).unwrap();
    }
    run_all(&shard);
    let before = shard.snapshot(TenantId(0), table.id).unwrap();
    // Rows in memory have no place; of those in parts one in 300 stays.
    let stays: Vec<Vec<Value>> = (0..3000).filter(|i| i % 300 == 0).map(log_row).collect();
    let kept: Vec<Vec<u8>> = stays.iter().map(|r| r[3].as_bytes().unwrap().to_vec()).collect();
    let taken: Vec<(PartId, RowSet)> = places(&*before, |body| !kept.iter().any(|k| k == body)).into_iter().collect();
    assert_eq!(taken.iter().map(|(_, rows)| rows.len()).sum::<u64>(), 2990);
    let new = rows(9000..9003);
    let section = Section { table: table.id, schema_version: table.version, batch: batch(&table, &new) };
    let rewrite = Rewrite { table: table.id, taken, rows: vec![section], staging: Staging::None };
    log.push(entry(0, 5, Command::Rewrite(rewrite.clone())));
    assert!(!shard.apply(at(5), &log[5]).unwrap().refused);
    // The same once more finds them taken, before the job is done and after it.
    log.push(entry(0, 6, Command::Rewrite(rewrite.clone())));
    assert!(shard.apply(at(6), &log[6]).unwrap().refused);
    run_all(&shard);
    log.push(entry(0, 7, Command::Rewrite(rewrite)));
    assert!(shard.apply(at(7), &log[7]).unwrap().refused);
    let want = ordered(stays.into_iter().chain(new).chain(rows(3000..3010)).collect());
    assert_eq!(ordered(read(&shard, 0, &table)), want);
    assert_eq!(ordered(read(&shard, 7, &table)), ordered(rows(0..700)), "another tenant's rows");
    for part in places(&*shard.snapshot(TenantId(0), table.id).unwrap(), |_| true).into_keys() {
        shard.verify(part, Verify::Rows).unwrap();
    }
    // Who reads goes on with what it had.
    assert_eq!(places(&*before, |_| true).values().map(RowSet::len).sum::<u64>(), 3000);
    let hash = shard.state_hash().unwrap();
    drop((before, shard));
    // Whatever is replayed of the log changes nothing.
    let shard = open(&env);
    let from = shard.applied().map_or(0, |p| p.index.0 + 1);
    for (i, e) in log.iter().enumerate().skip(from as usize) {
        shard.apply(at(i as u64), e).unwrap();
    }
    run_all(&shard);
    assert_eq!(ordered(read(&shard, 0, &table)), want);
    assert_eq!(shard.state_hash().unwrap(), hash);
}
