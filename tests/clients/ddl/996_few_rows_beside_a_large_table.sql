-- A few rows are read first, and the other table keeps only rows with their keys.
SET merge_tree_min_rows_for_concurrent_read = 20, query_plan_join_swap_table = 0;
CREATE TABLE few (id UInt8, k Int32, n Nullable(UInt16), s String, l LowCardinality(String), t UInt32) ENGINE = MergeTree ORDER BY id;
CREATE TABLE many (id UInt16, k UInt32, n Nullable(UInt16), s String, l LowCardinality(Nullable(String)), t UInt32) ENGINE = MergeTree ORDER BY id;
INSERT INTO few SELECT number, number * 37 % 130 - 9, nullIf(number * 7, 14), 'a rather long name ' || toString(number * 11), toString(number * 9 % 40), number * 50 FROM numbers(15);
INSERT INTO many SELECT number, number % 100, nullIf(number % 60, 21), 'a rather long name ' || toString(number % 90), nullIf(toString(number % 25), '9'), number * 3 FROM numbers(300);
SELECT a.id, b.id FROM few a ANY LEFT JOIN many b ON a.k = b.k ORDER BY ALL;
SELECT a.id, b.id FROM few a SEMI LEFT JOIN many b ON a.k = b.k ORDER BY ALL;
SELECT a.id FROM few a ANTI LEFT JOIN many b ON a.k = b.k ORDER BY ALL;
SELECT a.id, b.id FROM few a ANY LEFT JOIN many b ON a.n = b.n ORDER BY ALL;
SELECT a.id, b.id FROM few a SEMI LEFT JOIN many b ON a.n = b.n ORDER BY ALL;
SELECT a.id FROM few a ANTI LEFT JOIN many b ON a.n = b.n ORDER BY ALL;
SELECT a.id, b.id FROM few a ANY LEFT JOIN many b ON a.s = b.s AND a.k + 9 >= b.k ORDER BY ALL;
SELECT a.id, b.id FROM few a SEMI LEFT JOIN many b ON a.s = b.s AND a.k + 9 >= b.k ORDER BY ALL;
SELECT a.id FROM few a ANTI LEFT JOIN many b ON a.s = b.s AND a.k + 9 >= b.k ORDER BY ALL;
SELECT a.id, b.id FROM few a ANY LEFT JOIN many b ON a.l = b.l ORDER BY ALL;
SELECT a.id, b.id FROM few a SEMI LEFT JOIN many b ON a.l = b.l ORDER BY ALL;
SELECT a.id FROM few a ANTI LEFT JOIN many b ON a.l = b.l ORDER BY ALL;
SELECT a.id, b.id FROM few a ANY LEFT JOIN many b ON a.s = b.s AND a.id * 11 = b.k ORDER BY ALL;
SELECT a.id, b.id FROM few a SEMI LEFT JOIN many b ON a.s = b.s AND a.id * 11 = b.k ORDER BY ALL;
SELECT a.id FROM few a ANTI LEFT JOIN many b ON a.s = b.s AND a.id * 11 = b.k ORDER BY ALL;
SELECT a.id, b.id FROM few a ANY INNER JOIN many b ON a.l = b.l ORDER BY ALL;
SELECT a.id, b.id FROM few a ASOF LEFT JOIN many b ON a.k = b.k AND a.t >= b.t ORDER BY ALL;
SELECT a.id, b.id FROM few a LEFT JOIN many b ON a.k = b.k OR a.s = b.s ORDER BY ALL;
SELECT count(), sum(a.id * b.id), sum(b.id) FROM few a FULL JOIN many b ON a.k = b.k OR a.s = b.s;
SELECT a.id, b.id FROM few a JOIN many b ON a.l = b.l AND b.t BETWEEN a.t AND a.t + 100 ORDER BY ALL;
SELECT a.id, b.id FROM many b SEMI RIGHT JOIN few a ON a.id * 19 = b.id ORDER BY ALL;
SELECT a.id, b.id FROM (SELECT * FROM many ORDER BY t DESC LIMIT 3) a ANY LEFT JOIN many b USING k ORDER BY ALL;
SELECT a.id, b.id FROM (SELECT * FROM few WHERE id > 100) a ANY LEFT JOIN many b USING s;
SELECT a.id, b.number FROM few a PASTE JOIN (SELECT number FROM numbers(300)) b ORDER BY ALL;
-- More than the plan expects.
SELECT count(), sum(b.id) FROM (SELECT arrayJoin(range(20000)) % 150 AS k FROM numbers(10)) a SEMI LEFT JOIN many b ON a.k = b.k;
SELECT count() FROM few a ANY LEFT JOIN many b ON a.k = b.k SETTINGS max_rows_in_join = 50;

-- What fails among them does so in its turn.
SET merge_tree_min_rows_for_concurrent_read = 100000;
SELECT a.x, b.number FROM (SELECT intDiv(100000, 90000 - number) AS x FROM numbers(100000)) a ANY LEFT JOIN (SELECT * FROM numbers(150000)) b ON a.x = b.number LIMIT 1;
SELECT count() FROM (SELECT intDiv(100000, 90000 - number) AS x FROM numbers(100000)) a SEMI LEFT JOIN numbers(150000) b ON a.x = b.number;
