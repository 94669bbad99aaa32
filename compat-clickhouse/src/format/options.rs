//! What the settings say about formats.

use super::avro::Codec;
use super::checks::NativeTypes;
use super::csv_read::{CsvInput, Ends};
use super::custom::Delimiters;
use super::guess::{InferOptions, Nullable};
use super::hive_text::Separators;
use super::message_pack::UuidForm;
use super::names::Matching;
use super::parquet_write::{ParquetOptions, compression};
use super::pretty_options::PrettyOptions;
use super::regexp::RegexpOptions;
use super::row_binary::Sizes;
use super::rule::Rule;
use super::sql_insert::SqlInsertOptions;
use super::template::Patterns;
use olly_query::engine::Settings;
use olly_types::text::{DateTimeInput, TextOptions, Zone};
use olly_types::{Code, Error, Result};

/// How the columns that are asked for are found among those of Arrow or Parquet.
#[derive(Clone, Copy, Debug, Default)]
pub struct ColumnRules {
    pub any_case: bool,
    /// One that the data lacks is an error.
    pub needs_all: bool,
}

/// Settings of formats, read once per query.
#[derive(Clone, Debug)]
pub struct FormatOptions {
    pub text: TextOptions,
    pub csv_delimiter: u8,
    pub csv_null: Vec<u8>,
    pub tsv_null: Vec<u8>,
    pub csv_allow_single_quotes: bool,
    pub csv_empty_as_default: bool,
    pub csv_trim_whitespaces: bool,
    pub tsv_empty_as_default: bool,
    pub tsv_crlf: bool,
    pub tsv_input_crlf: bool,
    pub csv_crlf: bool,
    pub csv_detect_header: bool,
    pub tsv_detect_header: bool,
    pub skip_unknown_fields: bool,
    pub defaults_for_omitted_fields: bool,
    /// `cast_string_to_date_time_mode`, unless `input_format_values_deduce_templates_of_expressions` is off: then Values casts no texts.
    pub values_times_in_casts: Option<DateTimeInput>,
    /// `input_format_force_null_for_omitted_fields`
    pub omitted_as_null: bool,
    pub native_types: NativeTypes,
    pub binary_sizes: Sizes,
    pub import_nested_json: bool,
    pub with_names_use_header: bool,
    pub with_types_use_header: bool,
    pub write_statistics: bool,
    pub json_array_of_rows: bool,
    /// `input_format_json_ignore_unnecessary_fields`: of an object that has given all columns the others are not looked at.
    pub json_ignores_more: bool,
    pub json_pretty_print: bool,
    pub arrow_string_as_string: bool,
    pub arrow_fixed_string_as_fixed_byte_array: bool,
    pub arrow_date_as_number: bool,
    /// Nothing says of a UUID's bytes what they are.
    pub arrow_uuid_as_bytes: bool,
    /// `date_time_overflow_behavior = 'saturate'`: days of Arrow, Parquet and Avro beyond their column are its first or last one.
    pub days_saturate: bool,
    pub arrow_columns: ColumnRules,
    pub parquet_columns: ColumnRules,
    /// Checksums of pages are verified.
    pub parquet_checksums: bool,
    pub custom: Delimiters,
    pub custom_detect_header: bool,
    pub sql_insert: SqlInsertOptions,
    /// Empty: rows are numbered.
    pub json_column_for_object_name: String,
    pub json_validate_types: bool,
    pub infer: InferOptions,
    pub names: Matching,
    pub csv: CsvInput,
    pub csv_header_tuples_apart: bool,
    pub tsv_enum_as_number: bool,
    pub tsv_skip_trailing_lines: bool,
    pub custom_skip_trailing_lines: bool,
    pub custom_variable_columns: bool,
    /// JSON by rows and by columns is UTF-8 throughout, too.
    pub json_validate_utf8: bool,
    pub message_pack_uuid: UuidForm,
    /// BSON's texts are texts, not binary data.
    pub bson_texts: bool,
    pub avro_codec: Codec,
    pub avro_missing_fields: bool,
    pub avro_null_as_default: bool,
    /// A regular expression for the names of the String columns that are texts in Avro; the others are bytes.
    pub avro_texts: String,
    pub hive: Separators,
    pub markdown_escape: bool,
    pub pretty: PrettyOptions,
    pub parquet: ParquetOptions,
    pub csv_tuples_apart: bool,
    pub csv_skip_lines: u64,
    pub tsv_skip_lines: u64,
    pub csv_variable_columns: bool,
    pub tsv_variable_columns: bool,
    pub json_variable_columns: bool,
    pub csv_default_on_bad_values: bool,
    pub allow_errors: u64,
    pub allow_errors_ratio: f64,
    pub template: Patterns,
    pub regexp: RegexpOptions,
    /// Revision that frames FORMAT Native over HTTP (`client_protocol_version`); 0 outside the protocol.
    pub native_revision: u64,
}

