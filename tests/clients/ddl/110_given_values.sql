-- Values that come as parameters, or in another type than their column's.

SET param_x = 'u\'1', param_n = 3, param_a = '[1,2]', param_m = '{}', param_t = '2020-01-02 03:04:05', param_null = 'NULL';
CREATE TABLE p (k UInt8, d Date DEFAULT '2100-01-01', s String DEFAULT {x:String}, a Array(UInt8) MATERIALIZED {a:Array(UInt8)}, m Map(String, String) DEFAULT {m:Map(String, String)}, CONSTRAINT c CHECK k < {n:UInt8}) ENGINE = MergeTree PARTITION BY k % {n:UInt8} ORDER BY k;
CREATE MATERIALIZED VIEW pv ENGINE = MergeTree ORDER BY k AS SELECT k, k + {n:UInt8} AS later FROM p;
ALTER TABLE p ADD COLUMN t DateTime DEFAULT {t:DateTime}, MODIFY TTL d + INTERVAL {n:UInt8} DAY;
SHOW CREATE p;
SET param_x = 'z', param_n = 1, param_a = '[]';
INSERT INTO p (k) VALUES (1), (2);
SELECT *, a FROM p ORDER BY k;
SELECT * FROM pv ORDER BY k;
ALTER TABLE p DROP PARTITION {n:UInt8};
ALTER TABLE p UPDATE s = {x:String} WHERE k IN {a:Array(UInt8)} OR k = 2 SETTINGS mutations_sync = 2;
SELECT k, s FROM p;
ALTER TABLE p ADD COLUMN u UInt8 DEFAULT {unset:UInt8};
SELECT toUnixTimestamp({t:DateTime}), {null:Nullable(String)} SETTINGS session_timezone = 'Asia/Tokyo';

-- Times out of range end at its ends, but for expressions.
CREATE TABLE r (k UInt8, a Date, b Nullable(DateTime), c Array(DateTime)) ENGINE = MergeTree ORDER BY k;
INSERT INTO r SELECT 1, toDate32('2299-12-31'), toDateTime64('1960-01-01', 3), [toDateTime64('2200-01-01', 3)];
INSERT INTO r VALUES (2, toDate32('2299-12-31'), -1, [-1, 1700000000123]), ((SELECT 3), 18000, 1700000000123, []);
INSERT INTO r SETTINGS date_time_overflow_behavior = 'throw' VALUES (4, '2200-01-01', 0, []);
SELECT * FROM r ORDER BY k;
SELECT toDateOrNull('2200-01-01'), toDateTimeOrZero('1960-01-01 00:00:00'), parseDateTimeBestEffortOrNull('2200-01-01'), toUnixTimestamp(toDate32('1960-01-02')) SETTINGS date_time_overflow_behavior = 'throw';

SELECT toUUID(MD5(s)), toUUIDOrNull(MD5(s)), CAST(s AS Nullable(FixedString(2))), CAST([] AS Map(String, String)) FROM values('s String', 'a', 'abc');
SELECT CAST(materialize(1.5) AS Enum8('a' = 1));
SELECT CAST(materialize(7.) AS Enum8('a' = 1));
SELECT accurateCastOrNull((n, 3), 'Tuple(Int8, UInt8)') AS a, accurateCastOrNull((toString(n), 3), 'Tuple(Int8, UInt8)') AS b, accurateCastOrDefault((n, 3), 'Tuple(Int8, UInt8)') AS c FROM values('n Int16', 1, -300);
SELECT accurateCast(materialize([1, 300]), 'Array(Int8)');
SELECT accurateCast(materialize(map('a', [1, NULL])), 'Map(String, Array(Nullable(Int8)))');
SELECT CAST('[''03/04/2024 01:02:01'']' AS Array(DateTime)) SETTINGS date_time_input_format = 'best_effort_us';
SELECT mapApply((k, v) -> (nullIf(k, ''), v), map('a', 1));
SELECT mapSort(map(1, 'b', 1, 'c', 1, 'a')), mapContainsKeyLike(map(toFixedString('ab', 4), 1), 'ab'), [toLowCardinality('a')] || [toLowCardinality('b')];
SELECT coalesce(f, s, 'x'), coalesce(a, b, 0) FROM values('f Nullable(FixedString(4)), s Nullable(String), a Nullable(Decimal(18, 4)), b Nullable(Decimal(9, 2))', ('ab', NULL, NULL, 1.5));
SELECT concat([d], [t]), mapConcat(map(1, d), map(2, t)), firstNonDefault(d, t) FROM (SELECT toDate('2024-03-01') + number AS d, toDateTime(1700000000) AS t FROM numbers(1)) SETTINGS session_timezone = 'America/New_York';
SELECT uniqCombined(u), uniqCombined64(u) FROM (SELECT reinterpretAsUUID(MD5(toString(number))) AS u FROM numbers(100000));

