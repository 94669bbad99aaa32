-- A column's TTL does not come to read a new column of the same name, also where the statement renames the former: its values went.
CREATE TABLE t (a UInt8, d Date, b UInt8 TTL d + INTERVAL 1 DAY) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES (1, '2100-01-01', 7);
-- ours: breaks the TTL of column `c`
ALTER TABLE t DROP COLUMN d, ADD COLUMN d Date DEFAULT '2000-01-01', RENAME COLUMN b TO c;
SELECT a, COLUMNS('^[bc]$') + 0 AS kept FROM t;
