-- All IN of a SELECT have the same members of a subquery.

CREATE VIEW v AS SELECT number FROM numbers(1000) WHERE rand() % 2;
CREATE TABLE r (k UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO r VALUES (1), (2);
WITH s AS (SELECT number FROM numbers(1000) WHERE rand() % 2) SELECT countIf((number IN s) != (toUInt32(number) IN s)), countIf((number IN s) != (toString(number) IN s)), countIf((number IN s) != (toNullable(number) IN s)) FROM numbers(1000);
SELECT countIf((number IN v) != (toUInt32(number) IN v)) FROM numbers(1000);
WITH x -> x IN (SELECT number FROM numbers(1000) WHERE rand() % 2) AS f SELECT countIf(f(number) != f(number + 0)) FROM numbers(1000);
SELECT (SELECT countIf((number IN (SELECT number FROM v)) != (number + 0 IN (SELECT number FROM v))) FROM numbers(1000) WHERE number % 2 + 1 = k) FROM r;
-- ours: a random subquery behind several IN
SELECT countIf((number IN (SELECT toUInt16(number) FROM v)) != (toUInt16(number) IN (SELECT toUInt16(number) FROM v))) FROM numbers(1000);

-- Other types, and other arguments of a function, get their own sets.
SELECT k IN (SELECT 1), k + 256 IN (SELECT 1), [k] IN (SELECT [1]), k IN (SELECT [1]), toString(k) IN (SELECT 1) FROM r ORDER BY k;
CREATE FUNCTION ddl_806_below AS (x, n) -> x IN (SELECT number FROM numbers(5) WHERE number < n);
SELECT ddl_806_below(k, 2), ddl_806_below(k, 3), ddl_806_below(k + 1, 3) FROM r ORDER BY k;
DROP FUNCTION ddl_806_below;
SELECT nullIf(k, 1) IN (SELECT arrayJoin([NULL, 0])), k IN (SELECT arrayJoin([NULL, 0])), nullIf(toString(k), '1') IN (SELECT arrayJoin([NULL, 0])) FROM r ORDER BY k SETTINGS transform_null_in = 1;
