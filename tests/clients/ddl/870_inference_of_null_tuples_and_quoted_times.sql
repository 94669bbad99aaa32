-- Inside of a tuple that was NULL, only what was NULL itself is Nullable.
SELECT toTypeName(c1), * FROM format(TSV, '(1,2)\n');
SELECT toTypeName(c1), * FROM format(TSV, '\\N\n(1,2)\n');
SELECT toTypeName(c1), * FROM format(TSV, '(1,2)\n\\N\n(1.5,2)\n');
SELECT toTypeName(c1), * FROM format(TSV, '\\N\n(1,NULL)\n(1,2)\n');
SELECT toTypeName(c1), * FROM format(TSV, '\\N\n([1],(2,3))\n');
SELECT toTypeName(c1), * FROM format(TSV, '[(1,true),NULL]\n');
SELECT toTypeName(c1), * FROM format(TSV, '\\N\n(true,\'a\',{\'a\':1})\n');
SELECT toTypeName(c1), * FROM format(TSV, '\\N\n(true,1)\n') SETTINGS schema_inference_make_columns_nullable = 2;
DESCRIBE format(TSV, '\\N\n(true,NULL)\n(true,1)') SETTINGS schema_inference_make_columns_nullable = 0;
SELECT toTypeName(c1), * FROM format(Values, '(NULL),((1,2))');
SELECT toTypeName(c1), * FROM format(Values, '([(1,2),NULL])');
DESCRIBE format(CSV, '\\N\n"(1,2)"') SETTINGS input_format_csv_try_infer_strings_from_quoted_tuples = 0;
SELECT toTypeName(c1), * FROM format(CustomSeparated, 'NULL\n(1,2)\n') SETTINGS format_custom_escaping_rule = 'Quoted';

-- Not so in JSON and TSKV.
SELECT toTypeName(c1), * FROM format(JSONCompactEachRow, '[null]\n[{"b":1}]');
SELECT toTypeName(c1), * FROM format(TSKV, 'c1=\\N\nc1=(1,2)\n');

-- Times of CSV may stand in single quotes, texts and numbers keep theirs.
SELECT toTypeName(c1), * FROM format(CSV, '\'2020-01-01\'\n');
SELECT toTypeName(c1), * FROM format(CSV, '\'2020-01-01 10:00:00.5\'\n');
SELECT toTypeName(c1), * FROM format(CSV, '\'2020-01-01\'\n2020-01-02\n\'2020-01-01 10:00:00\'\n');
SELECT toTypeName(c1), * FROM format(CSV, '\'1 Jan 2020 10:00\'\n');
SELECT toTypeName(c1), * FROM format(CSV, 'c1\n\'2020-01-01\'\n');
SELECT toTypeName(c1), * FROM format(CSV, '\'2020-01-01\'\nabc\n');
SELECT toTypeName(c1), * FROM format(CSV, '\'2020-01-01\'x\n');
SELECT toTypeName(c1), * FROM format(CSV, '\'1\'\n');
SELECT toTypeName(c1), * FROM format(CSV, '\'\'\n');
SELECT toTypeName(c1), * FROM format(CSV, '\'\n');
SELECT toTypeName(c1), * FROM format(CustomSeparated, '\'2020-01-01\'\n') SETTINGS format_custom_escaping_rule = 'CSV';