impl Default for FormatOptions {
    fn default() -> Self {
        FormatOptions {
            text: TextOptions::default(),
            csv_delimiter: b',',
            csv_null: b"\\N".to_vec(),
            tsv_null: b"\\N".to_vec(),
            csv_allow_single_quotes: false,
            csv_empty_as_default: true,
            csv_trim_whitespaces: true,
            tsv_empty_as_default: false,
            tsv_crlf: false,
            tsv_input_crlf: false,
            csv_crlf: false,
            csv_detect_header: true,
            tsv_detect_header: true,
            skip_unknown_fields: true,
            defaults_for_omitted_fields: true,
            values_times_in_casts: Some(DateTimeInput::BestEffort),
            omitted_as_null: false,
            native_types: NativeTypes::Any,
            binary_sizes: Sizes { string: 1 << 30, array: 1 << 30 },
            import_nested_json: false,
            with_names_use_header: true,
            with_types_use_header: true,
            write_statistics: true,
            json_array_of_rows: false,
            json_ignores_more: true,
            json_pretty_print: true,
            arrow_string_as_string: true,
            arrow_fixed_string_as_fixed_byte_array: true,
            arrow_date_as_number: false,
            arrow_uuid_as_bytes: false,
            days_saturate: false,
            arrow_columns: ColumnRules::default(),
            parquet_columns: ColumnRules::default(),
            parquet_checksums: true,
            custom: Delimiters::default(),
            custom_detect_header: true,
            sql_insert: SqlInsertOptions::default(),
            json_column_for_object_name: String::new(),
            json_validate_types: true,
            infer: InferOptions::default(),
            names: Matching::default(),
            csv: CsvInput::default(),
            csv_header_tuples_apart: true,
            tsv_enum_as_number: false,
            tsv_skip_trailing_lines: false,
            custom_skip_trailing_lines: false,
            custom_variable_columns: false,
            json_validate_utf8: false,
            message_pack_uuid: UuidForm::default(),
            bson_texts: false,
            avro_codec: Codec::default(),
            avro_missing_fields: false,
            avro_null_as_default: false,
            avro_texts: String::new(),
            hive: Separators::default(),
            markdown_escape: false,
            pretty: PrettyOptions::default(),
            parquet: ParquetOptions::default(),
            csv_tuples_apart: true,
            csv_skip_lines: 0,
            tsv_skip_lines: 0,
            csv_variable_columns: false,
            tsv_variable_columns: false,
            json_variable_columns: false,
            csv_default_on_bad_values: false,
            allow_errors: 0,
            allow_errors_ratio: 0.0,
            template: Patterns::default(),
            regexp: RegexpOptions::default(),
            native_revision: 0,
        }
    }
}

