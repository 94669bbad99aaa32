//! What is due and what is forgotten: flushes, merges, merge debt, rows past their TTL, dropped tables.

use crate::common::*;
use arrow::array::AsArray;
use arrow::datatypes::UInt64Type;
use olly_env::Env;
use olly_storage::shard::{LogHeld, Shard, ShardOptions, StoppedMerges};
use olly_types::command::{Command, Schemas as _, Section};
use olly_types::port::{Access, Merges, ScanColumn, ScanRequest, Written};
use olly_types::{ColumnId, GroupId, LogIndex, SchemaVersion, TableSchema, TenantId, UnixNanos, Value};
use std::sync::Arc;

fn rows(range: std::ops::Range<u64>) -> Vec<Vec<Value>> {
    range.map(log_row).collect()
}

#[test]
fn needs_flush_merge_and_drop_what_is_due() {
    let env = Env::sim(10);
    let mut table = (*logs(1)).clone();
    table.ttl = Some(olly_types::schema::Ttl { column: ColumnId(2), seconds: 3600 });
    let table = Arc::new(table);
    let stopped = Arc::new(StoppedMerges::default());
    let own = ShardOptions { stopped: Arc::clone(&stopped), ..options() };
    let shard = Shard::open(&env, "groups/1", GroupId(1), own).unwrap();
    shard.apply(at(0), &entry(0, 0, Command::RegisterSchema(table.clone()))).unwrap();
    let mut index = 1;
    let mut step = |command| {
        shard.apply(at(index), &entry(0, index, command)).unwrap();
        run_all(&shard);
        index += 1;
    };
    step(write(&table, None, &rows(0..100)));
    let day = |n: i64| UnixNanos((20_000 + n) * 86_400_000_000_000);
    assert!(shard.needs(UnixNanos(TIME), LogHeld::default()).is_empty());
    let late = UnixNanos(TIME + 700 * 1_000_000_000);
    let due = shard.needs(late, LogHeld::default());
    assert!(matches!(due[..], [Command::Flush { .. }]), "{due:?}");
    for i in 0..6u64 {
        step(Command::Flush { table: table.id });
        step(write(&table, None, &rows(100 * i..100 * i + 100)));
    }
    // Time of proposals is far after the rows' own: they are past their TTL by then, so ask as of their day.
    let due = shard.needs(day(0), LogHeld::default());
    let merges: Vec<_> = due.iter().filter(|c| matches!(c, Command::Merge { .. })).cloned().collect();
    assert!(matches!(&merges[..], [Command::Merge { parts, .. }] if parts.len() >= 4), "{due:?}");
    for m in merges {
        step(m);
    }
    assert!(shard.parts().len() <= 2);
    for (of, which) in [(Some(table.id), Merges::OfTtl), (Some(table.id), Merges::All), (None, Merges::OfTtl)] {
        stopped.set(of, which, true);
        assert!(!shard.needs(day(3), LogHeld::default()).iter().any(|c| matches!(c, Command::DropParts { .. })));
        stopped.set(of, which, false);
    }
    let due = shard.needs(day(3), LogHeld::default());
    let drops: Vec<_> = due.into_iter().filter(|c| matches!(c, Command::DropParts { .. })).collect();
    assert_eq!(drops.len(), 1);
    for d in drops {
        step(d);
    }
    assert!(shard.parts().is_empty());
    assert_eq!(read(&shard, 0, &table).len(), 100);
}

