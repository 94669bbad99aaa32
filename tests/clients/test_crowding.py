"""Readers that take all memory or all places of queries: they stay within the budget, and writes go on."""
import concurrent.futures
import contextlib
import http.client
import itertools
import os

import clickhouse_connect
import pytest
from clickhouse_driver import Client

from lib.load import logs
from lib.server import QueryError
from lib.wait import until
from test_connections import connect, post_otlp

LISTENERS = ["clickhouse-http", "clickhouse-native"]
WIDE = "SELECT repeat('x', 1000), number FROM system.numbers"
SMALL = "SELECT toString(sipHash128(number)) FROM system.numbers SETTINGS max_block_size = 1000, max_threads = 1"


def unread(server, listener, stack, sql):
    """Asks for an answer without end, of which it takes the first piece at most."""
    if listener == "clickhouse-http":
        stack.enter_context(connect(server, listener, f"POST / HTTP/1.1\r\nHost: x\r\nContent-Length: {len(sql)}\r\n\r\n{sql}".encode()))
        return
    client = Client("127.0.0.1", server.port(listener))
    stack.callback(client.disconnect)
    client.execute_iter(sql)


def fill(server, limit):
    return server.metrics()[f'limit_fill{{limit="{limit}"}}']


def cut_off(server):
    return server.metrics()["stalled_clients_cut_total"]


def code_of(server, sql, **settings):
    """0 where it is answered."""
    try:
        server.query(sql, **settings)
    except QueryError as e:
        return e.code
    return 0


@pytest.mark.parametrize("listener", LISTENERS)
def test_clients_that_do_not_read_keep_no_write_out(own, listener):
    server = own("--memory", "256MiB").start()
    with contextlib.ExitStack() as stack:
        unread(server, listener, stack, WIDE)
        until(lambda: fill(server, "stalled_percent") > 0, what="a client that has stalled")
        assert cut_off(server) == 0, "while there is memory"
        for _ in range(90):
            unread(server, listener, stack, WIDE)
        large = logs(1, 40_000)
        until(lambda: post_otlp(server, large)[0] == 200, what="a large write")
        until(lambda: cut_off(server) > 0, what="a client that is cut off")
    assert "a client is cut off" in server.tail(1000)


@pytest.mark.parametrize("listener", LISTENERS)
def test_clients_that_do_not_read_give_half_of_the_places_back(own, listener):
    server = own("--memory", "8GiB").start()
    server.query("CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a")
    with contextlib.ExitStack() as stack:
        for _ in range(100):
            unread(server, listener, stack, SMALL)
        until(lambda: fill(server, "running_queries") == fill(server, "stalled_queries") == 1, 120, "all places taken")
        server.query("DESCRIBE TABLE t")
        server.query("INSERT INTO t VALUES (1)")
        assert cut_off(server) == 0, "while nobody is refused"
        assert code_of(server, "INSERT INTO t SELECT 2") == 202
        until(lambda: code_of(server, "SELECT 2") == 0, what="a place")
        assert 0 < cut_off(server) <= 50
        assert server.query("SELECT * FROM t") == "1\n"


def fill_memory(server):
    """With the rows of temporary tables, which stay and which nobody can take."""
    names = itertools.count()
    for rows in (8000, 1000, 100):
        sql = f"CREATE TEMPORARY TABLE kept_{{}} AS SELECT randomString(1000) FROM numbers({rows})"
        while not (code := code_of(server, sql.format(next(names)), session_id="greedy", session_timeout=600)):
            pass
        assert code == 241
    assert server.peak_mib() < 256


def test_what_readers_keep_leaves_room_to_writes(own):
    """What is written meanwhile is several times the headroom."""
    server = own("--memory", "256MiB").start()
    server.query("CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a")
    fill_memory(server)
    for number in range(100):
        body = logs(number, 2000)
        until(lambda: post_otlp(server, body)[0] == 200, what=f"write {number}")
        until(lambda: code_of(server, "INSERT INTO t VALUES (1)") == 0, what=f"INSERT {number}")
    with contextlib.closing(clickhouse_connect.get_client(host="127.0.0.1", port=server.port("clickhouse-http"))) as client:
        client.insert("t", [[1]])
    assert server.peak_mib() < 256 + 64
    server.query("DROP TEMPORARY TABLE kept_0, kept_1, kept_2, kept_3, kept_4, kept_5", session_id="greedy")
    assert server.query("SELECT (SELECT count() FROM otel_logs), count() FROM t") == "200000\t101\n"


