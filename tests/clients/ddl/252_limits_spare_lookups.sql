-- What a query looks up in tables of engines Set and Join and in dictionaries is whole, whatever limits and filters it has.
CREATE TABLE j (k UInt64, v String) ENGINE = Join(ANY, LEFT, k);
CREATE TABLE members (k UInt64) ENGINE = Set;
INSERT INTO j VALUES (1, 'a'), (2, 'b');
INSERT INTO j VALUES (3, 'c');
INSERT INTO j VALUES (4, 'd');
INSERT INTO members VALUES (1), (2);
INSERT INTO members VALUES (3);
INSERT INTO members VALUES (4);
CREATE TABLE asked (k UInt64) ENGINE = MergeTree ORDER BY k;
INSERT INTO asked VALUES (4);

SELECT joinGet(j, 'v', k) AS v, k IN members AS m FROM asked SETTINGS max_rows_to_read = 2;
SELECT joinGet(j, 'v', k) AS v, k IN members AS m FROM asked SETTINGS max_rows_to_read = 2, read_overflow_mode = 'break';
SELECT joinGet(j, 'v', k) AS v FROM asked SETTINGS max_columns_to_read = 1;
SELECT k IN members AS m FROM asked SETTINGS max_rows_in_set = 1;
SELECT k IN members AS m FROM asked SETTINGS max_rows_in_set = 1, set_overflow_mode = 'break';
SELECT k IN members AS m FROM asked SETTINGS additional_table_filters = {'members': 'k = 2'};
SELECT v FROM asked ANY LEFT JOIN j USING k SETTINGS max_rows_to_read = 2;
SELECT v FROM asked ANY LEFT JOIN j USING k SETTINGS max_rows_in_join = 1;
SELECT v FROM asked ANY LEFT JOIN j USING k SETTINGS max_rows_in_join = 1, join_overflow_mode = 'break', max_block_size = 1;
SELECT v FROM asked ANY LEFT JOIN j USING k SETTINGS additional_table_filters = {'j': 'k = 2'};

-- Read as any other table, it has both.
SELECT sum(k) FROM j SETTINGS max_rows_to_read = 2;
SELECT sum(k) FROM j SETTINGS additional_table_filters = {'j': 'k = 2'};

-- Defaults, constraints and views store what they find.
CREATE TABLE filled (k UInt64, v String DEFAULT joinGet('ddl.j', 'v', k)) ENGINE = MergeTree ORDER BY k;
INSERT INTO filled (k) SETTINGS max_rows_to_read = 1, read_overflow_mode = 'break' VALUES (1), (4);
SELECT * FROM filled ORDER BY k;
CREATE TABLE checked (k UInt64, CONSTRAINT no_member CHECK k NOT IN members) ENGINE = MergeTree ORDER BY k;
INSERT INTO checked SETTINGS max_rows_in_set = 1, set_overflow_mode = 'break' VALUES (4);
CREATE TABLE given (k UInt64) ENGINE = Null;
CREATE MATERIALIZED VIEW found ENGINE = MergeTree ORDER BY k AS SELECT k FROM given WHERE k IN members;
INSERT INTO given SETTINGS max_rows_in_set = 1, set_overflow_mode = 'break' VALUES (1), (4), (5);
SELECT * FROM found ORDER BY k;

-- The rows of a dictionary do not count for the query that happens to load it.
CREATE TABLE names (k UInt64, v String) ENGINE = MergeTree ORDER BY k;
INSERT INTO names SELECT number, toString(number) FROM numbers(100);
CREATE DICTIONARY d1 (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'names' DB 'ddl')) LAYOUT(HASHED()) LIFETIME(0);
CREATE DICTIONARY d2 (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'names' DB 'ddl')) LAYOUT(HASHED()) LIFETIME(0);
SELECT dictGet(d1, 'v', k) AS v FROM asked SETTINGS max_rows_to_read = 10;
SELECT dictGet(d2, 'v', k) AS v FROM asked SETTINGS max_rows_to_read = 10, read_overflow_mode = 'break';

-- Nor has a join without keys a hash table.
SELECT count() FROM numbers(30) AS a, numbers(100) AS b SETTINGS max_rows_in_join = 10;
SELECT count() FROM numbers(30) AS a, numbers(100) AS b SETTINGS max_rows_in_join = 10, join_overflow_mode = 'break', max_block_size = 5;
SELECT count() FROM numbers(30) AS a PASTE JOIN (SELECT number AS x FROM numbers(100)) AS b SETTINGS max_rows_in_join = 10;
