-- A key of a summed map keeps NULL where it has no other value, and goes when its other sums are 0.
CREATE TABLE s (id UInt8, xMap Nested(k UInt8, a Nullable(Int8), b Int8, c Nullable(Float64), d Nullable(Decimal(9, 2)))) ENGINE = SummingMergeTree ORDER BY id;
INSERT INTO s VALUES (1, [1, 2, 3, 4], [NULL, NULL, 1, NULL], [1, 1, 1, 0], [NULL, NULL, NULL, 0.5], [1.5, NULL, NULL, NULL]), (2, [1, 2], [NULL, NULL], [0, 1], [NULL, NULL], [NULL, NULL]);
SELECT * FROM s ORDER BY id;
INSERT INTO s VALUES (1, [1, 2, 3], [NULL, NULL, -1], [1, -1, -1], [2, NULL, NULL], [NULL, NULL, NULL]), (3, [1], [NULL], [1], [NULL], [NULL]), (3, [1], [NULL], [2], [NULL], [NULL]);
SELECT * FROM s FINAL ORDER BY id;
OPTIMIZE TABLE s FINAL;
SELECT * FROM s ORDER BY id;
INSERT INTO s VALUES (3, [1], [NULL], [-3], [NULL], [NULL]);
SELECT id, xMap.k, xMap.a FROM s FINAL ORDER BY id;
