-- Equal random calls are one: in HAVING and the list, and over what windows give.
SELECT count() > 0, max(r) FROM (SELECT rand() % 2 AS r FROM numbers(200) HAVING r = 0);
SELECT count() FROM (SELECT number, rand() % 2 AS r FROM numbers(200) GROUP BY number WITH TOTALS HAVING r = 0) WHERE r = 1;
SELECT count() FROM (SELECT number, rand() % 2 AS r FROM numbers(200) GROUP BY number WITH TOTALS HAVING r = 0 SETTINGS totals_mode = 'before_having') WHERE r = 1;
SELECT countIf(same) FROM (SELECT arrayJoin([count(), 5]) AS x, rand(x) = rand(x) AS same FROM numbers(2) GROUP BY number WITH TOTALS HAVING rand() >= 0);
SELECT count() > 0, max(r) FROM (SELECT rand(row_number() OVER ()) % 2 AS r FROM numbers(200) QUALIFY r = 0);
SELECT countIf(same) FROM (SELECT rand(row_number() OVER ()) AS r, r = r AS same FROM numbers(200));
