-- Functions of blocks see the size of the query that reads the table, not that of the statement.
SET allow_deprecated_error_prone_window_functions = 1;
SELECT max(blockSize()) FROM (SELECT number FROM numbers(10) SETTINGS max_block_size = 3);
SELECT groupArray(b) FROM (SELECT blockSize() AS b FROM numbers(10) SETTINGS max_block_size = 3);
SELECT groupArray(b) FROM (SELECT blockSize() AS b FROM numbers(10) SETTINGS max_block_size = 6) SETTINGS max_block_size = 2;
SELECT groupArray(d) FROM (SELECT runningDifference(number) AS d FROM numbers(10) SETTINGS max_block_size = 3);
SELECT number, rowNumberInBlock(), neighbor(number, 1, 99) FROM (SELECT * FROM (SELECT number FROM numbers(7) SETTINGS max_block_size = 2));
SELECT number FROM (SELECT number FROM numbers(7) SETTINGS max_block_size = 3) WHERE rowNumberInBlock() = 0;
SELECT (SELECT max(blockSize()) FROM numbers(10) SETTINGS max_block_size = 3), (SELECT max(blockSize()) FROM numbers(10) SETTINGS max_block_size = 4), blockSize() FROM numbers(2);
WITH c AS (SELECT number FROM numbers(5) SETTINGS max_block_size = 2) SELECT blockSize() FROM c;
CREATE VIEW v AS SELECT number, blockSize() AS b FROM numbers(5) SETTINGS max_block_size = 2;
SELECT * FROM v;
SELECT number, rowNumberInBlock() FROM v;
-- Sorts and aggregations make new blocks.
SELECT blockSize() FROM (SELECT number FROM (SELECT number FROM numbers(5) SETTINGS max_block_size = 1) ORDER BY -number);
SELECT blockSize(), max(blockSize()) FROM (SELECT number FROM numbers(6) SETTINGS max_block_size = 1) GROUP BY number % 2;
-- The limit of sleepEachRow is one of each block.
SELECT sum(z) FROM (SELECT sleepEachRow(0.001) AS z FROM numbers(10) SETTINGS max_block_size = 1) SETTINGS function_sleep_max_microseconds_per_block = 2000;
SELECT sum(z) FROM (SELECT sleepEachRow(0.001) AS z FROM numbers(10) SETTINGS max_block_size = 5) SETTINGS function_sleep_max_microseconds_per_block = 2000;
-- Each block has its own time, and one for all calls.
SELECT uniq(t) FROM (SELECT nowInBlock64(9) AS t, sleep(0.001) AS z FROM numbers(3)) WHERE z = 0 SETTINGS max_block_size = 1;
SELECT nowInBlock64(9) = nowInBlock64(9), nowInBlock64(9) >= now64(9), nowInBlock() >= now(), isConstant(nowInBlock()), nowInBlock(NULL);
-- Behind a sort, a window or a join blocks are new ones, and a key of GROUP BY stays one.
SELECT * FROM (SELECT runningDifference(number) FROM numbers(4) ORDER BY number DESC SETTINGS max_block_size = 100);
SELECT neighbor(number, 1) FROM (SELECT number FROM numbers(4) SETTINGS max_block_size = 100) ORDER BY number DESC;
SELECT runningDifference(number) FROM (SELECT number FROM numbers(4) SETTINGS max_block_size = 2) ORDER BY number;
SELECT runningDifference(number) FROM (SELECT number, sum(number) OVER (ORDER BY number DESC) AS s FROM (SELECT number FROM numbers(4) SETTINGS max_block_size = 2)) WHERE s > 0;
SELECT runningDifference(number) FROM (SELECT number FROM numbers(4) SETTINGS max_block_size = 2) AS a JOIN numbers(4) AS b USING number;
SELECT runningDifference(number) FROM numbers(assumeNotNull((SELECT 4 SETTINGS max_block_size = 2)));
SELECT blockSize(), count() FROM (SELECT number FROM numbers(10) SETTINGS max_block_size = 100) GROUP BY blockSize();
SELECT runningDifference(number), count() FROM (SELECT number FROM numbers(10) SETTINGS max_block_size = 4) GROUP BY 1 ORDER BY 1;
