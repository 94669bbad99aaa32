CREATE TABLE words (n UInt8, x String) ENGINE = Memory;
INSERT INTO words VALUES (1, 'Á'), (2, 'á'), (3, 'A'), (4, 'a'), (5, 'b');
SELECT x FROM words ORDER BY x COLLATE 'en-u-ks-level1-kc-true', n;
SELECT x FROM words ORDER BY x COLLATE 'en-u-kc-ks-level1', n;
SELECT x FROM words ORDER BY x COLLATE 'en-u-ks-level1-kc-false', n;

TRUNCATE TABLE words;
INSERT INTO words VALUES (1, 'a c'), (2, 'a-d'), (3, 'a+e'), (4, 'a$f'), (5, 'ab');
SELECT x FROM words ORDER BY x COLLATE 'en-u-ka-shifted-kv-space';
SELECT x FROM words ORDER BY x COLLATE 'en-u-ka-shifted-kv-punct';
SELECT x FROM words ORDER BY x COLLATE 'en-u-ka-shifted-kv-symbol';
SELECT x FROM words ORDER BY x COLLATE 'en-u-ka-shifted-kv-currency';

SELECT x FROM words ORDER BY x COLLATE 'en-u-kb-false';
SELECT x FROM words ORDER BY x COLLATE 'fr-CA-u-kb-true';
-- ours: the keyword kb
SELECT x FROM words ORDER BY x COLLATE 'en-u-kb-true';
-- ours: the keyword kr
SELECT x FROM words ORDER BY x COLLATE 'en-u-kr-cyrl';

-- A code point without a character is of no category.
SELECT h, match(unhex(h), '\\p{C}') AS a, match(unhex(h), '\\PC') AS b, match(unhex(h), '[x\\pC]') AS c, match(unhex(h), '[^\\p{^C}]') AS d
FROM (SELECT arrayJoin(['01', '61', 'C2AD', 'CDB8', 'EE8080']) AS h);
