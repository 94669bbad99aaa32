-- A tuple that is written is a key for each element. One that a name or another function gives is one key.
CREATE TABLE t (id UInt8, ne Nested(a UInt8, b String), pair ALIAS (id, 'x')) ENGINE = MergeTree PARTITION BY (id, id + 1) ORDER BY id;
INSERT INTO t VALUES (1, [1, 2], ['a', 'b']);
SELECT ne, count() FROM t ARRAY JOIN ne GROUP BY ne WITH ROLLUP ORDER BY ALL;
SELECT ne, count() FROM t ARRAY JOIN ne GROUP BY CUBE(ne, id) ORDER BY ALL;
SELECT ne, count() FROM t ARRAY JOIN ne GROUP BY ALL WITH ROLLUP ORDER BY ALL;
SELECT n, count() FROM t ARRAY JOIN ne AS n GROUP BY 1 WITH ROLLUP ORDER BY ALL;
SELECT ne, count() FROM t ARRAY JOIN ne GROUP BY GROUPING SETS ((ne), ()) ORDER BY ALL SETTINGS group_by_use_nulls = 1;
SELECT ne.a, count() FROM t ARRAY JOIN ne GROUP BY ne ORDER BY ALL;
-- ours: is not under aggregate function
SELECT ne.a, count() FROM t ARRAY JOIN ne GROUP BY ne WITH ROLLUP ORDER BY ALL;
SELECT _partition_value AS k, count() FROM t GROUP BY k WITH ROLLUP ORDER BY ALL;
SELECT pair, count() FROM t GROUP BY pair WITH ROLLUP ORDER BY ALL;
SELECT reverse((id, id + 1)) AS k, count() FROM t GROUP BY k WITH ROLLUP ORDER BY ALL;
SELECT (id, id + 1) + (1, 1) AS k, count() FROM t GROUP BY k WITH ROLLUP ORDER BY ALL;
CREATE DICTIONARY d (id UInt64, x UInt8, y String) PRIMARY KEY id SOURCE(CLICKHOUSE(QUERY 'SELECT 1 AS id, 7 AS x, \'y\' AS y')) LAYOUT(FLAT()) LIFETIME(0);
SELECT dictGet(d, ('x', 'y'), id) AS k, count() FROM t GROUP BY k WITH ROLLUP ORDER BY ALL;

SELECT (id, id + 1) AS k, count() FROM t GROUP BY k WITH ROLLUP ORDER BY ALL;
SELECT (id, id + 1) AS k, count() FROM t WHERE k.1 = 1 GROUP BY ALL WITH ROLLUP ORDER BY ALL;
WITH (id, id + 1) AS k SELECT k, count() FROM t GROUP BY CUBE(k) ORDER BY ALL;
WITH x -> (x, x + 1) AS f SELECT f(id) AS k, count() FROM t GROUP BY k WITH ROLLUP ORDER BY ALL;
SELECT TUPLE(id, id + 1) AS k, count() FROM t GROUP BY k WITH ROLLUP ORDER BY ALL;
