-- An INSERT has the SETTINGS of its queries too.
SELECT formatQuery('INSERT INTO t SELECT 1 SETTINGS max_threads = 1') AS text;
SELECT formatQuery('INSERT INTO t SETTINGS max_block_size = 3, max_threads = 2 SELECT 1 SETTINGS max_threads = 1, max_memory_usage = 5') AS text;
SELECT formatQuery('INSERT INTO t SELECT 1 SETTINGS a = 1 UNION ALL SELECT 2 SETTINGS b = 2, a = 3') AS text;
SELECT formatQuery('INSERT INTO t SELECT 1 SETTINGS a = 1 EXCEPT SELECT 2 SETTINGS b = 2') AS text;
SELECT formatQuery('INSERT INTO t SELECT * FROM (SELECT 1 SETTINGS a = 1)') AS text;
SELECT formatQuery('INSERT INTO t SELECT * FROM input(\'a UInt8\') SETTINGS a = 1 FORMAT CSV') AS text;

-- Blanks in commands of ALTER.
SELECT formatQuery('ALTER TABLE t ADD COLUMN a UInt8 FIRST, MODIFY COLUMN a String FIRST, ADD INDEX i a TYPE minmax FIRST') AS text;
SELECT formatQuery('ALTER TABLE t ADD PROJECTION p (SELECT a ORDER BY a) FIRST') AS text;
SELECT formatQuery('ALTER TABLE t MODIFY COLUMN a ADD ENUM VALUES (\'a\' = 1, \'b\' = 2)') AS text;
SELECT formatQuery('ALTER TABLE t CLEAR STATISTICS ALL') AS text;
SELECT formatQuery('ALTER TABLE t MATERIALIZE STATISTICS ALL') AS text;

-- Ratios are whole numbers.
SELECT formatQuery('SELECT 1 FROM t SAMPLE 0.5/2 OFFSET 1e2') AS text;
SELECT formatQuery('SELECT 1 FROM t SAMPLE 1e-1 OFFSET 0.50') AS text;
SELECT formatQuery('SELECT 1 FROM t SAMPLE 3/1 OFFSET 0.0') AS text;

-- Directions stay where they are written.
CREATE TABLE k1 (a UInt8, b UInt8) ENGINE = MergeTree ORDER BY tuple(a, b) DESC;
CREATE TABLE k2 (a UInt8, b UInt8) ENGINE = MergeTree ORDER BY (a DESC, b DESC);
CREATE TABLE k3 AS k1;
ALTER TABLE k1 ADD COLUMN c UInt8;
SHOW CREATE k1;
SHOW CREATE k2;
SHOW CREATE k3;
INSERT INTO k3 VALUES (1, 1), (2, 1), (1, 2);
SELECT * FROM k3;
SELECT formatQuery('CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY tuple(a) DESC') AS text;
