-- The TTL of a column reads stored columns alone.
CREATE TABLE a (k UInt8, d Date, e Date ALIAS d + 1, v UInt8 TTL e) ENGINE = MergeTree ORDER BY k;
CREATE TABLE b (k UInt8, d Date, e Date EPHEMERAL, v UInt8 TTL e + INTERVAL 1 DAY) ENGINE = MergeTree ORDER BY k;
CREATE TABLE c (k UInt8, d Date, e Tuple(day Date) ALIAS tuple(d), v UInt8 TTL e.day) ENGINE = MergeTree ORDER BY k;
CREATE TABLE t (k UInt8, d Date, e Date ALIAS d + 1, m Date MATERIALIZED e, v UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, '2020-01-01', 5);
ALTER TABLE t MODIFY COLUMN v UInt8 TTL e;
ALTER TABLE t ADD COLUMN w UInt8 TTL e;
ALTER TABLE t ADD COLUMN f Date ALIAS d, MODIFY COLUMN v UInt8 TTL f;
SELECT * FROM t;
ALTER TABLE t MODIFY COLUMN v UInt8 TTL m;
SELECT * FROM t;
SHOW TABLES;
