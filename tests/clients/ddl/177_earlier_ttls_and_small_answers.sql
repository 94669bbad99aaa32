-- Rows from before a TTL that was not applied to them stay as long as they were to.
CREATE TABLE long (k UInt8, d DateTime('UTC'), s String) ENGINE = MergeTree ORDER BY k PARTITION BY k TTL d + INTERVAL 70 YEAR;
CREATE TABLE none (k UInt8, d DateTime('UTC')) ENGINE = MergeTree ORDER BY k PARTITION BY k;
INSERT INTO long VALUES (1, '2020-01-01 00:00:00', 'a'), (2, '2020-01-01 00:00:00', 'b');
INSERT INTO none VALUES (1, '2020-01-01 00:00:00'), (2, '2020-01-01 00:00:00'), (3, '2100-01-01 00:00:00');
OPTIMIZE TABLE long FINAL;
OPTIMIZE TABLE none FINAL;
ALTER TABLE long MODIFY TTL d + INTERVAL 1 DAY SETTINGS materialize_ttl_after_modify = 0;
ALTER TABLE none MODIFY TTL d + INTERVAL 1 DAY SETTINGS materialize_ttl_after_modify = 0;
SELECT sleep(2);
SELECT * FROM long ORDER BY k;
SELECT * FROM none ORDER BY k;
SHOW CREATE TABLE long;
DESCRIBE TABLE long;
INSERT INTO long VALUES (4, '2020-01-01 00:00:00', 'd'), (5, '2100-01-01 00:00:00', 'e');
OPTIMIZE TABLE long FINAL;
SELECT k FROM long ORDER BY k;
OPTIMIZE TABLE none PARTITION 1 FINAL;
SELECT k FROM none ORDER BY k;
ALTER TABLE long MODIFY TTL d + INTERVAL 2 DAY SETTINGS materialize_ttl_after_modify = 0;
ALTER TABLE long ADD COLUMN n UInt8 DEFAULT 7;
OPTIMIZE TABLE long FINAL;
SELECT k, s, n FROM long ORDER BY k;
CREATE TABLE other AS long;
-- ours: MATERIALIZE TTL
ALTER TABLE other ATTACH PARTITION 2 FROM long;
ALTER TABLE long MATERIALIZE TTL IN PARTITION 1;
SELECT k FROM long ORDER BY k;
ALTER TABLE long MATERIALIZE TTL;
INSERT INTO long VALUES (6, '2100-01-01 00:00:00', 'f', 8);
SELECT k, s, n FROM long ORDER BY k;
ALTER TABLE none MODIFY TTL d + INTERVAL 3 DAY;
SELECT k FROM none ORDER BY k;

-- The days of a TTL begin in the server's zone, whoever reads.
CREATE TABLE days (d Date, a String TTL toDateTime(d) + INTERVAL 25 HOUR, b String TTL d + INTERVAL 25 HOUR, c String TTL toStartOfDay(d) + 90000, e String TTL toDateTime(d, 'Asia/Tokyo') + INTERVAL 2 DAY) ENGINE = MergeTree ORDER BY d;
INSERT INTO days VALUES (today(), 'a', 'b', 'c', 'e'), ('2020-01-01', 'a', 'b', 'c', 'e');
OPTIMIZE TABLE days FINAL;
SELECT a, b, c, e FROM days ORDER BY d;
SELECT a, b, c, e FROM days ORDER BY d SETTINGS session_timezone = 'Pacific/Kiritimati';

-- Seconds beyond the years 0 to 9999 are kept; their day is the first or the last.
SELECT toInt64(x), toDate(x), toDate32(x) FROM values('x DateTime64(0, \'Asia/Tokyo\')', 300000000000, -70000000000, 253402300799, 1700000000, -5);
SELECT toInt64(x), toInt64(y[1]) FROM values('x Nullable(DateTime64(3)), y Array(DateTime64(1))', (-300000000000, [300000000000]), (NULL, [7]));
SELECT toUnixTimestamp64Milli(x) FROM values('x DateTime64(3)', toDecimal64('300000000000.5', 1), toDecimal64('1.25', 2));

-- A query's Nullable is converted before its NULL becomes the default.
CREATE TABLE taken (k UInt8, n UInt8 DEFAULT 5, d Date, e Enum8('a' = 1, 'b' = 2), f Enum8('a' = 1, 'b' = 2) DEFAULT 'b', u UUID, t DateTime('UTC'), l LowCardinality(String) DEFAULT 'l', s FixedString(2)) ENGINE = MergeTree ORDER BY k;
INSERT INTO taken (k, n, d, u, t, l, s) SELECT number, [NULL, '7', 'x'][number + 1], [NULL, '2020-01-01', 'x'][number + 1], [NULL, '00000000-0000-0000-0000-000000000001', 'x'][number + 1], [NULL, '2020-01-01 00:00:01', 'x'][number + 1], [NULL, '', 'x'][number + 1], [NULL, 'ab', 'abc'][number + 1] FROM numbers(3);
INSERT INTO taken (k, e, f) SELECT number + 3, toLowCardinality([NULL, 'b'][number + 1]), [NULL, 1][number + 1] FROM numbers(2);
INSERT INTO taken (k, e) SELECT 6, toNullable('x');
INSERT INTO taken (k, n) SELECT 7, 'x';
INSERT INTO taken (k, n) SELECT 8, toNullable('x') SETTINGS insert_null_as_default = 0;
SELECT * FROM taken ORDER BY k;
