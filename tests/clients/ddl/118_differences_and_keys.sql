-- Differences of times and decimals, keys of sumMap, intervals in words.
SELECT arrayDifference([toDateTime64('2024-01-01 00:00:00.100',3), toDateTime64('2024-01-01 00:00:02.900',3)]), arrayDifference([toDateTime64('2024-01-01 00:00:00.100',9), toDateTime64('2023-01-01 00:00:02.900',9)]), arrayDifference([toDateTime64(5,0)]);
SELECT arrayDifference([toDecimal32(1.5,2), toDecimal32(0.25,2)]), arrayDifference([1.5::Decimal(5,2), 3::Decimal(5,2)]), arrayDifference([toDecimal128(1.5,20), toDecimal128(0.25,20)]), arrayDifference([toDate32('1950-01-01'), toDate32('2020-01-01')]);
SELECT arrayDifference([toDecimal32(-999999999,0), toDecimal32(999999999,0)]), arrayDifference([toDecimal64(1.5,2), toDecimal64(0.25,2)]);
SELECT arrayDifference([toDateTime64('1900-01-01',9), toDateTime64('2262-01-01',9)]);
SELECT sumMap([l], [d]), maxMap([l], [d]), sumMap([l], [d], [1]) FROM (SELECT CAST(number % 3 - 1 AS Enum8('z' = -1, 'b' = 0, 'a' = 1)) AS l, number AS d FROM numbers(7));
SELECT sumMap([(toString(number % 2), number % 3)], [1]) FROM numbers(7);
SELECT formatReadableTimeDelta(INTERVAL 90 MINUTE), formatReadableTimeDelta(INTERVAL 1500 MILLISECOND), formatReadableTimeDelta(INTERVAL 2 WEEK), formatReadableTimeDelta(INTERVAL -3 DAY, 'hours');
SELECT formatReadableTimeDelta(INTERVAL 2 MONTH);
SELECT formatReadableTimeDelta(INTERVAL 1500 MILLISECOND, 'seconds', 'milliseconds');
SELECT 1 SETTINGS compatibility='26.9';
SELECT k FROM (SELECT DISTINCT ON (g) * FROM (SELECT number AS k, k % 3 AS g, toString(k) AS s FROM numbers(9)));

-- Clocks that went back at 00:01.
SELECT toUInt32(t), toString(t), toHour(t), toMinute(t) FROM (SELECT toDateTime(1162089000 + number * 25, 'America/St_Johns') AS t FROM numbers(6));
