-- The name that a default computes for a dictionary or a table for joins is written down by CREATE.
CREATE TABLE s (k UInt64, v String) ENGINE = Memory;
INSERT INTO s VALUES (1, 'one');
CREATE DICTIONARY d (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 's')) LAYOUT(FLAT) LIFETIME(0);
CREATE TABLE j (k UInt64, v UInt8) ENGINE = Join(ANY, LEFT, k);
CREATE TABLE t (k UInt64, v DEFAULT dictGet(currentDatabase() || '.d', 'v', k), w UInt8 ALIAS 1 + joinGet(concat(currentDatabase(), '.j'), 'v', k), x DEFAULT currentDatabase() || '.d') ENGINE = Memory;
SHOW CREATE TABLE t;
DROP DICTIONARY d;
DROP TABLE j;
CREATE TABLE by_row (k UInt64, v String DEFAULT dictGet(toString(k), 'v', k)) ENGINE = Memory;
USE system;
INSERT INTO ddl.t (k) VALUES (1);
SELECT k, v, w FROM ddl.t;
