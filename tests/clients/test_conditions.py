"""Conditions over every column of the seeded tables, with values that are there, that are not, and of other types: parts and
granules are left out by them, and the answer is chDB's all the same. OLLY_PICKS=9 tests/run.sh conditions tries more values."""
import collections
import contextlib
import json
import os
import random

import pytest

from lib import data
from lib.pair import DEFECTS, Pair
from lib.server import Server, code_of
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


def asked(server, sql):
    """The answer, and how many rows were read for it."""
    with contextlib.closing(server.client()) as client:
        text = client.query(sql, wait_end_of_query=1)
        return text, int(json.loads(client.headers["x-clickhouse-summary"])["read_rows"])


@pytest.fixture(scope="module")
def parts(tmp_path_factory):
    """A server whose tables are in parts. `default.days` has a granule for each two hours around days on which clocks went back over midnight
    (St. John's), by two hours (Troll) and by half of one (Lord Howe), and some at both ends of what a DateTime holds."""
    server = Server(tmp_path_factory.mktemp("parts"), "--memtable", "64KiB").start()
    try:
        server.query("CREATE TABLE default.days (ts DateTime, fine DateTime64(3), d Date) ENGINE = MergeTree ORDER BY ts")
        for first in [0, *(f"toUInt32(toDateTime('{day}', 'UTC')) - 86400" for day in SET_BACK.values()), 2**32 - 3 * 86400]:
            server.query(f"INSERT INTO default.days SELECT {first} + intDiv(number * 7, 8) AS s, toDateTime64(s, 3) + toIntervalMillisecond(number % 1000), toDate(toDateTime(s)) FROM numbers(280000)")
        for table, key, engine in [("a", "UInt64", "MergeTree"), ("b", "UInt32", "MergeTree"), ("r", "UInt64", "ReplacingMergeTree")]:
            server.query(f"CREATE TABLE default.{table} (k {key}, g UInt8, id String) ENGINE = {engine} ORDER BY k")
            server.query(f"INSERT INTO default.{table} SELECT number, number % 100, leftPad(toString(number), 6, '0') FROM numbers({ROWS})")
        until(lambda: held(server, "memtable") == 0, what="parts of all rows")
        yield server
    finally:
        server.end()


ROWS = 600_000
SET_BACK = {"America/St_Johns": "2006-10-29 02:31:00", "Antarctica/Troll": "2026-10-25 01:00:00", "Australia/Lord_Howe": "2026-04-04 15:00:00"}
IN_ORDER = ["{c}", "toDate({c})", "{c}::Date", "toYYYYMM({c})", "toYYYYMMDD({c})", "toStartOfWeek({c}, 1)", "toStartOfInterval({c}, INTERVAL 2 DAY)", "date_trunc('month', {c})", "{c} + INTERVAL 1 DAY",
            "{c} - INTERVAL 90 MINUTE", "dateDiff('day', {c}, toDateTime('2026-12-01 00:00:00'))", "toYear({c} + INTERVAL 90 YEAR)", "{c} + INTERVAL 1 MONTH"]
OF_TIMES = ["toStartOfHour({c})", "toStartOfDay({c})", "toYYYYMMDDhhmmss({c})", "toStartOfInterval({c}, INTERVAL 5 HOUR)", "intDiv(toUInt32({c}), 600)", "toUnixTimestamp({c})", "toUInt16(toUInt32({c}))",
            "toDate({c}, 'Pacific/Kiritimati')", "toStartOfHour(toTimeZone({c}, 'Asia/Kathmandu'))", "toDateTime('2026-12-01 00:00:00') - toDateTime({c})", "toDateTime({c}) + 3000000000"]


@pytest.mark.parametrize("zone", ["UTC", *SET_BACK])
def test_functions_of_times_lose_no_row(parts, zone):
    """A condition counts as many rows as it is true for where nothing is left out."""
    rng, wrong = random.Random(zone), []
    moment = SET_BACK.get(zone, "2026-10-25 00:00:00")
    # Other zones are slower, and are asked about their own days.
    near = "1" if zone == "UTC" else f"ts BETWEEN toDateTime('{moment}', 'UTC') - 86400 AND toDateTime('{moment}', 'UTC') + 100000"
    for form in IN_ORDER + OF_TIMES:
        for _ in range(PICKS):
            c, kind = rng.choice([("ts", "DateTime"), ("fine", "DateTime64(3)"), *([("d", "Date")] if form in IN_ORDER else [])])
            value = form.format(c=f"CAST(toDateTime(toUInt32(toDateTime('{moment}', 'UTC')) + {rng.choice([-3600, -1, 0, 1, 1800, 80000])}) AS {kind})")
            e = form.format(c=c)
            all_forms = [f"{e} = {value}", f"{e} < {value}", f"{value} <= {e}", f"NOT {e} > {value}", f"{e} IN (SELECT {value})"]
            settings = f"SETTINGS session_timezone = '{zone}'"
            true = parts.query(f"SELECT {', '.join(f'countIf({own})' for own in all_forms)} FROM default.days WHERE {near} {settings}").split()
            counted = [parts.query(f"SELECT count() FROM default.days WHERE {near} AND {own} {settings}").strip() for own in all_forms]
            wrong += [f"{own}: {a}, not {b}" for own, a, b in zip(all_forms, counted, true, strict=True) if a != b]
    assert not wrong, "\n".join(wrong)


