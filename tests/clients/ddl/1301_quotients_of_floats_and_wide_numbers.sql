-- A whole quotient that its type does not hold is an error, also beside a wide number.
SELECT intDiv(toFloat32(2147483520), toInt128(1)) AS a, intDiv(9223372036854774784., toUInt256(1)) AS b, intDiv(toInt128(1), pow(2, -126)) AS c, intDivOrZero(toInt128(1), 0.) AS d;
SELECT intDiv(toFloat32(1e10), toInt128(3));
SELECT intDiv(toFloat32(-2147483648), toInt128(1));
SELECT intDivOrZero(1e20, toUInt128(3));
SELECT intDiv(toUInt128(1), pow(2, -127));
SELECT intDiv(toInt256(-1), pow(2, -255));
SELECT intDiv(toInt128(2), toFloat32(pow(2, -126)));
SELECT intDiv(1e30, toDecimal256(3, 1));
SELECT intDiv(toInt128(3), inf);
SELECT intDivOrZero(toInt128('-170141183460469231731687303715884105728'), -1.) AS a;
