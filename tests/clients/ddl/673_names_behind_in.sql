-- A name behind IN that is a CTE in a materialized view, or a table and an alias at once.

CREATE TABLE t (k UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1), (2);
CREATE TABLE o (k UInt8, named UInt8, asked UInt8, own UInt8, whole UInt8) ENGINE = MergeTree ORDER BY k;
CREATE MATERIALIZED VIEW mv TO o AS WITH c AS (SELECT k FROM t) SELECT k, 1 IN c AS named, 1 IN (SELECT * FROM c) AS asked, k IN c AS own, 1 IN t AS whole FROM t;
INSERT INTO t VALUES (3);
ALTER TABLE mv MODIFY QUERY WITH c AS (SELECT k FROM t) SELECT k, 2 IN c AS named, k IN c AS own FROM t;
INSERT INTO t VALUES (4);
SELECT * FROM o ORDER BY k;

CREATE TABLE a (k UInt8) ENGINE = Memory;
INSERT INTO a VALUES (9);
SELECT k FROM t ARRAY JOIN [[1, 2]] AS a WHERE k IN a ORDER BY k;
CREATE VIEW items AS SELECT k FROM t ARRAY JOIN [[1, 2]] AS a WHERE k IN a;
SELECT * FROM items ORDER BY k;
SELECT 9 IN a AS found FROM a AS a;
-- ours: also an alias in FROM
SELECT 1 IN a FROM (SELECT 1 AS j) AS a;
-- ours: also an alias in FROM
SELECT 1 IN a FROM t AS a;
-- In a view it is the table.
CREATE VIEW stored AS SELECT 9 IN a AS found FROM (SELECT 1 AS j) AS a;
SELECT * FROM stored;
