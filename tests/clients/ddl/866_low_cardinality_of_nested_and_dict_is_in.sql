-- nested keeps the LowCardinality of items, and dictIsIn that of its one column.
CREATE TABLE t (k UInt64, parent UInt64, name LowCardinality(String), names Array(LowCardinality(String))) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 0, 'x', ['a']), (2, 1, 'y', []);
SELECT nested(['a', 'b'], names, arrayMap(x -> 1, names)), nested(['a'], [(name, 1)]), nested(['a'], [[name]]), nested(['a'], [toLowCardinality('a')]) FROM t ORDER BY k;
SELECT n.a, length(nested(['a'], names)) FROM t ARRAY JOIN nested(['a'], names) AS n;
CREATE DICTIONARY d (k UInt64, parent UInt64 HIERARCHICAL) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 't')) LAYOUT(HASHED()) LIFETIME(0);
SELECT dictIsIn('d', toLowCardinality(k), toUInt64(2)), dictIsIn('d', toUInt64(1), toLowCardinality(k)), dictIsIn('d', toLowCardinality(k), parent) FROM t ORDER BY k;
SELECT dictIsIn('d', toLowCardinality(toNullable(k)), toUInt64(2)), dictIsIn('d', toNullable(k), toUInt64(2)) FROM t ORDER BY k;
