-- Settings by which texts are read and written are those of the whole statement.
CREATE TABLE o (k UInt8) ENGINE = Memory;
INSERT INTO o VALUES (1);
SELECT toDateTime(concat('0', toString(k), '/02/2020')) AS v FROM o SETTINGS cast_string_to_date_time_mode = 'best_effort_us';
-- ours: of a part of the statement
SELECT * FROM (SELECT toDateTime(concat('0', toString(k), '/02/2020')) AS v FROM o SETTINGS cast_string_to_date_time_mode = 'best_effort_us');
SELECT CAST(concat('[''0', toString(k), '/02/2020'']') AS Array(DateTime)) AS v FROM o SETTINGS date_time_input_format = 'best_effort_us';
-- ours: of a part of the statement
SELECT * FROM (SELECT CAST(concat('[''0', toString(k), '/02/2020'']') AS Array(DateTime)) AS v FROM o SETTINGS date_time_input_format = 'best_effort_us');
SELECT JSONExtract(toString(k * 1000), 'DateTime64(3)') AS v FROM o SETTINGS input_format_read_datetime_number_as_raw_value = 1;
-- ours: of a part of the statement
SELECT * FROM (SELECT JSONExtract(toString(k * 1000), 'DateTime64(3)') AS v FROM o SETTINGS input_format_read_datetime_number_as_raw_value = 1);
SELECT toString(toDateTime64(k, 6)) AS v FROM o SETTINGS date_time_64_output_format_cut_trailing_zeros_align_to_groups_of_thousands = 1;
-- ours: of a part of the statement
SELECT * FROM (SELECT toString(toDateTime64(k, 6)) AS v FROM o SETTINGS date_time_64_output_format_cut_trailing_zeros_align_to_groups_of_thousands = 1);
SELECT toJSONString(toFixedString(toString(k), 3)) AS v FROM o SETTINGS output_format_trim_fixed_string = 1;
-- ours: of a part of the statement
SELECT * FROM (SELECT toJSONString(toFixedString(toString(k), 3)) AS v FROM o SETTINGS output_format_trim_fixed_string = 1);
SELECT toString([concat('''', toString(k))]) AS v FROM o SETTINGS output_format_values_escape_quote_with_quote = 1;
-- ours: of a part of the statement
SELECT * FROM (SELECT toString([concat('''', toString(k))]) AS v FROM o SETTINGS output_format_values_escape_quote_with_quote = 1);
SELECT CAST(toBool(k) AS String) AS v FROM o SETTINGS bool_true_representation = 'yes';
-- ours: of a part of the statement
SELECT * FROM (SELECT CAST(toBool(k) AS String) AS v FROM o SETTINGS bool_true_representation = 'yes');
SELECT toTypeName(CAST(tuple(k) AS Tuple(a UInt8))) AS v FROM o SETTINGS print_pretty_type_names = 0;
-- ours: of a part of the statement
SELECT * FROM (SELECT toTypeName(CAST(tuple(k) AS Tuple(a UInt8))) AS v FROM o SETTINGS print_pretty_type_names = 0);
SELECT * FROM (SELECT toDateTime(k) AS v FROM o SETTINGS cast_string_to_date_time_mode = 'best_effort_us');
-- ours: of a part of the statement
CREATE VIEW v AS SELECT toDateTime(concat('0', toString(k), '/02/2020')) AS v FROM o SETTINGS cast_string_to_date_time_mode = 'best_effort_us';
-- ours: of a part of the statement
SELECT * FROM (SELECT toUnixTimestamp(concat('0', toString(k), '/02/2020')) AS v FROM o SETTINGS cast_string_to_date_time_mode = 'best_effort_us');
-- Calls that they do not change.
SELECT * FROM (SELECT CAST(a AS DateTime) AS a, b FROM format(CSV, 'a String, b DateTime', '2020-01-01 00:00:00,01/02/2020') SETTINGS date_time_input_format = 'best_effort_us');
SELECT * FROM (SELECT concat(toString(k), 'x') AS a, toTypeName((k, k)) AS b FROM o SETTINGS output_format_trim_fixed_string = 1, print_pretty_type_names = 0);
-- Those of a materialized view hold.
CREATE TABLE s (t String) ENGINE = Null;
CREATE TABLE times (v DateTime) ENGINE = Memory;
CREATE MATERIALIZED VIEW m TO times AS SELECT toDateTime(t) AS v FROM s;
ALTER TABLE m MODIFY QUERY SELECT toDateTime(t) AS v FROM s SETTINGS cast_string_to_date_time_mode = 'best_effort_us';
INSERT INTO s VALUES ('01/02/2020');
SELECT * FROM times;
-- ours: of a part of the statement
SELECT * FROM (SELECT accurateCastOrDefault('2020-01-02T03:04:05+02:00', 'DateTime', toDateTime(5)) AS v SETTINGS cast_string_to_date_time_mode = 'basic');
