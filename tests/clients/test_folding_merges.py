"""Tables whose engine folds rows of equal key, left to themselves: their parts come to hold what FINAL answers, whatever happens meanwhile."""
import concurrent.futures
import contextlib
import http.client
import pathlib
import threading

import pytest

from lib.peer import own_database
from lib.server import QueryError
from lib.stored import held
from lib.wait import until

SOON = "SETTINGS min_age_to_force_merge_seconds = 1"
# Columns and engine, the rows of round {n}, what is asked.
TABLES = {
    "replacing": ("(k UInt32, d Date, v UInt32, s String) ENGINE = ReplacingMergeTree PARTITION BY d ORDER BY k",
                  "number % 300, toDate('2026-03-01') + number % 3, {n}, toString(number)", "k, d, v, s"),
    "versions": ("(k UInt32, p String, v UInt32) ENGINE = ReplacingMergeTree(v) PARTITION BY (p, k % 2) ORDER BY k",
                 "number % 300, ['a\\'b', 'c'][intDiv(number % 300, 150) + 1], {n} * 7 % 5", "k, p, v"),
    "summing": ("(k UInt32, p Nullable(UInt8), v Int64, first UInt8) ENGINE = SummingMergeTree(v) PARTITION BY p ORDER BY k",
                "number % 300, nullIf(number % 2, 0), if(number % 300 < 50, [5, -5, 5, -5][{n} + 1], toInt64(number)), 1", "k, p, v, first"),
    "aggregating": ("(k UInt32, u AggregateFunction(uniqExact, UInt64), m SimpleAggregateFunction(max, UInt64)) ENGINE = AggregatingMergeTree ORDER BY k",
                    "number % 300, initializeAggregation('uniqExactState', number + {n} * 600), number * {n}", "k, finalizeAggregation(u), m"),
    "collapsing": ("(k UInt32, v UInt32, sign Int8) ENGINE = CollapsingMergeTree(sign) ORDER BY k",
                   "number + if({n} = 3, 500, 0), intDiv({n}, 2), [1, -1, 1, -1][{n} + 1]", "k, v, sign"),
}


def start_merges(server, table):
    """Once all rows are in parts, so that one folding finds them: a second would come only after 19 times as long as the first took,
    which on a slow disk is minutes."""
    until(lambda: held(server, "memtable") == 0, 60, "parts")
    server.query(f"SYSTEM START MERGES {table}")


def test_parts_come_to_hold_what_clickhouse_has_after_its_merges(own, tmp_path_factory):
    server = own("--memtable", "1KiB").start()
    with own_database(tmp_path_factory.mktemp("chdb"), "folding") as peer:
        for name, (table, rows, _) in TABLES.items():
            statements = [f"CREATE TABLE {name} {table} {SOON}, allow_nullable_key = 1", f"SYSTEM STOP MERGES {name}"]
            statements += [f"INSERT INTO {name} SELECT {rows.format(n=n)} FROM numbers(900)" for n in range(4)]
            for sql in statements:
                server.query(sql)
                peer.query(sql)
            start_merges(server, name)
            peer.query(f"SYSTEM START MERGES {name}")
            peer.query(f"OPTIMIZE TABLE {name} FINAL")
        for name, (_, _, asked) in TABLES.items():
            sql = f"SELECT {asked} FROM {name} ORDER BY ALL"
            wanted = str(peer.query(sql, "TSV"))
            until(lambda: server.query(sql) == wanted, limit=90, what=f"the folded rows of {name}")


# Engine, and the values v and s of each round.
SPREAD = {
    "CollapsingMergeTree(s)": ["10, 1", "10, -1", "20, 1", "20, -1", "30, 1"],
    "VersionedCollapsingMergeTree(s, k)": ["10, 1", "20, 1", "20, -1", "30, 1", "30, -1"],
    "ReplacingMergeTree": ["10, 1", "20, 1", "30, 1"],
    "CoalescingMergeTree": ["10, 1", "20, 1", "NULL, 1"],
    "SummingMergeTree(v)": ["10, 1", "20, 2", "30, 3", "40, 4"],
    "AggregatingMergeTree": ["10, 1", "20, 2", "30, 3", "40, 4"],
}


@pytest.mark.parametrize("engine", SPREAD)
def test_a_key_with_rows_in_several_groups_is_the_same_after_folding(db, engine):
    """While a view fills a table its rows go to one group, else each to that of its key: the view comes and goes between the rounds."""
    db.query(f"CREATE TABLE z (k UInt32, v Nullable(UInt32), s Int8) ENGINE = {engine} ORDER BY k SETTINGS allow_dimensions_outside_sorting_key = 1")
    db.query("CREATE TABLE source AS z ENGINE = Null")
    for n, values in enumerate(SPREAD[engine]):
        db.query("CREATE MATERIALIZED VIEW fills TO z AS SELECT * FROM source" if n % 2 else "DROP VIEW IF EXISTS fills")
        db.query(f"INSERT INTO z SELECT number, {values} FROM numbers(50)")
    asked = ["SELECT * FROM z FINAL ORDER BY ALL"] + ["SELECT sum(s), sum(v * s) FROM z"] * ("Collapsing" in engine)
    before, rows = [db.query(sql) for sql in asked], int(db.query("SELECT count() FROM z"))
    db.query("OPTIMIZE TABLE z FINAL")
    assert [db.query(sql) for sql in asked] == before
    left = int(db.query("SELECT count() FROM z"))
    assert left == 50 if engine == "ReplacingMergeTree" else 50 < left < rows, "some keys are in both groups, and others are folded"


