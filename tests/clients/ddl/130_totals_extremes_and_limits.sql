CREATE TABLE m (x UInt64) ENGINE = MergeTree ORDER BY tuple() AS SELECT number FROM numbers(10);
CREATE TABLE s (k UInt8, v UInt8) ENGINE = Memory;
INSERT INTO s VALUES (1, 10), (1, 11), (1, 12), (2, 20);
CREATE TABLE n (k UInt8, name String) ENGINE = Memory AS SELECT 1, 'one';

-- A condition on its keys does not change the totals of a subquery that has HAVING.
SELECT * FROM (SELECT x % 4 AS k, count() AS c FROM m GROUP BY k WITH TOTALS HAVING c > 2) WHERE k = 1;
SELECT * FROM (SELECT x % 4 AS k, count() AS c FROM m GROUP BY k WITH TOTALS HAVING k > 0 ORDER BY k) WHERE k = 1;
SELECT * FROM (SELECT x % 4 AS k, count() AS c FROM m GROUP BY k WITH TOTALS HAVING c > 2) WHERE k = 1 SETTINGS totals_mode = 'before_having';
SELECT * FROM (SELECT x % 4 AS k, count() AS c FROM m GROUP BY k WITH TOTALS HAVING 1) WHERE k = 1;
SELECT * FROM (SELECT * FROM (SELECT x % 4 AS k, count() AS c FROM m GROUP BY k WITH TOTALS) WHERE c > 1) WHERE k = 1;

-- In the totals arrayJoin is the first item; of an empty array there are none.
SELECT x % 2 AS k, count(), arrayJoin([7, 8]) AS i FROM m GROUP BY k WITH TOTALS ORDER BY k, i;
SELECT x % 2 AS k, arrayJoin([count(), 7]) AS i FROM m GROUP BY k WITH TOTALS HAVING k > 0 ORDER BY i;
SELECT x % 2 AS k, arrayJoin(arrayJoin([[count(), 1], [2]])) + 1 AS i FROM m GROUP BY k WITH TOTALS ORDER BY i, k LIMIT 1;
SELECT x % 2 AS k, arrayJoin(range(k)) AS i, count() FROM m GROUP BY k WITH TOTALS ORDER BY i;
SELECT x % 2 AS k, arrayJoin([count(), 7]) AS i FROM m GROUP BY k WITH TOTALS HAVING i > 2;
SELECT * FROM (SELECT x % 2 AS k, arrayJoin([count(), 1]) AS i FROM m GROUP BY k WITH TOTALS) WHERE k = 1 ORDER BY i;

-- LEFT JOIN adds defaults to them.
SELECT * FROM (SELECT x % 2 AS k, count() AS c FROM m GROUP BY k WITH TOTALS) AS a LEFT JOIN n USING k ORDER BY k;
SELECT * FROM (SELECT x % 2 AS k, count() AS c FROM m GROUP BY k WITH TOTALS) AS a ANY LEFT JOIN n ON a.k = n.k ORDER BY 1 LIMIT 1;
SELECT * FROM (SELECT x % 2 AS k, count() AS c FROM m GROUP BY k WITH TOTALS) AS a LEFT JOIN n ON a.k = n.k ORDER BY 1 SETTINGS join_use_nulls = 1;
SELECT * FROM (SELECT * FROM (SELECT x % 2 AS k, count() AS c FROM m GROUP BY k WITH TOTALS) AS a LEFT JOIN n USING k) WHERE k = 1;
-- ours: JOIN of a subquery WITH TOTALS as the left table
SELECT * FROM (SELECT x % 2 AS k, count() AS c FROM m GROUP BY k WITH TOTALS) AS a JOIN n USING k;

