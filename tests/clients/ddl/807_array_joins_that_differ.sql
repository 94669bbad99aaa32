-- Arrays whose lambdas have other names of parameters are joined each by itself.

CREATE TABLE t (k Int16, a Array(UInt8)) ENGINE = Memory;
INSERT INTO t VALUES (1, [1, 2]);
SELECT count() FROM (WITH b -> arrayMap(x -> x + 1, b) AS f SELECT arrayJoin(f(a)), arrayJoin(arrayMap(y -> y + 1, a)) FROM t);
SELECT count() FROM (WITH x -> x + 1 AS f SELECT arrayJoin(arrayMap(f, a)), arrayJoin(arrayMap(x -> x + 1, a)) FROM t);
SELECT count() FROM (WITH x -> x + 1 AS f SELECT arrayJoin(arrayMap(f, a)), arrayJoin(arrayMap(y -> y + 1, a)) FROM t);
SELECT count() FROM (WITH z -> z + 1 AS f SELECT arrayJoin(arrayMap(x -> f(x), a)), arrayJoin(arrayMap(x -> x + 1, a)) FROM t);
SELECT count() FROM (SELECT arrayJoin(arrayMap(toString, a)), arrayJoin(arrayMap(x -> toString(x), a)) FROM t);
SELECT count() FROM (SELECT arrayJoin(arrayMap(toString, a)), arrayJoin(arrayMap(toString, a)) FROM t);
SELECT count() FROM (SELECT arrayJoin(arrayMap(x -> x, arrayMap(x -> x, a))), arrayJoin(arrayMap(x -> x, arrayMap(y -> y, a))) FROM t);
SELECT count() FROM (SELECT arrayJoin(arrayMap((x, y) -> x, a, a)), arrayJoin(arrayMap((y, x) -> y, a, a)) FROM t);
SELECT count() FROM (SELECT arrayJoin(arrayMap(x -> x, [1, 2])), arrayJoin(arrayMap(y -> y, [1, 2])) FROM t);
SELECT count() FROM (SELECT arrayJoin(if(1, a, arrayMap(x -> x, a))), arrayJoin(if(1, a, arrayMap(y -> y, a))) FROM t);
SELECT count() FROM (SELECT arrayJoin(arrayMap((x, y) -> x, arrayZip(a, a))), arrayJoin(arrayMap((x, z) -> x, arrayZip(a, a))) FROM t);
SELECT arrayJoin(arrayMap(x -> x, a)) k, count() FROM t GROUP BY arrayJoin(arrayMap(x -> x, a)) ORDER BY k;

-- A branch that is never taken repeats the rows where it has another type, also if it compares a number with a text that is none.
SELECT if(1, 300, arrayJoin([1, 2]) = 1 AND k = 'x') FROM t;
SELECT if(1, true, arrayJoin([1, 2]) = 'x') FROM t;
SELECT if(1, 1, if(k = 'x', arrayJoin([1, 2]), 300)) AS x FROM t;
SELECT if(1, 1, if(arrayJoin([1, 2]) = 'x', 1, 300)) AS x FROM t;
SELECT if(1, 1, arrayJoin(a) + (k = 'x')) AS x FROM t;
SELECT if(1, 1, length(arrayJoin(arrayFilter(x -> x = 'a', [toString(k), 'a', 'a']))) + (k = 'x')) AS x FROM t;
SELECT if(1, 1, (k = 'x') + (toString(k) = '1' AS one) + arrayJoin(range(one + 2))) AS x FROM t;
