-- NaN is one key of sumMap, behind all numbers, whatever its sign: that of 0 / 0 is set.
CREATE TABLE t (i UInt8, g UInt8, f Float64, a Array(Nullable(Int8)), p Tuple(Nullable(Int8), Float64)) ENGINE = MergeTree ORDER BY i;
INSERT INTO t VALUES (1, 0, nan, [1], (1, 1)), (2, 0, 1, [NULL], (NULL, 1)), (4, 1, -nan, [2], (2, nan));
INSERT INTO t VALUES (8, 1, -1, [NULL], (NULL, 1)), (16, 0, inf, [2, NULL], (2, 5));
SELECT sumMap([f], [i]), minMap([toFloat32(f)], [i]), maxMap([nullIf(f, 1)], [i]) FROM t;
SELECT sumMap([g / g], [i]) FROM t;
SELECT sumMapFiltered([nan, 1.5])([f], [i]) AS s FROM t;
SELECT sumMapMerge(s) FROM (SELECT sumMapState([f], [i]) AS s FROM t GROUP BY i);

-- Inside of the keys of -ArgMin and -ArgMax NULL is the least and NaN the greatest, with and without GROUP BY.
SELECT sumArgMin(i, a), sumArgMax(i, a), sumArgMin(i, p), sumArgMax(i, p), sumArgMin(i, [f]), sumArgMax(i, [f]) FROM t;
SELECT g, sumArgMin(i, a), sumArgMax(i, a), sumArgMin(i, p), sumArgMax(i, p) FROM t GROUP BY g WITH TOTALS ORDER BY g;
SELECT sumArgMin(i, p), sumArgMax(i, p) FROM t SETTINGS max_block_size = 1;
SELECT sumArgMinMerge(x), sumArgMaxMerge(y) FROM (SELECT sumArgMinState(i, a) AS x, sumArgMaxState(i, p) AS y FROM t GROUP BY i);
SELECT sumArgMin(i, f), sumArgMax(i, f) FROM t;

-- -Resample takes intervals, and reads its ends in the key's sign.
SELECT sumResample(-2, 9, 4)(i, toIntervalDay(i)) FROM t;
SELECT sumResample(18446744073709551615, 2, 1)(i, toInt8(g)), sumResample(0, 18446744073709551615, 1)(i, toInt64(g)) FROM t;

-- Rows that the condition of -IfDistinct keeps out make no result of a Nullable.
SELECT g, maxIfDistinct(nullIf(i, 2), g = 0), avgIfDistinct(nullIf(i, 2), g = 0), countIfDistinct(nullIf(i, 2), g = 0) FROM t GROUP BY g ORDER BY g;
SELECT sumIfDistinct(nullIf(i, 2), i > 99), sumIfDistinct(i, nullIf(g, 1) > 5) FROM t;
