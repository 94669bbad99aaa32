-- A TTL that reads nothing but times may fail for a row too.
CREATE TABLE u (k UInt8, d DateTime, e DateTime) ENGINE = MergeTree ORDER BY k TTL d + toIntervalDay(intDiv(10, e - d));
INSERT INTO u VALUES (1, '2100-01-01 00:00:00', '2100-01-01 00:00:00');
INSERT INTO u VALUES (2, '2100-01-01 00:00:00', '2100-01-01 00:00:05');
OPTIMIZE TABLE u FINAL;
SELECT * FROM u;

-- Behind an element by which parts are dropped, and of a column.
CREATE TABLE v (k UInt8, d DateTime, e DateTime) ENGINE = MergeTree ORDER BY k TTL d + INTERVAL 1 YEAR, d + INTERVAL 1 DAY WHERE intDiv(10, e - d) > 1;
INSERT INTO v VALUES (1, '2100-01-01 00:00:00', '2100-01-01 00:00:00');
SELECT count() FROM v;
CREATE TABLE w (k UInt8, d DateTime, e DateTime, s String TTL d + toIntervalDay(intDiv(10, e - d))) ENGINE = MergeTree ORDER BY k TTL d + INTERVAL 1 YEAR;
INSERT INTO w VALUES (1, '2100-01-01 00:00:00', '2100-01-01 00:00:00', 'a');
SELECT count() FROM w;
