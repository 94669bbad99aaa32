//! What joins keep is held of the query's memory, and ARRAY JOIN makes few rows at once.

use crate::support::Db;

#[test]
fn what_a_join_keeps_is_held() {
    let db = Db::new();
    let wide = "(SELECT number, concat(toString(number), repeat('x', 1000)) AS s FROM numbers(100000)) AS b";
    let few =
        "(SELECT number % 10 AS number, concat(toString(number), repeat('x', 1000)) AS s FROM numbers(100000)) AS b";
    for (join, table, code) in [
        ("ANY LEFT JOIN", wide, 241),
        // One row of each key is kept.
        ("ANY LEFT JOIN", few, 0),
        ("SEMI LEFT JOIN", wide, 241),
        ("SEMI LEFT JOIN", few, 0),
        ("PASTE JOIN", wide, 241),
    ] {
        let on = if join == "PASTE JOIN" { "" } else { "ON a.number = b.number" };
        let sql =
            format!("SELECT max(b.s) FROM numbers(10) AS a {join} {table} {on} SETTINGS max_memory_usage = 20000000");
        assert_eq!(db.code(&sql), code, "{sql}: {:?}", db.rows(&sql).err());
    }
    let closest = "SELECT max(b.s) FROM numbers(10) AS a ASOF JOIN (SELECT 1 AS k, number, concat(toString(number), repeat('x', 1000)) AS s FROM numbers(100000)) AS b \
                   ON b.k = a.number AND b.number <= a.number SETTINGS max_memory_usage = 20000000";
    assert_eq!(db.code(closest), 241);
    let keyless = "SELECT count() FROM numbers(1000000) AS a CROSS JOIN numbers(1000000) AS b WHERE a.number + b.number = 7 \
                   SETTINGS max_memory_usage = 4000000";
    assert_eq!(db.code(keyless), 241);
    let recursive = "WITH RECURSIVE t AS (SELECT 1::UInt64 AS n, materialize(repeat('x', 1000000)) AS s UNION ALL \
                     SELECT n + 1, concat(s, 'y') FROM t WHERE n < 100) SELECT count() FROM t SETTINGS max_memory_usage = 20000000";
    assert_eq!(db.code(recursive), 241);
}

#[test]
fn a_few_rows_keep_only_their_partners_of_a_large_table() {
    let db = Db::new();
    let wide = "(SELECT number, concat(toString(number), repeat('x', 300)) AS s FROM numbers(200000)) AS b";
    for (left, code) in [
        ("numbers(10)", 0),
        ("(SELECT number FROM numbers(1000000) ORDER BY number % 1000, number LIMIT 10)", 0),
        // More than the plan expects.
        ("(SELECT arrayJoin(range(number * 100, number * 100 + 100)) AS number FROM numbers(2000))", 241),
    ] {
        let on = "ON a.number = b.number SETTINGS max_memory_usage = 30000000";
        for join in ["ANY LEFT", "ANY INNER", "SEMI LEFT"] {
            let sql = format!("SELECT max(b.s) FROM {left} AS a {join} JOIN {wide} {on}");
            assert_eq!(db.code(&sql), code, "{sql}: {:?}", db.rows(&sql).err());
        }
    }
}

#[test]
fn rows_that_do_not_fit_are_not_read_ahead_of_a_large_table() {
    let sql = "SELECT sum(v) FROM (SELECT concat(toString(number), repeat('x', 100)) AS s FROM numbers(100000)) AS a ANY LEFT JOIN \
               (SELECT concat(toString(number), repeat('x', 100)) AS s, number AS v FROM numbers(200000) WHERE number < 10) AS b USING s \
               SETTINGS max_memory_usage = 12000000";
    assert_eq!(Db::new().ok(sql), ["45"]);
}

#[test]
fn wide_values_are_asked_for_before_they_are_copied_or_made() {
    let db = Db::new();
    // An array of 800 KB for each row that meets it, and texts of up to a gigabyte.
    for sql in [
        "SELECT max(arraySum(b.a)) FROM numbers(8192) AS x ANY LEFT JOIN (SELECT 0 AS k, range(100000) AS a) AS b \
         ON x.number * 0 = b.k SETTINGS max_memory_usage = 60000000",
        "SELECT length(s) FROM generateRandom('s String', 1, 1073741824) LIMIT 1 SETTINGS max_memory_usage = 60000000",
    ] {
        assert_eq!(db.code(sql), 241, "{sql}");
    }
}

#[test]
fn an_array_beside_a_joined_one_is_copied_for_few_rows_at_once() {
    let db = Db::new();
    // 3,000 copies of three arrays of 24 KB each.
    let sql = "SELECT count(), sum(length(b)) FROM (SELECT range(3000) AS a, arrayMap(x -> x + number, range(3000)) AS b FROM numbers(3)) \
               ARRAY JOIN a SETTINGS max_memory_usage = 60000000";
    assert_eq!(db.ok(sql), ["9000\t27000000"]);
    // And 3,000 copies of three texts of 100 KB.
    let sql = "SELECT count(), sum(length(f)) FROM (SELECT toFixedString(toString(number), 100000) AS f, range(3000) AS a FROM numbers(3)) \
               ARRAY JOIN a SETTINGS max_memory_usage = 60000000";
    assert_eq!(db.ok(sql), ["9000\t900000000"]);
}

#[test]
fn an_endless_recursion_gives_the_rows_that_are_asked_for() {
    let db = Db::new();
    let endless = "WITH RECURSIVE t AS (SELECT 1::UInt64 AS n UNION ALL SELECT n + 1 FROM t) SELECT";
    let depth = "SETTINGS max_recursive_cte_evaluation_depth = 20";
    assert_eq!(db.ok(&format!("{endless} n FROM t LIMIT 3 {depth}")), ["1", "2", "3"]);
    assert_eq!(db.code(&format!("{endless} max(n) FROM t {depth}")), 306);
}
