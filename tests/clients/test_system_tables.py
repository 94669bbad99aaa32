"""Tables of `system` and `information_schema` beside chDB's: names, types, order and kinds of all columns, those of empty tables too."""
import ast
import collections
import concurrent.futures
import itertools
import re
import socket

import pytest

from lib.holds import holding_merges, there
from lib.peer import PeerError
from lib.server import QueryError, code_of
from lib.wait import until

QUERY = """SELECT database, table, name, type, default_kind, default_expression FROM system.columns
WHERE lower(database) IN ('system', 'information_schema') ORDER BY database, table, position"""
# The logs of a server, which chDB has not.
LOGS = {"asynchronous_metrics"}


def tables(lines):
    found = collections.defaultdict(list)
    for database, table, *column in (line.split("\t") for line in lines.splitlines()):
        found[f"{database}.{table}"].append(column)
    return found


@pytest.fixture(scope="module")
def both(server, peer):
    return tables(server.query(QUERY, fmt="TSVRaw")), tables(peer.run(QUERY, "TSVRaw"))


def test_columns_are_clickhouses(both):
    mine, theirs = both
    known = {name: columns for name, columns in mine.items() if name in theirs}
    different = {name: [pair for pair in zip(columns, theirs[name]) if pair[0] != pair[1]] or (len(columns), len(theirs[name]))
                 for name, columns in known.items() if columns != theirs[name]}
    assert not different, different
    assert len(known) > 90, sorted(known)
    assert {name for name in mine if name not in theirs and not name.endswith("_log")} <= {f"system.{name}" for name in LOGS}


def test_every_table_is_read(server, both):
    """And `*` has the columns that are no ALIAS."""
    for name, columns in both[0].items():
        answer = server.query(f"SELECT * FROM {name} LIMIT 1", fmt="TSVWithNamesAndTypes").splitlines()
        assert answer[0].split("\t") == [column[0] for column in columns if column[2] != "ALIAS"], name


def test_bytes_of_columns_add_up(db):
    """In memory, in parts, and behind a change of type."""
    db.query("CREATE TABLE t (same UInt64, noise UInt64) ENGINE = MergeTree ORDER BY tuple()")
    db.query("INSERT INTO t SELECT 7, rand64() FROM numbers(50000)")
    here = "WHERE database = currentDatabase() AND table = 't'"

    def numbers(sql):
        return [int(n) for n in db.query(sql).split()]

    columns = f"SELECT data_compressed_bytes FROM system.columns {here} ORDER BY position"
    assert min(numbers(columns)) > 0
    db.query("ALTER TABLE t DELETE WHERE noise = 0")  # the rows go to parts
    same, noise = numbers(columns)
    assert 0 < same < 4000 and 400_000 <= noise < 440_000
    assert 0 <= numbers(f"SELECT sum(bytes_on_disk) FROM system.parts {here}")[0] - same - noise < 10_000
    assert numbers(f"SELECT sum(column_bytes_on_disk) FROM system.parts_columns {here} AND column = 'noise'") == [pytest.approx(noise, abs=10)]
    db.query("ALTER TABLE t MODIFY COLUMN noise String")
    assert numbers(columns) == [same, noise]


def test_a_partition_has_its_own_bytes(db):
    db.query("CREATE TABLE t (p UInt8, s String) ENGINE = MergeTree PARTITION BY p ORDER BY p")
    db.query("INSERT INTO t SELECT number % 2, randomString(1000 * (number % 2)) FROM numbers(2000)")
    db.query("ALTER TABLE t DELETE WHERE p = 2")
    sizes = db.query("SELECT bytes_on_disk FROM system.parts WHERE database = currentDatabase() AND table = 't' ORDER BY partition")
    empty, full = map(int, sizes.split())
    assert empty < 10_000 and full > 900_000