-- Extremes are of the rows before any limit but one of so many first rows.
SET extremes = 1;
SELECT x FROM m ORDER BY x DESC OFFSET 7;
SELECT x * 2, toString(x), (x, -x) FROM m ORDER BY -x OFFSET -7;
SELECT intDiv(20, x + 1) AS a, a FROM m ORDER BY x LIMIT -2;
SELECT number FROM numbers(10) LIMIT 0.3 OFFSET 2;
SELECT number FROM numbers(10) LIMIT 2 OFFSET -3;
SELECT x FROM m ORDER BY x LIMIT 2 OFFSET -3;
SELECT DISTINCT x FROM m ORDER BY x LIMIT 2 OFFSET -3;
SELECT x FROM m ORDER BY x LIMIT 1 BY x LIMIT 2 OFFSET -3;
SELECT x FROM m ORDER BY x DESC LIMIT 2 BY x % 2 LIMIT -1;
SELECT x FROM m ORDER BY x WITH FILL TO 12 LIMIT -1;
SELECT x, count() FROM m GROUP BY x WITH TOTALS ORDER BY x OFFSET 8;
SELECT x FROM m ORDER BY x LIMIT 2 OFFSET 3;
SELECT x FROM m ORDER BY x LIMIT 2 OFFSET -3 WITH TIES;
SELECT * FROM (SELECT number FROM numbers(10) OFFSET 7);
SET extremes = 0;

-- The rows before a limit are those that the limit of its subquery has left, and the list is not computed of those behind it.
SELECT * FROM (SELECT x FROM m ORDER BY x DESC LIMIT 5) LIMIT 2 FORMAT JSONCompact SETTINGS output_format_write_statistics = 0;
SELECT x + 1 FROM (SELECT x FROM m ORDER BY x LIMIT 2 OFFSET 1) LIMIT 30 FORMAT JSONCompact SETTINGS output_format_write_statistics = 0;
SELECT intDiv(10, 5 - x) FROM (SELECT x FROM m ORDER BY x LIMIT 8) LIMIT 2;
SELECT intDiv(10, 5 - x) FROM m LIMIT 2 SETTINGS exact_rows_before_limit = 1;
SELECT x, intDiv(10, 5 - x) FROM m WHERE x > 0 LIMIT 2 SETTINGS exact_rows_before_limit = 1;

-- The sets of GROUP BY ALL.
SELECT x % 2 AS a, x % 3 AS b, grouping(a, b) AS g, count() FROM m GROUP BY ALL WITH ROLLUP ORDER BY ALL;
SELECT x % 2 AS a, if(grouping(a) = 1, -1, a) AS b, grouping(a) + count() FROM m GROUP BY ALL WITH CUBE ORDER BY ALL;
SELECT x % 2 AS a, count() FROM m GROUP BY ALL WITH ROLLUP ORDER BY grouping(a), a;
SELECT x % 2 AS a, count() FROM m GROUP BY ALL WITH ROLLUP HAVING grouping(a) = 1;
SELECT x % 2 AS a, rank() OVER (PARTITION BY grouping(a) ORDER BY sum(x)) AS r FROM m GROUP BY ALL WITH ROLLUP ORDER BY ALL;
SET group_by_use_nulls = 1;
SELECT x % 2 AS a, x % 3 AS b, count() FROM m GROUP BY ALL WITH ROLLUP ORDER BY ALL;
SELECT x % 2 AS a, a + 1 AS b, count() FROM m GROUP BY ALL WITH ROLLUP ORDER BY a, b;
SELECT x % 2 AS a, 'x' AS b, a + count() FROM m GROUP BY ALL WITH CUBE ORDER BY a;
SELECT x % 2 AS a, count() FROM m GROUP BY ALL WITH ROLLUP HAVING a IS NULL ORDER BY a + 1;

-- A constant that is a key becomes Nullable and keeps its value; a tuple becomes NULL.
SELECT 'x' AS a, x % 2 AS b, count() AS c FROM m GROUP BY ROLLUP(a, b) ORDER BY c, b;
SELECT 'x' AS a, x % 2 AS b, count() AS c, grouping(a) FROM m GROUP BY GROUPING SETS ((a), (b)) ORDER BY c, b;
SELECT 'x' AS a, concat(a, 'y'), concat('x', 'y'), count() FROM m GROUP BY ROLLUP(a);
SELECT 1 AS a, x % 2 + 1 AS b, count() + 1 AS c, sum(a) FROM m GROUP BY ROLLUP(a, b) ORDER BY c, b;
SELECT t, t.1, count() AS c FROM (SELECT (x % 2, 'a') AS t FROM m) GROUP BY ROLLUP(t) ORDER BY c, t;
SET group_by_use_nulls = 0;

