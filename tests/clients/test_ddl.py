"""Data definition and errors: scripts of statements against chDB (`ddl/*.sql`, `errors/*.sql`), and random lives of tables (OLLY_LIVES=1000 for more).

`python tests/clients/test_ddl.py [FILE…]` runs the scripts without a server, over a store in memory (see compare.py)."""
import dataclasses
import importlib.metadata
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor

import pytest

from lib import statements
from lib.fresh import DATABASE, FORMAT, START, of_chdb
from lib.holds import held_file
from lib.kept import Kept
from lib.lives import Life
from lib.server import TARGET, QueryError
from lib.stored import held
from lib.wait import until

LIVES = int(os.environ.get("OLLY_LIVES", 60))
EACH_NTH_FROM_PARTS = int(os.environ.get("OLLY_EACH_NTH_FROM_PARTS", 8))


def compared(run, mine, theirs):
    found = [(s, statements.difference(s, a, b)) for s, a, b in zip(run, mine, theirs, strict=True)]
    return [f"{s.place}: {s.sql}\n{told}" for s, told in found if told]


def compared_with_kept(run, mine, kept, folder):
    """Starting chDB takes longer than most scripts do, so it is asked only of those that are new, or answered otherwise than it did."""
    script = [s.sql for s in run]
    for anew in (False, True):
        theirs, _ = kept.ask(json.dumps(script), lambda _: (json.dumps(of_chdb(tempfile.mkdtemp(dir=folder), script)), None), anew)
        if not (told := compared(run, mine, json.loads(theirs))):
            break
    return told


@pytest.fixture(scope="module")
def kept():
    askers = b"".join((pathlib.Path(__file__).parent / "lib" / name).read_bytes() for name in ("fresh.py", "peer.py"))
    versions = sorted(f"{d.name} {d.version}" for d in importlib.metadata.distributions() if d.name.startswith("chdb"))
    return Kept(TARGET / "tools", "scripts", askers + repr(versions).encode())


@pytest.fixture
def ask(server, request):
    """Asks a statement in a session and a database of the test's own: (text, None) or (None, error's text)."""
    server.query(f"DROP DATABASE IF EXISTS {DATABASE}")
    server.query(START[0])
    client = server.client(database=DATABASE)

    def one(sql):
        try:
            return client.query(sql, fmt=FORMAT, session_id=request.node.name, wait_end_of_query=1), None
        except QueryError as error:
            return None, error.body

    yield one
    client.close()
    server.query(f"DROP DATABASE {DATABASE}")


@pytest.mark.parametrize("path", statements.FILES, ids=lambda p: p.stem)
def test_scripts_answer_as_clickhouse(path, ask, kept, tmp_path):
    run = list(statements.parse(path))
    told = compared_with_kept(run, [ask(s.sql) for s in run], kept, tmp_path)
    assert not told, "\n".join(told)


def reads_rows_alone(path):
    """Of a script that fills a MergeTree table, and cannot tell where its rows are, or that there was a mutation."""
    text = path.read_text(encoding="utf-8")
    return "MergeTree" in text and "INSERT" in text and not re.search(r"system\.(mutations|parts|part_log|detached_parts)|\b_part\b| PART '|STOP MERGES|max_rows_to_read|secondary_index_mode", text)


@pytest.mark.parametrize("path", [p for p in statements.FILES if reads_rows_alone(p)][::EACH_NTH_FROM_PARTS], ids=lambda p: p.stem)
def test_scripts_answer_alike_from_parts(path, ask, server, kept, tmp_path):
    """The few rows of a script stay in memory, even after OPTIMIZE. Here a mutation that changes nothing flushes them after each INSERT."""
    def flushing(sql):
        answer = ask(sql)
        if sql.startswith("INSERT"):
            for name in server.query(f"SELECT name FROM system.tables WHERE database = '{DATABASE}' AND engine LIKE '%MergeTree' AND total_rows > 0").splitlines():
                server.query(f"ALTER TABLE {DATABASE}.`{name}` DELETE WHERE materialize(0)")
        return answer

    # The rows of several INSERTs may be one sorted part here.
    run = [dataclasses.replace(s, unordered=s.unordered or "ORDER BY" not in s.sql) for s in statements.parse(path)]
    told = compared_with_kept(run, [flushing(s.sql) for s in run], kept, tmp_path)
    assert not told, "\n".join(told)


