-- A window that nobody reads gives the rows no order, and does not fail.
CREATE VIEW ranked AS SELECT number AS id, rank() OVER (ORDER BY number DESC) AS place FROM numbers(4);
SELECT groupArray(id) FROM ranked;
SELECT id FROM ranked WHERE id > 0 LIMIT 2;
SELECT groupArray(id) FROM ranked WHERE place > 1;
SELECT id FROM ranked ORDER BY place LIMIT 1;
SELECT id FROM ranked LIMIT 1 BY intDiv(place, 2);
SELECT count() FROM (SELECT DISTINCT intDiv(place, 2) AS half, 1 AS one FROM ranked);
SELECT id, sum(place) OVER (ORDER BY id) FROM ranked;
SELECT id FROM (SELECT id, intDiv(10, place) AS share FROM ranked) ORDER BY id;
SELECT id FROM (SELECT number AS id, row_number() OVER (ORDER BY number DESC) AS n FROM numbers(4) QUALIFY n < 3);
SELECT id FROM (SELECT number AS id, nth_value(number, 0) OVER (ORDER BY number) AS n FROM numbers(2));
SELECT id FROM (SELECT number AS id, uniqState(number) OVER (ORDER BY number DESC) AS s, lag((number, 'a')) OVER () AS t FROM numbers(2));
-- Estimates after each row, beyond their exact phase.
SELECT sum(r), max(r) FROM (SELECT uniqCombined(number) OVER (ORDER BY number) AS r FROM numbers(20000));
SELECT sum(r), max(r) FROM (SELECT uniqHLL12(number) OVER (ORDER BY number) AS r FROM numbers(2000));
SELECT sum(r), max(r) FROM (SELECT quantileTiming(0.9)(number * 7 % 300 + 1000) OVER (ORDER BY number) AS r FROM numbers(7000));
SELECT sum(r[2]) FROM (SELECT quantilesTimingWeighted(0.1, 0.9)(number * 7 % 300 + 1000, number % 3) OVER (ORDER BY number) AS r FROM numbers(300));
