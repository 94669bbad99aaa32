-- A file with CRLF is refused, and not taken for so many rows with errors that are allowed.
SELECT * FROM format(TSV, 'a Int32, s String', '1\ta\r\n2\tb\r\n') SETTINGS input_format_allow_errors_num = 10;
SELECT * FROM format(TSV, 'a Int32, s String', '1\ta\r\n2\tb\r\n') SETTINGS input_format_allow_errors_ratio = 1;
SELECT * FROM format(TSVWithNames, 'a Int32, s String', 'a\ts\n1\ta\r\n2\tb\r\n') SETTINGS input_format_allow_errors_num = 10;
SELECT * FROM format(TSVWithNames, 'a Int32, s String', 'a\ts\n1\ta\r\n2\tb\r\n');
-- What is skipped at the beginning are rows, not lines.
SELECT * FROM format(CSV, 'a Int32, s String', 'h\r1,a\r2,b\r') SETTINGS input_format_csv_skip_first_lines = 1, input_format_csv_allow_cr_end_of_line = 1;
SELECT * FROM format(CSV, 'a Int32, s String', '0,"y\n5,z"\n1,a\n') SETTINGS input_format_csv_skip_first_lines = 1;
SELECT * FROM format(CSV, '"long\ntitle",x\n1,a\n') SETTINGS input_format_csv_skip_first_lines = 1;
SELECT * FROM format(CSV, 'a Int32, s String', 'Report of "today", 5" wide\n\n1,a\n') SETTINGS input_format_csv_skip_first_lines = 2;
SELECT * FROM format(CSV, 'a Int32, s String', '1,a\n') SETTINGS input_format_csv_skip_first_lines = 1000;
SELECT * FROM format(TSV, 'a Int32, b Int32', 'x\\\ny\n3\t4\n1\t2\n') SETTINGS input_format_tsv_skip_first_lines = 2;
-- An empty field is the default before it is NULL.
SELECT * FROM format(CSV, 'a Int32 DEFAULT 7, n Nullable(Int32) DEFAULT 9', '1,\n') SETTINGS format_csv_null_representation = '';
SELECT * FROM format(CSV, 'a Int32 DEFAULT 7, n Nullable(Int32) DEFAULT 9', '1,\n') SETTINGS format_csv_null_representation = '', input_format_csv_empty_as_default = 0;
SELECT * FROM format(CSV, 'n Nullable(String), a Int8', ',1\n') SETTINGS format_csv_null_representation = '';
SELECT * FROM format(TSV, 'a Int32 DEFAULT 7, n Nullable(Int32) DEFAULT 9', '1\t\n') SETTINGS format_tsv_null_representation = '', input_format_tsv_empty_as_default = 1;
SELECT * FROM format(TSV, 'a Int32 DEFAULT 7, n Nullable(Int32) DEFAULT 9', '1\n\n2\n') SETTINGS input_format_tsv_allow_variable_number_of_columns = 1;
SELECT * FROM format(TSV, 'a Nullable(String)', 'x\n\ny\n') SETTINGS input_format_tsv_allow_variable_number_of_columns = 1;
-- JSON
SELECT * FROM format(JSONEachRow, 'a Int32', '{"a":true}') SETTINGS input_format_json_read_bools_as_numbers = 0;
SELECT * FROM format(JSONEachRow, 'a Bool', '{"a":true}') SETTINGS input_format_json_read_bools_as_numbers = 0;
SELECT * FROM format(JSONAsString, '{"a":1}\n[1,2]\n"x"');
SELECT * FROM format(JSONAsString, '[{"a":NaN}, {"b":"}"}]');
SELECT * FROM format(JSON, 'a Int32', '{"a":1}\n{"a":"x"}\n{"a":2}\n') SETTINGS input_format_allow_errors_num = 1;
SELECT * FROM format(Regexp, 'a Int32', 'x\na=1\ny\na=2\nz') SETTINGS format_regexp = 'a=(\\d)', format_regexp_skip_unmatched = 1;
SELECT * FROM format(JSONEachRow, 'a UInt8, b Array(Int8)', '{"a":true,"b":[false]}') SETTINGS input_format_json_read_bools_as_numbers = 0;
SELECT * FROM format(CSV, 'a Int32, s String', 'a\rb\n1,x\n') SETTINGS input_format_csv_skip_first_lines = 1;
-- Inside of a query's tuple NULL is no default.
CREATE TABLE t (x Tuple(a UInt8, b UInt8)) ENGINE = Memory;
INSERT INTO t SELECT CAST((1, NULL), 'Nullable(Tuple(a UInt8, b Nullable(UInt8)))');
INSERT INTO t SELECT CAST(arrayJoin([(1, 2), NULL]), 'Nullable(Tuple(a UInt8, b UInt16))');
SELECT * FROM t;
