-- Joins by alternatives: each is a key of its own, and a pair that several find is given once.
CREATE TABLE a (k Int32, j Nullable(Int32), v String) ENGINE = Memory;
CREATE TABLE b (k Int64, j Nullable(Int32), w String) ENGINE = Memory;
INSERT INTO a VALUES (1,10,'a1'),(2,20,'a2'),(3,NULL,'a3'),(4,10,'a4'),(1,30,'a5'),(9,99,'a6');
INSERT INTO b VALUES (7,10,'b1'),(1,20,'b2'),(1,10,'b3'),(3,NULL,'b4'),(8,NULL,'b5'),(2,30,'b6');
SELECT v, w FROM a JOIN b ON a.k=b.k OR a.j=b.j;
SELECT v, w FROM a LEFT JOIN b ON a.k=b.k OR a.j=b.j;
-- unordered
SELECT v, w FROM a RIGHT JOIN b ON a.k=b.k OR a.j=b.j;
SELECT v, w FROM a FULL JOIN b ON a.k=b.k OR a.j=b.j;
SELECT v, w FROM a ANY LEFT JOIN b ON a.k=b.k OR a.j=b.j;
SELECT v, w FROM a ANY LEFT JOIN b ON a.j=b.j OR a.k=b.k;
SELECT v, w FROM a ANY INNER JOIN b ON a.k=b.k OR a.j=b.j;
SELECT v, w FROM a SEMI LEFT JOIN b ON a.k=b.k OR a.j=b.j;
SELECT v, w FROM a ANTI LEFT JOIN b ON a.k=b.k OR a.j=b.j;
-- unordered
SELECT v, w FROM a ANTI RIGHT JOIN b ON a.k=b.k OR a.j=b.j;
SELECT v, w FROM a ANY LEFT JOIN b ON (a.k=b.k AND w != 'b2') OR a.j=b.j;
SELECT v, w FROM a ANY LEFT JOIN b ON (a.k=b.k AND a.k+b.j > 11) OR a.j=b.j;
SELECT v, w FROM a ANY LEFT JOIN b ON (a.k=b.k OR a.j=b.j) AND w != 'b2';
SELECT v, w FROM a LEFT JOIN b ON a.k=b.k OR a.j <=> b.j;
SELECT v, w FROM a ANY LEFT JOIN b ON a.k=b.k OR a.j <=> b.j;
SELECT v, w FROM a LEFT JOIN b ON a.k=b.k OR (a.j = b.j OR a.k = b.j);
SELECT v, w FROM a JOIN b ON a.k=b.k OR toFloat64(nan)*a.k = nan*b.k;
SELECT v, w FROM a JOIN b ON a.k=b.k OR 0.*a.k = -0.*b.k;
SELECT v, w FROM a JOIN b ON 0.*a.k = -0.*b.k;
-- unordered
SELECT v, w FROM a JOIN b ON toFloat64(nan)*a.k = nan*b.k;
-- unordered
SELECT v, w FROM a, b WHERE a.k=b.k OR a.j=b.j;
SELECT v, w FROM a ANY INNER JOIN b ON a.k=b.k WHERE v != 'a1';
SELECT v, w FROM a ANY INNER JOIN b ON a.k=b.k WHERE w != 'b2';
SELECT v, w FROM a ANY LEFT JOIN b ON a.k=b.k WHERE w != 'b2';
SELECT v, w FROM a ANY LEFT JOIN b ON a.k=b.k WHERE w = 'b3';
SELECT v, w FROM a SEMI LEFT JOIN b ON a.k=b.k WHERE w = 'b3';
-- unordered
SELECT v, w FROM a ANY RIGHT JOIN b ON a.k=b.k WHERE v = 'a5';
SELECT v, w FROM a ANY INNER JOIN b ON (a.k=b.k OR a.j=b.j) AND v != 'a1';
SELECT v, w FROM a ANY LEFT JOIN b ON a.k=b.k OR a.j>b.j;
SELECT v, w FROM a ANY LEFT JOIN b ON (a.k=b.k OR a.j=b.j) AND (a.j=b.j OR v=w);
SELECT v, w FROM a LEFT JOIN b ON a.k=b.k OR (a.j=b.j OR a.j IS NULL AND b.j IS NULL);
SELECT v, w FROM a LEFT JOIN b ON a.k=b.k OR a.j=b.j OR (a.j IS NULL AND b.j IS NULL);
SELECT v, w FROM a LEFT JOIN b ON a.k=b.k OR a.j>b.j;
SELECT * FROM a FULL JOIN b ON a.k = b.k OR a.j = b.j ORDER BY v, w SETTINGS join_use_nulls = 1;
SELECT * FROM a ANTI LEFT JOIN b ON a.k = b.k AND w != 'b4' SETTINGS join_use_nulls = 1;
SELECT v, w FROM a LEFT JOIN b ON a.k = b.k OR 0;
SELECT v, w FROM a LEFT JOIN b ON a.k = b.k OR 1 ORDER BY ALL;
SELECT v, w FROM a FULL JOIN (SELECT * FROM b WHERE 0) AS b ON a.k = b.k OR a.j = b.j;
SELECT v, w FROM (SELECT * FROM a WHERE 0) AS a FULL JOIN b ON a.k = b.k OR a.j = b.j;

-- More partners of one row than a batch has, and tables whose product nobody could go through.
CREATE VIEW x AS SELECT number AS n, n % 3 AS k, n % 50 AS j FROM numbers(40);
CREATE VIEW y AS SELECT number AS m, m % 4 AS k, m % 7 + 35 AS j FROM numbers(50000);
SELECT count(), sum(n), sum(m), sum(cityHash64(n, m)) FROM x JOIN y ON x.k = y.k OR x.j = y.j;
SELECT count(), sum(n), sum(m), sum(cityHash64(n, m)) FROM x FULL JOIN y ON (x.k = y.k AND n * m % 1000 = 1) OR x.j = y.j;
SELECT count(), sum(n), sum(m), sum(cityHash64(n, m)) FROM x LEFT JOIN y ON (x.k = y.k OR x.j = y.j) AND m > n * 1500;
SELECT count(), sum(l.number), sum(r.number) FROM numbers(300000) AS l JOIN numbers(300000) AS r ON l.number = r.number * 2 OR l.number * 3 = r.number;
SELECT count() FROM numbers(300000) AS l ANTI LEFT JOIN numbers(300000) AS r ON l.number % 10 = r.number % 9;
