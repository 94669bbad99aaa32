-- What ClickHouse's indexes leave unread does not count for max_rows_to_read; conditions on the keys of groups reach the scan.
CREATE TABLE t (k UInt32, d Date, kind Enum8('num' = 1, 'text' = 2), s String, v UInt32, INDEX iv v TYPE minmax GRANULARITY 1, INDEX by_text s TYPE bloom_filter GRANULARITY 1) ENGINE = MergeTree PARTITION BY d ORDER BY k SETTINGS index_granularity = 4;
INSERT INTO t SELECT number, toDate('2024-01-01') + intDiv(number, 100), if(number % 2 = 0, 'num', 'text'), if(number % 2 = 0, toString(number), 'abc'), number * 2 FROM numbers(1000);
SELECT v FROM t WHERE k = 17 SETTINGS max_rows_to_read = 8;
SELECT v FROM t WHERE k = 17 SETTINGS max_rows_to_read = 3;
SELECT sum(v) FROM t WHERE k BETWEEN 10 AND 19 SETTINGS max_rows_to_read = 16;
SELECT sum(v) FROM t WHERE k BETWEEN 10 AND 59 SETTINGS max_rows_to_read = 16;
SELECT sum(v) FROM t WHERE k IN (1, 501, 902) SETTINGS max_rows_to_read = 12;
SELECT sum(v) FROM t WHERE k = 1 OR k > 997 SETTINGS max_rows_to_read = 12;
SELECT sum(v) FROM t WHERE k > 5000 SETTINGS max_rows_to_read = 1;
SELECT sum(v) FROM t WHERE d = '2024-01-03' SETTINGS max_rows_to_read = 100;
SELECT sum(v) FROM t WHERE d = '2024-01-03' SETTINGS max_rows_to_read = 99;
SELECT sum(k) FROM t WHERE v = 50 SETTINGS max_rows_to_read = 100;
SELECT sum(k) FROM t WHERE v = 50 SETTINGS max_rows_to_read = 100, use_skip_indexes = 0;
SELECT sum(k) FROM t WHERE kind = 'num' SETTINGS max_rows_to_read = 600;
SELECT sum(k) FROM t WHERE k = 1 OR kind = 'num' SETTINGS max_rows_to_read = 600;
SELECT sum(k) FROM t WHERE k % 100 = 1 SETTINGS max_rows_to_read = 600;
SELECT sum(v) FROM (SELECT * FROM t) WHERE k < 8 SETTINGS max_rows_to_read = 12;
SELECT d, sum(v) FROM t GROUP BY d HAVING d = '2024-01-03' SETTINGS max_rows_to_read = 100;
CREATE VIEW daily AS SELECT d, sum(v) AS total FROM t GROUP BY d;
SELECT * FROM daily WHERE d = '2024-01-03' SETTINGS max_rows_to_read = 100;
SELECT * FROM daily WHERE d > '2024-01-07' AND total > 160000;
SELECT kind, sum(toInt32(s)) FROM t GROUP BY kind HAVING kind = 'num';
SELECT * FROM (SELECT kind, sum(toInt32(s)) FROM t GROUP BY kind) WHERE kind = 'num';
SELECT kind, count() FROM t GROUP BY kind WITH TOTALS HAVING kind = 'num';
SELECT kind, d, count() FROM t GROUP BY ROLLUP(kind, d) HAVING d < '2024-01-02' ORDER BY ALL;
SELECT k % 50 AS r, count() FROM t GROUP BY r HAVING r > 40;
SELECT toString(k % 50) AS r, count() FROM t GROUP BY r HAVING r > '45';
SELECT k FROM t GROUP BY k HAVING k % 100 = 7 ORDER BY k;
SELECT * FROM (SELECT k * 1000 AS j, count() FROM t GROUP BY j) WHERE j > 990000;
SELECT k, count() FROM t GROUP BY k HAVING k < 3 SETTINGS force_primary_key = 1;
SELECT k FROM t WHERE ifNull(k = 5, 0) SETTINGS force_primary_key = 1;
-- Rows that a condition on no index drops do count.
CREATE TABLE u ENGINE = MergeTree ORDER BY k AS SELECT k, s FROM t;
SELECT sum(k) FROM u WHERE k > 5 AND s LIKE '%zz%' SETTINGS max_rows_to_read = 10;
-- A key is not computed of rows that a join drops, and WITH TOTALS sees all groups.
SELECT toUInt32(s) AS q, count() FROM t JOIN (SELECT toUInt32(8) AS k) AS r USING k GROUP BY q WITH TOTALS HAVING q > 5;
SELECT k, count() FROM t WHERE k < 100 GROUP BY k WITH TOTALS HAVING k < 6;
