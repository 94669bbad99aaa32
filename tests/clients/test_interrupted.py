"""Statements that a deadline, a Cancel, an error, a DROP or their client's leaving interrupts: what stays of them, and what they tell."""
import contextlib
import os
import random
import socket
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from clickhouse_driver import Client, errors

from lib.holds import held_file, hooked, preloaded
from lib.server import QueryError
from lib.stored import of_groups
from lib.wait import until

# Seconds for which the answer of a statement that must end waits for its cleaning up.
GRACE = 5


def assert_cleaned_up(server, tables, error, began):
    """Cleaning up is several syncs of the log, for which a slow disk may need more than the grace: then the error says so."""
    if "may still take effect" in str(error):
        assert time.monotonic() - began >= GRACE, error
        until(lambda: server.query("SHOW TABLES") == tables, what="the end of what was begun")
    assert server.query("SHOW TABLES") == tables


@pytest.mark.parametrize("protocol", ["clickhouse-native", "clickhouse-http"])
def test_a_partition_that_is_moved_for_a_client_that_goes_is_whole_in_one_table(own, protocol):
    server = own().start()
    for table in "xy":
        server.query(f"CREATE TABLE {table} (i UInt32, v String) ENGINE = MergeTree ORDER BY i")
    server.query("INSERT INTO x SELECT number, repeat(toString(number + 10000000), 20) FROM numbers(70000)")  # For all groups.
    server.query("DELETE FROM x WHERE 0")  # Flushes it.
    files = lambda: {name for _, _, names in os.walk(server.data) for name in names if name.endswith(".part")}
    before, move = files(), "ALTER TABLE x MOVE PARTITION tuple() TO TABLE y"
    if protocol == "clickhouse-http":
        client = server.client()
        client.send(move)
        leave = client.close
    else:
        client = Client("127.0.0.1", server.port(protocol))
        client.execute_with_progress(move)  # Only sends it.
        leave = client.disconnect
    until(lambda: files() - before, what="rows that are staged")
    leave()
    until(lambda: server.query("SELECT count() FROM system.processes WHERE query LIKE 'ALTER%'") == "0\n", what="the end of the statement")
    counts = lambda: [server.query(f"SELECT count(), uniqExact(i) FROM {table}") for table in "xy"]
    found = counts()
    assert sorted(found) == ["0\t0\n", "70000\t70000\n"]
    server.kill()
    server.start()
    assert counts() == found
    server.query(move)
    assert counts() == ["0\t0\n", "70000\t70000\n"]


@pytest.mark.parametrize("rows", [8, 200_000])
@pytest.mark.parametrize("is_whole", [True, False], ids=["whole", "cut"])
def test_an_insert_goes_on_when_its_client_has_closed_its_side(server, db, rows, is_whole):
    db.query("CREATE TABLE t (k UInt32, s String) ENGINE = MergeTree ORDER BY k")
    body = b"".join(b"%d\t%s\n" % (i, b"x" * 20) for i in range(rows))
    head = f"POST /?database={db.database}&query=INSERT+INTO+t+FORMAT+TSV HTTP/1.1\r\nContent-Length: {len(body) + (not is_whole)}\r\n\r\n"
    with socket.create_connection(("127.0.0.1", server.port("clickhouse-http")), timeout=60) as client:
        # Behind a request that would end with its client.
        client.sendall(b"GET /?query=SELECT+42 HTTP/1.1\r\n\r\n")
        answer = b""
        while b"\n42\n" not in answer:
            answer += client.recv(4096)
        client.sendall(head.encode() + body)
        client.shutdown(socket.SHUT_WR)
        answer = client.makefile("rb").read()
    assert (b"HTTP/1.1 200" in answer) == is_whole, answer
    assert db.one("SELECT count() FROM t") == (rows if is_whole else 0)


