-- Without window functions QUALIFY is a part of HAVING.
SELECT number % 3 AS k, count() FROM numbers(7) GROUP BY k WITH TOTALS QUALIFY k = 1;
SELECT number % 3 AS k, count() FROM numbers(7) GROUP BY k WITH TOTALS HAVING k > 0 QUALIFY k < 2;
SELECT number % 3 AS k, count() FROM numbers(7) GROUP BY k WITH TOTALS QUALIFY count() = 2 ORDER BY k;
SELECT number % 3 AS k, count() FROM numbers(7) GROUP BY k WITH TOTALS QUALIFY k = 1 SETTINGS totals_mode = 'before_having';
SELECT * FROM (SELECT number % 3 AS k, count() FROM numbers(7) GROUP BY k WITH TOTALS) QUALIFY k = 2;

-- Beside them the totals are of the groups that a condition on the keys of all partitions leaves.
SELECT number % 3 AS k, count(), rank() OVER (PARTITION BY k) AS r FROM numbers(7) GROUP BY k WITH TOTALS QUALIFY k = 2 AND r = 1;
SELECT * FROM (SELECT number % 3 AS k, count(), rank() OVER (PARTITION BY k) FROM numbers(7) GROUP BY k WITH TOTALS) WHERE k = 2;
SELECT number % 3 AS k, count(), rank() OVER (PARTITION BY k) FROM numbers(7) GROUP BY k WITH TOTALS HAVING count() > 0 QUALIFY k = 2;
SELECT number % 3 AS k, count(), rank() OVER (PARTITION BY k), rank() OVER () FROM numbers(7) GROUP BY k WITH TOTALS QUALIFY k = 2;
SELECT number % 3 AS k, count(), rank() OVER () FROM numbers(7) GROUP BY k WITH TOTALS QUALIFY count() = 3;
