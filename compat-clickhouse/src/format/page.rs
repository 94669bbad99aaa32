//! `docs/data-formats.md`, made from the list of formats: what each is called, which ways it goes, which settings change it.

use super::{FORMATS, Format, Kind, MISSING};
use olly_query::settings::{Effect, find};

const JSON: &[&str] = &[
    "output_format_json_quote_64bit_integers",
    "output_format_json_quote_64bit_floats",
    "output_format_json_quote_decimals",
    "output_format_json_quote_denormals",
    "output_format_json_escape_forward_slashes",
    "output_format_json_named_tuples_as_objects",
    "output_format_json_skip_null_value_in_named_tuples",
    "output_format_json_map_as_array_of_tuples",
    "input_format_json_ignore_unknown_keys_in_named_tuple",
    "input_format_json_defaults_for_missing_elements_in_named_tuple",
    "input_format_json_named_tuples_as_objects",
    "input_format_json_empty_as_default",
    "input_format_json_read_arrays_as_strings",
    "input_format_json_read_bools_as_strings",
    "input_format_json_read_numbers_as_strings",
    "input_format_json_read_objects_as_strings",
    "input_format_json_throw_on_bad_escape_sequence",
];

const INFERENCE: &[&str] = &[
    "schema_inference_hints",
    "schema_inference_make_columns_nullable",
    "column_names_for_schema_inference",
    "input_format_max_rows_to_read_for_schema_inference",
    "input_format_try_infer_integers",
    "input_format_try_infer_dates",
    "input_format_try_infer_datetimes",
    "input_format_try_infer_datetimes_only_datetime64",
    "input_format_try_infer_exponent_floats",
    "input_format_csv_use_best_effort_in_schema_inference",
    "input_format_tsv_use_best_effort_in_schema_inference",
    "input_format_csv_try_infer_numbers_from_strings",
    "input_format_csv_try_infer_strings_from_quoted_tuples",
    "input_format_json_try_infer_named_tuples_from_objects",
    "input_format_json_try_infer_numbers_from_strings",
    "input_format_json_infer_incomplete_types_as_strings",
    "input_format_json_infer_array_of_dynamic_from_array_of_different_types",
    "input_format_json_read_bools_as_numbers",
    "input_format_json_use_string_type_for_ambiguous_paths_in_named_tuples_inference_from_objects",
];

