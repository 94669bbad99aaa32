-- What a function counts or draws goes on from one portion of a batch to the next.
SELECT groupArray(id) = arraySort(groupArray(id)) FROM (SELECT toString(generateUUIDv7()) AS id FROM numbers(300));
SELECT groupArray(id) = arraySort(groupArray(id)), uniqExact(id) FROM (SELECT toString(generateUUIDv7()) AS id FROM numbers(20000));
SELECT number, arrayShuffle(range(number % 7), 42), arrayPartialShuffle(range(number % 7), 2, 7) FROM numbers(40);
SELECT sum(cityHash64(number, arrayShuffle(range(number % 7), 42))) FROM numbers(3000);

-- Rows that do not fit into memory are not numbered a second time.
SELECT max(r), sum(total)
FROM (SELECT rowNumberInAllBlocks() AS r, arraySum(range(if(number > 2000, 40000, 0))) AS total FROM numbers(3000))
SETTINGS max_memory_usage = 50000000;