def test_a_flushed_part_keeps_its_bytes_beside_rows_in_memory(db):
    db.query("CREATE TABLE t (s String) ENGINE = MergeTree ORDER BY tuple()")
    db.query("INSERT INTO t SELECT 'a' FROM numbers(1000)")
    db.query("ALTER TABLE t DELETE WHERE s = 'b'")  # the rows go to parts
    sizes = "SELECT bytes_on_disk FROM system.parts WHERE database = currentDatabase() AND table = 't' ORDER BY min_block_number"
    before = int(db.query(sizes))
    db.query("INSERT INTO t SELECT randomString(1000) FROM numbers(1000)")
    old, new = map(int, db.query(sizes).split())
    # Unless the new rows are flushed too by now.
    assert old == before and new > 900_000 or old == new


def test_a_table_keeps_the_time_of_its_definition(own):
    server = own().start()
    server.query("CREATE TABLE t (a UInt8) ENGINE = Memory")
    sql = "SELECT toUInt32(metadata_modification_time), toUInt32(now()) FROM system.tables WHERE name = 't'"
    made, now = map(int, server.query(sql).split())
    assert now - 60 < made <= now
    server.query("SELECT sleep(1)")
    server.kill()
    server.start()
    assert int(server.query(sql).split()[0]) == made
    server.query("ALTER TABLE t ADD COLUMN b UInt8")
    assert int(server.query(sql).split()[0]) > made


def test_the_log_shows_no_keys(db):
    asked = {"query_id": "keys-" + db.database}
    db.query("SELECT length(encrypt('aes-128-ecb', 'a', 'sixteen bytes ..'))", **asked)
    log = f"SELECT DISTINCT query FROM system.query_log WHERE query_id = '{asked['query_id']}'"
    until(lambda: db.query(log), what="the query in query_log")
    logged = db.query(log, fmt="TSVRaw")
    assert logged.startswith("SELECT length(encrypt('aes-128-ecb', '[HIDDEN]'))"), logged


def test_the_log_shows_no_password_in_an_error(db):
    query_id = "password-" + db.database
    with pytest.raises(QueryError, match="hunter2"):
        db.query("CREATE DICTIONARY d (a UInt64) PRIMARY KEY a SOURCE(CLICKHOUSE(TABLE , PASSWORD 'hunter2'))", query_id=query_id)
    log = f"SELECT exception FROM system.query_log WHERE query_id = '{query_id}' AND exception_code = 62"
    until(lambda: db.query(log), what="the query in query_log")
    logged = db.query(log, fmt="TSVRaw")
    assert "PASSWORD '[HIDDEN]'" in logged and "hunter2" not in logged, logged


def test_the_log_names_what_a_query_used(db):
    d, numbers = db.database, itertools.count()

    def used(sql, columns):
        query_id = f"used-{d}-{next(numbers)}"
        db.query(sql, query_id=query_id)
        log = f"SELECT {columns} FROM system.query_log WHERE query_id = '{query_id}' AND type = 'QueryFinish'"
        until(lambda: db.rows(log), what="the query in query_log")
        return db.rows(log)[0]

    create = "CREATE TABLE t (k UInt64, `a b` Array(Nullable(String)), v UInt8, idle UInt8) ENGINE = ReplacingMergeTree ORDER BY k"
    assert used(create, "used_storages, used_data_type_families") == [["ReplacingMergeTree"], ["Array", "Nullable", "String", "UInt64", "UInt8"]]
    db.query("CREATE TABLE sink (k UInt64) ENGINE = Memory")
    db.query("CREATE MATERIALIZED VIEW feeds TO sink AS SELECT k FROM t")
    db.query("CREATE VIEW shows AS SELECT k FROM t")
    db.query("CREATE DICTIONARY known (k UInt64, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 't')) LAYOUT(HASHED()) LIFETIME(0)")
    assert used("INSERT INTO t (k, v) VALUES (1, 2)", "views, tables, used_formats") == [[f"{d}.feeds"], [f"{d}.feeds", f"{d}.sink", f"{d}.t"], ["Values"]]
    select = "SELECT medianIf(k, v > 1), count(DISTINCT lcase(toString(`a b`))) FROM t WHERE k IN (1) FORMAT CSV"
    assert used(select, "columns, partitions, views, used_functions, used_aggregate_functions, used_aggregate_function_combinators, used_formats") == [
        [f"{d}.t.`a b`", f"{d}.t.k", f"{d}.t.v"], [f"{d}.t.all"], [], ["greater", "in", "lower", "toString"], ["quantile", "uniqExact"], ["If"], ["CSV"]]
    assert db.rows(f"SELECT _table FROM merge('system', '^query_log') WHERE query_id = 'used-{d}-2' AND type = 'QueryFinish'") == [["query_log"]]
    assert used("SELECT * FROM shows", "columns, views") == [[f"{d}.shows.k", f"{d}.t.k"], [f"{d}.shows"]]
    # What loading the dictionary reads is not the query's.
    assert used("SELECT dictGet('known', 'v', number)::Int16 FROM numbers(2)", "columns, used_dictionaries, used_table_functions, used_functions, used_data_type_families") == [
        [], [f"{d}.known"], ["numbers"], ["CAST", "dictGet"], ["Int16"]]


