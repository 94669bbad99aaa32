-- Under group_by_overflow_mode = 'any' the totals are those of the groups that came in time.
SELECT number % 3 AS k, count(), uniqExact(number) FROM numbers(10) GROUP BY k WITH TOTALS ORDER BY k SETTINGS max_rows_to_group_by = 1000000, group_by_overflow_mode = 'any';
SELECT number % 3 AS k, sum(number) AS s FROM numbers(10) GROUP BY k WITH TOTALS HAVING s > 12 ORDER BY k SETTINGS max_rows_to_group_by = 1000000, group_by_overflow_mode = 'any', totals_mode = 'after_having_exclusive';
SELECT number AS k, count() FROM numbers(70000) GROUP BY k WITH TOTALS ORDER BY k LIMIT 1 SETTINGS max_rows_to_group_by = 10, group_by_overflow_mode = 'any', max_threads = 1;
-- ours: totals_mode = 'before_having'
SELECT number % 3 AS k, count() FROM numbers(10) GROUP BY k WITH TOTALS ORDER BY k SETTINGS max_rows_to_group_by = 10, group_by_overflow_mode = 'any', totals_mode = 'before_having';
