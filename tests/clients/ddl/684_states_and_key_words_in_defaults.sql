-- States have no comparison, and are materialized all the same.
CREATE TABLE m (k UInt8, s AggregateFunction(sum, UInt8) MATERIALIZED initializeAggregation('sumState', k)) ENGINE = MergeTree ORDER BY k;
INSERT INTO m VALUES (1), (2);
ALTER TABLE m MODIFY COLUMN s AggregateFunction(sum, UInt8) MATERIALIZED initializeAggregation('sumState', toUInt8(k * 10));
ALTER TABLE m MATERIALIZE COLUMN s SETTINGS mutations_sync = 2;
SELECT sumMerge(s) FROM m;

-- A column that is called like a clause, with a clause or an operator behind it.
CREATE TABLE e (ttl UInt8, x UInt8 EPHEMERAL `ttl` COMMENT 'a', y UInt8 EPHEMERAL `ttl` AND 1, z UInt8 EPHEMERAL COMMENT 'b', d UInt8 DEFAULT x + y + z)
ENGINE = MergeTree ORDER BY ttl;
CREATE TABLE copy AS e;
SHOW CREATE TABLE copy;
INSERT INTO copy (ttl) VALUES (5);
SELECT * FROM copy;
