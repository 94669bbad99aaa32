"""One node over its life: restarts, repeats across them, what it refuses to start with."""
import concurrent.futures
import os
import struct
import subprocess
import threading

import pytest

from lib import load as loads
from lib.load import Connection, Load, Request, make_table
from lib.server import QueryError, binary
from lib.stored import held, of_groups
from lib.wait import until


def count(server, kind):
    table, _ = loads.TABLES[kind]
    where = "" if kind == "sql" else f" WHERE ServiceName = '{loads.SERVICE}'"
    return int(server.query(f"SELECT count() FROM {table}{where}"))


def test_a_graceful_restart_keeps_everything(own):
    server = own().start()
    make_table(server)
    load = Load(server)
    load.start()
    load.wait_for(10_000)
    load.join()
    load.check()
    server.query("CREATE TABLE load.second (a UInt8, m Map(LowCardinality(String), String)) ENGINE = MergeTree ORDER BY a")
    server.query("INSERT INTO load.second VALUES (1, {'k': 'v', 'l': ''})")
    server.query("CREATE TABLE load.third (a UInt8) ENGINE = MergeTree ORDER BY a")
    server.query("DROP TABLE load.third")
    asked = "SELECT ServiceName, SeverityText, count(), min(Body), max(Body), sum(length(Body)) FROM default.otel_logs GROUP BY ServiceName, SeverityText ORDER BY 1, 2"
    before = server.query(asked)
    for _ in range(2):
        assert server.stop() == 0, server.tail()
        server.start()
        load.check()
        assert server.query(asked) == before
        assert server.query("SELECT * FROM load.second") == "1\t{'k':'v','l':''}\n"
        assert server.query("SHOW TABLES FROM load") == "second\nt\n"


def test_mutations_are_there_after_restarts_and_kills(own):
    server = own().start()
    server.query("CREATE TABLE t (k UInt32, v UInt32, s String) ENGINE = MergeTree ORDER BY k")
    server.query("CREATE TABLE r (k UInt32, v UInt32) ENGINE = ReplacingMergeTree ORDER BY k")
    server.query("INSERT INTO t SELECT number, number, toString(number) FROM numbers(10000)")
    server.query("DELETE FROM t WHERE k % 3 = 0")
    server.query("ALTER TABLE t UPDATE v = v + 1, s = 'changed' WHERE k % 3 = 1 AND k < 3000")
    for n in range(3):
        server.query(f"INSERT INTO r SELECT number, {n} FROM numbers(1000)")
    server.query("OPTIMIZE TABLE r FINAL")
    server.query("INSERT INTO t VALUES (1, 1, 'in memory')")
    asked = ["SELECT count(), sum(k), sum(v), countIf(s = 'changed') FROM t", "SELECT count(), sum(v) FROM r", "SELECT count(), sum(v) FROM r FINAL"]
    before = [server.query(sql) for sql in asked]
    assert before == ["6667\t33326668\t33327668\t1000\n", "1000\t2000\n", "1000\t2000\n"]
    server.kill()
    server.start()
    assert [server.query(sql) for sql in asked] == before
    server.query("INSERT INTO r VALUES (0, 7)")
    assert server.query("SELECT v FROM r FINAL WHERE k = 0") == "7\n"
    assert server.stop() == 0
    server.start()
    assert [server.query(sql) for sql in asked[:1]] == before[:1]


def test_partitions_functions_and_views_are_there_after_a_kill(own):
    server = own().start()
    server.query("CREATE TABLE a (p UInt8, x UInt64) ENGINE = MergeTree PARTITION BY p ORDER BY x")
    server.query("CREATE TABLE b AS a")
    server.query("INSERT INTO a SELECT number % 3, number FROM numbers(300)")
    server.query("ALTER TABLE b REPLACE PARTITION 0 FROM a SETTINGS allow_replace_partition_from_empty_source = 1")
    server.query("ALTER TABLE a MOVE PARTITION 1 TO TABLE b")
    server.query("ALTER TABLE a DETACH PARTITION 2")
    server.query("CREATE FUNCTION third AS x -> intDiv(x, 3)")
    server.query("CREATE VIEW of_partition AS SELECT third(x) AS y FROM b WHERE p = {part:UInt8}")
    counts = "SELECT (SELECT count() FROM a), (SELECT count() FROM b), (SELECT sum(y) FROM of_partition(part = 1))"
    before = server.query(counts)
    assert before.split() == ["100", "200", "4950"]
    server.kill()
    server.start()
    assert server.query(counts) == before
    assert server.query("SELECT DISTINCT table, partition_id FROM system.detached_parts").split() == ["a", "2"]
    server.query("ALTER TABLE a ATTACH PARTITION 2")
    server.kill()
    server.start()
    assert server.query("SELECT p, count(), sum(x) FROM a GROUP BY p ORDER BY p").split() == ["0", "100", "14850", "2", "100", "15050"]


