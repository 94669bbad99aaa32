CREATE TABLE t (k UInt64, n Nullable(UInt64), none Nullable(UInt64)) ENGINE = Memory;
INSERT INTO t VALUES (0, 5, NULL), (1, NULL, NULL), (2, 7, NULL);
SELECT sumCountIfOrNull(k, k > 10) AS a, sumCountIfOrNull(n, k > 10) AS b, sumCountIfOrNull(k, n > 10) AS c, sumCountIfOrNull(n, k > 1) AS d FROM t;
SELECT sumCountArgMin(n, k) AS a, sumCountArgMax(k, n) AS b, sumCountArgMin(none, k) AS c, sumCountArgMinIf(n, k, 0) AS d FROM t;
SELECT sumCountIfOrDefault(n, k > 10) AS a, sumCountIfOrDefault(none, k > 10) AS b, sumCountIfOrDefault(k, n > 10) AS c, sumCountOrDefaultIf(n, k > 10) AS d FROM t;
SELECT sumCount(none) AS a, sumCountIf(none, 1) AS b, sumCountOrDefault(none) AS c, sumCountDistinct(none) AS d, sumCountDistinctOrDefault(none) AS e, sumCountIfDistinct(none, 1) AS f FROM t;
SELECT sumCountArray([none]) AS a, sumCountForEach([n]) AS b, sumCountResample(0, 2, 1)(n, k) AS c, sumCountMap(map(1, n)) AS d FROM t;
