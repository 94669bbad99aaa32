-- Floats that ClickHouse makes by way of long doubles are rounded twice.
CREATE VIEW digits AS SELECT number, toString(cityHash64(number)) AS a, toString(cityHash64(number, 1)) AS b FROM numbers(8000);
SELECT d, sum(cityHash64(simpleJSONExtractFloat('"a":0.' || substring(a || b, 2, d), 'a'))) AS h FROM digits ARRAY JOIN [3, 6, 9, 15, 17, 19, 25] AS d GROUP BY d ORDER BY d;
SELECT sum(cityHash64(simpleJSONExtractFloat('"a":' || a || substring(b, 1, number % 20), 'a'))) AS whole, sum(cityHash64(simpleJSONExtractFloat('"a":0.' || repeat('0', number % 280) || a, 'a'))) AS small FROM digits;
SELECT sum(cityHash64(simpleJSONExtractFloat('"a":1e' || toString(number - 330), 'a'))) AS powers FROM numbers(645);
SELECT simpleJSONExtractFloat('"a":1e126', 'a') AS a, simpleJSONExtractFloat('"a":0e400', 'a') AS b, simpleJSONExtractFloat('"a":' || repeat('1', 330), 'a') AS c, simpleJSONExtractFloat('"a":0.' || repeat('0', 310) || '1234567890123456789', 'a') AS d;
SELECT sum(cityHash64(toFloat64(toInt256('-' || substring(a || b || a || b, 1, 15 + number % 60))))) AS whole, sum(cityHash64(toFloat64(toDecimal256(a || '.' || b, 50)))) AS wide, sum(cityHash64(toFloat64(toUInt128(substring(a || b, 1, 37))))) AS half FROM digits;
SELECT sum(cityHash64(toFloat64(toDecimal128('-' || a || '.' || b, 18)))) AS x, sum(cityHash64(toDecimal128('0.' || a || b, 37) * 1.)) AS y, sum(cityHash64(toFloat32(toDecimal128(a || '.' || b, 18)))) AS z FROM digits;
SELECT toFloat64(toUInt256(-1)) AS a, toFloat64(toUInt128(-1)) AS b, toFloat64(toInt256(0)) AS c, toFloat64(bitShiftLeft(toInt256(1), 255)) AS d;
-- And back, where a part of a float is 2^64.
SELECT p, toUInt256(pow(2, p)) AS a, toInt256(-pow(2, p)) AS b FROM (SELECT arrayJoin([64, 128, 192, 255, 256, 257, 320, 384]) AS p);
