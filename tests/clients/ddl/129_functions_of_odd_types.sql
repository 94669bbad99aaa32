-- transform: NaN is not found; values of another type are sought where the column's type holds them exactly.
CREATE TABLE t (f Float64, s String, u UInt64, i Int64, d Date, dt DateTime, n Nullable(UInt8), ns Nullable(String), dc Decimal(9, 2)) ENGINE = Memory;
INSERT INTO t VALUES (nan, '1', 1, 1, '1970-01-02', 1, NULL, NULL, 1), (0, 'b', 18446744073709551615, -1, '2020-01-01', 1577836800, 1, 'x', 1.5), (2, '-2', 2, 2, '2020-01-02', 2, 2, '2', 2);
SELECT transform(f, [nan, 0], ['n', 'z'], 'd'), transform(toNullable(f), [nan], ['n'], 'd'), transform([f], [[nan]], ['n'], 'd') FROM t;
SELECT transform(u, [-1, 1], ['a', 'b'], 'd'), transform(i, [18446744073709551615, 1], ['a', 'b'], 'd'), transform(u, [-1, 1], [5, 6]) FROM t;
SELECT transform(i, [1.5, 2., -1.], ['a', 'b', 'c'], 'd'), transform(f, [9007199254740993, 0], ['a', 'b'], 'd') FROM t;
SELECT transform(toInt64(n), [1.5, 2.], ['a', 'b'], 'd'), transform(toInt64(n), [1.5, NULL, 1.], ['a', 'b', 'c'], 'd') FROM t;
SELECT transform(s, [1, -2], ['a', 'b'], 'd'), transform(u, ['01', '2'], ['a', 'b'], 'd'), transform(n, ['257', '2'], ['a', 'b'], 'd') FROM t;
SELECT transform(u, ['1', 'x'], ['a', 'b'], 'd') FROM t;
SELECT transform(d, [65537, 18262], ['a', 'b'], 'd'), transform(dt, [4294967297, 1577836800], ['a', 'b'], 'd'), transform(u, [toDate(1)], ['a'], 'd') FROM t;
SELECT transform(dc, [1.501, 1., 1.5], ['a', 'b', 'c'], 'd') FROM t;

-- Conversions with a default, to a Nullable type.
SELECT accurateCastOrDefault(ns, 'Nullable(UInt8)'), accurateCastOrDefault(ns, 'Nullable(UInt8)', toNullable(7)), accurateCastOrDefault(s, 'Nullable(UInt8)') FROM t;
SELECT toUInt8OrDefault(ns), toUInt8OrDefault(ns, toNullable(7)), toUInt8OrDefault(NULL, toNullable(7)), toInt8OrDefault(n + 126), toUInt8OrDefault(s) FROM t SETTINGS cast_keep_nullable = 1;
SELECT toDecimal32OrDefault(ns, 2), toIPv4OrDefault(ns), toUInt8OrDefault(toLowCardinality(ns)), accurateCastOrDefault(ns, 'UInt8', toNullable(7)) FROM t SETTINGS cast_keep_nullable = 1;
SELECT toUInt8OrDefault(ns, 7) FROM t SETTINGS cast_keep_nullable = 1;

-- Types without a conversion.
SELECT accurateCastOrNull(d, 'Enum8(''a'' = 1)') AS a, accurateCastOrNull(dc, 'Enum8(''a'' = 1)') AS b, accurateCastOrNull(toInt128(i), 'IPv4') AS c FROM t;
SELECT accurateCastOrNull([u], 'Decimal(9, 2)'), accurateCastOrNull(toIPv4(n), 'DateTime64(3)'), accurateCastOrNull(toIPv6('::1'), 'Decimal(70, 2)'), accurateCastOrDefault([u], 'Decimal(9, 2)') FROM t;

-- Days that a DateTime64 does not hold.
SELECT if(u = 1, toDate32('2299-12-31'), toDateTime64('2020-01-01', 9)), [toDate32('2262-04-12'), toDate32('2262-04-11'), toDateTime64(0, 9)] FROM t;

