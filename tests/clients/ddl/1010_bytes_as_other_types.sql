-- reinterpret to integers and decimals of 128 bits and more, and to arrays of these and of addresses.
SELECT reinterpret('abcdefghijklmnopqrstuvwxyz0123456', 'UInt128'), reinterpret(-5, 'Int256'), reinterpret(toInt128(-5), 'UInt256'), reinterpret('abcdefghijklmnopqrstuvwxyz', 'Decimal256(3)');
SELECT reinterpret(toDecimal256(3, 2), 'UInt128'), reinterpret(toUInt128(3), 'Decimal256(2)'), reinterpret(toUInt128(3), 'UUID'), reinterpret(toUInt128(3), 'Float64');
WITH repeat('abcdefghijklmnopqrstuvwxyz012345', number) AS s
SELECT reinterpret(s, 'Array(UInt128)'), reinterpret(s, 'Array(Int256)'), reinterpret(s, 'Array(Decimal64(2))'), reinterpret(s, 'Array(Decimal256(2))'), reinterpret(s, 'Array(IPv6)'), reinterpret(s, 'Array(IPv4)'),
    reinterpret(s, 'Array(UUID)'), reinterpret(s, 'Array(FixedString(8))'), reinterpret(s, 'Array(Date)') FROM numbers(3);
SELECT reinterpretAsUInt128(s), reinterpretAsUUID(s), reinterpretAsInt16(s), hex(reinterpretAsFixedString(reinterpretAsInt128(s))), reinterpretAsString(toLowCardinality(s))
    FROM (SELECT arrayJoin([NULL, '', 'a', unhex('ff0102030405060708090a0b0c0d0eff10')]) AS s);
SELECT reinterpret('a\0\0\0', 'Array(Time)'), reinterpret('ab\0\0\0\0\0\0', 'Array(Time64(3))'), reinterpret('a\0\0\0\0\0\0\0', 'Array(IntervalDay)');
SELECT reinterpret('abc', 'Array(UInt128)');

-- Zeros at the end of the longer part do not count, unless the other one has no bytes.
SELECT a, b, compareSubstrings(a, b, 0, 0, 5), compareSubstrings(a, b, 0, 0, 0), compareSubstrings(a, b, 3, 1, 2), compareSubstrings(toFixedString(a, 6), b, 0, 0, 5)
    FROM (SELECT arrayJoin(['', '\0', 'abc', 'abc\0', 'abc\0x', 'abc\xff', '\xff']) AS a) AS l CROSS JOIN (SELECT arrayJoin(['', 'a\0', 'abc', 'abc\0\0', '\xfe']) AS b) AS r ORDER BY a, b;
