-- Settings without a value, or with a number in quotes, have their effect.
SELECT formatQuerySingleLine('SELECT 1 SETTINGS final, max_threads=1'), formatQuerySingleLine('SET final');
SELECT 1 SETTINGS final UNION ALL SELECT 1;
CREATE VIEW v AS SELECT 1 AS x SETTINGS final;
SHOW CREATE v;
SELECT * FROM v;
CREATE TABLE s1 (a Nullable(UInt8) SETTINGS (min_compress_block_size = '100')) ENGINE = MergeTree ORDER BY a
    SETTINGS index_granularity = '1K', allow_nullable_key, ttl_only_drop_parts = 'True', min_bytes_for_wide_part = '10M', storage_policy = 'default';
ALTER TABLE s1 MODIFY SETTING ttl_only_drop_parts = '0', merge_with_ttl_timeout = '10', min_rows_for_wide_part = 5;
ALTER TABLE s1 MODIFY SETTING merge_with_ttl_timeout = 11;
CREATE TABLE s2 AS s1;
CREATE TABLE bad (a Nullable(UInt8)) ENGINE = MergeTree ORDER BY a SETTINGS allow_nullable_key = '0';
CREATE TABLE bad (a UInt8) ENGINE = MergeTree ORDER BY a SETTINGS index_granularity;
CREATE TABLE s3 (a UInt8, PROJECTION p (SELECT a ORDER BY a) WITH SETTINGS (index_granularity = '4', add_minmax_index_for_string_columns))
    ENGINE = MergeTree ORDER BY a SETTINGS non_replicated_deduplication_window = '0';
SELECT settings FROM system.projections WHERE database = currentDatabase() AND table = 's3';
INSERT INTO s3 VALUES (1);
INSERT INTO s3 VALUES (1);
SELECT count() FROM s3;
CREATE TABLE s4 (a UInt8, b UInt8) ENGINE = Join(ANY, LEFT, a) SETTINGS join_use_nulls;
SELECT joinGet(s4, 'b', 1);
SET param_g = 128, param_b = '1', param_f = '0.5';
CREATE TABLE s5 (a UInt8) ENGINE = MergeTree ORDER BY a SETTINGS index_granularity = {g:Int32}, allow_nullable_key = {b:Bool},
    ratio_of_defaults_for_sparse_serialization = {f:Float64}, merge_with_ttl_timeout = {g:String};
CREATE MATERIALIZED VIEW mv ENGINE = MergeTree ORDER BY a SETTINGS index_granularity = '4', allow_nullable_key AS SELECT a FROM s5;

-- A table AS a function has the columns that `*` does not show, and computes its ALIAS columns itself.
CREATE TABLE m (a UInt8 DEFAULT 3 COMMENT 'c' CODEC(ZSTD), d Date, t UInt8 TTL d + 1, b UInt8 MATERIALIZED a + 1, c UInt8 ALIAS a + 2, e UInt8 EPHEMERAL 1)
    ENGINE = MergeTree ORDER BY a;
INSERT INTO m VALUES (1, '2090-01-01', 4);
CREATE TABLE of_merge AS merge('ddl', '^m$');
SHOW CREATE of_merge;
SELECT * FROM of_merge;
SELECT b, c FROM of_merge WHERE c = 3;
SELECT * FROM of_merge SETTINGS asterisk_include_materialized_columns = 1;
CREATE TABLE of_remote AS remote('127.0.0.1', 'ddl', 'm');
SHOW CREATE of_remote;
SELECT *, b, c FROM of_remote;
ALTER TABLE m MODIFY COLUMN c ALIAS a + 10;
SELECT c FROM of_merge;
CREATE TABLE listed (a UInt8, b UInt8 MATERIALIZED a + 1, c UInt8 ALIAS a + 50) AS merge('ddl', '^m$');
SELECT *, b, c FROM listed;
CREATE TABLE counted (number UInt64, z UInt64 ALIAS number + 1) AS numbers(2);
SELECT *, z FROM counted ORDER BY z;
CREATE TABLE w1 (a UInt8, b UInt8 MATERIALIZED a * 100) ENGINE = Memory;
CREATE TABLE w2 (a UInt8, b UInt16 MATERIALIZED a * 100) ENGINE = Memory;
INSERT INTO w1 VALUES (1);
INSERT INTO w2 VALUES (5);
CREATE TABLE widened AS merge('ddl', '^w[12]$');
SELECT *, b FROM widened ORDER BY a;

-- Rows from before a column came have no value in it, unless a mutation of that column has written their part anew.
SET mutations_sync = 2;
CREATE TABLE late (k UInt8, v UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO late VALUES (1, 1), (2, 0);
ALTER TABLE late ADD COLUMN x UInt8;
ALTER TABLE late UPDATE v = 5 WHERE k = 1;
ALTER TABLE late MODIFY COLUMN x String, MODIFY COLUMN v String;
SELECT * FROM late ORDER BY k;
