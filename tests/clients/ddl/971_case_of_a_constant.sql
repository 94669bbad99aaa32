-- CASE runs over a dictionary wherever its only column stands, as when a dashboard's variable chooses what to group by.
CREATE TABLE t (s LowCardinality(String), o LowCardinality(Nullable(String)), p String) ENGINE = Memory;
INSERT INTO t VALUES ('a', NULL, 'p'), ('b', 'a', 'q');
SELECT CASE 'service' WHEN 'service' THEN s ELSE 'all' END AS k, count() FROM t GROUP BY k ORDER BY k;
SELECT CASE 'b' WHEN 'a' THEN s ELSE 'x' END, CASE 'b' WHEN 'a' THEN 'x' ELSE s END, CASE 1 WHEN 1 THEN o WHEN 2 THEN 'z' END FROM t ORDER BY p;
SELECT CASE 'a' WHEN o THEN 1 ELSE 2 END, CASE 'a' WHEN s THEN [1] ELSE [2] END, CASE NULL WHEN 'a' THEN s ELSE '' END FROM t ORDER BY p;
SELECT CASE 1 WHEN 1 THEN s WHEN 2 THEN s ELSE '' END, CASE 1 WHEN 1 THEN s ELSE p END, CASE s WHEN 'a' THEN s ELSE '' END FROM t ORDER BY p;
