-- A zone, a mode or a message needs to be a constant in each block only.
CREATE TABLE t (ts DateTime('UTC'), own String, monday UInt8) ENGINE = Memory;
INSERT INTO t VALUES ('2024-01-06 20:00:00', 'UTC', 0), ('2024-01-07 20:00:00', 'UTC', 1);
-- unordered
SELECT ts, zone, toStartOfWeek(ts, mode, zone) AS a, toLastDayOfWeek(ts, mode, zone) AS b, toDayOfWeek(ts, mode, zone) AS c
FROM (SELECT ts, 'Asia/Tokyo' AS zone, 1 AS mode FROM t UNION ALL SELECT ts + 7200, 'Asia/Tokyo', 1 FROM t);
-- unordered
SELECT ts, zone, dateDiff('day', ts, ts + 18000, zone) AS a, age('day', ts, ts + 90000, zone) AS b, throwIf(mode > 1, zone) AS c
FROM (SELECT ts, 'Asia/Tokyo' AS zone, 1 AS mode FROM t UNION ALL SELECT ts + 7200, 'Asia/Tokyo', 1 FROM t);
SELECT toStartOfWeek(ts, mode) AS a FROM (SELECT DISTINCT ts, 1 AS mode FROM t) ORDER BY a;
SELECT toStartOfWeek(ts, coalesce(1, monday), ifNull('Asia/Tokyo', own)) AS a, toDayOfWeek(ts, 0, multiIf(0, own, 1, 'Asia/Tokyo', own)) AS b FROM t ORDER BY ts;
SELECT toDayOfWeek(ts, identity(1)) AS a, portRFC(own, identity(toUInt16(80))) AS b, toDayOfWeek(ts, 0, if(monday, 'UTC', 'UTC')) AS c FROM t ORDER BY ts;
