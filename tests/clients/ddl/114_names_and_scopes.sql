-- What a name means where several things have it.
CREATE TABLE a (id UInt32, x Int32, arr Array(Int32), t Tuple(p Int32, q String), m Map(String, Int32)) ENGINE = MergeTree ORDER BY id;
INSERT INTO a VALUES (1, 10, [1, 2], (1, 'u'), {'k': 1}), (2, 20, [], (2, 'v'), {}), (3, 20, [3], (3, 'w'), {'k': 3}), (0, -5, [0, 0], (0, ''), {});
CREATE TABLE b (id Int64, x Int32, y LowCardinality(String)) ENGINE = MergeTree ORDER BY id;
INSERT INTO b VALUES (2, 20, 'b'), (3, 31, 'c'), (4, 41, 'd'), (3, 32, 'a');

-- An alias beside `*` hides the column from who reads the query.
SELECT *, x + 1 AS x FROM b ORDER BY y;
SELECT b.*, x + 1 AS x FROM b ORDER BY y;
SELECT *, x AS x FROM b AS own ORDER BY y;
SELECT x FROM (SELECT *, x + 1 AS x FROM b) ORDER BY x;
SELECT * FROM (SELECT *, x + 1 AS x FROM b) ORDER BY y;
SELECT count() FROM (SELECT *, x + 1 AS x FROM b) WHERE x = 21;
WITH c AS (SELECT *, upper(y) AS y FROM b), d AS (SELECT *, concat(y, '!') AS y FROM c) SELECT y FROM d ORDER BY y;
WITH 1 AS x SELECT * FROM b ORDER BY y;
SELECT * EXCEPT id, x + 1 AS x FROM b ORDER BY y;
SELECT * EXCEPT x, x + 1 AS x FROM b ORDER BY y;
SELECT * REPLACE (x + 1 AS x) FROM b ORDER BY y;
SELECT * APPLY toString, 1 AS x FROM b ORDER BY y;
SELECT COLUMNS('x'), x + 1 AS x FROM b ORDER BY y;
SELECT number FROM (SELECT *, number + 1 AS number FROM numbers(2));
CREATE TABLE copied (id Int64, x Int64) ENGINE = Memory;
INSERT INTO copied SELECT id, x FROM (SELECT *, x + 1 AS x FROM b);
SELECT * FROM copied ORDER BY x;
CREATE VIEW raised AS SELECT *, x + 1 AS x FROM b;
SELECT * FROM raised ORDER BY y;

-- A tuple comes before a table of its name.
SELECT t.* FROM a AS t ORDER BY id;
SELECT x.* FROM b AS x ORDER BY y;

-- USING names what ARRAY JOIN has made.
SELECT id, y FROM a ARRAY JOIN arr AS id JOIN b USING id ORDER BY ALL;
SELECT x, y FROM a ARRAY JOIN [20, 31] AS x JOIN b USING x ORDER BY ALL;
SELECT e, y FROM a ARRAY JOIN arr AS e JOIN (SELECT id AS e, y FROM b) AS r USING e ORDER BY ALL;
SELECT e, y FROM a ARRAY JOIN arr AS e LEFT JOIN (SELECT id AS e, y FROM b) AS r USING e ORDER BY ALL;
SELECT e, y FROM a ARRAY JOIN arr AS e RIGHT JOIN (SELECT id AS e, y FROM b) AS r USING e ORDER BY ALL;
SELECT e, y FROM a ARRAY JOIN arr AS e FULL JOIN (SELECT id AS e, y FROM b) AS r USING e ORDER BY ALL;
SELECT e, y FROM a ARRAY JOIN arr AS e FULL JOIN (SELECT id AS e, y FROM b) AS r USING e ORDER BY ALL SETTINGS join_use_nulls = 1;
SELECT arr, y FROM a ARRAY JOIN arr JOIN (SELECT id AS arr, y FROM b) AS r USING arr ORDER BY ALL;
SELECT * FROM (SELECT arr FROM a) AS l ARRAY JOIN arr AS e JOIN (SELECT id AS e, y FROM b) AS r USING e ORDER BY y;
SELECT arr, l.arr, r.arr FROM (SELECT [2, 7] AS arr) AS l ARRAY JOIN arr RIGHT JOIN (SELECT toUInt8(id) AS arr, y FROM b) AS r USING arr ORDER BY y;

