-- What surrounds the interesting statement of a script, in the spellings that people use.
CREATE TABLE t (a UInt32, s String) ENGINE = MergeTree ORDER BY a SETTINGS ratio_of_defaults_for_sparse_serialization = 1.0;
SHOW CREATE t;
CREATE TABLE nullable (a Nullable(UInt8)) ENGINE = MergeTree ORDER BY a SETTINGS allow_nullable_key = 'True';
CREATE TABLE j (k UInt8, v UInt8) ENGINE = Join(ANY, LEFT, k) SETTINGS join_any_take_last_row = false, disk = 'default';
SHOW CREATE j;
INSERT INTO j VALUES (1, 1), (1, 2);
SELECT joinGet('j', 'v', toUInt8(1));

-- A setting without a value, before other clauses.
INSERT INTO t SETTINGS join_use_nulls VALUES (1, 'a b');
INSERT INTO t SETTINGS join_use_nulls SELECT 2, 'c';
CREATE TABLE u ENGINE = MergeTree ORDER BY a SETTINGS allow_nullable_key AS SELECT toNullable(1) AS a;
SELECT * FROM u;
EXPLAIN SYNTAX SELECT comment FROM (SELECT 1 AS comment);

SYSTEM STOP VIEWS;
SYSTEM START VIEWS;
SYSTEM STOP MERGES ON VOLUME default.default;
SYSTEM START MERGES ON VOLUME default.default;
SYSTEM CLEAR TEXT INDEX CACHES;
SYSTEM DROP SCHEMA CACHE FOR File;
SYSTEM CLEAR FORMAT SCHEMA CACHE FOR Protobuf;
SYSTEM CLEAR QUERY CACHE TAG 'a';
SYSTEM RELOAD EMBEDDED DICTIONARIES;
SYSTEM STOP THREAD FUZZER;

CREATE DICTIONARY d (a UInt64, s String,) PRIMARY KEY a SOURCE(CLICKHOUSE(DATABASE 'ddl' TABLE 't')) LAYOUT(FLAT()) LIFETIME(0);
SYSTEM RELOAD DICTIONARY 'ddl.d';
SYSTEM RELOAD DICTIONARY 'd';
SELECT dictGet(d, 's', 2);
SYSTEM UNLOAD DICTIONARY d;
SYSTEM UNLOAD DICTIONARIES;
SELECT dictGet(d, 's', 2);
DROP DICTIONARY d;

-- Types of indexes in any case, and types of columns in quotes.
CREATE TABLE i (a `UInt32`, s "String", INDEX m a TYPE MINMAX, INDEX n s TYPE Set(3), INDEX o s TYPE TEXT(tokenizer = 'array') GRANULARITY 1) ENGINE = MergeTree ORDER BY a;
CREATE INDEX p ON i (a DESC) TYPE minmax;
CREATE INDEX q ON i (a DESC, s ASC) TYPE minmax;
SHOW CREATE i;
SELECT name, type, type_full FROM system.data_skipping_indices WHERE database = currentDatabase() AND table = 'i' ORDER BY name;
INSERT INTO i VALUES (1, 'a b');
SELECT count() FROM i WHERE hasAnyTokens(s, ['a']);

CREATE TABLE moved (d Date) ENGINE = MergeTree ORDER BY d TTL d + INTERVAL 1 DAY TO VOLUME IF EXISTS 'cold';
SHOW CREATE moved;
CREATE TABLE kept (d Date) ENGINE = MergeTree ORDER BY d SETTINGS materialize_ttl_recalculate_only = true;
SYSTEM STOP TTL MERGES kept;
INSERT INTO kept VALUES ('2000-01-01'), ('2100-01-01');
ALTER TABLE kept MODIFY TTL d + INTERVAL 1 DAY SETTINGS mutations_sync = 2;
SELECT count() FROM kept;

-- Parameters name parts and partitions.
CREATE TABLE p (a UInt8) ENGINE = MergeTree PARTITION BY a ORDER BY a;
INSERT INTO p VALUES (1);
INSERT INTO p VALUES (2), (3);
SET param_part = '1_1_1_0', param_id = "2";
ALTER TABLE p DETACH PART {part:String};
ALTER TABLE p DROP PARTITION ID {id:String};
SELECT * FROM p;

INSERT INTO FUNCTION remote('127.0.0.1', currentDatabase(), t) VALUES (3, 'd');
SELECT count() FROM remote('127.0.0.1', currentDatabase() || '.t');
SELECT count() FROM remote('127.0.0.1', '', t);
SELECT count() FROM remote('127.0.0.1', numbers(3), number);
INSERT INTO FUNCTION null() SELECT number, 'a' FROM numbers(3);
INSERT INTO FUNCTION null('auto') SELECT 1;
SELECT * FROM null();

SELECT * FROM viewExplain('EXPLAIN SYNTAX', 'oneline = 1', (SELECT 1));
SELECT * FROM viewExplain('EXPLAIN AST', '');
SET explain_query_plan_default = 'x';
SET explain_query_plan_default = 'legacy';
SELECT count() FROM (EXPLAIN SELECT a + 1 FROM t) WHERE explain LIKE 'Output:%';
