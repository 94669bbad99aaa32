-- Matchers among the keys of a window.
CREATE TABLE t (a UInt8, b UInt8, v Int32) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES (1, 1, 1), (1, 2, 2), (2, 1, 3), (1, 1, 4);
SELECT v, sum(v) OVER (PARTITION BY COLUMNS('^[ab]')), sum(v) OVER (PARTITION BY *), sum(v) OVER (PARTITION BY t.* EXCEPT v) FROM t ORDER BY v;
SELECT v, sum(v) OVER (ORDER BY COLUMNS('^a') DESC), sum(v) OVER (PARTITION BY untuple((a, b))) FROM t ORDER BY v;
SELECT v, sum(v) OVER (PARTITION BY COLUMNS('zz')), sum(v) OVER (PARTITION BY COLUMNS('zz'), a ORDER BY v), plus(COLUMNS('zz'), v, 2) FROM t ORDER BY v;
SELECT v, sum(v) OVER w FROM t WINDOW w AS (PARTITION BY COLUMNS(a, b)) ORDER BY v;
SELECT a, sum(count()) OVER (PARTITION BY COLUMNS('^a')) FROM t GROUP BY a ORDER BY a;
SELECT a, sum(count()) OVER (PARTITION BY *) FROM t GROUP BY a;
SELECT sum(v) OVER (ORDER BY COLUMNS('^[ab]')) FROM t;
SELECT v, sum(v) OVER (PARTITION BY 1, a ORDER BY b, v) FROM t ORDER BY COLUMNS('^v');

-- What cannot be NULL has its default where a join has no row.
SELECT v, finalizeAggregation(s), toTypeName(s) FROM t LEFT JOIN (SELECT 1 AS a, sumState(7) AS s) AS r USING a ORDER BY v SETTINGS join_use_nulls = 1;
SELECT a, sumMerge(s) FROM t FULL JOIN (SELECT number + 2 AS k, sumState(number + 5) AS s FROM numbers(2) GROUP BY k) AS r ON a = k GROUP BY a ORDER BY a SETTINGS join_use_nulls = 1;
SELECT * FROM t LEFT JOIN (SELECT 1 AS a, groupArrayArraySimpleState([1]) AS s, [(1., 2.)]::Ring AS g, sumSimpleState(1) AS n) AS r USING a ORDER BY v SETTINGS join_use_nulls = 1;

-- Aliases in the arguments of table functions.
CREATE VIEW pv AS SELECT * FROM t WHERE a = {a:UInt8};
SELECT 2 AS x, * FROM pv(a = x);
SELECT 2 AS a, count() FROM pv(a = a);
SELECT 1 AS a, count() FROM pv(a = 2);
SELECT v AS x FROM pv(a = x);
SELECT 3 AS x, x + 1 AS y, count() FROM numbers(y);
SELECT count() FROM numbers(x) WHERE (2 AS x) > 0;
SELECT 2 AS x, count() FROM numbers(x) AS l, numbers(x + 1) AS r;
SELECT count() AS x FROM numbers(x);
WITH x + 1 AS y SELECT 2 AS x, count() FROM numbers(y);
WITH 5 AS n SELECT * FROM (SELECT 2 AS n, count() FROM numbers(n));
WITH 5 AS n SELECT * FROM (SELECT count() FROM numbers(n));
WITH '^t$' AS pattern SELECT count() FROM merge(pattern);
SELECT 'CSV' AS f, 'x UInt8, y UInt8' AS s, * FROM format(f, s, '1,2');
SELECT count() AS t FROM remote('127.0.0.1', currentDatabase(), t);
CREATE VIEW correlated AS SELECT v FROM t WHERE EXISTS (SELECT 1 FROM numbers(2) WHERE number = a) AND b = {a:UInt8};
SELECT 9 AS a, v FROM correlated(a = 1) ORDER BY v;

