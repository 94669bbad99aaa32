//! How single values are escaped where settings say so (`format_custom_escaping_rule`).

use super::csv_read::{csv_value, field};
use super::read::Rows;
use super::text_read::{escaped, named, tsv_field};
use super::{FormatOptions, csv, xml};
use olly_types::text::{
    Cursor, Printer, Style, read_json, read_json_text_as, read_quoted, read_quoted_string, skip_json, unescape,
    write_escaped, write_json_string, write_quoted,
};
use olly_types::{Code, Error, Result};

/// ClickHouse's `EscapingRule`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Rule {
    /// Nothing can be written or read by it.
    None,
    #[default]
    Escaped,
    Quoted,
    Csv,
    Json,
    /// Written only.
    Xml,
    Raw,
}

impl Rule {
    /// The rule of a name.
    pub fn named(name: &str) -> Option<Rule> {
        Some(match name {
            "None" => Rule::None,
            "Escaped" => Rule::Escaped,
            "Quoted" => Rule::Quoted,
            "CSV" => Rule::Csv,
            "JSON" => Rule::Json,
            "XML" => Rule::Xml,
            "Raw" => Rule::Raw,
            _ => return None,
        })
    }

    /// # Errors
    /// 36 for the rule None.
    pub fn for_output(self) -> Result<Rule> {
        match self {
            Rule::None => Err(Error::new(Code::BadArguments, "Cannot serialize field with None escaping rule")),
            rule => Ok(rule),
        }
    }

    /// # Errors
    /// 36 for None and XML.
    pub fn for_input(self) -> Result<Rule> {
        match self {
            Rule::None | Rule::Xml => {
                let text = "Cannot deserialize field with None or XML escaping rule";
                Err(Error::new(Code::BadArguments, text))
            }
            rule => Ok(rule),
        }
    }

    /// Writes a value.
    pub fn write(self, p: &Printer<'_>, row: usize, o: &FormatOptions, out: &mut Vec<u8>) {
        match self {
            Rule::Escaped | Rule::Raw if p.is_null(row) => out.extend_from_slice(&o.tsv_null),
            Rule::None => {}
            Rule::Escaped => p.write(row, Style::Escaped, out),
            Rule::Raw => p.write(row, Style::Raw, out),
            Rule::Quoted => p.write(row, Style::Quoted, out),
            Rule::Csv => csv::value(p, row, o, out),
            Rule::Json => p.write(row, Style::Json, out),
            Rule::Xml => xml::value(p, row, out),
        }
    }

    /// Writes a column's name or type.
    pub fn write_text(self, text: &str, options: &FormatOptions, out: &mut Vec<u8>) {
        let bytes = text.as_bytes();
        match self {
            Rule::None => {}
            Rule::Escaped => write_escaped(bytes, out),
            Rule::Raw => out.extend_from_slice(bytes),
            Rule::Quoted => write_quoted(bytes, out),
            Rule::Csv => csv::text(text, out),
            Rule::Json => write_json_string(bytes, options.text.json_escape_forward_slashes, out),
            Rule::Xml => xml::text(bytes, out),
        }
    }

    /// Reads the value of a column; None: it is skipped.
    pub fn read(self, c: &mut Cursor<'_>, rows: &mut Rows, column: Option<usize>) -> Result<()> {
        let Some(at) = column else { return self.read_text(c, &rows.options).map(|_| ()) };
        let read = match self {
            Rule::None | Rule::Xml => self.for_input().map(|_| ()),
            Rule::Escaped | Rule::Raw => return tsv_field(rows, at, tabbed(c, self), self == Rule::Raw),
            Rule::Quoted if rows.takes_null_as_default(at) && c.eat_word(b"NULL") => Ok(()),
            Rule::Json if rows.takes_null_as_default(at) && c.eat_word(b"null") => Ok(()),
            Rule::Quoted => rows.read(at, |ty, o, out| read_quoted(c, ty, &o.text, out)),
            Rule::Csv => rows.read(at, |ty, o, out| csv_value(c, ty, o, out).map(|_| ())),
            Rule::Json => rows.read(at, |ty, o, out| read_json(c, ty, &o.text, out)),
        };
        read.map_err(|e| named(e, rows, at))
    }

    /// Reads a name, or any value as its text.
    pub fn read_text(self, c: &mut Cursor<'_>, o: &FormatOptions) -> Result<Vec<u8>> {
        let mut text = Vec::new();
        match self {
            Rule::None | Rule::Xml => return self.for_input().map(|_| text),
            Rule::Escaped => unescape(tabbed(c, self), &mut text)?,
            Rule::Raw => text.extend_from_slice(tabbed(c, self)),
            Rule::Csv => return Ok(field(c, o)?.text),
            Rule::Quoted if c.peek() == Some(b'\'') => read_quoted_string(c, &mut text)?,
            Rule::Json if c.peek() == Some(b'"') => read_json_text_as(c, o.text.json_input, &mut text)?,
            Rule::Quoted | Rule::Json => {
                let start = c.position();
                if self == Rule::Quoted {
                    skip_quoted(c)?
                } else {
                    skip_json(c)?
                }
                text.extend_from_slice(c.since(start));
            }
        }
        Ok(text)
    }
}

/// Skips a value in ClickHouse's notation that is no text. As there, only brackets of its own kind are counted.
fn skip_quoted(c: &mut Cursor<'_>) -> Result<()> {
    let (open, close) = match c.peek() {
        Some(b'[') => (b'[', b']'),
        Some(b'(') => (b'(', b')'),
        Some(b'{') => (b'{', b'}'),
        Some(b) if b.is_ascii_alphabetic() => {
            let known = ["NULL", "nan", "inf"].iter().any(|word| c.eat_word(word.as_bytes()));
            return if known { Ok(()) } else { skip_json(c) };
        }
        _ => return skip_json(c),
    };
    c.advance(1);
    let mut depth = 1_usize;
    while depth > 0 {
        match c.peek() {
            Some(b'\'') => read_quoted_string(c, &mut Vec::new())?,
            Some(b) => {
                depth = depth + usize::from(b == open) - usize::from(b == close);
                c.advance(1);
            }
            None => {
                let text = format!("Cannot parse input: expected '{}' at end of stream", char::from(close));
                return Err(Error::new(Code::CannotParseInputAssertionFailed, text));
            }
        }
    }
    Ok(())
}

/// Bytes up to a tab or line feed, which end the fields of these rules whatever the delimiters are. By the rule Escaped one behind a
/// backslash belongs to its field.
fn tabbed<'a>(c: &mut Cursor<'a>, rule: Rule) -> &'a [u8] {
    let rest = c.rest();
    let n = rest
        .iter()
        .enumerate()
        .position(|(at, b)| matches!(b, b'\t' | b'\n') && (rule == Rule::Raw || !escaped(rest, at)));
    c.advance(n.unwrap_or(rest.len()));
    // Says that the end was met, if it was.
    c.peek();
    rest.get(..n.unwrap_or(rest.len())).unwrap_or_default()
}
