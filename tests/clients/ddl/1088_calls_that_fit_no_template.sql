-- Beside them whole numbers in VALUES are as narrow as in a SELECT.
CREATE FUNCTION one_more_in_values AS x -> x + 1;
CREATE TABLE t (k UInt8, x UInt64) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, one_more_in_values(bitNot(1))), (2, cityHash64('a', -1, one_more_in_values(1)));
INSERT INTO t VALUES (3, bitNot(1) BETWEEN 1 AND 300), (4, bitNot(1) NOT BETWEEN 1 AND 300);
INSERT INTO t VALUES (5, cityHash64(trim(LEADING 'a' FROM 'ab'), -1)), (6, cityHash64(trimBoth('aba', 'a'), -1));
INSERT INTO t VALUES (7, cityHash64(trim('b'), -1));
SELECT * FROM t ORDER BY k;
DROP FUNCTION one_more_in_values;
