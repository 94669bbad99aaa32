-- Outside of a lambda over it nothing is computed of an item of [].
SELECT toString([][1]);
SELECT toString(x) FROM system.one LEFT ARRAY JOIN [] AS x;
SELECT number FROM numbers(3) WHERE number IN (SELECT toUInt64(arrayJoin([])));
-- ours: Illegal type Nothing
SELECT count(toString(x)) FROM numbers(2) ARRAY JOIN [] AS x;
-- It is no condition, inside of a lambda either.
SELECT arrayMap(x -> if(x > 0, 1, 2), []);
SELECT arrayMap(x -> multiIf(rand() = 1, 1, x < 0, 3, 2), []);
-- These have an answer.
SELECT arrayMap(x -> CASE x WHEN 1 THEN 1 ELSE 2 END, []) AS a;
SELECT CAST([][1] AS String) AS a, length([[][1]]) AS b, if(1, 'a', toString([][1])) AS c;
