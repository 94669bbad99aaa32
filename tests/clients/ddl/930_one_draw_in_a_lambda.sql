-- Equal random calls in a lambda are one call, also where they read its parameter.
SELECT sum(arraySum(x -> CASE rand(x) % 2 WHEN 0 THEN x WHEN 1 THEN x ELSE 0 END, range(10))) AS chosen,
    sum(arraySum(x -> (generateUUIDv4(x) AS u) = u, range(10))) AS named,
    sum(arraySum(x -> rand64(x) BETWEEN 9223372036854775809 AND 9223372036854775807, range(10))) AS none
FROM numbers(10);
SELECT sum(arraySum(x -> if(x % 2, rand(x), rand(x) + 0) = rand(x), range(10))) AS branches,
    sum(arraySum(x -> arraySum(y -> rand(x), [1]) = rand(x), range(10))) AS outer,
    sum(arraySum(x -> arraySum(y -> rand(x + y) = rand(x + y), [1]), range(10))) AS inner,
    sum(arraySum(x -> rand(rand(x)) = rand(rand(x)), range(10))) AS nested
FROM numbers(10);
-- Other calls, and other elements, have other values.
SELECT sum(arraySum(x -> rand64(x) = rand64(x + 1), range(10))) AS a, uniqExactArray(arrayMap(x -> rand64(x), [1, 1, number])) AS b FROM numbers(10);
-- A condition still keeps a call from the values that it fails for.
SELECT arrayMap(x -> if(x > 0, rand(intDiv(1, x)) >= 0, 7), [3, number]) AS a FROM numbers(1);
