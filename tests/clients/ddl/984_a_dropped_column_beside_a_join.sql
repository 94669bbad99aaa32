-- A column that a materialized view reads stays, also where its name would come to mean that of a joined table.
CREATE TABLE a (k UInt8, shown UInt8, asked UInt8, theirs UInt8, inner UInt8, r Array(UInt8), item UInt8, n Nested(x UInt8, y UInt8)) ENGINE = MergeTree ORDER BY k;
CREATE TABLE b AS a;
CREATE MATERIALIZED VIEW joins ENGINE = Memory AS SELECT a.k AS k, shown, b.theirs AS theirs FROM a FULL JOIN b ON a.k = b.k WHERE asked = 0 AND k NOT IN (SELECT `inner` FROM b) SETTINGS join_use_nulls = 1;
CREATE MATERIALIZED VIEW items ENGINE = Memory AS SELECT k, item FROM a ARRAY JOIN r AS item;
CREATE MATERIALIZED VIEW whole ENGINE = Memory AS SELECT k, n.x FROM a ARRAY JOIN n;
ALTER TABLE a DROP COLUMN shown;
ALTER TABLE a DROP COLUMN asked;
ALTER TABLE a DROP COLUMN n.x;
-- None of these is read.
ALTER TABLE a DROP COLUMN theirs;
ALTER TABLE a DROP COLUMN `inner`;
ALTER TABLE a DROP COLUMN item;
ALTER TABLE a DROP COLUMN n.y;
INSERT INTO a (k, shown) VALUES (1, 2);
SELECT * FROM joins;
-- Nor is one that a pattern takes along for nobody.
CREATE TABLE c (k UInt8, k1 UInt8, k2 UInt8) ENGINE = MergeTree ORDER BY k;
CREATE MATERIALIZED VIEW matched ENGINE = Memory AS SELECT k FROM (SELECT COLUMNS('^k') FROM c);
CREATE MATERIALIZED VIEW starred ENGINE = Memory AS SELECT k FROM (SELECT * FROM c) SETTINGS asterisk_include_alias_columns = 1;
ALTER TABLE c DROP COLUMN k1;
INSERT INTO c VALUES (1, 2);
SELECT * FROM matched, starred;
