-- Whether the set without keys has a group where there are no rows.
CREATE TABLE t (k UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1), (2);
SELECT k, count() FROM t WHERE k = 9 GROUP BY GROUPING SETS ((k), ());
SELECT 1 AS c, count() FROM t WHERE k = 9 GROUP BY GROUPING SETS ((c), ());
SELECT 1 AS c, count() FROM t GROUP BY GROUPING SETS ((c), ());
SELECT 1 AS c, count() FROM t WHERE k = 9 GROUP BY GROUPING SETS ((c, k), ());
SET empty_result_for_aggregation_by_empty_set = 1;
SELECT k, count() FROM t WHERE k = 9 GROUP BY GROUPING SETS ((k), ());
SELECT k, count() FROM t GROUP BY GROUPING SETS ((k), ()) ORDER BY k;
SELECT count() FROM t WHERE k = 9 GROUP BY GROUPING SETS (());
SELECT count() FROM t GROUP BY GROUPING SETS (());
SELECT count() FROM t GROUP BY GROUPING SETS ((), ());
