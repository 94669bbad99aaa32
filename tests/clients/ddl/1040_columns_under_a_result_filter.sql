-- The columns that additional_result_filter reads come first, in the order in which it names them.
SELECT number AS a, number + 1 AS b, number + 2 AS c, 5 AS d, [number] AS r, (1, number) AS t FROM numbers(2) SETTINGS additional_result_filter = 'b > 1';
SELECT number AS a, number + 1 AS b, number + 2 AS c, 5 AS d, [number] AS r, (1, number) AS t FROM numbers(2) SETTINGS additional_result_filter = 'c + b > 3';
SELECT number AS a, number + 1 AS b, number + 2 AS c, 5 AS d, [number] AS r, (1, number) AS t FROM numbers(2) SETTINGS additional_result_filter = 'c > 0 AND b > 0';
SELECT number AS a, number + 1 AS b, number + 2 AS c, 5 AS d, [number] AS r, (1, number) AS t FROM numbers(2) SETTINGS additional_result_filter = 'c';
SELECT number AS a, number + 1 AS b, number + 2 AS c, 5 AS d, [number] AS r, (1, number) AS t FROM numbers(2) SETTINGS additional_result_filter = 'd > 2';
SELECT number AS a, number + 1 AS b, number + 2 AS c, 5 AS d, [number] AS r, (1, number) AS t FROM numbers(2) SETTINGS additional_result_filter = 't.2 > 0';
SELECT number AS a, number + 1 AS b, number + 2 AS c, 5 AS d, [number] AS r, (1, number) AS t FROM numbers(2) SETTINGS additional_result_filter = 'arrayExists(x -> x < b, r)';
SELECT number AS a, number + 1 AS b, number + 2 AS c, 5 AS d, [number] AS r, (1, number) AS t FROM numbers(2) SETTINGS additional_result_filter = '1';
SELECT number AS a, number + 1 AS b, number + 2 AS c, 5 AS d, [number] AS r, (1, number) AS t FROM numbers(2) SETTINGS additional_result_filter = '1 OR b > 0';
SELECT number AS a, number + 1 AS b, number + 2 AS c, 5 AS d, [number] AS r, (1, number) AS t FROM numbers(2) SETTINGS additional_result_filter = 'if(1, 1, b)';
SELECT number AS a, number + 1 AS b, number + 2 AS c, 5 AS d, [number] AS r, (1, number) AS t FROM numbers(2) SETTINGS additional_result_filter = 'length(toTypeName(b)) > 0';
SELECT number AS a, number + 1 AS b FROM numbers(3) ORDER BY a LIMIT 1 SETTINGS additional_result_filter = 'b > 0';
CREATE TABLE r (a Int32, b Int32) ENGINE = Memory;
INSERT INTO r SELECT 1 AS a, 2 AS b SETTINGS additional_result_filter = 'b > 0';
SELECT * FROM r;