def test_a_part_that_is_detached_hides_none_from_before_the_start(own):
    server = own().start()
    server.query("CREATE TABLE t (p UInt8, x UInt8) ENGINE = MergeTree PARTITION BY p ORDER BY x")
    server.query("INSERT INTO t VALUES (1, 1), (2, 2)")
    server.query("ALTER TABLE t DETACH PARTITION ALL")
    server.kill()
    server.start()
    before = set(server.query("SELECT name FROM system.detached_parts").split())
    server.query("INSERT INTO t VALUES (1, 3)")
    server.query("ALTER TABLE t DETACH PARTITION 1")
    names = set(server.query("SELECT name FROM system.detached_parts").split())
    assert before < names and len(names) == 3
    server.query(f"ALTER TABLE t DROP DETACHED PART '{(names - before).pop()}'", allow_drop_detached=1)
    server.query("ALTER TABLE t ATTACH PARTITION ALL")
    assert server.query("SELECT x FROM t ORDER BY x").split() == ["1", "2"]


def test_a_part_that_is_shown_takes_no_rows_from_before_the_start(own):
    server = own().start()
    server.query("CREATE TABLE t (p UInt8, x UInt8) ENGINE = MergeTree PARTITION BY p ORDER BY x")
    server.query("INSERT INTO t VALUES (1, 1), (1, 2)")
    server.kill()
    server.start()
    server.query("INSERT INTO t VALUES (1, 3), (2, 4), (2, 5)")
    server.query("ALTER TABLE t DROP PARTITION 9")  # flushes
    for name in server.query("SELECT name FROM system.parts WHERE table = 't' AND partition = '2'").split():
        server.query(f"ALTER TABLE t DROP PART '{name}'")
    with pytest.raises(QueryError, match="No part"):
        server.query("ALTER TABLE t DROP PART '1_1_1_0'")
    assert server.query("SELECT x FROM t ORDER BY x").split() == ["1", "2", "3"]


def test_a_repeat_is_known_after_restarts_and_kills(own):
    server = own("--memory", "256MiB").start()
    make_table(server)
    requests = [Request(kind) for kind in ("logs", "traces", "metrics", "sql")]

    def send_all():
        connection = Connection(server)
        for request in requests:
            assert connection.send(request) == 200, connection.answer
        connection.close()
        for request in requests:
            assert count(server, request.kind) == request.rows, request.kind

    send_all()
    send_all()
    assert server.stop() == 0
    server.start()
    send_all()
    server.kill()
    server.start()
    send_all()


def test_a_repeat_while_the_first_is_in_flight(own):
    server = own().start()
    make_table(server)
    for kind in ("logs", "traces", "metrics", "sql"):
        for _ in range(5):
            before, request = count(server, kind), Request(kind)
            gate = threading.Barrier(6)

            def send():
                connection = Connection(server)
                gate.wait()
                status = connection.send(request)
                connection.close()
                return status

            with concurrent.futures.ThreadPoolExecutor(6) as pool:
                statuses = [f.result() for f in [pool.submit(send) for _ in range(6)]]
            assert statuses == [200] * 6
            assert count(server, kind) - before == request.rows, kind


