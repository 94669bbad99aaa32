//! Clauses and statements: answers that chDB 26.9 gives, and what is refused, by name.

use crate::support::Db;

fn table() -> Db {
    let db = Db::new();
    db.ok(
        "CREATE TABLE t (a UInt32, s String, f Float64, l LowCardinality(String)) ENGINE = MergeTree ORDER BY (s, a)",
    );
    db.ok("INSERT INTO t SELECT number, toString(number % 3), if(number % 2 = 0, -0., 0.), toString(number % 4) FROM numbers(20)");
    db
}

#[test]
fn limit_by() {
    let db = table();
    for (sql, want) in [
        ("SELECT s, a FROM t ORDER BY s, a LIMIT 1 BY s", "0 0|1 1|2 2"),
        ("SELECT s, a FROM t ORDER BY s, a LIMIT 2 OFFSET 1 BY s", "0 3|0 6|1 4|1 7|2 5|2 8"),
        ("SELECT s, a FROM t ORDER BY s, a LIMIT 1 BY s LIMIT 2", "0 0|1 1"),
        ("SELECT s, a FROM t ORDER BY a DESC LIMIT 1 BY s, l LIMIT 3 OFFSET 1", "0 18|2 17|1 16"),
        ("SELECT f, a FROM t ORDER BY a LIMIT 1 BY f", "-0 0|0 1"),
        ("SELECT l, a FROM t ORDER BY a LIMIT 1 BY l", "0 0|1 1|2 2|3 3"),
        ("SELECT a FROM t ORDER BY a LIMIT 3 BY 1", "0|1|2|3|4|5|6|7|8|9|10|11|12|13|14|15|16|17|18|19"),
        ("SELECT DISTINCT ON (s) s, a FROM t ORDER BY s, a", "0 0|1 1|2 2"),
        ("SELECT s, sum(a) FROM (SELECT s, a FROM t ORDER BY a LIMIT 2 BY s) GROUP BY s ORDER BY s", "0 3|1 5|2 7"),
        ("SELECT a FROM (SELECT a, s FROM t ORDER BY a LIMIT 1 BY s) WHERE a > 0 ORDER BY a", "1|2"),
        ("SELECT number FROM numbers(10) LIMIT 1 BY number % 2", "0|1"),
    ] {
        assert_eq!(db.ok(sql).join("|").replace('\t', " "), want, "{sql}");
    }
    let error = db.blocks(
        "SELECT number FROM numbers(10000000) LIMIT 1 BY number FORMAT Null",
        &[("max_memory_usage", "20000000")],
    );
    assert_eq!(error.unwrap_err().code as i32, 241);
}

#[test]
fn statements_tell_what_is() {
    let db = Db::new();
    db.ok("CREATE TABLE t (a UInt32 DEFAULT 5, b UInt32 MATERIALIZED a + 1, c UInt32 ALIAS a + 2, d String CODEC(ZSTD(3)), \
           e String COMMENT 'hello') ENGINE = MergeTree PARTITION BY a % 10 ORDER BY (a, d) PRIMARY KEY a COMMENT 'tab'");
    db.ok("INSERT INTO t (d) VALUES ('x')");
    assert_eq!(db.ok("SELECT * FROM t"), ["5\tx\t"]);
    assert_eq!(db.ok("SELECT a, b, c, d FROM t"), ["5\t6\t7\tx"]);
    let described = db.ok("DESCRIBE t");
    assert_eq!(described[0], "a\tUInt32\tDEFAULT\t5\t\t\t");
    assert_eq!(described[3], "d\tString\t\t\t\tZSTD(3)\t");
    assert_eq!(described[4], "e\tString\t\t\thello\t\t");
    assert_eq!(db.ok("DESCRIBE TABLE t SETTINGS describe_compact_output = 1")[1], "b\tUInt32");
    assert_eq!(db.ok("DESCRIBE (SELECT 1 AS x, 'a' AS y)"), ["x\tUInt8\t\t\t\t\t", "y\tString\t\t\t\t\t"]);
    assert_eq!(db.ok("SHOW TABLES"), ["t"]);
    assert_eq!(db.ok("SHOW TABLES LIKE 'x%'"), Vec::<String>::new());
    assert_eq!(db.ok("EXISTS t"), ["1"]);
    assert_eq!(db.ok("EXISTS TABLE nope"), ["0"]);
    assert_eq!(db.ok("EXISTS DATABASE default"), ["1"]);
    db.ok("SET max_block_size = 77");
    assert_eq!(db.ok("SHOW SETTING max_block_size"), ["77"]);
    db.ok("TRUNCATE TABLE t");
    assert_eq!(db.ok("SELECT count() FROM t"), ["0"]);
    db.ok("DROP TABLE t");
    assert_eq!(db.code("SELECT * FROM t"), 60);
}

