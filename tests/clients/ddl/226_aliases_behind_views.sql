-- A column that a view gives becomes an ALIAS of its table: INSERTs into the source go on without it.
CREATE TABLE source (k String, ms UInt32) ENGINE = MergeTree ORDER BY k;
CREATE TABLE target (k String, ms UInt32, ns UInt64) ENGINE = ReplacingMergeTree ORDER BY k;
CREATE MATERIALIZED VIEW filling TO target AS SELECT k, ms, ms * 1000000 AS ns FROM source;
CREATE MATERIALIZED VIEW sums ENGINE = SummingMergeTree ORDER BY k AS SELECT k, ns FROM target;
INSERT INTO source VALUES ('a', 1);
ALTER TABLE target DROP COLUMN ms;
ALTER TABLE target ADD COLUMN ms UInt32 ALIAS intDiv(ns, 1000000);
INSERT INTO source VALUES ('a', 2), ('b', 3);
SELECT k, ms, ns FROM target FINAL ORDER BY k;
SELECT * FROM sums FINAL ORDER BY k;
SELECT * FROM source ORDER BY ALL;
