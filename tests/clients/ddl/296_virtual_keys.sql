-- Virtual columns that are the same in all rows are no constants as keys of groups.
CREATE TABLE t (k UInt8) ENGINE = MergeTree ORDER BY k;
CREATE TABLE e (k UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1), (2), (2);
SELECT _table, 't' AS label, count() FROM t GROUP BY _table WITH ROLLUP ORDER BY 1;
SELECT _table, _database, _partition_id, count() FROM t GROUP BY _table, _database, _partition_id WITH TOTALS;
SELECT upper(_table) AS u, grouping(u), count() FROM t GROUP BY CUBE(u) ORDER BY u;
SELECT _table, k, count() FROM t WHERE _table = 't' GROUP BY GROUPING SETS ((_table), (k)) ORDER BY k;
SELECT k, any(_table), sum(_sample_factor) FROM t GROUP BY k WITH TOTALS ORDER BY k;
SELECT _table, count() FROM t GROUP BY ALL;
SELECT _table, count() FROM t GROUP BY ALL WITH ROLLUP ORDER BY 1;
SELECT _table, count() FROM t WHERE _table = 'e' GROUP BY ALL;
SELECT _partition_id, count() FROM e GROUP BY ALL;
SELECT count() * _sample_factor FROM t GROUP BY ALL;
SET merge_tree_min_rows_for_concurrent_read = 0;
SELECT _table, k, count() FROM t GROUP BY ALL WITH TOTALS ORDER BY k;
