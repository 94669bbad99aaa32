-- A lambda that reads only its parameters runs once over constant arrays, and what it makes is a constant to the function around it.
SELECT replaceRegexpAll(arrayMap(x -> x, ['ab'])[1], 'a', '\\0\\\\') AS r FROM numbers(2);
SELECT positionCaseInsensitiveUTF8(arrayMap(x -> x, ['a\xff'])[1], '\xff') AS p FROM numbers(2);
SELECT countIf(multiSearchAny(toString(number), arrayMap(x -> toString(x * 7), range(2, 9)))), countIf(has(arrayFilter(x -> x % 2, range(9)), number)) FROM numbers(100);
SELECT number, arrayFold((sum, x) -> sum + x, [1, 2], toUInt64(0)) AS f, mapFilter((k, v) -> v > 1, map('a', 1, 'b', 2)) AS m, arraySort(x -> -x, [1, 2]) AS s FROM numbers(3);
-- Not one that reads a column, or the parameter of a lambda around it.
SELECT arrayMap(x -> x + number, [1, 2]) AS a, arrayMap(x -> arrayMap(y -> x + y, [1, 2]), [number, 5]) AS b, arrayMap(x -> arrayMap(y -> y * 2, [1, 2])[x], [1 + number % 2]) AS c FROM numbers(3);
