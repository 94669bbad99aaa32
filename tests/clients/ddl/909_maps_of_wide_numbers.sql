-- Series and sums of maps with numbers of 128 and 256 bits.
SELECT mapPopulateSeries(map(toInt128(-1), toInt128(-5), toInt128(2), toInt128(1))) AS a, mapPopulateSeries(map(1, toUInt256(1), 3, toUInt256(2)), toInt128(5)) AS b;
SELECT mapPopulateSeries([toUInt128(3), toUInt128(1), toUInt128(3)], [5, 6, 4], number) AS a FROM numbers(5);
WITH bitShiftLeft(toUInt256(1), 255) AS half SELECT mapPopulateSeries([toUInt256(half - 1), toUInt256(half + 1), toUInt256(half + 1)], [half, half, toUInt256(1)]) AS a;
SELECT mapPopulateSeries([bitNot(toUInt256(2))], [1], bitNot(toUInt256(0))) AS a, mapPopulateSeries([bitNot(toUInt256(2)), toUInt256(1)], [1, 2], 2) AS b;
SELECT mapPopulateSeries(CAST(map() AS Map(Int256, UInt8)), 3) AS a, mapPopulateSeries(map(toInt8(-2), 1), toInt8(-3)) AS b, mapPopulateSeries([18446744073709551614], [1], 18446744073709551615) AS c;
SELECT mapPopulateSeries(map(toInt128(0), 1, toInt128('18446744073709551618'), 2));
SELECT mapPopulateSeries([toUInt256(0), bitNot(toUInt256(0))], [1, 2]);
SELECT mapPopulateSeries(map(1, 1), toInt128(300));
SELECT mapPopulateSeries(map(1, 1), 300);
SELECT mapPopulateSeries(map(toUInt128(1), 1), -1);
SELECT mapAdd(map(1, toDecimal128(1.25, 2)), map(1, CAST(1 AS Decimal(20, 2)), 0, CAST(-3 AS Decimal(20, 2)))) AS a;
SELECT mapSubtract(map('a', CAST(number AS Decimal(40, 2))), map('a', toDecimal256(1.5, 2), 'b', toDecimal256(1.5, 2))) AS a FROM numbers(3);
SELECT mapSubtract(([1], [toDecimal128(1, 2)]), ([1, 2], [toDecimal128(1.5, 2), toDecimal128(2, 2)])) AS a;
SELECT mapAdd(map(1, toDecimal128('60000000000000000000000000000000000000', 0)), map(1, toDecimal128('60000000000000000000000000000000000000', 0))) AS a;
SELECT mapAdd(map(1, toDecimal128(1, 2)), map(1, toDecimal128(1, 3)));
SELECT mapAdd(map(1, toDecimal128(1, 2)), map(1, toDecimal256(1, 2)));
SELECT mapAdd(map(1, toDecimal128(1, 2)), map(1, 1));
