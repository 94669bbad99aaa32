-- Subqueries are numbered through the whole query.
SELECT * FROM (SELECT (SELECT 1), (SELECT 2));
SELECT (SELECT 5), * FROM (SELECT * FROM (SELECT (SELECT 1)));
SELECT * FROM (SELECT 1) a, (SELECT (SELECT 2)) b;
SELECT * FROM (SELECT (SELECT 1) UNION ALL SELECT (SELECT 1));
WITH c AS (SELECT 1 IN (SELECT 1)) SELECT * FROM c;
SELECT * APPLY (x -> (SELECT 1)), (SELECT 3) FROM (SELECT 1 a, 2 b);

-- One empty field of CSV is the default of a whole tuple, but not of one inside of another.
SELECT * FROM format(CSV, 'a Tuple(x UInt8, y UInt8), b UInt8', ',3\n ,4\n1,,5\n\\N,2,6');
SELECT * FROM format(CSV, 'b UInt8, a Tuple(x UInt8, y UInt8)', '3,\n4,1,2\n5,');
SELECT * FROM format(CSV, 'a Tuple(x UInt8, y UInt8), b UInt8', ',2,3');
SELECT * FROM format(CSV, 'a Tuple(x UInt8, y UInt8), b UInt8', ',2,3') SETTINGS input_format_csv_empty_as_default = 0;
SELECT * FROM format(CSV, 'a Tuple(UInt8, Tuple(UInt8, UInt8)), b UInt8', '1,,2,3');

-- What transform seeks must be able to become a value of its argument's type.
SELECT transform(number, [nan, 1], [5, 6], 0) FROM numbers(2);
SELECT transform(toNullable(toInt128(number)), [inf, NULL], [5, 6], 0) FROM numbers(2);
SELECT transform(toDate(number), [nan], [5], 0) FROM numbers(2);
SELECT transform(toDecimal32(number, 2), [3e7], [5], 0) FROM numbers(2);
SELECT transform(toDecimal32(number, 2), [1e7, 1], [5, 6], 0) AS a, transform(number, [1e30, 1], [5, 6], 0) AS b FROM numbers(2);

-- A tuple that descends as a whole.
CREATE TABLE d (a UInt8, b UInt8) ENGINE = MergeTree ORDER BY (a, b) DESC;
SHOW CREATE d;
INSERT INTO d VALUES (1, 1), (2, 1), (1, 2);
SELECT * FROM d;
CREATE TABLE e AS d;
SHOW CREATE e;
