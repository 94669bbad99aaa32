-- A decimal is not among times that have more digits.
SELECT toDecimal64(1.5, 1) IN (toDateTime64(1.55, 2, 'UTC')) AS a, toDecimal64(1.5, 1) IN (toDateTime64(1.5, 9, 'UTC')) AS b, toDecimal64(1.5, 3) IN (toDateTime64(1.5, 1, 'UTC')) AS c;
SELECT toDecimal256(1.5, 1) IN (toDateTime64(1.55, 2, 'UTC')) AS a, toDecimal256(1.5, 1) IN (toDateTime64(1.5, 2, 'UTC')) AS b;
SELECT toDecimal64(-1.5, 1) IN (toTime64(-1.55, 2)) AS a, toDecimal64(-1.5, 1) IN (toTime64(-1.5, 2)) AS b;
SELECT toDecimal32(number, 0) AS x, x NOT IN (toDateTime64(1.5, 1, 'UTC'), toDateTime64(2, 1, 'UTC')) AS a FROM numbers(3) ORDER BY x;

-- A tuple with NULL is in no array that is computed, unless NULL is a value or lies deeper.
SELECT x IN [x] AS a, x IN l AS b, x NOT IN l AS c FROM (SELECT number, (1, nullIf(number, 0)) AS x, [x] AS l FROM numbers(2)) ORDER BY number;
SELECT x IN l AS a FROM (SELECT number, (1, nullIf(number, 0)) AS x, [x] AS l FROM numbers(2)) ORDER BY number SETTINGS transform_null_in = 1;
SELECT x IN l AS a FROM (SELECT number, (1, toLowCardinality(nullIf(toString(number), '0'))) AS x, [x] AS l FROM numbers(2)) ORDER BY number;
SELECT x IN l AS a, x NOT IN l AS b FROM (SELECT number, if(number = 2, NULL, (1, nullIf(number, 0))) AS x, [x] AS l FROM numbers(3)) ORDER BY number;
SELECT x IN l AS a FROM (SELECT number, (toNullable(1), (2, nullIf(number, 0))) AS x, [x] AS l FROM numbers(2)) ORDER BY number;
SELECT (number, NULL) IN [(number, NULL)] AS a FROM numbers(1);
