-- An ALIAS column has the zone of its expression, and where it is converted that of the session: it had the server's.
CREATE TABLE z (t DateTime, h DateTime ALIAS toStartOfHour(t), g ALIAS t + 1, s DateTime ALIAS t, n DateTime ALIAS toUInt32(t), u DateTime ALIAS toTimeZone(t, 'Europe/Berlin'), l DateTime64(3) ALIAS t, d DateTime ALIAS toDate(t), hour ALIAS toHour(h), o Nullable(DateTime) ALIAS t, r Array(DateTime) ALIAS [t]) ENGINE = MergeTree ORDER BY t;
INSERT INTO z VALUES (1700000000);
SET session_timezone = 'Asia/Tokyo';
SELECT h, toHour(h), toDate(h), toString(h), toHour(g), toHour(s), hour FROM z;
SELECT toHour(n), toHour(u), toHour(l), toUInt32(d), toHour(o), toHour(r[1]) FROM z;
SELECT count() FROM z WHERE h = '2023-11-15 07:00:00';
SELECT toHour(h) FROM (SELECT h FROM z);
SELECT toHour(h) FROM z GROUP BY h;