def test_two_equal_plain_inserts_are_two_rows(own):
    server = own().start()
    server.query("CREATE DATABASE d")
    server.query("CREATE TABLE d.t (a UInt8) ENGINE = MergeTree ORDER BY a")
    server.query("CREATE TABLE d.r (a UInt8) ENGINE = ReplicatedMergeTree ORDER BY a")
    for _ in range(2):
        server.query("INSERT INTO d.t VALUES (1)")
        server.query("INSERT INTO d.r VALUES (1)")
    assert server.query("SELECT count() FROM d.t") == "2\n"
    assert server.query("SELECT count() FROM d.r") == "1\n"  # a block that a Replicated table has seen


def run_server(*arguments):
    return subprocess.run([str(binary()), "server", *map(str, arguments)], capture_output=True, text=True, timeout=60)


def test_one_folder_one_server(own):
    server = own().start()
    second = run_server("--data", server.data, *(flag for name in ("clickhouse-native", "clickhouse-http", "otlp-grpc", "otlp-http", "console")
                                                for flag in (f"--{name}", "127.0.0.1:0")))
    assert second.returncode != 0 and second.stdout + second.stderr
    assert server.query("SELECT 1") == "1\n"


def test_an_open_address_needs_a_credential(tmp_path):
    done = run_server("--data", tmp_path / "d", "--clickhouse-http", "0.0.0.0:0", "--clickhouse-native", "off", "--otlp-grpc", "off", "--otlp-http", "off", "--console", "off")
    assert done.returncode != 0 and "0.0.0.0" in done.stdout + done.stderr


def test_unknown_configuration_keys_are_refused(tmp_path):
    config = tmp_path / "c.toml"
    config.write_text('clickhouse-htp = "127.0.0.1:0"\n')
    done = run_server("--data", tmp_path / "d", "--config", config)
    text = done.stdout + done.stderr
    assert done.returncode != 0 and "clickhouse-htp" in text and "clickhouse-http" in text


def test_version():
    done = subprocess.run([str(binary()), "--version"], capture_output=True, text=True, timeout=30)
    assert done.returncode == 0 and done.stdout.startswith("ollystack ")


def test_retention_may_change(own):
    server = own("--retention-logs", "90m").start()
    shown = "SHOW CREATE TABLE default.otel_logs FORMAT TSVRaw"
    assert "TTL toDateTime(Timestamp) + toIntervalMinute(90)" in server.query(shown)
    server.query("INSERT INTO otel_logs (Timestamp, Body) VALUES (now64(9), 'kept')")
    server.stop()
    server.flags[1] = "14d"
    for _ in range(2):
        server.start()
        assert "TTL toDateTime(Timestamp) + toIntervalDay(14)" in server.query(shown)
        assert server.query("SELECT Body FROM otel_logs") == "kept\n"
        server.kill()
    server.flags = ["--retention-metrics", "400d"]
    assert "toIntervalDay(14)" in server.start().query(shown), "a flag that is left out changes nothing"
    server.query("DROP TABLE otel_metrics_gauge")
    server.stop()
    server.flags = []
    assert server.start().query("SELECT count() FROM system.tables WHERE engine_full LIKE '%toIntervalDay(400)%'") == "5\n"


def test_a_ttl_by_statement_holds_until_the_flag_changes(own):
    server = own("--retention-logs", "5d").start()
    shown = "SHOW CREATE TABLE default.otel_logs FORMAT TSVRaw"
    server.query("ALTER TABLE otel_logs MODIFY TTL toDateTime(Timestamp) + INTERVAL 365 DAY")
    server.stop()
    server.start()
    assert "toIntervalDay(365)" in server.query(shown)
    server.stop()
    server.flags[1] = "400d"
    server.start()
    assert "toIntervalDay(400)" in server.query(shown)