#[test]
fn parts_of_full_size_are_no_debt_and_not_merged_again() {
    let env = Env::sim(12);
    let table = schema(1, vec![column(1, "n", "UInt64")], &[1], &[], None);
    let mut options = options();
    let open = |o: &ShardOptions| Shard::open(&env, "groups/1", GroupId(1), o.clone()).unwrap();
    let shard = open(&options);
    let mut index = 0;
    let mut step = |shard: &Shard, command| {
        shard.apply(at(index), &entry(0, index, command)).unwrap();
        run_all(shard);
        index += 1;
    };
    step(&shard, Command::RegisterSchema(table.clone()));
    let random = |i: u64| vec![Value::UInt(i.wrapping_mul(0x9E37_79B9_7F4A_7C15))];
    let mut part = |shard: &Shard, rows: u64| {
        step(shard, write(&table, None, &(0..rows).map(random).collect::<Vec<_>>()));
        step(shard, Command::Flush { table: table.id });
    };
    for _ in 0..40 {
        part(&shard, 16_000);
    }
    assert_eq!((shard.metrics().partition_debt, shard.metrics().table_debt), (40, 24));
    let size = shard.parts()[0].bytes_on_disk;
    drop(shard);
    // Two of them are more than merges make of them.
    options.merge_bytes = size + size / 2;
    let shard = open(&options);
    let merges = |shard: &Shard| shard.needs(UnixNanos(TIME + 3_600_000_000_000), LogHeld::default());
    assert_eq!((shard.metrics().partition_debt, shard.metrics().table_debt), (0, 0));
    part(&shard, 10);
    assert!(merges(&shard).is_empty(), "a large part is not written again for a few rows");
    part(&shard, 10);
    assert_eq!(shard.metrics().partition_debt, 2);
    let due = merges(&shard);
    assert!(matches!(&due[..], [Command::Merge { parts, .. }] if parts.len() == 2), "{due:?}");
}

#[test]
fn merges_keep_the_order_of_a_table_that_is_read_as_it_came() {
    let env = Env::sim(14);
    let mut table = (*schema(1, vec![column(1, "n", "UInt64")], &[], &[], None)).clone();
    table.engine = olly_types::schema::Engine::Log;
    let table = Arc::new(table);
    let shard = open(&env);
    let mut index = 0;
    let mut step = |command| {
        shard.apply(at(index), &entry(0, index, command)).unwrap();
        run_all(&shard);
        index += 1;
    };
    step(Command::RegisterSchema(table.clone()));
    let random = |i: u64| i.wrapping_mul(0x9E37_79B9_7F4A_7C15);
    let mut all = 0u64;
    // Small parts on both sides of large ones.
    for count in [3, 16_000, 3, 3, 3, 3, 3, 16_000, 3, 3] {
        step(write(&table, None, &(all..all + count).map(|i| vec![Value::UInt(random(i))]).collect::<Vec<_>>()));
        step(Command::Flush { table: table.id });
        all += count;
        if all > 16_010 {
            shard.needs(UnixNanos(TIME + 3_600_000_000_000), LogHeld::default()).into_iter().for_each(&mut step);
        }
    }
    assert!(shard.parts().len() < 5);
    let columns = vec![ScanColumn { column: ColumnId(1), access: Access::Whole }];
    let request = ScanRequest { columns, ..ScanRequest::default() };
    let snapshot = shard.snapshot(TenantId(0), table.id).unwrap();
    let mut found: Vec<u64> = Vec::new();
    for mut stream in snapshot.scan(&request, 1).unwrap() {
        while let Some(batch) = stream.next_batch().unwrap() {
            found.extend(batch.arrays[0].as_primitive::<UInt64Type>().values().iter().copied());
        }
    }
    assert!(found.into_iter().eq((0..all).map(random)));
}

#[test]
fn rows_expire_although_newer_ones_keep_coming() {
    let env = Env::sim(13);
    let mut table = (*schema(1, vec![column(1, "t", "DateTime64(9)")], &[1], &[], Some(1))).clone();
    table.ttl = Some(olly_types::schema::Ttl { column: ColumnId(1), seconds: 8 * 3600 });
    let table = Arc::new(table);
    let shard = open(&env);
    let mut index = 0;
    let mut step = |command| {
        shard.apply(at(index), &entry(0, index, command)).unwrap();
        run_all(&shard);
        index += 1;
    };
    step(Command::RegisterSchema(table.clone()));
    const QUARTER: i64 = 900 * 1_000_000_000;
    let mut now = TIME;
    for _ in 0..200 {
        now += QUARTER;
        step(write(&table, None, &[vec![Value::Int(now)]]));
        step(Command::Flush { table: table.id });
        loop {
            let due = shard.needs(UnixNanos(now), LogHeld::default());
            if due.is_empty() {
                break;
            }
            due.into_iter().for_each(&mut step);
        }
    }
    let rows = read(&shard, 0, &table);
    let oldest = rows.iter().filter_map(|r| r[0].as_i128()).min().unwrap() as i64;
    let kept = (now - oldest) / QUARTER;
    assert!((31..=37).contains(&kept), "{kept} quarters of an hour are kept, 32 are the retention");
    assert!(shard.parts().len() <= 14, "{} parts", shard.parts().len());
}

