-- Pretty: bytes that are no UTF-8, the readable number beside several lines, the line for rows that are left out.
SELECT unhex('61FF62') AS a, unhex('E282') AS b, unhex('F09F41') AS c FORMAT PrettyCompact;
SELECT unhex('6162FF6364E2826566') AS a, 1 AS b SETTINGS output_format_pretty_max_value_width = 4 FORMAT PrettyCompact;
SELECT 'a\nb' AS s, 12345678 AS n FORMAT PrettyCompact;
SELECT 'a' AS s FROM numbers(5) SETTINGS output_format_pretty_max_rows = 2 FORMAT PrettyCompact;
SELECT 'a' AS s FROM numbers(5) SETTINGS output_format_pretty_max_rows = 2 FORMAT PrettySpace;
SELECT 'aa' AS s FROM numbers(5) SETTINGS output_format_pretty_max_rows = 2 FORMAT PrettyCompact;
SELECT 'aa' AS s FROM numbers(5) SETTINGS output_format_pretty_max_rows = 2 FORMAT PrettySpace;

-- Blanks in CSV, and by its rule.
SELECT * FROM format(CSV, 'a Nullable(String), b String', '\\N ,\\N \n \\N,\\N\n');
SELECT * FROM format(CustomSeparated, 'a String, b String', '  x ,  "y"\n') SETTINGS format_custom_escaping_rule = 'CSV', format_custom_field_delimiter = ',';
SELECT * FROM format(CustomSeparatedIgnoreSpaces, 'a String, b String', '  x ,  "y"\n') SETTINGS format_custom_escaping_rule = 'CSV', format_custom_field_delimiter = ',';
SELECT * FROM format(Regexp, 'a String, b String', ' a ; "b"') SETTINGS format_regexp = '(.*);(.*)', format_regexp_escaping_rule = 'CSV';

-- Inferred types.
SELECT * FROM format(CustomSeparated, '"1","true","2020-01-01","[1]",2,  3\n') SETTINGS format_custom_escaping_rule = 'CSV', format_custom_field_delimiter = ',';
SELECT * FROM format(CustomSeparated, '"1"\t"[1]"\t"2020-01-01"\t[1]\t"null"\n') SETTINGS format_custom_escaping_rule = 'JSON';
SELECT * FROM format(CustomSeparated, '''1''\t2\n') SETTINGS format_custom_escaping_rule = 'Quoted';
SELECT * FROM format(Regexp, '"1";2') SETTINGS format_regexp = '(.*);(.*)', format_regexp_escaping_rule = 'CSV';
-- ours: Array(Dynamic)
SELECT * FROM format(JSONEachRow, '{"a":[[1],[],["a"]]}');
SELECT * FROM format(JSONEachRow, '{"a":[[1]]} {"a":[["a"]]}');
SELECT * FROM format(JSONEachRow, '{"a":[[1],["a"]]}') SETTINGS input_format_json_infer_array_of_dynamic_from_array_of_different_types = 0;

-- NULL in JSONColumns is the type's default, not the column's.
CREATE TABLE d (k Int8, a Int8 DEFAULT 7, e Date32) ENGINE = Memory;
INSERT INTO d FORMAT JSONColumns {"k":[1,2],"a":[null,1]};
SELECT * FROM d ORDER BY k;

-- Parquet: a timestamp without a zone, a struct of other names, a Date32 that is NULL.
SELECT * FROM format(Parquet, 't Date, s Tuple(x Int8, y Int8), d Date32', unhex('504152311500151c151c2c15021500150615061c000000020000000201805556636f0100001500151c151c2c15021500150615061c00000002000000020201000000000000001500151c151c2c15021500150615061c00000002000000020202000000000000001500150c150c2c15021500150615061c0000000200000002001504196c35001806736368656d611506001504250218017425124c8c121c1c000000000035021801731504001504250218016100150425021801620015022502180164250c4c6c0000001602191c194c26001c1504192506001918017415001602164216422608491c150015001502003c29061926000200000026001c1504192506001928017301611500160216421642264a491c150015001502003c2906193600000200000026001c1504192506001928017301621500160216421642268c01491c150015001502003c2906193600000200000026001c15021925060019180164150016021632163226ce01491c150015001502003c29061926020000000016f8011602260816f801002820706172717565742d6370702d6172726f772076657273696f6e2032362e302e31194c1c00001c00001c00001c0000003c01000050415231')) SETTINGS session_timezone = 'Asia/Tokyo';

-- Quotes that open nothing in VALUES.
CREATE TABLE v (s String, n Int8) ENGINE = Memory;
INSERT INTO v VALUES ($$it's$$, 1);
INSERT INTO v VALUES (concat($x$a'b$x$, 'c'), 2), ($$$$, 3);
INSERT INTO v VALUES (concat('a', # it's
'c'), 4);
SELECT * FROM v ORDER BY n;
