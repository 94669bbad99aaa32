-- DESCRIBE is a result like any other.
CREATE TABLE t (k UInt64, a String, b UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 'x', 1), (2, 'y', 2), (3, 'z', 3);
DESCRIBE t SETTINGS max_result_rows = 2;
DESCRIBE t SETTINGS max_result_rows = 3;
DESCRIBE t SETTINGS max_result_rows = 2, result_overflow_mode = 'break';
DESCRIBE t SETTINGS max_result_bytes = 2;
DESCRIBE (SELECT 1, 2, 3) SETTINGS max_result_rows = 2;

-- A dictionary counts the keys that it was asked for since it was loaded, once for each attribute.
CREATE DICTIONARY d (k UInt64, a String, b UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 't' DB 'ddl')) LAYOUT(HASHED()) LIFETIME(0);
CREATE DICTIONARY e (k UInt64, a String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 't' DB 'ddl')) LAYOUT(DIRECT());
CREATE VIEW counts AS SELECT name, query_count, found_rate, hit_rate, load_factor > 0 AND load_factor <= 1 AS filled, loading_duration < 600 AS soon FROM system.dictionaries WHERE database = 'ddl';
SELECT * FROM counts ORDER BY name;
SELECT max(dictGet('d', 'a', number)) FROM numbers(10);
SELECT * FROM counts ORDER BY name;
SELECT max(dictHas('d', number)) FROM numbers(2);
SELECT max(dictGetOrDefault('d', 'a', number, 'q')) FROM numbers(8);
SELECT * FROM counts ORDER BY name;
SELECT max(dictGet('d', ('a', 'b'), number)) FROM numbers(10);
SELECT max(dictGet('e', 'a', number)) FROM numbers(10);
SELECT max(dictGet('e', 'a', number)) FROM numbers(10);
SELECT * FROM counts ORDER BY name;
SYSTEM RELOAD DICTIONARY d;
SELECT * FROM counts ORDER BY name;

-- A text among the settings of a projection stays one.
CREATE TABLE c (k UInt8, v UInt8, PROJECTION z (SELECT k ORDER BY k) WITH SETTINGS (write_marks_for_substreams_in_compact_parts = 'true', replace_long_file_name_to_hash = true, add_minmax_index_for_numeric_columns = 'FALSE')) ENGINE = MergeTree ORDER BY k PARTITION BY k;
SELECT settings FROM system.projections WHERE database = currentDatabase();

-- A part has the codec that its table had when it was written.
CREATE VIEW codecs AS SELECT name, default_compression_codec FROM system.parts WHERE database = 'ddl' AND table = 'c' AND active;
INSERT INTO c VALUES (1, 1), (2, 1);
ALTER TABLE c MODIFY SETTING default_compression_codec = 'ZSTD(3)';
INSERT INTO c VALUES (3, 1);
SELECT * FROM codecs ORDER BY name;
OPTIMIZE TABLE c PARTITION 1 FINAL;
SELECT * FROM codecs ORDER BY name;
ALTER TABLE c UPDATE v = 2 WHERE 1 SETTINGS mutations_sync = 2;
ALTER TABLE c RESET SETTING default_compression_codec;
SELECT * FROM codecs ORDER BY name;
