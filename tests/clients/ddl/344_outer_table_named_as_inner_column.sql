-- `o.k` in a subquery is of the table `o` around it, although the subquery's table has a column `o`.
CREATE TABLE heads (k Int32) ENGINE = Memory;
CREATE TABLE lines (k Int32, o String, t Tuple(k Int32)) ENGINE = Memory;
INSERT INTO heads VALUES (1), (2), (3);
INSERT INTO lines VALUES (1, 'a', (2)), (3, 'b', (3));
SELECT k FROM heads AS o WHERE EXISTS (SELECT 1 FROM lines AS l WHERE l.k = o.k) ORDER BY k;
SELECT k, (SELECT max(l.o) FROM lines AS l WHERE l.k = o.k) AS last FROM heads AS o WHERE k != 2 ORDER BY k;
-- A part that the column has comes first.
SELECT k FROM heads AS t WHERE EXISTS (SELECT 1 FROM lines AS l WHERE l.k = t.k) ORDER BY k;
SELECT k FROM heads AS o WHERE EXISTS (SELECT 1 FROM lines AS l WHERE l.k = o.none);
SELECT k FROM lines WHERE k IN (SELECT o.none FROM lines);
