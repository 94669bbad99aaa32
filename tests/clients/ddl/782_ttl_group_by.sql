-- TTL … GROUP BY. ClickHouse applies SET again with each merge, also in the background: all of these give the same then.

CREATE TABLE rows (k UInt8, j UInt8, d DateTime, v UInt8, n Nullable(String)) ENGINE = Memory;
INSERT INTO rows VALUES (1, 2, '2020-01-01 05:00:00', 200, 'b'), (1, 1, '2020-01-02 00:00:00', 100, NULL), (2, 1, '2020-01-01 00:00:00', 1, 'a'), (2, 2, '2090-01-01 00:00:00', 2, 'b'), (2, 3, '2020-01-01 00:00:00', 4, 'c'), (2, 4, '2020-01-01 01:00:00', 8, 'd'), (3, 1, '2020-01-01 07:00:00', 5, 'x');
SET mutations_sync = 2;

CREATE OR REPLACE TABLE t (k UInt8, j UInt8, d DateTime, v UInt8, n Nullable(String), m UInt32 MATERIALIZED v * 2, e UInt32 DEFAULT v + 1) ENGINE = MergeTree ORDER BY (k, j) TTL d + INTERVAL 1 DAY GROUP BY k SET v = sum(v);
INSERT INTO t (k, j, d, v, n) SELECT * FROM rows;
OPTIMIZE TABLE t FINAL;
SELECT * FROM t ORDER BY k, j, d;
SELECT m FROM t ORDER BY k, j;
SHOW CREATE t;
DESCRIBE t;
ALTER TABLE t ADD COLUMN w UInt64 DEFAULT j * 10;
INSERT INTO t (k, j, d, v) VALUES (3, 0, '2020-01-01 00:00:00', 7);
OPTIMIZE TABLE t FINAL;
SELECT * FROM t ORDER BY k, j;
CREATE TABLE copy AS t;
ALTER TABLE copy ATTACH PARTITION tuple() FROM t;
SELECT * FROM copy ORDER BY k, j;
ALTER TABLE t REMOVE TTL;
TRUNCATE TABLE t;
INSERT INTO t (k, j, d, v, n) SELECT * FROM rows;
INSERT INTO t (k, j, d, v, n) SELECT * FROM rows;
OPTIMIZE TABLE t FINAL;
SELECT count() FROM t;
ALTER TABLE t MODIFY TTL d + 1 GROUP BY k, j SET v = max(v);
SELECT k, j, v FROM t ORDER BY ALL;

CREATE OR REPLACE TABLE t (k UInt8, j UInt8, d DateTime, v UInt8, n Nullable(String), a Array(String) DEFAULT [toString(j)], m Map(String, String) DEFAULT map('j', toString(j)), l LowCardinality(Nullable(String)) DEFAULT n, p Tuple(x UInt8, y Nullable(String)) DEFAULT (j, n), s SimpleAggregateFunction(sum, UInt64) DEFAULT v, e Enum8('a' = 1, 'b' = 2) DEFAULT 1 + j % 2, f FixedString(2) DEFAULT toString(j), x Decimal(50, 2) DEFAULT v, b Bool DEFAULT j > 1) ENGINE = MergeTree ORDER BY (k, j) TTL d + INTERVAL 1 DAY GROUP BY k;
INSERT INTO t (k, j, d, v, n) SELECT * FROM rows;
OPTIMIZE TABLE t FINAL;
SELECT * FROM t ORDER BY k, j, d;

CREATE OR REPLACE TABLE t (k UInt8, j UInt8, d DateTime, v UInt8, n Nullable(String), a Array(UInt8) DEFAULT [v]) ENGINE = MergeTree ORDER BY (k, j DESC) TTL d + INTERVAL 1 DAY GROUP BY k SET a = groupArrayArray(a), n = anyLast(n);
INSERT INTO t (k, j, d, v, n) SELECT * FROM rows;
OPTIMIZE TABLE t FINAL;
SELECT * FROM t ORDER BY k, j, d;

CREATE OR REPLACE TABLE t (k UInt8, j UInt8, d DateTime, v UInt8, n Nullable(String)) ENGINE = MergeTree ORDER BY (k, toStartOfDay(d), toHour(d), j) TTL d + INTERVAL 1 DAY GROUP BY k, toStartOfDay(d) SET v = avg(v), d = min(toStartOfDay(d));
INSERT INTO t (k, j, d, v, n) SELECT * FROM rows;
OPTIMIZE TABLE t FINAL;
SELECT * FROM t ORDER BY k, j, d;
SELECT count() FROM t WHERE d = '2020-01-01 00:00:00';

CREATE OR REPLACE TABLE t (k UInt8, j UInt8, d DateTime, v UInt8, n Nullable(String)) ENGINE = MergeTree PARTITION BY toDate(d) ORDER BY (k, j) TTL d + INTERVAL 1 DAY GROUP BY k SET v = sum(v), d = max(d);
INSERT INTO t (k, j, d, v, n) SELECT * FROM rows;
OPTIMIZE TABLE t FINAL;
SELECT * FROM t ORDER BY k, j, d;
SELECT partition, rows FROM system.parts WHERE database = currentDatabase() AND table = 't' AND active ORDER BY 1;

CREATE OR REPLACE TABLE t (k UInt8, j UInt8, d DateTime, v UInt8, n Nullable(String)) ENGINE = MergeTree PARTITION BY k ORDER BY (k, j) TTL d + INTERVAL 1 DAY GROUP BY k SET v = max(v) + j - j, n = concat(toString(k), toString(min(j)));
INSERT INTO t (k, j, d, v, n) SELECT * FROM rows;
OPTIMIZE TABLE t FINAL;
SELECT * FROM t ORDER BY k, j, d;