def test_partitions_keep_their_ids(own):
    server = own().start()
    server.query("CREATE TABLE t (k Int8, j Int8) ENGINE = MergeTree PARTITION BY (k, j) ORDER BY k")
    server.query("CREATE TABLE s (s Nullable(String)) ENGINE = MergeTree PARTITION BY s ORDER BY tuple() SETTINGS allow_nullable_key = 1")
    server.query("INSERT INTO t VALUES (1, 2), (-1, 2), (1, -2)")
    server.query("INSERT INTO s VALUES ('a-b'), ('ab'), (''), (NULL)")
    ids = "SELECT DISTINCT partition_id FROM system.parts WHERE table IN ('s', 't') AND active ORDER BY ALL"
    before, hashed = server.query(ids), server.query("SELECT _partition_id FROM s WHERE s = 'ab'").strip()
    server.kill()
    server.start()
    for table, unknown in (("t", "12"), ("s", "ab")):
        server.query(f"ALTER TABLE {table} DROP PARTITION ID '{unknown}'")
    assert server.query(ids) == before
    server.query("ALTER TABLE t DROP PARTITION ID '1-2'")
    server.query(f"ALTER TABLE s DROP PARTITION ID '{hashed}'")
    assert server.query("SELECT * FROM t ORDER BY ALL") == "-1\t2\n1\t-2\n"
    assert server.query("SELECT * FROM s ORDER BY ALL") == "\na-b\n\\N\n"


def test_a_dropped_partition_can_be_loaded_again_after_a_kill(own):
    server = own().start()
    server.query("CREATE TABLE t (p UInt8) ENGINE = ReplicatedMergeTree('/t', 'r') PARTITION BY p ORDER BY p")
    load = lambda: [server.query(f"INSERT INTO t VALUES ({p})") for p in (1, 2)]
    load()
    server.query("ALTER TABLE t DROP PARTITION 1")
    for _ in range(2):
        server.kill()
        server.start()
        load()
        assert server.query("SELECT * FROM t ORDER BY p") == "1\n2\n"


def test_an_insert_select_that_failed_is_completed_by_its_token(own):
    server = own().start()
    for table in "st":
        server.query(f"CREATE TABLE {table} (x UInt64) ENGINE = MergeTree ORDER BY x")
    server.query("INSERT INTO s SELECT number FROM numbers(2500000)")
    server.query("OPTIMIZE TABLE s FINAL")
    copy = "INSERT INTO t SETTINGS insert_deduplication_token = 'a' SELECT x FROM s"
    with pytest.raises(QueryError, match="throwIf"):
        server.query(copy + " WHERE NOT throwIf(x = 2499990)")
    server.query(copy)
    # Merges of the source meanwhile may make rows come twice, but none may be missing.
    assert server.query("SELECT uniqExact(x) FROM t") == "2500000\n"


def test_a_type_that_values_do_not_have_can_be_taken_back(own):
    server = own().start()
    for sql in ("CREATE TABLE t (k UInt8, a String) ENGINE = MergeTree PARTITION BY k ORDER BY k", "INSERT INTO t VALUES (1, 'x'), (2, '20')",
                "ALTER TABLE t DETACH PARTITION 1", "ALTER TABLE t MODIFY COLUMN a Int32", "INSERT INTO t VALUES (3, 30)", "ALTER TABLE t ATTACH PARTITION 1"):
        server.query(sql)
    with pytest.raises(QueryError, match="from type String to type Int32"):
        server.query("SELECT a FROM t", wait_end_of_query=1)
    server.query("ALTER TABLE t MODIFY COLUMN a String")
    server.kill()
    server.start()
    assert server.query("SELECT a FROM t ORDER BY k") == "x\n20\n30\n"


def test_idle_memory(own):
    server = own().start()
    rss = next(int(line.split()[1]) for line in open(f"/proc/{server.pid}/status") if line.startswith("VmRSS"))
    assert rss <= 200 * 1024, f"{rss} KiB idle"


def beside(server, statement, question):
    """The answers to a question that is asked again and again while a statement runs."""
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        done, seen = pool.submit(server.query, statement), set()
        while not done.done():
            seen.add(server.query(question))
        done.result()
    return seen | {server.query(question)}


def test_a_partition_that_is_replaced_is_never_empty(own):
    """What a query sees is what a kill would leave."""
    server = own().start()
    asked = "SELECT countIf(v = 0), countIf(v = 1) FROM x"
    # Small INSERTs go to one group each, by chance; large ones to all.
    for old in [1000] * 8 + [70_000] * 4:
        for table, rows, v in (("x", old, 0), ("y", 1000, 1)):
            server.query(f"CREATE OR REPLACE TABLE {table} (i UInt32, v UInt8) ENGINE = MergeTree ORDER BY i")
            server.query(f"INSERT INTO {table} SELECT number, {v} FROM numbers({rows})")
        seen = {tuple(map(int, answer.split())) for answer in beside(server, "ALTER TABLE x REPLACE PARTITION tuple() FROM y", asked)}
        assert (0, 1000) in seen
        assert all(counts == (old, 0) or counts[1] == 1000 for counts in seen), seen
        assert old > 1000 or seen <= {(old, 0), (0, 1000)}


