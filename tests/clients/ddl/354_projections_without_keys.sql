-- A projection without ORDER BY has to aggregate, wherever its text names the aggregate function.
CREATE TABLE named (a UInt64, s String, PROJECTION p (WITH sum(a) AS x SELECT x)) ENGINE = MergeTree ORDER BY a;
CREATE TABLE applied (a UInt64, s String, PROJECTION p (SELECT * APPLY max)) ENGINE = MergeTree ORDER BY a;
CREATE TABLE counted (a UInt64, s String, PROJECTION p (SELECT count()), PROJECTION q (SELECT a ORDER BY s)) ENGINE = MergeTree ORDER BY a;
ALTER TABLE counted ADD PROJECTION r (SELECT s GROUP BY s);
SELECT table, name, type FROM system.projections WHERE database = currentDatabase() ORDER BY table, name;

ALTER TABLE counted ADD PROJECTION plain (SELECT a, s);
ALTER TABLE counted ADD PROJECTION unused (WITH sum(a) AS x SELECT a);
