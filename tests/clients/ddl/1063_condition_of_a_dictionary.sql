-- All keys are loaded, where ClickHouse names those that it asks for.
CREATE TABLE s (k UInt64, v UInt8) ENGINE = Memory;
INSERT INTO s VALUES (1, 1), (1, 2), (2, 3);
-- ours: {condition} of a dictionary
CREATE DICTIONARY d0 (k UInt64, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k, v FROM ddl.s WHERE {condition} ORDER BY v DESC LIMIT 1')) LAYOUT(DIRECT());
-- ours: {condition} of a dictionary
CREATE DICTIONARY d1 (k UInt64, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT any(k) AS a, sum(v) AS b FROM ddl.s WHERE {condition}')) LAYOUT(DIRECT());
-- ours: {condition} of a dictionary
CREATE DICTIONARY d2 (k UInt64, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k, sum(v) OVER () FROM ddl.s WHERE {condition}')) LAYOUT(DIRECT());
-- ours: {condition} of a dictionary
CREATE DICTIONARY d3 (k UInt64, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT * FROM (SELECT k, v FROM ddl.s WHERE {condition} ORDER BY v DESC LIMIT 1)')) LAYOUT(DIRECT());
CREATE DICTIONARY d4 (k UInt64, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k, v FROM ddl.s WHERE {condition} ORDER BY v DESC LIMIT 1 BY k')) LAYOUT(DIRECT());
SELECT dictGet(d4, 'v', 1) AS x;
CREATE DICTIONARY d5 (k UInt64, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k, max(v) FROM ddl.s WHERE {condition} GROUP BY k')) LAYOUT(DIRECT());
SELECT dictGet(d5, 'v', 1) AS x;
CREATE DICTIONARY d6 (k UInt64, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k, v FROM (SELECT k, v FROM ddl.s ORDER BY v LIMIT 1) WHERE {condition}')) LAYOUT(DIRECT());
SELECT dictGet(d6, 'v', 1) AS x;
CREATE DICTIONARY by_window (k UInt64, v UInt64) PRIMARY KEY k
SOURCE(CLICKHOUSE(QUERY 'SELECT k, max(v) OVER (p ORDER BY v DESC) FROM ddl.s WHERE {condition} WINDOW p AS (PARTITION BY k)')) LAYOUT(DIRECT());
