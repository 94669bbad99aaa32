-- A NULL that a table hands on stands for no default.
CREATE TABLE t (k UInt8, v UInt8 DEFAULT 7) ENGINE = MergeTree ORDER BY k;
CREATE TABLE r (k UInt8, v Nullable(UInt8)) AS remote('127.0.0.1', ddl.t);
CREATE TABLE b (k UInt8, v Nullable(UInt8)) ENGINE = Buffer(ddl, t, 1, 0, 0, 0, 0, 0, 0);
INSERT INTO r VALUES (1, 1);
INSERT INTO r VALUES (2, NULL);
INSERT INTO r SELECT 3, NULL;
INSERT INTO r (k) VALUES (4);
INSERT INTO b SELECT 5, 5;
INSERT INTO b VALUES (6, NULL);
-- For the first table it does.
INSERT INTO r SELECT NULL, 8;
CREATE TABLE source (k UInt8) ENGINE = Null;
CREATE MATERIALIZED VIEW v TO r AS SELECT k, nullIf(k, 9) AS v FROM source;
INSERT INTO source VALUES (9);
INSERT INTO source VALUES (10);
SELECT * FROM t ORDER BY k;

-- No value is left out because the table behind computes its column.
CREATE TABLE u (k UInt8, m UInt8) ENGINE = MergeTree ORDER BY k;
CREATE TABLE ahead AS remote('127.0.0.1', ddl.u);
CREATE TABLE other (k UInt8) ENGINE = Null;
CREATE MATERIALIZED VIEW w TO ahead AS SELECT k FROM other;
ALTER TABLE u MODIFY COLUMN m UInt8 MATERIALIZED k + 1;
INSERT INTO ahead VALUES (1, 50);
INSERT INTO ahead (k) VALUES (2);
INSERT INTO other VALUES (3);
INSERT INTO ahead SETTINGS insert_allow_materialized_columns = 1 VALUES (4, 50);
SELECT k, m FROM u ORDER BY k;
ALTER TABLE u DROP COLUMN m;
ALTER TABLE u ADD COLUMN m UInt8 ALIAS k;
INSERT INTO ahead VALUES (5, 50);
