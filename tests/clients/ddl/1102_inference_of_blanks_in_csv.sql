-- Where a field of CSV keeps its blanks, they are a text alone and beside a number, and a day beside them is a time.
SELECT * FROM format(CSV, ' , 1, 2020-01-01,2020-01-01 10:00:00.5 ,1\n2,2,2020-01-02,2020-01-02,2\n') SETTINGS input_format_csv_trim_whitespaces = 0;
SELECT * FROM format(CSV, ' , 1, 2020-01-01,2020-01-01 10:00:00.5 ,1\n2,2,2020-01-02,2020-01-02,2\n');
DESCRIBE format(CustomSeparated, ' \t 2020-01-01\t1\n2\t2020-01-02\t1\n') SETTINGS format_custom_escaping_rule = 'CSV';