def test_a_statement_past_its_deadline_is_answered_when_it_has_cleaned_up(own, tmp_path):
    """The file is opened to learn the columns, and again to fill the table: that outlasts the wait for the thread of a query."""
    server = own(env=hooked(tmp_path, opens='static int opened; if (strstr(path, "one.csv") && opened++ == 1) sleep(2);')).start()
    (server.data / "user_files").mkdir(exist_ok=True)
    (server.data / "user_files" / "one.csv").write_text("1\n")
    tables, began = server.query("SHOW TABLES"), time.monotonic()
    with pytest.raises(QueryError, match="max_execution_time") as ended:
        server.query("CREATE TABLE y ENGINE = Log AS SELECT * FROM file('one.csv', CSV, 'x UInt8')", max_execution_time=1)
    assert_cleaned_up(server, tables, ended.value, began)


def test_a_cancelled_statement_is_answered_when_it_has_cleaned_up(own):
    server = own().start()
    tables = server.query("SHOW TABLES")
    client = Client("127.0.0.1", server.port("clickhouse-native"))
    client.execute_with_progress("CREATE TABLE y ENGINE = Log AS SELECT number FROM system.numbers WHERE sleep(0.01)")
    until(lambda: server.query("SHOW TABLES") != tables, what="the table that is being filled")
    began = time.monotonic()
    with pytest.raises(errors.ServerException, match="cancelled") as ended:
        client.cancel()
    assert_cleaned_up(server, tables, ended.value, began)
    client.disconnect()


def test_a_statement_that_outlasts_its_answer_says_so(server, db):
    with held_file(server, "outlasts.csv") as is_read:
        db.send("CREATE TABLE y ENGINE = Log AS SELECT * FROM file('outlasts.csv')", query_id="outlasts")
        is_read()
        server.query("KILL QUERY WHERE query_id = 'outlasts'")
        with pytest.raises(QueryError, match="may still take effect"):
            db.receive()


def test_a_statement_that_ends_early_tells_what_stays(db):
    def error(sql):
        with pytest.raises(QueryError) as refused:
            db.query(sql)
        assert refused.value.code == 395, refused.value
        return refused.value.body

    db.query("CREATE TABLE t ENGINE = MergeTree ORDER BY k AS SELECT 1 AS k, 0 AS a, toDate('2020-01-01') AS day")
    assert "done: the first 1 of 2" in error("ALTER TABLE t UPDATE a = a + 1 WHERE 1, DELETE WHERE throwIf(k = 1)")
    assert db.query("SELECT a FROM t") == "1\n"
    assert "before number 3 are done" in error("ALTER TABLE t ADD COLUMN b UInt8, ADD COLUMN c UInt8, DELETE WHERE throwIf(k = 1)")
    assert "has the new TTL" in error("ALTER TABLE t MODIFY TTL day + INTERVAL 1 DAY WHERE throwIf(k = 1)")
    # More rows than are gathered come before the error.
    rows = "SELECT 1 AS x FROM numbers(1500000) WHERE NOT throwIf(number = 1400000) SETTINGS max_threads = 1"
    db.query("CREATE TABLE kept (x UInt8) ENGINE = Log")
    assert "stored before" in error(f"INSERT INTO kept {rows}")
    assert "stored before" not in error(f"CREATE TABLE gone ENGINE = Log AS {rows}")
    assert "stored before" not in error(f"INSERT INTO FUNCTION null('x UInt8') {rows}")
    assert "stored before" not in error("INSERT INTO kept SELECT 1 PARALLEL WITH INSERT INTO kept SELECT throwIf(number = 0) FROM numbers(1)")


def test_so_does_a_native_insert_with_its_rows_in_its_text(server, db):
    db.query("CREATE TABLE kept (x UInt8) ENGINE = Log")
    client = Client("127.0.0.1", server.port("clickhouse-native"), database=db.database)
    with pytest.raises(errors.ServerException, match="stored before") as refused:
        client.execute("INSERT INTO kept FORMAT TSV\n" + "1\n" * 2_500_000 + "wrong\n")
    client.disconnect()
    assert f"({db.one('SELECT count() FROM kept')} rows of this INSERT" in refused.value.message


