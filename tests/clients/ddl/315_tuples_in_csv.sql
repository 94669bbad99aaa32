-- A tuple under a name takes a field for each element, as others do.
SELECT * FROM format(CSV, 'p Point', '"(1,2)"');
SELECT * FROM format(CSV, 'p SimpleAggregateFunction(any, Tuple(Int8, Int8))', '"(1,2)"');
SELECT * FROM format(CSV, 'p Point', '"(1,2)"') SETTINGS input_format_csv_deserialize_separate_columns_into_tuple = 0;
SELECT * FROM format(CSV, 'p Point, a Int8', '1,2,3\n,4');
SELECT * FROM format(CSV, 'p Point, a Int8', ',2,3') SETTINGS input_format_csv_empty_as_default = 0;
-- So it does in an array, whose bracket ends the last of them.
SET input_format_csv_arrays_as_nested_csv = 1;
SELECT * FROM format(CSV, 'p Array(Point)', '"1,2,3,4"');
SELECT * FROM format(CSV, 'p Array(Point)', '"[1,2,3,4]"');
SELECT * FROM format(CSV, 'p Array(Tuple(Float64, Int8))', '"[1,2,3,4]"');
SELECT * FROM format(CSV, 'p Array(Tuple(String, Int8))', '"[""a]"",2]"');
SELECT * FROM format(CSV, 'p Array(Tuple(Int8, String))', '"[1,""a]""]"');
