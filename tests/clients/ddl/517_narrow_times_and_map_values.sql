-- Times that are cut and compared in 64 bits or fewer, at the ends of what these hold; values of one key; letters in blocks of sixteen.

CREATE TABLE times (k UInt8, nano DateTime64(9, 'UTC'), milli DateTime64(3, 'Asia/Kolkata'), whole DateTime('UTC')) ENGINE = MergeTree ORDER BY k;
INSERT INTO times VALUES (1, '1970-01-01 00:00:00', '1970-01-02 00:00:00.001', 0), (2, '2024-03-10 11:59:59.999999999', '2024-03-10 11:59:59.999', 1710071999), (3, '2024-03-10 12:00:00', '2024-03-10 12:00:00', 1710072000), (4, '2106-02-07 06:28:15.999999999', '2105-12-31 23:59:59.999', 4294967295);
SELECT k, toDateTime(nano), toStartOfMinute(nano), toStartOfFiveMinutes(nano), toStartOfHour(nano), toStartOfDay(nano), toStartOfInterval(nano, INTERVAL 7 SECOND) FROM times ORDER BY k;
SELECT k, toDateTime(milli), toStartOfMinute(milli), toStartOfHour(milli), toStartOfDay(milli), toStartOfInterval(milli, INTERVAL 20 MINUTE), toStartOfHour(nano, 'Europe/Berlin') FROM times ORDER BY k;
SELECT k, nano >= toDateTime(1710072000), toDateTime(1710071999) < nano, nano = whole, whole < milli, nano > milli, nano >= toDate('2024-03-10'), whole <= fromUnixTimestamp64Milli(1710071999500), whole < fromUnixTimestamp64Nano(4294967295000000001) FROM times ORDER BY k;
INSERT INTO times VALUES (5, '1969-12-31 23:59:58', '1969-12-31 23:59:58', 1), (6, '2106-02-07 06:28:16', '2200-01-01 00:00:00', 2);
SELECT k, toDateTime(nano), toDateTime(milli), nano < toDateTime(0), milli > whole FROM times ORDER BY k;

CREATE TABLE maps (k UInt32, m Map(LowCardinality(String), String)) ENGINE = MergeTree ORDER BY k;
INSERT INTO maps SELECT number, multiIf(number % 4 = 0, map(), number % 4 = 1, map('a', repeat('x', number % 20), 'b', 'y'), number % 4 = 2, map('b', toString(number), 'a', 'first', 'a', 'second'), map('c', 'z')) FROM numbers(300);
SELECT m['a'] AS a, count(), sum(k), max(m['b']), max(m['none']) FROM maps GROUP BY a ORDER BY a;
SELECT count(), sum(k) FROM maps WHERE m['a'] = 'first';
OPTIMIZE TABLE maps FINAL;
SELECT m['a'] AS a, count(), sum(k), max(m['b']), max(m['none']) FROM maps GROUP BY a ORDER BY a;

SELECT lower(s), upper(s), s ILIKE '%xYz%' FROM (SELECT right('@AZ[`az{ The Quick Brown Fox Jumps Over XyZ', number) AS s, number FROM numbers(44)) ORDER BY number;