impl FormatOptions {
    /// # Errors
    /// When a setting's value cannot be read.
    pub fn read(s: &Settings, now_seconds: i64) -> Result<FormatOptions> {
        s.changed().try_for_each(|(name, value)| olly_query::settings::check_for_formats(name, value))?;
        let d = FormatOptions::default();
        let zone = match s.get("session_timezone") {
            None | Some("") => Zone::Utc,
            Some(name) => Zone::load(name)?,
        };
        let text = TextOptions { dates_alone: true, ..s.text_options(zone, now_seconds)? };
        let delimiter = s.get("format_csv_delimiter").unwrap_or(",");
        let csv_delimiter = match delimiter.as_bytes() {
            // No character is the zero byte.
            [] => 0,
            [one] => *one,
            _ => return Err(bad("format_csv_delimiter", delimiter)),
        };
        Ok(FormatOptions {
            text,
            csv_delimiter,
            csv_null: null_text(s, "format_csv_null_representation"),
            tsv_null: null_text(s, "format_tsv_null_representation"),
            csv_allow_single_quotes: s.bool_or("format_csv_allow_single_quotes", d.csv_allow_single_quotes)?,
            csv_empty_as_default: s.bool_or("input_format_csv_empty_as_default", d.csv_empty_as_default)?,
            csv_trim_whitespaces: s.bool_or("input_format_csv_trim_whitespaces", d.csv_trim_whitespaces)?,
            tsv_empty_as_default: s.bool_or("input_format_tsv_empty_as_default", d.tsv_empty_as_default)?,
            tsv_crlf: s.bool_or("output_format_tsv_crlf_end_of_line", false)?,
            tsv_input_crlf: s.bool_or("input_format_tsv_crlf_end_of_line", false)?,
            csv_crlf: s.bool_or("output_format_csv_crlf_end_of_line", false)?,
            csv_detect_header: s.bool_or("input_format_csv_detect_header", true)?,
            tsv_detect_header: s.bool_or("input_format_tsv_detect_header", true)?,
            skip_unknown_fields: s.bool_or("input_format_skip_unknown_fields", d.skip_unknown_fields)?,
            defaults_for_omitted_fields: s
                .bool_or("input_format_defaults_for_omitted_fields", d.defaults_for_omitted_fields)?,
            values_times_in_casts: s
                .bool_or("input_format_values_deduce_templates_of_expressions", true)?
                .then(|| s.times_in_casts()),
            omitted_as_null: s.bool_or("input_format_force_null_for_omitted_fields", d.omitted_as_null)?,
            native_types: NativeTypes::read(s)?,
            binary_sizes: Sizes {
                string: s.u64_or("format_binary_max_string_size", d.binary_sizes.string)?,
                array: s.u64_or("format_binary_max_array_size", d.binary_sizes.array)?,
            },
            import_nested_json: s.bool_or("input_format_import_nested_json", d.import_nested_json)?,
            with_names_use_header: s.bool_or("input_format_with_names_use_header", true)?,
            with_types_use_header: s.bool_or("input_format_with_types_use_header", true)?,
            write_statistics: s.bool_or("output_format_write_statistics", d.write_statistics)?,
            json_ignores_more: s.bool_or("input_format_json_ignore_unnecessary_fields", true)?,
            json_array_of_rows: s.bool_or("output_format_json_array_of_rows", d.json_array_of_rows)?,
            json_pretty_print: s.bool_or("output_format_json_pretty_print", d.json_pretty_print)?,
            arrow_fixed_string_as_fixed_byte_array: s
                .bool_or("output_format_arrow_fixed_string_as_fixed_byte_array", true)?,
            arrow_string_as_string: s.bool_or("output_format_arrow_string_as_string", d.arrow_string_as_string)?,
            arrow_date_as_number: s.bool_or("output_format_arrow_date_as_uint16", false)?,
            arrow_uuid_as_bytes: s.bool_or("output_format_arrow_uuid_as_fixed_byte_array", false)?,
            days_saturate: s.get("date_time_overflow_behavior") == Some("saturate"),
            arrow_columns: ColumnRules {
                any_case: s.bool_or("input_format_arrow_case_insensitive_column_matching", false)?,
                needs_all: !s.bool_or("input_format_arrow_allow_missing_columns", true)?,
            },
            parquet_columns: ColumnRules {
                any_case: s.bool_or("input_format_parquet_case_insensitive_column_matching", false)?,
                needs_all: !s.bool_or("input_format_parquet_allow_missing_columns", true)?,
            },
            parquet_checksums: s.bool_or("input_format_parquet_verify_checksums", true)?,
            custom: custom(s)?,
            custom_detect_header: s.bool_or("input_format_custom_detect_header", true)?,
            sql_insert: sql_insert(s)?,
            json_column_for_object_name: s
                .get("format_json_object_each_row_column_for_object_name")
                .unwrap_or_default()
                .to_string(),
            json_validate_types: s.bool_or("input_format_json_validate_types_from_metadata", true)?,
            infer: infer(s)?,
            names: chosen(s, "input_format_column_name_matching_mode", Matching::named)?,
            csv: csv(s)?,
            csv_header_tuples_apart: s
                .bool_or("output_format_csv_header_serialize_tuple_into_separate_columns", true)?,
            tsv_enum_as_number: s.bool_or("input_format_tsv_enum_as_number", false)?,
            tsv_skip_trailing_lines: s.bool_or("input_format_tsv_skip_trailing_empty_lines", false)?,
            custom_skip_trailing_lines: s.bool_or("input_format_custom_skip_trailing_empty_lines", false)?,
            custom_variable_columns: s.bool_or("input_format_custom_allow_variable_number_of_columns", false)?,
            json_validate_utf8: s.bool_or("output_format_json_validate_utf8", false)?,
            message_pack_uuid: chosen(s, "output_format_msgpack_uuid_representation", UuidForm::named)?,
            bson_texts: s.bool_or("output_format_bson_string_as_string", false)?,
            avro_codec: chosen(s, "output_format_avro_codec", Codec::named)?,
            avro_missing_fields: s.bool_or("input_format_avro_allow_missing_fields", false)?,
            avro_null_as_default: s.bool_or("input_format_avro_null_as_default", false)?,
            avro_texts: s.get("output_format_avro_string_column_pattern").unwrap_or_default().to_string(),
            hive: Separators::read(s)?,
            markdown_escape: s.bool_or("output_format_markdown_escape_special_characters", false)?,
            pretty: PrettyOptions::read(s)?,
            parquet: parquet(s)?,
            csv_tuples_apart: s.bool_or("output_format_csv_serialize_tuple_into_separate_columns", true)?,
            csv_skip_lines: s.u64_or("input_format_csv_skip_first_lines", 0)?,
            tsv_skip_lines: s.u64_or("input_format_tsv_skip_first_lines", 0)?,
            csv_variable_columns: s.bool_or("input_format_csv_allow_variable_number_of_columns", false)?,
            tsv_variable_columns: s.bool_or("input_format_tsv_allow_variable_number_of_columns", false)?,
            json_variable_columns: s.bool_or("input_format_json_compact_allow_variable_number_of_columns", false)?,
            csv_default_on_bad_values: s.bool_or("input_format_csv_use_default_on_bad_values", false)?,
            allow_errors: s.u64_or("input_format_allow_errors_num", 0)?,
            allow_errors_ratio: ratio(s, "input_format_allow_errors_ratio")?,
            template: template(s),
            regexp: regexp(s)?,
            native_revision: 0,
        })
    }
}

