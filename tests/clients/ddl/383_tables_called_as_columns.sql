-- A table whose name is also a column of another one, or an alias, has its database in the names of its columns.

CREATE TABLE city (id Int8, country Int8) ENGINE = Memory;
CREATE TABLE country (id Int8, name Int8) ENGINE = Memory;
CREATE TABLE capital (id Int8, city Int8) ENGINE = Memory;
CREATE TABLE tag (id Int8, tag Int8) ENGINE = Memory;
INSERT INTO city VALUES (1, 2);
INSERT INTO country VALUES (2, 3);
SELECT * FROM city JOIN country ON city.country = country.id;
SELECT country.* FROM city JOIN country ON city.country = country.id;
SELECT ddl.country.id FROM city JOIN country ON city.country = country.id;
SELECT * FROM city, country, capital;
SELECT *, 1 AS country FROM capital, country;
SELECT *, 1 AS id, 2 AS city FROM city;
SELECT ddl.country.id FROM (SELECT * FROM city, country);
CREATE VIEW places AS SELECT * FROM city, country;
SELECT * FROM places;

-- Not so for its own column, the first of two tables, an alias of the table, or a name that is written without.
SELECT * FROM city, tag;
SELECT *, 1 AS id FROM city, capital;
SELECT ddl.city.id, 1 AS id FROM city, capital;
SELECT * FROM city, country AS country;
SELECT country.id FROM city, country;
