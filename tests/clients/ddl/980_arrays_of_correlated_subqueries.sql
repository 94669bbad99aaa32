-- arrayJoin of what a correlated subquery gives.
CREATE TABLE t (k UInt8, a Array(UInt8)) ENGINE = MergeTree ORDER BY k;
CREATE TABLE u (k UInt8, v UInt8) ENGINE = MergeTree ORDER BY (k, v);
INSERT INTO t VALUES (1, [1, 2]), (2, [2]), (3, []);
INSERT INTO u VALUES (1, 10), (1, 11), (2, 20);
SELECT k, arrayJoin([(SELECT count() FROM u WHERE u.k < t.k), 7]) AS x FROM t ORDER BY ALL;
SELECT k, arrayJoin((SELECT groupArray(v) FROM u WHERE u.k = t.k)) AS x FROM t ORDER BY ALL;
SELECT k FROM t WHERE arrayJoin([(SELECT max(v) FROM u WHERE u.k = t.k), 11]) = 11 ORDER BY k;
SELECT k, arrayJoin(a) AS i, arrayJoin([(SELECT min(v) FROM u WHERE u.k = t.k), 0]) AS x FROM t ORDER BY ALL;
SELECT k, arrayJoin([(SELECT max(v) FROM u WHERE u.k = t.k), 1]) AS x, row_number() OVER (ORDER BY k) FROM t ORDER BY ALL;
SELECT number FROM numbers(2) WHERE number > 0 AND arrayJoin([(SELECT intDiv(1, number))]) > 0;
-- ours: arrayJoin of a correlated subquery beside an aggregation
SELECT k, arrayJoin([(SELECT max(v) FROM u WHERE u.k = t.k), 1]) AS x FROM t GROUP BY k ORDER BY ALL;

-- What neither system does.
SELECT (SELECT count() FROM u WHERE u.k = t.k AND v IN (SELECT v FROM u WHERE u.k = t.k)) FROM t;
-- code: 184
SELECT arrayJoin([max(1) OVER (), 2]) AS j, count() OVER (PARTITION BY j) FROM t;
