-- ClickHouse leaves rows unread by keys and indexes, and asks conditions on small columns first: a condition before these does not fail for them.
CREATE TABLE t (ts DateTime64(9), service LowCardinality(String), level UInt8, trace String, a Map(String, String), INDEX i trace TYPE bloom_filter GRANULARITY 1)
ENGINE = MergeTree PARTITION BY toDate(ts) ORDER BY (lower(service), ts);
INSERT INTO t VALUES ('2024-01-01 10:00:00', 'Old', 1, 'x', {'status': 'none'}), ('2024-01-02 10:00:00', 'Api', 2, 'y', {'status': '500'}), ('2024-01-03 10:00:00', 'Cart', 3, 'z', {'status': '404'});
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND lower(service) = 'api';
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND toUnixTimestamp64Milli(ts) > 1704153600000;
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND _partition_id = '20240102';
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND trace IN ('y', 'z');
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND (lower(service) = 'api' OR lower(service) = 'cart' AND level > 2);
SELECT service FROM t WHERE toInt32(a['status']) >= 500 AND lower(service) = 'api' OR toInt32(a['status']) = 404 AND lower(service) = 'cart' ORDER BY ts DESC LIMIT 5;
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND rand() >= 0 AND lower(service) != 'old';
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND nullIf(ts, ts - 1) > '2024-01-01 00:00:00' AND lower(service) > 'c' AND lower(service) < 'd';
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND NULL;
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND (SELECT max(number) FROM numbers(0) GROUP BY number) > 1;
-- A condition keeps its guard meanwhile.
SELECT count() FROM t WHERE level != 3 AND length(range(if(level = 3, 400000000, 1))) > 0 AND toInt32(a['status']) >= 500 AND lower(service) != 'old' SETTINGS max_memory_usage = 100000000;
-- The same by the plans of large tables.
SELECT service FROM t WHERE toInt32(a['status']) >= 400 AND lower(service) != 'old' ORDER BY ts DESC LIMIT 5 SETTINGS merge_tree_min_rows_for_concurrent_read = 0;
SELECT count() FROM t JOIN numbers(5) AS n ON level = number WHERE toInt32(a['status']) >= 400 AND lower(service) != 'old' SETTINGS merge_tree_min_rows_for_concurrent_read = 0;
-- It fails for the rows that are left.
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND lower(service) != 'api';
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 OR lower(service) = 'api';
SELECT count() FROM t WHERE NOT (toInt32(a['status']) >= 500 AND lower(service) = 'api');
-- Parts as large tables have them, whose columns have sizes.
CREATE TABLE wide (level UInt8, known Nullable(UInt8), body String) ENGINE = MergeTree ORDER BY tuple() SETTINGS min_bytes_for_wide_part = 0;
INSERT INTO wide SELECT number % 2, if(number % 2, 1, NULL), if(number % 2, toString(sipHash64(number)), 'none') FROM numbers(4000);
SELECT count() FROM wide WHERE toUInt64(body) % 2 = 0 AND level = 1;
SELECT count() FROM wide WHERE toUInt64(body) % 2 = 0 AND known > 0;
-- A random condition is drawn once for a row: about 1,000 rows, and not 500.
SELECT count() BETWEEN 800 AND 1200 FROM wide WHERE toUInt64(body) > 0 AND level = 1 AND rand(level) % 2 = 0;
-- Conditions on the same column keep their order.
SELECT count() FROM wide WHERE toUInt64(body) % 2 = 0 AND body != 'none';
-- A search in a key of groups goes ahead of their aggregates.
SELECT * FROM (SELECT service, sum(toInt32(a['status'])) FROM t GROUP BY service) WHERE service LIKE 'A%';
SELECT service, sum(toInt32(a['status'])) FROM t GROUP BY service HAVING match(service, '^(Api|Cart)$') ORDER BY service;
