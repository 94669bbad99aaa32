CREATE TABLE b (id UInt64, p UInt64, s String, dc Decimal(10, 2), f Float64) ENGINE = MergeTree ORDER BY id;
INSERT INTO b SELECT number + 2, intDiv(number + 2, 2), 'x', number, number / 2 FROM numbers(8);
CREATE TABLE big (id UInt64, g UInt32, s LowCardinality(String), f Float64) ENGINE = MergeTree PARTITION BY id % 8 ORDER BY id;
INSERT INTO big SELECT number, number % 1000, toString(number % 300), sin(number) * 1000 FROM numbers(200000);
-- A correlated subquery is computed for the values that the rows around it have, whatever these would be another time.
SELECT count(x) FROM (SELECT (SELECT r + 1) AS x FROM (SELECT rand() AS r FROM numbers(5)));
SELECT min(x = number + 1), count() = count(x) FROM (SELECT number, (SELECT number + 1) AS x FROM numbers(200) WHERE rand() % 2);
SELECT count() FROM (SELECT id FROM big LIMIT 10) AS o WHERE (SELECT count() FROM b WHERE b.id <= o.id + 2) > 0;
SELECT count() FROM (SELECT s, any(id) AS z FROM big GROUP BY s) AS o WHERE (SELECT count() FROM b WHERE b.id <= o.z + 2) > 0;
SELECT count() FROM (SELECT g, avg(f) AS z FROM big GROUP BY g) AS o WHERE (SELECT count() FROM b WHERE b.f <= o.z + 1e9) > 0 SETTINGS max_threads = 4;
SELECT id, r, (SELECT count() FROM b WHERE b.id < o.r) FROM (SELECT id, row_number() OVER (ORDER BY id DESC) AS r FROM b) AS o ORDER BY id;
SELECT o.id, b.s, (SELECT count() FROM b AS i WHERE i.id < o.id) FROM (SELECT id FROM b ORDER BY id LIMIT 3) AS o JOIN b USING id ORDER BY o.id;
-- Only for those that the other conditions leave.
SELECT count() FROM big AS x WHERE id = 3 AND (SELECT count() FROM big AS y WHERE y.s = x.s AND y.f > x.f) > 0 SETTINGS max_execution_time = 60;
SELECT x.id FROM b AS x, b AS y WHERE x.id = y.p AND y.id > 4 AND (SELECT count() FROM b AS i WHERE i.id < x.id) > 0 ORDER BY x.id;
SELECT id FROM b AS o WHERE id > 7 OR (SELECT count() FROM b AS i WHERE i.id < o.id) = 2 ORDER BY id;
-- Each of many does not double the plan.
SELECT (SELECT count() FROM b AS i WHERE i.id > o.id - 0) + (SELECT count() FROM b AS i WHERE i.id > o.id - 1) + (SELECT count() FROM b AS i WHERE i.id > o.id - 2)
  + (SELECT count() FROM b AS i WHERE i.id > o.id - 3) + (SELECT count() FROM b AS i WHERE i.id > o.id - 4) + (SELECT count() FROM b AS i WHERE i.id > o.id - 5)
  + (SELECT count() FROM b AS i WHERE i.id > o.id - 6) + (SELECT count() FROM b AS i WHERE i.id > o.id - 7) + (SELECT count() FROM b AS i WHERE i.id > o.id - 8)
  + (SELECT count() FROM b AS i WHERE i.id > o.id - 9) + (SELECT count() FROM b AS i WHERE i.id > o.id - 10) + (SELECT count() FROM b AS i WHERE i.id > o.id - 11)
  + (SELECT count() FROM b AS i WHERE i.id > o.id - 12) + (SELECT count() FROM b AS i WHERE i.id > o.id - 13) + (SELECT count() FROM b AS i WHERE i.id > o.id - 14)
  + (SELECT count() FROM b AS i WHERE i.id > o.id - 15) + (SELECT count() FROM b AS i WHERE i.id > o.id - 16) + (SELECT count() FROM b AS i WHERE i.id > o.id - 17) AS n FROM b AS o ORDER BY id;
