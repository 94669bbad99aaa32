"""What single queries take of memory beside what they reserve: `tests/run.sh memory` prints a line a query; with HEAVY=text
those alone whose name has the text. The server's allocator gives freed pages back at once here, so that the resident set is
what is in use."""
import concurrent.futures
import contextlib
import http.client
import os
import re
import resource
import time

import pytest

from lib.heavy import FILL, HEAVY, TABLE
from lib.holds import hooked
from lib.memory import NOTHING_KEPT, Peak, resident
from lib.server import QueryError, Server
from lib.stored import of_groups
from lib.wait import until

BUDGET_MIB = 512
LIMIT_MIB = 256
# Most that a query may take: its limit and a tenth.
MOST_MIB = LIMIT_MIB * 11 // 10
DEADLINE = 40
# Of those that would take longer.
SHORT = 4
RUNS = 3
MIB = 1 << 20

# Queries that need more than their limit: those that cannot spill. The others end by themselves.
TOO_MUCH = {"groupArray, one group", "groupUniqArray", "uniqExact", "quantileExact", "splitByChar", "arraySort by hash", "arrayConcat"}
# Take longer than the deadline in a debug build.
LONG = {"GROUP BY 1e9 numbers", "arrayDistinct, rows"}


@pytest.fixture(scope="module")
def servers(tmp_path_factory):
    """Two, each of which runs one query at a time: what one takes is measured by process."""
    made = [Server(tmp_path_factory.mktemp("memory") / "data", "--memory", f"{BUDGET_MIB}MiB", env=NOTHING_KEPT) for _ in range(2)]
    try:
        for server in made:
            server.start()
            server.query(TABLE)
            server.query(FILL)
            server.query(TABLE.replace("wide", "copy"))
            server.query("SELECT sum(length(body)) FROM wide")
        yield made
    finally:
        for server in made:
            server.end()


def settled(server):
    """Waits until what earlier queries freed has gone back."""
    lowest = [resident(server.pid), time.monotonic()]

    def still():
        now = resident(server.pid)
        if now < lowest[0] - MIB:
            lowest[:] = [now, time.monotonic()]
        return time.monotonic() - lowest[1] > 0.5

    until(still, 30, "memory settled")


def measured(server, name, sql):
    """(outcome, reserved, taken, seconds): bytes at most reserved by the query, and resident above the level before it."""
    query_id = f"memory {name}"
    settled(server)
    peak, outcome = Peak(server.pid), "done"
    with contextlib.closing(server.client()) as client:
        try:
            client.raw(sql if sql.startswith("INSERT") else sql + " FORMAT Null", query_id=query_id, max_memory_usage=LIMIT_MIB * MIB, max_execution_time=SHORT if name in LONG else DEADLINE)
        except QueryError as error:
            outcome = error.body
        except http.client.IncompleteRead as error:
            # It failed after its first block.
            outcome = error.partial.decode("utf-8", "replace")
    failed = re.search(r"Code: (\d+)\. DB::Exception: ([^\n]*)", outcome)
    outcome = f"{failed[1]} {failed[2][:150]}" if failed else outcome
    taken = peak.growth()
    until(lambda: server.query(f"SELECT count() FROM system.processes WHERE query_id = '{query_id}'").strip() == "0", 10, f"{name} left")
    row = server.query(f"SELECT memory_usage, query_duration_ms FROM system.query_log WHERE query_id = '{query_id}' AND type != 'QueryStart' ORDER BY event_time_microseconds DESC LIMIT 1")
    reserved, took = map(int, row.split())
    return peak.before, outcome, reserved, taken, took / 1000


def measured_alone(server, name, sql):
    """The same, measured again where it seemed to take too much while parts were written. They are merged 20 s after their table's last
    INSERT, and that takes some 50 MiB which are not the query's."""
    def work():
        return of_groups(server, "jobs", "flushes_total", "merges_total")

    for _ in range(RUNS):
        before, row = work(), measured(server, name, sql)
        if row[3] <= MOST_MIB * MIB or before[0] == 0 and work() == before:
            break
        until(lambda: work()[0] == 0, 60, "no flush or merge")
    return row


