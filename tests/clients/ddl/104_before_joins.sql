-- What is done before a join or a window, and what behind it.

CREATE TABLE a (i Int8, v Int8, s LowCardinality(String), n Nullable(Int8), arr Array(Int8)) ENGINE = MergeTree ORDER BY i;
CREATE TABLE b (i Int8, w Int8, s String, n Nullable(Int8)) ENGINE = MergeTree ORDER BY i;
CREATE TABLE wide (i Int64, s String) ENGINE = MergeTree ORDER BY i;
INSERT INTO a VALUES (1, 0, 'x', NULL, [1, 2, 3]), (2, 5, 'y', 1, []), (4, 4, 'z', 2, [7]);
INSERT INTO b VALUES (1, 0, 'x', NULL), (2, 5, 'q', 1), (3, 3, 'z', 3);
INSERT INTO wide VALUES (1, 'x'), (3, 'y');

-- PREWHERE is about one table.
SELECT a.i, b.i FROM a LEFT JOIN b ON a.i = b.i PREWHERE b.w > 1 ORDER BY ALL;
SELECT a.i, b.i FROM a RIGHT JOIN b ON a.i = b.i PREWHERE a.v > 1 ORDER BY ALL;
SELECT a.i, b.i FROM a FULL JOIN b ON a.i = b.i PREWHERE b.w > 1 WHERE a.i != 4 ORDER BY ALL;
SELECT a.i, b.i FROM a LEFT JOIN b ON a.i = b.i PREWHERE b.w > 1 ORDER BY ALL SETTINGS join_use_nulls = 1;
SELECT i, v, w FROM a RIGHT JOIN b USING i PREWHERE i > 1 ORDER BY ALL;
SELECT i, v, w FROM a RIGHT JOIN b USING i PREWHERE 0 ORDER BY ALL;
SELECT a.i, b.i FROM a ANY LEFT JOIN b ON a.i % 2 = b.i % 2 PREWHERE b.w > 1 ORDER BY ALL;
SELECT a.i, x, w + 1 AS more FROM a ARRAY JOIN arr AS x LEFT JOIN b ON x = b.i LEFT JOIN wide ON wide.i = b.i PREWHERE more > 1 ORDER BY ALL;
SELECT i FROM a JOIN b USING i PREWHERE v = w;

CREATE TABLE r (k Int8, s String) ENGINE = ReplacingMergeTree ORDER BY k;
SYSTEM STOP MERGES r;
INSERT INTO r VALUES (1, 'old'), (2, 'old');
INSERT INTO r VALUES (2, 'new');
SELECT k FROM r FINAL PREWHERE s = 'old' ORDER BY k;
SELECT k FROM r FINAL PREWHERE s = 'old' ORDER BY k SETTINGS apply_prewhere_after_final = 1;
SELECT a.i, r.k FROM a LEFT JOIN r FINAL ON a.i = r.k PREWHERE r.s = 'old' ORDER BY ALL;

-- USING is about the tables up to its own.
SELECT * EXCEPT (s, n, arr) FROM a JOIN b USING i JOIN b AS c ON a.v = c.w ORDER BY 1;
SELECT * EXCEPT (n, arr) FROM a JOIN b USING (i, s) JOIN wide USING i ORDER BY 1;
SELECT b.i, wide.i FROM a LEFT JOIN b USING i LEFT JOIN wide USING i ORDER BY ALL SETTINGS join_use_nulls = 1;
SELECT a.i, b.i, wide.i FROM a JOIN b USING i FULL JOIN wide USING i ORDER BY ALL;
SELECT a.i, b.i, wide.i FROM a RIGHT JOIN b USING i LEFT JOIN wide USING i ORDER BY ALL;
SELECT a.i, b.i, wide.i FROM a FULL JOIN b USING i LEFT JOIN wide USING i ORDER BY ALL;
SELECT wide.s, wide.i FROM a LEFT SEMI JOIN wide USING i SETTINGS join_use_nulls = 1;
SELECT a.i, wide.i, wide.s FROM a LEFT SEMI JOIN wide ON a.i = wide.i SETTINGS join_use_nulls = 1;

-- Conditions.
SELECT a.i, b.i FROM a LEFT JOIN b ON a.n = b.n OR (a.n IS NULL AND b.n IS NULL) ORDER BY ALL;
SELECT a.i, b.i FROM a FULL JOIN b ON (b.n IS NULL AND a.n IS NULL) OR a.n = b.n ORDER BY ALL;
SELECT a.i, b.i, arrayJoin(arr) FROM a JOIN b ON arrayJoin(arr) = b.i ORDER BY ALL;
SELECT a.i, b.i FROM a LEFT JOIN b ON arrayJoin(arr) = b.i ORDER BY ALL;
SELECT a.i, b.i FROM b LEFT JOIN a ON arrayJoin(arr) = b.i ORDER BY ALL;

-- arrayJoin comes behind the windows that do not need it.
SELECT arrayJoin([1, 2]) AS x, count() OVER () FROM numbers(3) ORDER BY ALL;
SELECT i, arrayJoin(arr) AS x, sum(v) OVER (ORDER BY i) FROM a ORDER BY ALL;
SELECT i, arrayJoin(arr) AS x, row_number() OVER (ORDER BY x DESC), arrayJoin([8, 9]) FROM a ORDER BY ALL;
SELECT i, arrayJoin(arr) FROM a QUALIFY row_number() OVER (ORDER BY i) = 1 ORDER BY ALL;
SELECT i, arrayJoin(groupArray(v) OVER ()) FROM a ORDER BY ALL;
SELECT i % 2 AS k, arrayJoin(groupArray(v)), sum(count()) OVER () FROM a GROUP BY k ORDER BY ALL;

-- Sets of keys.
SELECT i % 2, v, count() FROM a GROUP BY ALL WITH CUBE ORDER BY ALL;
SELECT s, v, count() FROM a GROUP BY ALL WITH ROLLUP WITH TOTALS ORDER BY ALL;
SELECT formatQuerySingleLine('select a group by all with rollup with totals');
SELECT i % 2 AS x, count() FROM a GROUP BY ROLLUP(x) WITH TOTALS ORDER BY x SETTINGS group_by_use_nulls = 1;
SELECT count() FROM a WHERE i = 9 GROUP BY ALL WITH ROLLUP;
SELECT (i, v), count() FROM a GROUP BY ALL WITH ROLLUP ORDER BY ALL;
SELECT arrayJoin([1, 2]) AS x, count() OVER () FROM a WHERE EXISTS (SELECT 1 FROM b WHERE b.i = a.i) ORDER BY ALL;
