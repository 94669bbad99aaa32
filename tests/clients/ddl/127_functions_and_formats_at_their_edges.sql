-- No String is looked up by a FixedString that ends with zero bytes.
CREATE TABLE t (i UInt8, s String, f FixedString(2)) ENGINE = Memory;
INSERT INTO t VALUES (1, 'a', 'a'), (2, 'a\0', 'ab'), (3, 'ab', '');
SELECT transform(s, [toFixedString('a', 2), toFixedString('ab', 2)], [1, 2], 0), transform(toNullable(s), [toFixedString('a', 2)], [1], 0) FROM t ORDER BY i;
SELECT CASE s WHEN toFixedString('a', 2) THEN 1 ELSE 0 END, CASE s WHEN toFixedString('a', 2) THEN 1 WHEN 'b' THEN 2 ELSE 0 END FROM t ORDER BY i;
SELECT CASE s WHEN toFixedString('a', 2) THEN 1 WHEN NULL THEN 2 ELSE 0 END, CASE s WHEN toFixedString('a', 2) THEN i ELSE 0 END FROM t ORDER BY i;
SELECT CASE f WHEN 'a' THEN 9 ELSE i END, CASE f WHEN toFixedString('a', 2) THEN 1 WHEN 'x' THEN 2 ELSE 0 END FROM t ORDER BY i;

-- Enums of different members are their numbers.
CREATE TABLE e (i UInt8, a Enum8('a' = 1, 'b' = 2), b Enum8('b' = 1, 'c' = 2, 'a' = 3), c Enum16('a' = 1, 'z' = 300), n Nullable(Enum8('q' = 1, 'a' = 2))) ENGINE = Memory;
INSERT INTO e VALUES (1, 'a', 'b', 'z', NULL), (2, 'b', 'a', 'a', 'a'), (3, 'a', 'a', 'a', 'q');
SELECT [a, b], [a, c], [a, n], [a, b, 'x'], map(a, a, b, c), if(a = 'a', a, b), coalesce(n, a), least(a, b), greatest(a, c) FROM e ORDER BY i;
SELECT a = b, a < b, [a] = [b], has([a], b), has([a], c), hasAny([a], [b]), arrayConcat([a], [c]), map(a, 5)[b] FROM e ORDER BY i;
SELECT a IN (b, c) FROM e ORDER BY i;
SELECT x FROM (SELECT a AS x FROM e UNION ALL SELECT n FROM e UNION ALL SELECT c FROM e) ORDER BY x;
SELECT l.a, r.c FROM e AS l JOIN e AS r ON l.a = r.c ORDER BY 1, 2;
SELECT a FROM (SELECT a FROM e) AS l FULL JOIN (SELECT b AS a FROM e) AS r USING a ORDER BY 1;
CREATE TABLE m1 (e Enum8('a' = 1, 'b' = 2)) ENGINE = MergeTree ORDER BY e;
CREATE TABLE m2 (e Enum16('b' = 1, 'c' = 300)) ENGINE = MergeTree ORDER BY e;
INSERT INTO m1 VALUES ('a'), ('b');
INSERT INTO m2 VALUES ('b'), ('c');
SELECT e FROM merge('^m[12]$') ORDER BY e;
SELECT e FROM merge('^m[12]$') WHERE e = 1;

-- No number is a UUID or an IPv6.
SELECT accurateCastOrNull(1, 'UUID'), accurateCastOrNull(1.5, 'IPv6'), accurateCastOrNull(toInt256(1), 'UUID'), toUUIDOrDefault(1), toIPv6OrDefault(1);

-- Blanks behind a name of CustomSeparated are a part of it.
SET format_custom_escaping_rule = 'CSV', format_custom_field_delimiter = ',';
SELECT * FROM format(CustomSeparatedIgnoreSpaces, 'a String, b String', ' a , b \nx,y\n');
SELECT * FROM format(CustomSeparatedIgnoreSpaces, 'a String, b String', ' a, b\nx,y\n');
SELECT * FROM format(CustomSeparatedIgnoreSpaces, 'a String, b String', ' "a" , "b" \nx,y\n');
SELECT * FROM format(CustomSeparated, 'a String, b String', 'a ,b\nx,y\n');
