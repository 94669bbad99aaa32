"""Random statements between many restarts, while idle tables hold the log back: each start applies commands again whose effect the
manifest has already, and must change nothing by that.

No model says what a statement does, which is what `ddl/` is for. A start changes no table; a statement, also one that a kill cuts
short, changes only its own tables, and of these not what it does not mean (docs/operate/writes.md).

OLLY_REPLAYS=100 runs so many histories, of the seeds from OLLY_SEED on. A failure prints its history; the seed gives the same
statements again, but where in one the kill comes is left to the machine.
"""
import contextlib
import math
import os
import random
import select
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

import pytest

from lib.holds import hooked
from lib.stored import of_groups
from lib.wait import until

HISTORIES = int(os.environ.get("OLLY_REPLAYS", 1))
SEED = int(os.environ.get("OLLY_SEED", 20260311))
# What is drawn in a history; some of it is several statements.
DRAWS = 50
# An INSERT of so many rows is divided among the data groups; fewer go to one.
SPREAD = 65_536

COLUMNS = "(p UInt8, k UInt64, v UInt32, s String)"
PLAIN = f"{COLUMNS} ENGINE = MergeTree PARTITION BY p ORDER BY k"
TABLES = {
    "a": PLAIN,
    "b": PLAIN,
    "latest": f"{COLUMNS} ENGINE = ReplacingMergeTree PARTITION BY p ORDER BY k SETTINGS min_age_to_force_merge_seconds = 1",
    "source": PLAIN,
    "sums": "(k UInt64, v UInt64) ENGINE = SummingMergeTree ORDER BY k",
    "wide": f"{COLUMNS} ENGINE = MergeTree ORDER BY k",
    "idle0": "(k UInt8) ENGINE = MergeTree ORDER BY k",
    "idle1": "(k UInt8) ENGINE = MergeTree ORDER BY k",
}
# Folded in the background at any time, so read with FINAL.
FOLDING = ("latest", "sums")
# Kinds of statements that are several commands in the log: most kills come in these.
SEVERAL = ("delete", "update", "optimize", "detach", "attach", "move", "replace", "copy", "wide")
# What no change of columns in a history changes of a row.
ROW = "p, k, toUInt64(v), s"


class Step(NamedTuple):
    kind: str
    sql: str
    tables: tuple
    # A query whose answer it leaves as it is, however far it gets.
    kept: str = "SELECT 1"
    # Later steps need it done, so it is repeated after a kill.
    needed: bool = False


def rows(table, where="1", of=ROW):
    return f"SELECT count(), sum(cityHash64({of})) FROM {table}{' FINAL' * (table in FOLDING)} WHERE {where}"


def hold(table):
    """Puts rows into the memory of each group."""
    return Step("hold", f"INSERT INTO {table} SELECT number FROM numbers({SPREAD})", (table,), needed=True)


