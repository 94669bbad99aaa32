-- The rows of POPULATE are no repeat of others that came under the same token.
CREATE TABLE given (k UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO given VALUES (1), (2);
CREATE TABLE target (k UInt8) ENGINE = MergeTree ORDER BY k SETTINGS non_replicated_deduplication_window = 100;
SET insert_deduplication_token = 'a';
CREATE MATERIALIZED VIEW one TO target POPULATE AS SELECT k FROM given;
CREATE MATERIALIZED VIEW other TO target POPULATE AS SELECT toUInt8(k + 10) AS k FROM given;
SELECT * FROM target ORDER BY k;
-- Nor of equal rows.
SET insert_deduplication_token = '';
CREATE MATERIALIZED VIEW sorted TO target POPULATE AS SELECT k FROM given ORDER BY ALL;
CREATE MATERIALIZED VIEW sorted_too TO target POPULATE AS SELECT k FROM given ORDER BY ALL;
SELECT k, count() FROM target GROUP BY k ORDER BY k;
