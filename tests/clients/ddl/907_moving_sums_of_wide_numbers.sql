-- Moving sums and means of numbers of 128 and 256 bits.
SELECT groupArrayMovingSum(x), groupArrayMovingSum(2)(x), groupArrayMovingAvg(x), groupArrayMovingAvg(3)(x) FROM (SELECT toInt128('100000000000000000000007') * (toInt8(number) - 3) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT groupArrayMovingSum(x), groupArrayMovingSum(2)(x), groupArrayMovingAvg(x), groupArrayMovingAvg(3)(x) FROM (SELECT toUInt128(bitNot(toUInt128(number * 977))) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT groupArrayMovingSum(x), groupArrayMovingSum(2)(x), groupArrayMovingAvg(x), groupArrayMovingAvg(3)(x) FROM (SELECT bitShiftLeft(toInt256(toInt8(number) - 3), 200) + 1 AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT groupArrayMovingSum(x), groupArrayMovingSum(2)(x), groupArrayMovingAvg(x), groupArrayMovingAvg(3)(x) FROM (SELECT toUInt256(bitShiftLeft(toUInt256(number), 253) + 1) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT groupArrayMovingSum(x), groupArrayMovingSum(2)(x), groupArrayMovingAvg(x), groupArrayMovingAvg(3)(x) FROM (SELECT CAST(toDecimal256(number, 2) * 7 - toDecimal256('10.55', 2) AS Decimal(40, 2)) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT groupArrayMovingSum(x), groupArrayMovingSum(2)(x), groupArrayMovingAvg(x), groupArrayMovingAvg(3)(x) FROM (SELECT toDecimal256(number, 60) / 7 AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT groupArrayMovingSum(x), groupArrayMovingSum(2)(x), groupArrayMovingAvg(x), groupArrayMovingAvg(3)(x) FROM (SELECT toInt128(bitShiftLeft(toUInt128(number), 125)) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT groupArrayMovingSum(x), groupArrayMovingSum(2)(x), groupArrayMovingAvg(x), groupArrayMovingAvg(3)(x) FROM (SELECT toUInt128(number * 7) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT groupArrayMovingSum(toInt128(number)), groupArrayMovingAvg(toDecimal256(number, 1)) FROM numbers(0);
SELECT groupArrayMovingSumMerge(2)(s) FROM (SELECT groupArrayMovingSumState(2)(nullIf(toUInt256(number), 2)) AS s FROM numbers(6) GROUP BY number % 2 ORDER BY number % 2);
