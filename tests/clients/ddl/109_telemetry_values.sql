-- Units, amounts and states as telemetry has them.

SELECT dateDiff('ms', a, b) AS ms, dateDiff('s', a, b) AS s, age('n', a, b) AS n, dateDiff('US', a, b) AS us, dateDiff('m', a, b) AS m FROM (SELECT toDateTime64('2024-01-01 00:00:00.1', 3) AS a, toDateTime64('2024-03-01 00:00:02.5', 3) AS b);
SELECT t - t % 300, toDate(t) % 7, toUnixTimestamp(-1), toDateTime(1.5, 3, 'Asia/Tokyo'), toDateTime(5, 0), addDays(t, 1, 'Europe/Berlin') FROM (SELECT toDateTime('2024-03-30 12:03:00', 'UTC') AS t);
SELECT toDate(arrayJoin([-5, 100, 65535, 65536, 1711839600, 5000000000]), 'Asia/Tokyo') AS d;
SELECT countIf(JSONExtract(toString(toDecimal64(number, 2) / 100), 'Decimal(18, 2)') != toDecimal64(number, 2) / 100) AS wrong FROM numbers(10000);
SELECT JSONExtract('1700000000.123', 'DateTime64(9)'), JSONExtract('-1.005', 'DateTime64(3)'), JSONExtract('"2024-01-02 03:04:05"', 'Date'), JSONExtractInt('\xEF\xBB\xBF{"a":1}', 'a') AS marked;
SELECT JSONExtract('"01/02/2024"', 'DateTime') SETTINGS cast_string_to_date_time_mode = 'best_effort_us';
SELECT CAST(materialize('junk') AS Nullable(DateTime64(3)));
SELECT splitByRegexp('^a|,', 'a,ab'), extractAllGroups('a,b,', '([^,]*)'), extractAllGroups('', '(x*)'), multiMatchAny('b\n', ['b$|c']), multiMatchAny('b\n', ['b[$]', 'b\\$']);
-- ours: of a part of the statement
SELECT * FROM (SELECT formatDateTime(toDate(1), '%e') SETTINGS formatdatetime_e_with_space_padding = 1);

-- Values of a dictionary that a condition has left out are not converted.
CREATE TABLE l (l LowCardinality(String)) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO l SELECT ['12', 'x', '', '7'][number % 4 + 1] FROM numbers(24);
SELECT sum(toFloat64(l)) FROM l WHERE l != 'x' AND l != '';
SELECT sum(toFloat64(l)) FROM l;

-- States.
CREATE TABLE a (k UInt8, m SimpleAggregateFunction(min, Nullable(UInt8)), few SimpleAggregateFunction(groupArrayArray(3), Array(UInt8)), d SimpleAggregateFunction(SUM, Decimal(20, 2)), b SimpleAggregateFunction(groupBitOr, Bool), s AggregateFunction(sumMap, Map(LowCardinality(String), UInt64)), x AggregateFunction(argMax, Tuple(a String, b UInt8), UInt8)) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO a SELECT 1, minSimpleStateIf(toNullable(5), 1), [1, 2], 1.5, true, sumMapState(map(toLowCardinality('a'), toUInt64(1))), argMaxState(('a', 1), true);
INSERT INTO a SELECT 1, minSimpleStateIf(toNullable(7), 0), [3, 4], 2, false, sumMapState(map('a', toUInt64(2))), argMaxState(('b', 2), false);
SELECT m, few, d, b, toString(finalizeAggregation(s)) AS s, finalizeAggregation(x) FROM a FINAL;
OPTIMIZE TABLE a FINAL;
SELECT m, few, d, b FROM a;
SELECT finalizeAggregation(quantileMergeState(0.1)(q)) FROM (SELECT quantilesState(0.5, 0.9)(number) AS q FROM numbers(11));
SELECT uniqMerge(x) FROM (SELECT uniqState(1) AS x UNION ALL SELECT uniqIfState(2, 1));
SELECT finalizeAggregation(sumStateOrNull(number)) FROM numbers(0);
SELECT quantiles(0.3, 0.5, 0.9)(s) FROM (SELECT sum(toDecimal64(number, 2)) AS s FROM numbers(10) GROUP BY number % 3);
SELECT windowFunnel(60 * 60 - 1)(toUInt32(number), number = 1, number = 2), groupArrayInsertAt(0, 0)(number, number), sumMapFiltered([toIPv4('1.1.1.1')])([toIPv4('1.1.1.1')], [1]) AS f FROM numbers(3);
SELECT argMaxArray(a, b) FROM values('a Array(UInt8), b Array(UInt8)', ([1, 2], [1]), ([3], [9, 2]));
SELECT max((x, y)) OVER (ORDER BY x) AS m FROM values('x Int8, y Float64', (1, 1), (2, 2));
SELECT sum(u), sum(b) FROM (SELECT uniqExactArray([number % 700]) OVER w AS u, groupBitmap(number % 900) OVER w AS b FROM numbers(1000) WINDOW w AS (ORDER BY number));

