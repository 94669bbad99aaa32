-- A part of a complex key that is not Nullable takes no NULL, and so the value is not Nullable.
CREATE TABLE pairs (k UInt64, s String, v String) ENGINE = Memory;
INSERT INTO pairs VALUES (1, 'a', 'x');
CREATE DICTIONARY d (k UInt64, s String, v String) PRIMARY KEY k, s SOURCE(CLICKHOUSE(TABLE 'pairs' DB 'ddl')) LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0);
SELECT dictGet('d', 'v', (nullIf(number, 5), 'a')) AS a, dictGetOrDefault('d', 'v', (nullIf(number, 5), 'a'), 'q') AS b, dictHas('d', (nullIf(number, 5), 'a')) AS c FROM numbers(2);
SELECT dictGet('d', 'v', (1, toLowCardinality(toNullable(materialize('a'))))) AS a;
SELECT dictGet('d', 'v', (nullIf(number, 0), 'a')) FROM numbers(2);
SELECT if(n IS NULL, 'no', dictGet('d', 'v', (n, 'a'))) AS a FROM (SELECT nullIf(number, 0) AS n FROM numbers(2));
CREATE VIEW v AS SELECT dictGet('ddl.d', 'v', (nullIf(number, 5), 'a')) AS a FROM numbers(2);
SELECT * FROM v;

-- An open end of a range is the least or the greatest value of its bits.
CREATE TABLE open (k UInt64, a Nullable(Int8), b Nullable(Int8), v UInt8) ENGINE = Memory;
INSERT INTO open VALUES (1, NULL, NULL, 4);
CREATE DICTIONARY days (k UInt64, a Nullable(Date32), b Nullable(Date32), v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'open' DB 'ddl')) LAYOUT(RANGE_HASHED()) RANGE(MIN a MAX b) LIFETIME(0);
SELECT *, dictGet('days', 'v', 1, toDate32('1950-01-01')) AS found FROM days;
CREATE DICTIONARY times (k UInt64, a Nullable(DateTime64(3, 'UTC')), b Nullable(DateTime64(3, 'UTC')), v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'open' DB 'ddl')) LAYOUT(RANGE_HASHED()) RANGE(MIN a MAX b) LIFETIME(0);
SELECT *, dictGet('times', 'v', 1, toDateTime64('1950-01-01 00:00:00', 3, 'UTC')) AS found FROM times;
CREATE DICTIONARY members (k UInt64, a Nullable(Enum8('a' = 1)), b Nullable(Enum8('a' = 1)), v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'open' DB 'ddl')) LAYOUT(RANGE_HASHED()) RANGE(MIN a MAX b) LIFETIME(0);
SELECT toInt8(a), toInt8(b), toTypeName(a) FROM members;