def test_a_kept_answer_to_a_script_is_asked_again_before_it_counts_as_a_difference(tmp_path):
    (tmp_path / "one.sql").write_text("SELECT 1;\n")
    run, kept = list(statements.parse(tmp_path / "one.sql")), Kept(tmp_path, "scripts", b"")
    kept.ask(json.dumps([run[0].sql]), lambda _: (json.dumps([("1\nUInt8\n2\n", None)]), None))
    assert not compared_with_kept(run, [("1\nUInt8\n1\n", None)], kept, tmp_path)
    assert compared_with_kept(run, [("1\nUInt8\n2\n", None)], kept, tmp_path)


def test_random_lives_of_tables_answer_as_clickhouse(ask, tmp_path):
    lives = [(life.name, list(life.statements())) for life in map(Life, range(LIVES))]
    wanted = iter(of_chdb(tmp_path / "chdb", ["SET mutations_sync = 2", *(sql for _, run in lives for sql in run)])[1:])
    told, equal = [], 0
    for name, run in lives:
        for i, (sql, (answer, refused)) in enumerate([(sql, next(wanted)) for sql in run]):
            mine, error = ask(sql)
            if i == 0:
                ask(f"SYSTEM STOP MERGES {name}")  # in ClickHouse it would stop mutations too
            # The tables are others from a step on that only one takes, or whose mutation failed half done (341).
            if bool(error) != bool(refused) or statements.code_of(refused or "") == 341:
                assert statements.code_of(error or "") != 49, f"{sql}: {error}"
                break
            if mine != answer:
                told.append(";\n".join([*(s for s in run[:i] if not s.startswith("SELECT")), f"{sql};\nours\n{mine}theirs\n{answer}"]))
                break
            equal += bool(answer)
        ask(f"DROP TABLE {name}")
    assert not told, "\n".join(told)
    assert equal > 4 * LIVES, "most lives ended early"


def test_of_statements_at_once_one_gets_a_uuid(ask, server):
    def create(n):
        uuid = f"00000000-0000-4000-8000-{n // 4 + 1:012}"
        try:
            server.query(f"CREATE TABLE {DATABASE}.t{n} UUID '{uuid}' (k UInt8) ENGINE = Memory")
        except QueryError as error:
            return error.code
        return 0

    with ThreadPoolExecutor(4) as pool:
        codes = list(pool.map(create, range(20)))
    assert sorted(codes) == [0] * 5 + [57] * 15


def at_once(server, all_of_them):
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda sql: server.query(sql, database=DATABASE), all_of_them))


@pytest.mark.parametrize("sql, tables", [
    ("CREATE TABLE IF NOT EXISTS made ENGINE = Log AS SELECT k FROM given", 3),
    ("CREATE OR REPLACE TABLE made ENGINE = Log AS SELECT k FROM given", 3),
    ("CREATE OR REPLACE VIEW made AS SELECT k FROM given", 3),
    ("CREATE MATERIALIZED VIEW IF NOT EXISTS made TO target POPULATE AS SELECT k FROM given", 3),
    ("CREATE OR REPLACE MATERIALIZED VIEW made ENGINE = Memory POPULATE AS SELECT k FROM given", 4),
])
def test_creates_of_one_name_at_once(ask, server, sql, tables):
    ask("CREATE TABLE given ENGINE = Memory AS SELECT number AS k FROM numbers(10)")
    ask("CREATE TABLE target (k UInt64) ENGINE = Memory")
    at_once(server, [sql] * 4)
    assert server.query(f"SELECT count() FROM {DATABASE}.made") == "10\n"
    assert server.query(f"SELECT count() FROM system.tables WHERE database = '{DATABASE}'") == f"{tables}\n"


