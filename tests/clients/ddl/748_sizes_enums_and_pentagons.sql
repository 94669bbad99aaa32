SELECT arrayResize([1, 2, 3], toDecimal32(2.5, 1)) AS a, arrayResize([1, 2, 3], toDecimal64(-0.2, 1)) AS b, arrayResize([1, 2, 3], materialize(toDecimal128(-1.5, 2))) AS c, arrayResize([1], toDecimal256(2.5, 1), 7) AS d;
CREATE TABLE e (e Enum8('a' = 1, 'b' = 2), s Array(String), l Array(LowCardinality(String)), n Array(Nullable(String)), f Array(FixedString(2))) ENGINE = Memory;
INSERT INTO e VALUES ('b', ['2', 'a', 'b'], ['2', 'a', 'b'], ['2', NULL, 'b'], ['2', 'b', 'b']);
SELECT has(s, e), indexOf(s, e), indexOf(l, e), indexOf(n, e), countEqual(f, e) FROM e;
WITH CAST('b' AS Enum8('a' = 1, 'b' = 2)) AS c SELECT has(s, c), indexOf(l, c), indexOf(n, c), countEqual(f, c) FROM e;
-- ours: an Enum looked for among constant texts
SELECT has(['b'], e) FROM e;
-- A column of texts has no type in common with these.
SELECT generateUUIDv4() = materialize('a');
SELECT materialize('a') < materialize(toDate(1));
SELECT materialize(true) = materialize('a');
SELECT materialize(toDecimal32(1, 1)) = materialize('a');
SELECT 1 FROM (SELECT generateUUIDv4() AS u) AS a JOIN (SELECT materialize('a') AS s) AS b ON a.u = b.s;
-- At a pentagon and beside one.
SELECT r, k, h3kRing(p, k) AS a, h3kRing(arrayMax(h3kRing(p, 1)), k) AS b FROM (SELECT arrayJoin([0, 1, 4]) AS r, arrayJoin([0, 1, 3]) AS k, h3GetPentagonIndexes(r)[6] AS p) ORDER BY r, k;
