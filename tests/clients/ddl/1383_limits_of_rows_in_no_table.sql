-- Limits of what a query reads hold for `values`, `format` and dictionaries, that of columns for system tables too.
CREATE TABLE t (k UInt64, v String, w UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO t SELECT number, toString(number), 1 FROM numbers(5);
CREATE DICTIONARY d (k UInt64, v String, w UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 't' DB 'ddl')) LAYOUT(FLAT()) LIFETIME(0);

SELECT sum(k) FROM values('k UInt64', 1, 2, 3, 4, 5) SETTINGS max_rows_to_read = 5;
SELECT sum(k) FROM values('k UInt64', 1, 2, 3, 4, 5) SETTINGS max_rows_to_read = 4;
SELECT count() FROM values('k UInt64', 1, 2, 3, 4, 5) SETTINGS max_rows_to_read_leaf = 4;
SELECT sum(k) FROM values('k UInt64', 1, 2, 3, 4, 5) SETTINGS max_bytes_to_read = 39;
SELECT sum(a) FROM values('a UInt64, b UInt64', (1, 2)) SETTINGS max_bytes_to_read = 8;
SELECT sum(k) FROM (SELECT k FROM values('k UInt64', 1, 2, 3) SETTINGS max_rows_to_read = 2);
SELECT sum(k) FROM format(TSV, 'k UInt64', '1\n2\n3\n') SETTINGS max_rows_to_read = 3;
SELECT sum(k) FROM format(TSV, 'k UInt64', '1\n2\n3\n') SETTINGS max_rows_to_read = 2;
SELECT count() FROM format(CSV, 'a Int8, b Int8', '') SETTINGS max_rows_to_read = 1, max_bytes_to_read = 1;
SELECT sum(t.k) FROM t JOIN values('k UInt64', 1, 2, 3) AS f USING k SETTINGS max_rows_to_read = 8;
SELECT sum(t.k) FROM t JOIN values('k UInt64', 1, 2, 3) AS f USING k SETTINGS max_rows_to_read = 7;

-- They are one block.
SELECT k FROM values('k UInt64', 1, 2, 3, 4, 5) LIMIT 1 SETTINGS max_rows_to_read = 4;
SELECT k FROM values('k UInt64', 1, 2, 3, 4, 5) LIMIT 0 SETTINGS max_rows_to_read = 4;
SELECT sum(k) FROM values('k UInt64', 1, 2, 3, 4, 5) SETTINGS max_rows_to_read = 2, read_overflow_mode = 'break', max_block_size = 1;
SELECT sum(k) FROM format(TSV, 'k UInt64', '1\n2\n3\n') SETTINGS max_rows_to_read = 1, read_overflow_mode = 'break', max_block_size = 1;

-- A dictionary is read as far as it is wanted, and not at all where keys are looked up in it.
SELECT sum(k) FROM d SETTINGS max_rows_to_read = 5;
SELECT sum(k) FROM d SETTINGS max_rows_to_read = 4;
SELECT sum(k) FROM dictionary('ddl.d') SETTINGS max_bytes_to_read = 39;
SELECT w FROM d LIMIT 1 SETTINGS max_rows_to_read = 2;
SELECT w FROM d LIMIT 3 SETTINGS max_rows_to_read = 2;
SELECT sum(k) FROM d SETTINGS max_rows_to_read = 2, read_overflow_mode = 'break';
SELECT max(d.v) FROM t LEFT JOIN d ON t.k = d.k SETTINGS max_rows_to_read = 5;
SELECT max(e.v) FROM t JOIN dictionary('ddl.d') AS e ON t.k = e.k SETTINGS max_rows_to_read = 5;
SELECT max(d.v) FROM t LEFT JOIN d ON t.k = d.k SETTINGS max_rows_in_join = 2;
SELECT max(e.v) FROM t LEFT JOIN (SELECT k, v FROM d) AS e ON t.k = e.k SETTINGS max_rows_to_read = 5;

-- Other rows do not count.
SELECT count() FROM (SELECT 1 UNION ALL SELECT dummy FROM system.one) SETTINGS max_rows_to_read = 1;
SELECT sum(k) FROM t WHERE k IN (1, 2, 3, 7, 8, 9) SETTINGS max_rows_to_read = 5;
SELECT max(name) != '' AS has_rows FROM system.settings SETTINGS max_rows_to_read = 1;

SELECT * FROM values((1, 2)) SETTINGS max_columns_to_read = 1;
SELECT c1 FROM values((1, 2)) WHERE c2 SETTINGS max_columns_to_read = 1;
SELECT c1 FROM (SELECT * FROM values((1, 2))) SETTINGS max_columns_to_read = 1;
SELECT * FROM format(CSV, '1,2') SETTINGS max_columns_to_read = 1;
SELECT * FROM format(CSV, 'a Int8, b Int8', '') SETTINGS max_columns_to_read = 1;
SELECT k, v FROM d SETTINGS max_columns_to_read = 1;
SELECT * FROM generateRandom('a Int8, b Int8') LIMIT 1 SETTINGS max_columns_to_read = 1;
SELECT name, engine FROM system.databases SETTINGS max_columns_to_read = 1;
SELECT name FROM system.tables WHERE database = 'ddl' ORDER BY name SETTINGS max_columns_to_read = 1;
SELECT name FROM system.tables WHERE database = 'ddl' ORDER BY name SETTINGS max_columns_to_read = 2;
SELECT max(b.c1) FROM numbers(2) AS a JOIN values((1, 2, 3)) AS b ON a.number = b.c1 SETTINGS max_columns_to_read = 2, max_rows_in_join = 10;