def test_an_update_finds_all_of_a_partition_that_is_detached_and_attached_or_none(own):
    server = own().start()
    server.query("CREATE TABLE x (i UInt32, v UInt32) ENGINE = MergeTree ORDER BY i")
    server.query("INSERT INTO x SELECT number, 0 FROM numbers(70000)")
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        updates = pool.submit(lambda: [server.query("ALTER TABLE x UPDATE v = v + 1 WHERE 1") for _ in range(15)])
        while not updates.done():
            server.query("ALTER TABLE x DETACH PARTITION tuple()")
            server.query("ALTER TABLE x ATTACH PARTITION tuple()")
        updates.result()
    assert server.query("SELECT count(), uniqExact(v) FROM x") == "70000\t1\n"


def test_a_replaced_partition_keeps_equal_keys_together(own):
    server = own().start()
    for table, rows in (("x", 1), ("y", 100)):
        server.query(f"CREATE TABLE {table} (i UInt32, v UInt64) ENGINE = SummingMergeTree ORDER BY i")
        server.query(f"INSERT INTO {table} SELECT number, 1 FROM numbers({rows})")
    for sql in ("ALTER TABLE x REPLACE PARTITION tuple() FROM y", "INSERT INTO x SELECT * FROM y", "OPTIMIZE TABLE x FINAL"):
        server.query(sql)
    assert server.query("SELECT count(), sum(v) FROM x") == "100\t200\n"


def test_an_update_finds_a_column_that_gets_another_type(own):
    server = own().start()
    server.query("CREATE TABLE x (i UInt32, v UInt32) ENGINE = MergeTree ORDER BY i")
    server.query("INSERT INTO x VALUES (1, 0)")
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        slow = pool.submit(server.query, "ALTER TABLE x UPDATE v = v + 1 WHERE NOT sleepEachRow(1), UPDATE v = v + 10 WHERE 1")
        while not slow.done() and server.query("SELECT count() FROM system.mutations") == "0\n":
            pass
        server.query("ALTER TABLE x MODIFY COLUMN v UInt64")
        server.query("ALTER TABLE x UPDATE v = v + 100 WHERE 1")
        slow.result()
    assert server.query("SELECT v FROM x") == "111\n"


def running(server, pool, sql):
    """A statement that the server has begun."""
    done = pool.submit(server.query, sql)
    while not done.done() and server.query("SELECT count() FROM system.processes WHERE query = {q:String}", params={"q": sql}) == "0\n":
        pass
    return done


