-- An empty tuple that may be NULL as a key of ROLLUP, CUBE or GROUPING SETS made DataFusion panic.
-- ours: an empty tuple inside of a key
SELECT x, count() FROM (SELECT if(number = 1, NULL, tuple()) AS x FROM numbers(3)) GROUP BY ROLLUP(x) ORDER BY 2, 1;
SELECT x, count() FROM (SELECT if(number = 1, NULL, tuple()) AS x FROM numbers(3)) GROUP BY x ORDER BY 2, 1;
SELECT x, count() FROM (SELECT materialize(tuple()) AS x FROM numbers(3)) GROUP BY ROLLUP(x) ORDER BY 2, 1;
-- ours: with a constant tuple as a key
SELECT x, count() FROM (SELECT CAST(materialize(tuple()) AS SimpleAggregateFunction(any, Tuple())) AS x FROM numbers(2)) GROUP BY ROLLUP(x) SETTINGS group_by_use_nulls = 1;
