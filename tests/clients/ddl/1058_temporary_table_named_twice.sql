-- A temporary table that is named twice does not take the stored one along.
CREATE TABLE t ENGINE = MergeTree PARTITION BY a ORDER BY a AS SELECT number AS a FROM numbers(3);
CREATE TABLE u AS t;
CREATE TEMPORARY TABLE t (a UInt8);
DROP TABLE t, u, t;
SELECT count() FROM t;
CREATE TEMPORARY TABLE t (a UInt8);
DROP TABLE IF EXISTS t, t;
SELECT count() FROM t;
CREATE TEMPORARY TABLE t (a UInt8);
DROP TABLE t, t, ddl.t;
SHOW TABLES;
