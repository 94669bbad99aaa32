-- What a subquery does not know is looked for in the nearest query around it.
CREATE TABLE t (a Int64, c Int64, r Array(Int64)) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES (1, 5, [1, 2]), (2, 3, [30]), (7, 2, []);
CREATE TABLE u (k Int64, d Int64) ENGINE = MergeTree ORDER BY k;
INSERT INTO u VALUES (1, 100), (2, 200), (3, 300);

-- Its column hides an alias further out, but not one of its own.
WITH 2 AS c SELECT * FROM (SELECT a FROM t WHERE EXISTS (SELECT 1 FROM u WHERE k = c)) ORDER BY a;
WITH 2 AS c, w AS (SELECT a, (SELECT max(d) FROM u WHERE k = c) AS most FROM t) SELECT * FROM w ORDER BY a;
WITH 2 AS c, c + 1 AS m SELECT * FROM (SELECT a, (SELECT m) AS next FROM t) ORDER BY a;
SELECT 2 AS c, (SELECT count() FROM t WHERE EXISTS (SELECT 1 FROM u WHERE k = c)) AS found;
WITH 5 AS e SELECT * FROM (SELECT e, (SELECT e + 1) AS next FROM t ARRAY JOIN r AS e) ORDER BY next;
WITH 2 AS c SELECT a, (SELECT max(d) FROM u WHERE k = c) AS most FROM t ORDER BY a;
WITH x -> x + 1 AS c SELECT * FROM (SELECT a, (SELECT c(1)) AS two FROM t) ORDER BY a;

-- The alias that holds the subquery is not meant there.
SELECT a, (SELECT max(d) FROM u WHERE k = c) AS c FROM t ORDER BY a;
WITH (SELECT max(d) FROM u WHERE k = c) AS c SELECT a, c FROM t ORDER BY a;
WITH 2 AS n SELECT * FROM (SELECT (SELECT max(d) + n FROM u) AS n);
WITH 2 AS n SELECT * FROM (WITH (SELECT n + 1) AS n SELECT n, (SELECT n) AS again);
SELECT 2 AS n, (SELECT (SELECT n + 1) AS n) AS m;
WITH 2 AS n SELECT * FROM (SELECT a, a IN (SELECT n) AS n FROM t) ORDER BY a;
WITH 2 AS n, w AS (SELECT n AS k) SELECT * FROM (SELECT (SELECT k + 1 FROM w) AS n);
SELECT (SELECT x + 1) AS x;
CREATE VIEW v AS SELECT a, (SELECT max(d) FROM u WHERE k = c) AS c FROM t;
SELECT * FROM v ORDER BY a;

-- A parameter of a lambda hides one alias, and the others may still need each other through it.
WITH arrayMap(x -> x + 1, r) AS x SELECT a, x AS r FROM t ORDER BY a;
WITH arrayMap(x -> x + c, r) AS x SELECT a, x AS c FROM t ORDER BY a;
SELECT arrayMap(x -> x + 1, r) AS y, arraySum(y) AS x, arrayJoin([1, 2]) AS e FROM t ORDER BY a, e;

-- Where columns come first they do so for subqueries too, and the items of ARRAY JOIN are columns.
SET prefer_column_name_to_alias = 1;
SELECT a, c + 1 AS c FROM t WHERE EXISTS (SELECT 1 FROM u WHERE k = c) ORDER BY a;
WITH 2 AS c SELECT a, (SELECT max(d) FROM u WHERE k = c) AS most FROM t ORDER BY a;
SELECT e + 1 AS e FROM t ARRAY JOIN r AS e WHERE e > 1 ORDER BY e;
SELECT sum(e) AS e FROM t ARRAY JOIN r AS e WHERE e > 1;
SELECT a AS c, c AS a, arrayJoin(r) AS e FROM t WHERE a < 2 ORDER BY e;
SET prefer_column_name_to_alias = 0;
CREATE VIEW found AS WITH 2 AS c SELECT * FROM (SELECT a FROM t WHERE EXISTS (SELECT 1 FROM u WHERE k = c));
SELECT * FROM found ORDER BY a;
