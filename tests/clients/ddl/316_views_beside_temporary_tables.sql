CREATE TABLE t (a Int8) ENGINE = Memory;
INSERT INTO t VALUES (1);
CREATE VIEW earlier AS SELECT a FROM t;
CREATE TEMPORARY TABLE t (a Int8) ENGINE = Memory;
INSERT INTO t VALUES (2);
CREATE VIEW hidden AS SELECT a FROM t;
SHOW CREATE hidden;
SELECT * FROM hidden;
CREATE VIEW hidden_set AS SELECT 2 IN t AS x;
SELECT * FROM hidden_set;
-- ours: over a temporary table
CREATE MATERIALIZED VIEW hidden_source ENGINE = Memory AS SELECT a FROM t;
-- These names do not mean the temporary table.
SELECT * FROM earlier;
CREATE VIEW qualified AS SELECT a FROM ddl.t;
SELECT * FROM qualified;
CREATE VIEW of_cte AS WITH t AS (SELECT 3 AS a) SELECT a FROM t;
SELECT * FROM of_cte;
CREATE TEMPORARY VIEW passing AS SELECT a FROM t;
SELECT * FROM passing;
DROP TEMPORARY VIEW passing;
DROP TEMPORARY TABLE t;
-- Now the name means the table of the reader's database.
SELECT * FROM hidden;
SELECT * FROM hidden_set;
