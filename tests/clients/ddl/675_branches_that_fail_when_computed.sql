-- A branch that a constant never takes has a part in the name and type of the call, although it would fail for any row.

CREATE TABLE t (k Int16, d Date) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, '2020-01-01');
SELECT if(true, 1, nullIf(k, 'red')), if(true, 1, k = 'red'), if(0, 'red' < d, -1) FROM t;
SELECT if('all' = 'all', true, k = 'all') FROM t;
SELECT k FROM t WHERE if('all' = 'all', 1, k = 'all');
SELECT if(true, 1, dateDiff('x', d, d)), if(true, 1, age('x', d, toDate('2021-01-01'))) FROM t;
SELECT if(1, 1, if(k = 'x', 300, 2)), if(1, 1, (k, k) = (1, 'x')), if(1, 1, CASE k WHEN 'x' THEN 300 ELSE 1 END) FROM t;
-- These have no type.
SELECT if(true, 1, 1 = 'x') FROM t;
SELECT if(true, 2, k = 'x' AND nothing) FROM t;
SELECT if(true, 3, dateDiff('x', toDate(1), toDate(2))) FROM t;
SELECT if(true, 1, k = 'x' AS e), e FROM t;
SELECT if(false, 1, k = 'x') FROM t;
CREATE VIEW v AS SELECT if(true, 1, nullIf(k, 'red')) FROM t;
SELECT * FROM v;
