-- ClickHouse does not CAST the values of a map: true would be '1', a day its number, and 300 would empty a map of UInt8.
CREATE TABLE t (k UInt8, m Map(String, LowCardinality(String)), n Map(String, UInt8)) ENGINE = Memory;
INSERT INTO t (k, m) VALUES (1, map('a', -1, 'b', 'x', 'c', 0.25, 'd', 7, 'e', 1e-7));
SELECT * FROM t;
-- ours: CAST each of the values
INSERT INTO t (k, m) VALUES (2, map('a', true, 'b', 'x'));
-- ours: CAST each of the values
INSERT INTO t (k, m) VALUES (3, map('a', toDate(5), 'b', 'x'));
-- ours: CAST each of the values
INSERT INTO t (k, m) VALUES (4, map('a', 1.0, 'b', 'x'));
-- ours: CAST each of the values
INSERT INTO t (k, n) VALUES (5, map('a', 300, 'b', '2'));
