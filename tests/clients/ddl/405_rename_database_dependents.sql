-- Tables of a database that need each other keep it from being renamed, but not from being dropped.
CREATE DATABASE needs;
CREATE TABLE needs.a (k UInt64) ENGINE = MergeTree ORDER BY k;
CREATE DICTIONARY needs.d (k UInt64) PRIMARY KEY k SOURCE(CLICKHOUSE(DB 'needs' TABLE 'a')) LAYOUT(FLAT()) LIFETIME(0);
RENAME DATABASE needs TO needed;
DROP TABLE needs.a;
DROP DATABASE needs;
SELECT count() FROM system.tables WHERE database IN ('needs', 'needed');
