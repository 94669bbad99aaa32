-- SHOW, EXISTS and the system tables for what is no ordinary table, and the secrets of definitions.
CREATE TABLE t (d Date, x UInt64) ENGINE MergeTree PARTITION BY d ORDER BY x;
INSERT INTO t VALUES ('2020-01-02', 1);
CREATE TABLE l (x UInt8) ENGINE Log;
CREATE TABLE m (x UInt8) ENGINE Memory;
CREATE MATERIALIZED VIEW mv ENGINE MergeTree ORDER BY x AS SELECT x FROM m;
CREATE TEMPORARY TABLE tmp (x UInt8) ENGINE MergeTree ORDER BY x;
SELECT name, has_own_data, storage_policy, parts, notEmpty(data_paths) FROM system.tables WHERE database IN (currentDatabase(), '') AND name IN ('t', 'l', 'm', 'tmp') ORDER BY name;
SELECT name, total_bytes_uncompressed > 0 FROM system.tables WHERE database = currentDatabase() AND name IN ('t', 'l', 'm', 'mv') ORDER BY name;
SELECT column, min_date, max_date, refcount > 0 FROM system.parts_columns WHERE database = currentDatabase() AND table = 't' ORDER BY column;
SELECT engine FROM system.tables WHERE database = 'system' AND name IN ('numbers_mt', 'zeros_mt') ORDER BY name;
SELECT name, supports_settings, supports_projections, supports_parallel_insert FROM system.table_engines
WHERE name IN ('MergeTree', 'Memory', 'Log', 'File', 'Null', 'Distributed', 'Buffer', 'Merge', 'Set', 'Join', 'View', 'Dictionary') ORDER BY name;
SELECT name FROM system.database_engines WHERE name IN ('Atomic', 'Memory', 'Ordinary') ORDER BY name;

EXISTS information_schema.views;
EXISTS VIEW INFORMATION_SCHEMA.TABLES;
EXISTS information_schema.parts;
EXISTS DATABASE Information_Schema;
SHOW TABLES FROM Information_Schema;
SHOW FULL TABLES FROM nowhere;
SHOW TABLES FROM nowhere WHERE 1;
SHOW TABLES LIKE '_' LIMIT 1 + 1;
SHOW CREATE DATABASE information_schema;
SHOW CREATE TABLE system.one;
-- ours: SHOW CREATE of a table of information_schema
SHOW CREATE TABLE information_schema.engines;
DETACH TABLE l;
SHOW CREATE TABLE l;
ATTACH TABLE l;

CREATE DICTIONARY late (x UInt64, y UInt8) PRIMARY KEY x SOURCE(CLICKHOUSE(TABLE 'source')) LAYOUT(FLAT()) LIFETIME(0);
SELECT dictGet('late', 'y', 1);
SELECT status, error_count > 0, last_exception LIKE '%source%', last_successful_update_time > 0 FROM system.dictionaries WHERE database = currentDatabase();
CREATE TABLE source (x UInt64, y UInt8) ENGINE Memory;
SYSTEM RELOAD DICTIONARY late;
SELECT dictGet('late', 'y', 1);
SELECT status, error_count, last_exception, last_successful_update_time > 0 FROM system.dictionaries WHERE database = currentDatabase();

CREATE VIEW far AS SELECT * FROM remote('127.0.0.1', 'system', 'one', 'default', 'secret');
SHOW CREATE far;
CREATE TABLE keyed (s String, k String, e String DEFAULT encrypt('aes-128-ecb', s, 'a secret of 16 b'), f String DEFAULT encrypt('aes-128-ecb', s, k), h String DEFAULT HMAC('sha256', s, 'secret')) ENGINE Memory;
SHOW CREATE keyed;
DESCRIBE keyed;
SELECT name FROM system.tables WHERE database = currentDatabase() AND concat(create_table_query, as_select) LIKE '%secret%';
INSERT INTO keyed (s, k) VALUES ('a', 'a secret of 16 b');
SELECT e = f FROM keyed;

SET insert_distributed_sync = 1;
SHOW SETTING insert_distributed_sync;
SET readonly = 2;
SELECT name FROM system.settings WHERE readonly;
