"""Calls whose memory or time is the product of two inputs, each of which is small."""
import random
import time

import pytest

from lib.wait import running, until
from test_long_texts import refused
from test_otlp_http import logs, post
from test_repeated_values import small  # noqa: F401


def times(text, n):
    return ", ".join([text] * n)


@pytest.mark.parametrize("call", [
    f"quantilesResample({times('0.5', 2000)}, 0, {{n}}, 1)(number, number) FROM numbers(1)",
    f"quantilesTDigestForEach({times('0.5', 2000)})(range({{n}} + number)) FROM numbers(1)",
    f"corrMatrixResample(0, {{n}}, 1)({times('number', 101)}) FROM numbers(1)",
    "groupConcat(repeat('a', 100000))(number) FROM numbers({n})",
], ids=lambda call: call[:16])
def test_aggregates_ask_for_what_their_parameters_make(small, call):
    small.query(f"SELECT {call.format(n=10)} FORMAT Null")
    refused(small, f"SELECT {call.format(n=100_000)} FORMAT Null")


def test_large_states_of_few_bytes_are_counted_as_they_come(small):
    call = f"arrayReduce('corrMatrixResample(0, 10000, 1)', {times('a', 301)})"
    refused(small, f"SELECT {call} FROM (SELECT range(materialize(10000)) AS a)", max_memory_usage=80_000_000)


def long(text, thousands):
    return f"repeat(repeat(materialize('{text}'), 1000), {thousands})"


@pytest.mark.parametrize("call", [
    "arrayMap(x -> sipHash64(repeat('ab', 1000000), x), range(materialize(100000)))",
    f"multiSearchFirstIndex({long('a', 20000)}, arrayMap(x -> toString(x), range(50000)))",
    f"cutURLParameter('http://a/?' || {long('a', 20000)}, {[f'b{i}' for i in range(5000)] * 3})",
    f"hasAnyTokens({long('a ', 2000)}, repeat('b ', 100000))",
    f"arrayReduce('corrMatrix', {times('a', 500)}) FROM (SELECT arrayWithConstant(20000, materialize(1)) AS a)",
], ids=lambda call: call[:12])
def test_work_ends_with_its_query(small, call):
    """The client hears of the deadline in any case."""
    refused(small, f"SELECT {call}", 159, max_execution_time=0.5)
    until(small.is_idle, limit=10, what="the end of the work")


@pytest.mark.parametrize("call", [
    "substringUTF8(text, 4000000 + number % 9, 1)",
    "replaceAll(text, 'ä' || repeat('ä', 99 + number % 1), '')",
    "sipHash128(text, number)",
], ids=lambda call: call[:10])
def test_short_texts_of_a_long_constant_end_with_their_query(small, call):
    sql = f"WITH repeat(repeat('ä', 1000), 5000) AS text SELECT {call} FROM numbers(1000000) FORMAT Null"
    refused(small, sql, 159, max_execution_time=0.5)
    until(small.is_idle, limit=3, what="the end of the work")


@pytest.mark.parametrize("call, wanted", [
    (f"length(trimLeft({long('a', 500)} || 'c', repeat('b', 1000000) || 'a'))", 1),
    (f"length(extractKeyValuePairs({long('a', 500)} || ':b', ':', repeat(',', 500000)))", 1),
    (f"length(extract({long('a', 1000)} || 'd', 'a' || repeat('c{{0}}', 10000) || 'd'))", 2),
    ("multiSearchAny(materialize('a'), [repeat('a', 200000)])", 0),
    ("multiSearchAnyCaseInsensitive(materialize(repeat('A', 400)), ['b', repeat('a', 300), 'B'])", 1),
], ids=lambda value: str(value)[:20])
def test_long_constants_are_not_gone_through_for_each_byte(small, call, wanted):
    assert small.query(f"SELECT {call}", max_execution_time=5) == f"{wanted}\n"


# Thousands of ways through it stay open, and no automaton has room for all that they may be.
WIDE = "'(?:[ab]*a[ab]{900}){9}[^ab]'"
MIXED = "arrayStringConcat(arrayMap(x -> if(sipHash64(x) % 2, 'a', 'b'), range(materialize({}))))"


