-- Behind a year and a month that blanks part there need be no day, and a day that came before them stays.
SELECT before, one, other, arrayMap(rest -> parseDateTimeBestEffortOrNull(concat(before, '2024', one, '3', other, rest), 'UTC'), ['', '4', '10:20', '102030', '123', 'UTC']) AS times
FROM (SELECT arrayJoin(['', '15 ']) AS before, arrayJoin([' ', '-', '/']) AS one, arrayJoin([' ', '-']) AS other) ORDER BY before, one, other;

-- The bytes that may stand between a year and its month.
SELECT sum(cityHash64(number, ifNull(toString(parseDateTimeBestEffortOrNull(concat('2024', char(number), '03-15 10:20:30'), 'UTC')), ''))) AS sum FROM numbers(256);
SELECT parseDateTimeBestEffort('2024年03月15日');

-- Of a Time only the hours have three digits: all texts of up to six of these signs.
SELECT sum(cityHash64(s, ifNull(toString(toTimeOrNull(s)), ''), ifNull(toString(toTime64OrNull(s, 2)), ''))) AS sum
FROM (SELECT arrayStringConcat(arrayMap(unit -> ['', '0', '1', ':'][intDiv(number, unit) % 4 + 1], [1, 4, 16, 64, 256, 1024])) AS s FROM numbers(4096));
SELECT CAST('100:10' AS Time);

-- visibleWidth counts as the Pretty formats do.
SELECT visibleWidth('e\xCC\x81') AS mark, visibleWidth('\x1B[31mred\x1B[0m') AS coloured, visibleWidth('👍') AS narrow, visibleWidth('🤠') AS wide, visibleWidth('a\xFFb\tc') AS broken;

SELECT x, JSONExtract(x, 'Nullable(DateTime(\'UTC\'))') AS t FROM (SELECT arrayJoin(['1e9', '1e37', '1e38', '1e90', '-1e90']) AS x) ORDER BY x;
