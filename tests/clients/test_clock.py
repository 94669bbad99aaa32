"""A server whose wall clock is wrong, or is set while it runs."""
import contextlib
import json
import time
import urllib.request

import pytest

from lib.holds import WallClock, held_file
from lib.server import QueryError
from lib.stored import held
from lib.wait import ENDLESS, running, until

HOUR = 3600
YEARS = 10 * 365 * 24 * HOUR
PARTS = ("--memtable", "1KiB")


@pytest.fixture
def clock(tmp_path):
    return WallClock(tmp_path)


def flushed(server):
    until(lambda: held(server, "memtable") == 0, what="parts")


@pytest.mark.parametrize("where", ["log", "part", "detached"])
def test_the_last_row_wins_after_a_start_with_an_earlier_clock(own, clock, where):
    # Less than the age at which rows leave memory.
    clock.set(300)
    server = own(*(PARTS if where == "part" else ()), env=clock.env).start()
    server.query("CREATE TABLE t (k UInt32, v String) ENGINE = ReplacingMergeTree ORDER BY k")
    server.query("INSERT INTO t SELECT number, 'first' FROM numbers(1000)")
    if where == "part":
        flushed(server)
    if where == "detached":
        server.query("ALTER TABLE t DETACH PARTITION tuple()")
    server.kill()
    clock.set(0)
    server.start()
    if where == "detached":
        server.query("ALTER TABLE t ATTACH PARTITION tuple()")
    server.query("INSERT INTO t SELECT number, 'last' FROM numbers(1000)")
    assert server.query("SELECT v, count() FROM t FINAL GROUP BY v") == "last\t1000\n"
    server.query("OPTIMIZE TABLE t FINAL")
    assert server.query("SELECT v, count() FROM t GROUP BY v") == "last\t1000\n"


def test_a_step_ahead_ends_no_query_and_makes_none_longer(own, clock):
    server = own(env=clock.env).start()
    with contextlib.closing(server.client()) as client:
        with held_file(server, "one.csv") as opened:
            client.send("SELECT count() FROM file('one.csv', CSV, 'n UInt8')", max_execution_time=600, query_id="held")
            opened()
            clock.set(HOUR)
            assert server.query("SELECT max(elapsed) < 600, uptime() < 600 FROM system.processes") == "1\t1\n"
        assert client.receive() == b"1\n"
        assert int(json.loads(client.headers["x-clickhouse-summary"])["elapsed_ns"]) < 600e9
    took = "SELECT query_duration_ms < 600000 FROM system.query_log WHERE query_id = 'held' AND type = 'QueryFinish'"
    assert until(lambda: server.query(took)) == "1\n"


def test_a_step_back_lifts_no_deadline(own, clock):
    server = own(env=clock.env).start()
    with contextlib.closing(server.client(timeout=30)) as client:
        client.send(ENDLESS, max_execution_time=1, query_id="endless")
        until(lambda: running(server, "endless") or server.query("SELECT 1 FROM system.query_log WHERE query_id = 'endless'"))
        clock.set(-HOUR)
        with pytest.raises(QueryError, match="Code: 159"):
            client.receive()


def test_a_dictionary_ages_after_a_step_back(own, clock):
    server = own(env=clock.env).start()
    server.query("CREATE TABLE t (k UInt64) ENGINE = Memory")
    server.query("CREATE DICTIONARY d (k UInt64) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 't')) LAYOUT(FLAT()) LIFETIME(1)")
    assert server.query("SELECT dictHas('d', 1)") == "0\n"
    clock.set(-HOUR)
    server.query("INSERT INTO t VALUES (1)")
    until(lambda: server.query("SELECT dictHas('d', 1)") == "1\n", what="the new row")


def test_rows_are_flushed_and_folded_after_a_step_back(own, clock):
    clock.set(YEARS)
    server = own(env=clock.env).start()
    server.query("CREATE TABLE t (k UInt8, v UInt8) ENGINE = SummingMergeTree ORDER BY k SETTINGS min_age_to_force_merge_seconds = 1")
    for _ in range(2):
        server.query("INSERT INTO t VALUES (1, 1)")
    clock.set(0)
    flushed(server)
    until(lambda: server.query("SELECT v FROM t") == "2\n", what="the sum")


@pytest.mark.parametrize("restart", [False, True])
def test_a_leap_ahead_takes_no_rows(own, clock, restart):
    server = own(*PARTS, env=clock.env).start()
    server.query("CREATE TABLE t (at DateTime, n UInt64) ENGINE = MergeTree ORDER BY n PARTITION BY toDate(at) TTL at + INTERVAL 30 DAY")
    server.query("INSERT INTO t SELECT now(), number FROM numbers(1000)")
    flushed(server)
    if restart:
        server.kill()
    clock.set(YEARS)
    if restart:
        server.start()
    until(lambda: "the clock is later than expected" in server.tail(), what="the warning")
    # By the time that these are in parts, the others were looked at.
    server.query("INSERT INTO t SELECT now(), number FROM numbers(1000)")
    flushed(server)
    clock.set(0)
    server.query("INSERT INTO t SELECT now() - INTERVAL 40 DAY, number FROM numbers(1000)")
    until(lambda: server.query("SELECT count() FROM t WHERE at < now() - INTERVAL 30 DAY") == "0\n", what="the end of expired rows")
    assert server.query("SELECT count() FROM t") == "2000\n"


def test_no_ttl_merge_believes_a_leap_ahead(own, clock):
    server = own(*PARTS, env=clock.env).start()
    server.query("CREATE TABLE t (at DateTime, n UInt64) ENGINE = MergeTree ORDER BY n TTL at + INTERVAL 30 DAY WHERE n < 500 SETTINGS merge_with_ttl_timeout = 1")
    server.query("INSERT INTO t SELECT now(), number FROM numbers(1000)")
    flushed(server)
    clock.set(YEARS)
    # By the time that these are folded, a TTL merge was due several times.
    server.query("CREATE TABLE sums (k UInt8, v UInt8) ENGINE = SummingMergeTree ORDER BY k SETTINGS min_age_to_force_merge_seconds = 4")
    server.query("INSERT INTO sums SELECT 1, 1 FROM numbers(1000) SETTINGS optimize_on_insert = 0")
    until(lambda: server.query("SELECT count() FROM sums") == "1\n", limit=90, what="the sum")
    clock.set(0)
    server.query("INSERT INTO t SELECT now() - INTERVAL 40 DAY, number FROM numbers(1000)")
    until(lambda: server.query("SELECT count() FROM t WHERE at < now() - INTERVAL 30 DAY") == "500\n", limit=90, what="the end of expired rows")
    assert server.query("SELECT count() FROM t") == "1500\n"


def test_a_clock_that_was_never_set_refuses_no_otlp_rows(own, clock):
    clock.set(HOUR - int(time.time()))
    server = own(env=clock.env).start()
    body = {"resourceLogs": [{"scopeLogs": [{"logRecords": [{"timeUnixNano": str(time.time_ns())}]}]}]}
    request = urllib.request.Request(f"http://{server.address['otlp-http']}/v1/logs", json.dumps(body).encode(), {"Content-Type": "application/json"})
    urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request).close()
    assert server.query("SELECT count() FROM otel_logs") == "1\n"