def test_an_insert_outlives_a_view_that_is_dropped_meanwhile(server, db):
    db.query("CREATE TABLE t (x UInt8) ENGINE = MergeTree ORDER BY x")
    db.query("INSERT INTO FUNCTION file('of_view.csv') SELECT 1")
    db.query("CREATE MATERIALIZED VIEW v ENGINE = MergeTree ORDER BY x AS SELECT x FROM t WHERE file('of_view.csv') != ''")
    with held_file(server, "of_view.csv") as is_read:
        db.send("INSERT INTO t VALUES (1)")
        is_read()
        server.query(f"DROP VIEW {db.database}.v")
    db.receive()
    assert db.query("SELECT x FROM t") == "1\n"


def test_a_dictionary_that_is_dropped_during_a_reload_gives_its_memory_back(own):
    server = own().start()

    def reserved():
        now = server.metrics()
        return now["memory_reserved_bytes"] - now["memory_unreserved_bytes"]

    # The larger dictionary has about twice as much.
    with_half = reserved() + (10 << 20)
    server.query("INSERT INTO FUNCTION file('first.csv') SELECT 1")
    for name, source in (("a", "file('first.csv', CSV, 'number UInt64')"), ("b", "numbers(200000)")):
        server.query(f"CREATE VIEW of_{name} AS SELECT number AS k, toString(k) AS s FROM {source}")
        server.query(f"CREATE DICTIONARY {name} (k UInt64, s String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'of_{name}')) LAYOUT(HASHED()) LIFETIME(0)")
        assert server.query(f"SELECT dictGet('{name}', 's', 1)") == "1\n"
    until(lambda: reserved() > with_half, what="the dictionary's memory")
    client = server.client()
    with held_file(server, "first.csv") as is_read:
        client.send("SYSTEM RELOAD DICTIONARIES")
        is_read()
        server.query("DROP DICTIONARY b")
    with contextlib.closing(client), contextlib.suppress(QueryError):
        client.receive()
    until(lambda: reserved() < with_half, what="the end of the dictionary's memory")


def test_nothing_is_kept_of_a_table_whose_name_was_taken_while_it_was_filled(own):
    server = own().start()
    server.query("CREATE TABLE other (x UInt8) ENGINE = Log")
    client = server.client()
    with held_file(server, "rows.csv") as is_read:
        client.send("CREATE TABLE t ENGINE = MergeTree ORDER BY x AS SELECT x FROM file('rows.csv', CSV, 'x UInt8')")
        is_read()
        server.query("RENAME TABLE other TO t")
    with contextlib.closing(client), pytest.raises(QueryError, match="already exists"):
        client.receive()
    assert server.metrics()['limit_fill{limit="shown_parts_bytes"}'] == 0


def apart(server, sql, database=None, **settings):
    with contextlib.closing(server.client(database=database)) as client:
        client.query(sql, **settings)


def queued(pool, server, sql, database=None):
    """Begins a statement, and returns its future when it waits."""
    name = f"queued {database} {sql.encode().hex()}"
    begun = pool.submit(apart, server, sql, database, query_id=name)
    waits = f"SELECT count() FROM system.processes WHERE query_id = '{name}' AND elapsed > 0.1"
    until(lambda: server.query(waits) == "1\n", what="a statement that has begun")
    # On a starved machine it may still be on its way to where it waits.
    until(server.is_idle, what="a statement that waits for its turn")
    return begun


HOLDS_TURN = "ALTER TABLE a DELETE WHERE k IN (SELECT c + 100 FROM file('turn.csv', CSV, 'c UInt8'))"
BOTH = "ALTER TABLE a {0}; ALTER TABLE b {0}; "
MOVE = "ALTER TABLE a MOVE PARTITION tuple() TO TABLE b"
OF_BOTH = "SELECT * FROM merge('^[ab]$') ORDER BY k"