#[test]
fn what_is_missing_is_refused_by_name() {
    let db = table();
    for (sql, name) in [
        ("EXPLAIN QUERY TREE SELECT 1", "EXPLAIN QUERY TREE"),
        ("CREATE TABLE x (a UInt32) ENGINE = GraphiteMergeTree ORDER BY a", "GraphiteMergeTree"),
        ("CREATE TABLE x (a JSON) ENGINE = MergeTree ORDER BY tuple()", "JSON"),
        ("CREATE MATERIALIZED VIEW mv REFRESH EVERY 1 DAY TO t AS SELECT * FROM t", "REFRESH"),
    ] {
        let error = db.rows(sql).expect_err(sql);
        assert!(error.code as i32 == 48 && error.message.contains(name), "{sql}: {error}");
    }
    assert_eq!(db.code("SELECT 1 UNION SELECT 2"), 558);
    assert_eq!(db.code("SELECT 1 SETTINGS result_overflow_mode = 'foo'"), 145);
}

/// Functions that only plans are made of are no part of the language, whatever the number of arguments.
#[test]
fn internal_functions_do_not_exist_for_queries() {
    let db = Db::new();
    for sql in ["SELECT __coerce(1)", "SELECT __coerce(1, 2)", "SELECT __fromBits(1, 2)", "SELECT __fromEntries(1, 2)"]
    {
        assert_eq!(db.code(sql), 46, "{sql}");
    }
}

/// A chain of calls is bound in time that grows with its length: operands are moved, not copied at each level.
#[test]
fn long_chains_of_calls_are_bound() {
    let db = Db::new();
    let chain = vec!["number"; 900].join(" + ");
    assert_eq!(db.ok(&format!("SELECT {chain} FROM numbers(3)")).join("|"), "0|900|1800");
}

/// The first rows by arrays with NULL in them are those of the whole order, also where they come last.
#[test]
fn limits_over_nulls_within_values() {
    let db = Db::new();
    for (sql, want) in [
        ("SELECT if(number < 150000, [1, NULL], [1, 5]) AS a FROM numbers(300000) ORDER BY a LIMIT 1", "[1,5]"),
        (
            "SELECT if(number < 150000, [1, 5], [1, NULL]) AS a FROM numbers(300000) ORDER BY a DESC NULLS FIRST LIMIT 1",
            "[1,NULL]",
        ),
    ] {
        assert_eq!(db.ok(sql).join("|"), want, "{sql}");
    }
}

/// A date is no member of integers that are too small for its number.
#[test]
fn dates_among_small_integers() {
    let db = Db::new();
    let sql = "SELECT toInt8(33) IN (toDate('2026-03-01')), toInt16(20513) IN (toDate('2026-03-01')), \
               toUInt8(64) IN (toDateTime('2026-03-01 12:00:00')), toInt8(1) IN (toDate32('1970-01-02'))";
    assert_eq!(db.ok(sql).join("|"), "0\t1\t0\t1");
    // The other way round.
    let sql = "SELECT toDateTime(4294967295) IN (18446744073709551615), toDate(65535) IN (70000), toDate(0) IN (-1), toDate(5) IN (5)";
    assert_eq!(db.ok(sql).join("|"), "0\t0\t0\t1");
    for member in ["-1", "5.", "toInt32(5)"] {
        assert_eq!(db.code(&format!("SELECT toDateTime(5) IN ({member})")), 53, "{member}");
    }
}

