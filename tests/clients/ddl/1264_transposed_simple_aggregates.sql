-- arrayTranspose hands on the type of its argument with its name.
CREATE TABLE t (k UInt8, a SimpleAggregateFunction(any, Array(Array(UInt8))), n SimpleAggregateFunction(any, Array(Array(Nullable(String))))) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, [[1, 2]], [['a'], [NULL]]);
SELECT arrayTranspose(a), arrayTranspose(n) FROM t;
