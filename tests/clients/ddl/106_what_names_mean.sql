-- Which expression a name, a matcher or ALL stands for.

-- GROUP BY ALL takes the largest expressions without aggregates.
SELECT number % 2 AS z, z + sum(number) FROM numbers(4) GROUP BY ALL ORDER BY ALL;
SELECT concat(toString(number % 2), ':', toString(count())) FROM numbers(4) GROUP BY ALL ORDER BY ALL;
SELECT CASE number % 3 WHEN 1 THEN count() ELSE 0 END FROM numbers(7) GROUP BY ALL ORDER BY ALL;
SELECT (number % 2 + 1) + sum(number % 4) FROM numbers(9) GROUP BY ALL ORDER BY ALL;
SELECT number % 2 + row_number() OVER (ORDER BY number % 2) FROM numbers(4) GROUP BY ALL ORDER BY ALL;
WITH x -> sum(x) AS total SELECT number % 2 + total(number) FROM numbers(4) GROUP BY ALL ORDER BY ALL;
SELECT number % 2 AS a, 1 + sum(number) FROM numbers(4) GROUP BY a, number ORDER BY ALL LIMIT 1 BY ALL;
SELECT number % 2 AS a, sum(sum(number)) OVER (ORDER BY number) FROM numbers(4) GROUP BY a, number ORDER BY ALL LIMIT 1 BY ALL;
SELECT sum(number) FROM numbers(4) GROUP BY number LIMIT 1 BY ALL;
SELECT * FROM (SELECT number % 2 AS a FROM numbers(4)) ORDER BY a LIMIT 1 BY *;
SELECT number FROM numbers(3) ORDER BY 1 AS z DESC;

-- Groups of no rows.
SELECT count() FROM numbers(0) GROUP BY ALL;
SELECT 1, count() FROM numbers(0) GROUP BY ALL;
SELECT count() FROM numbers(0) GROUP BY ALL SETTINGS empty_result_for_aggregation_by_empty_set = 1;
SELECT count() FROM numbers(0) GROUP BY () SETTINGS empty_result_for_aggregation_by_constant_keys_on_empty_set = 0;
SELECT count() FROM (SELECT count() FROM numbers(0) WITH TOTALS) SETTINGS empty_result_for_aggregation_by_empty_set = 1;

-- What WITH names means what it says where it is used.
WITH 1 AS y, y + 1 AS z SELECT * FROM (SELECT z FROM (SELECT 10 AS y));
WITH 1 AS y, y + 1 AS z SELECT * FROM (WITH 10 AS y SELECT z);
WITH 1 AS y, y + 1 AS z SELECT * FROM (SELECT y + z AS y);
WITH 1 AS y SELECT * FROM (WITH y + 1 AS y SELECT y);
WITH number * 2 AS z, q AS (SELECT z FROM numbers(2)) SELECT sum(z) FROM q;
WITH number > 0 AS z SELECT count() FROM (SELECT * FROM numbers(3) WHERE z);
WITH sum(number) AS z SELECT * FROM (SELECT z FROM numbers(4));
WITH sum(number) OVER () AS z SELECT * FROM (SELECT z FROM numbers(3));
WITH 1 AS c, x -> x + c AS f SELECT * FROM (SELECT f(1) AS z, 5 AS c);
WITH x -> uniqExact(x) AS f, q AS (SELECT f(number) AS z FROM numbers(2)) SELECT * FROM q;

-- REPLACE is no alias.
SELECT * REPLACE (k + 1 AS k), k, k * 10 FROM (SELECT 1 AS k) WHERE k = 2;
SELECT array(* REPLACE (k * 2 AS k)) AS z FROM (SELECT 1 AS k);
SELECT k AS old, * REPLACE (k + 1 AS k) FROM (SELECT 1 AS k) WHERE old = 1;
WITH k * 10 AS z SELECT * REPLACE (k + 1 AS k), z FROM (SELECT 1 AS k);
SELECT * REPLACE (k + 1 AS k) FROM (SELECT 1 AS k) AS a JOIN (SELECT 1 AS j) AS z ON k = j;
SELECT * REPLACE (k + 1 AS k) FROM (SELECT 1 AS k) WHERE arrayExists(x -> x = k, [1]);
SELECT * EXCEPT k REPLACE (k + 1 AS k) FROM (SELECT 1 AS k, 2 AS b) WHERE k = 1;
SELECT * REPLACE (b AS k, k AS b) FROM (SELECT 1 AS k, 2 AS b);
SELECT * REPLACE (k % 2 AS k) FROM (SELECT number AS k FROM numbers(3)) GROUP BY k ORDER BY k;

-- Matchers.
SELECT COLUMNS(y.b), COLUMNS(x.b), COLUMNS(k) FROM (SELECT 1 AS k, 10 AS b) AS x JOIN (SELECT 1 AS k, 11 AS b) AS y ON x.k = y.k;
SELECT countArray(*) AS a, countForEach(*) AS b FROM (SELECT [1, 2] AS x);
SELECT countMerge(*) AS z FROM (SELECT countState() AS s);
SELECT count(* EXCEPT k) AS a, count(COLUMNS('n')) AS b FROM (SELECT 1 AS k, NULL::Nullable(UInt8) AS n);
SELECT countIf(*, number > 0), countOrNull(*) FROM numbers(2);

