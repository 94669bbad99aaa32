"""Replicated tables of one path on one server: they have the same rows, for as long as any of them is there."""
import contextlib
from concurrent.futures import ThreadPoolExecutor

import pytest

from lib.server import QueryError
from lib.wait import until


def test_replicas_keep_their_rows(own):
    server = own().start()
    for sql in ("CREATE DATABASE a", "CREATE TABLE a.t (x UInt8) ENGINE = ReplicatedMergeTree('/p', '1') ORDER BY x",
                "CREATE TABLE u (x UInt8) ENGINE = ReplicatedMergeTree('/p', '2') ORDER BY x", "INSERT INTO u VALUES (1)",
                "CREATE TABLE _tmp_replace_mine (x UInt8) ENGINE = Log"):
        server.query(sql)
    for sql in ("CREATE OR REPLACE TABLE a.t (x UInt8) ENGINE = Memory", "EXCHANGE TABLES a.t AND _tmp_replace_mine"):
        with pytest.raises(QueryError, match="has the replica default.u"):
            server.query(sql)
    for sql in ("RENAME DATABASE a TO b", "DROP DATABASE b"):
        server.query(sql)
        assert server.query("SELECT * FROM u") == "1\n"
    server.kill()
    server.start()
    assert server.query("SELECT * FROM u UNION ALL SELECT * FROM _tmp_replace_mine") == "1\n"


def test_replicas_that_are_detached_or_inside_of_a_view_count(own):
    server = own().start()
    engine = "ENGINE = ReplicatedMergeTree('{}', '{}') ORDER BY d".format

    def do(*statements):
        for sql in statements:
            server.query(sql)

    do("CREATE TABLE s (d Date) ENGINE = Null", f"CREATE MATERIALIZED VIEW v {engine('/v', 1)} AS SELECT d FROM s",
       f"CREATE TABLE heir (d Date) {engine('/v', 2)}", "INSERT INTO s VALUES (1)", "DROP VIEW v")
    do("CREATE DATABASE a", f"CREATE TABLE a.first (d Date) {engine('/t', 1)}", f"CREATE TABLE a.second (d Date) {engine('/t', 2)}", "INSERT INTO a.first VALUES (1)",
       "DETACH TABLE a.first", f"CREATE TABLE third (d Date) {engine('/t', 3)}", "RENAME DATABASE a TO b", "ATTACH TABLE b.first")
    assert [server.query(f"SELECT count() FROM {name}") for name in ("heir", "b.second", "third")] == ["1\n"] * 3
    server.query("DETACH TABLE b.second")
    for sql, told in (("TRUNCATE DATABASE b", "is detached"), (f"CREATE TABLE other (d Date) {engine('/t', 4)} TTL d + 1", "Code: 342")):
        with pytest.raises(QueryError, match=told):
            server.query(sql)


def test_a_table_that_is_being_filled_gets_no_rows_of_others_to_keep(own):
    server = own().start()
    engine = "ENGINE = ReplicatedMergeTree('{}', '{}') ORDER BY n".format
    endless = "SELECT toUInt8(sum(sipHash64(number))) AS n FROM last, numbers(1000000000000) AS endless"

    @contextlib.contextmanager
    def filling(sql):
        with ThreadPoolExecutor(1) as pool:
            done = pool.submit(server.query, sql, query_id="fills")
            try:
                until(lambda: done.done() or server.query("SELECT 1 FROM system.processes WHERE query_id = 'fills' AND read_rows > 1"))
                yield
            finally:
                server.query("KILL QUERY WHERE query_id = 'fills'")
        assert done.exception().code == 394
    for name in ("first", "last"):
        server.query(f"CREATE TABLE {name} (n UInt8) {engine('/p', name)}")
    server.query("INSERT INTO first VALUES (7)")
    with filling(f"CREATE TABLE filled (n UInt8) {engine('/p', 'filled')} AS {endless}"):
        server.query("DROP TABLE first")
        with pytest.raises(QueryError, match="is being filled"):
            server.query("DROP TABLE last")
    assert server.query("SELECT n FROM last") == "7\n"
    with filling(f"CREATE MATERIALIZED VIEW v {engine('/v', 1)} POPULATE AS {endless}"), pytest.raises(QueryError, match="while POPULATE fills it"):
        server.query(f"CREATE TABLE second (n UInt8) {engine('/v', 2)}")


@pytest.mark.parametrize("columns, code", [("b UInt8 DEFAULT 2", 122), ("b UInt8 MATERIALIZED 1", 122), ("b UInt8 DEFAULT 1, CONSTRAINT c CHECK a < 5", 342)])
def test_a_replica_has_the_defaults_and_constraints_of_the_first(own, columns, code):
    server = own().start()
    create = "CREATE TABLE {0} (a UInt8, {1}) ENGINE = ReplicatedMergeTree('/p', '{0}') ORDER BY a".format
    server.query(create("first", "b UInt8 DEFAULT 1"))
    with pytest.raises(QueryError, match=f"Code: {code}"):
        server.query(create("second", columns))
    server.query(create("second", "b UInt8 DEFAULT (1)"))


def test_errors_name_the_table_that_is_detached_and_the_dictionary_that_needs_it(own):
    server = own().start()
    for name in ("r1", "r2"):
        server.query(f"CREATE TABLE {name} (k UInt64, v UInt8) ENGINE = ReplicatedMergeTree('/p', '{name}') ORDER BY k")
    server.query("CREATE DICTIONARY d (k UInt64, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'r1')) LAYOUT(HASHED()) LIFETIME(0)")
    server.query("DETACH TABLE r1")
    for sql in ("SELECT * FROM r1", "SELECT * FROM r2", "INSERT INTO r2 VALUES (1, 1)"):
        with pytest.raises(QueryError, match=r"Code: 60.*default\.r1.* is detached.*ATTACH TABLE"):
            server.query(sql)
    with pytest.raises(QueryError, match="is detached.*while loading dictionary default.d"):
        server.query("SELECT dictGet(d, 'v', 1)")
