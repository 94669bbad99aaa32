-- Of a large table, groups of groups that are sorted by their first key are not unique by it.
CREATE TABLE ev (user UInt64, page UInt64) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO ev SELECT intDiv(number, 40), cityHash64(intDiv(number, 40)) % 5 FROM numbers(120000);
WITH hist AS (SELECT visits, top, count() users FROM (SELECT user, count() visits, max(page) top FROM ev GROUP BY user) GROUP BY visits, top ORDER BY visits) SELECT * FROM hist ORDER BY visits, top;
WITH hist AS (SELECT visits, top, count() users FROM (SELECT user, count() visits, max(page) top FROM ev GROUP BY user) GROUP BY visits, top ORDER BY visits) SELECT * FROM hist ORDER BY visits, users LIMIT 1;
-- Partitions in order by a, b that were merged by a.
SELECT * FROM (SELECT a, b, count() FROM (SELECT intDiv(user, 2000) a, page b FROM ev ORDER BY a, b LIMIT 110000) GROUP BY a, b ORDER BY a LIMIT 900) ORDER BY a, b LIMIT 3 SETTINGS max_threads = 4;
-- One key for all rows ends no totals.
SELECT 'x' AS c, count() FROM numbers(100000) GROUP BY number WITH TOTALS LIMIT 1 BY c;
