-- Columns that are copied stay what they are, whatever the settings make of declared ones.
SET flatten_nested = 0;
CREATE TABLE whole (k UInt8, n Nested(a UInt8, b String)) ENGINE = MergeTree ORDER BY k;
SET flatten_nested = 1;
CREATE TABLE whole_copy AS whole;
DESCRIBE whole_copy;
CREATE TABLE whole_front ENGINE = Buffer(ddl, whole, 1, 1, 1, 1, 1, 1, 1);
DESCRIBE whole_front;
CREATE MATERIALIZED VIEW whole_view ENGINE = Memory AS SELECT * FROM whole;
INSERT INTO whole VALUES (1, [(2, 'a')]);
SELECT * FROM whole_view;
CREATE MATERIALIZED VIEW whole_filled ENGINE = Memory POPULATE AS SELECT * FROM whole;
SELECT * FROM whole_filled;
CREATE TABLE flat (k UInt8, n Nested(a UInt8), v Nullable(UInt8)) ENGINE = Memory;
SET data_type_default_nullable = 1;
CREATE TABLE flat_copy AS flat;
DESCRIBE flat_copy;
CREATE TABLE declared (k UInt8) ENGINE = Memory;
DESCRIBE declared;
SET data_type_default_nullable = 0;

-- A copy with an engine of its own has the keys, and no TTL.
CREATE TABLE ttl0 (t DateTime, k UInt8) ENGINE = MergeTree PARTITION BY k ORDER BY k TTL t + INTERVAL 1 DAY;
CREATE TABLE ttl1 AS ttl0;
CREATE TABLE ttl2 AS ttl0 ENGINE = MergeTree;
CREATE TABLE ttl3 AS ttl0 ORDER BY t;
CREATE TABLE ttl4 AS ttl0 ENGINE = ReplacingMergeTree TTL t + INTERVAL 2 DAY;
CREATE TABLE ttl5 CLONE AS ttl0 ENGINE = MergeTree;
SELECT name, engine_full FROM system.tables WHERE database = 'ddl' AND name LIKE 'ttl_' ORDER BY name;

-- A column's codecs must be able to write its new type.
CREATE TABLE packed (k UInt8, a UInt32 CODEC(Delta, LZ4), b UInt32 CODEC(T64), c Float64 CODEC(Gorilla), d UInt32 CODEC(DoubleDelta), e UInt32 CODEC(GCD, LZ4), f Float32 CODEC(FPC)) ENGINE = MergeTree ORDER BY k;
ALTER TABLE packed MODIFY COLUMN a String;
ALTER TABLE packed MODIFY COLUMN b Float32;
ALTER TABLE packed MODIFY COLUMN b Nullable(UInt64);
ALTER TABLE packed MODIFY COLUMN c UInt64;
ALTER TABLE packed MODIFY COLUMN d String;
ALTER TABLE packed MODIFY COLUMN d String CODEC(ZSTD);
ALTER TABLE packed MODIFY COLUMN e String;
ALTER TABLE packed MODIFY COLUMN f String;
CREATE TABLE packed_copy AS packed;
SELECT name, type, compression_codec FROM system.columns WHERE database = 'ddl' AND table = 'packed_copy' ORDER BY position;

-- A view's own table must take its columns, as any other.
CREATE TABLE pairs (a UInt8, b UInt8) ENGINE = Memory;
CREATE TABLE halves (a UInt8) ENGINE = Memory;
CREATE MATERIALIZED VIEW lacks (a UInt8) ENGINE = Memory AS SELECT a, b FROM pairs;
CREATE MATERIALIZED VIEW lacks (a UInt8, b UInt8 ALIAS 1) ENGINE = Memory AS SELECT a, b FROM pairs;
CREATE MATERIALIZED VIEW lacks TO halves AS SELECT a, b FROM pairs;
CREATE MATERIALIZED VIEW wider (a UInt8, z UInt8 DEFAULT 7) ENGINE = Memory AS SELECT a FROM pairs;
SET allow_materialized_view_with_bad_select = 1;
CREATE MATERIALIZED VIEW lacks (a UInt8) ENGINE = Memory AS SELECT a, b FROM pairs;
CREATE MATERIALIZED VIEW lacks_to TO halves AS SELECT a, b FROM pairs;
SET allow_materialized_view_with_bad_select = 0;
INSERT INTO pairs VALUES (1, 2);
SELECT * FROM lacks;
SELECT * FROM halves;
SELECT * FROM wider;

-- A view has the virtual columns of its table, and the count of one that was made for it.
CREATE TABLE days (k UInt8, d Date) ENGINE = MergeTree PARTITION BY toYear(d) ORDER BY k SAMPLE BY k;
CREATE MATERIALIZED VIEW months ENGINE = MergeTree PARTITION BY toYYYYMM(d) ORDER BY k AS SELECT * FROM days;
INSERT INTO days VALUES (1, '2020-01-01');
INSERT INTO days VALUES (200, '2021-02-01');
SELECT *, _partition_id, _partition_value, _part, _table FROM months ORDER BY k;
SELECT k FROM months WHERE _partition_id = '202102';
SELECT * FROM days LEFT JOIN months USING (k) ORDER BY k;
SELECT name, total_rows FROM system.tables WHERE database = 'ddl' AND name IN ('months', 'lacks', 'lacks_to') ORDER BY name;

