-- The SETTINGS of each query of INSERT … SELECT hold for all that says nothing else. The first clause with a name counts.

CREATE TABLE i (c String, n UInt64) ENGINE = Memory;
INSERT INTO i (SELECT 'a1', getSetting('max_rows_in_set') SETTINGS max_rows_in_set = 11) UNION ALL (SELECT 'a2', getSetting('max_rows_in_set') SETTINGS max_rows_in_set = 12) UNION ALL (SELECT 'a3', getSetting('max_rows_in_set'));
INSERT INTO i (SELECT 'b1', getSetting('max_rows_in_set') SETTINGS max_rows_in_set = 11) UNION ALL (SELECT 'b2', getSetting('max_rows_in_set')) UNION ALL SELECT 'b3', getSetting('max_rows_in_set') SETTINGS max_rows_in_set = 13;
INSERT INTO i SETTINGS max_rows_in_set = 20 (SELECT 'c1', getSetting('max_rows_in_set')) UNION ALL SELECT 'c2', getSetting('max_rows_in_set') SETTINGS max_rows_in_set = 21;
INSERT INTO i SELECT 'd1', getSetting('max_rows_in_set') UNION ALL (SELECT 'd2', getSetting('max_rows_in_set') SETTINGS max_rows_in_set = 5 UNION ALL SELECT 'd3', getSetting('max_rows_in_set'));
INSERT INTO i (SELECT 'e1', getSetting('max_rows_in_set') SETTINGS max_rows_in_set = 5 UNION ALL SELECT 'e2', getSetting('max_rows_in_set')) UNION ALL SELECT 'e3', getSetting('max_rows_in_set');
INSERT INTO i (SELECT 'h1', getSetting('max_rows_in_set') SETTINGS max_rows_in_set = 5) EXCEPT SELECT 'x', 1 UNION ALL SELECT 'h2', getSetting('max_rows_in_set');
INSERT INTO i (SELECT 'i', getSetting('max_rows_in_set')) EXCEPT (SELECT 'x', 1 SETTINGS max_rows_in_set = 5) EXCEPT SELECT 'y', 1;
INSERT INTO i (SELECT 'j1', getSetting('max_rows_in_set') SETTINGS max_rows_in_set = 5) UNION DISTINCT SELECT 'j2', getSetting('max_rows_in_set');
INSERT INTO i (SELECT 'k1', getSetting('max_rows_in_set') SETTINGS max_rows_in_set = DEFAULT) UNION ALL SELECT 'k2', getSetting('max_rows_in_set') UNION ALL SELECT 'k3', 0 SETTINGS max_rows_in_set = 5;
SELECT c, groupArray(n) FROM i GROUP BY c ORDER BY c;
CREATE TABLE e (n UInt64 DEFAULT 7) ENGINE = Memory;
INSERT INTO e SETTINGS insert_null_as_default = 1 SELECT NULL SETTINGS insert_null_as_default = 0;
INSERT INTO e (SELECT number FROM numbers(5) SETTINGS limit = 2) UNION ALL SELECT number + 10 FROM numbers(3);
INSERT INTO e SELECT 20 SETTINGS join_use_nulls = 1 UNION ALL SELECT 21 + isNull(b.y) FROM (SELECT 1 AS x) AS a LEFT JOIN (SELECT 2 AS y) AS b ON a.x = b.y;
SELECT n FROM e ORDER BY n;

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
-- ours: of a part of the statement
INSERT INTO e SETTINGS max_rows_to_read = 100 SELECT number FROM numbers(5) SETTINGS max_rows_to_read = 1000;
