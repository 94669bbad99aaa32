-- With a sign of 0 a row is gone, and with an is_deleted of 0 it is back.
CREATE TABLE t (k UInt8, s Int8, d Date) ENGINE = CollapsingMergeTree(s) ORDER BY k;
INSERT INTO t VALUES (1, 1, '2001-01-01'), (2, 1, '2100-01-01');
ALTER TABLE t MODIFY COLUMN s TTL d;
ALTER TABLE t MODIFY COLUMN s Int8 TTL d;
ALTER TABLE t MODIFY COLUMN s DEFAULT -1;
ALTER TABLE t COMMENT COLUMN s 'stays';
SELECT * FROM t FINAL ORDER BY k;

CREATE TABLE r (k UInt8, v UInt8, gone UInt8, d Date) ENGINE = ReplacingMergeTree(v, gone) ORDER BY k;
INSERT INTO r VALUES (1, 1, 1, '2001-01-01'), (2, 1, 0, '2100-01-01');
ALTER TABLE r MODIFY COLUMN gone TTL d;
ALTER TABLE r MODIFY COLUMN gone MATERIALIZED 1;
SELECT k FROM r FINAL ORDER BY k;
ALTER TABLE r MODIFY COLUMN gone UInt8 DEFAULT 0;
ALTER TABLE r MODIFY COLUMN v DEFAULT 1;
SELECT name, default_expression FROM system.columns WHERE database = currentDatabase() AND table = 'r' ORDER BY name;
