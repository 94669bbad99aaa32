-- OPTIMIZE of a Buffer table does not reach the table behind it, and does not say that it did.
CREATE TABLE t (k UInt8) ENGINE = MergeTree ORDER BY k;
CREATE TABLE b AS t ENGINE = Buffer(currentDatabase(), t, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO b VALUES (1), (1);
OPTIMIZE TABLE b;
OPTIMIZE TABLE b FINAL;
OPTIMIZE TABLE b DEDUPLICATE;
OPTIMIZE TABLE b CLEANUP;
OPTIMIZE TABLE b PARTITION tuple();
CREATE TABLE s (k UInt8) ENGINE = Null;
CREATE MATERIALIZED VIEW m ENGINE = Buffer(currentDatabase(), t, 1, 1, 1, 1, 1, 1, 1) AS SELECT k FROM s;
OPTIMIZE TABLE m;
OPTIMIZE TABLE m DEDUPLICATE;
SELECT k FROM t;
