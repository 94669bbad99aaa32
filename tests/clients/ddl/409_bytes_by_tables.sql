-- Each byte in base64, in hexadecimal digits and in UUIDs.
CREATE TABLE b (n UInt8, c String) ENGINE = MergeTree ORDER BY n;
INSERT INTO b SELECT number, char(number) FROM numbers(256);
SELECT groupArray(hex(tryBase64Decode('YW' || c || 'j'))) AS common, groupArray(hex(tryBase64URLDecode('YW' || c || 'j'))) AS url FROM (SELECT c FROM b ORDER BY n);
SELECT sum(cityHash64(hex(c || 'x'), unhex(c || '1'), unhex('1' || c), hex(n * 257), hex(toFloat32(n)), hex(toUInt128(n)))) AS h FROM b;
WITH '612f3c40-5d3b-217e-707b-6a546a3d7b2' || c AS text
SELECT count(toUUIDOrNull(text)), max(hex(toUUIDOrZero(text))), sum(cityHash64(UUIDStringToNum(text), UUIDStringToNum(text, 2), UUIDStringToNum(c))) FROM b;
SELECT sum(cityHash64(UUIDNumToString(sipHash128(n), 2), UUIDToNum(reinterpretAsUUID(MD5(c))), UUIDToNum(reinterpretAsUUID(MD5(c)), 2))) AS h FROM b;
SELECT sum(cityHash64(toValidUTF8('é' || c), translate('a/' || c, '/-a', '_.b'), substringIndex('a b ' || c || ' c', ' ', 3), substringIndex('a, b, ' || c, ', ', 2))) AS h FROM b;
SELECT translateUTF8(materialize('aéb/'), 'é/a', 'eñx') AS t;
SELECT a, arrayFilter(x -> x > 0, a), arrayCompact(a), arraySlice(a, 2), arrayPopFront(a), arrayPopBack(a), arrayReverse(a), arrayRotateLeft(a, 4)
FROM (SELECT arrayMap(x -> intDiv(x, 2), range(n)) AS a FROM b WHERE n < 4 ORDER BY n);
