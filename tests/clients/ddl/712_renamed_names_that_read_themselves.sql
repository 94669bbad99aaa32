-- An alias that only renames is passed over, and what it hides reads the same name.

WITH 1 AS x SELECT * FROM (WITH x + 1 AS x SELECT * FROM (SELECT y AS x FROM (SELECT x AS y)));
WITH 1 AS n SELECT * FROM (SELECT n + 1 AS n FROM (SELECT m AS n FROM (SELECT n AS m)));
WITH 1 AS n SELECT * FROM (SELECT n + 1 AS n FROM (SELECT j AS n FROM (SELECT m AS j FROM (SELECT n AS m))));
WITH 1 AS x SELECT * FROM (SELECT y AS x FROM (SELECT x + number AS y FROM numbers(3) WHERE number > x));