/// A value of an enumeration, or its default.
fn chosen<T: Default>(s: &Settings, name: &str, named: impl Fn(&str) -> Option<T>) -> Result<T> {
    s.get(name).map_or_else(|| Ok(T::default()), |value| named(value).ok_or_else(|| bad(name, value)))
}

fn csv(s: &Settings) -> Result<CsvInput> {
    let flag = |name: &str, default| s.bool_or(&format!("input_format_csv_{name}"), default);
    Ok(CsvInput {
        cr_ends_lines: flag("allow_cr_end_of_line", false)?,
        blanks_delimit: flag("allow_whitespace_or_tab_as_delimiter", false)?,
        nested_arrays: flag("arrays_as_nested_csv", false)?,
        tuples_apart: flag("deserialize_separate_columns_into_tuple", true)?,
        missing_as_empty: flag("missing_nullable_as_empty_string", false)?,
        double_quotes: s.bool_or("format_csv_allow_double_quotes", true)?,
        skip_trailing_lines: flag("skip_trailing_empty_lines", false)?,
        enum_as_number: flag("enum_as_number", false)?,
        leading_blanks: false,
        ends: Ends::Delimiter,
    })
}

fn infer(s: &Settings) -> Result<InferOptions> {
    let flag = |name: &str, default| s.bool_or(&format!("input_format_{name}"), default);
    let d = InferOptions::default();
    let names = s.get("column_names_for_schema_inference").unwrap_or_default();
    let ambiguous = "json_use_string_type_for_ambiguous_paths_in_named_tuples_inference_from_objects";
    Ok(InferOptions {
        integers: flag("try_infer_integers", true)?,
        dates: flag("try_infer_dates", true)?,
        times: flag("try_infer_datetimes", true)?,
        only_datetime64: flag("try_infer_datetimes_only_datetime64", false)?,
        exponents: flag("try_infer_exponent_floats", false)?,
        csv_numbers: flag("csv_try_infer_numbers_from_strings", false)?,
        json_numbers: flag("json_try_infer_numbers_from_strings", false)?,
        csv_tuples_as_texts: flag("csv_try_infer_strings_from_quoted_tuples", true)?,
        csv_best_effort: flag("csv_use_best_effort_in_schema_inference", true)?,
        tsv_best_effort: flag("tsv_use_best_effort_in_schema_inference", true)?,
        named_tuples: flag("json_try_infer_named_tuples_from_objects", true)?,
        objects_as_strings: flag("json_read_objects_as_strings", true)?,
        ambiguous_as_texts: flag(ambiguous, false)?,
        bools_as_numbers: flag("json_read_bools_as_numbers", true)?,
        numbers_as_strings: flag("json_read_numbers_as_strings", true)?,
        incomplete_as_strings: flag("json_infer_incomplete_types_as_strings", true)?,
        or_texts: false,
        numbers_apart: false,
        kinds_apart: false,
        is_lenient: false,
        null_tuples_as_seen: false,
        dynamic_arrays: flag("json_infer_array_of_dynamic_from_array_of_different_types", true)?,
        nullable: match s.get("schema_inference_make_columns_nullable") {
            Some("0") => Nullable::Never,
            Some("2" | "auto") => Nullable::Seen,
            _ => Nullable::Always,
        },
        all_nullable: match s.get("schema_inference_make_columns_nullable") {
            Some("0") => Some(false),
            Some("1") => Some(true),
            _ => None,
        },
        // None count where one cannot be read, as in ClickHouse.
        hints: s
            .get("schema_inference_hints")
            .and_then(|text| super::structure::columns(text).ok())
            .unwrap_or_default(),
        names: names.split(',').map(str::trim).filter(|n| !n.is_empty()).map(str::to_string).collect(),
        message_pack_columns: s.u64_or("input_format_msgpack_number_of_columns", 0)?,
        rows: s.u64_or("input_format_max_rows_to_read_for_schema_inference", d.rows)?,
        bytes: s.u64_or("input_format_max_bytes_to_read_for_schema_inference", d.bytes as u64)? as usize,
        cancel: d.cancel,
    })
}

