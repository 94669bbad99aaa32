-- A scalar subquery is Nullable, and serves as a count all the same. NULL counts as 0 where the result cannot be NULL.
SELECT arraySlice(arrayPartialSort((SELECT 2), [5, 9, 1, 3]), 1, 2) AS a, arrayPartialReverseSort((SELECT 1), [5, 9, 1])[1] AS b;
SELECT arrayTopK((SELECT 2), [5, 9, 1, 3]) AS a, arrayBottomK(x -> -x, (SELECT 1), [5, 9, 1, 3]) AS b, arrayShingles([1, 2, 3], (SELECT 2)) AS c;
SELECT arrayTopK(nullIf(number, 2), [5, 9, 1, 3]) AS a, arrayTopK(x -> x * n, 1, [5, 9]) AS b, nullIf(number, 1) AS n FROM numbers(4);
SELECT arrayTopK(NULL, [5, 9]) AS a, arrayTopK(CAST(NULL AS Nullable(UInt8)), [5, 9]) AS b, arrayTopK(1, [NULL, 1]) AS c;
SELECT mapPartialSort((SELECT 2), map(2, 1, 1, 2)) AS a, mapPartialReverseSort((k, v) -> v, (SELECT 2), map(2, 1, 1, 2)) AS b;
SELECT length(arrayPartialSort(x -> NULL, 2, [3, 1, 2])) AS a, arrayPartialSort(x -> x, (SELECT 2), [NULL, NULL]) AS b, mapPartialSort((k, v) -> v, 2, map(1, NULL)) AS c;
SELECT arrayTopK(x -> nullIf(x, 9), (SELECT 2), [5, 9, 1, 3]) AS a, arrayPartialSort(x -> nullIf(x, 1), (SELECT 3), [5, 1, 3]) AS b;

-- Other wrapped types.
SELECT tupleToNameValuePairs((toLowCardinality(materialize('a')), 'b'));
SELECT toDate(materialize(toLowCardinality('2020-01-01'))) + toTime('01:02:03') AS a, toDate('2020-01-01') + materialize(toLowCardinality(toTime('01:02:03'))) AS b;
CREATE TABLE named (a UInt8, b SimpleAggregateFunction(anyLast, LowCardinality(String))) ENGINE = MergeTree ORDER BY a;
INSERT INTO named VALUES (1, 'x'), (2, 'y');
SELECT a, b IN (SELECT 'x') AS one, b IN ('y', 'z') AS listed, (a, b) IN (SELECT 2, 'y') AS both FROM named ORDER BY a;
SELECT a FROM named WHERE tuple(*) IN (SELECT * FROM named) ORDER BY a;
