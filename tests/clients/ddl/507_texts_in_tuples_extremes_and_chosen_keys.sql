CREATE TABLE t (e Enum8('a' = 2, 'b' = 1), k UInt8) ENGINE = Memory;
INSERT INTO t VALUES ('a', 0);
-- No order holds by a constant that is no value of the type.
SELECT (e, 1) < ('zz', 2) AS a, (e, 1) <= ('zz', 2) AS b, ('zz', 2) > (e, 1) AS c, (1, e) <= (2, 'zz') AS d, (1, e) >= (1, 'A') AS f FROM t;
SELECT (e, 1) <= (toFixedString('b', 3), 1) AS a, materialize((e, 1)) < ('zz', 1) AS b, (k, 1) < ('300', 2) AS c, (nullIf(e, 'a'), 1) <= ('zz', 1) AS d FROM t;
-- A text in a tuple that is no constant is compared with the name.
SELECT (e, 1) < ('b', 1) AS by_number, (e, 1) < ('b', k) AS by_name, (e, 1) < ('zz', k) AS other FROM t;
SELECT if(number = 1, NULL, (number + 1, (5 - number, 'a'))) AS t FROM numbers(3) SETTINGS extremes = 1;
SELECT if(number >= 0, NULL, (number, 5)) AS t FROM numbers(2) SETTINGS extremes = 1;
SELECT sumMapFilteredDistinct([toDecimal32(2, 1)])([toDecimal32(2, 2)], [1]) AS a, sumMapFilteredOrDefaultIf([toDecimal32(2, 1)])([toDecimal32(2, 2)], [1], 1) AS b;
SELECT groupArrayInsertAtDistinct(2)(toDecimal32(1, 2), 1) AS a;
SELECT sumMapFiltered([0.1, 0.5])([toFloat32(0.1), toFloat32(0.5)], [1, 2]) AS a, sumMapFiltered([1])([toIPv4('0.0.0.1')], [1]) AS b, sumMapFiltered([toDecimal64(2, 2)])([toDecimal32(2, 2)], [1]) AS c;