@pytest.mark.parametrize("sql", ["EXCHANGE TABLES given AND other", "RENAME TABLE given TO old, other TO given"])
def test_an_insert_keeps_its_views_when_its_table_is_renamed(ask, server, sql):
    for name in ["given", "other", "target"]:
        ask(f"CREATE TABLE {name} (k UInt64) ENGINE = MergeTree ORDER BY k")
    ask("CREATE MATERIALIZED VIEW follower TO target AS SELECT k FROM given")
    insert = "INSERT INTO given SELECT number + sleepEachRow(0.1) FROM numbers(10)"
    with ThreadPoolExecutor(1) as pool:
        done = pool.submit(server.query, insert, database=DATABASE, query_id="renamed")
        while not done.done() and server.query("SELECT count() FROM system.processes WHERE query_id = 'renamed' AND elapsed > 0.2") == "0\n":
            pass
        server.query(sql, database=DATABASE)
        done.result()
    assert server.query(f"SELECT count() FROM {DATABASE}.target") == "10\n"


def test_replicas_that_are_made_at_once_have_the_same_rows(ask, server):
    at_once(server, [f"CREATE TABLE r{n} (k UInt8) ENGINE = ReplicatedMergeTree('/at_once/{n // 4}', '{n}') ORDER BY k" for n in range(20)])
    at_once(server, [f"INSERT INTO r{n} VALUES (1)" for n in range(0, 20, 4)])
    assert [server.query(f"SELECT count() FROM {DATABASE}.r{n}") for n in range(20)] == ["1\n"] * 20


def test_alters_of_one_table_at_once(ask, server):
    ask("CREATE TABLE t (k UInt8) ENGINE = Memory")
    at_once(server, [f"ALTER TABLE t ADD COLUMN c{n} UInt8" for n in range(40)])
    assert server.query(f"SELECT count() FROM system.columns WHERE database = '{DATABASE}'") == "41\n"


def test_a_detached_table_counts_for_the_limit_of_drop_database(ask):
    for sql in ("CREATE TABLE t ENGINE = MergeTree ORDER BY k AS SELECT number AS k FROM numbers(1000)", "DETACH TABLE t"):
        ask(sql)
    assert statements.code_of(ask(f"DROP DATABASE {DATABASE} SETTINGS max_table_size_to_drop = 1")[1] or "") == 359
    ask("ATTACH TABLE t")
    assert ask("SELECT count() FROM t")[0].endswith("\n1000\n")


def test_a_table_as_a_view_reads_the_database_in_which_it_was_made(ask, db):
    """ClickHouse looks in `default`, whoever asks."""
    db.query("CREATE TABLE y ENGINE = Memory AS SELECT 1 AS k")
    db.query("CREATE TABLE v AS view(SELECT k FROM y)")
    ask("CREATE TABLE y ENGINE = Memory AS SELECT 2 AS k")
    assert ask(f"SELECT k FROM {db.database}.v")[0].endswith("\n1\n")


def test_sharding_keys_that_clickhouse_takes(ask):
    """chDB says of each that the cluster is missing, which it looks for last."""
    ask("CREATE TABLE t (k UInt64, s LowCardinality(String), day Date, e Enum8('a'), wide Int128, ip IPv4, pair Tuple(x UInt8), m UInt8 MATERIALIZED 1) ENGINE = Memory")
    ask("CREATE OR REPLACE FUNCTION shard_of AS x -> x % 2")
    keys = ["k", "rand()", "cityHash64(s)", "day", "e", "wide", "ip", "pair.x", "m", "shard_of(k)", "k IN (SELECT 1)", "k, 'default'"]
    errors = [ask(f"CREATE OR REPLACE TABLE d AS t ENGINE = Distributed(default, currentDatabase(), t, {key})")[1] for key in keys]
    ask("DROP FUNCTION shard_of")
    assert not any(errors), errors


