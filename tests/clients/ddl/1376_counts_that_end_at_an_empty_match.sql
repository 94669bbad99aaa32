-- The empty match may stand right behind one that is not empty.
SET count_matches_stop_at_empty_match = 1;
SELECT countMatches('foo bar', '[a-z]*'), countMatchesCaseInsensitive('Foo bar', '[a-z]*'), countMatches(' foo', '[a-z]*');
SELECT countMatches('aabaa', 'a*'), countMatches('aa a', 'a|\\b'), countMatches('ab ab', 'b|$'), countMatches('foo bar', '[a-z]+');
