-- What DataFusion's rules and operators would get wrong in plans with joins and unions.
CREATE TABLE t (a Int64, b Int64, c Int64, d Int64) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO t SELECT number * 5 % 7, number * 10, number * 100, number FROM numbers(7);

-- What is computed stays behind the sort and the filter that it stands behind.
SELECT a, rowNumberInAllBlocks() + b + c FROM (SELECT a, b, c FROM t LEFT JOIN (SELECT toInt64(1) AS k) AS u ON a = k ORDER BY a LIMIT 4);
-- unordered
SELECT a, p + q FROM (SELECT a, intDiv(b, a) AS p, c + d AS q FROM t WHERE a != 0 ORDER BY a) UNION ALL SELECT 1, 1;

-- Keys of groups with an empty tuple in them.
SELECT (a % 2, tuple()) AS k, count() FROM t GROUP BY k ORDER BY 2;
SELECT DISTINCT tuple(materialize(tuple())) FROM t;

-- A join without keys reads its kept side once, also where that has no memory.
SELECT count() FROM numbers(300) AS x
JOIN (SELECT max(p.number) AS n FROM numbers(2000000) AS p JOIN numbers(2000000) AS q ON p.number = q.number) AS y ON x.number + y.n = 7
SETTINGS max_memory_usage = 10000000;

-- No room is taken for all the keys that a limit allows.
SELECT DISTINCT a FROM (SELECT a FROM t UNION ALL SELECT d FROM t) ORDER BY a DESC LIMIT 3;
SELECT DISTINCT a FROM (SELECT a FROM t UNION ALL SELECT d FROM t) ORDER BY a LIMIT 1000000000000;
SELECT a FROM (SELECT a FROM t UNION ALL SELECT d FROM t) GROUP BY a ORDER BY a LIMIT 2, 18446744073709551615;
