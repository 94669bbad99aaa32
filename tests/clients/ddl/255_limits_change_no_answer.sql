-- Where a name or a text has a second meaning, a limit that the first one meets is told, and decides nothing.
CREATE TABLE t (k UInt64) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (7);

-- An alias with the name of a table.
WITH CAST(tuple((SELECT length(groupArray(toString(number))) FROM numbers(400000))), 'Tuple(k Nullable(UInt64))') AS t SELECT t.k AS v FROM t;
WITH CAST(tuple((SELECT length(groupArray(toString(number))) FROM numbers(400000))), 'Tuple(k Nullable(UInt64))') AS t SELECT t.k AS v FROM t SETTINGS max_memory_usage = 2000000;
WITH CAST(tuple((SELECT length(groupArray(toString(number))) FROM numbers(400000))), 'Tuple(k Nullable(UInt64))') AS t SELECT t.* FROM t SETTINGS max_memory_usage = 2000000;
WITH 1 AS t SELECT t.k AS v FROM t;

-- Arguments of table functions.
WITH assumeNotNull((SELECT length(groupArray(toString(number))) FROM numbers(400000))) AS n SELECT count() FROM numbers(n) SETTINGS max_memory_usage = 2000000;
WITH assumeNotNull(if((SELECT length(groupArray(toString(number))) FROM numbers(400000)) > 0, 'one', '')) AS numbers SELECT * FROM remote('127.0.0.1', 'system', numbers) LIMIT 1 SETTINGS max_memory_usage = 2000000;

-- Constants.
SELECT count() FROM t WHERE k = 'x' OR assumeNotNull((SELECT length(groupArray(toString(number))) FROM numbers(400000)) > 0) SETTINGS max_memory_usage = 2000000;
SELECT isConstant(length(range(c))) FROM (SELECT 3000000 AS c) SETTINGS max_memory_usage = 2000000;

-- A document that there is no room for is not a wrong one.
SELECT length(JSONMergePatch(concat('{"a":[', repeat('1,', 600000 + number), '1]}'), '{}')) FROM numbers(1) SETTINGS max_memory_usage = 8000000;

-- Keys that cannot be counted are not known; they are never the rows that were inserted.
CREATE TABLE s (k String) ENGINE = Set;
INSERT INTO s SELECT toString(number % 200000) FROM numbers(300000);
SELECT total_rows FROM system.tables WHERE database = currentDatabase() AND name = 's';
SELECT ifNull(total_rows, 200000) AS n FROM system.tables WHERE database = currentDatabase() AND name = 's' SETTINGS max_memory_usage = 300000;
