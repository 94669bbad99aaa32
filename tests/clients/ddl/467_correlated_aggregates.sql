-- Correlated subqueries that aggregate, and names in them that are also those of functions.
CREATE TABLE t (id UInt64, v String, n Nullable(Int32), d Date) ENGINE = MergeTree ORDER BY id;
INSERT INTO t VALUES (1, 'a', NULL, '2020-01-01'), (2, 'b', 5, '2020-02-01'), (3, 'a', -1, '2021-01-01');
CREATE TABLE u (id UInt32, w String, k Int64) ENGINE = MergeTree ORDER BY id;
INSERT INTO u VALUES (1, 'a', 10), (1, 'c', 11), (3, 'd', 30), (4, 'e', 40);
SELECT id FROM t WHERE EXISTS (SELECT count() FROM u WHERE u.id = t.id HAVING count() > 1) ORDER BY id;
SELECT id FROM t WHERE NOT EXISTS (SELECT sum(k) AS s FROM u WHERE u.id = t.id HAVING s > 25) ORDER BY id;
SELECT id, EXISTS (SELECT count() FROM u WHERE u.id = t.id HAVING count() < 2 LIMIT 1) AS e FROM t ORDER BY id;
SELECT id, EXISTS (SELECT count() AS c FROM u WHERE u.id > t.id + 1 HAVING c < 2) AS e FROM t ORDER BY id;
SELECT id, EXISTS (SELECT count() FROM u WHERE u.k > t.n HAVING count() < 9) AS e FROM t ORDER BY id;
SELECT id, EXISTS (SELECT * FROM (SELECT count() AS c FROM u WHERE u.id = t.id) WHERE c < t.id) AS e FROM t ORDER BY id;
SELECT id, EXISTS (SELECT count() FROM u WHERE u.id = t.id LIMIT 1) AS e FROM t ORDER BY id;
SELECT id, EXISTS (SELECT count() FROM u WHERE u.id = t.id HAVING 1 LIMIT 1) AS e FROM t ORDER BY id;
SELECT id, EXISTS (SELECT count() FROM u WHERE t.id > 1 AND w = 'zz' HAVING count() = 0) AS e FROM t ORDER BY id;
SELECT id, (SELECT count() FROM u WHERE t.id > 1 AND w = 'zz') AS c, (SELECT count() FROM u WHERE t.id > 1) AS e FROM t ORDER BY id;
SELECT id FROM t WHERE EXISTS (SELECT * FROM (SELECT * FROM u WHERE u.id = t.id ORDER BY k LIMIT 1) WHERE k = 11);
SELECT id FROM (SELECT id, d AS today FROM t) WHERE EXISTS (SELECT 1 FROM u WHERE today < '2020-01-15');
SELECT (SELECT now + 1) AS later FROM (SELECT id AS now FROM t) ORDER BY now;
SELECT USER != '', DATABASE, schema;
