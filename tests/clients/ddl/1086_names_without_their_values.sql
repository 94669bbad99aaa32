-- Only the name of a Bool stands for a value; a column's name alone modifies nothing.
SET max_threads;
SELECT 1 SETTINGS max_result_rows;
SELECT * FROM (SELECT 1 SETTINGS log_comment);
CREATE VIEW v AS SELECT 1 SETTINGS max_threads;
SELECT getSetting('join_use_nulls') SETTINGS join_use_nulls;
CREATE TABLE t (k UInt8, v UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 1);
ALTER TABLE t DELETE WHERE 1 SETTINGS mutations_sync;
ALTER TABLE t MODIFY COLUMN v;
ALTER TABLE t MODIFY COLUMN IF EXISTS v, DROP COLUMN v;
SELECT * FROM t;
