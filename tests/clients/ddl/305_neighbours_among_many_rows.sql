-- Functions of a block's rows see the whole block, wherever the operators below them cut their batches.
SET allow_deprecated_error_prone_window_functions = 1;
CREATE TABLE t (k UInt32, host LowCardinality(String), v UInt64, a Array(UInt8)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t SELECT number, toString(number % 5), number * 3, [1, 2] FROM numbers(3000);
SELECT countIf(d = 0) FROM (SELECT runningDifference(v) AS d FROM t);
SELECT sum(neighbor(v, 1)), sum(rowNumberInBlock()), min(blockSize()), min(blockSerializedSize(v)) FROM t;
SELECT countIf(d = 0) FROM (SELECT runningDifference(v) AS d FROM t ARRAY JOIN a);
SELECT count() FROM (SELECT k, max(v) AS v FROM t GROUP BY k ORDER BY k) WHERE runningDifference(v) = 0;
SELECT sum(x) FROM (SELECT runningAccumulate(s) AS x FROM (SELECT k, sumState(v) AS s FROM t GROUP BY k ORDER BY k));
SELECT sum(runningConcurrency(toDateTime(k), toDateTime(k + 10))) FROM t;

-- A rate for each of several series, as panels of Grafana ask for it.
SELECT minute, host, if(neighbor(host, -1, host) != host, nan, runningDifference(total) / runningDifference(minute))
FROM (SELECT intDiv(k, 200) AS minute, host, max(v) AS total FROM t GROUP BY minute, host ORDER BY host, minute);

-- Over what another step has computed, and over rows of 12 MB in all.
SELECT countIf(d = 0) FROM (SELECT runningDifference(w) AS d FROM (SELECT v * 2 + 1 AS w FROM (SELECT v FROM t ORDER BY v DESC)));
SELECT countIf(neighbor(s, 1) = '') FROM (SELECT repeat(leftPad(toString(k), 4), 1000) AS s FROM t);

-- Blocks end at max_block_size, and with each query of a union.
SELECT countIf(d = 0) FROM (SELECT runningDifference(n) AS d FROM (SELECT number + 1 AS n FROM numbers(5000))) SETTINGS max_block_size = 100;
SELECT countIf(d = 0) FROM (SELECT runningDifference(n) AS d FROM (SELECT number + 1 AS n FROM numbers(50) UNION ALL SELECT number + 100 FROM numbers(50)));

-- ours: use window functions
SELECT sum(runningDifference(number)) FROM numbers(10000);
SELECT neighbor(number, 1) FROM system.numbers LIMIT 3;
