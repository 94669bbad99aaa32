"""Statements that bring each type together with each other one: in operators, casts and clauses, and under each combinator. Random
statements meet few of these pairs, and rules of conversion are where engines differ."""
import functools
import itertools

from . import hard

# Those that have a like one are left out.
COLUMNS = [c for c in hard.COLUMNS if c not in ("s2", "dtl", "u16", "i16", "lcn", "au")]
OPERATORS = """plus({a}, {b}); minus({a}, {b}); multiply({a}, {b}); divide({a}, {b}); intDivOrZero({a}, {b}); moduloOrZero({a}, {b}); equals({a}, {b}); less({a}, {b});
    if(id % 2, {a}, {b}); coalesce({a}, {b}); [{a}, {b}]; least({a}, {b}); bitAnd({a}, {b}); nullIf({a}, {b}); {a} IN ({b}); has([{a}], {b}); isNotDistinctFrom({a}, {b});
    concat({a}, {b}); indexOf([{a}], {b}); map({a}, 1)[{b}]; dateDiff('day', {a}, {b}); arrayPushBack([{a}], {b}); {a} IN (SELECT {b} FROM {t})""".split(";")
CLAUSES = [
    "SELECT l.id, r.id FROM {t} AS l JOIN {t} AS r ON l.{a} = r.{b} ORDER BY 1, 2",
    "SELECT i, j, k FROM (SELECT id AS i, {a} AS k FROM {t}) AS l FULL JOIN (SELECT id AS j, {b} AS k FROM {t}) AS r USING k ORDER BY 1, 2, toString(k)",
    "SELECT k FROM (SELECT id, {a} AS k FROM {t} UNION ALL SELECT id + 100, {b} FROM {t}) ORDER BY id",
    "SELECT count() FROM (SELECT {a} AS k FROM {t} INTERSECT SELECT {b} FROM {t})",
]
AGGREGATES = "sum avg min max count uniqExact uniq groupArray anyLast median quantileExact sumWithOverflow groupBitOr".split()
COMBINED = """{f}If({a}, id > 99); {f}OrNullIf({a}, id > 99); {f}OrDefaultIf({a}, id > 99); {f}Array([{a}, {a}]); {f}ForEach([{a}, {a}]); {f}Map(map(id % 2, {a}));
    {f}ArgMin({a}, id % 2); {f}SimpleState({a}); finalizeAggregation({f}State({a}))""".split(";")
OF_AGGREGATES = [
    *(f"SELECT {form.strip()} AS c FROM (SELECT * FROM {{t}} ORDER BY id)" for form in COMBINED),
    "SELECT {f}({a}) OVER (ORDER BY id ROWS BETWEEN 2 PRECEDING AND 1 PRECEDING) AS c FROM {t} ORDER BY id",
    # ClickHouse deals the rows of a block out to four tables where the key has one byte, so that anyLast is not of the last row.
    "SELECT {f}({a}) AS c FROM (SELECT * FROM {t} ORDER BY id) GROUP BY id % toUInt32(3) AS k ORDER BY k",
]
OF_ONE = [
    "SELECT {a} AS k, count() FROM {t} GROUP BY k WITH ROLLUP ORDER BY k, 2",
    "SELECT id FROM {t} ORDER BY {a} DESC, id",
    "SELECT DISTINCT {a} AS k FROM {t} ORDER BY k",
    "SELECT id FROM {t} ORDER BY id LIMIT 1 BY {a}",
    "SELECT rank() OVER (ORDER BY {a}), count() OVER (PARTITION BY {a}) FROM {t} ORDER BY id",
    "SELECT count() OVER (ORDER BY {a} RANGE BETWEEN 1 PRECEDING AND CURRENT ROW) FROM {t} ORDER BY id",
    "SELECT lagInFrame({a}) OVER (ORDER BY id) FROM {t} ORDER BY id",
    "SELECT l.id, r.{a} FROM {t} AS l LEFT JOIN {t} AS r ON l.id = r.id + 20 ORDER BY 1",
    "SELECT l.id, r.{a} FROM {t} AS l ASOF LEFT JOIN {t} AS r ON l.id % 2 = r.id % 2 AND l.{a} > r.{a} ORDER BY 1",
    "SELECT id, {a} FROM {t} WHERE id < 2 ORDER BY id WITH FILL TO 4",
    "SELECT id, x FROM {t} LEFT ARRAY JOIN arraySlice([{a}], 1, id % 2) AS x ORDER BY id",
    "SELECT id FROM {t} WHERE {a} ORDER BY id",
    "SELECT argMax(id, ({a}, id)), argMin({a}, id) FROM {t}",
]
# Beside those of the columns.
TARGETS = ["Int128", "UInt256", "Decimal(76, 20)", "Nullable(Date32)", "FixedString(16)"]


def values(column):
    return list(dict.fromkeys(hard.value(column, row) for row in range(hard.ROWS)))


@functools.cache
def statements():
    """All, always in one order."""
    found = []
    for a, b in itertools.product(COLUMNS, COLUMNS):
        forms = [f"SELECT {form.strip()} AS c FROM {{t}} ORDER BY id" for form in OPERATORS] + CLAUSES
        found += [form.format(t=hard.TABLE, a=f"`{a}`", b=f"`{b}`") for form in forms]
        # Conditions with constants go down to the scan.
        conditions = [f"IN ({', '.join(values(b))})", *(f">= {value}" for value in values(b)[:4])]
        found += [f"SELECT id FROM {hard.TABLE} WHERE `{a}` {condition} ORDER BY id" for condition in conditions]
    targets = [name.replace("'", "\\'") for name in dict.fromkeys([hard.COLUMNS[c][0] for c in COLUMNS] + TARGETS)]
    for a in COLUMNS:
        found += [form.format(t=hard.TABLE, a=f"`{a}`", f=f) for f in AGGREGATES for form in OF_AGGREGATES]
        found += [form.format(t=hard.TABLE, a=f"`{a}`") for form in OF_ONE]
        # Value by value: one that fails would hide the others.
        found += [f"SELECT {cast}(materialize({value}), '{to}') AS c" for value in values(a) for to in targets for cast in ("CAST", "accurateCastOrNull")]
    return found
