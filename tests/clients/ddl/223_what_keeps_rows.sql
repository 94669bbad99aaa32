-- Each kind of merges is started by its own command.
CREATE TABLE s (t DateTime) ENGINE = MergeTree ORDER BY t TTL t + INTERVAL 1 DAY;
SYSTEM STOP TTL MERGES s;
SYSTEM STOP MERGES s;
INSERT INTO s VALUES ('2020-01-01 00:00:00'), ('2100-01-01 00:00:00');
SYSTEM START MERGES s;
OPTIMIZE TABLE s FINAL;
SELECT count() FROM s;
SYSTEM START TTL MERGES s;
OPTIMIZE TABLE s FINAL;
SELECT count() FROM s;

-- A limit of the background does not hold for a statement.
CREATE TABLE kept (t DateTime) ENGINE = MergeTree ORDER BY t TTL t + INTERVAL 1 DAY SETTINGS max_number_of_merges_with_ttl_in_pool = 0;
INSERT INTO kept VALUES ('2020-01-01 00:00:00');
SELECT count() FROM kept;
OPTIMIZE TABLE kept FINAL;
SELECT count() FROM kept;

CREATE TABLE f (k UInt8) ENGINE = File(CSV);
INSERT INTO f SETTINGS engine_file_truncate_on_insert = 1 VALUES (1);
-- ours: engine_file_truncate_on_insert
INSERT INTO f SETTINGS engine_file_truncate_on_insert = 1 VALUES (2);
SELECT count() FROM f;
