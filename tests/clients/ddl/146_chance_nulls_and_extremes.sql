-- Equal calls of random functions in the defaults of a row are one call.
CREATE TABLE r (k UInt8, a UInt64 DEFAULT rand64(), b UInt64 DEFAULT rand64(), c UInt64 DEFAULT rand64() + 1, d UInt64 MATERIALIZED rand64(), e UUID DEFAULT generateUUIDv4(), f UUID DEFAULT generateUUIDv4(), g UUID DEFAULT generateUUIDv4(1)) ENGINE = Memory;
INSERT INTO r (k) VALUES (1), (2);
INSERT INTO r (k) SELECT 3;
INSERT INTO r (k, a) VALUES (4, DEFAULT);
SELECT k, a = b, c = b + 1, d = b, e = f, e = g FROM r ORDER BY k;
SELECT uniqExact(a), uniqExact(e) FROM r;

-- A scalar subquery has one value in all rows of VALUES, a call one in each field.
CREATE TABLE v (k UInt64, l UInt64, m UInt64) ENGINE = Memory;
INSERT INTO v VALUES ((SELECT rand64()), (SELECT rand64()), rand64()), ((SELECT rand64()), (SELECT 1), rand64());
INSERT INTO v VALUES ((SELECT rand64()), (SELECT 2), rand64());
SELECT uniqExact(k), countIf(k = l), uniqExact(l), uniqExact(m) FROM v;

-- A correlated subquery has no row for NULL.
CREATE TABLE o (i UInt8, v Nullable(UInt8)) ENGINE = Memory AS SELECT number, if(number = 0, NULL, number) FROM numbers(3);
CREATE TABLE b (k UInt8, p UInt8) ENGINE = Memory AS SELECT 1, 20;
SELECT i, EXISTS (SELECT 1 FROM o AS q WHERE q.v IS NOT DISTINCT FROM z.v) AS e FROM o AS z ORDER BY i;
SELECT i, EXISTS (SELECT 1 FROM b WHERE ifNull(z.v, 1) = k) AS e FROM o AS z ORDER BY i;
SELECT i, EXISTS (SELECT 1 FROM o AS q WHERE q.i = z.i AND z.v IS NULL) AS e FROM o AS z ORDER BY i;
SELECT i FROM o AS z WHERE NOT EXISTS (SELECT 1 FROM b WHERE z.v IS NULL OR k = z.v) ORDER BY i;
SELECT i, (SELECT p FROM b WHERE k = z.i + 1 OR k = z.v) AS e FROM o AS z ORDER BY i;
SELECT i, (SELECT count() FROM b WHERE k = ifNull(z.v, 1)) AS e FROM o AS z ORDER BY i;
SELECT i, (SELECT p FROM b WHERE k = z.v) AS e FROM o AS z ORDER BY i;
SELECT i, (SELECT p FROM b WHERE k = z.i + 1) AS e FROM o AS z ORDER BY i;

-- The condition of a range is asked of the first of the rows that DISTINCT takes for one.
SELECT DISTINCT number % 3 AS m FROM numbers(9) ORDER BY m LIMIT AFTER number > 0;
SELECT DISTINCT number % 3 AS m FROM numbers(9) LIMIT UNTIL number > 1;

-- Beside the setting `offset` alone the extremes are those of the rows before it.
SET extremes = 1;
SELECT number FROM numbers(5) ORDER BY number DESC SETTINGS offset = 2;
SELECT number FROM numbers(9) LIMIT 5 SETTINGS offset = 2;
SELECT number FROM numbers(9) OFFSET 1 SETTINGS offset = 2;
SELECT number FROM numbers(5) GROUP BY number WITH TOTALS ORDER BY 1 SETTINGS offset = 3;
SELECT number FROM numbers(9) SETTINGS offset = 2, limit = 3;
SELECT 2 UNION ALL SELECT number + 2 FROM numbers(3) LIMIT 1;
SELECT 2 UNION ALL SELECT * FROM (SELECT number FROM numbers(3) OFFSET 2);
SELECT * FROM (SELECT number FROM numbers(2) EXCEPT SELECT 1);
-- ours: extremes of a UNION
SELECT number FROM numbers(3) OFFSET 2 UNION ALL SELECT 2;
-- ours: extremes of INTERSECT and EXCEPT
SELECT number FROM numbers(2) EXCEPT SELECT 1;
