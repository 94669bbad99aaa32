-- A part of a key that is an ALIAS column leaves the other keys of its expression apart.
CREATE TABLE t (a UInt8, b ALIAS a, c ALIAS a + 1, m Map(String, UInt8), n ALIAS m, r Array(UInt8), q ALIAS r) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES (1, {'k': 5}, [1, 2]);
SELECT a + 10 * b + 100 * n['k'] AS x FROM t GROUP BY ROLLUP(n, a, b) ORDER BY x;
SELECT (a, b, length(q)) AS x FROM t GROUP BY ROLLUP(q, b, a) ORDER BY x;
SELECT (a + 1, c, n['k']) AS x FROM t GROUP BY ROLLUP(n, a, c) ORDER BY x;
SELECT (a, b, mapKeys(n), mapContains(n, 'k')) AS x FROM t GROUP BY CUBE(n, a, b) ORDER BY x;
SELECT a, b, count() FROM t GROUP BY ROLLUP(n, a, b) HAVING a > b AND n['k'] = 5;
