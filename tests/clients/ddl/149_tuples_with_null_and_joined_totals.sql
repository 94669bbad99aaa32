CREATE TABLE a (id UInt32, k Nullable(Int32), s LowCardinality(Nullable(String)), v Decimal(10, 2), e Enum8('a' = 1, 'b' = 2)) ENGINE = MergeTree ORDER BY id;
INSERT INTO a VALUES (1, 1, 'x', 1.5, 'a'), (2, NULL, NULL, -2.25, 'b'), (3, 3, 'z', 0, 'a'), (5, 1, '', 10, 'b');
CREATE TABLE u (i UInt8, x Tuple(Nullable(UInt8), UInt8), y Tuple(Nullable(UInt8), UInt8), n Nullable(Tuple(Nullable(UInt8), UInt8))) ENGINE = Memory;
INSERT INTO u VALUES (1, (NULL, 1), (NULL, 1), (NULL, 1)), (2, (NULL, 1), (NULL, 2), (NULL, 2)), (3, (1, 1), (NULL, 1), (NULL, 1)), (4, (1, 1), (1, 1), (1, 1)), (5, (1, 1), (1, 1), NULL);

-- To IS DISTINCT FROM, NULL is a value inside of tuples too.
SELECT x <=> y, x IS DISTINCT FROM y, x <=> n, n <=> n, n IS DISTINCT FROM y, x <=> NULL FROM u ORDER BY i;
SELECT (k, s) <=> (NULL, NULL), (k, s) IS DISTINCT FROM (1, 'x'), tuple(k) <=> tuple(NULL), (k, e) <=> (NULL, 'b'), (k, v) <=> (NULL, -2.25), (id, 1) <=> (2, 1) FROM a ORDER BY id;
SELECT (NULL, 1) <=> (NULL, 1), (NULL, 1) <=> (1, 1), ((NULL, 1), 2) <=> ((NULL, 1), 2), (nan, 1) <=> (nan, 1), (NULL, nan) <=> (NULL, nan), (toNullable(nan), 1) <=> (nan, 1);
SELECT (k, 1) <=> (1, 2, 3) FROM a;
SELECT l.id, r.id FROM a AS l, a AS r WHERE (l.k, l.s) <=> (r.k, r.s) ORDER BY ALL;
SELECT count() FROM u AS l JOIN u AS r ON l.x <=> r.y;
SELECT id, i FROM a JOIN u ON id = i AND (k, s) <=> (NULL, NULL);
-- To the other comparisons it is unknown, also in a tuple that may be NULL itself.
SELECT x = y, x != y, x < y, x = n, x != n, x < n, x >= n, n = n, (x.1, x.2) = n FROM u ORDER BY i;
SELECT (n, 1) = (n, 1), materialize((n, 1)) = materialize((toNullable(x), 1)) FROM u ORDER BY i;
SELECT nullIf(x, y), nullIf(x, (NULL, 1)), nullIf(x, (1, 1)), has([y], x), [x] = [y] FROM u ORDER BY i;
SELECT materialize((NULL, 1)) = materialize((1, 1)), materialize((NULL, 1)) < materialize((1, 1));

-- NULL among tuples behind IN.
SELECT (id, k) IN (NULL), (id, k) NOT IN (NULL), (id, k) IN ((1, 1), NULL), (id, k) NOT IN (NULL, (1, 1), (3, 3)), (id, k) IN [(1, 1), NULL], (id, k) IN [NULL], (id, k) IN (NULL, NULL), (id, k) IN (NULL, 1) FROM a ORDER BY id;
SELECT (k, s) IN (NULL), (k, s) IN ((1, 'x'), NULL), (k, s) IN (NULL, NULL), (k, [1]) IN (NULL, [1]), tuple(k) IN (tuple(1), NULL), k IN (NULL, 3) FROM a ORDER BY id SETTINGS transform_null_in = 1;
SELECT t IN (NULL), t IN ((2, 1), NULL), t NOT IN ((2, 1)) FROM (SELECT id, nullIf((id, 1), (1, 1)) AS t FROM a) ORDER BY id;
SELECT t IN (NULL), t IN ((2, 1), NULL), t NOT IN ((2, 1)) FROM (SELECT id, nullIf((id, 1), (1, 1)) AS t FROM a) ORDER BY id SETTINGS transform_null_in = 1;
SELECT (id, k) IN (NULL, NULL, NULL) FROM a;
SELECT () IN (()), () NOT IN (()), () IN ((), ()), materialize(()) IN (()), () IN (NULL);
SELECT 0 IN system.one, 1 IN system.one;

