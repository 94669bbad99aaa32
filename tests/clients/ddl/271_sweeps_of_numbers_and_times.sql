-- Checksums over all values of small domains.

-- Each quarter of an hour around days whose last hour comes twice.
SELECT toStartOfInterval(toDateTime(1698354000, 'Africa/Cairo'), INTERVAL 2 HOUR) AS start;
SELECT sum(cityHash64(number, toUInt32(toStartOfInterval(t, INTERVAL 2 HOUR)), toUInt32(toStartOfInterval(t, INTERVAL 5 HOUR)), toUInt32(toStartOfInterval(t, INTERVAL 24 HOUR)))) AS sum
FROM (SELECT number, toDateTime(1487289600 + number * 900, 'America/Sao_Paulo') AS t FROM numbers(400));
SELECT sum(cityHash64(number, toUInt32(toStartOfInterval(t, INTERVAL 3 HOUR)))) AS sum
FROM (SELECT number, toDateTime64(1680220800 + number * 900, 3, 'America/Santiago') AS t FROM numbers(400));
-- The clock goes back at 00:01 there.
SELECT sum(cityHash64(number, toUInt32(toStartOfInterval(t, INTERVAL 3 HOUR)))) AS sum
FROM (SELECT number, toDateTime(1256860800 + number * 900, 'America/St_Johns') AS t FROM numbers(400));

-- All arrays of four elements of four values.
CREATE VIEW digits AS SELECT number, arrayMap(i -> bitAnd(bitShiftRight(number, 2 * i), 3) + 1, range(4)) AS d FROM numbers(256);
SELECT sum(cityHash64(number, toString(arrayReduce('quantilesExactWeightedInterpolated(0, 0.1, 0.25, 0.333, 0.5, 0.9, 1)', arraySlice(a, 1, 2), [d[3], d[4]])))) AS sum
FROM (SELECT number, d, arrayMap(i -> [-3.5, 1, 7, 700][i], d) AS a FROM digits);
SELECT sum(cityHash64(number, toString(arrayReduce('quantilesTDigestWeighted(0, 0.1, 0.25, 0.333, 0.5, 0.6, 0.75, 0.9, 1)', [-3.5, 700], [d[1] + d[2], d[3] * d[4]])))) AS sum FROM digits;
SELECT sum(cityHash64(number, toString(arrayCumSum(a)), toString(arrayCumSumNonNegative(a)))) AS sums, sum(cityHash64(number, arrayLevenshteinDistance(a, arrayReverse(a)))) AS distances
FROM (SELECT number, arrayMap(i -> [0, -0., 1, nan][i], d) AS a FROM digits);
SELECT sum(cityHash64(number, arrayLevenshteinDistance(a, arrayReverse(a)))) AS distances FROM (SELECT number, arrayMap(i -> [0, -0., NULL, 1][i], d) AS a FROM digits);
SELECT sum(cityHash64(number, startsWith(a, b), endsWith(a, b))) AS sum FROM (SELECT number, arrayMap(i -> [0, -0., 1, nan][i], d) AS a, arraySlice(a, 2, 2) AS b FROM digits);
