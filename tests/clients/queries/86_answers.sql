-- Answers that once differed from ClickHouse's or were refused: the session's zone beside the server's, names that stand for
-- each other, `*` as an argument, what `if` does not compute, EXPLAIN AST, and functions beyond the usual ones.

SELECT id, dt, dtz, dt3, dt9z, nd FROM typed ORDER BY id LIMIT 20 SETTINGS session_timezone = 'America/New_York';

SELECT id, toHour(dt), toHour(dtz), toHour(dt3), toHour(dt9z), toHour(nd), toDate(dt), toDate(dt3) FROM typed ORDER BY id LIMIT 20 SETTINGS session_timezone = 'America/New_York';

SELECT id, toString(dt), dt::String, toString(dt3), toString(nd), concat(dt, 'x'), formatDateTime(dt, '%F %T') FROM typed ORDER BY id LIMIT 20 SETTINGS session_timezone = 'America/New_York';

SELECT id, toStartOfDay(dt), toStartOfDay(dt3), toStartOfHour(dt), toStartOfMonth(dt), toStartOfFifteenMinutes(dt) FROM typed ORDER BY id LIMIT 20 SETTINGS session_timezone = 'America/New_York';

SELECT id, toStartOfInterval(dt, INTERVAL 1 DAY), toStartOfInterval(dt3, INTERVAL 6 HOUR), date_trunc('day', dt), date_trunc('month', dt) FROM typed ORDER BY id LIMIT 20 SETTINGS session_timezone = 'America/New_York';

SELECT toStartOfDay(dt) AS day, count() FROM typed GROUP BY day ORDER BY day SETTINGS session_timezone = 'America/New_York';

SELECT toHour(dt) AS h, count() FROM typed GROUP BY h ORDER BY h SETTINGS session_timezone = 'America/New_York';

SELECT timezone(), serverTimezone(), timezoneOf(dt), timezoneOf(dt3), timezoneOf(dtz), timezoneOffset(dt) FROM typed LIMIT 1 SETTINGS session_timezone = 'America/New_York';

SELECT toDateTime('2026-03-01 12:30:00') AS a, toHour(a), toUnixTimestamp(a), toDateTime64('2026-03-01 12:30:00.5', 3) AS b, toHour(b), toUnixTimestamp('2026-03-01 12:30:00') SETTINGS session_timezone = 'America/New_York';

SELECT id, toHour(x), toString(x), x FROM (SELECT id, dt + 1 AS x FROM typed) ORDER BY id LIMIT 10 SETTINGS session_timezone = 'America/New_York';

SELECT id, toHour(dt + INTERVAL 1 DAY), toHour(addHours(dt, 1)), toHour(toStartOfDay(dt)), toHour(if(id > 3, dt, dt + 1)), toHour(CAST(dt, 'DateTime')), toHour(toDateTime(dt)), toHour(toDateTime64(dt, 3)), toHour([dt][1]), toHour(tuple(dt).1) FROM typed ORDER BY id LIMIT 10 SETTINGS session_timezone = 'America/New_York';

SELECT toHour(max(dt)), toString(min(dt3)), toHour(any(dtz)) = toHour(any(dtz)), max(dt), min(dt3) FROM typed SETTINGS session_timezone = 'America/New_York';

SELECT count() FROM typed WHERE dt >= '2026-03-01 06:00:00' AND dt < '2026-03-02 06:00:00' SETTINGS session_timezone = 'America/New_York';

SELECT count() FROM typed WHERE dt > toDate('2026-03-01') AND dt3 < '2026-03-20 00:00:00.5' SETTINGS session_timezone = 'America/New_York';

SELECT count() FROM typed WHERE dt IN ('2026-03-01 07:00:00', '2024-02-29 12:00:00') OR dt BETWEEN '2024-01-01 00:00:00' AND '2025-01-01 00:00:00' SETTINGS session_timezone = 'America/New_York';

SELECT toStartOfHour(Timestamp) AS t, ServiceName, count() FROM otel_logs WHERE Timestamp >= '2026-03-01 00:00:00' GROUP BY t, ServiceName ORDER BY t, ServiceName LIMIT 30 SETTINGS session_timezone = 'America/New_York';

SELECT toStartOfInterval(Timestamp, INTERVAL 1 DAY) AS t, toHour(Timestamp) AS h, count() FROM otel_traces GROUP BY t, h ORDER BY t, h LIMIT 40 SETTINGS session_timezone = 'America/New_York';

SELECT dateDiff('day', dt, dt + INTERVAL 12 HOUR), dateDiff('day', dt, toDateTime('2026-03-02 00:00:00')), age('day', dt, dt + INTERVAL 12 HOUR) FROM typed ORDER BY id LIMIT 10 SETTINGS session_timezone = 'America/New_York';

SELECT toString([dt]), toString((dt, dt3)), toString(map(1, dt)), format('{}', dt), toJSONString(dt), CAST([dt], 'Array(String)'), arrayMap(x -> toString(x), [dt]) FROM typed ORDER BY id LIMIT 5 SETTINGS session_timezone = 'America/New_York';

SELECT toHour(a.dt), toHour(b.dt) FROM typed AS a JOIN typed AS b ON a.id = b.id ORDER BY a.id LIMIT 5 SETTINGS session_timezone = 'America/New_York';

SELECT toTypeName(dt), toTypeName(dt3), toTypeName(toStartOfDay(dt)), toTypeName([dt]), toTypeName(max(dt)) FROM typed GROUP BY dt, dt3 LIMIT 1 SETTINGS session_timezone = 'America/New_York';

