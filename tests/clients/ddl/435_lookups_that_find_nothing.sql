-- Among constants of these types ClickHouse finds no value, although `=` does.
-- ours: CASE of Date by constants of String
SELECT CASE toDate(number) WHEN '1970-01-02' THEN 1 ELSE 0 END FROM numbers(2);
-- ours: CASE of DateTime by constants of Date
SELECT CASE toDateTime(number * 86400) WHEN toDate(1) THEN 1 ELSE 0 END FROM numbers(2);
-- ours: CASE of Tuple(Int32, UInt8)
SELECT CASE (toInt32(number), 1) WHEN (1, 1) THEN 1 ELSE 0 END FROM numbers(2);
-- ours: transform of Date by constants of DateTime
SELECT transform(toDate(number), [toDateTime(86400)], [1], 0) FROM numbers(2);
-- ours: transform of String by constants of Enum8
SELECT transform(materialize('a'), [CAST('a' AS Enum8('a' = 1))], [1], 0);
-- ours: transform of Array(UInt8) by constants of Array(Float64)
SELECT transform([toUInt8(number)], [[1.]], [1], 0) FROM numbers(2);
-- These are compared, or are of one kind.
SELECT CASE toDate(number) WHEN '1970-01-02' THEN number ELSE 0 END AS a, CASE toDate(number) WHEN '1970-01-02' THEN [1] ELSE [] END AS b FROM numbers(2);
SELECT CASE toDate(number) WHEN '1970-01-02' THEN 1 WHEN toDate(0) THEN 2 ELSE 0 END AS a FROM numbers(2);
SELECT CASE (toInt32(number), 1) WHEN (0, 1) THEN 1 WHEN (-1, 1) THEN 2 ELSE 0 END AS a, CASE (number, 'x') WHEN (1, 'x') THEN 1 ELSE 0 END AS b FROM numbers(2);
-- Its `if` moves the point of decimals in arrays, unless the condition is a constant.
-- ours: CAST both to one scale
SELECT if(number = 0, [toDecimal32(1.5, 1)], [toDecimal32(1.25, 2)]) FROM numbers(2);
-- ours: CAST both to one scale
SELECT CASE WHEN number = 0 THEN map(1, toDecimal32(1.5, 1)) ELSE map(1, toDecimal32(1.25, 2)) END FROM numbers(2);
SELECT if(1, [toDecimal32(1.5, 1)], [toDecimal32(1.25, 2)]) AS a, if(number = 0, [toDecimal32(1.5, 2)], [toDecimal64(1.25, 2)]) AS b FROM numbers(2);
