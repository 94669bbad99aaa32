-- A constant stays one value beside a column, and a set of numbers or texts is searched without the row format.
CREATE TABLE t (id UInt32, i Int8, u UInt64, f Float64, s String, n Nullable(Int16), a Array(Float64), names Array(LowCardinality(String)), m Map(String, String))
ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, number * 7 - 128, -toInt64(number % 5), [0., -0., nan, 2.5, 3][number % 5 + 1], repeat('ab', number % 9), nullIf(toInt16(number % 4), 1),
    [number % 3, f, 5], [s, 'x'], map('k', s, 'z', toString(number % 2)) FROM (SELECT number, [0., -0., nan, 2.5, 3][number % 5 + 1] AS f, repeat('ab', number % 9) AS s FROM numbers(100));
SELECT countIf(i < 100), countIf(i < 200), countIf(100 > i), countIf(i = -128), countIf(i >= -129), countIf(id > -1), countIf(u > 5), countIf(u > -1), countIf(3 = id), countIf(n <= 2) FROM t;
SELECT countIf(i IN (-128, 0, 5)), countIf(u IN (0, 18446744073709551615)), countIf(f IN (0., 2.5)), countIf(f IN (-0.)), countIf(n IN (0, 1)), countIf(n NOT IN (0, 1)) FROM t;
SELECT countIf(i IN (SELECT toInt8(number - 20) FROM numbers(40))), countIf(id IN (SELECT toUInt32(number * 3) FROM numbers(9))), countIf(id IN (SELECT toUInt32(0) WHERE 0)) FROM t;
SELECT countIf(s IN ('', 'ab', 'abababababababab')), countIf(s NOT IN (SELECT s FROM t WHERE id < 3)), countIf((s, id) IN (('ab', 1), ('', 1))) FROM t;
SELECT sum(indexOf(a, 0)), sum(countEqual(a, 5)), countIf(has(a, nan)), countIf(hasAny(a, [2.5, 12])), countIf(hasAll([0., 1, 2, 3, 5], a)), countIf(hasSubstr(a, [3., 5])), countIf(a = [1, 3, 5]) FROM t;
SELECT sum(indexOf([3., 2.5], f)), sum(indexOf([2, NULL], n)), countIf(has(names, 'abab')), countIf(hasAny(names, ['', 'y'])), countIf(['ab', 'x'] < names) FROM t;
SELECT countIf(m = map('k', 'ab', 'z', '1')), countIf(mapContainsValue(m, 'ab')), countIf(mapContainsValue(map('a', 'ab'), s)), countIf((id % 2, n) = (SELECT (1, 3))) FROM t;
SELECT CAST(map('a', 1), 'Map(Enum8(\'a\' = 1), UInt8)')[toFixedString('a', 1)];