SELECT id, dt, dtz, dt3, dt9z, nd FROM typed ORDER BY id LIMIT 20 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT id, toHour(dt), toHour(dtz), toHour(dt3), toHour(dt9z), toHour(nd), toDate(dt), toDate(dt3) FROM typed ORDER BY id LIMIT 20 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT id, toString(dt), dt::String, toString(dt3), toString(nd), concat(dt, 'x'), formatDateTime(dt, '%F %T') FROM typed ORDER BY id LIMIT 20 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT id, toStartOfDay(dt), toStartOfDay(dt3), toStartOfHour(dt), toStartOfMonth(dt), toStartOfFifteenMinutes(dt) FROM typed ORDER BY id LIMIT 20 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT id, toStartOfInterval(dt, INTERVAL 1 DAY), toStartOfInterval(dt3, INTERVAL 6 HOUR), date_trunc('day', dt), date_trunc('month', dt) FROM typed ORDER BY id LIMIT 20 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT toStartOfDay(dt) AS day, count() FROM typed GROUP BY day ORDER BY day SETTINGS session_timezone = 'Asia/Kolkata';

SELECT toHour(dt) AS h, count() FROM typed GROUP BY h ORDER BY h SETTINGS session_timezone = 'Asia/Kolkata';

SELECT timezone(), serverTimezone(), timezoneOf(dt), timezoneOf(dt3), timezoneOf(dtz), timezoneOffset(dt) FROM typed LIMIT 1 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT toDateTime('2026-03-01 12:30:00') AS a, toHour(a), toUnixTimestamp(a), toDateTime64('2026-03-01 12:30:00.5', 3) AS b, toHour(b), toUnixTimestamp('2026-03-01 12:30:00') SETTINGS session_timezone = 'Asia/Kolkata';

SELECT id, toHour(x), toString(x), x FROM (SELECT id, dt + 1 AS x FROM typed) ORDER BY id LIMIT 10 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT id, toHour(dt + INTERVAL 1 DAY), toHour(addHours(dt, 1)), toHour(toStartOfDay(dt)), toHour(if(id > 3, dt, dt + 1)), toHour(CAST(dt, 'DateTime')), toHour(toDateTime(dt)), toHour(toDateTime64(dt, 3)), toHour([dt][1]), toHour(tuple(dt).1) FROM typed ORDER BY id LIMIT 10 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT toHour(max(dt)), toString(min(dt3)), toHour(any(dtz)) = toHour(any(dtz)), max(dt), min(dt3) FROM typed SETTINGS session_timezone = 'Asia/Kolkata';

SELECT count() FROM typed WHERE dt >= '2026-03-01 06:00:00' AND dt < '2026-03-02 06:00:00' SETTINGS session_timezone = 'Asia/Kolkata';

SELECT count() FROM typed WHERE dt > toDate('2026-03-01') AND dt3 < '2026-03-20 00:00:00.5' SETTINGS session_timezone = 'Asia/Kolkata';

SELECT count() FROM typed WHERE dt IN ('2026-03-01 07:00:00', '2024-02-29 12:00:00') OR dt BETWEEN '2024-01-01 00:00:00' AND '2025-01-01 00:00:00' SETTINGS session_timezone = 'Asia/Kolkata';

SELECT toStartOfHour(Timestamp) AS t, ServiceName, count() FROM otel_logs WHERE Timestamp >= '2026-03-01 00:00:00' GROUP BY t, ServiceName ORDER BY t, ServiceName LIMIT 30 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT toStartOfInterval(Timestamp, INTERVAL 1 DAY) AS t, toHour(Timestamp) AS h, count() FROM otel_traces GROUP BY t, h ORDER BY t, h LIMIT 40 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT dateDiff('day', dt, dt + INTERVAL 12 HOUR), dateDiff('day', dt, toDateTime('2026-03-02 00:00:00')), age('day', dt, dt + INTERVAL 12 HOUR) FROM typed ORDER BY id LIMIT 10 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT toString([dt]), toString((dt, dt3)), toString(map(1, dt)), format('{}', dt), toJSONString(dt), CAST([dt], 'Array(String)'), arrayMap(x -> toString(x), [dt]) FROM typed ORDER BY id LIMIT 5 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT toHour(a.dt), toHour(b.dt) FROM typed AS a JOIN typed AS b ON a.id = b.id ORDER BY a.id LIMIT 5 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT toTypeName(dt), toTypeName(dt3), toTypeName(toStartOfDay(dt)), toTypeName([dt]), toTypeName(max(dt)) FROM typed GROUP BY dt, dt3 LIMIT 1 SETTINGS session_timezone = 'Asia/Kolkata';

SELECT number AS x, x AS number FROM numbers(3);

SELECT number + 1 AS x, x AS number FROM numbers(3);

SELECT x AS number, number AS x FROM numbers(3);

SELECT number AS x, x AS number, number + 1 FROM numbers(3);

SELECT number AS x, x AS number FROM numbers(3) WHERE number > 0;

SELECT a AS b, b AS a FROM (SELECT 1 AS a, 2 AS b);

SELECT cityHash64(*) FROM (SELECT 1 AS a, 'x' AS b);

SELECT cityHash64(*) FROM numbers(3);

SELECT cityHash64(a.*, 1) FROM (SELECT 1 AS a, 'x' AS b) AS a;

SELECT tuple(*) FROM (SELECT 1 AS a, 'x' AS b);

SELECT sum(cityHash64(*)) FROM numbers(3);

SELECT array(*), concat(*, 'q') FROM (SELECT 'a' AS a, 'x' AS b);

SELECT tuple(COLUMNS('a|b')), greatest(* EXCEPT c) FROM (SELECT 1 AS a, 2 AS b, 'q' AS c);

SELECT toString(*) FROM (SELECT 1 AS a);

SELECT cityHash64(*) FROM numbers(2) AS x JOIN numbers(2) AS y ON x.number = y.number;

SELECT uniqExact(*) FROM (SELECT 1 AS a, 'x' AS b);

