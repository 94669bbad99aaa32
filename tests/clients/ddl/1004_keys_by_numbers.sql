-- ASOF by values of each width, with equal ones and NULL; set operations and LIMIT BY tell NULL from what stands under it.
CREATE TABLE r ENGINE = MergeTree ORDER BY tuple() AS SELECT number % 3 AS k, toInt8(intHash32(number) % 200 - 100) AS i8, toInt64(i8) * 90000000000000000 AS i64, i8 / 4 AS f, toDecimal128(i8, 20) AS d,
    toDateTime64(i8, 3, 'UTC') AS t, nullIf(toInt16(i8), 0) AS n FROM numbers(700);
SELECT count(), sum(cityHash64(a.k, a.i8, b.i8)) FROM r AS a ASOF JOIN r AS b ON a.k = b.k AND a.i8 > b.i8;
SELECT count(), sum(cityHash64(a.k, a.i64, b.i64)) FROM r AS a ASOF JOIN r AS b ON a.k = b.k AND a.i64 < b.i64;
SELECT count(), sum(cityHash64(a.k, a.f, b.f)) FROM r AS a ASOF LEFT JOIN (SELECT k, f FROM r WHERE i8 % 7 = 1) AS b ON a.k = b.k AND a.f >= b.f;
SELECT count(), sum(cityHash64(a.k, a.d, b.d)) FROM r AS a ASOF LEFT JOIN (SELECT k, d FROM r WHERE i8 % 7 = 1) AS b ON a.k = b.k AND a.d <= b.d;
SELECT count(), sum(cityHash64(a.k, a.t, b.t)) FROM r AS a ASOF JOIN (SELECT k, t FROM r WHERE i8 % 5 = 0) AS b ON a.k = b.k AND a.t <= b.t;
SELECT count(), sum(a.n), sum(b.n * a.n) FROM r AS a ASOF JOIN r AS b ON a.k = b.k AND a.n > b.n;
SELECT count(), sum(cityHash64(a.i8, b.i8)) FROM r AS a JOIN r AS b ON a.k = b.k AND a.i64 >= b.i64 AND a.f < b.f + 2;
SELECT count(), countIf(n IS NULL) FROM (SELECT n FROM r INTERSECT SELECT nullIf(toInt16(number % 5), 3) FROM numbers(20));
SELECT count(), countIf(n IS NULL) FROM (SELECT n FROM r EXCEPT SELECT toInt16(number % 5) FROM numbers(20));
SELECT count(), countIf(n IS NULL) FROM (SELECT n FROM r EXCEPT DISTINCT SELECT toInt16(number) FROM numbers(20));
SELECT count() FROM (SELECT k, toLowCardinality(toString(i8)) FROM r INTERSECT DISTINCT SELECT number % 3, toString(number) FROM numbers(90));
SELECT count(), countIf(n IS NULL) FROM (SELECT if(k = 0, NULL, i8 % 2) AS n FROM r LIMIT 2 BY n);
-- More distinct elements than are kept without a table.
SELECT arrayUniq(a), cityHash64(arrayDistinct(a), arrayEnumerateUniq(a), arrayEnumerateDense(arrayMap(x -> repeat(toString(x), 7), a)), arrayExcept(a, arraySlice(a, 100)))
FROM (SELECT arrayMap(x -> x % (number * 16 + 1) * 4294967296, range(300)) AS a FROM numbers(12));
SELECT k, groupArraySorted(3)(i8), groupArraySorted(40)(toString(i8)), arraySum(groupArray(100)(k)), arraySum(groupArrayArray([i8, -1])) FROM r GROUP BY k ORDER BY k;
-- Timings of a few times, of some hundred that come again, and of more than are kept as pairs.
SELECT g, quantilesTiming(0, 0.3, 0.9, 1)(intHash32(number) % [7, 40, 900, 4100, 40000][g + 1]), quantileTimingWeighted(0.5)(intHash32(number) % [7, 40, 900, 4100, 40000][g + 1], number % 3)
FROM numbers(60000) GROUP BY number % 5 AS g ORDER BY g;
