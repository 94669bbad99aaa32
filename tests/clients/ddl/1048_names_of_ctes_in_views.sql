-- In a view ClickHouse forgets the list of names of a CTE.
-- ours: other names for the columns of a CTE
CREATE VIEW swapped AS WITH c(v, k) AS (SELECT 1 AS k, 5 AS v) SELECT k, v FROM c;
-- ours: other names for the columns of a CTE
CREATE VIEW renamed AS WITH c(a, b) AS (SELECT 1 AS k, 5 AS v) SELECT * FROM c;
CREATE VIEW same AS WITH c(k, v) AS (SELECT 1 AS k, 5 AS v) SELECT * FROM c;
SELECT * FROM same;
CREATE VIEW of_table AS WITH c(number) AS (SELECT n.number FROM numbers(2) AS n) SELECT * FROM c;
SELECT * FROM of_table;
CREATE VIEW of_call AS WITH c(`count()`) AS (SELECT count() FROM numbers(2)) SELECT * FROM c;
SELECT * FROM of_call;
