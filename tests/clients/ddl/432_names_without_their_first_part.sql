-- The end of a name with dots is no name of its column.
SELECT request.method FROM (SELECT 1 AS request, 2 AS `http.request.method`);
SELECT * FROM view(SELECT request.method FROM (SELECT 2 AS `http.request.method`));
