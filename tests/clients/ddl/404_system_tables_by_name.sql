-- Rows of system tables are not made for tables that conditions leave out. No answer shows that.
CREATE TABLE a (k UInt8, v String) ENGINE = MergeTree PARTITION BY k ORDER BY k;
CREATE TABLE b (k UInt8, w String, INDEX i w TYPE set(0)) ENGINE = MergeTree ORDER BY k;
CREATE DICTIONARY d (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'a')) LAYOUT(FLAT()) LIFETIME(0);
INSERT INTO a VALUES (1, 'x'), (2, 'y'), (2, 'z');
INSERT INTO b VALUES (1, 'x');
SELECT name, total_rows, parts, loading_dependent_table FROM system.tables WHERE database = 'ddl' AND name = 'a';
SELECT name, loading_dependencies_table FROM system.tables WHERE database = 'ddl' AND table = 'd';
SELECT table, name FROM system.columns WHERE database = 'ddl' AND (table = 'a' OR name = 'w') ORDER BY ALL;
SELECT upper(name) AS name FROM system.tables WHERE database = 'ddl' AND name = 'B';
SELECT table, partition, rows FROM system.parts WHERE database LIKE 'dd_' AND table NOT IN ('b') ORDER BY ALL;
SELECT table, partition, column FROM system.parts_columns WHERE database = 'ddl' AND table = 'a' ORDER BY ALL;
SELECT TABLE_NAME, column_name FROM information_schema.columns WHERE TABLE_SCHEMA = 'ddl' AND table_name = 'b' ORDER BY ALL;
SELECT name FROM system.columns WHERE database = 'system' AND table = 'disks' AND name = 'path';
-- The condition is about the default of a row without a partner.
SELECT t.name FROM system.tables AS t LEFT JOIN system.data_skipping_indices AS i ON t.database = i.database AND t.name = i.table
WHERE t.database = 'ddl' AND i.table = '' ORDER BY ALL;
-- Rows that a condition leaves out count for what stands below it.
SELECT * FROM (SELECT name FROM system.tables WHERE database = 'ddl' ORDER BY name LIMIT 1) WHERE name = 'b';
SELECT * FROM (SELECT name, count() OVER () AS n FROM system.tables WHERE database = 'ddl') WHERE name = 'b';
