-- A CTE AS MATERIALIZED with one reader is a plain one, wherever these stand: a column that nobody reads is not computed.
SET enable_materialized_cte = 1;
CREATE TABLE spans (id UInt64) ENGINE = MergeTree ORDER BY id;
INSERT INTO spans SELECT number FROM numbers(10);
SELECT * FROM (WITH few AS MATERIALIZED (SELECT id, intDiv(1, id - 1) AS fails FROM spans ORDER BY id LIMIT 3) SELECT count() FROM few);
WITH few AS MATERIALIZED (SELECT id, intDiv(1, id - 1) AS fails FROM spans ORDER BY id LIMIT 3), ids AS (SELECT id FROM few) SELECT count() FROM ids;
WITH few AS MATERIALIZED (SELECT id, intDiv(1, id - 1) AS fails FROM spans ORDER BY id LIMIT 3) SELECT count() FROM spans WHERE id IN (SELECT id FROM few);
WITH few AS MATERIALIZED (SELECT id, intDiv(1, id - 1) AS fails FROM spans ORDER BY id LIMIT 3) SELECT count() FROM spans WHERE id > (SELECT max(id) FROM few);
WITH few AS MATERIALIZED (SELECT id, intDiv(1, id - 1) AS fails FROM spans ORDER BY id LIMIT 3) SELECT count() FROM spans WHERE id < 3 UNION ALL SELECT count() FROM few;
WITH many AS MATERIALIZED (SELECT number FROM system.numbers LIMIT 1000000000000), same AS (SELECT number FROM many) SELECT number FROM same LIMIT 2;
WITH drawn AS MATERIALIZED (SELECT rand() AS x FROM numbers(3)) SELECT count() FROM drawn WHERE x >= 0;
-- Two readers: in a UNION, through a CTE, and through an alias.
SELECT * FROM (WITH few AS MATERIALIZED (SELECT id, intDiv(1, id - 1) AS fails FROM spans ORDER BY id LIMIT 3) SELECT count() FROM few UNION ALL SELECT count() FROM few);
WITH few AS MATERIALIZED (SELECT id, intDiv(1, id - 1) AS fails FROM spans ORDER BY id LIMIT 3), ids AS (SELECT id FROM few) SELECT count() FROM ids AS a, ids AS b;
WITH few AS MATERIALIZED (SELECT id, intDiv(1, id - 1) AS fails FROM spans ORDER BY id LIMIT 3), id IN (SELECT few.id FROM few) AS is_few SELECT count() FROM (SELECT id FROM spans WHERE is_few) AS a, (SELECT id FROM spans WHERE is_few) AS b;
-- These are no random functions.
WITH checked AS MATERIALIZED (SELECT id, throwIf(id > 100) AS fails FROM spans) SELECT count(), sum(a.fails) FROM checked AS a, checked AS b;
WITH checked AS MATERIALIZED (SELECT id, throwIf(id = 1) AS fails FROM spans) SELECT count() FROM checked AS a, checked AS b;
WITH placed AS MATERIALIZED (SELECT id, rowNumberInAllBlocks() AS n FROM spans) SELECT count() FROM placed AS a JOIN placed AS b USING (id, n);
