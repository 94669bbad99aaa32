-- What takes another way from 65,536 rows on.

CREATE TABLE q (k UInt32) ENGINE = MergeTree ORDER BY k;
INSERT INTO q SELECT if(number = 100000, 'x', toString(number)) FROM numbers(200000);
SELECT count() FROM q;

CREATE TABLE o (s UInt8, t UInt32, v UInt32) ENGINE = MergeTree ORDER BY (s, t);
INSERT INTO o SELECT number % 2, number, number % 1000 FROM numbers(150000);
SELECT deltaSumTimestamp(v, t) FROM o WHERE s = 1;
SELECT s, deltaSumTimestampIf(v, t, t > 10) FROM o GROUP BY s ORDER BY s;

SELECT sum(has(range(0, 3000, 3), number)), sum(indexOf([1, 2, 3, 4, 5, 6, 7, 8, 9, 1, 2, 3, 4, 5, 6, 7, -1], number::Int32 - 1)), sum(range(100000)[number + 1]) FROM numbers(70000);
SELECT sum(countEqual(splitByChar(',', repeat('1,22,,', 10)), toString(number))) FROM numbers(100);
SELECT sum(cityHash64(x, length(toString(u)), length(toString(s)))) AS h FROM (SELECT toString(number % 60000) AS x, uniqExact(number) AS u, sumMap([number % 3], [1]) AS s FROM numbers(150000) GROUP BY x) SETTINGS max_memory_usage = 60000000;
