-- More statements for functions that had fewer than two.

SELECT L1Normalize((3, 4)), L1Normalize((toFloat32(1), 2, 5)), toTypeName(L1Normalize((3, 4)));

SELECT LinfNormalize((3, -4)), LinfNormalize((number, 2)) FROM numbers(3);

SELECT LpNormalize((3, 4), 3.), LpNormalize((1, number), 2.) FROM numbers(3);

SELECT arrayFlattenedLength([[1, 2], [], [3]]), arrayFlattenedLength([1, 2]);

SELECT arrayReduceInRanges('max', [(1, 2), (2, 3)], [5, 1, 7, 2]), arrayReduceInRanges('count', [(1, 0)], [1]);

SELECT number, bitTestAny(number, 0, 2) FROM numbers(6);

SELECT parseDateTime64BestEffortUS('02/10/2024 12:12:57.123'), parseDateTime64BestEffortUS('02/10/2024 12:12:57', 6, 'UTC');

SELECT parseDateTime64BestEffortUS(s, 3, 'UTC') FROM (SELECT arrayJoin(['12/31/2023 23:59:59.5', '1/2/2024 00:00:00']) AS s);

SELECT parseDateTime64BestEffortUSOrNull(s, 3, 'UTC') FROM (SELECT arrayJoin(['12/31/2023 23:59:59.5', 'nonsense', '']) AS s);

SELECT parseDateTime64BestEffortUSOrNull('13/13/2024'), parseDateTime64BestEffortUSOrNull('02/10/2024 12:12:57.123');

SELECT parseDateTime64BestEffortUSOrZero(s, 3, 'UTC') FROM (SELECT arrayJoin(['12/31/2023 23:59:59.5', 'nonsense', '']) AS s);

SELECT parseDateTime64BestEffortUSOrZero('02/10/2024 12:12:57.123');

SELECT parseDateTimeBestEffortUS('02/10/2024 12:12:57'), parseDateTimeBestEffortUS('02/10/2024 12:12:57', 'Asia/Tokyo');

SELECT parseDateTimeBestEffortUS(s, 'UTC') FROM (SELECT arrayJoin(['12/31/2023 23:59:59', '1/2/2024 00:00:00']) AS s);

SELECT parseDateTimeBestEffortUSOrNull(s, 'UTC') FROM (SELECT arrayJoin(['12/31/2023 23:59:59', 'nonsense', '']) AS s);

SELECT parseDateTimeBestEffortUSOrNull('02/10/2024 12:12:57'), parseDateTimeBestEffortUSOrNull('x');

SELECT parseDateTimeBestEffortUSOrZero(s, 'UTC') FROM (SELECT arrayJoin(['12/31/2023 23:59:59', 'nonsense', '']) AS s);

SELECT parseDateTimeBestEffortUSOrZero('02/10/2024 12:12:57');

SELECT toInterval(2, 'day'), toDate('2024-01-30') + toInterval(1, 'month');

SELECT abs(UTCTimestamp() - toDateTime(now(), 'UTC')) < 60, toTypeName(UTCTimestamp());

SELECT UTCTimestamp() > toDateTime('2020-01-01 00:00:00', 'UTC');

SELECT YYYYMMDDToDate(20240229), YYYYMMDDToDate(20230229), YYYYMMDDToDate(number * 10000 + 101) FROM numbers(1970, 3);

SELECT YYYYMMDDToDate32(20240229), YYYYMMDDToDate32(19010101);

SELECT YYYYMMDDToDate32(number * 10000 + 1231) FROM numbers(1920, 3);

SELECT dateTime64ToSnowflakeID(toDateTime64('2024-05-06 07:08:09.123', 3, 'UTC'));

SELECT dateTime64ToSnowflakeID(toDateTime64('2024-05-06 07:08:09.123', 3, 'UTC'), 1288834974657);

SELECT dateTimeToSnowflakeID(toDateTime('2024-05-06 07:08:09', 'UTC'));

SELECT dateTimeToSnowflakeID(toDateTime('2024-05-06 07:08:09', 'UTC'), 1288834974657);

SELECT fromDaysSinceYearZero(739136), fromDaysSinceYearZero(toUInt32(719528 + number)) FROM numbers(2);

SELECT fromDaysSinceYearZero32(739136), fromDaysSinceYearZero32(toUInt32(719528 + number)) FROM numbers(2);

SELECT snowflakeIDToDateTime(7204436857747984384, 0, 'UTC');

SELECT snowflakeIDToDateTime(7204436857747984384) > toDateTime('2020-01-01 00:00:00');

SELECT snowflakeIDToDateTime64(7204436857747984384, 0, 'UTC');

SELECT snowflakeIDToDateTime64(7204436857747984384, 1288834974657, 'UTC');