-- The columns of an INSERT.
CREATE TABLE u (id UInt16, w Int32, m UInt8 MATERIALIZED 1, n Nested(x UInt8)) ENGINE = MergeTree ORDER BY id;
INSERT INTO u (u.*) VALUES (1, 1, [1]);
INSERT INTO u (u.* EXCEPT w) VALUES (2, [2]);
INSERT INTO u (u.id, u.n.x) VALUES (3, [3]);
INSERT INTO u (u.COLUMNS('id')) VALUES (4);
INSERT INTO u (COLUMNS(w, id)) VALUES (50, 5);
INSERT INTO u (COLUMNS('^(w|id)$') EXCEPT w, n.x) VALUES (6, [6]);
INSERT INTO u (* EXCEPT 'w|x') VALUES (7);
INSERT INTO u (x.*) VALUES (8, 8, []);
INSERT INTO u (x.id) VALUES (8);
INSERT INTO u (u.zz) VALUES (8);
INSERT INTO u (u.m) VALUES (8);
INSERT INTO u (u.id, id) VALUES (8, 8);
INSERT INTO u (COLUMNS(zz)) VALUES (8);
INSERT INTO u (COLUMNS('zz')) VALUES ();
INSERT INTO u (* EXCEPT STRICT (zz)) VALUES (8, 8, []);
SELECT * FROM u ORDER BY id;

-- A clone takes the place of a table with all of its rows, or not at all.
CREATE OR REPLACE TABLE c CLONE AS u;
SELECT count() FROM c;
REPLACE TABLE c CLONE AS t;
CREATE OR REPLACE TABLE c CLONE AS c;
CREATE OR REPLACE TABLE c CLONE AS u ENGINE = MergeTree ORDER BY w;
CREATE OR REPLACE TABLE c CLONE AS u ENGINE = Memory;
CREATE TABLE c CLONE AS u;
CREATE TABLE IF NOT EXISTS c CLONE AS u;
REPLACE TABLE missing CLONE AS u;
SELECT * FROM c ORDER BY v;
SHOW TABLES;

-- A dictionary with its UUID.
CREATE DICTIONARY d UUID '00000000-0000-0000-0000-000000000153' (id UInt64, w Int32) PRIMARY KEY id SOURCE(CLICKHOUSE(TABLE 'u' DB currentDatabase())) LAYOUT(FLAT()) LIFETIME(0);
SELECT uuid FROM system.tables WHERE database = currentDatabase() AND name = 'd';
SELECT dictGet(d, 'w', 5);
SELECT formatQuerySingleLine('CREATE DICTIONARY d UUID ''00000000-0000-0000-0000-000000000153'' (id UInt64) PRIMARY KEY id SOURCE(CLICKHOUSE(TABLE ''u'')) LAYOUT(FLAT()) LIFETIME(0)') AS text;
DROP DICTIONARY d SYNC;

-- PREWHERE comes before the FINAL of each table of a Merge table.
CREATE TABLE r1 (k UInt8, x UInt8) ENGINE = ReplacingMergeTree ORDER BY k;
CREATE TABLE r2 (k UInt8, x UInt8) ENGINE = SummingMergeTree ORDER BY k;
CREATE TABLE r3 (k UInt8, x UInt8) ENGINE = MergeTree ORDER BY k;
SYSTEM STOP MERGES r1;
SYSTEM STOP MERGES r2;
INSERT INTO r1 VALUES (1, 1), (2, 1);
INSERT INTO r1 VALUES (1, 2);
INSERT INTO r2 VALUES (3, 1), (4, 1);
INSERT INTO r2 VALUES (3, 2), (4, 1);
INSERT INTO r3 VALUES (5, 1), (5, 2);
CREATE TABLE m AS r1 ENGINE = Merge(currentDatabase(), '^r[123]$');
SELECT * FROM m FINAL PREWHERE x = 1 ORDER BY ALL;
SELECT * FROM m FINAL WHERE x = 1 ORDER BY ALL;
SELECT * FROM m PREWHERE x = 1 ORDER BY ALL;
SELECT * FROM m PREWHERE x = 1 ORDER BY ALL SETTINGS final = 1;
SELECT * FROM merge('^r1$') AS l FINAL JOIN (SELECT 1 AS k) AS r USING k PREWHERE x = 1;
SELECT k, x, i FROM m FINAL ARRAY JOIN [7] AS i PREWHERE x = 1 ORDER BY ALL;
SELECT * FROM merge('^r1$') FINAL PREWHERE x = 1 ORDER BY ALL SETTINGS apply_prewhere_after_final = 1;
