CREATE TABLE t (id UInt8, l Array(LowCardinality(String)), ln Array(LowCardinality(Nullable(String))), k Array(Nullable(Int32)), d Array(Array(Tuple(a Int8, b String))), s LowCardinality(String), n Nullable(DateTime('UTC'))) ENGINE = MergeTree ORDER BY id;
INSERT INTO t VALUES (1, ['a', 'b'], ['x', 'y'], [1, 2], [[(1, 'a')], []], 'p', '2024-03-05 06:07:08'), (2, [], [], [], [], '', NULL), (3, ['c'], [NULL], [NULL], [[(2, 'b'), (3, 'c')]], 'q"', '2024-03-07 00:00:00');

-- Elements that are LowCardinality.
SELECT arrayElementOrNull(l, 1) a, arrayElementOrNull(l, -2) b, arrayElementOrNull(ln, id) c, arrayElementOrNull(k, 1) e, arrayElementOrNull(d, 1) f FROM t ORDER BY id;
SELECT arrayZipUnaligned(l, ln, [1]) a FROM t ORDER BY id;

-- Keys may be Nullable as long as none is NULL.
SELECT mapFromArrays(k, l) a, mapFromArrays(ln, k) b, mapFromArrays(l, k) c FROM (SELECT * FROM t ORDER BY id LIMIT 2);
SELECT mapFromArrays(k, l) FROM t;
SELECT mapFromArrays(ln, l) FROM t;

-- Tuples at any depth of arrays; the default stands for the whole.
SELECT tupleElement(d, 1) a, tupleElement(d, 'b') b, tupleElement(d, 3, id) c, tupleElement(d, 1, id) e FROM t ORDER BY id;
SELECT tupleElement([(1, 2)], 3, 7) a, tupleElement([(1, 2)], 'z', [7, 8]) b, [[(1, 2)]].2 c;
SELECT tupleElement(materialize([toNullable((1, [2])), NULL]), 1) a, tupleElement(materialize([toNullable((1, [2])), NULL]), 2) b;
SELECT tupleElement([[(1, 2)]], 3);
SELECT tupleElement([[1]], 1);

-- arrayIntersect has the narrowest type at each depth.
SELECT arrayIntersect([(1, 'a')], [(1, 'a'), (300, 'b')]) a, arrayIntersect([[1], [2]], [[1], [300]]) b, arrayIntersect([(1.5, 1)], [(1, 1)]) c;
SELECT arrayIntersect([(1, ['a', 'b']), (NULL, ['c'])], [(2, ['c', NULL]), (1, ['a', 'b'])]) a, arrayIntersect([(id, s)], [(1, 'p'), (300, 'q')]) b FROM t ORDER BY id;
SELECT arrayIntersect([true], [1]) a, arrayIntersect([1, 2], [true]) b, arrayIntersect([true], [1, 300]) c, arrayIntersect([toInt128(257), 2], [1, 2]) e, arrayIntersect([toInt128(1)], [toInt256(1)]) f;
SELECT arrayIntersect([toDateTime(1, 'Asia/Tokyo'), NULL], [toDateTime(1, 'UTC')]) a, arrayIntersect([toDate(1), NULL], [toDate(1)]) b;
SELECT arrayIntersect([257, 2], [1, 2]) a, arrayIntersect([1.5], [1]) b, arrayIntersect([-1, 1], [255, 1]) c, arrayIntersect(l, ['a', NULL]) e FROM t ORDER BY id;

-- Integers of one sign are compared whatever their width.
SELECT arrayLevenshteinDistance([1, 2], [1, 2, 300]) a, arrayLevenshteinDistance([toInt64(-1), 2], [-1, 3]) b, arrayLevenshteinDistance([1, NULL], [1, NULL, 300]) c, arrayLevenshteinDistance([true, false], [1, 0, 300]) e;
SELECT arrayLevenshteinDistanceWeighted([1, 2], [1, 300], [1, 2], [3, 4]) a, arraySimilarity([1, 2], [1, 300], [1, 2], [3, 4]) b;

-- Names of partitions.
SELECT partitionId((1, 2)) a, partitionId([id, 2]) b, partitionId((id, s), 3) c, partitionId(map(1, 2)) e, partitionId(l) f FROM t ORDER BY id;
SELECT partitionId(toUUID('61f0c404-5cb3-11e7-907b-a6006ad3dba0')) a, partitionId(toDecimal32(1.5, 2)) b, partitionId(toInt128(1)) c, partitionId(toIPv6('::1')) e, partitionId(toIntervalDay(1)) f, partitionId(toTime64(1, 3)) g;
SELECT partitionId(toIPv4('1.2.3.4')) a, partitionId(toIPv4('1.2.3.4'), 'a') b, partitionId((1, NULL)) c;
CREATE TABLE p (x IPv4, s String) ENGINE = MergeTree ORDER BY tuple() PARTITION BY (x, s);
INSERT INTO p VALUES ('1.2.3.4', 'a');
SELECT _partition_id FROM p;

