-- The wider starts of minutes, hours, days and intervals cut a fraction off towards 1970.
CREATE TABLE t (t DateTime64(1, 'UTC')) ENGINE = Memory;
INSERT INTO t VALUES ('1961-12-31 23:59:58.5'), ('1961-12-31 23:59:59.0'), ('1961-12-31 23:59:59.5'), ('1969-12-31 23:59:59.5'), ('1979-12-31 23:59:59.5');
SELECT toStartOfMinute(t) AS a, toStartOfDay(t) AS b, toStartOfInterval(t, INTERVAL 1 MONTH) AS c, date_trunc('minute', t) AS d, date_trunc('year', t) AS e FROM t;
SET enable_extended_results_for_datetime_functions = 1;
SELECT toStartOfSecond(t) AS a, toStartOfMinute(t) AS b, toStartOfFiveMinutes(t) AS c, toStartOfTenMinutes(t) AS d, toStartOfFifteenMinutes(t) AS e, timeSlot(t) AS f, toStartOfHour(t) AS g, toStartOfDay(t) AS h, toMonday(t) AS i, toStartOfMonth(t) AS j, toStartOfYear(t) AS k FROM t;
SELECT toStartOfInterval(t, INTERVAL 1 MILLISECOND) AS milliseconds, toStartOfInterval(t, INTERVAL 1 SECOND) AS seconds, toStartOfInterval(t, INTERVAL 1 MINUTE) AS minutes, toStartOfInterval(t, INTERVAL 1 HOUR) AS hours, toStartOfInterval(t, INTERVAL 1 DAY) AS days, toStartOfInterval(t, INTERVAL 1 WEEK) AS weeks, toStartOfInterval(t, INTERVAL 1 MONTH) AS months, toStartOfInterval(t, INTERVAL 1 QUARTER) AS quarters, toStartOfInterval(t, INTERVAL 1 YEAR) AS years FROM t;

-- Before 1970 minutes and seconds are counted from midnight where the zone had an odd offset since 1900, and before 1900-01-03.
SELECT toStartOfInterval(t, INTERVAL 7 MINUTE) AS a, toStartOfInterval(t, INTERVAL 420 SECOND) AS b, toStartOfInterval(t, INTERVAL 7 SECOND) AS c, toStartOfFiveMinutes(t) AS d, date_trunc('minute', t) AS e
FROM (SELECT toDateTime64(arrayJoin(['1890-01-02 10:17:30', '1900-01-02 10:17:30', '1900-01-03 10:17:30', '1905-01-02 10:17:30', '1960-01-02 10:17:30', '1980-01-02 10:17:30']), 0, 'UTC') AS t);
SELECT toStartOfInterval(t, INTERVAL 7 MINUTE) AS a, toStartOfInterval(t, INTERVAL 420 SECOND) AS b, toStartOfInterval(t, INTERVAL 7 SECOND) AS c, toStartOfFiveMinutes(t) AS d, date_trunc('minute', t) AS e
FROM (SELECT toDateTime64(arrayJoin(['1890-01-02 10:17:30', '1900-01-02 10:17:30', '1900-01-03 10:17:30', '1905-01-02 10:17:30', '1960-01-02 10:17:30', '1980-01-02 10:17:30']), 0, 'Europe/Paris') AS t);
SELECT toStartOfInterval(t, INTERVAL 7 MINUTE) AS a, toStartOfInterval(t, INTERVAL 420 SECOND) AS b, toStartOfInterval(t, INTERVAL 7 SECOND) AS c, toStartOfFiveMinutes(t) AS d, date_trunc('minute', t) AS e
FROM (SELECT toDateTime64(arrayJoin(['1890-01-02 10:17:30', '1900-01-02 10:17:30', '1900-01-03 10:17:30', '1905-01-02 10:17:30', '1960-01-02 10:17:30', '1980-01-02 10:17:30']), 0, 'Europe/Berlin') AS t);
SELECT toStartOfInterval(t, INTERVAL 7 MINUTE) AS a, toStartOfInterval(t, INTERVAL 420 SECOND) AS b, toStartOfInterval(t, INTERVAL 7 SECOND) AS c, toStartOfFiveMinutes(t) AS d, date_trunc('minute', t) AS e
FROM (SELECT toDateTime64(arrayJoin(['1890-01-02 10:17:30', '1900-01-02 10:17:30', '1900-01-03 10:17:30', '1905-01-02 10:17:30', '1960-01-02 10:17:30', '1980-01-02 10:17:30']), 0, 'Asia/Kolkata') AS t);
SELECT toStartOfInterval(t, INTERVAL 7 MINUTE) AS a, toStartOfInterval(t, INTERVAL 420 SECOND) AS b, toStartOfInterval(t, INTERVAL 7 SECOND) AS c, toStartOfFiveMinutes(t) AS d, date_trunc('minute', t) AS e
FROM (SELECT toDateTime64(arrayJoin(['1890-01-02 10:17:30', '1900-01-02 10:17:30', '1900-01-03 10:17:30', '1905-01-02 10:17:30', '1960-01-02 10:17:30', '1980-01-02 10:17:30']), 0, 'America/New_York') AS t);
