//! Regexp, read: each line by a regular expression, whose groups are the columns.

use super::FormatOptions;
use super::read::{LineOf, RowParser, Rows, Step};
use super::rule::Rule;
use super::text_read::{line, tsv_field};
use olly_query::func::regexp::{Reading, Regex};
use olly_types::text::Cursor;
use olly_types::{Code, Error, Result};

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
        Ok(RegexpParser { regex, pattern: o.pattern.clone(), rule: o.rule.for_input()?, skip: o.skip_unmatched })
    }

    /// The texts of the next line that is one.
    pub(super) fn texts<'a>(&self, c: &mut Cursor<'a>) -> Result<Option<Vec<&'a [u8]>>> {
        let mut found = self.regex.groups();
        while let Some(line) = line(c) {
            let line = line.strip_suffix(b"\r").unwrap_or(line);
            match self.regex.captures_at(&mut found, line, 0)? {
                Some(_) => return Ok(Some(found.each(line).collect())),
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
        let mut found = self.regex.groups();
        if self.regex.captures_at(&mut found, line, 0)?.is_none() {
            return if self.skip { Ok(Step::Skipped) } else { Err(self.unmatched(line)) };
        }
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