def test_a_circle_of_distributed_tables_that_no_statement_has_seen(ask):
    """Like those that earlier builds have stored."""
    made = "CREATE TABLE {} (a UInt8) ENGINE = Distributed(default, currentDatabase(), {})".format
    for sql in (made("x", "y"), "DETACH TABLE x", made("y", "x"), "ATTACH TABLE x"):
        assert ask(sql) == ("", None), sql
    assert [statements.code_of(ask(sql)[1]) for sql in ("SELECT a FROM x", "INSERT INTO x VALUES (1)")] == [306, 306]


def test_a_distributed_table_shows_its_names_as_texts(db):
    """As chDB does when it is given a cluster. Coroot and clickhouse_sinker look for the quotes."""
    d = db.database
    db.query("CREATE TABLE t (k UInt64) ENGINE = Memory")
    for written, shown in ((f"c, {d}, t, rand()", f"'c', '{d}', 't', rand()"), ("'{cluster}', currentDatabase(), concat('t')", f"'{{cluster}}', '{d}', 't'"),
                           ("`c`, '', 't', k, default", "'c', '', 't', k, 'default'")):
        db.query(f"CREATE OR REPLACE TABLE d AS t ENGINE = Distributed({written})")
        assert db.one("SELECT engine_full FROM system.tables WHERE database = currentDatabase() AND name = 'd'") == f"Distributed({shown})"
        assert db.one("SELECT count() FROM d") == 0


@pytest.mark.parametrize("text, code, told", [("", 32, "an empty or incomplete text"), ("x", 6, "'x'")])
def test_a_value_that_has_no_other_type_is_told_with_its_column(ask, text, code, told):
    ask(f"CREATE TABLE t ENGINE = MergeTree ORDER BY () AS SELECT '{text}' AS s")
    _, error = ask("ALTER TABLE t MODIFY COLUMN s UInt32")
    assert statements.code_of(error) == code and told in error and "column `s` from String to UInt32" in error, error


def test_a_dictionary_has_nothing_of_the_database_of_who_loads_it(ask, server):
    ask("CREATE TABLE j ENGINE = Join(ANY, LEFT, k) AS SELECT 1 AS k, 'own' AS v")
    source = "SELECT 1 AS k, concat(currentDatabase(), joinGet('j', 'v', 1), joinGet('only_in_default', 'v', 1)) AS v WHERE (k, '!') IN only_in_default".replace("'", "''")
    ask(f"CREATE DICTIONARY d (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY '{source}')) LAYOUT(HASHED()) LIFETIME(0)")
    server.query("CREATE TABLE default.only_in_default ENGINE = Join(ANY, LEFT, k) AS SELECT 1 AS k, '!' AS v")
    try:
        assert server.query(f"SELECT v FROM {DATABASE}.d", database="system") == f"{DATABASE}own!\n"
    finally:
        server.query("DROP TABLE default.only_in_default", check_table_dependencies=0)


def test_an_added_column_outlives_the_values_that_it_is_computed_of(db):
    """As in ClickHouse, whose merge stores it before the TTL takes these."""
    db.query("CREATE TABLE t (at DateTime, body String TTL at + INTERVAL 1 DAY) ENGINE = MergeTree ORDER BY ()")
    db.query("INSERT INTO t VALUES (now(), 'status=500')")
    db.query("ALTER TABLE t ADD COLUMN status String DEFAULT extract(body, '=(.*)')")
    db.query("ALTER TABLE t MODIFY COLUMN body String TTL at - INTERVAL 1 DAY")
    assert db.rows("SELECT body, status FROM t") == [["", "500"]]


def test_an_update_of_an_array_reaches_what_reads_its_nested_whole(db):
    """ClickHouse refuses that UPDATE (47), and such a TTL."""
    db.query("CREATE TABLE t (d DateTime, n Nested(days String, b UInt8), first String MATERIALIZED n[1].1) ENGINE = MergeTree ORDER BY d TTL d + toIntervalDay(toUInt8(n[1].1))")
    db.query("INSERT INTO t VALUES ('2090-01-01', ['1'], [0])")
    db.query("ALTER TABLE t UPDATE `n.days` = ['2'] WHERE 1")
    with pytest.raises(QueryError, match="'never'"):
        db.query("ALTER TABLE t UPDATE `n.days` = ['never'] WHERE 1")
    assert db.query("SELECT n.days, first FROM t") == "['2']\t2\n"


