-- A random condition of ON that reads no column is drawn for each row of the left table.
SELECT min(c), max(c), count() < 100 FROM (SELECT a.number, count() AS c FROM numbers(100) AS a JOIN numbers(100) AS b ON a.number % 2 = b.number % 2 AND rand() % 2 = 0 GROUP BY 1);
SELECT min(c), max(c), count() < 100 FROM (SELECT a.number, count() AS c FROM numbers(100) AS a JOIN numbers(100) AS b ON rand() % 2 = 0 GROUP BY 1);
SELECT min(c), max(c), count() FROM (SELECT a.number, count() AS c FROM numbers(100) AS a LEFT JOIN numbers(100) AS b ON a.number % 2 = b.number % 2 AND rand() % 2 = 0 GROUP BY 1);
SELECT count() < 100 FROM numbers(100) AS a SEMI LEFT JOIN numbers(100) AS b ON a.number % 2 = b.number % 2 AND rand() % 2 = 0;
SELECT count() FROM numbers(100) AS a RIGHT JOIN numbers(100) AS b ON rand() >= 0;
-- Equal calls about one table are one.
SELECT count() FROM numbers(100) AS a JOIN numbers(100) AS b ON a.number = b.number AND rand() % 1000 BETWEEN 500 AND 499;
SELECT count() FROM numbers(100) AS a JOIN numbers(100) AS b ON a.number = b.number AND rand(b.number) % 1000 BETWEEN 500 AND 499;
