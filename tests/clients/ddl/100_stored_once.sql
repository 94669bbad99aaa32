-- Which INSERT counts as one that was stored already: the rows as they were given, all of them, while their partition is there.

CREATE TABLE sums (k Int32, a Int32) ENGINE = SummingMergeTree ORDER BY k SETTINGS non_replicated_deduplication_window = 100;
INSERT INTO sums VALUES (1, 1), (2, 1), (3, 1), (4, 1), (5, 1), (6, 1);
INSERT INTO sums VALUES (1, 1), (2, 1), (3, 1), (4, 1), (5, 1), (6, 2);
INSERT INTO sums VALUES (1, 1), (2, 1), (3, 1), (4, 1), (5, 1), (6, 2);
INSERT INTO sums VALUES (7, 1), (7, 1);
INSERT INTO sums VALUES (7, 2);
SELECT * FROM sums FINAL ORDER BY k;

CREATE TABLE large (k Int64, a Int64) ENGINE = MergeTree ORDER BY k SETTINGS non_replicated_deduplication_window = 100;
INSERT INTO large SELECT number, 1 FROM numbers(60000) ORDER BY ALL;
INSERT INTO large SELECT number, if(number = 5, 2, 1) FROM numbers(60000) ORDER BY ALL;
INSERT INTO large SELECT number, 1 FROM numbers(60000) ORDER BY ALL;
SELECT count(), sum(a) FROM large;

CREATE TABLE given (k Int32, m Map(String, Array(LowCardinality(String))), r UInt32 DEFAULT rand(), e Int8 EPHEMERAL 0, d Int8 DEFAULT e) ENGINE = MergeTree ORDER BY k SETTINGS non_replicated_deduplication_window = 100;
INSERT INTO given (k, m) VALUES (1, {'a': ['b']}), (2, {});
INSERT INTO given (k, m) VALUES (1, {'a': ['b']}), (2, {});
INSERT INTO given (k, m) VALUES (2, {}), (1, {'a': ['b']});
INSERT INTO given (k, m) VALUES (1, {'a': ['c']}), (2, {});
INSERT INTO given (k, e) VALUES (3, 1);
INSERT INTO given (k, e) VALUES (3, 2);
SELECT k, m, d FROM given ORDER BY ALL;

CREATE TABLE days (p Int32, a Int32) ENGINE = MergeTree PARTITION BY p ORDER BY a SETTINGS non_replicated_deduplication_window = 100;
INSERT INTO days VALUES (1, 1);
INSERT INTO days VALUES (2, 2);
INSERT INTO days VALUES (3, 3);
ALTER TABLE days DROP PARTITION 1;
ALTER TABLE days DETACH PARTITION ID '3';
INSERT INTO days VALUES (1, 1);
INSERT INTO days VALUES (2, 2);
INSERT INTO days VALUES (3, 3);
INSERT INTO days VALUES (1, 1);
SELECT * FROM days ORDER BY ALL;
INSERT INTO days SETTINGS insert_deduplication_token = 'x' VALUES (4, 1);
INSERT INTO days SETTINGS insert_deduplication_token = 'x' VALUES (5, 1);
INSERT INTO days SETTINGS insert_deduplication_token = 'x' VALUES (4, 2);
SELECT * FROM days ORDER BY ALL;

CREATE TABLE asked (k UInt8) ENGINE = MergeTree ORDER BY k SETTINGS non_replicated_deduplication_window = 100;
INSERT INTO asked VALUES (1);
INSERT INTO asked SELECT * FROM asked;
INSERT INTO asked SELECT 2;
INSERT INTO asked SELECT 2;
INSERT INTO asked SETTINGS deduplicate_insert_select = 'force_enable' SELECT 3;
INSERT INTO asked SETTINGS insert_deduplication_token = 'x' SELECT 4;
INSERT INTO asked SETTINGS insert_deduplication_token = 'x' SELECT 4;
INSERT INTO asked SETTINGS insert_deduplication_token = 'x', deduplicate_insert_select = 'disable' SELECT 4;
INSERT INTO asked SETTINGS deduplicate_insert_select = 'enable_even_for_bad_queries' SELECT 5;
INSERT INTO asked SETTINGS deduplicate_insert_select = 'enable_even_for_bad_queries' SELECT 5;
INSERT INTO asked SETTINGS deduplicate_insert_select = 'other' SELECT 6;
SELECT k, count() FROM asked GROUP BY k ORDER BY k;

CREATE TABLE prefixes (k UInt64) ENGINE = MergeTree ORDER BY k SETTINGS non_replicated_deduplication_window = 100;
INSERT INTO prefixes SELECT number FROM numbers(70000) ORDER BY ALL;
INSERT INTO prefixes SELECT number FROM numbers(140000) ORDER BY ALL;
SELECT count() FROM prefixes;
INSERT INTO days SETTINGS insert_deduplication_token = 'y' VALUES (6, 1), (7, 1);
INSERT INTO days SETTINGS insert_deduplication_token = 'y' VALUES (8, 1), (9, 1);
INSERT INTO days SETTINGS insert_deduplication_token = 'y' VALUES (8, 1), (9, 1);
SELECT * FROM days WHERE p > 5 ORDER BY ALL;
