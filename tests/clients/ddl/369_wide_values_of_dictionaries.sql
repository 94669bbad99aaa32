-- A dictionary of few values and some megabytes: portions, pieces of a result and parts of an aggregate's rows go by what their rows have of it.
CREATE TABLE t (id UInt32, s LowCardinality(String), n LowCardinality(Nullable(String))) ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, concat(toString(number % 50), repeat('0123456789', if(number = 7, 600000, 0))) AS s, nullIf(s, '3') FROM numbers(20000);
SELECT sum(length([s])), sum(cityHash64((s, id))), sum(length(arrayFilter(x -> x IS NULL, [n]))) FROM t;
SELECT length(s) AS l, count(), sum(rows) FROM (SELECT s, count() AS rows FROM t GROUP BY s) GROUP BY l ORDER BY l;
SELECT id % 3 AS g, uniqExact(s), uniqExact(n), length(max(s)) FROM t GROUP BY g ORDER BY g;
SELECT sum(cityHash64((t.s, number))) FROM numbers(21000) AS a ANY LEFT JOIN t ON t.id = a.number;
SELECT id, (s, n), [n] FROM t WHERE id % 4000 IN (3, 4) ORDER BY id;
-- A few rows of a dictionary of many values.
CREATE TABLE u (id UInt32, n LowCardinality(Nullable(String))) ENGINE = MergeTree ORDER BY id;
INSERT INTO u SELECT number, if(number % 2000 = 1, NULL, concat('a text of some length ', toString(intDiv(number, 2)))) FROM numbers(8000);
SELECT id, n, [n] FROM u WHERE id % 2000 < 4 ORDER BY id;
