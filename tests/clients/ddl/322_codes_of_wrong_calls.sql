-- Wrong calls end with ClickHouse's code.
CREATE TABLE z ENGINE = Memory AS SELECT 'abc' AS s, toUInt8(3) AS n, toDateTime('2024-01-02 03:04:05', 'UTC') AS t, [1, 2] AS a, map('a', 'b') AS m;

-- Where a constant is wanted, the type is looked at first.
SELECT toDateTime(t, 1.5) FROM z;
SELECT toDateTime(t, s) FROM z;
SELECT toDateTime(t, n) FROM z;
SELECT toDateTime64(t, 3, 1) FROM z;
SELECT toDateTime64(t, n) FROM z;
SELECT toDateTime64(t, s) FROM z;
SELECT parseDateTime64BestEffort(s, n) FROM z;
SELECT parseDateTime64BestEffort(s, s) FROM z;
SELECT parseDateTimeBestEffortUS(s, 1) FROM z;
SELECT toString(t, 1) FROM z;
SELECT toUnixTimestamp(t, 1) FROM z;
SELECT accurateCastOrDefault(s, 1) FROM z;
SELECT dateName(n, t) FROM z;
SELECT dateName(s, t) FROM z;
SELECT formatReadableTimeDelta(n, n) FROM z;
SELECT formatReadableTimeDelta(n, s) FROM z;
SELECT hasAllTokens(s, 1) FROM z;
SELECT appendTrailingCharIfAbsent(s, 1) FROM z;
SELECT now64('UTC');
SELECT hop(t, 1, INTERVAL 1 HOUR) FROM z;
SELECT hop(t, INTERVAL 1 MINUTE, INTERVAL 1 HOUR) FROM z;

-- A zone that is none is no argument too many.
SELECT toDate(t, s) FROM z;
SELECT toDate32(t, 1) FROM z;
SELECT toDate(a, 'UTC') FROM z;
SELECT addDays(t, 1, 1) FROM z;
SELECT addDays(t, 1, s) FROM z;
SELECT subtractMonths(toDate(t), 1, 'UTC') FROM z;
SELECT addDays(t, 1, 'Asia/Tokyo'), toDate(t, 'America/Lima'), makeDateTime(2024, 1, 2, 3, 4, 5, 'UTC') FROM z;

-- Arrays and maps.
SELECT toDecimal32(a, 2) FROM z;
SELECT toDateTime64(m, 3) FROM z;
SELECT CAST(a AS Decimal(9, 2)) FROM z;
SELECT CAST(a AS Enum8('a' = 1)) FROM z;
SELECT arrayIntersect(a, [s]) FROM z;
SELECT arrayResize(a, 10000000000) FROM z;
SELECT mapFilter((k, v) -> 1) FROM z;
SELECT mapFilter((k, v) -> 1, m, 1) FROM z;
SELECT pointInPolygon((1, 2));

-- Aggregates.
SELECT quantile(0.5)() FROM z;
SELECT count()() FROM z;
SELECT countForEach() FROM z;
SELECT sumMap() FROM z;
SELECT sumMerge() FROM z;
SELECT sumMerge(n, n) FROM z;
SELECT sumMerge(n) FROM z;
