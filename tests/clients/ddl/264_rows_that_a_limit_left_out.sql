-- A LIMIT leaves the elements of other rows in arrays and maps. Those of row 0 fit no finer type, and nobody is to fail for them.
CREATE TABLE m (id UInt8, d Array(Decimal(38, 0)), t Array(DateTime64(3, 'UTC')), mt Map(String, DateTime64(3, 'UTC')), f Array(Float64)) ENGINE = Memory;
INSERT INTO m VALUES (0, [99999999999999999999999999999999999999], ['2299-12-31 00:00:00'], {'a': '2299-12-31 00:00:00'}, [nan]), (1, [1], ['2020-01-01 00:00:00'], {'a': '2020-01-01 00:00:00'}, [1]), (2, [2], [], {}, [2]);
SELECT arrayConcat(d, [toDecimal128(1, 5)]) FROM (SELECT * FROM m LIMIT 2 OFFSET 1);
SELECT arrayPushBack(t, toDateTime64(0, 9, 'UTC')) FROM (SELECT * FROM m LIMIT 2 OFFSET 1);
SELECT if(id = 1, t, [toDateTime64(0, 9, 'UTC')]) FROM (SELECT * FROM m LIMIT 2 OFFSET 1);
SELECT mapConcat(mt, map('b', toDateTime64(0, 9, 'UTC'))) FROM (SELECT * FROM m LIMIT 2 OFFSET 1);
SELECT arrayConcat(tt, [[toDateTime64(0, 9, 'UTC')]]) FROM (SELECT [t] AS tt FROM m LIMIT 2 OFFSET 1);
SELECT * FROM (SELECT t FROM (SELECT * FROM m LIMIT 2 OFFSET 1) UNION ALL SELECT [toDateTime64(0, 9, 'UTC')]) ORDER BY t;
SELECT max(f) OVER (ROWS 1 PRECEDING) FROM (SELECT * FROM m LIMIT 2 OFFSET 1);
SELECT groupArrayIntersect(f) FROM (SELECT * FROM m LIMIT 1 OFFSET 1);

-- NULL among the elements of a dictionary.
CREATE TABLE coded (id UInt8, a Array(LowCardinality(Nullable(String)))) ENGINE = Memory;
INSERT INTO coded VALUES (0, ['a', NULL]), (1, ['a', 'b']), (2, [NULL]), (3, []);
SELECT hasAny(a, []), hasAny(a, ['b']), hasAll(a, ['a']), hasSubstr(a, a), hasSubstr(a, ['a', 'b']), startsWith(a, ['a']), endsWith(a, a) FROM coded ORDER BY id;

-- The sort of a window stays above the LIMIT of its subquery, which would take other rows, and fewer.
CREATE TABLE n ENGINE = Memory AS SELECT number AS id, number % 5 AS u FROM numbers(24);
SELECT id, sum(u) OVER (ORDER BY id) FROM (SELECT * FROM n LIMIT 2 OFFSET 3);
SELECT id, sum(u) OVER (ORDER BY id DESC) FROM (SELECT * FROM n LIMIT 2);
SELECT id, sum(u) OVER (ORDER BY u, id DESC) FROM (SELECT * FROM n ORDER BY u LIMIT 10 OFFSET 5);
-- unordered
SELECT id, count() OVER (PARTITION BY u) FROM (SELECT * FROM n LIMIT 7 OFFSET 3);
