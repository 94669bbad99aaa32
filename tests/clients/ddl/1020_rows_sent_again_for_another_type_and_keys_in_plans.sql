-- Rows that are sent again after their column was widened are no repeat; EXPLAIN and DESCRIBE hide keys; zones of sums of times.
CREATE TABLE w (v UInt8) ORDER BY tuple() SETTINGS non_replicated_deduplication_window = 100;
INSERT INTO w SELECT 300 ORDER BY ALL;
INSERT INTO w SELECT 300 ORDER BY ALL;
ALTER TABLE w MODIFY COLUMN v UInt16 SETTINGS mutations_sync = 2;
INSERT INTO w SELECT 300 ORDER BY ALL;
SELECT * FROM w ORDER BY ALL;
CREATE VIEW v AS SELECT v FROM w WHERE encrypt('aes-128-ecb', toString(v), 'SEKRETSEKRETSEKR') != '';
SELECT countIf(explain LIKE '%SEKRET%') FROM (EXPLAIN SELECT * FROM v);
CREATE TABLE e (s String, t DateTime, u String TTL t + toIntervalDay(length(encrypt('aes-128-ecb', s, 'SEKRETSEKRETSEKR')))) ORDER BY s;
DESCRIBE e;
SELECT tuple() AS x FORMAT Parquet;
SELECT hex(formatRow('BSONEachRow', map(toFixedString('a', 3), 1) AS m));
CREATE TABLE s (t DateTime, u DateTime64(3)) ORDER BY t;
INSERT INTO s VALUES (1710000061, 1710000061);
SELECT t + toTime64('05:00:00', 3) AS x, toHour(x), toDate(x), toString(x) FROM s SETTINGS session_timezone = 'Asia/Kathmandu';
SELECT toHour(timeSeriesRange(u, u + 100, 10)[1]) FROM s SETTINGS session_timezone = 'Asia/Kathmandu';
SELECT toUInt32(toStartOfHour(toDateTime(63593070 + arrayJoin([3590, 3610, 3590]), 'Africa/Monrovia'))) AS a;
