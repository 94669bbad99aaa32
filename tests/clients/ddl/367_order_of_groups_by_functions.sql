-- Keys that are functions of others, and toString around a key, have no part in the order of groups, but beside totals.
CREATE TABLE t (id UInt32, a UInt32, s String, d Date, n Nullable(UInt32), ip IPv4) ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, number * 7 % 13, hex(number % 11), toDate(number * 5 % 9), nullIf(number % 12, 3), toIPv4(toUInt32(number % 14)) FROM numbers(40);
SELECT min(id) FROM t GROUP BY a, a % 3;
SELECT min(id) FROM t GROUP BY s, lower(s);
SELECT min(id) FROM t GROUP BY toYear(d), d;
SELECT min(id) FROM t GROUP BY a, a IN (1, 2), materialize(1);
SELECT min(id) FROM t GROUP BY toString(d);
SELECT min(id) FROM t GROUP BY toString(n);
SELECT min(id) FROM t GROUP BY toString(ip);
SELECT min(id) FROM t GROUP BY toString(a) WITH TOTALS;
SELECT min(id) FROM t GROUP BY a, a % 3 WITH TOTALS;
