-- AS behind a sampling key is no alias.
CREATE TABLE a (k UInt32, v UInt32, al UInt32 ALIAS v + 100) ENGINE = MergeTree ORDER BY k;
INSERT INTO a VALUES (1, 2), (3, 4);
CREATE TABLE copy ENGINE = MergeTree ORDER BY k SAMPLE BY k AS a;
SHOW CREATE copy;
CREATE TABLE filled ENGINE = MergeTree ORDER BY intHash32(k) SAMPLE BY intHash32(k) AS SELECT * FROM a;
SELECT * FROM filled ORDER BY k;
CREATE TABLE feed (k UInt32, v UInt32) ENGINE = Null;
CREATE MATERIALIZED VIEW own ENGINE = MergeTree ORDER BY intHash32(k) SAMPLE BY intHash32(k) AS SELECT * FROM feed;
INSERT INTO feed SELECT number, number FROM numbers(6);
SELECT k FROM own SAMPLE 0.5 ORDER BY k;

-- A view computes its ALIAS columns itself.
CREATE MATERIALIZED VIEW onto TO a (k UInt32, v UInt32 ALIAS k + 50) AS SELECT k FROM feed;
SELECT k, v FROM onto ORDER BY k;
CREATE VIEW hiding (k UInt32, v UInt32 ALIAS k + 50) AS SELECT k, v FROM a;
SELECT k, v FROM hiding WHERE v > 51;
SELECT * FROM hiding ORDER BY k;
CREATE VIEW adding (k UInt64, z UInt32 ALIAS k + 50) AS SELECT k FROM a;
SELECT k, z FROM adding ORDER BY k;

-- merge() computes an ALIAS for the tables that lack it, unless the others differ in it.
CREATE TABLE a2 (k UInt32, v UInt32) ENGINE = MergeTree ORDER BY k;
INSERT INTO a2 VALUES (5, 6);
CREATE TABLE a3 (k UInt32, v UInt32, al UInt32 ALIAS v + 300, mt UInt8 MATERIALIZED k + 2) ENGINE = MergeTree ORDER BY k;
INSERT INTO a3 VALUES (9, 10);
SELECT k, al FROM merge('^a2?$') ORDER BY k;
SELECT * FROM merge('^a2?$') WHERE al > 104;
SELECT * FROM merge('^a2?$') ORDER BY k SETTINGS asterisk_include_alias_columns = 1;
SELECT k, al, mt FROM merge('^a[23]$') ORDER BY k;
SELECT k, al FROM merge('^a[23]?$') ORDER BY k;

-- _table names the table behind a Buffer table or merge(), but a view itself.
CREATE TABLE buffered AS a ENGINE = Buffer(currentDatabase(), a, 1, 1, 1, 1, 1, 1, 1);
SELECT *, _table FROM buffered ORDER BY k;
CREATE TABLE wider (k UInt64) ENGINE = Buffer(currentDatabase(), a, 1, 1, 1, 1, 1, 1, 1);
SELECT *, _table FROM wider ORDER BY k;
CREATE TABLE merged AS merge(currentDatabase(), '^a2?$');
SELECT *, _table, _database FROM merged ORDER BY k;
SELECT * FROM merged WHERE _table = 'a2';
SELECT DISTINCT _table FROM onto;
SELECT DISTINCT _table FROM merge('^hiding$');
