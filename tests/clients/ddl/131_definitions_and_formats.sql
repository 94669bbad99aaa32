-- A database is not renamed under those who look into its tables, and no table takes the place of one that it looks into.
CREATE DATABASE ddl_needed;
CREATE TABLE ddl_needed.s (k UInt8) ENGINE = Set;
CREATE TABLE asks (k UInt8, v UInt8 DEFAULT k IN ddl_needed.s) ENGINE = MergeTree ORDER BY k;
RENAME DATABASE ddl_needed TO ddl_renamed;
CREATE OR REPLACE TABLE ddl_needed.s (k UInt8, CONSTRAINT c CHECK k IN ddl_needed.s) ENGINE = Set;
INSERT INTO asks (k) VALUES (1);
SELECT * FROM asks;
DROP TABLE asks;
RENAME DATABASE ddl_needed TO ddl_renamed;
DROP DATABASE IF EMPTY ddl_renamed;
EXISTS ddl_renamed.s;
DROP DATABASE ddl_renamed;
DROP DATABASE IF EXISTS IF EMPTY ddl_renamed;

-- The structure that a table function is told.
DESCRIBE file('none.csv', 'CSV', 'a UInt8 COMMENT \'c\' CODEC(ZSTD), b UInt8 DEFAULT a + 1, c UInt8 ALIAS a');
DESCRIBE format(CSV, 'a UInt8, n Nested(x UInt8)', 'no row');
DESCRIBE format(JSONEachRow, 'auto', '{"a":1}');
DESCRIBE null('k UInt8, a UInt8 MATERIALIZED 1, b ALIAS a');
DESCRIBE generateRandom('a UInt8 DEFAULT 3');
SELECT * FROM generateRandom('a UInt8 DEFAULT 3') LIMIT 0;
INSERT INTO FUNCTION null('a UInt8 DEFAULT 1') VALUES (1);
SELECT * FROM format(JSONEachRow, 'a UInt8, b UInt8 DEFAULT a + 1', '{"a":1} {"a":2,"b":7} {"a":3,"b":null}');
SELECT * FROM format(CSV, 'a UInt8, b UInt8 DEFAULT a + 1', '1,\n2,5');
SELECT * FROM format(CSV, 'a UInt8, b UInt8 DEFAULT a + 1', '1,\n2,5') SETTINGS input_format_defaults_for_omitted_fields = 0;
SELECT * FROM format(CSV, 'a UInt8, b UInt8 DEFAULT a + 1', '');
SELECT * FROM format(JSONObjectEachRow, '{"r1":{"a":1},"r2":{"a":2}}') SETTINGS format_json_object_each_row_column_for_object_name = 'n';

-- Columns that cease to be stored, or begin to.
CREATE TABLE a (k UInt8, s String, al String ALIAS concat(s, 'x'), m UInt8 MATERIALIZED length(s), d UInt8 DEFAULT length(s), z UInt8, c UInt8 CODEC(ZSTD), n Nested(x UInt8, y String)) ENGINE = MergeTree ORDER BY k;
INSERT INTO a (k, s, z, n.x, n.y) VALUES (1, 'abc', 9, [1], ['y']);
SELECT formatRow('CSV', *) AS csv, formatRow('JSONEachRow', COLUMNS('^[ks]$'), z AS last) AS json FROM a;
ALTER TABLE a MODIFY COLUMN al REMOVE ALIAS;
ALTER TABLE a MODIFY COLUMN al REMOVE EPHEMERAL;
INSERT INTO a (k, al) VALUES (2, 'own');
SELECT *, m FROM a ORDER BY k;
ALTER TABLE a CLEAR COLUMN s;
ALTER TABLE a CLEAR COLUMN n;
SELECT *, m FROM a ORDER BY k;
ALTER TABLE a MODIFY COLUMN z UInt8 ALIAS k + 1;
ALTER TABLE a MODIFY COLUMN k UInt8 ALIAS 1;
ALTER TABLE a MODIFY COLUMN c UInt8 ALIAS 1;
SELECT *, z FROM a ORDER BY k;
SHOW CREATE a;

-- The type of what a TTL reads.
CREATE TABLE timed (k UInt8, ts DateTime('UTC'), v UInt8) ENGINE = MergeTree ORDER BY k TTL ts + INTERVAL 50 YEAR;
INSERT INTO timed VALUES (1, '2020-01-01 00:00:00', 1);
ALTER TABLE timed MODIFY COLUMN ts DateTime64(3, 'UTC');
INSERT INTO timed VALUES (2, '2021-01-01 00:00:00.5', 2);
SELECT * FROM timed WHERE ts >= '2020-01-01' ORDER BY k;
ALTER TABLE timed MODIFY COLUMN ts DateTime64(3, 'UTC') ALIAS now();
SHOW CREATE timed;

