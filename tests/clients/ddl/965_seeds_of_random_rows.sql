-- A seed gives the values of ClickHouse.
SET max_threads = 1;
SELECT * FROM generateRandom('c0 Bool, c1 UInt8, c2 Int16, c3 UInt32, c4 Int64', 0, 7, 5) LIMIT 3;
SELECT * FROM generateRandom('c0 Float32, c1 Float64, c2 Date, c3 Date32, c4 DateTime', 5, 7, 5) LIMIT 3;
SELECT * FROM generateRandom('c0 DateTime64(0), c1 DateTime64(3), c2 DateTime64(9), c3 Decimal(5, 2), c4 Decimal(18, 0)', 10, 7, 5) LIMIT 3;
SELECT * FROM generateRandom('c0 Decimal(20, 3), c1 Decimal(38, 0), c2 Decimal(50, 1), c3 Decimal(76, 0), c4 UUID', 15, 7, 5) LIMIT 3;
SELECT * FROM generateRandom('c0 IPv4, c1 IPv6, c2 Int128, c3 UInt128, c4 Int256', 20, 7, 5) LIMIT 3;
SELECT * APPLY (x -> hex(toString(x))) FROM generateRandom('c0 UInt256, c1 String, c2 FixedString(3), c3 Nullable(String), c4 LowCardinality(String)', 25, 7, 5) LIMIT 3;
SELECT * FROM generateRandom('c0 LowCardinality(Nullable(String)), c1 Array(UInt8), c2 Array(Array(String)), c3 Array(Nullable(Int8)), c4 Map(String, Array(UInt8))', 30, 7, 5) LIMIT 3;
SELECT * FROM generateRandom('c0 Tuple(a UInt8, b String), c1 Tuple(), c2 Point, c3 Ring, c4 SimpleAggregateFunction(max, UInt8)', 35, 7, 5) LIMIT 3;
SELECT * FROM generateRandom($$a Enum8('b' = 5, 'a' = -1, 'c' = 3), b Enum16('x' = 300, 'y' = 2), c Nullable(UInt8)$$, 2) LIMIT 20;

-- Blocks of wide rows are shorter.
SELECT sum(cityHash64(toString(tuple(*)))) FROM (SELECT * FROM generateRandom('c0 Bool, c1 UInt8, c2 Int16, c3 UInt32, c4 Int64, c5 Float32, c6 Float64, c7 Date, c8 Date32, c9 DateTime', 1) LIMIT 40000);
SELECT sum(cityHash64(toString(tuple(*)))) FROM (SELECT * FROM generateRandom('c0 DateTime64(0), c1 DateTime64(3), c2 DateTime64(9), c3 Decimal(5, 2), c4 Decimal(18, 0), c5 Decimal(20, 3), c6 Decimal(38, 0), c7 Decimal(50, 1), c8 Decimal(76, 0), c9 UUID', 1) LIMIT 40000);
SELECT sum(cityHash64(toString(tuple(*)))) FROM (SELECT * FROM generateRandom('c0 IPv4, c1 IPv6, c2 Int128, c3 UInt128, c4 Int256, c5 UInt256, c6 String, c7 FixedString(3), c8 Nullable(String), c9 LowCardinality(String)', 1) LIMIT 40000);
SELECT sum(cityHash64(toString(tuple(*)))) FROM (SELECT * FROM generateRandom('c0 LowCardinality(Nullable(String)), c1 Array(UInt8), c2 Array(Array(String)), c3 Array(Nullable(Int8)), c4 Map(String, Array(UInt8)), c5 Tuple(a UInt8, b String), c6 Tuple(), c7 Point, c8 Ring, c9 SimpleAggregateFunction(max, UInt8)', 1) LIMIT 40000);

-- It matters which columns are read, in which order, and how many rows at once.
SELECT b FROM generateRandom('a UInt64, b UInt64, c UInt64', 1) LIMIT 2;
SELECT c, a FROM generateRandom('a UInt64, b UInt64, c UInt64', 1) LIMIT 2 OFFSET 3;
SELECT c + b, a FROM generateRandom('a UInt64, b UInt64, c UInt64', 1) WHERE 1 LIMIT 2;
SELECT c FROM generateRandom('a UInt64, b UInt64, c UInt64', 1) WHERE b % 2 = 0 AND a > 0 LIMIT 2;
SELECT DISTINCT b % 3, a % 2 FROM generateRandom('a UInt64, b UInt64, c UInt64', 1) LIMIT 2;
SELECT c, b FROM (SELECT * FROM generateRandom('a UInt64, b UInt64, c UInt64', 1) LIMIT 2);
SELECT * FROM (SELECT * FROM generateRandom('a UInt64, b UInt64, c UInt64', 1)) LIMIT 2;
SELECT * FROM generateRandom('a UInt64, b UInt64, c UInt64', 1) LIMIT 3 SETTINGS max_block_size = 2;
SELECT * FROM generateRandom('a UInt64, b UInt64, c UInt64', 1) LIMIT 3 SETTINGS preferred_block_size_bytes = 50;
SELECT a, x FROM generateRandom('r Array(UInt8), a UInt8', 1) ARRAY JOIN r AS x LIMIT 4;
SELECT count() FROM (SELECT 1 FROM generateRandom('a UInt64, b UInt64, c UInt64', 1) LIMIT 70000);
SELECT * FROM generateRandom('n Nested(x UInt8, y String), a UInt8, m Nested(y UInt8), `k.a` Array(Int8), z UInt8', 1, 3, 3) LIMIT 3;
SELECT n.y, a FROM generateRandom('n Nested(x UInt8, y Array(UInt8)), a UInt8', 1) LIMIT 3;

CREATE TABLE drawn (name String, value UInt32) ENGINE = GenerateRandom(1, 5, 3);
SELECT * FROM drawn LIMIT 3;
SELECT value, name FROM drawn LIMIT 3;
CREATE TABLE kept (name String, value UInt32) ENGINE = MergeTree ORDER BY value;
INSERT INTO kept SELECT * FROM generateRandom('name String, value UInt32', 7) LIMIT 100000;
SELECT count(), sum(cityHash64(*)) FROM kept;

SELECT count() FROM generateRandom('a UInt8', 1) SETTINGS max_bytes_to_read = 100000;
SELECT * FROM generateRandom('a Nullable(Nothing)', 1) LIMIT 1;
SELECT * FROM generateRandom('a String', 1, 2000000000) LIMIT 0;
SELECT * FROM generateRandom('a String', 1, 2, 2000000000) LIMIT 0;
