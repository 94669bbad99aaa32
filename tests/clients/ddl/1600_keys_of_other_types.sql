-- What is no key of a map's type is refused, by m[k] and by arrayElementOrNull.
CREATE TABLE t (k UInt32, p Map(IPv4, UInt8), w Map(UInt32, UInt8), e Map(Enum8('a' = 1, '2' = 3), UInt8)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, {'0.0.0.1': 2}, {1: 3}, {'a': 4, '2': 5});
SELECT p[toIPv4(k)], p[NULL], w[k], e['a'], e['2'], e[1], arrayElementOrNull(map(), NULL) FROM t;
SELECT p[1] FROM t;
SELECT arrayElementOrNull(p, k) FROM t;
SELECT w[toIPv4(k)] FROM t;
SELECT arrayElementOrNull(map(), 'a');
SELECT isNull(map()[1]);
SELECT e['b'] FROM t;
SELECT arrayElementOrNull(e, 'b') FROM t;
-- ours: the number of an Enum's member as a text
SELECT e['1'] FROM t;
