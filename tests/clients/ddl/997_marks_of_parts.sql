-- The marks of parts, and what TRUNCATE forgets.
SET mutations_sync = 2;
CREATE TABLE compact (n UInt8, a UInt32) ENGINE = MergeTree PARTITION BY n ORDER BY a SETTINGS index_granularity = 10;
CREATE TABLE odd AS compact ENGINE = MergeTree PARTITION BY n ORDER BY a SETTINGS index_granularity = 5;
CREATE TABLE wide AS compact ENGINE = MergeTree PARTITION BY n ORDER BY a SETTINGS index_granularity = 10, min_bytes_for_wide_part = 0;
CREATE TABLE fixed AS compact ENGINE = MergeTree PARTITION BY n ORDER BY a SETTINGS index_granularity = 10, index_granularity_bytes = 0;
INSERT INTO compact SELECT arrayJoin([1, 4, 7, 8, 10, 11, 14, 15, 20, 24, 25]) AS n, arrayJoin(range(n));
INSERT INTO odd SELECT * FROM compact;
INSERT INTO wide SELECT * FROM compact;
INSERT INTO fixed SELECT * FROM compact;
SELECT table, part_type, arraySort(groupArray((rows, marks))) FROM system.parts WHERE database = currentDatabase() GROUP BY ALL ORDER BY ALL;
EXPLAIN ESTIMATE SELECT * FROM compact;
EXPLAIN ESTIMATE SELECT * FROM wide;

CREATE TABLE large (a UInt64, b UInt64) ENGINE = MergeTree ORDER BY a SETTINGS index_granularity = 10, min_bytes_for_wide_part = 100;
INSERT INTO large SELECT number, number FROM numbers(24);
EXPLAIN ESTIMATE SELECT * FROM large;

ALTER TABLE wide DELETE WHERE 0;
ALTER TABLE odd DELETE WHERE 0;
TRUNCATE wide;
SELECT table FROM system.mutations WHERE database = currentDatabase();
