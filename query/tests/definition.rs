//! Data definition: what the store is told. The answers themselves are compared with chDB's (`tests/clients/test_ddl.py`).

use crate::support::Db;

/// Rows of views stand in the block of the rows that they are made of: all of them are stored or none.
#[test]
fn a_view_s_rows_are_in_the_block_of_the_insert() {
    let db = Db::new();
    db.ok("CREATE TABLE s (k UInt8, v UInt64) ENGINE = MergeTree ORDER BY k");
    db.ok("CREATE TABLE sums (k UInt8, v UInt64) ENGINE = MergeTree ORDER BY k");
    db.ok("CREATE MATERIALIZED VIEW m TO sums AS SELECT k, sum(v) AS v FROM s GROUP BY k");
    db.ok("CREATE MATERIALIZED VIEW mm ENGINE = MergeTree ORDER BY n AS SELECT count() AS n FROM sums");
    let before = db.store.written().len();
    db.ok("INSERT INTO s SELECT number % 3, number FROM numbers(100000) SETTINGS max_threads = 1");
    let blocks = db.store.written().split_off(before);
    let rows: Vec<Vec<usize>> = blocks.iter().map(|b| b.sections.iter().map(|s| s.batch.rows).collect()).collect();
    assert_eq!(rows, [[100_000, 3, 1]]);
    assert_eq!(db.ok("SELECT k, v FROM m ORDER BY k LIMIT 1"), ["0\t1666683333"]);
    // What fails in a view leaves nothing.
    db.ok("CREATE MATERIALIZED VIEW bad TO sums AS SELECT toUInt8(throwIf(k = 9)) AS k FROM s");
    assert_eq!(db.code("INSERT INTO s VALUES (1, 1), (9, 9)"), 395);
    assert_eq!(db.ok("SELECT count() FROM s"), ["100000"]);
}

/// A column keeps its id through a new name; one of another type is another column, which reads the old one's values.
#[test]
fn columns_have_ids() {
    let db = Db::new();
    db.ok("CREATE TABLE t (a UInt8, b String) ENGINE = MergeTree ORDER BY a");
    db.ok("INSERT INTO t VALUES (1, '10'), (2, '20')");
    db.ok("ALTER TABLE t RENAME COLUMN b TO c");
    db.ok("ALTER TABLE t MODIFY COLUMN c UInt16, ADD COLUMN d UInt16 DEFAULT c + 1");
    db.ok("INSERT INTO t (a, c) VALUES (3, 30)");
    assert_eq!(db.ok("SELECT * FROM t ORDER BY a"), ["1\t10\t11", "2\t20\t21", "3\t30\t31"]);
    assert_eq!(db.code("ALTER TABLE t MODIFY COLUMN a UInt16"), 524);
    db.ok("ALTER TABLE t DROP COLUMN d, ADD COLUMN d String");
    assert_eq!(db.ok("SELECT a, d, c FROM t WHERE c > 15 ORDER BY a"), ["2\t\t20", "3\t\t30"]);
    db.ok("ALTER TABLE t MODIFY COLUMN c String");
    assert_eq!(db.ok("SELECT c FROM t ORDER BY a"), ["10", "20", "30"]);
    db.ok("INSERT INTO t VALUES (4, 'x', 'y')");
    assert_eq!(db.code("ALTER TABLE t MODIFY COLUMN c UInt8"), 6);
    assert_eq!(db.ok("SELECT toTypeName(c) FROM t LIMIT 1"), ["String"]);
}

