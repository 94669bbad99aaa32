-- A call's -IfDistinct is -DistinctIf. Before another suffix and in arrayReduce it stays, and a row that misses the condition is a row.
SELECT sumIfDistinct(1, toUInt8(number)) AS a, sumIf(DISTINCT 1, toUInt8(number)) AS b, countIfDistinct(1, toUInt8(number)) AS c, groupArrayIfDistinct(1, toUInt8(number)) AS d FROM numbers(4);
SELECT finalizeAggregation(sumIfDistinctState(1, toUInt8(number))) AS a FROM numbers(4);
SELECT sumIfDistinct(toNullable(number), number > 10) AS a, finalizeAggregation(sumIfDistinctState(toNullable(number), number > 10)) AS b FROM numbers(3);
SELECT sumIfDistinctMerge(s) AS a FROM (SELECT sumIfDistinctState(toNullable(number), number > 10) AS s FROM numbers(3));
SELECT arrayReduce('sumIfDistinct', [toNullable(1), 2], [0, 0]) AS a, arrayReduce('sumIfDistinct', [CAST(NULL, 'Nullable(UInt8)')], [1]) AS b, sumIfDistinctArray([toNullable(1)], [0]) AS c;
SELECT sumIfDistinct(toNullable(1), number > 5) OVER () AS a, sumIfDistinct(1, toUInt8(number)) OVER () AS b FROM numbers(3);
SELECT sumIfDistinct(1, NULL) AS a, sumIfDistinct(NULL, 1) AS b, sumOrNullIfDistinct(1, number > 5) AS c, toTypeName(sumStateIfDistinct(1, number > 5)) AS d, quantilesIfDistinct(0.5)(toNullable(1), number > 5) AS e FROM numbers(3);
SELECT sumIfDistinct(number, number > 5) AS a, countIfDistinct(number, number > 5) AS b FROM numbers(3) SETTINGS aggregate_functions_null_for_empty = 1;
SELECT sumDistinctIfDistinct(1, toUInt8(number)) FROM numbers(3);
