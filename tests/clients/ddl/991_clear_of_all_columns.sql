-- One column must be neither cleared nor dropped.
CREATE TABLE t (a UInt8, n Nested(x UInt8, y UInt8)) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO t VALUES (1, [2], [3]);
ALTER TABLE t CLEAR COLUMN a, CLEAR COLUMN n;
ALTER TABLE t CLEAR COLUMN a, DROP COLUMN n;
ALTER TABLE t DROP COLUMN n;
ALTER TABLE t CLEAR COLUMN a IN PARTITION tuple();
SELECT * FROM t;
CREATE TEMPORARY TABLE own (a UInt8);
ALTER TABLE own CLEAR COLUMN a;

-- Commands with another kind between them are counted apart.
CREATE TABLE apart (a UInt8, b UInt8) ENGINE = MergeTree ORDER BY tuple();
ALTER TABLE apart CLEAR COLUMN a, DROP PARTITION tuple(), CLEAR COLUMN b;
ALTER TABLE apart DROP PARTITION tuple(), CLEAR COLUMN a, CLEAR COLUMN b;
