"""Rows that share one wide value are small where they are stored, and gigabytes where each has a copy: they are read, sorted,
written and changed within the server's memory."""
import contextlib
import struct
import time
import urllib.request

import pytest
from opentelemetry.proto.collector.logs.v1.logs_service_pb2 import ExportLogsServiceRequest

from lib.memory import Peak
from lib.server import QueryError
from lib.stored import held, of_groups
from lib.wait import running, until

BUDGET_MIB = 512
WIDE = "x" * 500_000


@pytest.fixture
def small(own):
    server = own("--memory", f"{BUDGET_MIB}MiB").start()
    yield server
    assert server.peak_mib() < BUDGET_MIB * 5 // 4


def first_bytes(server, sql, size=4 << 20):
    """Of an answer that is not read to its end. Its query has given its memory back when this returns."""
    with contextlib.closing(server.client()) as client:
        client.send(sql, query_id="left")
        response = client.connection.getresponse()
        assert response.status == 200, response.read()
        first = response.read(size)
    until(lambda: not running(server, "left"), what="the end of the query that was left")
    return first


@pytest.mark.parametrize("items", ["arrayWithConstant(n, text)", "arrayMap(x -> text, range(n))", "arrayResize([text], n, text)", "[(1, arrayWithConstant(n, toLowCardinality(text)))]"])
def test_an_array_whose_items_share_a_text_is_not_copied_beyond_the_memory(small, items):
    for use in ("a", "toString(a)", "toJSONString(a)", "any(a)", "uniqExact(a)", "number FROM numbers(2) ORDER BY arraySlice(a, 1, n - number)"):
        sql = f"repeat('b', 20000) AS text, {items} AS a SELECT {use}"
        small.query(f"WITH 500 AS n, {sql}")
        with pytest.raises(QueryError, match="Code: 241"):
            small.query(f"WITH 50000 AS n, {sql}")


SAME, OTHERS = ", ".join("a" * 40), ", ".join(f"arrayPushBack(a, '{i}')" for i in range(40))


@pytest.mark.parametrize("use", [f"uniqExact({SAME}) FROM t", f"countDistinctIf({SAME}, 1) FROM t", f"entropy({SAME}) FROM t", f"{SAME} FROM t", f"1 FROM t ORDER BY {OTHERS}",
                                 f"uniq({SAME}) FROM t", f"partitionId({SAME}) FROM t", f"concatAssumeInjective({SAME}) FROM t",
                                 f"({SAME}) IN (SELECT {SAME.replace('a', 'emptyArrayString()')}) FROM t"], ids=lambda use: use[:9])
def test_many_arrays_that_share_a_text_are_asked_for_together(small, use):
    sql = f"t AS (SELECT arrayWithConstant(n, repeat(toString(number), 20000)) AS a FROM numbers(2)) SELECT {use}"
    small.query(f"WITH 10 AS n, {sql}")
    with pytest.raises(QueryError, match="Code: 241"):
        small.query(f"WITH 2000 AS n, {sql}")


def test_many_aggregates_of_a_wide_row_ask_one_by_one(small):
    kept = ", ".join(f"length(anyIf(a, number != {i + 1}))" for i in range(40))
    sql = f"SELECT {kept} FROM (SELECT number, arrayWithConstant(n, repeat(toString(number), 20000)) AS a FROM numbers(1))"
    small.query(f"WITH 10 AS n {sql}")
    with pytest.raises(QueryError, match="Code: 241"):
        small.query(f"WITH 2000 AS n {sql}")


def test_a_wide_text_in_every_row(small):
    """More than a query's memory in one granule; few enough rows to be read in their order after OPTIMIZE."""
    small.query("CREATE TABLE w (i UInt32, s String) ORDER BY i")
    small.query("INSERT INTO w SELECT number, repeat('x', 40000) FROM numbers(9000)")
    text = "x" * 40_000
    for _ in range(2):
        assert small.query("SELECT s FROM w LIMIT 1") == f"{text}\n"
        assert small.query("SELECT * FROM w ORDER BY i DESC LIMIT 2") == f"8999\t{text}\n8998\t{text}\n"
        assert small.query("SELECT count(), sum(i), min(s) = max(s) FROM w WHERE s LIKE 'x%'") == "9000\t40495500\t1\n"
        assert first_bytes(small, "SELECT * FROM w ORDER BY i").startswith(f"0\t{text}\n1\t{text}\n".encode())
        small.query("OPTIMIZE TABLE w FINAL")
    small.query("ALTER TABLE w UPDATE s = concat(s, 'y') WHERE i % 5 = 0")
    assert small.query("SELECT endsWith(s, 'y') AS y, count() FROM w GROUP BY y ORDER BY y") == "0\t7200\n1\t1800\n"