@pytest.mark.parametrize("waiting, meanwhile, asked, answers", [
    (MOVE, BOTH.format("ADD COLUMN x UInt8") + "INSERT INTO a VALUES (2, 0, 0, 5)", OF_BOTH, [[[1, 10, 20, 0], [2, 0, 0, 5]]]),
    (MOVE, BOTH.format("MODIFY COLUMN v UInt16") + "INSERT INTO a VALUES (2, 1000, 0)", OF_BOTH, [[[1, 10, 20], [2, 1000, 0]]]),
    ("ALTER TABLE a UPDATE v = v + 1 WHERE 1", "ALTER TABLE a RENAME COLUMN v TO old; ALTER TABLE a RENAME COLUMN w TO v",
     "SELECT old, v FROM a", [[[10, 21]], [[11, 20]]]),
    ("ALTER TABLE a UPDATE v = 7 WHERE 1, DROP COLUMN w", "EXCHANGE TABLES a AND b", "SELECT * FROM b", [[[1, 7]], [[1, 10, 20]]]),
], ids=["new column", "wider column", "renamed column", "exchanged table"])
def test_a_statement_that_is_overtaken_is_done_before_or_behind_the_others(server, db, waiting, meanwhile, asked, answers):
    for table in "ab":
        db.query(f"CREATE TABLE {table} (k UInt8, v UInt8, w UInt8) ENGINE = MergeTree ORDER BY k")
    db.query("INSERT INTO a VALUES (1, 10, 20)")
    with ThreadPoolExecutor(2) as pool, held_file(server, "turn.csv") as is_read:
        begun = [pool.submit(apart, server, HOLDS_TURN, db.database)]
        is_read()
        begun.append(queued(pool, server, waiting, db.database))
        for sql in meanwhile.split("; "):
            db.query(sql)
    for done in begun:
        done.result()
    assert db.rows(asked) in answers


def test_a_name_does_not_mean_two_tables_in_a_mutation(server, db):
    for table, least in (("a", 1), ("b", 2)):
        db.query(f"CREATE TABLE {table} ENGINE = MergeTree ORDER BY k AS SELECT number + {least} AS k FROM numbers(2)")
    with ThreadPoolExecutor(2) as pool, held_file(server, "turn.csv") as is_read:
        first = pool.submit(apart, server, HOLDS_TURN, db.database)
        is_read()
        second = queued(pool, server, "DELETE FROM a WHERE k IN (SELECT min(k) FROM a)", db.database)
        db.query("EXCHANGE TABLES a AND b")
    first.result()
    with pytest.raises(QueryError, match="renamed or exchanged"):
        second.result()
    assert db.query("SELECT count() FROM merge('^[ab]$')") == "4\n"


def test_materialize_ttl_does_not_vouch_for_a_ttl_that_comes_behind_it(server, db):
    db.query("CREATE TABLE t (day Date) ENGINE = MergeTree ORDER BY day TTL day + INTERVAL 30 DAY")
    db.query("ALTER TABLE t MODIFY TTL day + INTERVAL 20 DAY", materialize_ttl_after_modify=0)
    db.query("INSERT INTO t SELECT today() - 10")
    shorter = "ALTER TABLE t ADD COLUMN f String DEFAULT file('ttl.csv'), MODIFY TTL day + INTERVAL 1 DAY"
    with ThreadPoolExecutor(2) as pool, held_file(server, "ttl.csv") as is_read:
        begun = [pool.submit(apart, server, shorter, db.database, materialize_ttl_after_modify=0)]
        is_read()
        begun.append(queued(pool, server, "ALTER TABLE t MATERIALIZE TTL", db.database))
        until(lambda: db.one("SELECT count() FROM system.mutations WHERE database = currentDatabase() AND is_done"), what="the mutation")
    for done in begun:
        done.result()
    db.query("OPTIMIZE TABLE t FINAL")
    assert db.query("SELECT count() FROM t") == "1\n"


def test_a_new_view_gets_what_the_table_stores_of_an_insert_that_alters_have_overtaken(server, db):
    db.query("CREATE TABLE t (v Float64, id UUID MATERIALIZED generateUUIDv4()) ENGINE = MergeTree ORDER BY tuple()")
    with ThreadPoolExecutor(1) as pool, held_file(server, "late.csv") as is_read:
        begun = pool.submit(apart, server, "INSERT INTO t SELECT c + 6.5 FROM file('late.csv', CSV, 'c UInt8')", db.database)
        is_read()
        for ty in ("UInt8", "String"):
            db.query(f"ALTER TABLE t MODIFY COLUMN v {ty}")
        db.query("CREATE MATERIALIZED VIEW seen ENGINE = Log AS SELECT toString(v) AS text, id FROM t")
    begun.result()
    assert db.query("SELECT v FROM t") == "7\n"
    assert db.query("SELECT text, id FROM seen") == db.query("SELECT v, id FROM t")


