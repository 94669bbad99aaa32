-- DataFusion hands the LIMIT of a sort down through operators whose rows are in that order already, and forgets an OFFSET on the way
-- (apache/datafusion#24927, #24958). No plan may let it: a limit counts groups, not the rows that they are made of.
CREATE TABLE spans (service Int64, took Int64) ENGINE = MergeTree ORDER BY service;
INSERT INTO spans SELECT number % 7, number FROM numbers(30);
SET merge_tree_min_rows_for_concurrent_read = 0, max_threads = 2;
WITH early AS (SELECT service FROM spans ORDER BY service LIMIT 20)
SELECT DISTINCT service FROM (SELECT * FROM early UNION ALL SELECT * FROM early UNION ALL SELECT * FROM early) ORDER BY service LIMIT 3;
WITH counted AS (SELECT service, count() OVER (ORDER BY service) AS n FROM spans)
SELECT service, sum(n) FROM (SELECT * FROM counted UNION ALL SELECT * FROM counted) GROUP BY service ORDER BY service LIMIT 3 OFFSET 2;
SELECT service, count() OVER (PARTITION BY service) FROM spans ORDER BY service LIMIT 3;
SELECT count() FROM (SELECT * FROM (SELECT took FROM spans LIMIT 4 OFFSET 3) ORDER BY took);
SELECT took FROM (SELECT took FROM spans ORDER BY took LIMIT 4 OFFSET 3) ORDER BY took DESC;