/// Statements that ClickHouse refuses, by its codes.
#[test]
fn wrong_statements_have_clickhouses_codes() {
    let db = table();
    for (sql, code) in [
        // Ternaries inside of each other stand in parentheses.
        ("SELECT 1 ? 2 : 0 ? 3 : 4", 62),
        ("SELECT 1 ? 1 ? 2 : 3 : 4", 62),
        ("SELECT upper(a = 0 ? 'a' : a = 1 ? 'b' : 'c') FROM t", 62),
        ("SELECT least(toUInt64(1), 1.5)", 43),
        ("SELECT greatest(count(), 0.5) FROM t", 43),
        ("SELECT least(toInt64(-1), toUInt8(5), 1.5)", 386),
        ("SELECT count() FROM (SELECT 1 AS a) JOIN (SELECT 1 AS a) AS b USING a", 206),
        ("SELECT count() FROM t JOIN numbers(2) ON a = number", 206),
        ("SELECT count() FROM t, numbers(2)", 206),
        ("SELECT (toDecimal32(1.5, 2), 1) = (100000000, 1)", 407),
        ("SELECT arrayMap(x -> (x + 1 AS y) * y, [1, 2]), y", 47),
        ("SELECT arrayMap(x -> (x + 1 AS y) * y, [1]), arrayMap(x -> y * x, [1])", 47),
        ("SELECT if(1, toDateTime(a, 'UTC'), toDateTime(a, 'Asia/Tokyo')) FROM t", 0),
        ("SELECT if(0, toDateTime(a, 'UTC'), toDateTime(a, 'Asia/Tokyo')) FROM t", 48),
        ("SELECT arrayMap(x -> sum(x), [1]) FROM t", 10),
        ("WITH x -> x * 2 AS twice SELECT twice(1, 2)", 36),
        ("WITH (x -> f(x)) AS f SELECT f(1)", 1),
        ("WITH (x -> sum(x)) AS f SELECT f(count()) FROM t", 184),
        ("WITH (x -> x + 1) AS one_more SELECT one_more FROM t", 47),
        ("WITH (x -> x + a) AS f SELECT * FROM (SELECT f(1) FROM numbers(1))", 47),
        ("CREATE TABLE g (a UInt8) ENGINE = MergeTree ORDER BY a SETTINGS index_granularity = 0", 36),
        ("CREATE TABLE g (a UInt8) ENGINE = MergeTree ORDER BY a SETTINGS index_granularity = 16", 0),
    ] {
        match code {
            0 => drop(db.ok(sql)),
            code => assert_eq!(db.code(sql), code, "{sql}: {:?}", db.rows(sql)),
        }
    }
    db.ok("SELECT count() FROM t JOIN numbers(2) ON a = number SETTINGS joined_subquery_requires_alias = 0");
}

