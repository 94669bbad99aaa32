-- REWRITE PARTS stores a column without a default too, so that its value is converted and follows no later default.
CREATE TABLE t (k UInt8, p UInt8) ENGINE = MergeTree PARTITION BY p ORDER BY k;
INSERT INTO t VALUES (1, 1), (2, 1), (3, 2);
ALTER TABLE t ADD COLUMN a UInt8, ADD COLUMN b UInt8, ADD COLUMN c UInt8, ADD COLUMN d Date32;
ALTER TABLE t REWRITE PARTS IN PARTITION 1;
ALTER TABLE t MODIFY COLUMN a String, MODIFY COLUMN b Nullable(UInt8), MODIFY COLUMN c DEFAULT 7;
SELECT * FROM t ORDER BY k;
