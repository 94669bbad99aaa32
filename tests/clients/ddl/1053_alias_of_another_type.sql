-- A stored column keeps its values where it cannot become an ALIAS.
CREATE TABLE t (k Int32, a Int32) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 10);
-- code: 48
ALTER TABLE t MODIFY COLUMN a Int64 ALIAS 55;
SELECT k, a FROM t;
