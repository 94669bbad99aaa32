-- Integers of 128 and 256 bits and Decimal256 in quantiles and groupArrayIntersect.
SELECT quantileGK(100)(toInt128(number) - 7), quantileGK(100)(toDecimal256(number, 2)), quantilesGK(100, 0.1, 0.9)(toUInt256(-number)) FROM numbers(10);
SELECT quantileGKMerge(100)(s) FROM (SELECT quantileGKState(100)(toUInt128(number)) AS s FROM numbers(30) GROUP BY number % 3);
SELECT quantileDeterministic(toUInt256(-number), number), quantilesDeterministic(0.1, 0.5)(toInt128(-number), toUInt128(number)) FROM numbers(10000);
SELECT quantileDeterministic(toDecimal256(1, 2), 1);
SELECT median(toDecimal256(number, 2)), quantileIf(toDecimal256(number, 2), number > 10) FROM numbers(10);
-- Between decimals all digits are exact, also close to one of them.
SELECT quantiles(0.33, 0.00001, 1e-22, 0.5, 0.9, 1)(x) FROM (SELECT toDecimal256(arrayJoin(['-' || repeat('98', 38), repeat('71', 38)]), 0) AS x);
SELECT quantiles(0.33, 0.00001, 1e-22, 0.5, 0.9, 1)(x) FROM (SELECT toDecimal128(arrayJoin(['-' || repeat('98', 19), repeat('71', 19)]), 0) AS x);
SELECT groupArrayIntersect(arrayMap(x -> toInt128(x) - 4, range(10))) AS a, groupArrayIntersect(arrayMap(x -> toUInt128(x), range(10))) AS b,
    groupArrayIntersect(arrayMap(x -> toInt256(x) - 4, range(10))) AS c, groupArrayIntersect(arrayMap(x -> toUInt256(-x), range(10 + number))) AS d FROM numbers(2);
