-- Aliases that are given and used inside of a column's expression, and in the commands that change rows.
SET mutations_sync = 2;
CREATE TABLE a (v Int32, n Int32, d Int64 DEFAULT (v + 1 AS t) * t, m MATERIALIZED u * (n + 1 AS u), e ALIAS (v + 2 AS w) * w) ENGINE = MergeTree ORDER BY v;
INSERT INTO a (v, n) VALUES (1, 10), (2, 20);
SELECT v, d, m, e FROM a ORDER BY v;
SHOW CREATE TABLE a;
ALTER TABLE a ADD COLUMN g Int64 DEFAULT (v + 5 AS q) * q;
SELECT v, g FROM a ORDER BY v;
ALTER TABLE a MATERIALIZE COLUMN g;
ALTER TABLE a UPDATE n = 3 WHERE v = 1;
ALTER TABLE a MATERIALIZE COLUMN m;
SELECT v, m, g FROM a ORDER BY v;

-- An alias hides a column, but not inside of its own expression.
CREATE TABLE b (v Int32, w Int32, d Int64 DEFAULT (v + 1 AS w) * w) ENGINE = MergeTree ORDER BY v;
INSERT INTO b (v, w) VALUES (1, 10);
SELECT * FROM b;
CREATE TABLE own (v Int32, d Int64 DEFAULT (v + 1 AS v) * v) ENGINE = MergeTree ORDER BY v;
INSERT INTO own (v) VALUES (1);
SELECT * FROM own;

-- Aliases that name each other, in lambdas, and of random values.
CREATE TABLE c (v Int32, d DEFAULT (v + 1 AS t) * (t + 1 AS u) * u, a DEFAULT arrayMap(x -> (x + 1 AS y) * y, [v]), r DEFAULT (rand() AS z) - z, s DEFAULT ((v, 2) AS p).1 + p.2) ENGINE = MergeTree ORDER BY v;
INSERT INTO c (v) VALUES (1);
SELECT * FROM c;
CREATE TABLE unknown (v Int32, d Int64 DEFAULT (v + 1 AS t) * u) ENGINE = MergeTree ORDER BY v;

CREATE TABLE m (v Int32, w Int32, x Int32) ENGINE = MergeTree ORDER BY v;
INSERT INTO m (v) VALUES (0), (1), (2), (3), (4);
ALTER TABLE m UPDATE w = (v + 1 AS t) * t WHERE (v + 2 AS u) * u > 4;
SELECT * FROM m ORDER BY v;
ALTER TABLE m UPDATE w = t WHERE (v + 2 AS t) * t > 4;
SELECT * FROM m ORDER BY v;
ALTER TABLE m UPDATE w = (v + 7 AS t), x = t * 2 WHERE v > 1;
SELECT * FROM m ORDER BY v;
ALTER TABLE m DELETE WHERE (v + 1 AS t) * t = 4;
DELETE FROM m WHERE (v + 1 AS t) * t = 9;
SELECT * FROM m ORDER BY v;

CREATE FUNCTION of_two_aliases AS (v) -> (v + 1 AS t) * (t + 1 AS u) * u;
SELECT of_two_aliases(1);
DROP FUNCTION of_two_aliases;
