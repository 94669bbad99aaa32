//! What functions know of the query that calls them: its time and zone, who asks, and the settings by which they answer.

use super::{compiled, running, time_series_tags};
use olly_types::{Result, Type, UnixNanos};
use std::borrow::Cow;
use std::sync::{Arc, LazyLock};

/// Settings and facts of a query that functions may look at.
#[derive(Clone, Debug)]
pub struct EvalContext {
    /// Time zone of DateTime values without one (session_timezone, or UTC).
    pub time_zone: Arc<str>,
    /// Start of the query: `now()` is this for the whole query.
    pub now: UnixNanos,
    /// Start of the statement, which is earlier for the query of a materialized view.
    pub began: UnixNanos,
    /// None where nothing is computed but types.
    pub clock: Option<Arc<dyn olly_types::port::Clock>>,
    /// Seed of this query's random functions.
    pub seed: u64,
    pub database: Arc<str>,
    pub user: Arc<str>,
    pub query_id: Arc<str>,
    /// Of the query that this one is a part of, where another server has split it; else the same.
    pub initial_query_id: Arc<str>,
    pub host_name: Arc<str>,
    /// `version()`.
    pub version: &'static str,
    pub client: Arc<crate::engine::ClientInfo>,
    pub server: Arc<crate::engine::Facts>,
    /// Nanoseconds from the server's start to the query's.
    pub uptime: i64,
    /// Nothing runs beyond this time (`max_execution_time`); functions that wait or loop look at it through [`EvalContext::check`].
    pub cancel: crate::expr::CancelToken,
    /// Texts of times are read in any usual notation also where a text that is none gives NULL (accurateCastOrNull).
    pub any_time_notation: bool,
    /// How the query's settings want texts of values (inside of JSON, arrays, tuples and maps).
    pub formats: Arc<olly_types::text::TextOptions>,
    /// The server's output formats.
    pub writers: Option<crate::engine::Writers>,
    /// How the query's settings want some functions to answer.
    pub modes: Modes,
    /// Where the numbers of rows are at.
    pub rows: running::Counts,
    pub regexes: compiled::Compiled,
    /// The groups of tags of time series.
    pub tags: time_series_tags::Known,
    /// The query's memory; evaluations hold their intermediate columns of it.
    pub memory: Arc<olly_types::budget::Budget>,
}

/// Settings by which functions answer in another way than they usually do.
#[derive(Clone, Copy, Debug, Default)]
pub struct Modes {
    /// `splitby_max_substrings_includes_remaining_string`: of a text cut into so many parts the last one goes on to the text's end.
    pub rest_in_last_part: bool,
    /// `function_json_value_return_type_allow_complex`: JSON_VALUE gives arrays and objects too.
    pub whole_json_values: bool,
    /// `date_time_overflow_behavior`
    pub behind_times: BehindTimes,
    /// `cast_string_to_date_time_mode`
    pub times_in_casts: olly_types::text::DateTimeInput,
    /// `allow_custom_error_code_in_throwif`
    pub own_error_codes: bool,
    /// `cast_ipv4_ipv6_default_on_conversion_error`
    pub addresses_or_default: bool,
    /// `implicit_select`: an expression is a query to the functions that format queries.
    pub implicit_select: bool,
    /// `function_sleep_max_microseconds_per_block`, where it was changed; 0: any time.
    pub longest_sleep: Option<u64>,
    /// `allow_get_client_http_header`
    pub tells_headers: bool,
    /// `count_matches_stop_at_empty_match`
    pub matches_end_at_empty: bool,
    /// What the letters of formatDateTime and parseDateTime stand for.
    pub times: TimeLetters,
    /// Not `decimal_check_overflow`: results of decimals that do not fit wrap.
    pub wraps_decimals: bool,
    /// `function_range_max_elements_in_block`, 0 for the usual number.
    pub most_in_range: u64,
    /// `max_hyperscan_regexp_length` and `max_hyperscan_regexp_total_length`: of the patterns of multiMatchAny and its like; 0 for any.
    pub longest_patterns: (u64, u64),
    /// `regexp_max_matches_per_row`, where it was set: views that are stored rely on there being no limit otherwise.
    pub most_matches: Option<u64>,
    /// `extract_key_value_pairs_max_pairs_per_row`, likewise.
    pub most_pairs: Option<u64>,
    /// `highlight_max_matches_per_row`, where it was changed.
    pub most_marks: Option<u64>,
    /// `function_visible_width_behavior = 0`
    pub widths_in_code_points: bool,
    /// `functions_h3_default_if_invalid`
    pub cells_or_default: bool,
    /// `validate_enum_literals_in_operators`
    pub wants_members: bool,
    /// NULL, at any depth, is converted to a type without it, and is a default there. Of inserted values alone.
    pub nulls_are_defaults: bool,
    /// The conversion is no CAST in ClickHouse: see [`EvalContext::reading_addresses`].
    pub addresses_as_in_formats: bool,
}

