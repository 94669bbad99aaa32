CREATE TABLE t (id UInt32, v UInt32) ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, number FROM numbers(1000);
-- A scalar subquery has one value, whatever aliases stand beside it.
WITH (SELECT id FROM t ORDER BY rand() LIMIT 1) AS x SELECT count() FROM t WHERE id = x AND id IN (SELECT v AS id FROM t WHERE v = x);
WITH (SELECT max(id) FROM (SELECT id FROM t ORDER BY rand() LIMIT 1)) AS w SELECT max = w FROM (SELECT max(id) AS max FROM t WHERE id = w);
WITH (SELECT rand64() % 1000000) AS w SELECT count() FROM (SELECT w + number AS n FROM numbers(3)) AS a WHERE EXISTS (SELECT 1 FROM t AS b WHERE b.id + w = a.n);
-- Unless it needs them.
SELECT * FROM (SELECT 1 AS a, (SELECT a + 1) AS r UNION ALL SELECT 5 AS a, (SELECT a + 1) AS r) ORDER BY a;
SELECT * FROM (SELECT 1 AS a, (SELECT a + 1) AS q, (SELECT (SELECT a + 1) * 2) AS r UNION ALL SELECT 5 AS a, (SELECT a + 1) AS q, (SELECT (SELECT a + 1) * 2) AS r) ORDER BY a;
SELECT * FROM (SELECT 1 AS a, (SELECT x AS a FROM (SELECT a AS x)) AS r UNION ALL SELECT 5 AS a, (SELECT x AS a FROM (SELECT a AS x)) AS r) ORDER BY a;
SELECT * FROM (SELECT 1 AS k, (SELECT toYear(today) > 2020) AS r UNION ALL SELECT toYear(toDate('2019-01-01') AS today), (SELECT toYear(today) > 2020)) ORDER BY k;
CREATE TABLE vv (b UInt32) ENGINE = Memory;
INSERT INTO vv VALUES (rand() - rand()), (CASE rand() % 2 WHEN 0 THEN 0 WHEN 1 THEN 0 ELSE 9 END);
SELECT max(b) FROM vv;
CREATE TABLE d (id UInt32, a Array(UInt8) DEFAULT arrayShuffle([1, 2, 3]), b Array(UInt8) DEFAULT arrayShuffle([1, 2, 3]),
  n UInt8 DEFAULT CASE arrayRandomSample([0, 1], 1)[1] WHEN 0 THEN 0 WHEN 1 THEN 0 ELSE 1 END) ENGINE = Memory;
INSERT INTO d (id) SELECT number FROM numbers(1000);
SELECT countIf(a != b), sum(n), uniqExact(a) FROM d;
-- The time of a view is that at which its rows came.
CREATE TABLE src (at DateTime64(6)) ENGINE = Null;
CREATE TABLE dst (at DateTime64(6), seen DateTime64(6)) ENGINE = Memory;
CREATE MATERIALIZED VIEW mv TO dst AS SELECT at, now64(6) AS seen FROM src;
INSERT INTO src SELECT now64(6) + sleepEachRow(0.2) FROM numbers(1);
SELECT dateDiff('millisecond', at, seen) >= 190 FROM dst;
