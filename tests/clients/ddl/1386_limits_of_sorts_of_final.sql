-- max_rows_to_sort does not hold for FINAL, also where its aggregates see the order of the rows.
CREATE TABLE a (k UInt64, v SimpleAggregateFunction(anyLast, UInt64), g AggregateFunction(groupArray, UInt64)) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO a SELECT number, 1, groupArrayState(number) FROM numbers(100) GROUP BY number;
INSERT INTO a SELECT number, 2, groupArrayState(number + 1) FROM numbers(100) GROUP BY number;
SET max_rows_to_sort = 10;

SELECT sum(v) FROM a FINAL;
SELECT k, v, finalizeAggregation(g) AS items FROM a FINAL ORDER BY k LIMIT 12;
SELECT k FROM a FINAL ORDER BY v, k LIMIT 12;
