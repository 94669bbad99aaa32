-- No aggregate gives LowCardinality inside of its values.
CREATE TABLE s (k Int8, m SimpleAggregateFunction(anyLast, Map(LowCardinality(String), String))) ENGINE = AggregatingMergeTree ORDER BY k;
CREATE TABLE s (k Int8, m SimpleAggregateFunction(groupUniqArrayArray, Array(LowCardinality(String)))) ENGINE = AggregatingMergeTree ORDER BY k;
CREATE TABLE s (k Int8, m SimpleAggregateFunction(anyLast, LowCardinality(String))) ENGINE = AggregatingMergeTree ORDER BY k;
ALTER TABLE s ADD COLUMN t SimpleAggregateFunction(max, Tuple(LowCardinality(String), Int8));
ALTER TABLE s MODIFY COLUMN m SimpleAggregateFunction(anyLast, Array(LowCardinality(String)));
SELECT CAST(['a'], 'SimpleAggregateFunction(any, Array(LowCardinality(String)))');

-- A materialized view gets blocks, not parts.
CREATE TABLE u (k UInt32, v Int32) ENGINE = ReplacingMergeTree ORDER BY k SAMPLE BY k;
CREATE MATERIALIZED VIEW m ENGINE = Memory AS SELECT k FROM u PREWHERE v = 1;
CREATE MATERIALIZED VIEW m ENGINE = Memory AS SELECT k FROM u SAMPLE 0.1;
CREATE MATERIALIZED VIEW m ENGINE = Memory AS SELECT k FROM (SELECT k FROM u FINAL);
CREATE MATERIALIZED VIEW m ENGINE = Memory AS WITH c AS (SELECT k FROM u PREWHERE v = 1) SELECT k FROM c;
CREATE MATERIALIZED VIEW m ENGINE = Memory AS SELECT k FROM u WHERE k IN (SELECT k FROM u PREWHERE v = 1);
CREATE VIEW plain AS SELECT k FROM u FINAL PREWHERE v = 1;