def test_a_statement_that_waits_for_a_mutation_goes_by_the_table_as_it_is_then(own):
    """Each answer is the same whether it runs before, among or behind the statements that follow it."""
    server = own().start()
    plain = "(k UInt8, v UInt32) ENGINE = MergeTree ORDER BY k"
    timed = "(k UInt8, d DateTime, e DateTime DEFAULT 1000) ENGINE = MergeTree ORDER BY k TTL d + INTERVAL 1 DAY"
    made = "(k UInt8, a UInt8, b UInt8 DEFAULT 20, m UInt8 MATERIALIZED a + 1) ENGINE = MergeTree ORDER BY k"
    cases = [
        (timed, "(k, d) VALUES (1, now())", "OPTIMIZE TABLE x FINAL", ["ALTER TABLE x REMOVE TTL", "INSERT INTO x VALUES (2, 1000, 1000)"], "count()", 2),
        (timed, "(k, d) VALUES (1, now())", "ALTER TABLE x MATERIALIZE TTL", ["ALTER TABLE x RENAME COLUMN d TO c", "ALTER TABLE x RENAME COLUMN e TO d"], "count()", 1),
        (plain, "VALUES (1, 1)", "OPTIMIZE TABLE x DEDUPLICATE", ["ALTER TABLE x ADD COLUMN w UInt8", "INSERT INTO x VALUES (1, 1, 1), (1, 1, 2)"], "count()", 3),
        (plain, "VALUES (1, 1)", "OPTIMIZE TABLE x DEDUPLICATE BY k, v", ["ALTER TABLE x MODIFY COLUMN v UInt64", "INSERT INTO x VALUES (1, 2), (1, 3)"], "count()", 3),
        (made, "(k, a) VALUES (1, 10)", "ALTER TABLE x MATERIALIZE COLUMN m", ["ALTER TABLE x RENAME COLUMN a TO c", "ALTER TABLE x RENAME COLUMN b TO a"], "sum(m)", 11),
    ]
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        for table, rows, waiting, meanwhile, asked, expected in cases:
            server.query(f"CREATE OR REPLACE TABLE x {table}")
            server.query(f"INSERT INTO x {rows}")
            begun = [running(server, pool, sql) for sql in ("ALTER TABLE x DELETE WHERE sleepEachRow(0.7)", waiting)]
            for sql in meanwhile:
                server.query(sql)
            for done in begun:
                done.result()
            assert server.query(f"SELECT {asked} FROM x") == f"{expected}\n", (waiting, meanwhile)


def test_cleanup_takes_no_mark_before_the_row_that_it_hides(own):
    server = own().start()
    server.query("CREATE TABLE x (k UInt8, version UInt8, gone UInt8) ENGINE = ReplacingMergeTree(version, gone) ORDER BY k "
                 "SETTINGS allow_experimental_replacing_merge_with_cleanup = 1")
    server.query("SYSTEM STOP MERGES x")
    server.query("INSERT INTO x VALUES (1, 1, 0)")
    slow = "ALTER TABLE x DELETE WHERE sleepEachRow({})".format
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        first, *others = [running(server, pool, sql) for sql in (slow(0.5), "OPTIMIZE TABLE x FINAL CLEANUP", slow(1))]
        first.result()
        server.query("SELECT sleep(0.4)")
        server.query("INSERT INTO x VALUES (1, 2, 1)")
        for done in others:
            done.result()
    assert server.query("SELECT count() FROM x FINAL") == "0\n"


def test_a_table_that_is_filled_while_its_database_is_renamed_is_not_left_behind(own):
    server = own().start()
    server.query("CREATE DATABASE a")
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        slow = pool.submit(server.query, "CREATE TABLE a.t ENGINE = Log AS SELECT sleepEachRow(0.7) AS n FROM numbers(1)")
        while not slow.done() and server.query("SHOW TABLES FROM a") == "":
            pass
        server.query("RENAME DATABASE a TO b")
    assert server.query("SHOW TABLES FROM b") == ("" if slow.exception() else "t\n")


def test_a_token_is_of_the_table_that_was_named(own):
    """More tables than groups, so that some meet."""
    server = own().start()
    server.query("CREATE TABLE x (i UInt8) ENGINE = MergeTree ORDER BY i")
    for i in range(9):
        server.query(f"CREATE TABLE n{i} (i UInt8) ENGINE = Null")
        server.query(f"CREATE MATERIALIZED VIEW v{i} TO x AS SELECT i FROM n{i}")
        for _ in range(2):
            server.query(f"INSERT INTO n{i} VALUES ({i})", insert_deduplication_token="a")
    assert server.query("SELECT count(), uniqExact(i) FROM x") == "9\t9\n"


def test_truncate_takes_no_half_of_a_partition_that_is_moved_to_its_table(own):
    server = own().start()
    for table in "xy":
        server.query(f"CREATE TABLE {table} (i UInt32, v String) ENGINE = MergeTree ORDER BY i")
    server.query("INSERT INTO x SELECT number, repeat(toString(number + 10000000), 60) FROM numbers(200000)")
    server.query("DELETE FROM x WHERE 0")  # Flushes it.
    files = lambda: {name for _, _, names in os.walk(server.data) for name in names if name.endswith(".part")}
    before = files()
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        moved = pool.submit(server.query, "ALTER TABLE x MOVE PARTITION tuple() TO TABLE y")
        # Until some of its rows are staged.
        while not moved.done() and files() <= before:
            pass
        server.query("TRUNCATE TABLE y")
        moved.result()
    assert server.query("SELECT count() FROM y") == "0\n"


