-- FINAL and SAMPLE of a table AS view() do nothing.
CREATE TABLE a (k UInt32) ENGINE = MergeTree ORDER BY k;
INSERT INTO a VALUES (10);
CREATE TABLE seen AS view(SELECT * FROM ddl.a);
SELECT count() FROM seen FINAL;
SELECT count() FROM seen SAMPLE 0.5;
SELECT count() FROM merge('^seen$') FINAL SAMPLE 0.5;

-- Another function's table refuses FINAL, but not behind a Merge or a Buffer table.
CREATE TABLE counted AS numbers(3);
SELECT count() FROM counted FINAL;
SELECT count() FROM counted SAMPLE 0.5;
SELECT count() FROM remote('127.0.0.1', currentDatabase(), counted) FINAL;
SELECT count() FROM merge('^counted$') FINAL;
CREATE TABLE merged (number UInt64) ENGINE = Merge(currentDatabase(), '^counted$');
SELECT count() FROM merged FINAL;
CREATE TABLE buffered (number UInt64) ENGINE = Buffer(currentDatabase(), counted, 1, 1, 1, 1, 1, 1, 1);
SELECT count() FROM buffered FINAL;
CREATE TABLE before_a AS a ENGINE = Buffer(currentDatabase(), a, 1, 1, 1, 1, 1, 1, 1);
SELECT * FROM before_a FINAL;

-- An ALIAS of a view reads the columns in the view's types, and only when it is asked for.
CREATE VIEW texts (k String, n UInt64 ALIAS length(k)) AS SELECT k, 5 AS n FROM a;
SELECT * FROM texts;
SELECT k, n FROM texts;
CREATE TABLE target (k UInt32, g UInt32, n UInt32) ENGINE = MergeTree ORDER BY k;
CREATE MATERIALIZED VIEW onto TO target (k UInt64, g UInt32, n UInt32 ALIAS g + 1) AS SELECT k, k AS g FROM a;
INSERT INTO a VALUES (2);
SELECT k, n FROM onto;
ALTER TABLE target DROP COLUMN g;
SELECT k FROM onto;
