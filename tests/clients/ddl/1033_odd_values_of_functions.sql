-- Constant tuples that hold NULL itself compare as NULL, also with decimals.
SELECT (1, NULL, toDecimal32(1.5, 1)) != (1, NULL, 2) AS a, (NULL, toDecimal32(1.5, 1)) = (NULL, 2) AS b, (NULL, 1.5) != (NULL, 2) AS c, (NULL, toDecimal32(1.5, 1)) != (NULL, toDecimal32(2, 1)) AS d;
SELECT (NULL::Nullable(UInt8), toDecimal32(1, 1)) != (NULL, 2) AS a, (NULL::Nullable(UInt8), toDecimal32(1, 1)) != (1, 2) AS b, (NULL, toDecimal32(1.5, 1)) = (1, 10000000000) AS c;
SELECT ((NULL, toDecimal32(1, 1)), 1) != ((NULL, 2), 1) AS a, ((NULL, 1), toDecimal32(1, 1)) != ((NULL, 1), 2) AS b;
SELECT (NULL, d) != (1, 2) AS a, (n, d) != (NULL, 2) AS b, t != (NULL, 2) AS c, t != (1, 2) AS e FROM (SELECT materialize(NULL::Nullable(UInt8)) AS n, materialize(toDecimal32(1, 1)) AS d, materialize((n, d)) AS t);

-- The day of the DateTime 0 west of Greenwich wraps.
SELECT dateDiff('day', a, b) AS c, age('day', a, b) AS d, dateDiff('day', b, a) AS e, age('day', b, a) AS f, dateDiff('week', a, b) AS g, dateDiff('month', a, b) AS h
FROM (SELECT toDateTime(arrayJoin([0, 17999, 18000]), 'America/New_York') AS a, toDateTime('2020-01-01 00:00:00', 'America/New_York') AS b);
SELECT dateDiff('day', toDateTime(0, 'America/New_York'), toDateTime64('2020-01-01 00:00:00', 3, 'America/New_York')) AS a, dateDiff('day', toDateTime64(0, 3, 'America/New_York'), toDateTime('2020-01-01 00:00:00', 'America/New_York')) AS b,
    dateDiff('day', toDateTime(0, 'UTC'), toDate('2020-01-01'), 'America/New_York') AS c, dateDiff('day', toDateTime(0, 'Asia/Tokyo'), toDateTime(4294967295, 'Asia/Tokyo')) AS d;
SELECT dateDiff('day', maxIf(t, 0), max(t)) AS a FROM (SELECT toDateTime('2020-01-01 00:00:00', 'America/New_York') + number AS t FROM numbers(2));

-- age compares fractions by groups of three digits that are not filled up, and before 1970 cuts towards it.
SELECT age('nanosecond', a, b) AS n, age('microsecond', a, b) AS u, age('millisecond', a, b) AS ms, age('second', a, b) AS s, age('minute', a, b) AS m, age('day', a, b) AS d, age('month', a, b) AS mo, age('second', b, a) AS back, dateDiff('millisecond', a, b) AS dd
FROM (SELECT arrayJoin([0, -86400, 1600000000]) AS z, toDateTime64(toDecimal128(z, 9) + toDecimal128('0.512345678', 9), 1, 'UTC') AS a,
    toDateTime64(toDecimal128(z + arrayJoin([0, 1, 86400]), 9) + toDecimal128(arrayJoin(['0.400100100', '0.512100900', '0.512345100']), 9), 3, 'UTC') AS b);
SELECT age('nanosecond', a, b) AS n, age('microsecond', a, b) AS u, age('millisecond', a, b) AS ms, age('second', a, b) AS s, age('minute', a, b) AS m, age('day', a, b) AS d, age('month', a, b) AS mo, age('second', b, a) AS back, dateDiff('millisecond', a, b) AS dd
FROM (SELECT arrayJoin([0, -86400, 1600000000]) AS z, toDateTime64(toDecimal128(z, 9) + toDecimal128('0.512345678', 9), 3, 'UTC') AS a,
    toDateTime64(toDecimal128(z + arrayJoin([0, 1, 86400]), 9) + toDecimal128(arrayJoin(['0.400100100', '0.512100900', '0.512345100']), 9), 2, 'UTC') AS b);
SELECT age('nanosecond', a, b) AS n, age('microsecond', a, b) AS u, age('millisecond', a, b) AS ms, age('second', a, b) AS s, age('minute', a, b) AS m, age('day', a, b) AS d, age('month', a, b) AS mo, age('second', b, a) AS back, dateDiff('millisecond', a, b) AS dd
FROM (SELECT arrayJoin([0, -86400, 1600000000]) AS z, toDateTime64(toDecimal128(z, 9) + toDecimal128('0.512345678', 9), 4, 'UTC') AS a,
    toDateTime64(toDecimal128(z + arrayJoin([0, 1, 86400]), 9) + toDecimal128(arrayJoin(['0.400100100', '0.512100900', '0.512345100']), 9), 6, 'UTC') AS b);
SELECT age('nanosecond', a, b) AS n, age('microsecond', a, b) AS u, age('millisecond', a, b) AS ms, age('second', a, b) AS s, age('minute', a, b) AS m, age('day', a, b) AS d, age('month', a, b) AS mo, age('second', b, a) AS back, dateDiff('millisecond', a, b) AS dd
FROM (SELECT arrayJoin([0, -86400, 1600000000]) AS z, toDateTime64(toDecimal128(z, 9) + toDecimal128('0.512345678', 9), 6, 'UTC') AS a,
    toDateTime64(toDecimal128(z + arrayJoin([0, 1, 86400]), 9) + toDecimal128(arrayJoin(['0.400100100', '0.512100900', '0.512345100']), 9), 6, 'UTC') AS b);
