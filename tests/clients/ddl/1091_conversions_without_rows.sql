-- An INSERT whose types have no conversion fails though its query gives no rows.
CREATE TABLE t (k UInt8, s AggregateFunction(sum, UInt32), a Array(UInt8), e Enum8('a' = 1), p Tuple(UInt8, String), l LowCardinality(String), d DateTime('Asia/Tokyo')) ORDER BY k;
INSERT INTO t (k, s) SELECT 1, sumState(number) FROM numbers(0) GROUP BY number;
INSERT INTO t (k) SELECT [1] FROM numbers(0);
INSERT INTO t (a) SELECT 1 FROM numbers(0);
INSERT INTO t (p) SELECT (1, 'a', 2) FROM numbers(0);
INSERT INTO t (k, s) SELECT 1, sumState(toUInt32(number)) FROM numbers(0) GROUP BY number;
INSERT INTO t (k, a, e, p, l, d) SELECT toString(number) AS x, x, x, x, number, x FROM numbers(0);
INSERT INTO t (k, a, e, l, d) SELECT NULL, [], NULL, NULL, NULL FROM numbers(0);
INSERT INTO t (k, a, e, l, d) SELECT toNullable(toString(number)), [toNullable(number)], toLowCardinality(toString(number)), toNullable(1), now() FROM numbers(0);
INSERT INTO t (k, e) SELECT toNullable(1), toNullable(number) FROM numbers(0) SETTINGS insert_null_as_default = 0;
CREATE TABLE filled (k UInt8) ENGINE = Memory AS SELECT [1] AS k FROM numbers(0);
EXISTS filled;
SELECT count() FROM t;
