-- What is done for many rows at once: texts against a short constant, ranges of numbers, hashes of ids, and the first partner of a key.

CREATE TABLE events (n UInt32, level UInt8, s String, maybe Nullable(String), coded LowCardinality(String)) ENGINE = MergeTree ORDER BY n;
INSERT INTO events SELECT number, number * number % 23, substring(repeat('abcdefgh', 5), 1, number % 41) AS s, if(number % 5 = 0, NULL, s), s FROM numbers(1000);
SELECT countIf(s = ''), countIf(s != ''), countIf('abc' = s), countIf(s = 'abc\0'), countIf(s = 'abcdefghabcd'), countIf(s != 'abcdefghabcda') FROM events;
SELECT countIf(maybe = ''), countIf(maybe != ''), countIf(coded != 'abc'), countIf(s = toFixedString('abc', 5)) FROM events;
SELECT countIf(substring(s, 1, 3) = 'abc'), countIf(substring(s, 30) = ''), countIf(substring(s, 9, 12) != 'abcdefghabcd') FROM events;
SELECT count(), sum(n), uniqExact(s) FROM events WHERE level >= 17;
SELECT count(), sum(n) FROM events WHERE n BETWEEN 70 AND 333 AND level < 3;
SELECT count(), sum(n) FROM events ANTI LEFT JOIN (SELECT toUInt8(number % 9) AS level FROM numbers(100)) AS known USING level;
