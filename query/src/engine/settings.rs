//! Settings of a session or a query: names with values as texts; typed reads where the engine uses them.

use super::response_headers;
use super::size_limits::{Limited, Overflow};
use olly_types::text::{Cursor, read_quoted_string};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::BTreeMap;

/// Values that differ from the defaults.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Settings {
    changed: BTreeMap<String, String>,
}

/// Rows of a block of ClickHouse's.
pub(crate) const BLOCK: usize = 65_409;

/// Limits of what a query reads and of how it finds that, beside those of [`Limited`].
const OTHER_LIMITS: [&str; 12] = [
    "additional_table_filters",
    "force_data_skipping_indices",
    "force_index_by_date",
    "force_optimize_projection",
    "force_optimize_projection_name",
    "force_primary_key",
    "max_columns_to_read",
    "max_estimated_execution_time",
    "max_partitions_to_read",
    "min_execution_speed",
    "min_execution_speed_bytes",
    "timeout_overflow_mode",
];

/// Whether a setting limits what a query reads and keeps, or says what happens beyond that.
fn is_limit(name: &str) -> bool {
    OTHER_LIMITS.contains(&name) || Limited::STEPS.iter().any(|step| step.has(name))
}

/// How much of the machine a query may take. What it computes does not depend on them, but for the last digits of sums.
const MEANS: [&str; 4] =
    ["max_block_size", "max_expanded_ast_elements", "max_temporary_data_on_disk_size_for_query", "max_threads"];

/// Where a statement runs, and in which format: clients send them with each one, and `readonly` does not guard them.
const OF_REQUESTS: [&str; 5] = ["database", "default_format", "format", "input_format", "output_format"];

pub(super) fn pairs_of(name: &str, text: &str) -> Result<Vec<(Value, Value)>> {
    if text.is_empty() || text == "{}" {
        return Ok(Vec::new());
    }
    match olly_types::text::parse_value(text.as_bytes(), &Type::map(Type::String, Type::String), &Default::default()) {
        Ok(Value::Map(pairs)) => Ok(pairs.to_vec()),
        _ => Err(Error::new(Code::BadArguments, format!("Cannot parse setting {name} = {text} as a map of texts"))),
    }
}

