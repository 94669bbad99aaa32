-- An ALIAS column is a column of its own, whatever else is computed in the same way.
CREATE TABLE t (a Int64, b Int64 ALIAS a, c Int64 ALIAS b, e Int64 ALIAS a + 1, f Int64 ALIAS a + 1, p Tuple(Int64, Int64) ALIAS (a, a), arr Array(Int64), arr2 Array(Int64) ALIAS arr, sorted Array(Int64) ALIAS arraySort(arr), m Map(String, Int64), m2 Map(String, Int64) ALIAS m) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES (1, [2, 1], {'k': 1, 'l': 2}), (4, [3], {'k': 4});
CREATE TABLE u (b Int64, v Int64) ENGINE = MergeTree ORDER BY b;
INSERT INTO u VALUES (1, 1), (7, 7);

-- Sets of keys.
SELECT a, b, count() FROM t GROUP BY ROLLUP(a, b) ORDER BY ALL;
SELECT a, b, c, grouping(a, b, c) AS g FROM t GROUP BY CUBE(a, b, c) ORDER BY ALL;
SELECT a, b FROM t GROUP BY GROUPING SETS ((a), (b)) ORDER BY a, b DESC;
SELECT a, b, count() FROM t GROUP BY ALL WITH ROLLUP ORDER BY ALL;
SELECT a, b AS x, count() FROM t WHERE x > 1 GROUP BY ROLLUP(a, x) HAVING b = 0 ORDER BY ALL;
SELECT e, a + 1 AS x, f, count() FROM t GROUP BY ROLLUP(e, x, f) ORDER BY ALL;
SELECT e, a + 1, a, count() FROM t GROUP BY ROLLUP(e, a) ORDER BY 1, 3;
SELECT p, a, count() FROM t GROUP BY ROLLUP(p, a) ORDER BY ALL;
SELECT m['k'] AS x, m2['k'] AS y, count() FROM t GROUP BY ROLLUP(x, y) ORDER BY ALL;
SELECT a, b, b + 1, count() FROM t GROUP BY ROLLUP(a, b) WITH TOTALS ORDER BY a, b;
SELECT b, count() FROM t GROUP BY ROLLUP(b) ORDER BY b SETTINGS group_by_use_nulls = 1;
SELECT a, a + 1, e, count() FROM t GROUP BY a, e WITH TOTALS ORDER BY a;
SELECT a, b, count() FROM t JOIN u USING (b) GROUP BY ROLLUP(a, b) ORDER BY ALL;
SELECT a, t.b, v, count() FROM u LEFT JOIN t ON t.b = u.b GROUP BY ROLLUP(v, a, t.b) ORDER BY ALL SETTINGS join_use_nulls = 1;

-- Rows that are made.
SELECT a, b, c, e FROM t ORDER BY a WITH FILL;
SELECT a, b, c FROM t ORDER BY b WITH FILL;
SELECT e, f, a + 1 FROM t ORDER BY e WITH FILL;
SELECT a, b, c FROM t ORDER BY a WITH FILL INTERPOLATE (b AS b + 10);
SELECT a, b FROM t ORDER BY a WITH FILL, b WITH FILL;
SELECT b, length(m2), m2['k'] FROM t WHERE m2['k'] > 0 GROUP BY b, m2 ORDER BY b WITH FILL;

-- Items of arrays.
SELECT arr, arr2, length(arr2) FROM t ARRAY JOIN arr ORDER BY ALL;
SELECT arr, arr2 FROM t ARRAY JOIN arr2 WHERE arr2 > 1 ORDER BY ALL;
SELECT sorted, arraySort(arr) FROM t ARRAY JOIN sorted ORDER BY ALL;
SELECT arr, arr2, v FROM t ARRAY JOIN arr2 JOIN u ON arr2 = v ORDER BY ALL;
SELECT arrayJoin(arr), arrayJoin(arr2) FROM t ORDER BY ALL;
SELECT arrayJoin(arraySort(arr)), arrayJoin(sorted) FROM t ORDER BY ALL;
SELECT arrayJoin(mapKeys(m)), arrayJoin(mapKeys(m2)) FROM t ORDER BY ALL;
SELECT arrayJoin(arr), arrayJoin(arr2) FROM t WHERE arrayJoin(arr2) = 1 ORDER BY ALL;

-- Parts are left out by what it stands for.
SELECT b, arrayJoin(arr) FROM t WHERE b = 4 SETTINGS force_primary_key = 1;
SELECT * FROM (SELECT b, arrayJoin(arr) FROM t) WHERE b = 4 SETTINGS force_primary_key = 1;

-- Two names of one column of a subquery WITH TOTALS.
SELECT x, y, count() FROM (SELECT a AS x, a AS y FROM t GROUP BY a WITH TOTALS) GROUP BY ROLLUP(x, y) ORDER BY ALL;
SELECT x, y, n FROM (SELECT a AS x, a AS y, count() AS n FROM t GROUP BY a WITH TOTALS) ORDER BY x WITH FILL;
SELECT x, y, n, o FROM (SELECT a AS x, a AS y, count() AS n, count() AS o FROM t GROUP BY a WITH TOTALS) WHERE y > 1 ORDER BY x;
