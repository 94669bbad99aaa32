-- max_rows_to_group_by in each mode, also beside ROLLUP and CUBE; limits in the SETTINGS of a subquery or a view.
SET max_threads = 1, max_block_size = 10;
SELECT count(), sum(c) FROM (SELECT number % 100 AS k, count() AS c FROM numbers(1000) GROUP BY k) SETTINGS max_rows_to_group_by = 25, group_by_overflow_mode = 'break';
SELECT count(), sum(c) FROM (SELECT number % 100 AS k, count() AS c FROM numbers(1000) GROUP BY k) SETTINGS max_rows_to_group_by = 30, group_by_overflow_mode = 'break';
SELECT count(), sum(c) FROM (SELECT number % 100 AS k, count() AS c FROM numbers(1000) GROUP BY k) SETTINGS max_rows_to_group_by = 100, group_by_overflow_mode = 'break';
SELECT count(), sum(c) FROM (SELECT number % 100 AS k, count() AS c FROM numbers(1000) GROUP BY k) SETTINGS max_rows_to_group_by = 25, group_by_overflow_mode = 'any';
SELECT intDiv(number, 7) AS k, sum(number) FROM system.numbers GROUP BY k ORDER BY k SETTINGS max_rows_to_group_by = 3, group_by_overflow_mode = 'break';
SELECT intDiv(number, 7) AS k FROM numbers(1000) GROUP BY k ORDER BY k SETTINGS max_rows_to_group_by = 3, group_by_overflow_mode = 'break';
SELECT toLowCardinality(toString(intDiv(number, 7))) AS k, nullIf(number % 2, 1) AS n, [number % 2] AS a, max(number) FROM numbers(1000) GROUP BY k, n, a WITH TOTALS ORDER BY k, n SETTINGS max_rows_to_group_by = 5, group_by_overflow_mode = 'break';
SELECT count() FROM numbers(1000) SETTINGS max_rows_to_group_by = 1, group_by_overflow_mode = 'break';
-- Only the groups by all keys count.
SELECT number % 2 AS a, number % 3 AS b, count() FROM numbers(60) GROUP BY ROLLUP(a, b) ORDER BY ALL SETTINGS max_rows_to_group_by = 6;
SELECT number % 2 AS a, number % 3 AS b, count() FROM numbers(60) GROUP BY CUBE(a, b) ORDER BY ALL SETTINGS max_rows_to_group_by = 6;
SELECT number % 2 AS a, number % 3 AS b, count() FROM numbers(60) GROUP BY ROLLUP(a, b) ORDER BY ALL SETTINGS max_rows_to_group_by = 5;
SELECT number % 2 AS a, number % 25 AS b, count() FROM numbers(200) GROUP BY ROLLUP(a, b) ORDER BY ALL SETTINGS max_rows_to_group_by = 5, group_by_overflow_mode = 'any';
SELECT number % 2 AS a, number % 25 AS b, count() FROM numbers(200) GROUP BY CUBE(a, b) ORDER BY ALL SETTINGS max_rows_to_group_by = 5, group_by_overflow_mode = 'break';
SELECT number % 2 AS a, number % 25 AS b, count() FROM numbers(200) GROUP BY ROLLUP(a, b) WITH TOTALS ORDER BY ALL SETTINGS max_rows_to_group_by = 5, group_by_overflow_mode = 'break';
-- Each of GROUPING SETS counts for itself.
SELECT number % 2 AS a, count() FROM numbers(6) GROUP BY GROUPING SETS ((a), ()) ORDER BY ALL SETTINGS max_rows_to_group_by = 5;
SELECT number % 2 AS a, number % 5 AS b, count() FROM numbers(60) GROUP BY GROUPING SETS ((a), (b)) ORDER BY ALL SETTINGS max_rows_to_group_by = 5;
SELECT number % 2 AS a, number % 5 AS b, count() FROM numbers(60) GROUP BY GROUPING SETS ((a), (b)) ORDER BY ALL SETTINGS max_rows_to_group_by = 4;
SELECT number % 2 AS a, 1 AS b FROM numbers(60) GROUP BY GROUPING SETS ((b), (a, b)) ORDER BY ALL SETTINGS max_rows_to_group_by = 2;
-- ours: max_rows_to_group_by with GROUPING SETS
SELECT number % 2 AS a, count() FROM numbers(6) GROUP BY GROUPING SETS ((a), ()) ORDER BY ALL SETTINGS max_rows_to_group_by = 5, group_by_overflow_mode = 'any';
-- Each query has its own limit of groups.
SELECT count() FROM (SELECT number FROM numbers(100) GROUP BY number SETTINGS max_rows_to_group_by = 15);
SELECT count() FROM (SELECT number FROM numbers(100) GROUP BY number SETTINGS max_rows_to_group_by = 15, group_by_overflow_mode = 'any');
SELECT count() FROM (SELECT number FROM numbers(100) GROUP BY number SETTINGS max_rows_to_group_by = 0) SETTINGS max_rows_to_group_by = 15;
SELECT count() FROM (SELECT number FROM (SELECT number FROM numbers(100) SETTINGS max_rows_to_group_by = 15) GROUP BY number);
SELECT count() FROM numbers(100) WHERE number IN (SELECT number FROM numbers(100) GROUP BY number SETTINGS max_rows_to_group_by = 15, group_by_overflow_mode = 'break');
-- FINAL is no GROUP BY of the query's.
CREATE TABLE sums (k UInt32, v UInt64) ENGINE = SummingMergeTree ORDER BY k;
INSERT INTO sums SELECT number, 1 FROM numbers(100);
INSERT INTO sums SELECT number, 2 FROM numbers(100);
SELECT count(), sum(v) FROM sums FINAL SETTINGS max_rows_to_group_by = 15;
SELECT count(), sum(v) FROM sums FINAL SETTINGS max_rows_to_group_by = 15, group_by_overflow_mode = 'any';
-- Reading ends with the block that reaches the limit.
SELECT count(), max(number) FROM numbers(100) WHERE number % 2 = 0 SETTINGS max_rows_to_read = 20, read_overflow_mode = 'break';
SELECT count(), max(number) FROM numbers(100) WHERE number % 2 = 0 SETTINGS max_rows_to_read = 21, read_overflow_mode = 'break';
SELECT sum(number) FROM (SELECT number FROM numbers(100) SETTINGS max_rows_to_read = 100);
SELECT sum(number) FROM (SELECT number FROM numbers(100) SETTINGS max_rows_to_read = 99);
SELECT sum(number) FROM (SELECT number FROM numbers(100) SETTINGS max_rows_to_read = 25, read_overflow_mode = 'break');
SELECT sum(number) FROM (SELECT number FROM numbers(100) SETTINGS max_rows_to_read = 50) SETTINGS max_rows_to_read = 1000;
SELECT sum(number) FROM numbers(1000) WHERE number % 7 IN (SELECT number FROM numbers(3) SETTINGS max_rows_to_read = 5);
WITH few AS (SELECT number FROM numbers(100) SETTINGS max_bytes_to_read = 100) SELECT sum(number) FROM few;
CREATE TABLE t (k UInt32, s String) ENGINE = MergeTree ORDER BY k;
INSERT INTO t SELECT number, toString(number) FROM numbers(100);
CREATE VIEW enough AS SELECT * FROM t SETTINGS max_rows_to_read = 1000;
CREATE VIEW too_few AS SELECT * FROM t SETTINGS max_rows_to_read = 10;
SELECT max(s) FROM enough;
SELECT max(s) FROM too_few;
SELECT sum(number) FROM (SELECT number FROM numbers(100) SETTINGS max_rows_to_read = 2000) SETTINGS max_rows_to_read = 1000;
SELECT sum(k) FROM (SELECT * FROM t SETTINGS max_rows_to_read = 0) SETTINGS max_rows_to_read = 10;
SELECT count() FROM (SELECT s, sum(k) FROM t GROUP BY s) SETTINGS max_rows_to_group_by = 5;
SELECT k, count() FROM t GROUP BY k HAVING k = 99 SETTINGS max_rows_to_group_by = 5, group_by_overflow_mode = 'break';
-- A small table is whole, whatever was read before it; so is what a view stores.
SET max_block_size = DEFAULT;
CREATE TABLE more ENGINE = MergeTree ORDER BY k AS SELECT toUInt32(number) AS k FROM numbers(1000);
SELECT count() FROM t WHERE k < (SELECT avg(k) FROM more) SETTINGS max_rows_to_read = 900, read_overflow_mode = 'break';
SELECT count() FROM more WHERE k IN (SELECT k FROM more) SETTINGS max_rows_to_read = 1000, read_overflow_mode = 'break';
CREATE VIEW some AS SELECT k FROM t SETTINGS max_rows_to_read = 200, read_overflow_mode = 'break';
SELECT count() FROM some WHERE k % 2 = 0 SETTINGS max_rows_to_read = 3000000;
CREATE TABLE left ENGINE = MergeTree ORDER BY k AS SELECT k FROM more;
ALTER TABLE left DELETE WHERE k IN (SELECT k FROM more) AND k NOT IN (SELECT k FROM some) SETTINGS mutations_sync = 2;
SELECT count() FROM left;
SELECT count(), min(v) FROM sums FINAL SETTINGS max_rows_to_read = 110, read_overflow_mode = 'break';
CREATE MATERIALIZED VIEW counts ENGINE = SummingMergeTree ORDER BY k AS SELECT k, count() AS n FROM left GROUP BY k;
INSERT INTO left SETTINGS max_rows_to_group_by = 2, group_by_overflow_mode = 'any', max_block_size = 2 VALUES (1), (2), (3), (4), (5), (6);
INSERT INTO left SELECT number FROM numbers(100000) SETTINGS max_rows_to_group_by = 1000, group_by_overflow_mode = 'break';
SELECT sum(n) FROM counts;
-- What a key leaves out does not count, also beside a search that no index answers.
CREATE TABLE days (ts DateTime, svc String, body String) ENGINE = MergeTree PARTITION BY toDate(ts) ORDER BY (svc, ts);
INSERT INTO days SELECT toDateTime('2024-03-01 00:00:00') + number * 4, toString(number % 3), concat('x', toString(number)) FROM numbers(200000);
SELECT count() FROM days WHERE ts >= '2024-03-10' AND body LIKE '%9%' SETTINGS max_rows_to_read = 50000, read_overflow_mode = 'break';
SELECT count() FROM days WHERE ts >= '2024-03-10' AND body LIKE '%9%' SETTINGS max_rows_to_read = 50000;
SELECT count() FROM days WHERE ts >= '2024-03-02' AND body LIKE '%99999%' SETTINGS max_rows_to_read = 50000;
-- ClickHouse begins with the first rows by the key, and reads no others.
CREATE TABLE logs (ts DateTime, svc String) ENGINE = MergeTree PARTITION BY toDate(ts) ORDER BY ts;
INSERT INTO logs SELECT toDateTime('2026-01-01 00:00:00') + number, toString(number % 5) FROM numbers(300000);
SET max_rows_to_read = 100000, read_overflow_mode = 'break';
SELECT count() FROM logs WHERE ts >= '2026-01-04 06:00:00' AND svc = '1';
SELECT ts FROM logs ORDER BY ts DESC LIMIT 1;
SELECT toStartOfMinute(ts) AS m FROM logs WHERE svc = '1' ORDER BY m DESC LIMIT 1;
SELECT min(ts), max(ts) FROM logs;
SELECT * FROM days ORDER BY svc DESC, ts DESC LIMIT 1;
SET read_overflow_mode = 'throw';
SELECT ts FROM logs ORDER BY ts DESC LIMIT 1;
SELECT max(ts) FROM logs;
SELECT svc FROM logs ORDER BY svc LIMIT 1;
