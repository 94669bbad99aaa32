-- Rows that are written anew, or read, behind changes of their columns.
SET mutations_sync = 2;

-- DEDUPLICATE BY needs the columns that keys are made of.
CREATE TABLE by_sort (k Int32, t DateTime) ENGINE = MergeTree ORDER BY (k, toDate(t));
INSERT INTO by_sort VALUES (1, '2024-01-01 00:00:00'), (1, '2024-01-02 00:00:00');
OPTIMIZE TABLE by_sort FINAL DEDUPLICATE BY k;
SELECT count() FROM by_sort;
CREATE TABLE by_month (k Int32, t DateTime) ENGINE = MergeTree PARTITION BY toYYYYMM(t) ORDER BY k;
INSERT INTO by_month VALUES (1, '2024-01-01 00:00:00'), (1, '2024-01-02 00:00:00');
OPTIMIZE TABLE by_month FINAL DEDUPLICATE BY k;
SELECT count() FROM by_month;
CREATE TABLE by_added (k Int32) ENGINE = MergeTree ORDER BY k;
ALTER TABLE by_added ADD COLUMN j Int32, MODIFY ORDER BY (k, j);
INSERT INTO by_added VALUES (1, 1), (1, 2);
OPTIMIZE TABLE by_added FINAL DEDUPLICATE BY k;
SELECT count() FROM by_added;

-- It takes whole stored columns.
CREATE TABLE by_alias (k Int32, v Int32, a Int32 ALIAS v * 2) ENGINE = MergeTree ORDER BY k;
INSERT INTO by_alias VALUES (1, 1), (1, 2);
OPTIMIZE TABLE by_alias FINAL DEDUPLICATE BY k, a;
OPTIMIZE TABLE by_alias FINAL DEDUPLICATE BY COLUMNS(k, a);
OPTIMIZE TABLE by_alias FINAL DEDUPLICATE BY k, COLUMNS('^v$') APPLY toString;
SELECT count() FROM by_alias;
CREATE TABLE by_part (k Int32, t Tuple(a Int32, b Int32)) ENGINE = MergeTree ORDER BY k;
INSERT INTO by_part VALUES (1, (1, 1)), (1, (2, 2));
OPTIMIZE TABLE by_part FINAL DEDUPLICATE BY k, `t.a`;
OPTIMIZE TABLE by_part FINAL DEDUPLICATE BY k, t.*;
SELECT count() FROM by_part;
CREATE TABLE by_call (k Int32, s String) ENGINE = MergeTree ORDER BY k;
INSERT INTO by_call VALUES (1, 'a'), (1, 'b');
OPTIMIZE TABLE by_call FINAL DEDUPLICATE BY k, lower(s);
SELECT count() FROM by_call;
CREATE TABLE by_none (k Int32) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO by_none VALUES (1), (2), (3);
OPTIMIZE TABLE by_none FINAL DEDUPLICATE BY COLUMNS('nothing');
SELECT count() FROM by_none;

-- A younger column of a Nested keeps its length when the others get another type.
CREATE TABLE nest (k Int32, n Nested(a Int32)) ENGINE = MergeTree ORDER BY k;
INSERT INTO nest VALUES (1, [1, 2]);
ALTER TABLE nest ADD COLUMN n.b Array(String);
ALTER TABLE nest MODIFY COLUMN n.a Array(Int64);
SELECT * FROM nest;
SELECT k, n.a, n.b FROM nest ARRAY JOIN n;
CREATE TABLE sums (k Int32, sMap Nested(id Int32, a Int32)) ENGINE = SummingMergeTree ORDER BY k;
INSERT INTO sums VALUES (1, [1, 2], [10, 20]);
INSERT INTO sums VALUES (1, [1, 2], [10, 20]);
ALTER TABLE sums ADD COLUMN sMap.b Array(Int32);
ALTER TABLE sums MODIFY COLUMN sMap.id Array(Int64), MODIFY COLUMN sMap.a Array(Int64);
SELECT * FROM sums FINAL;

-- What NULL becomes is drawn once.
CREATE TABLE filled (k Int32, u Nullable(UUID), t Nullable(DateTime64(6))) ENGINE = MergeTree ORDER BY k;
INSERT INTO filled VALUES (1, NULL, NULL);
ALTER TABLE filled MODIFY COLUMN u UUID DEFAULT generateUUIDv4(), MODIFY COLUMN t DateTime64(6) DEFAULT now64(6);
CREATE TABLE twice ENGINE = Memory AS SELECT * FROM filled;
INSERT INTO twice SELECT * FROM filled;
SELECT uniqExact(u), uniqExact(t) FROM twice;

-- CLEAR reaches a MATERIALIZED column through an ALIAS.
CREATE TABLE cleared (k Int32, a Int32, al Int32 ALIAS a + 1, m Int32 MATERIALIZED al * 2) ENGINE = MergeTree ORDER BY k;
INSERT INTO cleared VALUES (1, 5);
ALTER TABLE cleared CLEAR COLUMN a;
SELECT a, m FROM cleared;

-- A former type keeps no row whose sums are 0.
CREATE TABLE zero (k Int32, v SimpleAggregateFunction(sum, Int64)) ENGINE = SummingMergeTree ORDER BY k;
ALTER TABLE zero MODIFY COLUMN v Int64;
INSERT INTO zero VALUES (1, 5);
INSERT INTO zero VALUES (1, -5);
OPTIMIZE TABLE zero FINAL;
SELECT count() FROM zero;

-- A table that shows some columns of another reads those that these are made of.
CREATE TABLE expiring (k UInt64, t DateTime, v UInt8 DEFAULT 7 TTL t + INTERVAL 1 DAY, a UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO expiring VALUES (1, '2090-01-01 00:00:00', 1, 2);
ALTER TABLE expiring ADD COLUMN w UInt8 DEFAULT a + 1;
CREATE TABLE given (k UInt64, v UInt8, w UInt8) ENGINE = Null;
CREATE MATERIALIZED VIEW shown TO expiring (k UInt64, v UInt8, w UInt8) AS SELECT * FROM given;
SELECT * FROM shown;
CREATE TABLE buffered (k UInt64, w UInt8) ENGINE = Buffer(currentDatabase(), expiring, 1, 1, 1, 1, 1, 1, 1);
SELECT * FROM buffered WHERE k = 1;
