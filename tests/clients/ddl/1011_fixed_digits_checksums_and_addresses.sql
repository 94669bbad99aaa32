-- Floats with a fixed number of digits, the checksums of texts of every short length, addresses as texts, and decimals of a FixedString.
SELECT toDecimalString(x, 0), toDecimalString(x, 2), toDecimalString(x, 18), toDecimalString(x, 19) FROM (SELECT arrayJoin([0, 0.5, -0.5, 1.125, -2.5, 0.005, 9.995, 99.5, 1e-30, -1e-30, 5e-324, 4503599627370495.5, 4503599627370497, 1e22]) AS x);
SELECT formatReadableSize(x), formatReadableQuantity(x), formatReadableDecimalSize(x, 0), formatReadableSize(x, 20) FROM (SELECT arrayJoin([0, -0.001, 0.125, 1152, 999.995, 1023.999, 2500, 1e40, nan, inf]) AS x);
SELECT sum(cityHash64(formatReadableSize(intHash32(number)), toDecimalString((number - 5000) / 128, 3))) FROM numbers(10000);
SELECT CRC32(s), CRC32IEEE(s), CRC64(s), sparseGramsHashes(s, 3, 20), ngramDistance(s, 'The quick'), ngramDistanceUTF8(s, 'quick'), ngramSimHash(s) FROM (SELECT left('The quick brown fox jumps', number) AS s FROM numbers(26));
SELECT number % 20 AS g, groupUniqArray(left('The quick brown fox jumps', number % 27)), groupUniqArray(number), groupUniqArray(toUInt8(number * 7)) FROM numbers(400) WHERE intDiv(number, 20) <= g GROUP BY g ORDER BY g;
SELECT toIPv4(n), IPv4NumToString(n), IPv6NumToString(toFixedString(unhex(repeat(lpad(hex(n), 8, '0'), 4)), 16)) FROM (SELECT toUInt32(arrayJoin([0, 1, 0x09630A64, 0x640A0900, 0x000F0010, 0x00FF0100, 0x0FFF1000, 0xFFFFFFFF])) AS n);
SELECT formatDateTime(t, '%f'), formatDateTimeInJodaSyntax(t, 'S SSSS SSSSSSSSS') FROM (SELECT toDateTime64('2024-01-01 00:00:00.012', 3, 'UTC') AS t);
SELECT formatDateTime(t, '%f'), formatDateTimeInJodaSyntax(t, 'S SSSS SSSSSSSSS'), formatDateTimeInJodaSyntax(toDateTime(t), 'SSS') FROM (SELECT toDateTime64('2024-01-01 00:00:00.001234567', 9, 'UTC') AS t);
SELECT toDecimal32(f, 1), toDecimal32(toNullable(f), 1), toDecimal64(f, toNullable(1)), toDecimal256(toLowCardinality(toNullable(f)), 1), CAST(f, 'Nullable(Decimal(9, 1))') FROM (SELECT toFixedString(arrayJoin(['42', '4.25']), 4) AS f);
