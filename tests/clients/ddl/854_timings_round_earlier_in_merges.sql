-- quantileTiming is exact up to 5,672 rows, and up to 5,671 values of states.
SELECT quantileTiming(0.9)(number + 1000) AS a, finalizeAggregation(quantileTimingState(0.9)(number + 1000)) AS b, quantileTimingResample(0.9, 0, 1, 1)(number + 1000, 0) AS c, quantileTimingForEach(0.9)([number + 1000]) AS d FROM numbers(5672);
SELECT number % 2 AS k, quantileTiming(0.9)(intDiv(number, 2) + 1000) AS a FROM numbers(11344) GROUP BY k ORDER BY k;
SELECT n, quantileTimingMerge(0.9)(s) AS a FROM (SELECT n, quantileTimingState(0.9)(number + 1000) AS s FROM numbers(6000) ARRAY JOIN [5670, 5671, 5672, 5673] AS n WHERE number < n GROUP BY n, number % 2) GROUP BY n ORDER BY n;
SELECT finalizeAggregation(quantileTimingMergeState(0.9)(s)) AS a FROM (SELECT quantileTimingState(0.9)(number + 1000) AS s FROM numbers(5672));
SELECT number, quantileTiming(0.9)(number + 1000) OVER (ORDER BY number) AS a FROM numbers(5674) ORDER BY number DESC LIMIT 5;
CREATE TABLE t (s AggregateFunction(quantileTiming(0.9), UInt64)) ENGINE = AggregatingMergeTree ORDER BY tuple();
INSERT INTO t SELECT quantileTimingState(0.9)(number + 1000) FROM numbers(5000);
INSERT INTO t SELECT quantileTimingState(0.9)(number + 6000) FROM numbers(672);
SELECT quantileTimingMerge(0.9)(s) AS a FROM t;
