-- Stored columns that are read by an expression (younger than some rows, of another type, or with a TTL) are columns like others.
SET mutations_sync = 2, alter_sync = 2;
CREATE TABLE o (k Int32, z Int32) ENGINE = MergeTree ORDER BY k;
INSERT INTO o VALUES (1, 10), (2, 20), (3, 30);

-- In correlated subqueries.
CREATE TABLE r (k Int32, n Nullable(Int16), m Nullable(Int32)) ENGINE = MergeTree ORDER BY k;
INSERT INTO r VALUES (1, 15, 15), (2, 25, 25);
ALTER TABLE r MODIFY COLUMN n Nullable(Int32);
ALTER TABLE r MODIFY COLUMN m Int32 DEFAULT 0;
ALTER TABLE r ADD COLUMN x Nullable(Int32) DEFAULT 25, ADD COLUMN y Nullable(Int32) DEFAULT NULL;
INSERT INTO r VALUES (3, 35, 35, 35, 35);
SELECT k, (SELECT count() FROM o WHERE o.z < r.n) FROM r ORDER BY k;
SELECT k, (SELECT count() FROM o WHERE o.z < r.m) FROM r ORDER BY k;
SELECT k, (SELECT count() FROM o WHERE o.z < r.x) FROM r ORDER BY k;
SELECT k FROM r WHERE EXISTS (SELECT count() FROM o WHERE o.z < r.n GROUP BY o.k) ORDER BY k;
SELECT k FROM r WHERE EXISTS (SELECT 1 FROM o WHERE o.k = r.y OR o.k = 1) ORDER BY k;
SELECT n, (SELECT count() FROM o WHERE o.z < r.n) FROM r GROUP BY n ORDER BY n;
ALTER TABLE r ADD COLUMN al ALIAS n + 1, ADD COLUMN ax ALIAS x;
SELECT k, (SELECT count() FROM o WHERE o.z < r.al), (SELECT count() FROM o WHERE o.z < r.ax) FROM r ORDER BY k;
SELECT k, n AS n, (SELECT count() FROM o WHERE o.z < n) FROM r ORDER BY k;

-- FINAL beside a condition on _partition_id.
CREATE TABLE rp (k Int32, p Int32, d Date, s String TTL d + INTERVAL 1 DAY) ENGINE = ReplacingMergeTree PARTITION BY p ORDER BY k;
INSERT INTO rp VALUES (1, 1, '2100-01-01', 'one');
INSERT INTO rp VALUES (1, 2, '2100-01-01', 'two');
SELECT k, p FROM rp FINAL WHERE _partition_id = '1';
CREATE TABLE sp (k Int32, p Int32, d Date, v Int32, s String TTL d + INTERVAL 1 DAY) ENGINE = SummingMergeTree PARTITION BY p ORDER BY k;
INSERT INTO sp VALUES (1, 1, '2100-01-01', 5, 'one');
INSERT INTO sp VALUES (1, 2, '2100-01-01', 7, 'two');
SELECT k, v FROM sp FINAL WHERE _partition_id = '1';
SELECT k, p FROM rp FINAL PREWHERE p = 1;
SELECT k, p FROM rp FINAL PREWHERE s = 'one';

-- UPDATE computes of what has not expired.
CREATE TABLE e (k Int32, d Date, a String, secret String TTL d + INTERVAL 1 DAY) ENGINE = MergeTree ORDER BY k;
INSERT INTO e VALUES (1, '2001-01-01', 'a', 'SECRET');
ALTER TABLE e ADD COLUMN m String MATERIALIZED concat(a, secret);
ALTER TABLE e UPDATE a = 'b' WHERE 1;
SELECT secret, m FROM e;

-- USING, and then a RIGHT JOIN.
CREATE TABLE t (k Int32, a Int32) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 1), (2, 3);
ALTER TABLE t ADD COLUMN c Int32 DEFAULT a + 100, ADD COLUMN fm Map(FixedString(2), Int32) DEFAULT map('a', 4), ADD COLUMN e Int32 ALIAS a + 7;
SELECT o.k, c, t.c, u.c FROM t JOIN t AS u USING (c) RIGHT JOIN o ON t.k = o.k ORDER BY o.k;
SELECT o.k, c, t.c, u.c FROM t JOIN t AS u USING (c) RIGHT JOIN o ON t.k = o.k ORDER BY o.k SETTINGS join_use_nulls = 1;
SELECT o.k, e, t.e, u.e FROM t JOIN t AS u USING (e) RIGHT JOIN o ON t.k = o.k ORDER BY o.k;
ALTER TABLE t ADD COLUMN tu Tuple(x Array(Int32), y Int32) DEFAULT ([a, 5], 1);
SELECT t.tu.x FROM t ARRAY JOIN tu.x JOIN t AS u USING (tu) ORDER BY 1;

-- A table before another lacks what a default reads through others.
CREATE TABLE i (k Int32, a Int32, al Int32 ALIAS a + 1) ENGINE = MergeTree ORDER BY k;
INSERT INTO i VALUES (1, 10);
ALTER TABLE i ADD COLUMN c Int32 DEFAULT al * 2;
CREATE TABLE fb (k Int32, al Int32, c Int32) ENGINE = Buffer(currentDatabase(), i, 1, 10, 100, 10, 100, 10000, 100000);
SELECT c FROM fb;
