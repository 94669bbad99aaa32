-- Arguments that have to be constants. A subquery's constant column is one only for those that look when they run.
SELECT splitByChar(materialize(','), 'a,b');
SELECT splitByChar(',', 'a,b', number) FROM numbers(2);
SELECT splitByString(x, 'a,b') FROM (SELECT ',' AS x);
SELECT splitByRegexp(',', 'a,b', number) FROM numbers(2);
SELECT rightPadUTF8('a', 3, toString(number)) FROM numbers(2);
SELECT toStartOfWeek(toDate('2020-01-01'), mode), throwIf(0, zone), dateDiff('day', toDateTime(0), toDateTime(100000), zone) FROM (SELECT 1 AS mode, 'UTC' AS zone);
WITH ',' AS x SELECT splitByChar(x, 'a,b', 1 + 1), splitByString((SELECT ','), 'a,b') AS parts;
-- Types that are not taken.
SELECT JSONExtract('[{"a":1}]', 'Array(Map(FixedString(1), UInt8))');
SELECT JSONExtractKeysAndValues('{"a":1}', 'AggregateFunction(sum, UInt8)');
SELECT JSONExtract('{"a":1}', 'Map(LowCardinality(String), UInt8)');
SELECT map((1, 2), 3)[(1, 2)];
SELECT map([1], 3)[[1]];
SELECT map(1.5, 3)[1.5];
SELECT map(1, 3)[toDecimal32(1, 1)];
SELECT arrayElementOrNull(map(toDateTime64(1, 3), 3), toDateTime64(1, 3));
SELECT map(1.5, 3)[NULL];
SELECT mapUpdate(map((1, 2), 3), map((1, 2), 4));
SELECT mapUpdate(map(['a'], 3), map(['a'], 4));
SELECT mapUpdate(map([1], 3), map([1], 4));
SELECT toStartOfInterval(toDateTime('2020-01-01'), INTERVAL 1 MILLISECOND);
SELECT countArray();
SELECT sumArray();
-- Days and integers are wrapped to the keys of a map.
SELECT map(toDate(1), 3)[toDate32('1970-01-02') + 65536 * number] AS a, map(toDate(65535), 3)[toDate32('1969-12-31')] AS b FROM numbers(2);
SELECT map(CAST('a' AS Enum8('a' = 1)), 3)[257 * number] AS a, map(CAST('a' AS Enum8('a' = -1)), 3)[255] AS b FROM numbers(2);
-- The name of a SimpleAggregateFunction.
CREATE TABLE s (a SimpleAggregateFunction(sum, UInt64), n SimpleAggregateFunction(max, Nullable(UInt8))) ENGINE = Memory;
INSERT INTO s VALUES (2, 1);
SELECT range(a), range(a, toUInt64(3)), range(toUInt64(1), a), range(a, 3), range(n), arraySum(range(a)) FROM s;
-- The default of a Date32 in a LowCardinality.
SET allow_suspicious_low_cardinality_types = 1;
CREATE TABLE days (k UInt8, d LowCardinality(Date32)) ENGINE = Memory;
INSERT INTO days (k) VALUES (1);
SELECT d, defaultValueOfTypeName('LowCardinality(Date32)') FROM days;
