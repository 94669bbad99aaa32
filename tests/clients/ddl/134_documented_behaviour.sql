-- What the prose of ClickHouse's reference says of clauses, data types and formats.
CREATE TABLE a (id UInt32, k Nullable(Int32), arr Array(UInt8), ar2 Array(UInt8)) ENGINE = MergeTree ORDER BY id;
INSERT INTO a VALUES (1, 1, [1, 2], [3, 4]), (2, NULL, [], []), (3, 3, [3], [5]);
CREATE TABLE b (id UInt32, v String, t Tuple(UInt8, Date)) ENGINE = MergeTree ORDER BY id;
INSERT INTO b VALUES (1, 'x', (1, '2020-01-01')), (1, 'y', (1, '2020-01-02')), (5, 'w', (2, '2019-01-01'));

-- NATURAL JOIN without a common column.
SELECT id, q FROM a NATURAL LEFT JOIN (SELECT 1 AS q WHERE 0) AS z;
SELECT q, v FROM (SELECT 1 AS q WHERE 0) AS z NATURAL RIGHT JOIN b;
SELECT q, v FROM (SELECT 1 AS q) AS z NATURAL FULL JOIN b ORDER BY ALL SETTINGS join_use_nulls = 1;

-- ONLY is ANTI.
SELECT id FROM a ONLY JOIN b USING id ORDER BY id;
SELECT id FROM a LEFT ONLY JOIN b USING id ORDER BY id;
SELECT v FROM a RIGHT ONLY JOIN b USING id;

-- USING of UInt64 and a signed type.
CREATE TABLE u (x UInt64, p String) ENGINE = MergeTree ORDER BY x;
INSERT INTO u VALUES (1, 'one'), (257, 'more'), (18446744073709551615, 'most');
CREATE TABLE i (x Int64, q String) ENGINE = MergeTree ORDER BY x;
INSERT INTO i VALUES (-1, 'less'), (1, 'one'), (257, 'more');
SELECT * FROM u JOIN i USING x ORDER BY x;
SELECT * FROM i JOIN u USING x WHERE x > 1;
SELECT * FROM u JOIN (SELECT toInt8(x) AS x FROM i WHERE q != 'more') AS r USING x WHERE x > -5;
SELECT * FROM i ANY JOIN (SELECT toNullable(x) AS x FROM u) AS r USING x ORDER BY x;
SELECT x, q FROM i SEMI JOIN u USING x ORDER BY x;
SELECT * FROM i NATURAL JOIN u ORDER BY x;
SELECT * FROM u JOIN i USING x JOIN (SELECT toInt16(257) AS x) AS z USING x;
SELECT * FROM u LEFT JOIN i USING x;
SELECT * FROM u ANTI JOIN i USING x;

-- Joined tables in parentheses are a subquery.
SELECT * FROM (a JOIN b USING id) ORDER BY ALL;
SELECT count() FROM (a, b);
SELECT id, arr FROM (a ARRAY JOIN arr) ORDER BY ALL;
SELECT count() FROM b LEFT JOIN (a JOIN b USING id) AS j USING id;
SELECT k, v FROM ((SELECT 1 AS k) AS x JOIN b ON 1) ORDER BY ALL;
SELECT count() FROM ((a JOIN b USING id) AS j JOIN b USING id);
SELECT b.v FROM (a JOIN b USING id);
CREATE VIEW joined AS SELECT v FROM (a JOIN b USING id);
SELECT * FROM joined ORDER BY v;

-- VALUES where a query may stand, and names of columns without one of the table.
SELECT id FROM a WHERE id IN (VALUES (1), (2)) ORDER BY id;
SELECT id FROM a WHERE (id, k) IN (VALUES (1, 1), (3, 4));
SELECT (VALUES (7)) AS x;
WITH x AS (VALUES (1, 'a'), (2, 'b')) SELECT * FROM x;
SELECT sum(n) FROM (SELECT 1 AS n UNION ALL (VALUES (2)));
SELECT q, p FROM (SELECT 1, 2) (p, q);
SELECT q, p FROM (VALUES (1, 2)) (p, q);
CREATE VIEW listed AS WITH x AS (VALUES (1), (3)) SELECT p FROM (SELECT id FROM a WHERE id IN x) (p) WHERE p IN (VALUES (3));
SELECT * FROM listed;

WITH 1 AS x, x + 1 AS y, SELECT x, y;
WITH x AS (SELECT 1 AS n), SELECT n FROM x;
SELECT count() FROM a WITH ROLLUP;
SELECT count() FROM a WITH CUBE WITH TOTALS;
SELECT sum(ALL (id)), sum(ALL (id) + 1), max(ALL 'a') FROM a;
SELECT COLUMNS('^id') APPLY(toString, 'p_') FROM a ORDER BY id;

