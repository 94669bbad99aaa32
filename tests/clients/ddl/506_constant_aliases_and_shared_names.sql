CREATE TABLE a (k UInt8, c UInt8 ALIAS 7, d UInt16 ALIAS k + 7) ENGINE = MergeTree ORDER BY k;
INSERT INTO a VALUES (1);
-- A constant ALIAS is one in a row without a partner too.
SELECT number, c, d FROM numbers(2) AS n LEFT JOIN a ON n.number = a.k ORDER BY 1;
SELECT number, c, d FROM a RIGHT JOIN numbers(2) AS n ON n.number = a.k ORDER BY 1 SETTINGS join_use_nulls = 1;
SELECT number FROM numbers(2) AS n LEFT JOIN a ON n.number = a.k WHERE c = 7 ORDER BY 1;
CREATE TABLE t (k UInt8, m Map(String, UInt8), n Nested(x UInt8, y String)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, {'p': 1}, [1, 2], ['a', 'b']);
SELECT n, r.n, r.n.x FROM t AS l JOIN t AS r ON l.k = r.k ARRAY JOIN r.n ORDER BY 3;
SELECT l.n FROM t AS l JOIN t AS r ON l.k = r.k ARRAY JOIN r.n;
SELECT n.* FROM t ARRAY JOIN t.n ORDER BY ALL;
-- ours: beside ARRAY JOIN of single columns
SELECT n.* FROM t ARRAY JOIN n.x;
-- ours: a table and also a value
SELECT m.* FROM t AS m;
-- ours: a table and also a value
SELECT n.COLUMNS('x|k') FROM t AS n;
-- ours: share a name with a dot
SELECT * FROM t AS l NATURAL JOIN t AS r;
-- ours: a name twice
WITH w (x, x) AS (SELECT 1, 2) SELECT * FROM w;
-- ours: in its own step
WITH RECURSIVE r AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM r WHERE n < 3 AND EXISTS (SELECT 1 FROM r)) SELECT * FROM r;
-- ours: in its own step
WITH RECURSIVE r AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM r WHERE n < 3 AND (SELECT n FROM r) = 1) SELECT * FROM r;
WITH RECURSIVE r AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM r WHERE n < 3 AND n IN (SELECT n FROM r)) SELECT *, (SELECT count() FROM r) AS c FROM r;
-- ours: under aggregate_functions_null_for_empty
SELECT toTypeName(quantilesState(0.5)(k)) FROM t SETTINGS aggregate_functions_null_for_empty = 1;
-- ours: a view with parameters
CREATE VIEW v (x) AS SELECT number AS y FROM numbers({n:UInt8});
