-- ClickHouse finds both rows. A search that knows nothing of the postprocessor would find none.
CREATE TABLE t (k UInt8, s String, other String, INDEX i s TYPE text(tokenizer = splitByNonAlpha, postprocessor = lower(s))) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 'Hello World', 'a'), (2, 'hello world', 'b');
-- ours: by the postprocessor of index i
SELECT count() FROM t WHERE hasAnyTokens(s, 'HELLO');
-- ours: by the postprocessor of index i
SELECT count() FROM t WHERE hasAllTokens(s, ['HELLO']) SETTINGS use_skip_indexes = 0;
-- ours: by the postprocessor of index i
SELECT k, hasToken(s, 'HELLO') FROM t ORDER BY k;
-- ours: by the postprocessor of index i
SELECT count() FROM t WHERE hasPhrase(s, 'HELLO WORLD');
SELECT k FROM t WHERE s = 'Hello World';
SELECT k FROM t WHERE hasToken(other, 'b');
ALTER TABLE t RENAME COLUMN s TO body;
SHOW CREATE TABLE t;
ALTER TABLE t DROP INDEX i;
SELECT k FROM t WHERE hasToken(body, 'hello');
