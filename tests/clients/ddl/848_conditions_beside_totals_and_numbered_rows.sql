-- A condition on a key stays above what numbers the rows for keys, aggregates and windows.
SET allow_deprecated_error_prone_window_functions = 1;
SELECT number % 2 AS l, min(rowNumberInAllBlocks()) AS c FROM numbers(6) GROUP BY l HAVING l = 1;
SELECT number % 2 AS l, intDiv(rowNumberInAllBlocks(), 2) AS g, count() FROM numbers(6) GROUP BY l, g HAVING l = 1 ORDER BY g;
SELECT number % 2 AS l, groupArray(neighbor(number, 1)) FROM numbers(6) GROUP BY l HAVING l = 1;
SELECT * FROM (SELECT number % 2 AS l, sum(runningDifference(number)) AS d FROM numbers(6) GROUP BY l) WHERE l = 1;
SELECT * FROM (SELECT a.number AS k, min(rowNumberInAllBlocks()) FROM numbers(4) AS a JOIN numbers(4) AS b ON a.number = b.number GROUP BY k) WHERE k = 2;
SELECT * FROM (SELECT number AS n, sum(rowNumberInAllBlocks()) OVER (PARTITION BY n) AS r FROM numbers(4)) WHERE n > 1 ORDER BY n;
-- It gets to the groups of totals through DISTINCT, LIMIT BY and UNION.
SELECT * FROM (SELECT DISTINCT number % 3 AS k, count() AS c FROM numbers(9) GROUP BY k WITH TOTALS) WHERE k = 1;
SELECT * FROM (SELECT number % 3 AS k, count() AS c FROM numbers(9) GROUP BY k WITH TOTALS LIMIT 2 BY k) WHERE k = 1;
SELECT * FROM (SELECT number % 3 AS k, number % 2 AS j, count() AS c FROM numbers(9) GROUP BY k, j WITH TOTALS ORDER BY k, j LIMIT 1, 1 BY k) WHERE k = 1;
SELECT * FROM (SELECT number % 3 AS k, count() AS c FROM numbers(9) GROUP BY k WITH TOTALS ORDER BY k LIMIT 1 BY c) WHERE k = 0;
SELECT * FROM (SELECT number % 3 AS k, count() AS c FROM numbers(9) GROUP BY k WITH TOTALS UNION ALL SELECT 7, 5) WHERE k = 1;
SELECT * FROM (SELECT number % 3 AS k, count() AS c FROM numbers(9) GROUP BY k WITH TOTALS UNION DISTINCT SELECT 1, 3) WHERE k = 1;
SELECT * FROM (SELECT number % 3 AS k, count() AS c FROM numbers(9) GROUP BY k WITH TOTALS UNION ALL SELECT number, count() FROM numbers(4) GROUP BY 1) WHERE k = 1 AND c > 1;
-- WITH FILL of what is computed of distinct rows.
SELECT DISTINCT toInt8(number % 3 * 2) AS k FROM numbers(9) ORDER BY -k WITH FILL;
SELECT DISTINCT toStartOfHour(toDateTime(number * 2000, 'UTC')) AS h FROM numbers(5) ORDER BY toUnixTimestamp(h) WITH FILL STEP 1800;
SELECT DISTINCT number % 2 AS a, number % 3 * 2 AS b FROM numbers(9) ORDER BY a + 1, b WITH FILL LIMIT 7;
-- The key of USING, where one of its tables is joined again.
CREATE TABLE a (x Int64, y Int64) ENGINE = Memory;
CREATE TABLE b (x Int64, z Int64) ENGINE = Memory;
INSERT INTO a VALUES (1, 10), (2, 20);
INSERT INTO b VALUES (1, 5), (3, 6);
SELECT x FROM a JOIN b USING (x) JOIN a AS a2 ON a2.y = a.y;
SELECT x FROM a AS a1 JOIN b USING (x) JOIN a AS a2 ON a2.x = a1.x + 1;
SELECT x FROM a AS a1 LEFT JOIN b USING (x) LEFT JOIN a AS a2 ON a2.x = a1.x + 1 ORDER BY 1;
SELECT x FROM a AS a1 JOIN b USING (x) JOIN b AS b2 ON b2.z = b.z + 1;
SELECT x FROM a AS a1 JOIN a AS a2 USING (x) JOIN a AS a3 ON a3.x = a1.x + 1;
SELECT x FROM a AS a1 FULL JOIN b USING (x) LEFT JOIN a AS a2 ON a2.x = a1.x + 1;
SELECT x FROM a AS a1 RIGHT JOIN b USING (x) LEFT JOIN a AS a2 ON a2.x = a1.x + 1;