def test_a_row_that_cancels_one_of_another_group_is_no_pair_with_the_next(db):
    db.query("CREATE TABLE z (k UInt32, v UInt32, s Int8) ENGINE = VersionedCollapsingMergeTree(s, k) ORDER BY k")
    db.query("INSERT INTO z SELECT number, 10, 1 FROM numbers(50)")
    db.query("CREATE TABLE source AS z ENGINE = Null")
    db.query("CREATE MATERIALIZED VIEW fills TO z AS SELECT * FROM source")
    for values in ("10, -1", "20, 1", "20, -1", "30, 1"):
        db.query(f"INSERT INTO source SELECT number, {values} FROM numbers(50)")
    db.query("OPTIMIZE TABLE z FINAL")
    assert db.query("SELECT v, count() FROM z FINAL GROUP BY v") == "30\t50\n"
    assert db.query("SELECT sum(v * s), countIf(v = 20), countIf(v = 10) > 0 FROM z") == "1500\t0\t1\n"


@pytest.mark.parametrize("engine, values, asked", [
    ("CollapsingMergeTree(s)", ["10, 1", "10, -1", "20, 1"], "SELECT sum(s), sum(v * s) FROM {} WHERE k < 50"),
    ("CoalescingMergeTree", ["10, 1", "20, 1", "NULL, 1"], "SELECT sum(v) FROM {} FINAL WHERE k < 50"),
])
def test_a_row_in_memory_keeps_those_of_another_group_apart(own, engine, values, asked):
    """The second of three rounds goes to the group of what views fill. Many rows of one key flush a group: in some table the other."""
    server = own("--memtable", "256KiB").start()
    tables = {f"z{k}": k for k in range(100, 106)}
    for name, filler in tables.items():
        server.query(f"CREATE TABLE {name} (k UInt32, v Nullable(UInt32), s Int8) ENGINE = {engine} ORDER BY k {SOON}")
        server.query(f"CREATE TABLE of_{name} AS {name} ENGINE = Null")
        for n, row in enumerate(values):
            server.query(f"CREATE MATERIALIZED VIEW fills TO {name} AS SELECT * FROM of_{name}" if n == 1 else "DROP VIEW IF EXISTS fills")
            server.query(f"INSERT INTO {name} SELECT number, {row} FROM numbers(50)")
        before = server.query(asked.format(name))
        server.query(f"INSERT INTO {name} SELECT {filler}, 1, 1 FROM numbers(30000) SETTINGS optimize_on_insert = 0")
    for name, filler in tables.items():
        until(lambda: server.query(f"SELECT count() FROM {name} WHERE k = {filler}") == "1\n", limit=90, what=f"the folding of {name}")
        assert server.query(asked.format(name)) == before, name


def test_an_update_that_is_killed_changes_all_rows_or_none(own):
    """It is killed once its first command is in the log, while that group writes its part."""
    server = own().start()
    server.query("CREATE TABLE a (k UInt64, v UInt64, s String) ENGINE = MergeTree ORDER BY k")
    server.query("INSERT INTO a SELECT number, 0, hex(sipHash128(number)) FROM numbers(300000)")
    server.query("ALTER TABLE a DELETE WHERE v > 0")  # puts them into parts
    folders = [group / "parts" for group in (pathlib.Path(server.data) / "groups").iterdir() if (group / "parts").is_dir()]

    def files():
        return {file for folder in [*folders, pathlib.Path(server.data) / "tmp"] for file in folder.iterdir()}

    before = files()
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        update = pool.submit(server.query, "ALTER TABLE a UPDATE v = 1 WHERE 1", query_id="update")
        until(lambda: update.done() or files() - before, what="the first new part")
        server.query("KILL QUERY WHERE query_id = 'update'")
    until(lambda: server.query("SELECT sum(v) FROM a") == "300000\n", what="the change of all rows")