def test_errors_are_counted_by_code(own):
    """Also those that the query log leaves out, and without their secrets."""
    server = own().start()
    failing = {"one": "SELECT nope", "two": "SELECT neither", "three": "CREATE DICTIONARY d (a UInt64) PRIMARY KEY a SOURCE(CLICKHOUSE(TABLE , PASSWORD 'hunter2'))"}
    for query_id, sql in failing.items():
        with pytest.raises(QueryError):
            server.query(sql, query_id=query_id, log_queries=0)
    errors = """SELECT name, code, value, query_id, last_error_time > now() - 600, last_error_message LIKE '%neither%', last_error_message LIKE '%hunter2%'
    FROM system.errors ORDER BY code"""
    until(lambda: server.query("SELECT sum(value) FROM system.errors") == "3\n", what="the errors in system.errors")
    assert server.query(errors) == "UNKNOWN_IDENTIFIER\t47\t2\ttwo\t1\t1\t0\nSYNTAX_ERROR\t62\t1\tthree\t1\t0\t0\n"
    assert server.query("SELECT value FROM system.events WHERE event = 'FailedSelectQuery'") == "2\n"


def test_the_version_as_a_number(db):
    major, minor, patch, _ = map(int, db.one("SELECT version()").split("."))
    number = major * 1_000_000 + minor * 1_000 + patch
    assert db.rows("SELECT value FROM system.build_options WHERE name = 'VERSION_INTEGER'") == [[str(number)]]
    assert db.rows("SELECT value FROM system.metrics WHERE metric = 'VersionInteger'") == [[number]]


def test_a_query_is_its_own_initial_one(db):
    query_id = "initial-" + db.database
    same = "initial_address = address, initial_port = port"
    assert db.rows(f"SELECT {same}, ProfileEvents['Query'] FROM system.processes WHERE query_id = queryID()", query_id=query_id) == [[1, 1, 1]]
    log = f"""SELECT {same}, initial_query_start_time_microseconds = query_start_time_microseconds, revision = revision()
    FROM system.query_log WHERE query_id = '{query_id}' AND type = 'QueryFinish'"""
    until(lambda: db.rows(log), what="the query in query_log")
    assert db.rows(log) == [[1, 1, 1, 1]]


def figures(server, table):
    return {name: float(value) for name, value, _ in (line.split("\t") for line in server.query(f"SELECT * FROM system.{table}").splitlines())}


