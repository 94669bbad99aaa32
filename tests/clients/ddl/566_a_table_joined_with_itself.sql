CREATE TABLE t (k UInt8, p UInt8, s String, tu Tuple(x UInt8), al String ALIAS concat(s, '!'), ar Array(UInt8), n Nested(y UInt8)) ENGINE = ReplacingMergeTree ORDER BY k;
INSERT INTO t SELECT number + 1, number + 2, char(97 + number), tuple(number + 1), [number + 1], [number + 1] FROM numbers(3);
CREATE TABLE u ENGINE = Memory AS SELECT k, p, upper(s) AS s FROM t;
CREATE VIEW v AS SELECT * FROM t;

-- A column's name alone means the first, however many there are.
SELECT s, al, tu.x FROM t a JOIN t b ON a.p = b.k JOIN t c ON b.p = c.k;
SELECT c.s FROM t a JOIN t b ON p = b.k JOIN t c ON p = c.k ORDER BY 1;
SELECT s FROM t a FULL JOIN t b ON a.p = b.k FULL JOIN t c ON b.p = c.k ORDER BY 1 SETTINGS join_use_nulls = 1;
SELECT s FROM t a JOIN t b ON a.p = b.k ORDER BY 1 SETTINGS single_join_prefer_left_table = 0;
SELECT s FROM v a, v b, ddl.v c WHERE a.p = b.k AND b.p = c.k;
WITH x AS (SELECT * FROM t) SELECT s, tu.x FROM x a JOIN x b ON a.p = b.k JOIN x c ON b.p = c.k;
SELECT s FROM (SELECT * FROM t) a JOIN (SELECT * FROM t) b ON a.p = b.k JOIN (SELECT * FROM t) c ON b.p = c.k;
SELECT number FROM numbers(3) a JOIN numbers(3) b ON a.number + 1 = b.number JOIN numbers(3) c ON b.number + 1 = c.number;
-- Not beside another table that has it, or one that is read in another way.
SELECT s FROM t a JOIN t b ON a.p = b.k JOIN u c ON b.p = c.k;
SELECT s FROM t a JOIN t b FINAL ON a.p = b.k JOIN t c ON b.p = c.k;
SELECT k FROM t a FULL JOIN t b USING (k) JOIN t c ON b.p = c.k;

-- One without an alias goes before those that have one.
SELECT s, al, tu.x, n.y FROM t a JOIN t ON a.p = t.k WHERE a.k = 1;
SELECT s FROM t a LEFT JOIN t ON a.p = t.k ORDER BY a.k SETTINGS join_use_nulls = 1;
SELECT s FROM t a FINAL JOIN t FINAL ON a.p = t.k WHERE a.k = 1;
SELECT s FROM t a JOIN t b ON a.p = b.k JOIN t ON b.p = t.k;
SELECT s, count() FROM t a JOIN t ON a.p = t.k GROUP BY t.s ORDER BY 1;
SELECT count() FROM t a JOIN t ON a.k = k;
SELECT a.k, t.k FROM t a JOIN t ON a.p = t.k JOIN (SELECT 2 AS k) c USING (k);
WITH x AS (SELECT * FROM t) SELECT s, tu.x FROM x a JOIN x ON a.p = x.k WHERE a.k = 1;
SELECT s FROM t a JOIN u ON a.p = u.k ORDER BY 1;
-- And one that is called as the column.
SELECT s FROM t a JOIN t s ON a.p = s.k WHERE a.k = 1;
SELECT s FROM t s JOIN t ON s.p = t.k WHERE s.k = 1;
-- Items keep the name of their array.
SELECT ar, s FROM t a JOIN t ON a.p = t.k ARRAY JOIN ar WHERE a.k = 1;
SELECT ar, s FROM t a ARRAY JOIN ar JOIN t ON a.p = t.k WHERE a.k = 1;
SELECT n.y FROM t a JOIN t ON a.p = t.k ARRAY JOIN n WHERE a.k = 1;

CREATE VIEW three AS SELECT s FROM t a JOIN t b ON a.p = b.k JOIN t ON b.p = t.k;
SELECT * FROM three;
CREATE VIEW by_key AS SELECT k FROM t a JOIN t ON a.k = t.k;
SELECT * FROM by_key ORDER BY k;
CREATE TABLE filled ENGINE = Memory AS SELECT s FROM t a JOIN t ON a.p = t.k;
SELECT * FROM filled ORDER BY s;
CREATE VIEW two AS SELECT s FROM t a JOIN t ON a.p = t.k;
SELECT * FROM two ORDER BY s;
SELECT COLUMNS(s) FROM t a JOIN t ON a.p = t.k ORDER BY 1;
SELECT * FROM t a JOIN t ON a.p = t.k ORDER BY a.k;
