-- What `toTime` means in a table's definition is settled when that is made.
CREATE TABLE t (k UInt32, d DateTime, x DateTime DEFAULT toTime(d)) ENGINE = MergeTree ORDER BY toUInt32(toTime(d)) SETTINGS use_legacy_to_time = 1;
INSERT INTO t (k, d) VALUES (1, '2020-01-01 01:02:03');
ALTER TABLE t ADD COLUMN y DateTime DEFAULT toTime(d, 'UTC') SETTINGS use_legacy_to_time = 1;
SELECT x, y FROM t;
OPTIMIZE TABLE t FINAL;
SELECT x, y FROM t;
SELECT sorting_key FROM system.tables WHERE database = currentDatabase() AND name = 't';
