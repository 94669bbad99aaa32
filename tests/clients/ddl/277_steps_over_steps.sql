-- Steps that take some of the rows, or of whose columns something is known, below steps that sort: no rule changes the answer.
CREATE TABLE t (id Int64, k Int64, v Int64) ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, number * 7 % 4, number * 5 % 11 FROM numbers(24) WHERE number % 2 = 0;
INSERT INTO t SELECT number, number * 7 % 4, number * 5 % 11 FROM numbers(24) WHERE number % 2 = 1;
CREATE VIEW v_first AS SELECT * FROM t ORDER BY id DESC LIMIT 7;
CREATE VIEW v_rest AS SELECT * FROM t ORDER BY id OFFSET 17;
CREATE VIEW v_middle AS SELECT * FROM t ORDER BY k, id LIMIT 6 OFFSET 2;
CREATE VIEW v_tied AS SELECT * FROM t ORDER BY k LIMIT 3 WITH TIES;
CREATE VIEW v_of_each AS SELECT * FROM t ORDER BY id DESC LIMIT 2 BY k;
CREATE VIEW v_equal AS SELECT id, id AS k, v FROM t WHERE id < 5;
CREATE VIEW v_constant AS SELECT id, k, v FROM (SELECT id, v FROM t WHERE id < 5) AS x CROSS JOIN (SELECT max(k) AS k FROM t) AS y;
CREATE VIEW v_once AS SELECT id, y.k AS k, v FROM (SELECT id, v FROM t WHERE id < 5) AS x LEFT JOIN (SELECT max(k) AS k FROM t) AS y ON x.id = y.k;

SELECT * FROM v_first WHERE v > 2 ORDER BY k DESC, id LIMIT 3 OFFSET 1;
SELECT * FROM v_rest WHERE v > 2 ORDER BY k DESC, id LIMIT 3 OFFSET 1;
SELECT * FROM v_middle WHERE v > 2 ORDER BY k DESC, id LIMIT 3 OFFSET 1;
SELECT * FROM v_tied WHERE v > 2 ORDER BY k DESC, id LIMIT 3 OFFSET 1;
SELECT * FROM v_of_each WHERE v > 2 ORDER BY k DESC, id LIMIT 3 OFFSET 1;
SELECT * FROM v_equal WHERE v > 2 ORDER BY k DESC, id LIMIT 3 OFFSET 1;
SELECT * FROM v_constant WHERE v > 2 ORDER BY k DESC, id LIMIT 3 OFFSET 1;
SELECT * FROM v_once WHERE v > 2 ORDER BY k DESC, id LIMIT 3 OFFSET 1;

SELECT id, sum(v) OVER (PARTITION BY k ORDER BY id DESC) FROM v_first ORDER BY id;
SELECT id, sum(v) OVER (PARTITION BY k ORDER BY id DESC) FROM v_rest ORDER BY id;
SELECT id, sum(v) OVER (PARTITION BY k ORDER BY id DESC) FROM v_middle ORDER BY id;
SELECT id, sum(v) OVER (PARTITION BY k ORDER BY id DESC) FROM v_tied ORDER BY id;
SELECT id, sum(v) OVER (PARTITION BY k ORDER BY id DESC) FROM v_of_each ORDER BY id;
SELECT id, sum(v) OVER (PARTITION BY k ORDER BY id DESC) FROM v_equal ORDER BY id;
SELECT id, sum(v) OVER (PARTITION BY k ORDER BY id DESC) FROM v_constant ORDER BY id;
SELECT id, sum(v) OVER (PARTITION BY k ORDER BY id DESC) FROM v_once ORDER BY id;

SELECT * FROM v_first QUALIFY rank() OVER (ORDER BY k, id) % 2 = 0 ORDER BY k, id LIMIT 2;
SELECT * FROM v_rest QUALIFY rank() OVER (ORDER BY k, id) % 2 = 0 ORDER BY k, id LIMIT 2;
SELECT * FROM v_middle QUALIFY rank() OVER (ORDER BY k, id) % 2 = 0 ORDER BY k, id LIMIT 2;
SELECT * FROM v_tied QUALIFY rank() OVER (ORDER BY k, id) % 2 = 0 ORDER BY k, id LIMIT 2;
SELECT * FROM v_of_each QUALIFY rank() OVER (ORDER BY k, id) % 2 = 0 ORDER BY k, id LIMIT 2;
SELECT * FROM v_equal QUALIFY rank() OVER (ORDER BY k, id) % 2 = 0 ORDER BY k, id LIMIT 2;
SELECT * FROM v_constant QUALIFY rank() OVER (ORDER BY k, id) % 2 = 0 ORDER BY k, id LIMIT 2;
SELECT * FROM v_once QUALIFY rank() OVER (ORDER BY k, id) % 2 = 0 ORDER BY k, id LIMIT 2;

