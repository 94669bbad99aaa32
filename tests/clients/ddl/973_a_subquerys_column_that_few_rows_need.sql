-- A subquery's column fails only for the rows for which the query around it needs its value.
CREATE TABLE t (id UInt8, service String, total UInt32, n UInt32, a Map(String, String)) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO t VALUES (1, 'old', 0, 0, {'status': 'none'}), (2, 'api', 30, 3, {'status': '500'}), (3, 'cart', 8, 2, {'status': '404'}), (4, 'api', 7, 1, {'status': '200'});
CREATE VIEW parsed AS SELECT *, toInt32(a['status']) AS status, intDiv(total, n) AS mean FROM t;
-- Behind ORDER BY … LIMIT.
SELECT * FROM parsed ORDER BY id DESC LIMIT 2;
SELECT status, status + 1, mean FROM parsed WHERE service != 'cart' ORDER BY id DESC LIMIT 1 OFFSET 1;
WITH renamed AS (SELECT id AS k, status AS s FROM parsed) SELECT s, k FROM renamed ORDER BY k DESC LIMIT 3;
SELECT sum(status) FROM (SELECT * FROM parsed ORDER BY id DESC LIMIT 3);
SELECT * FROM (SELECT service, sum(n) AS calls, intDiv(sum(total), calls) FROM t GROUP BY service) ORDER BY calls DESC LIMIT 2;
SELECT * FROM (SELECT id, status FROM parsed ORDER BY id DESC LIMIT 1) UNION ALL SELECT 4, 200;
-- In a branch.
SELECT id, if(n > 0, mean, 0), CASE service WHEN 'api' THEN 1 ELSE 0 END AND status > 300 FROM parsed ORDER BY id;
SELECT multiIf(service = 'old', 0, status >= 500, 5, status >= 400, 4, 2) AS class, count() FROM parsed GROUP BY class ORDER BY class;
SELECT countIf(service = 'api' AND status > 300) FROM parsed;
SELECT id FROM parsed WHERE n = 0 OR mean > 5 ORDER BY id;
SELECT DISTINCT service FROM parsed WHERE id < 9 AND if(n = 0, 0, mean) > 5;
SELECT service, if(calls > 0, mean, 0) FROM (SELECT service, sum(n) AS calls, intDiv(sum(total), calls) AS mean FROM t GROUP BY service) ORDER BY service;
SELECT if(n > 0, mean, 0) FROM (SELECT * FROM parsed ORDER BY id LIMIT 3) ORDER BY 1;
-- A name that the subquery gives to another value.
SELECT n, if(n > 1, mean, 0) FROM (SELECT t.n + 1 AS n, intDiv(total, t.n) AS mean FROM t) ORDER BY n;
-- It fails where it is needed.
SELECT status FROM parsed ORDER BY id LIMIT 2;
SELECT id FROM parsed ORDER BY status DESC LIMIT 2;
SELECT if(n > 0, mean, 0), mean FROM parsed;
SELECT if(n < 3, mean, 0) FROM parsed;
-- A call that columns share is not made anew for many branches.
SELECT if(n > 0, x, 0), if(n > 0, y, 0) FROM (SELECT n, mean + 1 AS x, mean + 2 AS y FROM parsed) ORDER BY ALL;
-- ours: Division by zero
SELECT if(n > 0, w, 0), if(n > 0, x, 0), if(n > 0, y, 0), if(n > 0, z, 0) FROM (SELECT n, mean AS w, mean + 1 AS x, mean + 2 AS y, mean + 3 AS z FROM parsed);
-- A function of the rows' order sees all rows.
SELECT id, if(n != 2, runningDifference(x), 0), if(n != 2, neighbor(x, 1), 0) FROM (SELECT id, n, round(total / 3) AS x FROM t ORDER BY id) SETTINGS allow_deprecated_error_prone_window_functions = 1;
-- A random value is drawn once.
SELECT countIf(if(number % 2, x, y) != y) FROM (SELECT number, x, x AS y FROM (SELECT number, toString(rand(number)) AS x FROM numbers(100)));