@pytest.mark.parametrize("rest, count", [
    ("days WHERE toYYYYMMDD(ts) = 20061028 AND toHour(ts) = 5", 4114),
    ("days WHERE ts BETWEEN 1162000000 AND 1162003599", 1075),
    ("days WHERE toYYYYMM(d) = 201001", 0),
    ("days WHERE toUnixTimestamp64Milli(fine) > 1800000000000 AND fine < '2030-01-01'", 0),
    ("(SELECT toDate(ts) AS day FROM days) WHERE day IN ('2015-01-01', '2016-01-01')", 0),
])
def test_functions_of_times_leave_granules_out(parts, rest, count):
    text, read = asked(parts, f"SELECT count() FROM {rest}")
    # Granules outside of 1971 to 2080 are always read: two of five days.
    assert int(text) == count and read < 2 * 280_000 + 200_000


@pytest.mark.parametrize("rest, count", [
    ("a WHERE k = 5 OR k = 500000", 2),
    ("a WHERE k < 5 OR id = '500000'", 6),
    ("a WHERE NOT (k > 5 AND k < 599990)", 16),
    ("a WHERE ('' = 'x' OR if(1, k = 5, 1))", 1),
    ("a WHERE (k, g) IN ((1, 1), (2, 3))", 1),
    ("a WHERE has([1, 2], k)", 2),
    ("a WHERE id LIKE '00001%'", 10),
    ("b WHERE k IN (SELECT number FROM numbers(3))", 3),
    ("(SELECT k FROM a UNION ALL SELECT k FROM b) WHERE k = 5", 2),
    ("merge('^[ab]$') WHERE _table = 'c'", 0),
    ("(SELECT * FROM r FINAL) WHERE k = 5", 1),
    ("a JOIN b ON a.k = b.k WHERE a.k = 5", 1),
    ("a, b WHERE a.k = b.k AND b.k IN (5, 6)", 2),
    ("a LEFT JOIN b USING (k) WHERE b.k = 5", 1),
    ("a ANY LEFT JOIN r FINAL ON a.k = r.k WHERE a.k < 5", 5),
    ("a ASOF JOIN b ON a.k = b.k AND a.g >= b.g WHERE a.k = 5", 1),
    ("a JOIN b ON a.k = b.k OR a.id = b.id WHERE a.k = 5 AND b.k < 9", 1),
    ("a WHERE k = 5 AND EXISTS (SELECT 1 FROM b WHERE b.k = a.k)", 1),
    ("(SELECT k FROM a LEFT JOIN numbers(9) AS n ON g = number ORDER BY k DESC LIMIT 5)", 5),
    ("(SELECT k, id FROM a LEFT JOIN numbers(9) AS n ON g = number ORDER BY k DESC LIMIT 5) WHERE cityHash64(id) != 0", 5),
    ("(SELECT k FROM a ANY LEFT JOIN numbers(9) AS n ON g = number ORDER BY k LIMIT 5)", 5),
    ("(SELECT k FROM merge('^[ar]$') ORDER BY k LIMIT 5)", 5),
])
def test_conditions_reach_the_scans(parts, rest, count):
    text, read = asked(parts, f"SELECT count() FROM {rest}")
    assert int(text) == count and read < ROWS / 3


@pytest.mark.parametrize("table, values", [("a", "min(k), max(k)"), ("b", "max(k) + 1"), ("days", "min(ts), max(ts)")])
def test_extremes_of_a_key_read_few_granules(parts, table, values):
    text, read = asked(parts, f"SELECT {values} FROM {table}")
    assert text.split() == parts.query(f"SELECT {values}, count() FROM default.{table}").split()[:-1] and read < ROWS / 3


def test_searches_find_texts_however_their_pages_are_kept(parts):
    """Plain, repeated, constant, and as hex digits, numbers and UUIDs, whose pages do not have the bytes that are sought."""
    kinds = {"plain": "concat('request ', toString(number), ' took a while')", "repeated": "concat('the same line ', toString(intDiv(number, 4)))",
             "constant": "concat('granule ', toString(intDiv(number, 50000) + 1234))", "digits": "lower(hex(cityHash64(number)))", "whole": "toString(number * 7)",
             "id": "toString(reinterpretAsUUID(sipHash128(number)))"}
    columns = ", ".join(f"{value} AS {name}" for name, value in kinds.items())
    parts.query(f"CREATE TABLE default.searched ENGINE = MergeTree ORDER BY k AS SELECT number AS k, {columns} FROM numbers(100000)")
    until(lambda: held(parts, "memtable") == 0, what="parts of all rows")
    for name in kinds:
        conditions = [f"{name} LIKE '%{needle}%'" for needle in ["1234", "23", "whilerequest", "9 took a while", "ab-"]]
        true = parts.query(f"SELECT {', '.join(f'countIf({own})' for own in conditions)} FROM default.searched").split()
        assert [parts.query(f"SELECT count() FROM default.searched WHERE {own}").strip() for own in conditions] == true, name