-- Equalities of values that no key could hold together.
SELECT count() FROM b AS o WHERE EXISTS (SELECT 1 FROM b AS i WHERE i.dc = o.f);
SELECT count() FROM b AS o WHERE EXISTS (SELECT 1 FROM b AS i WHERE i.id = o.f AND i.s = o.s);
SELECT id, (SELECT count() FROM b AS i WHERE i.f = o.id) FROM b AS o ORDER BY id;
-- The steps of a recursive CTE.
WITH RECURSIVE r AS (WITH c AS (SELECT id, p FROM b WHERE id < 6) SELECT id FROM c WHERE p = 1 UNION ALL SELECT c.id FROM c JOIN r ON c.p = r.id) SELECT count() FROM r;
WITH RECURSIVE r AS (WITH b AS (SELECT id, p FROM b WHERE id < 6) SELECT id FROM b WHERE p = 1 UNION ALL SELECT b.id FROM b JOIN r ON b.p = r.id) SELECT count() FROM r;
WITH RECURSIVE r AS (WITH 3 AS mx SELECT 1 AS n UNION ALL SELECT n + 1 FROM r WHERE n < mx) SELECT count() FROM r;
WITH RECURSIVE r AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM r WHERE n < 200) SELECT count() FROM r SETTINGS max_expanded_ast_elements = 5000;
WITH RECURSIVE r AS (SELECT toDecimal64(1, 0) AS z UNION ALL SELECT z * 2 FROM r) SELECT * FROM r LIMIT 3;
WITH RECURSIVE r AS (SELECT toDecimal64(1, 0) AS z UNION ALL SELECT z * 2 FROM r) SELECT count() FROM r;
SELECT id, (WITH RECURSIVE r AS (SELECT o.id AS n UNION ALL SELECT n + 1 FROM r WHERE n < 5) SELECT count() FROM r) FROM b AS o;
-- A subquery of IN behind a constant that decides is not asked.
SELECT count() FROM b WHERE '' = '' OR id IN (SELECT id FROM big WHERE f > 0) SETTINGS max_rows_to_read = 1000;
SELECT count() FROM b WHERE id > 3 AND NOT (0 AND p NOT IN (SELECT throwIf(id = 3) FROM b));
SELECT id, z FROM b WHERE 1 OR (id IN (SELECT p FROM b) AS z) ORDER BY id;
SELECT id, id IN (SELECT p FROM b) FROM b WHERE 1 OR id IN (SELECT p FROM b) ORDER BY id;
SELECT id, EXISTS (SELECT 1 FROM b WHERE id IN (SELECT p FROM b)) AS e FROM b WHERE 1 OR e AND id IN (SELECT p FROM b) ORDER BY id;
SELECT count() FROM b WHERE 1 OR arrayJoin(arrayFilter(x -> x IN (SELECT p FROM b), [1, 2, 99])) > id;
SELECT count() FROM b WHERE 1 OR id IN (SELECT nothing FROM b);
SELECT count() FROM (SELECT y.id AS v FROM numbers(1000) AS x ANY LEFT JOIN big AS y ON x.number = y.g) AS o WHERE (SELECT count() FROM b WHERE b.id <= o.v + 20) = 8 SETTINGS max_threads = 4;
-- Only those rows are made once that the other conditions leave.
SELECT id, q FROM (SELECT id, intDiv(10, id - 2) AS q, avg(f) AS z FROM b GROUP BY id) AS o WHERE id > 2 AND z > (SELECT avg(f) FROM b WHERE b.id < o.id) ORDER BY id;
SELECT id FROM (SELECT id, avg(f) AS z FROM big GROUP BY id) AS o WHERE id = 7 AND z > (SELECT avg(f) FROM b WHERE b.id < o.id) SETTINGS max_rows_to_read = 100000;
SELECT count() FROM numbers(5) AS o ARRAY JOIN [rand()] AS r WHERE (SELECT r + 1) > 0;
-- ours: beside random values
SELECT count() > 400 FROM big AS o PREWHERE id < 1000 AND rand() % 2 WHERE (SELECT id + 1) > 0;
