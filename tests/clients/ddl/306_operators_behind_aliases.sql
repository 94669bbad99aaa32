-- Between brackets an operator may follow an alias, which names all that stands before it.
SELECT if(nullIf('a', '') AS u IS NOT NULL, [u], []);
SELECT (1 + 5 AS u * 2), u, [2 * 3 AS w + 2], w, [7, 8][1 AS i + 1];
SELECT ((1, 2) AS t.1), ([3, 4] AS a[2]), (1 AS c::String), (1 AS n IN (1, 2) AND n BETWEEN 0 AND 2);
CREATE VIEW v AS SELECT abs(number + 5 AS u * 2) AS twice, u FROM numbers(2);
SELECT * FROM v;
SELECT formatQuery('SELECT f(1 + 5 AS u * 2)');
SELECT (1 AS u + 2 AS w);
SELECT 1 AS u + 2;
