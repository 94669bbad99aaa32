-- FINAL below groups and ORDER BY … LIMIT finds the latest row of each key without a sort. The setting gives small tables the plans of large ones.
SET merge_tree_min_rows_for_concurrent_read = 0, max_threads = 2, optimize_on_insert = 0;
CREATE TABLE v (k LowCardinality(String), n Int32, version UInt8, gone UInt8, s String, m Map(String, UInt8)) ENGINE = ReplacingMergeTree(version, gone) ORDER BY (k, n)
    SETTINGS max_bytes_to_merge_at_max_space_in_pool = 1;
INSERT INTO v SELECT concat(repeat('k', number % 3 * 7), toString(number % 7)), number % 1000 - 500, number % 5, number % 11 = 0, toString(number), map('a', number % 9) FROM numbers(30000);
INSERT INTO v SELECT concat(repeat('k', number % 3 * 7), toString(number % 7)), number % 1300 - 500, number % 4, number % 13 = 0, concat('b', toString(number)), map() FROM numbers(20000);
SELECT count(), sum(cityHash64(*)) FROM v FINAL;
SELECT count() FROM v FINAL;
SELECT k, count(), max(s) FROM v FINAL WHERE n < 0 AND version > 1 GROUP BY k ORDER BY k;
SELECT a, count() FROM v FINAL ARRAY JOIN m.values AS a GROUP BY a ORDER BY a;
-- What does not fit is sorted after all: from the first batch on, and behind some.
SELECT count(), sum(cityHash64(*)) FROM v FINAL SETTINGS max_bytes_before_external_sort = 1, max_bytes_ratio_before_external_sort = 0;
SELECT count(), sum(cityHash64(*)) FROM v FINAL SETTINGS max_bytes_before_external_sort = 3000000, max_bytes_ratio_before_external_sort = 0, max_block_size = 1000;
-- A sort is given the table's key behind its own, and shows no more columns for that.
SELECT s, m FROM v FINAL WHERE version > 1 ORDER BY s DESC LIMIT 3 OFFSET 5;
SELECT -n AS n, s FROM (SELECT n, s FROM v FINAL WHERE k = '0') WHERE n % 20 = 0 ORDER BY s LIMIT 4;
SELECT * FROM ((SELECT s FROM v FINAL ORDER BY s LIMIT 2) UNION ALL (SELECT s FROM v FINAL ORDER BY s DESC LIMIT 2)) ORDER BY s;
-- Who sees the order gets that of the key.
SET enable_vertical_final = 0;
SELECT groupArray(3)(n) FROM v FINAL WHERE k = '0';
SELECT sum(r * n) FROM (SELECT n, rowNumberInAllBlocks() AS r FROM v FINAL WHERE k = '0' AND n < -400);

-- Keys that are no plain numbers or texts; the version is one of them.
CREATE TABLE odd (f Float64, n Nullable(String), a Array(UInt8), u UUID, version UInt32, row UInt32) ENGINE = ReplacingMergeTree(version) ORDER BY (f, n, a, u, version)
    SETTINGS allow_nullable_key = 1, max_bytes_to_merge_at_max_space_in_pool = 1;
INSERT INTO odd SELECT [0., -0., nan, 1.5][number % 4 + 1], [NULL, '', 'a'][number % 3 + 1], range(number % 5), reinterpretAsUUID(toUInt128(number % 7)), number % 11, number FROM numbers(9000);
SELECT count(), sum(row) FROM odd FINAL;
SELECT count(), sum(row) FROM odd FINAL SETTINGS max_bytes_before_external_sort = 1, max_bytes_ratio_before_external_sort = 0;

-- Without a version the row that came last stays, of several partitions that of the greatest.
CREATE TABLE p (k UInt16, part UInt8, row UInt32) ENGINE = ReplacingMergeTree PARTITION BY part ORDER BY k SETTINGS max_bytes_to_merge_at_max_space_in_pool = 1;
INSERT INTO p SELECT number % 700, number % 3, number FROM numbers(1500);
INSERT INTO p SELECT number % 500, 1, number + 10000 FROM numbers(600);
SELECT count(), sum(row) FROM p FINAL;
SELECT count(), sum(row) FROM p FINAL SETTINGS do_not_merge_across_partitions_select_final = 1;

CREATE TABLE none (x UInt8, version UInt8) ENGINE = ReplacingMergeTree(version) ORDER BY tuple() SETTINGS allow_suspicious_primary_key = 1;
SELECT count() FROM none FINAL;
INSERT INTO none VALUES (1, 2), (2, 3), (3, 1);
SELECT sum(x) FROM none FINAL;
