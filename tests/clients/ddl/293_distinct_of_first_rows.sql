-- DISTINCT keeps the order of a subquery's ORDER BY … LIMIT, also where the plan has several partitions.
SET max_threads = 3;
CREATE VIEW latest AS SELECT number AS id, intHash32(number) % 13 AS k, toString(intHash32(number + 1) % 50) AS s FROM numbers(150000) ORDER BY intHash64(number) LIMIT 40;
SELECT DISTINCT s FROM latest;
SELECT DISTINCT s, k FROM latest LIMIT 5 OFFSET 2;
SELECT DISTINCT k FROM latest WHERE id % 3 != 0 LIMIT 4;
SELECT DISTINCT arrayJoin([k, k + 5]) AS x FROM latest;
SELECT groupArray(s) FROM (SELECT DISTINCT s FROM (SELECT DISTINCT s, k FROM latest));
SELECT DISTINCT s FROM (SELECT s, row_number() OVER () AS n FROM latest) WHERE n > 20;
SELECT DISTINCT toLowCardinality(s) AS l, nullIf(k % 3, 1) AS n, [k % 2] AS a, 1 AS one FROM latest;
SELECT count() FROM (SELECT DISTINCT k FROM latest);
SELECT DISTINCT s FROM latest SETTINGS max_rows_in_distinct = 3;