-- Data that nobody described.
SELECT * FROM format(CSVWithNames, '\xEF\xBB\xBFa,b\n1,2\n');
SELECT * FROM format(CSVWithNames, ',a\n0,1\n');
SELECT * FROM format(CSV, 'name,v\nx,\na,1\n');
SELECT * FROM format(CSV, 'a,b\ntext,date\n');
SELECT * FROM format(CSV, '"[]",true,"[]"\n"[1]",1,"[]"\n');
SELECT * FROM format(CSV, '1,\\N\n2,3\n') SETTINGS schema_inference_make_columns_nullable = 'auto';
SELECT * FROM format(TSKV, 'tskv\ta=1\n');
SELECT * FROM format(JSONEachRow, '{"a":"2020-10","b":"10:20:30 PM","c":"0000-00-00 00:00:00","d":"20200101T101010","e":"2020_01_01","f":"5 May 2020 10:00:00.123456"}');
SELECT * FROM format(JSONEachRow, '{"a":1}{"a":[1]}') SETTINGS schema_inference_hints = 'a String';

SELECT number IN (number + 1) AS one, toNullable(number) IN (number + 1) AS may_be_null, number IN (number, 2) AS several FROM numbers(1);
SELECT toDateTime(100) % toInt32(7), finalizeAggregation(countStateOrNull(number)), multiMatchAny('?', ['[[:alpha:]$|]']) FROM numbers(0);
SELECT * FROM format(CustomSeparated, '1\t[]\n2\tx\n');
SELECT arrayMap(x -> arrayMap(y -> if(y = 0, 0, intDiv(6, y)), x), [[0, 2]]);
SELECT CAST('50255', 'Nullable(Decimal(5, 2))'), CAST('12345678', 'Nullable(Decimal(5, 2))'), JSONExtract('50255.5', 'Decimal(5, 2)');
SELECT coalesce(toNullable(toDate('2024-01-01')), toDateTime(1)) SETTINGS session_timezone = 'America/New_York';

-- Filters that a dashboard leaves out.
SELECT number FROM numbers(2) WHERE ('all' = 'all' OR number = 'all') AND (toDateTime(number) > '' OR '' = '');
SELECT number FROM numbers(2) WHERE 'some' = 'all' OR number = 'some';

-- A day is that of the zone of the time beside it, also where parts are skipped.
CREATE TABLE z (u DateTime('UTC')) ENGINE = MergeTree ORDER BY u;
INSERT INTO z SELECT 1704067200 + number * 5 FROM numbers(50000);
ALTER TABLE z DELETE WHERE 0 SETTINGS mutations_sync = 2;
SELECT count() FROM z WHERE toDate(u) = toDateTime('2024-01-02 00:00:00', 'Asia/Tokyo');
SELECT count() FROM z WHERE u >= toDate32('2024-01-02') SETTINGS session_timezone = 'Asia/Tokyo';

-- Values of stored maps; rows that are not shown.
CREATE TABLE m (k UInt8, e Map(String, Enum8('a' = -1, 'b' = 0)), l Map(String, LowCardinality(String)), a Array(String)) ENGINE = MergeTree ORDER BY k;
INSERT INTO m VALUES (1, {}, {'k': 'v'}, ['1']), (2, {}, {}, ['2']), (3, {}, {}, ['x']);
SELECT e['k'], l['k'] FROM m;
SELECT CAST(a, 'Array(UInt8)') FROM (SELECT a FROM m ORDER BY k LIMIT 2);
