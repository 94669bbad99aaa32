-- Keys of hashes that are columns, and Enums in subqueries of other Enums.
-- Each row has its key
SELECT sipHash64Keyed((number, number + 1), 'a'), hex(sipHash128Keyed((number, toUInt64(7)), number, 'b')), hex(sipHash128ReferenceKeyed((number, number), toString(number))) FROM numbers(3);
SELECT sipHash64Keyed((number, number + 1), range(number)), sipHash64Keyed((number, number + 1), (1, number)), sipHash64Keyed((number, number)), sipHash64Keyed((number, number), map(number, 1)) FROM numbers(4);
SELECT sipHash64Keyed((number, number), [[number], [], [1, 2]], [1, 2], nullIf(number, 1), [nullIf(number, 2)], toLowCardinality(toString(number))) FROM numbers(4);
SELECT sipHash64Keyed((number, 1), 'a') FROM numbers(2);
-- Enums meet by their numbers
CREATE TABLE t (e Enum8('a' = 1, 'b' = 2), n Nullable(Enum16('a' = 1, 'z' = 257))) ENGINE = Memory;
INSERT INTO t VALUES ('a', 'a'), ('b', NULL), ('b', 'z');
SELECT e FROM t WHERE e IN (SELECT CAST('a', 'Enum8(''a'' = 1, ''b'' = 2, ''c'' = 3)'));
SELECT e FROM t WHERE e NOT IN (SELECT CAST('a', 'Enum8(''a'' = 1)'));
SELECT e FROM t WHERE e IN (SELECT CAST('d', 'Enum16(''c'' = 1, ''d'' = 2)'));
SELECT e, e IN (SELECT n FROM t) AS found FROM t;
SELECT n, n IN (SELECT e FROM t) AS found, n NOT IN (SELECT e FROM t) AS missing FROM t;
SELECT e FROM t WHERE (e, 1) IN (SELECT n, 1 FROM t);
SELECT e FROM t WHERE e IN (SELECT CAST('a', 'Enum8(''a'' = 2, ''b'' = 1)'));