/// What WITH FILL, WITH TIES, INTERSECT and GROUP BY refuse, by ClickHouse's codes.
#[test]
fn wrong_clauses_have_clickhouses_codes() {
    let db = table();
    for (sql, code) in [
        ("SELECT a FROM t LIMIT 1 WITH TIES", 476),
        ("SELECT a FROM t LIMIT 1.5", 440),
        ("SELECT a FROM t LIMIT '3'", 440),
        ("SELECT a FROM t LIMIT 0.5 OFFSET -1", 48),
        ("SELECT a FROM t LIMIT 0.5 BY s", 48),
        ("SELECT 1, 2 INTERSECT SELECT 1", 596),
        ("SELECT 1 EXCEPT SELECT 1 SETTINGS except_default_mode = ''", 558),
        ("SELECT s, count() FROM t GROUP BY GROUPING SETS ((s), ()) WITH TOTALS", 48),
        ("SELECT s, count() FROM t GROUP BY s WITH ROLLUP WITH TOTALS HAVING s = '1'", 48),
        ("SELECT a FROM t WITH TOTALS", 48),
        ("SELECT grouping(a) FROM t", 184),
        ("SELECT max(grouping(s)) FROM t GROUP BY s", 184),
        ("SELECT grouping(a) FROM t GROUP BY s", 36),
        ("SELECT a FROM t ORDER BY a WITH FILL STEP 0", 475),
        ("SELECT a FROM t ORDER BY a WITH FILL STEP -1", 475),
        ("SELECT a FROM t ORDER BY a DESC WITH FILL STEP 1", 475),
        ("SELECT a FROM t ORDER BY a WITH FILL FROM 7 TO 3", 475),
        ("SELECT a FROM t ORDER BY a WITH FILL FROM -1", 475),
        ("SELECT a FROM t ORDER BY a WITH FILL STEP 0.5", 475),
        ("SELECT a FROM t ORDER BY a WITH FILL STEP a", 475),
        ("SELECT a FROM t ORDER BY a WITH FILL FROM 1 STALENESS 3", 475),
        ("SELECT s FROM t ORDER BY s WITH FILL", 475),
        ("SELECT l FROM t ORDER BY l WITH FILL", 475),
        ("SELECT a, s FROM t ORDER BY a WITH FILL INTERPOLATE (a)", 475),
        ("SELECT a, s FROM t ORDER BY a WITH FILL INTERPOLATE (z)", 47),
        ("SELECT toDate(a) AS d FROM t ORDER BY d WITH FILL STEP INTERVAL 1 HOUR", 475),
        // ClickHouse lets the column wrap around.
        ("SELECT toUInt8(a) AS n FROM t ORDER BY n WITH FILL TO 300", 475),
    ] {
        assert_eq!(db.code(sql), code, "{sql}: {:?}", db.rows(sql));
    }
}

/// ClickHouse passes over it and may fill without end, so no script can ask it.
#[test]
fn staleness_in_a_finer_unit_is_refused() {
    let db = Db::new();
    let filled = |time: &str, staleness: &str| {
        format!("SELECT {time} AS t FROM numbers(1) ORDER BY t WITH FILL STALENESS INTERVAL {staleness}")
    };
    assert_eq!(db.code(&filled("toDateTime(number)", "3000 MILLISECOND")), 48);
    assert_eq!(db.code(&filled("toDateTime64(number, 2)", "3000 MILLISECOND")), 48);
    assert_eq!(db.ok(&filled("toDateTime(number)", "3 SECOND")).len(), 3);
    assert_eq!(db.ok(&filled("toDateTime64(number, 3)", "3000 MILLISECOND")).len(), 3);
}

/// Rows are made as they are read, and what is made of them is held to the query's limits.
#[test]
fn filling_ends_with_its_reader_and_its_limits() {
    // Each look at the clock takes a millisecond.
    let db = Db::with_step(1_000_000);
    let endless = "SELECT number AS n FROM numbers(1) ORDER BY n WITH FILL TO 9000000000000000000";
    assert_eq!(db.ok(&format!("{endless} LIMIT 3")).join("|"), "0|1|2");
    let late = db.blocks(&format!("SELECT count() FROM ({endless})"), &[("max_execution_time", "0.5")]);
    assert_eq!(late.unwrap_err().code as i32, 159);
    let many =
        db.blocks(&format!("SELECT length(groupArray(n)) FROM ({endless})"), &[("max_memory_usage", "20000000")]);
    assert!(matches!(many.unwrap_err().code as i32, 241 | 396));
}

/// Operators that keep rows do so within the query's memory.
#[test]
fn kept_rows_are_held_of_the_querys_memory() {
    let db = Db::new();
    for sql in [
        "SELECT number FROM numbers(10000000) LIMIT 0.5",
        "SELECT number FROM numbers(10000000) LIMIT -1 BY number",
        "SELECT number FROM numbers(10000000) EXCEPT SELECT number FROM numbers(10000000)",
    ] {
        let error = db.blocks(&format!("{sql} FORMAT Null"), &[("max_memory_usage", "20000000")]);
        assert!(matches!(error.as_ref().unwrap_err().code as i32, 241 | 396), "{sql}: {error:?}");
    }
    // The last rows alone are kept.
    let sql = "SELECT number FROM numbers(10000000) LIMIT -2";
    let last = db.blocks(sql, &[("max_memory_usage", "20000000")]).unwrap();
    assert_eq!(crate::support::lines(&last).join("|"), "9999998|9999999");
}