/// Whether a part of these rows is to be dropped.
fn expires(env: &Env, table: TableSchema, rows: &[Vec<Value>]) -> bool {
    let (table, shard) = (Arc::new(table), open(env));
    let commands =
        [Command::RegisterSchema(table.clone()), write(&table, None, rows), Command::Flush { table: table.id }];
    for (index, command) in (0..).zip(commands) {
        shard.apply(at(index), &entry(0, index, command)).unwrap();
        run_all(&shard);
    }
    !shard.needs(UnixNanos(TIME), LogHeld::default()).is_empty()
}

#[test]
fn a_part_with_a_row_that_expires_at_0_stays() {
    for (seconds, times, goes) in
        [(0, [0, 5], false), (0, [1, 5], false), (0, [200_000, 200_005], true), (60, [0, 5], true)]
    {
        let mut table = (*schema(1, vec![column(1, "t", "DateTime")], &[1], &[], Some(1))).clone();
        table.ttl = Some(olly_types::schema::Ttl { column: ColumnId(1), seconds });
        let rows = times.map(|t| vec![Value::UInt(t)]);
        assert_eq!(expires(&Env::sim(14), table, &rows), goes, "{seconds} s after {times:?}");
    }
}

#[test]
fn a_time_beyond_64_bits_of_nanoseconds_expires_as_any_other() {
    const DAY: i64 = 86_400;
    // 2298, and a TTL that counts back from there to tomorrow or to yesterday.
    let (day, today) = (120_000, TIME / 1_000_000_000 / DAY);
    for (end, goes) in [(today + 1, false), (today - 1, true)] {
        let mut table = (*schema(1, vec![column(1, "t", "Date32")], &[1], &[], Some(1))).clone();
        table.ttl = Some(olly_types::schema::Ttl { column: ColumnId(1), seconds: (end - day) * DAY });
        assert_eq!(expires(&Env::sim(17), table, &[vec![Value::Int(day)]]), goes, "until day {end}");
    }
}

#[test]
fn a_part_with_rows_from_before_the_column_of_its_ttl_stays() {
    for (marks, goes) in [([0, 1], false), ([1, 1], true)] {
        let env = Env::sim(15);
        let columns = vec![column(1, "n", "UInt8"), column(2, "t", "DateTime"), column(3, "since t", "UInt8")];
        let mut table = (*schema(1, columns, &[1], &[], None)).clone();
        table.columns[1].since = Some(ColumnId(3));
        table.ttl = Some(olly_types::schema::Ttl { column: ColumnId(2), seconds: 60 });
        let rows = marks.map(|mark| vec![Value::UInt(1), Value::UInt(5 * mark), Value::UInt(mark)]);
        assert_eq!(expires(&env, table, &rows), goes, "{marks:?}");
    }
}

#[test]
fn a_part_with_rows_from_before_its_ttl_waits_for_the_earlier_one_too() {
    use olly_types::schema::{EarlierTtl, Ttl};
    let after = |seconds| Ttl { column: ColumnId(1), seconds };
    let cases = [(0, None, false), (0, Some(1 << 40), false), (0, Some(120), true), (1, None, true)];
    for (mark, earlier, goes) in cases {
        let columns = vec![column(1, "t", "DateTime"), column(2, "since", "UInt8")];
        let mut table = (*schema(1, columns, &[1], &[], None)).clone();
        table.ttl = Some(after(60));
        table.earlier_ttls = vec![EarlierTtl { since: ColumnId(2), ttl: earlier.map(after), text: String::new() }];
        let rows = [mark, 1].map(|mark| vec![Value::UInt(5), Value::UInt(mark)]);
        assert_eq!(expires(&Env::sim(16), table, &rows), goes, "{mark}, {earlier:?}");
    }
}

