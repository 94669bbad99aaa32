-- NaN stands behind all numbers, and -0 is 0, at any depth: in maps within other values, in dictionaries, in tuples that may be NULL.
SET allow_suspicious_low_cardinality_types = 1;
CREATE TABLE t (i UInt8, f Float64) ENGINE = MergeTree ORDER BY i;
INSERT INTO t VALUES (1, nan), (2, 0), (3, -0.), (4, inf), (5, -nan), (6, -1.5), (7, 0);
SELECT i FROM t ORDER BY [map('a', f)], i;
SELECT i FROM t ORDER BY [map(f, 'a')] DESC, i;
SELECT i FROM t ORDER BY map('a', map('b', f)) NULLS FIRST, i LIMIT 5;
SELECT i FROM (SELECT i FROM t ORDER BY [map('a', f)] LIMIT 2 WITH TIES) ORDER BY i;
SELECT i, rank() OVER (ORDER BY [map('a', f)] DESC), count() OVER (PARTITION BY [map('a', f)]) FROM t ORDER BY i;
CREATE TABLE coded (i UInt8, k Array(LowCardinality(Nullable(Float32)))) ENGINE = Memory;
INSERT INTO coded VALUES (1, [nan]), (2, [1]), (3, [NULL]), (4, [-nan]), (5, []), (6, [1, nan]), (7, [1, 2]);
SELECT i FROM coded ORDER BY k, i;
SELECT i FROM coded ORDER BY k DESC, i;
CREATE TABLE pairs (i UInt8, k Nullable(Tuple(Float64, Int8))) ENGINE = ReplacingMergeTree(i) ORDER BY k SETTINGS allow_nullable_key = 1;
INSERT INTO pairs VALUES (1, NULL), (2, (0, 1)), (3, (nan, 1)), (4, (-1, 1));
SELECT i FROM pairs ORDER BY [k] DESC, i;
INSERT INTO pairs VALUES (5, NULL), (6, (-0., 1));
SELECT i FROM pairs FINAL ORDER BY i;
CREATE TABLE maps (i UInt8, k Array(Map(String, Float64))) ENGINE = ReplacingMergeTree(i) ORDER BY k;
INSERT INTO maps VALUES (1, [map('a', 0.)]), (2, [map('a', 1.)]);
INSERT INTO maps VALUES (3, [map('a', -0.)]);
SELECT i FROM maps FINAL ORDER BY i;

-- Rows find their data group by a key that is a shape.
CREATE TABLE shapes (i UInt8, p Point, r Ring) ENGINE = ReplacingMergeTree(i) ORDER BY (p, r);
INSERT INTO shapes VALUES (1, (0, 1), [(1, 2)]), (2, (2, 1), []);
INSERT INTO shapes VALUES (3, (-0., 1), [(1, 2)]);
SELECT i FROM shapes FINAL ORDER BY i;

-- COLLATE holds for texts at any depth of arrays and tuples, but not in maps.
CREATE TABLE words (i UInt8, s String, a Array(LowCardinality(Nullable(String))), n Nullable(Tuple(String, UInt8))) ENGINE = Memory;
INSERT INTO words VALUES (1, 'B', ['B'], ('B', 1)), (2, 'a', ['a', NULL], ('a', 1)), (3, 'A', ['a', 'A'], NULL), (4, 'c', [], ('c', 1));
SELECT i FROM words ORDER BY a COLLATE 'en';
SELECT i FROM words ORDER BY a DESC COLLATE 'en' LIMIT 2;
SELECT i FROM words ORDER BY n COLLATE 'en';
SELECT i FROM words ORDER BY [[s]] COLLATE 'en';
SELECT i FROM words ORDER BY [(1.5, s)] COLLATE 'en';
SELECT t FROM (SELECT ('x', [s]) AS t FROM words) ORDER BY t COLLATE 'en';
SELECT t FROM (SELECT ('x', tuple(s)) AS t FROM words) ORDER BY t DESC COLLATE 'en';
SELECT t FROM (SELECT ('x', map(s, 1)) AS t FROM words) ORDER BY t COLLATE 'en';
SELECT [map(s, 1)] AS m FROM words ORDER BY m COLLATE 'en';
