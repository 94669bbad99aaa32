-- The results of an aggregation without keys are no constants to the joins above it, nor to the sorts above these.
CREATE TABLE t (k UInt8, a Int32, s String) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 10, 'a'), (2, 20, 'b'), (2, 5, 'a'), (4, 7, '');
CREATE VIEW shares AS SELECT k, s, total FROM t CROSS JOIN (SELECT sum(a) AS total FROM t) AS x;
SELECT s, rank() OVER (PARTITION BY total ORDER BY s) FROM shares JOIN (SELECT max(k) AS k FROM t) AS r USING k;
SET merge_tree_min_rows_for_concurrent_read = 0;
SELECT s, total FROM shares JOIN (SELECT k FROM t WHERE a > 9) AS r USING k ORDER BY s, total;
SELECT s, total FROM shares JOIN (SELECT max(k) AS k FROM t) AS r USING k ORDER BY total, s;
SELECT s, total FROM shares LEFT JOIN (SELECT k FROM t WHERE a > 9) AS r USING k ORDER BY s, total;
SELECT n, total FROM (SELECT toUInt8(number) AS n FROM numbers(6)) AS l LEFT JOIN shares ON n = k ORDER BY total, n;
SELECT n, total FROM (SELECT toUInt8(number) AS n FROM numbers(100)) AS l LEFT JOIN shares ON n = k ORDER BY total DESC, n LIMIT 6;
SELECT n, total FROM shares FULL JOIN (SELECT toUInt8(number) AS n FROM numbers(6)) AS r ON n = k ORDER BY total, n;
SELECT total, count() FROM shares RIGHT JOIN (SELECT toUInt8(number) AS n FROM numbers(100)) AS r ON n = k GROUP BY total ORDER BY total;
SELECT w, v FROM (SELECT 'b' AS w, sum(a) + 1 AS v FROM t LIMIT 9) AS l
    JOIN (SELECT t.s AS w FROM t ANY LEFT JOIN t AS u USING k) AS r USING w ORDER BY w, v;
SELECT k, c FROM (SELECT min(k) AS m, count() AS c FROM t) AS y FULL JOIN t ON k = m ORDER BY c DESC, k DESC LIMIT 3;