def test_stopped_merges_fold_nothing_until_they_are_started(own):
    server = own("--memtable", "1KiB").start()
    for name, more in (("stopped", ""), ("limited", ", max_bytes_to_merge_at_max_space_in_pool = 1"), ("other", "")):
        server.query(f"CREATE TABLE {name} (k UInt32) ENGINE = ReplacingMergeTree ORDER BY k {SOON}{more}")
        if name == "stopped":
            server.query("SYSTEM STOP MERGES")
        # One key, so one part: its first folding is the last.
        server.query(f"INSERT INTO {name} SELECT 1 FROM numbers(3000) SETTINGS optimize_on_insert = 0")
        until(lambda: held(server, "memtable") == 0, what="parts")
    # Partitions are folded in the order in which they became due.
    until(lambda: server.query("SELECT count() FROM other") == "1\n", what="the folding of the table that came later")
    assert server.query("SELECT count() FROM stopped") == server.query("SELECT count() FROM limited") == "3000\n"
    server.query("SYSTEM START MERGES stopped")
    until(lambda: server.query("SELECT count() FROM stopped") == "1\n", what="the folding")


def test_sums_stay_right_beside_inserts_and_through_kills(own):
    """Each INSERT adds 1 to each of 500 keys, and is repeated with its token until it is acknowledged."""
    server = own("--memtable", "1KiB").start()
    server.query(f"CREATE TABLE sums (k UInt32, v UInt64) ENGINE = SummingMergeTree ORDER BY k {SOON}")
    done = 0

    def insert():
        nonlocal done
        server.query("INSERT INTO sums FORMAT TSV", body="".join(f"{k}\t1\n" for k in range(500)), insert_deduplication_token=done)
        done += 1

    def two_to_fold():
        """The first may be the one that a kill has cut short, stored already: a start takes what is in parts to be folded."""
        server.query("SYSTEM STOP MERGES sums")
        insert()
        insert()
        start_merges(server, "sums")

    def write():
        """Each INSERT makes parts here, and a folding gives way where merges fall sixteen behind: on a busy machine each would."""
        parts = "SELECT count() FROM system.parts WHERE table = 'sums' AND active"
        with contextlib.suppress(OSError, http.client.HTTPException, QueryError):
            while True:
                until(lambda: int(server.query(parts)) <= 12, limit=120, what="merges")
                insert()

    def folded_anew():
        """Whether a row holds more than any did; and no moment shows a sum that lacks an acknowledged INSERT, or has one twice."""
        before = done
        least, most, largest = map(int, server.query("SELECT min(s), max(s), max(m) FROM (SELECT sum(v) AS s, max(v) AS m FROM sums GROUP BY k)").split())
        assert before <= least and most <= done + 1, (before, least, most, done)
        return largest > start + 1

    for _ in range(3):
        start = done
        two_to_fold()
        writer = threading.Thread(target=write)
        writer.start()
        try:
            until(folded_anew, limit=90, what="a folding beside inserts")
        finally:
            server.kill()
            writer.join()
        server.start()
    two_to_fold()
    until(lambda: server.query("SELECT count(), min(v), max(v) FROM sums") == f"500\t{done}\t{done}\n", limit=90, what="the last folding")


def test_states_that_see_an_order_see_that_of_the_inserts(own):
    """The third INSERT is small and stays in memory, behind parts."""
    server = own("--memtable", "16KiB").start()
    columns = "k UInt32, g SimpleAggregateFunction(groupArrayArray, Array(UInt8)), l AggregateFunction(anyLast, UInt8), f AggregateFunction(any, UInt8)"
    server.query(f"CREATE TABLE a ({columns}) ENGINE = AggregatingMergeTree ORDER BY k {SOON}")
    server.query("SYSTEM STOP MERGES a")
    asked = "SELECT g, finalizeAggregation(l), finalizeAggregation(f) FROM a {} WHERE k = 0"
    for n, rows in enumerate((5000, 5000, 1, 5000), 1):
        server.query(f"INSERT INTO a SELECT number, [{n}], initializeAggregation('anyLastState', {n}), initializeAggregation('anyState', {n}) FROM numbers({rows})")
        wanted = f"[{','.join(map(str, range(1, n + 1)))}]\t{n}\t1\n"
        assert server.query(asked.format("FINAL")) == wanted
    start_merges(server, "a")
    until(lambda: server.query(asked.format("")) == wanted, limit=90, what="the folded row")


def test_rows_that_are_flushed_while_a_folding_begins_count_once(own):
    """Another table's many parts make the moment long in which a folding finds out which parts it means."""
    server = own("--memtable", "1KiB").start()
    server.query("CREATE TABLE many (k UInt32) ENGINE = MergeTree PARTITION BY k ORDER BY k")
    server.query("INSERT INTO many SELECT number FROM numbers(1000) SETTINGS max_partitions_per_insert_block = 0")
    server.query("CREATE TABLE sums (k UInt32, p UInt8, v UInt64) ENGINE = SummingMergeTree PARTITION BY p ORDER BY k")
    inserts = 600
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        rows = "".join(f"{k}\t0\t1\n" for k in range(150))
        writer = pool.submit(lambda: [server.query("INSERT INTO sums FORMAT TSV", body=rows) for _ in range(inserts)])
        while not writer.done():
            server.query("OPTIMIZE TABLE sums PARTITION ID '0' FINAL")
        writer.result()
    assert server.query("SELECT min(v), max(v) FROM sums FINAL") == f"{inserts}\t{inserts}\n"
