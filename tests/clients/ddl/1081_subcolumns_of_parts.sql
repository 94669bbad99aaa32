CREATE TABLE t (k Int8, s String, ns Nullable(String), l LowCardinality(Nullable(String)), r Array(Array(Nullable(Int8))), n Nested(a Int8, b String), p Point, m Map(String, Int8), t Tuple(x Int8, y Nullable(String))) ENGINE = MergeTree ORDER BY k;
INSERT INTO t (k) VALUES (1);
SELECT column, subcolumns.names, subcolumns.types FROM system.parts_columns WHERE database = currentDatabase() AND table = 't' ORDER BY column;