-- Several arrays by a pattern.
SELECT id, arr, ar2 FROM a ARRAY JOIN COLUMNS('^ar') ORDER BY ALL;
SELECT id, arr, ar2, z FROM a LEFT ARRAY JOIN COLUMNS(arr), ar2 AS z ORDER BY ALL;
SELECT * FROM a ARRAY JOIN * EXCEPT (id, k, ar2) ORDER BY ALL;
SELECT * FROM a ARRAY JOIN COLUMNS('^ar') APPLY arrayReverse ORDER BY ALL;
SELECT * FROM (SELECT [1, 2] AS x, [3, 4] AS y) AS t ARRAY JOIN t.*;
SELECT * FROM a ARRAY JOIN COLUMNS('^zz');

-- Names of types.
CREATE TABLE named (a Array(INT UNSIGNED), b Map(BIGINT UNSIGNED, Nullable(tinyint signed)), c TIMESTAMP(0), d DateTime(0, 'UTC'), e Time(0), f Time(3), g DateTime64(0)) ENGINE = Memory;
DESCRIBE named;
SELECT CAST([1] AS Array(INT UNSIGNED)), CAST(1 AS DateTime(0)), CAST(1 AS Time(0));
SELECT CAST(materialize((1, 2)) AS Nullable(Point));

-- Texts in a tuple's literal are read as the other tuple's elements.
SELECT v, t = (1, '2020-01-01'), t != (1, '2020-01-01'), t > (1, '2020-01-01'), (1, '2020-01-02') <= t FROM b ORDER BY v;
SELECT v FROM b WHERE t >= (1, '2020-01-02') ORDER BY v;
SELECT (1, '2020-01-01') = (1, toDate('2020-01-01'));

-- Intervals of several units together.
SELECT [INTERVAL 1 DAY, INTERVAL 1 HOUR], [INTERVAL 1 YEAR, INTERVAL 1 QUARTER, NULL];
SELECT toDateTime(0, 'UTC') + if(number = 1, INTERVAL 1 DAY, INTERVAL 1 HOUR) AS t FROM numbers(2);
SELECT multiIf(number = 0, INTERVAL 1 WEEK, number = 1, INTERVAL 2 DAY, NULL) AS i FROM numbers(3);
SELECT [INTERVAL 1 DAY, INTERVAL 1 MONTH];

-- Times of the day.
SELECT '01:00:00.5'::Time64(1) AS t, t + INTERVAL 1 MILLISECOND, t - INTERVAL 1 MICROSECOND, INTERVAL 1 NANOSECOND + t, t + INTERVAL 1 WEEK, t - INTERVAL 2 DAY;
SELECT '01:00:00'::Time + INTERVAL 1 DAY;
SELECT '01:00:00'::Time + INTERVAL 1 MILLISECOND;
SELECT '01:00:00'::Time + INTERVAL 10000 HOUR AS t, toInt64(t), t - INTERVAL 10000 HOUR, toInt64('01:00:00'::Time64(1) + 99999999);
SELECT '33:04:05'::Time AS t, CAST(t AS Date), CAST(t AS Date32), CAST(t AS DateTime('Asia/Tokyo')), CAST(t AS DateTime64(2, 'UTC'));
SELECT CAST('-03:04:05.678'::Time64(3) AS DateTime64(2, 'UTC'));
SELECT CAST('03:04:05.678'::Time64(3) AS DateTime);
SELECT '01:10:00'::Time AS t, addHours(t, 1), subtractMinutes(t, 100), addDays('01:10:00'::Time64(1), 1) AS d;
SELECT '01:10:00'::Time AS t, toDateTime(5000, 'UTC') + t AS a, t + toDateTime(5, 'UTC') AS b, toDateTime64(5000.5, 2, 'UTC') - t AS c;

-- Subcolumns.
CREATE TABLE sizes (s Nullable(String), a Array(Array(Nullable(String)))) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO sizes VALUES ('abc', [['a', NULL], []]), (NULL, []);
SELECT s.size, a.size FROM sizes ORDER BY s;
SET flatten_nested = 0;
CREATE TABLE deep (n Nested(a UInt8, m Nested(x String, y UInt8))) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO deep VALUES ([(1, [('a', 1), ('b', 2)])]);
SELECT n.m.size1 FROM deep;

-- Formats.
SELECT * FROM format(TSV, 'a Int8, b Nullable(Int64)', '-\t-\n');
SELECT [nan, inf], toFloat32(-inf), 'nan', 1 / 3, true, toDateTime(1, 'UTC') SETTINGS date_time_output_format = 'iso', bool_true_representation = 'y', output_format_float_precision = 2 FORMAT HiveText;
SELECT number, [[[1, 2]], []], map(1, [map(2, 3), map(4, 5)]) FROM numbers(2) SETTINGS input_format_hive_text_fields_delimiter = ',', input_format_hive_text_collection_items_delimiter = ';', input_format_hive_text_map_keys_delimiter = ':', format_hive_text_rows_delimiter = '|' FORMAT HiveText;
SELECT 1 SETTINGS input_format_hive_text_fields_delimiter = 'ab' FORMAT HiveText;
SELECT hasAny([INTERVAL 24 HOUR], [INTERVAL 1 DAY]);
