-- additional_result_filter in the query of a source.
CREATE DICTIONARY d (k UInt64, v UInt64) PRIMARY KEY k
SOURCE(CLICKHOUSE(QUERY 'SELECT number AS k, number AS v FROM numbers(3) SETTINGS additional_result_filter = \'k = 1\''))
LIFETIME(0) LAYOUT(HASHED());
SELECT * FROM d ORDER BY k;
