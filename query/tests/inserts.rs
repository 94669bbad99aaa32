//! INSERT: routing, deduplication.

use crate::support::Db;
use olly_query::engine::{Execution, QueryText, Session};
use olly_types::TenantId;
use olly_types::port::TenantCtx;
use std::sync::Arc;

#[test]
fn data_that_is_not_all_there_is_left_to_the_protocol() {
    let db = Db::new();
    db.ok("CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a");
    // (text, more data follows it, where its data begins)
    for (sql, cut, start) in [
        ("INSERT INTO t VALUES (1), (2", true, Some(20)),
        ("INSERT INTO t FORMAT Values (1), (2)", true, Some(27)),
        ("INSERT INTO t VALUES", false, Some(20)),
        ("INSERT INTO t FORMAT RowBinary\n ", false, Some(31)),
        ("INSERT INTO t FORMAT TSV\n", false, Some(25)),
    ] {
        let query = QueryText { sql: sql.into(), cut, ..QueryText::default() };
        let Ok(Execution::Insert(sink)) = db.block_on(db.engine.execute(&db.session, query)) else {
            panic!("{sql}: rows are expected");
        };
        assert_eq!(sink.inline.as_ref().map(|r| r.start), start, "{sql}");
        assert_eq!(db.block_on(sink.finish()).unwrap(), (0, 0));
    }
    assert_eq!(db.ok("SELECT count() FROM t"), ["0"]);
}

#[test]
fn only_a_token_or_a_replicated_table_deduplicates() {
    let db = Db::new();
    db.ok("CREATE TABLE t (a UInt32, s String) ENGINE = MergeTree ORDER BY (s, a)");
    let insert = "INSERT INTO t SELECT number, toString(number % 3) FROM numbers(10)";
    let count = |table: &str| db.ok(&format!("SELECT count() FROM {table}"))[0].parse::<u32>().unwrap();
    db.ok(insert);
    db.ok(insert);
    assert_eq!(count("t"), 20, "two plain inserts are two");
    for _ in 0..3 {
        db.blocks(insert, &[("insert_deduplication_token", "x")]).unwrap();
    }
    assert_eq!(count("t"), 30, "a retried token is stored once");
    db.blocks(insert, &[("insert_deduplication_token", "y")]).unwrap();
    assert_eq!(count("t"), 40);
    db.ok("CREATE TABLE r (a UInt32, s String) ENGINE = ReplicatedMergeTree('/t/r', 'r1') ORDER BY (s, a)");
    for _ in 0..2 {
        db.ok("INSERT INTO r VALUES (1, 'a'), (2, 'b')");
    }
    assert_eq!(count("r"), 2, "a replicated table knows a block by its rows");
    db.blocks("INSERT INTO r VALUES (1, 'a'), (2, 'b')", &[("deduplicate_insert", "disable")]).unwrap();
    assert_eq!(count("r"), 4);
    // Without a key rows have no place of their own, but a token has.
    db.ok("CREATE TABLE n (a UInt32) ENGINE = MergeTree ORDER BY tuple()");
    for _ in 0..5 {
        db.blocks("INSERT INTO n VALUES (1)", &[("insert_deduplication_token", "z")]).unwrap();
    }
    assert_eq!(count("n"), 1);
}

#[test]
fn equal_blocks_of_one_statement_are_all_stored() {
    let db = Db::new();
    for (value, key) in ["a", "tuple()"].into_iter().enumerate() {
        db.ok(&format!("CREATE TABLE r (a UInt32) ENGINE = ReplicatedMergeTree('/t/r', 'r1') ORDER BY {key}"));
        let count = || db.ok("SELECT count() FROM r");
        // Many blocks of the same rows; sent again, it is one statement.
        for _ in 0..2 {
            db.ok(&format!("INSERT INTO r SELECT {value} FROM numbers(1000000) ORDER BY ALL"));
            assert_eq!(count(), ["1000000"], "ORDER BY {key}");
        }
        db.ok("DROP TABLE r");
    }
}

#[test]
fn a_piece_has_the_same_rows_when_it_is_sent_again() {
    // A retry behind a crash stores only the pieces whose ids are new.
    let by_chance = "(k UInt64, v UInt64, s String, id UUID DEFAULT generateUUIDv4()) ENGINE = MergeTree ORDER BY id";
    let folded = "(k UInt64, v UInt64, s String) ENGINE = SummingMergeTree ORDER BY k";
    for (table, rows, bytes) in [(folded, 200_000, 0), (by_chance, 3_000, 1_000), (by_chance, 200_000, 0)] {
        let pieces = || {
            let db = Db::new();
            db.ok(&format!("CREATE TABLE t {table}"));
            let insert = format!("INSERT INTO t (k, v, s) SELECT number, 1, repeat('x', {bytes}) FROM numbers({rows})");
            db.blocks(&insert, &[("insert_deduplication_token", "x")]).unwrap();
            let keys = |block: &olly_types::port::WriteBlock| block.sections[0].batch.columns[0].array.to_data();
            db.store.written().iter().map(|block| (block.group, block.id, keys(block))).collect::<Vec<_>>()
        };
        let first = pieces();
        assert!(first.len() > 2, "no group has several pieces: {table}, {rows} rows");
        assert!(first == pieces(), "an id stands for other rows: {table}, {rows} rows");
    }
}

