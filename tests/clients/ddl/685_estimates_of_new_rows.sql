-- Rows that have just come are in the parts that system.parts shows. Other engines are not listed.
CREATE TABLE t (p UInt8, n UInt64) ENGINE = MergeTree PARTITION BY p ORDER BY n SETTINGS index_granularity = 4;
CREATE TABLE m (n UInt64) ENGINE = Memory;
EXPLAIN ESTIMATE SELECT * FROM t;
INSERT INTO t SELECT number % 2, number FROM numbers(16);
INSERT INTO t VALUES (2, 1);
INSERT INTO m VALUES (1);
EXPLAIN ESTIMATE SELECT * FROM t;
EXPLAIN ESTIMATE SELECT * FROM m;
EXPLAIN ESTIMATE SELECT n FROM t UNION ALL SELECT n FROM m;
