-- -MergeOrNull takes states of -OrNull, but not those of counts and of lists of quantiles.
SELECT sumMergeOrNull(s), quantileMergeOrNull(0.5)(q) FROM (SELECT sumOrNullState(number) AS s, quantileOrNullState(0.5)(number) AS q FROM numbers(3));
SELECT sumMergeOrNull(s) FROM (SELECT sumOrNullState(number) AS s FROM numbers(0));
SELECT sumMerge(s) FROM (SELECT sumState(number) AS s FROM numbers(0)) SETTINGS aggregate_functions_null_for_empty = 1;
SELECT countMergeOrNull(s) FROM (SELECT countOrNullState(number) AS s FROM numbers(3));
SELECT quantilesMergeOrNull(0.5)(s) FROM (SELECT quantilesOrNullState(0.5)(number) AS s FROM numbers(3));
