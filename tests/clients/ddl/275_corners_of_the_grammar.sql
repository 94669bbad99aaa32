-- What a comparison of all short texts with ClickHouse's grammar has found.

-- An escaped `=` loses its backslash, as in data.
SELECT 'a\=b', 1 AS `c\=d`, match('k=v', 'k\=v'), 'k=v' LIKE 'k\=%';
CREATE TABLE texts (s String, d String DEFAULT 'a\\=b') ENGINE = Memory;
INSERT INTO texts (s) VALUES ('a\=b'), ('a\\=b');
SELECT s, d FROM texts WHERE s = 'a\=b';

-- Behind a plus a literal has no sign, and its value is cast, not its text.
SELECT +-128, +-0, + +-1, +-1::Int8, +1, +inf, -+2;
SELECT +1.10::String, +[1.10]::String, +0x10::String, +(2.10::String), +1 + 1.10::Decimal(3, 2);

SELECT toDateTime(0, 'Asia/Tokyo') AT LOCAL, toDateTime(1) AT TIME ZONE 'Asia/Tokyo' at local AS t, 1 at SETTINGS session_timezone = 'UTC';
SELECT formatQuerySingleLine('SELECT a * b AT LOCAL, -a AT LOCAL, a AT LOCAL AT TIME ZONE b') AS text;

-- ALL and SOME of an array behind patterns and comparisons with NULL.
SELECT 'a' LIKE SOME(['a%', 'b']), 'a' NOT LIKE ALL(['c%', 'b']), 'a' ILIKE ALL(['A']), 'a' NOT ILIKE SOME(['A']);
SELECT 'a' REGEXP SOME(['a', 'b']), 'a' ~ ALL(['a', 'b']), 'a' !~ ALL(['c', 'b']), 'a' ~* ALL(['A']), 'a' !~* SOME(['A']);
SELECT 1 <=> SOME([1, NULL]), 1 IS DISTINCT FROM ALL([2, NULL]), 1 IS NOT DISTINCT FROM SOME([2, NULL]);
CREATE VIEW found AS SELECT s FROM texts WHERE s LIKE SOME(['x%', 'a=%']) AND d != '';
SELECT s FROM found;

SELECT substring('abcd' FROM 2, 2), substring('abcd', 3 FOR 1);
