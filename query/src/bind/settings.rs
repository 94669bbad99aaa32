//! SETTINGS of queries: they hold for the query that has them and for those inside of it.
//!
//! Invariant: `limit` and `offset` cut the rows of one query alone; whoever takes them leaves none for the queries inside. At the
//! end of a UNION they are those of the whole UNION.

use super::Binder;
use crate::engine::Settings;
use crate::engine::setting_clauses::apply_settings;
use crate::engine::size_limits::Limited;
use crate::exec::extremes::Seen;
use crate::expr::Expr;
use crate::plan::cut::Count;
use crate::plan::{Bound, Plan};
use crate::sql::ast;
use olly_types::schema::TableSchema;
use olly_types::{Code, Error, Result, Type, Value};
use std::rc::Rc;
use std::sync::Arc;

/// Limits that are kept for the whole statement, and texts that functions make: a query inside cannot have others.
const WHOLE_STATEMENT: &[&str] = &[
    "allow_custom_error_code_in_throwif",
    "cast_ipv4_ipv6_default_on_conversion_error",
    "count_matches_stop_at_empty_match",
    "database",
    "date_time_output_format",
    "exact_rows_before_limit",
    "function_json_value_return_type_allow_complex",
    "max_bytes_in_distinct",
    "max_bytes_in_join",
    "max_bytes_to_sort",
    "max_columns_to_read",
    "max_rows_in_distinct",
    "max_rows_in_join",
    "max_rows_to_sort",
    "output_format_decimal_trailing_zeros",
    "output_format_json_escape_forward_slashes",
    "output_format_json_map_as_array_of_tuples",
    "output_format_json_named_tuples_as_objects",
    "output_format_json_quote_64bit_floats",
    "output_format_json_quote_64bit_integers",
    "output_format_json_quote_decimals",
    "output_format_json_quote_denormals",
    "output_format_json_skip_null_value_in_named_tuples",
    "splitby_max_substrings_includes_remaining_string",
    "validate_enum_literals_in_operators",
];

/// More of them, which only some functions look at: how the names of these begin, and their settings.
const OF_FUNCTIONS: &[(&[&str], &[&str])] = &[
    (
        &["formatDateTime", "fromUnixTimestamp"],
        &[
            "formatdatetime_e_with_space_padding",
            "formatdatetime_f_prints_scale_number_of_digits",
            "formatdatetime_f_prints_single_zero",
            "formatdatetime_format_without_leading_zeros",
        ],
    ),
    (&["parseDateTime"], &["parsedatetime_e_requires_space_padding", "parsedatetime_parse_without_leading_zeros"]),
    (&["toDate"], &["date_time_overflow_behavior"]),
    (&["extractAllGroupsHorizontal"], &["regexp_max_matches_per_row"]),
    (&["extractKeyValuePairs"], &["extract_key_value_pairs_max_pairs_per_row"]),
    (&["h3"], &["functions_h3_default_if_invalid"]),
    (&["highlight"], &["highlight_max_matches_per_row"]),
    (&["visibleWidth"], &["function_visible_width_behavior"]),
];

/// Those that `toString` of a Bool looks at.
const OF_BOOLS: &[&str] = &["bool_false_representation", "bool_true_representation"];

/// The one by which a text becomes a time, and those by which it does inside of JSON, arrays, tuples and maps.
const OF_TIMES: &[&str] = &["cast_string_to_date_time_mode"];
const OF_INNER_TIMES: &[&str] = &["date_time_input_format", "input_format_read_datetime_number_as_raw_value"];

/// Those by which values become texts.
const OF_WRITING: &[&str] = &[
    "date_time_64_output_format_cut_trailing_zeros_align_to_groups_of_thousands",
    "output_format_trim_fixed_string",
    "output_format_values_escape_quote_with_quote",
];

const OF_TYPE_NAMES: &[&str] = &["print_pretty_type_names"];

