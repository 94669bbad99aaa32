SET enable_time_series_aggregate_functions = 1;
CREATE VIEW samples AS SELECT fromUnixTimestamp64Milli(toInt64(number * 1000 + 1), 'UTC') AS t, toFloat64(number) AS v FROM numbers(4);
SELECT timeSeriesLastToGridArray(toDecimal32('1.001', 3), 4, 1, 1)([t], [v]) AS a, timeSeriesLastToGridForEach(toDecimal32('1.001', 3), 4, 1, 1)([t], [v]) AS b FROM samples;
SELECT finalizeAggregation(timeSeriesLastToGridState(toDecimal32('1.5', 3), 4, 1, 1)(t, v)) AS a FROM samples;
-- ours: write the text '1001e-3'
SELECT finalizeAggregation(timeSeriesLastToGridState(toDecimal32('1.001', 3), 4, 1, 1)(t, v)) AS a FROM samples;
SELECT finalizeAggregation(timeSeriesLastToGridState('1001e-3', 4, 1, 1)(t, v)) AS a FROM samples;
