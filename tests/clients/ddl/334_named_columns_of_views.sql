-- The names behind a view's own are the aliases of each query of its UNION.
CREATE VIEW two (a, b) AS SELECT 1, 'x' UNION ALL SELECT 300, 'y';
SELECT * FROM two ORDER BY a;
CREATE VIEW nested (a, b) AS SELECT 1 AS x, 2 UNION ALL (SELECT 3, 4 UNION DISTINCT SELECT 5, 6) EXCEPT SELECT 5, 6;
SELECT b, a FROM nested ORDER BY a;
CREATE VIEW common (a) AS SELECT number FROM numbers(5) INTERSECT SELECT number * 2 FROM numbers(5);
SELECT a FROM common ORDER BY a;
CREATE VIEW wrong (a, b) AS SELECT 1;
CREATE VIEW wrong (a, b) AS SELECT 1, 2 UNION ALL SELECT 3;
CREATE VIEW wrong (a, b) AS SELECT * FROM two;
CREATE VIEW wrong (a, b) AS SELECT 1, 2 UNION ALL SELECT * FROM two;
-- The rows of an INSERT have no FINAL.
CREATE TABLE r (k UInt32) ENGINE = ReplacingMergeTree ORDER BY k;
CREATE MATERIALIZED VIEW wrong ENGINE = Memory AS SELECT k FROM r FINAL;
