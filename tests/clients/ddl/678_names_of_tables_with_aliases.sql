-- The names of columns that are written with the own name of a table, beside other tables.

CREATE TABLE t (k UInt8, x UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 5);
CREATE TABLE w (k UInt8, y UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO w VALUES (1, 6);
SELECT t.k, u.k, t.x, u.x, k FROM t JOIN t AS u USING k;
SELECT t.k, t.x, u.k FROM t AS u JOIN t USING k;
SELECT ddl.t.k, ddl.t.x FROM t JOIN t AS u USING k;
SELECT a.k, u.k, a.x FROM t AS a JOIN t AS u USING k;
SELECT t.k, u.k FROM t JOIN t AS u ON t.k = u.k;
WITH c AS (SELECT * FROM t) SELECT c.k, c.x FROM c JOIN c AS u USING k;
SELECT t.k, t.x FROM t AS a JOIN w USING k;
SELECT t.k, t.x FROM t AS a RIGHT JOIN w USING k;
SELECT t.k, t.x, w.k, w.y FROM t AS a JOIN w AS b ON a.k = b.k;
SELECT t.k, t.x, w.k, w.y FROM t AS a, w AS b, numbers(1) AS n;
SELECT t.x, 1 AS x FROM t AS a, w;
CREATE VIEW v AS SELECT x + y AS s FROM (SELECT t.x, w.y FROM t AS a JOIN w AS b USING k);
SELECT * FROM v;
