-- A UInt8 that was a Bool for a while has its numbers still: 7 became 1.
CREATE TABLE t (a UInt8, b UInt8, n Nullable(UInt8), r Array(UInt8), f UInt8, w UInt16) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES (1, 7, 7, [7, 0], 7, 7), (2, 0, NULL, [], 0, 0);
ALTER TABLE t MODIFY COLUMN b Bool, MODIFY COLUMN n Nullable(Bool), MODIFY COLUMN r Array(Bool), MODIFY COLUMN f Bool, MODIFY COLUMN w Bool;
INSERT INTO t VALUES (3, true, true, [true], true, true);
ALTER TABLE t MODIFY COLUMN b UInt8, MODIFY COLUMN n Nullable(UInt16), MODIFY COLUMN r Array(UInt16), MODIFY COLUMN f Float64, MODIFY COLUMN w UInt8;
SELECT * FROM t ORDER BY a;
SELECT a FROM t WHERE b = 7;
CREATE TABLE m (a UInt8, b UInt8) ENGINE = Memory;
INSERT INTO m VALUES (1, 7);
ALTER TABLE m MODIFY COLUMN b Bool;
ALTER TABLE m MODIFY COLUMN b UInt16;
SELECT * FROM m;
