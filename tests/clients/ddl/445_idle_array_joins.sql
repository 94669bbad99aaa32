-- An arrayJoin in a condition that always holds repeats no rows, unless something else names it.
SELECT count() FROM numbers(2) WHERE 1 OR arrayJoin([1, 2]) = 1;
SELECT count() FROM numbers(2) WHERE arrayJoin([number, 2]) IS NOT NULL;
SELECT count() FROM numbers(2) WHERE (arrayJoin(emptyArrayUInt8()) IS NULL) = 0;
SELECT count() FROM numbers(2) WHERE number < 5 AND (1 OR arrayJoin([1, 2]) = 1);
SELECT count() FROM numbers(2) WHERE NOT ignore(arrayJoin([1, 2]));
SELECT count(), sum(arrayJoin([1, 2]) AS x) FROM numbers(2) WHERE x IS NOT NULL;
SELECT count() FROM numbers(2) HAVING 1 OR arrayJoin([1, 2]) = 1;
SELECT count() FROM numbers(2) HAVING 1 OR sum(arrayJoin([1, 2])) = 1;
SELECT count() FROM numbers(2) QUALIFY 1 OR arrayJoin([1, 2]) = 1;

-- The arguments of indexHint are not computed.
SELECT count() FROM numbers(2) WHERE number < 5 AND indexHint(arrayJoin([1, 2]) = 1);
SELECT count(), indexHint(sum(arrayJoin([1, 2]))) FROM numbers(2);
SELECT indexHint(throwIf(number)), indexHint(), toTypeName(toLowCardinality(number) + indexHint(number)) FROM numbers(2);

-- A branch that a constant never takes goes with its aggregates and window functions.
SELECT multiIf(1, count(), arrayJoin([toUInt64(1), 2])) AS z FROM numbers(2);
SELECT multiIf(1, count(), sum(arrayJoin([1, 2]))) AS z FROM numbers(2);
SELECT multiIf(1, sum(arrayJoin([1, 2])), arrayJoin([toUInt64(1), 2])) AS z FROM numbers(2);
SELECT if(1, count(), sum(number) + arrayJoin([1, 2])) AS z FROM numbers(2);
SELECT if(1, toUInt64(7), sum(number) + arrayJoin([1, 2])) AS z FROM numbers(2);
SELECT if(1, number, sum(arrayJoin([1, 2])) OVER ()) AS z FROM numbers(2) ORDER BY z;
