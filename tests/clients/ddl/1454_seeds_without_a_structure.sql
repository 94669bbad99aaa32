-- ClickHouse draws the columns by the seed too.
-- ours: generateRandom with a seed and no structure
SELECT count() FROM (SELECT * FROM generateRandom(1) LIMIT 1);
-- ours: generateRandom with a seed and no structure
SELECT count() FROM (SELECT * FROM generateRandom(1, 2, 3) LIMIT 1);
CREATE TABLE noise (a UInt8, b String) ENGINE = Memory;
INSERT INTO noise SELECT * FROM generateRandom(1) LIMIT 3;
SELECT count() FROM noise;
