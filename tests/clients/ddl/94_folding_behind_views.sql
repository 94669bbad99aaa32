-- Tables that fold rows and get them both through a view and by INSERT: after OPTIMIZE each key has what ClickHouse leaves of it.
CREATE TABLE source (k UInt32, v Nullable(UInt32), s Int8) ENGINE = MergeTree ORDER BY k;
CREATE TABLE collapsing (k UInt32, v Nullable(UInt32), s Int8) ENGINE = CollapsingMergeTree(s) ORDER BY k;
CREATE TABLE replacing (k UInt32, v Nullable(UInt32), s Int8) ENGINE = ReplacingMergeTree ORDER BY k;
CREATE TABLE coalescing (k UInt32, v Nullable(UInt32), s Int8) ENGINE = CoalescingMergeTree ORDER BY k;
CREATE TABLE summing (k UInt32, v Nullable(UInt32), s Int8) ENGINE = SummingMergeTree(v) ORDER BY k;
CREATE MATERIALIZED VIEW to_collapsing TO collapsing AS SELECT * FROM source;
CREATE MATERIALIZED VIEW to_replacing TO replacing AS SELECT * FROM source;
CREATE MATERIALIZED VIEW to_coalescing TO coalescing AS SELECT * FROM source;
CREATE MATERIALIZED VIEW to_summing TO summing AS SELECT * FROM source;
INSERT INTO collapsing SELECT number, 10, 1 FROM numbers(10);
INSERT INTO replacing SELECT number, 10, 1 FROM numbers(10);
INSERT INTO coalescing SELECT number, 10, 1 FROM numbers(10);
INSERT INTO summing SELECT number, 10, 1 FROM numbers(10);
INSERT INTO source SELECT number, 20, -1 FROM numbers(10);
INSERT INTO collapsing SELECT number, 30, 1 FROM numbers(10);
INSERT INTO coalescing SELECT number, NULL, 1 FROM numbers(10);
OPTIMIZE TABLE collapsing FINAL;
OPTIMIZE TABLE replacing FINAL;
OPTIMIZE TABLE coalescing FINAL;
OPTIMIZE TABLE summing FINAL;
SELECT * FROM collapsing ORDER BY ALL;
SELECT * FROM replacing ORDER BY ALL;
SELECT * FROM coalescing ORDER BY ALL;
SELECT * FROM summing ORDER BY ALL;

-- A view's own table, filled at once.
CREATE MATERIALIZED VIEW populated ENGINE = SummingMergeTree ORDER BY k POPULATE AS SELECT k, count() AS n FROM source GROUP BY k;
INSERT INTO source SELECT number, 40, 1 FROM numbers(10);
OPTIMIZE TABLE populated FINAL;
SELECT * FROM populated ORDER BY ALL;

-- PREWHERE is read before FINAL, also where rows may be marked as deleted.
CREATE TABLE marked (k UInt8, version UInt8, deleted UInt8, v String) ENGINE = ReplacingMergeTree(version, deleted) ORDER BY k;
SYSTEM STOP MERGES marked;
INSERT INTO marked VALUES (1, 1, 0, 'old');
INSERT INTO marked VALUES (1, 2, 0, 'new');
SELECT v FROM marked FINAL PREWHERE v = 'old';
SELECT v FROM marked FINAL WHERE v = 'old';
