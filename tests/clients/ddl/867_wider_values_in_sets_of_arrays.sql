-- Inside of an array or a tuple a Date32 beyond Date is no Date, and 2 is not true.
WITH toDate32('2199-06-06') AS far SELECT [far] IN (SELECT [toDate(far)]), (far, 1) IN (SELECT (toDate(far), 1)), [(far, 1)] NOT IN (SELECT [(toDate(far), toUInt16(1))]);
WITH toDate32('2020-01-01') AS near SELECT [near] IN (SELECT [toDate(near)]), (near, 1) IN (SELECT (toDate(near), toUInt16(1))), [near, NULL] IN (SELECT [toDate(near), NULL]);
SELECT [2] IN (SELECT [true]), (2, 1) IN (SELECT (true, 1)), ((2, 1), 1) IN (SELECT (true, 1), 1), [toNullable(2)] IN (SELECT [toNullable(true)]);
SELECT [1] IN (SELECT [true]), (0, 1) IN (SELECT (false, 1)), 2 IN (SELECT true), [toUInt16(2)] IN (SELECT [true]), [true] IN (SELECT [2]);
WITH toDate32('2199-06-06') AS far SELECT map(1, far) IN (SELECT map(1, toDate(far))), map(1, 1) IN (SELECT map(1, true)), map(1, 2) IN (SELECT map(1, true));
