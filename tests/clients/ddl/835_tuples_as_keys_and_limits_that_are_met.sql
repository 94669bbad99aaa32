-- A tuple is so many keys, however it is named.
SELECT (number, 2) AS x FROM numbers(1) GROUP BY x WITH TOTALS;
SELECT (number, 2) AS x FROM numbers(1) GROUP BY 1 WITH TOTALS;
SELECT (number, 2) AS x, count() FROM numbers(1) GROUP BY ALL WITH TOTALS;
SELECT number % 2 AS a, (a, number % 3) AS k, count() FROM numbers(2) GROUP BY k ORDER BY a;
SELECT (number % 2, (number % 3, toLowCardinality(toString(number % 2)))) AS k, k.1, k.2.1, count() FROM numbers(9) GROUP BY k ORDER BY k;
SELECT (number % 2, number % 3) AS k, count() FROM numbers(9) GROUP BY k HAVING k != (0, 0) ORDER BY k;
SELECT tuple(number % 2 AS a, 'x' AS b) AS k, k.1, count() FROM numbers(3) GROUP BY k ORDER BY k SETTINGS enable_named_columns_in_function_tuple = 1;
SELECT tuple() AS k, count() FROM numbers(0) GROUP BY k;
SELECT (materialize(1), 2) AS k, count() FROM numbers(0) GROUP BY k;
-- What is kept ends with the block that reaches its limit.
SET max_block_size = 2, max_threads = 1;
SELECT DISTINCT number FROM numbers(10) SETTINGS max_rows_in_distinct = 4, distinct_overflow_mode = 'break';
SELECT DISTINCT number FROM system.numbers SETTINGS max_rows_in_distinct = 5, distinct_overflow_mode = 'break';
SELECT number FROM numbers(10) ORDER BY -number SETTINGS max_rows_to_sort = 4, sort_overflow_mode = 'break';
SELECT count() FROM numbers(10) WHERE number IN (SELECT number FROM numbers(10)) SETTINGS max_rows_in_set = 4, set_overflow_mode = 'break';
SELECT count() FROM numbers(10) WHERE number IN (SELECT number FROM numbers(4)) SETTINGS max_rows_in_set = 4, set_overflow_mode = 'break';
SELECT count() FROM numbers(10) AS a JOIN numbers(10) AS b USING number SETTINGS max_rows_in_join = 4, join_overflow_mode = 'break', join_algorithm = 'hash';
