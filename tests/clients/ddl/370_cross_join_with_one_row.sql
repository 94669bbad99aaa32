-- Of a cross join with one row that row is kept, on whichever side it is written; the rows come in the order of the other table.
CREATE TABLE t (id UInt32, s String) ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, toString(number * 7) FROM numbers(5);
SELECT groupArray((id, s, x)) FROM t CROSS JOIN (SELECT 1 AS x) AS q;
SELECT groupArray((id, s, total)) FROM t, (SELECT sum(id) AS total FROM t) AS q;
SELECT groupArray((id, s, total)) FROM (SELECT sum(number) AS total FROM numbers(3)) AS q, t;
SELECT groupArray((id, total)) FROM (SELECT id FROM t ORDER BY s DESC LIMIT 4) AS a, (SELECT max(s) AS total FROM t) AS q;
SELECT * FROM t, (SELECT sum(id) AS total FROM t WHERE id > 9) AS q ORDER BY id;
SELECT count() FROM t, (SELECT sum(id) AS total FROM t WHERE id > 9) AS q SETTINGS empty_result_for_aggregation_by_empty_set = 1;
SELECT * FROM (SELECT * FROM t WHERE id > 9) AS a, (SELECT 1 AS x) AS q;