#[test]
fn a_part_is_merged_by_itself_once_its_table_has_lost_a_column() {
    let (env, stopped) = (Env::sim(19), Arc::new(StoppedMerges::default()));
    let own = ShardOptions { stopped: Arc::clone(&stopped), ..options() };
    let shard = Shard::open(&env, "groups/1", GroupId(1), own).unwrap();
    let mut index = 0;
    let mut step = |command| {
        shard.apply(at(index), &entry(0, index, command)).unwrap();
        run_all(&shard);
        index += 1;
    };
    let columns = vec![column(1, "n", "UInt64"), column(2, "secret", "String"), column(3, "since", "UInt8")];
    let mut first = (*schema(1, columns, &[1], &[], None)).clone();
    first.columns[1].since = Some(ColumnId(3));
    let first = Arc::new(first);
    let with = |version: u32, columns: usize| {
        let mut table = TableSchema { version: SchemaVersion(version), given_ids: 4, ..(*first).clone() };
        table.defined_at = Some(UnixNanos(TIME));
        table.columns.truncate(columns);
        table.columns.iter_mut().for_each(|c| c.since = None);
        Arc::new(table)
    };
    let due = |seconds: i64, held: LogHeld| shard.take_leftover_merge(UnixNanos(TIME + seconds * 1_000_000_000), held);
    let row = |n: u64| vec![Value::UInt(n), Value::bytes(format!("hunter{n}")), Value::UInt(1)];
    step(Command::RegisterSchema(first.clone()));
    step(write(&first, None, &(0..1000).map(row).collect::<Vec<_>>()));
    step(Command::Flush { table: first.id });
    step(Command::RegisterSchema(with(2, 2)));
    assert!(due(60, LogHeld::default()).is_none(), "a mark is not worth it");
    step(Command::RegisterSchema(with(3, 1)));
    assert!(due(1, LogHeld::default()).is_none(), "another ALTER may follow");
    assert!(due(70, LogHeld { room: Some(1), ..LogHeld::default() }).is_none());
    stopped.set(Some(first.id), Merges::All, true);
    assert!(due(80, LogHeld::default()).is_none());
    stopped.set(Some(first.id), Merges::All, false);
    assert!(due(81, LogHeld::default()).is_none(), "it has just looked");
    assert!(shard.needs(UnixNanos(TIME + 90_000_000_000), LogHeld::default()).is_empty(), "this begins no pause");
    let (bytes, merge) = (shard.parts()[0].bytes_on_disk, due(90, LogHeld::default()).unwrap());
    assert!(matches!(&merge, Command::Merge { parts, .. } if parts.len() == 1), "{merge:?}");
    step(merge);
    assert!(shard.parts()[0].bytes_on_disk < bytes);
    assert_eq!(ordered(read(&shard, 0, &first)), ordered((0..1000).map(|n| vec![Value::UInt(n)]).collect()));
    assert!(due(100, LogHeld::default()).is_none());
}