SELECT age('nanosecond', a, b) AS n, age('microsecond', a, b) AS u, age('millisecond', a, b) AS ms, age('second', a, b) AS s, age('minute', a, b) AS m, age('day', a, b) AS d, age('month', a, b) AS mo, age('second', b, a) AS back, dateDiff('millisecond', a, b) AS dd
FROM (SELECT arrayJoin([0, -86400, 1600000000]) AS z, toDateTime64(toDecimal128(z, 9) + toDecimal128('0.512345678', 9), 7, 'UTC') AS a,
    toDateTime64(toDecimal128(z + arrayJoin([0, 1, 86400]), 9) + toDecimal128(arrayJoin(['0.400100100', '0.512100900', '0.512345100']), 9), 9, 'UTC') AS b);
SELECT age('nanosecond', a, b) AS n, age('microsecond', a, b) AS u, age('millisecond', a, b) AS ms, age('second', a, b) AS s, age('minute', a, b) AS m, age('day', a, b) AS d, age('month', a, b) AS mo, age('second', b, a) AS back, dateDiff('millisecond', a, b) AS dd
FROM (SELECT arrayJoin([0, -86400, 1600000000]) AS z, toDateTime64(toDecimal128(z, 9) + toDecimal128('0.512345678', 9), 9, 'UTC') AS a,
    toDateTime64(toDecimal128(z + arrayJoin([0, 1, 86400]), 9) + toDecimal128(arrayJoin(['0.400100100', '0.512100900', '0.512345100']), 9), 5, 'UTC') AS b);

-- The product of decimals wraps in 128 bits.
SELECT arrayProduct([toDecimal64(1e9, 8), toDecimal64(1e9, 8), toDecimal64(1e9, 8)]) AS a, arrayProduct(arrayWithConstant(6, toDecimal32(1e4, 4))) AS b;
SELECT arrayProduct([toDecimal128('100000000000000000000', 0), toDecimal128('-100000000000000000000', 0)]) AS a, arrayProduct([toDecimal128(20, 19), toDecimal128(20, 19)]) AS b, arrayProduct([toDecimal128(2, 18), toDecimal128(3, 18)]) AS c;

-- A wide integer beside a Float32 is divided as one.
SELECT intDiv(toInt128(1000000007), toFloat32(3)) AS a, intDiv(toInt256(-1000000007), toFloat32(3)) AS b, intDiv(toFloat32(1000000007), toInt128(3)) AS c, intDiv(toInt128(1000000007), toFloat64(3)) AS d;
SELECT intDiv(x, toFloat32(1e19)) AS a, intDiv(x, toFloat32(1e18)) AS b, intDivOrZero(x, toFloat32(-1e19)) AS c, intDivOrZero(x, toFloat32(0)) AS d
FROM (SELECT toInt128(arrayJoin(['12345678901234567890123456789', '100000000000000000000000', '170141183460469231731687303715884105727'])) AS x);

-- cosineDistance of tuples with an element that may be NULL is NULL.
SELECT cosineDistance((1, toNullable(2)), (3, 4)) AS a, cosineDistance((1, 2), (3, toNullable(4))) AS b, cosineDistance((1, NULL), (1, 2)) AS c, cosineDistance((1, 2), (3, 4)) AS d, L2Distance((1, toNullable(2)), (3, 4)) AS e;
SELECT cosineDistance((number, toNullable(2)), (3, 4)) AS a, cosineDistance(toNullable((number, 2)), (3, 4)) AS b, cosineDistance(toNullable((number, toNullable(2))), (3, 4)) AS c FROM numbers(2);

-- Functions that hand on the name of a geometry.
SELECT toNullable(p) AS a, nullIf(p, p) AS b, nullIf(p, (1, 3)) AS c, defaultValueOfArgumentType(p) AS d, firstNonDefault(p, (1., 2.)) AS e, firstNonDefault(p, (1, 2)) AS f, firstNonDefault((1., 2.), p) AS g,
    defaultValueOfArgumentType([p]::Ring) AS h, firstNonDefault([p]::Ring) AS i FROM (SELECT materialize((1., 2.)::Point) AS p);
SELECT least(p, n) AS a, coalesce(p, n) AS b, firstNonDefault(p, n) AS c, toNullable(n) AS d FROM (SELECT materialize((1., 2.)::Point) AS p, materialize(CAST((1., 2.) AS Nullable(Point))) AS n);
SELECT if(number = 1, p, NULL) AS a, multiIf(number = 1, p, number = 2, p, NULL) AS c
FROM (SELECT number, materialize((1., 2.)::Point) AS p, materialize(CAST((1., 2.) AS Nullable(Point))) AS n FROM numbers(2));

-- Blanks at the very end of CSV belong to a text.
SELECT hex(a) AS x, hex(b) AS y FROM format(CSV, 'a String, b String', 'x ,y \nz , w \t');
SELECT hex(a) AS x, hex(b) AS y FROM format(CSV, 'a String, b String', 'x ,y \nz , w \n');
SELECT hex(b) AS y FROM format(CSV, 'a String, b Nullable(String)', 'x ,y \nz ,  ');
SELECT hex(b) AS y FROM format(CSV, 'a String, b LowCardinality(Nullable(String))', 'x ,w  ');
SELECT hex(b) AS y FROM format(CSV, 'a String, b FixedString(4)', 'x ,w  ');
SELECT hex(b) AS y FROM format(CSV, 'a String, b String', 'x ,"w"  ');
SELECT b FROM format(CSV, 'a String, b UInt8', 'x ,1  ');

-- ours: byteSize of states
SELECT byteSize(sumState(1)) AS a, byteSize([uniqState(1)]) AS b;
SELECT byteSize(sumSimpleState(1)) AS a;
