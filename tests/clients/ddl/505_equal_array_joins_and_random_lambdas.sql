CREATE TABLE t (a Array(UInt8), m Map(String, UInt8)) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO t VALUES ([1, 2], {'p': 1, 'q': 2});
-- Which calls of arrayJoin are one.
SELECT arrayJoin(arrayMap(x -> x + 1, a)) AS p, arrayJoin(arrayMap(y -> y + 1, a)) AS q FROM t ORDER BY ALL;
SELECT arrayJoin(arrayMap(x -> x, a) AS own) AS p, arrayJoin(own) AS q, arrayJoin(arrayMap(x -> x, a)) AS r FROM t ORDER BY ALL;
WITH x -> x AS f SELECT arrayJoin(arrayMap(f, a)) AS p, arrayJoin(arrayMap(x -> x, a)) AS q FROM t ORDER BY ALL;
SELECT arrayJoin(m.keys) AS p, arrayJoin(mapKeys(m)) AS q FROM t ORDER BY ALL;
SELECT arrayJoin(a) AS p, arrayJoin(if(1, a, [])) AS q FROM t ORDER BY ALL;
SELECT arrayJoin(a) AS p, arrayJoin(if(1, a, [1000])) AS q FROM t ORDER BY ALL;
-- A random call that reads no parameter has one value for a row.
SELECT length(arrayDistinct(arrayMap(x -> rand64(), range(5)))) AS one, length(arrayDistinct(arrayMap(x -> rand64(x), range(5)))) AS five;
WITH rand64() AS r SELECT length(arrayDistinct(arrayMap(x -> r, range(5 + number)))) AS one FROM numbers(2);
SELECT uniqExact(a) FROM (SELECT arrayMap(x -> rand64(), range(5)) AS a FROM numbers(20));
SELECT count() FROM numbers(20) WHERE length(arrayDistinct(arrayMap(x -> rand64(), range(5)))) = 1;
SELECT max(length(arrayDistinct(arrayMap(x -> generateUUIDv4(), range(5))))) AS one FROM numbers(2);
SELECT uniqExact(v) FROM numbers(2) ARRAY JOIN arrayMap(x -> rand64(), range(5)) AS v;
