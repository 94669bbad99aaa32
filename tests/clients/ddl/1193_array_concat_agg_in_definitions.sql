-- `array_concat_agg` is kept as `groupArrayArray`, and names columns so.
CREATE VIEW v AS SELECT array_concat_agg([number]), ARRAY_CONCAT_AGG([1]) FROM numbers(2);
SELECT * FROM v;
SHOW CREATE v;
CREATE TABLE t ENGINE = Memory AS SELECT array_concat_agg([number]) FROM numbers(2);
SELECT * FROM t;
SELECT array_concat_agg([number]) FROM numbers(2);
