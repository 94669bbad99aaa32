-- The table function loop, and materialized views that follow no table.
CREATE TABLE t (i Int32, j Int32) ENGINE = MergeTree ORDER BY i;
INSERT INTO t SELECT number, number % 3 FROM numbers(20);
SELECT * FROM loop(numbers(3)) LIMIT 7;
SELECT * FROM loop(t) LIMIT 18, 4;
SELECT l.i FROM loop(t) AS l WHERE j = 2 AND i > 12 LIMIT 5;
SELECT count(), sum(i) FROM (SELECT i FROM loop(t) LIMIT 1000);
SELECT count() FROM (SELECT 1 FROM loop(t) LIMIT 50);
SELECT DISTINCT j FROM loop(t) LIMIT 3;
-- ours: loop over rows without end
SELECT * FROM loop(loop(numbers(2))) LIMIT 3;
-- ours: loop over rows without end
SELECT * FROM loop(numbers()) LIMIT 3;
SELECT * FROM loop(view(SELECT * FROM system.numbers LIMIT 2)) LIMIT 3;
SELECT * FROM loop(view(SELECT [1, 2] AS a, 'x' AS b)) LIMIT 2;
DESCRIBE loop(t);
CREATE VIEW v AS SELECT i FROM loop(ddl.t) LIMIT 19, 2;
SELECT * FROM v;
CREATE TABLE copy ENGINE = Memory AS SELECT * FROM loop(t) LIMIT 30;
SELECT count() FROM copy;
SELECT * FROM loop(ddl.t) LIMIT 2;
SELECT * FROM loop('t') LIMIT 2;
SELECT * FROM loop('ddl','t') LIMIT 2;
SELECT * FROM loop(currentDatabase(),t) LIMIT 2;
SELECT * FROM loop(numbers(0)) LIMIT 2;
SELECT * FROM loop() LIMIT 2;
SELECT * FROM loop(1,2,3) LIMIT 2;
SELECT * FROM loop(nope) LIMIT 2;
SELECT * FROM loop(1) LIMIT 2;
SELECT * FROM loop(system.one) LIMIT 2;
SELECT * FROM loop(t) WHERE i>17 LIMIT 5;
-- ours: loop over random values
SELECT * FROM loop(view(SELECT rand() % 1)) LIMIT 2;
CREATE MATERIALIZED VIEW constant ENGINE = Memory POPULATE AS SELECT 1 AS x;
CREATE MATERIALIZED VIEW beside TO copy AS SELECT t.i AS i FROM (SELECT 1) AS one, t;
INSERT INTO t VALUES (30, 0);
SELECT * FROM constant;
SELECT count() FROM copy;
ALTER TABLE beside MODIFY QUERY SELECT i FROM t;
INSERT INTO t VALUES (31, 0);
ALTER TABLE beside MODIFY QUERY SELECT 1 AS i;
INSERT INTO t VALUES (32, 0);
SELECT count() FROM copy;
SHOW CREATE TABLE constant;
DROP TABLE constant;
CREATE MATERIALIZED VIEW wrong ENGINE = Memory AS SELECT number FROM numbers(3);
CREATE MATERIALIZED VIEW wrong ENGINE = Memory AS SELECT * FROM (SELECT number FROM numbers(3));
CREATE MATERIALIZED VIEW wrong ENGINE = Memory AS SELECT * FROM view(SELECT i FROM t);
