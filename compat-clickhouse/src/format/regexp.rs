//! Regexp, read: each line by a regular expression, whose groups are the columns.

use super::FormatOptions;
use super::read::{LineOf, RowParser, Rows, Step};
use super::rule::Rule;
use super::text_read::{line, tsv_field};
use olly_query::expr::{CancelToken, meter};
use olly_query::func::regexp::{Groups, Reading, Regex};
use olly_types::budget::Budget;
use olly_types::text::Cursor;
use olly_types::{Code, Error, Result};
use std::sync::Arc;

/// Settings `format_regexp…`.
#[derive(Clone, Debug)]
pub struct RegexpOptions {
    pub pattern: String,
    pub rule: Rule,
    pub skip_unmatched: bool,
}

impl Default for RegexpOptions {
    fn default() -> Self {
        RegexpOptions { pattern: String::new(), rule: Rule::Raw, skip_unmatched: false }
    }
}

pub struct RegexpParser {
    regex: Regex,
    /// As it was given.
    pattern: String,
    rule: Rule,
    skip: bool,
    /// Searches are metered for the query's end alone: a refusal of memory might be taken for a row that may be left out.
    unbounded: Arc<Budget>,
}

impl RegexpParser {
    /// # Errors
    /// 36 without an expression, 427 for one that is none.
    pub fn new(options: &FormatOptions) -> Result<RegexpParser> {
        let o = &options.regexp;
        if o.pattern.is_empty() {
            let text = "The regular expression is not set for the `Regexp` format. It requires setting the value of the `format_regexp` setting";
            return Err(Error::new(Code::BadArguments, text));
        }
        let bad = |e: String| Error::new(Code::CannotParseRegexp, format!("Cannot compile regexp {}: {e}", o.pattern));
        let pattern = olly_query::func::re2::to_regex(&o.pattern).map_err(bad)?;
        let regex = Regex::new(&format!("^(?:{pattern})$"), Reading::default()).map_err(bad)?;
        let (rule, unbounded) = (o.rule.for_input()?, Budget::root(u64::MAX));
        Ok(RegexpParser { regex, pattern: o.pattern.clone(), rule, skip: o.skip_unmatched, unbounded })
    }

    /// The groups of a line that matches. Errors: 159 or 394 where the query must end.
    fn groups(&self, line: &[u8], cancel: &CancelToken) -> Result<Option<Groups>> {
        let _metered = meter::enter_within(&self.unbounded, cancel);
        let mut found = self.regex.groups();
        Ok(self.regex.captures_at(&mut found, line, 0)?.is_some().then_some(found))
    }

    /// The texts of the next line that is one.
    pub(super) fn texts<'a>(&self, c: &mut Cursor<'a>, cancel: &CancelToken) -> Result<Option<Vec<&'a [u8]>>> {
        while let Some(line) = line(c) {
            let line = line.strip_suffix(b"\r").unwrap_or(line);
            match self.groups(line, cancel)? {
                Some(found) => return Ok(Some(found.each(line).collect())),
                None if self.skip => {}
                None => return Err(self.unmatched(line)),
            }
        }
        Ok(None)
    }

    fn unmatched(&self, line: &[u8]) -> Error {
        let text = format!("Line \"{}\" doesn't match the regexp: `{}`", String::from_utf8_lossy(line), self.pattern);
        Error::new(Code::IncorrectData, text)
    }
}

impl RowParser for RegexpParser {
    fn resumes(&self) -> Option<LineOf> {
        Some(LineOf::Row)
    }

    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, _last: bool) -> Result<Step> {
        let Some(line) = line(c) else { return Ok(Step::End) };
        let line = line.strip_suffix(b"\r").unwrap_or(line);
        let Some(found) = self.groups(line, &rows.cancel)? else {
            return if self.skip { Ok(Step::Skipped) } else { Err(self.unmatched(line)) };
        };
        if self.regex.captures_len() != rows.columns.len() + 1 {
            let text = "The number of matched fields in line doesn't match the number of columns";
            return Err(Error::new(Code::IncorrectData, text));
        }
        for at in 0..rows.columns.len() {
            let text = found.of(at + 1, line);
            match self.rule {
                Rule::Raw | Rule::Escaped => tsv_field(rows, at, text, self.rule == Rule::Raw)?,
                rule => {
                    let mut field = Cursor::whole(text);
                    rule.read(&mut field, rows, Some(at))?;
                    if !field.rest().trim_ascii().is_empty() {
                        let text = format!("Unexpected data after the value of a field: {}", field.excerpt());
                        return Err(Error::new(Code::IncorrectData, text));
                    }
                }
            }
        }
        Ok(Step::Row)
    }
}
