-- A dictionary is asked once for each distinct value of a LowCardinality key.
CREATE TABLE t (id UInt32, service LowCardinality(String), maybe LowCardinality(Nullable(String))) ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, concat('s', toString(number % 5)), nullIf(concat('s', toString(number % 5)), 's1') FROM numbers(100);
CREATE DICTIONARY d (name String, team String DEFAULT 'none') PRIMARY KEY name LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0)
SOURCE(CLICKHOUSE(QUERY 'SELECT concat(''s'', toString(number)) AS name, toString(number % 2) AS team FROM numbers(3)'));
SELECT service, dictGet('d', 'team', service) AS a, dictHas('d', service) AS b, dictGetOrDefault('d', 'team', service, 'x') AS c, dictGet('d', 'team', tuple(service)) AS e, count() FROM t GROUP BY ALL ORDER BY 1;
SELECT id, dictGet('d', 'team', service) AS a, dictGet('d', 'team', maybe) AS b, dictGet('d', 'team', toLowCardinality('s1')) AS c FROM t WHERE id IN (1, 4) ORDER BY id;