/// Whether a setting is one of these.
pub(crate) fn is_setting_of_texts(name: &str) -> bool {
    [OF_BOOLS, OF_TIMES, OF_INNER_TIMES, OF_WRITING, OF_TYPE_NAMES].iter().any(|names| names.contains(&name))
}

/// Which of these a call may look at.
fn of_texts(function: &str, args: &[Expr]) -> &'static [&'static [&'static str]] {
    let holds = |is: fn(&Type) -> bool| args.first().is_some_and(|e| e.ty.is_or_holds(is));
    let reads = || holds(|ty| ty.base().is_string());
    let is_spelt = |ty: &Type| ty.is_compound() || matches!(ty, Type::DateTime64(..) | Type::FixedString(_));
    let writes = || args.iter().any(|e| is_spelt(e.ty.base()));
    let has_names = |ty: &Type| match ty.base() {
        Type::Tuple(elements) => elements.iter().any(|(name, _)| name.is_some()),
        ty => matches!(ty, Type::Nested(_)),
    };
    match function {
        "toTypeName" if holds(has_names) => return &[OF_TYPE_NAMES],
        "formatQuery" | "formatQueryOrNull" => return &[OF_TYPE_NAMES],
        "arrayStringConcat" | "concat" | "concatWithSeparator" | "format" | "toJSONString" | "toString" if writes() => {
            return &[OF_WRITING];
        }
        _ if function == "nullIf" || super::compare::NAMES.contains(&function) => {
            return if matches!(args, [a, b] if reads_compared_time(a, b)) { &[OF_TIMES] } else { &[] };
        }
        _ if (function.starts_with("toDateTime") || function == "toUnixTimestamp") && reads() => return &[OF_TIMES],
        _ => {}
    }
    let casts = matches!(function, "CAST" | "_CAST") || function.starts_with("accurateCast");
    let named = if casts { args.get(1) } else { args.last().filter(|_| function.starts_with("JSONExtract")) };
    let name = named.and_then(Expr::as_literal).and_then(Value::as_bytes);
    let Some(made) = name.and_then(|name| Type::parse(&String::from_utf8_lossy(name)).ok()) else { return &[] };
    if made.is_or_holds(|ty| matches!(ty.base(), Type::DateTime(_) | Type::DateTime64(..))) && reads() {
        return if casts && !made.base().is_compound() { &[OF_TIMES] } else { &[OF_TIMES, OF_INNER_TIMES] };
    }
    match casts && made.is_or_holds(|ty| ty.base().is_string()) {
        true if holds(|ty| *ty.base() == Type::Bool) => &[OF_WRITING, OF_BOOLS],
        true if writes() => &[OF_WRITING],
        _ => &[],
    }
}

/// Whether a comparison of these may read a time in another notation than the one that all modes read alike.
fn reads_compared_time(a: &Expr, b: &Expr) -> bool {
    const BASIC: &[u8] = b"0000-00-00 00:00:00.000000000";
    let fits = |(own, shape): (&u8, &u8)| own == shape || *shape == b'0' && own.is_ascii_digit();
    let is_basic = |text: &[u8]| matches!(text.len(), 10 | 19 | 21..=29) && text.iter().zip(BASIC).all(fits);
    [(a, b), (b, a)].into_iter().any(|(time, text)| {
        time.ty.is_or_holds(|ty| matches!(ty.base(), Type::DateTime(_) | Type::DateTime64(..)))
            && text.ty.is_or_holds(|ty| ty.base().is_string())
            && !text.as_literal().and_then(Value::as_bytes).is_some_and(is_basic)
    })
}

/// The settings `offset` and `limit` of a query.
#[derive(Clone, Copy, Default)]
pub(super) struct Cut {
    skip: usize,
    /// 0: all rows.
    most: usize,
}

