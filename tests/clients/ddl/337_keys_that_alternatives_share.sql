-- An equality that all alternatives of an OR have is a key of the join.
CREATE TABLE a (k Nullable(Int32), j Int32, x Int32) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE b (k Nullable(Int64), j Int32, y Int32, s String) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO a VALUES (1, 1, 1), (1, 2, 2), (2, 1, 1), (3, 1, 2), (4, 4, 4), (NULL, 1, 1);
INSERT INTO b VALUES (1, 1, 2, '1'), (1, 2, 1, '2'), (2, 2, 2, '2'), (2, 1, 1, '1'), (3, 3, 3, ''), (5, 5, 1, ''), (NULL, 1, 1, '');
SET query_plan_join_swap_table = 0;

-- Of ON: the partner is the first row that meets any alternative.
SELECT * FROM a ANY LEFT JOIN b ON (a.k = b.k AND y = 1) OR (a.k = b.k AND y = 2) ORDER BY ALL;
SELECT * FROM a SEMI LEFT JOIN b ON (a.k = b.k AND y = 1) OR (y = 2 AND a.k = b.k) ORDER BY ALL;
SELECT * FROM a ANY LEFT JOIN b ON (a.k = b.k AND y = 1) OR a.k = b.k ORDER BY ALL;
SELECT * FROM a ANY INNER JOIN b ON (a.k = b.k AND y = 1) OR (a.k = b.k AND y = 2) ORDER BY ALL;
SELECT * FROM a ANY RIGHT JOIN b ON (a.k = b.k AND x = 2) OR (a.k = b.k AND x = 1) ORDER BY ALL;
SELECT * FROM a SEMI RIGHT JOIN b ON (a.k = b.k AND x = 2) OR (a.k = b.k AND x = 1) ORDER BY ALL;
SELECT * FROM a ASOF JOIN b ON (a.k = b.k AND x >= y AND y = 1) OR (a.k = b.k AND x >= y AND y = 2) ORDER BY ALL;
-- Those that differ in what they ask of both tables stay alternatives.
SELECT * FROM a ANY LEFT JOIN b ON (a.k = b.k AND a.j = b.j) OR (a.k = b.k AND y = 2) ORDER BY ALL;
SELECT * FROM a ANY LEFT JOIN b ON (a.k = b.k AND y = 1) OR (a.k = b.k AND x = 2) ORDER BY ALL;
SELECT * FROM a ANY LEFT JOIN b ON (a.k = b.k AND a.j = b.j) OR (a.k = b.k AND x = y) ORDER BY ALL;

-- Of WHERE.
SELECT * FROM a, b WHERE (a.k = b.k AND y = 1) OR (a.k = b.k AND x = 2) ORDER BY ALL;
SELECT * FROM a, b WHERE (a.k = b.k AND y = 1) OR (a.k = b.k AND x = 2) OR y = 3 ORDER BY ALL;
SELECT * FROM a, b WHERE NOT ((a.k = b.k AND y = 1) OR (a.k = b.k AND x = 2)) ORDER BY ALL;
SELECT * FROM a LEFT JOIN b ON a.k = b.k WHERE (y = 0 AND x = 4) OR (y = 0 AND x = 1) ORDER BY ALL;

-- Of correlated subqueries.
SELECT *, (SELECT count() FROM b WHERE (b.k = a.k AND y = 1) OR (b.k = a.k AND y = 2)) FROM a ORDER BY k, j;
SELECT *, (SELECT y FROM b WHERE (b.k = a.k AND y = 1) OR (b.k = a.k AND y = 2)) FROM a ORDER BY k, j;
SELECT *, (SELECT sum(y) FROM b WHERE b.k = a.k AND y <= a.x) FROM a ORDER BY k, j;
SELECT * FROM a WHERE NOT EXISTS (SELECT 1 FROM b WHERE (b.k = a.k AND y < a.x) OR (b.k = a.k AND y = 3)) ORDER BY ALL;

-- Tables of whose rows there are too many pairs to look at each.
CREATE TABLE many (k UInt32, v UInt32) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO many SELECT number, number % 7 FROM numbers(90000);
SELECT count() FROM many AS l, many AS m, many AS r WHERE ((l.k = r.k AND l.v = 1) OR (l.k = r.k AND r.v = 2)) AND ((m.k = r.k AND m.v < 2) OR (m.k = r.k AND l.v > 5));
SELECT count() FROM many AS l WHERE EXISTS (SELECT 1 FROM many AS r WHERE (r.k = l.k AND r.v = 1) OR (r.k = l.k AND r.v = 2));
SELECT count() FROM many AS l WHERE (SELECT count() FROM many AS r WHERE (r.k = l.k AND r.v = 1) OR (r.k = l.k AND r.v = 2)) > 0;
SELECT count() FROM many AS l WHERE (SELECT sum(r.v) FROM many AS r WHERE r.k = l.k AND r.v <= l.v) > 3;
