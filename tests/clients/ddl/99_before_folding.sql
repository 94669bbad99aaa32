-- Tables that fold rows: what is decided before FINAL, columns that keys are made of, and the parts that rows are in.

CREATE TABLE latest (p UInt8, k UInt8, x UInt32) ENGINE = ReplacingMergeTree PARTITION BY p ORDER BY k;
INSERT INTO latest VALUES (1, 1, 10);
INSERT INTO latest VALUES (2, 1, 20);
SELECT * FROM latest FINAL WHERE p = 1;
SELECT * FROM latest FINAL WHERE _partition_id = '1';
SELECT * FROM latest FINAL WHERE x > 0 AND _partition_id IN ('1', '3');
SELECT * FROM latest AS l FINAL WHERE l._partition_id != '2';
SELECT * FROM latest FINAL WHERE _partition_value.1 = 1;
SELECT * FROM latest FINAL WHERE _partition_id = '1' OR x > 100;
SELECT x, n FROM latest FINAL ARRAY JOIN [1, 2] AS n PREWHERE x < 15 ORDER BY n;
SELECT x, number FROM latest FINAL JOIN numbers(3) AS n ON k = number PREWHERE x < 15;

CREATE TABLE sums (p UInt8, k UInt8, x UInt32) ENGINE = SummingMergeTree PARTITION BY p ORDER BY k;
INSERT INTO sums VALUES (1, 1, 10);
INSERT INTO sums VALUES (2, 1, 200);
SELECT k, x FROM sums FINAL PREWHERE x > 100;
SELECT k, x FROM sums FINAL WHERE x > 100;
SELECT k, x FROM sums FINAL WHERE _partition_id = '1';

-- Columns that an expression of a key reads keep their first value.
CREATE TABLE by_partition (k UInt8, a UInt8, d UInt32) ENGINE = SummingMergeTree PARTITION BY d % 2 ORDER BY k;
INSERT INTO by_partition VALUES (1, 1, 3);
INSERT INTO by_partition VALUES (1, 2, 5), (1, 4, 7);
SELECT * FROM by_partition FINAL;
OPTIMIZE TABLE by_partition FINAL;
SELECT * FROM by_partition;
CREATE TABLE by_order (a UInt8, d UInt32) ENGINE = SummingMergeTree ORDER BY d % 2;
INSERT INTO by_order VALUES (1, 3);
INSERT INTO by_order VALUES (2, 5);
SELECT * FROM by_order FINAL;
CREATE TABLE filled (k UInt8, a UInt8, d Date) ENGINE = CoalescingMergeTree PARTITION BY toYYYYMM(d) ORDER BY k;
INSERT INTO filled VALUES (1, 1, '2024-01-01');
INSERT INTO filled VALUES (1, 2, '2024-01-20');
OPTIMIZE TABLE filled FINAL;
SELECT * FROM filled;

-- Their rows are in several data groups, whatever part ClickHouse has them in.
CREATE TABLE spread (p UInt8, k UInt8) ENGINE = ReplacingMergeTree PARTITION BY p ORDER BY k;
SYSTEM STOP MERGES spread;
CREATE TABLE behind (p UInt8, k UInt8) ENGINE = ReplacingMergeTree ORDER BY k;
SYSTEM STOP MERGES behind;
CREATE MATERIALIZED VIEW feeding TO behind AS SELECT * FROM latest;
INSERT INTO spread VALUES (2, 1), (1, 2), (2, 3), (2, 4), (1, 5);
INSERT INTO spread VALUES (2, 2), (2, 6), (2, 1), (2, 7), (3, 1);
SELECT _part, _part_index, _block_number, p, k FROM spread ORDER BY ALL;
SELECT name, rows FROM system.parts WHERE database = currentDatabase() AND table = 'spread' AND active ORDER BY name;
-- ours: not read in the order of their parts
SELECT _part_offset FROM spread;
ALTER TABLE spread DROP PART '1_2_2_1';
SELECT _part, p, k FROM spread ORDER BY ALL;
SYSTEM START MERGES spread;
OPTIMIZE TABLE spread FINAL;
SELECT _partition_id, _part_offset, p, k FROM spread ORDER BY ALL;
INSERT INTO latest VALUES (5, 1, 1), (5, 2, 1);
INSERT INTO latest VALUES (6, 2, 1), (6, 3, 1);
SELECT _part, p, k FROM behind ORDER BY ALL;
