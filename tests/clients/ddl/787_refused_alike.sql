-- Clauses.
SELECT * REPLACE (1 AS number, 2 AS number) FROM numbers(1);
WITH a AS NOT MATERIALIZED (SELECT 1) SELECT * FROM a;
SELECT count() FROM numbers(2) AS a JOIN numbers(2) AS b ON 1.5;
SELECT count() FROM numbers(2) AS a LEFT JOIN numbers(2) AS b ON 300;
SELECT count() FROM numbers(2) AS a JOIN numbers(2) AS b ON 2;
SELECT count() FROM numbers(2) AS a JOIN numbers(2) AS b ON a.number = b.number AND 1.5;

-- Settings.
SELECT 1 SETTINGS load_balancing = 'RANDOM';
SELECT 1 SETTINGS mysql_datatypes_support_level = 'decimal, datetime64', query_plan_optimize_join_order_algorithm = 'dpsize greedy';
SELECT getSetting('max_bytes_before_external_sort') SETTINGS max_bytes_before_external_sort = 1.5;
CREATE TABLE t (s String) ENGINE = MergeTree ORDER BY () SETTINGS merge_selector_algorithm = 'Best';
CREATE TABLE t (s String) ENGINE = MergeTree ORDER BY () SETTINGS index_granularity_bytes = 10;
CREATE TABLE t (s String) ENGINE = MergeTree ORDER BY () SETTINGS index_granularity_bytes = 10, min_index_granularity_bytes = 10;
ALTER TABLE t RESET SETTING min_index_granularity_bytes;

-- Constraints, indexes and projections.
ALTER TABLE t ADD CONSTRAINT c ASSUME nowhere > 1;
ALTER TABLE t ADD CONSTRAINT c ASSUME s != '';
CREATE TABLE u (a UInt8, CONSTRAINT c ASSUME b > 1) ENGINE = Memory;
ALTER TABLE t ADD INDEX i s TYPE text(tokenizer = 'array');
ALTER TABLE t ADD INDEX j s TYPE text(tokenizer = 'splitByNonAlpha');
ALTER TABLE t ADD INDEX j lower(s) TYPE text(tokenizer = 'splitByNonAlpha');
ALTER TABLE t DROP INDEX i, ADD INDEX k s TYPE text(tokenizer = 'splitByNonAlpha');
ALTER TABLE t ADD PROJECTION p (SELECT s ORDER BY 'a');
ALTER TABLE t ADD PROJECTION p (SELECT s ORDER BY s, rand());
ALTER TABLE t ADD PROJECTION p (SELECT s ORDER BY lower(s));

-- Parameters that stand for values of an aggregate's argument have its type behind suffixes too, or are refused.
CREATE VIEW v AS SELECT [toDecimal32(2, 2), toDecimal32(0.02, 2)] AS keys, [1, 5] AS vals;
SELECT sumMapFilteredArray([toDecimal32(2, 0)])([keys], [vals]), sumMapFilteredForEach([toDecimal32(2, 0)])([keys], [vals]), sumMapFilteredArgMax([2])(keys, vals, 1) FROM v;
SELECT groupArrayInsertAtArray(7)(keys, vals), groupArrayInsertAtForEach([7])([keys], [1]) FROM v;
SELECT finalizeAggregation(sumMapFilteredState([toDecimal32(2, 2)])(keys, vals)), finalizeAggregation(groupArrayInsertAtState(0)(keys[1], 1)) FROM v;
-- ours: with a parameter of
SELECT finalizeAggregation(sumMapFilteredState([toDecimal32(2, 0)])(keys, vals)) FROM v;
-- ours: call the aggregate itself
SELECT arrayReduce('sumMapFiltered([2])', [keys], [vals]) FROM v;
SELECT arrayReduce('sumMapFiltered([1])', [vals], [keys]) FROM v;
