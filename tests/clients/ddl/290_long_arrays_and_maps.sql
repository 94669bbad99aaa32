-- Constant arrays that are long enough to be looked up in a table, and what compares the elements of two arrays or maps.
CREATE TABLE t ENGINE = Memory AS SELECT number AS id, nullIf(toInt32(id) * 7 - 7, 14) AS n, if(id = 2, '', toString(n)) AS s,
  toLowCardinality(s) AS l, toFixedString(s, 3) AS f, reinterpretAsUUID(toInt128(n)) AS u, toIPv6(toIPv4(toUInt32(n + 7))) AS ip FROM numbers(7);
WITH arrayMap(x -> toInt32(x % 25) - 7, range(40)) AS a SELECT id, has(a, n), indexOf(a, n), countEqual(a, n) FROM t ORDER BY id;
SELECT id, indexOf(range(20), n), indexOf(CAST(range(20), 'Array(Nullable(UInt8))'), n), countEqual(range(20), toUInt8(n)) FROM t ORDER BY id;
WITH ['', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9', '10', '11', '12', '13', '14', '21', '0'] AS a
SELECT id, has(a, s), indexOf(a, s), countEqual(a, s), indexOf(a, l), indexOf(CAST(a, 'Array(FixedString(3))'), f) FROM t ORDER BY id;
SELECT id, indexOf((SELECT groupArray(reinterpretAsUUID(toInt128(number))) FROM numbers(25)), u),
  indexOf((SELECT groupArray(toIPv6(toIPv4(toUInt32(number)))) FROM numbers(25)), ip) FROM t ORDER BY id;
SELECT id, hasAny(range(id), [5, 1]), hasAll(range(id), [3, 1]), hasAll([3, 1, 0], range(id)), hasAny([], range(id)), hasSubstr(range(id), [2, 3]) FROM t ORDER BY id;
SELECT mapAdd(map(3, 1, 1, 2, 3, 4), map(2, 8, 1, 16)), mapSubtract(([3, 1, 3], [1., 2., 4.]), ([2, 1], [8., 16.]), ([1], [0.5]));
SELECT length(mapAdd(mapFromArrays(a, a), mapFromArrays(arrayReverse(a), a)) AS m), m[7], m[39999] FROM (SELECT range(40000) AS a);
SELECT JSONMergePatch('{"a":{"b":1},"c":2}', '{"a":{"d":3},"e":4}');