/// Settings of one kind alone.
fn settings(kind: Kind) -> &'static [&'static str] {
    match kind {
        Kind::Arrow | Kind::ArrowStream => &[
            "output_format_arrow_string_as_string",
            "output_format_arrow_fixed_string_as_fixed_byte_array",
            "output_format_arrow_date_as_uint16",
            "output_format_arrow_uuid_as_fixed_byte_array",
            "input_format_arrow_allow_missing_columns",
            "input_format_arrow_case_insensitive_column_matching",
        ],
        Kind::Avro => &[
            "output_format_avro_codec",
            "output_format_avro_string_column_pattern",
            "input_format_avro_allow_missing_fields",
            "input_format_avro_null_as_default",
        ],
        Kind::HiveText => &[
            "input_format_hive_text_fields_delimiter",
            "input_format_hive_text_collection_items_delimiter",
            "input_format_hive_text_map_keys_delimiter",
            "format_hive_text_rows_delimiter",
        ],
        Kind::Native => &["input_format_native_allow_types_conversion"],
        Kind::RowBinary { .. } => &["format_binary_max_string_size", "format_binary_max_array_size"],
        Kind::Bson => &["output_format_bson_string_as_string"],
        Kind::MessagePack => &["output_format_msgpack_uuid_representation", "input_format_msgpack_number_of_columns"],
        Kind::Csv => &[
            "format_csv_delimiter",
            "format_csv_null_representation",
            "format_csv_allow_single_quotes",
            "input_format_csv_empty_as_default",
            "input_format_csv_trim_whitespaces",
            "input_format_csv_detect_header",
            "input_format_csv_skip_first_lines",
            "input_format_csv_allow_variable_number_of_columns",
            "input_format_csv_use_default_on_bad_values",
            "format_csv_allow_double_quotes",
            "input_format_csv_allow_cr_end_of_line",
            "input_format_csv_allow_whitespace_or_tab_as_delimiter",
            "input_format_csv_arrays_as_nested_csv",
            "input_format_csv_deserialize_separate_columns_into_tuple",
            "input_format_csv_enum_as_number",
            "input_format_csv_missing_nullable_as_empty_string",
            "input_format_csv_skip_trailing_empty_lines",
            "output_format_csv_serialize_tuple_into_separate_columns",
            "output_format_csv_header_serialize_tuple_into_separate_columns",
            "output_format_csv_crlf_end_of_line",
        ],
        Kind::Custom => &[
            "format_custom_escaping_rule",
            "format_custom_field_delimiter",
            "format_custom_row_before_delimiter",
            "format_custom_row_after_delimiter",
            "format_custom_row_between_delimiter",
            "format_custom_result_before_delimiter",
            "format_custom_result_after_delimiter",
            "input_format_custom_detect_header",
            "input_format_custom_allow_variable_number_of_columns",
            "input_format_custom_skip_trailing_empty_lines",
        ],
        Kind::Json { .. } => &[
            "output_format_write_statistics",
            "output_format_json_pretty_print",
            "input_format_json_validate_types_from_metadata",
        ],
        Kind::JsonCompactEachRow { .. } => &["input_format_json_compact_allow_variable_number_of_columns"],
        Kind::JsonEachRow { .. } => &["output_format_json_array_of_rows", "input_format_import_nested_json"],
        Kind::JsonObjectEachRow => &["format_json_object_each_row_column_for_object_name"],
        Kind::Markdown => &["output_format_markdown_escape_special_characters"],
        Kind::Parquet => &[
            "output_format_parquet_row_group_size",
            "output_format_parquet_compression_method",
            "output_format_parquet_string_as_string",
            "output_format_parquet_fixed_string_as_fixed_byte_array",
            "output_format_parquet_enum_as_byte_array",
            "output_format_parquet_date_as_uint16",
            "output_format_parquet_datetime_as_uint32",
            "input_format_parquet_allow_missing_columns",
            "input_format_parquet_case_insensitive_column_matching",
            "input_format_parquet_verify_checksums",
        ],
        Kind::Pretty(_) => &[
            "output_format_pretty_max_rows",
            "output_format_pretty_max_value_width",
            "output_format_pretty_max_value_width_apply_for_single_value",
            "output_format_pretty_max_column_pad_width",
            "output_format_pretty_max_column_name_width_cut_to",
            "output_format_pretty_max_column_name_width_min_chars_to_cut",
            "output_format_pretty_row_numbers",
            "output_format_pretty_color",
            "output_format_pretty_grid_charset",
            "output_format_pretty_use_nbsp_for_padding",
            "output_format_pretty_highlight_digit_groups",
            "output_format_pretty_highlight_trailing_spaces",
            "output_format_pretty_display_footer_column_names",
            "output_format_pretty_display_footer_column_names_min_rows",
            "output_format_pretty_multiline_fields",
            "output_format_pretty_named_tuples_as_json",
            "output_format_pretty_single_large_number_tip_threshold",
            "output_format_pretty_fallback_to_vertical",
            "output_format_pretty_fallback_to_vertical_max_rows_per_chunk",
            "output_format_pretty_fallback_to_vertical_min_columns",
            "output_format_pretty_fallback_to_vertical_min_table_width",
        ],
        Kind::Regexp => &["format_regexp", "format_regexp_escaping_rule", "format_regexp_skip_unmatched"],
        Kind::SqlInsert => &[
            "output_format_sql_insert_max_batch_size",
            "output_format_sql_insert_table_name",
            "output_format_sql_insert_include_column_names",
            "output_format_sql_insert_use_replace",
            "output_format_sql_insert_quote_names",
        ],
        Kind::Template => &[
            "format_template_row_format",
            "format_template_resultset_format",
            "format_template_rows_between_delimiter",
        ],
        Kind::Tsv { .. } => &[
            "format_tsv_null_representation",
            "input_format_tsv_empty_as_default",
            "input_format_tsv_detect_header",
            "input_format_tsv_skip_first_lines",
            "input_format_tsv_allow_variable_number_of_columns",
            "input_format_tsv_crlf_end_of_line",
            "input_format_tsv_enum_as_number",
            "input_format_tsv_skip_trailing_empty_lines",
            "output_format_tsv_crlf_end_of_line",
        ],
        Kind::Values => &["input_format_values_interpret_expressions"],
        Kind::Xml => &["output_format_write_statistics"],
        _ => &[],
    }
}

