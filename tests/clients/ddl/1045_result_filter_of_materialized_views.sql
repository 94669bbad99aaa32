-- The rows of a materialized view are a result to additional_result_filter.
CREATE TABLE t (k UInt8) ENGINE = Null;
CREATE MATERIALIZED VIEW own ENGINE = Memory AS SELECT k FROM t SETTINGS additional_result_filter = 'k = 1';
CREATE MATERIALIZED VIEW plain ENGINE = Memory AS SELECT k FROM t;
INSERT INTO t VALUES (1), (2);
SELECT * FROM own ORDER BY k;
INSERT INTO t SETTINGS additional_result_filter = 'k = 3' VALUES (3), (4);
SELECT * FROM plain ORDER BY k;
SELECT * FROM own ORDER BY k;
