-- Behind IN too ClickHouse counts on from step to step of a recursive CTE, whatever the subquery reads.
-- ours: rowNumberInAllBlocks in a step
WITH RECURSIVE r AS (SELECT toUInt64(0) AS n UNION ALL SELECT n + 1 FROM r WHERE n < 4 AND n IN (SELECT rowNumberInAllBlocks() FROM r)) SELECT * FROM r;
-- ours: rowNumberInAllBlocks in a step
WITH RECURSIVE r AS (SELECT toUInt64(0) AS n UNION ALL SELECT n + 1 FROM r WHERE n < 4 AND n IN (SELECT rowNumberInAllBlocks() FROM numbers(1))) SELECT * FROM r;
-- ours: rowNumberInAllBlocks in a step
WITH RECURSIVE o AS (SELECT rowNumberInAllBlocks() FROM numbers(1)), r AS (SELECT toUInt64(0) AS n UNION ALL SELECT n + 1 FROM r WHERE n < 4 AND n IN o) SELECT * FROM r;
-- ours: rowNumberInAllBlocks in a step
WITH RECURSIVE r AS (SELECT toUInt64(0) AS n UNION ALL SELECT n + 1 FROM r WHERE n < 4 AND n IN (SELECT number FROM numbers(9) WHERE number IN (SELECT rowNumberInAllBlocks()))) SELECT * FROM r;
-- A scalar subquery is asked once. The first query is no step, nor is the reader.
WITH RECURSIVE r AS (SELECT toUInt64(0) AS n UNION ALL SELECT n + 1 FROM r WHERE n < 4 AND n = (SELECT rowNumberInAllBlocks() FROM numbers(1))) SELECT * FROM r;
WITH RECURSIVE r AS (SELECT number AS n FROM numbers(3) WHERE n IN (SELECT rowNumberInAllBlocks() FROM numbers(2)) UNION ALL SELECT n + 2 FROM r WHERE n < 4) SELECT * FROM r WHERE n IN (SELECT rowNumberInAllBlocks() FROM numbers(4));