def steps(rng):
    """The statements of a history, which depend on no answer."""
    both = "merge('^[ab]$')"
    first = 0

    def insert(table, n):
        nonlocal first
        begin, first = first, first + n
        values = f"SELECT number % 3, number, number % 5 + 1, toString(number % 100) FROM numbers({begin}, {n})"
        kept = f"SELECT *, (SELECT count() - uniqExact(k) FROM {table} WHERE k >= {begin}) FROM ({rows(table, f'k < {begin}')})"
        if table == "latest":
            values = f"SELECT number % 3, number % 900, {begin} % 1000, '' FROM numbers({begin}, {n})"
            kept = "SELECT count() - uniqExact(k) FROM latest FINAL"
        if table == "source":
            kept = "SELECT (SELECT sum(v) FROM source) - (SELECT sum(v) FROM sums)"
        return Step("insert", f"INSERT INTO {table} (p, k, v, s) {values}", (table, "sums") if table == "source" else (table,), kept)

    yield from (insert("a", SPREAD), insert("b", 300))
    kinds = {"insert": 10, "delete": 3, "update": 4, "optimize": 3, "truncate": 1, "drop partition": 1, "detach": 2, "attach": 4, "drop detached": 1,
             "move": 4, "replace": 2, "copy": 1, "columns": 2, "exchange": 1, "rename": 1, "create": 1, "idle": 1, "wide": 0.3}
    idle, detached = 0, []
    for kind in rng.choices(list(kinds), list(kinds.values()), k=DRAWS):
        one, other = rng.sample(["a", "b"], 2)
        table, p = rng.choice([one, one, one, "latest"]), rng.randrange(3)
        some = rng.choice([f"k % 7 = {p}", f"p = {p}", f"k % 1000 < {p + 1}"])
        rest = rows(table, f"p != {p}")
        if kind == "insert":
            yield insert(rng.choice([table, table, "source"]), rng.choice([3, 30, 300, 300, 3000, 3000, 20_000, SPREAD]))
        elif kind == "delete":
            yield Step(kind, f"DELETE FROM {table} WHERE {some}", (table,), rows(table, f"NOT ({some})"))
        elif kind == "update":
            yield Step(kind, f"ALTER TABLE {table} UPDATE v = v + 1 WHERE {some}", (table,), rows(table, of=f"p, k, s, if({some}, 0, v)"))
        elif kind == "optimize":
            yield Step(kind, f"OPTIMIZE TABLE {rng.choice([one, 'latest', 'source', 'sums'])} FINAL", ())
        elif kind == "truncate":
            yield Step(kind, f"TRUNCATE TABLE {table}", (table,))
        elif kind == "drop partition":
            yield Step(kind, f"ALTER TABLE {table} DROP PARTITION {p}", (table,), rest)
        elif kind == "detach" or kind in ("attach", "drop detached") and not detached:
            detached.append((table, p))
            yield Step("detach", f"ALTER TABLE {table} DETACH PARTITION {p}", (table,), rest)
        elif kind == "attach":
            table, p = detached.pop(rng.randrange(len(detached)))
            yield Step(kind, f"ALTER TABLE {table} ATTACH PARTITION {rng.choice([p, 'ALL'])}", (table,))
        elif kind == "drop detached":
            table, p = detached.pop(rng.randrange(len(detached)))
            yield Step(kind, f"ALTER TABLE {table} DROP DETACHED PARTITION {p}", (table,), rows(table))
        elif kind == "move":
            yield Step(kind, f"ALTER TABLE {one} MOVE PARTITION {p} TO TABLE {other}", ("a", "b"), rows(both))
        elif kind in ("replace", "copy"):
            yield Step(kind, f"ALTER TABLE {one} {'REPLACE' if kind == 'replace' else 'ATTACH'} PARTITION {p} FROM {other}", (one,), rows(one, f"p != {p}"))
        elif kind == "columns":
            commands = rng.choice([["ADD COLUMN IF NOT EXISTS x UInt32 DEFAULT k % 11"], ["ADD COLUMN IF NOT EXISTS x UInt32 DEFAULT k % 13", "MATERIALIZE COLUMN x"],
                                   ["DROP COLUMN IF EXISTS x"], ["DROP COLUMN IF EXISTS y", "RENAME COLUMN IF EXISTS x TO y"],
                                   [f"MODIFY COLUMN v {rng.choice(['UInt32', 'UInt64', 'Int64'])}"]])
            # Both alike, or no partition could go from one to the other.
            yield from (Step(command.split()[0], f"ALTER TABLE {t} {command}", (t,), rows(t), True) for t in (one, other) for command in commands)
        elif kind == "exchange":
            yield Step(kind, "EXCHANGE TABLES a AND b", ("a", "b"), rows(both))
        elif kind == "rename":
            kept = rows(f"merge('^({one}|away)$')")
            yield from (Step(kind, f"RENAME TABLE IF EXISTS {old} TO {new}", (old, new), kept, True) for old, new in ((one, "away"), ("away", one)))
        elif kind == "create":
            yield Step("drop", f"DROP TABLE IF EXISTS {one}", (one,), needed=True)
            yield Step(kind, f"CREATE TABLE IF NOT EXISTS {one} AS {other}", (one,), needed=True)
            yield insert(one, 300)
        elif kind == "idle":
            # From now on a replay begins in the middle of the history.
            yield hold(f"idle{1 - idle}")
            yield Step("let go", f"TRUNCATE TABLE idle{idle}", (f"idle{idle}",), needed=True)
            idle = 1 - idle
        elif kind == "wide":
            # The new rows of this UPDATE are more than a statement holds (28 MiB), so they are staged.
            yield Step("truncate", "TRUNCATE TABLE wide", ("wide",), needed=True)
            yield Step("fill", "INSERT INTO wide SELECT 0, number, 0, repeat(toString(number + 1000), 10000) FROM numbers(1000)", ("wide",), needed=True)
            # One kill may leave them staged, and another come while they are claimed.
            yield from [Step(kind, "ALTER TABLE wide UPDATE v = v + 1 WHERE k % 10 != 0", ("wide",), rows("wide", of="k, length(s)"))] * 5
    yield from (Step("attach", f"ALTER TABLE {t} ATTACH PARTITION ALL", (t,), needed=True) for t in ("a", "b"))


