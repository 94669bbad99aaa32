-- What dashboards ask of tables with sums: sets of keys, names of WITH, SimpleAggregateFunction.

-- Groups of several sets are in no order, whatever their rows were in.
SELECT a, count() FROM (SELECT toNullable(number) AS a, number % 2 AS k FROM numbers(3) ORDER BY a) GROUP BY ROLLUP(a, k) ORDER BY a;
SELECT a, count() OVER (PARTITION BY a) FROM (SELECT toNullable(number) AS a, number % 2 AS k FROM numbers(3) ORDER BY a) GROUP BY CUBE(a, k) ORDER BY ALL;
SELECT count(), sum(c) FROM (SELECT a, count() AS c FROM (SELECT a FROM (SELECT toNullable(number) AS a, number % 2 AS k FROM numbers(30000) ORDER BY a) GROUP BY ROLLUP(a, k)) GROUP BY a);
SELECT a FROM (SELECT number AS a, number % 2 AS k FROM numbers(3) ORDER BY a) GROUP BY GROUPING SETS ((a, k), (a)) ORDER BY a LIMIT 2 SETTINGS group_by_use_nulls = 1;

-- Names of WITH where constants stand.
WITH 5 AS m SELECT number AS n FROM numbers(1) ORDER BY n WITH FILL TO m;
WITH toDateTime('2024-01-01 10:20:00', 'UTC') AS a, 1800 AS s SELECT a AS t ORDER BY t WITH FILL FROM toStartOfHour(a) TO a + 3600 STEP INTERVAL s SECOND;
WITH 2 AS m SELECT number * 3 AS n, 1 AS x FROM numbers(2) ORDER BY n WITH FILL INTERPOLATE (x AS x * m);
WITH 3 AS m, (SELECT count() FROM numbers(2)) AS o SELECT number FROM numbers(10) ORDER BY number LIMIT m OFFSET o;
SELECT number % 2 AS k, 2 AS m FROM numbers(10) ORDER BY k LIMIT m BY k;
WITH toDate('2024-01-01') AS a, a + 3 AS b SELECT a + number FROM numbers(dateDiff('day', a, b));
WITH 3 AS m SELECT * FROM (SELECT * FROM generate_series(1, m));
WITH 3 AS m SELECT * FROM values('x UInt8', m, m + 1);
SELECT number AS m FROM numbers(3) LIMIT m;

CREATE TABLE w (k UInt8, f SimpleAggregateFunction(max, Float64), n SimpleAggregateFunction(sum, UInt64), d SimpleAggregateFunction(max, DateTime('UTC')), sm SimpleAggregateFunction(sumMap, Tuple(Array(UInt64), Array(UInt64))), m SimpleAggregateFunction(sumMap, Map(String, UInt64)), ar SimpleAggregateFunction(groupArrayArray, Array(UInt32)), tp SimpleAggregateFunction(max, Tuple(x UInt8, y String))) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO w VALUES (1, 2.55, 3, 100, ([1], [2]), {'a': 1, 'b': 2}, [1, 2], (1, 'x')), (2, 7.25, 16, 103, ([1, 2], [3, 4]), {'a': 5}, [3], (2, 'y'));
SELECT round(max(f), 1), floor(max(f)), ceil(min(f)), trunc(max(f)), roundBankers(max(f)) FROM w;
SELECT round(f / n, 1), round(n, -1), greatest(n, n), coalesce(f, f), arrayConcat(ar, [1]), arraySlice(ar, 1, 1), k IN ar, tp IN ((1, 'x')) FROM w ORDER BY k;
SELECT sumMap(sm), maxMap(sm), sumMapIf(sm, k = 1) FROM w;
SELECT d FROM w ORDER BY d WITH FILL;
SELECT k, count() OVER (ORDER BY d RANGE 5 PRECEDING), sum(n) OVER (ORDER BY n RANGE 5 PRECEDING) FROM w ORDER BY k;
SELECT mapApply((a, b) -> (a, b + 1), m), mapFilter((a, b) -> b > 1, m), mapExists((a, b) -> b > 2, m) FROM w ORDER BY k;

-- Few rows take little memory, however often they are sorted.
CREATE TABLE y (a UInt64, s LowCardinality(String)) ENGINE = MergeTree ORDER BY a;
INSERT INTO y SELECT number * 3 + 0, toLowCardinality(['', 'x', 'y', 'zz', '10', '9'][1 + number % 6]) FROM numbers(13000);
INSERT INTO y SELECT number * 3 + 1, toLowCardinality(['', 'x', 'y', 'zz', '10', '9'][1 + number % 6]) FROM numbers(13000);
INSERT INTO y SELECT number * 3 + 2, toLowCardinality(['', 'x', 'y', 'zz', '10', '9'][1 + number % 6]) FROM numbers(13000);
SELECT s, row_number() OVER (ORDER BY intHash32(a + 0), a) + row_number() OVER (ORDER BY intHash32(a + 1), a) + row_number() OVER (ORDER BY intHash32(a + 2), a) + row_number() OVER (ORDER BY intHash32(a + 3), a) + row_number() OVER (ORDER BY intHash32(a + 4), a) + row_number() OVER (ORDER BY intHash32(a + 5), a) + row_number() OVER (ORDER BY intHash32(a + 6), a) + row_number() OVER (ORDER BY intHash32(a + 7), a) AS x FROM y ORDER BY x, a LIMIT 3 SETTINGS max_memory_usage = 100000000;
SELECT sum(number + a) FROM (SELECT number, a FROM numbers(40000) AS l CROSS JOIN (SELECT number AS a FROM numbers(3) WHERE number % 3 = 1) AS r ORDER BY number LIMIT 30000);
