-- A column of nothing but NULL is a String where only what was seen to be NULL is Nullable.
SELECT * FROM format(CSV, '1,\\N') SETTINGS schema_inference_make_columns_nullable = 'auto';
SELECT * FROM format(TSKV, 'a=\\N\tb=1\n') SETTINGS schema_inference_make_columns_nullable = 'auto';
SELECT * FROM format(CSV, '1,\\N\n2,a') SETTINGS schema_inference_make_columns_nullable = 'auto';
SELECT * FROM format(CSV, '1,\\N');
-- The texts of JSONStrings are read as those of TabSeparated.
SELECT * FROM format(JSONStringsEachRow, 'e Enum8(\'1\' = 2, \'z\' = 1)', '{"e":"1"}') SETTINGS input_format_tsv_enum_as_number = 1;
SELECT * FROM format(JSONCompactStringsEachRow, 'e Enum8(\'1\' = 2, \'z\' = 1)', '["1"]') SETTINGS input_format_tsv_enum_as_number = 1;
SELECT * FROM format(JSONEachRow, 'e Enum8(\'1\' = 2, \'z\' = 1)', '{"e":"1"}') SETTINGS input_format_tsv_enum_as_number = 1;