#[test]
fn a_dropped_table_is_known_as_long_as_the_log_names_it() {
    let env = Env::sim(11);
    let (gone, kept, new) = (logs(1), logs(2), logs(3));
    let shard = open(&env);
    let step = |index: u64, command| {
        shard.apply(at(index), &entry(0, index, command)).unwrap();
        run_all(&shard);
    };
    let known = |shard: &Shard| shard.schema(gone.id, gone.version).is_some();
    step(0, Command::RegisterSchema(gone.clone()));
    step(1, Command::RegisterSchema(kept.clone()));
    assert!(shard.takes(gone.id));
    step(2, Command::DropTable(gone.id));
    assert!(!shard.takes(gone.id));
    step(3, Command::Truncate(kept.id));
    // It holds the log back: what follows is read again after a restart, also a write that was on its way.
    step(4, write(&kept, None, &rows(0..10)));
    step(5, write(&gone, None, &rows(0..10)));
    for index in 6..20_000 {
        shard.apply_blank(at(index)).unwrap();
    }
    step(20_000, Command::RegisterSchema(new.clone()));
    assert!(known(&shard));
    drop(shard);
    let shard = open(&env);
    assert_eq!((shard.applied(), known(&shard)), (Some(at(3)), true));
    // Nothing names it any more: it is forgotten, but not while another write may be on its way.
    let step = |index: u64, command| {
        shard.apply(at(index), &entry(0, index, command)).unwrap();
        run_all(&shard);
    };
    step(4, write(&kept, None, &rows(0..10)));
    step(5, write(&gone, None, &rows(0..10)));
    step(20_000, Command::Flush { table: kept.id });
    step(20_001, write(&gone, None, &rows(0..10)));
    step(20_002, Command::Truncate(kept.id));
    step(20_003, Command::Truncate(kept.id));
    assert!(known(&shard));
    step(31_000, Command::Truncate(kept.id));
    assert!(!known(&shard));
}

#[test]
fn a_dropped_table_stays_for_a_duplicate_that_names_it() {
    let (shard, source, target) = (open(&Env::sim(25)), logs(1), logs(2));
    let step = |index: u64, command| {
        let applied = shard.apply(at(index), &entry(0, index, command)).unwrap();
        run_all(&shard);
        applied.written
    };
    let mut request = write(&source, Some(1), &rows(0..1));
    let Command::Write { requests } = &mut request else { panic!("no write") };
    let of_view = Section { table: target.id, ..requests[0].sections[0].clone() };
    requests[0].sections.push(of_view);
    step(0, Command::RegisterSchema(source.clone()));
    step(1, Command::RegisterSchema(target.clone()));
    step(2, request.clone());
    step(3, Command::Flush { table: source.id });
    step(4, Command::DropTable(target.id));
    step(5, Command::RegisterSchema(logs(3)));
    // It holds the log back before the duplicate, which a replay decodes.
    step(6, write(&source, None, &rows(1..2)));
    assert_eq!(step(7, request), [Written::Duplicate]);
    step(20_000, Command::RegisterSchema(logs(4)));
    assert_eq!(shard.flushed_through(), Some(at(5)));
    assert!(shard.schema(target.id, target.version).is_some());
}

/// A table of a hundred maps, whose granules may have 25,801 pages each, and 500 rows for it.
fn many_maps() -> (Arc<TableSchema>, Vec<Vec<Value>>) {
    let maps = (2..102).map(|id| column(id, &format!("m{id}"), "Map(UInt8, UInt8)"));
    let columns = std::iter::once(column(1, "n", "UInt64")).chain(maps).collect();
    let row = |n: u64| std::iter::once(Value::UInt(n)).chain((0..100).map(|_| Value::Map([].into()))).collect();
    (schema(1, columns, &[1], &[], None), (0..500).map(row).collect())
}

#[test]
fn no_part_has_more_granules_than_a_reader_takes_of_its_footer() {
    let env = Env::sim(15);
    let (table, all) = many_maps();
    let shard = Shard::open(&env, "groups/1", GroupId(1), ShardOptions { granule_rows: 1, ..options() }).unwrap();
    let mut index = 0;
    let mut step = |command| {
        shard.apply(at(index), &entry(0, index, command)).unwrap();
        run_all(&shard);
        index += 1;
    };
    step(Command::RegisterSchema(table.clone()));
    step(write(&table, None, &all));
    step(Command::Flush { table: table.id });
    let granules: Vec<u64> = shard.parts().iter().map(|p| p.granules).collect();
    assert_eq!(granules, [216, 216, 68]);
    assert_eq!(ordered(read(&shard, 0, &table)), ordered(all));
    assert_eq!(shard.metrics().partition_debt, 1);
    let due = shard.needs(UnixNanos(TIME + 3_600_000_000_000), LogHeld::default());
    assert!(due.is_empty(), "{due:?}");
}

