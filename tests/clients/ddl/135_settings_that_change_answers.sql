-- Settings that change an answer, a definition or an error.
CREATE TABLE a (k UInt8, v String, e Enum8('a' = 1, 'b' = 2)) ENGINE = MergeTree ORDER BY k;
CREATE TABLE b (k UInt8, v String) ENGINE = MergeTree ORDER BY k;
INSERT INTO a VALUES (1, 'a', 'a'), (2, 'b', 'b');
INSERT INTO b VALUES (1, 'x'), (3, 'y');

-- A setting and its alias are one.
SET allow_experimental_lightweight_delete = 0;
DELETE FROM b WHERE k = 3;
SELECT getSetting('enable_lightweight_delete'), getSetting('allow_experimental_lightweight_delete');
SELECT name, value, changed FROM system.settings WHERE name LIKE '%lightweight_delete' ORDER BY name;
SET enable_lightweight_delete = DEFAULT;
SELECT name, value, changed FROM system.settings WHERE name LIKE '%lightweight_delete' ORDER BY name;

-- The engine of temporary tables.
CREATE TEMPORARY TABLE like_b AS b;
SHOW CREATE TEMPORARY TABLE like_b;
SET default_temporary_table_engine = 'Log';
CREATE TEMPORARY TABLE logged (x UInt8);
SHOW CREATE TEMPORARY TABLE logged;
CREATE TEMPORARY TABLE logged_b AS b;
SHOW CREATE TEMPORARY TABLE logged_b;
SET default_temporary_table_engine = 'MergeTree';
CREATE TEMPORARY TABLE sorted (x UInt8) ORDER BY x;
SHOW CREATE TEMPORARY TABLE sorted;
SET default_temporary_table_engine = 'None';
CREATE TEMPORARY TABLE of_none (x UInt8);
SET default_temporary_table_engine = DEFAULT;

-- What a definition may have.
SET create_table_empty_primary_key_by_default = 0;
CREATE TABLE no_key (x UInt8) ENGINE = MergeTree;
CREATE TABLE own_key (x UInt8 PRIMARY KEY) ENGINE = MergeTree;
CREATE TABLE its_key AS b ENGINE = MergeTree;
SET create_table_empty_primary_key_by_default = DEFAULT;
CREATE TABLE expires (k UInt8, d Date) ENGINE = MergeTree ORDER BY k TTL greatest(d, today());
CREATE TABLE expires (k UInt8, d Date, x UInt8 TTL d + rand() % 2) ENGINE = MergeTree ORDER BY k;
CREATE TABLE expires (k UInt8, d Date) ENGINE = MergeTree ORDER BY k TTL d WHERE d < today();
ALTER TABLE expires MODIFY TTL greatest(d, today());
SET allow_suspicious_ttl_expressions = 1;
ALTER TABLE expires MODIFY TTL greatest(d, today());
-- ours: a TTL that reads no column
CREATE TABLE always (k UInt8) ENGINE = MergeTree ORDER BY k TTL toDate('2100-01-01');
SET allow_suspicious_ttl_expressions = DEFAULT;
SET validate_experimental_and_suspicious_types_inside_nested_types = 0;
CREATE TABLE inside (x Array(LowCardinality(UInt8)), y Nullable(FixedString(1000))) ENGINE = Memory;
CREATE TABLE outside (x LowCardinality(UInt8)) ENGINE = Memory;
SET validate_experimental_and_suspicious_types_inside_nested_types = DEFAULT;
SET allow_statistics = 0, allow_experimental_full_text_index = 0;
CREATE TABLE counted (x UInt8 STATISTICS(tdigest)) ENGINE = MergeTree ORDER BY x;
ALTER TABLE b ADD STATISTICS k TYPE tdigest;
ALTER TABLE b ADD INDEX words v TYPE text(tokenizer = 'splitByNonAlpha');
SET allow_statistics = DEFAULT, enable_full_text_index = DEFAULT;
SET dictionary_validate_primary_key_type = 1;
CREATE DICTIONARY narrow (k UInt8, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'b')) LAYOUT(HASHED()) LIFETIME(0);
CREATE DICTIONARY complex (k UInt8, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'b')) LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0);
SET dictionary_validate_primary_key_type = DEFAULT;

-- Changes that write parts anew.
CREATE TABLE kept (k UInt8, v String, e Enum8('a' = 1)) ENGINE = MergeTree ORDER BY k;
SET allow_non_metadata_alters = 0;
ALTER TABLE kept ADD COLUMN n UInt8, ADD COLUMN one UInt8 ALIAS 1, ADD INDEX i k TYPE minmax;
ALTER TABLE kept MODIFY COLUMN n UInt16;
ALTER TABLE kept MODIFY COLUMN n UInt8 DEFAULT 2;
ALTER TABLE kept MODIFY COLUMN e Enum8('a' = 1, 'b' = 2);
ALTER TABLE kept RENAME COLUMN v TO w;
ALTER TABLE kept DROP COLUMN one;
ALTER TABLE kept DROP COLUMN n;
ALTER TABLE kept CLEAR COLUMN v;
ALTER TABLE kept DROP INDEX i;
ALTER TABLE kept MODIFY TTL toDate(k) + 50000;
ALTER TABLE kept UPDATE v = 'x' WHERE 1;
SET allow_non_metadata_alters = DEFAULT;
SHOW CREATE TABLE kept;

