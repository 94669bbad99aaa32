-- Settings by which applications guard a server: a query that stays within them is answered.
SELECT sum(number) FROM numbers(1000) SETTINGS min_execution_speed = 1, min_execution_speed_bytes = 1, max_estimated_execution_time = 600;
SELECT sum(number) FROM numbers(1000) SETTINGS max_execution_time_leaf = 600, max_concurrent_queries_for_user = 100;
SELECT if(number > 1, 'a', toString(number)) FROM numbers(3) SETTINGS short_circuit_function_evaluation = 'disable';
SELECT 1 SETTINGS short_circuit_function_evaluation = 'never';
-- No machine is this fast, but nobody looks before the time for it.
SELECT sum(number) FROM numbers(1000) SETTINGS min_execution_speed = 1000000000000, timeout_before_checking_execution_speed = 600;
SELECT sum(number) FROM numbers(100000000000) SETTINGS min_execution_speed = 1000000000000, timeout_before_checking_execution_speed = 0;
SELECT sum(number) FROM numbers(100000000000) SETTINGS min_execution_speed_bytes = 10000000000000, timeout_before_checking_execution_speed = 0;
SELECT sum(number) FROM numbers(100000000000000) SETTINGS max_estimated_execution_time = 1, timeout_before_checking_execution_speed = 0.01;
SELECT sum(number) FROM numbers(1000000) SETTINGS max_estimated_execution_time = 0.000001, timeout_before_checking_execution_speed = 0;
