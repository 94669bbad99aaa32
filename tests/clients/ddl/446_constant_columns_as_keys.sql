-- A table's column is a key of groups, also where it has one value in all rows: there is no group of no rows.
CREATE TABLE t (k UInt8, c UInt8 ALIAS 7) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1), (2);
SELECT c FROM t GROUP BY ALL;
SELECT c, count() FROM t GROUP BY ALL;
SELECT c, count() FROM t WHERE k = 5 GROUP BY ALL;
SELECT c + count() FROM t WHERE k = 5 GROUP BY ALL;
SELECT c AS x, count() FROM t WHERE k = x GROUP BY ALL;
SELECT 7, sum(c) FROM t WHERE k = c GROUP BY ALL;
SELECT c, k, count() FROM t GROUP BY ALL WITH ROLLUP ORDER BY ALL;
SELECT c, count() FROM t WHERE k = 5 GROUP BY c SETTINGS empty_result_for_aggregation_by_constant_keys_on_empty_set = 0;
SELECT _table, count() FROM t WHERE k = 5 GROUP BY _table SETTINGS empty_result_for_aggregation_by_constant_keys_on_empty_set = 0;
SELECT 'a' AS a, count() FROM t WHERE k = c GROUP BY a SETTINGS empty_result_for_aggregation_by_constant_keys_on_empty_set = 0;

SELECT _shard_num, count() FROM remote('127.0.0.1', currentDatabase(), t) WHERE k = 5 GROUP BY ALL;
SELECT _shard_num, count() FROM remote('127.0.0.1', currentDatabase(), t) GROUP BY _shard_num WITH TOTALS;
SELECT _shard_num, count() FROM remote('127.0.0.1', currentDatabase(), t) GROUP BY ROLLUP(_shard_num) ORDER BY 1;
