-- Calls in calls of their own kind, arrayIntersect of mixed types, and conditions above joined totals.
CREATE TABLE n (k UInt8, t Tuple(Nullable(UInt8), String), u Tuple(Nullable(UInt16), Nullable(String))) ENGINE = Memory;
INSERT INTO n VALUES (1, (1, 'a'), (1, 'a')), (2, (NULL, 'a'), (NULL, 'a')), (3, (NULL, 'b'), (3, NULL));

-- An argument is bound once, however deep.
SELECT randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(randConstant(1)))))))))))))))))))) * 0 AS r;
SELECT (toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN (((toNullable((1, 1)) IN ((1, 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))), 1), (2, 2))) AS r SETTINGS transform_null_in = 1;
SELECT ((((((((((((((((((((number, toNullable(number)) <=> (1, 1)), toNullable(number)) <=> (1, 1)), toNullable(number)) <=> (1, 1)), toNullable(number)) <=> (1, 1)), toNullable(number)) <=> (1, 1)), toNullable(number)) <=> (1, 1)), toNullable(number)) <=> (1, 1)), toNullable(number)) <=> (1, 1)), toNullable(number)) <=> (1, 1)), toNullable(number)) <=> (1, 1)) AS r FROM numbers(2);
SELECT randConstant(*) * 0 AS r FROM numbers(2);
SELECT randConstant(*) FROM n;
SELECT randConstant(k) = randConstant('k') AS a, randConstant(k) = randConstant(k) AS b FROM n;

-- NULL is a value in tuples; NaN only where it may be NULL.
SELECT k, t <=> u AS a, t IS DISTINCT FROM u AS b, t <=> (NULL, 'a') AS c, toNullable(t) <=> u AS d, (t, 1) <=> (u, 1) AS e FROM n;
SELECT materialize((nan, toNullable(1))) <=> (nan, 1) AS a, materialize((toNullable(nan), 1)) <=> (nan, 1) AS b;

-- Only a constant is an argument of a table function.
SELECT rand() % 1 + 2 AS m, count() FROM numbers(m);
SELECT 1 + 2 AS m, count() FROM numbers(m);

-- Integers are compared by value, floats by their bits.
SELECT arrayIntersect([-1, 255, 2], [255, 2]) AS a, arrayIntersect([255, 2], [-1, 2]) AS b, arrayIntersect([true], [2]) AS c, arrayIntersect([true, false], [1]) AS d;
SELECT arrayIntersect([NULL, 1], [300, 1]) AS a, arrayIntersect([300, 1], [toNullable(1), NULL]) AS b, arrayIntersect([NULL, 300, 1], [NULL, 1]) AS c, arrayIntersect([toNullable(300), 1], [NULL, 1]) AS d;
SELECT arrayIntersect([toInt128(-1), 2], [2, 255]) AS a, arrayIntersect([toLowCardinality(2)], [300, 2]) AS b, arrayIntersect([1.5, 3], [1, 2]) AS c, arrayIntersect(emptyArrayUInt16(), [1]) AS d;
SELECT arrayIntersect([nan, 1], [toNullable(nan)]) AS a, arrayIntersect([0.], [toNullable(-0.)]) AS b;
SELECT arrayIntersect(range(k), [1, 2, 300]) AS r FROM n;
SELECT length(arrayIntersect(arrayMap(x -> (x, 1), range(50000)), arrayMap(x -> (x, toUInt16(x % 2)), range(50000)))) AS r;

-- ClickHouse takes a condition into both subqueries, or into the other one.
-- ours: WHERE above this JOIN
SELECT * FROM (SELECT * FROM (SELECT k, count() AS c FROM n GROUP BY k WITH TOTALS) AS l LEFT JOIN (SELECT k, sum(k) AS d FROM n GROUP BY k WITH TOTALS) AS r USING k) WHERE k = 1;
-- ours: WHERE above this JOIN
SELECT * FROM (SELECT * FROM (SELECT k, count() AS c FROM n GROUP BY k WITH TOTALS) AS l FULL JOIN (SELECT k AS j FROM n) AS r ON k = j) WHERE j = 1;
SELECT * FROM (SELECT * FROM (SELECT k, count() AS c FROM n GROUP BY k WITH TOTALS) AS l LEFT JOIN (SELECT k AS j FROM n) AS r ON k = j) WHERE k = 1;
