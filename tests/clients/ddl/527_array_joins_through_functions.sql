CREATE TABLE t (a Array(UInt8)) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO t VALUES ([1, 2]);
-- An array is the same whether its lambda is written in the call of arrayJoin or comes from elsewhere.
WITH z -> arrayJoin(z) AS f SELECT f(arrayMap(x -> x + 1, a)) AS p, arrayJoin(arrayMap(x -> x + 1, a)) AS q FROM t ORDER BY ALL;
WITH z -> arrayMap(x -> x + 1, z) AS f SELECT arrayJoin(arrayMap(x -> x + 1, a)) AS p, arrayJoin(f(a)) AS q FROM t ORDER BY ALL;
WITH z -> arrayMap(x -> x + 1, z) AS f
SELECT arrayJoin(f(arrayFilter(y -> y > 0, a))) AS p, arrayJoin(arrayMap(x -> x + 1, arrayFilter(y -> y > 0, a))) AS q FROM t ORDER BY ALL;
SELECT count() FROM (SELECT * REPLACE (arrayMap(x -> x + 1, a) AS a), arrayJoin(a), arrayJoin(arrayMap(x -> x + 1, t.a)) FROM t);