SELECT addDate(toDate('2024-01-31'), INTERVAL 1 MONTH), addDate(toDateTime('2024-01-31 01:02:03', 'UTC'), INTERVAL 3 HOUR);

SELECT subDate(toDate('2024-03-31'), INTERVAL 1 MONTH), subDate(toDateTime('2024-01-31 01:02:03', 'UTC'), INTERVAL 3 HOUR);

SELECT timeDiff(toDateTime('2024-01-01 00:00:00', 'UTC'), toDateTime('2024-01-02 01:00:00', 'UTC'));

SELECT toNanosecond(toDateTime64('2024-01-01 00:00:00.123456789', 9)), toNanosecond(toDateTime64('2024-01-01 00:00:00.5', 1));

SELECT acosh(1), acosh(number + 1) FROM numbers(3);

SELECT round(acosh(number / 2), 9) FROM numbers(3, 4);

SELECT asinh(0), asinh(number) FROM numbers(3);

SELECT round(asinh(-number / 2), 9) FROM numbers(3, 4);

SELECT atanh(0), atanh(0.5);

SELECT round(atanh(number / 5), 9) FROM numbers(5);

SELECT intExp10(number) FROM numbers(17, 5);

SELECT sqr(number), sqr(1.5), toTypeName(sqr(3)) FROM numbers(3);

SELECT randBernoulli(1.) + 0, toTypeName(randBernoulli(0.5));

SELECT max(randBernoulli(0.5)) <= 1 FROM numbers(100);

SELECT uniqExact(randConstant()) FROM numbers(100);

SELECT toTypeName(randConstant());

SELECT min(randExponential(1.1)) >= 0 FROM numbers(100);

SELECT toTypeName(randExponential(1.1));

SELECT min(randLogNormal(1, 2)) > 0 FROM numbers(100);

SELECT toTypeName(randLogNormal(100, 5));

SELECT abs(avg(randNormal(10, 1)) - 10) < 1 FROM numbers(1000);

SELECT toTypeName(randNormal(10, 2));

SELECT min(randUniform(5, 6)) >= 5, max(randUniform(5, 6)) <= 6 FROM numbers(100);

SELECT toTypeName(randUniform(5.5, 10));

SELECT length(randomFixedString(7)), toTypeName(randomFixedString(7));

SELECT uniqExact(randomFixedString(16)) FROM numbers(10);

SELECT length(randomPrintableASCII(30)), match(randomPrintableASCII(30), '^[ -~]*$');

SELECT length(randomPrintableASCII(number)) FROM numbers(4);

SELECT length(randomString(30)), toTypeName(randomString(3));

SELECT length(randomString(number)) FROM numbers(4);

SELECT lengthUTF8(randomStringUTF8(13));

SELECT isValidUTF8(randomStringUTF8(number)) FROM numbers(4);

SELECT firstLine('a\nb'), firstLine('a\r\nb'), firstLine('');

SELECT overlayUTF8('Spark SQL', '_', 6), overlayUTF8('Grüße an alle', 'e', 3, 1);

SELECT stringJaccardIndexUTF8('Grüße', 'Gruß'), stringJaccardIndexUTF8('ab', 'abc');

SELECT endsWithCaseInsensitiveUTF8('Übung', 'UNG'), endsWithCaseInsensitiveUTF8('gRÜN', 'ün');

SELECT approx_top_sum(2)(number % 3, number) FROM numbers(9);

SELECT approx_top_sum(1)(lc, u8) FROM typed;

SELECT argAndMax(s, id), argAndMax(id, u32) FROM typed;

SELECT round(contingency(number % 3, number % 2), 9) FROM numbers(100);

SELECT round(covarPopStable(number, number * 2), 9), round(covarPopStable(number % 5, number % 3), 9) FROM numbers(50);

SELECT round(cramersV(number % 3, number % 4), 9) FROM numbers(70);

SELECT round(cramersVBiasCorrected(number % 3, number % 2), 9) FROM numbers(71);

SELECT number, cume_dist() OVER (ORDER BY number % 3) AS c FROM numbers(7) ORDER BY number;

SELECT round(exponentialMovingAverage(2)(number, number), 9) FROM numbers(10);

SELECT number, round(exponentialTimeDecayedAvg(5)(number, number) OVER (ORDER BY number), 6) AS a FROM numbers(2, 5) ORDER BY number;

SELECT number, round(exponentialTimeDecayedCount(5)(number) OVER (ORDER BY number), 6) AS a FROM numbers(2, 5) ORDER BY number;

SELECT number, round(exponentialTimeDecayedMax(5)(number, number) OVER (ORDER BY number), 6) AS a FROM numbers(2, 5) ORDER BY number;

SELECT number, round(exponentialTimeDecayedSum(5)(number, number) OVER (ORDER BY number), 6) AS a FROM numbers(2, 5) ORDER BY number;