def overtaken(server, db, sql, meanwhile):
    """The future of a statement that has ended, whose first look at `HELD` has waited for others."""
    name = f"{db.database}.csv"
    with ThreadPoolExecutor(1) as pool, held_file(server, name) as is_read:
        begun = pool.submit(apart, server, sql.replace("HELD", f"(SELECT c FROM file('{name}', CSV, 'c UInt8'))"), db.database)
        is_read()
        for other in meanwhile.split("; "):
            db.query(other)
    return begun


@pytest.mark.parametrize("meanwhile", ["RENAME COLUMN w TO z; ALTER TABLE t ADD COLUMN w UInt8", "RENAME COLUMN w TO z", "CLEAR COLUMN w"])
def test_a_view_that_stays_reads_an_insert_by_the_columns_that_it_began_with(server, db, meanwhile):
    db.query("CREATE TABLE t (k UInt8, w UInt8) ENGINE = MergeTree ORDER BY k")
    db.query("CREATE MATERIALIZED VIEW seen ENGINE = Log AS SELECT w FROM t")
    overtaken(server, db, "INSERT INTO t SELECT HELD, 5", f"ALTER TABLE t {meanwhile}").result()
    assert db.query("SELECT w FROM seen") == "5\n"


@pytest.mark.parametrize("made", ["TABLE copy ENGINE = Log", "MATERIALIZED VIEW copy ENGINE = Log POPULATE"])
def test_columns_and_rows_of_a_copy_are_of_one_table(server, db, made):
    db.query("CREATE TABLE a ENGINE = Log AS SELECT 1 AS x, 2 AS y")
    db.query("CREATE TABLE b ENGINE = Log AS SELECT 20 AS y, 10 AS x")
    overtaken(server, db, f"CREATE {made} AS SELECT * FROM a WHERE HELD", "EXCHANGE TABLES a AND b").result()
    assert db.query("SELECT x, y FROM copy") == "1\t2\n"


@pytest.mark.parametrize("begins", ["CREATE MATERIALIZED VIEW new TO seen AS", "ALTER TABLE old MODIFY QUERY"])
def test_a_view_is_refused_whose_column_has_gone_meanwhile(server, db, begins):
    db.query("CREATE TABLE t (k UInt64, w UInt8) ENGINE = MergeTree ORDER BY k")
    db.query("CREATE TABLE seen (x UInt64) ENGINE = Log")
    db.query("CREATE MATERIALIZED VIEW old TO seen AS SELECT k AS x FROM t")
    with pytest.raises(QueryError, match="UNKNOWN_IDENTIFIER"):
        overtaken(server, db, f"{begins} SELECT w AS x FROM t WHERE HELD", "ALTER TABLE t DROP COLUMN w").result()
    db.query("INSERT INTO t (k) VALUES (1)")


def with_a_view(client):
    client.query("CREATE TABLE t ENGINE = Log AS SELECT 1 AS x")
    client.query("CREATE TABLE source ENGINE = Log AS SELECT 2 AS x")
    client.query("CREATE MATERIALIZED VIEW v ENGINE = Log POPULATE AS SELECT x FROM source")


def test_a_view_that_has_another_name_by_then_keeps_its_rows_when_the_first_is_replaced(server, db):
    with_a_view(db)
    with ThreadPoolExecutor(1) as pool, held_file(server, "new.csv") as is_read:
        begun = pool.submit(apart, server, "CREATE OR REPLACE VIEW v AS SELECT * FROM file('new.csv')", db.database)
        is_read()
        db.query("RENAME TABLE v TO kept")
    begun.result()
    assert db.query("SELECT x FROM kept") == "2\n"


