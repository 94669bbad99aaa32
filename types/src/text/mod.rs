//! Values as ClickHouse writes and reads them in text: one codec for formats, CAST and toString.
//!
//! [`Printer`] writes rows of a carrier array, [`ColumnBuilder`] collects parsed values, [`Cursor`] is the input. Checked
//! byte for byte against chDB 26.9. Invariant: what a [`Printer`] writes in a style, the reader of that style reads back.

mod base64;
mod best_effort;
mod builder;
mod column;
mod day_time;
mod hex;
mod json;
mod net;
mod number;
mod print;
mod read;
mod room;
mod shown;
mod size;
mod string;
#[cfg(test)]
mod tests;
mod time;
mod wide;
mod width;

pub use self::base64::{read_any_base64, read_base64, write_base64, write_base64_url};
pub use best_effort::{BestEffort, parse_best_effort, spells_a_day};
pub use builder::ColumnBuilder;
pub use column::{check_text_of, text_of, to_text};
pub use day_time::within as within_time;
pub use hex::{capital_hex_pair, hex_digit, hex_pair, is_written_hex, write_hex, written_bytes};
pub use json::{
    JsonEscapes, read_json, read_json_text, read_json_text_as, skip_brackets, skip_json, write_json_content,
    write_json_string,
};
pub use net::{
    Uuid, parse_ipv4, parse_ipv6, parse_uuid, uuid_from_halves, uuid_to_halves, write_ipv4, write_ipv6, write_uuid,
};
pub use number::{
    ParsedInt, parse_bool, parse_decimal, parse_float, parse_size, read_float, read_int, write_decimal, write_float32,
    write_float64, write_int,
};
pub use print::{Parts, Printer, print, print_value};
pub use read::{Cursor, parse_text, parse_value, read_quoted, ticks_in_range, time_within, without_advice};
pub use room::Room;
pub use shown::Shown;
pub use size::{escape_bytes, text_bytes};
pub use string::{
    parameter_text, push_code, quote, read_escape, read_quoted_string, unchecked_hex, unescape, write_escaped,
    write_quoted,
};
pub use time::{
    Civil, Zone, civil_from_days, days_from_civil, days_in_month, parse_date, parse_datetime_basic,
    read_datetime_basic, write_date, write_datetime, write_datetime64,
};
pub use wide::{parse_wide_decimal, write_wide};
pub use width::{char_width, text_width};

/// How a value stands in its surroundings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// The bare text, as `toString` gives it and TabSeparatedRaw writes it.
    Raw,
    /// TabSeparated.
    Escaped,
    /// Values, and inside arrays, tuples and maps of every style but JSON.
    Quoted,
    Csv,
    Json,
}

/// `date_time_output_format`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum DateTimeOutput {
    #[default]
    Simple,
    Iso,
    UnixTimestamp,
}

/// `date_time_input_format`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum DateTimeInput {
    Basic,
    #[default]
    BestEffort,
    BestEffortUs,
}

