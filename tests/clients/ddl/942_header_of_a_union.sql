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
