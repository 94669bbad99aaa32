-- A key is found as m[k] finds it: the zeros of a FixedString count.
CREATE TABLE t (k UInt8, m Map(FixedString(2), UInt8), w Map(String, UInt8), l Map(LowCardinality(String), String), s String, f FixedString(2), n Nullable(String), i Map(Int8, UInt8), e Map(Enum8('a' = 1, 'b' = 2), UInt8)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, {'a': 4}, {'a': 4, '': 1}, {'a': 'x', '': 'y'}, 'a', 'a', NULL, {-1: 3}, {'a': 2}), (2, {'ab': 0}, {'ab': 0}, {'ab': ''}, 'ab', 'ab', 'ab', {2: 0}, {'b': 0}), (3, {}, {}, {}, 'c', 'c', 'c', {}, {});
SELECT k, arrayElementOrNull(m, s), arrayElementOrNull(w, f), arrayElementOrNull(w, n), arrayElementOrNull(l, n), arrayElementOrNull(i, k), arrayElementOrNull(e, 'a') FROM t ORDER BY k;
SELECT k, arrayElementOrNull(map('a', 1, 'ab', 2), s) FROM t ORDER BY k;
