-- A Log or Memory table has its rows in the order in which they came, whichever way that was.
CREATE TABLE events (k UInt64, v UInt64) ENGINE = MergeTree ORDER BY k;
CREATE TABLE passed (k UInt64, v UInt64) ENGINE = Null;
CREATE TABLE other (k UInt64, v UInt64) ENGINE = Null;
CREATE TABLE logged (k UInt64, v UInt64) ENGINE = Log;
CREATE TABLE held (k UInt64, v UInt64) ENGINE = Memory;
CREATE MATERIALIZED VIEW m1 TO logged AS SELECT * FROM events WHERE k = 1;
CREATE MATERIALIZED VIEW m2 TO logged AS SELECT * FROM passed;
CREATE MATERIALIZED VIEW m3 TO logged AS SELECT * FROM other;
CREATE MATERIALIZED VIEW m4 TO held AS SELECT * FROM logged;
INSERT INTO logged VALUES (1, 1);
INSERT INTO events VALUES (1, 2);
INSERT INTO passed VALUES (1, 3);
INSERT INTO held VALUES (1, 4);
INSERT INTO events SELECT number, 5 FROM numbers(70000);
INSERT INTO other VALUES (1, 6);
INSERT INTO logged VALUES (1, 7);
INSERT INTO events VALUES (1, 8);
SELECT groupArray(v) FROM logged SETTINGS max_threads = 1;
SELECT groupArray(v) FROM held SETTINGS max_threads = 1;

-- A source that has rows before its view keeps their order, and knows a retry.
CREATE TABLE early (v UInt64) ENGINE = MergeTree ORDER BY v SETTINGS non_replicated_deduplication_window = 10;
INSERT INTO early VALUES (1);
CREATE TABLE late (v UInt64) ENGINE = TinyLog;
CREATE MATERIALIZED VIEW m5 TO late AS SELECT * FROM early;
INSERT INTO late VALUES (2);
INSERT INTO early VALUES (3);
INSERT INTO late VALUES (4);
SELECT groupArray(v) FROM late SETTINGS max_threads = 1;
INSERT INTO early VALUES (1);
SELECT groupArray(v) FROM early SETTINGS max_threads = 1;

-- Rows that are copied into the table of a view are folded with those that it brings.
CREATE TABLE counted (k UInt64, n UInt64) ENGINE = Null;
CREATE TABLE sums (k UInt64, n UInt64) ENGINE = SummingMergeTree ORDER BY k;
CREATE MATERIALIZED VIEW m6 TO sums AS SELECT * FROM counted;
CREATE TABLE backfill AS sums;
INSERT INTO counted SELECT number, 1 FROM numbers(20);
INSERT INTO backfill SELECT number, 10 FROM numbers(20);
ALTER TABLE sums ATTACH PARTITION tuple() FROM backfill;
OPTIMIZE TABLE sums FINAL;
SELECT n, count() FROM sums GROUP BY n ORDER BY n;
ALTER TABLE sums REPLACE PARTITION tuple() FROM backfill;
INSERT INTO counted SELECT number, 2 FROM numbers(20);
OPTIMIZE TABLE sums FINAL;
SELECT n, count() FROM sums GROUP BY n ORDER BY n;

-- Rows that a view brings are cancelled by those of an INSERT, also where the key does not name the version.
CREATE TABLE changes (k UInt64, s Int8, v UInt8) ENGINE = Null;
CREATE TABLE versioned (k UInt64, s Int8, v UInt8) ENGINE = VersionedCollapsingMergeTree(s, v) ORDER BY k;
CREATE MATERIALIZED VIEW m7 TO versioned AS SELECT * FROM changes;
INSERT INTO changes SELECT number, 1, 1 FROM numbers(20);
INSERT INTO versioned SELECT number, -1, 1 FROM numbers(20);
OPTIMIZE TABLE versioned FINAL;
SELECT count() FROM versioned;
