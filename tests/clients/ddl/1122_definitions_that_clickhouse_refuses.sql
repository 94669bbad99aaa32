-- A misspelt option of a text index is told: without its preprocessor searches find other rows.
CREATE TABLE a (s String, INDEX i s TYPE text(tokenizer = splitByNonAlpha, preprocesor = lower(s))) ENGINE = MergeTree ORDER BY s;
CREATE TABLE b (s String, INDEX i s TYPE text(tokenizer = splitByNonAlpha, preprocessor = lower(s), preprocessor = upper(s))) ENGINE = MergeTree ORDER BY s;
CREATE TABLE c (s String, INDEX i s TYPE text(tokenizer = splitByNonAlpha, preprocessor = lower(s), dictionary_block_size = 128, dictionary_block_frontcoding_compression = 1,
    posting_list_block_size = 1024, posting_list_codec = 'none', support_phrase_search = 0)) ENGINE = MergeTree ORDER BY s;
CREATE TABLE t (k UInt8, s String) ENGINE = MergeTree ORDER BY k;
ALTER TABLE t ADD INDEX i s TYPE text(tokenizer = ngrams, ngram_size = 3);

ALTER TABLE t ADD PROJECTION a (SELECT k ORDER BY 1 + 1);
ALTER TABLE t ADD PROJECTION b (SELECT k ORDER BY k, toDate('2020-01-01'));
ALTER TABLE t ADD PROJECTION c (SELECT k, 1 + 1 AS two ORDER BY two);
ALTER TABLE t ADD PROJECTION e (WITH 1 + 1 AS two SELECT k ORDER BY two);
ALTER TABLE t ADD PROJECTION d (SELECT k, length(s) AS n ORDER BY n, k + 1);
SELECT name FROM system.projections WHERE database = currentDatabase() ORDER BY name;

CREATE TABLE r (k UInt8) ENGINE = ReplicatedMergeTree('/keyless', 'one');

CREATE VIEW p AS SELECT * FROM t WHERE k = {k:UInt8};
CREATE TABLE copy AS p ENGINE = Memory;
CREATE TEMPORARY TABLE copy AS p;
SHOW TABLES;
