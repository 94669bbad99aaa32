-- A table without a key gives none to a copy of another engine, whose rows would all be folded into one.
CREATE TABLE t (k UInt8, v UInt8) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE a AS t ENGINE = ReplacingMergeTree(v);
CREATE TABLE p (k UInt8, v UInt8) ENGINE = MergeTree PRIMARY KEY tuple();
CREATE TABLE a AS p ENGINE = SummingMergeTree(v);
CREATE TABLE a CLONE AS t ENGINE = ReplacingMergeTree;
EXISTS a;
INSERT INTO t VALUES (1, 1), (2, 2);
CREATE OR REPLACE TABLE t CLONE AS t ENGINE = ReplacingMergeTree;
SELECT * FROM t ORDER BY k;
CREATE TABLE cloned CLONE AS t ENGINE = ReplacingMergeTree ORDER BY ();
CREATE TABLE b AS t ENGINE = ReplacingMergeTree(v) ORDER BY tuple();
CREATE TABLE c AS t ENGINE = ReplacingMergeTree(v) PRIMARY KEY k;
CREATE TABLE d AS t ENGINE = MergeTree;
CREATE TABLE e AS b;
CREATE TABLE f AS p ENGINE = MergeTree;
CREATE TABLE g AS p ENGINE = ReplacingMergeTree(v) ORDER BY k;
SELECT name, sorting_key, primary_key FROM system.tables WHERE database = currentDatabase() ORDER BY name;
