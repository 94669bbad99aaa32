-- A zone that is a subquery's constant is that in which a text is read.
SELECT toDayOfWeek('2024-01-01 23:30:00+00:00', 0, z) AS a, toDayOfWeek('2024-01-01 23:30:00', 0, z) AS b FROM (SELECT 'Asia/Tokyo' AS z);
SELECT toDayOfWeek(s, 0, z) AS a FROM (SELECT concat('2024-01-0', toString(number + 1), ' 23:30:00+00:00') AS s, 'Asia/Tokyo' AS z FROM numbers(2)) ORDER BY s;

-- Times that are skipped or repeated in the zone that their text names, and those beside them.
SELECT x, parseDateTimeInJodaSyntax(x, 'yyyy-MM-dd HH:mm zzzz', 'UTC') AS a, parseDateTime64InJodaSyntax(x, 'yyyy-MM-dd HH:mm zzzz', 'UTC') AS b
FROM values('x String', '2024-03-31 01:30 Europe/Berlin', '2024-03-31 02:30 Europe/Berlin', '2024-03-31 03:30 Europe/Berlin', '2024-10-27 01:30 Europe/Berlin',
    '2024-10-27 02:30 Europe/Berlin', '2024-03-10 02:30 America/New_York', '2024-03-10 03:30 America/New_York', '2024-11-03 01:30 America/New_York',
    '2024-11-03 02:30 America/New_York', '2024-04-07 01:30 Australia/Sydney', '2024-04-07 02:30 Australia/Sydney', '2024-10-06 02:30 Australia/Sydney') ORDER BY x;

-- A float behind the last day is seconds.
SELECT x, toDate(x) AS d, CAST(toFloat32(x) AS Date) AS e FROM values('x Float64', 65534.5, 65535, 65535.5, 65536, 86399.5) ORDER BY x;

-- NaN that tells its kind is one to conversions, and none to formats.
SELECT x, toFloat64OrNull(x) AS a, toFloat32OrZero(x) AS b, JSONExtractFloat(concat('"', x, '"')) AS c
FROM values('x String', '-nan(ind)', 'NAN(snan)', 'nan()', 'nan(a_1)', 'nan(a-b)', 'nan(', 'nan(x)y', 'inf(x)', '1(x)', '(x)', '') ORDER BY x;
SELECT toFloat64('nan(ind)') AS a, CAST('nan(ind)' AS Nullable(Float32)) AS b;
SELECT * FROM format(CSV, 'x Float64, y UInt8', '-nan(ind),1');

-- VALUES converts alike behind rows with other expressions.
CREATE TABLE given (k UInt8, s String, m Map(UInt8, UInt8)) ENGINE = MergeTree ORDER BY k;
INSERT INTO given VALUES (1, lower('A'), map(1 + 1, 1)), (2, 1e3, map('1', 2)), (3, 1 + 1, map(1, 2)), (4, true, map('1', 2));
SELECT * FROM given ORDER BY k;

-- IF EMPTY asks the tables behind a Merge or Buffer table, unless one of them is a view.
CREATE TABLE c (a UInt8) ENGINE = MergeTree ORDER BY a;
CREATE TABLE cn (a UInt8) ENGINE = Null;
CREATE VIEW cv AS SELECT toUInt8(1) AS a;
CREATE TABLE merged AS c ENGINE = Merge(currentDatabase(), '^cn?$');
DROP TABLE IF EMPTY merged;
INSERT INTO c VALUES (1);
CREATE TABLE merged AS c ENGINE = Merge(currentDatabase(), '^cn?$');
CREATE TABLE buffered AS c ENGINE = Buffer(currentDatabase(), merged, 1, 1000, 1000, 1000, 1000, 100000, 100000);
CREATE TABLE with_view AS c ENGINE = Merge(currentDatabase(), '^cv?$');
DROP TABLE IF EMPTY buffered;
DROP TABLE IF EMPTY merged;
DROP TABLE IF EMPTY with_view;
TRUNCATE TABLE c;
DROP TABLE IF EMPTY buffered;
DROP TABLE IF EMPTY merged;
SHOW TABLES;

-- Nothing gets a name under which it reads itself.
CREATE TABLE r (a UInt8) ENGINE = Memory;
INSERT INTO r VALUES (7);
CREATE VIEW near AS SELECT * FROM r;
CREATE VIEW far AS SELECT * FROM near;
CREATE MATERIALIZED VIEW feeds TO c AS SELECT * FROM r;
EXCHANGE TABLES r AND near;
EXCHANGE TABLES far AND r;
EXCHANGE TABLES feeds AND c;
RENAME TABLE near TO r;
SELECT * FROM far;
RENAME TABLE r TO old;
RENAME TABLE far TO r;
RENAME TABLE far TO farther, old TO r;
SELECT * FROM farther;

-- A table is no dictionary, and a dictionary's columns take no comments.
SYSTEM RELOAD DICTIONARY c;
SYSTEM UNLOAD DICTIONARY c;
CREATE DICTIONARY d (k UInt64, s String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'given')) LAYOUT(HASHED()) LIFETIME(0);
ALTER TABLE d COMMENT COLUMN s 'text';

-- STATISTICS suit their column's type.
CREATE TABLE unsuited (s String STATISTICS(tdigest)) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE unsuited (u UUID STATISTICS(uniq)) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE unheeded (s String STATISTICS(tdigest)) ENGINE = Memory;
CREATE TABLE suited (n Nullable(UInt8) STATISTICS(tdigest), t DateTime64(3) STATISTICS(tdigest, minmax), i IPv4 STATISTICS(uniq, minmax),
    s LowCardinality(String) STATISTICS(uniq), l Array(UInt8) STATISTICS(basic)) ENGINE = MergeTree ORDER BY tuple();
ALTER TABLE suited ADD STATISTICS i TYPE tdigest;
ALTER TABLE suited ADD STATISTICS s TYPE minmax;
ALTER TABLE suited MODIFY COLUMN n Nullable(String);
SHOW CREATE TABLE suited;
-- Any two bytes in the place of digits.
SELECT countIf(y IS NOT NULL), sum(toYear(y)), count(m), sum(toMonth(m)), count(h), sum(toHour(h)), count(e), sum(toDayOfMonth(e)), count(j), count(v), count(l) FROM (SELECT char(intDiv(number, 256), number % 256) AS s, parseDateTime64OrNull(s || '00', '%Y') AS y, parseDateTimeOrNull(s, '%m') AS m, parseDateTimeOrNull(s, '%H') AS h, parseDateTimeOrNull(s, '%e') AS e, parseDateTimeOrNull('0' || s, '%j') AS j, parseDateTimeOrNull(s, '%V') AS v, parseDateTimeOrNull(s, '%I') AS l FROM numbers(65536));