impl Settings {
    /// Sets a value. Errors: 115 for a name that is no setting's, 36 for a value that cannot be read, 392 where it would allow
    /// again what `allow_ddl = 0` prohibits.
    pub fn set(&mut self, name: &str, value: &str) -> Result<()> {
        if name == "profile" {
            // A set of settings under a name, of which there is the one without any.
            if value == "default" {
                return Ok(());
            }
            let text = format!("There is no settings profile `{value}` in `user directories`");
            return Err(Error::new(Code::ThereIsNoProfile, text));
        }
        if crate::settings::is_own(name) {
            self.set_own(name, olly_types::text::quote(value));
            return Ok(());
        }
        let value = crate::settings::check(name, value)?;
        self.keep_prohibited(name, &value)?;
        if name == response_headers::SETTING {
            response_headers::parse(&value)?;
        }
        self.changed.insert(crate::settings::kept_name(name).to_string(), value);
        Ok(())
    }
    /// Sets one of the user's own settings to a literal, as it is written.
    pub fn set_own(&mut self, name: &str, literal: String) {
        self.changed.insert(name.to_string(), literal);
    }
    /// Back to the default. Errors: 392, as `set`.
    pub fn reset(&mut self, name: &str) -> Result<()> {
        self.keep_prohibited(name, "1")?;
        self.changed.remove(crate::settings::kept_name(name));
        Ok(())
    }
    /// Without `limit` and `offset`, for a query whose rows these do not cut.
    pub(crate) fn without_cut(mut self) -> Settings {
        self.changed.retain(|name, _| !matches!(&**name, "limit" | "offset"));
        self
    }
    /// The names of those that were changed and hold a query back.
    pub(crate) fn limits(&self) -> Vec<&str> {
        let names = self.changed.keys().map(String::as_str);
        names.filter(|name| is_limit(name) || *name == "max_recursive_cte_evaluation_depth").collect()
    }
    /// Without the limits of what a query reads and keeps; None where there are none. Under `readonly = 1`, where a temporary table would
    /// be the way around them, they stay, and each ends with an error.
    pub(crate) fn without_limits(&self) -> Option<Settings> {
        let must_stay = self.get("readonly") == Some("1");
        let goes = |name: &str| is_limit(name) && (!must_stay || name.contains("overflow_mode"));
        self.changed.keys().any(|name| goes(name)).then(|| {
            let mut left = self.clone();
            left.changed.retain(|name, _| !goes(name));
            left
        })
    }
    /// Without the limits that leave rows out; those that end with an error stay.
    pub(crate) fn without_overflow(&self) -> Settings {
        let mut left = self.clone();
        for step in Limited::STEPS.iter().filter(|step| step.overflow(self) != Overflow::Throw) {
            left.changed.retain(|name, _| !step.is_sized_by(name));
        }
        left
    }
    /// For what must come out the same whoever asks: only the means, what is allowed, the user's own settings, which nothing but
    /// `getSetting` reads, and those that are `kept`.
    pub(crate) fn as_of_server(&self, kept: impl Fn(&str) -> bool) -> Settings {
        let stays = |name: &str, value: &str| {
            let allows = name.starts_with("allow_") && value != "0";
            allows || MEANS.contains(&name) || crate::settings::is_own(name) || kept(name)
        };
        let left = self.changed.iter().filter(|(name, value)| stays(name, value));
        Settings { changed: left.map(|(name, value)| (name.clone(), value.clone())).collect() }
    }
    fn keep_prohibited(&self, name: &str, value: &str) -> Result<()> {
        if name == "allow_ddl" && value != "0" && self.get(name) == Some("0") {
            let text = "Cannot modify 'allow_ddl' setting when DDL queries are prohibited for the user";
            return Err(Error::new(Code::QueryIsProhibited, text));
        }
        Ok(())
    }
    /// Takes what a client asks for, in one step. What is in force already may always be said again.
    ///
    /// # Errors
    /// 164 where `readonly` forbids it: 1 lets nothing change, 2 all but itself.
    pub fn change(&mut self, f: impl FnOnce(&mut Settings) -> Result<()>) -> Result<()> {
        let level = self.u64_or("readonly", 0)?;
        let mut new = self.clone();
        f(&mut new)?;
        let differs = |name: &&String| self.in_force(name) != new.in_force(name);
        let guarded =
            |name: &&String| level == 1 && !OF_REQUESTS.contains(&name.as_str()) || (level > 1 && *name == "readonly");
        if let Some(name) = self.changed.keys().chain(new.changed.keys()).filter(guarded).find(differs) {
            return Err(Error::new(Code::Readonly, format!("Cannot modify '{name}' setting in readonly mode")));
        }
        *self = new;
        Ok(())
    }
    fn in_force(&self, name: &str) -> Option<&str> {
        self.get(name).or_else(|| crate::settings::find(name).map(|s| s.default))
    }
    /// The value, where it was changed.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.changed.get(name).map(String::as_str)
    }
    /// Names and values that were changed, by name.
    pub fn changed(&self) -> impl Iterator<Item = (&str, &str)> {
        self.changed.iter().map(|(n, v)| (n.as_str(), v.as_str()))
    }
    /// The value in force with its type, for `getSetting`. Errors: 115 for a name that is no setting's.
    pub fn typed(&self, name: &str) -> Result<(Value, Type)> {
        use crate::settings::Kind;
        let Some(setting) = crate::settings::find(name) else {
            let literal = self.get(name).ok_or_else(|| crate::settings::unknown(name))?;
            return own_value(name, literal);
        };
        let text = self.get(crate::settings::kept_name(name)).unwrap_or(setting.default);
        Ok(match setting.kind {
            Kind::Bool => (Value::UInt(u64::from(text == "1" || text == "true")), Type::Bool),
            Kind::Text if setting.type_name != "Double" => (Value::bytes(text), Type::String),
            _ => {
                let number: f64 = match text {
                    "auto" => 0.0,
                    text => text
                        .parse()
                        .map_err(|_| Error::unsupported(format!("getSetting('{name}') with the value '{text}'")))?,
                };
                match setting.type_name {
                    "Double" | "Float" | "Seconds" => (Value::Float(number), Type::Float64),
                    signed if signed.starts_with("Int") || number < 0.0 => {
                        signed_number(text.parse().unwrap_or(number as i64))
                    }
                    _ => unsigned_number(text.parse::<u64>().unwrap_or(number as u64)),
                }
            }
        })
    }
    /// A number, or `default` where it was not changed.
    pub fn u64_or(&self, name: &str, default: u64) -> Result<u64> {
        let Some(text) = self.get(name) else { return Ok(default) };
        text.parse::<u64>().map_err(|_| {
            Error::new(Code::BadArguments, format!("Cannot parse value '{text}' of setting {name} as a number"))
        })
    }
    /// A number of rows, as `limit` and `offset` have it; 0 where it was not changed.
    ///
    /// # Errors
    /// 48 for rows counted from the end and for a part of them, which a LIMIT clause does not take either.
    pub fn rows(&self, name: &str) -> Result<usize> {
        let Some(text) = self.get(name) else { return Ok(0) };
        match text.parse::<f64>() {
            Ok(_) if text.parse::<usize>().is_ok() => self.u64_or(name, 0).map(|n| n as usize),
            Ok(n) if n < 0.0 && n.fract() == 0.0 => Err(Error::unsupported(format!("a negative setting {name}"))),
            Ok(n) if n > 0.0 && n < 1.0 => Err(Error::unsupported(format!("a fractional setting {name}"))),
            Ok(n) if n >= 0.0 && n.fract() == 0.0 && n < 1.8e19 => Ok(n as usize),
            Ok(_) => {
                let text = format!("The value {text} of setting {name} is no number of rows");
                Err(Error::new(Code::InvalidLimitExpression, text))
            }
            Err(_) => {
                let text = format!("Cannot parse value '{text}' of setting {name} as a number");
                Err(Error::new(Code::BadArguments, text))
            }
        }
    }
    /// Rows of a block, for what ClickHouse does after each.
    pub(crate) fn block_rows(&self) -> Result<u64> {
        Ok(self.u64_or("max_block_size", BLOCK as u64)?.max(1))
    }
    /// Rows of a batch that operators hand on.
    pub(crate) fn batch_rows(&self) -> usize {
        self.u64_or("max_block_size", 8192).unwrap_or(8192).clamp(1, 16_384) as usize
    }
    /// A flag, or `default` where it was not changed.
    pub fn bool_or(&self, name: &str, default: bool) -> Result<bool> {
        Ok(self.u64_or(name, u64::from(default))? != 0)
    }
    /// A text, where it is set and not empty.
    pub fn text(&self, name: &str) -> Option<&str> {
        self.get(name).filter(|text| !text.is_empty())
    }
    /// The format of a result, where a setting or else the statement names one.
    pub(crate) fn output_format(&self, own: Option<&crate::sql::ast::Ident>) -> Option<String> {
        self.text("output_format").or(self.text("format")).or(own.map(|name| name.value.as_str())).map(str::to_string)
    }
    /// The format that an INSERT's data has, whatever the statement names.
    pub(crate) fn input_format(&self) -> Option<&str> {
        self.text("input_format").or(self.text("format"))
    }
    /// Whether a query that reaches `max_execution_time` ends with the rows that it has, and without an error.
    pub(crate) fn ends_quietly(&self) -> bool {
        self.get("timeout_overflow_mode") == Some("break")
    }
    /// Whether `join_algorithm` leaves ClickHouse no other algorithm than these. Joins are done in one way here, but answer as those do.
    pub fn joins_only_by(&self, algorithms: &[&str]) -> bool {
        self.get("join_algorithm").is_some_and(|list| list.split(',').all(|one| algorithms.contains(&one.trim())))
    }

    /// What settings want of functions.
    pub fn function_modes(&self) -> Result<crate::func::Modes> {
        let given = |name: &str| self.get(name).map(|_| self.u64_or(name, 0)).transpose();
        Ok(crate::func::Modes {
            nulls_are_defaults: false,
            addresses_as_in_formats: false,
            rest_in_last_part: self.bool_or("splitby_max_substrings_includes_remaining_string", false)?,
            whole_json_values: self.bool_or("function_json_value_return_type_allow_complex", false)?,
            behind_times: match self.get("date_time_overflow_behavior") {
                Some("saturate") => crate::func::BehindTimes::Ends,
                Some("throw") => crate::func::BehindTimes::Fails,
                _ => crate::func::BehindTimes::Wraps,
            },
            times_in_casts: self.times_in_casts(),
            own_error_codes: self.bool_or("allow_custom_error_code_in_throwif", false)?,
            addresses_or_default: self.bool_or("cast_ipv4_ipv6_default_on_conversion_error", false)?,
            implicit_select: self.bool_or("implicit_select", false)?,
            longest_sleep: given("function_sleep_max_microseconds_per_block")?,
            tells_headers: self.bool_or("allow_get_client_http_header", false)?,
            matches_end_at_empty: self.bool_or("count_matches_stop_at_empty_match", false)?,
            wraps_decimals: !self.bool_or("decimal_check_overflow", true)?,
            most_in_range: self.u64_or("function_range_max_elements_in_block", 0)?,
            longest_patterns: (
                self.u64_or("max_hyperscan_regexp_length", 0)?,
                self.u64_or("max_hyperscan_regexp_total_length", 0)?,
            ),
            most_matches: given("regexp_max_matches_per_row")?,
            most_pairs: given("extract_key_value_pairs_max_pairs_per_row")?.filter(|most| *most > 0),
            most_marks: given("highlight_max_matches_per_row")?,
            widths_in_code_points: !self.bool_or("function_visible_width_behavior", true)?,
            cells_or_default: self.bool_or("functions_h3_default_if_invalid", false)?,
            wants_members: self.bool_or("validate_enum_literals_in_operators", false)?,
            times: crate::func::TimeLetters {
                bare: self.bool_or("formatdatetime_format_without_leading_zeros", false)?,
                spaced_day: self.bool_or("formatdatetime_e_with_space_padding", false)?,
                single_zero: self.bool_or("formatdatetime_f_prints_single_zero", false)?,
                own_digits: self.bool_or("formatdatetime_f_prints_scale_number_of_digits", false)?,
                two_digits: !self.bool_or("parsedatetime_parse_without_leading_zeros", true)?,
                wants_spaced_day: self.bool_or("parsedatetime_e_requires_space_padding", false)?,
            },
        })
    }
    /// The pairs of texts of a setting that is a map; none where it was not changed.
    pub(crate) fn pairs(&self, name: &str) -> Result<Vec<(Value, Value)>> {
        pairs_of(name, self.get(name).unwrap_or_default())
    }
    /// Seconds, possibly with a fraction.
    pub fn seconds(&self, name: &str) -> Result<f64> {
        match self.get(name) {
            None => Ok(0.0),
            Some(text) => text.parse::<f64>().map_err(|_| {
                Error::new(Code::BadArguments, format!("Cannot parse value '{text}' of setting {name} as seconds"))
            }),
        }
    }
}