@pytest.mark.parametrize("call", [
    f"match(s, {WIDE})",
    f"countMatches(s, {WIDE})",
    f"extractAll(s, {WIDE})",
    f"splitByRegexp({WIDE}, s)",
    f"multiMatchAnyIndex(s, [{WIDE}])",
    "extract(s, '((?:[ab]*){1000})' || repeat('(?:[ab]*){1000}', 4))",
], ids=lambda call: call[:16])
def test_one_search_ends_with_its_query(small, call):
    refused(small, f"SELECT {call} FROM (SELECT repeat({MIXED.format(100_000)}, 40) AS s) FORMAT Null", 159, max_execution_time=1)
    until(small.is_idle, limit=5, what="the end of the work")


@pytest.mark.parametrize("structure, errors", [("'a String', ", 0), ("'a String', ", 10), ("", 0)], ids=["read", "errors allowed", "inferred"])
def test_a_search_of_the_format_regexp_ends_with_its_query(small, structure, errors):
    line = f"repeat({MIXED.replace('materialize', '').format(10_000)}, 100)"
    refused(small, f"SELECT * FROM format(Regexp, {structure}{line})", 159, max_execution_time=1,
            format_regexp=f"({WIDE[1:-1]})", input_format_allow_errors_num=errors)
    until(small.is_idle, limit=5, what="the end of the work")


def test_many_searches_end_with_their_query(small):
    rows = f"(SELECT substring(mixed, number + 1, 9000) AS s FROM numbers(1000) AS n, (SELECT {MIXED.format(10_000)} AS mixed) AS t)"
    refused(small, f"SELECT match(s, {WIDE}) FROM {rows} FORMAT Null", 159, max_execution_time=1)
    until(small.is_idle, limit=10, what="the end of the work")


@pytest.mark.parametrize("call, wanted", [
    ("match(s, p)", "1"),
    ("match(s, p || '!')", "0"),
    ("countMatches(s, p)", "2"),
    ("extractAllGroups(s, p)", "[['ab','12'],['é','3']]"),
    ("regexpPosition(s, p, 1, 2)", "2000008"),
    (r"replaceAll(replaceRegexpAll(s, p, '\\2\\1'), ' ', '')", "12ab;3é"),
    ("length(extract(s, '(?:x{1000})?( +ab)'))", "1000002"),
], ids=lambda value: value[:16])
def test_a_wide_pattern_finds_its_matches_in_a_long_text(small, call, wanted):
    text = "repeat(materialize(' '), 1000000) || 'ab=12;' || repeat(' ', 1000000) || ' é=3'"
    assert small.query(f"WITH {text} AS s, '([a-zé]{{1,300}})=([0-9]{{1,300}})' AS p SELECT {call}", fmt="TSVRaw") == f"{wanted}\n"


def test_an_automaton_is_asked_for(small):
    refused(small, "SELECT multiSearchAny(materialize('a'), arrayMap(x -> repeat(toString(x), 1000), range(2000)))")
    # Few and short needles get a table for each of their bytes.
    sql = "SELECT multiSearchAny(materialize('a'), arrayMap(x -> arrayStringConcat(arrayMap(y -> char(cityHash64(x, y) % 256), range(256))), range(100)))"
    assert small.query(sql) == "0\n"
    refused(small, sql, max_memory_usage=16 << 20)


@pytest.mark.parametrize("needles", [
    "arrayMap(x -> repeat('a', x + 2), range(200)) || arrayMap(x -> toString(x) || repeat('a', 240), range(4000))",
    "arrayMap(x -> char(x, 128 + intDiv(x, 256) % 16, intDiv(x, 4096)), range(4096 * 60)) || ['aa']",
], ids=["end each other", "begin in many ways"])
def test_an_automaton_takes_no_more_than_it_asks_for(small, needles):
    assert small.query(f"SELECT multiSearchAny(arrayJoin(['baab', 'aba']), {needles})") == "1\n0\n"


@pytest.mark.parametrize("link", [" INTERSECT SELECT 1", " EXCEPT SELECT 2", " UNION DISTINCT SELECT 1 UNION ALL SELECT 2"], ids=str.strip)
def test_a_chain_of_set_operations_is_no_deeper_than_the_stack(small, link):
    assert small.query(f"SELECT min(x) FROM (SELECT 1 AS x{link * 20})") == "1\n"
    refused(small, f"SELECT 1{link * 3000}", 167)


def each(text, n, between=", "):
    return between.join(text.replace("#", str(i)) for i in range(n))


@pytest.mark.parametrize("value, key", [("count()", "text"), ("count()", "toFixedString(text, 1000000)"), ("groupArray(text)", "number")])
def test_a_wide_row_is_asked_for_in_all_its_sets(small, value, key):
    sql = f"repeat(toString(number), n) AS text SELECT {value} FROM numbers(3) GROUP BY CUBE({key}, {each('number + 1#', 10)}) FORMAT Null"
    refused(small, f"WITH 1000000 AS n, {sql}")


