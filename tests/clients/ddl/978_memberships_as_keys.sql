-- IN of a LowCardinality is one itself, and a key also where AND or OR has it.
CREATE TABLE l (lc LowCardinality(String), ln LowCardinality(Nullable(String)), n UInt8) ENGINE = MergeTree ORDER BY n;
INSERT INTO l VALUES ('a', 'a', 1), ('b', NULL, 2), ('a', 'c', 3);
SELECT lc IN ('a') AS k, count() AS c FROM l GROUP BY k HAVING k AND c > 0;
SELECT lc IN ('a') AS k, if(k AND count() > 0, 'page', 'ok'), k OR count() > 1, k AND 1, k AND k FROM l GROUP BY k ORDER BY k;
SELECT ln NOT IN ('a') AS k, k AND count() > 0, k OR count() > 1 FROM l GROUP BY k ORDER BY k;
SELECT lower(lc) IN (SELECT 'a') AS k, arrayMap(x -> k AND x, [0, 1]), sum(count()) OVER (PARTITION BY k OR count() > 5) FROM l GROUP BY k ORDER BY k AND count() > 0;
SELECT lc IN ('a') AS k, k AND count() > 0 AS both, count() FROM l GROUP BY k WITH ROLLUP ORDER BY ALL;
SELECT lc IN ('a') AS k, k AND count() > 0 AS both, count() FROM l GROUP BY k WITH ROLLUP ORDER BY ALL SETTINGS group_by_use_nulls = 1;
SELECT lc IN ('a') AS k, k AND count() > 0 FROM l GROUP BY k WITH TOTALS ORDER BY k;
SELECT lc IN ('a') AS k, k AND count() > 0 FROM l GROUP BY ALL ORDER BY k;
SELECT lc IN ('a') AS k, k AND n > 1 AS j, count() FROM l GROUP BY k, n ORDER BY ALL;
SELECT lc IN ('a') AND n > 1 AS k, k AND count() > 0, k OR count() > 1 FROM l GROUP BY k ORDER BY k;
SELECT lc IN ('b') AND count() > 0 FROM l GROUP BY lc IN ('a');
