-- The query of a dictionary, and of a table AS view(…), means what it does by itself.
CREATE TABLE t (k UInt64, x UInt64) ENGINE = Memory;
INSERT INTO t VALUES (1, 10), (2, 20);
CREATE DATABASE ddl_other;
CREATE TABLE ddl_other.t (k UInt64, x UInt64) ENGINE = Memory;
INSERT INTO ddl_other.t VALUES (1, 100), (2, 200);
CREATE DICTIONARY twins (k UInt64, x UInt64) PRIMARY KEY k LAYOUT(HASHED()) LIFETIME(0)
SOURCE(CLICKHOUSE(QUERY 'SELECT a.k AS k, t.x AS x FROM ddl.t AS a JOIN ddl_other.t ON a.k = ddl_other.t.k'));
SELECT * FROM twins ORDER BY k;
CREATE TABLE of_view AS view(SELECT a.k AS k, t.x AS y FROM ddl.t AS a JOIN ddl_other.t ON a.k = ddl_other.t.k);
SELECT * FROM of_view ORDER BY k;
CREATE DICTIONARY scopes (k UInt64, x UInt64) PRIMARY KEY k LAYOUT(HASHED()) LIFETIME(0)
SOURCE(CLICKHOUSE(QUERY 'WITH 1 AS n SELECT * FROM (SELECT 2 AS n, x FROM (SELECT n AS x))'));
SELECT * FROM scopes;
CREATE TABLE of_scopes AS view(WITH 1 AS n SELECT * FROM (SELECT 2 AS n, x FROM (SELECT n AS x)));
SELECT * FROM of_scopes;
DROP DICTIONARY twins;
DROP TABLE of_view;
DROP DATABASE ddl_other;
