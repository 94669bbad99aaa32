-- Settings by which ClickHouse reads other rows of a File table than it was given.
-- ours: input_format_csv_skip_first_lines
CREATE TABLE a (x UInt8) ENGINE = File(CSV) SETTINGS input_format_csv_skip_first_lines = 1;
-- ours: output_format_float_precision
CREATE TABLE b (x Float64) ENGINE = File(CSV) SETTINGS output_format_float_precision = 2;
CREATE TABLE c (x UInt8) ENGINE = File(CSV) SETTINGS input_format_csv_skip_first_lines = 0;
