-- The result of -SimpleState is in the session's zone, unless its type names one.

CREATE TABLE s (t DateTime, p Nullable(DateTime64(3)), z DateTime('Europe/Berlin')) ENGINE = MergeTree ORDER BY t;
INSERT INTO s VALUES ('2023-11-14 22:13:20', '2023-11-14 22:13:20.5', '2023-11-14 22:13:20');
SET session_timezone = 'Asia/Tokyo';
SELECT toHour(maxSimpleState(t)), toString(maxSimpleState(t)), toHour(max(t)), maxSimpleState(t), toHour(anySimpleState(t)) FROM s;
SELECT toHour(minSimpleState(p)), toDate(anyLastSimpleState(p)), toHour(maxSimpleState(z)), toHour(groupArrayArraySimpleState([t])[1]) FROM s;
SELECT toHour(maxSimpleState(t) OVER ()) FROM s;
SELECT toHour(m) FROM (SELECT maxSimpleState(t) AS m FROM s GROUP BY z);
