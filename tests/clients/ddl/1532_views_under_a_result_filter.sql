-- ClickHouse applies additional_result_filter to the rows of a plain view too.
CREATE TABLE t (x UInt64) ENGINE = MergeTree ORDER BY x;
INSERT INTO t SELECT * FROM numbers(5);
CREATE VIEW v AS SELECT x FROM t;
CREATE VIEW given AS SELECT x FROM t WHERE x < {n:UInt8};
CREATE VIEW own AS SELECT x FROM t SETTINGS additional_result_filter = 'x != 1';
CREATE MATERIALIZED VIEW kept ENGINE = Memory POPULATE AS SELECT x FROM t;
SELECT sum(x) FROM own;
SELECT sum(x) AS x FROM (SELECT x FROM t) SETTINGS additional_result_filter = 'x != 1';
SELECT sum(x) AS x FROM kept SETTINGS additional_result_filter = 'x != 1';
-- ours: a view under additional_result_filter
SELECT sum(x) AS x FROM v SETTINGS additional_result_filter = 'x != 1';
-- ours: a view under additional_result_filter
SELECT sum(x) FROM (SELECT x FROM v SETTINGS additional_result_filter = 'x != 1');
-- ours: a view under additional_result_filter
SELECT sum(t.x) AS x FROM t WHERE t.x IN v SETTINGS additional_result_filter = 'x != 1';
-- ours: a view under additional_result_filter
SELECT sum(x) AS x FROM given(n = 3) SETTINGS additional_result_filter = 'x != 1';
-- ours: a view under additional_result_filter
SELECT sum(x) AS x FROM view(SELECT x FROM t) SETTINGS additional_result_filter = 'x != 1';
-- ours: a view under additional_result_filter
SELECT sum(x) AS x FROM merge('^v$') SETTINGS additional_result_filter = 'x != 1';
-- ours: a view under additional_result_filter
SELECT table_name FROM information_schema.tables LIMIT 1 SETTINGS additional_result_filter = 'table_name != \'\'';
