-- What is surely no constant is no zone, mode or message.
CREATE TABLE t (ts DateTime('UTC'), zone String, mode UInt8, port UInt16, monday UInt8 ALIAS 1) ENGINE = MergeTree ORDER BY ts;
INSERT INTO t VALUES ('2024-01-06 20:00:00', 'Asia/Tokyo', 0, 80);
SELECT toDayOfWeek(ts, mode) FROM t;
SELECT toStartOfWeek(ts, 0, zone) FROM t;
SELECT toLastDayOfWeek(ts, materialize(1)) FROM t;
SELECT dateDiff('day', ts, ts + 50000, zone) FROM t;
SELECT arrayMap(z -> age('day', ts, ts + 50000, z), ['UTC']) FROM t;
SELECT portRFC('http://a/', port) FROM t;
SELECT throwIf(0, zone) FROM t;
SELECT toDayOfWeek(ts, monday) AS a FROM t;
-- A wrong type is refused as that.
SELECT toDayOfWeek(ts, zone) FROM t;
