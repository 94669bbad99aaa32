"""What the query log, the summary and the metrics say of statements that are refused, fail or change tables."""
import json
import uuid
from concurrent.futures import ThreadPoolExecutor

import pytest

from lib.server import QueryError
from lib.wait import ENDLESS, running, until


def logged(db, columns, sql, body=None, **settings):
    """The code that the client got, and those columns of the statement's last row."""
    name, code = str(uuid.uuid4()), 0
    try:
        db.query(sql, body=body, query_id=name, **settings)
    except QueryError as e:
        code = e.code
    [row] = db.rows(f"SELECT {columns} FROM system.query_log WHERE query_id = '{name}' AND type != 'QueryStart'")
    return [code, *row]


@pytest.mark.parametrize("sql, body, settings, code, began", [
    ("SELECT 1", None, {"no_such_setting": 1}, 115, False), ("SELECT 1 SETTINGS max_threads = 2", None, {"readonly": 1}, 164, False),
    ("SELECT count() FROM (SELECT number FROM numbers(9) GROUP BY 1 SETTINGS max_rows_to_group_by = 0)", None, {"max_rows_to_group_by": 2, "readonly": 1}, 48, False),
    ("SELECT 1 SETTINGS database = 'nope'", None, {}, 81, False), ("INSERT INTO nope VALUES (1)", None, {}, 60, False),
    ("INSERT INTO t VALUES (1), ('x')", None, {}, 6, True), ("INSERT INTO t FORMAT TSV", "x\n", {}, 27, True),
    ("CREATE TABLE u ORDER BY () AS SELECT throwIf(number = 3) AS n FROM numbers(9)", None, {}, 395, True),
    ("SELECT 1 FORMAT Nope", None, {}, 73, True), ("SELECT 1, 2 FORMAT Npy", None, {}, 161, True)])
def test_the_log_has_the_error_that_the_client_got(db, sql, body, settings, code, began):
    db.query("CREATE TABLE t (n UInt8) ORDER BY n")
    kind = "ExceptionWhileProcessing" if began else "ExceptionBeforeStart"
    assert logged(db, "exception_code, type", sql, body, **settings) == [code, code, kind]


def test_a_running_query_has_its_start_and_does_not_find_itself(db, server):
    name = str(uuid.uuid4())
    told = f"SELECT query_start_time_microseconds, type FROM system.query_log WHERE query_id = '{name}' ORDER BY type"
    with ThreadPoolExecutor() as pool:
        endless = pool.submit(server.client().query, ENDLESS, query_id=name, max_execution_time=60)
        until(lambda: running(server, name))
        before = db.rows(told)
        db.query(f"KILL QUERY WHERE query_id = '{name}' SYNC")
        assert endless.exception().code == 394
    [[started, kind]] = before
    assert kind == "QueryStart" and db.rows(told) == [[started, "QueryStart"], [started, "ExceptionWhileProcessing"]]
    assert db.query("SELECT count() FROM system.query_log WHERE query_id = currentQueryID()") == "0\n"


def test_the_log_tells_who_has_changed_a_table(db):
    for sql, names in (("CREATE TABLE t ORDER BY n AS SELECT 1 AS n", "t"), ("ALTER TABLE t ADD COLUMN m UInt8", "t"), ("DELETE FROM t WHERE 0", "t"),
                       ("RENAME TABLE t TO u", "tu"), ("TRUNCATE u", "u"), ("DROP TABLE u", "u")):
        own = "arraySort(arrayFilter(name -> name NOT LIKE 'system.%', tables))"
        assert logged(db, own, sql) == [0, [f"{db.database}.{name}" for name in names]], sql


def test_rows_of_views_are_written_rows(db):
    db.query("CREATE TABLE t (n UInt64) ENGINE = Null")
    db.query("CREATE MATERIALIZED VIEW even ORDER BY n AS SELECT n FROM t WHERE n % 2 = 0")
    assert logged(db, "written_rows", "INSERT INTO t SELECT number FROM numbers(10)") == [0, 15]


def test_an_insert_reads_its_own_rows_and_has_the_written_ones_as_its_result(db):
    db.query("CREATE TABLE t (n UInt64) ORDER BY n")
    counts = "read_rows, written_rows, result_rows, result_bytes = written_bytes"
    assert logged(db, counts, "INSERT INTO t VALUES (1), (2), (3)", max_rows_to_read=1) == [0, 3, 3, 3, 1]
    assert logged(db, counts, "INSERT INTO t FORMAT TSV", "1\n2\n") == [0, 2, 2, 2, 1]
    assert logged(db, counts, "INSERT INTO t SELECT number FROM numbers(10) WHERE number % 2 = 0") == [0, 10, 5, 5, 1]
    db.query("INSERT INTO t VALUES (1), (2)")
    summary = json.loads(db.headers["x-clickhouse-summary"])
    assert (summary["read_rows"], summary["result_rows"]) == ("2", "2")


def test_a_search_that_finds_nothing_has_read_bytes(db):
    db.query("CREATE TABLE t ORDER BY k AS SELECT number AS k, number + 10 AS n, repeat('x', 100) AS s FROM numbers(50000)")
    for condition in ("s = 'y'", "n = 7"):
        assert logged(db, "read_bytes >= 400000", f"SELECT count() FROM t WHERE {condition}") == [0, 1]
        assert logged(db, "1", f"SELECT count() FROM t WHERE {condition}", max_bytes_to_read=100_000) == [307, 1]
    # The key leaves the others out.
    assert db.query("SELECT max(s) = '' FROM t WHERE k = 7", max_bytes_to_read=2_000_000) == "0\n"


def test_the_summary_of_an_answer_without_bytes_is_of_all_rows(db):
    for encoding in ("identity", "gzip"):
        db.raw("SELECT * FROM numbers(200000) FORMAT Null", headers={"Accept-Encoding": encoding})
        assert json.loads(db.headers["x-clickhouse-summary"])["result_rows"] == "200000"


def test_a_wrong_password_is_counted(server):
    before = server.metrics()["logins_failed_total"]
    with pytest.raises(QueryError, match="Code: 516"):
        server.client(user="eve", password="guess").query("SELECT 1")
    assert server.metrics()["logins_failed_total"] == before + 1
