-- arrayDistinct takes Nullable off its items also under the name of a SimpleAggregateFunction, which goes with it.
CREATE TABLE t (k UInt8, x SimpleAggregateFunction(anyLast, Nullable(UInt8)), p SimpleAggregateFunction(max, UInt8), q Nullable(SimpleAggregateFunction(max, UInt8))) ENGINE = Memory;
INSERT INTO t VALUES (1, 1, 1, 1), (2, NULL, 2, NULL);
SELECT arrayDistinct([x, x]), arrayDistinct([p, p]), arrayDistinct([q, q]) FROM t ORDER BY k;
