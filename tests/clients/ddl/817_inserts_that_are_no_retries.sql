-- Equal INSERTs into a Buffer table.
CREATE TABLE b_t (k String, n UInt32) ENGINE = MergeTree ORDER BY k SETTINGS non_replicated_deduplication_window = 100;
CREATE TABLE b AS b_t ENGINE = Buffer(currentDatabase(), b_t, 1, 100, 1000, 10000, 1000000, 10000000, 100000000);
INSERT INTO b VALUES ('click', 1);
INSERT INTO b VALUES ('click', 1);
INSERT INTO b VALUES ('click', 1);
SELECT count() FROM b;
OPTIMIZE TABLE b;
SELECT count() FROM b_t;

-- A token of a Null table is forgotten with the partition that its view has filled.
CREATE TABLE n (d UInt8, v UInt32) ENGINE = Null;
CREATE TABLE n_t (d UInt8, v UInt32) ENGINE = MergeTree PARTITION BY d ORDER BY v SETTINGS non_replicated_deduplication_window = 100;
CREATE MATERIALIZED VIEW n_v TO n_t AS SELECT * FROM n;
INSERT INTO n SETTINGS insert_deduplication_token = 'file1' VALUES (1, 1), (1, 2);
INSERT INTO n SETTINGS insert_deduplication_token = 'file1' VALUES (1, 1), (1, 2);
SELECT count() FROM n_t;
ALTER TABLE n_t DROP PARTITION 1;
INSERT INTO n SETTINGS insert_deduplication_token = 'file1' VALUES (1, 1), (1, 2);
SELECT count() FROM n_t;

-- Rows that cancel in two tables, whose views fill one.
CREATE TABLE sm (k UInt32, v UInt32) ENGINE = SummingMergeTree ORDER BY k SETTINGS non_replicated_deduplication_window = 100;
CREATE TABLE sm2 AS sm;
CREATE TABLE sm_log (k UInt32) ENGINE = MergeTree ORDER BY k;
CREATE MATERIALIZED VIEW sm_v TO sm_log AS SELECT k FROM sm;
CREATE MATERIALIZED VIEW sm2_v TO sm_log AS SELECT k + 100 AS k FROM sm2;
INSERT INTO sm VALUES (1, 0);
INSERT INTO sm2 VALUES (1, 0);
SELECT * FROM sm_log ORDER BY k;

-- A retry is one although a further view has come since.
CREATE TABLE summed (k UInt32, v UInt32) ENGINE = SummingMergeTree ORDER BY k SETTINGS non_replicated_deduplication_window = 100;
CREATE TABLE fills (k UInt32, v UInt32) ENGINE = Null;
CREATE MATERIALIZED VIEW filling TO summed AS SELECT * FROM fills;
INSERT INTO summed SETTINGS insert_deduplication_token = 'f' VALUES (1, 5);
CREATE MATERIALIZED VIEW later TO sm_log AS SELECT k FROM summed;
INSERT INTO summed SETTINGS insert_deduplication_token = 'f' VALUES (1, 5);
SELECT sum(v) FROM summed;
