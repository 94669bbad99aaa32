-- A constant Float32 is sought among decimals with the digits that it has in 64 bits.
SELECT toDecimal32(0.1, 1) IN (toFloat32(0.1)) AS a, toDecimal32(0.5, 1) IN (toFloat32(0.5)) AS b, toDecimal64(0.1, 10) IN (toFloat32(0.1), toFloat32(0.2)) AS c, materialize(toDecimal32(0.7, 1)) IN [toFloat32(0.7)] AS d, toDecimal32(0.1, 1) IN (SELECT toFloat32(0.1)) AS e, toDecimal256(0.5, 1) IN (toFloat32(0.5)) AS f;
-- The offsets of a frame over a Bool are Bools.
SELECT b, count() OVER (ORDER BY b RANGE BETWEEN 2 FOLLOWING AND 3 FOLLOWING) AS x, count() OVER (ORDER BY toNullable(b) RANGE BETWEEN 3 PRECEDING AND 2 PRECEDING) AS y, count() OVER (ORDER BY b RANGE 300 PRECEDING) AS z FROM (SELECT toBool(number % 2) AS b FROM numbers(3)) ORDER BY b;
-- A whole number of JSON beyond its type is read as a float.
SELECT s, JSONExtractInt(s) AS a, JSONExtract(s, 'Nullable(Int64)') AS b, JSONExtract(s, 'Nullable(UInt64)') AS c, JSONExtract(s, 'Nullable(Int8)') AS d FROM (SELECT arrayJoin(['-9223372036854775809', '"-9223372036854775809"', '-9223372036854779900', '"9223372036854775808"', '"18446744073709551616"', '"-129"', '""']) AS s);