-- The names in a query of WITH mean what they do where it is read.
WITH p AS (SELECT 1 AS n), q AS (SELECT * FROM p) SELECT * FROM (WITH p AS (SELECT 2 AS n) SELECT * FROM q);
WITH q AS (SELECT * FROM p) SELECT * FROM (WITH p AS (SELECT 2 AS n) SELECT * FROM q);
WITH 1 AS v, q AS (SELECT v AS n) SELECT (WITH 2 AS v SELECT * FROM q) AS inner_one, n FROM q;
WITH p AS (SELECT 1 AS n), q AS (SELECT * FROM p) SELECT * FROM (WITH p AS (SELECT n + 10 AS n FROM q) SELECT * FROM p);
WITH q AS (SELECT v AS n), 1 AS v SELECT * FROM q;
WITH q AS (SELECT max(x) AS x FROM b), b AS (SELECT x + 1 AS x FROM q) SELECT * FROM b;
WITH p AS (SELECT * FROM q), q AS (SELECT * FROM p) SELECT * FROM p;

-- A scalar subquery is asked once; equal texts that mean different things are not one.
SELECT (SELECT rand64()) = (SELECT rand64()) AS same, (SELECT rand64() AS p) = (SELECT rand64() AS q) AS others;
WITH (SELECT generateUUIDv4()) AS run SELECT uniqExact(r) FROM (SELECT run AS r UNION ALL SELECT run UNION ALL SELECT (SELECT run));
WITH c AS (SELECT rand64() AS n), (SELECT n FROM c) AS r SELECT r = inner_one AS same FROM (SELECT r AS inner_one);
SELECT * FROM (WITH 1 AS v SELECT (SELECT v) AS n UNION ALL WITH 2 AS v SELECT (SELECT v)) ORDER BY n;
SELECT * FROM (WITH 1 AS w, w AS v SELECT (SELECT v) AS n UNION ALL WITH 2 AS w, w AS v SELECT (SELECT v)) ORDER BY n;
SELECT * FROM (SELECT (SELECT max(x) FROM b) AS n UNION ALL WITH b AS (SELECT 7 AS x) SELECT (SELECT max(x) FROM b)) ORDER BY n;
SELECT * FROM (SELECT 1 AS `a b`, (SELECT `a b`) AS n UNION ALL SELECT 2 AS `a b`, (SELECT `a b`)) ORDER BY n;
SELECT (SELECT (SELECT NULL IN (NULL))) AS plain, (SELECT (SELECT NULL IN (NULL)) SETTINGS transform_null_in = 1) AS transformed;
SELECT (WITH 1 AS `"q` SELECT (SELECT `"q`)) AS one, (WITH 2 AS `"q` SELECT (SELECT `"q`)) AS two;
CREATE FUNCTION plus_free_name AS (n) -> n + free;
SELECT (WITH 1 AS free SELECT (SELECT plus_free_name(0))) AS one, (WITH 2 AS free SELECT (SELECT plus_free_name(0))) AS two;
DROP FUNCTION plus_free_name;
CREATE VIEW highest AS SELECT (SELECT max(x) FROM b WHERE id = {of:Int64}) AS n;
SELECT * FROM (SELECT n FROM highest(of = 2) UNION ALL SELECT n FROM highest(of = 4)) ORDER BY n;

-- Keys of GROUP BY that are constants of a subquery.
SELECT k, count() FROM (SELECT 1 AS k FROM numbers(0) LIMIT 1) GROUP BY k;
SELECT k, count() FROM (SELECT 1 AS k FROM numbers(3) ORDER BY number) GROUP BY k;
SELECT k, uniqExact(number), groupArray(number) FROM (SELECT 1 AS k, number FROM numbers(3) LIMIT 2) GROUP BY k;

-- Definitions keep the first names of functions that match in any case.
CREATE VIEW named AS SELECT LCASE('A'), SUM(number), median(number), substr('abc', 1, 1), power(2, 2), toStartOfFiveMinute(toDateTime(0)), any_value(1), ceiling(1.5),
    DATE('2020-01-01'), stddev_pop(number), array_agg(1), mod(3, 2), replace('a', 'b', 'c'), locate('a', 'b'), char_length('a'), date_trunc('day', toDate(1)), FROM_UNIXTIME(2),
    _CAST(1, 'String'), database(), ln(1), flatten([[1]]) FROM numbers(2);
SELECT * FROM named;
CREATE TABLE keyed (s String, d DEFAULT LCASE(s), INDEX i UCASE(s) TYPE minmax) ENGINE = MergeTree PARTITION BY SUBSTR(s, 1, 1) ORDER BY LCASE(s);
SHOW CREATE keyed;
SELECT POSITION('ab', 'b'), Position('b' IN 'ab'), position(toString('a' IN ('b')), '0');