-- Zones of rows, and constants of a subquery.
SELECT toString(t, z), formatDateTime(t, '%H %z', toLowCardinality(z)), toString(toNullable(toDateTime64(t, 3)), z) FROM values('t DateTime, z String', (0, 'UTC'), (0, 'Asia/Tokyo'), (3600, 'UTC'));
SELECT toStartOfInterval(t, INTERVAL step MINUTE) AS x, countIf(t >= since) FROM (SELECT toDateTime(number * 100) AS t, 5 AS step, '1970-01-01 00:02:00' AS since FROM numbers(6)) GROUP BY x ORDER BY x;
SELECT date_part('year', d), date_part('DOW', d), datePart('epoch', d), 1 at FROM (SELECT toDateTime('2020-01-05') AS d);

-- A rollup gets another dimension.
CREATE TABLE s (k UInt8, v UInt8) ENGINE = SummingMergeTree ORDER BY k;
INSERT INTO s VALUES (1, 1);
ALTER TABLE s ADD COLUMN c UInt8 AFTER k, ADD COLUMN l String, MODIFY ORDER BY (k, c, l);
INSERT INTO s VALUES (1, 2, 3, 'a'), (1, 0, 1, ''), (1, 2, 4, 'b'), (1, 2, 5, 'a');
INSERT INTO s VALUES (1, 3, 1, 'a'), (1, 2, 1, 'b');
SELECT * FROM s FINAL ORDER BY ALL;
OPTIMIZE TABLE s FINAL;
SELECT * FROM s ORDER BY ALL;
SHOW CREATE s;
ALTER TABLE s RENAME COLUMN c TO d;
-- ours: other than by adding columns
ALTER TABLE s MODIFY ORDER BY (k, c);
CREATE TABLE n (k UInt8, v UInt8) ENGINE = ReplacingMergeTree ORDER BY k;
INSERT INTO n VALUES (1, 1);
ALTER TABLE n ADD COLUMN c UInt8, MODIFY ORDER BY (k, c);
INSERT INTO n VALUES (1, 2, 1), (1, 3, 2), (1, 4, 1);
OPTIMIZE TABLE n FINAL;
INSERT INTO n VALUES (1, 5, 0);
SELECT * FROM n FINAL ORDER BY ALL;
ALTER TABLE n ADD COLUMN e UInt8 EPHEMERAL, MODIFY ORDER BY (k, c, e);
ALTER TABLE n ADD COLUMN e Nullable(UInt8), MODIFY ORDER BY (k, c, e);
ALTER TABLE n ADD COLUMN e UInt8, MODIFY ORDER BY (k, c, e, e);

-- Times whose numbers are no texts of times.
SET param_early = '1970-01-01 00:00:01', param_of_day = '12:00:01', param_all = '[''1960-01-01 00:00:00.5'']';
CREATE TABLE early ENGINE = Memory AS SELECT {early:DateTime64(3)} AS a, {of_day:Time64(3)} AS b, {all:Array(DateTime64(9))} AS c;
SELECT * FROM early;
SELECT * FROM format(Values, 'a UInt8, d Date', '(1 + 1, toDate(5))');
SELECT * FROM format(Values, 't Time, d Date', '(0x10, ''2020-01-02 03:04:05''), (1e2, 5)');
