-- A text index that is ignored loses its preprocessor, and keeps its tokenizer.
CREATE TABLE t (k UInt8, s String, INDEX i s TYPE text(tokenizer = 'splitByNonAlpha', preprocessor = lower(s))) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 'Foo bar'), (2, 'foo');
SELECT k FROM t WHERE hasToken(s, 'foo') ORDER BY k SETTINGS ignore_data_skipping_indices = 'other';
SELECT k FROM t WHERE hasToken(s, 'foo') ORDER BY k SETTINGS ignore_data_skipping_indices = 'i';
SELECT k FROM t WHERE hasAnyTokens(s, 'FOO') ORDER BY k SETTINGS ignore_data_skipping_indices = 'x, `i`';
CREATE TABLE u (k UInt8, s String, INDEX i s TYPE text(tokenizer = 'array')) ENGINE = MergeTree ORDER BY k;
INSERT INTO u VALUES (1, 'foo bar'), (2, 'foo');
SELECT k FROM u WHERE hasAnyTokens(s, 'foo') ORDER BY k SETTINGS ignore_data_skipping_indices = 'i';
