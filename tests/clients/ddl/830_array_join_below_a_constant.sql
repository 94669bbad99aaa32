CREATE TABLE t (a UInt8, arr Array(UInt8), lc LowCardinality(String)) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES (1, [1, 2], 'a'), (2, [], 'b'), (3, [3, 4, 5], 'c');
-- It repeats the rows before they are aggregated, although nothing reads its items.
SELECT sum(NOT ignore(arrayJoin([1, 2]))) FROM numbers(3);
WITH arrayJoin([1, 2]) AS x SELECT any(toTypeName(x)), count();
SELECT sum(isConstant(arrayJoin([1, 2]))), sum(isNullable(arrayJoin([3, 4]))), count() FROM numbers(3);
SELECT sum(if(1, 1, arrayJoin([1, 2.5]))) FROM numbers(3);
SELECT sum(ignore(arrayJoin(arr))), count() FROM t;
SELECT toTypeName(arrayJoin(arr)) AS k, count() FROM t GROUP BY k;
SELECT count() OVER (PARTITION BY ignore(arrayJoin([1, 2]))) FROM numbers(3);
SELECT count(), ignore(arrayJoin([1, 2])) FROM t;
SELECT a, sum(arrayJoin([1, 2])) OVER (), count() FROM t GROUP BY ALL ORDER BY a;
-- Not so in a branch that is dropped.
SELECT ignore(arrayJoin([1, 2])), sum(if(0, arrayJoin([1, 2]), 1)) FROM t;
SELECT a, arrayJoin([1, 2]) AS x, sum(if(0, arrayJoin([1, 2]), 1)) OVER () FROM t ORDER BY a, x;
SELECT arrayJoin([1, 2]) AS x, sum(if(1, a, x)) FROM t;
SELECT toTypeName(arrayJoin(groupArray(a))), count() FROM t GROUP BY ALL;
-- An argument that a lambda does not use neither repeats rows nor makes a group.
WITH (x, y) -> x AS g SELECT g(a, arrayJoin(arr)) FROM t ORDER BY a;
WITH (x, y) -> x AS g SELECT g(1, count()) FROM t;
WITH (x, y) -> x AS g SELECT g(a, sum(a)) FROM t ORDER BY a;
WITH (x, y) -> x + ignore(y) AS g SELECT g(a, arrayJoin(arr)) FROM t ORDER BY a;
WITH (x, y) -> x AS g SELECT g(a, arrayJoin(arr) AS item), item FROM t ORDER BY a, item;
-- What is told of a type is a constant.
SELECT isNullable(a), defaultValueOfArgumentType(a), getSizeOfEnumType(CAST(a % 1, 'Enum8(\'a\' = 0)')), count() FROM t;
SELECT isNullable(intDiv(1, a - 1)), isNullable(toNullable(a)), isNullable(lc), defaultValueOfArgumentType(lc), defaultValueOfArgumentType(toDate32(a)) FROM t;
SELECT rightPad(lc, isNullable(a), '-'), lc = defaultValueOfArgumentType(lc) FROM t ORDER BY a;
SELECT getSizeOfEnumType(CAST(a % 1, 'Nullable(Enum8(\'a\' = 0))')) FROM t;