#[test]
fn the_wish_for_small_granules_gives_way_where_they_have_many_pages() {
    let env = Env::sim(16);
    let (table, all) = many_maps();
    let shard = open(&env);
    let table = Arc::new(TableSchema { settings: vec![("index_granularity".into(), "1".into())], ..(*table).clone() });
    let commands =
        [Command::RegisterSchema(table.clone()), write(&table, None, &all), Command::Flush { table: table.id }];
    for (index, command) in (0..).zip(commands) {
        shard.apply(at(index), &entry(0, index, command)).unwrap();
        run_all(&shard);
    }
    // As many as have 2^18 pages.
    assert_eq!(shard.parts().iter().map(|p| p.granules).collect::<Vec<_>>(), [10]);
}

#[test]
fn old_versions_are_forgotten_once_the_log_names_them_no_more() {
    let (env, first) = (Env::sim(17), logs(1));
    let of = |n: u32| Arc::new(TableSchema { version: SchemaVersion(n), ..(*first).clone() });
    let known = |shard: &Shard, n: u32| shard.schema(first.id, SchemaVersion(n)).is_some();
    // Its rows hold the log back.
    let mut log = vec![Command::RegisterSchema(of(1)), write(&of(1), None, &rows(0..10))];
    log.extend((2..=1200).map(|n| Command::RegisterSchema(of(n))));
    let replay = |shard: &Shard| {
        let from = shard.applied().map_or(0, |last| last.index.0 as usize + 1);
        for (index, command) in log.iter().enumerate().skip(from) {
            shard.apply(at(index as u64), &entry(0, index as u64, command.clone())).unwrap();
        }
        run_all(shard);
    };
    let shard = open(&env);
    replay(&shard);
    assert!(shard.is_outdated(first.id, SchemaVersion(700)) && !shard.is_outdated(first.id, SchemaVersion(701)));
    assert!(known(&shard, 1));
    drop(shard);
    let shard = open(&env);
    replay(&shard);
    let next = log.len() as u64;
    shard.apply(at(next), &entry(0, next, Command::Flush { table: first.id })).unwrap();
    run_all(&shard);
    assert_eq!([1, 200, 201, 1200].map(|n| known(&shard, n)), [false, false, true, true]);
    assert_eq!(ordered(read(&shard, 0, &of(1200))), ordered(rows(0..10)));
}

/// A version of a table whose definition has 3 MiB.
fn large(table: u32, version: u32) -> Arc<TableSchema> {
    let (version, comment) = (SchemaVersion(version), "c".repeat(3 << 20));
    Arc::new(TableSchema { version, comment, ..(*logs(table)).clone() })
}

/// Applies a command behind all others, then the flushes that are asked for, and runs the jobs.
fn lead(shard: &Shard, command: Command) {
    let apply = |command| {
        let index = shard.applied().map_or(0, |last| last.index.0 + 1);
        shard.apply(at(index), &entry(0, index, command)).unwrap();
        run_all(shard);
    };
    apply(command);
    let due = shard.needs(UnixNanos(TIME), LogHeld::default());
    due.into_iter().filter(|c| matches!(c, Command::Flush { .. })).for_each(apply);
}

/// A shard of a lone voter, which has 8 MiB for old definitions, whose log ended at this entry.
fn alone(env: &Env, replayed: u64) -> Arc<Shard> {
    let shard = open(env);
    shard.leads_alone(LogIndex(replayed));
    shard
}

/// How many of the first twenty versions of these tables the shard has.
fn known(shard: &Shard, tables: std::ops::Range<u32>) -> usize {
    let all = tables.flat_map(|table| (1..=20).map(move |version| (logs(table).id, SchemaVersion(version))));
    all.filter(|(table, version)| shard.schema(*table, *version).is_some()).count()
}