SELECT arraySort(groupArrayIntersect([number, 5, 7])) FROM numbers(3);

SELECT groupArrayLast(2)(number) FROM (SELECT number FROM numbers(5) ORDER BY number);

SELECT groupBitmapAnd(s) FROM (SELECT groupBitmapState(number) AS s FROM numbers(10) UNION ALL SELECT groupBitmapState(number) FROM numbers(5, 10));

SELECT groupBitmapOr(s) FROM (SELECT groupBitmapState(number) AS s FROM numbers(10) UNION ALL SELECT groupBitmapState(number) FROM numbers(5, 10));

SELECT groupBitmapXor(s) FROM (SELECT groupBitmapState(number) AS s FROM numbers(10) UNION ALL SELECT groupBitmapState(number) FROM numbers(5, 10));

SELECT number, nonNegativeDerivative(number * number, toDateTime(number, 'UTC')) OVER (ORDER BY number) AS d FROM numbers(5) ORDER BY number;

SELECT quantileExactWeightedInterpolated(0.3)(number, 2) FROM numbers(10);

SELECT quantileTimingWeighted(0.5)(number, 1 + number % 3) FROM numbers(100);

SELECT quantilesDeterministic(0.1, 0.5)(number, number) FROM numbers(100);

SELECT quantilesExactWeighted(0.1, 0.5)(number, 1 + number % 3) FROM numbers(100);

SELECT quantilesExactWeightedInterpolated(0.1, 0.5)(number, 1 + number % 3) FROM numbers(100);

SELECT quantilesInterpolatedWeighted(0.1, 0.5)(number, 1 + number % 3) FROM numbers(100);

SELECT quantilesTimingWeighted(0.1, 0.5)(number, 1 + number % 3) FROM numbers(100);

SELECT regr_avgx(number, number * 2) FROM numbers(9);

SELECT regr_avgy(number, number * 2) FROM numbers(9);

SELECT round(regr_intercept(number + 3, number * 2), 9) FROM numbers(9);

SELECT round(regr_sxx(number, number * 2), 9) FROM numbers(9);

SELECT round(regr_sxy(number, number * 2), 9) FROM numbers(9);

SELECT round(regr_syy(number, number * 2), 9) FROM numbers(9);

SELECT retention(number = 1, number = 2, number = 99) FROM numbers(5);

SELECT sequenceMatchEvents('(?1)(?2)')(toDateTime(number), number = 1, number = 2) FROM numbers(5);

SELECT round(stddevPopStable(number), 9) FROM numbers(10);

SELECT arrayMap(x -> round(x, 6), [studentTTestOneSample(number, 4).1, studentTTestOneSample(number, 4).2]) FROM numbers(10);

SELECT round(theilsU(number % 3, number % 4), 9) FROM numbers(70);

SELECT fromUTCTimestamp(toDateTime('2024-03-16 10:00:00'), 'Asia/Shanghai');

SELECT fromUTCTimestamp(toDateTime64('2024-03-16 01:02:03.456', 3), 'America/New_York');

SELECT toUTCTimestamp(toDateTime('2024-03-16 10:00:00'), 'Asia/Shanghai');

SELECT toUTCTimestamp(toDateTime64('2024-03-16 01:02:03.456', 3), 'America/New_York');

SELECT round(contingency(number % 4, number % 6), 9) FROM numbers(200);

SELECT round(covarSampStable(number, number * 2), 9), round(covarSampStable(number % 5, number % 3), 9) FROM numbers(50);

SELECT round(cramersV(number % 4, number % 6), 9), round(cramersVBiasCorrected(number % 4, number % 6), 9) FROM numbers(200);

SELECT number, round(exponentialTimeDecayedSum(3)(number, number) OVER w, 6) AS s, round(exponentialTimeDecayedAvg(3)(number, number) OVER w, 6) AS a, round(exponentialTimeDecayedMax(3)(number % 4, number) OVER w, 6) AS m, round(exponentialTimeDecayedCount(3)(number) OVER w, 6) AS c FROM numbers(1, 6) WINDOW w AS (ORDER BY number ROWS 2 PRECEDING) ORDER BY number;

SELECT arrayMap(x -> round(x, 6), [mannWhitneyUTest(number, number % 2).1, mannWhitneyUTest(number, number % 2).2]) FROM numbers(30);

SELECT maxIntersectionsPosition(number, number + 3), maxIntersections(number, number + 3) FROM numbers(5);

SELECT sequenceMatch('(?1)(?2)')(toDateTime(number), number = 1, number = 2), sequenceMatch('(?2)(?1)')(toDateTime(number), number = 1, number = 2) FROM numbers(5);

SELECT round(stddevSampStable(number), 9), round(varSampStable(number), 9) FROM numbers(10);

SELECT round(theilsU(number % 4, number % 6), 9) FROM numbers(200);
