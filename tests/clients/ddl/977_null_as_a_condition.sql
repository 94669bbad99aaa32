-- `NULL` itself as the condition of -If is false where that is the last suffix, or becomes it.
SELECT minIf(number, NULL), minIfOrNull(number, NULL), minIfDistinct(number, NULL), toTypeName(minStateIf(number, NULL)) FROM numbers(3);
-- Behind another suffix it is an argument like others: the result is NULL, or the 0 of counts.
SELECT minIfState(number, NULL), minIfDistinctState(number, NULL), minIfDistinctOrNull(number, NULL), groupArrayIfOrNullState(number, NULL) FROM numbers(3);
SELECT countIfState(number, NULL), uniqDistinctIfState(number, NULL), quantilesIfState(0.5)(number, NULL), deltaSumIfOrNull(number, NULL) FROM numbers(3);
SELECT minIfArgMin(number, NULL, 1), quantilesIfArgMin(0.5)(number, NULL, 1), minIfState(NULL, 1), countIfState(NULL, 1) FROM numbers(3);
SELECT number % 2 AS k, sumIfState(number, NULL), countIfState(number, NULL) FROM numbers(3) GROUP BY k WITH TOTALS ORDER BY k;
SELECT sumIfState(number, NULL) OVER (ORDER BY number) AS s FROM numbers(2);
SELECT singleValueOrNullIfOrNull(number, NULL), singleValueOrNullIfOrNull(number, number = 1), nothingNullIfState(number, NULL), nothingUInt64IfState(number, NULL) FROM numbers(3);
-- A function that sees NULL has a state of it.
SELECT toTypeName(any_respect_nullsState(NULL)), toTypeName(any_respect_nullsIfState(number, NULL)), finalizeAggregation(anyLast_respect_nullsState(NULL)) FROM numbers(3);
