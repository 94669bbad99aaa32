-- Beside WITH TOTALS, HAVING is asked of the groups and not of rows that a join or another HAVING drops, also of large tables.
CREATE TABLE t (k UInt32, g UInt8, s String) ENGINE = MergeTree ORDER BY k;
INSERT INTO t SELECT number, number % 2, if(number % 2 = 0, toString(number), 'abc') FROM numbers(20);
CREATE TABLE r (k UInt32) ENGINE = MergeTree ORDER BY k;
INSERT INTO r SELECT number * 2 FROM numbers(10);
SET merge_tree_min_rows_for_concurrent_read = 0, max_threads = 3;
SELECT toUInt32(s) AS q, count() FROM t JOIN r USING k GROUP BY q WITH TOTALS HAVING q > 5 ORDER BY q;
SELECT toUInt32(s) AS q, count() FROM t SEMI LEFT JOIN r USING k GROUP BY q WITH TOTALS HAVING q > 5 ORDER BY q;
SELECT toUInt32(s) AS q, count() FROM (SELECT k, s FROM t GROUP BY k, s HAVING max(g) = 0) GROUP BY q WITH TOTALS HAVING q > 5 ORDER BY q;
