-- A table AS a function is read on when a MATERIALIZED column that it has taken over goes.
CREATE TABLE behind (k UInt32, m UInt32 MATERIALIZED k + 1, `n.m+` UInt8 MATERIALIZED 5, mm UInt8 MATERIALIZED 7, al UInt32 ALIAS k + 2) ENGINE = MergeTree ORDER BY k;
INSERT INTO behind VALUES (1);
CREATE TABLE merged AS merge('ddl', '^behind$');
CREATE TABLE distant AS remote('127.0.0.1', ddl.behind);
SELECT *, m, `n.m+`, mm, al FROM merged;
SELECT *, m, `n.m+`, mm, al FROM distant;
ALTER TABLE behind RENAME COLUMN m TO other;
SELECT *, mm, al FROM merged;
SELECT *, mm, al FROM distant;
SELECT m FROM distant;
ALTER TABLE behind DROP COLUMN `n.m+`;
SELECT count() FROM merged;
SELECT * FROM distant;
ALTER TABLE behind MODIFY COLUMN mm UInt8 DEFAULT 7;
SELECT *, mm FROM merged;

-- The query of a dictionary names tables whatever their names are made of, and none whose name only begins alike.
CREATE TABLE `odd-name` (k UInt64, v UInt8) ENGINE = Memory;
CREATE TABLE `-first` (k UInt64) ENGINE = Memory;
CREATE TABLE odd (k UInt64) ENGINE = Memory;
CREATE DICTIONARY of_odd (k UInt64, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k, v FROM ddl.`odd-name` WHERE k IN (SELECT k FROM ddl.`-first`)')) LAYOUT(FLAT()) LIFETIME(0);
DROP TABLE `odd-name`;
DROP TABLE `-first`;
DROP TABLE odd;
DROP DICTIONARY of_odd;
DROP TABLE `odd-name`;

-- A clone may take the place of its original; the views that follow it get none of the copied rows.
CREATE TABLE original (k UInt32) ENGINE = MergeTree ORDER BY k;
INSERT INTO original VALUES (7);
CREATE MATERIALIZED VIEW following ENGINE = Memory AS SELECT k FROM original;
CREATE OR REPLACE TABLE original CLONE AS original;
INSERT INTO original VALUES (8);
SELECT * FROM original ORDER BY k;
SELECT * FROM following;

-- SAMPLE and FINAL of a table AS a function are those of the function.
CREATE TABLE sampled (k UInt8, v UInt8) ENGINE = ReplacingMergeTree ORDER BY k SAMPLE BY k;
SYSTEM STOP MERGES sampled;
INSERT INTO sampled SELECT number, 1 FROM numbers(256);
INSERT INTO sampled SELECT number, 2 FROM numbers(256);
CREATE TABLE far AS remote('127.0.0.1', 'ddl', 'sampled');
CREATE TABLE several AS merge('ddl', '^sampled$');
CREATE TABLE counted AS numbers(10);
SELECT count() FROM far SAMPLE 0.5;
SELECT count() FROM several SAMPLE 0.25 OFFSET 0.5;
SELECT count() FROM counted SAMPLE 0.5;
SELECT count(), sum(v) FROM far FINAL;
SELECT count(), sum(v) FROM several FINAL;
SELECT count() FROM counted FINAL;
