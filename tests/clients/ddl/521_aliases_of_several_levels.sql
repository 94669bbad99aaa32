-- A subquery of FROM reads names of more than one query around it.
SELECT 1 AS b, y FROM (SELECT 2 AS a, y FROM (SELECT a + b AS y));
SELECT number, (SELECT y FROM (SELECT 2 AS a, y FROM (SELECT a + number AS y))) AS r FROM numbers(2) ORDER BY number;
-- In the argument of a table function a name that is made of its earlier self is computed once.
WITH 1 AS x SELECT * FROM (SELECT x + 10 AS x, c FROM (SELECT count() AS c FROM numbers(x)));
WITH 1 AS x SELECT * FROM (WITH x + 10 AS x SELECT * FROM (SELECT count() FROM numbers(x)));
-- The name of a lambda hides no value.
WITH 2 AS k SELECT * FROM (SELECT arrayMap(i -> i + 1 AS k, a) FROM (SELECT [number] AS a FROM numbers(4) WHERE number > k));
