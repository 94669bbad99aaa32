-- What generated queries found, each as the rule behind it.

-- A text that is no UTF-8 is walked by what first bytes say, forwards and backwards.
SELECT arrayMap(x -> hex(leftUTF8(x, 1)), [unhex('AC'), unhex('61AC'), unhex('ACAC'), unhex('AC61'), unhex('F061'), unhex('FFC3A9')]), arrayMap(x -> hex(leftUTF8(x, -1)), [unhex('AC'), unhex('61AC'), unhex('E261FF'), unhex('F0FF')]);
SELECT hex(rightUTF8(unhex('61AC'), 1)), hex(rightUTF8(materialize(unhex('61AC')), 1)), hex(rightUTF8(materialize(unhex('61AC')), materialize(1))), hex(rightUTF8(unhex('F061FF'), -1));
SELECT hex(substringUTF8(unhex('AC61'), -2, 1)), hex(substringUTF8(unhex('AC61'), -4, 3)), hex(substringUTF8(unhex('ACAC61'), 2)), hex(substringUTF8(unhex('E282AC61FF'), 2, -1)), hex(substringUTF8(unhex('AC61'), -2, -1));
SELECT hex(overlayUTF8(unhex('61AC'), '_', 6)), hex(overlayUTF8(unhex('AC61'), '_', 1, 0)), hex(overlayUTF8(unhex('AC61'), '_', -1)), hex(overlayUTF8(unhex('F0FF61'), unhex('AC61'), 2));
SELECT hex(toValidUTF8(unhex('E261'))), hex(toValidUTF8(unhex('61F0F0C3A9'))), hex(toValidUTF8(unhex('F8FF61'))), hex(initcapUTF8(unhex('61FF62C363'))), hex(translateUTF8(unhex('C361AC61'), 'a', 'b')), arrayMap(x -> hex(x), ngrams(unhex('C36162'), 2));
SELECT hex(base32Decode('mfrgg===')), hex(tryBase32Decode('checkout'));

-- Of MySQL's numbers only the first digit is looked at.
SELECT x, parseDateTimeOrNull(x, '%Y'), parseDateTime64OrNull(x, '%Y') FROM values('x String', '200C', '20/6', '20 6', 'A000', '9zzz', '2024');
SELECT x, parseDateTimeOrNull(x, '%H'), parseDateTimeOrNull(x, '%d'), parseDateTimeOrNull(x, '%c'), parseDateTimeOrNull(x, '%y'), parseDateTimeOrNull(x, '%l') FROM values('x String', '0C', '1:', ' 1', '2!', '12', '9A');
SELECT parseDateTimeOrNull(concat('2020-01-02 03:04:05', x), '%Y-%m-%d %H:%i:%s%z') FROM values('x String', '+0100', '+A100', '-9900', '+ 100');

-- Times in the basic form: as many digits as there are places, any byte between them.
SELECT x, toDateTimeOrNull(x), toDateTime64OrNull(x, 3), toDateOrNull(x), toDate32OrNull(x) FROM values('x String', '2020-01-02 03:04', '2020-1-2', '2020a01b02', '2020-13-01', '0000-01-02 03:04:05', '2020-01-02 03:04:05.5', '2020-1-02 03:04:05Z', '20200102030405', '+5', '-', '-.5', '12.5', '12345.5', '2020.01.02');
SELECT timestamp('0.1'), timestamp('12.5x'), timestamp('20200101'), timestamp('2020-01-02 03:04:05Z'), timestamp('');

-- Sums of their own width.
SELECT intervalLengthSum(x, y) FROM values('x Int8, y Int8', (-100, 100));
SELECT quantileTimingWeighted(0.9)(n, cityHash64(number)), quantileExactWeighted(n, cityHash64(number)) FROM (SELECT number, intDiv(number, 10) AS n FROM numbers(90));
SELECT arrayProduct([toUInt32(4000000000), 4000000000, 4]), arrayProduct([toInt64(9223372036854775807), 3]), arrayProduct([1.5, 2]);

