-- Each part of PARTITION BY is one of a partition's name, also where two are equal.

CREATE TABLE t (a UInt8, k UInt8, v UInt64) ENGINE = SummingMergeTree PARTITION BY (a, a) ORDER BY k;
INSERT INTO t VALUES (1, 1, 1), (3, 2, 2), (5, 3, 3);
SELECT _partition_id, _partition_value, _part FROM t ORDER BY a;
SELECT partition, partition_id FROM system.parts WHERE database = currentDatabase() AND table = 't' ORDER BY name;
INSERT INTO t VALUES (3, 2, 10);
SELECT * FROM t FINAL ORDER BY k SETTINGS do_not_merge_across_partitions_select_final = 1;
OPTIMIZE TABLE t PARTITION (3, 3) FINAL;
ALTER TABLE t DROP PARTITION 1;
ALTER TABLE t DROP PARTITION (1, 3);
ALTER TABLE t DROP PARTITION (1, 1);
ALTER TABLE t DROP PARTITION ID '5-5';
SELECT * FROM t ORDER BY k;
