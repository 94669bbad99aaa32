-- GROUPING SETS of one set is a plain GROUP BY, and has totals.
SELECT number % 2 AS k, count(), grouping(k) FROM numbers(5) GROUP BY GROUPING SETS ((k)) WITH TOTALS ORDER BY k;
SELECT number % 2 AS k, number % 3 AS l, sum(number), grouping(l, k) FROM numbers(9) GROUP BY GROUPING SETS ((k, l)) WITH TOTALS;
SELECT number % 2 AS k, grouping(k) FROM numbers(5) GROUP BY GROUPING SETS (k) WITH TOTALS ORDER BY k SETTINGS force_grouping_standard_compatibility = 0;
SELECT number % 2 AS k, count() FROM numbers(5) GROUP BY GROUPING SETS ((k)) WITH TOTALS HAVING count() > 2;
SELECT count() FROM numbers(2) GROUP BY GROUPING SETS (()) WITH TOTALS;
SELECT count() FROM numbers(0) GROUP BY GROUPING SETS (()) WITH TOTALS;
SELECT 'a' AS k, count() FROM numbers(3) GROUP BY GROUPING SETS ((k)) WITH TOTALS;
SELECT 'a' AS k, number % 2 AS l, count() FROM numbers(3) GROUP BY GROUPING SETS ((k, l)) WITH TOTALS;
SELECT count() FROM numbers(2) GROUP BY GROUPING SETS ((number), (number)) WITH TOTALS;
-- ours: WITH TOTALS with GROUPING SETS
SELECT number FROM numbers(2) GROUP BY GROUPING SETS ((number)) WITH TOTALS SETTINGS group_by_use_nulls = 1;
