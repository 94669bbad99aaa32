-- Numbers, short and long texts, dictionaries and all else are each compared in a way of their own, in short arrays and in long ones.
CREATE TABLE t (id UInt8, i Array(Int16), n Array(Nullable(Int64)), f Array(Float64), s Array(String), l Array(LowCardinality(Nullable(String))), d Array(Decimal(20, 2)), u Array(FixedString(2))) ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, arrayMap(x -> x * x % (number + 3) - 2, range(number * 3)) AS i, arrayMap(x -> nullIf(x, 2), i), arrayMap(x -> x / 4, i),
    arrayMap(x -> repeat('a', abs(x) + 9) || if(x < 0, '\0', ''), i) AS s, arrayMap(x -> nullIf(x, 'aaaaaaaaaaa'), s), i, arrayMap(x -> toString(x), i) FROM numbers(0, 30, 4);
SELECT id, arrayUniq(i), arrayUniq(n), arrayUniq(f), arrayUniq(s), arrayUniq(l), arrayUniq(d), arrayUniq(u), arrayUniq(n, s) FROM t ORDER BY id;
SELECT id, arrayDistinct(i), arrayDistinct(n), arrayDistinct(f), arrayDistinct(s), arrayDistinct(l), arrayDistinct(d), arrayDistinct(u) FROM t ORDER BY id;
SELECT id, arrayEnumerateUniq(n), arrayEnumerateDense(s), arrayEnumerateUniq(l), arrayEnumerateDense(d), arrayCompact(arraySort(l)), arrayCompact(arraySort(n)) FROM t ORDER BY id;
SELECT id, arraySort(arrayIntersect(i, arraySlice(n, 3))), arraySort(arrayIntersect(s, arraySlice(l, 2, 4), s)), arraySort(arrayIntersect(l, l)), arraySort(arrayIntersect(n, [NULL, -1, 7, 7])) FROM t ORDER BY id;
SELECT id, arrayExcept(i, arraySlice(i, 1, 11)), arrayExcept(n, [NULL, toInt64(-1)]), arrayExcept(s, arraySlice(l, 1, 3)), arrayExcept(l, arraySlice(s, 2, 2)), arrayExcept(u, arraySlice(u, 2, 2)) FROM t ORDER BY id;
SELECT id, hasSubstr(s, arraySlice(s, 2, 3)), hasSubstr(n, arrayReverse(arraySlice(n, 1, 3))), hasSubstr(l, arraySlice(l, 3)) FROM t ORDER BY id;
-- argMax keeps values that grow and shrink, and has the default for a group without rows.
SELECT number % 3 AS k, argMax(repeat('x', number * 37 % 100), number), argMin((number, [toString(number)], map('k', number / 2)), toInt64(number) - 9), argMaxIf(toFixedString('ab', 3), number, k = 1),
    argMaxIf(CAST('b', 'Enum(\'a\' = 5, \'b\' = 6)'), number, k = 1), argMax(toDecimal128(number, 3), number) FROM numbers(50) GROUP BY k WITH TOTALS ORDER BY k SETTINGS max_block_size = 4;

-- More elements in a block than an aggregate reads at once.
SELECT cityHash64(groupArrayArray(a)), cityHash64(groupArrayArray(arrayMap(x -> toString(x), a))), uniqExactArray(a), quantileExactArray(a) FROM (SELECT range(number, number + 300) AS a FROM numbers(1000));
