//! Settings have their effect, or are refused by name: answers that chDB 26.9 gives.

use crate::support::{Db, lines};
use olly_query::settings::{Effect, all};

/// Rows of a statement in one line, or the code it fails with.
fn told(db: &Db, sql: &str) -> String {
    match db.rows(sql) {
        Ok(rows) => rows.join("|").replace('\t', " "),
        Err(e) => format!("code {}", e.code as i32),
    }
}

#[test]
fn settings_of_a_subquery_hold_for_it() {
    let db = Db::new();
    db.ok("CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a");
    db.ok("INSERT INTO t SELECT number FROM numbers(5)");
    for (sql, want) in [
        ("SELECT count() FROM (SELECT number FROM numbers(10) SETTINGS limit = 3)", "3"),
        ("SELECT number FROM (SELECT number FROM numbers(10) LIMIT 5 SETTINGS limit = 3, offset = 1)", "1|2|3"),
        ("SELECT number FROM (SELECT number FROM numbers(10) SETTINGS limit = 2) SETTINGS limit = 5", "0|1"),
        ("SELECT number FROM (SELECT number FROM numbers(10) SETTINGS limit = 5) SETTINGS limit = 2", "0|1"),
        ("SELECT count() FROM (SELECT number FROM numbers(10)) SETTINGS limit = 3", "10"),
        ("SELECT number FROM numbers(9) WHERE number IN (SELECT number FROM numbers(9) SETTINGS offset = 7)", "7|8"),
        ("SELECT (SELECT number FROM numbers(10) SETTINGS limit = 1)", "0"),
        ("WITH a AS (SELECT number FROM numbers(10) SETTINGS limit = 3) SELECT count() FROM a", "3"),
        ("SELECT number FROM numbers(4) LIMIT 3 SETTINGS limit = 3, offset = 2", "2"),
        ("SELECT getSetting('limit') SETTINGS limit = 3", "0"),
        ("SELECT * FROM (SELECT getSetting('max_block_size') SETTINGS max_block_size = 3)", "3"),
        (
            "WITH a AS (SELECT getSetting('max_block_size') x) SELECT x = 3 FROM (SELECT * FROM a SETTINGS max_block_size = 3)",
            "0",
        ),
        ("SELECT a FROM (SELECT a FROM t SETTINGS additional_table_filters = {'t': 'a > 2'}) ORDER BY a", "3|4"),
        (
            "SELECT a FROM (SELECT a FROM t SETTINGS additional_table_filters = {'t': 'a > 2'}) ORDER BY a \
             SETTINGS additional_table_filters = {'t': 'a < 2'}",
            "3|4",
        ),
        ("SELECT a FROM (SELECT a FROM t) ORDER BY a SETTINGS additional_table_filters = {'t': 'a > 2'}", "3|4"),
        ("SELECT * FROM (SELECT number FROM numbers(10) SETTINGS max_rows_to_read = 3)", "code 158"),
        ("SELECT 1 UNION SELECT 1 SETTINGS union_default_mode = 'DISTINCT'", "1"),
        ("SELECT * FROM (SELECT 1 UNION SELECT 1) SETTINGS union_default_mode = 'ALL'", "1|1"),
        ("SELECT * FROM (SELECT 1 UNION SELECT 1 SETTINGS union_default_mode = 'ALL')", "code 558"),
        ("SELECT 1 SETTINGS union_default_mode = 'all'", "code 557"),
        ("SELECT * FROM (SELECT 1 SETTINGS max_result_rows = 1, max_threads = 1)", "1"),
    ] {
        assert_eq!(told(&db, sql), want, "{sql}");
    }
}

#[test]
fn limits_at_the_end_of_a_union_are_the_union_s() {
    let db = Db::new();
    let (a, b) = ("SELECT number FROM numbers(4)", "SELECT number + 100 FROM numbers(4)");
    let sorted = |sql: &str| {
        let mut rows = db.rows(sql).map_err(|e| e.code as i32)?;
        rows.sort();
        Ok::<_, i32>(rows.len())
    };
    for (sql, want) in [
        (format!("{a} UNION ALL {b} SETTINGS limit = 5"), Ok(5)),
        (format!("{a} UNION ALL {b} SETTINGS offset = 3"), Ok(5)),
        (format!("{a} SETTINGS limit = 1 UNION ALL {b}"), Ok(5)),
        (format!("{a} SETTINGS limit = 1 UNION ALL {b} SETTINGS limit = 2"), Err(36)),
        (format!("SELECT * FROM ({a} UNION ALL {b} SETTINGS offset = 3)"), Ok(5)),
        (format!("SELECT * FROM ({a} UNION ALL ({b} UNION ALL SELECT 7 SETTINGS limit = 3))"), Ok(7)),
        (format!("SELECT * FROM ({a} UNION ALL {b}) SETTINGS limit = 3"), Ok(3)),
    ] {
        assert_eq!(sorted(&sql), want, "{sql}");
    }
}

