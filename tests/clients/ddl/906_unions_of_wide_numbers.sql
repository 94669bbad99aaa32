-- The order of unions of numbers of more than 64 bits.
SELECT arrayUnion(arrayMap(n -> toInt128(toInt8(n - 3)), range(number * 20)), [toInt128(2), NULL]) AS a FROM numbers(4);
SELECT arraySymmetricDifference(arrayMap(n -> toInt128(bitShiftLeft(toUInt256(cityHash64(n)), 190) + bitShiftLeft(toUInt256(cityHash64(n, 1)), 100) + cityHash64(n, 2)), range(12)), [toInt128(bitShiftLeft(toUInt256(cityHash64(1)), 190) + bitShiftLeft(toUInt256(cityHash64(1, 1)), 100) + cityHash64(1, 2)), toInt128(0)]) AS a;
SELECT arrayUnion(arrayMap(n -> toUInt128(toInt8(n - 3)), range(number * 20)), [toUInt128(2), NULL]) AS a FROM numbers(4);
SELECT arraySymmetricDifference(arrayMap(n -> toUInt128(bitShiftLeft(toUInt256(cityHash64(n)), 190) + bitShiftLeft(toUInt256(cityHash64(n, 1)), 100) + cityHash64(n, 2)), range(12)), [toUInt128(bitShiftLeft(toUInt256(cityHash64(1)), 190) + bitShiftLeft(toUInt256(cityHash64(1, 1)), 100) + cityHash64(1, 2)), toUInt128(0)]) AS a;
SELECT arrayUnion(arrayMap(n -> toInt256(toInt8(n - 3)), range(number * 20)), [toInt256(2), NULL]) AS a FROM numbers(4);
SELECT arraySymmetricDifference(arrayMap(n -> toInt256(bitShiftLeft(toUInt256(cityHash64(n)), 190) + bitShiftLeft(toUInt256(cityHash64(n, 1)), 100) + cityHash64(n, 2)), range(12)), [toInt256(bitShiftLeft(toUInt256(cityHash64(1)), 190) + bitShiftLeft(toUInt256(cityHash64(1, 1)), 100) + cityHash64(1, 2)), toInt256(0)]) AS a;
SELECT arrayUnion(arrayMap(n -> toUInt256(toInt8(n - 3)), range(number * 20)), [toUInt256(2), NULL]) AS a FROM numbers(4);
SELECT arraySymmetricDifference(arrayMap(n -> toUInt256(bitShiftLeft(toUInt256(cityHash64(n)), 190) + bitShiftLeft(toUInt256(cityHash64(n, 1)), 100) + cityHash64(n, 2)), range(12)), [toUInt256(bitShiftLeft(toUInt256(cityHash64(1)), 190) + bitShiftLeft(toUInt256(cityHash64(1, 1)), 100) + cityHash64(1, 2)), toUInt256(0)]) AS a;
SELECT arrayUnion(arrayMap(n -> toDecimal128(n, 25) - 5, range(40)), [toDecimal128(1, 25)]) AS a;
SELECT arrayUnion(arrayMap(n -> toDecimal256(n, 65) - 5, range(40)), [toDecimal256(1, 65)]) AS a;
SELECT arrayUnion(arrayMap(n -> CAST(n AS Decimal(20, 2)) - 5, range(9))) AS a, arrayUnion([toUInt64(1), 5], [toInt128(-1)]) AS b;