@pytest.mark.parametrize("attributes, scope, value, wanted", [
    ({"k": WIDE}, "", "ResourceAttributes['k']", WIDE),
    ({"service.name": WIDE[:300_000]}, "", "ServiceName", WIDE[:300_000]),
    ({}, WIDE, "ScopeName", WIDE),
    ({f"k{i}": "v" for i in range(2000)}, "", "arrayStringConcat(mapValues(ResourceAttributes))", "v" * 2000),
], ids=["attribute", "service", "scope", "many attributes"])
def test_one_sender_does_not_make_the_logs_unreadable(small, attributes, scope, value, wanted):
    request, now, rows = ExportLogsServiceRequest(), time.time_ns(), 12_000
    resource = request.resource_logs.add()
    for key, text in attributes.items():
        resource.resource.attributes.add(key=key).value.string_value = text
    logs = resource.scope_logs.add()
    logs.scope.name = scope
    for i in range(rows):
        logs.log_records.add(time_unix_nano=now + i).body.string_value = str(i)
    sent = urllib.request.Request(f"http://{small.address['otlp-http']}/v1/logs", request.SerializeToString(), {"Content-Type": "application/x-protobuf"})
    urllib.request.urlopen(sent, timeout=60).close()
    # In memtables, then in a part.
    for _ in range(2):
        last = small.query("SELECT * FROM otel_logs ORDER BY Timestamp DESC LIMIT 10").splitlines()
        assert len(last) == 10 and f"\t{rows - 1}\t" in last[0]
        assert small.query(f"SELECT {value} FROM otel_logs WHERE Body = '7'") == f"{wanted}\n"
        assert first_bytes(small, f"SELECT {value} FROM otel_logs").startswith(f"{wanted}\n{wanted}\n".encode())
        assert small.query("SELECT count() FROM (SELECT * FROM otel_logs) WHERE NOT ignore(*)") == f"{rows}\n"
        small.query("OPTIMIZE TABLE otel_logs FINAL")


@pytest.mark.parametrize("rows, value", [
    (15_000, "concat(toString(number), repeat('x', 40000))"),
    (1200, "map('a', concat(toString(number), repeat('x', 500000)))"),
    (15_000, "materialize(repeat('x', 40000))"),
])
def test_wide_rows_are_sorted(small, rows, value):
    """More than the server's memory where each has its own."""
    sort = f"SELECT number, {value} AS v FROM numbers({rows}) ORDER BY number DESC"
    assert small.query(f"SELECT count(), any(number) FROM ({sort}) WHERE NOT ignore(v)") == f"{rows}\t{rows - 1}\n"


TEXT = "concat(toString(number), repeat('x', 200000)) AS s"


@pytest.mark.parametrize("streamed, kept, on, pairs", [
    (f"SELECT number, {TEXT} FROM numbers(4000)", "SELECT number FROM numbers(4000)", "a.number = b.number", 4000),
    ("SELECT number FROM numbers(4000000)", f"SELECT number, {TEXT} FROM numbers(100)", "if(a.number % 1000 = 0, a.number % 7, 100) = b.number", 4000),
], ids=["streamed", "kept"])
def test_wide_rows_are_joined(small, streamed, kept, on, pairs):
    """Few of a batch find a partner, and a batch of those would take more than the server's memory."""
    join = f"({streamed} WHERE number < 1e9) a JOIN ({kept} WHERE number < 1e9) b ON {on}"
    assert small.query(f"SELECT countIf(length(s) > 200000) FROM {join}") == f"{pairs}\n"


def test_wide_rows_pass_an_outer_join_with_no_rows(small):
    join = f"(SELECT number, {TEXT} FROM numbers(4000) WHERE number < 1e9) a LEFT JOIN (SELECT number FROM numbers(4000) WHERE number > 1e9) b USING number"
    assert small.query(f"SELECT countIf(length(s) > 200000) FROM {join}") == "4000\n"


@pytest.mark.parametrize("sql, code", [
    ("SELECT 'a' LIKE repeat('%_%_%_%_%_%_%_%_%_%_', 1000000)", 427),
    (r"SELECT match('a', repeat('(?i)\\pL', 40000))", 427),
    (r"SELECT match('a', repeat('(?i)[a-\\x{ffff}]', 15000))", 427),
    (r"SELECT replaceRegexpAll(repeat('a', 100000), '.+', repeat('\\0', 30000))", 241),
    ("SELECT readWKTLineString(concat('LINESTRING(', repeat('1 1,1 1,1 1,1 1,1 1,', 1000000), '1 1)'))", 241),
    ("SELECT repeat('a', if(number = 0, 900000, 1)) FROM numbers(1000) SETTINGS output_format_pretty_max_column_pad_width = 1000000,"
     " output_format_pretty_max_value_width = 1000000 FORMAT PrettyCompact", 396),
], ids=lambda value: str(value)[7:40])
def test_what_a_short_query_would_make_gigabytes_of_is_refused_first(small, sql, code):
    with pytest.raises(QueryError, match=f"Code: {code}"):
        small.query(sql)


