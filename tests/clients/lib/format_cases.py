"""Statements about formats and their settings, made of a few lists: what each setting does to each format, and how each type is read from each text."""
import itertools

ROW = r"""SELECT toUInt8(1) AS a, toInt64(-9) AS b, 1.5 AS c, toFloat32(0.1) AS d, 'a\tb"q\'\\/<&' AS e, toFixedString('ab', 3) AS f, toDate('2020-01-02') AS g,
toDate32('1950-01-02') AS h, toDateTime('2020-01-01 00:00:00', 'UTC') AS i, toDateTime64('2020-01-01 00:00:00.120', 6, 'UTC') AS j, toUUID('61f0c404-5cb3-11e7-907b-a6006ad3dba0') AS k,
toIPv4('1.2.3.4') AS l, toIPv6('::1') AS m, true AS n, toDecimal64(-1.50, 4) AS o, CAST('a' AS Enum8('a' = 1, 'b' = 2)) AS q, CAST('x' AS LowCardinality(Nullable(String))) AS r,
CAST(NULL AS Nullable(Int32)) AS s, [['a', 'b'], []] AS t, map('k', [1, 2], '', []) AS u, CAST((1, 'y') AS Tuple(x Int8, y String)) AS v, (toUInt8(3), NULL) AS w,
toUInt64(1844674407370955161) AS y, nan AS z, inf AS z1, toInt256(5) AS aa, INTERVAL 3 DAY AS ab, 12345678.0 AS ac, 3.0 AS ad, 1 / 3 AS ae""".replace("\n", " ")

TEXTS = "TSVWithNamesAndTypes TSVRaw CSVWithNamesAndTypes JSONEachRow JSONCompactEachRowWithNamesAndTypes JSONStringsEachRow Values SQLInsert Vertical Markdown TSKV CustomSeparated".split()
DOCUMENTS = "XML JSON JSONColumnsWithMetadata JSONCompactStrings".split()
OUTPUT_SETTINGS = """output_format_always_write_decimal_point_in_float_and_decimal=1 output_format_float_precision=3 output_format_trim_fixed_string=1
output_format_values_escape_quote_with_quote=1 interval_output_format='kusto' date_time_64_output_format_cut_trailing_zeros_align_to_groups_of_thousands=1
output_format_json_validate_utf8=1 output_format_decimal_trailing_zeros=1 bool_true_representation='yes' date_time_output_format='iso' date_time_output_format='unix_timestamp'
output_format_json_quote_64bit_integers=1 output_format_json_quote_decimals=1 output_format_json_quote_64bit_floats=1 output_format_json_quote_denormals=1
output_format_json_escape_forward_slashes=0 output_format_json_named_tuples_as_objects=0 output_format_json_skip_null_value_in_named_tuples=1
output_format_json_map_as_array_of_tuples=1 format_tsv_null_representation='NIL' format_csv_null_representation='NIL' format_csv_delimiter=';'
output_format_csv_serialize_tuple_into_separate_columns=0 output_format_csv_header_serialize_tuple_into_separate_columns=0
output_format_markdown_escape_special_characters=1 session_timezone='Asia/Tokyo' output_format_json_array_of_rows=1 output_format_pretty_row_numbers=0""".split()

TABLES = "Pretty PrettyCompact PrettySpace Vertical".split()
PRETTY_SETTINGS = ["", "output_format_pretty_color=1", "output_format_pretty_grid_charset='ASCII'", "output_format_pretty_use_nbsp_for_padding=1", "output_format_pretty_row_numbers=0",
                   "output_format_pretty_display_footer_column_names_min_rows=2", "output_format_pretty_max_rows=1", "output_format_pretty_max_column_pad_width=7",
                   "output_format_pretty_max_value_width=7", "output_format_pretty_max_value_width=7, output_format_pretty_max_value_width_apply_for_single_value=1",
                   "output_format_pretty_multiline_fields=0", "output_format_pretty_named_tuples_as_json=0", "output_format_pretty_single_large_number_tip_threshold=0"]