-- The first part of a name with dots.
CREATE TABLE w (k UInt8, n Nested(a UInt8), deep Array(Tuple(y Array(Tuple(z UInt8)))), gaps Array(Nullable(UInt8))) ENGINE = MergeTree ORDER BY k;
INSERT INTO w VALUES (1, [1, 2], [([(7)])], [1, NULL]);
SELECT arrayMap(n -> n.a, n) AS z FROM w;
SELECT deep.y.z, gaps.null FROM w;
SELECT w.* FROM w AS x;
SELECT arrayMap(v -> v.k, [CAST(tuple(9), 'Tuple(k UInt8)')]) AS z FROM (SELECT 1 AS k) AS v;
SELECT v.k AS z FROM (SELECT 1 AS k) AS v ARRAY JOIN [CAST(tuple(9), 'Tuple(k UInt8)')] AS v;
SELECT v.k AS z, count() AS v FROM (SELECT 1 AS k) AS v GROUP BY v.k;
SELECT number, w._table AS t, w._partition_id FROM numbers(2) AS l LEFT JOIN w ON l.number = w.k ORDER BY 1;
SELECT number, w._table AS t, w._partition_id FROM numbers(2) AS l LEFT JOIN w ON l.number = w.k ORDER BY 1 SETTINGS join_use_nulls = 1;

-- Conditions do not change what functions have seen that count rows.
CREATE TABLE t (k UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1), (2), (3);
SELECT * FROM (SELECT k, rowNumberInAllBlocks() AS r FROM (SELECT k FROM t ORDER BY k DESC)) WHERE k = 1;
SELECT k FROM t WHERE rowNumberInAllBlocks() = 1 AND k > 1;
SELECT * FROM (SELECT k, runningDifference(k) AS d FROM t) WHERE k > 1 SETTINGS allow_deprecated_error_prone_window_functions = 1;
SELECT r FROM (SELECT k, rowNumberInAllBlocks() AS r FROM t) AS a JOIN (SELECT 3 AS j) AS b ON k = j AND k > 2;

-- Constants.
SELECT if(number = 1, 5000000000, -1) AS a, ifNull(toNullable(toInt64(number)), 1700000000000) AS b, CASE number WHEN 1 THEN 5000000000 ELSE -1 END AS c FROM numbers(2);
WITH 1700000000000 AS ms SELECT if(number = 1, ms, toInt64(number)) AS a, [5000000000, NULL, -1] AS b, [[5000000000], [-1]] AS c, map(1, 5000000000, 2, -1) AS d FROM numbers(2);
SELECT nullIf(toDate(number), '1970-01-01') AS a, nullIf(toIPv4(number), '0.0.0.0') AS b, nullIf(toUInt8(number), '300') AS c FROM numbers(2);
SELECT materialize([1, 2]) = '[1,2]' AS a, materialize((1, 'a')) < '(1,\'b\')' AS b;
SELECT max(number * toInt128(-1)) AS a, min(number * toDecimal256(-1, 1)) AS b FROM numbers(3);
SELECT max(number + 5) FROM numbers(0) SETTINGS optimize_arithmetic_operations_in_aggregate_functions = 0;
SELECT fromUnixTimestamp(0, '%M') AS a SETTINGS formatdatetime_parsedatetime_m_is_month_name = 0;
SELECT toString(materialize(true)) AS a SETTINGS bool_true_representation = 'y';
SELECT CAST(toLowCardinality(toNullable('a')), 'String') AS a, CAST(toNullable('a'), 'LowCardinality(String)') AS b, accurateCast(toNullable(1), 'Int8') AS c SETTINGS cast_keep_nullable = 1;

-- Subqueries and windows.
SELECT number IN (SELECT groupArray(number * 2) FROM numbers(2)) AS a, [1] IN (SELECT [[1]]) AS b FROM numbers(3);
SELECT EXISTS (SELECT intDiv(1, number) FROM numbers(1)) AS x;
SELECT (SELECT number, number FROM numbers(1)) AS x;
SELECT number FROM numbers(2) WINDOW w AS (ORDER BY arrayJoin([1, 2]));
WITH (SELECT count() FROM numbers(1)) AS c SELECT sum(number) OVER (ORDER BY number ROWS c PRECEDING) AS z FROM numbers(3);

-- Names of WITH beside aliases of the query that uses them; an alias that is called as a table.
WITH 2 AS n, n + 1 AS m SELECT * FROM (SELECT m AS n, m AS z);
WITH 2 AS n, n + 1 AS m SELECT * FROM (SELECT m + 1 AS z, z AS n);
WITH 2 AS n, n + 1 AS m SELECT * FROM (SELECT k + m AS n FROM t WHERE k < m) ORDER BY n;
WITH x -> x * 2 AS f, f(2) AS y SELECT * FROM (SELECT y, 1 AS f);
WITH x -> x * 2 AS twice SELECT sum(twice) FROM (SELECT twice(k) AS twice FROM t);
SELECT c.k AS k, arrayJoin(c.gaps) AS c FROM w AS c JOIN w AS d ON c.k = d.k;
SELECT * REPLACE (k * 2 AS k) FROM t WHERE EXISTS (SELECT 1 FROM numbers(3) WHERE number = k) ORDER BY 1;

-- Words that are keywords elsewhere.
SELECT toDate('2020-01-01') + INTERVAL '1 day' d, CAST((7, 8), 'Tuple(skip UInt32, take UInt32)') AS a, (7, 8)::Tuple(skip UInt32, take UInt32) AS b;
SELECT 0x1p-1074 AS a, positionUTF8('ab', '', 3) AS b;
