-- Scopes of names and lambdas, USING by aliases of the list, and constants beside joined totals.
CREATE TABLE t (id UInt64, v String, n Nullable(Int32), l LowCardinality(String), a Array(UInt8), tp Tuple(x UInt8, y String), m Map(String, UInt8)) ENGINE = MergeTree ORDER BY id;
INSERT INTO t VALUES (0,'a',NULL,'x',[1,2],(1,'p'),{'k':1}),(1,'b',1,'y',[],(2,'q'),{}),(2,'b',2,'x',[3],(3,'r'),{'k':2,'j':3});
CREATE TABLE u (id UInt32, w LowCardinality(Nullable(String)), n Int8) ENGINE = Memory;
INSERT INTO u VALUES (1,'b',1),(2,NULL,-1),(3,'c',2);

-- A count that the table knows is one of each set.
SELECT count() FROM t GROUP BY GROUPING SETS ((), ());
SELECT count() FROM u GROUP BY GROUPING SETS (());
SELECT count() FROM t;

-- ARRAY JOIN hides the items of an earlier one.
SELECT x FROM system.one ARRAY JOIN [[1, 2]] AS x ARRAY JOIN x;
SELECT x, y FROM system.one ARRAY JOIN [[1, 2]] AS x ARRAY JOIN x AS y;
SELECT x, y FROM system.one ARRAY JOIN [[1, 2]] AS x ARRAY JOIN x, x AS y;
SELECT x FROM (SELECT [[[1, 2], [3]]] AS a) ARRAY JOIN a AS x ARRAY JOIN x ARRAY JOIN x;
SELECT a, x FROM (SELECT [[1, 2], []] AS a) ARRAY JOIN a AS x LEFT ARRAY JOIN x;
SELECT x FROM system.one ARRAY JOIN [map(1, 2)] AS x ARRAY JOIN x WHERE x.1 = 1;
SELECT q.b FROM (SELECT [1] AS `n.a`, [['a', 'b']] AS `n.b`) ARRAY JOIN n AS q ARRAY JOIN q.b;

-- And the arrays of a query around.
WITH [1, 2] AS c SELECT * FROM (SELECT c, c AS d, [1, 2] FROM system.one ARRAY JOIN c);
WITH [1, 2] AS c SELECT * FROM (SELECT c, e FROM system.one ARRAY JOIN c AS e);
WITH arrayMap(x -> x, a) AS c SELECT * FROM (SELECT c FROM t ARRAY JOIN c) ORDER BY 1;
WITH [1, 2] AS c SELECT (SELECT groupArray(c) FROM system.one ARRAY JOIN c) AS r;
WITH [1, 2] AS c SELECT c FROM system.one ARRAY JOIN c;

-- Parts of a column that an alias hides.
SELECT tp.x, tp.y AS tp FROM t ORDER BY id;
SELECT tp.x, CAST(tuple(9), 'Tuple(z UInt8)') AS tp, tp.z FROM t ORDER BY id;
SELECT tp.x, CAST(tuple(9), 'Tuple(x UInt8)') AS tp FROM t ORDER BY id;
SELECT a.size0, 1 AS a FROM t ORDER BY id;
SELECT tp.q, 1 AS tp FROM t;

-- Lambdas that are written as calls.
SELECT arrayMap(lambda(tuple(x), x + 1), [1, 2]), arrayFilter(lambda((x, y), x > y), [1, 2], [1, 1]);
WITH lambda(tuple(x), x + 1) AS f SELECT f(1);
WITH x -> x + 1 AS lambda SELECT lambda(1);
SELECT * APPLY lambda(tuple(x), x + 1) FROM numbers(1);
SELECT lambda(tuple(x), x);
SELECT formatQuerySingleLine('SELECT f(a, lambda(tuple(x), x + 1)), f(1, lambda((x, y), x)), f(lambda(tuple(), 1))') AS q;

-- Arguments of lambdas that are called by name.
WITH (x, y) -> x + y AS f SELECT f(*) FROM (SELECT 1 AS a, 2 AS b);
WITH (x, y) -> x + y AS f SELECT f(untuple((1, 2))) AS r;
WITH (x, y) -> x + y AS f SELECT f(*) FROM numbers(1);
WITH (f, x) -> f(x) AS g, x -> x + 1 AS h SELECT g(h, 1);
WITH (x, f) -> arrayMap(f, x) AS g, x -> x + 1 AS h SELECT g([1], h);
WITH x -> x + 1 AS id SELECT id(id) FROM t ORDER BY 1;

WITH RECURSIVE r AS (SELECT 1 AS n UNION ALL SELECT number FROM numbers(5) WHERE number - 1 IN r) SELECT * FROM r ORDER BY n;

