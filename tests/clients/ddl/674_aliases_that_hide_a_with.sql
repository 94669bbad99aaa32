-- An alias hides a WITH further out from the subqueries of its FROM: also one that only renames, and in a view.

CREATE TABLE t (k UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1), (2);
WITH 100 AS x SELECT * FROM (SELECT k AS x, y FROM (SELECT k, x AS y FROM t)) ORDER BY 1;
WITH 100 AS x SELECT * FROM (SELECT j AS x, y FROM (SELECT k AS j, x AS y FROM t)) ORDER BY 1;
WITH 100 AS x SELECT * FROM (SELECT t.k AS x, y FROM (SELECT k, x AS y FROM t) t) ORDER BY 1;
WITH 100 AS x, 5 AS z SELECT * FROM (SELECT z AS x, y FROM (SELECT x AS y FROM t));
WITH 100 AS x SELECT * FROM (SELECT j AS x, 7 AS j, y FROM (SELECT x AS y));
WITH 100 AS x SELECT * FROM (SELECT k AS x, y FROM (SELECT k, (SELECT x) AS y FROM t)) ORDER BY 1;
-- Where the subquery has not what it renames, it is passed over.
WITH 100 AS x SELECT * FROM (SELECT y AS x FROM (SELECT x + k AS y FROM t)) ORDER BY 1;
WITH 100 AS x SELECT * FROM (SELECT a.k AS x, y FROM (SELECT k, x AS y FROM t) a) ORDER BY 1;
WITH 100 AS x SELECT * FROM (SELECT j AS x, y FROM (SELECT x AS y FROM t) a, (SELECT 7 AS j) b);
WITH 100 AS x SELECT * FROM (SELECT x AS x, y FROM (SELECT x AS y, 1 AS x2 FROM t));
WITH 3 AS n SELECT * FROM (SELECT k AS n FROM (SELECT number AS k FROM numbers(n))) ORDER BY 1;
CREATE VIEW computed AS WITH 100 AS x SELECT * FROM (SELECT k + 1 AS x, y FROM (SELECT k, x AS y FROM t));
SELECT * FROM computed ORDER BY 1;
CREATE VIEW renamed AS WITH 100 AS x SELECT * FROM (SELECT k AS x, y FROM (SELECT k, x AS y FROM t));
SELECT * FROM renamed ORDER BY 1;
CREATE VIEW given AS WITH 100 AS x SELECT * FROM (SELECT k + {n:UInt8} AS x, y FROM (SELECT k, x AS y FROM t));
SELECT * FROM given(n = 5) ORDER BY 1;