@pytest.mark.parametrize("pattern", ["repeat('{', 150000)", "concat('[', repeat('[:b', 20000), ']')", "repeat('из-за|', 5000) || 'b'"])
def test_long_patterns_that_are_read(small, pattern):
    assert small.query(f"SELECT match('a', {pattern})") == "0\n"


def test_a_long_name_in_every_row(small):
    name = "a" * 100_000
    assert first_bytes(small, f"SELECT number AS {name} FROM numbers(10000) FORMAT JSONEachRow").startswith(f'{{"{name}":0}}\n'.encode())


@pytest.mark.parametrize("columns, key", [("f FixedString(2000)", "k"), (", ".join(f"c{i} UUID" for i in range(125)), ", ".join(f"c{i}" for i in range(125)))], ids=["wide", "key"])
def test_defaults_that_are_left_out_count_for_what_a_flush_makes_of_them(small, columns, key):
    small.query(f"CREATE TABLE t (k UInt64, {columns}) ENGINE = MergeTree ORDER BY ({key})", allow_suspicious_fixed_string_types=1)
    small.query("INSERT INTO t (k) SELECT number FROM numbers(1000)")
    assert of_groups(small, "memtable_bytes")[0] >= 1000 * 2000


def test_a_wide_column_that_a_part_is_without_is_read_in_pieces(own):
    server = own("--memory", f"{BUDGET_MIB}MiB", "--memtable", "1KiB").start()
    server.query("CREATE TABLE t (k UInt64) ENGINE = MergeTree ORDER BY ()")
    server.query("INSERT INTO t SELECT number FROM numbers(8000)")
    until(lambda: held(server, "part") == 8000, what="the flush")
    server.query("ALTER TABLE t ADD COLUMN f FixedString(200000)", allow_suspicious_fixed_string_types=1)
    assert first_bytes(server, "SELECT f FROM t FORMAT RowBinary") == bytes(4 << 20)
    assert server.peak_mib() < BUDGET_MIB


def test_a_flush_keeps_no_copy_of_a_long_bound_for_each_granule(own):
    server = own("--memory", f"{BUDGET_MIB}MiB", "--memtable", "1KiB").start()
    server.query("CREATE TABLE t (s LowCardinality(String)) ENGINE = MergeTree ORDER BY () SETTINGS index_granularity = 1")
    rows = struct.pack("<3Q", 1, 0x600, 1) + b"\xa0\x8d\x06" + b"\xff" * 100_000 + struct.pack("<Q", 4096) + bytes(4096)
    server.query("INSERT INTO t FORMAT Native", body=b"\x01\x80\x20\x01s\x16LowCardinality(String)" + rows)
    until(lambda: held(server, "part") == 4096, what="the flush")
    assert server.peak_mib() < BUDGET_MIB // 2


@pytest.mark.parametrize("keys", ["", "GROUP BY number"])
def test_aggregates_that_each_keep_a_little_of_one_batch_ask_together(own, keys):
    server = own("--memory", "256MiB").start()
    kept, peak = ", ".join(f"groupArray({100 + i})(s)" for i in range(80)), Peak(server.pid)
    with pytest.raises(QueryError) as refused:
        server.query(f"SELECT {kept} FROM (SELECT number, repeat(toString(number % 10), 100000) AS s FROM numbers(30)) {keys} FORMAT Null", max_memory_usage=32 << 20)
    assert refused.value.code == 241
    assert peak.growth() < 150 << 20


def test_the_rows_of_system_tables_count_for_each_place_that_reads_them(own):
    server = own("--memory", "256MiB").start()
    server.query(f"CREATE TABLE t (a UInt8 COMMENT '{'x' * 2_000_000}') ENGINE = Null", max_query_size=4 << 20)
    read = "SELECT length(comment) FROM system.columns WHERE table = 't'"
    assert server.query(read, max_memory_usage=20 << 20) == "2000000\n"
    with pytest.raises(QueryError) as refused:
        server.query(" UNION ALL ".join([read] * 30), max_memory_usage=20 << 20)
    assert refused.value.code == 241
