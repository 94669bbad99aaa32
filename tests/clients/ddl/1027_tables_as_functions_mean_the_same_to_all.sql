-- A table AS a function keeps the database and the users' functions that its CREATE has meant.
CREATE TABLE y (k UInt8) ORDER BY k;
INSERT INTO y VALUES (1);
CREATE FUNCTION of_1027 AS x -> x + 1;
CREATE TABLE merged AS remote('127.0.0.1', merge(currentDatabase(), '^y$'));
CREATE TABLE looped AS loop(currentDatabase(), y);
CREATE TABLE viewed AS view(SELECT of_1027(1) AS a);
CREATE TABLE counted AS numbers(of_1027(1));
DROP FUNCTION of_1027;
SELECT name, create_table_query FROM system.tables WHERE database = currentDatabase() ORDER BY name;
SELECT * FROM viewed, counted, merged ORDER BY ALL;