SELECT cityHash64(*) AS h, * FROM (SELECT 1 AS a, 'x' AS b) ORDER BY cityHash64(*) LIMIT 1;

SELECT 1 FROM (SELECT 1 AS a, 'x' AS b) WHERE cityHash64(*) > 0;

SELECT (*, 1) FROM (SELECT 1 AS a, 'x' AS b);

SELECT [*] FROM (SELECT 1 AS a, 3 AS b);

SELECT if(true, 1, toInt64('x'));

SELECT if(1, 1, throwIf(1));

SELECT if(false, toInt64('x'), 1);

SELECT 1 ? 2 : toDate('zz');

SELECT CASE WHEN 1 THEN 2 ELSE toInt64('x') END;

SELECT multiIf(1, 2, toInt64('x'));

SELECT if(1, 'a', toInt64('x'));

SELECT parseDateTime64BestEffort('12.25');

SELECT parseDateTime64BestEffort('12.25.2024');

SELECT parseDateTimeBestEffort('12.25');

SELECT toDateTime64('12.25', 3);

SELECT parseDateTime64BestEffort('12.5');

SELECT parseDateTime64BestEffort('1.5');

SELECT parseDateTime64BestEffort('1234567890.25');

SELECT parseDateTime64BestEffort('12.25', 6, 'UTC');

SELECT parseDateTime64BestEffortOrNull('12.25');

SELECT parseDateTimeBestEffort('12');

SELECT min(x), max(x) FROM (SELECT arrayJoin([(1, NULL), (2, NULL), (0, NULL)]) AS x);

SELECT min(x), max(x) FROM (SELECT (number, NULL) AS x FROM numbers(5));

SELECT min(x), max(x) FROM (SELECT (if(number=0,NULL,number), 1) AS x FROM numbers(5));

SELECT min(x), max(x) FROM (SELECT [if(number=0,NULL,number), 1] AS x FROM numbers(5));

SELECT min(x), max(x) FROM (SELECT [NULL, number] AS x FROM numbers(5));

-- unordered
SELECT number % 2 AS k, min(x), max(x) FROM (SELECT number, [NULL, number] AS x FROM numbers(5)) GROUP BY k;

SELECT number AS a FROM numbers(3) ORDER BY 1 DESC SETTINGS enable_positional_arguments=0;

-- unordered
SELECT 5, count() FROM numbers(3) GROUP BY 1 SETTINGS enable_positional_arguments=0;

SELECT number FROM numbers(3) LIMIT 1 BY 1 SETTINGS enable_positional_arguments=0;

-- unordered
SELECT count() FROM numbers(3) GROUP BY 1 SETTINGS enable_positional_arguments=0;

SELECT countIf(toUInt8(number)) FROM numbers(3);

SELECT countIf(toNullable(toUInt8(number))) FROM numbers(3);

SELECT sumIf(number, 1) FROM numbers(3);

SELECT countIf(NULL), countIf(true), countIf(number > 1) FROM numbers(3);

SELECT countIf(toLowCardinality(toUInt8(1)));

SELECT count() FROM numbers(3) WHERE number;

EXPLAIN AST SELECT u8, s AS x, count(*) AS c, 'text' FROM typed AS tt WHERE u8 > 1 AND s = 'b' GROUP BY u8, s HAVING c > 1 ORDER BY u8 DESC, s LIMIT 5 SETTINGS max_threads = 1;

SELECT * FROM information_schema.referential_constraints;

SELECT * FROM information_schema.statistics;

-- ClickHouse sums squares by fused multiply-adds where the processor has AVX-512.
-- tolerance
SELECT id, L1Norm(scores), L2Norm(scores), LinfNorm(scores), L2SquaredNorm(scores), LpNorm(scores, 3) FROM events ORDER BY id LIMIT 40;

-- tolerance
SELECT id, L1Distance(scores, scores), L2Distance(scores, arrayReverse(scores)), LinfDistance(scores, arrayReverse(scores)), arrayDotProduct(scores, scores), arrayDotProduct(nums, nums) FROM events ORDER BY id LIMIT 40;

SELECT id, arrayPartialSort(2, nums), arrayPartialReverseSort(2, nums), arrayPartialSort(x -> x % 3, 2, nums), arrayPartialSort(1, tags), arrayPartialSort(id % 4, nums) FROM events ORDER BY id LIMIT 60;

SELECT id, arrayFill(x -> x > 2, nums), arrayReverseFill(x -> x > 2, nums), arraySplit(x -> x % 2 = 0, nums), arrayReverseSplit(x -> x % 2 = 0, nums) FROM events ORDER BY id LIMIT 60;

SELECT id, arrayFirstOrNull(x -> x > 3, nums), arrayLastOrNull(x -> x > 3, nums), arrayElementOrNull(nums, 2), arrayElementOrNull(tags, -1), arrayCumSumNonNegative(nums) FROM events ORDER BY id LIMIT 60;

SELECT farmHash64(Body), farmHash64(ServiceName, SeverityText), farmFingerprint64(Body), farmFingerprint64(ServiceName, SeverityNumber), farmHash64(Timestamp) FROM otel_logs ORDER BY Timestamp, SpanId LIMIT 50;

SELECT sum(farmHash64(Body) % 1000), sum(farmFingerprint64(TraceId) % 1000) FROM otel_logs;

SELECT name, editDistanceUTF8(name, 'checkout'), damerauLevenshteinDistance(name, team), jaroSimilarity(name, team), jaroWinklerSimilarity(name, 'cart'), byteHammingDistance(name, team), stringJaccardIndex(name, team) FROM services ORDER BY name;

SELECT id, base32Encode(s), base58Encode(s), base32Decode(base32Encode(s)) = s, base58Decode(base58Encode(s)) = s, tryBase32Decode(s), tryBase58Decode(s) FROM typed WHERE length(s) < 100 ORDER BY id LIMIT 50;

