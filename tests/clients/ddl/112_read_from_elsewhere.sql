-- What a definition means to who reads it from another database, or with other settings.

DROP DATABASE IF EXISTS elsewhere;
CREATE DATABASE elsewhere;
CREATE TABLE t (k UInt64, v String) ENGINE = MergeTree ORDER BY k;
CREATE TABLE u (k UInt64) ENGINE = MergeTree ORDER BY k;
CREATE TABLE elsewhere.u (k UInt64) ENGINE = MergeTree ORDER BY k;
CREATE TABLE numbers (k UInt64) ENGINE = Memory;
INSERT INTO t VALUES (1, 'a'), (2, 'b'), (3, 'c');
INSERT INTO u VALUES (2);
INSERT INTO elsewhere.u VALUES (1);
CREATE DICTIONARY d (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(DB 'ddl' TABLE 't')) LAYOUT(FLAT()) LIFETIME(0) SETTINGS(check_dictionary_primary_key = 0);
CREATE TABLE named (k UInt64, v String MATERIALIZED dictGet('d', 'v', k)) ENGINE = MergeTree ORDER BY k;
CREATE VIEW merged AS SELECT * FROM merge(currentDatabase(), '^u$') UNION ALL SELECT * FROM merge('^u$');
CREATE TABLE all_u (k UInt64) ENGINE = Merge('', '^u$');
CREATE VIEW but AS SELECT 1 AS a FROM numbers(2) EXCEPT SELECT 2;
CREATE VIEW listed AS WITH [1] AS u SELECT k FROM t WHERE k IN u;
CREATE VIEW counted AS SELECT count() AS u, sum(k) AS s FROM (SELECT k FROM t WHERE k IN u);
CREATE VIEW own AS SELECT k, k IN u AS u FROM t;
CREATE VIEW once AS SELECT * FROM (SELECT arrayJoin([1, 1]) AS a EXCEPT SELECT 2) SETTINGS except_default_mode = 'DISTINCT';
CREATE VIEW filtered AS SELECT k FROM t SETTINGS additional_table_filters = {'t': 'k = 3'};
SHOW CREATE named;
SHOW CREATE merged;
SHOW CREATE but;
SELECT * FROM filtered;
SELECT * FROM own ORDER BY k;
-- Who loads a dictionary has no part in its rows.
SYSTEM RELOAD DICTIONARY d;
SELECT dictGet('d', 'v', 1) SETTINGS additional_table_filters = {'t': 'k = 2'};

USE elsewhere;
INSERT INTO ddl.named VALUES (1);
SELECT k, v FROM ddl.named;
SELECT * FROM ddl.merged;
SELECT * FROM ddl.all_u;
SELECT * FROM ddl.but SETTINGS except_default_mode = 'DISTINCT';
SELECT * FROM ddl.listed;
SELECT * FROM ddl.counted;
SELECT * FROM ddl.once;
ALTER TABLE ddl.t UPDATE v = 'two' WHERE k IN u SETTINGS mutations_sync = 2;
SELECT * FROM ddl.t ORDER BY k;
DELETE FROM ddl.t WHERE k IN (SELECT k FROM u);
SELECT * FROM ddl.t ORDER BY k;
USE ddl;
DROP DATABASE elsewhere;

-- Behind other names a materialized view reads all of its source.
CREATE VIEW plain AS SELECT k FROM t;
CREATE DICTIONARY direct (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(DB 'ddl' TABLE 't')) LAYOUT(DIRECT());
CREATE MATERIALIZED VIEW m ENGINE = Memory AS SELECT k, (SELECT arraySort(groupArray(k)) FROM plain) AS a, (SELECT count() FROM t) AS b, dictGet('direct', 'v', 1) AS c FROM t;
INSERT INTO t VALUES (11, 'k');
SELECT * FROM m;
DROP TABLE m;
DROP TABLE named;
