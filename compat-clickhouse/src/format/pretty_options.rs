//! What the settings say of tables for people.

use olly_query::engine::Settings;
use olly_query::sql::display::is_plain_ident;
use olly_types::Result;
use olly_types::text::text_width;

/// Settings `output_format_pretty_…`.
#[derive(Clone, Debug)]
pub struct PrettyOptions {
    pub max_rows: u64,
    pub max_value_width: usize,
    /// A value that is the only one is cut, too.
    pub cut_single_value: bool,
    pub max_pad_width: usize,
    /// Names that are no identifiers are cut to this width, 0 for none, if that saves more than `name_slack`.
    pub name_width: usize,
    pub name_slack: usize,
    pub row_numbers: bool,
    /// Sequences of terminals.
    pub color: bool,
    /// The frame is made of ASCII.
    pub ascii: bool,
    /// So many rows have the names at their end too; None: none have.
    pub footer_rows: Option<usize>,
    pub trailing_spaces: bool,
    pub digit_groups: bool,
    pub multiline: bool,
    pub tuples_as_json: bool,
    /// Numbers above have a word beside them; 0: none have.
    pub tip: f64,
    pub no_break_spaces: bool,
    pub vertical: Fallback,
}

impl Default for PrettyOptions {
    fn default() -> Self {
        PrettyOptions {
            max_rows: 1_000,
            max_value_width: 10_000,
            cut_single_value: false,
            max_pad_width: 250,
            name_width: 24,
            name_slack: 4,
            row_numbers: true,
            color: false,
            ascii: false,
            footer_rows: Some(50),
            trailing_spaces: true,
            digit_groups: true,
            multiline: true,
            tuples_as_json: true,
            tip: 1e6,
            no_break_spaces: false,
            vertical: Fallback::default(),
        }
    }
}

/// A column's name as it is shown.
pub(super) struct Title {
    pub text: String,
    /// What it counts for: a cut between wide letters may leave one column more or less, in ClickHouse too.
    pub width: usize,
}

impl PrettyOptions {
    /// A long name loses its middle, but stays as wide as the `values` below it.
    pub(super) fn title(&self, name: &str, values: usize) -> Title {
        let (width, most) = (text_width(name, 0), self.name_width.max(values));
        if self.name_width == 0 || width <= most.saturating_add(self.name_slack) || is_plain_ident(name) {
            return Title { text: name.to_string(), width };
        }
        let split = |columns: usize| {
            let mut taken = 0;
            let beyond = name.char_indices().find(|(_, c)| {
                taken += text_width(c.encode_utf8(&mut [0; 4]), taken);
                taken > columns
            });
            name.split_at(beyond.map_or(name.len(), |(at, _)| at))
        };
        let (head, tail) = (split(most / 2).0, split(width - (most - 1 - most / 2)).1);
        Title { text: format!("{head}{}{tail}", if self.ascii { '~' } else { '⋯' }), width: most }
    }

    /// # Errors
    /// When a setting's value cannot be read.
    pub fn read(s: &Settings) -> Result<PrettyOptions> {
        let d = PrettyOptions::default();
        let name = |part: &str| format!("output_format_pretty_{part}");
        let flag = |part: &str, default| s.bool_or(&name(part), default);
        let number = |part: &str, default: usize| s.u64_or(&name(part), default as u64).map(|n| n as usize);
        let footer = flag("display_footer_column_names", true)?;
        let footer_rows = number("display_footer_column_names_min_rows", 50)?;
        let vertical = |part: &str| format!("fallback_to_vertical{part}");
        Ok(PrettyOptions {
            max_rows: s.u64_or(&name("max_rows"), d.max_rows)?,
            max_value_width: number("max_value_width", d.max_value_width)?,
            cut_single_value: flag("max_value_width_apply_for_single_value", false)?,
            max_pad_width: number("max_column_pad_width", d.max_pad_width)?,
            name_width: number("max_column_name_width_cut_to", d.name_width)?,
            name_slack: number("max_column_name_width_min_chars_to_cut", d.name_slack)?,
            row_numbers: flag("row_numbers", true)?,
            color: s.get(&name("color")).is_some_and(|v| v != "0" && v != "auto"),
            ascii: s.get(&name("grid_charset")) == Some("ASCII"),
            footer_rows: footer.then_some(footer_rows),
            trailing_spaces: flag("highlight_trailing_spaces", true)?,
            digit_groups: flag("highlight_digit_groups", true)?,
            multiline: flag("multiline_fields", true)?,
            tuples_as_json: flag("named_tuples_as_json", true)?,
            tip: s.u64_or(&name("single_large_number_tip_threshold"), d.tip as u64)? as f64,
            no_break_spaces: flag("use_nbsp_for_padding", false)?,
            vertical: Fallback {
                on: flag(&vertical(""), d.vertical.on)?,
                max_rows: s.u64_or(&name(&vertical("_max_rows_per_chunk")), d.vertical.max_rows)?,
                min_columns: s.u64_or(&name(&vertical("_min_columns")), d.vertical.min_columns)?,
                min_width: s.u64_or(&name(&vertical("_min_table_width")), d.vertical.min_width)?,
            },
        })
    }
}

/// When a table is written like Vertical (`output_format_pretty_fallback_to_vertical…`).
#[derive(Clone, Debug)]
pub struct Fallback {
    pub on: bool,
    pub max_rows: u64,
    pub min_columns: u64,
    /// Of all columns together.
    pub min_width: u64,
}

impl Default for Fallback {
    fn default() -> Self {
        Fallback { on: true, max_rows: 10, min_columns: 5, min_width: 250 }
    }
}

impl Fallback {
    /// `several_lines`: some value has more than one, which makes a table as wide as can be.
    pub fn fits(&self, rows: usize, widths: &[usize], several_lines: bool) -> bool {
        self.on
            && rows as u64 <= self.max_rows
            && widths.len() as u64 >= self.min_columns
            && (several_lines || widths.iter().sum::<usize>() as u64 >= self.min_width)
    }
}
