-- The index over all values of a map gives its tokenizer to the search of one for a text, and not to that for an array of tokens.
CREATE TABLE m (k UInt8, p Map(String, String), INDEX j mapValues(p) TYPE text(tokenizer = array)) ENGINE = ReplacingMergeTree ORDER BY k;
INSERT INTO m VALUES (1, {'a': 'x y,z'}), (2, {'a': 'x'}), (3, {'a': 'x y', 'b': 'x'}), (4, {});
SELECT k FROM m WHERE hasAllTokens(p['a'], 'x') ORDER BY k;
SELECT k FROM m WHERE hasAllTokens(p['a'], ['x', 'y']) ORDER BY k;
SELECT k FROM m WHERE hasAnyTokens(p.key_a, ['x']) ORDER BY k;
SELECT k FROM m FINAL WHERE hasAnyTokens(p['a'], ['y']) ORDER BY k;
SELECT k FROM (SELECT * FROM m) WHERE hasAllTokens(p['a'], ['x']) ORDER BY k;
SELECT k, hasAnyTokens(p['a'], ['x y']), hasAnyTokens(mapValues(p), ['x y']) FROM m ORDER BY k;
