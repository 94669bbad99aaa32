-- A branch that a constant never takes has no part in the call where its types are wrong. Keys are used by the one that it takes.

CREATE TABLE t (k Int16, d Date, a Array(UInt8)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, '2020-01-01', [1]), (2, '2020-01-02', []);
SELECT if(1, 5, k = ['x']) FROM t;
SELECT if(1, 5, a = ['x']) FROM t;
SELECT if(1, 5, k = ('x', 'y')) FROM t;
SELECT if(1, 5, (k, k) = ('x', 'y', 'z')) FROM t;
SELECT if(1, 5, (k, k) = ('x', [1])) FROM t;
SELECT if(1, 5, k = map('x', 1)) FROM t;
SELECT if(1, 5, dateDiff(1, d, d)) FROM t;
SELECT k FROM t WHERE if('all' = 'all', k = 1, k = 'all') SETTINGS force_primary_key = 1;
SELECT k FROM t WHERE if(0, k = 1, k = 2) SETTINGS force_primary_key = 1;
SELECT k FROM t WHERE if(0, k = 1, empty(a)) SETTINGS force_primary_key = 1;
SELECT d, count() FROM t GROUP BY d HAVING if('all' = 'all', 1, k = 'all') ORDER BY d;
SELECT t.k FROM t JOIN t AS w ON if('all' = 'all', t.k = w.k, w.k = 'all') ORDER BY 1;
SELECT count() FROM (SELECT if(1, 1, arrayJoin(arrayFilter(x -> x = 'a', [toString(k), 'a'])) = 'b' AND k = 'x') FROM t);
