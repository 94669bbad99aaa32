-- Zero bytes of a FixedString: in tuples that are compared or chosen, in CASE and in transform.
CREATE TABLE t (f FixedString(3), s String, z String, a Tuple(FixedString(3), UInt8), b Tuple(String, UInt8)) ENGINE = Memory;
INSERT INTO t VALUES ('a', 'a', 'a\0', ('a', 1), ('a\0', 1));
SELECT a = b, a < b, a > b, a >= b, (f, 1) < (z, 1), (f, toNullable(1)) < (z, 1), (a, 1) <= (b, 0) FROM t;
SELECT [f] = [s], [f] = [z], [f] < [z], [a] = [b], map(1, f) = map(1, z), has([a], b) FROM t;
SELECT if(s = 'a', a, b), if(s = 'a', [f], [s]), if(s = 'a', (a, 1), (b, 1)), multiIf(s = 'a', a, s = 'b', b, b) FROM t;
SELECT if(s = 'a', (toNullable(f), 1), b), if(s = 'a', a, (toFixedString('b', 4), 1)), if(s = 'a', [a], [b]) FROM t;
SELECT CASE s WHEN 'a' THEN f ELSE s END, CASE s WHEN 'x' THEN s ELSE f END, CASE s WHEN 'a' THEN f END, CASE s WHEN 'a' THEN a ELSE b END FROM t;
SELECT CASE WHEN s = 'a' THEN f ELSE s END FROM t;
SELECT transform(f, ['a'], ['x'], 'n'), transform(f, ['a\0\0'], ['x'], 'n'), transform(toNullable(f), ['a\0\0'], ['x'], 'n') FROM t;
SELECT transform(s, [toFixedString('a', 3)], ['x'], 'n'), transform(f, [toFixedString('a', 2)], ['x'], 'n'), transform(f, [toFixedString('a', 3)], ['x'], 'n') FROM t;

-- The index 0.
SELECT materialize([1, 2])[toInt64(0)], materialize(['a'])[toInt8(0)], materialize([[1]])[toInt32(0)];
SELECT materialize([1, 2])[toUInt64(0)];

-- Types.
SELECT mapApply((k, v) -> (v, k), map(toLowCardinality('a'), 'b')) AS a, mapApply((k, v) -> (k, toLowCardinality(v)), map('a', 'b')) AS b;
SELECT mapApply((k, v) -> (k, v), map('a', [toLowCardinality('a')])) AS a, mapUpdate(map('a', [toLowCardinality('a')]), map('b', ['b'])) AS b;
SELECT least(materialize(toNullable(toUInt64(1))), toInt64(-1)), least(toLowCardinality(toNullable('a')), 'b'), least(toNullable(true), false), greatest(CAST(NULL, 'Nullable(Int8)'), 1) SETTINGS least_greatest_legacy_null_behavior = 1;
SELECT _CAST(toDateTime(0, 'Asia/Tokyo'), 'DateTime'), _CAST(toDateTime(0, 'Asia/Tokyo'), 'Nullable(DateTime64(3))'), _CAST(toDateTime(80000, 'Asia/Tokyo'), 'Date');
SELECT if(number = 0, CAST('a', 'Enum8(\'a\' = 1)'), CAST('b', 'Enum16(\'b\' = 300)')) AS x, multiIf(number = 0, CAST('a', 'Enum8(\'a\' = 1)'), number = 5, NULL, CAST('b', 'Enum8(\'b\' = 2)')) AS y FROM numbers(2);

-- Settings of conversions and decimals.
SELECT toIPv4(toNullable('x')), toIPv6(materialize(toNullable('x'))), toIPv4(CAST(NULL, 'Nullable(String)')), CAST('x', 'Nullable(IPv4)'), IPv4StringToNum('x'), hex(IPv6StringToNum('x')) SETTINGS cast_ipv4_ipv6_default_on_conversion_error = 1;
SELECT toUInt8(CAST('ja', 'Bool')), toUInt8(CAST(materialize('nein'), 'Bool')), toUInt8(CAST('true', 'Bool')), true = 'ja' SETTINGS bool_true_representation = 'ja', bool_false_representation = 'nein';
SELECT toBool('ja') SETTINGS bool_true_representation = 'ja';
SELECT toUInt8(a) FROM format(CSV, 'a Bool', 'ja\nnein\ntrue') SETTINGS bool_true_representation = 'ja', bool_false_representation = 'nein';
SELECT toDecimal32(1, 8) < 1000, toDecimal32(1, 8) < 30, toInt64(30) > toDecimal32(1, 8), toDecimal32(1, 0) < toUInt32(4000000000), toDecimal64(1, 17) < 100 SETTINGS decimal_check_overflow = 0;
SELECT toDecimal64(200000, 9) / toDecimal64(3, 9), 100 / toDecimal32(3, 4), toDecimal128(20, 19) / toDecimal128(3, 19) SETTINGS decimal_check_overflow = 0;

-- Days and times.
SELECT mapContains(map(toDateTime('2020-01-01 00:00:00'), 1), toDate('2020-01-01')), mapContainsValue(materialize(map(1, toDateTime('2020-01-01 00:00:00'))), toDate('2020-01-01')), has([toDateTime('2020-01-01 00:00:00')], toDate('2020-01-01')) SETTINGS session_timezone = 'Asia/Tokyo';
SELECT toDate('2020-01-01') + CAST('10:00:00', 'Time'), CAST('10:00:00.5', 'Time64(3)') + toDate('2020-01-01'), toDate32('1950-03-29') + CAST('-1:00:00.25', 'Time64(2)'), toDate32('2299-01-01') + CAST('1:00:00', 'Time');
SELECT toString(toDate('2020-03-29') + CAST('10:00:00', 'Time')), toString(toNullable(toDate('2020-03-29')) + CAST('-100:00:00', 'Time')) SETTINGS session_timezone = 'Europe/Berlin';

-- Zeros and NaN.
SELECT sumMap([k], [1]), maxMap([toFloat32(k)], [1]) FROM values('k Float64', 0., -0., -1);
SELECT sumMap([k], [1]) FROM values('k Float64', -0., 0.);
SELECT hex(reinterpretAsUInt64(acosh(x))), hex(reinterpretAsUInt64(atanh(x * 4))) FROM values('x Float64', 0.5, -2);
SELECT hex(reinterpretAsUInt64(regr_slope(number, number))), hex(reinterpretAsUInt64(regr_intercept(number, number))) FROM numbers(1);

SELECT normalizeQuery('a x''zz'' b'), normalizeQuery('a b''12'' b'), normalizeQuery('a x''1f'' b'), normalizeQuery('a, 1 x''zz'' b');

SELECT 1 = SOME([1, 2]), 1 > ALL([0, 2]), 1 != ALL([2, 3]), 1 < SOME([NULL, 2]), 1 != some([1]), 2 >= all([1, NULL]);
SELECT _a > ALL([1]) FROM (SELECT 3 AS _a);

SELECT uniqHLL12(toFloat64(number)), uniqHLL12(toFloat32(number)), uniqHLL12(number, number + 1), uniqHLL12((toString(number), 1)), uniqHLL12(reinterpretAsUUID(sipHash128(number))) FROM numbers(100000) SETTINGS optimize_injective_functions_inside_uniq = 0;
SELECT uniqHLL12(number / 2), uniqHLL12(number % 2, number % 3) FROM numbers(10);
