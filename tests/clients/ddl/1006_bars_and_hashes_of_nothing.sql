-- A bar between NaN and a number is empty.
SELECT bar(255, nan, 10, 10), bar(materialize(5), 0, nan, 10), bar(inf, 0, inf, 10), bar(5, 0, inf, 10);
SELECT bar(5, -inf, 10, 10);
-- A hash without arguments is no constant.
SELECT isConstant(cityHash64()), isConstant(sipHash128()), isConstant(cityHash64(1)), cityHash64(), hex(murmurHash3_128()), concat(toLowCardinality(toString(number)), wyHash64()) FROM numbers(2);
SELECT xxHash32() AS k, count() FROM numbers(3) WHERE sipHash64() > 0 GROUP BY k WITH TOTALS ORDER BY k;
CREATE TABLE t (a UInt8, h UInt64 DEFAULT cityHash64()) ENGINE = MergeTree ORDER BY a;
INSERT INTO t (a) VALUES (1);
INSERT INTO t VALUES (2, sipHash64());
SELECT * FROM t WHERE h IN (SELECT cityHash64()) OR a = 2 ORDER BY a;
