CREATE VIEW swapped AS WITH c(v, k) AS (SELECT 1 AS k, 5 AS v) SELECT k, v FROM c;
SELECT * FROM swapped;
CREATE VIEW renamed AS WITH c(a, b) AS (SELECT 1 AS k, 5 AS v) SELECT * FROM c;
SELECT * FROM renamed;
