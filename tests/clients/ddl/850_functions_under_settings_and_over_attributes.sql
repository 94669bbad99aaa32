SELECT date_bin(toDate32('1925-03-04'), INTERVAL 1 MONTH) AS a, time_bucket(toDateTime64('2250-03-04 05:06:07', 3, 'UTC'), INTERVAL 1 DAY) AS b,
    last_day(toDate32('1925-03-04')) AS c, toStartOfFiveMinute(toDateTime64('1925-03-04 05:06:07', 3, 'UTC')) AS d
SETTINGS enable_extended_results_for_datetime_functions = 1;
SELECT toStartOfInterval(toDateTime('2024-03-05 06:07:08', 'UTC'), INTERVAL 5 MINUTE) AS a, toStartOfInterval(toDate('1970-01-02'), INTERVAL 1 WEEK) AS b,
    toStartOfInterval(toDate('2140-01-02'), INTERVAL 1 DAY) AS c, toStartOfInterval(toNullable(toDateTime(99999, 'UTC')), INTERVAL 1 HOUR, 'Asia/Kolkata') AS d,
    toStartOfInterval(toDateTime(99999, 'UTC'), INTERVAL 1 HOUR, toDateTime(60, 'UTC')) AS e, toStartOfHour(toDateTime(99999, 'UTC')) AS f
SETTINGS enable_extended_results_for_datetime_functions = 1;
-- Aggregates of single rows and arrays get values without LowCardinality, as those of groups do.
CREATE TABLE l (al Array(LowCardinality(String)), m Map(LowCardinality(String), String)) ENGINE = Memory;
INSERT INTO l VALUES (['a', 'b'], {'k': 'v'});
SELECT arrayReduce('groupArrayDistinct', [m]), arrayReduceInRanges('groupArray', [(1, 1)], [m]), arrayReduce('max', al) FROM l;
SELECT finalizeAggregation(initializeAggregation('uniqArrayDistinctState', al)) FROM l;
SELECT toTypeName(initializeAggregation('anyState', m)), initializeAggregation('any', al), initializeAggregation('any', toLowCardinality(al[1])) FROM l;
CREATE TABLE s (a AggregateFunction(any, Map(LowCardinality(String), String))) ENGINE = Memory;
INSERT INTO s SELECT initializeAggregation('anyState', m) FROM l;
SELECT anyMerge(a) FROM s;
-- Where no row meets the condition an array is empty, but for counts and quantiles.
SELECT retentionIfOrNull(number = 0, number = 1, number > 9) AS a, sumResampleIfOrNull(0, 4, 2)(number, number, number > 9) AS b,
    countResampleIfOrNull(0, 4, 2)(number, number > 9) AS c, quantilesIfOrNull(0.5, 0.9)(number, number > 9) AS d,
    groupArrayIfOrNull(number, number > 9) AS e, retentionIfOrNull(number = 0, number = 1, number < 9) AS f FROM numbers(3);
SELECT retentionIf(number = 0, number = 1, number > 9) AS a, sumResampleIf(0, 4, 2)(number, number, number > 9) AS b FROM numbers(3)
SETTINGS aggregate_functions_null_for_empty = 1;
-- These write values alike under all settings of formats.
SELECT groupConcat(',')(toBool(number)), groupConcat(toLowCardinality(toNullable(toBool(number)))), visibleWidth(true) FROM numbers(2)
SETTINGS bool_true_representation = 'yes', bool_false_representation = 'no';
SELECT visibleWidth([toDateTime(0, 'UTC')]), groupConcat([toDateTime(0, 'UTC')]) SETTINGS date_time_output_format = 'iso';
SELECT addDate(toDate('2024-01-31'), toIntervalDay(nullIf(number, 1))), subDate(toDate('2024-01-31'), toIntervalDay(nullIf(number, 1))) FROM numbers(2);
SELECT groupArrayMovingSum(2)(toDecimal128(number, 2)) FROM numbers(3);
SELECT groupArrayMovingSum(2)(toInt128(number)) FROM numbers(3);
CREATE TABLE folded (k UInt8, a AggregateFunction(any, Map(LowCardinality(String), String)), b AggregateFunction(groupUniqArrayArray, Array(LowCardinality(String))),
    c AggregateFunction(max, LowCardinality(String))) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO folded SELECT 1, anyState(m), groupUniqArrayArrayState(arraySlice(al, 2)), maxState(al[1]) FROM l;
INSERT INTO folded SELECT 1, initializeAggregation('anyState', m), groupUniqArrayArrayState(arraySlice(al, 2)), maxState(al[2]) FROM l GROUP BY m;
SELECT anyMerge(a), groupUniqArrayArrayMerge(b), maxMerge(c) FROM folded;
OPTIMIZE TABLE folded FINAL;
SELECT finalizeAggregation(a), finalizeAggregation(b), finalizeAggregation(c) FROM folded FINAL;
SELECT toTypeName(anyMergeState(a)), toTypeName(maxMergeState(c)) FROM folded;
CREATE TABLE j (k UInt8, a Array(LowCardinality(String))) ENGINE = Join(ANY, LEFT, a);
INSERT INTO j VALUES (4, ['y']);
SELECT joinGet('ddl.j', 'k', ['y']), joinGet('ddl.j', 'k', ['z']);
-- A function is the same under all its names.
SELECT Count(DISTINCT number, 1) AS n FROM numbers(3);
SELECT Count(DISTINCT number) AS n FROM numbers(100000) SETTINGS count_distinct_implementation = 'uniqHLL12';
SELECT TO_UNIXTIME('2020 05', '%Y %M') AS t SETTINGS formatdatetime_parsedatetime_m_is_month_name = 0;
CREATE TABLE keyed (a Array(UInt8)) ENGINE = MergeTree ORDER BY unnest(a);
CREATE TABLE filled (a Array(UInt8), b UInt8 DEFAULT UNNEST(a)) ENGINE = Memory;
-- And so is a map, for the tokenizer of its index.
CREATE TABLE x (k UInt8, m Map(LowCardinality(String), String), n Map(String, String), INDEX i mapValues(m) TYPE text(tokenizer = 'array')) ENGINE = MergeTree ORDER BY k;
INSERT INTO x VALUES (1, {'a': 'b c'}, {'a': 'b c'}), (2, {'a': 'b'}, {}), (3, {'a': 'b c', 'z': 'b'}, {});
SELECT groupArray(k) FROM x WHERE hasAnyTokens(x.m['a'], 'b');
SELECT groupArray(k) FROM x AS l WHERE hasAnyTokens(l.m['a'] AS v, 'b');
WITH m AS z SELECT groupArray(k) FROM x WHERE hasAnyTokens(z['a'], 'b');
SELECT k, n AS m FROM x WHERE hasAnyTokens(m['a'], 'b');
