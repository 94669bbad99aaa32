-- Joins that keep thousands of keys of each kind, and the first rows by a computed key beside other computed values.

CREATE TABLE t ENGINE = MergeTree ORDER BY id AS SELECT number AS id, toInt32(number % 9000) - 4500 AS i, toInt8(number % 256 - 128) AS b, if(number % 7 = 0, NULL, number % 5000) AS n, concat('a text that is long ', toString(number % 7000)) AS s FROM numbers(20000);
SELECT count(), sum(a.id) FROM t a ANTI LEFT JOIN t b ON a.id * 7 = b.id;
SELECT count(), sum(a.id) FROM t a ANTI LEFT JOIN t b ON a.i = b.b;
SELECT count(), sum(a.id) FROM t a ANTI LEFT JOIN t b ON a.n = b.n;
SELECT count(), sum(a.id) FROM t a ANTI LEFT JOIN (SELECT * FROM t WHERE id < 3000) b ON a.s = b.s;
SELECT count(), sum(a.id) FROM t a SEMI LEFT JOIN (SELECT * FROM t WHERE id < 3000) b ON a.s = b.s AND a.i = b.i;
SELECT count(), sum(a.id) FROM t a ANTI LEFT JOIN (SELECT * FROM t WHERE id > 20000) b ON a.id = b.id;
SELECT count(), sum(a.id * b.id) FROM t a JOIN t b ON a.id = b.id * 2 OR a.i = b.i OR a.s = b.s;

SELECT * FROM (SELECT id, intHash64(id) AS r, toLowCardinality(upper(s)) AS op FROM t) ORDER BY r LIMIT 3;
SELECT * FROM (SELECT id, n + 1 AS r, upper(s) AS op FROM t) ORDER BY r DESC NULLS FIRST, id DESC LIMIT 3 OFFSET 2;
SELECT * FROM (SELECT b, reverse(s) AS r, id * 2 AS twice, [i, b] AS pair FROM t) ORDER BY b, r, twice LIMIT 3;
SELECT sum(cityHash64(*)) FROM (SELECT * FROM (SELECT id, intHash64(id) AS r, upper(s) AS op FROM t) ORDER BY r LIMIT 5000);
-- A row that is far behind the first gets no other value than its key.
SELECT * FROM (SELECT intHash64(number) AS r, intDiv(1, number - 150000) AS x FROM numbers(200000)) ORDER BY r LIMIT 2 SETTINGS max_threads = 1;
