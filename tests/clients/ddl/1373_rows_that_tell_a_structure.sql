-- All formats look at as many rows and bytes for their structure as the settings say, and at one row in any case.
DESC format(TSKV, 'a=1\nb=2\nc=3\n') SETTINGS input_format_max_rows_to_read_for_schema_inference = 2;
DESC format(TSKV, 'a=1\nb=2\nc=3\n') SETTINGS input_format_max_bytes_to_read_for_schema_inference = 1;
DESC format(TSKV, '\n\na=1\nb=2\nc=3\n') SETTINGS input_format_max_rows_to_read_for_schema_inference = 3;
DESC format(Values, '(1),(2),(3.5)') SETTINGS input_format_max_rows_to_read_for_schema_inference = 2;
DESC format(Values, '(1),(2),(3.5)') SETTINGS input_format_max_bytes_to_read_for_schema_inference = 1;
DESC format(JSONObjectEachRow, '{"x":{"a":1},"y":{"b":1},"z":{"c":1}}') SETTINGS input_format_max_rows_to_read_for_schema_inference = 2;
DESC format(JSONObjectEachRow, '{"x":{"a":1},"y":{"b":1},"z":{"c":1}}') SETTINGS input_format_max_bytes_to_read_for_schema_inference = 1;
DESC format(Regexp, '1\n2\n3.5\n') SETTINGS input_format_max_rows_to_read_for_schema_inference = 2, format_regexp = '(.*)', format_regexp_escaping_rule = 'Quoted';
DESC format(Regexp, '1\n2\n3.5\n') SETTINGS input_format_max_bytes_to_read_for_schema_inference = 1, format_regexp = '(.*)', format_regexp_escaping_rule = 'Quoted';
DESC format(CSVWithNames, 'a\n1\n2.5\n') SETTINGS input_format_max_bytes_to_read_for_schema_inference = 1;
