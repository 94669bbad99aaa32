-- Groups come in ClickHouse's order where a String is one of several keys or inside one, and by wide numbers and dictionaries of FixedStrings.
CREATE TABLE t (id UInt32, s String, l LowCardinality(String), m LowCardinality(String), n Nullable(String), f LowCardinality(FixedString(4)), w Int128, d Decimal(76, 0)) ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, toString(number % 7), toString(number % 5), toString(number % 3), nullIf(toString(number % 4), '1'), toString(number % 11), toInt64(number) - 9, number FROM numbers(30);
SELECT min(id) FROM t GROUP BY s, l;
SELECT min(id) FROM t GROUP BY l, m;
SELECT min(id) FROM t GROUP BY id % 2, s, n;
SELECT min(id) FROM t GROUP BY [s, s];
SELECT min(id) FROM (SELECT id, map(s, 1) AS k FROM t) GROUP BY k;
SELECT min(id) FROM t GROUP BY f;
SELECT min(id) FROM t GROUP BY w;
SELECT min(id) FROM t GROUP BY d;
SELECT groupArrayIntersect(own) AS common FROM (SELECT groupArray([s]) AS own FROM t);
SELECT groupArrayIntersect(own) AS common FROM (SELECT groupArray(d) AS own FROM t);
SELECT arrayUnion(groupArray([w]), []) AS inside FROM t;