SELECT DISTINCT ServiceName, extractKeyValuePairs(Body) AS kv FROM otel_logs ORDER BY ServiceName, toString(kv) LIMIT 40;

SELECT id, changeYear(dt, 2000), changeMonth(d, 2), changeDay(dt3, 1), changeHour(dtz, 5), changeMinute(dt, 1), changeSecond(dt9z, 7) FROM typed WHERE d > '1971-01-01' ORDER BY id LIMIT 40;

SELECT id, toLastDayOfWeek(d), toLastDayOfWeek(dt, 1), toStartOfISOYear(dt3), timeSlot(dt), toDaysInMonth(d32), toDaysSinceYearZero(d), toYearNumSinceEpoch(dt), toMonthNumSinceEpoch(dt) FROM typed WHERE d > '1971-01-01' AND d < '2100-01-01' ORDER BY id LIMIT 40;

SELECT id, toMillisecond(dt3), toMicrosecond(dt9z), toNanosecond(dt9z), toMillisecond(nd) FROM typed ORDER BY id LIMIT 30;

SELECT id, bitRotateLeft(u8, 3), bitRotateRight(u32, 5), bitTestAll(u16, 0, 1), bitTestAny(u64, 0, 1), bitmaskToArray(u8), bitmaskToList(i8), bitPositionsToArray(u16), byteSwap(u32) FROM typed ORDER BY id LIMIT 40;

SELECT id, divideOrNull(u32, u8), intDivOrNull(i32, u8), moduloOrNull(i64, i8), notHas([u8, 1], 1), leftPadUTF8(lc, 8, '*'), rightPadUTF8(s, 5), initcapUTF8(lc), basename(concat('/x/', lc)) FROM typed WHERE length(s) < 100 ORDER BY id LIMIT 40;

SELECT startsWithCaseInsensitive(Body, 'FAILED'), endsWithCaseInsensitive(Body, 'MS'), hasSubsequenceCaseInsensitive(Body, 'ERR'), count() FROM otel_logs GROUP BY ALL ORDER BY 1, 2, 3;

SELECT cityHash64(*) FROM services ORDER BY name;

SELECT sum(cityHash64(*)) FROM typed WHERE id < 20 AND isFinite(f64) AND isFinite(f32);

SELECT uniqExact(*), count(*) FROM services;

SELECT tuple(*), (name, *) FROM services ORDER BY name LIMIT 2;

SELECT name AS team, team AS name FROM services ORDER BY since, 1 LIMIT 5;

SELECT name AS x, x AS name, tier FROM services WHERE name != 'cart' ORDER BY x;

SELECT min(nums), max(nums), min(maybe), max(maybe) FROM events WHERE id < 8;

SELECT L1Norm([1,-2,3]), L2Norm([3,4]), L2Norm([toFloat32(3),4]), L2SquaredNorm([3,4]), LinfNorm([1,-5]), LpNorm([1,2],3), L1Distance([1,2],[3,5]), L2Distance([1,2],[4,6]), L2SquaredDistance([1,2],[4,6]);

SELECT LinfDistance([1,2],[4,6]), LpDistance([1,2],[4,6],3), cosineDistance([1,2],[2,4]), cosineDistance([1,0],[0,1]), cosineDistance([0,0],[0,1]), arrayDotProduct([1,2,3],[4,5,6]);

SELECT arrayDotProduct([toInt64(1),2],[4,5]), arrayDotProduct([toUInt64(1),2],[toInt8(4),5]), arrayDotProduct([1.5,2],[4,5]), arrayDotProduct([toFloat32(1.5),2],[toFloat32(4),5]);

SELECT arrayDotProduct([toFloat32(1.5),2],[toFloat64(4),5]), arrayDotProduct([toFloat32(1.5),2],[toUInt8(4),5]), arrayDotProduct([toFloat32(1.5),2],[toInt32(4),5]), dotProduct([1,2,3],[4,5,6]);

SELECT L2Distance([toFloat32(1.1),2],[toFloat32(4.3),6]), L2Distance([toFloat32(1.1),2],[4.3,6]), L2Distance([toUInt8(1),2],[toFloat32(4.3),6]), L2Distance([toUInt32(1),2],[toFloat32(4.3),6]);

SELECT L1Norm((1,-2,3)), L1Norm((1,2.5)), L2Norm((3,4)), L2SquaredNorm((3,4)), LinfNorm((1,-5)), LpNorm((1,2),3), L1Distance((1,2),(3,5)), L2Distance((1,2),(4,6)), L2SquaredDistance((1,2),(4,6));

SELECT LinfDistance((1,2),(4,6)), LpDistance((1,2),(4,6),3), cosineDistance((1,2),(2,4)), L1Normalize((3,4)), L2Normalize((3,4)), LinfNormalize((3,4)), LpNormalize((3,4),3), L1Normalize([3,4]);

SELECT L2Normalize([3,4]), normL2([3,4]), distanceL1((1,2),(3,5)), L2Norm((toFloat32(3),toUInt8(4))), L2SquaredNorm((toUInt8(3),toInt8(4))), L1Norm(tuple()), arrayPartialSort(2,[5,9,1,3]);

SELECT arrayPartialSort((x)->-x,2,[5,9,1,3]), arrayPartialReverseSort(2,[5,9,1,3]), arrayPartialSort(10,[5,9,1,3]), arrayPartialSort(0,[5,9,1,3]), arrayPartialSort((x,y)->y,2,[5,9,1,3],[1,2,3,4]);

SELECT arrayPartialSort(-1,[5,9,1,3]), arrayPartialSort(materialize(2),[5,9,1,3]), arrayPartialSort(1,[3,1,NULL]), arrayPartialSort(3,['d','c','b','a','e']), arrayFirstOrNull(x->x>5,[1,9]);

