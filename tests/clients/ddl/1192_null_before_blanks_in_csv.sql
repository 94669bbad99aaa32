-- NULL with blanks behind it is a text in CSV, but under `input_format_csv_use_default_on_bad_values`.
SELECT isNull(a) AS n, b FROM format(CSV, 'a Nullable(String), b UInt8', ' \\N ,1\n\\N ,2\n \\N,3\n');
SET input_format_csv_use_default_on_bad_values = 1;
SELECT isNull(a) AS n, b FROM format(CSV, 'a Nullable(String), b UInt8', ' \\N ,1\n\\N\t,2\n \\N,3\n\\Nx,4\n"\\N",5\n');
SELECT b, length(a) AS n FROM format(CSV, 'b UInt8, a String', '1,\\N \n2,\\N ');
SELECT length(a) AS n FROM format(CSV, 'a String, b UInt8', '\\N ,2\n') SETTINGS input_format_csv_trim_whitespaces = 0;
SELECT length(a) AS n FROM format(CSV, 'a String, b UInt8', '\\N ,2\n') SETTINGS input_format_null_as_default = 0;