SELECT name, replaceOne(create_table_query, toString(uuid), 'own') AS text FROM system.tables
WHERE database = currentDatabase() AND name = 'b' SETTINGS show_table_uuid_in_table_create_query_if_not_nil = 1;

-- What a query may have.
SELECT v FROM a JOIN b ON a.k = b.k SETTINGS single_join_prefer_left_table = 0;
SELECT k, b.v, e FROM a JOIN b ON a.k = b.k SETTINGS single_join_prefer_left_table = 0;
SELECT k FROM a JOIN b USING k SETTINGS single_join_prefer_left_table = 0;
SELECT k FROM a LEFT JOIN b ON a.k = b.k SETTINGS single_join_prefer_left_table = 0;
SELECT (SELECT max(v) FROM b WHERE b.k = a.k) FROM a SETTINGS allow_correlated_subqueries = 0;
SELECT (SELECT max(v) FROM b) AS m FROM a SETTINGS allow_correlated_subqueries = 0;
SELECT multiMatchAny(v, ['a']) FROM a SETTINGS allow_hyperscan = 0;
SELECT rank(k) OVER (ORDER BY k) AS r, dense_rank(v, 1) OVER () AS d FROM a ORDER BY k SETTINGS allow_rank_dense_rank_arguments = 1;
SELECT rank(missing) OVER () FROM a SETTINGS allow_rank_dense_rank_arguments = 1;
SELECT (1, 2), 1 IN (1, 2) SETTINGS legacy_column_name_of_tuple_literal = 1;
SET validate_enum_literals_in_operators = 1;
SELECT count() FROM a WHERE e = 'z';
SELECT count() FROM a WHERE e < 'z';
SELECT count() FROM a WHERE e = 7;
SELECT count() FROM a WHERE e IN ('a', 'z');
SELECT count() FROM a WHERE e NOT IN (1, 7);
SELECT count() FROM a WHERE (e, k) IN (('z', 1));
SELECT count() FROM a WHERE e IN ('a', 'b') AND e = 'b';
SET validate_enum_literals_in_operators = DEFAULT;

-- Functions.
SELECT extractAllGroupsHorizontal('aa', '(a)(b?)'), extractAllGroupsVertical('aaa', '(a)') SETTINGS regexp_max_matches_per_row = 2;
SELECT extractAllGroupsHorizontal('aaa', '(a)') SETTINGS regexp_max_matches_per_row = 2;
SELECT extractKeyValuePairs('a:1,b:2') SETTINGS extract_kvp_max_pairs_per_row = 1;
SELECT extractKeyValuePairs('a:1,b:2') SETTINGS extract_key_value_pairs_max_pairs_per_row = 2;
SELECT length(extractKeyValuePairs(repeat('a:1,', 1001))) AS n SETTINGS extract_key_value_pairs_max_pairs_per_row = 0;
SELECT highlight('a a a', ['a']) SETTINGS highlight_max_matches_per_row = 2;
SELECT highlight('a a a', ['a']) SETTINGS highlight_max_matches_per_row = 3;
SELECT visibleWidth('日本\t') AS a, visibleWidth(['日']) AS b, visibleWidth(NULL) AS c SETTINGS function_visible_width_behavior = 0;
SELECT geoToH3(37.79506683, 55.71290588, 15) SETTINGS geotoh3_argument_order = 'lon_lat';
SELECT 1 SETTINGS geotoh3_argument_order = 'other';
SELECT toTypeName(h3ToGeo(644325524701193974) AS p) AS t, round(p.1, 5) AS x, round(p.latitude, 5) AS y SETTINGS h3togeo_lon_lat_result_order = 1;
SET functions_h3_default_if_invalid = 1;
SELECT h3GetResolution(c), h3GetBaseCell(c), h3ToGeo(c), h3kRing(c, 1), h3Distance(c, c), h3ExactEdgeLengthM(c)
FROM (SELECT arrayJoin([5, 9867697561555969782]) AS c);
-- code: 117
SELECT h3ToParent(toUInt64(5), 99);
SET functions_h3_default_if_invalid = DEFAULT;

-- A stream of Arrow with the one column `Ab`.
SET param_stream = '/////3gAAAAQAAAAAAAKAAwABgAFAAgACgAAAAABBAAMAAAACAAIAAAABAAIAAAABAAAAAEAAAAUAAAAEAAUAAgAAAAHAAwAAAAQABAAAAAAAAACEAAAABwAAAAEAAAAAAAAAAIAAABBYgAAAAAGAAgABAAGAAAACAAAAAAAAAD/////iAAAABQAAAAAAAAADAAWAAYABQAIAAwADAAAAAADBAAYAAAACAAAAAAAAAAAAAoAGAAMAAQACAAKAAAAPAAAABAAAAABAAAAAAAAAAAAAAACAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAAAAAAAAAAAAHAAAAAAAAAP////8AAAAA';
SELECT * FROM format(ArrowStream, 'ab UInt8', base64Decode({stream:String})) SETTINGS input_format_arrow_case_insensitive_column_matching = 1;
SELECT * FROM format(ArrowStream, 'Ab UInt8, c UInt8', base64Decode({stream:String}));
SELECT * FROM format(ArrowStream, 'Ab UInt8, c UInt8', base64Decode({stream:String})) SETTINGS input_format_arrow_allow_missing_columns = 0;
