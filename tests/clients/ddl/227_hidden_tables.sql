-- A temporary table hides that of the database: what is said of it leaves the other alone.
CREATE TABLE s (k UInt64) ENGINE = MergeTree ORDER BY k;
INSERT INTO s VALUES (1), (1), (2);
CREATE TEMPORARY TABLE s (k UInt64);
OPTIMIZE TABLE s FINAL DEDUPLICATE;
CHECK TABLE s;
DROP TEMPORARY TABLE s;
SELECT * FROM s ORDER BY k;
CREATE TEMPORARY TABLE logged (k UInt8) ENGINE = Log;
CHECK TABLE logged SETTINGS check_query_single_value_result = 1;
OPTIMIZE TABLE logged;

-- Tables of engine Join: the session's, and those that something else hides.
CREATE TABLE j (k UInt64, v String) ENGINE = Join(ANY, LEFT, k);
INSERT INTO j VALUES (1, 'stored');
WITH j AS (SELECT toUInt64(1) AS k, 'with' AS v) SELECT v FROM numbers(2) AS n INNER JOIN j ON number = k;
CREATE TEMPORARY TABLE j (k UInt64, v String);
INSERT INTO j VALUES (1, 'memory');
SELECT v FROM numbers(2) AS n INNER JOIN j ON number = k;
DROP TEMPORARY TABLE j;
CREATE TEMPORARY TABLE j (k UInt64, v String) ENGINE = Join(ANY, LEFT, k);
INSERT INTO j VALUES (1, 'first'), (1, 'second'), (2, 'other');
SELECT joinGet('j', 'v', number), joinGetOrNull(j, 'v', number), joinGet('ddl.j', 'v', number) FROM numbers(3) ORDER BY number;
OPTIMIZE TABLE j;
OPTIMIZE TABLE j FINAL;
ALTER TABLE j DELETE WHERE v = 'first';
SELECT * FROM j ORDER BY k;
DROP TEMPORARY TABLE j;

-- joinGet takes names from aliases.
WITH 'j' AS t, 'v' AS c SELECT joinGet(t, c, toUInt64(1)) AS found;

-- Keys whose names need quotes.
CREATE TABLE quoted (`a, b` UInt64, `c\`d` UInt8, e UInt8, v String) ENGINE = Join(ANY, LEFT, `a, b`, `c\`d`, e);
INSERT INTO quoted VALUES (1, 2, 3, 'x');
SELECT joinGet(quoted, 'v', toUInt64(1), 2, 3);

-- All sessions get the rows of a dictionary: the tables of the one that loads it have no part in them.
CREATE DICTIONARY d (k UInt64, a UInt64) PRIMARY KEY k
SOURCE(CLICKHOUSE(QUERY 'SELECT number AS k, number AS a FROM numbers(3) WHERE k IN wanted')) LAYOUT(HASHED()) LIFETIME(0);
CREATE TEMPORARY TABLE wanted (k UInt64);
INSERT INTO wanted VALUES (2);
SELECT * FROM d;
