-- Of two plain floats the second is taken beside NaN; where one is LowCardinality, the number.
CREATE TABLE t (id UInt8, s LowCardinality(String), f Float64) ENGINE = Memory;
INSERT INTO t VALUES (1, '1', nan), (2, 'nan', 2), (3, 'nan', nan), (4, '3', 4);
WITH toFloat64(s) AS x SELECT greatest(x, 2) AS a, greatest(2, x) AS b, least(x, nan) AS c, least(1, toFloat32(s)) AS d FROM t ORDER BY id;
WITH toFloat64(s) AS x SELECT greatest(x, f) AS a, greatest(f, x) AS b, least(x, f) AS c, least(length(s)::UInt8, f) AS d FROM t ORDER BY id;
SELECT greatest(f, 2) AS a, greatest(2, f) AS b, greatest(length(s), 2) AS c FROM t ORDER BY id;
SELECT greatest(toLowCardinality(1.), nan) AS a, least(1, toLowCardinality(nan)) AS b;
