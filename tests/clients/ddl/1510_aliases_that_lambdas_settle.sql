-- Aliases that need each other mean in a lambda what the first of them that it names makes of them.
CREATE TABLE t (k UInt8, f UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 3), (3, 2);
SELECT least(k, f) AS k, greatest(k, f) AS f, arrayFilter(x -> x BETWEEN k AND f, [1, 2, 3]) AS v FROM t ORDER BY t.k;
SELECT f + 10 AS k, k + 100 AS f, arrayMap(x -> (k, f, k), [1]) AS v, arrayMap(x -> (f, k, f), [1]) AS w FROM t ORDER BY t.k;
-- Neither the query nor a lambda around has a part in it, and they keep their own.
SELECT (f, k) AS u, arrayMap(x -> (k, f), [1]) AS v, (k, f) AS w, f + 10 AS k, k + 100 AS f FROM t ORDER BY t.k;
SELECT f + 10 AS k, k + 100 AS f, arrayMap(x -> (k, arrayMap(y -> (f, k), [1]), f), [1]) AS v FROM t ORDER BY t.k;
-- A parameter hides one of them.
SELECT f + 10 AS k, k + 100 AS f, arrayMap(k -> (f, k, arrayMap(y -> f + y, [1])), [7]) AS v FROM t ORDER BY t.k;
-- Called by its name.
WITH x -> (f, k, x) AS g SELECT f + 10 AS k, k + 100 AS f, g(1) AS v, arrayMap(g, [1]) AS w FROM t ORDER BY t.k;
-- What an alias only renames is not settled by that.
WITH k AS f SELECT f AS k, arrayMap(x -> (k, f, k), [1]) AS v FROM t ORDER BY t.k;
-- ours: in a view a lambda with several aliases that name each other
CREATE VIEW v AS SELECT f + 10 AS k, k + 100 AS f, arrayMap(x -> (k, f), [1]) AS v FROM t;