/// A number in the smallest type that has it.
fn signed_number(n: i64) -> (Value, Type) {
    let ty = match n {
        -0x80..=0x7f => Type::Int8,
        -0x8000..=0x7fff => Type::Int16,
        -0x8000_0000..=0x7fff_ffff => Type::Int32,
        _ => Type::Int64,
    };
    (Value::Int(n), ty)
}

/// A number in the smallest type that has it.
pub(crate) fn unsigned_number(n: u64) -> (Value, Type) {
    let ty = match n {
        0..=0xff => Type::UInt8,
        0x100..=0xffff => Type::UInt16,
        0x1_0000..=0xffff_ffff => Type::UInt32,
        _ => Type::UInt64,
    };
    (Value::UInt(n), ty)
}

/// The value of a user's own setting, which is kept as a literal.
fn own_value(name: &str, literal: &str) -> Result<(Value, Type)> {
    if literal.starts_with('\'') {
        let mut text = Vec::new();
        read_quoted_string(&mut Cursor::whole(literal.as_bytes()), &mut text)?;
        return Ok((Value::bytes(text), Type::String));
    }
    let number = literal.parse::<u64>().map(unsigned_number).or_else(|_| literal.parse::<i64>().map(signed_number));
    match (literal, number) {
        ("true" | "false", _) => Ok((Value::UInt(u64::from(literal == "true")), Type::Bool)),
        (_, Ok(number)) => Ok(number),
        _ => match literal.parse::<f64>() {
            Ok(number) => Ok((Value::Float(number), Type::Float64)),
            Err(_) => Err(Error::unsupported(format!("getSetting('{name}') with the value {literal}"))),
        },
    }
}
