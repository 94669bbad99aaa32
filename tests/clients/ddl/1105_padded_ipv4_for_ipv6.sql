-- Formats read an IPv4 with zeros before its later numbers for an IPv6. CAST does not.
CREATE TABLE t (k UInt8, a IPv6, n Nullable(IPv6)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, '192.168.001.001', '10.02.3.4'), (2, '0.02.3.0004', NULL);
SELECT * FROM t ORDER BY k;
SELECT * FROM format(CSV, 'a IPv6', '192.168.001.001');
SELECT * FROM format(JSONEachRow, 'a IPv6, b Array(IPv6)', '{"a":"1.02.3.4","b":["1.2.003.4"]}');
SELECT * FROM format(TSV, 'a IPv6', '010.2.3.4');
SELECT CAST('1.02.3.4', 'Nullable(IPv6)') AS a, toIPv6OrDefault('1.02.3.4') AS b;
SELECT CAST('1.02.3.4', 'IPv6');
