-- As in an INSERT, a time of `format(Values, …)` that 'basic' does not read is cast, by `cast_string_to_date_time_mode`.
SELECT * FROM format(Values, 'a Nullable(DateTime)', '(''2020-01-02T03:04:05Z''), (''x'')') SETTINGS date_time_input_format = 'basic';
SELECT * FROM format(Values, 'a DateTime', '(''2020-01-02T03:04:05+01:00'')') SETTINGS date_time_input_format = 'basic';
SELECT * FROM format(Values, 'a DateTime64(3)', '(''2020-01-02T03:04:05.5+01:00'')') SETTINGS date_time_input_format = 'basic', session_timezone = 'Asia/Tokyo';
SELECT * FROM format(Values, 'a Nullable(DateTime)', '(''03/04/2020 10:00'')') SETTINGS date_time_input_format = 'basic', cast_string_to_date_time_mode = 'best_effort_us';
SELECT * FROM format(Values, 'a Nullable(DateTime)', '(''2020-01-02T03:04:05+01:00'')') SETTINGS date_time_input_format = 'basic', cast_string_to_date_time_mode = 'basic';
SELECT * FROM format(Values, 'a DateTime', '(''2200-01-02 03:04:05'')') SETTINGS date_time_input_format = 'basic', date_time_overflow_behavior = 'throw';
