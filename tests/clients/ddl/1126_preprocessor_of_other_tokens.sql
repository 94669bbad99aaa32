-- The preprocessor of a text index holds only for searches for the tokens that the index has.
CREATE TABLE n (k UInt8, s String, INDEX i s TYPE text(tokenizer = ngrams(3), preprocessor = lower(s))) ENGINE = MergeTree ORDER BY k;
INSERT INTO n VALUES (1, 'Hello World'), (2, 'hello world'), (3, 'other');
SELECT k FROM n WHERE hasToken(s, 'Hello') ORDER BY k;
SELECT k FROM n WHERE hasAnyTokens(s, 'hello', 'splitByNonAlpha') ORDER BY k;
SELECT k FROM n WHERE hasAnyTokens(s, 'HE', 'ngrams(2)') ORDER BY k;
SELECT k FROM n WHERE hasAnyTokens(s, 'HEL', 'ngrams') ORDER BY k;
SELECT k FROM n WHERE hasAnyTokens(s, 'HEL', 'ngrams( 3 )') ORDER BY k;
SELECT k FROM n WHERE hasPhrase(s, 'HELLO') ORDER BY k;
CREATE TABLE a (k UInt8, s String, INDEX i s TYPE text(tokenizer = array, preprocessor = lower(s))) ENGINE = MergeTree ORDER BY k;
INSERT INTO a VALUES (1, 'Hello'), (2, 'hello'), (3, 'Hello world');
SELECT k FROM a WHERE hasToken(s, 'hello') ORDER BY k;
SELECT k FROM a WHERE hasPhrase(s, 'hello') ORDER BY k;
SELECT k FROM a WHERE hasAnyTokens(s, 'hello', 'keyword') ORDER BY k;
CREATE TABLE b (k UInt8, s String, INDEX i s TYPE text(tokenizer = splitByString([' ']), preprocessor = lower(s))) ENGINE = MergeTree ORDER BY k;
INSERT INTO b SELECT * FROM a;
SELECT k FROM b WHERE hasAnyTokens(s, 'hello', 'splitByString') ORDER BY k;
SELECT k FROM b WHERE hasAnyTokens(s, 'hello', 'splitByString(['' '', '',''])') ORDER BY k;

-- Tokenizers are also called as the indexes that have them.
CREATE TABLE d (k UInt8, s String, INDEX i s TYPE text(tokenizer = tokenbf_v1, preprocessor = lower(s))) ENGINE = MergeTree ORDER BY k;
INSERT INTO d SELECT * FROM a;
SELECT k FROM d WHERE hasToken(s, 'hello') ORDER BY k;
SELECT k FROM d WHERE hasAnyTokens(s, 'hello') ORDER BY k;
SELECT k FROM d WHERE hasAnyTokens(s, ['hello'], 'splitByString') ORDER BY k;
SELECT tokens('hello w', 'tokenbf_v1'), tokens('hello w', 'ngrambf_v1(2)'), tokens('hello w', 'sparse_grams'), tokens('hello w', 'unicode_word');