/// What settings and session say about texts.
#[derive(Clone, Debug)]
pub struct TextOptions {
    /// Zone of DateTime types without one of their own.
    pub zone: Zone,
    pub date_time_output: DateTimeOutput,
    pub date_time_input: DateTimeInput,
    /// Seconds since the epoch: best-effort parsing fills in a missing year from it.
    pub now_seconds: i64,
    pub json_quote_64bit_integers: bool,
    pub json_quote_denormals: bool,
    pub json_quote_decimals: bool,
    pub json_quote_64bit_floats: bool,
    pub json_escape_forward_slashes: bool,
    pub json_named_tuples_as_objects: bool,
    pub json_skip_null_in_named_tuples: bool,
    pub json_map_as_array_of_tuples: bool,
    pub decimal_trailing_zeros: bool,
    /// Pretty formats: a named tuple is an object over several lines wherever it stands in a text.
    pub named_tuples_as_lines: bool,
    /// `input_format_null_as_default`: NULL for a type without it is the type's default.
    pub null_as_default: bool,
    /// `input_format_json_ignore_unknown_keys_in_named_tuple`.
    pub json_ignore_unknown_keys_in_named_tuple: bool,
    /// What stands for true and false in TSV, CSV and the formats for people, where it is something else.
    pub bool_words: Option<std::sync::Arc<[String; 2]>>,
    /// Names of types with named tuples stand on one line.
    pub one_line_types: bool,
    /// `input_format_json_defaults_for_missing_elements_in_named_tuple`.
    pub json_defaults_for_missing_elements: bool,
    pub shown: Shown,
    pub json_input: JsonInput,
    /// `input_format_tsv_enum_as_number`, `input_format_csv_enum_as_number`: members are read by their numbers alone.
    pub enum_as_number: bool,
    /// Behind a date nothing may follow: formats take no time for one, casts do.
    pub dates_alone: bool,
    /// `input_format_ipv4_default_on_conversion_error`, and the one of IPv6, or that of casts for both. Whatever their names say, they
    /// hold for CAST and so for VALUES, and for no other format.
    pub default_ipv4: bool,
    pub default_ipv6: bool,
    /// An IPv4 that stands for an IPv6 may have zeros before its later numbers: formats and `toIPv6` take these, casts do not.
    pub padded_ipv6: bool,
    /// `date_time_overflow_behavior = 'throw'`: a Date or DateTime out of range is an error (321), not the end of it.
    pub times_in_range: bool,
    /// `input_format_read_datetime_number_as_raw_value`: a time without quotes is a whole number of its ticks, not of seconds.
    pub times_as_ticks: bool,
    /// `output_format_pretty_grid_charset = 'ASCII'`: JSONStrings and its kin write `NULL`, not `ᴺᵁᴸᴸ`.
    pub ascii_null: bool,
}

impl TextOptions {
    /// Bytes of the longest word for NULL or a Bool.
    pub fn longest_word(&self) -> usize {
        self.bool_words.iter().flat_map(|words| words.iter().map(String::len)).fold("false".len(), usize::max)
    }
}

/// What JSON's values may be read as.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct JsonInput {
    /// `input_format_json_read_bools_as_strings`, and so on.
    pub bools_as_strings: bool,
    pub bools_as_numbers: bool,
    pub numbers_as_strings: bool,
    pub objects_as_strings: bool,
    pub arrays_as_strings: bool,
    /// `input_format_json_named_tuples_as_objects`; otherwise they are arrays.
    pub named_tuples_as_objects: bool,
    /// `input_format_json_map_as_array_of_tuples`
    pub map_as_array_of_tuples: bool,
    /// `input_format_json_empty_as_default`
    pub empty_as_default: bool,
    /// `input_format_json_throw_on_bad_escape_sequence` is off.
    pub keeps_bad_escapes: bool,
}

impl Default for JsonInput {
    fn default() -> Self {
        JsonInput {
            bools_as_strings: true,
            bools_as_numbers: true,
            numbers_as_strings: true,
            objects_as_strings: true,
            arrays_as_strings: true,
            named_tuples_as_objects: true,
            map_as_array_of_tuples: false,
            empty_as_default: false,
            keeps_bad_escapes: false,
        }
    }
}

impl Default for TextOptions {
    fn default() -> Self {
        TextOptions {
            zone: Zone::Utc,
            date_time_output: DateTimeOutput::Simple,
            date_time_input: DateTimeInput::BestEffort,
            now_seconds: 0,
            json_quote_64bit_integers: false,
            json_quote_denormals: false,
            json_quote_decimals: false,
            json_quote_64bit_floats: false,
            json_escape_forward_slashes: true,
            json_named_tuples_as_objects: true,
            json_skip_null_in_named_tuples: false,
            json_map_as_array_of_tuples: false,
            decimal_trailing_zeros: false,
            named_tuples_as_lines: false,
            null_as_default: true,
            bool_words: None,
            one_line_types: false,
            json_ignore_unknown_keys_in_named_tuple: true,
            json_defaults_for_missing_elements: true,
            shown: Shown::default(),
            json_input: JsonInput::default(),
            enum_as_number: false,
            dates_alone: false,
            default_ipv4: false,
            default_ipv6: false,
            padded_ipv6: false,
            times_in_range: false,
            times_as_ticks: false,
            ascii_null: false,
        }
    }
}

/// Deepest nesting of values read from text.
pub(crate) const MAX_DEPTH: usize = 200;
