"""Conditions over every column of the seeded tables, with values that are there, that are not, and of other types: parts and
granules are left out by them, and the answer is chDB's all the same. OLLY_PICKS=9 tests/run.sh conditions tries more values."""
import collections
import os
import random

import pytest

from lib import data
from lib.pair import DEFECTS, Pair
from lib.server import code_of
from lib.stored import held
from lib.wait import until

PICKS = int(os.environ.get("OLLY_PICKS", "1"))

COMPARED = ["{c} = {v}", "{c} != {v}", "{c} < {v}", "{c} <= {v}", "{c} > {v}", "{w} >= {c}", "{c} IN ({v}, {w})", "{c} NOT IN ({v}, {w})", "{c} BETWEEN {v} AND {w}",
            "NOT ({c} = {v})", "{c} = {v} OR {c} = {w}", "{c} >= {v} AND {c} <= {v}", "{c} < {w} AND NOT {c} < {v}"]
TEXTS = ["{c} LIKE {start}", "{c} LIKE {middle}", "{c} NOT LIKE {middle}", "{c} ILIKE {middle}", "startsWith({c}, {v})", "endsWith({c}, {end})", "position({c}, {end}) > 0",
         "{c} = ''", "{c} > ''", "lower({c}) = lower({v})"]
TIMES = ["toDate", "toStartOfMinute", "toStartOfFiveMinutes", "toStartOfHour", "toStartOfDay", "toStartOfWeek", "toStartOfMonth", "toStartOfQuarter", "toStartOfYear", "toYYYYMM", "toDateTime",
         "toUnixTimestamp", "toYear", "toHour"]
ROUNDED = ["{f}({c}) = {f}({x})", "{f}({c}) < {f}({x})", "{f}({c}) >= {f}({x})", "{f}({c}) <= {f}({x}) AND {f}({x}) <= {f}({c})"]
# Of maps, with a key that is there and one that is not.
KEYED = ["{c}[{k}] = {v}", "{c}[{k}] != {v}", "{c}[{k}] < {v}", "{c}[{k}] IN ({v}, {w})", "{c}[{k}] = ''", "{c}[{k}] != ''", "mapContains({c}, {k})", "NOT mapContains({c}, {k})", "{c}[{k}] LIKE {middle}",
         "length({c}) > {n}", "has(mapKeys({c}), {k})", "empty({c})"]
LISTED = ["has({c}, {v})", "NOT has({c}, {v})", "length({c}) = {n}", "{c}[1] = {v}", "empty({c})", "notEmpty({c})", "arrayExists(x -> x = {v}, {c})"]
# What columns of numbers and times are compared with beside their own values.
OTHERS = ["0", "-1", "1.5", "300", "18446744073709551615", "'2026-03-01'", "toDate('2026-03-01')", "toDateTime('2026-03-01 12:00:00')", "toDateTime64('2026-03-01 12:00:00.5', 3)", "NULL"]


def text(value):
    return "'" + str(value).replace("\\", "\\\\").replace("'", "\\'") + "'"


def literal(value):
    return "NULL" if value is None else text(value) if isinstance(value, str) else str(value).lower() if isinstance(value, bool) else str(value)


def pieces(value):
    """A text's begin, middle and end, as patterns and by themselves."""
    value = str(value)
    third = max(1, len(value) // 3)
    return {"start": text(value[:third] + "%"), "middle": text(f"%{value[third:2 * third]}%"), "end": text(value[-third:])}


def conditions(rng, kind, name, values):
    """Conditions over a column; `values` are those that it has."""
    c = f"`{name}`"
    if kind.startswith("Map("):
        keys = sorted({key for value in values for key in value}) or ["k"]
        for key in [*(rng.choice(keys) for _ in range(PICKS)), "missing"]:
            held = [value[key] for value in values if key in value] or ["none"]
            v, w = rng.choice(held), rng.choice(held)
            for form in KEYED:
                yield form.format(c=c, k=text(key), v=literal(v), w=literal(w), n=rng.randrange(6), **pieces(v))
        return
    if kind.startswith("Array("):
        held = [x for value in values for x in value if not isinstance(x, (list, dict))] or [1]
        for _ in range(PICKS):
            for form in LISTED:
                yield form.format(c=c, v=literal(rng.choice(held)), n=rng.randrange(5))
        return
    if kind.startswith("Tuple("):
        return
    held = [value for value in values if value is not None]
    for _ in range(PICKS):
        v, w = rng.choice(held), rng.choice(held)
        for form in COMPARED:
            yield form.format(c=c, v=literal(v), w=literal(w))
        if "String" in kind:
            for form in TEXTS:
                yield form.format(c=c, v=literal(v), **pieces(v))
        if "Date" in kind:
            for f in TIMES:
                yield rng.choice(ROUNDED).format(c=c, f=f, x=f"CAST({literal(v)} AS {kind})")
    yield f"{c} IS NULL"
    yield f"{c} IS NOT NULL"
    if "String" not in kind:
        for other in OTHERS:
            yield rng.choice(COMPARED[:7]).format(c=c, v=other, w=other)


@pytest.mark.parametrize("table", data.DDL)
def test_conditions(corpus_client, peer, table):
    rng, rows = random.Random(table), data.tables()[table]
    pair, count, wrong = Pair(corpus_client, peer), collections.Counter(), []
    for name, kind in corpus_client.rows(f"SELECT name, type FROM system.columns WHERE database = '{data.DATABASE}' AND table = '{table}' ORDER BY position"):
        for condition in conditions(rng, kind, name, [row[name] for row in rows]):
            sql = f"SELECT count() FROM {table} WHERE {condition}"
            (mine, refused), (theirs, error) = pair.mine(sql), pair.theirs(sql)
            if refused is not None:
                count["refused"] += 1
                if code_of(refused) in DEFECTS:
                    wrong.append(f"{sql}\n    {refused[:300]}")
            elif error is not None:
                count["only ours"] += 1
            elif mine != theirs:
                wrong.append(f"{sql}\n    ours {mine.split()[-1]} | theirs {theirs.split()[-1]}")
            else:
                count["equal"] += 1
    print(table, dict(count))
    assert not wrong, f"{len(wrong)} differ:\n" + "\n".join(wrong[:40])
    assert count["equal"] > 3 * count["refused"], count


def test_a_part_of_the_last_hour_of_a_day_of_26_is_read(own):
    server = own("--memtable", "64KiB").start()
    server.query("CREATE TABLE default.t (ts DateTime('UTC')) ENGINE = MergeTree ORDER BY ts")
    server.query("INSERT INTO default.t SELECT toDateTime('2026-10-25 23:30:00', 'UTC') FROM numbers(60000)")
    until(lambda: held(server, "memtable") == 0, what="parts of all rows")
    assert server.query("SELECT count() FROM default.t WHERE toStartOfDay(ts, 'Antarctica/Troll') = '2026-10-25 00:00:00'").strip() == "60000"
