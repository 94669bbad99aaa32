-- Functions with a grammar or a search of their own, over all short inputs of a few signs.
CREATE VIEW events AS SELECT number AS walk, t, intDiv(number, toUInt64(pow(3, t))) % 3 AS e FROM numbers(729) ARRAY JOIN range(6) AS t;
SELECT walk, sequenceMatchEvents('(?1)(?2)(?3)')(t, e = 0, e = 1, e = 2), sequenceMatchEvents('(?1)(?1)(?2)')(t, e = 0, e = 1, e = 2),
    sequenceMatchEvents('(?1).(?2)(?3)')(t, e = 0, e = 1, e = 2), sequenceMatchEvents('(?1).*(?2)(?3)(?1)')(t, e = 0, e = 1, e = 2),
    sequenceMatchEvents('(?1)(?t>1)(?2)(?3)')(t, e = 0, e = 1, e = 2), sequenceMatchEvents('(?1)(?2)(?t<=2)(?3)')(t, e = 0, e = 1, e = 2)
FROM events GROUP BY walk ORDER BY walk;

SELECT arrayJoin(['path=C:\\xampp user=bob', 'p=a\\x4g u=1', 'p="C:\\xyz\\a b" u=1', 'u=1 p=a\\x4', 'k\\xzz=1 u=2']) AS s,
    mapApply((k, v) -> (hex(k), hex(v)), extractKeyValuePairsWithEscaping(s, '=', ' '));

SELECT arrayJoin(['{"a":null,"a":"x"}', '{"a":"x","a":2,"a":3}', '{"a":1,"a":null}', '{"a":["x"],"a":[1]}']) AS j, JSONExtract(j, 'Tuple(a String)'),
    JSONExtract(j, 'Tuple(a UInt8)'), JSONExtract(j, 'Tuple(a Nullable(UInt8))'), JSONExtract(j, 'Tuple(a Array(UInt8))');

SELECT arrayJoin([' 7|', ' 07|', '  7|', ' 27|', '012|', ' |']) AS s, parseDateTimeOrNull(s, '%e|');
SELECT arrayJoin(['1|', '12|', '123|']) AS s, parseDateTime64InJodaSyntaxOrNull(s, 'S|'), parseDateTimeInJodaSyntaxOrNull(s, 'S|');
SELECT arrayJoin(['+12|', '+123|', '+1234|', '+123', '+1234', '+001002|']) AS s, parseDateTime64InJodaSyntaxOrNull(s, 'Z|'),
    parseDateTime64InJodaSyntaxOrNull(s, 'ZZZ|'), parseDateTime64InJodaSyntaxOrNull(s, 'Z');
SELECT arrayJoin(['9', '09', '123', '+24']) AS s, parseDateTime64InJodaSyntaxOrNull(s, 'yy'), parseDateTimeInJodaSyntaxOrNull(s, 'yy');

-- Days that have no midnight.
WITH toDateTime('2020-01-01 00:00:00', 'America/Santiago') AS origin, origin + number * 86400 + 43200 AS t
SELECT groupArray(toStartOfInterval(t, INTERVAL 1 DAY, origin)), groupArray(toStartOfInterval(t, INTERVAL 1 WEEK, origin)) FROM numbers(2000);
WITH toDateTime('2020-03-29 12:00:00', 'Asia/Beirut') AS origin, origin + number * 86400 AS t
SELECT groupArray(toStartOfInterval(t, INTERVAL 1 DAY, origin)), groupArray(toStartOfInterval(t, INTERVAL 1 MONTH, origin)) FROM numbers(2000);

WITH ['.', '1', 'e', '$', 'b', '''', ' '] AS signs, arrayStringConcat(arrayMap(i -> signs[intDiv(number, toUInt64(pow(8, i))) % 8], range(4))) AS s
SELECT DISTINCT s, normalizeQuery(s) FROM numbers(4096) ORDER BY s;

SELECT sum(cityHash64(toString(simpleJSONExtractFloat('{"a":' || toString(number / 100) || '}', 'a')))) FROM numbers(10000);
SELECT arrayJoin(['1.14', '"-1.14"', '24e-5', '1.14E+3', '5e-324', '1e-323', '0.001e310', '0e400', '1e00002', '1e', '-e', '.5', '5.', '+1', '-inf', 'nan',
    '0000000000000000000000012', '123456789012345678901234', '0.00000000000000000000123', '0.1234567890123456789012', 'x']) AS s, simpleJSONExtractFloat('{"a":' || s || '}', 'a');
SELECT arrayJoin(['"C:\\\\","q":"x"}', '"a\\"b",1', '["\\\\"],"x"]}', '"\\\\\\"",']) AS s, simpleJSONExtractRaw('{"p":' || s, 'p');
SELECT formatReadableTimeDelta(1.5001, 'milliseconds'), formatReadableTimeDelta(1.5000001, 'microseconds', ''), formatReadableTimeDelta(61.5, 'seconds');
SELECT * FROM format(TSKV, 'x=1\ty=[1]\tz=[1,2.5]\tn=1\nx=2.50\ty=[2.5]\tn=-1\n');
