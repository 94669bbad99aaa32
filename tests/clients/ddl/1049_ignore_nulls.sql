-- IGNORE NULLS undoes the _respect_nulls of a name.
SELECT any_respect_nulls(nullIf(number, 0)) IGNORE NULLS FROM numbers(3);
SELECT lastValueRespectNulls(nullIf(number, 2)) IGNORE NULLS OVER () FROM numbers(3);
SELECT any_respect_nullsIf(nullIf(number, 0), number < 2) IGNORE NULLS FROM numbers(3);
SELECT toTypeName(any_respect_nullsState(number) IGNORE NULLS) FROM numbers(3);
