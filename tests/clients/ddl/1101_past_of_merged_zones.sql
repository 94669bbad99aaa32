-- Zones that agree with another since 1970 have their own offsets before.
SELECT toInt64(toDateTime64('1930-06-01 12:00:00', 0, 'Europe/Amsterdam')) AS a, toInt64(toDateTime64('1960-06-01 12:00:00', 0, 'Europe/Oslo')) AS b,
    toInt64(toDateTime64('1947-06-01 12:00:00', 0, 'Europe/Stockholm')) AS c, toInt64(toDateTime64('1960-01-01 12:00:00', 0, 'Iceland')) AS d;
CREATE TABLE t (t DateTime64(0, 'UTC')) ENGINE = MergeTree ORDER BY t;
INSERT INTO t VALUES ('1905-03-01 12:00:00'), ('1946-07-01 23:30:00'), ('1965-04-25 00:59:59'), ('1965-04-25 01:00:00'), ('1969-12-31 23:59:59'), ('1970-01-01 00:00:00'), ('2020-07-01 12:00:00');
SELECT toString(t, 'Europe/Oslo') AS a, toString(t, 'Europe/Berlin') AS b, toString(t, 'Europe/Copenhagen') AS c, toString(t, 'Africa/Dar_es_Salaam') AS d,
    toString(t, 'Asia/Kuwait') AS e, toHour(t, 'Arctic/Longyearbyen') AS f FROM t ORDER BY t;
