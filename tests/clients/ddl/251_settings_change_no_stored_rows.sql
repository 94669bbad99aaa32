-- What stored rows get by their table's definition does not depend on the settings of who asks.
CREATE TABLE t (k UInt32, n Nullable(UInt8), d DateTime) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, NULL, '2020-01-01 00:00:00'), (2, 1, '2020-01-01 00:00:00'), (3, 3, '2020-01-01 00:00:00');
ALTER TABLE t MODIFY TTL d + INTERVAL 1 DAY WHERE n NOT IN (1, 2) SETTINGS transform_null_in = 1, mutations_sync = 1;
OPTIMIZE TABLE t FINAL SETTINGS transform_null_in = 1, force_primary_key = 1;
SELECT k FROM t ORDER BY k;
CREATE TABLE u (k UInt32, n Nullable(UInt8), s String, m Nullable(UInt8) MATERIALIZED n IN (1, 2)) ENGINE = MergeTree ORDER BY k;
INSERT INTO u VALUES (1, 1, '2020-01-01 00:00:00');
ALTER TABLE u UPDATE n = NULL WHERE 1 SETTINGS transform_null_in = 1, force_primary_key = 1, mutations_sync = 1;
SELECT k, m FROM u;
ALTER TABLE u MATERIALIZE COLUMN m SETTINGS transform_null_in = 1, mutations_sync = 1;
SELECT k, m FROM u;
-- Rows from before a column, as they are read and as they are copied.
ALTER TABLE u ADD COLUMN x UInt32 DEFAULT toUnixTimestamp(toDateTime(s)), ADD COLUMN y Nullable(UInt8) DEFAULT n IN (1, 2);
SELECT y FROM u SETTINGS transform_null_in = 1;
CREATE TABLE c AS u;
ALTER TABLE c ATTACH PARTITION tuple() FROM u SETTINGS transform_null_in = 1, session_timezone = 'Asia/Tokyo';
SELECT x, y FROM c;
ALTER TABLE c CLEAR COLUMN x IN PARTITION tuple() SETTINGS session_timezone = 'Asia/Tokyo', mutations_sync = 1;
SELECT x, y FROM c;
-- A filter for queries hides no rows from a mutation's subquery.
ALTER TABLE u DELETE WHERE k NOT IN (SELECT k FROM c) SETTINGS additional_table_filters = {'c': 'k > 5'}, mutations_sync = 1;
SELECT count() FROM u;
-- Keys.
CREATE TABLE r (k UInt32, n Nullable(UInt8)) ENGINE = ReplacingMergeTree ORDER BY (k, ifNull(least(n, 5), 9));
INSERT INTO r SETTINGS least_greatest_legacy_null_behavior = 1 VALUES (1, NULL);
INSERT INTO r VALUES (1, NULL);
SELECT * FROM r FINAL;
CREATE TABLE d (k UInt32, m UInt64 MATERIALIZED rand64()) ENGINE = MergeTree ORDER BY k;
INSERT INTO d VALUES (1), (1);
OPTIMIZE TABLE d FINAL DEDUPLICATE BY * SETTINGS asterisk_include_materialized_columns = 1;
SELECT count() FROM d;