def test_replicas_are_changed_with_the_one_that_has_their_rows(own):
    server = own().start()
    server.query("CREATE DATABASE a")
    for table in ("a.t", "u", "v"):
        server.query(f"CREATE TABLE {table} (x UInt8) ENGINE = ReplicatedMergeTree('/p', '{table}') ORDER BY x")
    server.query("INSERT INTO v VALUES (1)")
    widths = "SELECT uniqExact(n) FROM (SELECT count() AS n FROM system.columns WHERE table IN ('t', 'u', 'v') GROUP BY table)"
    assert beside(server, "ALTER TABLE u ADD COLUMN y UInt8", widths) == {"1\n"}
    for sql in ("RENAME TABLE a.t TO a.s, a.s TO a.r, u TO w", "RENAME DATABASE a TO b", "DROP TABLE b.r"):
        server.query(sql)
        assert server.query("SELECT * FROM v UNION ALL SELECT * FROM w") == "1\t0\n" * 2


def test_a_view_gets_its_name_when_it_is_populated(own):
    server = own().start()
    server.query("CREATE TABLE x ENGINE = MergeTree ORDER BY i AS SELECT number AS i FROM numbers(2)")
    view = "MATERIALIZED VIEW v ENGINE = MergeTree ORDER BY i POPULATE AS SELECT i FROM x"
    server.query(f"CREATE {view}")
    tables = server.query("SHOW TABLES")
    with pytest.raises(QueryError, match="throwIf"):
        server.query(f"CREATE OR REPLACE {view} WHERE NOT throwIf(i = 1)")
    for made in (view.replace(" v ", " w "), "TABLE y ENGINE = Log AS SELECT i FROM x"):
        with pytest.raises(QueryError, match="max_execution_time"):
            server.query(f"CREATE {made} WHERE NOT sleepEachRow(1)", max_execution_time=0.5)
    # The answer waits five seconds for that, and it is several syncs of the log.
    until(lambda: server.query("SHOW TABLES") == tables, what="the end of what was begun")
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        slow = pool.submit(server.query, f"CREATE OR REPLACE {view} WHERE NOT sleepEachRow(30)", function_sleep_max_microseconds_per_block=0)
        while not slow.done() and server.query("SHOW TABLES") == tables:
            pass
        assert not slow.done(), slow.exception()
        server.kill()
    server.start()
    assert (server.query("SHOW TABLES"), server.query("SELECT count() FROM v")) == (tables, "2\n")


def test_a_dictionary_that_was_being_loaded_does_not_undo_a_reload(own):
    server = own().start()
    server.query("CREATE TABLE x ENGINE = Memory AS SELECT 1 AS k, 1 AS v")
    server.query("CREATE DICTIONARY d (k UInt64, v UInt64) PRIMARY KEY k LAYOUT(HASHED()) LIFETIME(0) "
                 "SOURCE(CLICKHOUSE(QUERY 'SELECT k, v + sleepEachRow(0.5) AS v FROM default.x'))")
    asked = "SELECT dictGet(d, 'v', 1)"
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        slow = running(server, pool, asked)
        server.query("TRUNCATE TABLE x")
        server.query("SYSTEM RELOAD DICTIONARY d")
        slow.result()
    assert server.query(asked) == "0\n"


def test_a_type_longer_than_anyone_may_write_is_stored(own):
    server = own().start()
    members = ", ".join(f"'{i:0200}'" for i in range(1000))
    server.query(f"CREATE TABLE e (e Enum16({members})) ENGINE = MergeTree ORDER BY ()")
    server.query("INSERT INTO e SELECT 1")
    server.query("CREATE TABLE f ENGINE = MergeTree ORDER BY () AS SELECT (e, e, e, e, e, e) AS t FROM e")
    server.query("OPTIMIZE TABLE f FINAL")
    server.kill()
    server.start()
    assert server.query("SELECT length(toTypeName(t)) > 1048576, length(toString(t)) FROM f") == "1\t1219\n"


