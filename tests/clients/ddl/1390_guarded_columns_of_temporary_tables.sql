-- allow_non_metadata_alters = 0 holds for a temporary table of engine MergeTree, and not for one of Memory.
CREATE TEMPORARY TABLE t (k UInt8, a UInt8) ENGINE = MergeTree ORDER BY k;
CREATE TEMPORARY TABLE m (k UInt8, a UInt8) ENGINE = Memory;
INSERT INTO t VALUES (1, 2);
INSERT INTO m VALUES (1, 2);
SET allow_non_metadata_alters = 0;
ALTER TABLE t DROP COLUMN a;
ALTER TABLE t MODIFY COLUMN a String;
ALTER TABLE t ADD COLUMN b UInt8;
ALTER TABLE m DROP COLUMN a;
SELECT * FROM t;
SELECT * FROM m;
