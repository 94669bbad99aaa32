-- A column's TTL does not come to read a new column of the same name while its own values stay, in whatever type.
CREATE TABLE t (a UInt8, d Date, b UInt8 TTL d + INTERVAL 1 DAY) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES (1, '2100-01-01', 7);
-- ours: breaks the TTL of column `b`
ALTER TABLE t DROP COLUMN d, ADD COLUMN d Date DEFAULT '2000-01-01', MODIFY COLUMN b UInt16;
SELECT a, toUInt16(b) AS kept FROM t;

-- A new column of its name has a TTL of its own, which needs its time as any other.
CREATE TABLE u (a UInt8, d Date, b UInt8 TTL d + INTERVAL 1 DAY) ENGINE = MergeTree ORDER BY a;
INSERT INTO u VALUES (1, '2100-01-01', 7);
ALTER TABLE u DROP COLUMN d, CLEAR COLUMN b;
ALTER TABLE u DROP COLUMN d, DROP COLUMN b, ADD COLUMN b UInt8 TTL d + INTERVAL 1 DAY;
SELECT * FROM u;
ALTER TABLE u DROP COLUMN d, DROP COLUMN b, ADD COLUMN d Date DEFAULT '2100-01-01', ADD COLUMN b UInt8 DEFAULT 3 TTL d + INTERVAL 1 DAY;
SELECT * FROM u;
