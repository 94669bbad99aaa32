-- uniqCombined has a hash of its own for UInt128, and counts exactly up to the same sizes as for other numbers.
SELECT n, uniqCombined(u), uniqCombined64(u), uniqCombined(12)(u) FROM (SELECT arrayJoin([1, 4096, 4097, 8192, 8193]) AS n, toUInt128(arrayJoin(range(n))) AS u) GROUP BY n ORDER BY n;
CREATE TABLE t (id UInt128, n Nullable(UInt128), l LowCardinality(UInt128)) ENGINE = MergeTree ORDER BY id SETTINGS allow_suspicious_low_cardinality_types = 1;
SELECT uniqCombined(id), uniqCombined(n) FROM t;
INSERT INTO t SELECT reinterpretAsUInt128(MD5(toString(number))) AS id, if(number % 3 = 0, NULL, id), id FROM numbers(20000);
SELECT uniqCombined(id), uniqCombined64(id), uniqCombined(n), uniqCombined(l), uniqCombined(toUInt128(7)), uniqCombinedIf(id, n IS NULL) FROM t;
SELECT uniqCombinedMerge(s) FROM (SELECT uniqCombinedState(id) AS s FROM t GROUP BY cityHash64(id) % 5) SETTINGS merge_tree_min_rows_for_concurrent_read = 0;