class Table(NamedTuple):
    uuid: str
    definition: str
    # (count, checksum) of whole rows, and of ROW.
    whole: tuple
    rows: tuple
    # Partitions that have detached parts.
    detached: list


class History:
    def __init__(self, server, seed):
        self.server, self.told = server, []
        # Not the statements' own, whose draws would then depend on timing.
        self.rng = random.Random(f"restarts {seed}")
        # How many changes on the disk were seen of the last statement of each kind.
        self.changes = {}
        # By a table's UUID: (count, checksum) of ROW that went by DETACH and has not come back; None after some of it was dropped.
        self.away = {}
        self.connect()
        for name, definition in TABLES.items():
            self.client.query(f"CREATE TABLE h.{name} {definition}")
        self.client.query("CREATE MATERIALIZED VIEW summed TO sums AS SELECT k % 50 AS k, toUInt64(v) AS v FROM source")
        self.client.query(hold("idle0").sql)
        self.tables = self.read()

    def connect(self):
        self.client = self.server.client(database="h")

    def read(self):
        named = self.client.rows("SELECT name, uuid, create_table_query FROM system.tables WHERE database = 'h' AND name != 'summed'")
        # A part that a DELETE has emptied is listed until the next start.
        detached = self.client.rows("SELECT DISTINCT table, partition_id FROM system.detached_parts WHERE database = 'h' AND bytes_on_disk > 0 ORDER BY ALL")
        tables = {}
        for name, uuid, definition in named:
            whole = "k, v, length(s)" if name == "wide" else "*"
            lasting = ROW if name in ("a", "b", "away") else "0"
            count, *sums = self.client.rows(f"SELECT count(), sum(cityHash64({whole})), sum(cityHash64({lasting})) FROM {name}{' FINAL' * (name in FOLDING)}")[0]
            tables[name] = Table(uuid, definition, (count, sums[0]), (count, sums[1]), [p for table, p in detached if table == name])
        return tables

    def compare(self, but=()):
        """Reads all tables, which must be as they were."""
        before, self.tables = self.tables, self.read()
        for name in sorted((before.keys() | self.tables.keys()) - set(but)):
            assert self.tables.get(name) == before.get(name), f"{name} has changed"

    def start(self):
        self.client.close()
        self.server.start()
        self.connect()

    def settle(self):
        until(lambda: of_groups(self.server, "jobs") == [0], 60, "the end of the jobs that a replay has queued")

    def restart(self):
        clean, settled = self.rng.random() < 0.3, self.rng.random() < 0.5
        self.told.append("-- stop" if clean else "-- kill")
        if clean:
            assert self.server.stop() == 0
        else:
            self.server.kill()
        self.start()
        # Else queries and the next statement run beside those jobs.
        if settled:
            self.settle()
        self.compare()

    def written(self):
        """Changes when a part comes or goes, and when the log or a manifest is written."""
        files = []
        for folder, _, names in os.walk(self.server.data):
            files += [name for name in names if name.endswith(".part")]
            with contextlib.suppress(FileNotFoundError):
                files += [os.stat(f"{folder}/{name}").st_mtime_ns for name in names if name.endswith(".seg") or name.startswith("MANIFEST")]
        return files

    def run(self, step, cut=None):
        """`cut`: the kill comes after this share of the changes on the disk that such a statement makes, or with the answer."""
        before, kept, seen = self.tables, self.client.query(step.kept), self.written()
        changes, most = 0, math.ceil(cut * self.changes.get(step.kind, 3)) if cut else math.inf
        self.told.append(f"{step.sql};")
        self.client.send(step.sql, mutations_sync=1, allow_drop_detached=1, allow_replace_partition_from_empty_source=1)
        while changes < most and not select.select([self.client.connection.sock], [], [], 0.001)[0]:
            was, seen = seen, self.written()
            changes += seen != was
        if cut:
            self.server.kill()
            self.told.append(f"-- kill in it, after {changes} of {most} changes")
            self.start()
            self.settle()
        else:
            self.client.receive()
            self.changes[step.kind] = max(changes, 1)
        self.compare(but=step.tables)
        assert self.client.query(step.kept) == kept, step.kept
        self.account(step, before)

    def account(self, step, before):
        """What was detached is what comes back."""
        for name in {"a", "b"} & set(step.tables) & before.keys() & self.tables.keys():
            old, new = before[name], self.tables[name]
            away = self.away.get(new.uuid, (0, 0))
            if step.kind == "drop detached" and old.detached:
                away = None
            elif step.kind in ("detach", "attach") and away:
                away = tuple((n + was - now) % 2**64 for n, was, now in zip(away, old.rows, new.rows))
            assert new.detached or away in (None, (0, 0)), f"what was attached to {name} is not what was detached"
            self.away[new.uuid] = away if new.detached else (0, 0)

    def take(self, step):
        # Rather late in a statement, where its rows change places.
        chance, cut, again = self.rng.random(), math.sqrt(self.rng.uniform(0.01, 1)), self.rng.random() < 0.3
        if chance < (0.5 if step.kind in SEVERAL else 0.1):
            self.run(step, cut)
            if again:
                self.restart()
            if step.needed:
                self.run(step)
        else:
            self.run(step)
            if chance > 0.85:
                self.restart()


