-- In a map of days or times an integer is the day or second of that number, wrapped to their size.
CREATE TABLE t (k UInt32, d Map(Date, UInt8), s Map(DateTime('Asia/Tokyo'), UInt8)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, {'2024-01-03': 3, '2149-06-06': 9}, {'2024-01-03 09:00:00': 4, '1970-01-01 09:00:05': 5}), (2, {}, {});
SELECT d[19725], d[19724 + k], d[19725 + 65536], d[-1], d[toNullable(19725)], arrayElementOrNull(d, 19725), d FROM t ORDER BY k;
SELECT s[1704240000], s[5], s[toInt8(5)], s[4294967300 + k] FROM t ORDER BY k;
SELECT map(toDate(19725), 1)[19725], map(toDate(19725), 1)[toLowCardinality(materialize(19725))];
SELECT d[toInt128(19725)] FROM t;
