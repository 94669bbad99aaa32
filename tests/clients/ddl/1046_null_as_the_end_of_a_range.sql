-- ClickHouse finds no key in a range with a NULL end then.
-- ours: convert_null_range_bound_to_open
CREATE DICTIONARY d (k UInt64, a Nullable(UInt8), b Nullable(UInt8), v UInt32) PRIMARY KEY k
SOURCE(CLICKHOUSE(QUERY 'SELECT 1 AS k, 1 AS a, NULL AS b, 7 AS v UNION ALL SELECT 2, NULL, 9, 8'))
LIFETIME(0) LAYOUT(RANGE_HASHED(convert_null_range_bound_to_open 0)) RANGE(MIN a MAX b);
CREATE DICTIONARY open (k UInt64, a Nullable(UInt8), b Nullable(UInt8), v UInt32) PRIMARY KEY k
SOURCE(CLICKHOUSE(QUERY 'SELECT 1 AS k, 1 AS a, NULL AS b, 7 AS v UNION ALL SELECT 2, NULL, 9, 8'))
LIFETIME(0) LAYOUT(RANGE_HASHED(convert_null_range_bound_to_open 1)) RANGE(MIN a MAX b);
SELECT dictGet(open, 'v', 1, 5) AS a, dictGet(open, 'v', 2, 5) AS b;