SELECT arrayFirstOrNull(x->x>10,[1,9]), arrayLastOrNull(x->x>10,[1,9]), arrayLastOrNull(x->x>0,[1,9]), arrayFirstOrNull(x->1,[NULL,2]), arrayFill(x->x>0,[1,0,0,3,0]), arrayReverseFill(x->x>0,[0,1,0,0,3,0]);

SELECT arrayFill(x->0,[1,2,3]), arrayFill((x,y)->y,[1,2,3],[0,1,0]), arraySplit(x->x>2,[1,2,3,4,1]), arrayReverseSplit(x->x>2,[1,2,3,4,1]), arraySplit((x,y)->y,[1,2,3,4,5],[1,0,0,1,0]);

SELECT arrayReverseSplit((x,y)->y,[1,2,3,4,5],[1,0,0,1,0]), arraySplit(x->1,[]), arraySplit(x->x,emptyArrayUInt8()), arrayCumSumNonNegative([1,2,-5,4]), arrayCumSumNonNegative([1,1,-4,1]);

SELECT arrayCumSumNonNegative([toUInt8(1),1]), arrayCumSumNonNegative(x->x*2,[1,2]), arrayCumSumNonNegative([1.5,-3,1]), arrayCumSumNonNegative([toDecimal32(1,1)]), arrayElementOrNull([1,2],1);

SELECT arrayElementOrNull([1,2],5), arrayElementOrNull([1,2],-1), arrayElementOrNull([1,2],0), arrayElementOrNull(['a'],3), arrayShingles([1,2,3,4],2), arrayFlattenedLength([[1,2],[3]]);

SELECT notHas([1,2],1);

SELECT basename('/a/b.txt'), basename('a\\b'), basename(''), basename('a/'), firstLine('a\nb'), firstLine('a\r\nb'), firstLine('abc'), initcapUTF8('über maß x1y a-b'), isASCII('abé'), isValidASCII('ab');

SELECT leftPadUTF8('é',3,'ü'), leftPadUTF8('éab',2), rightPadUTF8('é',3,'ab'), editDistanceUTF8('é','e'), levenshteinDistanceUTF8('éa','ae'), damerauLevenshteinDistance('ab','ba');

SELECT damerauLevenshteinDistance('clickhouse','mouse'), jaroSimilarity('clickhouse','click'), jaroSimilarity('',''), jaroSimilarity('','a'), jaroWinklerSimilarity('clickhouse','click');

SELECT jaroWinklerSimilarity('abc','xyz'), stringJaccardIndex('clickhouse','mouse'), stringJaccardIndex('a','a'), stringJaccardIndex('',''), stringJaccardIndexUTF8('我爱你','我也爱你');

SELECT byteHammingDistance('karolin','kathrin'), byteHammingDistance('ab','abc'), mismatches('a','b'), base32Encode('Encoded'), base32Decode('IVXGG33EMVSA===='), tryBase32Decode('!!');

SELECT base58Encode('Encoded'), base58Decode('3dc8KtHrwM'), tryBase58Decode('0'), startsWithCaseInsensitive('Abc','aB'), endsWithCaseInsensitive('Abc','BC'), startsWithCaseInsensitiveUTF8('Éa','é');

SELECT hasSubsequenceCaseInsensitive('AbC','ac'), notMatch('abc','b'), regexpExtract('100-200','(\\d+)-(\\d+)',1), regexpExtract('100-200','(\\d+)-(\\d+)',2), regexpExtract('100-200','(\\d+)-(\\d+)',0);

SELECT regexpExtract('100-200','(\\d+)-(\\d+)'), regexpExtract('x','(\\d+)-(\\d+)',1), regexpExtract('100-200','\\d+'), splitByAlpha('1.a,b-cd'), reverseBySeparator('www.google.com');

SELECT reverseBySeparator('a/b/c','/'), toStringCutToZero('ab\0c'), overlay('abcdef','XX',2), overlay('abcdef','XX',2,3), overlayUTF8('ébcdef','XX',2,3), conv('255',10,16), conv('ff',16,10);

SELECT extractKeyValuePairs('name:neymar, age:31 team:psg,nationality:brazil'), extractKeyValuePairs('a=1;b=2','=',';'), str_to_map('a=1,b=2',',','='), mapFromString('a=1,b=2',',','=');

SELECT LinfNorm(tuple(5)), LinfNorm(tuple(toFloat32(5))), L2Norm(tuple(3)), L2SquaredNorm(tuple(toUInt8(3))), LpNorm(tuple(3),2), L1Norm(tuple(-3)), L2Normalize(tuple(3,4.)), arrayElementOrNull([1,NULL],2);

SELECT arrayElementOrNull(materialize([1,2]),0), arrayElementOrNull([1,2],NULL), arrayShingles(['a','b','c'],2), arrayFill(x->x,[NULL,1]), editDistanceUTF8('', 'éé'), damerauLevenshteinDistance('ca','abc');

SELECT damerauLevenshteinDistance('','abc'), jaroSimilarity('a',''), jaroSimilarity('dwayne','duane'), jaroSimilarity('martha','marhta'), jaroWinklerSimilarity('martha','marhta');

SELECT jaroWinklerSimilarity('dixon','dicksonx'), jaroWinklerSimilarity('aaaaab','aaaaac'), jaroWinklerSimilarity('abcd','axyd'), jaroSimilarity('a','a'), stringJaccardIndex('a','');

SELECT byteHammingDistance('','abc'), splitByAlpha(''), reverseBySeparator('a.b.','.'), reverseBySeparator('abc',''), reverseBySeparator('a::b::c','::'), toStringCutToZero(toFixedString('ab',4));

SELECT overlay('abcdef','XX',0), overlay('abcdef','XX',-2), overlay('abcdef','XX',10), overlay('abcdef','XX',3,-1), overlay('abcdef','XX',3,0), conv('-255',10,16), conv('12x',10,16);