@pytest.mark.parametrize("other", ["a[1]", "d"])
def test_a_time_does_not_wrap_where_another_cannot_be_widened(db, other):
    """ClickHouse loses the row."""
    db.query(f"CREATE TABLE t (d DateTime, a Array(DateTime)) ORDER BY d TTL d + INTERVAL 100 YEAR + toIntervalSecond({other} % 60)")
    db.query("INSERT INTO t VALUES ('2020-01-01 00:00:00', [5])")
    db.query("OPTIMIZE TABLE t FINAL")
    assert db.query("SELECT count() FROM t") == "1\n"


def test_cleanup_keeps_a_row_that_is_neither_deleted_nor_there(db):
    """ClickHouse keeps it too, by refusing the merge (117)."""
    db.query("CREATE TABLE t (k UInt8, v UInt8, gone UInt8) ENGINE = ReplacingMergeTree(v, gone) ORDER BY k SETTINGS allow_experimental_replacing_merge_with_cleanup = 1")
    db.query("INSERT INTO t VALUES (1, 1, 0), (2, 1, 0), (3, 1, 1)")
    db.query("ALTER TABLE t UPDATE gone = 2 WHERE k = 1")
    db.query("OPTIMIZE TABLE t FINAL CLEANUP")
    assert db.query("SELECT k FROM t ORDER BY k").split() == ["1", "2"]


@pytest.mark.parametrize("clause", ["DEFAULT length([{}])", "TTL toDateTime(arraySum([{}]))"])
def test_a_name_that_makes_an_expression_too_long_is_told_so(ask, clause):
    assert ask(f"CREATE TABLE t (a UInt8, b UInt64 {clause.format(', '.join('a' * 1100))}) ENGINE = MergeTree ORDER BY ()")[1] is None
    _, error = ask(f"ALTER TABLE t RENAME COLUMN a TO {'z' * 1000}")
    assert statements.code_of(error) == 290 and "The definition has" in error, error[:200]


def test_a_column_called_interval_is_one_in_stored_texts_too(db):
    db.query("CREATE TABLE t (`interval` Int32, d Int32, x Int32 DEFAULT `interval` * d) ENGINE = Memory")
    db.query("CREATE VIEW v AS SELECT x, `interval` * d FROM t")
    db.query("INSERT INTO t (`interval`, d) VALUES (2, 3)")
    assert db.query("SELECT * FROM v") == "6\t6\n"
    for query in ("WITH d AS (SELECT * FROM t) SELECT 3 * `interval` FROM d", "SELECT 2 * d AS day FROM t WHERE d > `interval` GROUP BY day"):
        db.query(f"CREATE OR REPLACE VIEW v AS {query}")
        assert db.query("SELECT * FROM v") == "6\n"


def test_plans_and_errors_do_not_show_the_secrets_of_a_definition(db):
    key = "HMAC('sha256', s, 'SEKRET')"
    db.query(f"CREATE TABLE t (s String, d Date) ENGINE = ReplacingMergeTree ORDER BY {key} TTL d + intDiv(length({key}), length(s))")
    db.query("INSERT INTO t VALUES ('a', '2100-01-01')")
    for kind in ("PLAN header = 1, actions = 1, indexes = 1", "PIPELINE", "PIPELINE header = 1"):
        assert "SEKRET" not in db.query(f"EXPLAIN {kind} SELECT * FROM t FINAL")
    for sql in ("SELECT * FROM t SETTINGS force_primary_key = 1", "INSERT INTO t VALUES ('', '2100-01-01')"):
        with pytest.raises(QueryError, match="HIDDEN") as refused:
            db.query(sql)
        assert "SEKRET" not in refused.value.body


