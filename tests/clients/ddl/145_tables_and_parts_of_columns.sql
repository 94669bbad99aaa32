CREATE TABLE a (k UInt8, t Tuple(p UInt8, q UInt8), x UInt8) ENGINE = Memory AS SELECT 1, (2, 3), 4;
CREATE TABLE b (k UInt8, p UInt8, x UInt8, r UInt8) ENGINE = Memory AS SELECT 1, 20, 40, 50;
CREATE TABLE d (k UInt8, x UInt8, z UInt8) ENGINE = Memory AS SELECT 1, 77, 78;
CREATE TABLE c (c Tuple(x UInt8), x UInt8, y UInt8) ENGINE = Memory AS SELECT tuple(1), 2, 3;
CREATE TABLE n (`n.x` UInt8, x UInt8) ENGINE = Memory AS SELECT 1, 2;
CREATE TABLE s (s String, size UInt8, m Map(String, UInt8), keys UInt8) ENGINE = MergeTree ORDER BY size AS SELECT 'abc', 9, map('a', 1), 9;

-- A part of a column comes before the column of a table of that name.
SELECT c.x, c.y, c.x + 1 FROM c;
SELECT c.c.x, c.c FROM c;
SELECT c.x FROM c AS z;
SELECT z.x FROM (SELECT c AS z, x FROM c) AS z;
WITH w AS (SELECT c AS w, x FROM c) SELECT w.x FROM w AS z;
SELECT c.x, c.y FROM c, d;
SELECT c.x, c.y FROM d, c, b;
SELECT c.x FROM c ARRAY JOIN [1] AS e;
SELECT s.size FROM s;
SELECT m.keys, m.size FROM s AS m;
SELECT n.x FROM n;
SELECT n.x FROM d, n;
SELECT t.x FROM (SELECT * FROM b JOIN d AS t ON 1) AS t;

-- Of two tables the left one is meant.
SELECT t.p, t.r FROM a, b AS t;
SELECT t.p FROM b AS t, a;
SELECT t.p FROM a JOIN b AS t USING k;
SELECT count() FROM a JOIN b AS t ON t.p = a.k + 1;
SELECT t.p FROM (SELECT (1, 2) AS t) AS u, b AS t;

-- The own name of a table with an alias leaves the names of columns as the alias does.
SELECT b.x, b.p FROM b AS u, b;

-- An alias that is another table's name.
-- ours: an alias that is the name of another table
SELECT * FROM b AS u, d AS b;
-- ours: an alias that is the name of another table
SELECT * FROM d AS b, b AS u;
SELECT * FROM b AS u JOIN b AS b ON u.k = b.k;
SELECT * FROM ddl.b AS u, d AS b;
SELECT b.x FROM (SELECT * FROM b) AS b, d;

-- The columns of a subquery go by their names.
SELECT * FROM (SELECT k, k FROM b UNION ALL SELECT 3, 4) ORDER BY 1;
WITH w AS (SELECT 1, 1 UNION ALL SELECT 3, 4) SELECT * FROM w ORDER BY 1;
SELECT * FROM (SELECT k, k FROM b UNION ALL SELECT 3, 4) AS u (e, f) ORDER BY 1;
SELECT * FROM (SELECT 3, 4 UNION ALL SELECT 1, 1) ORDER BY 1;
SELECT 1, 1 WHERE 0 UNION ALL SELECT 3, 4;
SELECT * FROM (SELECT k FROM b) PASTE JOIN (SELECT x AS k FROM d);
SELECT * FROM (SELECT k, k FROM b) PASTE JOIN (SELECT x FROM d);
WITH w AS (SELECT k FROM b) SELECT * FROM w PASTE JOIN (SELECT k FROM d);
SELECT * FROM (SELECT k FROM b) PASTE JOIN (SELECT x AS k FROM d) AS u;
SELECT * FROM (SELECT k FROM b) PASTE JOIN (SELECT x AS k FROM d) SETTINGS joined_subquery_requires_alias = 0;

-- Words that may be names.
SELECT sum(ALL -1), sum(ALL [1][1]), abs(all + 1) FROM (SELECT 5 AS all);
SELECT abs(all), plus(all, 1), abs(`all` - 1), abs(1 - all) FROM (SELECT 5 AS all);
SELECT LOCAL.x FROM b LOCAL JOIN d ON b.k = d.k;
SELECT * FROM b AS u LOCAL JOIN d ON u.k = d.k;
SELECT e FROM b ARRAY JOIN [1, 2] e;
