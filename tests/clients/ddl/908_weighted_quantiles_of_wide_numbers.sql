-- Weighted quantiles of numbers of 128 and 256 bits.
SELECT quantileExactWeighted(x, w), quantilesExactWeighted(0, 0.3, 1)(x, w), quantilesExactWeightedInterpolated(0, 0.3, 0.55, 1)(x, w) FROM (SELECT toInt128('100000000000000000000007') * (toInt8(number) - 3) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantilesInterpolatedWeighted(0, 0.3, 0.55, 0.65, 1)(x, w) FROM (SELECT toInt128('100000000000000000000007') * (toInt8(number) - 3) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantileExactWeighted(x, w), quantilesExactWeighted(0, 0.3, 1)(x, w), quantilesExactWeightedInterpolated(0, 0.3, 0.55, 1)(x, w) FROM (SELECT toUInt128(bitNot(toUInt128(number * 977))) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantilesInterpolatedWeighted(0, 0.3, 0.55, 0.65, 1)(x, w) FROM (SELECT toUInt128(bitNot(toUInt128(number * 977))) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantileExactWeighted(x, w), quantilesExactWeighted(0, 0.3, 1)(x, w), quantilesExactWeightedInterpolated(0, 0.3, 0.55, 1)(x, w) FROM (SELECT bitShiftLeft(toInt256(toInt8(number) - 3), 200) + 1 AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantilesInterpolatedWeighted(0, 0.3, 0.55, 0.65, 1)(x, w) FROM (SELECT bitShiftLeft(toInt256(toInt8(number) - 3), 200) + 1 AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantileExactWeighted(x, w), quantilesExactWeighted(0, 0.3, 1)(x, w), quantilesExactWeightedInterpolated(0, 0.3, 0.55, 1)(x, w) FROM (SELECT toUInt256(bitShiftLeft(toUInt256(number), 253) + 1) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantilesInterpolatedWeighted(0, 0.3, 0.55, 0.65, 1)(x, w) FROM (SELECT toUInt256(bitShiftLeft(toUInt256(number), 253) + 1) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantileExactWeighted(x, w), quantilesExactWeighted(0, 0.3, 1)(x, w), quantilesExactWeightedInterpolated(0, 0.3, 0.55, 1)(x, w) FROM (SELECT CAST(toDecimal256(number, 2) * 7 - toDecimal256('10.55', 2) AS Decimal(40, 2)) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantilesInterpolatedWeighted(0, 0.3, 0.55, 0.65, 1)(x, w) FROM (SELECT CAST(toDecimal256(number, 2) * 7 - toDecimal256('10.55', 2) AS Decimal(40, 2)) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantileExactWeighted(x, w), quantilesExactWeighted(0, 0.3, 1)(x, w), quantilesExactWeightedInterpolated(0, 0.3, 0.55, 1)(x, w) FROM (SELECT toDecimal256(number, 60) / 7 AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantilesInterpolatedWeighted(0, 0.3, 0.55, 0.65, 1)(x, w) FROM (SELECT toDecimal256(number, 60) / 7 AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantileExactWeighted(x, w), quantilesExactWeighted(0, 0.3, 1)(x, w), quantilesExactWeightedInterpolated(0, 0.3, 0.55, 1)(x, w) FROM (SELECT toInt128(bitShiftLeft(toUInt128(number), 125)) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantilesInterpolatedWeighted(0, 0.3, 0.55, 0.65, 1)(x, w) FROM (SELECT toInt128(bitShiftLeft(toUInt128(number), 125)) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantileExactWeighted(x, w), quantilesExactWeighted(0, 0.3, 1)(x, w), quantilesExactWeightedInterpolated(0, 0.3, 0.55, 1)(x, w) FROM (SELECT toUInt128(number * 7) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantilesInterpolatedWeighted(0, 0.3, 0.55, 0.65, 1)(x, w) FROM (SELECT toUInt128(number * 7) AS x, number % 3 + 1 AS w FROM numbers(7));
SELECT quantileExactWeighted(x, 1), quantilesExactWeighted(0.5)(x, 1), quantileExactWeightedInterpolated(x, 1), quantileInterpolatedWeighted(x, 1), quantileExactWeightedInterpolated(toDecimal256(x, 1), 1) FROM (SELECT toInt128(number) AS x FROM numbers(0));
SELECT quantileExactWeightedMerge(s), toTypeName(any(s)) FROM (SELECT quantileExactWeightedState(nullIf(toUInt256(number), 2), number) AS s FROM numbers(9) GROUP BY number % 2);
