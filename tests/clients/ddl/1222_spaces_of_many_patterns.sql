-- multiMatchAny has Perl's \s and \v, match those of RE2.
SELECT number, arraySort(multiMatchAllIndices(char(number), ['\\s', '\\v', 'x|[a\\s]', '[\\v]'])) AS found, match(char(number), '\\s') AS s, match(char(number), '\\v') AS v
FROM numbers(8, 7) ORDER BY number;
SELECT multiMatchAny(char(11), ['\\S']) AS a, multiMatchAny(char(11), ['[^\\s]']) AS b, multiMatchAny('a b', ['a\\sb']) AS c, multiMatchAny('\\v', ['\\\\v']) AS d;
SELECT multiMatchAny(unhex(code), ['\\v']) AS v, multiMatchAny(unhex(code), ['\\s']) AS s FROM values('code String', 'C285', 'E280A8', 'E280A9', 'C2A0');
SELECT multiMatchAny('a', ['[\\t-\\v]']);
