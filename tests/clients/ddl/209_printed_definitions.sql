-- What is shown of a definition reads back as the same, and no clause of a statement is lost on the way.

-- An alias at the end of a clause stays in its parentheses.
CREATE TABLE named (a Int8, b Int8 DEFAULT (a + 1 AS y), c Int8 ALIAS (a AS z), d Date TTL (e + 1 AS q), e Date, INDEX i (a + 1 AS x) TYPE minmax, CONSTRAINT k CHECK (a > 1 AS w)) ENGINE = MergeTree ORDER BY a;
SHOW CREATE named;
CREATE TABLE named_copy AS named;
SHOW CREATE named_copy;

-- NULL behind EPHEMERAL is its value.
CREATE TABLE passing (a Int8, c Nullable(Int8) EPHEMERAL NULL COMMENT 'x', d Nullable(Int8) DEFAULT c) ENGINE = Memory;
SHOW CREATE passing;
INSERT INTO passing (a) VALUES (1);
SELECT * FROM passing;

-- Indexes and projections.
CREATE TABLE s (a Int8, comment String, f Int8, INDEX i a TYPE minmax(), INDEX j f TYPE bloom_filter(), PROJECTION p (SELECT a, f ORDER BY (f, a))) ENGINE = MergeTree ORDER BY a;
SHOW CREATE s;
SELECT create_table_query FROM system.tables WHERE database = currentDatabase() AND name = 's';
SELECT query, sorting_key FROM system.projections WHERE database = currentDatabase() AND table = 's';
SELECT name, type, type_full FROM system.data_skipping_indices WHERE database = currentDatabase() AND table = 's' ORDER BY name;
INSERT INTO s VALUES (1, 'one', 2);
CREATE TABLE t CLONE AS s;
SELECT * FROM t;
CREATE MATERIALIZED VIEW own (a Int8, comment String, INDEX i comment TYPE minmax, CONSTRAINT c CHECK a > 0, PROJECTION p (SELECT a ORDER BY comment)) ENGINE = MergeTree ORDER BY a AS SELECT a, comment FROM s;
SHOW CREATE own;

-- A column may be called as a command of ALTER begins.
CREATE MATERIALIZED VIEW m TO t AS SELECT a FROM s;
ALTER TABLE m MODIFY QUERY SELECT a, comment FROM s GROUP BY a, comment HAVING a > 1;
SHOW CREATE m;
CREATE MATERIALIZED VIEW sorted TO t ORDER BY a AS SELECT a FROM s;
CREATE MATERIALIZED VIEW sorted TO t (a Int8, PRIMARY KEY a) AS SELECT a FROM s;
CREATE VIEW sorted (a Int8 PRIMARY KEY) AS SELECT a FROM s;

-- SQL SECURITY ends where its words do, and may stand before VIEW.
CREATE VIEW v AS SELECT 1;
ALTER TABLE v MODIFY SQL SECURITY INVOKER, MODIFY COMMENT 'x';
SHOW CREATE v;
ALTER TABLE v (MODIFY DEFINER CURRENT_USER) SETTINGS mutations_sync = 1;
SHOW CREATE v;
CREATE OR REPLACE sql security invoker VIEW v AS SELECT 2;
SHOW CREATE v;
CREATE VIEW w SQL SECURITY other AS SELECT 1;
REPLACE VIEW w AS SELECT 1;

-- So do the commands for STATISTICS; ADD keeps those that there are.
CREATE TABLE counted (a Int8, `b c` Int8, type Int8, f Int8 STATISTICS(minmax, uniq)) ENGINE = MergeTree ORDER BY a;
ALTER TABLE counted ADD STATISTICS `b c`, type, "f" TYPE tdigest SETTINGS mutations_sync = 1;
ALTER TABLE counted ADD STATISTICS f TYPE uniq;
ALTER TABLE counted (ADD STATISTICS IF NOT EXISTS type TYPE uniq, tdigest), (DROP STATISTICS IF EXISTS nope);
ALTER TABLE counted MATERIALIZE STATISTICS f IN PARTITION tuple() SETTINGS mutations_sync = 1;
ALTER TABLE counted MATERIALIZE STATISTICS ALL SETTINGS mutations_sync = 1;
ALTER TABLE counted ADD STATISTICS a;
ALTER TABLE counted ADD COLUMN z Int8 PRIMARY KEY;
SHOW CREATE counted;
EXPLAIN AST ALTER TABLE counted (ADD STATISTICS a TYPE uniq), (CLEAR STATISTICS f IN PARTITION 1);

-- Tables AS others.
CREATE TABLE none ENGINE = Memory EMPTY COMMENT 'x' AS SELECT 1 AS a;
SELECT count() FROM none;
CREATE TABLE like_passing ENGINE = Memory EMPTY AS passing;
SHOW CREATE like_passing;
CREATE TABLE f0 AS numbers(3) COMMENT 'x';
CREATE TABLE f1 AS f0 COMMENT 'y';
SHOW CREATE f1;
CREATE TABLE f2 ENGINE = Memory AS numbers(3);

-- IF EXISTS is said of one table, and a database is in no other.
RENAME TABLE f1 TO f3, IF EXISTS nope TO f4;
RENAME TABLE IF EXISTS nope TO f4, neither TO f5;
DROP DATABASE nope.ddl;
EXISTS f3;

-- Dictionaries.
REPLACE DICTIONARY d (a UInt64, b Int8) PRIMARY KEY a SOURCE(NULL()) LAYOUT(FLAT()) LIFETIME(0);
CREATE DICTIONARY d (a UInt64, b Int8) PRIMARY KEY a SOURCE(NULL()) LAYOUT(FLAT()) LIFETIME(0);
REPLACE DICTIONARY d (a UInt64, p UInt64 INJECTIVE BIDIRECTIONAL HIERARCHICAL, c String EXPRESSION (lower(comment) AS x)) PRIMARY KEY a SOURCE(CLICKHOUSE(TABLE 's')) LAYOUT(FLAT) LIFETIME(0);
SHOW CREATE d;

SELECT formatQuery('CREATE MATERIALIZED VIEW v (a Int8, PRIMARY KEY a) ENGINE = MergeTree definer u AS SELECT a FROM t') AS q;
SELECT formatQuery('CREATE TABLE t (v Array(Float32), INDEX i v TYPE vector_similarity(1), INDEX j v TYPE `a b`) ENGINE = Memory COMMENT \'x\' EMPTY AS SELECT 1') AS q;
SELECT formatQuery('ALTER TABLE t MODIFY COLUMN a REMOVE DEFAULT, add statistics a,b type tdigest,uniq') AS q;
SELECT formatQuery('ALTER TABLE t MODIFY QUERY SELECT 1, 2 FROM t') AS q;
SELECT formatQuery('INSERT INTO t FROM INFILE \'x\' COMPRESSION \'gzip\' SETTINGS a = 1 FORMAT CSV') AS q;
SELECT formatQuery('RENAME TABLE a TO b, IF EXISTS c TO d') AS q;
