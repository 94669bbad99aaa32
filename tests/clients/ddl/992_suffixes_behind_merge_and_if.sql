-- -MergeOrNull takes no states without -OrNull, but for those of counts.
SELECT sumMergeOrNull(s) FROM (SELECT sumState(number) AS s FROM numbers(3));
SELECT countMergeOrNull(s) FROM (SELECT countState(number) AS s FROM numbers(3));
-- Behind -Distinct a Nullable condition is an argument like others.
SELECT minIfDistinctForEach([number, 7], [c, NULL]), sumIfDistinctArray([number], [c]), minIfDistinct(number, c)
FROM (SELECT number, nullIf(number, 0) > 1 AS c FROM numbers(3));
