SET mutations_sync = 2;
-- It does not keep the length of an array that has expired.
CREATE TABLE last (k UInt8, d DateTime, n Nested(a UInt8, b String)) ENGINE = MergeTree ORDER BY k;
INSERT INTO last VALUES (1, '2020-01-01', [1, 2], ['x', 'y']), (2, '2090-01-01', [3], ['z']);
ALTER TABLE last ADD COLUMN n.c Array(UInt8);
ALTER TABLE last MODIFY COLUMN `n.b` TTL d + INTERVAL 1 DAY;
SELECT * FROM last ORDER BY k;
CREATE TABLE first (k UInt8, d DateTime, n Nested(a UInt8, b String)) ENGINE = MergeTree ORDER BY k;
INSERT INTO first VALUES (1, '2020-01-01', [1, 2], ['x', 'y']), (2, '2090-01-01', [3], ['z']);
ALTER TABLE first ADD COLUMN n.c Array(UInt8);
ALTER TABLE first MODIFY COLUMN `n.a` TTL d + INTERVAL 1 DAY;
SELECT * FROM first ORDER BY k;
ALTER TABLE first DROP COLUMN n.a;
SELECT k, n.b, n.c FROM first ARRAY JOIN n ORDER BY ALL;

-- Nor that of a default which was stored, be that older or younger.
CREATE TABLE t (k UInt8, n Nested(a UInt8)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, [1, 2]), (2, [3]), (3, []);
ALTER TABLE t ADD COLUMN n.older Array(UInt8) DEFAULT [7], ADD COLUMN n.c Array(String), ADD COLUMN n.younger Array(UInt8) DEFAULT [8];
ALTER TABLE t MATERIALIZE COLUMN `n.younger`;
SELECT * FROM t ORDER BY k;
OPTIMIZE TABLE t FINAL;
ALTER TABLE t DROP COLUMN n.older;
SELECT * FROM t ORDER BY k;

-- An UPDATE leaves all arrays of a row as long as each other, or fails.
CREATE TABLE updated (k UInt8, n Nested(a UInt8)) ENGINE = MergeTree ORDER BY k;
INSERT INTO updated VALUES (1, [1, 2]), (2, [3]);
ALTER TABLE updated ADD COLUMN n.c Array(UInt8);
ALTER TABLE updated UPDATE `n.a` = [8, 9] WHERE k = 1;
SELECT * FROM updated ORDER BY k;
