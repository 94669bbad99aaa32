-- Keys of a join have no common type before they cannot be compared.
CREATE TABLE texts (k String, d Decimal(9, 1)) ENGINE = Memory;
CREATE TABLE others (d Decimal(9, 1), w Decimal(76, 1), t DateTime64(3), c Time64(3)) ENGINE = Memory;
SELECT * FROM texts a JOIN others b ON a.k = b.d;
SELECT * FROM texts a JOIN others b ON a.k = b.w;
SELECT * FROM texts a LEFT JOIN others b ON b.t = a.k AND a.d = b.d;
SELECT * FROM texts a JOIN others b ON a.k = b.c OR a.d = b.d;
SELECT * FROM texts a JOIN others b ON toFixedString(a.k, 1) = b.d;
INSERT INTO texts VALUES ('a', 1);
INSERT INTO others VALUES (1, 1, 1, 1);
SELECT * FROM texts a JOIN others b ON a.k < b.d;
SELECT * FROM texts a JOIN others b ON a.k = a.d;

SELECT number FROM numbers(3) LIMIT toDate(1);
SELECT number FROM numbers(3) LIMIT toDateTime64(1, 3);
SELECT number FROM numbers(3) LIMIT CAST('a', 'Enum8(''a'' = 1)');
SELECT number FROM numbers(3) LIMIT INTERVAL 1 DAY;
SELECT number FROM numbers(3) LIMIT 1 OFFSET toIPv4(1);
SELECT number FROM numbers(3) LIMIT toDate(1) BY number;
SELECT number FROM numbers(3) LIMIT true OFFSET (SELECT 1);

SELECT * FROM dictionary(texts);

SELECT parseDateTime32BestEffort('2020-01-01 00:00:00', 3);
SELECT parseDateTime32BestEffortOrZero('2020-01-01 00:00:00', 0);
SELECT parseDateTime32BestEffortOrNull('2020-01-01 00:00:00', 3, 'UTC');
SELECT toDateTime32('2020-01-01 00:00:00', 3);
SELECT toDateTime32('2020-01-01 00:00:00', 3, 'UTC');
SELECT toDateTime32(NULL, 3), toDateTime32('2020-01-01 00:00:00', 'UTC'), parseDateTimeBestEffort('2020-01-01 00:00:00', 3);
SELECT toTimeZone(now(), 1);
SELECT toTimeZone(1, 1);
SELECT studentTTest('a', 1);
SELECT welchTTest(toDate(1), 1);
SELECT studentTTestOneSample('a', 1);
SELECT accurateCastOrNull((1, [1]), 'Tuple(Int8, Array(Int8))');
SELECT accurateCastOrNull((1, (1, map(1, 1))), 'Tuple(Int8, Tuple(Int8, Map(Int8, Int8)))');
SELECT accurateCastOrNull((1, 'a'), 'Tuple(Int8, LowCardinality(String))');
SELECT accurateCastOrNull((1, 'a'), 'Tuple(Int8, LowCardinality(Nullable(String)))');
