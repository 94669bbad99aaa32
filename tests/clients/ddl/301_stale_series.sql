-- Samples of metrics: the NaN that marks a stale series, pairs of time and value in windows, rates at the edge of a gap.

-- A NaN with a payload is another constant than `nan`.
SELECT hex(materialize(reinterpretAsFloat64(0x7ff0000000000002))) AS marked, hex(materialize(nan)) AS plain;
CREATE TABLE points (series UInt8, at DateTime64(3, 'UTC'), v Float64) ENGINE = MergeTree ORDER BY (series, at);
INSERT INTO points SELECT number % 2, 1000 + intDiv(number, 2), multiIf(number % 3 = 1 AND number % 2 = 0, reinterpretAsFloat64(0x7ff0000000000002), number % 3 = 2 AND number % 2 = 1, nan, number % 7) FROM numbers(14);
SELECT series, at, hex(v) FROM points ORDER BY series, at;

-- The time decides, so the value may be NaN or NULL.
SELECT series, at, maxIf((at, v), reinterpretAsUInt64(v) != 0x7ff0000000000002) OVER (PARTITION BY series ORDER BY at ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS before FROM points ORDER BY series, at;
SELECT series, at, min((at, v)) OVER w AS oldest, max((at, nullIf(series, 1))) OVER w AS newest, argMin(v, (-toUnixTimestamp(at), v)) OVER w AS latest FROM points WINDOW w AS (PARTITION BY series ORDER BY at ROWS BETWEEN 1 PRECEDING AND 2 FOLLOWING) ORDER BY series, at;
-- ours: may hold NULL or NaN
SELECT max((series, v)) OVER () FROM points;

-- The last sample is just 1.1 steps before the window's end.
SELECT step, round(timeSeriesDeltaToGrid(1000, 1000, 1, 900)(fromUnixTimestamp64Milli(toInt64(1000000 - intDiv(step * 11, 10) - n * step)), toFloat64(5 - n))[1], 9) AS delta
FROM (SELECT arrayJoin([700, 1000, 1100, 1400, 2200, 15000]) AS step, arrayJoin([0, 1]) AS n) GROUP BY step ORDER BY step SETTINGS enable_time_series_aggregate_functions = 1;
SELECT timeSeriesRateToGrid(100, 200, 50, 60)(toDateTime64(number * 5 + 1, 3, 'UTC'), (number * 5 + 1) % 17 / 4) AS rate FROM numbers(40) SETTINGS enable_time_series_aggregate_functions = 1;