-- More members of an Enum that a key is made of.
CREATE TABLE named (e Enum8('a' = 1, 'b' = 2), v UInt8) ENGINE = MergeTree PARTITION BY toString(e) ORDER BY (toString(e), v);
INSERT INTO named VALUES ('a', 1);
ALTER TABLE named MODIFY COLUMN e Enum8('a' = 1, 'b' = 2, 'c' = 3);
INSERT INTO named VALUES ('c', 2);
SELECT * FROM named WHERE toString(e) IN ('a', 'c') ORDER BY v;

-- Constraints, projections and settings.
SET param_rows = 100, param_policy = 'default';
CREATE TABLE c (k UInt8, v UInt8, CONSTRAINT low CHECK k > 0, CONSTRAINT high CHECK k < 9) ENGINE = MergeTree ORDER BY k SETTINGS index_granularity = {rows:UInt64}, storage_policy = {policy:String};
ALTER TABLE c MODIFY SETTING merge_with_ttl_timeout = {rows:UInt64};
ALTER TABLE c MODIFY SETTING merge_with_ttl_timeout = {unset:UInt64};
ALTER TABLE c MODIFY CONSTRAINT low CHECK k > 1;
ALTER TABLE c MODIFY CONSTRAINT other CHECK k > 1;
ALTER TABLE c MODIFY CONSTRAINT IF EXISTS other CHECK k > 1;
INSERT INTO c VALUES (1, 1);
ALTER TABLE c RESET SETTING index_granularity;
ALTER TABLE c REMOVE SAMPLE BY;
ALTER TABLE c APPLY PATCHES;
SHOW CREATE c;
ALTER TABLE c ADD PROJECTION p1 (SELECT k ORDER BY v);
ALTER TABLE c ADD PROJECTION p2 (SELECT k ORDER BY v) FIRST;
ALTER TABLE c ADD PROJECTION p3 (SELECT k ORDER BY v) AFTER p2;
SELECT name FROM system.projections WHERE database = currentDatabase() AND table = 'c';
SELECT formatQuery('ALTER TABLE c MODIFY CONSTRAINT IF EXISTS low ASSUME k > 1') AS text;
CREATE TABLE placed (k UInt8) ENGINE = MergeTree ORDER BY k SETTINGS disk = 'default';
SHOW CREATE placed;

-- Tables that stand for others.
CREATE TABLE counted (number String COMMENT 'c') AS numbers(3);
SELECT * FROM counted;
SHOW CREATE counted;
CREATE TABLE indexed (number UInt64, INDEX i number TYPE minmax) AS numbers(3);
CREATE TABLE merged (k UInt8) ENGINE = Merge(currentDatabase(), '^timed$');
ALTER TABLE merged ADD COLUMN v UInt8;
ALTER TABLE merged MODIFY COLUMN k UInt64;
SELECT * FROM merged ORDER BY k;
ALTER TABLE merged RENAME COLUMN v TO w;
ALTER TABLE merged DROP COLUMN v;
SELECT * FROM merged ORDER BY k;

-- DELETE of tables for joins: the rows that ANY hides neither match nor come to light.
CREATE TABLE one (k UInt8, v UInt8) ENGINE = Join(ANY, LEFT, k);
CREATE TABLE every (k UInt8, v UInt8) ENGINE = Join(ALL, LEFT, k);
INSERT INTO one VALUES (1, 1), (2, 2), (1, 3), (3, 4), (3, 7);
INSERT INTO every VALUES (1, 1), (2, 2), (1, 3);
ALTER TABLE one DELETE WHERE v IN (3, 4);
ALTER TABLE every DELETE WHERE v = 1;
ALTER TABLE one UPDATE v = 0 WHERE 1;
SELECT * FROM one ORDER BY k;
SELECT * FROM every ORDER BY k;
SELECT joinGet(one, 'v', toUInt8(3)) AS v;

-- Names that are keywords in their place.
CREATE VIEW with_name AS WITH `recursive` AS (SELECT 1 AS x) SELECT * FROM `recursive`;
SELECT * FROM with_name;
CREATE VIEW window_name AS SELECT sum(number) OVER (`rows` ORDER BY number) AS total FROM numbers(3) WINDOW `rows` AS ();
SELECT * FROM window_name;

CREATE TABLE source (k UInt64, v String) ENGINE = Memory;
INSERT INTO source VALUES (1, 'a');
CREATE DICTIONARY direct (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'source')) LAYOUT(DIRECT());
SELECT dictGet('direct', 'v', 1) AS v;
SELECT element_count FROM system.dictionaries WHERE database = currentDatabase() AND name = 'direct';
DROP DICTIONARY direct;
