-- The tokenizer of a text index has no say in a default or a TTL: it took rows that ClickHouse keeps.
CREATE TABLE t (k UInt8, s String, d Date DEFAULT '2000-01-01', INDEX i s TYPE text(tokenizer = ngrams(3))) ENGINE = MergeTree ORDER BY k;
INSERT INTO t (k, s) VALUES (1, 'hello'), (2, 'ell'), (3, 'other'), (4, 'yellow');
ALTER TABLE t ADD COLUMN h UInt8 DEFAULT hasAnyTokens(s, 'ell');
ALTER TABLE t ADD COLUMN a UInt8 ALIAS hasAnyTokens(s, 'ell');
SELECT k, h FROM t ORDER BY k;
SELECT k, a FROM t ORDER BY k;
SELECT k FROM t WHERE h ORDER BY k;
ALTER TABLE t MATERIALIZE COLUMN h SETTINGS mutations_sync = 1;
SELECT k, h FROM t ORDER BY k;
ALTER TABLE t MODIFY TTL d + INTERVAL 1 DAY DELETE WHERE hasAnyTokens(s, 'ell') SETTINGS mutations_sync = 1;
SELECT k FROM t ORDER BY k;

-- In a mutation ClickHouse takes it only for parts of which all rows or none are meant.
CREATE TABLE u (k UInt8, s String, INDEX i s TYPE text(tokenizer = ngrams(3))) ENGINE = MergeTree ORDER BY k;
INSERT INTO u VALUES (1, 'hello'), (2, 'other'), (3, 'yellow');
-- ours: third argument
DELETE FROM u WHERE hasAnyTokens(s, 'ell');
-- ours: third argument
ALTER TABLE u DELETE WHERE hasAllTokens(s, 'ell') SETTINGS mutations_sync = 1;
SELECT k FROM u ORDER BY k;
DELETE FROM u WHERE hasAnyTokens(s, 'ell', 'ngrams(3)');
SELECT k FROM u ORDER BY k;
