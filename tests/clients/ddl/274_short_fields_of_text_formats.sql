-- Blanks in quotes belong to the name of an Enum's member.
SELECT toInt8(x) AS n FROM format(CSV, 'x Enum8(\'a\' = 1, \' a\' = 2, \'a \' = 3)', '" a"\n"a "\n a \n') ORDER BY n;

-- Numbers, times and addresses in single quotes; those of a text are a part of it.
SELECT * FROM format(CSV, 'i Int8, f Float64, d Decimal(5, 1), w Int256, day Date, t DateTime(\'UTC\'), ip IPv4, e Nullable(Int8), s String',
    '\'4\',\'1.5\',\'2.5\',\'7\',\'2020-01-02\',\'2020-01-02 03:04:05\',\'1.2.3.4\',\'\',\'a\'\n');

-- An empty field is 0 of a decimal and a wide integer, as of other integers.
SELECT * FROM format(TSV, 'd Decimal(5, 1), n Nullable(Decimal(50, 1)), w Int256, i Int8', '\t\t\t1\n');
SELECT * FROM format(CSV, 'd Decimal(5, 1), n Nullable(Decimal(50, 1)), w Int256, i Int8', '"","","",1\n');
SELECT * FROM format(CSV, 'd Decimal(5, 1), n Nullable(Decimal(50, 1)), w Int256, i Int8', ',,,1\n') SETTINGS input_format_csv_empty_as_default = 0;

-- A tab or line feed behind a backslash ends no field: in TSKV, in names, and where types are inferred.
SELECT * FROM format(TSKV, 'x String, y String, z String', 'x=a\\\tb\ty=c\\\nd\\\\\tz=e\n');
SELECT * FROM format(TSKV, 'x=a\\\tb\ty=c\\\nd\\\\\tz=1\n');
SELECT * FROM format(TSV, 'a\\\tb\tc\\\nd\t1\n');
SELECT * FROM format(TSVWithNames, 'a\\\tb\tc\n1\t2\n');

-- With a blank behind it a number is a text, and so is a blank alone.
SELECT * FROM format(TSV, '1 \t1.5 \ttrue \t1\t1\n2\t2\tfalse\t \t2\n') ORDER BY c5;

-- No Date has a negative number.
SELECT * FROM format(JSONEachRow, 'x Date', '{"x":-1}');
SELECT * FROM format(JSONEachRow, 'x Date32', '{"x":-1}');
