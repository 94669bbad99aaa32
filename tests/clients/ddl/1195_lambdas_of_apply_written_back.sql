-- Behind the first item of a list the lambda of APPLY has parentheses.
SELECT formatQuery('SELECT * APPLY (x -> x + 1), t.* APPLY (x -> x) APPLY toString, COLUMNS(\'a\') APPLY (x -> x, \'p\') FROM t') AS q;
SELECT formatQuerySingleLine('SELECT a, f(* APPLY (x -> x)), f(a, * APPLY (x -> x)), [b, * APPLY (x -> x)], (* APPLY x -> x) FROM t ORDER BY a, * APPLY (x -> x)') AS q;
SELECT formatQuerySingleLine('SELECT a, * APPLY (lambda(tuple(x), x))') AS q;
CREATE TABLE t (a UInt8) ENGINE = Memory;
INSERT INTO t VALUES (1);
CREATE VIEW v AS SELECT a, * APPLY (x -> x + 1) APPLY toString FROM t;
SHOW CREATE v;
SELECT * FROM v;
