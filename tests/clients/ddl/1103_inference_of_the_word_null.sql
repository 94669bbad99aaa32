-- To inference the word NULL is no text, so that a first row with it is no header; nor is a number behind blanks.
SELECT * FROM format(TSV, 'NULL\tx\nabc\t1\n');
DESCRIBE format(TSV, 'null\n1\n');
DESCRIBE format(TSV, 'a\tb\tc\nNULL\t NULL\tNULL \n1\t2020-01-01\t1\n');
SELECT * FROM format(TSV, 'NULL\n1\n');
SELECT * FROM format(TSV, 'NULL\n');
DESCRIBE format(TSV, 'NULL\nx\n') SETTINGS schema_inference_make_columns_nullable = 'auto';
DESCRIBE format(TSKV, 'a=NULL\na=1\n');
SELECT * FROM format(CSV, '"NULL",x\nabc,1\n');
SELECT * FROM format(CSV, 'NULL,x\nabc,1\n');
DESCRIBE format(TSV, ' 1\t 01\t 1.5\t true\t1 \t01\n');
SELECT * FROM format(TSV, ' 1\n2\n');