def test_many_small_memtables_do_not_keep_the_headroom(own):
    server, tables = own("--memory", "256MiB").start(), [f"t{n}" for n in range(60)]
    for table in tables:
        server.query(f"CREATE TABLE {table} (s String) ENGINE = MergeTree ORDER BY tuple()")
    fill_memory(server)
    for table in tables * 10:
        row = os.urandom(25_000).hex()
        until(lambda: code_of(server, f"INSERT INTO {table} FORMAT TSV", body=row.encode()) == 0, what=f"INSERT into {table}")


def test_connections_that_had_a_long_url_keep_no_memory(own):
    server = own("--memory", "256MiB").start()
    server.query("CREATE TABLE t (s String) ENGINE = MergeTree ORDER BY tuple()")
    with contextlib.ExitStack() as stack:
        for _ in range(60):
            assert stack.enter_context(contextlib.closing(server.client())).query("SELECT 1", param_a="a" * 900_000) == "1\n"
        server.query("INSERT INTO t FORMAT TSV", body=b"a" * 3_000_000)


@pytest.mark.parametrize("encoding", ["gzip", "lz4", "zstd", "br"])
def test_a_short_answer_is_encoded_however_full_the_memory_is(own, encoding):
    server = own("--memory", "256MiB").start()
    fill_memory(server)
    with contextlib.closing(server.client()) as client:
        client.raw("SHOW PROCESSLIST", headers={"Accept-Encoding": encoding})
        client.raw("SELECT 1 FORMAT Null", headers={"Accept-Encoding": encoding})
        assert client.headers["content-encoding"] == encoding


def test_queries_that_run_or_come_slowly_take_nothing_of_the_share_of_inserts(own):
    server, rows = own("--memory", "256MiB").start(), (b"a" * 99 + b"\n") * 10_000
    server.query("CREATE TABLE t (s String) ENGINE = MergeTree ORDER BY tuple()")
    form = (b"POST /?query=SELECT+1&e_structure=a+String HTTP/1.1\r\nContent-Type: multipart/form-data; boundary=B\r\nContent-Length: 90000000\r\n\r\n"
            b'--B\r\nContent-Disposition: form-data; name="e"; filename="e"\r\n\r\n')
    with contextlib.ExitStack() as stack:
        for _ in range(70):
            unread(server, "clickhouse-native", stack, "SELECT sleepEachRow(3) FROM system.numbers SETTINGS max_block_size = 1")
        until(lambda: fill(server, "running_queries") == 0.7, what="seventy queries")
        for _ in range(100):
            with contextlib.suppress(ConnectionError):
                stack.enter_context(connect(server, "clickhouse-http", form + rows))
        until(server.is_idle, what="forms that wait")
        server.query("INSERT INTO t FORMAT TSV", body=rows)
        with Client("127.0.0.1", server.port("clickhouse-native"), compression="lz4") as client:
            client.execute("INSERT INTO t VALUES", [("a",)])


def test_what_encoders_in_c_have_freed_goes_back(own):
    server = own("--memory", "256MiB").start()

    def ask(_):
        with contextlib.closing(server.client()) as client, contextlib.suppress(QueryError, http.client.IncompleteRead):
            client.raw("SELECT rand64() FROM numbers(100000)", headers={"Accept-Encoding": "zstd"})

    before = server.metrics()["memory_resident_bytes"]
    with concurrent.futures.ThreadPoolExecutor(60) as pool:
        list(pool.map(ask, range(180)))
    until(lambda: server.metrics()["memory_resident_bytes"] < before + (50 << 20), what="the memory of the encoders")
