-- Conversions that may fail leave some texts unread: none of those may be a value.
CREATE TABLE t (n UInt8, s String) ENGINE = MergeTree ORDER BY n;
INSERT INTO t SELECT arrayJoin(arrayEnumerate(all)) AS n, all[n] FROM (SELECT ['', 'word', '7', '+7', '-7', '--7', '+-7', '7 ', ' 7', '7ms', '1.5', '.5', '5.', '1e3', '1E-2', '1.2.3', 'inf', '-Infinity', 'nan', 'info', 'none', '0x10', '007', '18446744073709551615', '18446744073709551616', '7\0'] AS all);
SELECT s, toUInt64OrNull(s), toInt8OrNull(s), toInt64OrZero(s), toInt32OrDefault(s, toInt32(-1)), CAST(s, 'Nullable(Int16)') FROM t ORDER BY n;
SELECT s, toFloat64OrNull(s), toFloat32OrZero(s), accurateCastOrNull(s, 'Float64') FROM t ORDER BY n;
SELECT s, toDecimal64OrNull(s, 2), toDecimal32OrZero(s, 1) FROM t ORDER BY n;
SELECT s, accurateCastOrNull(s, 'Bool') FROM (SELECT arrayJoin(['true', 'no', '1', 'word']) AS s);
SELECT s, toDateOrNull(s), toDate32OrNull(s), toDateTimeOrNull(s, 'UTC'), toDateTime64OrNull(s, 3, 'UTC') FROM (SELECT arrayJoin(['word', '2026-03-01', '2026-03-01 10:00:00', 'x2026-03-01', 'Sun, 1 Mar 2026 10:00:00']) AS s);
SELECT CAST(materialize('Sun, 1 Mar 2026 10:00:00'), 'Nullable(DateTime(\'UTC\'))') AS t SETTINGS cast_string_to_date_time_mode = 'best_effort';
SELECT toUInt64(s) FROM t WHERE n = 2;
