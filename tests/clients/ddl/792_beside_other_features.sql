-- Features that were right alone, and wrong beside another one.
SELECT toLowCardinality(1) AS x, grouping(x) AS g FROM numbers(2) GROUP BY ROLLUP(x) ORDER BY g SETTINGS group_by_use_nulls = 1;
SELECT mapContainsValue(materialize(map('a', nan)), toNullable(nan)), mapContainsValue(materialize(map('a', nan)), nan);
SELECT mapContainsValue(map('a', 'x'), toLowCardinality(materialize('x'))), mapContainsValue(map('a', 1), number) FROM numbers(2);
-- ours: additional_result_filter beside WITH TOTALS
SELECT number AS k, count() FROM numbers(3) GROUP BY k WITH TOTALS SETTINGS additional_result_filter = 'k != 2';
SELECT mapContainsValue(materialize(map(1, 'a')), CAST('a' AS Nullable(Enum8('a' = 1))));
-- ours: an Enum looked for among constant texts
SELECT mapContainsValue(map(1, 'a'), CAST('a' AS Enum8('a' = 1)));