-- Keys of -Map.
SELECT sumMap([toInt128(-1), 5, -7], [1, 2, 3]) a, maxMap([toUInt256(256), 1], [1, 2]) b, sumMap(map(toInt128(id) - 2, id)) c, minMap([toDecimal256(-1, 2), 5, -7], [1, 2, 3]) e FROM t;
SELECT sumMap([toTime(5), toTime(-1)], [1, 2]) a, sumMap([toIntervalDay(2), toIntervalDay(-1)], [1, 2]) b;
SELECT sumMap(map(toDecimal256(-1, 1), 1));

SELECT tumble(n, INTERVAL 1 DAY) a FROM t ORDER BY id;
SELECT hop(toNullable(toDateTime(432000, 'UTC')), INTERVAL 1 DAY, INTERVAL 2 DAY) a;

-- The argument of randConstant tells calls apart.
SELECT uniqExact(r) FROM (SELECT randConstant(number) r FROM numbers(200000));
SELECT randConstant(id) = randConstant(id + 1) a, randConstant(id) = randConstant(id) b, isConstant(randConstant(id)) c FROM t;

-- Cipher feedback.
SELECT hex(encrypt('aes-128-cfb', 'abcdefghijklmnopqr', '1234567890123456', 'abcdefghijklmnop')) a, hex(encrypt('aes-128-cfb1', 'abcdefghijklmnopqr', '1234567890123456', 'abcdefghijklmnop')) b, hex(encrypt('aes-128-cfb8', 'abcdefghijklmnopqr', '1234567890123456', 'abcdefghijklmnop')) c;
WITH repeat('k', 32) AS key, repeat('text ', 9) AS x SELECT decrypt('aes-256-cfb', encrypt('aes-256-cfb', x, key), key) a, decrypt('aes-256-cfb8', encrypt('aes-256-cfb8', x, key), key) b, aes_decrypt_mysql('aes-192-cfb1', aes_encrypt_mysql('aes-192-cfb1', x, key), key) c;

-- formatRow writes each row as a result of its own, without LowCardinality.
SELECT hex(formatRow('RowBinary', id, l, k, s, n)) a, hex(formatRowNoNewline('RowBinary', 1, 10)) b, hex(formatRow('MsgPack', id, s)) c FROM t ORDER BY id;
SELECT formatRow('CSVWithNames', id, s AS text) a, formatRow('TSVWithNamesAndTypes', l, s) b, formatRowNoNewline('TSKV', t.id, id + 1, n) c FROM t ORDER BY id;
SELECT formatRow('JSONStringsEachRow', id, n) a, formatRow('JSONCompactEachRowWithNames', id, l) b, formatRow('Markdown', id) c, formatRow('Vertical', id, s) e, formatRow('SQLInsert', id) f FROM t ORDER BY id;
SELECT formatRow('CustomSeparated', id, s) a FROM t ORDER BY id SETTINGS format_custom_result_before_delimiter = '<', format_custom_result_after_delimiter = '>', format_custom_field_delimiter = ';';
SELECT * FROM (SELECT formatRow('CSVWithNames', 1 AS x, 2 AS y) a SETTINGS format_csv_delimiter = ';');
SELECT formatRow('TSKV', s) a FROM t ORDER BY id;
SELECT formatRow('JSONEachRow', t.id, s) a, formatRow('CSV', id, s) b FROM t ORDER BY id;
SELECT formatRow('JSONEachRow', x.id, y.id) a FROM t x JOIN t y ON x.id = y.id ORDER BY x.id;
SELECT formatRow('PrettyCompact', 1);
SELECT formatRow('ValuesWithNames', 1);

-- Wide numbers with so many digits.
SELECT toDecimalString(toDecimal256('-1.255', 10), 2) a, toDecimalString(toDecimal256('9.995', 3), 2) b, toDecimalString(toDecimal256('-0.001', 3), 0) c, toDecimalString(toDecimal256('1.5', 1), 4) d, toDecimalString(toDecimal256('-9.5', 1), 0) e;
SELECT toDecimalString(toInt256(-5), 2) a, toDecimalString(toUInt256(-1), 0) b, toDecimalString(toDecimal128('-1.255', 10), 2) c;
-- Weeks of texts that are LowCardinality.
SELECT toWeek(CAST(NULL, 'LowCardinality(Nullable(String))')), toYearWeek(toLowCardinality('2020-01-05')), toDayOfWeek('2020-01-05');
SELECT toWeek(toLowCardinality(concat('2020-01-1', toString(number))), 1), toDayOfWeek(toLowCardinality(toNullable(concat('2020-01-1', toString(number))))) FROM numbers(3);
