-- The setting `database`, which clickhouse-client sends with each statement, and the table that it completes words from.
CREATE TABLE t (wanted UInt8) ORDER BY wanted;
SELECT * FROM system.completions WHERE word IN ('t', 'wanted', 'ddl', 'sumIf', 'toDate', 'MergeTree', 'max_threads', 'CSV', 'numbers_mt', 'UInt8', 'index_granularity') ORDER BY ALL;
SELECT currentDatabase() SETTINGS database = 'system';
SELECT * FROM one SETTINGS database = 'system';
SELECT * FROM t SETTINGS database = 'system';
SELECT 1 SETTINGS database = 'nope';
SELECT count() FROM t SETTINGS database = 'ddl';
