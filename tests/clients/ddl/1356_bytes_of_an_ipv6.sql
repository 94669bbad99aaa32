-- The bytes of an IPv6 can be had as a text, and as nothing else.
CREATE TABLE t (k UInt8, a IPv6, n Nullable(IPv6)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, '2001:db8::', NULL), (2, '2001:db8::ff00', '::ffff:1.2.3.4'), (3, '::', '::');
SELECT hex(reinterpretAsString(a)), hex(reinterpretAsString(n)), hex(reinterpretAsFixedString(a)), toTypeName(reinterpretAsFixedString(n)) FROM t ORDER BY k;
SELECT hex(reinterpret(a, 'String')), hex(reinterpret(a, 'FixedString(4)')), hex(reinterpret(a, 'FixedString(20)')) FROM t ORDER BY k;
SELECT reinterpretAsUInt128(a) FROM t;
SELECT reinterpret(a, 'UInt128') FROM t;