#[test]
fn few_large_versions_are_kept_though_rows_hold_the_log_back() {
    let env = Env::sim(18);
    let shard = alone(&env, 0);
    for n in 1..=20 {
        lead(&shard, Command::RegisterSchema(large(1, n)));
        // It was on its way when that outdated it.
        lead(&shard, write(&large(1, n.saturating_sub(3).max(1)), None, &rows(u64::from(n)..u64::from(n) + 1)));
        assert!(known(&shard, 1..2) <= 6, "{} at {n}", known(&shard, 1..2));
    }
    assert_eq!([17, 18].map(|n| shard.is_outdated(logs(1).id, SchemaVersion(n))), [true, false]);
    lead(&shard, Command::Flush { table: logs(1).id });
    assert_eq!(known(&shard, 1..2), 4);
    drop(shard);
    let shard = open(&env);
    assert!(known(&shard, 1..2) <= 12, "{}", known(&shard, 1..2));
    assert_eq!(ordered(read(&shard, 0, &large(1, 20))), ordered(rows(1..21)));
}

#[test]
fn all_tables_share_the_room_for_old_definitions() {
    let shard = alone(&Env::sim(21), 0);
    for (version, table) in (1..=3).flat_map(|version| (1..5).map(move |table| (version, table))) {
        lead(&shard, Command::RegisterSchema(large(table, version)));
    }
    assert_eq!(known(&shard, 1..5), 4 + 3);
}

#[test]
fn one_of_several_voters_goes_by_count_alone() {
    let shard = open(&Env::sim(23));
    (1..=6).for_each(|n| lead(&shard, Command::RegisterSchema(large(1, n))));
    assert_eq!((known(&shard, 1..2), shard.is_outdated(logs(1).id, SchemaVersion(1))), (6, false));
}

#[test]
fn new_definitions_are_to_wait_until_the_old_ones_are_gone() {
    let shard = alone(&Env::sim(22), 0);
    let mut log = vec![Command::RegisterSchema(large(1, 1)), write(&large(1, 1), None, &rows(0..1))];
    log.extend((2..=7).map(|n| Command::RegisterSchema(large(1, n))));
    for (index, command) in (0..).zip(log) {
        assert!(!shard.lags_with_definitions());
        shard.apply(at(index), &entry(0, index, command)).unwrap();
    }
    assert!(shard.lags_with_definitions());
    run_all(&shard);
    assert!(shard.lags_with_definitions(), "the row holds the log back");
    lead(&shard, Command::Flush { table: logs(1).id });
    assert!(!shard.lags_with_definitions());
}

#[test]
fn large_definitions_of_dropped_tables_go_early() {
    let shard = alone(&Env::sim(19), 0);
    lead(&shard, Command::RegisterSchema(logs(1)));
    for n in 2..14 {
        lead(&shard, write(&logs(1), None, &rows(0..1)));
        lead(&shard, Command::RegisterSchema(large(n, 1)));
        lead(&shard, Command::DropTable(logs(n).id));
        // One that was on its way.
        lead(&shard, write(&large(n, 1), None, &rows(0..1)));
        assert!(known(&shard, 2..14) <= 5, "{} at {n}", known(&shard, 2..14));
    }
}

#[test]
fn no_version_goes_before_the_replay_has_ended() {
    let mut log: Vec<Command> = (1..=6).map(|n| Command::RegisterSchema(large(1, n))).collect();
    log.push(write(&large(1, 1), None, &rows(0..10)));
    let shard = alone(&Env::sim(20), 6);
    for command in log {
        lead(&shard, command);
    }
    assert_eq!(known(&shard, 1..2), 6);
    lead(&shard, Command::Flush { table: logs(1).id });
    assert_eq!(known(&shard, 1..2), 4);
}

#[test]
fn what_a_start_finds_in_the_manifest_goes_too() {
    let env = Env::sim(24);
    let shard = open(&env);
    (1..=6).for_each(|n| lead(&shard, Command::RegisterSchema(large(1, n))));
    drop(shard);
    let shard = alone(&env, 5);
    lead(&shard, Command::RegisterSchema(logs(2)));
    assert_eq!(known(&shard, 1..2), 3);
}
