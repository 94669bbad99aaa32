-- The count of times that are rounded to one wraps, and the counts are summed as floats.
CREATE TABLE t (g UInt8, x UInt16, w UInt64) ENGINE = MergeTree ORDER BY g;
INSERT INTO t VALUES (1, 1970, 18446744073709551615), (1, 1971, 2), (1, 2000, 100);
-- A count of 0 is passed over, and so are all.
INSERT INTO t VALUES (2, 1970, 18446744073709551615), (2, 1971, 1), (2, 2000, 100), (3, 5, 18446744073709551615), (3, 5, 1);
INSERT INTO t VALUES (4, 5, 9007199254740993), (4, 6, 1), (4, 7, 1), (4, 2100, 1), (5, 5, 9223372036854775807), (5, 6, 40);
SELECT g, quantileTimingWeighted(x, w), quantilesTimingWeighted(0, 0.1, 0.9, 1)(x, w) FROM t GROUP BY g ORDER BY g;
SELECT g, quantileTimingWeightedMerge(s) FROM (SELECT g, quantileTimingWeightedState(x, w) AS s FROM t GROUP BY g, x) WHERE g < 3 GROUP BY g ORDER BY g;
