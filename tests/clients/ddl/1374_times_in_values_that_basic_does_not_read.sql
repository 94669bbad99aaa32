-- A text in VALUES that `date_time_input_format = 'basic'` does not read is cast, by `cast_string_to_date_time_mode`.
CREATE TABLE t (k UInt8, a DateTime, b Nullable(DateTime64(3))) ENGINE = MergeTree ORDER BY k;
INSERT INTO t SETTINGS date_time_input_format = 'basic' VALUES (1, '2020-04-03T10:00:00+02:00', '2020-04-03 10:00:00.123Z');
INSERT INTO t SETTINGS date_time_input_format = 'basic' VALUES (2, '03/04/2020 10:00', 'x');
INSERT INTO t SETTINGS date_time_input_format = 'basic', cast_string_to_date_time_mode = 'best_effort_us' VALUES (3, '03/04/2020 10:00', '03/04/2020 10:00');
INSERT INTO t SETTINGS date_time_input_format = 'basic', cast_string_to_date_time_mode = 'basic' VALUES (4, '2020-04-03 10:00:00', '03/04/2020 10:00');
INSERT INTO t SETTINGS date_time_input_format = 'basic', cast_string_to_date_time_mode = 'basic' VALUES (5, '03/04/2020 10:00', NULL);
INSERT INTO t SETTINGS date_time_input_format = 'basic' VALUES (6, 'x', NULL);
SELECT * FROM t ORDER BY k;
