-- max_rows_to_sort holds for windows, and beside a LIMIT that is greater; not for rows that are read in the order of their key.
CREATE TABLE t (k UInt64, v UInt64) ENGINE = MergeTree ORDER BY k;
INSERT INTO t SELECT number, 100 - number FROM numbers(100);
SET max_rows_to_sort = 10;

SELECT max(r) FROM (SELECT row_number() OVER (ORDER BY v) AS r FROM t);
SELECT max(r) FROM (SELECT row_number() OVER (PARTITION BY v % 50) AS r FROM t);
SELECT max(r) FROM (SELECT row_number() OVER (ORDER BY v) AS r FROM t WHERE v <= 10);
SELECT max(r) FROM (SELECT row_number() OVER () AS r FROM t);
SELECT max(r) FROM (SELECT row_number() OVER (ORDER BY k) AS r FROM t);
SELECT max(k) FROM (SELECT k, row_number() OVER (ORDER BY v) AS r FROM t);
SELECT max(r) FROM (SELECT v, row_number() OVER (PARTITION BY v) AS r FROM t) WHERE v = 1;
SELECT max(r) FROM (SELECT row_number() OVER (ORDER BY v) AS r FROM t) SETTINGS max_rows_to_sort = 0, max_bytes_to_sort = 100;
-- A window has all its rows or none.
SELECT max(r) FROM (SELECT row_number() OVER (ORDER BY v) AS r FROM t) SETTINGS sort_overflow_mode = 'break';

SELECT k FROM t ORDER BY v LIMIT 10;
SELECT k FROM t ORDER BY v LIMIT 11;
SELECT k FROM t ORDER BY v LIMIT 3 OFFSET 8;
SELECT k FROM t WHERE v <= 10 ORDER BY v LIMIT 30;
SELECT k FROM t ORDER BY k LIMIT 12;
SELECT number FROM numbers(100) ORDER BY -number LIMIT 20 SETTINGS sort_overflow_mode = 'break', max_block_size = 4;
