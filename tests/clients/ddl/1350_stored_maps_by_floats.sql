-- A constant float is a key of a table's own map, as the bounds of a histogram are.
CREATE TABLE t (k UInt32, m Map(Float64, UInt64), f Map(Float32, String), l Map(Float64, LowCardinality(String)), n Map(Float64, Nullable(UInt8))) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, {0.5: 1, 1: 2, inf: 3, 0.1: 4, nan: 5, -0.0: 6, 0: 7, 0.5: 9}, {0.1: 'a', 0.5: 'b', inf: 'i', nan: 'n'}, {0.5: 'x'}, {0.5: 1}), (2, {0.99: 3, 0: 1}, {}, {}, {});
SELECT m[0.5], m[0.99], m[0.1], m[1.], m[1 / 2], m[inf], m[nan], m[0.], m[-0.] FROM t ORDER BY k;
SELECT m[toFloat32(0.5)], m[toFloat32(0.1)], f[0.1], f[toFloat32(0.1)], f[1e300], f[nan] FROM t ORDER BY k;
SELECT l[0.5], n[0.5] FROM t ORDER BY k;
SELECT k, m[0.5] FROM t WHERE m[0.5] > 0;
SELECT k, sum(m[0.99]) FROM t GROUP BY k ORDER BY k;
SELECT m[0.5] AS x, count() FROM t GROUP BY x ORDER BY x;
-- No integer is, nor a column, and no other map is searched so.
SELECT m[1] FROM t;
SELECT m[k / 2] FROM t;
SELECT m[0.5] FROM (SELECT * FROM t);
SELECT map(0.5, 1)[0.5];
