-- What rows from before a column are read as is no business of the query: not of its WITH, nor of the totals that it is joined to.
CREATE TABLE t (k Int32, al Int32 ALIAS abs(k) + 5, five Int32 ALIAS 5, n Nullable(Int32), d Date DEFAULT '2000-01-01', x Int32 DEFAULT abs(k) + 20 TTL d + toIntervalDay(1)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t (k, x) VALUES (1, 0), (4, 0);
OPTIMIZE TABLE t FINAL;
ALTER TABLE t MODIFY COLUMN n Int32 DEFAULT abs(-30);
ALTER TABLE t ADD COLUMN a Int32 DEFAULT abs(k) + 10, ADD COLUMN c Int32 DEFAULT 7;
WITH (v -> v * 100) AS abs SELECT a, n, x, abs(k) FROM t ORDER BY k;
WITH (v -> v * 100) AS abs SELECT * FROM (SELECT a FROM t) ORDER BY a;
-- An ALIAS is a part of the query.
WITH (v -> v * 100) AS abs SELECT al FROM t ORDER BY k;
SELECT t.k, a, c, al, five, rows FROM t JOIN (SELECT k, count() AS rows FROM t GROUP BY k WITH TOTALS) AS g ON g.k = t.k ORDER BY 1;
SELECT t.k, a, c, al, five, rows FROM t LEFT JOIN (SELECT k, count() AS rows FROM t GROUP BY k WITH TOTALS) AS g ON g.k = t.k ORDER BY 1;
SELECT k, a, c, al, five, rows FROM (SELECT k, count() AS rows FROM t GROUP BY k WITH TOTALS) AS g LEFT JOIN t USING k ORDER BY 1;
SELECT t.k, a, rows FROM t JOIN (SELECT k + 10 AS j, count() AS rows FROM t GROUP BY j WITH TOTALS) AS g ON g.j = t.a ORDER BY 1;
SELECT t.k, a, c, al, five, rows FROM t JOIN (SELECT k, count() AS rows FROM t GROUP BY k WITH TOTALS) AS g ON g.k = t.k ORDER BY 1 SETTINGS join_use_nulls = 1;
SELECT k, a, c, al, rows FROM (SELECT k, count() AS rows FROM t GROUP BY k WITH TOTALS) AS g LEFT JOIN t USING k ORDER BY 1 SETTINGS join_use_nulls = 1;
SELECT t.k, a, al, rows FROM t RIGHT JOIN (SELECT k, count() AS rows FROM t GROUP BY k WITH TOTALS) AS g ON g.k = t.k ORDER BY 1;
SELECT a, rows FROM t JOIN (SELECT a, count() AS rows FROM t GROUP BY a WITH TOTALS) AS g USING a ORDER BY 1;
SELECT a, rows FROM (SELECT a, count() AS rows FROM t GROUP BY a WITH TOTALS) AS g LEFT JOIN t USING a ORDER BY 1;
