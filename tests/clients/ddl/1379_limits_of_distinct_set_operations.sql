SELECT count() FROM (SELECT number FROM numbers(6) INTERSECT DISTINCT SELECT number FROM numbers(6)) SETTINGS max_rows_in_distinct = 2;
SELECT count() FROM (SELECT number FROM numbers(6) EXCEPT DISTINCT SELECT 1) SETTINGS max_rows_in_distinct = 2;
SELECT count() FROM (SELECT number FROM numbers(6) EXCEPT DISTINCT SELECT 1) SETTINGS max_rows_in_distinct = 10;
SELECT count() FROM (SELECT number FROM numbers(6) EXCEPT ALL SELECT 1) SETTINGS max_rows_in_distinct = 2;
SELECT count() FROM (SELECT number FROM numbers(6) INTERSECT DISTINCT SELECT 1) SETTINGS max_rows_in_distinct = 2;
