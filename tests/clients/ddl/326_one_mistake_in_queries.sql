-- Queries with one mistake each, beside their right neighbours.
CREATE TABLE t (a UInt8, b String, c Array(UInt8), f Float64) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES (1, 'x', [1], 1), (3, 'y', [1, 2], 2);

-- What is computed of whole rows has no parameter of the lambda around it, and does not take its own lambda's for that.
SELECT arrayMap(x -> (SELECT arrayMap(y -> x, [5])), [1]);
SELECT arrayMap(x -> (SELECT x + 1), [1]);
SELECT arrayMap(x -> (SELECT x + number), [1]) FROM numbers(1);
SELECT arrayMap(x -> exists(SELECT 1 FROM numbers(3) WHERE number = x), [1, 7]);
SELECT arrayMap(x -> (SELECT toTypeName(x)), [1]) AS r;
SELECT arrayMap(x -> x + (SELECT arrayMap(x -> x, [5])[1]), [1]) AS r;
SELECT arrayMap(x -> sum(a) OVER (PARTITION BY x), c) FROM t;
SELECT arrayMap(x -> rank() OVER (ORDER BY x), c) FROM t;
SELECT arrayMap(x -> sum(x), [1]);
SELECT arrayMap(x -> arrayJoin([x]), c) FROM t;

-- Joins.
SELECT 1 FROM t JOIN t AS s USING (a, a);
SELECT 1 FROM t JOIN t AS s USING (a + 1);
SELECT 1 FROM t ASOF JOIN t AS s ON t.a != s.a;
SELECT 1 FROM t ASOF JOIN t AS s ON t.a = s.a OR t.a > s.a;

-- Clauses.
SELECT a FROM t ORDER BY a, a WITH FILL;
SELECT a FROM t ORDER BY a WITH FILL, a;
SELECT a, b FROM t ORDER BY a INTERPOLATE (b);
SELECT a, f FROM t ORDER BY a WITH FILL INTERPOLATE (f AS sum(f));
SELECT TOP 1 a FROM t LIMIT 1;
SELECT a FROM t ORDER BY a LIMIT 1 WITH TIES BY a;
SELECT 1 FROM t GROUP BY ROLLUP(a) WITH CUBE;
SELECT 1 FROM t GROUP BY ROLLUP(a) WITH ROLLUP;
SELECT 1 FROM t GROUP BY GROUPING SETS ((a), (b)) WITH ROLLUP;
SELECT lower(b) RESPECT NULLS FROM t;
WITH RECURSIVE g AS (SELECT 1 AS n UNION ALL SELECT n, 2 FROM g WHERE 0) SELECT * FROM g;

-- Table functions.
SELECT * FROM numbers(count());
SELECT * FROM numbers(arrayJoin([1]));
SELECT * FROM values(rank() OVER ());
SELECT * FROM zeros(-1);
SELECT * FROM generateRandom('a Int8', 'x') LIMIT 0;
SELECT * FROM generateRandom('a Int8', 1, 1, 1, 1) LIMIT 0;
SELECT * FROM dictionary('nope');
SELECT * FROM format(CSV, 'a Int8, a Int8', '1,2');
SELECT * FROM null('a Int8, a Int8');