def test_a_part_that_is_written_anew_is_among_the_merges(own, tmp_path):
    hold = tmp_path / "hold"
    server = own(env=holding_merges(hold)).start()
    server.query("CREATE TABLE t ENGINE = MergeTree PARTITION BY p ORDER BY n AS SELECT 7 AS p, number AS n FROM numbers(100)")
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        with there(hold):
            deleted = pool.submit(server.query, "ALTER TABLE t DELETE WHERE n % 2 = 0")
            told = """SELECT database, table, partition, partition_id, is_mutation, num_parts, length(source_part_names),
            rows_read > rows_written, elapsed > 0, memory_usage > 0, total_size_bytes_compressed > 0 FROM system.merges WHERE progress = 1"""
            until(lambda: server.query(told), what="the part in system.merges")
            assert server.query(told) == "default\tt\t7\t7" + "\t1" * 7 + "\n"
            assert server.query("SHOW MERGES").startswith("t\tdefault\t")
            now = figures(server, "metrics")
            assert (now["PartMutation"], now["Merge"], server.metrics()["merges_running"]) == (1, 0, 1)
        deleted.result(60)
    assert server.query("SELECT count() FROM system.merges WHERE is_mutation") == "0\n"


def test_the_log_of_parts_adds_up(own):
    server = own("--memtable", "1KiB").start()
    server.query("CREATE TABLE t (p UInt8, n UInt64) ENGINE = MergeTree PARTITION BY p ORDER BY n")
    events = lambda what, columns: server.query(f"SELECT {columns} FROM system.part_log WHERE table = 't' AND event_type = '{what}'")
    for i in range(1, 21):
        server.query("INSERT INTO t SELECT 7, number FROM numbers(100)")
        until(lambda: events("NewPart", "sum(rows)") == f"{100 * i}\n", what="the flush in system.part_log")
    merged = "count() > 0, min(length(merged_from) > 1 AND read_rows = rows AND size_in_bytes > 0 AND event_time > now() - 600)"
    until(lambda: events("MergeParts", merged) == "1\t1\n", what="a merge in system.part_log")
    server.query("DELETE FROM t WHERE n < 10")
    mutated = "sum(read_rows), sum(rows), groupUniqArray((database, partition_id, length(merged_from)))"
    until(lambda: events("MutatePart", mutated) == "2000\t1800\t[('default','7',1)]\n", what="the mutation in system.part_log")
    server.query("TRUNCATE TABLE t")
    left = "SELECT part_name FROM system.part_log WHERE table = 't' GROUP BY part_name HAVING (count(), countIf(event_type = 'RemovePart')) != (2, 1)"
    until(lambda: server.query(left) == "", what="the removal of each part")


def test_rows_in_memory_have_their_partitions_after_a_start(own):
    server = own().start()
    server.query("CREATE TABLE t (d Date, n UInt8) ENGINE = MergeTree PARTITION BY toYYYYMM(d) ORDER BY n")
    server.query("CREATE TABLE z (p UInt8) ENGINE = MergeTree PARTITION BY p ORDER BY p")
    server.query("INSERT INTO t VALUES ('2030-01-05', 1), ('2030-02-01', 2)")
    server.query("INSERT INTO t VALUES ('2030-01-09', 3)")
    server.query("INSERT INTO z VALUES (0)")
    parts = "SELECT table, partition, partition_id, sum(rows), min(min_date), max(max_date) FROM system.parts WHERE table IN ('t', 'z') GROUP BY ALL ORDER BY ALL"
    before = server.query(parts)
    server.kill()
    server.start()
    assert server.query(parts) == before and before.startswith("t\t203001\t203001\t2\t2030-01-05\t2030-01-09\n")
    for _ in range(2):
        server.query("INSERT INTO t SELECT toDate('2030-03-01') + number % 2 * 31, 0 FROM numbers(5000)")
        counted = server.query("SELECT count(), count(), sum(marks), sum(rows) FROM system.parts WHERE table = 't'")
        assert server.query("SELECT parts, active_parts, total_marks, total_rows FROM system.tables WHERE name = 't'") == counted
    assert server.query("SELECT partition, sum(rows) FROM system.parts WHERE table = 't' GROUP BY ALL ORDER BY ALL") == "203001\t2\n203002\t1\n203003\t5000\n203004\t5000\n"


