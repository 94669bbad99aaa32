-- A view whose column cannot become its table's is refused, and stops no INSERT.
CREATE TABLE t (a Int64, d Date, n Nullable(Int32)) ENGINE = MergeTree ORDER BY a;
CREATE TABLE u (a Array(UInt8), d Enum8('a' = 1), n String) ENGINE = Memory;
CREATE MATERIALIZED VIEW v1 TO u AS SELECT a FROM t;
CREATE MATERIALIZED VIEW v2 TO u AS SELECT d FROM t;
CREATE MATERIALIZED VIEW v3 (a FixedString(2)) ENGINE = Memory AS SELECT a FROM t;
CREATE MATERIALIZED VIEW v4 TO u AS SELECT [a] AS a, n FROM t;
INSERT INTO t VALUES (1, '2020-01-01', 2);
SELECT * FROM u;