def test_a_ttl_keeps_no_call_of_a_function_that_may_be_replaced(ask):
    ask("CREATE OR REPLACE FUNCTION a_day_later AS p -> p.began + INTERVAL 1 DAY")
    _, error = ask("CREATE TABLE t (x Tuple(began DateTime, n UInt8)) ENGINE = MergeTree ORDER BY () TTL a_day_later(x)")
    ask("DROP FUNCTION a_day_later")
    assert statements.code_of(error) == 48 and "a_day_later" in error, error


def test_equal_subqueries_differ_by_aliases_with_dots(server):
    assert server.query("SELECT * FROM (WITH 1 AS `a.b` SELECT (SELECT a.b) AS x) AS l, (WITH 2 AS `a.b` SELECT (SELECT a.b) AS y) AS r") == "1\t2\n"


def test_a_query_sees_one_load_of_a_dictionary(ask, server):
    ask("CREATE TABLE given ENGINE = Memory AS SELECT toUInt64(1) AS k, 'old' AS v")
    ask("CREATE DICTIONARY d (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'given')) LAYOUT(HASHED()) LIFETIME(0)")
    sql = "SELECT dictGet('d', 'v', 1), (SELECT k FROM file('between.csv', CSV, 'k UInt8')), dictGet('d', 'v', toUInt64(1))"
    with ThreadPoolExecutor(1) as pool, held_file(server, "between.csv") as opened:
        done = pool.submit(server.query, sql, database=DATABASE)
        opened()
        assert server.query("SELECT status FROM system.dictionaries WHERE database = currentDatabase()", database=DATABASE) == "LOADED\n"
        for change in ("ALTER TABLE given UPDATE v = 'new' WHERE 1", "SYSTEM RELOAD DICTIONARY d"):
            server.query(change, database=DATABASE)
    assert done.result() == "old\t1\told\n"
    assert server.query("SELECT dictGet('d', 'v', 1)", database=DATABASE) == "new\n"


def test_the_old_rows_of_a_dictionary_serve_while_one_query_loads_it(ask, server):
    with held_file(server, "loaded.csv"):
        pass
    source = "SELECT k, 1 AS v FROM file(''loaded.csv'', CSV, ''k UInt64'')"
    ask(f"CREATE DICTIONARY d (k UInt64, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY '{source}')) LAYOUT(HASHED()) LIFETIME(1)")
    question = f"SELECT dictGet('{DATABASE}.d', 'v', 1)"
    assert server.query(question) == "1\n"
    until(lambda: server.query("SELECT now() > last_successful_update_time + 1 FROM system.dictionaries WHERE database = currentDatabase()", database=DATABASE) == "1\n")
    with ThreadPoolExecutor(1) as pool, held_file(server, "loaded.csv") as opened:
        loading = pool.submit(server.query, question)
        opened()
        assert server.query(question, max_execution_time=10) == "1\n" and not loading.done()
    assert loading.result() == "1\n"


def test_those_that_nobody_has_used_for_long_do_not(ask, server):
    with held_file(server, "idle.csv"):
        pass
    ask("CREATE TABLE versions ENGINE = Memory AS SELECT 1 AS n")
    source = "SELECT k, (SELECT max(n) FROM versions) AS v FROM file(''idle.csv'', CSV, ''k UInt64'')"
    ask(f"CREATE DICTIONARY d (k UInt64, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY '{source}')) LAYOUT(HASHED()) LIFETIME(1)")
    question = f"SELECT dictGet('{DATABASE}.d', 'v', 1)"
    assert server.query(question) == "1\n"
    ask("INSERT INTO versions VALUES (2)")
    is_old = "SELECT now() > last_successful_update_time + 8 + 2 * loading_duration FROM system.dictionaries WHERE database = currentDatabase()"
    until(lambda: server.query(is_old, database=DATABASE) == "1\n")
    with ThreadPoolExecutor(2) as pool, held_file(server, "idle.csv") as opened:
        loading = pool.submit(server.query, question)
        opened()
        waiting = pool.submit(server.query, question, query_id="waits-for-load")
        until(lambda: waiting.done() or server.query("SELECT count() FROM system.processes WHERE query_id = 'waits-for-load'") == "1\n")
    assert (loading.result(), waiting.result()) == ("2\n", "2\n")