SELECT conv(255,10,2), conv('18446744073709551616',10,16), notMatch('abc','x'), startsWithCaseInsensitive('Ä','ä'), base32Encode(''), base32Encode(toFixedString('a',3)), base58Encode('\0\0a');

SELECT base58Decode('11a'), leftPadUTF8('ab',5,''), initcapUTF8('ÜBER'), initcapUTF8('a_b 1é'), extractKeyValuePairs('a:"x y",b:z'), extractKeyValuePairs('a=1,a=2','='), extractKeyValuePairs('');

SELECT extractKeyValuePairs('a:b:c d'), extractKeyValuePairs('k: v'), extractKeyValuePairs('x=a;y="b;c"','=',';','"'), extractKeyValuePairs('  a : 1'), bitRotateLeft(toUInt8(1),9);

SELECT bitRotateLeft(toUInt8(1),-1), bitTestAll(toInt8(-1),7), bitPositionsToArray(toUInt64(3)), bitmaskToArray(toUInt64(3)), bitmaskToList(toInt32(-1)), byteSwap(NULL), divideOrNull(1.5,0);

SELECT intDivOrNull(toInt8(-128),-1), intDivOrNull(1.5,0), moduloOrNull(5.5,0), moduloOrNull(-5,3), sigmoid(toFloat32(1)), sqr(-1.5), sqr(toDecimal32(1.5,1));

SELECT jaroSimilarity('abc',''), jaroWinklerSimilarity('abc',''), base32Decode(''), base32Decode('ME======'), base32Decode('MEAAA==='), base58Decode(''), base58Encode(''), splitByAlpha('ab1cd');

SELECT splitByAlpha('abc é d'), reverseBySeparator('a'), reverseBySeparator(''), isValidASCII(toFixedString('é',2)), leftPadUTF8('ab',4), leftPadUTF8('ab',4,'xyz'), rightPadUTF8('é',4,'xyz');

SELECT startsWithCaseInsensitiveUTF8('ÄB','äb'), endsWithCaseInsensitiveUTF8('xÄB','äb'), startsWithCaseInsensitive('A',''), conv('7fffffffffffffff',16,10), conv('-1',10,10), conv('0',10,2);

SELECT conv('xyz',10,16), conv('+5',10,16), conv(' 5',10,16), conv('fF',16,2), conv(-5,10,16), conv('1',2,36), regexpExtract('abc','b(x)?c',1), regexpExtract('abc','',0), extractKeyValuePairs('a:1 b:2;c:3');

SELECT extractKeyValuePairs('"a b":"c d"'), extractKeyValuePairs('a:"unclosed b:2'), extractKeyValuePairs('a::b'), extractKeyValuePairs(':v a:1'), extractKeyValuePairs('a:1,,b:2');

SELECT extractKeyValuePairs('a b:1'), extractKeyValuePairs('a="x" b=y','='), extractKeyValuePairs('a="x"y b=z','='), extractKeyValuePairs('a=x"y b=z','='), extractKeyValuePairs('msg="hello world" level=info ts=2024-01-01T00:00:00Z dur=1.5ms','=');

SELECT extractKeyValuePairs('a= b=1','='), extractKeyValuePairs('a=""','='), extractKeyValuePairs('a=1\nb=2','='), extractKeyValuePairs('a\tb=1','='), changeYear(toDateTime64('2024-02-29 01:02:03.5',1,'UTC'),2023);

SELECT changeYear(toDate('2024-05-05'),2200), changeYear(toDateTime('2024-05-05 01:02:03','UTC'),2107), changeMonth(toDate32('2024-05-05'),0), changeMonth(toDateTime64('2024-05-05 00:00:00',3,'UTC'),13);

SELECT changeDay(toDate('2024-05-05'),0), changeDay(toDate('2024-05-05'),32), changeDay(toDate32('2024-05-05'),32), changeHour(toDateTime64('2024-05-05 00:00:00',3,'UTC'),-1);

SELECT changeMinute(toDateTime('2024-05-05 00:00:00','UTC'),60), changeSecond(toDateTime64('2024-05-05 00:00:00',3,'UTC'),60), changeHour(toDateTime('2024-03-31 01:30:00','Europe/Berlin'),2);

SELECT changeYear(toDate32('2024-05-05'),1800), changeYear(toDate32('2024-05-05'),2300), changeYear(toDate32('2024-05-05'),10000), toDaysSinceYearZero(toDateTime('2023-09-08 23:00:00','UTC'),'Asia/Tokyo');

SELECT toDaysSinceYearZero(toDate32('1900-01-01')), fromDaysSinceYearZero(toUInt32(719528)), fromDaysSinceYearZero(toUInt32(719527)), fromDaysSinceYearZero32(toUInt32(693961));

SELECT YYYYMMDDToDate(20240230), YYYYMMDDToDate(21500101), YYYYMMDDToDate(19690101), YYYYMMDDToDate(-5), YYYYMMDDToDate(toNullable(20240101)), toLastDayOfWeek(toDate32('2024-01-05'));

SELECT toLastDayOfWeek(toDate('2024-01-07')), toLastDayOfWeek(toDate('2024-01-07'),1), toStartOfISOYear(toDate('2023-01-01')), toDaysInMonth(toDateTime('2023-02-28 23:00:00','UTC'),'Asia/Tokyo');

SELECT toYearNumSinceEpoch(toDate32('1960-01-01')), toMonthNumSinceEpoch(toDateTime64('1970-02-01 00:00:00',0,'UTC')), toMillisecond(toDateTime64('1969-12-31 23:59:59.123',3,'UTC'));

