-- The signs of NaN, which JSON and hashes show.
SELECT arrayMap(v -> isNaN(v) AND bitTest(reinterpretAsUInt64(v), 63), [log(x), log2(x), log10(x), log1p(x), exp10(x), exp(x), sin(x), cos(x), tan(x)]) AS signs FROM (SELECT arrayJoin([0 / 0, -inf, inf, -2]) AS x);

-- NaN is found where it is a constant that may be NULL.
SELECT has(a, toNullable(nan)), indexOf(b, toNullable(nan)), countEqual(c, toNullable(nan)), has(a, nan), has(a, materialize(toNullable(nan))), has([nan], toNullable(nan)), has(a, toNullable(2.))
FROM (SELECT materialize([1, nan]) AS a, materialize([1, NULL, nan]) AS b, materialize([nan, 1, nan]::Array(Float32)) AS c);

SELECT sumIf(DISTINCT number % 3, number > 9), sumIf(DISTINCT number % 3, number > 0), avgIf(DISTINCT toNullable(number), number > 9), groupArrayIf(DISTINCT number, number > 9) FROM numbers(7) SETTINGS aggregate_functions_null_for_empty = 1;
SELECT sumIf(DISTINCT number % 2, toUInt8(number)) FROM numbers(7) SETTINGS aggregate_functions_null_for_empty = 1;

-- -Distinct of one number: 0, signs, floats and times, also through states.
SELECT k, sumDistinct(toInt8(number)), avgDistinct(toFloat32(number % 9 - 4) / 2), maxDistinct(toDate(number % 50)), sumDistinct(nullIf(number % 700, 3)), arraySort(groupArrayDistinct(number % 2 = 0 ? true : false)) FROM numbers(300000) GROUP BY number % 3 AS k ORDER BY k;
SELECT sumDistinctMerge(i), sumDistinctMerge(f), minDistinctMerge(t) FROM (SELECT sumDistinctState(toInt16(number * 99)) AS i, sumDistinctState(toFloat32(number % 5)) AS f, minDistinctState(toString(number)) AS t FROM numbers(3000) GROUP BY number % 7);

-- Texts that differ behind their first bytes, on both sides of the length up to which a view holds them.
SELECT indexOf(a, s), mapContainsValue(mapFromArrays(a, a), s), hasAny(a, [s]) FROM (SELECT materialize(['abcdefghijkl', 'abcdefghijklm', 'abcd', '']) AS a, arrayJoin(['abcdefghijkl', 'abcdefghijkx', 'abcdefghijklm', 'abcdefghijklx', 'abcd\0', '']) AS s);
