-- Statements that make or change a table by a query, or after the pattern of another.

-- `limit` and `offset` are about a statement's result, not about what is written or deleted.
CREATE TABLE s (a Int32) ENGINE = MergeTree ORDER BY a;
INSERT INTO s VALUES (1), (2), (3);
SET limit = 1, mutations_sync = 2;
CREATE TABLE copied ENGINE = MergeTree ORDER BY a AS SELECT * FROM s;
INSERT INTO copied SELECT * FROM s;
INSERT INTO copied SELECT * FROM s ORDER BY a SETTINGS limit = 2;
DELETE FROM s WHERE a NOT IN (SELECT number FROM numbers(3));
SELECT a FROM s ORDER BY a;
SET limit = 0;
SELECT (SELECT count() FROM copied) AS copied, groupArray(a) FROM s;

-- A temporary table has its rows until the statement is done.
CREATE TEMPORARY TABLE t (a Int32, b Int32, e Int32 EPHEMERAL 0, m Int32 MATERIALIZED e * 2, n Int32 MATERIALIZED b + 1, CONSTRAINT c CHECK b < 9);
INSERT INTO t (a, e) VALUES (1, 5), (2, 6), (3, 7);
ALTER TABLE t DELETE WHERE a IN (SELECT max(a) FROM t);
ALTER TABLE t UPDATE b = (SELECT sum(a) * 10 FROM t) WHERE a = 1;
SELECT a, b, m FROM t;
ALTER TABLE t ADD COLUMN c Int8, DROP COLUMN missing;
ALTER TABLE t ADD COLUMN d Int8 DEFAULT 5;
SELECT *, m FROM t;
CREATE OR REPLACE TEMPORARY TABLE t AS SELECT a + 1 AS a FROM t;
SELECT * FROM t;
CREATE TEMPORARY TABLE nowhere (a Int8) ENGINE = Null;
INSERT INTO nowhere VALUES (1);
SELECT count() FROM nowhere;

-- AS another table.
CREATE TABLE k (a Int32, b Int32) ENGINE = MergeTree ORDER BY (a, b) SETTINGS index_granularity = 128, allow_nullable_key = 1;
CREATE TABLE k1 AS k ENGINE = ReplacingMergeTree PRIMARY KEY a;
CREATE TABLE k2 AS k SETTINGS index_granularity = 64;
CREATE MATERIALIZED VIEW v ENGINE = SummingMergeTree PARTITION BY a ORDER BY a AS SELECT * FROM k;
CREATE TABLE k3 AS v;
SELECT name, engine_full FROM system.tables WHERE database = currentDatabase() AND name LIKE 'k_' ORDER BY name;
CREATE VIEW plain AS SELECT * FROM k;
CREATE TABLE k4 AS plain;
CREATE TABLE k5 AS system.one ENGINE = Memory;
SELECT * FROM k5;
CREATE OR REPLACE TABLE v (a Int8) ENGINE = Memory;
SELECT count() FROM system.tables WHERE database = currentDatabase() AND name LIKE '.inner%';
DETACH TABLE k3;
CREATE TABLE IF NOT EXISTS k3 (a Int8) ENGINE = Memory;
ATTACH TABLE k3;

-- Hierarchies.
CREATE TABLE parents (id UInt64, p Nullable(UInt64)) ENGINE = Memory;
INSERT INTO parents VALUES (1, 0), (2, 1), (3, NULL), (4, 4), (5, 4);
CREATE DICTIONARY h (id UInt64, p Nullable(UInt64) HIERARCHICAL) PRIMARY KEY id SOURCE(CLICKHOUSE(TABLE 'parents')) LAYOUT(FLAT()) LIFETIME(0);
SELECT dictGetHierarchy('h', 2) AS up, dictGetChildren('h', 0) AS top, dictGetChildren('h', 4) AS own, dictGetDescendants('h', 4) AS below;
SELECT dictIsIn('h', 2, p) AS is_in FROM parents ORDER BY id;

-- A table's name in a subquery, which an alias has too.
SELECT c.a, (SELECT max(u.a) FROM s AS u WHERE u.a = c.a) AS c FROM s AS c ORDER BY 1;

-- The settings of a query that fills a table are those of its functions.
CREATE TABLE times (d DateTime64(0)) ENGINE = Memory;
CREATE MATERIALIZED VIEW days ENGINE = Memory AS SELECT toDate(d) AS x FROM times SETTINGS date_time_overflow_behavior = 'saturate';
INSERT INTO times VALUES ('2200-01-01 00:00:00');
CREATE TABLE more_days ENGINE = Memory AS SELECT toDate(d) AS x FROM times SETTINGS date_time_overflow_behavior = 'saturate';
SELECT * FROM days UNION ALL SELECT * FROM more_days;
SELECT * FROM (SELECT 1 SETTINGS date_time_overflow_behavior = 'saturate'), (SELECT toDate(1) SETTINGS date_time_overflow_behavior = 'ignore') AS usual SETTINGS joined_subquery_requires_alias = 0;
CREATE TABLE texts (s String) ENGINE = Memory;
CREATE MATERIALIZED VIEW read (s DateTime) ENGINE = Memory AS SELECT s FROM texts SETTINGS cast_string_to_date_time_mode = 'best_effort_us';
INSERT INTO texts VALUES ('01/02/2020');
SELECT * FROM read;

CREATE MATERIALIZED VIEW keyed ENGINE = MergeTree PARTITION BY a ORDER BY (a, b) AS SELECT * FROM k;
CREATE TABLE own_keys AS keyed ENGINE = ReplacingMergeTree ORDER BY b;
SELECT engine_full FROM system.tables WHERE database = currentDatabase() AND name = 'own_keys';
CREATE TEMPORARY TABLE of_view AS plain;
CREATE TEMPORARY TABLE firsts (k Int8, v Int8) ENGINE = Join(ANY, LEFT, k);
INSERT INTO firsts VALUES (1, 1), (1, 2);
SELECT * FROM firsts;
CREATE TEMPORARY TABLE nested (n Nested(x Int8));
INSERT INTO nested VALUES ([1, 2]);
ALTER TABLE nested ADD COLUMN n.y Array(String);
SELECT * FROM nested;