SELECT toMicrosecond(toDateTime64('1969-12-31 23:59:59.123',3,'UTC')), toMillisecond(toDateTime64('2020-12-31 23:59:59.123456789',9,'UTC')), toMicrosecond(toDateTime('2020-12-31 23:59:59','UTC'));

SELECT timeSlot(toDateTime('2000-01-02 03:14:05','Asia/Kolkata')), toInterval(5,'DAY'), toInterval(toInt8(-5),'week'), toInterval(1.5,'day'), moduloOrNull(toInt8(-128),toInt8(-1));

SELECT moduloOrNull(1,0.0), divideOrNull(NULL,1), divideOrNull(1,NULL), divideOrNull(0.0,0.0), addDate(toDateTime('2024-01-01 00:00:00'),INTERVAL 1 HOUR), timeDiff(toDate('2024-01-01'),toDate('2024-01-02'));

SELECT subDate('2024-01-31 10:00:00',INTERVAL 1 DAY);

SELECT bitTestAll(toUInt64(1),63), bitRotateLeft(toUInt64(1),65), bitRotateRight(toInt16(1),17), bitRotateLeft(toUInt8(200),toUInt16(3)), bitRotateLeft(toInt64(5),toUInt8(3)), intExp2(toUInt8(5));

SELECT intExp10(18), intExp10(19), intExp10(2.5), intExp2(0.5), intExp2(1.5), intExp2(-0.5), sigmoid(-3), sigmoid(0), sigmoid(100), regexpExtract('',  'a*'), farmHash64('a'), farmHash64('abcdefgh');

SELECT farmHash64('abcdefghijklmnopqrstuvwxyz'), farmHash64(1), farmHash64(1,2), farmHash64(''), farmHash64(NULL), farmHash64([1,2]), farmFingerprint64('a'), farmFingerprint64('abc',1);

SELECT cityHash64('https://a.b/c'), concatAssumeInjective('a','b'), arrayCumSumNonNegative([toInt8(-1),2]);

SELECT table_schema, table_name, table_type FROM INFORMATION_SCHEMA.TABLES WHERE table_schema = currentDatabase() ORDER BY table_name;

SELECT TABLE_NAME, COLUMN_NAME, COLUMN_TYPE, column_comment FROM INFORMATION_SCHEMA.COLUMNS WHERE TABLE_SCHEMA = currentDatabase() ORDER BY TABLE_NAME, ordinal_position LIMIT 60;

SELECT column_name, ordinal_position, constraint_name FROM information_schema.key_column_usage WHERE table_schema = currentDatabase() AND table_name = 'services';

-- What random queries found: members of IN that hold NULL, names of replaced columns to a lambda, NULL beside intervals.
SELECT [1, 2] IN ([NULL, 1]), [1] IN ([NULL], [1]), materialize([1, 2]) IN ([1, 2], [NULL]), ([1], 2) IN (([NULL], 2)), ([1], 2) IN (([NULL], 2), ([1], 2));

SELECT [(1, 'a')] IN ([(1, 'a')], [(2, 'b')]), [[1]] IN ([[1]], [[NULL]]), [toNullable(1)] IN ([NULL], [1]), [toNullable(1), NULL] IN ([1, NULL]);

SELECT counts.values IN ([NULL, 1]), counts.values IN ([], [1, 2]) FROM events ORDER BY id LIMIT 4;

SELECT id, * REPLACE (i16 AS u64) APPLY(x -> (x, 1)) FROM typed ORDER BY id LIMIT 2;

SELECT COLUMNS('^u') REPLACE (i16 + 1 AS u64, 5 AS u8) APPLY(x -> (x, 1)) APPLY(y -> [y]) FROM typed ORDER BY id LIMIT 1;

SELECT intervalLengthSumIf(0.5, greatest(f64, NULL), true), intervalLengthSum(0.5, nf), intervalLengthSumOrDefault(0.5, nf), intervalLengthSumIf(0.5, nf, id < 0) FROM typed;

-- Tuples beside each other: depth in IN, texts and days among their elements, NULL alone; LowCardinality of <=> and CASE.
SELECT ((u8, 1), 2) IN (((0, 1), 2)), ((u8, 1), 2) IN (((0, 1), 2), ((255, 1), 2)), (u8, (1, 2)) IN ((0, (1, 2))), tuple(tuple(u8)) IN tuple(tuple(0)), tuple(u8) IN (tuple(0), tuple(1)), ([u8], 1) IN (([0], 1)) FROM typed ORDER BY id LIMIT 2;

SELECT tuple(ni) IN (tuple(73)), tuple(ni) NOT IN (tuple(73)), (ni, ns) IN ((73, 'x')) FROM typed ORDER BY id LIMIT 3;

SELECT tuple(ni) = tuple(NULL), tuple(NULL) = tuple(NULL), tuple(ni) != tuple(NULL), tuple(tuple(ni)) = tuple(tuple(NULL)) FROM typed ORDER BY id LIMIT 2;

SELECT (d, 1) < ('2020-01-01', 1), (e8, 1) < ('red', 1), tuple('red') < tuple(toNullable(e8)), (dt, 1) >= ('1980-01-01 00:00:00', 1), (uuid, 1) < ('61f0c404-5cb3-11e7-907b-a6006ad3dba0', 1), (ip4, 1) > ('10.0.0.1', 0) FROM typed ORDER BY id LIMIT 5;

SELECT tuple(d) < tuple(dtz), (d, 1) < (dtz, 1), [d] < [dtz], map(1, d32) < map(1, dt3), tuple(toDateTime64('2020-01-01 00:00:00.5', 6)) < tuple(toNullable(d32)) FROM typed ORDER BY id LIMIT 7;

SELECT e8 = 1.5, e8 < 0.5, e8 = f32, e16 > nf FROM typed ORDER BY id LIMIT 3;

