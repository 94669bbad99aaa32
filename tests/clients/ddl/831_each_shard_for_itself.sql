-- chDB reaches no other address than its own, and takes that for two shards.
CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES (1), (2), (3), (3), (4);
CREATE TABLE rr AS remote('127.0.0.{1,1}', currentDatabase(), t);
CREATE VIEW v AS SELECT * FROM rr;
SELECT shardNum() AS k, shardCount(), count() FROM rr GROUP BY ALL ORDER BY k;
SELECT _shard_num, a FROM rr ORDER BY ALL;
SELECT * FROM rr ORDER BY a;
-- ours: several shards
SELECT * FROM rr RIGHT JOIN t USING a;
-- ours: several shards
SELECT number FROM remote('127.0.0.{1,1}', numbers(2)) AS x ANY JOIN numbers(2) AS y USING number;
-- ours: several shards
SELECT * FROM remote('127.0.0.{1,1}', numbers(2)) AS x PASTE JOIN numbers(3) AS y;
-- ours: optimize_skip_unused_shards
SELECT count() FROM remote('127.0.0.{1,1}', numbers(4), number) WHERE number = 1 SETTINGS optimize_skip_unused_shards = 1;
SELECT count() FROM remote('127.0.0.{1,1}', currentDatabase(), t) WHERE a = 1 SETTINGS optimize_skip_unused_shards = 1;
-- Only the shards of a query's own first table answer it.
SET distributed_group_by_no_merge = 1;
SELECT count() FROM rr;
-- unordered
SELECT shardNum(), count() FROM remote('127.0.0.{1,1}', numbers(3));
WITH c AS (SELECT 1) SELECT count() FROM rr;
WITH rr AS (SELECT 1) SELECT count() FROM rr;
SELECT count() FROM numbers(3) WHERE number IN (SELECT number FROM remote('127.0.0.{1,1}', numbers(2)));
SELECT (SELECT count() FROM (SELECT * FROM remote('127.0.0.{1,1}', numbers(2)))) FROM numbers(1);
SELECT count() FROM remote('127.0.0.{1,1}', numbers(3)) WHERE number GLOBAL IN (SELECT _shard_num FROM remote('127.0.0.{1,1}', system.one));
SELECT count() FROM v;
SELECT count() FROM merge('^(rr|t)$');
SELECT count() FROM rr AS x JOIN rr AS y USING a;
SELECT count() FROM remote('127.0.0.{1,1}', numbers(2)) AS x RIGHT JOIN numbers(3) AS y USING number;
SELECT count() FROM rr AS x RIGHT JOIN t USING a;
-- Also behind other tables, unless these are several.
CREATE TABLE m (a UInt8) ENGINE = Merge(currentDatabase(), '^rr$');
SELECT count() FROM m;
SELECT count() FROM merge('^rr$');
SELECT count() FROM remote('127.0.0.1', currentDatabase(), rr);
SELECT count() FROM remote('127.0.0.{1,1}', currentDatabase(), rr);
SELECT count() FROM remote('127.0.0.{1,1}', remote('127.0.0.{1,1,1}', numbers(3)));
SELECT count() FROM remote('127.0.0.{1,1}', view(SELECT * FROM remote('127.0.0.{1,1}', numbers(3))));
WITH '127.0.0.{1,1}' AS h SELECT count() FROM remote(h, numbers(3));
WITH assumeNotNull((SELECT count() FROM numbers(3))) AS n SELECT count() FROM remote('127.0.0.{1,1}', numbers(n));
SELECT count(), (SELECT 1), 1 IN (SELECT 2) FROM rr;
