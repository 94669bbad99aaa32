-- A GenerateRandom table shows its constraints, and does nothing else with them.
CREATE TABLE g (a UInt8, CONSTRAINT c CHECK a > 300, CONSTRAINT d ASSUME a = 1) ENGINE = GenerateRandom(1);
SHOW CREATE g;
SELECT count() FROM (SELECT * FROM g LIMIT 2);
CREATE TABLE same AS g;
SHOW CREATE same;
CREATE TABLE stored AS g ENGINE = Memory;
SHOW CREATE stored;
