-- What is looked up has more values than the key that it is looked up by.
CREATE TABLE p (id UInt32, x UInt32, l LowCardinality(String)) ENGINE = MergeTree ORDER BY id;
INSERT INTO p SELECT number, cityHash64(number) % 1000000007, toString(number % 2) FROM numbers(110000);
DELETE FROM p WHERE 0;
CREATE TABLE j (k String, v LowCardinality(String)) ENGINE = Join(ANY, LEFT, k);
INSERT INTO j SELECT toString(number), concat('v', toString(number)) FROM numbers(40);
SELECT joinGet('j', 'v', l) AS k, count() FROM p GROUP BY k ORDER BY k;
SELECT DISTINCT upper(joinGet('j', 'v', l)) AS k FROM p ORDER BY k;

-- Rows are counted before a sort tells the scan which it does not need.
SELECT count(), min(n) > 1000 FROM (SELECT n FROM (SELECT x, rowNumberInAllBlocks() AS n FROM p) ORDER BY x DESC LIMIT 4)
SETTINGS max_threads = 1, query_plan_execute_functions_after_sorting = 0, use_top_k_dynamic_filtering = 0, use_skip_indexes_for_top_k = 0, query_plan_optimize_lazy_materialization = 0;
