-- A new definition may not need itself through others: none of them could be read, or dropped.
CREATE TABLE s (k UInt64, v String) ENGINE = Memory;
CREATE DICTIONARY d (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 't')) LAYOUT(FLAT) LIFETIME(0);
CREATE TABLE t (k UInt64, v String DEFAULT dictGet('d', 'v', k)) ENGINE = Memory;
CREATE TABLE t (k UInt64, v String, CONSTRAINT c CHECK NOT dictHas('d', k)) ENGINE = Memory;
CREATE VIEW t AS SELECT k, dictGet('d', 'v', k) AS v FROM s;
CREATE VIEW t AS SELECT k, v FROM d;
CREATE MATERIALIZED VIEW t ENGINE = Memory AS SELECT k, dictGet('d', 'v', k) AS v FROM s;
CREATE DICTIONARY t (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'd')) LAYOUT(FLAT) LIFETIME(0);
CREATE VIEW early (k UInt64, v String) AS SELECT k, dictGet('ddl.late', 'v', k) AS v FROM s;
CREATE DICTIONARY late (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'early')) LAYOUT(FLAT) LIFETIME(0);
CREATE TABLE b1 (a UInt8) ENGINE = Buffer(currentDatabase(), b2, 1, 1, 1, 1, 1, 1, 1);
CREATE TABLE b2 (a UInt8) ENGINE = Buffer(currentDatabase(), b1, 1, 1, 1, 1, 1, 1, 1);
-- These close none: a view that fills the source of its dictionary, and a dictionary that names only itself.
CREATE TABLE t (k UInt64, v String) ENGINE = Memory;
CREATE MATERIALIZED VIEW fills TO t AS SELECT k, dictGet('d', 'v', k) AS v FROM s;
CREATE DICTIONARY own (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'own')) LAYOUT(FLAT) LIFETIME(0);
SHOW TABLES;