def test_many_sets_count_all_rows_of_a_batch_that_is_cut(small):
    groups = f"SELECT count() AS c FROM numbers(3000) GROUP BY CUBE({each('(number + #) % 2', 8)})"
    assert small.query(f"SELECT count(), sum(c) FROM ({groups})") == f"{2 * 256 - 1}\t{3000 * 256}\n"


@pytest.mark.parametrize("sql", ["SELECT min(a), max(a) FROM t FORMAT Null", "SELECT a FROM t FORMAT Null SETTINGS extremes = 1"], ids=["max", "extremes"])
def test_the_items_of_an_array_that_is_kept_are_asked_for(small, sql):
    rows = "t AS (SELECT range(n + number) AS a FROM numbers(3))"
    small.query(f"WITH 1000 AS n, {rows} {sql}")
    refused(small, f"WITH 15000000 AS n, {rows} {sql}")


@pytest.mark.parametrize("name", ["uniq", "max"])
def test_a_window_over_a_long_text_ends_with_its_query(small, name):
    refused(small, f"SELECT {name}(repeat(repeat('a', 1000), 4000)) OVER () FROM numbers(1000000) FORMAT Null", 159, max_execution_time=1)
    until(small.is_idle, limit=5, what="the end of the work")


@pytest.mark.parametrize("matchers", [each("COLUMNS('x#')", 5000), "* " + each("EXCEPT('x#.*y')", 3000, " ")], ids=["COLUMNS", "EXCEPT"])
def test_many_patterns_over_many_columns_end_with_their_query(small, matchers):
    refused(small, f"SELECT 1, {matchers} FROM (SELECT {each('1 c#', 8000)}) FORMAT Null", 159, max_execution_time=1)
    until(small.is_idle, limit=3, what="the end of the work")


def test_rows_that_are_filled_in_are_cut_by_their_many_columns(small):
    small.query(f"SELECT number AS n, materialize(({times(repr('a'), 6000)})) FROM numbers(1) ORDER BY n WITH FILL TO 8200 FORMAT Null")


@pytest.mark.parametrize("sql", [
    "SELECT number AS k, range(toUInt32({n} + number)) AS a FROM numbers(1) ORDER BY k WITH FILL TO 3 INTERPOLATE (a AS a)",
    "SELECT 1 FROM values(range(toUInt32(materialize({n}))))",
    "SELECT length((SELECT range(toUInt32({n} + number)) FROM numbers(1)))",
    "SELECT anyHeavy(range(toUInt32({n} + number))) FROM numbers(1)",
    "SELECT groupArraySorted(1)(range(toUInt32({n} + number))) FROM numbers(1)",
    "SELECT firstNonDefault(range(toUInt32({n} + number)), [1]) FROM numbers(1)",
    "SELECT length(arraySort(arrayMap(x -> range(toUInt8(250 + x % 2)), range(intDiv({n}, 140) + number)))) FROM numbers(1)",
    "SELECT [toUInt8(number)] IN (SELECT CAST(range(toUInt32(intDiv({n}, 14) * 9 + number)) AS Array(UInt8)) FROM numbers(1)) FROM numbers(1)",
], ids=["INTERPOLATE", "values", "subquery", "anyHeavy", "groupArraySorted", "firstNonDefault", "many short ones", "IN"])
def test_the_items_of_an_array_that_becomes_a_value_are_asked_for(small, sql):
    small.query(f"{sql.format(n=1000)} FORMAT Null")
    refused(small, f"{sql.format(n=14_000_000)} FORMAT Null")


def test_wide_values_of_short_texts_are_asked_for(small):
    sql = "SELECT count() FROM values('a FixedString(1000000)', {}) SETTINGS allow_suspicious_fixed_string_types = 1"
    assert small.query(sql.format(times("'a'", 3))) == "3\n"
    refused(small, sql.format(times("'a'", 3000)))


@pytest.mark.parametrize("sql", [
    f"CREATE TABLE t (`{'n' * 100_000}` Nested({each('c# Int8', 12000)})) ENGINE = Memory",
    f"CREATE TABLE t (n Nested({each('c# Int8', 990)}) COMMENT '{'x' * 200_000}') ENGINE = Memory",
], ids=["name", "comment"])
def test_what_the_elements_of_a_nested_repeat_is_asked_for(small, sql):
    refused(small, sql)


