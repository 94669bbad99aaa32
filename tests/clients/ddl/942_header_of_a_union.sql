-- A UNION shows the type of its first query where ClickHouse takes that for equal to the common one.
CREATE TABLE t (d Decimal(10, 2), n SimpleAggregateFunction(sum, UInt64), a Array(Nullable(Decimal(10, 2))), p Point) ENGINE = Memory;
INSERT INTO t VALUES (1.5, 1, [1.5], (1, 2));
-- unordered
SELECT * FROM t UNION ALL SELECT 0, 2, [0], (3, 4);
-- unordered
SELECT 0, 2 UNION ALL SELECT d, n FROM t;
-- unordered
SELECT d, n FROM t UNION ALL SELECT 0, 2 UNION ALL SELECT NULL, NULL;
SELECT d, n FROM t EXCEPT SELECT 0, 2;
SELECT max(d), max(n) FROM (SELECT d, n FROM t UNION ALL SELECT 0, 2);
CREATE TABLE u ENGINE = Memory AS SELECT d, n FROM t UNION ALL SELECT 0, 2;
SELECT * FROM u ORDER BY d;
CREATE VIEW v AS SELECT d, n FROM t UNION ALL SELECT 4000000000, 2;
SELECT * FROM v ORDER BY d;
-- So do queries that hand its columns on as they are. What they compute, and a table that is made of them, go by the common type.
SELECT d, n, d AS e, toTypeName(d), materialize(d), [d] FROM (SELECT d, n FROM t UNION ALL SELECT 0, 2) ORDER BY d;
SELECT DISTINCT * FROM (SELECT d, d AS e, n FROM (SELECT d, n FROM t UNION ALL SELECT 4000000000, 2) WHERE d > 0) ORDER BY d LIMIT 5;
SELECT d, n, count() FROM (SELECT d, n FROM t UNION DISTINCT SELECT 0, 2) GROUP BY d, n WITH TOTALS ORDER BY d SETTINGS extremes = 1;
SELECT d, n, sum(d) OVER () FROM (SELECT d, n FROM t UNION ALL SELECT 0, 2) ORDER BY d;
WITH c AS (SELECT d, n FROM t UNION ALL SELECT 0, 2) SELECT * FROM numbers(3) AS b LEFT JOIN c ON c.n = b.number ORDER BY number;
WITH c AS (SELECT d, n FROM t UNION ALL SELECT 0, 2) SELECT * FROM numbers(3) AS b LEFT JOIN c ON c.n = b.number ORDER BY number SETTINGS join_use_nulls = 1;
SELECT * FROM (SELECT * FROM (SELECT d, n FROM t UNION ALL SELECT 0, 2) UNION ALL SELECT 0, 3) ORDER BY n;
SELECT * FROM (SELECT d, n FROM t EXCEPT SELECT 0, 2);
SELECT (SELECT d FROM (SELECT d, n FROM t UNION ALL SELECT 0, 2) ORDER BY d LIMIT 1) AS x;
DESCRIBE (SELECT * FROM (SELECT d, n FROM t UNION ALL SELECT 0, 2));
CREATE VIEW around AS SELECT * FROM (SELECT d, n FROM t UNION ALL SELECT 0, 2);
DESCRIBE around;
SELECT * FROM around ORDER BY d;
CREATE TABLE made ENGINE = Memory AS SELECT * FROM (SELECT d, n FROM t UNION ALL SELECT 0, 2);
SELECT * FROM made ORDER BY d;
SELECT d, n, count() FROM (SELECT d, n FROM t UNION ALL SELECT 0, 2) GROUP BY ROLLUP(d, n) ORDER BY ALL SETTINGS group_by_use_nulls = 1;
