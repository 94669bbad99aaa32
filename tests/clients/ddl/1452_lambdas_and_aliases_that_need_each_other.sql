-- Each lambda settles such aliases once more: the second that it names may be the column, or be computed twice.
CREATE TABLE t (a UInt64, b UInt64) ENGINE = Memory;
INSERT INTO t VALUES (1, 10);
WITH b * 2 AS x SELECT x AS b, arrayMap(i -> (x, b), [1]) AS v FROM t;
WITH b * 2 AS x SELECT x AS b, arrayMap(i -> (b, x), [1]) AS v FROM t;
SELECT a + 1 AS b, b + 100 AS a FROM t WHERE arrayExists(i -> a > b, [1]);
WITH arrayMap(i -> arrayMap(j -> a + b, [1]), [1]) AS v SELECT a + 1 AS b, b + 100 AS a, v FROM t;
-- Through another alias.
WITH b * 2 AS x SELECT x AS b, x + b AS y, arrayMap(i -> y, [1]) AS v FROM t;
SELECT a + 1 AS b, b + 100 AS a, b + a AS y, y * 2 AS z, arrayMap(i -> z, [1]) AS v FROM t;
-- Each lambda names one.
WITH b * 2 AS x SELECT x AS b, x + a AS y, arrayMap(i -> y, [1]) AS v FROM t;
WITH b * 2 AS x SELECT x AS b, arrayMap(i -> (x, x), [1]) AS v, arrayMap(i -> b + a, [1]) AS w FROM t;
WITH b * 2 AS x SELECT x AS b, arrayMap(i -> (x, arrayMap(j -> b, [1])), [1]) AS v FROM t;
SELECT a + 1 AS b, b + 100 AS a, arrayMap(i -> a, [1]) AS v, arrayMap(i -> b, [1]) AS w FROM t;
-- They do not need each other.
SELECT a + 1 AS x, x * 2 AS y, arrayMap(i -> x + y, [1]) AS v FROM t;
