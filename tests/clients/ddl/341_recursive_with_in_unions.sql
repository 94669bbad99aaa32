-- WITH RECURSIVE before the first query of a UNION holds for the others too.
-- unordered
WITH RECURSIVE steps AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM steps WHERE n < 4) SELECT toUInt64(0) AS total UNION ALL SELECT sum(n) FROM steps;
-- A table of the CTE's name is not read in its place.
CREATE TABLE steps (n UInt8) ENGINE = Memory;
INSERT INTO steps VALUES (1);
WITH RECURSIVE steps AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM steps WHERE n < 4) SELECT sum(n) FROM steps UNION ALL SELECT sum(n) FROM steps;
-- unordered
WITH RECURSIVE
    steps AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM steps WHERE n < 6),
    pairs AS (SELECT 2 AS m UNION ALL SELECT m + 2 FROM pairs WHERE m < 6)
SELECT n FROM steps EXCEPT SELECT m FROM pairs;
-- unordered
WITH RECURSIVE steps AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM steps WHERE n < 4)
SELECT number FROM numbers(12) EXCEPT (SELECT max(n) FROM steps UNION ALL SELECT sum(n) FROM steps);
CREATE VIEW all_steps AS WITH RECURSIVE steps AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM steps WHERE n < 4)
SELECT toUInt64(10) AS total INTERSECT SELECT sum(n) FROM steps;
SELECT * FROM all_steps;
-- Not for one that has a WITH of its own.
WITH RECURSIVE steps AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM steps WHERE n < 4)
SELECT number FROM numbers(12) INTERSECT WITH 0 AS more SELECT sum(n) + more FROM steps;
-- A CTE may read itself in the condition of a join alone.
WITH RECURSIVE found AS (
    SELECT 1 AS n UNION ALL SELECT 5 FROM (SELECT 1 AS k) AS a JOIN (SELECT 1 AS k) AS b ON a.k = b.k AND a.k IN (SELECT n FROM found)
) SELECT sum(n) FROM found;
-- SETTINGS behind an INTERSECT that ends a UNION are those of all its queries, unless a parenthesis closes them.
SELECT 1 FROM numbers(3) UNION ALL SELECT 1 FROM numbers(3) INTERSECT SELECT 1 FROM numbers(3) SETTINGS limit = 2;
SELECT 1 FROM numbers(3) UNION ALL SELECT 1 FROM numbers(3) INTERSECT SELECT 1 FROM numbers(3) SETTINGS offset = 4;
SELECT 1 FROM numbers(3) UNION ALL (SELECT 1 FROM numbers(3) INTERSECT SELECT 1 FROM numbers(3) SETTINGS limit = 2);
SELECT count() FROM (SELECT 1 FROM numbers(3) UNION ALL SELECT 1 FROM numbers(3) INTERSECT SELECT 1 FROM numbers(3) SETTINGS limit = 1);
-- unordered
SELECT b.n FROM numbers(1) AS a LEFT JOIN steps AS b ON a.number = b.n UNION ALL SELECT 7 INTERSECT SELECT 7 SETTINGS join_use_nulls = 1;
-- A later query with a WITH of its own gets the expressions of the first one's, but not its CTEs.
WITH 5 AS five, seven AS (SELECT 7 AS n) SELECT 6 AS n INTERSECT WITH 0 AS more SELECT n + more + five FROM steps;
WITH seven AS (SELECT 7 AS n) SELECT n FROM seven UNION ALL WITH 0 AS more SELECT n + more FROM seven;
