-- Scalar functions with arguments that mean something, which no generator writes.

-- Intervals from an origin that are finer than the time's ticks, and those that are not.
CREATE TABLE t (a DateTime64(0, 'UTC'), b DateTime64(2, 'UTC'), c DateTime64(6, 'UTC')) ENGINE = Memory;
INSERT INTO t VALUES ('2021-01-31 05:00:10', '2021-01-31 05:00:10.12', '2021-01-31 05:00:10.123456');
WITH toDateTime64('2021-01-31 05:00:00', 0, 'UTC') AS o SELECT toStartOfInterval(a, INTERVAL 1500 MILLISECOND, o) AS x, toStartOfInterval(a, INTERVAL 7 NANOSECOND, o) AS y, toStartOfInterval(a, INTERVAL 7 SECOND, o) AS z FROM t;
WITH toDateTime64('2021-01-31 05:00:00.76', 2, 'UTC') AS o SELECT toStartOfInterval(b, INTERVAL 7 MILLISECOND, o) AS x, toStartOfInterval(b, INTERVAL 1500 MILLISECOND, o) AS y, toStartOfInterval(b, INTERVAL 7 MICROSECOND, o) AS z FROM t;
WITH toDateTime64('2021-01-31 05:00:00.765432', 6, 'UTC') AS o SELECT toStartOfInterval(c, INTERVAL 7 MILLISECOND, o) AS x, toStartOfInterval(c, INTERVAL 7 MICROSECOND, o) AS y, toStartOfInterval(c, INTERVAL 7 NANOSECOND, o) AS z FROM t;

-- Modes of weeks are four bits.
SELECT toDate('2020-12-28') + arrayJoin([0, 4, 6, 7, 368]) AS d, toWeek(d, 10), toYearWeek(d, 11), toWeek(d, 16), toYearWeek(d, 17), toWeek(d, 19), toWeek(d, 255);

-- Spans of time: units that are left out, and fractions.
SELECT formatReadableTimeDelta(100, ''), formatReadableTimeDelta(100.5, 'minutes', ''), formatReadableTimeDelta(1.5, '', 'milliseconds'), formatReadableTimeDelta(1.5, 'milliseconds'), formatReadableTimeDelta(1.5, 'microseconds', '');
SELECT arrayJoin([0.29, 2 / 3, 1 / 1024, 6e-10, 4e-10, 2.5e-9, 3.5e-9, 2.9999999999, 1700000000.123, -1.1]) AS x, formatReadableTimeDelta(x, 'days', 'nanoseconds'), formatReadableTimeDelta(x, 'days', 'milliseconds');
SELECT formatReadableTimeDelta(1, 'milliseconds', 'seconds');

-- JSON values as types.
CREATE TABLE j (n UInt8, s String) ENGINE = Memory;
INSERT INTO j VALUES (1, '-128.5'), (2, '127.5'), (3, '"-128.5"'), (4, '-0.5'), (5, '255.5'), (6, '"1."'), (7, '"1.9e3"'), (8, '"-0"'), (9, '"1"'), (10, '1'), (11, '-1'), (12, '"a"'), (13, 'true'), (14, '19.99');
SELECT s, JSONExtract(s, 'Nullable(Int8)'), JSONExtract(s, 'Nullable(UInt8)'), JSONExtract(s, 'Nullable(Int128)'), JSONExtract(s, 'Nullable(UInt256)') FROM j ORDER BY n;
SELECT s, JSONExtract(s, 'Nullable(Decimal(76, 50))'), JSONExtract(s, 'Nullable(Decimal(40, 1))'), JSONExtract(s, 'Nullable(Enum8(\'a\' = 1))'), JSONExtract(s, 'Enum16(\'z\' = 0, \'1\' = -1)') FROM j ORDER BY n;
SELECT s, JSONExtract(s, 'Nullable(DateTime(\'UTC\'))'), JSONExtract(s, 'Nullable(Time)'), JSONExtract(s, 'Nullable(Time64(2))') FROM j WHERE s NOT LIKE '"%' ORDER BY n;
SELECT JSONExtract('1e80', 'Decimal(76, 2)');

-- Names in JSONPath.
WITH '{"404":{"2xx":[5,6,7]},"$ref":1,"a$":2,"a\\"b":3,"a\'b":4,"to":5}' AS s SELECT JSON_VALUE(s, '$.404.2xx[0]') AS a, JSON_QUERY(s, '$.404.2xx[0 TO 2]') AS b, JSON_VALUE(s, '$.$ref') AS c, JSON_VALUE(s, '$.a$') AS d, JSON_VALUE(s, '$."a\\"b"') AS e, JSON_VALUE(s, '$[\'a\'\'b\']') AS f, JSON_VALUE(s, '$[to]') AS g, JSON_VALUE(s, '$[`to`]') AS h;
SELECT JSON_VALUE('{}', '$[""]');
SELECT JSON_VALUE('{}', '$["a]');
SELECT JSON_VALUE('[1]', '$[-1]');
SELECT JSON_VALUE('{}', '$..a');

-- Patterns as RE2 reads them.
SELECT arrayJoin(['a', 'A', '1', 'a{01}']) AS s, match(s, '^\\p{^L}'), match(s, '^\\P{^L}'), match(s, '^[\\p{^Lu}]'), match(s, '^a{01}$'), match(s, '^a{0,1}$'), match(s, '^a{1,10}$');

-- Where JSON has no member of an Enum, it is the one that is 0.
SELECT JSONExtract('["q",null,"m"]', 'Array(Enum8(\'z\' = 0, \'m\' = -1))') AS a, JSONExtract('{}', 'x', 'Tuple(Enum8(\'z\' = 0, \'m\' = -1))') AS b;

-- accurateCastOrNull needs a type that has NULL; IN converts all the same.
SELECT accurateCastOrNull([1, 300], 'Array(UInt8)');
SELECT accurateCastOrNull(map(1, 300), 'Map(UInt8, UInt8)');
SELECT accurateCastOrNull('a', 'LowCardinality(String)');
SELECT accurateCastOrNull((1, 300), 'Tuple(UInt8, UInt8)') AS a, accurateCastOrNull('a', 'LowCardinality(Nullable(String))') AS b, ['1'] IN (SELECT [1]) AS c;
SELECT accurateCastOrNull(arrayJoin([3, 300, NULL]), 'LowCardinality(Nullable(UInt8))') AS a SETTINGS allow_suspicious_low_cardinality_types = 1;

-- A materialized view with a table of its own keeps that table's comments.
CREATE TABLE commented (a UInt8) ENGINE = MergeTree ORDER BY a;
CREATE TABLE commented_target (a UInt8) ENGINE = MergeTree ORDER BY a;
CREATE MATERIALIZED VIEW commented_own (a UInt8 COMMENT 'old') ENGINE = MergeTree ORDER BY a AS SELECT a FROM commented;
CREATE MATERIALIZED VIEW commented_to TO commented_target AS SELECT a FROM commented;
ALTER TABLE commented_own COMMENT COLUMN a 'new';
ALTER TABLE commented_own COMMENT COLUMN nope 'new';
ALTER TABLE commented_to COMMENT COLUMN a 'new';
SELECT table, comment FROM system.columns WHERE database = currentDatabase() AND table LIKE 'commented%' ORDER BY table;
