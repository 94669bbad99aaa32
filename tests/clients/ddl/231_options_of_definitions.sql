-- Options of CREATE and ALTER have their effect, or are refused.

-- CLEAR of a Nested, or of one of its arrays, in a partition.
CREATE TABLE nested (k Int8, n Nested(x Int8, y String)) ENGINE = MergeTree PARTITION BY k ORDER BY k;
INSERT INTO nested VALUES (1, [1], ['a']), (2, [2], ['b']), (3, [3, 4], ['c', 'd']), (4, [5], ['e']);
ALTER TABLE nested CLEAR COLUMN n IN PARTITION 1 SETTINGS mutations_sync = 2;
ALTER TABLE nested CLEAR COLUMN IF EXISTS n IN PARTITION 2 SETTINGS mutations_sync = 2;
ALTER TABLE nested CLEAR COLUMN n.x IN PARTITION 3 SETTINGS mutations_sync = 2;
SELECT * FROM nested ORDER BY k;
ALTER TABLE nested RENAME COLUMN n TO m;
ALTER TABLE nested RENAME COLUMN IF EXISTS n TO m;
-- Beside a partition that is detached.
ALTER TABLE nested DETACH PARTITION 4;
ALTER TABLE nested CLEAR COLUMN n SETTINGS mutations_sync = 2;
ALTER TABLE nested ATTACH PARTITION 4;
SELECT * FROM nested ORDER BY k;

-- A column that joins the key is judged as the statement leaves it.
CREATE TABLE grown (k Int8, a Int8, s String, t Date) ENGINE = ReplacingMergeTree ORDER BY k;
INSERT INTO grown VALUES (1, 5, 'a', '2100-01-01');
ALTER TABLE grown ADD COLUMN z Int8, MODIFY ORDER BY (k, z), MODIFY COLUMN z DEFAULT a;
ALTER TABLE grown ADD COLUMN z Int8 DEFAULT 1, MODIFY ORDER BY (k, z);
ALTER TABLE grown ADD COLUMN z Int8 ALIAS a, MODIFY ORDER BY (k, z);
ALTER TABLE grown ADD COLUMN z Int8, RENAME COLUMN z TO w, MODIFY ORDER BY (k, w);
SELECT * FROM grown FINAL;

-- Parts of a column's declaration.
ALTER TABLE grown ADD COLUMN c String COLLATE utf8_bin;
ALTER TABLE grown MODIFY COLUMN s String COLLATE utf8_bin;
ALTER TABLE grown MODIFY COLUMN s LowCardinality(String) NULL;
ALTER TABLE grown ADD COLUMN _row_exists UInt8;
ALTER TABLE grown RENAME COLUMN s TO _block_offset;
CREATE TABLE refused (k Int8, _block_number UInt8) ENGINE = MergeTree ORDER BY k;
CREATE TABLE unreserved (_block_number UInt8) ENGINE = Memory;
CREATE TABLE refused (k Int8 PRIMARY KEY) ENGINE = Memory;

-- Codecs of a TTL.
ALTER TABLE grown MODIFY TTL t RECOMPRESS CODEC(Foo);
ALTER TABLE grown MODIFY TTL t RECOMPRESS CODEC(ZSTD(99));
CREATE TABLE refused (t Date) ENGINE = MergeTree ORDER BY t TTL t RECOMPRESS CODEC(Delta);
CREATE TABLE packed (t Date) ENGINE = MergeTree ORDER BY t TTL t RECOMPRESS CODEC(Gorilla, ZSTD);

-- Values of settings.
ALTER TABLE grown MODIFY SETTING non_replicated_deduplication_window = -3;
ALTER TABLE grown MODIFY SETTING max_parts_in_total = '-1';
ALTER TABLE grown MODIFY SETTING max_parts_in_total = '1.5';
ALTER TABLE grown MODIFY SETTING max_parts_in_total = 1e30;
ALTER TABLE grown MODIFY SETTING merge_max_block_size = 0;
ALTER TABLE grown MODIFY SETTING allow_nullable_key = 5;
ALTER TABLE grown MODIFY SETTING allow_nullable_key = 'yes';
ALTER TABLE grown MODIFY SETTING lightweight_mutation_projection_mode = 'none';
SHOW CREATE TABLE grown;

-- Settings of a table that loosen checks.
CREATE TABLE twice (k Int8, INDEX i (k, k) TYPE minmax) ENGINE = MergeTree ORDER BY (k, k) SETTINGS allow_suspicious_indices = 1;
CREATE TABLE outside (k Int8, s UInt8) ENGINE = MergeTree ORDER BY k SAMPLE BY s SETTINGS compatibility_allow_sampling_expression_not_in_primary_key = 1;
CREATE TABLE signed (k Int8) ENGINE = MergeTree ORDER BY k SAMPLE BY k SETTINGS check_sample_column_is_correct = 0;

-- Arguments of engines.
CREATE TABLE refused (k Int8, s Int8) ENGINE = SummingMergeTree(s) ORDER BY (k, -s);
CREATE TABLE refused (k Int8, s Int8) ENGINE = SummingMergeTree(s) PARTITION BY s % 2 ORDER BY k;
CREATE TABLE refused (k Int8, s Int8) ENGINE = SummingMergeTree((s, s)) ORDER BY k;
CREATE TABLE refused (k Int8, s Int8) ENGINE = VersionedCollapsingMergeTree(s, s) ORDER BY k;
CREATE TABLE refused (k Int8) ENGINE = Join(ANY, LEFT, other);
CREATE TABLE refused (k Int8) ENGINE = Log(1);
CREATE TABLE refused (k Int8) ENGINE = Distributed(default, currentDatabase(), grown, k, 'default', 1);
CREATE TABLE maps (k Int8, sMap Nested(id Int8, v Int8)) ENGINE = SummingMergeTree(sMap) ORDER BY k;
ALTER TABLE maps DROP COLUMN sMap;