#[test]
fn folded_rows_with_drawn_keys_are_one_piece() {
    let db = Db::new();
    db.ok("CREATE TABLE t (k UInt32 DEFAULT rand(), v UInt64) ENGINE = SummingMergeTree ORDER BY k");
    db.blocks("INSERT INTO t (v) SELECT 1 FROM numbers(200000)", &[("insert_deduplication_token", "x")]).unwrap();
    assert_eq!(db.store.written().len(), 1);
}

#[test]
fn a_token_is_one_tenant_s() {
    let db = Db::new();
    // A table of all tenants, where the same rows with the same token come from two of them.
    db.ok("CREATE TABLE otel_logs (Body String) ENGINE = MergeTree ORDER BY Body");
    for tenant in [0, 7, 0, 7] {
        let user = TenantCtx { tenant: TenantId(tenant), user: "u".into() };
        let query = QueryText {
            sql: "INSERT INTO otel_logs VALUES ('a')".into(),
            settings: vec![("insert_deduplication_token".into(), "x".into())],
            ..QueryText::default()
        };
        db.block_on(db.engine.execute(&Arc::new(Session::new(user, "default")), query)).unwrap();
    }
    let stored: Vec<u32> = db.store.written().iter().map(|b| b.tenant.0).collect();
    assert_eq!(stored, [0, 7]);
}

#[test]
fn equal_keys_have_one_group() {
    let db = Db::new();
    db.ok("CREATE TABLE t (k Float64, l LowCardinality(String), v UInt32) ENGINE = ReplacingMergeTree ORDER BY (k, l)");
    db.ok("INSERT INTO t VALUES (0., 'a', 1), (-0., 'a', 2), (nan, 'b', 3), (-nan, 'b', 4)");
    for row in 0..40 {
        db.ok(&format!("INSERT INTO t VALUES ({}, 'k{}', {row})", row % 8, row % 8));
    }
    let mut groups = std::collections::BTreeMap::new();
    for block in db.store.written() {
        for section in &block.sections {
            let key = section.batch.columns.iter().take(2).map(|c| {
                let plain = arrow::util::display::array_value_to_string(&c.array, 0).unwrap();
                plain.replace("-0.0", "0.0").replace("-NaN", "NaN")
            });
            let key: Vec<String> = key.collect();
            let group = groups.entry(key.clone()).or_insert(block.group);
            assert_eq!(*group, block.group, "{key:?}");
        }
    }
    let used: std::collections::BTreeSet<_> = groups.values().collect();
    assert_eq!(used.len(), 2, "rows are spread over the groups");
}

#[test]
fn many_distinct_values_are_parted_with_their_rows() {
    let db = Db::new();
    db.ok("CREATE TABLE t (a LowCardinality(String), b Tuple(LowCardinality(String), UInt8)) ENGINE = MergeTree ORDER BY tuple()");
    db.ok("INSERT INTO t SELECT 'a value of some length ' || toString(number) AS s, (s, 1) FROM numbers(60000)");
    assert_eq!(db.ok("SELECT uniqExact(a), uniqExact(b.1) FROM t"), ["60000\t60000"]);
    assert!(db.store.written().len() < 60, "{} blocks", db.store.written().len());
}

#[test]
fn a_text_of_a_number_without_room_is_null_where_there_is_null() {
    let db = Db::new();
    db.ok("CREATE TABLE t (a Int32, n Nullable(Int32)) ENGINE = Memory");
    db.ok("INSERT INTO t VALUES ('99999999999', '99999999999')");
    assert_eq!(db.ok("SELECT n IS NULL AND a = 1215752191 FROM t"), ["1"]);
}

#[test]
fn a_decimal_takes_no_more_digits_than_it_has() {
    let db = Db::new();
    db.ok("CREATE TABLE t (d Decimal(4, 2), n Nullable(Decimal(4, 2))) ENGINE = Memory");
    for row in ["(12345, 0)", "(0, 12345)", "('123.4', 0)", "(0, '123.4')"] {
        assert_eq!(db.code(&format!("INSERT INTO t VALUES {row}")), 69, "{row}");
    }
    db.ok("INSERT INTO t VALUES (99.99, '99.99')");
    assert_eq!(db.ok("SELECT count() FROM t"), ["1"]);
}
