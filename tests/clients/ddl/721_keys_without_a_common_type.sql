-- Keys that can be compared, but have no type in common.
SELECT * FROM (SELECT toFloat64(number) AS k FROM numbers(2)) AS a JOIN numbers(2) AS b ON a.k = b.number;
SELECT * FROM (SELECT toDateTime(number) AS k FROM numbers(2)) AS a LEFT JOIN numbers(2) AS b ON a.k = b.number;
SELECT * FROM (SELECT number AS k, toFloat64(number) AS t FROM numbers(2)) AS a ASOF JOIN numbers(2) AS b ON a.k = b.number AND a.t >= b.number;
