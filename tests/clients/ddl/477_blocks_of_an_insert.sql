-- A view sees the blocks of a query, joined until they have enough rows or bytes.
CREATE TABLE t (a UInt64) ENGINE = Null;
CREATE MATERIALIZED VIEW v ENGINE = Memory AS SELECT min(a) AS first, count() AS c FROM t;
SET max_block_size = 3;
INSERT INTO t SELECT number FROM numbers(10) SETTINGS min_insert_block_size_rows = 0, min_insert_block_size_bytes = 0;
INSERT INTO t SELECT number FROM numbers(100, 10) SETTINGS min_insert_block_size_rows = 4, min_insert_block_size_bytes = 0;
INSERT INTO t SELECT number FROM numbers(200, 10) SETTINGS min_insert_block_size_rows = 0, min_insert_block_size_bytes = 40;
INSERT INTO t SELECT number FROM numbers(300, 10) SETTINGS min_insert_block_size_rows = 0;
INSERT INTO t SELECT number FROM numbers(400, 10);
CREATE TABLE s (a UInt64) ENGINE = MergeTree ORDER BY a AS SELECT number FROM numbers(500, 10);
INSERT INTO t SELECT a FROM s SETTINGS min_insert_block_size_rows = 1;
SELECT * FROM v ORDER BY first;