/// The text of SHOW CREATE makes the same table again.
#[test]
fn a_table_s_text_makes_the_table() {
    let db = Db::new();
    for sql in [
        "CREATE TABLE t (a UInt8 DEFAULT 1 COMMENT 'x', d Date, b Array(String) CODEC(ZSTD), INDEX i a TYPE set(3)) ENGINE = MergeTree PARTITION BY a % 2 ORDER BY (a, length(b)) TTL d + INTERVAL 1 DAY SETTINGS index_granularity = 100 COMMENT 'c'",
        "CREATE TABLE t (`a b` Tuple(x UInt8, y Map(String, UInt8)), c EPHEMERAL 5, e UInt8, CONSTRAINT k CHECK e > 1) ENGINE = Memory",
        "CREATE VIEW t AS WITH x AS (SELECT 1 AS a) SELECT a FROM x UNION ALL SELECT 2",
    ] {
        db.ok(sql);
        let text = db.ok("SHOW CREATE TABLE t").join("\n").replace("\\n", "\n").replace("\\'", "'");
        db.ok("DROP TABLE t");
        db.ok(&text);
        assert_eq!(db.ok("SHOW CREATE TABLE t").join("\n").replace("\\n", "\n").replace("\\'", "'"), text);
        db.ok("DROP TABLE t");
    }
}

/// Tables that stand for each other are errors, however they are used, and a table of engine Merge is none of its own tables.
#[test]
fn tables_that_lead_back_to_themselves() {
    let db = Db::new();
    db.ok("CREATE TABLE m_rows (a UInt8) ENGINE = MergeTree ORDER BY a");
    db.ok("INSERT INTO m_rows VALUES (1)");
    db.ok("CREATE TABLE m_all AS m_rows ENGINE = Merge(currentDatabase(), '^m_')");
    assert_eq!(db.ok("SELECT a FROM m_all"), ["1"]);
    db.ok("CREATE TABLE m_more AS m_rows ENGINE = Merge(currentDatabase(), '^m_')");
    db.ok("CREATE TABLE x (a UInt8) ENGINE = Distributed(default, currentDatabase(), y)");
    let back = "CREATE TABLE y (a UInt8) ENGINE = Distributed(default, currentDatabase(), x)";
    assert_eq!(db.code(back), 269);
    for sql in ["SELECT a FROM m_all", "SELECT a FROM merge('^m_')"] {
        assert_eq!(db.code(sql), 306, "{sql}");
    }
}

/// chDB has no cluster to compare with.
#[test]
fn a_distributed_table_reads_an_alias_of_columns_that_it_has_not() {
    let db = Db::new();
    db.ok("CREATE TABLE l (a UInt8, b UInt8, c UInt16 ALIAS a + b, d UInt32 ALIAS c * 2) ENGINE = Memory");
    db.ok("INSERT INTO l VALUES (1, 2), (3, 4)");
    db.ok("CREATE TABLE x (a UInt8, c UInt16) ENGINE = Distributed(default, currentDatabase(), l)");
    assert_eq!(db.ok("SELECT a, c, _shard_num FROM x WHERE c > 3"), ["3\t7\t1"]);
    db.ok("CREATE TABLE y (d UInt32) ENGINE = Distributed(default, currentDatabase(), l)");
    assert_eq!(db.ok("SELECT * FROM y ORDER BY d"), ["6", "14"]);
    assert_eq!(db.code("SELECT b FROM x"), 47);
}

#[test]
fn a_distributed_table_tells_the_partitions_of_its_table() {
    let db = Db::new();
    db.ok("CREATE TABLE l (a UInt8, b UInt8) ENGINE = MergeTree PARTITION BY a ORDER BY b");
    db.ok("INSERT INTO l VALUES (1, 2), (3, 4)");
    db.ok("CREATE TABLE one AS l ENGINE = Distributed(default, currentDatabase(), l)");
    assert_eq!(db.ok("SELECT _partition_id, * FROM one ORDER BY b"), ["1\t1\t2", "3\t3\t4"]);
    db.ok("CREATE TABLE two AS l ENGINE = Distributed(test_cluster_two_shards, currentDatabase(), l)");
    assert_eq!(db.ok("SELECT _shard_num, * FROM two WHERE _partition_id = '3' ORDER BY 1"), ["1\t3\t4", "2\t3\t4"]);
}

/// ClickHouse refuses a table without its database there.
#[test]
fn a_table_as_cluster_reads_the_table_that_it_writes() {
    let db = Db::new();
    db.ok("CREATE TABLE l (a UInt8) ENGINE = Memory");
    db.ok("CREATE TABLE r AS cluster(default, l)");
    let shown = db.ok("SHOW CREATE TABLE r").concat();
    assert!(shown.contains("default.l"), "{shown}");
}
