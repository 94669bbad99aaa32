-- All readers of a CTE AS MATERIALIZED get the same rows, whichever its LIMIT takes.
SET enable_materialized_cte = 1;
CREATE TABLE spans (id UInt64, service LowCardinality(String), took Float64) ENGINE = MergeTree PARTITION BY id % 4 ORDER BY id;
INSERT INTO spans SELECT number, toString(number % 3), number / 2 FROM numbers(40);
WITH few AS MATERIALIZED (SELECT id FROM spans LIMIT 5) SELECT count() FROM few AS a JOIN few AS b USING (id);
WITH few AS MATERIALIZED (SELECT id FROM spans LIMIT 5) SELECT count() FROM few WHERE id IN few;
WITH few AS MATERIALIZED (SELECT id FROM spans LIMIT 5) SELECT count(), uniqExact(id) FROM (SELECT id FROM few UNION ALL SELECT id FROM few);
WITH few AS MATERIALIZED (SELECT service, any(id) AS n FROM spans GROUP BY service) SELECT count() AS n FROM few WHERE few.n IN (SELECT f.n FROM few AS f);
WITH few (k, s) AS MATERIALIZED (SELECT id, service FROM spans ORDER BY took DESC LIMIT 3) SELECT a.k, b.s FROM few AS a JOIN few AS b ON a.k = b.k ORDER BY a.k;
WITH few AS MATERIALIZED (SELECT id AS x, id AS y FROM spans ORDER BY id LIMIT 2) SELECT a.x, b.y FROM few AS a, few AS b ORDER BY a.x, b.y;
WITH few AS MATERIALIZED (SELECT id FROM spans ORDER BY id LIMIT 0) SELECT count() FROM few AS a, few AS b;
-- Its constants stay so, as in ClickHouse where it has one reader.
SELECT * FROM (
    WITH few AS MATERIALIZED (SELECT id, 60 AS step FROM spans ORDER BY id LIMIT 2)
    SELECT toStartOfInterval(toDateTime(id * 70, 'UTC'), INTERVAL step SECOND) AS t FROM few
) ORDER BY t;
-- One text with two meanings.
SELECT * FROM (
    SELECT * FROM (WITH 1 AS lowest, few AS MATERIALIZED (SELECT id FROM spans WHERE id >= lowest ORDER BY id LIMIT 1) SELECT a.id FROM few AS a, few AS b)
    UNION ALL
    SELECT * FROM (WITH 7 AS lowest, few AS MATERIALIZED (SELECT id FROM spans WHERE id >= lowest ORDER BY id LIMIT 1) SELECT a.id FROM few AS a, few AS b)
) ORDER BY 1;
-- It is run by itself, with all its columns.
WITH few AS MATERIALIZED (SELECT id, intDiv(1, id - 1) AS fails FROM spans ORDER BY id LIMIT 3) SELECT count() FROM few AS a, few AS b;
WITH few AS (SELECT id, intDiv(1, id - 1) AS fails FROM spans ORDER BY id LIMIT 3) SELECT count() FROM few AS a, few AS b;
WITH few AS MATERIALIZED (SELECT id, intDiv(1, id - 1) AS fails FROM spans ORDER BY id LIMIT 3) SELECT count() FROM few WHERE id IN (SELECT id FROM few);
-- With one reader it is a plain CTE.
WITH few AS MATERIALIZED (SELECT id, intDiv(1, id - 1) AS fails FROM spans ORDER BY id LIMIT 3) SELECT count() FROM few;
WITH few AS MATERIALIZED (SELECT id, intDiv(1, id - 1) AS fails FROM spans ORDER BY id LIMIT 3) SELECT count() FROM spans JOIN (SELECT id FROM few) AS f USING (id);
WITH many AS MATERIALIZED (SELECT number FROM system.numbers LIMIT 1000000000000) SELECT number FROM many LIMIT 2;
