CREATE TABLE t (k UInt8, d Date) ENGINE = MergeTree PARTITION BY d ORDER BY k SETTINGS non_replicated_deduplication_window = 100;
INSERT INTO t SETTINGS insert_deduplication_token = 'b' VALUES (1, '2020-01-01');
INSERT INTO t SETTINGS insert_deduplication_token = 'b' VALUES (1, '2020-01-01'), (2, '2020-01-02');
INSERT INTO t SETTINGS insert_deduplication_token = 'b' VALUES (2, '2020-01-02');
SELECT k FROM t ORDER BY k;
CREATE TABLE p (p UInt8, v UInt8) ENGINE = MergeTree PARTITION BY p ORDER BY v SETTINGS non_replicated_deduplication_window = 100;
INSERT INTO p VALUES (2, 1), (1, 2), (2, 3);
SELECT name, rows FROM system.parts WHERE database = 'ddl' AND table = 'p' ORDER BY name;
SELECT _part, * FROM p ORDER BY ALL;
ALTER TABLE p DROP PARTITION 7;
INSERT INTO p VALUES (2, 1), (1, 2), (2, 3);
SELECT * FROM p ORDER BY ALL;
ALTER TABLE p DROP PARTITION 1;
INSERT INTO p VALUES (2, 1), (1, 2), (2, 3);
SELECT * FROM p ORDER BY ALL;
-- Another block shares nothing with it.
INSERT INTO p VALUES (2, 1), (1, 9), (2, 3);
SELECT * FROM p ORDER BY ALL;
CREATE TABLE s (p UInt8, k UInt32, v UInt8) ENGINE = SummingMergeTree PARTITION BY p ORDER BY k SETTINGS non_replicated_deduplication_window = 100;
INSERT INTO s SELECT number % 3, number % 20, 1 FROM numbers(100) ORDER BY ALL;
ALTER TABLE s DROP PARTITION 1;
INSERT INTO s SELECT number % 3, number % 20, 1 FROM numbers(100) ORDER BY ALL;
SELECT p, count(), sum(v) FROM s FINAL GROUP BY p ORDER BY p;
-- Where deduplication is off, a token does not count either.
CREATE TABLE o (k UInt8) ENGINE = MergeTree ORDER BY k SETTINGS non_replicated_deduplication_window = 100;
SET insert_deduplicate = 0, deduplicate_insert = 'backward_compatible_choice', insert_deduplication_token = 'x';
INSERT INTO o VALUES (1);
INSERT INTO o VALUES (2);
SELECT count() FROM o;
-- Values that differ may have one name.
SET deduplicate_insert = 'enable';
CREATE TABLE f (p Float64, v UInt8) ENGINE = ReplacingMergeTree PARTITION BY p ORDER BY v SETTINGS non_replicated_deduplication_window = 100, allow_floating_point_partition_key = 1;
INSERT INTO f VALUES (nan, 3), (0 / 0, 4);
SELECT v FROM f ORDER BY v;