-- The key of a FULL JOIN whose default holds NULL.
SELECT x, i, j FROM (SELECT x, i FROM u WHERE i = 3) AS l FULL JOIN (SELECT y AS x, i AS j FROM u WHERE i = 2) AS r USING x ORDER BY i;
SELECT x FROM (SELECT (NULL, 1) AS x) AS l FULL JOIN (SELECT (NULL, 2) AS x) AS r USING x ORDER BY x.2;
SELECT x FROM (SELECT (1, 'a') AS x) AS l FULL JOIN (SELECT (2, 'b') AS x) AS r USING x ORDER BY x;

-- NATURAL JOIN has the common columns in the order of the left tables.
SELECT * FROM (SELECT 4 AS z, 3 AS r, 1 AS p, 2 AS q) AS x NATURAL JOIN (SELECT 2 AS q, 9 AS y, 1 AS p, 3 AS r) AS y;
SELECT * FROM (SELECT 4 AS z, 3 AS r, 1 AS p, 2 AS q) AS x NATURAL RIGHT JOIN (SELECT 2 AS q, 9 AS y, 1 AS p, 3 AS r) AS y;
SELECT * FROM (SELECT 4 AS z, 3 AS r, 1 AS p) AS x NATURAL JOIN (SELECT 2 AS q, 9 AS y, 1 AS p) AS y NATURAL JOIN (SELECT 9 AS y, 3 AS r, 2 AS q, 4 AS z, 1 AS p) AS w;

-- Aliases in ON are the query's.
SELECT z, i FROM a JOIN u ON (id + 1 AS z) = i ORDER BY ALL;
SELECT id FROM a JOIN u ON id + 1 = (i AS z) AND z > 3 ORDER BY ALL;
SELECT z, id FROM a LEFT JOIN u ON id + 1 = (i AS z) ORDER BY ALL SETTINGS join_use_nulls = 1;
SELECT id, i FROM a FULL JOIN u ON (id = i AS met) WHERE met ORDER BY ALL;
SELECT id FROM a JOIN u ON (a.id + 2 AS id) = i ORDER BY 1;

-- The totals of joined subqueries stand side by side.
SELECT * FROM (SELECT id, count() AS c FROM a GROUP BY id WITH TOTALS) AS l LEFT JOIN (SELECT id, sum(v) AS z FROM a WHERE id > 1 GROUP BY id WITH TOTALS) AS r USING id ORDER BY id;
SELECT id, z / c FROM (SELECT id, count() AS c FROM a GROUP BY id WITH TOTALS) AS l ANY LEFT JOIN (SELECT id, sum(v) AS z FROM a WHERE id > 1 GROUP BY id WITH TOTALS) AS r USING id ORDER BY id LIMIT 1;
SELECT * FROM (SELECT id, count() AS c FROM a GROUP BY id WITH TOTALS) AS l LEFT JOIN (SELECT id, sum(v) AS z FROM a WHERE id > 1 GROUP BY id WITH TOTALS) AS r ON l.id = r.id ORDER BY 1 SETTINGS join_use_nulls = 1;
SELECT * FROM (SELECT id, count() AS c FROM a WHERE id < 3 GROUP BY id WITH TOTALS) AS l FULL JOIN (SELECT id, sum(v) AS z FROM a WHERE id > 1 GROUP BY id WITH TOTALS) AS r USING id ORDER BY id;
SELECT * FROM (SELECT id, count() AS c FROM a WHERE id < 3 GROUP BY id WITH TOTALS) AS l FULL JOIN (SELECT id, sum(v) AS z FROM a WHERE id > 1 GROUP BY id) AS r USING id ORDER BY id SETTINGS join_use_nulls = 1;
SELECT * FROM (SELECT id, count() AS c FROM a GROUP BY id WITH TOTALS) AS l LEFT JOIN (SELECT id, sum(v) AS z FROM a GROUP BY id) AS r USING id LEFT JOIN (SELECT id, max(k) AS m FROM a GROUP BY id WITH TOTALS) AS q USING id ORDER BY id;
SELECT * FROM (SELECT id FROM a) AS l LEFT JOIN (SELECT id, sum(v) AS z FROM a WHERE id > 1 GROUP BY id WITH TOTALS) AS r USING id ORDER BY id SETTINGS join_use_nulls = 1;
SELECT * FROM (SELECT id, count() AS c FROM a GROUP BY id WITH TOTALS) AS l LEFT JOIN (SELECT id, v FROM a WHERE id > 1) AS r USING id ORDER BY id SETTINGS join_use_nulls = 1;
-- ours: JOIN of a subquery WITH TOTALS as the left table
SELECT * FROM (SELECT id, count() AS c FROM a GROUP BY id WITH TOTALS) AS l LEFT JOIN (SELECT id, sum(v) AS z FROM a GROUP BY id WITH TOTALS) AS r ON l.id = r.id AND r.id > 2 ORDER BY 1;
