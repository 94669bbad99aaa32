-- Minutes of zones that were no whole minutes from UTC.
SELECT toDateTime64('1910-01-01 10:20:00', 3, 'Europe/Moscow') + number * 13 AS t, date_trunc('minute', t) AS start FROM numbers(7);
SELECT date_trunc('minute', toDateTime64('1930-01-01 10:20:40', 3, 'Africa/Monrovia')) AS a, date_trunc('minute', toDateTime64('1960-01-01 10:20:40', 3, 'Europe/Moscow')) AS b;

SELECT arrayNormalizedGini([9007199254740993, 9007199254740992, 1], [5, 1, 2]) AS a, arrayNormalizedGini([-9007199254740992, -9007199254740993, 1], [5, 1, 2]) AS b;

SELECT x, formatReadableTimeDelta(x) AS text FROM (SELECT arrayJoin([9007199254740992, 9007199254740994, 9007199254740996, 12000000000000002]) AS x);

SELECT j, JSONExtract(j, 'Nullable(Int128)') AS a, JSONExtract(j, 'Nullable(UInt256)') AS b FROM (SELECT arrayJoin(['"1e30"', '"-1e30"', '"1e19"', '"1e39"', '"1e80"', '"1.5"', '"inf"']) AS j);

SELECT s, toIPv6OrNull(s) AS a, isIPv6String(s) AS b FROM (SELECT arrayJoin(['::ffff:01.2.3.4', '::1.02.003.0004', '::00001.2.3.4', '::0256.2.3.4', '1:2:3:4:5:6:01.2.3.4', '01.2.3.4']) AS s);

-- Rings whose ends differ in the last bit, or by more.
SELECT wkt(CAST([ring] AS Polygon)) AS a, svg(CAST(ring AS Ring)) AS b
FROM (SELECT [(x, x), (2 * x + 1, 0), (2 * x + 1, 2 * x + 1), (x, x + e)] AS ring FROM values('x Float64, e Float64', (0, 2.2e-16), (0, 2.3e-16), (1, 2.2e-16), (1, 4.4e-16), (1000, 1.2e-13), (1000, 2.2e-13)));
SELECT readWKTMultiPolygon('MULTIPOLYGON(((1 1,2 2,3 1,1 1)),())') AS a, readWKBPolygon(unhex('010300000000000000')) AS b, readWKBMultiPolygon(unhex('010600000001000000010300000000000000')) AS c;
SELECT wkt(readWKTMultiPolygon('MULTIPOLYGON(())')) AS a, hex(wkb(readWKBPolygon(unhex('010300000000000000')))) AS b, hex(wkb(readWKTMultiPolygon('MULTIPOLYGON(())'))) AS c;

-- Digits are seconds to `values`, not a day.
SELECT * FROM values('t Array(DateTime64(3)), u DateTime, v Nullable(DateTime64(3, \'Asia/Tokyo\'))', (['1.15'], '20200101', '123.456'), (['2020-01-01'], '2020-01-01 10:00:00', '2020-01-01 10:00:00.5'));
