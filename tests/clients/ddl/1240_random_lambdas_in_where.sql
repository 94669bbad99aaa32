-- What a lambda draws for each element in WHERE is what the clauses behind it see.
SELECT count() > 0, min(length(r)) FROM (SELECT arrayFilter(x -> rand(x) % 2, [number]) AS r FROM numbers(200) WHERE notEmpty(r));
SELECT max(r[1]) FROM (SELECT arrayMap(x -> rand(x) % 2, [number]) AS r FROM numbers(200) WHERE number > 5 AND r[1] = 0);
SELECT max(r[1]) FROM (SELECT arrayMap(x -> rand(x) % 2, [number]) AS r, count() FROM numbers(200) WHERE r[1] = 0 GROUP BY r);
SELECT max(arrayMap(x -> rand(x) % 2, [number])[1] AS r) FROM numbers(200) WHERE r = 0;
SELECT count() FROM (SELECT number % 2 AS g, arrayMap(x -> rand(x) % 2, [g]) AS r FROM numbers(200) WHERE r[1] = 0 GROUP BY g);
-- It keeps its guard.
SELECT count() FROM numbers(200) WHERE number > 0 AND arrayMap(x -> rand(x) % 2 + intDiv(1, x), [number])[1] < 5;
SELECT count() FROM numbers(200) WHERE number = 0 OR arrayMap(x -> rand(x) % 2 + intDiv(1, x), [number])[1] < 5;
-- It is drawn before arrayJoin repeats the rows.
SELECT uniqExact(r) FROM (SELECT arrayJoin([1, 2]), arrayMap(x -> rand64(x), [number]) AS r FROM numbers(100));
-- Other names of the parameters make another call.
SELECT countIf(arrayMap(x -> rand64(x), [number]) = arrayMap(x -> rand64(x), [number])) AS same, countIf(arrayMap(x -> rand64(x), [number]) = arrayMap(y -> rand64(y), [number])) AS other FROM numbers(100);
