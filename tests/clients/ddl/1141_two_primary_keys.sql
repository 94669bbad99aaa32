-- By one of them alone, rows that differ in the other would be folded.
CREATE TABLE t (a UInt8, b UInt8, PRIMARY KEY a, PRIMARY KEY b) ENGINE = ReplacingMergeTree;
CREATE TABLE t (a UInt8, PRIMARY KEY (a), b UInt8, PRIMARY KEY (a)) ENGINE = MergeTree;
CREATE TABLE t (a UInt8 PRIMARY KEY, b UInt8 PRIMARY KEY) ENGINE = ReplacingMergeTree;
CREATE MATERIALIZED VIEW v (a UInt8, b UInt8, PRIMARY KEY a, PRIMARY KEY b) ENGINE = ReplacingMergeTree AS SELECT * FROM t;
CREATE MATERIALIZED VIEW v (a UInt8, b UInt8, PRIMARY KEY a) ENGINE = ReplacingMergeTree PRIMARY KEY b AS SELECT * FROM t;
INSERT INTO t VALUES (1, 1), (2, 1);
SELECT * FROM t FINAL ORDER BY a;
SHOW TABLES;
