-- A set of constants alone has a group of no rows, as the empty one has.
CREATE TABLE t (k UInt8, l SimpleAggregateFunction(any, LowCardinality(String))) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 'a'), (2, 'a');
SELECT 'all' AS c, k, count() FROM t WHERE k = 9 GROUP BY GROUPING SETS ((c), (k));
SELECT 'c' AS c, 'd' AS d, k, grouping(c, d, k), count() FROM t WHERE k = 9 GROUP BY GROUPING SETS ((c), (k, d), (), (c, d), (c)) ORDER BY ALL;
SELECT 'c' AS c, 'd' AS d, k, grouping(c, d, k), count() FROM t GROUP BY GROUPING SETS ((c), (k, d), (), (c, d), (k), (c)) ORDER BY ALL;
SELECT 'c' AS c, k, count() FROM t GROUP BY GROUPING SETS ((k), (c)) HAVING grouping(c) = 0 SETTINGS group_by_use_nulls = 1;
SELECT 'c' AS c, grouping(c), count() FROM t WHERE k = 9 GROUP BY GROUPING SETS ((c), ()) ORDER BY ALL
    SETTINGS empty_result_for_aggregation_by_constant_keys_on_empty_set = 0;
-- Without keys and aggregates nothing is grouped.
SELECT 1 FROM t GROUP BY GROUPING SETS (());
SELECT 1 FROM t WHERE k = 9 GROUP BY GROUPING SETS (());
SELECT k FROM t GROUP BY GROUPING SETS (());
-- This key loses its name to become Nullable.
SELECT l, count() FROM t GROUP BY ROLLUP(l) WITH TOTALS ORDER BY l SETTINGS group_by_use_nulls = 1;