-- SAMPLE holds for the table behind an address.
SELECT k, _sample_factor FROM remote('127.0.0.1', ddl.days) SAMPLE 0.5;
SELECT k, _sample_factor FROM remote('127.0.0.{1,1}', ddl.days) SAMPLE 1 / 2 OFFSET 1 / 2;
SELECT k FROM remote('127.0.0.1', merge(ddl, '^days$')) SAMPLE 0.5;
SELECT k FROM remote('127.0.0.1', ddl.days) ORDER BY k;
SELECT a FROM remote('127.0.0.1', ddl.pairs) SAMPLE 0.5;
SELECT * FROM remote('127.0.0.1', numbers(2)) SAMPLE 0.5;

-- A complex key stands behind the range; a source gives it before.
CREATE TABLE spans (k String, id UInt64, lo Date, hi Date, v UInt8) ENGINE = Memory;
INSERT INTO spans VALUES ('a', 1, '2020-01-01', '2020-01-05', 7);
CREATE DICTIONARY by_both (v UInt8, id UInt64, hi Date, k String, lo Date) PRIMARY KEY k, id SOURCE(CLICKHOUSE(TABLE spans DB ddl WHERE 'v > 0')) LAYOUT(COMPLEX_KEY_RANGE_HASHED()) RANGE(MIN lo MAX hi) LIFETIME(0);
SELECT *, dictGet(by_both, 'v', (k, id), lo + 1) AS found FROM by_both;
CREATE DICTIONARY by_places (k String, lo Date, hi Date, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k AS a, lo AS b, hi AS c, v AS d FROM ddl.spans')) LAYOUT(RANGE_HASHED()) RANGE(MIN lo MAX hi) LIFETIME(0);
SELECT * FROM by_places;
CREATE DICTIONARY by_id (id UInt64, lo Date, hi Date, v UInt8) PRIMARY KEY id SOURCE(CLICKHOUSE(TABLE 'spans')) LAYOUT(RANGE_HASHED()) RANGE(MIN lo MAX hi) LIFETIME(0);
SELECT * FROM by_id;
CREATE DICTIONARY by_none (id UInt64, v UInt8) PRIMARY KEY id SOURCE(NULL()) LAYOUT(FLAT()) LIFETIME(0);
SELECT * FROM by_none;
SELECT name, source FROM system.dictionaries WHERE database = 'ddl' ORDER BY name;

-- What a table cannot be without.
CREATE TABLE need_source (id UInt64, v UInt8) ENGINE = Memory;
CREATE DICTIONARY need_dictionary (id UInt64, v UInt8) PRIMARY KEY id SOURCE(CLICKHOUSE(QUERY 'SELECT id, v FROM ddl.need_source')) LAYOUT(FLAT()) LIFETIME(0);
CREATE TABLE need_shown (id UInt64, v UInt8) ENGINE = Dictionary(ddl.need_dictionary);
CREATE TABLE need_join (k UInt8, v UInt8) ENGINE = Join(ANY, LEFT, k);
CREATE TABLE need_short (k UInt8, v UInt8 DEFAULT joinGet(need_join, 'v', k)) ENGINE = Log;
CREATE TABLE need_whole (k UInt8, v UInt8 DEFAULT joinGet(ddl.need_join, 'v', k)) ENGINE = Log;
SELECT name, loading_dependencies_database, loading_dependencies_table, loading_dependent_database, loading_dependent_table FROM system.tables WHERE database = 'ddl' AND name LIKE 'need%' AND name != 'need_short' ORDER BY name;
DROP TABLE need_source;
DROP DICTIONARY need_dictionary;
DROP TABLE need_join;
DROP TABLE need_whole;
DROP TABLE need_join;
DROP TABLE need_shown;
DROP DICTIONARY need_dictionary;
DROP TABLE need_source;

CREATE TABLE versions (k UInt8, s Int8, ver UInt8) ENGINE = VersionedCollapsingMergeTree(s, ver) ORDER BY k;
CREATE TEMPORARY TABLE passing (k UInt8 COMMENT 'c', z UInt8 DEFAULT 1);
SELECT database, table, name, default_kind, comment, is_in_sorting_key, is_in_primary_key FROM system.columns WHERE table IN ('versions', 'passing') ORDER BY table, position;

-- Formats.
SELECT * FROM format(Values, 'a UInt8, b String, c Nullable(UInt8)', '(NULL, NULL, NULL), (1 + 1, \'a\', 1)');
SELECT * FROM values('a UInt8', NULL);
SELECT 'a*' AS a, toLowCardinality('a*') AS b, toNullable('a*') AS c, CAST('a*', 'Enum8(\'a*\' = 1)') AS d FORMAT Markdown SETTINGS output_format_markdown_escape_special_characters = 1;
SELECT CAST((1, inf, 'a/b', NULL), 'Tuple(a UInt64, b Float64, c String, d Nullable(UInt8))') AS t FORMAT PrettySpaceNoEscapes SETTINGS output_format_json_quote_64bit_integers = 1, output_format_json_escape_forward_slashes = 0, output_format_json_skip_null_value_in_named_tuples = 1;
SELECT k, any(CAST((k, d), 'Tuple(k UInt8, d Date)')) AS t FROM days WHERE k = 1 GROUP BY k WITH TOTALS FORMAT JSONColumnsWithMetadata SETTINGS output_format_write_statistics = 0;
