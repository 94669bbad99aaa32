-- A key of a summed map keeps NULL where it has no other value, and goes when its other sums are 0.
CREATE TABLE s (id UInt8, xMap Nested(k UInt8, a Nullable(Int8), b Int8, c Nullable(Float64), d Nullable(Decimal(9, 2)))) ENGINE = SummingMergeTree ORDER BY id;
INSERT INTO s VALUES (1, [1, 2, 3, 4], [NULL, NULL, 1, NULL], [1, 1, 1, 0], [NULL, NULL, NULL, 0.5], [1.5, NULL, NULL, NULL]), (2, [1, 2], [NULL, NULL], [0, 1], [NULL, NULL], [NULL, NULL]);
SELECT * FROM s ORDER BY id;
INSERT INTO s VALUES (1, [1, 2, 3], [NULL, NULL, -1], [1, -1, -1], [2, NULL, NULL], [NULL, NULL, NULL]), (3, [1], [NULL], [1], [NULL], [NULL]), (3, [1], [NULL], [2], [NULL], [NULL]);
SELECT * FROM s FINAL ORDER BY id;
OPTIMIZE TABLE s FINAL;
SELECT * FROM s ORDER BY id;
INSERT INTO s VALUES (3, [1], [NULL], [-3], [NULL], [NULL]);
SELECT * FROM s FINAL ORDER BY id;

-- ClickHouse would keep the first tuple, whatever the function.
CREATE TABLE c (k UInt8, a SimpleAggregateFunction(any, Tuple(UInt8)), b SimpleAggregateFunction(max, Array(Tuple(UInt8)))) ENGINE = CoalescingMergeTree ORDER BY k;
INSERT INTO c VALUES (1, tuple(2), [tuple(2)]);
INSERT INTO c VALUES (1, tuple(3), [tuple(3)]);
SELECT * FROM c FINAL;
-- ours: of a tuple in a CoalescingMergeTree
ALTER TABLE c ADD COLUMN m SimpleAggregateFunction(max, Tuple(UInt8));
-- ours: of a tuple in a CoalescingMergeTree
CREATE TABLE d (k UInt8, m SimpleAggregateFunction(anyLast, Tuple(a UInt8, b UInt8))) ENGINE = CoalescingMergeTree ORDER BY k;
