//! Texts of values, as a query's settings want them.

use super::Settings;
use olly_types::text::{DateTimeInput, DateTimeOutput, JsonInput, Shown, TextOptions, Zone};
use olly_types::{Code, Error, Result};

/// ClickHouse's limit of digits behind a float's point.
const MOST_DIGITS: u64 = 100;

impl Settings {
    /// The notations of times that CAST reads.
    pub fn times_in_casts(&self) -> DateTimeInput {
        match self.get("cast_string_to_date_time_mode") {
            Some("basic") => DateTimeInput::Basic,
            Some("best_effort_us") => DateTimeInput::BestEffortUs,
            _ => DateTimeInput::BestEffort,
        }
    }

    /// What the settings of formats say of each value's text.
    ///
    /// # Errors
    /// When a setting's value cannot be read.
    pub fn text_options(&self, zone: Zone, now_seconds: i64) -> Result<TextOptions> {
        let t = TextOptions::default();
        let bad = |name: &str, value: &str| {
            Err(Error::new(Code::BadArguments, format!("Unexpected value of setting {name}: '{value}'")))
        };
        let both = self.bool_or("cast_ipv4_ipv6_default_on_conversion_error", false)?;
        let or_default = |name: &str| self.bool_or(name, false).map(|own| own || both);
        Ok(TextOptions {
            dates_alone: false,
            times_in_range: self.get("date_time_overflow_behavior") == Some("throw"),
            times_as_ticks: self.bool_or("input_format_read_datetime_number_as_raw_value", false)?,
            ascii_null: self.get("output_format_pretty_grid_charset") == Some("ASCII"),
            zone,
            now_seconds,
            date_time_output: match self.get("date_time_output_format") {
                None | Some("simple") => DateTimeOutput::Simple,
                Some("iso") => DateTimeOutput::Iso,
                Some("unix_timestamp") => DateTimeOutput::UnixTimestamp,
                Some(other) => return bad("date_time_output_format", other),
            },
            date_time_input: match self.get("date_time_input_format") {
                None | Some("best_effort") => DateTimeInput::BestEffort,
                Some("basic") => DateTimeInput::Basic,
                Some("best_effort_us") => DateTimeInput::BestEffortUs,
                Some(other) => return bad("date_time_input_format", other),
            },
            json_quote_64bit_integers: self.bool_or("output_format_json_quote_64bit_integers", false)?,
            json_quote_denormals: self.bool_or("output_format_json_quote_denormals", false)?,
            json_quote_decimals: self.bool_or("output_format_json_quote_decimals", false)?,
            json_quote_64bit_floats: self.bool_or("output_format_json_quote_64bit_floats", false)?,
            json_escape_forward_slashes: self.bool_or("output_format_json_escape_forward_slashes", true)?,
            json_named_tuples_as_objects: self.bool_or("output_format_json_named_tuples_as_objects", true)?,
            json_skip_null_in_named_tuples: self
                .bool_or("output_format_json_skip_null_value_in_named_tuples", false)?,
            json_map_as_array_of_tuples: self.bool_or("output_format_json_map_as_array_of_tuples", false)?,
            decimal_trailing_zeros: self.bool_or("output_format_decimal_trailing_zeros", false)?,
            named_tuples_as_lines: false,
            bool_words: match (self.get("bool_true_representation"), self.get("bool_false_representation")) {
                (None | Some("true"), None | Some("false")) => None,
                (yes, no) => {
                    let words = [yes.unwrap_or("true").to_string(), no.unwrap_or("false").to_string()];
                    Some(std::sync::Arc::new(words))
                }
            },
            one_line_types: !self.bool_or("print_pretty_type_names", true)?,
            null_as_default: self.bool_or("input_format_null_as_default", true)?,
            json_ignore_unknown_keys_in_named_tuple: self
                .bool_or("input_format_json_ignore_unknown_keys_in_named_tuple", true)?,
            json_defaults_for_missing_elements: self.bool_or(
                "input_format_json_defaults_for_missing_elements_in_named_tuple",
                t.json_defaults_for_missing_elements,
            )?,
            shown: self.shown()?,
            json_input: self.json_input()?,
            enum_as_number: false,
            default_ipv4: or_default("input_format_ipv4_default_on_conversion_error")?,
            default_ipv6: or_default("input_format_ipv6_default_on_conversion_error")?,
            padded_ipv6: true,
        })
    }

    fn shown(&self) -> Result<Shown> {
        Ok(Shown {
            float_digits: self.u64_or("output_format_float_precision", 0)?.min(MOST_DIGITS) as usize,
            decimal_point: self.bool_or("output_format_always_write_decimal_point_in_float_and_decimal", false)?,
            trim_fixed_string: self.bool_or("output_format_trim_fixed_string", false)?,
            quote_with_quote: self.bool_or("output_format_values_escape_quote_with_quote", false)?,
            kusto_intervals: self.get("interval_output_format") == Some("kusto"),
            fractions_by_thousands: self
                .bool_or("date_time_64_output_format_cut_trailing_zeros_align_to_groups_of_thousands", false)?,
            time64_by_thousands: false,
        })
    }

    fn json_input(&self) -> Result<JsonInput> {
        Ok(JsonInput {
            bools_as_numbers: self.bool_or("input_format_json_read_bools_as_numbers", true)?,
            bools_as_strings: self.bool_or("input_format_json_read_bools_as_strings", true)?,
            numbers_as_strings: self.bool_or("input_format_json_read_numbers_as_strings", true)?,
            objects_as_strings: self.bool_or("input_format_json_read_objects_as_strings", true)?,
            arrays_as_strings: self.bool_or("input_format_json_read_arrays_as_strings", true)?,
            named_tuples_as_objects: self.bool_or("input_format_json_named_tuples_as_objects", true)?,
            map_as_array_of_tuples: self.bool_or("input_format_json_map_as_array_of_tuples", false)?,
            empty_as_default: self.bool_or("input_format_json_empty_as_default", false)?,
            keeps_bad_escapes: !self.bool_or("input_format_json_throw_on_bad_escape_sequence", true)?,
        })
    }
}
