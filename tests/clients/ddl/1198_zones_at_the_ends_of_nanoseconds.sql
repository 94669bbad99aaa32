-- A time that a zone would move beyond the nanoseconds that 64 bits hold stays at their end.
SELECT toUTCTimestamp(t, 'America/New_York') AS a, fromUTCTimestamp(t, 'Asia/Tokyo') AS b, toUTCTimestamp(t, 'Asia/Tokyo') AS c FROM (SELECT toDateTime64('2262-04-11 22:47:16.5', 9) AS t);
SELECT toUnixTimestamp64Nano(toUTCTimestamp(t, 'Asia/Tokyo')) AS a, toUnixTimestamp64Nano(fromUTCTimestamp(t, 'America/New_York')) AS b FROM (SELECT fromUnixTimestamp64Nano(-9223372036854775807) AS t);