def test_what_could_not_be_read_from_the_log_is_refused(own):
    server = own().start()
    server.query("CREATE TABLE runs (c Array(UInt8)) ENGINE = MergeTree ORDER BY ()")
    with pytest.raises(QueryError, match="over the limit of an entry"):
        server.query(f"INSERT INTO runs SELECT arrayFlatten(arrayWithConstant(1000000, {[0] * 8 + [255] * 8}))")
    server.query("CREATE TABLE empty (c Array(Tuple())) ENGINE = MergeTree ORDER BY ()")
    server.query("INSERT INTO empty SELECT arrayWithConstant(900000, tuple()) FROM numbers(60)")
    # Escapes make the definition several times as long as the names, which a query's own limit lets pass.
    members = ", ".join(f"'{chr(1) * 200}{i}'" for i in range(1000))
    server.query(f"CREATE TABLE e (e Enum16({members})) ENGINE = Null")
    with pytest.raises(QueryError, match="The definition has"):
        server.query(f"CREATE TABLE f ENGINE = Null AS SELECT ({', '.join('e' * 70)}) AS t FROM e")
    server.query("DROP TABLE e")
    server.kill()
    server.start()
    assert server.query("SELECT count() FROM empty") == "60\n"


def test_a_part_of_long_arrays_that_pack_into_nothing_is_read_again(own):
    server = own().start()
    server.query("CREATE TABLE a (c Array(String), n UInt32) ENGINE = MergeTree ORDER BY ()")
    server.query("INSERT INTO a SELECT arrayWithConstant(1700, ''), number FROM numbers(8192) SETTINGS max_block_size = 100")
    server.query("DELETE FROM a WHERE n = 5")
    assert server.query("SELECT sum(length(c[1]) + length(c)) FROM a") == f"{8191 * 1700}\n"


def test_keys_that_no_flush_has_memory_for_are_refused(own):
    server = own("--memory", "256MiB").start()
    ty = b"Tuple(LowCardinality(String))"
    server.query(f"CREATE TABLE w (c {ty.decode()}) ENGINE = MergeTree PARTITION BY c ORDER BY ()")
    # 150,000 rows that share a text of 4,000 bytes.
    column = struct.pack("<QQQ", 1, 0x600, 1) + b"\xa0\x1f" + b"x" * 4000 + struct.pack("<Q", 150_000) + bytes(150_000)
    with pytest.raises(QueryError, match="Code: 241"):
        server.query("INSERT INTO w FORMAT Native", body=b"\1\xf0\x93\x09\1c" + bytes([len(ty)]) + ty + column)
    server.query("INSERT INTO w VALUES (tuple('a'))")
    assert server.query("SELECT c.1 FROM w") == "a\n"


def test_more_parts_than_the_process_may_open_files(own):
    server = own("--memtable", "1KiB", prefix=["prlimit", "--nofile=128:128", "--"]).start()
    server.query("CREATE TABLE t (p UInt8, x UInt64) ENGINE = MergeTree PARTITION BY p ORDER BY x")
    asked = "SELECT count(), sum(x), uniqExact(p) FROM t"

    def flush():
        """Another part in each of 140 partitions."""
        for first in (0, 70):
            server.query(f"INSERT INTO t SELECT {first} + number % 70, number FROM numbers(700)")
        until(lambda: held(server, "memtable") == 0, 60, "the flush")

    flush()
    server.kill()
    server.start()
    assert server.query(asked) == "1400\t489300\t140\n"
    metrics = server.console("/metrics")[1]
    assert 'ollystack_limit{limit="open_part_files",unit="files"} 28\n' in metrics
    assert 'ollystack_limit_fill{limit="open_part_files"} 1\n' in metrics
    for _ in range(3):
        flush()
    until(lambda: of_groups(server, "parts", "jobs") == [140, 0], 120, "the merges")
    assert server.query(asked) == "5600\t1957200\t140\n"
    assert server.query("CHECK TABLE t SETTINGS check_query_single_value_result = 1") == "1\n"
    assert server.stop() == 0, server.tail()
    assert not [line for line in server.log if "Too many open files" in line]