SELECT lc <=> 'a', lcn <=> 'gamma', lc <=> lcn, lcn IS DISTINCT FROM NULL, toLowCardinality(u8) <=> 5, CASE 'x' WHEN toLowCardinality('x') THEN 1 ELSE 0 END FROM typed ORDER BY id LIMIT 3;

SELECT ifNull(toNullable(fs), ''), coalesce(toNullable(fs), 'x'), ifNull(toNullable(fs), s) FROM typed ORDER BY id LIMIT 3;

SELECT t.id, (SELECT sum(e.id) FROM events AS e WHERE e.id > t.id + 100 AND e.point IS NULL), (SELECT max(e.id) FROM events AS e WHERE (e.id = t.id AND 0) AND e.id > 5), (SELECT sum(e.id) FROM events AS e WHERE (e.id = t.id OR 1) AND e.id > 5) FROM typed AS t ORDER BY t.id LIMIT 2;

SELECT CASE ni WHEN ni THEN 1 ELSE 0 END, CASE NULL WHEN ni THEN 1 ELSE 0 END, CASE u8 WHEN ni THEN 1 WHEN 255 THEN 2 ELSE 0 END, CASE fs WHEN 'xy' THEN 1 WHEN 'xy\0\0\0\0\0\0' THEN 2 ELSE 0 END, CASE fs WHEN 'xy' THEN id + 1 ELSE 0 END FROM typed ORDER BY id LIMIT 4;

SELECT toDateTime64('2020-01-01 00:00:00.5', 6) + 922337203685, toDateTime64('2020-01-01 00:00:00.5', 3) - 9223372036854775, toDateTime(5) + 9223372036854775807;

SELECT uniqCombined(NULL), uniqCombined64(NULL, 1), uniq(NULL, 1), toDecimal32('1.5.5', 2), toDecimal32OrNull('10.0.0.1', 2), toDecimal32OrNull('1.5-', 2);

SELECT uniqHLL12(i8), uniqHLL12(i16), uniqHLL12(i32), uniqHLL12(ni), uniqHLL12(i64), uniqHLL12(u8) FROM typed;

SELECT toTypeName(firstNonDefault(lc, lcn)), toTypeName(firstNonDefault(lc)), toTypeName(firstNonDefault(lc, 'a')), firstNonDefault(lc, lcn), firstNonDefault(lc), toTypeName(toDateTime64OrDefault(toNullable(dtz), 3)) FROM typed ORDER BY id LIMIT 5;

SELECT u8 % 9 AS k, count() AS c, CAST('red', 'Enum8(\'red\' = -1, \'green\' = 0)') AS a, max(e8) AS b, max(d32) AS m FROM typed GROUP BY k ORDER BY k WITH FILL TO 12;

SELECT toDecimal64OrNull('-', 2), toDecimal64OrNull('.', 2), toDecimal64OrNull('', 2), toDecimal64OrNull('-e5', 2), toDecimal64OrNull(' ', 2), toDecimal64OrNull('-x', 2), toDecimal64OrNull('1e', 2), toDecimal64OrNull('.e1', 2);

SELECT fromUnixTimestamp(toLowCardinality(toInt64(id)), '%H'), toTypeName(fromUnixTimestampInJodaSyntax(toLowCardinality(toUInt64(7)), 'yyyy')) FROM typed ORDER BY id LIMIT 2;

SELECT id IS NULL, count() FROM typed;

SELECT isNull(arrayJoin([1, 2])), count() FROM typed GROUP BY 1;

SELECT toTypeName(toLowCardinality('a') || toString(u8 IS NULL)), array(id, NULL, toInt8(3)) FROM typed ORDER BY id LIMIT 1;

SELECT toTypeName([CAST(1.5, 'Decimal(5,2)'), toDecimal32(1, 2)]), toTypeName([toDecimal32(1, 2), CAST(1.5, 'Decimal(5,2)')]), toTypeName([CAST(1.5, 'Decimal(5,2)'), CAST(1.5, 'Decimal(12,2)')]), toTypeName([CAST(1.5, 'Decimal(12,2)'), CAST(1.5, 'Decimal(15,2)')]);

SELECT toDate('2026-03-01'), CAST(1.5, 'Decimal(5,2)') FROM typed INTERSECT SELECT d, toDecimal32(1.25, 2) FROM typed;

SELECT emptyArrayToSingle(LogAttributes.keys), toTypeName(emptyArrayToSingle([toLowCardinality('a')])) FROM otel_logs ORDER BY Timestamp LIMIT 1;

SELECT u8 % 9 AS k, count() AS c, count() AS a FROM typed GROUP BY k ORDER BY k WITH FILL TO 20 STEP 2 INTERPOLATE (a);

SELECT if(true, toFixedString('ab', 4), 'x'), multiIf(true, toFixedString('ab', 4), 'x'), multiIf(true, fs, 'x'), multiIf(b, toFixedString('ab', 4), 'x') FROM typed ORDER BY id LIMIT 1 OFFSET 3;

SELECT quantileBFloat16(toDateTime(4294967295)), quantileBFloat16Weighted(toDateTime(4294967295), 2), quantileBFloat16(toDate(65535));
SELECT dateTime64ToSnowflakeID(t, 9223372036854775807), dateTime64ToSnowflakeID(t + 1, 4611686018427387904), dateTime64ToSnowflakeID(t + 1700000000, 1288834974657) FROM (SELECT toDateTime64(0, 9, 'UTC') AS t);
SELECT clamp(-0., 0, 3), clamp(0., -3, -0.), clamp(materialize(toFloat32(-0.)), 0, 3), length(geohashesInBox(-1.5, 0.1, 1e-20, 40.81, 4));
SELECT match('a,b,c,d,e,f,g,h,', repeat('([^,]{0,1000}),', 8)), match('pod-229-x', arrayStringConcat(arrayMap(i -> '(^pod-' || toString(i) || '-.*$)', range(230)), '|'));
