-- Types that differ by zones alone are one type, and each time keeps its zone.
CREATE TABLE w (k UInt8, t DateTime, z DateTime('Europe/Berlin'), s SimpleAggregateFunction(max, DateTime)) ENGINE = Memory;
INSERT INTO w SELECT number, toDateTime(1577919600 + number) AS t, t, t FROM numbers(2);
SELECT t, o.t FROM w JOIN (SELECT z AS t FROM w) AS o USING t ORDER BY t;
SELECT t, toHour(t), w.t FROM w RIGHT JOIN (SELECT z AS t FROM w) AS o USING t ORDER BY t;
SELECT t, o.t FROM w FULL JOIN (SELECT z + 1 AS t FROM w) AS o USING t ORDER BY t;
SELECT [s, z] FROM w ORDER BY k;
SELECT arrayFold((latest, x) -> greatest(x, latest), [t + 5], z) FROM w ORDER BY k;
SELECT mapUpdate(map(t, t), map(z, z + 5)), arrayExcept([t, t + 5], [z]) FROM w ORDER BY k;
SELECT arrayJaccardIndex([t], [z]), arrayLevenshteinDistance([t], [z]) FROM w;
SELECT intervalLengthSum(t, z + 5) FROM w;
