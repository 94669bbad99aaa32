-- In INSERT … SELECT the SETTINGS of one query of a UNION hold for the others too.
CREATE TABLE t (try UInt8, query UInt8, n UInt64) ENGINE = Memory;
INSERT INTO t SELECT 1, 1, getSetting('max_block_size') SETTINGS max_block_size = 5 UNION ALL SELECT 1, 2, getSetting('max_block_size');
INSERT INTO t SELECT 2, 1, getSetting('max_block_size') UNION ALL SELECT 2, 2, getSetting('max_block_size') SETTINGS max_block_size = 6;
INSERT INTO t SELECT 3, 1, getSetting('max_block_size') SETTINGS max_block_size = 7 UNION ALL SELECT 3, 2, getSetting('max_block_size') SETTINGS max_block_size = 8
UNION ALL SELECT 3, 3, getSetting('max_block_size');
INSERT INTO t (SELECT 4, 1, getSetting('max_block_size') SETTINGS max_block_size = 9) UNION ALL (SELECT 4, 2, getSetting('max_block_size'));
INSERT INTO t SETTINGS max_block_size = 10 SELECT 5, 1, getSetting('max_block_size') SETTINGS max_block_size = 11 UNION ALL SELECT 5, 2, getSetting('max_block_size');
INSERT INTO t SETTINGS max_block_size = 12 SELECT 6, 1, getSetting('max_block_size') UNION ALL SELECT 6, 2, getSetting('max_block_size') SETTINGS max_block_size = 13;
INSERT INTO t SELECT 7, 1, getSetting('max_block_size') SETTINGS max_block_size = 14 UNION ALL SELECT 7, 2, getSetting('max_block_size') SETTINGS max_block_size = 15;
INSERT INTO t SELECT 8, 1, 0 SETTINGS join_use_nulls = 1 UNION ALL SELECT 8, 2, ifNull(b.x, 7) FROM numbers(1) AS a LEFT JOIN (SELECT 5 AS x) AS b ON a.number = b.x;
SELECT * FROM t ORDER BY ALL;