impl Cut {
    fn of(settings: &Settings) -> Result<Cut> {
        Ok(Cut { skip: settings.rows("offset")?, most: settings.rows("limit")? })
    }
    fn is_none(self) -> bool {
        self.skip == 0 && self.most == 0
    }
}

impl Binder<'_> {
    /// `offset` and `limit` come after the query's own LIMIT. Beside `offset` alone the extremes are those of the rows before it.
    pub(super) fn cut_by_settings(&self, bound: Bound, cut: Cut) -> Result<Bound> {
        if cut.is_none() {
            return Ok(bound);
        }
        let (fetch, to_end) = ((cut.most > 0).then_some(cut.most), bound.totals.is_some());
        if fetch.is_some() || !self.sees_extremes()? {
            return Ok(Bound { plan: super::select::limited_to(bound.plan, cut.skip, fetch, to_end), ..bound });
        }
        let seen = Some(Arc::new(Seen::new(&bound.columns, usize::MAX)?));
        let cut = crate::plan::cut::Cut { skip: Count::First(cut.skip), fetch: None };
        Ok(Bound { plan: Plan::Cut { input: bound.plan.into(), cut, ties: None, ends: None, to_end, seen }, ..bound })
    }

    /// Whether a limit that is more than a number of first rows has to find the extremes of the rows that reach it.
    ///
    /// # Errors
    /// 48 in a query of the result's UNION.
    pub(super) fn sees_extremes(&self) -> Result<bool> {
        let is_asked = self.has_extremes()?;
        if is_asked && !self.is_answer() {
            return Err(Error::unsupported("extremes of a UNION with a limit other than so many first rows"));
        }
        Ok(is_asked)
    }

    /// The settings in force where the binder is.
    pub(super) fn settings(&self) -> Rc<Settings> {
        Rc::clone(&self.settings.borrow())
    }

    /// Binds what stored rows get by their table's definition, which no query's settings change. Those by which all calls of the
    /// statement are evaluated have to stay. What has a meaning only under a setting is bound by the query's, or nobody could read it.
    pub(super) fn as_of_table<T>(&self, mut bind: impl FnMut() -> Result<T>) -> Result<T> {
        let of_calls = |name: &str| {
            let of_function = OF_FUNCTIONS.iter().any(|(_, names)| names.contains(&name));
            let of_reads = Limited::READS.iter().any(|read| read.has(name));
            of_function || of_reads || WHOLE_STATEMENT.contains(&name) || OF_BOOLS.contains(&name)
        };
        let inside = Rc::new(self.settings().as_of_server(of_calls));
        let outside = self.settings.replace(inside);
        let around = self.is_of_table.replace(true);
        let bound = bind();
        let inside = self.settings.replace(outside);
        let bound = if bound.is_err() && inside != self.settings() { bind() } else { bound };
        self.is_of_table.set(around);
        bound
    }

    /// Binds the query of a view. The reader's `additional_table_filters` do not reach into one that has a definer, but under
    /// `readonly = 1`, where it would be the way around them.
    pub(super) fn as_of_definer<T>(&self, view: &TableSchema, bind: impl FnOnce() -> Result<T>) -> Result<T> {
        let has_definer = view.view.as_ref().is_some_and(|v| v.security.ends_with("SECURITY DEFINER"));
        if !has_definer || self.env.settings.get("readonly") == Some("1") {
            return bind();
        }
        let mut inside = Settings::clone(&self.settings());
        inside.reset("additional_table_filters")?;
        let outside = self.settings.replace(Rc::new(inside));
        let bound = bind();
        self.settings.replace(outside);
        bound
    }

    /// Whether a setting that does nothing but allow something is off. It must be so for the statement too: the SETTINGS of a
    /// stored view alone stop no insert.
    pub(super) fn forbids(&self, setting: &str) -> bool {
        self.env.settings.get(setting) == Some("0") && self.settings().get(setting) == Some("0")
    }

    /// Whether any setting is another than the statement's, which is seldom.
    fn has_own_settings(&self) -> bool {
        *self.settings() != self.env.settings
    }

    /// Refuses other values of these settings than the statement has.
    fn as_of_statement(&self, inside: &Settings, names: &[&str]) -> Result<()> {
        let differs = |name: &&&str| {
            let (own, whole) = (inside.get(name), self.env.settings.get(name));
            let default = || crate::settings::find(name).map(|s| s.default);
            own != whole && own.or_else(default) != whole.or_else(default)
        };
        names
            .iter()
            .find(differs)
            .map_or(Ok(()), |name| Err(Error::unsupported(format!("setting {name} of a part of the statement"))))
    }

    /// Refuses a function in a query that has other settings for it than the statement, by which all calls are evaluated.
    pub(super) fn has_settings_of(&self, function: &str, args: &[Expr]) -> Result<()> {
        if function == "toString" && args.first().is_some_and(|e| *e.ty.base() == Type::Bool) {
            return self.as_of_statement(&self.settings(), OF_BOOLS);
        }
        let own = OF_FUNCTIONS.iter().find(|(starts, _)| starts.iter().any(|start| function.starts_with(start)));
        own.map_or(Ok(()), |(_, names)| self.as_of_statement(&self.settings(), names))
    }

    /// The same for the settings by which texts are read and written. Stored definitions are spared: earlier builds took them.
    pub(super) fn has_settings_of_texts(&self, function: &str, args: &[Expr]) -> Result<()> {
        if !self.has_own_settings() {
            return Ok(());
        }
        of_texts(function, args).iter().try_for_each(|names| self.as_of_statement(&self.settings(), names))
    }

    /// The same for the value of a CASE and what a WHEN compares it with.
    pub(super) fn has_settings_of_when(&self, value: &Expr, when: &Expr) -> Result<()> {
        let may_differ = self.has_own_settings() && reads_compared_time(value, when);
        if may_differ { self.as_of_statement(&self.settings(), OF_TIMES) } else { Ok(()) }
    }

    /// The settings inside of a query, and what they cut of its rows. `last`: its SETTINGS are those of a UNION, which cuts the rows.
    ///
    /// # Errors
    /// 48 for a setting that only a whole statement can have, 36 where a UNION's SETTINGS may be those of its last query.
    pub(super) fn settings_of(&self, query: &ast::Query, last: bool) -> Result<(Rc<Settings>, Cut)> {
        let outside = self.settings();
        let with = |changes: &[ast::SettingChange]| {
            let mut settings = Settings::clone(&outside);
            apply_settings(&mut settings, changes, &self.parameters().texts).map(|()| settings)
        };
        let changed = with(query.settings())?;
        let cut = if last { Cut::default() } else { Cut::of(&changed)? };
        let inside = match query {
            ast::Query::Select(_) => changed,
            ast::Query::Set(chain) => {
                let own = |q: &ast::Query| {
                    let cuts = |c: &ast::SettingChange| c.name == "limit" || c.name == "offset";
                    matches!(q, ast::Query::Select(s) if s.settings.iter().any(cuts))
                };
                let before = chain.rest.split_last().map_or(&[][..], |(_, before)| before);
                let first = own(&chain.first) || before.iter().any(|(_, q)| own(q));
                if first && chain.rest.last().is_some_and(|(_, q)| own(q)) {
                    let text = "Ambiguous SETTINGS limit and offset in a UNION: those at its end are either its last query's or its own. \
                                Put each query with its settings into a subquery";
                    return Err(Error::new(Code::BadArguments, text));
                }
                Settings::clone(&outside)
            }
        };
        self.as_of_statement(&inside, WHOLE_STATEMENT)?;
        // Who may not change a limit may not do so in parentheses.
        if self.env.settings.get("readonly") == Some("1") {
            self.as_of_statement(&inside, &self.env.settings.limits())?;
        }
        Ok((Rc::new(inside.without_cut()), cut))
    }
}