def test_bodies_of_functions_in_a_definition_are_asked_for(small):
    small.query(f"CREATE FUNCTION wide AS x -> [{times('x', 20000)}]")
    refused(small, f"CREATE TABLE t (a Int8, {each('b# DEFAULT wide(a)', 900)}) ENGINE = Memory", max_memory_usage=50_000_000)


def chain(n, kind):
    return ", ".join(f"c{i + 1} Int8 {kind} c{i}" for i in range(n))


@pytest.mark.parametrize("columns, sql", [
    ("c Int8", f"CREATE TABLE u ({each('c# ALIAS 1', 15000)}, c Int8) ENGINE = Memory"),
    ("c Int8", f"CREATE TABLE u (c0 Int8, {chain(9000, 'ALIAS')}) ENGINE = Memory"),
    (each("c# Int8", 990), f"ALTER TABLE t {times('UPDATE c1=c1+1 WHERE 1', 9000)}"),
    (f"c0 Int8, {chain(400, 'DEFAULT')}", f"ALTER TABLE t {each('CLEAR COLUMN c# IN PARTITION 1', 400)}"),
], ids=["untyped", "chain", "UPDATE", "CLEAR"])
def test_the_checks_of_a_long_definition_end_with_their_statement(small, columns, sql):
    small.query(f"CREATE TABLE t (a Int8, {columns}) ENGINE = MergeTree PARTITION BY a ORDER BY a")
    before = small.cpu_seconds()
    refused(small, sql, "(159|161)", max_execution_time=1)
    until(small.is_idle, limit=10, what="the end of the work")
    assert small.cpu_seconds() - before < 3


def test_definitions_have_a_share_of_the_memory(small):
    small.query(f"CREATE TABLE t (n Nested({each('c# Int8', 900)}) COMMENT '{'x' * 10_000}') ENGINE = Memory")
    for copy in "uv":
        small.query(f"CREATE TABLE {copy} AS t")
    refused(small, "CREATE TABLE w AS t", 290)
    small.query("DROP TABLE u")
    small.query("CREATE TABLE w AS t")


def test_conditions_side_by_side_are_no_deeper_than_the_stack(small):
    def none_of(first, n):
        return " AND ".join(f"number != {i}" for i in range(first, first + n))

    # The first and the last condition each leave out a row.
    assert small.query(f"SELECT count() FROM numbers(3) WHERE number != 0 AND {none_of(3, 1500)} AND number != 2") == "1\n"
    rows = "numbers(3)"
    for level in range(40):
        rows = f"(SELECT * FROM {rows} WHERE {none_of(2 + level * 900, 900)})"
    assert small.query(f"SELECT count() FROM {rows} AS a, numbers(1) AS b", max_query_size=10**7, max_ast_elements=0) == "2\n"


def steps(first, each, n):
    """WITH of queries that each read the one before; the last is `c{n}`."""
    return f"WITH c0 AS (SELECT {first} FROM numbers(3)), " + ", ".join(f"c{i + 1} AS (SELECT {each} FROM c{i} AS c)" for i in range(n))


def test_a_condition_over_deep_expressions_of_many_subqueries(small):
    sums = steps("number AS x", "c.x" + "+1" * 900 + " AS x", 30)
    assert small.query(f"{sums} SELECT x FROM c30 WHERE x > 27001", max_ast_elements=0) == "27002\n"


def test_a_condition_does_not_double_with_each_subquery(small):
    both = steps("number AS x, number + 1 AS y", "c.x + c.y AS x, bitXor(c.x, c.y) AS y", 24)
    assert small.query(f"{both} SELECT count() FROM c24 WHERE x > 1", max_execution_time=10) == "3\n"


def test_a_type_is_no_deeper_than_the_stack_of_its_writer(small):
    def tuples(n):
        return f"SELECT {'tuple(' * n}number{')' * n} AS x FROM numbers(1) FORMAT Parquet"

    assert small.query(tuples(300)).startswith("PAR1")
    refused(small, tuples(700), 167)


def doubled(rows="numbers(3)"):
    return steps("number AS x", "c.x + c.x AS x", 30).replace("numbers(3)", rows)