def test_single_queries_take_what_they_may(servers, capsys):
    only = os.environ.get("HEAVY", "")
    waiting, rows = iter([(name, sql) for name, sql in HEAVY.items() if only in name]), {}

    def work(server):
        # The list's iterator is shared: next() of it is one step.
        for name, sql in waiting:
            rows[name] = measured_alone(server, name, sql)
            assert server.process.poll() is None, server.tail()

    with concurrent.futures.ThreadPoolExecutor(len(servers)) as pool:
        list(pool.map(work, servers))
    rows = [(name, *rows[name]) for name in HEAVY if name in rows]
    with capsys.disabled():
        print(f"\n{'MiB':24} {'before':>7} {'reserved':>9} {'taken':>6} {'ratio':>6} {'beyond':>7}  {'s':>5}  ended")
        for name, before, outcome, reserved, taken, took in rows:
            print(f"{name:24} {before // MIB:7} {reserved // MIB:9} {taken // MIB:6} {taken / max(reserved, 1):6.2f} {(taken - LIMIT_MIB * MIB) // MIB:7}  {took:5.1f}  {outcome}")
    over = {name: taken // MIB for name, _, _, _, taken, _ in rows if taken > MOST_MIB * MIB}
    assert not over, over
    unexpected = {name: outcome for name, _, outcome, *_ in rows
                  if not (outcome == "done" or name in TOO_MUCH and outcome.startswith("241 ") or name in LONG and outcome.startswith("159 "))}
    assert not unexpected, unexpected


# Each keeps the batches that a sort or a join gives out, and so counts their dictionaries.
OVER_DICTIONARIES = [
    "SELECT k, m FROM {t} ORDER BY r LIMIT -300000",
    "SELECT k, m FROM {t} ORDER BY k DESC, r LIMIT 100000",
    "SELECT y.k, y.m FROM numbers(300000) x LEFT JOIN {t} y ON x.number = y.id WHERE y.id < 300000 OR x.number > 0 LIMIT -300000",
    "SELECT y.k, y.m FROM numbers(300000) x ANY LEFT JOIN {t} y ON x.number = y.id LIMIT -300000",
    "SELECT k, m FROM {t} FINAL LIMIT -600000",
]


def test_dictionaries_do_not_grow_with_the_batches_that_are_put_together(own):
    """Each batch of a sort or a join had the dictionaries of all that went into it: LowCardinality ended with 241, or took minutes, where
    String did not."""
    server = own("--memory", "1GiB").start()
    for table, text in (("coded", "LowCardinality(String)"), ("plain", "String")):
        server.query(f"""CREATE TABLE {table} (id UInt64, r UInt64, k {text}, m Map({text}, UInt8)) ENGINE = ReplacingMergeTree ORDER BY id AS
                         SELECT number, intHash64(number) AS r, concat('operation-', toString(r % 6000)) AS k, map(k, 1) FROM numbers(600000)""")
    for sql in OVER_DICTIONARIES:
        coded, plain = (server.query(f"SELECT count(), sum(cityHash64(*)) FROM ({sql.format(t=table)})") for table in ("coded", "plain"))
        assert coded == plain, sql


def test_a_join_with_one_partner_keeps_the_keys_of_dictionaries(own):
    """With a view of its text for each element the table would take 380 MB. It is the query's limit that counts here, not the node's."""
    server = own("--memory", "1GiB").start()
    kept = "SELECT number, CAST(arrayMap(i -> toString(i), range(120)), 'Array(LowCardinality(String))') AS tags FROM numbers(200000)"
    sql = f"SELECT countIf(tags[120] = '119') FROM numbers(200000) a ANY LEFT JOIN ({kept}) b ON a.number * 200 = b.number"
    assert server.query(sql, max_memory_usage=LIMIT_MIB * MIB) == "1000\n"


def test_the_sides_of_a_join_do_not_hold_their_memory_at_once(own):
    """Each takes 105 MB while it is read."""
    server = own("--memory", f"{BUDGET_MIB}MiB").start()
    side = """(SELECT x.number AS k, toString(y.number) AS s FROM numbers(2000000) x JOIN numbers(2000000) y ON intHash64(x.number) = intHash64(y.number)
               WHERE (x.number + y.number) % 200 = 0)"""
    sql = f"SELECT count(), max(a.s), max(b.s) FROM {side} a JOIN {side} b ON a.k = b.k SETTINGS max_threads = 1, max_memory_usage = 160000000"
    assert server.query(sql) == "20000\t999900\t999900\n"


@pytest.mark.parametrize("threads, mib", [(1, 128), (2, 256), (8, 512)])
def test_a_sort_that_has_spilled_leaves_memory_to_who_takes_its_rows(own, threads, mib):
    server, rows = own().start(), 600_000
    server.query("CREATE TABLE copy (n UInt64, s String) ENGINE = MergeTree ORDER BY n")
    server.query(f"CREATE TABLE t ENGINE = MergeTree PARTITION BY n % 8 ORDER BY n AS SELECT number AS n FROM numbers({rows})")
    texts = "SELECT n, repeat(toString(999999 - n), 50) AS s FROM t"
    limits = {"max_threads": threads, "max_memory_usage": mib * MIB}
    with pytest.raises(QueryError, match="temporary files"):
        server.query(f"{texts} ORDER BY s FORMAT Null", max_temporary_data_on_disk_size_for_query=1, **limits)
    for sql, answer in (
        (f"INSERT INTO copy {texts} ORDER BY s", ""),
        ("SELECT count() FROM copy", rows),
        (f"SELECT groupArray(n) = reverse(range({rows})) FROM ({texts} ORDER BY s)", 1),
        (f"SELECT countIf(before < s) FROM (SELECT s, lagInFrame(s) OVER (PARTITION BY n % 1000 ORDER BY s) AS before FROM ({texts}))", rows),
    ):
        assert server.query(sql, **limits).strip() == str(answer), sql


def test_first_rows_that_do_not_fit_are_spilled(own):
    """Of 3,000 texts of 100 KB. By a number the keys alone fit, and go on telling which rows may be among the first."""
    server = own("--memory", f"{BUDGET_MIB}MiB").start()
    for table, times in (("short", 1), ("long", 3125)):
        server.query(f"""CREATE TABLE {table} (id UInt64, r UInt64, t String) ENGINE = MergeTree ORDER BY id AS
                         SELECT number, intHash64(number), repeat(hex(MD5(toString(number))), {times}) FROM numbers(3000)""")
    first = "SELECT groupArray((id, right(t, 32))) FROM (SELECT id, t FROM {} ORDER BY {} LIMIT {}) SETTINGS max_memory_usage = {}".format
    for keys, rows in (("t", 1500), ("r", 1500), ("r DESC", 200)):
        assert server.query(first("long", keys, rows, LIMIT_MIB * MIB)) == server.query(first("short", keys, rows, LIMIT_MIB * MIB)), (keys, rows)
    no_disk = ", max_temporary_data_on_disk_size_for_query = 1"
    server.query(first("long", "r", 50, LIMIT_MIB * MIB) + no_disk)
    with pytest.raises(QueryError):
        server.query(first("long", "r", 1500, LIMIT_MIB * MIB) + no_disk)


def test_first_rows_that_fit_are_not_given_to_a_sort_that_does_not(own):
    server = own().start()
    server.query("""CREATE TABLE u (n UInt64, s String) ENGINE = MergeTree PARTITION BY n % 6 ORDER BY n AS
                    SELECT number, repeat(toString(intHash32(number)), 10) FROM numbers(120000)""")
    sql = "SELECT count() FROM (SELECT * FROM u ORDER BY s, n LIMIT 20000) SETTINGS max_threads = 1, max_memory_usage = 20000000, max_temporary_data_on_disk_size_for_query = 1"
    assert server.query(sql) == "20000\n"


@pytest.mark.parametrize("key", ["(s, n)", "t"])
def test_keys_that_share_a_long_text_are_compared_without_a_copy_for_each_row(own, key):
    """By the INSERT, the flush and the merge: the copies of one INSERT would be 300 MB."""
    server = own("--memory", "256MiB").start()
    server.query(f"CREATE TABLE w (s LowCardinality(String), n UInt32, t Tuple(LowCardinality(String), UInt32)) ENGINE = MergeTree ORDER BY {key}")
    for odd in (0, 1):
        for letter in "ba":
            server.query(f"INSERT INTO w SELECT toLowCardinality(repeat('{letter}', 100000)) AS s, 5998 + {odd} - 2 * number AS n, (s, n) FROM numbers(3000)")
        server.query("OPTIMIZE TABLE w FINAL")
    assert server.peak_mib() < 256
    assert server.query("SELECT count(), sum(n), sum(t.2) FROM w") == f"12000\t{5999 * 6000}\t{5999 * 6000}\n"


def test_an_update_of_more_narrow_rows_than_a_block_has(own):
    """Their bytes are few, so they were put into one (290)."""
    server = own("--memory", "2GiB").start()
    server.query("CREATE TABLE narrow (n UInt8, k UInt8) ENGINE = MergeTree ORDER BY n AS SELECT number, 1 FROM numbers(2400000)")
    server.query("ALTER TABLE narrow UPDATE k = k + 1 WHERE k > 0 SETTINGS mutations_sync = 2")
    assert server.query("SELECT count(), sum(k) FROM narrow") == "2400000\t4800000\n"


def test_spilled_files_keep_no_descriptors(own):
    server = own().start()
    resource.prlimit(server.pid, resource.RLIMIT_NOFILE, (64, 64))
    rows = "SELECT number AS n, repeat('x', 100) AS s FROM numbers(600000) ORDER BY s, n DESC"
    sql = f"SELECT count(), max(n) FROM ({rows}) SETTINGS max_threads = 1, max_block_size = 1000, max_memory_usage = 1000000"
    assert server.query(sql) == "600000\t599999\n"


def test_a_spill_without_a_descriptor_ends_its_query_alone(own, tmp_path):
    """Not by a limit of the process, which would meet the log too."""
    server = own(env=hooked(tmp_path, opens='if (strstr(path, "/tmp/spill/") && flags & O_CREAT) { errno = EMFILE; return -1; }')).start()
    rows = "SELECT number AS n, repeat('x', 100) AS s FROM numbers(50000) ORDER BY s, n DESC"
    sql = f"SELECT count(), max(n) FROM ({rows}) SETTINGS max_threads = 1, max_block_size = 1000"
    with pytest.raises(QueryError, match="ulimit -n") as refused:
        server.query(f"{sql}, max_memory_usage = 1000000")
    assert refused.value.code == 76
    assert server.query(sql) == "50000\t49999\n"


def test_the_log_waits_for_a_descriptor(own, tmp_path):
    """Each open of its folder and of a new segment finds none at first."""
    lacks = """static __thread int tries;
        const char *own = strrchr(path, '/');
        if (own && (!strcmp(own, "/wal") || strstr(path, "/wal/") && strstr(own, ".new")) && ++tries % 3) { dprintf(2, "none left\\n"); errno = EMFILE; return -1; }"""
    server = own(env=hooked(tmp_path, opens=lacks)).start()
    server.query("CREATE TABLE t ENGINE = MergeTree ORDER BY x AS SELECT 1 AS x")
    assert server.query("SELECT * FROM t") == "1\n"
    assert server.stop() == 0, server.tail()
    assert any("none left" in line for line in server.log)


def test_what_sessions_keep_has_a_share_beside_which_queries_go_on(own):
    server, long = own("--memory", "256MiB").start(), "x" * 200_000

    def taken(sql, session, most):
        """How many such statements pass before the share is full."""
        for n in range(most):
            try:
                server.query(sql.format(n=n, long=long), session_id=session, session_timeout=600)
            except QueryError as refused:
                assert refused.code == 241 and "of sessions" in refused.body, refused
                return n
        return most

    table = "CREATE TEMPORARY TABLE t{n} (a UInt8 COMMENT '{long}')"
    view = "CREATE TEMPORARY VIEW v{n} AS SELECT length('{long}') AS a"
    setting = "SET log_comment = '{long}'"
    assert taken(table, "tables", 5) == 5
    # Each in a session of its own, or all would be copied for the next.
    kept = [n for n in range(45) if taken("SET param_p = '{long}'", f"s{n}", 1)]
    assert 30 < len(kept) < 45
    assert taken(setting, "other", 1) == 0
    assert server.query("SELECT length(getSetting('log_comment'))", session_id="other") == "0\n"
    assert taken(view, "views", 10) < 10
    assert taken(table, "other", 10) < 10
    assert server.query("SELECT length({p:String})", session_id="s0") == "200000\n"
    # What needs no more passes, and gives room.
    server.query("TRUNCATE TABLE t0", session_id="tables")
    for n in range(5):
        server.query(f"DROP TABLE t{n}", session_id="tables")
    assert taken(setting, "other", 1) == 1
    server.query("SET param_p = ''", session_id="s0")
    assert taken(setting, "s0", 1) == 1
    server.query("SELECT 1", session_id="s1", close_session=1)
    until(lambda: taken(setting, "last", 1), 10, "the room of a session that has ended")
    with pytest.raises(QueryError, match="at most 1024"):
        server.query("SELECT 1", session_id="x" * 1025)


def test_a_start_with_less_memory_than_its_log_needs_warns_and_has_all_rows(own):
    server, tables = own("--memory", "8GiB").start(), [f"t{n}" for n in range(4)]
    for table in tables:
        server.query(f"CREATE TABLE {table} (k UInt64, s String) ENGINE = MergeTree ORDER BY k")
        server.query(f"INSERT INTO {table} SELECT number, concat(toString(number), repeat('x', 20000)) FROM numbers(2500)")
    server.kill()
    server.flags = ["--memory", "256MiB"]
    server.start()
    until(lambda: "more rows to recover than fit" in "".join(server.log), what="the warning")
    assert server.client().rows("SELECT DISTINCT total_rows FROM system.tables WHERE name LIKE 't_' AND database = 'default'") == [[2500]]


def test_alters_of_large_definitions_without_a_pause_leave_few_old_ones(own):
    server = own("--memory", f"{BUDGET_MIB}MiB").start()
    for table in "tuvw":
        server.query(f"CREATE TABLE {table} (k UInt32, c UInt8 COMMENT '{'x' * 3_000_000}') ENGINE = MergeTree ORDER BY k", max_query_size=4 * MIB)
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        altered, rows = pool.submit(lambda: [server.query(f"ALTER TABLE {table} MODIFY COMMENT '{n}'") for n in range(16) for table in "tuvw"]), 0
        while not altered.done():
            try:
                server.query(f"INSERT INTO t (k) VALUES ({rows})")
                rows += 1
            except QueryError as error:
                assert error.code == 236, "but for one whose definition they have outdated"
        altered.result()
    before = server.peak_mib()
    server.kill()
    server.start()
    print(f"64 ALTERs of 3 MB: {before:.0f} MiB, the start after a kill {server.peak_mib():.0f}")
    assert max(before, server.peak_mib()) < BUDGET_MIB
    assert server.query("SELECT count(), uniqExact(k) FROM t") == f"{rows}\t{rows}\n"