HELD_WRITES = """
#include <fcntl.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <unistd.h>

ssize_t pwrite64(int fd, const void *bytes, size_t count, off_t at) {
    if (count > 100000 && (fcntl(fd, F_GETFL) & O_DSYNC) && !rename("%(folder)s/armed", "%(folder)s/held"))
        while (!access("%(folder)s/held", F_OK)) usleep(1000);
    return syscall(SYS_pwrite64, fd, bytes, count, at);
}
"""


def test_rows_that_are_on_their_way_into_the_log_go_with_a_statement_that_is_killed(own, tmp_path):
    server = own(env=preloaded(tmp_path / "writes.so", HELD_WRITES % {"folder": tmp_path})).start()
    server.query("CREATE TABLE a ENGINE = MergeTree ORDER BY k AS SELECT number AS k, randomString(1000) AS s FROM numbers(1000)")
    server.query("CREATE TABLE b AS a")
    server.query("DELETE FROM a WHERE 0")  # Flushes it.
    files = lambda: set(server.data.glob("groups/*/parts/*.part"))
    entries = lambda: of_groups(server, "applied_index")[0]
    before = files()
    (tmp_path / "armed").touch()
    with contextlib.closing(server.client()) as client:
        client.send("ALTER TABLE b ATTACH PARTITION tuple() FROM a", query_id="copy")
        until((tmp_path / "held").exists, what="rows on their way into the log")
        applied = entries()
        server.query("KILL QUERY WHERE query_id = 'copy' ASYNC")
        young = "SELECT count() FROM system.processes WHERE query_id = 'copy' AND elapsed < 1"
        until(lambda: server.query(young) == "0\n", what="a statement that has ended or waits")
        (tmp_path / "held").unlink()
        with pytest.raises(QueryError):
            client.receive()
    until(lambda: entries() > applied and of_groups(server, "jobs") == [0] and files() == before, what="the end of what was staged")


@pytest.fixture
def slow(own, tmp_path):
    """A server, and a function that begins statements in their order while another one is on its way into the log. It gives the codes
    with which they end."""
    server = own(env=preloaded(tmp_path / "writes.so", HELD_WRITES % {"folder": tmp_path})).start()
    server.query("CREATE TABLE ahead (x String) ENGINE = Log")

    def in_line(*statements, ahead="ALTER TABLE ahead MODIFY COMMENT '{}'"):
        (tmp_path / "armed").touch()
        with ThreadPoolExecutor(1 + len(statements)) as pool:
            first = pool.submit(apart, server, ahead.format(random.Random(1).randbytes(120000).hex()))
            until((tmp_path / "held").exists, what="a statement on its way into the log")
            try:
                begun = [queued(pool, server, sql) for sql in statements]
            finally:
                (tmp_path / "held").unlink()
        first.result()
        return [done.exception().code if done.exception() else 0 for done in begun]

    return server, in_line


def test_a_drop_behind_an_exchange_takes_one_table(slow):
    server, in_line = slow
    with_a_view(server)
    assert in_line("EXCHANGE TABLES v AND t", "DROP TABLE v") == [0, 0]
    assert server.query("SELECT x FROM t") == "2\n"


@pytest.mark.parametrize("statements, codes", [
    (["INSERT INTO t VALUES (1)", "DROP TABLE IF EMPTY t"], [0, 705]),
    (["DROP TABLE IF EMPTY t", "INSERT INTO t VALUES (1)"], [0, 60]),
], ids=["insert first", "drop first"])
def test_of_an_insert_and_a_drop_if_empty_one_is_refused(slow, statements, codes):
    server, in_line = slow
    server.query("CREATE TABLE t (k UInt8) ENGINE = MergeTree ORDER BY k")
    assert in_line(*statements, ahead="INSERT INTO ahead VALUES ('{}')") == codes