SELECT id, k, count() AS c FROM v_first GROUP BY CUBE(id, k) ORDER BY id, k, c;
SELECT id, k, count() AS c FROM v_rest GROUP BY CUBE(id, k) ORDER BY id, k, c;
SELECT id, k, count() AS c FROM v_middle GROUP BY CUBE(id, k) ORDER BY id, k, c;
SELECT id, k, count() AS c FROM v_tied GROUP BY CUBE(id, k) ORDER BY id, k, c;
SELECT id, k, count() AS c FROM v_of_each GROUP BY CUBE(id, k) ORDER BY id, k, c;
SELECT id, k, count() AS c FROM v_equal GROUP BY CUBE(id, k) ORDER BY id, k, c;
SELECT id, k, count() AS c FROM v_constant GROUP BY CUBE(id, k) ORDER BY id, k, c;
SELECT id, k, count() AS c FROM v_once GROUP BY CUBE(id, k) ORDER BY id, k, c;

SELECT t.id, x.k FROM t LEFT JOIN v_first AS x ON t.id = x.id ORDER BY x.k DESC, t.id DESC LIMIT 8;
SELECT t.id, x.k FROM t LEFT JOIN v_rest AS x ON t.id = x.id ORDER BY x.k DESC, t.id DESC LIMIT 8;
SELECT t.id, x.k FROM t LEFT JOIN v_middle AS x ON t.id = x.id ORDER BY x.k DESC, t.id DESC LIMIT 8;
SELECT t.id, x.k FROM t LEFT JOIN v_tied AS x ON t.id = x.id ORDER BY x.k DESC, t.id DESC LIMIT 8;
SELECT t.id, x.k FROM t LEFT JOIN v_of_each AS x ON t.id = x.id ORDER BY x.k DESC, t.id DESC LIMIT 8;
SELECT t.id, x.k FROM t LEFT JOIN v_equal AS x ON t.id = x.id ORDER BY x.k DESC, t.id DESC LIMIT 8;
SELECT t.id, x.k FROM t LEFT JOIN v_constant AS x ON t.id = x.id ORDER BY x.k DESC, t.id DESC LIMIT 8;
SELECT t.id, x.k FROM t LEFT JOIN v_once AS x ON t.id = x.id ORDER BY x.k DESC, t.id DESC LIMIT 8;

SELECT * FROM (SELECT * FROM v_first UNION ALL SELECT * FROM v_middle) ORDER BY k, id, v LIMIT 2 BY k;
SELECT * FROM (SELECT * FROM v_rest UNION ALL SELECT * FROM v_middle) ORDER BY k, id, v LIMIT 2 BY k;
SELECT * FROM (SELECT * FROM v_middle UNION ALL SELECT * FROM v_middle) ORDER BY k, id, v LIMIT 2 BY k;
SELECT * FROM (SELECT * FROM v_tied UNION ALL SELECT * FROM v_middle) ORDER BY k, id, v LIMIT 2 BY k;
SELECT * FROM (SELECT * FROM v_of_each UNION ALL SELECT * FROM v_middle) ORDER BY k, id, v LIMIT 2 BY k;
SELECT * FROM (SELECT * FROM v_equal UNION ALL SELECT * FROM v_middle) ORDER BY k, id, v LIMIT 2 BY k;
SELECT * FROM (SELECT * FROM v_constant UNION ALL SELECT * FROM v_middle) ORDER BY k, id, v LIMIT 2 BY k;
SELECT * FROM (SELECT * FROM v_once UNION ALL SELECT * FROM v_middle) ORDER BY k, id, v LIMIT 2 BY k;

-- Keys that are equal or in order below sets of keys are not so above them.
SELECT t.id AS a, u.id AS b, count() AS c FROM t JOIN t AS u ON t.id = u.id WHERE t.id < 3 GROUP BY ROLLUP(a, b) ORDER BY a, b, c;
SELECT a, count() AS c FROM (SELECT toNullable(k) AS a FROM t ORDER BY a NULLS FIRST LIMIT 20) GROUP BY ROLLUP(a) ORDER BY a NULLS FIRST;
-- The one row of an aggregation is not the partner of all rows.
SELECT id, c FROM t LEFT JOIN (SELECT min(id) AS m, count() AS c FROM t) AS y ON id = m ORDER BY c, id DESC LIMIT 3 SETTINGS join_use_nulls = 1;
SELECT id, c FROM (SELECT min(id) AS m, count() AS c FROM t) AS y FULL JOIN t ON id = m ORDER BY c DESC, id DESC LIMIT 3;
-- Two names of one column are two keys, whatever gives them.
SELECT a, b, count() AS c FROM view(SELECT id AS a, id AS b FROM t WHERE id < 2) GROUP BY ROLLUP(a, b) ORDER BY a, b, c;
WITH twice AS (SELECT id AS a, id AS b FROM t WHERE id < 2) SELECT a, b, count() AS c FROM twice GROUP BY ROLLUP(a, b) ORDER BY a, b, c;