-- A DIRECT dictionary has one row of a key where it is joined by this alone.
CREATE DICTIONARY d (k UInt64, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 's' DB 'ddl')) LAYOUT(DIRECT());
SELECT * FROM numbers(3) AS l JOIN d ON number = k ORDER BY ALL;
SELECT * FROM numbers(3) AS l, d WHERE number = k AND number > 0 ORDER BY ALL;
SELECT * FROM numbers(3) AS l CROSS JOIN d WHERE number = k ORDER BY ALL;
SELECT * FROM numbers(1) AS l, d ORDER BY ALL;
SELECT * FROM numbers(1) AS l JOIN d ON 1 ORDER BY ALL;
SELECT * FROM numbers(13) AS l JOIN d ON number = v ORDER BY ALL;
SELECT * FROM numbers(3) AS l LEFT JOIN d ON number = k AND v < 12 ORDER BY ALL;
SELECT * FROM numbers(3) AS l JOIN d ON number = k AND number + 9 = v ORDER BY ALL;

SET join_any_take_last_row = 1;
SELECT * FROM numbers(3) AS l ANY LEFT JOIN s ON number = k ORDER BY ALL;
SELECT * FROM numbers(3) AS l ANY LEFT JOIN s ON number = k AND v < 12 AND number < 2 ORDER BY ALL;
SELECT * FROM numbers(3) AS l ANY LEFT JOIN s ON number = k WHERE v = 10;
SELECT * FROM numbers(3) AS l SEMI LEFT JOIN s ON number = k ORDER BY ALL;
SELECT * FROM s AS a ANY INNER JOIN s AS b USING k ORDER BY ALL;
SELECT * FROM numbers(2) AS l ANY LEFT JOIN s ON 1 ORDER BY ALL;
SELECT * FROM numbers(3) AS l ANY LEFT JOIN s ON number = k AND v > number ORDER BY ALL;
SELECT * FROM s ANY RIGHT JOIN numbers(3) AS r ON number = k ORDER BY ALL;
-- ours: join_any_take_last_row in a JOIN by alternatives
SELECT * FROM numbers(3) AS l ANY LEFT JOIN s ON number = k OR number + 9 = v;
SET join_any_take_last_row = 0;

-- Queries of WITH.
WITH q AS (SELECT 1 AS x) SELECT q.x, r.x + 1, q.* FROM q AS r;
WITH q AS (SELECT number AS x FROM numbers(2)) SELECT q.x FROM q AS a, q AS b ORDER BY a.x, b.x;
WITH p AS (SELECT * FROM s), q AS (SELECT * FROM n) SELECT p.k, p.v, q.k, q.name FROM p AS a, q AS b ORDER BY p.v;
WITH q AS MATERIALIZED (SELECT number AS x FROM numbers(2)) SELECT * FROM q AS a, q AS b ORDER BY ALL SETTINGS enable_materialized_cte = 1;
-- ours: a MATERIALIZED query of WITH with random functions
WITH q AS MATERIALIZED (SELECT rand() AS x) SELECT a.x = b.x FROM q AS a, q AS b SETTINGS enable_materialized_cte = 1;

-- Sizes that the items of ARRAY JOIN have not are those of the array.
CREATE TABLE deep (a Array(Array(UInt8)), b Array(Array(Array(UInt8)))) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO deep VALUES ([[1], [2, 3]], [[[1], [2, 3]], [[4, 5, 6]]]);
SELECT a.size0, a.size1 FROM deep ARRAY JOIN a;
SELECT b.size0, b.size1, b.size2 FROM deep ARRAY JOIN b;

-- A large literal may still be signed behind GROUP BY, and behind a UNION of such.
SELECT x FROM (SELECT x FROM (SELECT 5000000000 AS x) GROUP BY x UNION ALL SELECT -1) ORDER BY x;
SELECT [x, -1] FROM (SELECT 5000000000 AS x UNION ALL SELECT 6000000000) ORDER BY x;

-- What depends on the rows before it is computed behind both limits.
SELECT number, rowNumberInAllBlocks() FROM (SELECT number FROM numbers(100) LIMIT 10) LIMIT 1, 2;
SELECT intDiv(1, number - 5) + rand() * 0 AS x FROM (SELECT number FROM numbers(100) LIMIT 10) LIMIT 1, 2;
-- An alias comes before the own name of a query of WITH.
WITH c AS (SELECT 1 AS x) SELECT CAST(tuple(5), 'Tuple(x UInt8)') AS c, c.x AS part FROM c AS a;