@pytest.mark.parametrize("change", ["EXCHANGE TABLES given AND other", "CREATE OR REPLACE TABLE given AS other", "DROP TABLE given"])
def test_a_name_means_one_table_in_all_of_a_query(ask, server, change):
    for name in ("given", "other"):
        ask(f"CREATE TABLE {name} ENGINE = MergeTree ORDER BY v AS SELECT '{name}' AS v")
    sql = "SELECT (SELECT min(v) FROM given), (SELECT k FROM file('between.csv', CSV, 'k UInt8')), (SELECT max(given.v) FROM given)"
    with ThreadPoolExecutor(1) as pool, held_file(server, "between.csv") as opened:
        done = pool.submit(server.query, sql, database=DATABASE)
        opened()
        server.query(change, database=DATABASE)
    assert done.result() == "given\t1\tgiven\n"


@pytest.mark.parametrize("changes, question", [
    (["EXCHANGE TABLES given AND other"], "SELECT count(given.k) FROM given"),
    (["CREATE OR REPLACE TABLE given AS other"], "SELECT count() FROM given"),
    (["CREATE OR REPLACE MATERIALIZED VIEW made ENGINE = Memory AS SELECT k FROM given"], "SELECT count() FROM made"),
    (["CREATE TABLE given2 AS other", "DROP TABLE given2"], "SELECT count() FROM merge('^given')"),
], ids=["exchange", "table", "view", "merge"])
def test_a_reader_finds_the_old_table_or_the_new_one(ask, server, changes, question):
    for sql in [f"CREATE TABLE {name} (k UInt8) ENGINE = MergeTree ORDER BY k" for name in ("given", "other")] + changes:
        ask(sql)
    with ThreadPoolExecutor(1) as pool:
        done = pool.submit(lambda: [server.query(sql, database=DATABASE) for sql in changes * 20])
        while not done.done():
            assert server.query(question, database=DATABASE) == "0\n"
        done.result()


@pytest.mark.parametrize("lossy", [0, 1], ids=["bound once", "bound twice"])
def test_populate_reads_its_table_as_it_was_before_the_view(ask, server, lossy):
    """A later look could find rows that the view has got by itself, and bring them twice."""
    ask("CREATE TABLE given ENGINE = MergeTree ORDER BY k AS SELECT 1 AS k")
    sql = "CREATE MATERIALIZED VIEW v ENGINE = Memory POPULATE AS SELECT k FROM given WHERE k >= (SELECT n FROM file('least.csv', CSV, 'n UInt8'))"
    with ThreadPoolExecutor(1) as pool, held_file(server, "least.csv") as opened:
        done = pool.submit(server.query, sql, database=DATABASE, allow_lossy_numeric_supertype=lossy)
        opened()
        server.query("INSERT INTO given VALUES (2)", database=DATABASE)
    done.result()
    server.query("INSERT INTO given VALUES (3)", database=DATABASE)
    assert server.query("SELECT k FROM v ORDER BY k", database=DATABASE).split() == ["1", "3"]


@pytest.mark.parametrize("change, left", [("DELETE", "69000\t0\n"), ("UPDATE a = a + 1", "70000\t1000\n")], ids=["delete", "update"])
def test_a_mutation_that_loses_a_partition_changes_the_others_once(ask, server, change, left):
    """The partition's only row is in a data group that is not the first to be told."""
    ask("CREATE TABLE t (p UInt8, k UInt32, a UInt8) ENGINE = MergeTree PARTITION BY p ORDER BY k")
    ask("INSERT INTO t SELECT number = 70000, number, 0 FROM numbers(70001)")
    held_up = "p = (SELECT n FROM file('dropped.csv', CSV, 'n UInt8'))"
    sql = f"ALTER TABLE t {change} WHERE k IN (SELECT k FROM t WHERE p = 0 ORDER BY k LIMIT 1000) OR {held_up}"
    with ThreadPoolExecutor(1) as pool, held_file(server, "dropped.csv") as opened:
        done = pool.submit(server.query, sql, database=DATABASE)
        opened()
        server.query("ALTER TABLE t DROP PARTITION 1", database=DATABASE)
    done.result()
    assert server.query("SELECT count(), sum(a) FROM t", database=DATABASE) == left


