-- A scalar subquery is Nullable, also where a function wants a constant.
SELECT toDecimal32('x', toNullable(2)), toDecimal64(materialize('1.5'), toNullable(2)), toDecimal128(number, (SELECT 3)) AS c FROM numbers(2);
SELECT toDecimal32(1e20, toNullable(2));
SELECT toTime64('12:00:01.5', toNullable(2));
SELECT toTime64('x', toNullable(2));
SELECT LpNorm((3, 4), (SELECT 2)) AS a, LpNormalize((3, 4), (SELECT 1)) AS b, LpNormalize([3, 4], (SELECT 1)) AS c, LpDistance([1, 2], [4, 6], toNullable(1)) AS d;
SELECT tumbleStart(toDateTime(100000, 'UTC'), INTERVAL (SELECT 1) DAY) AS a, hop(toDateTime(1000000, 'UTC'), toNullable(INTERVAL 1 DAY), INTERVAL 2 DAY) AS b;
SELECT tumble(nullIf(toDateTime(number, 'UTC'), toDateTime(1, 'UTC')), INTERVAL 1 DAY) AS w, tumbleEnd(w) FROM numbers(2);
SELECT hop(toDateTime(1000000), INTERVAL 1 DAY, INTERVAL 2 DAY, NULL);
SELECT addInterval(toNullable(INTERVAL 1 DAY), INTERVAL 1 MONTH), addTupleOfIntervals(toDate(1), toNullable((INTERVAL 1 DAY, INTERVAL 1 MONTH)));
-- What cannot be NULL is made of the default in its place.
SELECT bitmapToArray(subBitmap(bitmapBuild([1, 2, 3]), nullIf(number, 1), 2)), bitmapToArray(bitmapSubsetLimit(bitmapBuild([1, 2, 3]), 1, nullIf(2, 2))) FROM numbers(3);
SELECT readWKTRing(toNullable('POLYGON ((0 0, 3 0, 3 3, 0 0))'));
SELECT readWKTRing(materialize(CAST(NULL AS Nullable(String))));
SELECT tumbleStart(toDateTime(100000, 'UTC'), INTERVAL (SELECT 1 WHERE 0) DAY) AS a, tumble(toDateTime(number, 'UTC'), INTERVAL (SELECT 1 WHERE 0) HOUR) AS b FROM numbers(1);