def test_what_is_followed_down_to_a_scan_does_not_grow_with_each_subquery(small):
    sums = steps("number AS x", "c.x" + "+1" * 900 + " AS x", 90)
    assert small.query(f"{sums} SELECT x FROM c90 ORDER BY x LIMIT 1", max_ast_elements=0) == "81000\n"
    assert small.query(f"{doubled()} SELECT x FROM c30 ORDER BY x DESC LIMIT 1", max_execution_time=5) == f"{2**31}\n"
    small.query("CREATE TABLE t ENGINE = MergeTree PARTITION BY number ORDER BY () AS SELECT number FROM numbers(3)")
    assert small.query(f"{doubled('t')} SELECT max(x) FROM c30", max_partitions_to_read=5, max_execution_time=5) == f"{2**31}\n"


def test_a_condition_that_has_to_go_below_subqueries_is_refused_where_they_double_it(small):
    totals = doubled("(SELECT number FROM numbers(3) GROUP BY number WITH TOTALS)")
    refused(small, f"{totals} SELECT x FROM c30 WHERE x > 1", 168, max_execution_time=5)
    small.query("CREATE TABLE t ENGINE = ReplacingMergeTree ORDER BY number AS SELECT number FROM numbers(3)")
    small.query(f"CREATE VIEW v AS {doubled('t FINAL')} SELECT x FROM c30")
    small.query("CREATE TABLE m (x UInt64) ENGINE = Merge(default, '^v$')")
    refused(small, "SELECT x FROM m FINAL PREWHERE x > 1", 168, max_execution_time=5)


def test_joins_are_not_told_a_long_column_once_for_each_condition(small):
    rows = f"(SELECT greatest({times('a.number', 900)}) AS x FROM numbers(3) AS a JOIN numbers(3) AS b ON a.number = b.number)"
    conditions = " AND ".join(f"x != {i}" for i in range(1, 8000))
    assert small.query(f"SELECT count() FROM {rows} WHERE {conditions}", max_ast_elements=0) == "1\n"


def test_choices_between_texts_do_not_double_their_buffers(small):
    texts = "repeat(toString(number), 20) AS x, repeat(toString(number + 1), 20) AS y"
    both = steps(texts, "least(c.x, c.y) AS x, greatest(c.x, c.y) AS y", 30)
    assert small.query(f"{both} SELECT max(x), max(y) FROM c30", max_execution_time=5) == f"{'2' * 20}\t{'3' * 20}\n"


@pytest.mark.parametrize("rows", [
    "SELECT number FROM numbers(3) GROUP BY number WITH TOTALS",
    "SELECT number, count() OVER (PARTITION BY number) FROM numbers(3)",
], ids=["totals", "window"])
def test_conditions_on_keys_are_no_deeper_than_the_stack(small, rows):
    conditions = " AND ".join(f"number != {i}" for i in [0, *range(3, 30_000), 2])
    assert small.query(f"SELECT number FROM ({rows}) WHERE {conditions}", max_query_size=10**7, max_ast_elements=0).split()[0] == "1"


def differs(column, n):
    return " AND ".join(f"{column} != 'v{i}'" for i in range(n))


def test_many_conditions_keep_none_from_the_scan_that_guards_or_prunes(db):
    texts = ", ".join(f"{name} String" for name in "abcdefg")
    db.query(f"CREATE TABLE many (ts UInt32, kind String, s String, {texts}) ORDER BY ts")
    db.query("INSERT INTO many (ts, kind, s) SELECT number, if(number % 2, 'http', 'db'), if(number % 2, '200', 'x') FROM numbers(100000)")
    db.query("OPTIMIZE TABLE many FINAL")
    view = f"(SELECT ts, kind, toUInt16(s) AS code, concat({times('a, b, c, d, e, f, g', 10)}) AS k FROM many)"
    for sql, wanted in [
        (f"SELECT sum(code) FROM {view} WHERE kind = 'http' AND {differs('k', 300)} AND ts < 100", 10000),
        (f"SELECT count() FROM (SELECT * FROM many WHERE {differs('b', 502)}) WHERE ts < 100 AND {differs('a', 500)}", 100),
        (f"SELECT count() FROM (SELECT *, row_number() OVER (PARTITION BY a, ts) AS n FROM many) WHERE {differs('a', 50)} AND ts < 100 AND n = 1", 100),
        (f"SELECT count() FROM (SELECT toString(number) AS a, if(number % 2, '200', 'x') AS s FROM numbers(100)) "
         f"WHERE {differs('a', 1001)} AND toUInt16OrNull(s) > 0 AND toUInt16(s) > 5", 50),
    ]:
        assert db.one(sql, max_rows_to_read=50000) == wanted, sql[:80]


