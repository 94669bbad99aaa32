-- Groups come in ClickHouse's order also where it leaves the keys in theirs: more than 16 bytes, a dictionary, a width that is no power of two.
CREATE TABLE t (a UInt8, b UInt64, c UInt64, m FixedString(16), f FixedString(3), l LowCardinality(FixedString(4))) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO t SELECT number % 2, number % 3, number % 5, toString(number % 7), toString(number % 7), toString(number % 7) FROM numbers(30);
SELECT a, hex(m), count() FROM t GROUP BY a, m;
SELECT a, hex(m), count() FROM t GROUP BY m, a;
SELECT a, b, c, count() FROM t GROUP BY a, b, c;
SELECT a, hex(f), count() FROM t GROUP BY a, f;
SELECT a, hex(f), count() FROM t GROUP BY f, a;
SELECT a, hex(l), count() FROM t GROUP BY a, l;
SELECT a, hex(l), count() FROM t GROUP BY l, a;
SELECT a, b, count() FROM t GROUP BY a, b;
