-- Functions with a short way for usual values, on both sides of its edge.
CREATE TABLE t (n UInt8, s String, k LowCardinality(Nullable(String))) ENGINE = MergeTree ORDER BY n;
INSERT INTO t VALUES (0, 'this one ends with a nee', 'a'), (1, 'dle begins this one', 'b'), (2, 'needle', NULL), (3, '', 'c'), (4, 'a needle and a néedle', 'a'), (5, 'at the end a needle', 'c');
SELECT s LIKE '%needle%', s NOT LIKE '%needle%', s LIKE '%%', s LIKE '%this%' OR s LIKE '%end a%' OR s LIKE '%le%', nullIf(s, 'needle') LIKE '%dle%' FROM t ORDER BY n;
SELECT translate(s, 'ne ', 'NE_'), translate(s, 'ne ', 'N'), translateUTF8(s, 'eé', 'Ee'), translateUTF8(s, 'ne', 'ñE'), translateUTF8(s, 'eé', 'E') FROM t ORDER BY n;
SELECT k IN ('a', 'b'), k NOT IN ('c'), toLowCardinality(nullIf(toUInt8(255 - n % 3), 254)) FROM t ORDER BY n;
SELECT arrayExcept(range(n), [1, 3]), arrayExcept([0, 1, 2, 3], range(n)), arrayExcept([n, NULL], [NULL, 2]) FROM t ORDER BY n;
SELECT base64Encode(s), base64URLEncode(s), base64Decode(base64Encode(s)) = s, base64URLDecode(base64Encode(s || '???>>>')) FROM t ORDER BY n;
SELECT text, hex(tryBase64Decode(text)), hex(tryBase64URLDecode(text))
FROM (SELECT arrayJoin(['YQ==', 'YR==', 'YQ', 'YWJ', 'Y', 'YQ===', 'YQ==YQ==', 'YW\nJj', 'YWJj YQ = =', '+/+/', '-_-_', '+_-/', '====']) AS text);
SELECT toUUIDOrNull(arrayJoin(['612F3C40-5d3b-217e-707b-6a546a3d7b29', '612f3c405d3b217e707b6a546a3d7b29', 'g12f3c405d3b217e707b6a546a3d7b29', '612f3c40-5d3b-217e-707b-6a546a3d7b2g', '612f'])) AS id;
SELECT toDateTime64OrNull(text, 3, 'UTC'), toFloat64OrZero(text), toDate32OrZero(text) FROM (SELECT arrayJoin(['', '.5', '123.5', '1234567890.5', 'nan', 'x']) AS text);
SELECT JSON_QUERY(j, '$.a.b[*].c'), JSON_VALUE(j, '$.a.b[1].c'), JSON_EXISTS(j, '$.a.b'), JSON_QUERY(j, '$'), JSON_QUERY(j, '$[0].a')
FROM (SELECT arrayJoin(['{"x":[1],"a":{"b":[{"c":1},{"c":"two"}]}}', '{"a":1,"a":{"b":2}}', '{"a":{"b":null}}', '{"a":{"b":[]},"x":tru}', '{"a":{"b":1}} x', '[{"a":1}]', '']) AS j);
SELECT n, m, a FROM (SELECT n, mapAdd(map(s, n), map('needle', toUInt8(1))) AS m, anyLast(arrayMap(x -> range(x), range(n))) AS a FROM t GROUP BY n, s) ORDER BY n;
