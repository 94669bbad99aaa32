-- A condition with a function that is drawn anew is asked of the rows that the query gives it, not of those that these are made of.
SELECT min(c), count() FROM (SELECT hex(number % 200) AS k, count() AS c FROM numbers(200000) GROUP BY k HAVING rowNumberInAllBlocks() < 5 OR k = 'x');
SELECT min(c), count() BETWEEN 2 AND 100 FROM (SELECT hex(number % 200) AS k, count() AS c FROM numbers(200000) GROUP BY k HAVING k = '01' OR rand() % 10 = 0);
SELECT min(c), count() BETWEEN 20 AND 180 FROM (SELECT hex(number % 200) AS k, count() AS c FROM numbers(200000) GROUP BY k HAVING k != '02' AND rand(k) % 2 = 0 AND c > 1);
SELECT min(c) > 100, max(c) < 900, count() FROM (SELECT a.number, count() AS c FROM numbers(200) AS a JOIN (SELECT number % 200 AS k FROM numbers(200000)) AS b ON a.number = b.k WHERE (rand() + a.number) % 2 = 0 GROUP BY 1);
SELECT min(c) > 100, max(c) < 900, count() FROM (SELECT a.number, count() AS c FROM numbers(200) AS a LEFT JOIN (SELECT number % 200 AS k FROM numbers(200000)) AS b ON a.number = b.k WHERE a.number > 500 OR rand() % 2 = 0 GROUP BY 1);
SELECT min(c) > 100, max(c) < 900, count() FROM (SELECT a.number, count() AS c FROM numbers(200) AS a, numbers(1000) AS b WHERE a.number > 500 OR rand() % 2 = 0 GROUP BY 1);
SELECT min(c) > 100, max(c) < 900, count() FROM (SELECT number, count() AS c FROM numbers(200) ARRAY JOIN range(1000) AS i WHERE number > 500 OR rand() % 2 = 0 GROUP BY 1);
SELECT count() BETWEEN 20 AND 180 FROM (SELECT DISTINCT hex(number % 200) AS k FROM numbers(200000)) WHERE k = 'x' OR rand() % 2 = 0;
SELECT count() BETWEEN 20 AND 180 FROM (SELECT hex(number % 200) AS k FROM numbers(200000) UNION DISTINCT SELECT 'y') WHERE k = 'x' OR rand() % 2 = 0;
SELECT count() BETWEEN 20 AND 180 FROM (SELECT hex(number % 200) AS k FROM numbers(200000) GROUP BY k) WHERE k = 'x' OR rand() % 2 = 0;
SELECT min(c), max(c) FROM (SELECT hex(number % 200) AS k, count() OVER (PARTITION BY k) AS c FROM numbers(200000) QUALIFY k = 'x' OR rand() % 2 = 0);
