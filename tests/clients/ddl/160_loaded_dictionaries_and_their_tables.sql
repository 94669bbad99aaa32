-- What a dictionary has loaded goes with it, whatever its name and UUID.
CREATE TABLE one (k UInt64, v String) ENGINE = Memory;
CREATE TABLE two (k UInt64, v String) ENGINE = Memory;
INSERT INTO one VALUES (1, 'one');
INSERT INTO two VALUES (1, 'two');
CREATE DICTIONARY a UUID '00000160-0000-4000-8000-000000000001' (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'one')) LAYOUT(FLAT()) LIFETIME(0);
CREATE DICTIONARY b (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'two')) LAYOUT(FLAT()) LIFETIME(0);
SELECT dictGet(a, 'v', 1) AS x, dictGet(b, 'v', 1) AS y;
INSERT INTO one VALUES (2, 'later');
RENAME DICTIONARY a TO c;
SELECT * FROM c ORDER BY k;
EXCHANGE DICTIONARIES b AND c;
SELECT dictGet(b, 'v', 1) AS x, dictGet(c, 'v', 1) AS y, dictHas(b, 2) AS z;
DETACH DICTIONARY b;
ATTACH DICTIONARY b;
SELECT * FROM b ORDER BY k;
CREATE OR REPLACE DICTIONARY c (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'one')) LAYOUT(FLAT()) LIFETIME(0);
SELECT * FROM c ORDER BY k;
DROP DICTIONARY b SYNC;
CREATE DICTIONARY b UUID '00000160-0000-4000-8000-000000000001' (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'two')) LAYOUT(FLAT()) LIFETIME(0);
SELECT * FROM b ORDER BY k;

-- A QUERY needs what it reads and looks into, not what its texts say.
CREATE TABLE q_from (k UInt64, v String) ENGINE = Memory;
CREATE TABLE q_inner (k UInt64) ENGINE = Memory;
CREATE TABLE q_text (k UInt64) ENGINE = Memory;
CREATE TABLE q_merged (k UInt64, v String) ENGINE = Memory;
CREATE TABLE q_join (k UInt64, v String) ENGINE = Join(ANY, LEFT, k);
CREATE TABLE q_set (k UInt64) ENGINE = Set;
CREATE DICTIONARY q_1 (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k, v FROM ddl.q_from WHERE v != \'ddl.q_text\' AND k IN (SELECT k FROM ddl.q_inner)')) LAYOUT(FLAT()) LIFETIME(0);
CREATE DICTIONARY q_2 (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k, dictGet(\'ddl.q_1\', \'v\', k) AS v FROM ddl.q_from JOIN ddl.q_inner USING k WHERE k IN ddl.q_set AND joinGet(\'ddl.q_join\', \'v\', k) = \'\'')) LAYOUT(FLAT()) LIFETIME(0);
CREATE DICTIONARY q_3 (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k, v FROM merge(ddl, \'^q_merged$\') UNION ALL SELECT * FROM dictionary(\'ddl.q_2\')')) LAYOUT(FLAT()) LIFETIME(0);
CREATE DICTIONARY q_4 (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'WITH q_text AS (SELECT * FROM ddl.q_from) SELECT * FROM q_text')) LAYOUT(FLAT()) LIFETIME(0);
SELECT name, arraySort(arrayFilter((t, d) -> d = 'ddl', loading_dependencies_table, loading_dependencies_database)) AS needs, arraySort(loading_dependent_table) AS needed FROM system.tables WHERE database = 'ddl' AND name LIKE 'q%' ORDER BY name;
DROP TABLE q_inner;
DROP TABLE q_set;
DROP TABLE q_join;
DROP DICTIONARY q_2;
DROP TABLE q_merged;
CREATE VIEW q_says AS SELECT 'ddl.q_text' AS t;
DROP TABLE q_text SETTINGS check_referential_table_dependencies = 1;

-- A Merge or Buffer table that lists no columns has its tables' defaults, but not their constraints.
CREATE TABLE part_1 (k UInt64, v String DEFAULT 'x', m UInt64 MATERIALIZED k + 1, al UInt64 ALIAS k + 2, CONSTRAINT small CHECK k < 10) ENGINE = MergeTree ORDER BY k;
INSERT INTO part_1 (k) VALUES (1);
CREATE TABLE of_one ENGINE = Merge(ddl, '^part_1$');
DESCRIBE of_one;
SELECT *, m, al, _table FROM of_one;
CREATE TABLE part_2 (k UInt64, v String, m UInt64 MATERIALIZED k + 1, al UInt64 ALIAS k + 2) ENGINE = MergeTree ORDER BY k;
INSERT INTO part_2 VALUES (2, 'y');
CREATE TABLE of_both ENGINE = Merge(ddl, '^part_');
SHOW CREATE of_both;
SELECT *, m, al FROM of_both ORDER BY k;
CREATE TABLE front ENGINE = Buffer(ddl, part_1, 1, 1, 1, 1, 1, 1, 1);
SHOW CREATE front;
INSERT INTO front (k) VALUES (11);

-- An ALIAS is that of the table before, and reads the columns in the types that this declares.
CREATE TABLE same_types (k UInt64, al UInt64 ALIAS k + 5, v String) ENGINE = Buffer(ddl, part_2, 1, 1, 1, 1, 1, 1, 1);
CREATE TABLE other_types (k UInt8, own String ALIAS toTypeName(k), v String) ENGINE = Buffer(ddl, part_2, 1, 1, 1, 1, 1, 1, 1);
SELECT * FROM same_types SETTINGS asterisk_include_alias_columns = 1;
SELECT * FROM other_types SETTINGS asterisk_include_alias_columns = 1;
SELECT * FROM other_types;