def test_the_node_is_watched_as_clickhouse_is(own):
    server = own("--memory", "512MiB").start()
    with socket.create_connection(("127.0.0.1", server.port("clickhouse-native"))):
        until(lambda: figures(server, "metrics")["TCPConnection"] == 1, what="the connection")
        assert server.metrics()['listener_connections{listener="clickhouse-native"}'] == 1
    until(lambda: figures(server, "metrics")["TCPConnection"] == 0, what="the end of the connection")
    assert figures(server, "metrics")["HTTPConnection"] >= 1
    server.query("CREATE TABLE t ENGINE = MergeTree PARTITION BY n % 2 ORDER BY n AS SELECT number AS n FROM numbers(100)")
    server.query("ALTER TABLE t DELETE WHERE n = 100")  # the rows go to parts
    slow = figures(server, "asynchronous_metrics")
    assert 0 < slow["MemoryResident"] <= slow["MemoryResidentMax"]
    assert 0 < slow["DiskAvailable_default"] == slow["DiskTotal_default"] - slow["DiskUsed_default"]
    assert 0 < slow["MaxPartCountForPartition"] < slow["TotalPartsOfMergeTreeTables"] and slow["TotalRowsOfMergeTreeTables"] == 100
    assert server.query("SELECT total_space FROM system.disks") == f"{slow['DiskTotal_default']:.0f}\n"
    reserve = slow["FilesystemMainPathTotalBytes"] - slow["DiskTotal_default"]
    assert reserve > 0 and server.query("SELECT path, keep_free_space FROM system.disks") == f"{server.data.resolve()}/\t{reserve:.0f}\n"
    settings = "SELECT value, changed FROM system.server_settings WHERE name IN ('path', 'max_server_memory_usage') ORDER BY name"
    assert server.query(settings) == f"{512 << 20}\t1\n{server.data.resolve()}/\t1\n"
    assert server.metrics()["rewrites_waiting"] == server.metrics()['limit_fill{limit="rewrite_bytes"}'] == 0


@pytest.mark.parametrize("table, sql", [("settings", "SELECT 1 SETTINGS {} = 'nothing of these'"),
                                        ("merge_tree_settings", "CREATE TABLE never (a UInt8) ENGINE = MergeTree ORDER BY a SETTINGS {} = 'nothing of these'")])
def test_enumerations_of_settings_have_the_words_of_clickhouse(server, peer, table, sql):
    def told(ask, name):
        try:
            ask(sql.format(name))
        except (PeerError, QueryError) as error:
            text = getattr(error, "body", str(error))
            words = re.search(r"Must be one of (\[.*?\])", text)
            return words and (code_of(text), set(ast.literal_eval(words[1])))

    names = peer.run(f"SELECT min(name) FROM system.{table} WHERE type != 'String' GROUP BY type", "TSV").split()
    theirs = {name: words for name in names if (words := told(peer.run, name))}
    assert len(theirs) > 15
    assert {name: told(server.query, name) for name in theirs} == theirs


def test_a_dashboard_of_clickhouse_finds_no_history(db):
    panel = """SELECT toStartOfInterval(event_time, INTERVAL 60 SECOND)::INT AS t, avg(ProfileEvent_Query), avg(CurrentMetric_Merge)
               FROM merge('system', '^metric_log') WHERE event_date >= today() AND event_time >= now() - 3600 GROUP BY t ORDER BY t WITH FILL STEP 60"""
    assert db.query(panel, fmt="CSVWithNames") == '"t","avg(ProfileEvent_Query)","avg(CurrentMetric_Merge)"\n'


def test_a_replica_without_a_path_is_listed_and_its_server_named(server, db):
    [[_, port, *_]] = db.rows("CREATE TABLE r ON CLUSTER c (a UInt8) ENGINE = ReplicatedMergeTree ORDER BY a")
    assert port == server.port("clickhouse-native")
    assert db.rows("SELECT table, total_replicas FROM system.replicas WHERE database = currentDatabase()") == [["r", 1]]
