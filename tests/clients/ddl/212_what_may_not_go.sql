-- The rows of a materialized view are those of the table that was made for it.
CREATE TABLE s (k UInt64, v String) ENGINE = MergeTree ORDER BY k;
CREATE MATERIALIZED VIEW own ENGINE = MergeTree ORDER BY k AS SELECT k FROM s;
INSERT INTO s VALUES (1, 'a');
DROP TABLE IF EMPTY own;
DROP TABLE own SETTINGS max_table_size_to_drop = 1;
SELECT * FROM own;
TRUNCATE TABLES FROM ddl LIKE 'own';
DROP TABLE IF EMPTY own;

-- Not those of what that stands for.
CREATE TABLE behind (k UInt64) ENGINE = MergeTree ORDER BY k;
INSERT INTO behind VALUES (7);
CREATE MATERIALIZED VIEW front ENGINE = Buffer(ddl, behind, 1, 1, 1, 1, 1, 1, 1) AS SELECT k FROM s;
OPTIMIZE TABLE front;
TRUNCATE TABLE front;
ALTER TABLE front DROP PARTITION tuple();
SELECT * FROM behind;
DROP TABLE front;

-- Nor does it leave that table in another database.
CREATE DATABASE ddl_elsewhere;
CREATE TABLE ddl_elsewhere.t (k UInt64, v String) ENGINE = Memory;
CREATE MATERIALIZED VIEW filled ENGINE = Memory DEFINER = CURRENT_USER POPULATE AS SELECT k FROM s;
SELECT * FROM filled;
EXCHANGE TABLES ddl_elsewhere.t AND filled;
RENAME TABLE IF EXISTS filled TO second, second TO third;
SELECT * FROM third;
RENAME TABLE third TO fourth, fourth TO ddl_elsewhere.fifth;

-- What others need does not go with its database.
CREATE DICTIONARY of_other (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(DB 'ddl_elsewhere' TABLE 't')) LAYOUT(HASHED()) LIFETIME(0);
CREATE DICTIONARY ddl_elsewhere.d (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(DB 'ddl_elsewhere' TABLE 't')) LAYOUT(HASHED()) LIFETIME(0);
DETACH TABLE ddl_elsewhere.t PERMANENTLY;
TRUNCATE DATABASE ddl_elsewhere;
DROP DATABASE ddl_elsewhere;
EXISTS TABLE ddl_elsewhere.t;
DROP DICTIONARY of_other;
DROP DATABASE ddl_elsewhere;

-- Nothing takes the place of what it reads, no dictionary that of a table, and nothing that of a large one.
CREATE VIEW over_s AS SELECT * FROM s;
CREATE OR REPLACE VIEW s AS SELECT * FROM s WHERE k > 0;
CREATE OR REPLACE VIEW s AS SELECT * FROM over_s;
CREATE OR REPLACE MATERIALIZED VIEW behind TO behind AS SELECT k FROM s;
CREATE OR REPLACE TABLE behind (k UInt64) ENGINE = Buffer(ddl, behind, 1, 1, 1, 1, 1, 1, 1);
CREATE OR REPLACE DICTIONARY behind (k UInt64) PRIMARY KEY k SOURCE(NULL()) LAYOUT(HASHED()) LIFETIME(0);
SET max_table_size_to_drop = 1;
CREATE OR REPLACE TABLE behind (k UInt8) ENGINE = Memory;
SET max_table_size_to_drop = 0;
SELECT * FROM s, behind;
CREATE OR REPLACE VIEW over_s AS WITH over_s AS (SELECT k FROM s) SELECT * FROM over_s;
SELECT * FROM over_s;
DETACH VIEW over_s;
CREATE VIEW IF NOT EXISTS over_s AS SELECT 1;
ATTACH TABLE over_s;
DROP TABLE IF EXISTS system.no_such_log;

-- Large partitions.
CREATE TABLE p (k UInt64) ENGINE = MergeTree PARTITION BY k ORDER BY k;
CREATE TABLE q AS p;
INSERT INTO p VALUES (1), (2);
INSERT INTO q VALUES (1), (3);
SET max_partition_size_to_drop = 1;
ALTER TABLE p DROP PARTITION 9;
ALTER TABLE p DROP PARTITION 1;
ALTER TABLE p DETACH PARTITION 1;
ALTER TABLE p REPLACE PARTITION 1 FROM q;
ALTER TABLE p REPLACE PARTITION 3 FROM q;
ALTER TABLE p DROP PARTITION 2 SETTINGS max_partition_size_to_drop = 0;
SELECT * FROM p ORDER BY k;

-- A dictionary is reloaded when that is said, and keeps its rows while its source fails.
CREATE TABLE words (k UInt64, v String) ENGINE = MergeTree ORDER BY k;
INSERT INTO words VALUES (1, 'a');
CREATE DICTIONARY d (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(DB 'ddl' TABLE 'words' WHERE '' QUERY '')) LAYOUT(HASHED()) LIFETIME(0);
SELECT * FROM d;
INSERT INTO words VALUES (2, 'b');
SYSTEM RELOAD DICTIONARIES;
INSERT INTO words VALUES (3, 'c');
SELECT * FROM d ORDER BY k;
CREATE DICTIONARY brief (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k, v FROM ddl.words WHERE {condition}')) LAYOUT(HASHED()) LIFETIME(1);
SELECT count() FROM brief;
DETACH TABLE words;
SYSTEM RELOAD DICTIONARY d;
SELECT sleep(1);
SELECT dictGet(d, 'v', 2) AS x, dictGet(brief, 'v', 3) AS y;
ATTACH TABLE words;
CREATE DICTIONARY cut (k UInt64) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT number AS k FROM numbers(5)')) LAYOUT(HASHED()) LIFETIME(0) SETTINGS(limit = 2, offset = 1);
SELECT * FROM cut ORDER BY k;
CREATE DICTIONARY sieved (k UInt64) PRIMARY KEY k SOURCE(CLICKHOUSE(DB 'ddl' TABLE 'words')) LAYOUT(HASHED()) LIFETIME(0) SETTINGS(additional_result_filter = 'k > 1');
SELECT * FROM sieved ORDER BY k;
CREATE OR REPLACE DICTIONARY d (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(DB 'ddl' TABLE 'd')) LAYOUT(HASHED()) LIFETIME(0);
REPLACE DICTIONARY nothing (k UInt64) PRIMARY KEY k SOURCE(NULL()) LAYOUT(HASHED()) LIFETIME(0);
REPLACE DICTIONARY d (k UInt64) PRIMARY KEY k SOURCE(NULL()) LAYOUT(HASHED()) LIFETIME(0);
SELECT * FROM d;
DETACH DICTIONARY d;
CREATE DICTIONARY IF NOT EXISTS d (k UInt64) PRIMARY KEY k SOURCE(NULL()) LAYOUT(HASHED()) LIFETIME(0);
ATTACH DICTIONARY d;
-- ClickHouse refuses it at its first use.
-- ours: cannot be used with QUERY
CREATE DICTIONARY twice (k UInt64) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k FROM ddl.words' WHERE 'k > 1')) LAYOUT(HASHED()) LIFETIME(0);

-- KILL QUERY knows all of system.processes.
KILL QUERY WHERE query_kind = 'Select' AND memory_usage > 1e15 AND Settings['log_comment'] = 'none';
KILL QUERY WHERE query_id IN (SELECT query_id FROM system.processes WHERE elapsed > 1e6);