-- Which calls of constants are constants decides whether a function runs over a dictionary.
SELECT isConstant(leftPad('a', 7)), isConstant(concat('a', 'b')), isConstant(transform(1, [1], [2], 3)), isConstant(CASE 1 WHEN 1 THEN 2 END), isConstant(emptyArrayString()), isConstant(changeYear(toDate('2024-05-05'), 2200));
SELECT DISTINCT toTypeName(concat(leftPad('a', 7), lc)), toTypeName(concat(concat('a', 'b'), lc)), toTypeName(concat(CASE 1 WHEN 1 THEN 'a' ELSE 'b' END, lc)) FROM typed;
SELECT if(true, 0, transform(id, [1, 2, 2], [3, 1, 2, 1], 8)) FROM typed LIMIT 1;

-- An alias of the query around a subquery is what is written there: its names mean the subquery's own columns first.
SELECT number AS n, (SELECT count() FROM numbers(9) WHERE number < n) FROM numbers(3);
SELECT number + 1 AS n, (SELECT max(n) FROM numbers(9)), (SELECT n) FROM numbers(3);
SELECT t.id * 2 AS n, id * 2 AS m, (SELECT count() FROM events AS e WHERE e.id < n) AS a, (SELECT count() FROM events AS e WHERE e.id < m) AS b FROM typed AS t WHERE id < 5 ORDER BY t.id;
SELECT count() AS c, (SELECT c + 1) FROM numbers(5);
SELECT u8 + 1 AS u8, (SELECT max(u8) FROM events) FROM typed WHERE id = 5;
SELECT number % 2 AS k, (SELECT count() FROM numbers(9) WHERE number < k) FROM numbers(5) GROUP BY k ORDER BY k;
SELECT number AS x FROM numbers(5) WHERE x IN (SELECT x + 1 FROM numbers(2));
SELECT number AS x FROM numbers(5) AS a WHERE EXISTS (SELECT 1 FROM numbers(3) AS b WHERE b.number = x);
SELECT a.number AS x FROM numbers(5) AS a WHERE EXISTS (SELECT 1 FROM numbers(3) AS b WHERE b.number = x) ORDER BY x;
WITH number * 2 AS n SELECT n, (SELECT count() FROM numbers(9) WHERE number < n) FROM numbers(3);

-- A random number of WHERE is that of the row, and arrayJoin repeats it.
SELECT DISTINCT rand() % 10 AS r FROM numbers(1000) WHERE r = 3;
SELECT DISTINCT rand() % 10 AS r, count() > 0 FROM numbers(1000) WHERE r = 3 GROUP BY r;
SELECT rowNumberInAllBlocks() AS r, number FROM numbers(5) WHERE r > 2;
SELECT count(DISTINCT r) FROM (SELECT generateUUIDv4() AS r, arrayJoin([1, 2, 3]) FROM numbers(2));
SELECT rowNumberInAllBlocks() + arrayJoin([1, 2]), blockSize() FROM numbers(3);

-- Rows of an outer join without a partner: WHERE asks for the defaults of the types, which are not what they hold as a Date32.
SELECT toInt32(r.d32), count() FROM events AS l LEFT JOIN typed AS r ON l.id = r.id + 1000 GROUP BY ALL;
SELECT count() FROM events AS l LEFT JOIN typed AS r ON l.id = r.id + 1000 WHERE r.d32 = toDate32(0);
SELECT count() FROM events AS l LEFT JOIN typed AS r ON l.id = r.id + 1000 WHERE r.d32 = toDate32(0) OR l.id > 3;
SELECT count() FROM typed AS l FULL JOIN typed AS r ON l.id = r.id + 1000 WHERE l.d32 = toDate32(0) OR r.d32 = toDate32(0);
SELECT count() FROM (SELECT r.d32 AS x, count() FROM events AS l LEFT ANY JOIN typed AS r ON l.id = r.id + 1000 GROUP BY x) WHERE x = toDate32(0);
SELECT r.d32, count() FROM events AS l LEFT JOIN typed AS r ON l.id = r.id + 1000 GROUP BY r.d32 HAVING r.d32 = toDate32(0);
SELECT count() FROM events AS l ASOF LEFT JOIN typed AS r ON l.id = r.id + 1000 AND l.id > r.u8 WHERE r.d32 = toDate32(0);

