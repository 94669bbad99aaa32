-- Arrays that are equal but not the same, and items that go on hiding their array.
CREATE TABLE t (a Int64, arr Array(Int64), sorted Array(Int64) ALIAS arraySort(arr), k Array(UInt8) ALIAS [1, 2], k2 Array(UInt8) ALIAS k) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES (1, [2, 1]), (4, [3]);
ALTER TABLE t ADD COLUMN late Array(Int64) DEFAULT [a, 9], ADD COLUMN z Int64 DEFAULT a;
INSERT INTO t VALUES (1, [6], [5], 8);
CREATE TABLE u (a Int64) ENGINE = MergeTree ORDER BY a;
INSERT INTO u VALUES (1), (7);

-- Two subqueries are two arrays, whatever they answer.
WITH (SELECT groupArray(a) FROM u) AS p, (SELECT groupArray(a) FROM u WHERE a > 0) AS q SELECT arrayJoin(p) AS x, arrayJoin(q) AS y ORDER BY ALL;
WITH (SELECT groupArray(a) FROM u) AS p, (SELECT groupArray(a) FROM u) AS q, p AS r SELECT arrayJoin(p) AS x, arrayJoin(q) AS y, arrayJoin(r) AS z ORDER BY ALL;
WITH (SELECT groupArray(a) FROM u) AS p, (SELECT groupArray(a + 0) FROM u) AS q SELECT count() FROM (SELECT arrayJoin(p), arrayJoin(q));
WITH (SELECT groupArray(a) FROM u) AS p SELECT arrayJoin(p) AS x, count() FROM t GROUP BY arrayJoin(p) ORDER BY x;
SELECT arrayJoin((SELECT [1, 2])) AS x, arrayJoin([1, 2]) AS y ORDER BY ALL;
SELECT count() FROM (SELECT arrayJoin(k), arrayJoin(t.k) AS x, arrayJoin(k2), arrayJoin([1, 2]) FROM t);

-- The join computes such columns before it makes rows without them.
SELECT sorted, u.a FROM t ARRAY JOIN sorted RIGHT JOIN u ON t.a = u.a ORDER BY ALL;
SELECT sorted, u.a FROM t ARRAY JOIN sorted FULL JOIN u ON sorted = u.a ORDER BY ALL;
SELECT late, u.a FROM t ARRAY JOIN late RIGHT JOIN u ON t.a = u.a ORDER BY ALL;
SELECT k, u.a FROM t ARRAY JOIN k RIGHT JOIN u ON t.a = u.a ORDER BY ALL;

-- A default reads the rows, not the keys.
SELECT COLUMNS('^z'), a, count() FROM t GROUP BY ROLLUP(z, a) ORDER BY ALL SETTINGS group_by_use_nulls = 1;