CREATE OR REPLACE TABLE t (k UInt8, j UInt8, d DateTime, v UInt8, n Nullable(String)) ENGINE = MergeTree ORDER BY (k, j) TTL d + INTERVAL 1 DAY GROUP BY k SET v = sum(v), d + INTERVAL 2 DAY DELETE WHERE j = 1;
INSERT INTO t (k, j, d, v, n) SELECT * FROM rows;
OPTIMIZE TABLE t FINAL;
SELECT * FROM t ORDER BY k, j, d;

CREATE OR REPLACE TABLE t (k UInt8, j UInt8, d DateTime, v UInt8, n Nullable(String)) ENGINE = MergeTree ORDER BY (k, toDate(d), j) TTL d + INTERVAL 1 DAY GROUP BY k, toDate(d) SET v = min(v), d + INTERVAL 2 DAY GROUP BY k SET v = sum(v);
INSERT INTO t (k, j, d, v, n) SELECT * FROM rows;
OPTIMIZE TABLE t FINAL;
SELECT * FROM t ORDER BY k, j, d;

CREATE OR REPLACE TABLE t (k UInt8, j UInt8, d DateTime, v UInt8, n Nullable(String), c UInt8 DEFAULT 7 TTL d + 5) ENGINE = MergeTree ORDER BY (k, j) TTL d + INTERVAL 1 DAY GROUP BY k SET v = sum(v);
INSERT INTO t (k, j, d, v, n) SELECT * FROM rows;
OPTIMIZE TABLE t FINAL;
SELECT * FROM t ORDER BY k, j, d;

CREATE OR REPLACE TABLE t (k UInt8, j UInt8, d DateTime, v UInt8, n Nullable(String)) ENGINE = ReplacingMergeTree ORDER BY (k, j) TTL d + INTERVAL 1 DAY GROUP BY k SET v = sum(v);
INSERT INTO t (k, j, d, v, n) SELECT * FROM rows;
OPTIMIZE TABLE t FINAL;
SELECT * FROM t ORDER BY k, j, d;

CREATE OR REPLACE TABLE t (k UInt8, j UInt8, d DateTime, v UInt8, n Nullable(String)) ENGINE = SummingMergeTree ORDER BY (k, j) TTL d + INTERVAL 1 DAY GROUP BY k SET v = max(v);
INSERT INTO t (k, j, d, v, n) SELECT * FROM rows;
OPTIMIZE TABLE t FINAL;
SELECT * FROM t ORDER BY k, j, d;

-- States, and more rows than one block or one data group would get.
CREATE TABLE big (k UInt32, d DateTime, v UInt64, u AggregateFunction(uniqExact, UInt64), first AggregateFunction(sum, UInt64)) ENGINE = MergeTree ORDER BY (k, toStartOfDay(d), d) TTL d + toIntervalYear(if(v = 7, 50, 1)) GROUP BY k, toStartOfDay(d) SET v = sum(v), u = uniqExactMergeState(u);
INSERT INTO big SELECT number % 13, toDateTime('2020-01-01') + number * 3, if(number % 9001 = 0, 7, 10), initializeAggregation('uniqExactState', toUInt64(number % 1000)), initializeAggregation('sumState', number) FROM numbers(200000);
OPTIMIZE TABLE big FINAL;
SELECT k, d, v, finalizeAggregation(u), finalizeAggregation(first) FROM big ORDER BY k, d;

CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY j;
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k, j, d;
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY (k, j);
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY (k);
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY tuple();
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY z;
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET v = 1;
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET v = v;
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET v = sum(v), v = max(v);
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET z = sum(v);
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET v = sum(z);
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET v = sum(sum(v));
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET v = sum(v) WHERE j = 1;
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET a = max(v);
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET v = max(a);
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET m = max(v);
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET d = max(now());
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET v = max(arrayJoin([v]));
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, a ALIAS v + 1, m MATERIALIZED v) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET v = max(toNullable(v));

CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime) ENGINE = MergeTree PRIMARY KEY k ORDER BY (k, j) TTL d GROUP BY k, j;
CREATE OR REPLACE TABLE e (k UInt8, j UInt8, d DateTime, v UInt8, w UInt8) ENGINE = MergeTree ORDER BY (k, j) TTL d GROUP BY k SET v = sum(w);
ALTER TABLE e DROP COLUMN v;
ALTER TABLE e DROP COLUMN w;
ALTER TABLE e MODIFY COLUMN w String;
ALTER TABLE e MODIFY COLUMN v UInt64;
ALTER TABLE e MODIFY TTL d GROUP BY j;
SHOW CREATE e;

-- The table's TTL sees the values that a column's takes away at the same time.
CREATE OR REPLACE TABLE t (k UInt8, d DateTime, total UInt64, raw UInt64 TTL d + 1) ENGINE = MergeTree ORDER BY k TTL d + 1 GROUP BY k SET total = sum(total) + sum(raw), d + 1 WHERE raw = 9;
INSERT INTO t VALUES (1, 1, 0, 5), (1, 1, 0, 7), (1, 1, 100, 9);
OPTIMIZE TABLE t FINAL;
SELECT * FROM t;

-- ours: TTL … GROUP BY of a CollapsingMergeTree
CREATE TABLE signed (k UInt8, d DateTime, s Int8) ENGINE = CollapsingMergeTree(s) ORDER BY k TTL d GROUP BY k;

-- ClickHouse refuses each INSERT instead.
-- ours: of a TTL is no condition
CREATE TABLE texts (k UInt8, d DateTime) ENGINE = MergeTree ORDER BY k TTL d WHERE toString(k);
