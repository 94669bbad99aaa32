-- What the fuzzer of SQL found to be written in one way, and in another when that was read.
SELECT formatQuerySingleLine('SELECT [(1,)].1, [x].1, array(x).1, ([x]).1, (x[1]).1, (SELECT 1).1, ((SELECT 1)).1');
SELECT formatQuerySingleLine('SELECT f() OVER (ORDER BY x % y).1, 1 + (f() OVER (ORDER BY x % y)), 1 + f() OVER (ORDER BY x % y)');
SELECT formatQuerySingleLine('SHOW CREATE SETTINGS'), formatQuerySingleLine('SHOW CREATE TABLE SETTINGS'), formatQuerySingleLine('SHOW CREATE VIEW format FORMAT TSV');
SELECT formatQuerySingleLine('CREATE TABLE t (a tinyint() signed, b tinyint(1) signed, c tinyint signed, d JSON(`a b`.c UInt8))');
SELECT formatQuery('SELECT * FROM t SAMPLE 25 AS u');
SELECT formatQuery('ALTER TABLE t MODIFY COLUMN c NOT() NULL');
SELECT formatQuery('INSERT INTO t (-nan) VALUES');
SELECT formatQuery('INSERT INTO t (a, b + 1) VALUES');
SELECT formatQuery('SELECT 1 GROUP BY GROUPING SETS ((a, b))'), formatQuery('SELECT 1 GROUP BY GROUPING SETS ((), ())'), formatQuery('SELECT 1 GROUP BY GROUPING SETS (())');
