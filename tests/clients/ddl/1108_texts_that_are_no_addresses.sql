-- The settings for texts that are no addresses hold for CAST and VALUES: not for other formats, nor for comparisons.
CREATE TABLE t (k UInt8, a IPv4, b Array(IPv6), n Nullable(IPv4), d IPv4 DEFAULT '1.1.1.1') ENGINE = MergeTree ORDER BY k;
SET cast_ipv4_ipv6_default_on_conversion_error = 1;
INSERT INTO t VALUES (1, 'x', ['y'], 'z', 'w');
SELECT * FROM format(Values, 'a IPv4', '(''x'')');
SELECT toIPv4('x'), CAST('x', 'IPv6');
SELECT k FROM t WHERE a = 'x';
SET cast_ipv4_ipv6_default_on_conversion_error = 0, input_format_ipv4_default_on_conversion_error = 1;
SELECT CAST('x', 'IPv4') AS a, CAST(materialize('x'), 'IPv4') AS b, CAST(['x'], 'Array(IPv4)') AS c, CAST('x', 'Nullable(IPv4)') AS d;
SELECT CAST('x', 'IPv6');
SELECT toIPv4('x');
SELECT IPv4StringToNum('x');
SELECT k FROM t WHERE a = 'x';
SET input_format_ipv6_default_on_conversion_error = 1;
INSERT INTO t VALUES (2, 'x', ['y'], 'z', 'w');
INSERT INTO t (k, a) SELECT 3, 'x';
SELECT * FROM t ORDER BY k;
SELECT * FROM format(CSV, 'a IPv4', 'x');
SELECT * FROM format(JSONEachRow, 'a IPv6', '{"a":"x"}');
