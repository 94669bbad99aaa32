-- What a merge of states gives where the same rows in one state give something else.
CREATE TABLE s (k UInt8, sums AggregateFunction(groupArrayMovingSum(2), Float64), means AggregateFunction(groupArrayMovingAvg(2), Float64),
    whole AggregateFunction(groupArrayMovingAvg, UInt64)) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO s SELECT intDiv(number, 3) AS k, groupArrayMovingSumState(2)(number / 10 + 0.1), groupArrayMovingAvgState(2)(number / 10 + 0.1), groupArrayMovingAvgState(number)
FROM numbers(9) GROUP BY k;
SELECT groupArrayMovingSumMerge(2)(sums), groupArrayMovingAvgMerge(2)(means), groupArrayMovingAvgMerge(whole) FROM s;
SELECT finalizeAggregation(sums), finalizeAggregation(means) FROM s ORDER BY k;
SELECT groupArrayMovingSum(2)(number / 10 + 0.1) FROM numbers(9);
SELECT groupArrayMovingSumMerge(s) FROM (SELECT groupArrayMovingSumState(number) AS s FROM numbers(0));
-- Light weights are rounded from 32 on in one state, and in a merge only where one of the states was.
SELECT quantilesTimingWeighted(0.3, 0.9)(2000 + number, 3) FROM numbers(40);
SELECT quantilesTimingWeightedMerge(0.3, 0.9)(s) FROM (SELECT quantilesTimingWeightedState(0.3, 0.9)(2000 + number, 3) AS s FROM numbers(40) GROUP BY number % 4);
SELECT quantilesTimingWeightedMerge(0.3, 0.9)(s) FROM (SELECT quantilesTimingWeightedState(0.3, 0.9)(2000 + number, 3) AS s FROM numbers(41) GROUP BY number % 4);
SELECT quantileTimingWeightedMerge(s) FROM (SELECT quantileTimingWeightedState(2000 + number, 3) AS s FROM numbers(2000) GROUP BY number % 200);
SELECT quantileTimingWeighted(2000 + number, 3) OVER (ORDER BY number) FROM numbers(40);
