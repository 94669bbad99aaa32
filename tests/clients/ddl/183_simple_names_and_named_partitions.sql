-- The name of a SimpleAggregateFunction inside of Nullable.
CREATE TABLE s (k UInt8, a SimpleAggregateFunction(sum, UInt64), n SimpleAggregateFunction(max, Nullable(Int32)), t SimpleAggregateFunction(any, String), f SimpleAggregateFunction(max, Float64), q Nullable(SimpleAggregateFunction(sum, UInt64))) ENGINE = MergeTree ORDER BY k;
INSERT INTO s VALUES (1, 2, 3, 'X', 1.5, 4), (2, 0, NULL, '', nan, NULL), (3, 5, 1, 'Y', -1, 2);
SELECT q + 1, -q, q * q, abs(q), round(q), q = 4, toString(q) FROM s ORDER BY k;
SELECT (SELECT max(a) FROM s) + 1 AS x;
SELECT b.a + 1 AS x FROM s LEFT JOIN s AS b ON s.k = b.k + 1 ORDER BY s.k SETTINGS join_use_nulls = 1;
SELECT nullIf(a, 0), toNullable(a), nullIf(t, ''), nullIf(n, 1), toNullable(n), assumeNotNull(q), assumeNotNull(n), 10 / nullIf(a, 0) FROM s ORDER BY k;
SELECT if(k = 1, a, NULL), if(k = 1, a, q), if(k = 1, n, n), if(k = 1, n, NULL), if(k = 1, q, 1), if(k = 1, a, 1), multiIf(k = 1, a, k = 2, a, NULL) FROM s ORDER BY k;
SELECT ifNull(q, 0), ifNull(q, a), ifNull(q, q), ifNull(n, n), ifNull(a, q), coalesce(q, a), coalesce(a, NULL), round(n), lower(toNullable(t)) FROM s ORDER BY k;
SELECT [a, NULL], [a, q], [n, NULL] FROM s ORDER BY k;
SELECT max(q), maxOrNull(a), argMax(a, n), max(n), sum(q), sumSimpleState(n), sumSimpleStateIf(n, k > 1), sumSimpleStateIf(n, k > 9), sumSimpleStateIf(k, k > 1) FROM s;
SELECT round(a) + 1 AS x, nullIf(a, 0) + 1 AS y FROM s GROUP BY round(a), nullIf(a, 0) ORDER BY x;
SELECT q + 1 AS x FROM s GROUP BY q ORDER BY x;
SELECT x FROM (SELECT nullIf(a, 0) AS x FROM s) WHERE x + 1 > 3;
SELECT DISTINCT f FROM s ORDER BY f;
SELECT q FROM s WHERE q > 0 ORDER BY q WITH FILL;
SELECT sum(k) OVER (ORDER BY q RANGE 2 PRECEDING) AS x FROM s ORDER BY k;
SELECT arraySum([a, a]), arrayAvg([a]), arrayCumSum([a, a]), arrayDifference([a, a]), arrayProduct([a, a]), arrayMax([a]) FROM s ORDER BY k;
-- unordered
SELECT a FROM s UNION ALL SELECT NULL;

-- FINAL is given the rows of those partitions that the condition names, however it does so.
CREATE TABLE r (k UInt8, p UInt8, v UInt8) ENGINE = ReplacingMergeTree(v) PARTITION BY p ORDER BY k;
INSERT INTO r VALUES (1, 1, 1), (1, 2, 2), (2, 3, 1), (2, 1, 2);
SELECT *, _partition_id AS i FROM r FINAL WHERE i = '1' ORDER BY k;
SELECT *, (_partition_id = '1' AND k > 0) AS c FROM r FINAL WHERE c ORDER BY k;
WITH '1' AS w SELECT * FROM r FINAL WHERE _partition_id = w ORDER BY k;
SELECT * FROM r FINAL WHERE (_partition_id = '1' AND k = 1) OR (_partition_id = '3' AND k = 2) ORDER BY k;
SELECT * FROM r FINAL WHERE NOT (_partition_id != '1' OR k = 7) ORDER BY k;
SELECT * FROM r FINAL WHERE NOT (_partition_id != '1' AND k < 7) ORDER BY k;
SELECT * FROM r FINAL WHERE _partition_id = '1' OR k = 7 ORDER BY k;
SELECT *, toString(p) AS _partition_id FROM r FINAL WHERE _partition_id = '1' ORDER BY k;

-- Settings of columns and projections are shown as they were written.
CREATE TABLE c (a UInt8 SETTINGS (min_compress_block_size = '100', max_compress_block_size = 200), b UInt8, PROJECTION p (SELECT * ORDER BY b) WITH SETTINGS (add_minmax_index_for_numeric_columns, index_granularity = '2')) ENGINE = MergeTree ORDER BY a;
SHOW CREATE TABLE c;
ALTER TABLE c MODIFY COLUMN b MODIFY SETTING max_compress_block_size = '7';
ALTER TABLE c MODIFY COLUMN a MODIFY SETTING min_compress_block_size = 100;
SHOW CREATE TABLE c;

-- The number of an INTERVAL may have an alias.
SELECT toDate('2020-01-01') + INTERVAL 1 AS x DAY AS d, x;
SELECT toDate('2020-01-01') + INTERVAL 2 x DAY AS d, x;
SELECT interval - 1 AS x, interval i FROM (SELECT 5 AS interval);
