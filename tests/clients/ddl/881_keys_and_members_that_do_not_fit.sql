-- What is sought must fit the type in which it is looked for: cut, it would be another value.
SELECT [toInt8(1)] IN (SELECT [18446744073709551615] UNION ALL SELECT [toUInt64(1)]), ['1'] IN (SELECT [1]), [('a', 1)] IN (SELECT map('a', 1));
SELECT [-1] IN (SELECT [18446744073709551615]);
SELECT [NULL, -1] IN (SELECT [NULL, 18446744073709551615]);
SELECT [1.5] IN (SELECT [toUInt64(1)]);
SELECT (1, [number + 0.5]) IN (SELECT 1, [toUInt64(1)]) FROM numbers(2);
SELECT [(1, 257)] IN (SELECT [(1, 1)]);
SELECT map(1, -1) IN (SELECT map(1, 18446744073709551615));
SELECT [NULL, 1.5] IN (SELECT [toUInt64(1)]);
SELECT accurateCast([NULL, 1], 'Array(UInt8)');
SELECT accurateCast((NULL, 1), 'Tuple(UInt8, UInt8)');
SELECT accurateCast(map(1, NULL), 'Map(UInt8, UInt8)');
-- Decimals are cut.
SELECT [toDecimal32(1.55, 2)] IN (SELECT [toDecimal32(1.5, 1)]), [toDecimal32(1.55, 2)] IN (SELECT [1]);

SELECT CAST('01:00:00', 'Time') IN (toTime64('01:00:00.5', 1));
SELECT toTime64('01:00:00.5', 1) IN (SELECT CAST('01:00:00', 'Time'));
SELECT CAST('01:00:00', 'Time') IN (SELECT toTime64('01:00:00.5', 1)), toTime64('01:00:00.0', 1) IN (CAST('01:00:00', 'Time'));

CREATE TABLE src (k UInt64, f Float32, w UInt128) ENGINE = Memory;
INSERT INTO src VALUES (1, 0.5, 1);
CREATE DICTIONARY by_k (k UInt64, f Float32, w UInt128) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE src)) LAYOUT(HASHED()) LIFETIME(0);
SELECT dictGetOrDefault(by_k, 'f', 2, 0.25), dictGetOrDefault(by_k, 'f', 2, nan), dictGetOrDefault(by_k, 'w', 2, 7), dictGet(by_k, 'f', toInt128(1));
SELECT dictGetOrDefault(by_k, 'f', 2, 0.1);
SELECT dictGetOrDefault(by_k, 'f', 2, 16777217);
SELECT dictGetOrDefault(by_k, 'w', 2, -1);
SELECT dictGet(by_k, 'f', toInt128('18446744073709551617'));
CREATE DICTIONARY by_f (k UInt64, f Float32) PRIMARY KEY f SOURCE(CLICKHOUSE(TABLE src)) LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0);
SELECT dictGet(by_f, 'k', 0.5), dictHas(by_f, 1);
SELECT dictGet(by_f, 'k', 0.1);
CREATE DICTIONARY by_w (k UInt64, w UInt128) PRIMARY KEY w SOURCE(CLICKHOUSE(TABLE src)) LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0);
SELECT dictGet(by_w, 'k', 1), dictGet(by_w, 'k', 1.);
SELECT dictGet(by_w, 'k', 1.5);
