-- ClickHouse counts on from step to step.
-- ours: rowNumberInAllBlocks in a step
WITH RECURSIVE r AS (SELECT toUInt64(1) AS n, toUInt64(100) AS id UNION ALL SELECT n + 1, rowNumberInAllBlocks() + 1 FROM r WHERE n < 4) SELECT * FROM r;
-- ours: rowNumberInAllBlocks in a step
WITH RECURSIVE r AS (SELECT toUInt64(1) AS n, toUInt64(100) AS id UNION ALL SELECT n + 1, k FROM r, (SELECT rowNumberInAllBlocks() AS k) AS o WHERE n < 4) SELECT * FROM r;
-- Of the first query, and of the result.
WITH RECURSIVE r AS (SELECT number AS n, rowNumberInAllBlocks() AS id FROM numbers(2) UNION ALL SELECT n + 2, id FROM r WHERE n < 4) SELECT *, rowNumberInAllBlocks() AS place FROM r;
