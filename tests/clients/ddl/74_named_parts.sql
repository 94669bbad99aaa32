-- Parts by their names: what they are called, and what is done to one of them.

CREATE TABLE t (k UInt32, p UInt8, v String) ENGINE = MergeTree PARTITION BY p ORDER BY k;
SYSTEM STOP MERGES t;
INSERT INTO t VALUES (1, 1, 'a'), (2, 2, 'b'), (3, 1, 'c');
INSERT INTO t VALUES (4, 1, 'd');
SELECT name, rows, partition, partition_id, level, active FROM system.parts WHERE database = 'ddl' AND table = 't' AND active ORDER BY name;
SELECT count() FROM system.parts WHERE database = 'ddl' AND table = 't' AND active;
SELECT _part, _part_offset, k FROM t ORDER BY k;
SELECT _part, count(), min(k) FROM t GROUP BY _part ORDER BY _part;
SELECT k FROM t WHERE _part = '1_1_1_0' ORDER BY k;
SELECT k, _part_offset FROM t WHERE _part_offset = 1;
SELECT _partition_id, _partition_value, _part_index, k FROM t ORDER BY k;
SELECT _part_starting_offset + _part_offset AS o FROM t ORDER BY o;
SELECT k, _part FROM t WHERE k > 2 ORDER BY k;
SYSTEM START MERGES t;
OPTIMIZE TABLE t PARTITION 1 FINAL;
SELECT name, rows FROM system.parts WHERE database = 'ddl' AND table = 't' AND active ORDER BY name;
SELECT _part, _part_offset, k FROM t ORDER BY _part, _part_offset;
ALTER TABLE t DELETE WHERE k = 1 SETTINGS mutations_sync = 2;
SELECT name, rows FROM system.parts WHERE database = 'ddl' AND table = 't' AND active ORDER BY name;
SELECT _part, k FROM t ORDER BY k;
ALTER TABLE t DROP PART '2_2_2_0_4';
SELECT count() FROM t;
ALTER TABLE t DETACH PART '1_1_3_1_4';
SELECT name FROM system.detached_parts WHERE database = 'ddl' AND table = 't';
ALTER TABLE t ATTACH PART '1_1_3_1_4';
SELECT k, _part FROM t ORDER BY k;
CREATE TABLE s (a String, b UInt8) ENGINE = MergeTree PARTITION BY (a, b) ORDER BY b;
INSERT INTO s VALUES ('x', 1), ('y', 2), ('x', 1);
SELECT partition, partition_id, name, rows FROM system.parts WHERE database = 'ddl' AND table = 's' AND active ORDER BY name;
SELECT _partition_id, a FROM s ORDER BY a;
ALTER TABLE s DROP PARTITION ID '3b8c9a7f4c4d9a3c2f1e0d9c8b7a6f5e';
CREATE TABLE z (a UInt8) ENGINE = MergeTree ORDER BY a;
INSERT INTO z SELECT number FROM numbers(5);
INSERT INTO z SELECT number FROM numbers(5);
SELECT name, rows, min_block_number, max_block_number, data_version, marks, part_type FROM system.parts WHERE database = 'ddl' AND table = 'z' AND active ORDER BY name;
SELECT total_rows, parts, active_parts FROM system.tables WHERE database = 'ddl' AND name = 'z';
OPTIMIZE TABLE z;
SELECT name, rows FROM system.parts WHERE database = 'ddl' AND table = 'z' AND active;
ALTER TABLE z UPDATE a = a WHERE 0;
ALTER TABLE z ADD COLUMN b UInt8;
ALTER TABLE z UPDATE b = 1 WHERE a = 1 SETTINGS mutations_sync = 1;
SELECT name, rows FROM system.parts WHERE database = 'ddl' AND table = 'z' AND active;
SELECT mutation_id, command, is_done FROM system.mutations WHERE database = 'ddl' AND table = 'z' ORDER BY mutation_id;
DETACH TABLE z;
ATTACH TABLE z;
SELECT name, rows FROM system.parts WHERE database = 'ddl' AND table = 'z' AND active;
INSERT INTO z (a) VALUES (9);
SELECT name, rows FROM system.parts WHERE database = 'ddl' AND table = 'z' AND active ORDER BY name;
SELECT database, table, sum(rows) FROM system.parts WHERE active AND database = 'ddl' GROUP BY database, table ORDER BY table;
SELECT column, type FROM system.parts_columns WHERE database = 'ddl' AND table = 'z' AND active ORDER BY name, column LIMIT 4;

-- Rows that are not read part by part: too many to be sorted after a mutation, or flushed.
CREATE TABLE many (p UInt8, k UInt32, x UInt8) ENGINE = MergeTree PARTITION BY p ORDER BY k;
INSERT INTO many SELECT 2 - number % 3, number, 0 FROM numbers(30000);
ALTER TABLE many UPDATE x = 1 WHERE k % 5 = 0 SETTINGS mutations_sync = 2;
SELECT _part, p, count() FROM many GROUP BY ALL ORDER BY ALL;
-- ours: not read in the order of their parts
SELECT max(_part_offset) FROM many;
CREATE TABLE flushed (p UInt8, k UInt32) ENGINE = MergeTree PARTITION BY p ORDER BY k;
SYSTEM STOP MERGES flushed;
INSERT INTO flushed VALUES (2, 5), (1, 5), (3, 1);
ALTER TABLE flushed DETACH PARTITION 3;
SELECT _part, p, k FROM flushed ORDER BY ALL;
INSERT INTO flushed VALUES (1, 1);
-- ours: not read in the order of their parts
SELECT _part, p, k FROM flushed ORDER BY ALL;
