-- States give their room back when they are spilled. Under this limit it is their growth that they spill for.
SELECT count(), sum(s) FROM (SELECT toUInt32(number) AS k, argMin(number, number) AS s FROM numbers(300000) GROUP BY k)
SETTINGS max_threads = 1, max_block_size = 8192, max_memory_usage = 52000000;
-- The last values have the same places, however their rows were cut into states.
SELECT a, b, groupArrayLastMerge(3)(s)
FROM (SELECT number % 8 AS a, intDiv(number, 8) AS b, arrayReduce('groupArrayLastState(3)', arrayJoin([range(a), range(a, a + b), range(a + b, a + b + a % 2)])) AS s FROM numbers(64))
GROUP BY a, b ORDER BY a, b SETTINGS max_threads = 1;