PRETTY_ROWS = [r"SELECT 1234567 AS a, 'x ' AS b, NULL AS c, 'a\nb' AS d, -12345.5 AS e, 12345678 AS f", "SELECT 12345678 AS a FROM numbers(2)", "SELECT repeat('x', number * 5) AS a, 1 AS b FROM numbers(4)",
               "SELECT repeat('x', 20) AS a", r"SELECT 'a\nb' AS a, 1 AS b", "SELECT CAST((1, 'y', [(1, 'q')]) AS Tuple(x Int8, y String, z Array(Tuple(k UInt8, l String)))) AS v",
               "SELECT number AS a FROM numbers(55)", "SELECT 'é' AS a, '日本' AS b, '👍' AS c", r"SELECT 'x\ty' AS a, '' AS b"]

METRIC = "SELECT * FROM values('name String, type String, help String, labels Map(String, String), value Float64, timestamp Int64', {})"
OTHERS = [
    *((f"SELECT 1 AS a GROUP BY a WITH TOTALS SETTINGS extremes=1, output_format_{name.lower()}_crlf_end_of_line=1", name) for name in ("TSV", "CSV")),
    ("SELECT 12345 AS a, 'abcdef' AS b SETTINGS output_format_pretty_max_value_width=0", "PrettyCompact"),
    ("SELECT number FROM numbers(3)", "Npy"), ("SELECT toString(number * 100) FROM numbers(3)", "Npy"), ("SELECT [[1.5, 2.5]] FROM numbers(2)", "Npy"), ("SELECT 'x' WHERE 0", "Npy"),
    ("SELECT [1, 2] AS a, map('k', [1, 2]) AS b, [[1, 2], [3]] AS c, (1, [2, 3]) AS d, 'a' AS e", "HiveText"),
    (METRIC.format("('a', 'counter', 'Help a', map('method', 'get', 'code', '200'), 5, 100), ('a', 'counter', 'Help a', map('method', 'post'), 6, 0), ('b', '', '', map(), 1.5, 0)"), "Prometheus"),
    (METRIC.format("('h', 'histogram', 'H', map('le', '0.1'), 5, 0), ('h', 'histogram', 'H', map('le', '0.05'), 2, 0), ('h', 'histogram', 'H', map('count', ''), 9, 0), ('h', 'histogram', 'H', map('sum', ''), 53.5, 0)"), "Prometheus"),
    (METRIC.format("('s', 'summary', 'S', map('quantile', '0.9'), 5, 0), ('s', 'summary', 'S', map('quantile', '0.5'), 9, 0), ('s', 'summary', 'S', map('sum', ''), inf, 0)"), "Prometheus"),
    (METRIC.format("('h', '', '', map('le', '+Inf', 'k', 'b', 'k', 'a'), 5, 7), ('h', 'histogram', 'H', map('le', '+Inf'), 6, 8), ('i', 'histogram', '', map(), 1, 0)"), "Prometheus"),
    (METRIC.format("('h', 'histogram', '', map('a', 'b'), 1, 0), ('h', 'histogram', '', map('le', '2'), 2, 0), ('h', 'histogram', '', map('le', '1'), 3, 0), ('h', 'histogram', '', map('le', 'x'), 4, 0)"), "Prometheus"),
    (r"SELECT 'm' AS name, 'h\xff\n' AS help, map('k', char(0, 8, 9, 10, 12, 13, 34, 39, 92, 255)) AS labels, 1 AS value", "Prometheus"),
    ("SELECT 'a' AS name, toDecimal32(1.5, 2) AS value, toNullable('h') AS help, CAST(NULL, 'Nullable(Int64)') AS timestamp", "Prometheus"),
    ("SELECT 1125000 AS a, -2125000 AS b, toFloat32(1.015e12) AS c, 1e300 AS d, 500 AS e SETTINGS output_format_pretty_single_large_number_tip_threshold = 10", "Vertical"),
]


def outputs():
    """(statement, format)"""
    for setting in OUTPUT_SETTINGS:
        for name in TEXTS:
            yield f"{ROW} SETTINGS {setting}", name
        for name in DOCUMENTS:
            yield f"{ROW} SETTINGS {setting}, output_format_write_statistics=0", name
    for name, row, setting in itertools.product(TABLES, PRETTY_ROWS, PRETTY_SETTINGS):
        yield f"{row} SETTINGS {setting}" if setting else row, name
    yield from OTHERS


