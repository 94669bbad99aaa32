-- Short blocks take no more memory than long ones: what they share is not counted for each.
CREATE TABLE s (id UInt64, op LowCardinality(String), m Map(LowCardinality(String), UInt8)) ENGINE = MergeTree ORDER BY id;
INSERT INTO s SELECT number, concat(repeat('operation ', 10), toString(number % 4000)) AS op, map(op, 1) FROM numbers(8000);
CREATE TABLE by_id AS s ENGINE = Join(ANY, LEFT, id);
INSERT INTO by_id SELECT * FROM s;
SET max_block_size = 8, max_memory_usage = 100000000;
SELECT joinGet(by_id, 'op', toUInt64(4005));
SELECT joinGet(by_id, 'm', toUInt64(4005));
SELECT sum(cityHash64(id, op, toString(m))) FROM (SELECT * FROM s LIMIT -8000);
SELECT sum(cityHash64(id, op, toString(m))) FROM (SELECT * FROM s LIMIT -1 BY id);
WITH RECURSIVE r AS (SELECT id, op FROM s UNION ALL SELECT id, op FROM r WHERE id > 8000) SELECT sum(cityHash64(id, op)) FROM r;
-- A sort, whose blocks are still as short as they were asked for.
CREATE VIEW sorted AS SELECT concat('a text of some length ', toString(number)) AS t FROM numbers(30000) ORDER BY cityHash64(number);
SELECT sum(cityHash64(t, n)) FROM (SELECT t, rowNumberInAllBlocks() AS n FROM sorted);
SELECT max(n) FROM (SELECT blockSize() AS n FROM (SELECT number FROM numbers(100) ORDER BY cityHash64(number) LIMIT 1 BY number));
