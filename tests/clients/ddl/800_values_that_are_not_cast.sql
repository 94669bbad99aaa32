-- ClickHouse does not CAST an expression of VALUES that has a map, a subquery or a number as a condition.
CREATE TABLE t (k UInt8, m Map(String, String), c Array(Map(String, UInt8)), n UInt8, s String, t DateTime, d Date) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, map('a', 1), [map('a', 2.0)], if(1, 2.0, 3), (SELECT 7), (SELECT toDateTime(5)), (SELECT toDate32(5)));
INSERT INTO t VALUES (2, map(1, 1.5), [map('a', '7')], if(2 > 1, 300, 2), (SELECT CAST('x' AS Enum8('x' = 1))), toDate(5), toDateTime(500000));
INSERT INTO t VALUES (3, CAST(map('a', true) AS Map(String, String)), [map()], toUInt8((SELECT 300)), toString((SELECT toDate(5))), (SELECT 5), (SELECT '2020-01-01'));
SELECT * FROM t ORDER BY k;
-- ours: without a CAST
INSERT INTO t (m) VALUES (map('a', true));
-- ours: without a CAST
INSERT INTO t (m) VALUES (map('a', 1e3));
-- ours: without a CAST
INSERT INTO t (m) VALUES (map(toDate(5), 'a'));
-- ours: without a CAST
INSERT INTO t (m) VALUES (map('a', toDecimal32(1.5, 1)));
-- ours: without a CAST
INSERT INTO t (m) VALUES (mapFromArrays(['a'], [toFloat32(0.1)]));
-- ours: without a CAST
INSERT INTO t (m) VALUES (map('a', CAST('x' AS Enum8('x' = 1))));
-- ours: without a CAST
INSERT INTO t (c) VALUES ([map('a', 300)]);
-- ours: without a CAST
INSERT INTO t (c) VALUES ([map('a', '300')]);
-- ours: without a CAST
INSERT INTO t (n) VALUES (if(1, 1.5, 1.5));
-- ours: without a CAST
INSERT INTO t (n) VALUES (1 + multiIf(0, 1, 1, 300, 2));
-- ours: without a CAST
INSERT INTO t (n) VALUES ((SELECT -1));
-- ours: without a CAST
INSERT INTO t (s) VALUES ((SELECT toDate(5)));
-- ours: without a CAST
INSERT INTO t (t) VALUES ((SELECT toDate(5)));
-- ours: without a CAST
INSERT INTO t (d) VALUES ((SELECT toDateTime(500000)));

-- What has no template, and is converted as by CAST all the same.
CREATE TABLE units (d Date, d32 Date32, t DateTime, t3 DateTime64(3), m Map(String, String)) ENGINE = Memory;
INSERT INTO units VALUES (if(1, toDateTime(500000), toDateTime(0)), toDateTime(500000) + (1 IN (1, 2)), if(1, toDate(5), toDate(1)), if(1, toDate(5), toDate(1)), map('a', toFloat32(1.5)));
INSERT INTO units (t, t3) VALUES (if(1, toDate32(5), toDate32(1)), if(1, toDate32(5), toDate32(1)));
SELECT * FROM units;
