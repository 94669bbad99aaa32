-- The sides of a join are chosen by the rows that are expected: of numbers() none are, of a LIMIT as many as it takes.
CREATE TABLE t (j UInt64) ENGINE = MergeTree ORDER BY j;
INSERT INTO t VALUES (1), (2), (3);
SELECT * FROM numbers(2) AS a, numbers(3) AS b;
SELECT * FROM numbers(2) AS a, t;
SELECT * FROM t, numbers(4) AS b;
SELECT * FROM generate_series(1, 2) AS a, t;
SELECT * FROM (SELECT 3 - number AS k FROM numbers(3)) AS a JOIN (SELECT number AS k FROM numbers(5)) AS b USING k;
SELECT * FROM (SELECT * FROM numbers(10) LIMIT 2) AS a, t;
SELECT * FROM (SELECT * FROM numbers(2) LIMIT 10) AS a, t;
SELECT * FROM (SELECT * FROM numbers(9) WHERE number % 2 LIMIT 2) AS a, t;
SELECT * FROM (SELECT * FROM t ORDER BY j DESC LIMIT 2) AS a, t;
SELECT * FROM t, numbers(4) AS b LIMIT 5;