#[test]
fn limits_that_are_no_count_are_refused() {
    let db = Db::new();
    for (value, want) in [
        ("-3", "code 48"),
        ("0.5", "code 48"),
        ("2.5", "code 440"),
        ("'abc'", "code 36"),
        ("'1e0'", "0"),
        ("0", "0|1|2"),
    ] {
        assert_eq!(told(&db, &format!("SELECT number FROM numbers(3) SETTINGS limit = {value}")), want, "{value}");
    }
    assert_eq!(told(&db, "SELECT number FROM numbers(3) SETTINGS offset = -1"), "code 48");
}

#[test]
fn the_default_engine_is_made_or_refused() {
    let db = Db::new();
    let create = "CREATE TABLE t (a UInt8) ORDER BY a";
    for (engine, want) in [("Memory", "code 36"), ("None", "code 119"), ("ReplicatedMergeTree", "")] {
        db.ok(&format!("SET default_table_engine = '{engine}'"));
        assert_eq!(told(&db, create), want, "{engine}");
    }
    assert!(db.ok("SHOW CREATE TABLE t")[0].contains("ENGINE = ReplicatedMergeTree"));
    for engine in ["Foo", "GraphiteMergeTree"] {
        assert_eq!(db.code(&format!("SET default_table_engine = '{engine}'")), 36);
    }
}

#[test]
fn ddl_is_prohibited_for_good() {
    let db = Db::new();
    db.ok("CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a");
    db.ok("SET allow_ddl = 0");
    for sql in [
        "CREATE TABLE u (a UInt8) ENGINE = MergeTree ORDER BY a",
        "CREATE DATABASE d",
        "DROP TABLE t",
        "TRUNCATE TABLE t",
        "SET allow_ddl = 1",
        "SET allow_ddl = DEFAULT",
        "SELECT 1 SETTINGS allow_ddl = 1",
    ] {
        assert_eq!(db.code(sql), 392, "{sql}");
    }
    db.ok("INSERT INTO t VALUES (1)");
    assert_eq!(db.ok("SELECT a FROM t SETTINGS allow_ddl = 0"), ["1"]);
}

#[test]
fn large_tables_are_not_dropped_by_accident() {
    let db = Db::new();
    db.ok("CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a");
    db.ok("INSERT INTO t SELECT 1 FROM numbers(1000)");
    db.ok("SET max_table_size_to_drop = 1");
    for sql in ["DROP TABLE t", "TRUNCATE TABLE t", "DROP DATABASE default"] {
        assert_eq!(db.code(sql), 359, "{sql}");
    }
    db.ok("SET max_table_size_to_drop = 0");
    db.ok("DROP TABLE t");
}

#[test]
fn extremes_are_those_of_each_column() {
    let db = Db::new();
    let extremes = |sql: &str| -> Vec<String> {
        db.block_on(async {
            let query = olly_query::engine::QueryText {
                sql: sql.as_bytes().to_vec(),
                settings: vec![("extremes".into(), "1".into())],
                ..Default::default()
            };
            let olly_query::engine::Execution::Rows(mut rows) = db.engine.execute(&db.session, query).await.unwrap()
            else {
                panic!("{sql}")
            };
            while rows.next().await.unwrap().is_some() {}
            rows.extremes().iter().flat_map(|b| lines(std::slice::from_ref(b))).collect()
        })
    };
    for (column, least, greatest) in [
        ("number", "0", "2"),
        ("toString(12 - number)", "10", "12"),
        ("if(number = 1, nan, toFloat64(number))", "0", "2"),
        ("materialize(nan)", "nan", "nan"),
        ("NULL", "\\N", "\\N"),
        ("nullIf(number, 0)", "1", "2"),
        ("nullIf(number, number)", "\\N", "\\N"),
        ("[nullIf(number, 0)]", "[1]", "[2]"),
        ("(number, 2 - number)", "(0,0)", "(2,2)"),
        ("(number, nullIf(number, 1), [2 - number])", "(0,0,[0])", "(2,2,[2])"),
        ("tuple()", "()", "()"),
        ("map('a', number)", "{'a':0}", "{'a':2}"),
        ("toLowCardinality(toString(number))", "0", "2"),
        ("toLowCardinality(nullIf(toString(number), '0'))", "1", "2"),
        ("toFixedString(toString(number), 1)", "0", "2"),
        ("toDateTime(number, 'UTC')", "1970-01-01 00:00:00", "1970-01-01 00:00:02"),
        ("toDateTime64(number, 1, 'UTC')", "1970-01-01 00:00:00.0", "1970-01-01 00:00:02.0"),
        ("toDate(number)", "1970-01-01", "1970-01-03"),
        ("CAST(number + 1, 'Enum8(\\'b\\' = 1, \\'a\\' = 2, \\'0\\' = 3)')", "b", "0"),
        ("toDecimal32(number, 2)", "0", "2"),
        ("number = 1", "0", "1"),
        ("toIPv4(if(number = 0, '5.6.7.8', '11.2.3.4'))", "5.6.7.8", "11.2.3.4"),
        ("toIPv6(if(number = 0, '::1:1', '::2:0'))", "::0.1.0.1", "::0.2.0.0"),
        (
            "toUUID(if(number = 0, '00000000-0000-0001-0000-000000000009', '00000000-0000-0002-0000-000000000001'))",
            "00000000-0000-0002-0000-000000000001",
            "00000000-0000-0001-0000-000000000009",
        ),
        ("toIntervalDay(number)", "0", "2"),
        ("emptyArrayUInt8()", "[]", "[]"),
        ("toInt64(number) - 1", "-1", "1"),
    ] {
        assert_eq!(extremes(&format!("SELECT {column} FROM numbers(3)")), [least, greatest], "{column}");
    }
    assert_eq!(extremes("SELECT number FROM numbers(100000) ORDER BY number DESC LIMIT 2"), ["99998", "99999"]);
    assert_eq!(extremes("SELECT number FROM numbers(3) WHERE number > 5"), Vec::<String>::new());
}

