-- Rows go by the TTL that they were written under, and not by a new column of the name that it reads.
CREATE TABLE a (k UInt8, t DateTime, u DateTime) ENGINE = MergeTree ORDER BY k TTL t + INTERVAL 10 YEAR;
INSERT INTO a VALUES (1, '2090-01-01 00:00:00', '2020-01-01 00:00:00');
ALTER TABLE a MODIFY TTL u + INTERVAL 1 DAY SETTINGS materialize_ttl_after_modify = 0;
ALTER TABLE a MODIFY COLUMN t DateTime ALIAS toDateTime(1);
OPTIMIZE TABLE a FINAL;
SELECT count() FROM a;

-- A view's column is none of the keys of its table, though it is called as one.
CREATE TABLE src (t DateTime, v UInt8) ORDER BY t;
CREATE TABLE dst (t DateTime, v UInt8, `toDate(t)` Date) ORDER BY t;
CREATE MATERIALIZED VIEW mv TO dst AS SELECT t, v, toDate(t) FROM src;
DROP TABLE dst SYNC;
CREATE TABLE dst (t DateTime, v UInt8) PARTITION BY toDate(t) ORDER BY t;
INSERT INTO src VALUES ('2020-01-01 00:00:00', 1);
SELECT * FROM dst;

CREATE TABLE b (k UInt8, t DateTime, u DateTime, v String TTL t + INTERVAL 10 YEAR, p Tuple(d DateTime), `p.e` DateTime) PARTITION BY k ORDER BY k TTL u + INTERVAL 10 YEAR;
ALTER TABLE b MODIFY COLUMN t DateTime ALIAS u;
ALTER TABLE b ADD COLUMN `p.d` DateTime;
ALTER TABLE b RENAME COLUMN `p.e` TO `p.d`;
ALTER TABLE b MODIFY TTL p.d + INTERVAL 1 DAY SETTINGS materialize_ttl_after_modify = 0;
-- ours: an earlier TTL reads
ALTER TABLE b CLEAR COLUMN u IN PARTITION 1;

-- What counts is the table after all commands.
CREATE TABLE c (k UInt8, t DateTime, v String TTL t + INTERVAL 10 YEAR, p Tuple(d UInt8), m Map(String, UInt8)) ORDER BY k;
ALTER TABLE c MODIFY COLUMN t DateTime ALIAS toDateTime(k), DROP COLUMN v;
ALTER TABLE c ADD COLUMN `p.d` UInt8, DROP COLUMN p;
ALTER TABLE c ADD COLUMN `m.size0` UInt8;
DESCRIBE c;
