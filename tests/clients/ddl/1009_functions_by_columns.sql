-- Functions that work on whole columns, where they made a value of each row.
CREATE TABLE t (n UInt8, s String, needles Array(String), coded Array(LowCardinality(String))) ENGINE = Memory;
INSERT INTO t SELECT number, ['', 'Grüße aus Köln', 'GRÜSSE', repeat('ab', 40) || 'Köln', 'a\xff'][number % 5 + 1], arraySlice(['', 'KÖLN', 'öln', '\xff', 'grü', 'ab'], number % 7 + 1, number % 4) AS needles, needles FROM numbers(28);
SELECT multiSearchAny(s, needles), multiSearchAnyCaseInsensitive(s, coded), multiSearchFirstIndex(s, coded), multiSearchAllPositions(s, needles), multiSearchAllPositionsCaseInsensitive(s, needles) FROM t;
SELECT multiSearchAllPositionsUTF8(s, coded), multiSearchFirstPositionCaseInsensitiveUTF8(s, needles) FROM t WHERE isValidUTF8(s) AND NOT has(needles, '\xff');
SELECT firstNonDefault(n % 2, n % 3, 7), firstNonDefault([0., -0., nan][n % 3 + 1], 5.), firstNonDefault(s, 'none'), firstNonDefault(toDecimal64(n % 2, 2), toDecimal32(n, 1)),
    firstNonDefault(toDate(n % 2), toDate(9)), firstNonDefault(toDate32(n % 2), toDate32(9)), firstNonDefault(toDateTime64(n % 2, 3, 'UTC'), toDateTime64(9, 3, 'UTC')), firstNonDefault(toBool(n % 2), false),
    firstNonDefault(reinterpretAsUUID(toUInt128(n % 2)), reinterpretAsUUID(toUInt128(3))), firstNonDefault(toDecimal256(n % 2, 2), toDecimal256(3, 2)), firstNonDefault(nullIf(n % 3, 1), 9) FROM t LIMIT 6;
SELECT IPv4CIDRToRange(toIPv4('10.1.2.3'), toUInt8(n * 3)), IPv6CIDRToRange(toIPv6('2001:db8::1:ffff'), toUInt8(n * 9)), IPv4CIDRToRange(toIPv4(n), nullIf(n, 1)) FROM t;
SELECT bitmaskToList(toInt8(-n)), bitmaskToList(-toInt64(n)), bitmaskToList(bitShiftLeft(toUInt128(7), 125)), bitmaskToList(bitShiftLeft(toInt256(n + 7), 125)) FROM t LIMIT 3;