@pytest.mark.parametrize("seed", range(SEED, SEED + HISTORIES))
def test_a_log_that_is_replayed_changes_nothing(own, seed):
    server = own("--memtable", "256KiB").start()
    server.query("CREATE DATABASE h")
    history = History(server, seed)
    try:
        for step in steps(random.Random(seed)):
            history.take(step)
        history.restart()
        history.restart()
    except Exception:
        print(f"OLLY_SEED={seed}", *history.told, server.tail(), sep="\n")
        raise


class CutShort:
    """A server that was killed in a statement about `t` before that had written a part, and is started again. While the file `held` is
    there, who makes a part waits."""

    def __init__(self, own, folder, sql, before):
        self.held = folder / "held"
        parts = f"""if (strstr(path, ".part") && flags & O_CREAT) {{
            while (!access("{self.held}", F_OK)) usleep(1000);
        }}"""
        self.server = server = own(env=hooked(folder, opens=parts)).start()
        server.query(f"CREATE TABLE t (k UInt64, v UInt8) ENGINE = MergeTree ORDER BY k AS SELECT number AS k, 0 AS v FROM numbers({SPREAD})")
        server.query("DELETE FROM t WHERE 0")  # Flushes it.
        for statement in before:
            server.query(statement)
        until(lambda: of_groups(server, "jobs") == [0], what="the end of all jobs")
        groups = len({part.parent for part in server.data.glob("groups/*/parts/*.part")})
        assert groups > 1
        self.held.touch()
        with contextlib.closing(server.client()) as client:
            client.send(sql)
            until(lambda: of_groups(server, "jobs") == [groups], what="a job in each group, though none has ended")
            server.kill()
        server.start()


@pytest.mark.parametrize("before, sql, after", [
    ((), "ALTER TABLE t UPDATE v = 1 WHERE k % 2", (SPREAD, SPREAD // 2)),
    ((), "DELETE FROM t WHERE k % 2", (SPREAD // 2, 0)),
    (("ALTER TABLE t DETACH PARTITION tuple()",), "ALTER TABLE t ATTACH PARTITION tuple()", (SPREAD, 0)),
], ids=["update", "delete", "attach"])
def test_what_a_kill_has_cut_short_is_done_in_all_groups(own, tmp_path, before, sql, after):
    cut = CutShort(own, tmp_path, sql, before)
    assert cut.server.query("SELECT count(), sum(v) FROM t") == f"{0 if before else SPREAD}\t0\n"
    cut.held.unlink()
    until(lambda: of_groups(cut.server, "jobs") == [0], what="the end of all jobs")
    assert tuple(map(int, cut.server.query("SELECT count(), sum(v) FROM t").split())) == after


def test_a_partition_stays_dropped_whose_attach_a_kill_has_cut_short(own, tmp_path):
    cut = CutShort(own, tmp_path, "ALTER TABLE t ATTACH PARTITION tuple()", ["ALTER TABLE t DETACH PARTITION tuple()"])
    with ThreadPoolExecutor(1) as pool:
        dropped = pool.submit(cut.server.query, "ALTER TABLE t DROP PARTITION tuple()", query_id="drop")
        waits = "SELECT count() FROM system.processes WHERE query_id = 'drop' AND elapsed > 0.5"
        until(lambda: dropped.done() or cut.server.query(waits) == "1\n", what="a DROP that is done or waits")
        cut.held.unlink()
        dropped.result()
    until(lambda: of_groups(cut.server, "jobs") == [0], what="the end of all jobs")
    assert cut.server.query("SELECT count() FROM t") == "0\n"
