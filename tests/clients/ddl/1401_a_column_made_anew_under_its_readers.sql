-- A constraint goes on with the column that gets the name in the same statement.
CREATE TABLE t (k Int32, a Int32, b Int32, CONSTRAINT c CHECK a > 0) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 1, 5);
ALTER TABLE t DROP COLUMN a;
ALTER TABLE t DROP COLUMN a, ADD COLUMN a Int64 DEFAULT 7;
INSERT INTO t VALUES (2, 6, 0);
INSERT INTO t VALUES (3, 6, 3);
SELECT * FROM t ORDER BY k;
SELECT k FROM t WHERE a = 7;
ALTER TABLE t DROP COLUMN a, ADD COLUMN a Int32 ALIAS k;
SHOW CREATE t;

-- A TTL does not: the row would go.
CREATE TABLE u (k Int32, d DateTime) ENGINE = MergeTree ORDER BY k TTL d + INTERVAL 1 DAY;
INSERT INTO u VALUES (1, '2100-01-01 00:00:00');
-- ours: Remove that TTL first
ALTER TABLE u DROP COLUMN d, ADD COLUMN d DateTime;