-- What was never put into a column is 0, also of an Enum.
SELECT toInt8([e8][7]), [e8][7], toInt8(arrayResize([e8], 2)[2]), toInt8(map('a', e8)['b']) FROM typed LIMIT 1;
SELECT x, toInt8(x), n FROM (SELECT 1 AS n) LEFT ARRAY JOIN CAST([], 'Array(Enum8(\'a\' = -1, \'b\' = 0))') AS x;

-- A correlated subquery beside conditions that hold for no row: 0 where they are known to, NULL where they turn out so.
SELECT t.id, (SELECT count() FROM typed AS e WHERE e.id = t.id AND e.u8 > 255) AS n FROM typed AS t WHERE t.id = 0;
SELECT t.id, (SELECT count() FROM typed AS e WHERE e.id = t.id AND e.id = 5000) AS n FROM typed AS t WHERE t.id = 0;
SELECT t.id, (SELECT count() FROM typed AS e WHERE e.id = t.id AND e.i32 = 0.5) AS n FROM typed AS t WHERE t.id = 0;
SELECT t.id, (SELECT count() FROM typed AS e WHERE e.id = t.id AND e.f64 > 5 AND e.f64 < 3) AS n FROM typed AS t WHERE t.id = 0;
SELECT t.id, (SELECT count() FROM typed AS e WHERE e.id = t.id AND e.ni = 5 AND e.ni = 3) AS n FROM typed AS t WHERE t.id = 0;
SELECT t.id, (SELECT count() FROM typed AS e WHERE e.id = t.id AND e.id > 5 AND e.id < 6) AS n FROM typed AS t WHERE t.id = 0;
SELECT t.id, (SELECT count() FROM typed AS e WHERE e.id = t.id AND e.s = 'a' AND e.s = 'b') AS n FROM typed AS t WHERE t.id = 0;
SELECT t.id, (SELECT count() FROM typed AS e WHERE e.id = t.id AND e.u8 IN (300)) AS n FROM typed AS t WHERE t.id = 0;
SELECT t.id, (SELECT count() FROM typed AS e WHERE e.id = t.id AND (e.id = -1 OR e.id = -2)) AS n FROM typed AS t WHERE t.id = 0;

-- Days that a Date32 may be and no calendar has are the first or the last one; their numbers stay.
SELECT fromDaysSinceYearZero32(x) AS y, toYear(y), toDateTime(y), toStartOfMonth(y), addMonths(y, 1), y + 1, toInt32(y), toDaysSinceYearZero(y), dateDiff('day', y, toDate32('2000-01-01')) FROM values('x UInt32', 3652424, 4000000, 4294967295);
SELECT toDayOfYear(x), toRelativeMonthNum(x), toRelativeWeekNum(x) FROM (SELECT arrayJoin([toDate32('9999-12-31'), toDate32('2300-01-01'), toDate32('2299-12-31')]) AS x);

-- Digits that a float has no room for are lost.
SELECT * FROM values('x Float32, y Float64', (0.1, 18446744073709551615), (16777217, 1), (1e-50, nan));

-- The years end at the zone's midnight.
SELECT x, toHour(x), toISOYear(x), formatDateTime(x, '%G %V %H'), formatDateTimeInJodaSyntax(x, 'G x HH:mm'), addMonths(x, 1) FROM (SELECT changeHour(toDateTime64('2026-03-29 01:59:59', 3, 'Europe/Berlin'), -1) AS x);
SELECT x, toHour(x), formatDateTime(x, '%G %V %H') FROM (SELECT changeYear(toDateTime64('2026-03-29 01:59:59', 3, 'America/New_York'), 99999) AS x);

-- Groups by a constant are none: NULL counts as without keys.
SELECT k, min((n, number)), max([n, number]) FROM (SELECT 1 AS k, number, if(number < 5, NULL, number) AS n FROM numbers(10)) GROUP BY k;
SELECT k, min((n, number)), max([n, number]) FROM (SELECT materialize(1) AS k, number, if(number < 5, NULL, number) AS n FROM numbers(10)) GROUP BY k;

