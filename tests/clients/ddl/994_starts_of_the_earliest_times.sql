-- A DateTime64(0) holds any Int64, also one whose minute or day begins before the least.
CREATE TABLE t (i Int64) ENGINE = Memory;
INSERT INTO t VALUES (-9223372036854775808), (-9223372036854775807), (9223372036854775807), (5);
WITH fromUnixTimestamp64Second(i) AS x SELECT toStartOfFiveMinutes(x), toStartOfHour(x), toStartOfDay(x), toMonday(x), toStartOfMonth(x), timeSlot(x) FROM t;
WITH fromUnixTimestamp64Second(i, 'Asia/Kolkata') AS x SELECT toStartOfMinute(x), toStartOfHour(x), toStartOfDay(x) FROM t SETTINGS enable_extended_results_for_datetime_functions = 1;
WITH fromUnixTimestamp64Second(i, 'America/New_York') AS x SELECT toStartOfInterval(x, INTERVAL 7 MINUTE), toStartOfInterval(x, INTERVAL 5 HOUR), toStartOfInterval(x, INTERVAL 2 WEEK) FROM t;
