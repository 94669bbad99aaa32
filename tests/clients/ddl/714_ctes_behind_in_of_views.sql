-- Behind IN the CTE of a view comes before the aliases of its FROM.

CREATE VIEW of_table AS WITH c AS (SELECT 1 AS j) SELECT j IN c AS found FROM (SELECT 2 AS j) AS c;
SELECT * FROM of_table;
CREATE VIEW of_items AS WITH c AS (SELECT 1) SELECT k IN c AS found FROM (SELECT 1 AS k) ARRAY JOIN [[2]] AS c;
SELECT * FROM of_items;
WITH c AS (SELECT 1) SELECT k IN c AS found FROM (SELECT 1 AS k) ARRAY JOIN [[2]] AS c;

-- A table's whole name tells it from one of another database.
CREATE DATABASE other_714;
CREATE TABLE t (k UInt8) ENGINE = Memory;
CREATE TABLE other_714.t (k UInt8) ENGINE = Memory;
SELECT ddl.t.k FROM t JOIN other_714.t AS u USING k;
DROP DATABASE other_714;
