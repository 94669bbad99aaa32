-- A text names a key that is an Enum, but not the reverse.
CREATE TABLE t (m Map(LowCardinality(String), UInt8), k Enum8('a' = 1)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES ({'a': 1}, 'a');
SELECT m[toString(k)] AS a, map(k, 2)['a'] AS b FROM t;
SELECT m[k] FROM t;
SELECT arrayElementOrNull(m, k) FROM t;