SELECT toStartOfHour(x), toStartOfTenMinutes(x) FROM (SELECT arrayJoin([toDateTime(4294967295), toDateTime(0), toDateTime(4294967295), toDateTime(5)]) AS x);

SELECT splitByNonAlpha('a~b!c}d');

SELECT x, toDateTimeOrNull(x), toDateTime64OrNull(x, 3) FROM (SELECT arrayJoin(['9223372036854775807', '9223372036854775808', '00000000000000000000000000000001', '11111111111111111111111111111111']) AS x);

SELECT tupleElement(materialize(toNullable((1, 2))), 3, 'd'), tupleElement(CAST(NULL, 'Nullable(Tuple(UInt8))'), 3, 'd');

SELECT hex(unbin(x)) FROM (SELECT arrayJoin(['0', '00', '000000001', '0000000000', '1', '', '100000000']) AS x);

SELECT normalizeQuery('.'), normalizeQuery('.,5'), normalizedQueryHash('. a') = normalizedQueryHash('1 a');

SELECT if(1, 'a', s) || lc, if(NULL, u64, 1) + length(lc), isConstant(if(0, s, 'a')), concat(timeZoneOf(dt), lc), has(map('a', 1), 'c') + length(lc) FROM typed ORDER BY id LIMIT 3;

SELECT count(), if(1, 5, u8) FROM typed;

SELECT x, ceil(toDecimal32(1.25, 2), x) FROM (SELECT arrayJoin([-32765, -32766, -32767]::Array(Int16)) AS x);

SELECT toYearWeek(changeDay(toDate32('1931-07-05'), 0));

SELECT accurateCastOrNull(toFloat64OrDefault(lcn, 0.5), 'DateTime'), accurateCastOrNull(length(lc) / 2, 'UInt8') FROM typed ORDER BY id LIMIT 9;

SELECT u8 % 5 + 2 AS k, min(e8) AS a FROM typed GROUP BY k ORDER BY k WITH FILL FROM 0 INTERPOLATE (a);

SELECT arrayMap(x -> hex(x), tokensForLikePattern('ab\xC0%Jx c\xE0  d e')) AS tokens;

SELECT hex(CASE WHEN true THEN toFixedString('ab', 4) ELSE MD5(s) END), hex(multiIf(true, toFixedString('ab', 4), MD5('s'))) FROM typed ORDER BY id LIMIT 2;

SELECT accurateCastOrNull(toIntervalHour(5), 'Decimal(9, 2)'), toDecimal32OrDefault(toIntervalHour(5), 2);

SELECT id, round(dec38, -28), roundBankers(dec38, -28) FROM typed ORDER BY id LIMIT 30;

-- AND beside false and OR beside true are constants.
SELECT isConstant(0 AND u8), isConstant(ni OR 1), isConstant(1 AND u8), toTypeName(ni AND 0), toTypeName(b OR 1), toTypeName(if(0 AND u8, s, 'a') || lc) FROM typed ORDER BY id LIMIT 1;
SELECT 0 AND arrayJoin([1, 2]), 1 OR count() FROM numbers(3) GROUP BY 1;
SELECT 1 OR count() FROM numbers(3);

-- A member of another Enum is in a set by its number.
SELECT countIf(e8 IN (CAST('red', 'Enum8(\'red\' = 1)'))), countIf(e16 IN (CAST('red', 'Enum8(\'red\' = 7)'))), countIf(e16 NOT IN (CAST('x', 'Enum8(\'x\' = 1)'))) FROM typed;

-- What no accurate cast takes; a default of another zone.
SELECT toDateTime64OrDefault(e16, 3, 'UTC'), accurateCastOrNull(e8, 'DateTime64(3)'), toIPv6OrDefault(toUInt128(id)), accurateCastOrNull(toUInt128(5), 'IPv6') FROM typed ORDER BY id LIMIT 3;
SELECT toDateTimeOrDefault('x', 'Asia/Tokyo', toDateTime('2001-01-01 00:00:00')), toDateTime64OrDefault('x', 3, 'Asia/Tokyo', toDateTime64('2001-01-01 00:00:00', 3));

