-- IF EMPTY of a database is refused, and not passed over.
CREATE DATABASE if_empty;
CREATE TABLE if_empty.t ENGINE = MergeTree ORDER BY a AS SELECT number AS a FROM numbers(3);
TRUNCATE DATABASE IF EMPTY if_empty;
SELECT count() FROM if_empty.t;
DROP DATABASE if_empty;
TRUNCATE DATABASE IF EXISTS IF EMPTY if_empty;
