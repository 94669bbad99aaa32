-- Lambdas that read long arrays of their row, beside short ones.
CREATE TABLE series ENGINE = Memory AS SELECT number AS n, arrayMap(i -> i * i % 1001, range([0, 3, 100000, 200, 1, 5000][n + 1])) AS a FROM numbers(6);
SELECT n, arraySum(arrayMap(i -> abs(a[i] - a[i - 1]) + n, arrayEnumerate(a))) FROM series;
SELECT n, round(arraySum(x -> x / arraySum(a), a), 6) FROM series WHERE length(a) < 10000;
SELECT n, arrayCount(x -> x > arrayMax(a) - 9, a), length(arrayFilter((x, i) -> i = 1 OR x != arraySort(a)[i - 1], a, arrayEnumerate(a))) FROM series WHERE length(a) < 10000;
SELECT n, arraySum(x -> if(n = 5, 0, intDiv(x, length(a) - 5000)), a) FROM series WHERE length(a) < 10000;
SELECT n, arraySum(x -> indexOf(a, x) + a[x], a) FROM series WHERE length(a) < 10000;
SELECT n, arrayMap(own -> arraySum(i -> own[i] + a[i], arrayEnumerate(own)), [a, arrayReverse(a)]) FROM series WHERE length(a) < 10000;
SELECT n, arraySum(x -> m[x], a) FROM (SELECT n, a, mapFromArrays(a, arrayEnumerate(a)) AS m FROM series WHERE length(a) < 10000);
SELECT map(1, 'a', -2, 'b')[number - 3], mapContains(map(1, 2), number), hasAny([toString(number)], ['1', '3']), hasAll([number, 1], [toInt8(1), 2]) FROM numbers(5);

-- What is repeated is computed once, but not for rows that a condition keeps from it.
SELECT extract(toString(number), '([1-3])') AS e, multiIf(e = '1', 'one', e = '2', 'two', e), arrayMap(x -> concat(x, e), ['a']) FROM numbers(4);
SELECT countIf(JSONExtractInt(j, 'a') = 1), countIf(JSONExtractInt(j, 'a') = 2), max(JSONExtractInt(j, 'a')) FROM (SELECT concat('{"a":', toString(number % 3), '}') AS j FROM numbers(9));
WITH number AS a0, if(a0 > 5, a0 + 1, a0) AS a1, if(a1 > 5, a1 * 2, a1) AS a2, if(a2 > 5, a2 + 3, a2) AS a3, if(a3 > 5, a3 + 4, a3) AS a4 SELECT a4, a2 FROM numbers(8);
SELECT if(number = 0, 0, intDiv(9, number)), if(number > 1, intDiv(9, number), 7), toTypeName(intDiv(9, number)) FROM numbers(3);
SELECT guarded FROM (SELECT intDiv(9, number) AS plain, plain + 1 AS more, if(number = 0, 0, plain) AS guarded FROM numbers(3));
SELECT * FROM (SELECT intDiv(9, number) AS q, q + 1, number FROM numbers(4)) WHERE number > 0;
SELECT intDiv(9, 2 - number) AS q, q + 1 FROM numbers(4) LIMIT 2;