const ALL: &[&str] = &[
    "date_time_input_format",
    "date_time_output_format",
    "input_format_read_datetime_number_as_raw_value",
    "input_format_null_as_default",
    "input_format_defaults_for_omitted_fields",
    "input_format_force_null_for_omitted_fields",
    "input_format_skip_unknown_fields",
    "input_format_allow_errors_num",
    "input_format_allow_errors_ratio",
    "input_format_with_names_use_header",
    "input_format_with_types_use_header",
    "input_format_column_name_matching_mode",
    "bool_true_representation",
    "bool_false_representation",
    "interval_output_format",
    "date_time_64_output_format_cut_trailing_zeros_align_to_groups_of_thousands",
    "output_format_decimal_trailing_zeros",
    "output_format_always_write_decimal_point_in_float_and_decimal",
    "output_format_float_precision",
    "output_format_trim_fixed_string",
    "output_format_values_escape_quote_with_quote",
];

fn list(names: &[&str]) -> String {
    names.iter().map(|n| format!("`{n}`")).collect::<Vec<_>>().join(", ")
}

fn page() -> String {
    let mut out = String::from(
        "# Data formats\n\n\
         What `FORMAT`, `default_format` and `INSERT … FORMAT` take, as ClickHouse writes and reads them. The tables are made from the list of\n\
         formats (a test fails when they are stale); `system.formats` gives the same list. Names are taken in any case.\n\n\
         | formats | ways | settings of their own |\n| --- | --- | --- |\n",
    );
    let mut seen: Vec<(Kind, (bool, bool))> = Vec::new();
    for f in FORMATS {
        let group = (f.kind, (f.input, f.output));
        if seen.contains(&group) {
            continue;
        }
        seen.push(group);
        let same = |g: &&Format| (g.kind, (g.input, g.output)) == group;
        let names: Vec<&str> = FORMATS.iter().filter(same).map(|g| g.name).collect();
        let ways = match (f.input, f.output) {
            (true, true) => "in, out",
            (true, false) => "in",
            _ => "out",
        };
        out.push_str(&format!("| {} | {ways} | {} |\n", list(&names), list(settings(f.kind))));
    }
    out.push_str(&format!("\nSettings of all texts: {}.\n\nSettings of all JSON: {}.\n", list(ALL), list(JSON)));
    out.push_str(&format!("\nSettings of data without a description: {}.\n", list(INFERENCE)));
    out.push_str(&format!("\nRefused by name (error 48): {}.\n", list(MISSING)));
    out.push_str(
        "\n## Bounds\n\
         Results are written as they come, but for these: Pretty formats collect the rows that they show (1,000) for one table, JSON by columns holds all of its text\n\
         and `Npy` all of its values (256 MiB at most), Parquet one row group (32 MiB encoded). All of it is the query's memory.\n\
         Data is read row by row, a row of 16 MiB at most, with these exceptions: a document of JSON by columns and the value of `RawBLOB` are as long as a row may be;\n\
         a block of `Avro` has 64 MiB at most, packed and unpacked; a header, or a row whose columns are guessed, has 32,000 fields and 1 MiB of types at most;\n\
         `Arrow` and `Parquet` have their index at the end, so that files of up to 1 GiB are held whole, of the query's memory (`ArrowStream` has no such limit); of Parquet `file` holds only one row group of the columns that are read.\n\
         That is so for an INSERT, and for `file` and `input` beyond 16 MiB of rows; the structure of a file is taken from its first 48 MiB. `format` and external tables hold all their rows, twice for a moment, and so does `file` of the file that its statement writes.\n\n\
         ## Data without a description\n\
         The table function `format(Name, 'data')` and its DESCRIBE take the columns from the data, as ClickHouse does: from names and types in it, or from its values.\n\
         Objects become Nullable tuples, their elements in the order of their names. An array of texts and numbers together is refused (it would be `Array(Dynamic)`).\n\
         Without a name, as in `format('data')` and in `file` of a name without a known ending, the format is told by the data too: Parquet, Arrow, Avro, BSON, Native, Values, JSON, TSKV, and else CSV or TabSeparated, whichever has more columns.\n",
    );
    out
}

#[test]
fn the_page_is_not_stale() {
    let stored = include_str!("../../../docs/data-formats.md");
    assert!(stored == page(), "docs/data-formats.md must be:\n{}", page());
}

#[test]
fn every_setting_that_is_named_works() {
    let named = FORMATS.iter().flat_map(|f| settings(f.kind)).chain(ALL).chain(JSON).chain(INFERENCE);
    for name in named {
        assert!(find(name).is_some_and(|s| s.effect == Effect::Works), "{name}");
    }
}

#[test]
fn names_are_sorted_and_found_in_any_case() {
    assert!(FORMATS.windows(2).all(|w| w[0].name < w[1].name));
    for f in FORMATS {
        assert_eq!(super::find(&f.name.to_lowercase()).map(|g| g.kind), Some(f.kind), "{}", f.name);
        assert!(!MISSING.contains(&f.name), "{} is here", f.name);
    }
}
