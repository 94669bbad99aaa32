SET mutations_sync = 2;
-- Projections beside merges that take rows away, and their number.
CREATE TABLE r (a Int32, b Int32, PROJECTION p (SELECT b ORDER BY b)) ENGINE = ReplacingMergeTree ORDER BY a;
CREATE TABLE r (a Int32, b Int32) ENGINE = SummingMergeTree ORDER BY a SETTINGS max_projections = 1;
ALTER TABLE r ADD PROJECTION p (SELECT b ORDER BY b);
ALTER TABLE r MODIFY SETTING deduplicate_merge_projection_mode = 'none';
ALTER TABLE r MODIFY SETTING deduplicate_merge_projection_mode = 'ignore';
ALTER TABLE r ADD PROJECTION p (SELECT b ORDER BY b);
ALTER TABLE r ADD PROJECTION q (SELECT a ORDER BY a);
ALTER TABLE r DROP PROJECTION p, ADD PROJECTION q (SELECT a ORDER BY a);
ALTER TABLE r RESET SETTING deduplicate_merge_projection_mode;
ALTER TABLE r ADD COLUMN c Int8;
CREATE TABLE p (a Int32, b Int32, PROJECTION p (SELECT b ORDER BY b)) ENGINE = MergeTree ORDER BY a;
INSERT INTO p VALUES (1, 1), (1, 1);
OPTIMIZE TABLE p FINAL DEDUPLICATE;
SELECT count() FROM p;
ALTER TABLE p MODIFY SETTING deduplicate_merge_projection_mode = 'rebuild';
OPTIMIZE TABLE p FINAL DEDUPLICATE;
SELECT count() FROM p;

-- Columns that an index reads.
CREATE TABLE i (a Int32, b Int32, c Int32, d Int32, e Enum8('a' = 1), INDEX x b + c TYPE minmax, INDEX y e TYPE set(0)) ENGINE = MergeTree ORDER BY a SETTINGS alter_column_secondary_index_mode = 'throw';
INSERT INTO i VALUES (1, 1, 1, 1, 'a');
ALTER TABLE i MODIFY COLUMN b Int64;
ALTER TABLE i RENAME COLUMN c TO f;
ALTER TABLE i CLEAR COLUMN b;
ALTER TABLE i CLEAR COLUMN b IN PARTITION tuple();
ALTER TABLE i UPDATE d = 2 WHERE 1;
DELETE FROM i WHERE 1;
ALTER TABLE i MODIFY COLUMN d Int64;
ALTER TABLE i MODIFY COLUMN b DEFAULT 5;
ALTER TABLE i MODIFY COLUMN e Enum8('a' = 1, 'b' = 2);
ALTER TABLE i MODIFY SETTING alter_column_secondary_index_mode = 'never';
ALTER TABLE i MODIFY SETTING alter_column_secondary_index_mode = 'compatibility';
ALTER TABLE i UPDATE b = 2 WHERE 1;
ALTER TABLE i MODIFY COLUMN b Int64;
ALTER TABLE i RENAME COLUMN c TO f;
SELECT * FROM i;

-- DELETE as a lightweight update.
CREATE TABLE d (a Int32) ENGINE = MergeTree ORDER BY a;
INSERT INTO d VALUES (1), (2), (3);
DELETE FROM d WHERE a = 1 SETTINGS lightweight_delete_mode = 'lightweight_update_force';
DELETE FROM d WHERE a = 1 SETTINGS lightweight_delete_mode = 'fast';
DELETE FROM d WHERE a = 2 SETTINGS lightweight_delete_mode = 'lightweight_update';
ALTER TABLE d MODIFY SETTING enable_block_number_column = 1, enable_block_offset_column = 1;
DELETE FROM d WHERE a = 3 SETTINGS lightweight_delete_mode = 'lightweight_update_force';
SELECT * FROM d;

-- Room on the disk.
INSERT INTO d SELECT 4 SETTINGS min_free_disk_bytes_to_perform_insert = 1000000000000000000;
INSERT INTO d SELECT 5 SETTINGS min_free_disk_bytes_to_perform_insert = 1;
ALTER TABLE d MODIFY SETTING min_free_disk_ratio_to_perform_insert = 1;
INSERT INTO d SELECT 6;
INSERT INTO d SELECT 7 SETTINGS min_free_disk_ratio_to_perform_insert = 0;
ALTER TABLE d MODIFY SETTING min_free_disk_ratio_to_perform_insert = 0;
INSERT INTO d SELECT 8 SETTINGS min_free_disk_ratio_to_perform_insert = 1;
SELECT * FROM d ORDER BY a;

-- Aggregates that are turned off.
SELECT sequenceNextNode('forward', 'head')(toDateTime(number), toString(number), 1) FROM numbers(3) SETTINGS allow_experimental_funnel_functions = 0;
SELECT timeSeriesGroupArrayIf(toDateTime(1), 1., 1) SETTINGS enable_time_series_aggregate_functions = 0;