def test_drop_part_leaves_other_rows_that_are_in_memory(own):
    server = own().start()
    server.query("CREATE TABLE t (p UInt8, x UInt8) ENGINE = MergeTree PARTITION BY p ORDER BY x")
    server.query("INSERT INTO t VALUES (1, 1), (1, 2), (2, 3)")
    assert (held(server, "part"), held(server, "memtable")) == (0, 3)
    server.query("ALTER TABLE t DROP PART '1_1_1_0'")
    assert server.query("SELECT x FROM t") == "3\n"
    # One of the partition that is in memory makes a second part, and the first cannot go alone.
    server.query("INSERT INTO t VALUES (2, 4)")
    assert (held(server, "part"), held(server, "memtable")) == (1, 1)
    with pytest.raises(QueryError, match="beside others of its partition"):
        server.query("ALTER TABLE t DROP PART '2_2_2_0'")
    server.kill()
    server.start()
    assert server.query("SELECT x FROM t ORDER BY x").split() == ["3", "4"]


def test_definitions_that_are_taken_can_be_read_again(own):
    """The catalog's texts are longer and deeper than the statements were."""
    server = own().start()
    server.query("CREATE TABLE t (a Int64) ENGINE = MergeTree ORDER BY a")
    # This list fits a statement, but not with a blank behind each comma.
    names = ",".join(f"'{i:018}'" for i in range(12_300))
    assert len(names) + 200 < 262_144 < len(names) + 12_300
    server.query(f"CREATE MATERIALIZED VIEW m ENGINE = MergeTree ORDER BY a AS SELECT a FROM t WHERE toString(a) NOT IN ({names})")
    server.query(f"CREATE FUNCTION known AS s -> s IN ({names})")
    for value, code in [("- " * 600 + "a", 306), (f"a + length('{'x' * 1_100_000}')", 290)]:
        for sql in [f"CREATE VIEW v AS SELECT {value} AS a2 FROM t", f"CREATE VIEW v AS SELECT {value} AS a2, {{c:Identifier}} FROM t",
                    f"ALTER TABLE m MODIFY QUERY SELECT {value} AS a FROM t", f"CREATE FUNCTION f AS a -> {value}",
                    f"ALTER TABLE t ADD INDEX i {value} TYPE minmax"]:
            with pytest.raises(QueryError) as refused:
                server.query(sql, max_query_size=2_000_000)
            assert refused.value.code == code, sql[:50]
    server.query("INSERT INTO t VALUES (1)")
    assert server.query("SELECT a, known('x') FROM m") == "1\t0\n"
    for name in "bcdef":
        server.query(f"ALTER TABLE t ADD COLUMN {name} String DEFAULT '{'x' * 250_000}'")
    server.query("CREATE TABLE copy AS t")


def main():
    program = os.environ.get("OLLY_RUN", TARGET / "debug" / "examples" / "run")
    for path in [pathlib.Path(a) for a in sys.argv[1:]] or statements.FILES:
        run = list(statements.parse(path))
        frames = "\0".join(START + [s.sql for s in run]).encode()
        done = subprocess.run([program, "--framed"], input=frames, capture_output=True)
        parts = done.stdout.decode("utf-8", "surrogateescape").split("\0")[len(START):-1]
        parts += ["\x01CRASH " + done.stderr.decode("utf-8", "replace")[-500:]] * (len(run) - len(parts))
        errors = (re.search(r"\x01(.*)", p, re.S) for p in parts)
        mine = [(None, e[1]) if e else (p, None) for p, e in zip(parts, errors)]
        told = compared(run, mine, of_chdb(tempfile.mkdtemp(prefix="chdb-"), [s.sql for s in run]))
        print(*told, f"{path.name}: {len(run)} statements, {len(told)} differ", sep="\n")


if __name__ == "__main__":
    main()