-- Rows by the settings of their formats.
SELECT formatRow('CSV', 1, n, (1, n), [n], 'a'), formatRowNoNewline('CSV', 1, n), formatRow('Values', n) FROM t SETTINGS format_csv_delimiter = ';', format_csv_null_representation = 'N', output_format_csv_crlf_end_of_line = 1;
SELECT formatRow('TSV', 1, n, (1, n)), formatRowNoNewline('TSVRaw', 1, n), formatRow('CSV', n) FROM t SETTINGS format_tsv_null_representation = 'N', output_format_tsv_crlf_end_of_line = 1;
SELECT groupFormat('CSV')(u, (1, n)) FROM t SETTINGS format_csv_delimiter = ';', format_csv_null_representation = 'N';
SELECT formatRow('CSV', (1, 2), 3) SETTINGS output_format_csv_serialize_tuple_into_separate_columns = 0;
SELECT * FROM (SELECT formatRow('CSV', 1, 3) SETTINGS format_csv_delimiter = ';');

-- Several JSONPaths.
SELECT JSON_VALUE('{"a":1,"b":"x"}', ['$.a', '$.b', '$.c']), JSON_EXISTS('{"a":1}', ['$.a', '$.c']), JSON_QUERY('{"a":1}', ('$.a', '$.c'));
SELECT JSON_VALUE(s, [['$'], []]), JSON_VALUE(toLowCardinality(s), (['$'], '$.a')), JSON_VALUE(ns, ['$']), JSON_EXISTS(ns, ['$']) FROM t;
SELECT JSON_VALUE('{"a":1}', CAST(('$.a', '$.b'), 'Tuple(x String, y String)')) AS v;
SELECT JSON_VALUE('{"a":1}', ['$.a', '$.b']) SETTINGS function_json_value_return_type_allow_nullable = 1;
SELECT JSON_VALUE('{}', ['$', NULL]);

-- A Set in a constraint, by nullIn.
CREATE TABLE members (k UInt8) ENGINE = Set;
INSERT INTO members VALUES (1);
CREATE TABLE checked (k UInt8, CONSTRAINT known CHECK nullIn(k, members)) ENGINE = Memory;
INSERT INTO checked VALUES (1);
INSERT INTO checked VALUES (2);
SELECT * FROM checked;

-- The hashes of uniqHLL12.
SELECT uniqHLL12(toDecimal32(number, 1)), uniqHLL12(toDecimal256(number, 1)), uniqHLL12(toDateTime64(number, 3)), uniqHLL12([number]), uniqHLL12([toString(number)]), uniqHLL12(map(number, 1)) FROM numbers(3000);
SELECT uniqHLL12(toIPv4(number)), uniqHLL12(toIPv6(toIPv4(number))), uniqHLL12(toDate32('1970-01-01') + toInt32(number - 2000)), uniqHLL12(toIntervalDay(number)) FROM numbers(3000);
SELECT uniqHLL12(toInt128(number) - 1500), uniqHLL12(toInt256(number) - 1500), uniqHLL12(toUInt128(number)), uniqHLL12(CAST(toInt8(number % 2) - 1, 'Enum8(''a'' = -1, ''b'' = 0)')) AS e FROM numbers(3000);

-- Functions that hand on the name of a SimpleAggregateFunction.
CREATE TABLE named (x SimpleAggregateFunction(sum, UInt64), s SimpleAggregateFunction(max, String), a SimpleAggregateFunction(groupArrayArray, Array(UInt64)), d SimpleAggregateFunction(max, Date), p SimpleAggregateFunction(any, Tuple(UInt8, UInt8))) ENGINE = Memory;
INSERT INTO named VALUES (3, 'http://www.example.com/a', [1, 2], '2020-01-01', (1, 2));
SELECT domain(s), cutWWW(s), port(s), upperUTF8(s), basename(s), translate(s, 'a', 'b'), reverse(s), hex(s) FROM named;
SELECT least(x), least(x, x), greatest(x, x, x), clamp(x, x, x), firstNonDefault(x), midpoint(x, x), ifNotFinite(x, 1), defaultValueOfArgumentType(x) FROM named;
SELECT concat(a, a), arrayRemove(a, 1), arrayExcept(a, a), changeDay(d, 2), reverse(p) FROM named;

-- Decimals, wide integers and addresses as numbers.
SELECT bar(dc, 0, 9, 10), bar(2, toDecimal32(0.5, 1), 9, 10), bar(toUInt128(2), 0, 9, 10) FROM t;
SELECT sumMap([dc - 2, 1], [1, 2]), minMap([dc], [i]) FROM t;
SELECT positiveModulo(toIPv4('1.1.1.1'), 7), moduloOrZero(toIPv4('1.1.1.1'), 7);
