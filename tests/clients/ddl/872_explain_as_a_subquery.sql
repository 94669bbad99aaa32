-- `(EXPLAIN …)` is a call of viewExplain with the query as an argument.
SELECT formatQuery('SELECT * FROM (EXPLAIN SELECT 1)') AS text;
SELECT formatQuery('SELECT * FROM (EXPLAIN PLAN header = 1, actions = 1 SELECT 1) AS x') AS text;
SELECT formatQuery('SELECT * FROM (EXPLAIN SYNTAX oneline = 1 SELECT 1 SETTINGS max_threads = 1)') AS text;
SELECT formatQuery('SELECT (EXPLAIN SYNTAX (SELECT 1) UNION ALL SELECT 2)') AS text;
SELECT * FROM (EXPLAIN SYNTAX oneline = 1 SELECT 1 + 2 AS a, 'b' FROM nowhere WHERE a IN (1, 2));
SELECT * FROM (EXPLAIN AST SELECT 1::Int8, a BETWEEN 1 AND 2, -(1), [a] FROM nowhere);
SELECT * FROM (EXPLAIN SYNTAX SELECT * FROM (EXPLAIN AST SELECT 1));
WITH 1 AS x SELECT * FROM (EXPLAIN SYNTAX SELECT x);
SELECT * FROM (EXPLAIN AST CREATE TABLE t (a UInt8) ENGINE = Memory);

-- So in a view its tables get their database.
CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a;
CREATE VIEW v AS SELECT * FROM (EXPLAIN SYNTAX SELECT a FROM t);
SHOW CREATE v;
SELECT * FROM v;