def fan(server, n, source, target):
    """So many views that each make 10 KB of a row."""
    for i in range(n):
        server.query(f"CREATE MATERIALIZED VIEW v{i} TO {target} AS SELECT {i} AS k, repeat(toString(length(Body) % 10), 10000) AS s FROM {source}")


def test_views_end_once_they_have_made_more_than_an_entry_holds(small):
    small.query("CREATE TABLE t (Body String) ENGINE = MergeTree ORDER BY ()")
    small.query("CREATE TABLE wide (k UInt8, s String) ENGINE = MergeTree ORDER BY k")
    fan(small, 70, "t", "wide")
    refused(small, "INSERT INTO t SELECT '' FROM numbers(1000)", 396)
    assert small.query("SELECT (SELECT count() FROM t), count() FROM wide") == "0\t0\n"


@pytest.mark.parametrize("engine, rows", [("Null", 0), ("ReplacingMergeTree ORDER BY k", 20)])
def test_rows_of_views_that_no_table_keeps_do_not_wait_for_the_others(small, engine, rows):
    small.query("CREATE TABLE t (Body String) ENGINE = Null")
    small.query(f"CREATE TABLE wide (k UInt8, s String) ENGINE = {engine}")
    fan(small, 20, "t", "wide")
    small.query("INSERT INTO t SELECT '' FROM numbers(1000)", max_memory_usage=150_000_000)
    assert small.query("SELECT count() FROM wide") == f"{rows}\n"


def test_rows_that_wait_for_their_views_are_held(small):
    small.query("CREATE TABLE wide (k UInt8, s String) ENGINE = Null")
    small.query("CREATE MATERIALIZED VIEW counts ENGINE = MergeTree ORDER BY () AS SELECT count() AS n FROM wide")
    fan(small, 70, "otel_logs", "wide")
    insert = "INSERT INTO otel_logs (Timestamp, Body) SELECT now(), '' FROM numbers({})"
    refused(small, insert.format(1000))
    assert post(small, "/v1/logs", logs("fan", *[time.time_ns()] * 1000).SerializeToString())[0] == 429
    small.query(insert.format(10))
    assert small.query("SELECT (SELECT count() FROM otel_logs), sum(n) FROM counts") == "10\t700\n"


def test_the_texts_of_a_key_are_counted_once_for_each_column_below_it(small):
    sql = "SELECT materialize('a') AS a0, materialize('b') AS b0 FROM numbers(300000)"
    for i in range(45):
        sql = f"SELECT least(a{i}, b{i}) AS a{i + 1}, greatest(a{i}, b{i}) AS b{i + 1} FROM ({sql})"
    assert small.query(f"SELECT a45, count() FROM ({sql}) GROUP BY a45", max_execution_time=60) == "a\t300000\n"


@pytest.mark.parametrize("clause", ["ORDER BY a", "GROUP BY ROLLUP(a)"])
def test_keys_of_deep_arrays_are_refused_before_they_are_encoded(small, clause):
    def keys(levels):
        return f"SELECT {'[' * levels}x{']' * levels} AS a FROM (SELECT arrayJoin(range(40)) AS x) {clause} FORMAT Null"

    small.query(keys(50))
    refused(small, keys(370))


def test_the_pattern_of_a_merge_table_asks_for_memory_where_its_rows_are_counted(small):
    small.query(f"CREATE TABLE m (x UInt8) ENGINE = Merge(default, '{'a' * 40_000}')")
    counted = "SELECT total_rows FROM system.tables WHERE name = 'm'"
    for sql in (counted, "DROP TABLE IF EMPTY m"):
        refused(small, sql, max_memory_usage=10_000_000)
    assert small.query(counted) == "0\n"
    small.query("DROP TABLE m", max_memory_usage=10_000_000)


def test_patterns_of_names_ask_for_memory_and_end_with_their_query(small):
    letters = r"\\pL" * 2000
    for sql in (f"SELECT COLUMNS('{letters}')", f"SELECT * EXCEPT '{letters}' FROM numbers(1)", f"SELECT * FROM merge('{letters}')",
                f"SHOW TABLES LIKE '{'a_' * 30000}'"):
        refused(small, sql, max_memory_usage=10_000_000)
    name = "".join(random.Random(1).choices("ab", k=200_000))
    refused(small, f"SELECT 1, COLUMNS('(a|b|ab)*a{'[ab]{1000}' * 5}c') FROM (SELECT 1 AS {name})", 159, max_execution_time=0.2)
    until(lambda: not running(small, text="COLUMNS"), 5, "the search's end")
