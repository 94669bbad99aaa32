-- The mean of two wide integers of one type does not wrap, nor does that of decimals of 38 digits.
SELECT midpoint(toUInt256(-1), toUInt256(-3)) AS a, avg2(toUInt256(-1), toUInt256(5)) AS b, midpoint(materialize(toUInt256(-1)), toUInt256(4)) AS c, midpoint(toUInt128(-1), toUInt128(-3)) AS d;
SELECT midpoint(toUInt256(-1), 5) AS a, midpoint(toNullable(toUInt256(-1)), toUInt256(5)) AS b, midpoint(toUInt256(-1), toUInt256(5), toUInt256(7)) AS c;
WITH toInt256(bitShiftRight(toUInt256(-1), 1)) AS m SELECT midpoint(m, m - 3) AS a, midpoint(-m, 3 - m) AS b, midpoint(-m - 1, -m - 1) AS c, midpoint(m, -m - 1) AS d;
SELECT midpoint(toInt256(-3), toInt256(0)) AS a, midpoint(toInt256(-3), toInt256(6)) AS b, midpoint(toInt128(-3), toInt128(-4)) AS c;
WITH toDecimal128('99999999999999999999999999999999999999', 0) AS m SELECT midpoint(m, m) AS a, midpoint(m, m, m) AS b, midpoint(-m, -m, NULL) AS c;
SELECT midpoint(toDecimal32(-1.5, 1), toDecimal32(0.2, 1)) AS a, midpoint(nullIf(toDecimal64(number, 2), 1), toDecimal32(0.5, 1)) AS b FROM numbers(3);