-- Constants of a table that is joined to totals have their values there.
SELECT * FROM (SELECT 1 a, number FROM numbers(2)) x CROSS JOIN (SELECT count() d FROM t WITH TOTALS) y ORDER BY ALL;
SELECT * FROM (SELECT 3 a, 'k' k) x JOIN (SELECT id, count() d FROM t GROUP BY id WITH TOTALS) y ON a = id + 1;
SELECT * FROM (SELECT toUInt64(7) d, 'k' k) x FULL JOIN (SELECT count() d FROM t WITH TOTALS) y USING d ORDER BY ALL;
SELECT * FROM (SELECT count() d FROM t WITH TOTALS) y LEFT JOIN (SELECT number d, 'k' k FROM numbers(2)) x USING d;
SELECT * FROM (SELECT count() d FROM t WITH TOTALS) y LEFT JOIN (SELECT number d, 'k' k FROM numbers(5)) x USING d SETTINGS join_use_nulls = 1;
SELECT * FROM (SELECT id, count() d FROM t GROUP BY id WITH TOTALS) y LEFT JOIN (SELECT toUInt64(1) e, 'k' k) x ON id = e ORDER BY ALL;
SELECT * FROM (SELECT 1 a) x, (SELECT 2 b) z, (SELECT count() d FROM t WITH TOTALS) y;
SELECT * FROM (SELECT 1 a, number n FROM numbers(1)) x LEFT JOIN (SELECT count() d FROM t WITH TOTALS) y ON n = d LEFT JOIN (SELECT 2 b, number m FROM numbers(1)) z ON n = m;
SELECT * FROM (SELECT materialize(1) a, [2] b) x, (SELECT count() d FROM t WITH TOTALS) y;

-- USING by aliases of the list.
SELECT v AS w FROM t JOIN u USING w;
SELECT t.id + 1 AS id, u.id FROM t JOIN u USING id ORDER BY ALL;
SET analyzer_compatibility_join_using_top_level_identifier = 1;
SELECT v AS w FROM t JOIN u USING w;
SELECT t.id + 1 AS id, u.id FROM t JOIN u USING id ORDER BY ALL;
SELECT id + 1 AS id, t.id, u.id FROM t JOIN u USING id ORDER BY ALL;
SELECT id + 2 AS id, t.id, u.id FROM t FULL JOIN u USING id ORDER BY ALL;
SELECT t.id + 2 AS id, t.id, u.id FROM t FULL JOIN u USING id ORDER BY ALL SETTINGS join_use_nulls = 1;
SELECT t.id + 2 AS id, * FROM (SELECT id FROM t) t JOIN u USING id ORDER BY 1;
SELECT (t.id + 1 AS id) + 1 AS r, u.id FROM t JOIN u USING id ORDER BY ALL;
SELECT 1 AS id, u.id FROM system.one t RIGHT JOIN u USING id ORDER BY ALL;
WITH t.id + 1 AS id SELECT u.id FROM t JOIN u USING id ORDER BY ALL;
SELECT u.id AS id FROM t JOIN u USING id;
SELECT max(id) AS id FROM t JOIN u USING id;
SET analyzer_compatibility_join_using_top_level_identifier = 0;

-- The tuple of a lambda's parameters is no call of its own.
SELECT arrayMap(lambda(tuple(x) OVER (), x), [1]);
SELECT arrayMap(lambda(tuple(1)(x), x), [1]);
SELECT arrayMap(lambda(tuple(x) IGNORE NULLS, x), [1]);

-- To nullIn NULL is a value among members that are computed, but not among constants.
SELECT nullIn(z, (n, NULL)), notNullIn(z, (n, NULL)), nullIn(z, (n, 5)), nullIn(n, (z, NULL)), nullIn(z, (z, 7)), nullIn((z, 1), ((n, 1), (NULL, 1))), nullIn(z, [n, NULL]), nullIn(z, z) FROM (SELECT number AS n, nullIf(number, 1) AS z FROM numbers(3)) ORDER BY n;
SELECT nullIn(z, (1, NULL)), z IN (n, NULL), n IN (1, 1, n + 1), (n, 1) IN ((1, n), (2, 1)) FROM (SELECT number AS n, nullIf(number, 1) AS z FROM numbers(3)) ORDER BY n;

-- The elements of a long tuple have the types that those of a short one have.
SELECT untuple((1, NULL, toLowCardinality('a'), toLowCardinality(toString(n)), n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n, n)) AS t FROM (SELECT number AS n FROM numbers(1));

-- A long tuple is a key as a short one is.
SELECT untuple((number + 0, number + 1, number + 2, number + 3, number + 4, number + 5, number + 6, number + 7, number + 8, number + 9, number + 10, number + 11, number + 12, number + 13, number + 14, number + 15, number + 16, number + 17, number + 18, number + 19, number + 20, number + 21, number + 22, number + 23, number + 24, number + 25, number + 26, number + 27, number + 28, number + 29, number + 30, number + 31, number + 32, number + 33, number + 34, number + 35, number + 36, number + 37, number + 38, number + 39, number + 40, number + 41, number + 42, number + 43, number + 44, number + 45, number + 46, number + 47, number + 48, number + 49, number + 50, number + 51, number + 52, number + 53, number + 54, number + 55, number + 56, number + 57, number + 58, number + 59, number + 60, number + 61, number + 62, number + 63, number + 64, number + 65, number + 66, number + 67, number + 68, number + 69, number + 70, number + 71, number + 72, number + 73, number + 74, number + 75, number + 76, number + 77, number + 78, number + 79, number + 80, number + 81, number + 82, number + 83, number + 84, number + 85, number + 86, number + 87, number + 88, number + 89, number + 90, number + 91, number + 92, number + 93, number + 94, number + 95, number + 96, number + 97, number + 98, number + 99, number + 100, number + 101, number + 102, number + 103, number + 104, number + 105, number + 106, number + 107, number + 108, number + 109, number + 110, number + 111, number + 112, number + 113, number + 114, number + 115, number + 116, number + 117, number + 118, number + 119) AS t), count() AS n FROM numbers(1) GROUP BY t;
