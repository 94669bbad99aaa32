-- What a materialized view sees of an INSERT, and what its table takes of it.

-- Rows in the order in which they came.
CREATE TABLE t (k Int32, s String) ENGINE = MergeTree ORDER BY (k, s);
CREATE TABLE last (k Int32, s String) ENGINE = ReplacingMergeTree ORDER BY k;
CREATE MATERIALIZED VIEW to_last TO last AS SELECT k, s FROM t;
CREATE MATERIALIZED VIEW listed ENGINE = MergeTree ORDER BY tuple() AS SELECT groupArray(s) AS all_of FROM t;
INSERT INTO t VALUES (1, 'open'), (1, 'closed');
SELECT * FROM last FINAL;
SELECT * FROM listed;
SELECT * FROM t;

-- All of them, whatever `limit` and `offset` say.
INSERT INTO t SELECT number + 10, 'n' FROM numbers(5) SETTINGS offset = 1;
INSERT INTO t SETTINGS limit = 1 VALUES (20, 'a'), (21, 'b');
SELECT * FROM last FINAL ORDER BY k;

-- A column that the table has lost.
ALTER TABLE last DROP COLUMN s;
INSERT INTO t VALUES (30, 'x');
SELECT k FROM to_last WHERE k >= 30;

-- Views of a Buffer table.
CREATE TABLE kept (k Int32) ENGINE = MergeTree ORDER BY k;
CREATE TABLE front AS kept ENGINE = Buffer(currentDatabase(), kept, 1, 100, 100, 1, 1, 1, 1);
CREATE MATERIALIZED VIEW of_front ENGINE = MergeTree ORDER BY k AS SELECT k FROM front;
INSERT INTO front VALUES (2);
INSERT INTO kept VALUES (3);
SELECT * FROM of_front ORDER BY k;

-- Rows that are given to it have its own columns.
CREATE TABLE wide (x UInt8, y UInt8 DEFAULT 5, z UInt8 DEFAULT 7) ENGINE = MergeTree ORDER BY x;
CREATE TABLE turned (y UInt8 DEFAULT 9, x UInt8) ENGINE = Buffer(currentDatabase(), wide, 1, 0, 0, 0, 0, 0, 0);
CREATE MATERIALIZED VIEW back TO wide AS SELECT toUInt8(x + 100) AS x, y FROM turned;
INSERT INTO turned VALUES (1, 2);
INSERT INTO turned (x) VALUES (3);
INSERT INTO back VALUES (50, 51);
OPTIMIZE TABLE turned;
SELECT * FROM wide ORDER BY x;

-- States of -If and -Array are those of their function.
CREATE TABLE raw (x Int32, n Nullable(Int32), a Array(Int32)) ENGINE = Null;
CREATE TABLE states (u AggregateFunction(uniq, Int32), s AggregateFunction(sum, Int32), c AggregateFunction(count), i AggregateFunction(sumIf, Int32, UInt8), a AggregateFunction(uniq, Int32), n AggregateFunction(count), q AggregateFunction(quantile(0.5), Int32)) ENGINE = AggregatingMergeTree ORDER BY tuple();
CREATE MATERIALIZED VIEW to_states TO states AS SELECT uniqIfState(x, x > 1) AS u, sumIfState(x, x > 1) AS s, countIfState(x > 1) AS c, sumStateIf(x, x > 1) AS i, uniqArrayState(raw.a) AS a, countState(raw.n) AS n, quantileIfState(0.5)(x, x > 1) AS q FROM raw;
INSERT INTO raw VALUES (1, NULL, [1, 2]), (3, 5, [2, 3]);
INSERT INTO raw VALUES (4, 7, []), (5, NULL, [9]);
SELECT uniqMerge(u), sumMerge(s), countMerge(c), sumIfMerge(i), uniqMerge(a), countMerge(n), quantileMerge(0.5)(q) FROM states;
CREATE MATERIALIZED VIEW no_state TO states AS SELECT sum(x) AS s FROM raw;
CREATE MATERIALIZED VIEW other_state TO states AS SELECT sumState(toInt64(x)) AS s FROM raw;

-- Definitions keep what a function was when they were made.
CREATE FUNCTION ddl_more AS (x, y) -> x + y * x;
CREATE TABLE made (k Int32, y Int32 DEFAULT 5, d Int32 DEFAULT ddl_more(y + 1, k)) ENGINE = MergeTree ORDER BY ddl_more(k, 1);
CREATE VIEW shown AS SELECT ddl_more(k, d), ddl_more(ddl_more(k, 1), 3) AS z FROM made;
ALTER TABLE made ADD COLUMN e Int32 MATERIALIZED ddl_more(k, k);
CREATE MATERIALIZED VIEW sorted ENGINE = MergeTree ORDER BY ddl_more(k, 2) AS SELECT k FROM made;
CREATE OR REPLACE FUNCTION ddl_more AS (x, y) -> 100;
INSERT INTO made (k) VALUES (1);
DROP FUNCTION ddl_more;
INSERT INTO made (k) VALUES (2);
SELECT *, e FROM made ORDER BY k;
SELECT * FROM shown ORDER BY z;
SHOW CREATE TABLE made;

-- Numbers of VALUES keep their digits.
CREATE TABLE digits (t DateTime64(9), m Map(String, Decimal(18, 2)), a Array(Decimal(38, 20)), f Array(Float32), i Array(Int32)) ENGINE = Memory;
INSERT INTO digits VALUES (1700000000.123456789, {'a': 1234567890123456.78}, [0.12345678901234567891], [0.1, 1e3], [1.5]), (1700000000.123, {}, [], [], []);
SELECT * FROM digits;

-- Data without a structure.
SELECT toTypeName(a), a FROM format(JSONEachRow, '{"a":"0001-01-01T00:00:00Z"}');
SELECT toTypeName(a), a FROM format(JSONEachRow, '{"a":{"z":1,"b":2,"B":3}}');