VALUES = {
    "UInt8": "1 255 256 x 1.5 +5", "Int8": "-128 -129 127", "Int64": "9223372036854775807 9223372036854775808", "UInt64": "18446744073709551615", "Float64": "1.5 1e5 inf -inf .5 5.",
    "Float32": "0.1 1e-46", "Bool": "true false 1 0", "Date": "2020-01-01 20200101 2020-1-1 1900-01-01", "Date32": "1900-01-01 2300-01-01", "DateTime": "2020-01-01T00:00:00Z 1577836800",
    "DateTime64(3)": "2020-01-01T00:00:00.123456 1577836800.5", "UUID": "61f0c404-5cb3-11e7-907b-a6006ad3dba0 x", "IPv4": "1.2.3.4 1.2.3", "IPv6": "::1 ::ffff:1.2.3.4 zz",
    "Decimal(9, 2)": "1.23 1.239 -0.005 1e2", "FixedString(3)": "abc ab abcd", "Enum8('a' = 1, 'b' = 2)": "a 1 c", "Array(UInt8)": "[1,2] [] [256]", "Array(String)": "['a','b']",
    "Map(String, UInt8)": "{'a':1} {} {'a':1,'a':2}", "Tuple(UInt8, String)": "(1,'a')", "Nullable(UInt8)": r"\N NULL 1", "Nullable(String)": r"\N NULL null", "Int128": "170141183460469231731687303715884105727",
    "Array(Nullable(UInt8))": "[1,NULL]", "String": r"a a\tb \x41",
}


def text(data):
    return "'" + data.replace("\\", "\\\\").replace("'", "\\'") + "'"


def inputs():
    """Statements that read data, or say what is in it."""
    for kind, values in VALUES.items():
        for value in values.split(" "):
            quoted = value.replace("\\", "\\\\").replace('"', '\\"')
            for name, data in (("TSV", f"{value}\n"), ("CSV", f"{value}\n"), ("CSV", '"' + value.replace('"', '""') + '"\n'), ("TSVRaw", f"{value}\n"), ("JSONEachRow", f'{{"a":{value}}}'),
                               ("JSONEachRow", f'{{"a":"{quoted}"}}'), ("JSONStringsEachRow", f'{{"a":"{quoted}"}}'), ("Values", f"({value})")):
                yield f"SELECT * FROM format({name}, {text('a ' + kind)}, {text(data)})"
            for name, data in (("TSV", value), ("CSV", '"' + value + '"'), ("JSONEachRow", f'{{"a":"{quoted}"}}')):
                if kind != "Tuple(UInt8, String)":
                    yield f"DESCRIBE format({name}, {text(data)})"
    for name, structure, data, setting in (line.split("§") for line in SETTINGS_OF_INPUTS.strip().splitlines()):
        data = data.replace("\\n", "\n").replace("\\t", "\t").replace("\\r", "\r")
        head = f"DESCRIBE format({name}, {text(data)})" if structure == "?" else f"SELECT * FROM format({name}, {text(structure)}, {text(data)})"
        yield f"{head} SETTINGS {setting}"