/// What a date or time becomes in a type that does not hold it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum BehindTimes {
    #[default]
    Wraps,
    /// The first or the last value.
    Ends,
    Fails,
}

/// Settings for the letters of formatDateTime and parseDateTime.
#[derive(Clone, Copy, Debug, Default)]
pub struct TimeLetters {
    /// `formatdatetime_format_without_leading_zeros`: of `%c`, `%k` and `%l`.
    pub bare: bool,
    /// `formatdatetime_e_with_space_padding`
    pub spaced_day: bool,
    /// `formatdatetime_f_prints_single_zero`
    pub single_zero: bool,
    /// `formatdatetime_f_prints_scale_number_of_digits`
    pub own_digits: bool,
    /// Not `parsedatetime_parse_without_leading_zeros`: `%c`, `%k` and `%l` are two digits.
    pub two_digits: bool,
    /// `parsedatetime_e_requires_space_padding`
    pub wants_spaced_day: bool,
}

impl EvalContext {
    /// Fails with TIMEOUT_EXCEEDED or QUERY_WAS_CANCELLED once the query must end. Lets other queries in.
    pub fn check(&self) -> Result<()> {
        self.cancel.check()?;
        crate::expr::meter::turn()
    }
    /// For the conversion of inserted values to their column's type. Unlike CAST, and whatever the settings say, that takes a time
    /// which is out of range for the end of it.
    pub fn for_inserted_values(&self, nulls_are_defaults: bool) -> EvalContext {
        let modes = Modes { behind_times: BehindTimes::Ends, nulls_are_defaults, ..self.modes };
        EvalContext { modes, ..self.clone() }
    }
    /// For the functions that write values alike whatever the settings of formats say.
    pub fn without_formats(&self) -> EvalContext {
        let formats = olly_types::text::TextOptions { zone: self.formats.zone, ..Default::default() };
        EvalContext { formats: Arc::new(formats), ..self.clone() }
    }
    /// Whether CAST gives the default for a text that is no address of this type.
    pub fn casts_to_default(&self, ty: &Type) -> bool {
        let is_set = *ty == Type::Ipv4 && self.formats.default_ipv4 || *ty == Type::Ipv6 && self.formats.default_ipv6;
        is_set && !self.modes.addresses_as_in_formats
    }
    /// For a conversion to this type that is no CAST in ClickHouse: it reads an address as formats do, and fails for a text that is none.
    pub fn reading_addresses(&self, to: &Type) -> Cow<'_, EvalContext> {
        if !matches!(to.base(), Type::Ipv4 | Type::Ipv6) && !to.base().is_compound() {
            return Cow::Borrowed(self);
        }
        let modes = Modes { addresses_as_in_formats: true, ..self.modes };
        Cow::Owned(EvalContext { modes, ..self.clone() })
    }
    /// The type of a stored column in this query: one without a zone is in the server's, whatever the session's is.
    pub fn stored_type(&self, ty: &Type) -> Type {
        if *self.time_zone == *crate::time::SERVER.name() { ty.clone() } else { ty.in_server_zone() }
    }
    /// With the server's zone, and functions and formats as they are where no setting was changed.
    pub fn as_of_server(&self) -> Result<EvalContext> {
        static MODES: LazyLock<Result<Modes>> = LazyLock::new(|| crate::engine::Settings::default().function_modes());
        let modes = MODES.clone()?;
        Ok(EvalContext { time_zone: crate::time::SERVER.name().into(), modes, formats: Arc::default(), ..self.clone() })
    }
}
