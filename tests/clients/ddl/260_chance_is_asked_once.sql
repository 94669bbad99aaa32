-- Equal random calls of one UPDATE are one call.
CREATE TABLE u (k UInt32, a UInt64, b UInt64, m Int64 MATERIALIZED b + (rand() AS r) - r) ENGINE = MergeTree ORDER BY k;
INSERT INTO u SELECT number, 1, 1 FROM numbers(1000);
ALTER TABLE u UPDATE a = rand(), b = rand() WHERE k < 900 SETTINGS mutations_sync = 2;
SELECT countIf(a = b), countIf(m = b), uniqExact(a) > 800 FROM u;
ALTER TABLE u UPDATE a = (rand64() AS r), b = r WHERE 1 SETTINGS mutations_sync = 2;
SELECT countIf(a = b), uniqExact(a) > 900 FROM u;
ALTER TABLE u UPDATE a = rand() % 2 WHERE rand() % 2 = 0 SETTINGS mutations_sync = 2;
SELECT countIf(a = 1), countIf(a = 0) BETWEEN 350 AND 650 FROM u;
ALTER TABLE u UPDATE a = rand(1), b = rand(2) WHERE 1 SETTINGS mutations_sync = 2;
SELECT countIf(a = b) < 10 FROM u;

-- MATERIALIZE COLUMN stores the value that it has found to differ.
CREATE TABLE s (k UInt32, x UInt8 MATERIALIZED 0) ENGINE = MergeTree ORDER BY k;
INSERT INTO s SELECT number FROM numbers(4000);
ALTER TABLE s MODIFY COLUMN x UInt8 MATERIALIZED rand() % 10 = 0;
ALTER TABLE s MATERIALIZE COLUMN x SETTINGS mutations_sync = 2;
SELECT sum(x) BETWEEN 250 AND 550 FROM s;

-- Rows from before a random default store what belongs to it in the columns that are made of it.
CREATE TABLE r (k UInt32) ENGINE = MergeTree ORDER BY k;
INSERT INTO r SELECT number FROM numbers(1000);
ALTER TABLE r ADD COLUMN id UUID DEFAULT generateUUIDv4(), ADD COLUMN h UInt64 MATERIALIZED cityHash64(id);
CREATE TABLE c AS r;
ALTER TABLE c ATTACH PARTITION tuple() FROM r;
SELECT countIf(h = cityHash64(id)), uniqExact(id) FROM c;
OPTIMIZE TABLE r FINAL;
SELECT countIf(h = cityHash64(id)), uniqExact(id) FROM r;
CREATE TABLE summed (k UInt32, n UInt32) ENGINE = SummingMergeTree(n) ORDER BY k;
SYSTEM STOP MERGES summed;
INSERT INTO summed SELECT number, 1 FROM numbers(100);
INSERT INTO summed SELECT number, 1 FROM numbers(100);
ALTER TABLE summed ADD COLUMN id UUID DEFAULT generateUUIDv4(), ADD COLUMN h UInt64 MATERIALIZED cityHash64(id);
SYSTEM START MERGES summed;
OPTIMIZE TABLE summed FINAL;
SELECT countIf(h = cityHash64(id)), uniqExact(id), sum(n) FROM summed;

-- All columns of a temporary table are changed in the same rows.
CREATE TEMPORARY TABLE own (k UInt32, a UInt8, b UInt8);
INSERT INTO own SELECT number, 0, 0 FROM numbers(1000);
ALTER TABLE own UPDATE a = 1, b = 1 WHERE k IN (SELECT k FROM own ORDER BY rand() LIMIT 100);
SELECT countIf(a != b), sum(a) FROM own;
DROP TEMPORARY TABLE own;
