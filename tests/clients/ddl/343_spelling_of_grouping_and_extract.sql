-- GROUPING and EXTRACT are known, and name their columns, in small letters however they are written.
SELECT number, GROUPING(number), Grouping(number) + 1 FROM numbers(2) GROUP BY ROLLUP(number) ORDER BY 2, 1;
SELECT EXTRACT('abc', 'b.'), Extract('abc', 'a');
SELECT formatQuerySingleLine('SELECT GROUPING(a, b), EXTRACT(a, b)');
CREATE VIEW levels AS SELECT GROUPING(number) FROM numbers(1) GROUP BY ROLLUP(number);
SELECT * FROM levels ORDER BY `grouping(number)`;
