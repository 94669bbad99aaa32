-- max_partitions_to_read, of a table and of a query: the partitions count that conditions on keys leave.
CREATE TABLE p (d Date, k UInt32, v UInt32) ENGINE = MergeTree PARTITION BY toYYYYMM(d) ORDER BY k SETTINGS max_partitions_to_read = 1;
INSERT INTO p VALUES ('2021-01-01', 1, 1), ('2021-02-01', 2, 2), ('2021-03-01', 3, 3), ('2021-03-20', 30, 0);
SELECT sum(v) FROM p;
SELECT sum(v) FROM p SETTINGS max_partitions_to_read = -1;
SELECT sum(v) FROM p SETTINGS max_partitions_to_read = 3;
SELECT sum(v) FROM (SELECT v FROM p WHERE k > 1 SETTINGS max_partitions_to_read = 2);
SELECT sum(v) FROM p WHERE d >= '2021-03-01';
SELECT sum(v) FROM p WHERE d >= '2021-02-01';
SELECT v FROM p WHERE k = 1;
SELECT v FROM p WHERE _partition_id = '202102';
SELECT k FROM p WHERE v = 1;
SELECT k FROM p WHERE k = 1 OR v = 7;
SELECT k FROM p ORDER BY k LIMIT 1;
SELECT sum(v) FROM merge('^p$');
CREATE TABLE copy ENGINE = Memory AS SELECT k FROM p;
-- What ClickHouse knows of its parts needs none of them to be read.
SELECT count() FROM (SELECT * FROM p) WHERE k > 0;
SELECT count() FROM p WHERE v > 0;
SELECT toYYYYMM(d) AS m, count(), min(d), max(k) FROM p GROUP BY m ORDER BY m;
SELECT count() FROM p WHERE v > 1;
SELECT max(v) FROM p;
-- Mutations and merges have no such limit.
ALTER TABLE p UPDATE v = 5 WHERE v < 2 SETTINGS mutations_sync = 1, max_partitions_to_read = 1;
OPTIMIZE TABLE p FINAL DEDUPLICATE;
SELECT sum(v) FROM p WHERE k > 1;
ALTER TABLE p RESET SETTING max_partitions_to_read;
SELECT sum(v) FROM p;
-- FINAL reads only the partitions that are named, where no key is in several.
CREATE TABLE f (d Date, k UInt32) ENGINE = ReplacingMergeTree PARTITION BY toYYYYMM(d) ORDER BY (k, d) SETTINGS max_partitions_to_read = 1;
INSERT INTO f VALUES ('2021-01-01', 1), ('2021-02-01', 2);
SELECT k FROM f FINAL WHERE toYYYYMM(d) = 202101;
-- What system tables tell of a table is not held to its limit.
CREATE TABLE aging (d Date, k UInt32) ENGINE = MergeTree PARTITION BY k ORDER BY d TTL d + INTERVAL 1 DAY SETTINGS max_partitions_to_read = 1;
INSERT INTO aging VALUES ('2100-01-01', 1), ('2100-01-05', 1), ('2100-02-01', 2);
SELECT partition, delete_ttl_info_min, delete_ttl_info_max FROM system.parts WHERE database = currentDatabase() AND table = 'aging' ORDER BY partition;
-- Partitions of many batches.
CREATE TABLE wide (a UInt8, s LowCardinality(String), n UInt32) ENGINE = MergeTree PARTITION BY (a, s) ORDER BY n;
INSERT INTO wide SELECT intDiv(number, 200), toString(intDiv(number, 100) % 2), number FROM numbers(400);
SELECT sum(n) FROM wide SETTINGS max_partitions_to_read = 4, max_block_size = 2;
SELECT sum(n) FROM wide SETTINGS max_partitions_to_read = 3, max_block_size = 2;