# Format, columns (?: they are asked for), data, setting.
SETTINGS_OF_INPUTS = r"""
CSV§a UInt8, b String§1,x\r2,y\r§input_format_csv_allow_cr_end_of_line=1
CSV§a UInt8, b String§1 x\n§format_csv_delimiter=' ', input_format_csv_allow_whitespace_or_tab_as_delimiter=1
CSV§a UInt8, b String§1 x\n§format_csv_delimiter=' '
CSV§a Array(UInt8)§"[1,2]"\n"1,2"\n§input_format_csv_arrays_as_nested_csv=1
CSV§a Tuple(UInt8, String), b UInt8§"(1,'q')",5\n§input_format_csv_deserialize_separate_columns_into_tuple=0
CSV§a Enum8('a' = 1, '5' = 2)§1\n2\n§input_format_csv_enum_as_number=1
CSV§a Nullable(String), b UInt8§,1\n§input_format_csv_missing_nullable_as_empty_string=1
CSV§a UInt8, b String§1,x\n\n\n§input_format_csv_skip_trailing_empty_lines=1
CSV§a UInt8, b String§1,"x"\n§format_csv_allow_double_quotes=0
TSV§a Enum8('a' = 1, '5' = 2)§1\n2\n§input_format_tsv_enum_as_number=1
TSV§a UInt8, b String§1\tx\n\n\n§input_format_tsv_skip_trailing_empty_lines=1
CustomSeparated§a UInt8, b String§1\n2\tx\t5\n§input_format_custom_allow_variable_number_of_columns=1
CustomSeparatedIgnoreSpacesWithNames§a UInt8, b String§ "b" , "a" \n "x" , 5 \n§format_custom_field_delimiter=',', format_custom_escaping_rule='JSON'
Template§a UInt8§1§format_template_row_format='${a:CSV}'
JSONEachRow§aB UInt8§{"ab":1}{"AB":2}§input_format_column_name_matching_mode='auto'
JSONEachRow§aB UInt8§{"ab":1}§input_format_column_name_matching_mode='match_case'
JSONEachRow§a UInt8, A UInt8§{"a":1}§input_format_column_name_matching_mode='ignore_case'
JSONEachRow§a Map(String, UInt8), b Array(UInt8)§{"a":"","b":["",1]}§input_format_json_empty_as_default=1
JSONEachRow§a Tuple(x UInt8, y String)§{"a":[1,"q"]}§input_format_json_named_tuples_as_objects=0
JSONEachRow§a String§{"a":[1]}§input_format_json_read_arrays_as_strings=0
JSONEachRow§a String§{"a":true}§input_format_json_read_bools_as_strings=0
JSONEachRow§a String§{"a":5}§input_format_json_read_numbers_as_strings=0
JSONEachRow§a String§{"a":{"b":1}}§input_format_json_read_objects_as_strings=0
JSONEachRow§a Map(String, UInt8)§{"a":[{"keys":"k","values":1}]}§input_format_json_map_as_array_of_tuples=1
JSONEachRow§?§{"a":1}{"a":true}§input_format_json_read_bools_as_numbers=0
JSONEachRow§?§{"a":"x"}{"a":1}§input_format_json_read_numbers_as_strings=0
JSONEachRow§?§{"a":{"b":1}}{"a":{"c":"x"}}§input_format_json_try_infer_named_tuples_from_objects=0
JSONEachRow§?§{"a":{"b":1,"c":2}}§input_format_json_try_infer_named_tuples_from_objects=0
JSONEachRow§?§{"a":"12","b":"x"}§input_format_json_try_infer_numbers_from_strings=1
JSONEachRow§?§{"a":[]}§input_format_json_infer_incomplete_types_as_strings=0
JSONEachRow§?§{"a":[1,"x"]}§input_format_json_infer_array_of_dynamic_from_array_of_different_types=0
JSONEachRow§?§{"a":"2020-01-01 10:00:00"}§input_format_try_infer_datetimes_only_datetime64=1
JSONEachRow§?§{"x":1,"y":"s","z":"0.0.0.0"}§schema_inference_hints='x UInt8, z IPv4'
JSONEachRow§?§{"a":1,"b":null,"c":[1,null]}§schema_inference_make_columns_nullable=2
JSONEachRow§?§{"a":1,"b":null,"c":[1,null]}§schema_inference_make_columns_nullable=0
CSV§?§"1","2"\n§input_format_csv_try_infer_numbers_from_strings=1
CSV§?§1,x\n§input_format_csv_use_best_effort_in_schema_inference=0
CSV§?§1,x\n§column_names_for_schema_inference='p,q'
CSV§?§1,x\n§column_names_for_schema_inference='p'
TSV§?§1e5\n§input_format_try_infer_exponent_floats=1
TSV§?§1\tx\n§input_format_tsv_use_best_effort_in_schema_inference=0
CustomSeparated§?§1\tx\n§input_format_custom_detect_header=1
Regexp§?§1-x\n§format_regexp='(\\d+)-(.*)'
"""