fn rule(s: &Settings, name: &str, default: Rule) -> Result<Rule> {
    s.get(name).map_or(Ok(default), |value| Rule::named(value).ok_or_else(|| bad(name, value)))
}

fn ratio(s: &Settings, name: &str) -> Result<f64> {
    s.get(name).map_or(Ok(0.0), |value| value.parse().map_err(|_| bad(name, value)))
}

fn template(s: &Settings) -> Patterns {
    let d = Patterns::default();
    Patterns {
        row: s.get("format_template_row_format").map_or(d.row, str::to_string),
        result: s.get("format_template_resultset_format").filter(|v| !v.is_empty()).map_or(d.result, str::to_string),
        between: s.get("format_template_rows_between_delimiter").map_or(d.between, |v| v.as_bytes().to_vec()),
    }
}

fn regexp(s: &Settings) -> Result<RegexpOptions> {
    Ok(RegexpOptions {
        pattern: s.get("format_regexp").unwrap_or_default().to_string(),
        rule: rule(s, "format_regexp_escaping_rule", Rule::Raw)?,
        skip_unmatched: s.bool_or("format_regexp_skip_unmatched", false)?,
    })
}

fn custom(s: &Settings) -> Result<Delimiters> {
    let d = Delimiters::default();
    let text = |name: &str, default: Vec<u8>| s.get(name).map_or(default, |v| v.as_bytes().to_vec());
    Ok(Delimiters {
        rule: rule(s, "format_custom_escaping_rule", d.rule)?,
        field: text("format_custom_field_delimiter", d.field),
        row_before: text("format_custom_row_before_delimiter", d.row_before),
        row_after: text("format_custom_row_after_delimiter", d.row_after),
        row_between: text("format_custom_row_between_delimiter", d.row_between),
        result_before: text("format_custom_result_before_delimiter", d.result_before),
        result_after: text("format_custom_result_after_delimiter", d.result_after),
    })
}

fn sql_insert(s: &Settings) -> Result<SqlInsertOptions> {
    let d = SqlInsertOptions::default();
    Ok(SqlInsertOptions {
        batch: s.u64_or("output_format_sql_insert_max_batch_size", d.batch)?.max(1),
        table: s.get("output_format_sql_insert_table_name").map_or(d.table, str::to_string),
        column_names: s.bool_or("output_format_sql_insert_include_column_names", d.column_names)?,
        replace: s.bool_or("output_format_sql_insert_use_replace", d.replace)?,
        quote_names: s.bool_or("output_format_sql_insert_quote_names", d.quote_names)?,
    })
}

fn parquet(s: &Settings) -> Result<ParquetOptions> {
    let d = ParquetOptions::default();
    let method = "output_format_parquet_compression_method";
    Ok(ParquetOptions {
        group_rows: s.u64_or("output_format_parquet_row_group_size", d.group_rows)?,
        compression: match s.get(method) {
            Some(name) => compression(name).ok_or_else(|| bad(method, name))?,
            None => d.compression,
        },
        texts: s.bool_or("output_format_parquet_string_as_string", d.texts)?,
        fixed_strings: s.bool_or("output_format_parquet_fixed_string_as_fixed_byte_array", d.fixed_strings)?,
        enum_names: s.bool_or("output_format_parquet_enum_as_byte_array", d.enum_names)?,
        date_as_number: s.bool_or("output_format_parquet_date_as_uint16", d.date_as_number)?,
        date_time_as_number: s.bool_or("output_format_parquet_datetime_as_uint32", d.date_time_as_number)?,
    })
}

fn null_text(s: &Settings, name: &str) -> Vec<u8> {
    s.get(name).map_or_else(|| b"\\N".to_vec(), |v| v.as_bytes().to_vec())
}

fn bad(name: &str, value: &str) -> Error {
    Error::new(Code::BadArguments, format!("Unexpected value of {name}: '{value}'"))
}
