-- min, max, any, anyLast, argMin and argMax choose within a batch before they compare with what they have; uniq hashes rows by their bytes.
-- Batches of 7 rows, on one thread, so that the first of equal rows is the first.
SET max_block_size = 7, max_threads = 1, allow_suspicious_low_cardinality_types = 1;
CREATE VIEW v AS SELECT number AS n, n % 3 AS g, toInt64(n * 37 % 11) - 5 AS k, toInt8(k * 25) AS i8, bitShiftLeft(toUInt64(k + 5), 60) AS u64,
    k * 1000000000000000000 AS i64, toDate32('1969-12-31') + k AS d, toDateTime64(k, 3, 'UTC') AS t, k > 0 AS b,
    CAST(k % 2, 'Enum8(\'z\' = -1, \'m\' = 0, \'a\' = 1)') AS e, toDecimal32(k, 2) AS d32, toDecimal128(k, 20) AS d128, toDecimal256(k, 40) AS d256,
    toInt128(i64) * 1000 AS i128, bitShiftLeft(toUInt256(k + 5), 252) AS u256, concat(repeat('long ', toUInt8(n % 2) * 4), toString(k)) AS s,
    toFixedString(toString(k), 3) AS fs, toLowCardinality(s) AS lc, toUUID(concat(toString(n % 7), '0000000-0000-0000-', toString(9 - n % 5), '000-000000000000')) AS id,
    toIPv6(concat(toString(n % 7), '::', toString(n % 5))) AS ip, if(n % 4 = 0, NULL, k) AS nk, toLowCardinality(if(n % 4 = 1, NULL, s)) AS nlc,
    if(n % 7 = 0, nan, k / 2) AS f, toFloat32(f) AS f32, if(n % 2 = 0, -0., 0.) AS zero, arrayMap(x -> k - x, range(n % 4)) AS a, [lc, 'x'] AS alc,
    (e, lc, a) AS tu, map(s, k, 'x', i64) AS m, [nk, k] AS an, (f, k) AS tf FROM numbers(40);
SELECT * APPLY min FROM v;
SELECT * APPLY max FROM v;
SELECT * APPLY any FROM v;
SELECT * APPLY anyLast FROM v;
SELECT * APPLY min FROM v WHERE n > 100;
SELECT * APPLY min FROM v GROUP BY g ORDER BY g;
SELECT * APPLY max FROM v GROUP BY g ORDER BY g;
SELECT * APPLY any FROM v GROUP BY g ORDER BY g;
SELECT * APPLY anyLast FROM v GROUP BY g ORDER BY g;
-- Without GROUP BY ClickHouse takes any of equal rows.
SELECT * EXCEPT zero APPLY (x -> argMin(x, x)) FROM v;
SELECT * EXCEPT zero APPLY (x -> argMax(x, x)) FROM v;
SELECT * APPLY (x -> argMin(n, x)) FROM v GROUP BY g ORDER BY g;
SELECT * APPLY (x -> argMax(n, x)) FROM v GROUP BY g ORDER BY g;
SELECT * APPLY (x -> argMax(x, s)) FROM v GROUP BY g ORDER BY g;
SELECT * APPLY (x -> maxIf(x, n % 5 = 2)) FROM v GROUP BY g ORDER BY g;
SELECT min(f), max(f), min(f32), any(f), argMin(n, f), argMax(n, f) FROM v WHERE isNaN(f);
SELECT min(tuple()), max(()), any([]), max([]), anyLast(NULL), argMax(n, tuple()), argMin(n, []) FROM v GROUP BY g ORDER BY g;
-- States, elements of arrays and maps, frames.
SELECT minMerge(a), maxMerge(b), maxMerge(c), argMaxMerge(d), minMerge(e) FROM
    (SELECT minState(i64) AS a, maxState(u64) AS b, maxState(f) AS c, argMaxState(s, i128) AS d, minState(tu) AS e FROM v GROUP BY g ORDER BY g);
SELECT minArray(a), maxArray(alc), minForEach(a), maxForEach([s, fs]), anyLastForEach(a), minMap(map(g, i8)), maxMap(map(e, s)) FROM v;
SELECT g, minArray(a), maxArray(alc), minForEach(a), maxForEach([s, fs]), anyLastForEach(a), maxMap(map(b, u64)) FROM v GROUP BY g ORDER BY g;
SELECT arrayMin(a), arrayMax(alc), arrayReduce('max', [u64, 1]), arrayReduce('argMin', [1, 2], [s, '0']) FROM v WHERE n < 9 ORDER BY n;
SELECT n, min(i8) OVER w, max(u64) OVER w, max(f) OVER w, min(s) OVER w, argMax(n, d128) OVER w, anyLast(tu) OVER w FROM v WHERE n < 12
    WINDOW w AS (ORDER BY n ROWS BETWEEN 2 PRECEDING AND 1 FOLLOWING) ORDER BY n;
SELECT n, min(i8) OVER w, max(u64) OVER w, max(f) OVER w, min(s) OVER w, argMax(n, d128) OVER w, any(tu) OVER w FROM v WHERE n < 12
    WINDOW w AS (ORDER BY n) ORDER BY n;
SELECT * APPLY uniq FROM v GROUP BY g ORDER BY g;
SELECT * APPLY (x -> uniq(x, s)) FROM v;
SELECT quantilesTiming(0, 0.3, 0.5, 1)(n * n * 23), quantileTimingWeighted(0.7)(n * 97, n % 5) FROM v;
SELECT g, quantilesTiming(0, 0.3, 0.5, 1)(n * n * 23), quantileTimingWeighted(0.7)(n * 97, n % 5) FROM v GROUP BY g ORDER BY g;
SELECT quantilesTimingMerge(0.1, 0.9)(q) FROM (SELECT quantilesTimingState(0.1, 0.9)(n * 811 % 5000) AS q FROM v GROUP BY g);
-- Beyond 65,536 values an estimate shows each bit of the hashes.
SET max_block_size = 9000;
SELECT uniq(s), uniq(toFixedString(s, 6)), uniq(s, n), uniq([n, 1]), uniq([s, 'x']), uniq((n, (s, 1))), uniq([toNullable(n), NULL]), uniq(map(s, n)),
    uniq(toDecimal64(n, 2)), uniq(toInt128(n), s), uniq(reinterpretAsUUID(s)), uniq([toLowCardinality(s)]), uniqCombined(s), uniqHLL12(s, n)
    FROM (SELECT number AS n, toString(n) AS s FROM numbers(70000));
