CREATE TABLE t (k UInt32, s String) ENGINE = MergeTree ORDER BY k;
INSERT INTO t SELECT number, toString(number % 3) FROM numbers(20);
-- Algorithms that spill have no limit of rows.
SELECT count() FROM numbers(20) AS a JOIN numbers(20) AS b USING number SETTINGS join_algorithm = 'grace_hash', max_rows_in_join = 5, join_overflow_mode = 'break', max_block_size = 2;
SELECT count() FROM t AS a JOIN t AS b USING k SETTINGS join_algorithm = 'full_sorting_merge', max_rows_in_join = 5;
SELECT count() FROM t AS a JOIN t AS b USING k SETTINGS join_algorithm = 'partial_merge', max_rows_in_join = 5;
SELECT count() FROM t AS a JOIN t AS b USING k SETTINGS join_algorithm = 'hash,grace_hash', max_rows_in_join = 5;
-- Those that merge take the first partner.
SELECT sum(b.k) FROM t AS a ANY LEFT JOIN t AS b ON a.s = b.s SETTINGS join_algorithm = 'partial_merge', join_any_take_last_row = 1;
SELECT sum(b.k) FROM t AS a ANY LEFT JOIN t AS b ON a.s = b.s SETTINGS join_algorithm = 'hash', join_any_take_last_row = 1;
SET count_distinct_implementation = 'uniqHLL12';
SELECT count(DISTINCT number), countDistinctIf(number, number > 0), count(DISTINCT number) FILTER (WHERE number > 0) FROM numbers(5000);
SELECT countDistinctOrNull(number), countDistinctArray([number]), countIf(DISTINCT number, number > 0) FROM numbers(5000);
SELECT countDistinctIf(number, number > 0) FROM numbers(5000) SETTINGS rewrite_count_distinct_if_with_count_distinct_implementation = 1;
-- ours: allow_simdjson
SELECT isValidJSON('{"a":"\xff"}') SETTINGS allow_simdjson = 0;
