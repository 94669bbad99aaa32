-- Between decimals and floats the power of ten is the nearest float, also where no float is that power.
CREATE TABLE t (a Decimal(38, 33), b Decimal(38, 37), c Decimal(76, 49), one Float64) ENGINE = MergeTree ORDER BY b;
INSERT INTO t VALUES (0.5, 0.5, 0.5, 1);
SELECT toFloat64(a), toFloat64(b), toFloat64(c), b * one, b = one / 2, arrayAvg([b]) FROM t;
SELECT toDecimal128(one, 34), toDecimal256(one, 49), toDecimal256(one, 70) FROM t;
SELECT avg(b), avg(c) FROM t;
SELECT count() FROM t WHERE toFloat64(b) = 0.5;
