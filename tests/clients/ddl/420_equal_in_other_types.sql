-- Values that are equal but of other types, looked for in arrays and maps.
CREATE TABLE t (n UInt8, i Int64, u Nullable(UInt16), d Date, t DateTime, t3 DateTime64(3), x Decimal(9, 3), w Decimal(76, 3), s String, f FixedString(2), l Array(LowCardinality(String))) ENGINE = Memory;
INSERT INTO t VALUES (1, 257, 257, '2020-01-02', '2020-01-02 00:00:00', '2020-01-02 00:00:00', 1.5, 1.5, 'a', 'a', ['a']), (2, -255, NULL, '2020-01-02', 18263, '2020-01-02 00:00:01', 0.015, 0.015, 'a\0', 'b', ['a\0']);
-- In a constant the scales of decimals and times do not count, but the kinds of numbers do.
SELECT has([(toDecimal32(1.5, 1), 1)], (x, 1)) AS a, has([(toDecimal64(1.5, 3), 1)], (x, 1)) AS b, indexOf([[toDecimal256(1.5, 1)]], [w]) AS c, countEqual([(toDateTime64('2020-01-02', 1), 1)], (t3, 1)) AS e FROM t ORDER BY n;
SELECT has([map(1, toDecimal32(1.5, 1))], map(1, x)) AS a, has([map(257, 1)], map(i, 1)) AS b, has([(toIPv4(1), 1)], (toUInt32(n), 1)) AS c FROM t ORDER BY n;
SELECT has([(1, 2.)], (1, 2)) AS a, has([(1, 'a'), (300, 'b')], (1, 'a')) AS b, has([(nan, 1)], (nan, 1)) AS c, has([(NULL, 1), (-1, 1)], (NULL, 1)) AS e, has([[1], []], emptyArrayInt8()) AS g;
-- Maps are searched as their keys or values are.
SELECT has(map(d, 1), t) AS a, has(map(t, 1), d) AS b, mapContains(map((257, 'a'), 1), (i, 'a')) AS c FROM t ORDER BY n;
SELECT mapContainsValue(map(1, s), toFixedString('a', 2)) AS a, mapContainsValue(map(1, toFixedString('a', 2)), s) AS b, mapContainsValue(map(1, s), f) AS c FROM t ORDER BY n;
-- ours: an Enum looked for among constant texts
SELECT mapContains(map(toFixedString('a', 2), 1), CAST(n AS Enum8('a' = 1, 'b' = 2))) AS a FROM t ORDER BY n;
-- An integer wraps to the keys' type.
SELECT map(1, 5)[i] AS a, map(n, 5)[257] AS b, map(toInt8(-1), 5)[255] AS c, map(1, 5)[u] AS e, arrayElementOrNull(map(n, 5), i) AS g, mapContains(map(n, 5), i) AS h, map(toUInt64(257), 5)[i] AS j FROM t ORDER BY n;
-- Zero bytes at the end of a constant.
SELECT has(l, toFixedString('a', 2)) AS a, has([s], toNullable(toFixedString('a', 2))) AS b, has([s], toFixedString('a', 2)) AS c, has([toLowCardinality('a')], toFixedString('a', 2)) AS e FROM t ORDER BY n;
SELECT arrayRemove([(s, 1)], (toFixedString('a', 2), 1)) AS a, arrayRemove([(u, 1)], (u, 1)) AS b, arrayRemove([[u]], [u]) AS c, arrayRemove([u], u) AS e FROM t ORDER BY n;
-- A day begins at the session's midnight.
SELECT arrayPushBack([d], toDateTime('2020-01-03 00:00:00')) AS a, arrayResize([d], 2, toDateTime('2020-01-03 00:00:00')) AS b, arrayPushFront([toDateTime('2020-01-03 00:00:00')], d) AS c, indexOfAssumeSorted([toDateTime('2020-01-02 00:00:00')], materialize(toDate('2020-01-02'))) AS e FROM t ORDER BY n SETTINGS session_timezone = 'Asia/Tokyo';
-- Between two arrays NULL is the default.
CREATE TABLE nulls (n UInt8, a Array(Nullable(String)), b Array(Nullable(String)), c Array(Nullable(Int32)), l Array(LowCardinality(Nullable(String)))) ENGINE = Memory;
INSERT INTO nulls VALUES (1, [''], [NULL], [0], [NULL]), (2, ['x', NULL], ['y', ''], [5, NULL], ['']), (3, ['x'], [NULL], [5], [NULL]);
SELECT hasAny(a, b) AS p, hasAll(a, b) AS q, hasAny(c, [NULL, 9]) AS r, hasAny(l, a) AS s, hasAll([NULL], [NULL]) AS u FROM nulls ORDER BY n;