#[test]
fn functions_write_texts_as_the_formats_do() {
    let db = Db::new();
    let value = "(toUInt64(7), 1 / 0, toDecimal32(1.5, 3), 'a/b', map('a', 1), toDateTime(0, 'UTC'))";
    for (settings, want) in [
        ("max_threads = 1", r#"[7,null,1.5,"a\\/b",{"a":1},"1970-01-01 00:00:00"]"#),
        ("output_format_json_quote_64bit_integers = 1", r#"["7",null,1.5,"a\\/b",{"a":1},"1970-01-01 00:00:00"]"#),
        ("output_format_json_quote_denormals = 1", r#"[7,"inf",1.5,"a\\/b",{"a":1},"1970-01-01 00:00:00"]"#),
        ("output_format_json_escape_forward_slashes = 0", r#"[7,null,1.5,"a/b",{"a":1},"1970-01-01 00:00:00"]"#),
        ("date_time_output_format = 'iso'", r#"[7,null,1.5,"a\\/b",{"a":1},"1970-01-01T00:00:00Z"]"#),
    ] {
        assert_eq!(db.ok(&format!("SELECT toJSONString({value}) SETTINGS {settings}")), [want], "{settings}");
    }
    let iso = "SETTINGS date_time_output_format = 'iso', output_format_decimal_trailing_zeros = 1";
    let sql =
        format!("SELECT toString((toDateTime(0, 'UTC'), toDecimal32(1.5, 3))), toString(toDateTime(0, 'UTC')) {iso}");
    assert_eq!(db.ok(&sql), ["(\\'1970-01-01T00:00:00Z\\',1.500)\t1970-01-01 00:00:00"]);
}

#[test]
fn a_table_s_window_stores_a_repeated_block_once() {
    let db = Db::new();
    let count = |settings: &str, insert: &str| {
        db.ok(&format!("CREATE TABLE t (a UInt8) ENGINE = {settings}"));
        db.ok(&format!("INSERT INTO t {insert} VALUES (1)"));
        db.ok(&format!("INSERT INTO t {insert} VALUES (1)"));
        let rows = db.ok("SELECT count() FROM t").concat();
        db.ok("DROP TABLE t");
        rows
    };
    let window = "MergeTree ORDER BY a SETTINGS non_replicated_deduplication_window = 100";
    assert_eq!(count("MergeTree ORDER BY a", ""), "2");
    assert_eq!(count(window, ""), "1");
    assert_eq!(count(window, "SETTINGS deduplicate_insert = 'disable'"), "2");
    assert_eq!(count("ReplicatedMergeTree ORDER BY a", ""), "1");
    assert_eq!(count("ReplicatedMergeTree ORDER BY a SETTINGS replicated_deduplication_window = 0", ""), "2");
    let wrong =
        "CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a SETTINGS non_replicated_deduplication_window = 'x'";
    assert_eq!(db.code(wrong), 27);
}

/// Names that settings of tables, or a column of log packets, have too.
const OF_TABLES_TOO: &[&str] = &[
    "allow_suspicious_indices",
    "lightweight_mutation_projection_mode",
    "max_compress_block_size",
    "min_compress_block_size",
    "parts_to_delay_insert",
    "parts_to_throw_insert",
    "priority",
];

/// A setting that is said to work is read by name somewhere, and one that is said to be without effect is not.
#[test]
fn settings_that_work_are_read() {
    fn sources(folder: &std::path::Path, out: &mut String) {
        for entry in std::fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                sources(&path, out);
            } else if path.extension().is_some_and(|e| e == "rs") {
                out.push_str(&std::fs::read_to_string(path).unwrap());
            }
        }
    }
    let root = std::path::Path::new("..");
    let mut text = String::new();
    for folder in ["bind", "ddl", "engine", "exec", "insert", "plan"] {
        sources(&root.join("query/src").join(folder), &mut text);
    }
    sources(&root.join("compat-clickhouse/src"), &mut text);
    for setting in all() {
        let read = text.contains(&format!("\"{}\"", olly_query::settings::kept_name(setting.name)));
        match setting.effect {
            Effect::Works => assert!(read, "{} works, but nothing reads it", setting.name),
            Effect::Accepted if OF_TABLES_TOO.contains(&setting.name) => {}
            Effect::Accepted => assert!(!read, "{} is read, and said to be without effect", setting.name),
            Effect::DefaultOnly | Effect::Only(_) => {}
        }
    }
}
