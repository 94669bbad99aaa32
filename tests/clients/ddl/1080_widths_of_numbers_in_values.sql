-- Whole numbers in the expressions of VALUES have 64 bits.
CREATE TABLE t (k UInt8, x Int64, s String) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, bitShiftLeft(1, 10), hex(-1)), (2, bitOr(bitShiftLeft(1, 32), 5), bin(-2)), (3, bitNot(1), toString(sipHash64(1)));
INSERT INTO t VALUES (4, round(250, -2), toString(xxHash32(1 + 1))), (5, intDiv(200, -2), toString(cityHash64(-3))), (6, bitTest(1, 9), toString(round(1.25, 1)));
INSERT INTO t VALUES (7, bitNot([1, 2][1]), toString(sipHash64([-1, 2]))), (8, bitNot((1, 2).1), toString(sipHash64((1, 2)))), (9, bitCount(-1), toString(sipHash64([1, NULL])));
INSERT INTO t VALUES (10, bitNot(toUInt8(1)), toString(arrayMap(x -> bitNot(x), [1]))), (11, bitNot(1::UInt8), hex(toDecimal32(1, 2)));
INSERT INTO t VALUES (12, bitNot(1 AS one) + one, fromUnixTimestamp(-3, '%Y')), (13, -(-1), toString(fromUnixTimestamp(3))), (14, -(3), toString(-toDecimal32(1.5, 2)));
-- Not in a lambda, nor where ClickHouse makes no template.
INSERT INTO t VALUES (20, arrayMap(x -> bitNot(1), [1])[1], toString(sipHash64((1, 'a')))), (21, bitNot(if(1, 1, 2)), toString(sipHash64([[1], [2]])));
INSERT INTO t VALUES (22, bitNot((SELECT 1)), toString(sipHash64((1, (2, 3))))), (23, bitNot(1) + (1 IN (1, 2)), '');
INSERT INTO t SETTINGS input_format_values_deduce_templates_of_expressions = 0 VALUES (24, bitShiftLeft(1, 10), hex(-1));
SELECT * FROM t ORDER BY k;

CREATE TABLE u (a UInt8, b Nullable(UInt32), c Array(UInt16), d Decimal(18, 2), e AggregateFunction(groupBitmap, UInt8)) ENGINE = Memory;
INSERT INTO u VALUES (bitNot(1), bitNot(1), [bitNot(1)], bitShiftLeft(1, 10), bitmapBuild([1, 2]));
SELECT a, b, c, d, bitmapToArray(e) FROM u;
