-- Beside other keys of ORDER BY, `all` is a column's name, whatever its direction.
SELECT number % 2 AS all, number AS x FROM numbers(4) ORDER BY all DESC, x;
SELECT nullIf(number % 3, 0) AS all, number AS x FROM numbers(5) ORDER BY all ASC NULLS FIRST, x DESC;
SELECT number AS a, 1 AS x FROM numbers(3) ORDER BY all DESC, x;
SELECT number AS a, 1 AS x FROM numbers(3) ORDER BY ALL DESC LIMIT 1, 2;
CREATE VIEW v AS SELECT number % 2 AS all, number AS x FROM numbers(4) ORDER BY all DESC, x;
SELECT * FROM v;
