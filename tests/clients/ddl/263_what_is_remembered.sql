-- Each default and each view counts its rows by itself.
CREATE TABLE rn (a UInt64, b UInt64 DEFAULT rowNumberInAllBlocks(), c UInt64 DEFAULT rowNumberInAllBlocks(), d UInt64 DEFAULT rowNumberInAllBlocks() + 10, e UInt64 MATERIALIZED rowNumberInAllBlocks() + 20) ENGINE = MergeTree ORDER BY a;
INSERT INTO rn (a) VALUES (1), (2), (3);
SELECT *, e FROM rn ORDER BY a;
TRUNCATE TABLE rn;
INSERT INTO rn (a) SELECT number FROM numbers(6) SETTINGS max_block_size = 2, min_insert_block_size_rows = 1, min_insert_block_size_bytes = 1;
SELECT *, e FROM rn ORDER BY a;
CREATE TABLE src (a UInt64) ENGINE = Null;
CREATE MATERIALIZED VIEW m1 ENGINE = Memory AS SELECT a, rowNumberInAllBlocks() AS r FROM src;
CREATE MATERIALIZED VIEW m2 ENGINE = Memory AS SELECT a, rowNumberInAllBlocks() AS r FROM src;
CREATE MATERIALIZED VIEW m3 ENGINE = Memory AS SELECT a, rowNumberInAllBlocks() AS r FROM src;
INSERT INTO src VALUES (1), (2);
SELECT (SELECT max(r) FROM m1) AS a, (SELECT max(r) FROM m2) AS b, (SELECT max(r) FROM m3) AS c;

-- Only equal calls have the same random rows.
SELECT uniqExact(a) FROM (SELECT * FROM generateRandom('a UInt64') LIMIT 5 UNION ALL SELECT * FROM generateRandom('a UInt64') LIMIT 5);
SELECT uniqExact(a) FROM (SELECT * FROM generateRandom('a UInt64') LIMIT 5 UNION ALL SELECT * FROM generateRandom('b UInt64') LIMIT 5);

-- What a cache of queries would not keep is told by the text.
CREATE TABLE given (k UInt64, v String, recent UInt8 ALIAS now() > 0) ENGINE = Memory;
INSERT INTO given VALUES (1, 'one');
CREATE DICTIONARY d (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'given')) LAYOUT(HASHED()) LIFETIME(0);
CREATE VIEW of_now AS SELECT now() > 0 AS x, dummy FROM system.one;
SELECT dictGet('d', 'v', 1) SETTINGS use_query_cache = 1;
SELECT dictGet('d', 'v', 1) AS v SETTINGS use_query_cache = 1, query_cache_nondeterministic_function_handling = 'ignore';
SELECT arrayJoin([1]) SETTINGS use_query_cache = 1;
SELECT getSetting('max_block_size') SETTINGS use_query_cache = 1;
WITH now() AS n SELECT 1 SETTINGS use_query_cache = 1;
SELECT count() FROM numbers(toUInt8(now() > 0)) SETTINGS use_query_cache = 1;
SELECT (SELECT dummy FROM system.one) SETTINGS use_query_cache = 1;
SELECT * FROM of_now SETTINGS use_query_cache = 1;
SELECT recent FROM given SETTINGS use_query_cache = 1;
SELECT * FROM d SETTINGS use_query_cache = 1;

-- Keys and indexes are the same whoever computes them.
CREATE TABLE k (a UInt64) ENGINE = MergeTree ORDER BY a + getSetting('max_block_size');
CREATE TABLE k (a UInt64) ENGINE = MergeTree ORDER BY a + hasColumnInTable('system', 'one', 'dummy');
CREATE TABLE k (a UInt64) ENGINE = MergeTree PARTITION BY a + shardCount() ORDER BY a;
CREATE TABLE k (a UInt64, INDEX i a + getSettingOrDefault('x', 1) TYPE minmax) ENGINE = MergeTree ORDER BY a;
CREATE TABLE k (a Date) ENGINE = MergeTree ORDER BY a TTL a + shardNum();
CREATE TABLE k (a Date) ENGINE = MergeTree ORDER BY a TTL a + hasColumnInTable('system', 'one', 'dummy');
