-- EXCHANGE DICTIONARIES moves no table, whichever of the two it is.
CREATE TABLE t ENGINE = MergeTree PARTITION BY a ORDER BY a AS SELECT number AS a FROM numbers(3);
CREATE DICTIONARY x (a UInt64, b UInt8) PRIMARY KEY a SOURCE(NULL()) LAYOUT(FLAT()) LIFETIME(0);
EXCHANGE DICTIONARIES x AND t;
SELECT name, engine FROM system.tables WHERE database = currentDatabase() ORDER BY name;
