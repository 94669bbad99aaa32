-- What seems to be known of rows, and is not so, takes no key out of a sort.
CREATE TABLE t (id Int64, k Int64, v Int64, s String) ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, number * 7 % 4, number * 5 % 11, toString(number % 3) FROM numbers(24);
CREATE VIEW v_by_k AS SELECT k, s FROM t ORDER BY k LIMIT 6;
CREATE VIEW v_by_id AS SELECT id, s FROM t ORDER BY id LIMIT 4;

-- Both sides of a join are in order: rows that tie on one side get their partners one after the other.
SELECT k, id FROM v_by_k AS a JOIN v_by_id AS b ON a.s = b.s ORDER BY k, id;
SELECT k, id FROM v_by_k AS a JOIN v_by_id AS b ON a.s = b.s ORDER BY k, id LIMIT 3;
SELECT k, id FROM v_by_k AS a LEFT JOIN v_by_id AS b ON a.s = b.s ORDER BY k, id SETTINGS join_use_nulls = 1;
SELECT k, id, count() OVER (PARTITION BY k, id) AS c FROM v_by_k AS a JOIN v_by_id AS b ON a.s = b.s ORDER BY c, k, id;
SELECT k, id, count() AS c FROM v_by_k AS a JOIN v_by_id AS b ON a.s = b.s GROUP BY k, id ORDER BY c, k, id SETTINGS max_block_size = 2;
SELECT k, id FROM (SELECT k, s FROM t WHERE id < 12 ORDER BY k) AS a JOIN (SELECT id, s FROM t WHERE id < 3 ORDER BY id) AS b ON a.s = b.s ORDER BY k, id;
SELECT k, id FROM (SELECT k, s, rank() OVER (ORDER BY k) AS r FROM t WHERE id < 8) AS a JOIN (SELECT id, s, rank() OVER (ORDER BY id) AS q FROM t WHERE id < 4) AS b ON a.s = b.s WHERE r + q > 0 ORDER BY k, id;

-- The keys of groups are not unique beside their totals.
SELECT v, c FROM (SELECT v, count() AS c FROM (SELECT v FROM t UNION ALL SELECT v FROM t) GROUP BY ROLLUP(v) ORDER BY v LIMIT 3) ORDER BY v, c DESC;

-- The first rows by one key, of several partitions, are in no order by a second one.
CREATE VIEW v_groups AS SELECT v FROM (SELECT toInt64(number % 11) AS v FROM numbers(1200000) UNION ALL SELECT 1) GROUP BY v;
CREATE VIEW v_first AS SELECT * FROM (SELECT v % 2 AS p, v + 1 AS w FROM v_groups) ORDER BY p LIMIT 20;
SELECT p, w FROM v_first ORDER BY p, w DESC;
SELECT p, w, row_number() OVER (PARTITION BY p ORDER BY w) AS r FROM v_first ORDER BY w;
SELECT p, w FROM (SELECT v % 2 AS p, v + 1 AS w FROM v_groups ORDER BY p) ORDER BY p, w DESC;

-- Random functions of a constant are none, and those of equal columns are not equal.
SELECT arraySort(groupArray(r)) = groupArray(r) AS sorted FROM (SELECT rand(m) AS r FROM t, (SELECT max(id) AS m FROM t) AS y ORDER BY r);
SELECT arraySort(groupArray((x, y))) = groupArray((x, y)) AS sorted FROM (SELECT rand(a.id) % 3 AS x, rand(b.id) % 3 AS y FROM t AS a JOIN t AS b ON a.id = b.id ORDER BY x, y);