@pytest.mark.parametrize("empties", ["DROP", "TRUNCATE"])
@pytest.mark.parametrize("brings", ["t ATTACH PARTITION tuple()", "t ATTACH PARTITION tuple() FROM a", "t REPLACE PARTITION tuple() FROM a", "a MOVE PARTITION tuple() TO TABLE t"])
def test_if_empty_counts_the_partitions_that_are_on_their_way(server, db, brings, empties):
    for table in "at":
        db.query(f"CREATE TABLE {table} ENGINE = MergeTree ORDER BY k AS SELECT 1 AS k")
    db.query("ALTER TABLE t DETACH PARTITION tuple()")
    holds = "ALTER TABLE t DELETE WHERE k IN (SELECT c + 100 FROM file('arrivals.csv', CSV, 'c UInt8'))"
    with ThreadPoolExecutor(3) as pool, held_file(server, "arrivals.csv") as is_read:
        first = pool.submit(apart, server, holds, db.database)
        is_read()
        brought, emptied = (queued(pool, server, sql, db.database) for sql in (f"ALTER TABLE {brings}", f"{empties} TABLE IF EMPTY t"))
    first.result()
    brought.result()
    with pytest.raises(QueryError, match="TABLE_NOT_EMPTY"):
        emptied.result()
    assert db.query("SELECT k FROM t") == "1\n"


OF_NOTHING = "(k UInt64, v UInt8) PRIMARY KEY k SOURCE(NULL()) LAYOUT(HASHED()) LIFETIME(0)"
LOOKS = "a UInt8 DEFAULT dictHas('d', k)"


def replica(name):
    return f"CREATE TABLE {name} (k UInt8) ENGINE = ReplicatedMergeTree('/one', '{name}') ORDER BY k"


@pytest.mark.parametrize("before, statements, codes, after", [
    ([], ["CREATE MATERIALIZED VIEW v ENGINE = Log AS SELECT w FROM t", "ALTER TABLE t DROP COLUMN w"], [0, 524], "INSERT INTO t (k) VALUES (2)"),
    ([], [f"CREATE TABLE u (k UInt64, {LOOKS}) ENGINE = Log", "DROP DICTIONARY d"], [0, 630], "INSERT INTO u (k) VALUES (2)"),
    ([], ["DROP DICTIONARY d", f"CREATE OR REPLACE TABLE t (k UInt64, {LOOKS}) ENGINE = Log"], [0, 36], "INSERT INTO t (k) VALUES (2)"),
    ([], ["DROP DICTIONARY d", f"ALTER TABLE t ADD COLUMN {LOOKS}"], [0, 36], "INSERT INTO t (k) VALUES (2)"),
    ([], ["EXCHANGE TABLES d AND t", f"CREATE OR REPLACE DICTIONARY d {OF_NOTHING}"], [0, 80], "SELECT w FROM d"),
    ([f"CREATE VIEW {v} AS SELECT k FROM t" for v in "ab"], [f"CREATE OR REPLACE VIEW {v} AS SELECT k FROM {of}" for v, of in ("ab", "ba")], [0, 269], "SELECT k FROM a"),
    ([replica("a")], ["DROP TABLE a", replica("b")], [0, 0], "INSERT INTO b VALUES (1)"),
    ([replica("a")], [replica("b"), "DROP TABLE a"], [0, 0], "INSERT INTO b VALUES (1)"),
    ([replica("a")], [replica("b"), "ALTER TABLE a ADD COLUMN x UInt8"], [0, 0], "SELECT x FROM b"),
    ([], ["CREATE OR REPLACE TABLE t (n UInt8) ENGINE = Memory", "ALTER TABLE t ADD COLUMN x UInt8"], [0, 0], "SELECT n, x FROM t"),
], ids=["column of a view", "dictionary of a default", "table without it", "column without it", "dictionary or table", "cycle", "replica behind", "replica ahead", "column of a replica", "column of a replacement"])
def test_ddl_that_waits_is_checked_against_that_ahead_of_it(slow, before, statements, codes, after):
    server, in_line = slow
    for sql in ["CREATE TABLE t (k UInt64, w UInt8) ENGINE = MergeTree ORDER BY k", f"CREATE DICTIONARY d {OF_NOTHING}", *before]:
        server.query(sql)
    assert in_line(*statements) == codes
    server.query(after)
