-- The query of an EXPLAIN has its own, also where that is a subquery.
SELECT count() > 0 FROM (EXPLAIN SELECT toDateTime(toString(number)) FROM numbers(1) SETTINGS cast_string_to_date_time_mode = 'best_effort_us');
SELECT count() > 0 FROM (EXPLAIN PIPELINE SELECT toString(number::Bool) FROM numbers(1) SETTINGS bool_true_representation = 'yes');
