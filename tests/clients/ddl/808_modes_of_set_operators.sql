-- Set operators of a table AS view() get their modes from the statement that makes it.
CREATE TABLE v AS view(SELECT 1 UNION SELECT 1 SETTINGS union_default_mode = 'ALL');
CREATE TABLE w AS view(SELECT 1 AS x FROM numbers(2) EXCEPT SELECT 2 SETTINGS except_default_mode = 'DISTINCT');
SHOW CREATE TABLE w;
SET union_default_mode = 'DISTINCT';
CREATE TABLE u AS view(SELECT 1 AS x UNION SELECT 1);
SET union_default_mode = 'ALL';
SHOW CREATE TABLE u;
SELECT * FROM view((SELECT 1) EXCEPT ALL (SELECT 2));
SELECT * FROM remote('127.0.0.1', view((SELECT 1) INTERSECT (SELECT 1)));