-- A Time64 of a decimal keeps more than it prints.
SELECT toTime64(toDecimal64(4000000.5, 3), 3) AS t, toInt64(t), toTime64(toDecimal64(-4000000.5, 3), 3), toTime64(4000000.5, 3);

-- Arguments of types that others hold.
SELECT arrayShiftLeft(maybe, 1, 9), arrayShiftRight([1.5, 2, 3], 2, 42), arrayShiftLeft([[1000], [2]], 1, [3]) FROM events ORDER BY id LIMIT 5;
SELECT countIf(multiSearchAny(Body, LogAttributes.keys)), countIf(multiMatchAny(Body, CAST(['a.c', 'e'], 'Array(LowCardinality(String))'))) FROM otel_logs;
SELECT mapFromArrays([1, 2], map('a', 1, 'b', 2)), mapFromArrays(counts, counts.values), mapFromArrays(counts, counts) FROM events ORDER BY id LIMIT 5;
SELECT [1, 2, 3][[1, 5, -1, 0]], [1, 2][[NULL, 1]], tags[[1, -1]], arrayElementOrNull(nums, [1, 9]) FROM events ORDER BY id LIMIT 5;
SELECT toIntervalWeek(2) > 1, toIntervalWeek(2) = 14, -1 < toIntervalDay(0), toIntervalDay(1) < 1.5, toNullable(toIntervalDay(1)) = 1;
SELECT groupNumericIndexedVector(b, u8), groupNumericIndexedVector(u8, b) FROM typed;

-- Numbers of more than 64 bits.
SELECT sumCount(toDecimal256(id, 1)), sumCount(toInt128(i64)), sumKahan(toDecimal256(id, 50)), groupBitOr(toInt128(i8)), groupBitXor(toUInt256(u64)), groupBitAnd(toUInt128(u8)), groupBitAndIf(toUInt128(u8), id > 999) FROM typed;
SELECT roundDown(toDecimal256(i16, 2), [-5, 1, 200]), isDecimalOverflow(toDecimal256(i16, 2), 5), isDecimalOverflow(toDecimal256(i16, 2)) FROM typed ORDER BY id LIMIT 20;
SELECT groupNumericIndexedVector(u8, ni), groupNumericIndexedVectorIf(toNullable(u8), u8, id > 999) FROM typed;

-- A match of nothing is the last; keys with and without LowCardinality are of one type.
SELECT extractAll('a,b', '[^,]*'), extractAll('a=1', '\\d*'), extractAll('abab', '(x?)[ab]'), extractAll(materialize('aab,a'), 'a*');
SELECT mapUpdate(ResourceAttributes, map('a', 'b')) AS m, count() FROM otel_logs GROUP BY m ORDER BY toString(m) LIMIT 3;

-- Tags of time series: without padding, of dictionaries, and missing.
SELECT timeSeriesTagsToMap([('a', '\0'), ('b', 'x\0')], 'd', toFixedString('y', 3)), timeSeriesTagsToGroup([('a', 'x')], toLowCardinality('d'), 'y'), timeSeriesStoreTags(toLowCardinality('a'), [('a', 'b')]);
SELECT timeSeriesExtractTag(timeSeriesTagsToGroup([('region', 'eu')]), toNullable('zone'));

SELECT toDateTime64OrNull(toFixedString('', 6)), toDateTime64OrNull(''), arrayMap(t -> (t.1, t.2), tokenizeQuery('größe €'));

-- Beside -If no tuple is Nullable.
SELECT argAndMaxIf(ns, id, id > 999), simpleLinearRegressionIf(ni, i8, id > 999), argMaxIf((id, s), toNullable(id), b), anyIf(toNullable((1, 2)), id > 999), argAndMaxIfOrNull(ns, id, id > 999) FROM typed;
SELECT finalizeAggregation(argAndMaxIfState(ns, id, b)), toTypeName(argAndMaxIfOrDefault(ns, i8, b)), toTypeName(randConstant(NULL)) FROM typed;
