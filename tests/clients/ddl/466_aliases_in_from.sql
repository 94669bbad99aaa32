-- The aliases of a SELECT in the subqueries of its FROM.
CREATE TABLE t (id UInt64, v String, n Nullable(Int32), d Date) ENGINE = MergeTree ORDER BY id;
INSERT INTO t VALUES (1, 'a', NULL, '2020-01-01'), (2, 'b', 5, '2020-02-01'), (3, 'a', -1, '2021-01-01');
CREATE TABLE u (id UInt32, w String, k Int64) ENGINE = MergeTree ORDER BY id;
INSERT INTO u VALUES (1, 'a', 10), (1, 'c', 11), (3, 'd', 30), (4, 'e', 40);
SELECT 3 AS x, y FROM (SELECT x + 1 AS y);
SELECT 3 AS x, t.id FROM t JOIN (SELECT id FROM u WHERE id = x) AS z USING id;
SELECT id AS x FROM (SELECT id FROM u WHERE x = 3);
SELECT y FROM (SELECT x AS y) WHERE (3 AS x) > 0;
WITH c AS (SELECT x + 1 AS y) SELECT 3 AS x, y FROM c;
SELECT 3 AS x, y FROM (SELECT x + 1 AS x, x AS y);
SELECT 1 AS x, x + 1 AS z, y FROM (SELECT 10 AS x, z AS y);
SELECT 3 AS x, y FROM (SELECT (SELECT x) AS y);
SELECT 2 AS x, y FROM (SELECT number AS y FROM numbers(x));
SELECT 2 AS x, y FROM (SELECT number AS y FROM numbers(5) LIMIT x);
SELECT (1, 3) AS x, y FROM (SELECT id AS y FROM u WHERE id IN x) ORDER BY y;
SELECT 1 AS a, 2 AS b, y FROM (SELECT 3 AS b, y FROM (SELECT a + b AS y));
CREATE VIEW above AS SELECT 3 AS x, y FROM (SELECT x + 1 AS y);
SELECT * FROM above;
-- The nearer one counts.
WITH 1 AS x SELECT * FROM (SELECT 2 AS x, y FROM (SELECT x AS y));
WITH 1 AS x SELECT * FROM (SELECT x + 5 AS x, y FROM (SELECT x AS y));
SELECT 1 AS x, (SELECT y FROM (SELECT 2 AS x, y FROM (SELECT x AS y)));
SELECT id FROM t WHERE EXISTS (SELECT 'c' AS v FROM (SELECT k FROM u WHERE w = v)) ORDER BY id;
-- What they do not hide.
SELECT 7 AS id, y FROM (SELECT id AS y FROM t) ORDER BY y;
WITH 1 AS x SELECT * FROM (SELECT q.k AS x FROM (SELECT k FROM u WHERE id = x) AS q) ORDER BY x;
WITH z -> z + 1 AS f SELECT * FROM (SELECT sum(y) AS f FROM (SELECT f(1) AS y));
SELECT count() AS q FROM (SELECT id FROM t AS q WHERE EXISTS (SELECT 1 FROM u WHERE u.id = q.id));
SELECT sum(x) AS x FROM (SELECT x FROM u);
SELECT 3 AS x, y FROM (SELECT x AS y) SETTINGS enable_global_with_statement = 0;
