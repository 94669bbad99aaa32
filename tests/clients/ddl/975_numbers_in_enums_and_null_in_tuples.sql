CREATE TABLE e (e Enum8('a' = 1, 'b' = 2), wide Enum16('a' = 1, 'b' = 1000)) ENGINE = Memory;
INSERT INTO e VALUES ('a', 'b');
SELECT number IN (SELECT e FROM e), number NOT IN (SELECT e FROM e), toInt8(number) IN (SELECT e FROM e), 0 IN (SELECT e FROM e) FROM numbers(3);
SELECT number + 256 IN (SELECT e FROM e), number / 2 IN (SELECT e FROM e), number + 999 IN (SELECT wide FROM e) FROM numbers(4);
SELECT nullIf(number, 2) IN (SELECT e FROM e), (number, 1000) IN (SELECT e, wide FROM e), toLowCardinality(number) IN (SELECT toNullable(e) FROM e) FROM numbers(3);
SELECT nullIf(number, 2) IN (SELECT e FROM e) FROM numbers(3) SETTINGS transform_null_in = 1;
SELECT toDateTime64('2020-01-01 01:02:03', 6, 'UTC') + toIntervalMicrosecond(number) IN (SELECT '01:02:03'::Time) FROM numbers(2);

-- The literal NULL makes only its own tuple unknown.
SELECT (1, (2, NULL)) = (2, (2, 3)), (1, (2, NULL)) < (2, (2, 3)), (1, (2, NULL)) = (1, (2, 3)), (1, (2, NULL)) != (2, (2, 3)), (1, (3, NULL)) = (1, (2, 3));
SELECT (1, NULL) = (2, 3), (1, NULL) < (2, 3), materialize((1, (2, NULL))) = (2, (2, 3)), (1, (2, NULL)) >= (2, (2, 3)), ((2, NULL), 1) < ((2, 3), 2), ((2, NULL), 1) = ((2, NULL), 2);
