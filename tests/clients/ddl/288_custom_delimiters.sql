-- By the rule Escaped a tab or line feed behind a backslash belongs to its field.
SELECT * FROM format(CustomSeparated, 'a String, b String', 'x\\\ty\tz\\\nw\nv\\\\\tu\n');
SELECT * FROM format(CustomSeparated, 'a String, b String', 'x\\\ty\n') SETTINGS format_custom_escaping_rule = 'Raw';

-- Names in a Template may stand in quotes.
SELECT 1 AS a, 2 AS `x:y}` SETTINGS format_template_row_format = '${"a":CSV};${`x:y}`:CSV}', format_template_resultset_format = '<${"data"}>' FORMAT Template;

-- A group of Base32 has letters.
SELECT tryBase32Decode('MZXW6YTB========');
SELECT base32Decode('========');

-- By the rule CSV a field without quotes ends before a whole delimiter, the last one before that of its row.
SET format_custom_escaping_rule = 'CSV', format_custom_field_delimiter = '|', format_custom_row_after_delimiter = ';';
SELECT * FROM format(CustomSeparated, 'a Int8, b Nullable(String)', '1|x ;2|\\N;3|;');
SELECT * FROM format(CustomSeparated, 'a String, b Date', 'x;y|2020-01-01;z|2020-01-02;') SETTINGS input_format_custom_detect_header = 0;
SELECT * FROM format(CustomSeparated, '1|x;2|y;');
SELECT * FROM format(CustomSeparated, 'a Int8, b Int8', '1;2|3|4;') SETTINGS input_format_custom_allow_variable_number_of_columns = 1;
-- The elements of a tuple have CSV's own delimiter.
SELECT * FROM format(CustomSeparated, 'a Tuple(Int8, Int8), b Tuple(String, Int8)', '1,2|"x",3;4,5|"y",6;') SETTINGS input_format_custom_detect_header = 0;
SET format_custom_field_delimiter = '||', format_custom_row_after_delimiter = '\n';
SELECT * FROM format(CustomSeparated, 'a String, b String', 'x|y ||z \n');
SET format_custom_field_delimiter = '|', format_custom_row_after_delimiter = '|\n';
SELECT * FROM format(CustomSeparatedWithNames, 'a String, b String', 'b|a|\nx |y |\n');
SELECT * FROM format(CustomSeparated, '"x"|1|\n"y"|2|\n');
