-- What was met in one array says nothing of the next, whether they are short or need a table.
CREATE TABLE t (n UInt8, a Array(UInt32), w Array(LowCardinality(Nullable(String))), m Map(LowCardinality(String), String)) ENGINE = MergeTree ORDER BY n;
INSERT INTO t SELECT number, arrayMap(x -> x * x % (3 + number * number * 29), range([0, 1, 5, 12, 30, 2000, 4][number + 1])) AS a, arrayMap(x -> nullIf(toString(x % 13), '1'), a), mapFromArrays(arraySlice(['host', 'zone', 'h', 'é'], 1, number % 5), arraySlice(['a', '', 'hh', 'b'], 1, number % 5)) FROM numbers(7);
SELECT n, arrayUniq(a), arrayUniq(w), arrayUniq(a, w), arrayUniq(w, arrayReverse(w), a) FROM t ORDER BY n;
SELECT n, arrayEnumerateUniq(a), arrayEnumerateDense(a), arrayEnumerateUniq(w), arrayEnumerateDense(w, arrayReverse(w)) FROM t WHERE n != 5 ORDER BY n;
SELECT n, cityHash64(arrayEnumerateUniq(a), arrayEnumerateDense(a), arrayEnumerateUniq(w, arrayReverse(a))) FROM t ORDER BY n;
SELECT arrayUniq([], []), arrayUniq([NULL, NULL], [1, 2]), arrayEnumerateUniq([[1], [1], []], [(1, 'a'), (1, 'a'), (1, 'a')]), arrayEnumerateDense(['a', 'ab'], ['bc', 'c']);
SELECT n, arraySort(arrayIntersect(a, [4, 1, 1, 9], [9, 9, 4, 0])), length(arrayIntersect(a)), length(arrayIntersect(a, arrayReverse(a))), arrayIntersect(a, [1, 1], [0], [1]) FROM t ORDER BY n;
SELECT n, mapContainsKeyLike(m, 'z%'), mapExtractKeyLike(m, '_'), mapContainsValueLike(m, ''), mapExtractValueLike(m, '%h'), mapExtractKeyLike(m, if(n % 2, 'h%', '%e')) FROM t WHERE n > 0 ORDER BY n;
