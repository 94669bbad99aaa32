-- WITH FILL gives NULL to a key that no set is without.
SET group_by_use_nulls = 1;
SELECT number, number * 3 AS n FROM numbers(2) GROUP BY GROUPING SETS ((number), ()) ORDER BY n WITH FILL;
SELECT toLowCardinality(toString(number)) AS k, number * 3 AS n, count() FROM numbers(2) GROUP BY GROUPING SETS ((k, n), (k)) ORDER BY n WITH FILL, k;
