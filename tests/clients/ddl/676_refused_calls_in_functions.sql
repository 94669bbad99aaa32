-- What a query may not call, it may not by way of CREATE FUNCTION.

CREATE FUNCTION split_676 AS (by, text) -> splitByChar(by, text);
CREATE FUNCTION digits_676 AS x -> hex(x);
CREATE FUNCTION outer_676 AS x -> digits_676(x);
CREATE FUNCTION value_676 AS (m, k) -> m[k];
SELECT split_676(',', 'a,b'), outer_676(10), value_676(map(1, 2), 1);
SELECT split_676(materialize(','), 'a,b');
SELECT outer_676(toDate32('2020-01-01'));
SELECT arrayMap(digits_676, [toDate32('2020-01-01')]);
SELECT value_676(map(1.5, 2), 1.5);
CREATE VIEW v AS SELECT outer_676(toDate32('2020-01-01'));
CREATE TABLE t (d Date32, s String DEFAULT digits_676(d)) ENGINE = Memory;
DROP FUNCTION split_676;
DROP FUNCTION outer_676;
DROP FUNCTION digits_676;
DROP FUNCTION value_676;
