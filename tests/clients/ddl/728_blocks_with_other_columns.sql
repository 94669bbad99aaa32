-- A column that only some blocks of the data have.
SELECT * FROM format(JSONColumns, 'a UInt8, b UInt8 DEFAULT 7', '{"a":[1]}{"a":[2],"b":[3]}') ORDER BY a;
SELECT * FROM format(JSONColumns, 'a UInt8, b UInt8 DEFAULT a + 7', '{"b":[3],"a":[1]}{"a":[2]}') ORDER BY a;
SELECT * FROM format(JSONCompactColumns, 'a UInt8, b UInt8 DEFAULT 7', '[[1]][[2],[3]]') ORDER BY a;
SELECT * FROM format(Native, 'a UInt8, b UInt8 DEFAULT 7', '\x01\x01\x01a\x05UInt8\x01\x01\x01\x01b\x05UInt8\x02') ORDER BY a;

-- A name twice in the structure of input().
CREATE TABLE t (a UInt8, b UInt8) ENGINE = Memory;
INSERT INTO t SELECT * FROM input('a UInt8, a UInt8') FORMAT CSV 8,9;
SELECT count() FROM t;
